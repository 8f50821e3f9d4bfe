"""The labels CP, AP and neither, checked against runs that partition each node in turn with its clients."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from itertools import cycle

import pytest

from capgame.analyses.cap_labels import offer_label, run_label
from capgame.checkers.history.operation import OK
from capgame.game.config import build_geography, configure_run
from capgame.game.headless import RunChoices, run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.loader import load_text
from capgame.levels.nights import freeze_night
from capgame.levels.sections.cluster import RateStep
from capgame.strategies.cap import CapLabel
from capgame.views.briefing.cards import strategy_card

CP, AP, NEITHER = CapLabel.CP, CapLabel.AP, CapLabel.NEITHER
S = 1_000_000
REGISTER = "{kind: register, keys: 2, reads: 60%}"
COUNTER = "{kind: counter, keys: 1, add: 50%, read: 50%}"
SEATS = "{kind: tickets, seats: 120, reserve: 50%, list: 50%}"
PB = "is: primary-backup, primary: n1"
# n3 is cut off, and later the first leader. A promotion is the careful kind: the old primary is fenced first.
FAILOVER = ("15s fence n1", "17s promote n2")
LEVEL = """
capgame: 1
id: labels
title: Labels
act: 1
cluster:
  regions:
    a: {{nodes: n1, clients: 10/s}}
    b: {{nodes: n2, clients: 10/s}}
    c: {{nodes: n3, clients: 10/s}}
  rtt: {{inside: 2ms, a~b: 20ms, b~c: 120ms, a~c: 160ms}}
strategies:
  it: {{{offer}}}
workload: {workload}
deadline: 1s
duration: 24s
seed: KIWI
faults:
  - {{at: 2s, for: 7s, cut: c | a b}}
  - {{at: 13s, for: 8s, cut: a | b c}}
