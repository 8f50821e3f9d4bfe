"""Every move on every strategy either succeeds or says why not."""

from __future__ import annotations

from itertools import product

import pytest

from capgame.i18n import tr
from capgame.sim.moves import VERBS
from capgame.strategies import STRATEGIES
from tests.support.every_verb import DONE, PROTOCOL_MOVES, PROTOCOL_OUTCOMES, TUNED, level, move_status, play
from tests.support.quotes import QuotableText, quote
from tests.support.sampling import sample_cases

# What an operator does to customers, knobs and machines is done whatever runs there.
ALIKE = {
    "route": "route eu n1",
    "freeze": "freeze n2",
    "shed": "shed eu 50",
    "drain": "drain n2",
    "fence": "fence n5",
    "restart": "restart n2",
    "replace": "replace n5",
}

UNDONE = {"freeze n2": "thaw n2", "fence n2": "unfence n2", "drain n2": "undrain n2"}
WORKLOAD = {"escrow": "tickets"}


def of(strategy: str) -> str:
    """Return a workload that the strategy supports."""
    return WORKLOAD.get(strategy, "register")


@pytest.mark.sampled
@pytest.mark.parametrize("both", sample_cases(product(STRATEGIES, ALIKE), 16), ids=" ".join)
def test_client_and_machine_moves_work_on_every_strategy(both: tuple[str, str]) -> None:
    strategy, verb = both
    run = play(level(strategy, of(strategy)), f"2s {ALIKE[verb]}", until_s=3 + VERBS[verb].takes_us / 1e6)
    assert move_status(run) == DONE


@pytest.mark.parametrize("strategy", STRATEGIES)
def test_tune_changes_the_knob(strategy: str) -> None:
    knob, text = TUNED[strategy].split()
    run = play(level(strategy, of(strategy)), f"2s tune {knob} {text}", until_s=3)
    assert move_status(run) == DONE
    assert run.session.cluster.knobs[knob] == STRATEGIES[strategy].knobs[knob].parse(text)


@pytest.mark.parametrize(("strategy", "verb"), PROTOCOL_OUTCOMES)
@pytest.mark.slow
def test_protocol_move_has_its_expected_outcome(strategy: str, verb: str) -> None:
    run = play(level(strategy, of(strategy)), f"6s {PROTOCOL_MOVES[verb]}", until_s=12)
    assert move_status(run) == PROTOCOL_OUTCOMES[strategy, verb]


@pytest.mark.parametrize("strategy", STRATEGIES)
def test_move_of_another_protocol_is_refused_at_once(strategy: str) -> None:
    foreign = [verb for verb in PROTOCOL_MOVES if (strategy, verb) not in PROTOCOL_OUTCOMES]
    run = play(level(strategy, of(strategy)), *(f"1s {PROTOCOL_MOVES[verb]}" for verb in foreign), until_s=1)
    title = STRATEGIES[strategy].title
    assert [record.why for record in run.session.operator.records] == [
        tr("console.no-such-verb", titles=title, count=1, verb=verb, needs=VERBS[verb].needs) for verb in foreign
    ]


@pytest.mark.sampled
@pytest.mark.parametrize("both", sample_cases(product(STRATEGIES, UNDONE), 6), ids=" ".join)
def test_undo_move_is_free_and_clears_the_flag(both: tuple[str, str]) -> None:
    strategy, does = both
    undoes = UNDONE[does]
    run = play(level(strategy, of(strategy)), f"2s {does}", f"4s {undoes}", f"6s {undoes}", until_s=8)
    assert [move_status(run, place) for place in (0, 1)] == [DONE, DONE]
    assert QuotableText(move_status(run)).startswith(quote("console.not-set", node="n2"))
    machine = run.session.cluster.machines["n2"]
    assert [machine.frozen, machine.fenced, machine.drained] == [False] * 3
    assert run.session.operator.attention.at(run.session.now).have == 6 - VERBS[does.split()[0]].cost


@pytest.mark.parametrize("both", sample_cases(product(STRATEGIES, ("restart", "replace")), 5), ids=" ".join)
@pytest.mark.slow
def test_restarted_or_replaced_node_serves_again(both: tuple[str, str]) -> None:
    strategy, kind = both
    run = play(level(strategy, of(strategy)), f"2s {kind} n5", until_s=24)
    assert move_status(run) == DONE
    assert run.session.cluster.machines["n5"].boots == 2
    served = [op for op in run.session.judge.offered if op.asked == "n5" and op.at > 16_000_000 and op.in_time]
    assert len(served) > 20


def test_raft_transfer_makes_the_target_the_leader() -> None:
    run = play(level("raft"), "6s transfer n2", until_s=8)
    assert run.session.service.leader_name() == "n2"


def test_raft_reconfigure_changes_the_voters() -> None:
    run = play(level("raft"), "6s reconfigure n1 n2 n3", until_s=12)
    voters = {name: run.session.cluster.machines[name].node.server.log.membership.voters for name in ("n1", "n2", "n3")}
    assert set(voters.values()) == {("n1", "n2", "n3")}


def test_promote_starts_a_new_reign() -> None:
    run = play(level("primary-backup"), "6s promote n2", until_s=9)
    assert [reign.node for reign in run.session.cluster.leaderships] == ["n1", "n2"]


def test_chain_reconfigure_sets_the_requested_chain() -> None:
    run = play(level("chain"), "6s reconfigure n1 n2 n3", until_s=12)
    assert run.session.cluster.machines["n1"].node.register.configuration.chain == ("n1", "n2", "n3")


def test_rebalance_changes_the_run() -> None:
    one, other = (play(level("escrow", "tickets"), *moves, until_s=8) for moves in ((), ("6s rebalance n1 n4 20",)))
    assert one.session.timeline.trace.digest != other.session.timeline.trace.digest


def test_stale_reads_are_answered_locally() -> None:
    """A round trip across the ocean takes 80 ms."""
    run = play(level("raft"), "6s reads n4 stale", until_s=12)
    reads = [op for op in run.session.judge.offered if op.f == "read" and op.asked == "n4" and op.ended is not None]
    took = {op.at > 6_500_000: op.ended - op.at for op in reads}
    assert took[True] < 10_000 < 70_000 < took[False]


def test_rebalance_works_before_any_request() -> None:
    run = play(level("escrow", "tickets", rates=("0/s", "0/s")), "2s rebalance n1 n4 5", until_s=4)
    assert move_status(run) == DONE
    nodes = {name: machine.node for name, machine in run.session.cluster.machines.items()}
    assert [nodes[name].holdings.held(event) for name in ("n1", "n4") for event in ("e0", "e1")] == [35, 35, 45, 45]
