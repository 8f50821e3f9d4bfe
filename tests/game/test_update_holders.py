"""Which replicas hold an update, checked against the ledger's final fates and against sums worked out by hand."""

from __future__ import annotations

from collections import Counter

import pytest

from capgame.analyses.account.investigation import observed_account
from capgame.checkers.events import NEVER, took_effect
from capgame.game.headless import run_level
from capgame.game.ledger.entries import UpdateState
from capgame.game.replica_reports import ReplicaProbe
from capgame.game.update_holders import Holding, find_holdings
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.sim.workloads import WORKLOADS
from capgame.strategies.crdt import CrdtInspector
from capgame.values.units import SECOND_US
from capgame.views.playback.cases.recording import sample_service, trace_operations
from capgame.views.sequence.tracing import Loss, OperationTrail
from tests.sim.workloads.flags import FlagsWorkload
from tests.support.item_examples import case_of, diagram_of, item_of
from tests.support.quotes import QuotableText, quote
from tests.support.workload_pairs import ASKED, PLAYED, level_of

MISSING, DOWN, UNKNOWN, SUPERSEDED, LOGGED, REPLACED, SHOWN = Holding
CUT_LEVEL = """
capgame: 1
id: mine
cluster:
  regions:
    us: {nodes: n1, clients: 12/s}
    eu: {nodes: n2, clients: 8/s}
strategies: {%s}
workload: {%s}
duration: 8s
seed: KIWI
faults:
  - {at: 1s, for: 5s, cut: us | eu}
moves: {allow: [promote]}
score: {uptime: 10%%}
"""
COUNTER = "kind: counter, keys: 1, add: 70%, read: 30%"
TRANSFERS = "kind: bank, accounts: 3, opening: 9000, transfer: 100%"
HOT_REGISTER = "kind: register, keys: 1, reads: 10%"
FLAGS = "kind: flags, keys: 2, flag: 70%, read: 30%"
LOST_ON_FAILOVER = [*(ASKED[name] for name in ASKED if name != "lock"), TRANSFERS, FLAGS]


@pytest.fixture(autouse=True)
def _register_flags(monkeypatch):
    monkeypatch.setitem(WORKLOADS, "flags", FlagsWorkload)


def cut_run(strategy, workload, *moves):
    return run_level(load_text(CUT_LEVEL % (strategy, workload)), moves=moves, traced=False)


def failover(workload):
    """n1 goes on confirming updates behind the cut, and discards them when it ends."""
    return cut_run("primary-backup: {replication: async}", workload, "1.5s promote n2")


def updates_of(run):
    return run.service.workload.reader.updates(run.service.judge.history.operations)


def holdings_at(run, at, ops):
    return sample_service(run, 0, [at], lambda service: [find_holdings(service, op) for op in ops])[at]


def check_against_ledger(run):
    ledger, operations = run.service.judge.ledger, run.service.judge.history.operations
    assert ledger.fates
    probe, spec = ReplicaProbe(run.service), run.service.workload.sequential
    for op_id, fate in ledger.fates.items():
        op = operations[op_id - 1]
        keys = spec.keys(op.f, op.key, op.value)
        by_node = find_holdings(run.service, op)
        holdings = {by_node[name] for name in by_node if any(probe.stores(name, key) for key in keys)}
        if holdings == {UNKNOWN}:
            assert not ledger.exact or (op.f == "transfer" and len(keys) == 1)
        elif fate is UpdateState.LOST:
            assert holdings <= {MISSING, SUPERSEDED}, op_id  # only a report shows the loss of a superseded update
        elif fate is UpdateState.DIVERGED:
            assert holdings & {MISSING, SUPERSEDED}, op_id
        else:
            assert holdings <= {SHOWN, REPLACED, SUPERSEDED}, op_id


