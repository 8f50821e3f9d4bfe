"""The reason that an account gives for an item agrees with what the strategy did."""

from __future__ import annotations

import pytest

from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.items import Basis
from capgame.analyses.account.reasons import TooFewReplicas
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.views.account.items import describe_theorem
from tests.analyses.account.reading import items_of
from tests.support.account_levels import small_level
from tests.support.level_files import case


@pytest.mark.slow
def test_timeout_shorter_than_a_round_trip_is_blamed_instead_of_the_partition():
    items = items_of("anybody-home", strategy="raft", seed="VABE8", knobs={"election-timeout": "100ms"})
    assert [view.item.basis for view in items] == [Basis.STRATEGY]
    assert items[0].why == tr("account.short-timeout", timeout="100 ms", trip="200 ms")
    assert not describe_theorem(items)


@pytest.mark.slow
def test_synchronous_primary_waits_for_the_node_that_is_gone():
    main, *_ = items_of("keep-the-receipt", strategy="sync", seed="WOVE3", moves=["7s promote n2"])
    assert main.why == "n2 waited for n1, which was down."
    assert [[cause.fault.word for cause in causes] for causes in main.item.alternatives] == [["cut"], ["crash"]]
    assert main.cause.endswith("each was enough")


@pytest.mark.soak
def test_exhausted_share_counts_the_seats_left_elsewhere():
    items = items_of("rain-or-shine", strategy="escrow", seed="TAMA5")
    assert "540 seats unsold elsewhere" in items[0].why
    assert "availability" in describe_theorem(items)


@pytest.mark.slow
def test_overlapping_quorums_disagree_because_of_failed_writes():
    main, *others = items_of("two-out-of-three", strategy="all", seed="MOBO4")
    assert main.why.startswith("Writes that failed had still reached some replicas")
    assert not describe_theorem([main])
    assert not any("failed had" in view.why for view in others if view.item.basis is Basis.STRATEGY)


@pytest.mark.slow
def test_slow_node_that_does_no_harm_is_not_the_reason():
    level = small_level("majority", "{at: 1s, slow: n1, factor: 2}", "{at: 5s, link: n1 <-> n2 n3, delay: 3s}")
    main, *_ = items_of(level)
    assert [cause.fault.word for cause in main.item.causes] == ["link"]
    assert "slow" not in main.why


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("cut", "regions"),
    [
        ("a | b | c", "abc"),
        ("a b | c", "c"),
        ("a b | c}\n  - {at: 3s, for: 7s, cut: a | b c", "abc"),
        ("a b | c}\n  - {at: 3s, for: 12s, crash: n2", "ac"),
    ],
)
def test_the_account_says_which_sides_had_no_majority(cut, regions):
    run = run_level(case("forced-fork", "a | b | c", cut))
    items = [item for item in account_of(run).items if isinstance(item.reason, TooFewReplicas)]
    explained = {op_id for item in items for op_id in item.explanation.operations}
    assert {op.group for op in run.service.judge.offered if op.id in explained} == set(regions)