moves: {{budget: 9, allow: [fence{promote}]}}
score: {{uptime: 50%}}
"""
CASES = [
    ("is: raft, leader: n1", REGISTER, CP),
    ("is: raft, leader: n1, reads: lease", REGISTER, CP),
    ("is: raft, leader: n1", SEATS, CP),
    ("is: raft, leader: n1, reads: local, check-quorum: off", REGISTER, NEITHER),
    ("is: majority", REGISTER, CP),
    ("is: majority", COUNTER, NEITHER),
    ("is: chain", REGISTER, CP),
    ("is: chain, reads: clean, detect: off", REGISTER, CP),
    (f"{PB}, replication: sync", REGISTER, CP),
    (f"{PB}, replication: semi-sync", REGISTER, CP),
    (f"{PB}, replication: semi-sync, failover: auto, fencing: must, reads: confirmed", REGISTER, CP),
    (f"{PB}, replication: semi-sync, fallback: timeout", REGISTER, NEITHER),
    (f"{PB}, replication: async", REGISTER, NEITHER),
    (f"{PB}, replication: async, reads: nearest", REGISTER, NEITHER),
    (f"{PB}, replication: sync, reads: nearest", REGISTER, NEITHER),
    ("is: quorum, r: 1, w: 1", REGISTER, AP),
    ("is: quorum, n: 2, r: 1, w: 1, sloppy: on", REGISTER, AP),
    ("is: quorum, n: 2, r: 1, w: 1, sloppy: off", "{kind: register, keys: 12, reads: 60%}", NEITHER),
    ("is: quorum, r: 1, w: 3, sloppy: off", REGISTER, NEITHER),
    ("is: quorum, r: 2, w: 1, sloppy: off", REGISTER, NEITHER),
    ("is: crdt", REGISTER, AP),
    ("is: crdt", SEATS, AP),
    ("is: causal", REGISTER, AP),
    ("is: escrow", COUNTER, AP),
    ("is: escrow", SEATS, NEITHER),
]


def level_with(offer, workload):
    return load_text(LEVEL.format(offer=offer, workload=workload, promote=", promote" if PB in offer else ""))


@pytest.mark.parametrize(("offer", "workload", "expected"), CASES)
@pytest.mark.slow
def test_the_label_matches_linearizability_and_availability_under_partitions(offer, workload, expected):
    level = level_with(offer, workload)
    assert strategy_card(configure_run(level)).label is expected
    run = run_level(level, moves=FAILOVER if PB in offer and "auto" not in offer else (), traced=False)
    # Sloppy quorums need a moment to notice a cut.
    settled = [op for op in run.service.judge.offered if 6e6 < op.at < 8e6 or 17e6 < op.at < 20e6]
    available, linearizable = all(op.completion is OK for op in settled), not run.result.anomalies
    assert settled
    assert (linearizable, available) == {CP: (True, False), AP: (False, True), NEITHER: (False, False)}[expected]


@pytest.mark.parametrize("offer", ["is: quorum, r: 2, w: 2, sloppy: off", "is: majority, write-back: off"])
@pytest.mark.slow
def test_overlapping_quorums_without_a_write_back_are_neither(offer):
    """Their inversions are rare, so this run has one busy key and nodes whose distances vary widely."""
    text = LEVEL.format(offer=offer, workload="{kind: register, keys: 1, reads: 90%}", promote="")
    level = load_text(
        text.replace("10/s", "40/s").replace("  rtt:", "  jitter: 90%\n  rtt:").replace("20ms, b", "100ms, b")
    )
    assert strategy_card(configure_run(level)).label is NEITHER
    results = (run_level(level, seed=seed, traced=False).result for seed in ("A", "B", "C", "D"))
    assert any("new-old-inversion" in result.counts and result.uptime.refused for result in results)


def shipped_offers():
    """Yield each distinct configuration that a shipped level offers, with its test id.

    CI gets the first with each strategy, workload and label. The soak gets the others.
    """
    seen, sampled = [], set()
    for level in load_all_levels():
        for offer in level.offers:
            for part in configure_run(level, offer=offer.name).parts:
                key = part.strategy, part.knobs, part.topology.homes, part.level.workload.kind, offer_label(part)
                if key not in seen and key[-1] in (CP, AP):
                    seen.append(key)
                    family = part.strategy, part.level.workload.kind, offer_label(part)
                    marks = [pytest.mark.soak] if family in sampled else []
                    sampled.add(family)
                    yield pytest.param(part, marks=marks, id=f"{level.id}-{part.product}-{part.offer.name}")


def run_with_each_node_cut_off(setting):
    """Cut off each replica in turn for 4 s, while requests go round all replicas, under the strictest model."""
    level = freeze_night(setting.level)
    copies = build_geography(level).copies
    cut = level_with("is: crdt", REGISTER).faults[0]
    faults = [replace(cut, at=(1 + 5 * n) * S, for_us=4 * S, target=f"{node} | *") for n, node in enumerate(copies)]
    rate = (RateStep(0, 12_000),)
    regions = tuple(replace(region, clients=region.clients and rate) for region in level.cluster.regions)
    level = replace(
        level,
        cluster=replace(level.cluster, regions=regions),
        offers=(setting.offer,),
        duration_us=(5 * len(copies) + 1) * S,
        faults=tuple(faults),
        pages=(),
        requests=(),
        score=replace(level.score, model="linearizable"),
    )

    def send_to(node, session):
        for clients in session.service.clients.values():
            clients.send_to(node)

    turns = zip(range(0, level.duration_us, S // 10), cycle(copies))
    return run_level(level, traced=False, hooks=[(at, partial(send_to, node)) for at, node in turns]), copies


@pytest.mark.slow
@pytest.mark.parametrize("setting", [*shipped_offers()])
def test_shipped_cp_offers_stay_linearizable_and_ap_offers_answer_at_every_node(setting):
    run, copies = run_with_each_node_cut_off(setting)
    requests = run.service.judge.offered
    if offer_label(setting) is CP:
        assert any(op.completion is OK for op in requests)
        assert not run.result.anomalies
        return
    # Sloppy quorums need a moment to notice a cut.
    settled = [op for op in requests if 2 * S < (op.at - S) % (5 * S) < 4 * S]
    assert {op.asked for op in settled} >= set(copies)
    assert any(op.asked == copies[(op.at - S) // (5 * S)] for op in settled)
    assert all(op.completion is OK for op in settled)


@pytest.mark.parametrize(("nodes", "expected"), [("n2", AP), ("n2 n4", NEITHER)])
@pytest.mark.slow
def test_causal_is_ap_only_if_each_node_has_every_key(nodes, expected):
    text = LEVEL.format(offer="is: causal", workload="{kind: register, keys: 8}", promote="")
    level = load_text(text.replace("nodes: n2,", f"nodes: {nodes},").replace("cut: c | a b", "cut: n2 | *"))
    assert offer_label(configure_run(level)) is expected
    assert (not run_level(level, traced=False).result.refusals) == (expected is AP)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "play", "offered", "earned"),
    [
        ("the-last-two-seconds", "the copy that is further behind", NEITHER, NEITHER),
        ("the-leap", "the button during a power cut", CP, NEITHER),
        ("go-on-without-me", "best crdt", AP, NEITHER),
        ("go-on-without-me", "reference", CP, CP),
        ("the-like-button", "reference", AP, AP),
    ],
)
def test_a_run_keeps_its_label_only_if_its_history_agrees(name, play, offered, earned):
    level = find_level(name)
    run = RunChoices.of_play(next(each for each in level.plays if each.name == play)).run(level, traced=False)
    assert (offer_label(run.config), run_label(run.config, run.result)) == (offered, earned)


@pytest.mark.parametrize(("drift", "expected"), [("", CP), ("  - {at: 1s, clock: n1, drift: -80%}\n", NEITHER)])
def test_lease_reads_under_drift_lose_the_cp_label_even_if_stale_reads_are_allowed(drift, expected):
    text = LEVEL.format(offer="is: raft, leader: n1, reads: lease", workload=REGISTER, promote="")
    run = run_level(load_text(text.replace("faults:\n", "faults:\n" + drift).replace("50%}", "50%, model: eventual}")))
    assert not run.result.anomalies
    assert run_label(run.config, run.result) is expected


@pytest.mark.parametrize(
    ("r", "w", "arithmetic", "reason"),
    [
        (2, 2, "2 + 2 > 3", "write back"),
        (1, 3, "1 + 3 > 3", "write back"),
        (3, 1, "3 + 1 > 3", "out of order"),
        (1, 2, "1 + 2 ≤ 3", "can be stale"),
    ],
)
def test_a_quorum_card_says_why_its_values_are_not_cp(r, w, arithmetic, reason):
    card = strategy_card(configure_run(level_with(f"is: quorum, r: {r}, w: {w}, sloppy: off", REGISTER)))
    assert card.label is NEITHER
    assert arithmetic in card.description.partition
    assert reason in card.description.partition


def card_of(name, offer):
    return strategy_card(configure_run(find_level(name), offer=offer))


def test_offers_that_both_refuse_when_a_region_is_split_have_the_same_label():
    assert card_of("not-for-the-boss", "causal").label is card_of("not-for-the-boss", "eventual").label is NEITHER


@pytest.mark.slow
def test_the_card_of_a_fixed_chain_says_that_reads_need_the_tail():
    assert card_of("go-on-without-me", "chain").description.partition == tr("cards.chain-fixed-cut")
    run = run_level(find_level("go-on-without-me"), strategy="chain", traced=False)
    assert any(op.f == "read" and op.asked == "n1" and op.completion is not OK for op in run.service.judge.offered)


def test_semi_sync_says_which_backup_to_promote():
    assert tr("cards.promote-newest") in card_of("keep-the-receipt", "semi-sync").description.partition
    assert tr("cards.promote-newest") not in card_of("keep-the-receipt", "sync").description.partition