@pytest.mark.slow
def test_every_replica_ends_with_all_443_likes():
    run = run_level(find_level("the-like-button"), strategy="crdt", traced=False)
    adds = updates_of(run)
    assert len(adds) == 443
    assert all(find_holdings(run.service, add) == dict.fromkeys(("n1", "n2", "n3"), SHOWN) for add in adds)


@pytest.mark.slow
def test_the_likes_that_a_replica_holds_during_the_cut_add_up_to_its_count():
    run = run_level(find_level("the-like-button"), strategy="crdt", traced=False)
    adds = [op for op in updates_of(run) if op.key == "k1"]

    def count(service):
        held = Counter(name for op in adds for name, own in find_holdings(service, op).items() if own is SHOWN)
        assert held == {name: service.cluster.machines[name].node.copy_of("k1") for name in service.cluster.copies}
        return held

    counts = sample_service(run, 0, range(3 * SECOND_US, 22 * SECOND_US, SECOND_US), count)[21 * SECOND_US]
    assert counts["n1"] != counts["n3"]


@pytest.mark.slow
@pytest.mark.parametrize(("strategy", "workload"), [pair for pair in PLAYED if pair[1] != "lock"])
def test_final_holdings_agree_with_the_ledger(strategy, workload):
    check_against_ledger(run_level(level_of(strategy, workload), traced=False))


@pytest.mark.slow
@pytest.mark.parametrize("workload", LOST_ON_FAILOVER)
def test_a_trail_ends_in_a_loss_exactly_if_the_ledger_lost_the_update(workload):
    run = failover(workload)
    check_against_ledger(run)
    fates = run.service.judge.ledger.fates
    updates = [op for op in updates_of(run) if op.id in fates]
    trails = trace_operations(run, 0, updates, dict.fromkeys(fates, NEVER))
    losses = {op_id: trail.loss for op_id, trail in trails.items() if trail.loss}
    assert losses
    assert losses.keys() == {op_id for op_id, fate in fates.items() if fate is UpdateState.LOST}
    assert all(loss.nodes == ("n1",) and loss.at_us > 6 * SECOND_US for loss in losses.values())


def test_an_overwritten_write_is_still_held_and_is_not_lost():
    run = cut_run("primary-backup: {replication: async}", HOT_REGISTER)
    write = next(op for op in updates_of(run) if took_effect(op) and op.at > 2 * SECOND_US)
    trail = trace_operations(run, 0, [write], {write.id: NEVER})[write.id]
    assert trail.holdings_at(write.ended) == {"n1": SHOWN, "n2": MISSING}
    assert trail.holdings_at(5 * SECOND_US) == {"n1": REPLACED, "n2": MISSING}
    assert (trail.holders_at(NEVER), trail.loss) == (("n1", "n2"), None)


@pytest.mark.parametrize("workload", [COUNTER, TRANSFERS, HOT_REGISTER, ASKED["cart"], FLAGS])
def test_an_update_that_is_never_acknowledged_is_found_in_the_log_that_has_it(workload):
    run = cut_run("raft: {leader: n1}", workload)
    update = next(op for op in updates_of(run) if op.at > SECOND_US and op.asked == "n1" and op.f != "remove")
    assert not took_effect(update)
    assert holdings_at(run, update.at - 1, [update]) == [{"n1": MISSING, "n2": MISSING}]
    assert holdings_at(run, update.at + 50_000, [update]) == [{"n1": LOGGED, "n2": MISSING}]


def test_a_rolled_back_removal_is_not_held_by_a_replica_that_never_had_its_element():
    run = failover("kind: tickets, seats: 99, reserve: 60%, cancel: 40%")
    updates = [op for op in updates_of(run) if op.node == "n1" and SECOND_US < op.at < 6 * SECOND_US]
    added = {op.value for op in updates if op.f == "reserve"}
    removal = next(op for op in updates if op.f == "cancel" and op.value in added)
    assert holdings_at(run, removal.ended, [removal]) == [{"n1": SHOWN, "n2": SUPERSEDED}]


