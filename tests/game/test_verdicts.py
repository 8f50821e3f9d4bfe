"""Split brain, contracts, consistency models for objects, free anomalies, and the documented limits of the verdicts."""

import pytest

from capgame.analyses.account.investigation import account_of
from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.split_brain import SplitBrainChecker
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.sim.cluster import Leadership
from capgame.sim.workloads import WORKLOADS
from tests.analyses.account.reading import views_of
from tests.checkers.recording import Recording
from tests.recount.recount_runs import generated_run, make_level
from tests.support.level_files import case

CUT = "{at: 2s, for: 6s, cut: us | eu}"
PRIMARY_BACKUP = "is: primary-backup, primary: n1, replication: async, fencing: off"
WRITES = "kind: register, keys: 2, reads: 0%"
NO_SPLIT_BRAIN = "contracts: [no-split-brain]"
OBJECTS = {
    "counter": "kind: counter, keys: 2, add: 50%, read: 50%",
    "cart": "kind: cart, carts: 2, add: 40%, remove: 10%, view: 50%",
    "bank": "kind: bank, accounts: 2, opening: 0, deposit: 50%, balance: 50%",
    "tickets": "kind: tickets, seats: 900, reserve: 40%, cancel: 10%, list: 50%",
}


def level(strategy, workload, score, faults=CUT, cluster="", allow=""):
    return load_text(f"""
capgame: 1
id: verdicts
title: Verdicts
act: 1
cluster:
  regions: {{us: {{nodes: n1 n2, clients: 10/s}}, eu: {{nodes: n3, clients: 10/s}}}}
  rtt: {{inside: 2ms, us~eu: 20ms}}
  {cluster}
strategies: {{only: {{{strategy}}}}}
workload: {{{workload}}}
deadline: 400ms
duration: 12s
seed: KIWI
faults: [{faults}]
moves: {{budget: 20, allow: [{allow}]}}
score: {{uptime: 10%, {score}}}
""")


@pytest.mark.slow
def test_overwrites_do_not_hide_a_split_brain_and_the_summary_names_both_primaries():
    shift = level(PRIMARY_BACKUP, WRITES, "contracts: [no-lost-writes, no-split-brain]", allow="promote")
    run = run_level(shift, moves=["3s promote n3"])
    assert run.result.contracts == {"no-lost-writes": "broken", "no-split-brain": "broken"}
    (split_brain,) = run.result.by_kind[AnomalyKind.SPLIT_BRAIN]
    assert (run.result.outcome, split_brain.nodes) == ("lost", ("n1", "n3"))
    why = views_of(run)[0].why
    assert "n1" in why
    assert "n3 took over" in why


def test_a_fork_breaks_the_contract_when_fences_stop_the_cluster():
    shift = level(PRIMARY_BACKUP, WRITES, NO_SPLIT_BRAIN, "{at: 2s, cut: us | eu}", allow="promote, fence")
    run = run_level(shift, moves=["3s promote n3", "7s fence n1", "7s fence n2", "7s fence n3"])
    assert run.result.contracts == {"no-split-brain": "broken"}


@pytest.mark.parametrize("strategy", ["is: raft, leader: n1", "is: chain"])
def test_consensus_changes_its_leader_without_a_split_brain(strategy):
    run = run_level(level(strategy, WRITES, NO_SPLIT_BRAIN, "{at: 2s, for: 7s, cut: n1 | n2 n3}"))
    assert len(run.service.cluster.takeovers) > 1
    assert run.result.contracts == {"no-split-brain": "kept"}


@pytest.mark.parametrize("strategy", ["is: raft, leader: n1", "is: chain"])
def test_forcing_a_minority_is_a_split_brain(strategy):
    shift = level(strategy, WRITES, NO_SPLIT_BRAIN, "{at: 1s, cut: us | eu}", allow="force")
    assert "split-brain" in run_level(shift, moves=["3s force n3"]).result.counts


def test_fencing_before_promoting_is_no_split_brain():
    shift = level(PRIMARY_BACKUP, WRITES, NO_SPLIT_BRAIN, allow="promote, fence")
    run = run_level(shift, moves=["3s fence n1", "5s promote n3"])
    assert [reign.node for reign in run.service.cluster.takeovers] == ["n1", "n3"]
    assert run.result.contracts == {"no-split-brain": "kept"}


