"""The CAP theorem is cited only for harm that needed a partition."""

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.views.account.items import describe_theorem
from tests.analyses.account.reading import views_of
from tests.support.two_regions import CRASH, CUT, NODES_ONLY, small

REFUSED = tr("account.theorem-refused")
ANSWERED = tr("account.theorem-answered")


def theorem(level, offer, *moves, **how):
    return describe_theorem(views_of(run_level(level, strategy=offer, moves=moves, traced=False, **how)))


@pytest.mark.parametrize(
    ("level", "offer", "moves", "sentence"),
    [
        ({}, "raft", (), REFUSED),
        ({}, "crdt", (), ANSWERED),
        ({}, "pb", (), ANSWERED),
        ({"model": "eventual"}, "crdt", (), ""),
        ({"model": "eventual"}, "raft", (), REFUSED),
        ({"model": "eventual"}, "raft", ("3s reads n3 stale",), REFUSED),
        ({"fault": NODES_ONLY}, "raft", ("3s route eu n1",), ""),  # the customers could always reach the majority
        ({"fault": NODES_ONLY}, "pb", (), ""),
        ({}, "raft", ("3s route eu n1",), ""),  # this cut stops the customers too
        ({"fault": f"{CUT}, {{at: 1s, for: 10s, crash: n2}}"}, "crdt", (), ANSWERED),
        ({"fault": "{at: 2s, for: 8s, cut: n2 | n3}"}, "raft", (), ""),
        ({}, "raft", ("0s route eu n1",), ""),
        ({"fault": CRASH}, "raft", (), ""),
        ({"fault": CRASH}, "raft", ("0s route eu n1",), ""),
        ({"fault": "{at: 2s, for: 8s, link: n1 <-> n3, loss: 50%}"}, "raft", (), ""),
        ({"fault": ""}, "raft", (), ""),
        ({"fault": "", "deadline": "50ms"}, "raft", (), ""),
        ({"fault": "", "deadline": "1ms"}, "raft", (), ""),  # no strategy is that fast
        ({"fault": ""}, "crdt", (), ""),
    ],
)
@pytest.mark.slow
def test_theorem_sentence_matches_the_run(level, offer, moves, sentence):
    assert theorem(small(**level), offer, *moves) == sentence


@pytest.mark.soak
def test_failures_outside_the_partition_are_not_blamed_on_the_theorem():
    for offer in ("semi-sync", "sync"):
        assert not theorem(find_level("keep-the-receipt"), offer, "page 1 + 1s promote n2")


@pytest.mark.slow
def test_read_that_misses_a_write_from_the_partition_is_attributed_to_it():
    run = run_level(find_level("scan-now-ask-later"), strategy="strict", moves=["page 1 + 1s tune w 1"])
    (stale,) = (view.item for view in views_of(run) if view.is_wrong_answer)
    cut, tuning = stale.causes
    assert (cut.is_partition, tuning.move.text) == (True, "tune w 1")


def test_a_run_that_was_left_before_the_cut_had_no_partition():
    assert not theorem(small(), "raft", until_us=1_500_000)


@pytest.mark.parametrize(
    ("name", "offer", "moves", "seed", "sentence"),
    [
        ("home-crowd", "escrow", ["page 1 + 1s rebalance n1 n3 180"], "TEVO4", REFUSED),
        ("home-crowd", "escrow", [], "TEVO4", REFUSED),
        ("one-cart-two-phones", "siblings", [], "RAMO6", ANSWERED),
    ],
)
@pytest.mark.slow
def test_an_empty_share_or_a_bad_merge_that_needed_the_cut_cites_the_theorem(name, offer, moves, seed, sentence):
    assert theorem(find_level(name), offer, *moves, seed=seed) == sentence


@pytest.mark.slow
def test_a_cut_that_keeps_nobody_from_the_majority_does_not_cite_the_theorem():
    run = run_level(find_level("not-for-the-boss"), strategy="eventual", seed="DEDE5", traced=False)
    views = views_of(run)
    assert any(cause.is_partition for cause in views[0].item.causes)
    assert run.result.uptime.ceilings.majority == 1
    assert not describe_theorem(views)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "moves"), [(f"{CUT}, {{at: 4s, for: 4s, slow: n3, factor: 1000}}", []), (CUT, ["6s route eu n1"])]
)
def test_requests_that_no_replica_refused_are_not_blamed_on_the_theorem(fault, moves):
    items = [view.item for view in views_of(run_level(small(fault), strategy="crdt", moves=moves))]
    assert items[0].kind is None
    assert [item.kind for item in items if item.needs_partition] == ["stale-read"]