def test_no_replica_holds_a_declined_update():
    run = cut_run("primary-backup: {replication: async}", "kind: tickets, seats: 3, reserve: 50%, cancel: 50%")
    declined = [op for op in updates_of(run) if op.no]
    assert {holding for op in declined for holding in find_holdings(run.service, op).values()} == {MISSING}


@pytest.mark.parametrize("versions", [None, []], ids=["no report", "a report that the sum contradicts"])
def test_nothing_is_said_about_the_copies_of_a_sum_without_a_usable_report(monkeypatch, versions):
    monkeypatch.setattr(CrdtInspector, "copy_versions", lambda *_: versions)
    no_lost_messages = CUT_LEVEL.replace("cut: us | eu", "link: n1 <-> n2, duplicate: 10%%")
    run = run_level(load_text(no_lost_messages % ("crdt: {gossip: 1s}", COUNTER)), traced=False)
    assert {holding for op in updates_of(run) for holding in find_holdings(run.service, op).values()} == {UNKNOWN}
    diagram = diagram_of(run, item_of(run, "stale-read"))
    assert not any(any(line.holds_write) for line in diagram.lifelines)
    steps = [*diagram.steps, *case_of(run, item_of(run, "stale-read"))]
    text = QuotableText(" ".join(step.sentence for step in steps))
    assert not any(quote(name) in text for name in ("story.only-copy", "case.copy-missing", "case.copy-held-back"))


def test_the_diagram_of_a_lost_transfer_ends_where_it_is_discarded():
    run = failover(TRANSFERS)
    diagram = diagram_of(run, next(item for item in observed_account(run).items if item.anomalies))
    assert diagram.steps[-1].sentence == quote("story.give-up", nodes="n1", count=1)
    held = {line.name: line.holds_write[-2:] for line in diagram.lifelines if line.is_node}
    assert held == {"n1": (True, False), "n2": (False, False)}


def trail_of(*samples):
    trail = OperationTrail(None, [], is_update=True)
    for at, (first, second) in enumerate(samples):
        trail.record(at, {"n1": first, "n2": second})
    return trail


@pytest.mark.parametrize(
    ("samples", "loss"),
    [
        ([(SHOWN, MISSING), (DOWN, MISSING), (MISSING, MISSING)], Loss(3, ("n1",))),
        ([(SHOWN, LOGGED), (MISSING, LOGGED), (MISSING, MISSING)], Loss(3, ("n2",))),
        ([(SHOWN, MISSING), (MISSING, DOWN), (MISSING, MISSING)], Loss(2, ("n1",))),
        ([(SHOWN, MISSING), (DOWN, MISSING)], None),
        ([(SHOWN, MISSING), (SUPERSEDED, SUPERSEDED)], None),
        ([], None),
    ],
)
def test_an_update_is_lost_when_its_last_holders_are_seen_without_it(samples, loss):
    assert trail_of((MISSING, MISSING), *samples).loss == loss


def test_a_replica_does_not_hold_a_removal_because_it_never_had_the_element():
    assert trail_of((MISSING, SHOWN), (SHOWN, SHOWN)).holders_at(1) == ("n1",)


def test_a_replica_lacks_an_update_for_as_long_as_it_has_been_down_since_before_it():
    trail = trail_of((MISSING, DOWN), (SHOWN, DOWN), (SHOWN, MISSING), (SHOWN, DOWN))
    assert [trail.holdings_at(at)["n2"] for at in (1, 3)] == [MISSING, DOWN]


@pytest.mark.slow
def test_no_replica_is_drawn_with_an_update_before_it_is_sent():
    run = failover(COUNTER)
    diagram = diagram_of(run, item_of(run, "lost-add"))
    add = next(index for index, step in enumerate(diagram.steps) if step.label == "add 1")
    held = next(line.holds_write for line in diagram.lifelines if line.name == "n1")
    assert held.index(True) == add > 0