@pytest.mark.parametrize(
    ("second_epoch", "second_acknowledges", "invoked_us", "split"),
    [(6, False, 30, True), (6, False, 5, False), (4, False, 30, False), (4, True, 30, True)],
)
def test_split_brain_is_detected_from_conflicting_acknowledgements(
    second_epoch, second_acknowledges, invoked_us, split
):
    checker, history = (
        SplitBrainChecker([Leadership(0, "n1", 5), Leadership(10, "n2", second_epoch)]),
        Recording(key="x"),
    )

    def acknowledge(node, value, at):
        op = history.did("write", value, process=value)
        op.node, op.at, op.ended = node, at, max(at, 20) + 1
        return checker.complete(op)

    if second_acknowledges:
        assert acknowledge("n2", 1, 15) is None
    assert (acknowledge("n1", 2, invoked_us) is not None) is split


def counts(strategy, workload, model):
    shift = level(strategy, workload, f"model: {model}")
    found = run_level(shift).result.counts
    assert set(found) <= WORKLOADS[shift.workload.kind].possible_anomalies(model)
    return found


@pytest.mark.sampled
@pytest.mark.parametrize("workload", OBJECTS.values(), ids=OBJECTS)
def test_the_model_decides_whether_an_old_answer_is_wrong(workload):
    assert counts("is: crdt", workload, "linearizable").keys() == {"stale-read"}
    assert counts("is: crdt", workload, "eventual") == {}


@pytest.mark.slow
@pytest.mark.parametrize("workload", OBJECTS.values(), ids=OBJECTS)
def test_session_guarantees_break_when_customers_change_replicas(workload):
    roaming = f"{workload}, roaming: 50%"
    stale = "is: primary-backup, primary: n1, replication: async, reads: nearest"
    lagging = level(stale, roaming, "model: sessions", faults="", cluster="lag: {n2: 10s, n3: 10s}")
    assert "lost-own-write" in run_level(lagging).result.counts
    assert counts("is: raft, leader: n1", roaming, "sessions") == {}


def test_an_invariant_holds_under_every_model():
    assert "oversold" in counts("is: crdt", "kind: tickets, seats: 60, reserve: 100%", "eventual")


def test_a_price_of_0_is_counted_and_costs_nothing():
    shift = level("is: crdt", OBJECTS["counter"], "prices: {stale-read: 0}")
    run = run_level(shift)
    assert run.result.counts["stale-read"] > 10
    assert (run.result.truth.spent, run.result.stars) == (0, 3)
    (item,) = account_of(run).items
    assert (item.count, item.cost) == (len(run.result.anomalies), 0)


def test_lost_adds_are_blamed_on_the_replaced_primary():
    crash = "{at: 4s, crash: n1}"
    shift = level(PRIMARY_BACKUP, OBJECTS["counter"], "model: eventual", crash, "lag: {n2: 1s, n3: 1s}", "promote")
    lost = run_level(shift, moves=["5s promote n3"]).result.by_kind[AnomalyKind.LOST_ADD]
    assert {anomaly.nodes for anomaly in lost} == {("n1",)}


@pytest.mark.parametrize("identity", ["on", "off"])
def test_add_that_a_retry_doubled_is_charged_once(identity):
    result = run_level(case("retry-on", "identity: on", f"identity: {identity}")).result
    assert (result.counts, result.score) == ({"double-add": 1}, 880)


@pytest.mark.parametrize(("number", "contract"), [(99, "no-lost-writes"), (144, "money-conserved")])
def test_update_that_was_already_charged_can_still_break_a_contract(number, contract):
    assert generated_run(number, contract).result.contracts == {contract: "broken"}


@pytest.mark.sampled
@pytest.mark.parametrize("model", ["causal", "eventual", "linearizable"])
def test_no_leaks_is_checked_under_every_model(model):
    level = make_level(
        "feed, users: 2, read: 50%, post: 25%, set-acl: 25%",
        "quorum, r: 1, w: 1",
        score=f"model: {model}, contracts: [no-leaks]",
        faults=["{at: 1s, link: a <-> b, loss: 50%}"],
        rate=20,
    )
    assert run_level(level).result.contracts == {"no-leaks": "broken"}
