"""Registers checked for sequential consistency. Violations that show only at the end are charged then."""

from __future__ import annotations

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.events import History
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.messages.phrases import no_context
from capgame.sim.workloads.base import WorkloadConfig
from capgame.sim.workloads.register import RegisterWorkload
from tests.support.quotes import QuotableText, quote


def judge_events(*events: tuple[int, str, str, int]) -> tuple[RegisterWorkload, list[Operation], list[object]]:
    """Run (process, f, key, value) operations one after another through the live sequential checker."""
    workload = RegisterWorkload(WorkloadConfig({"keys": 2}, ("us",), {"read": 500_000, "write": 500_000}))
    referee = workload.online_checker("sequential", no_context)
    history, charges = History(), []
    for number, (process, f, key, value) in enumerate(events, 1):
        op = Operation(number, process, "us", f, key, None if f == "read" else value, number * 10, -1, 100)
        history.invoke(op)
        referee.invoke(op)
        history.complete(op, Completion.OK, number * 10 + 5, value, "n1", "", "")
        charges.append(referee.complete(op))
    return workload, history.operations, charges


# Two sessions write, and each misses the other's write: causal, and in no one order.
MISSED = ((1, "write", "k0", 1), (2, "write", "k1", 2), (1, "read", "k1", 0), (2, "read", "k0", 0))
FINALS = {"k0": {"n1": 1, "n2": 1}, "k1": {"n1": 2, "n2": 2}}


def test_violation_of_sequential_order_is_charged_at_the_end() -> None:
    workload, operations, live = judge_events(*MISSED)
    assert live == [None] * 4
    (wrong,) = workload.finish(FinalState(operations, FINALS))
    assert (wrong.kind, wrong.operations) == (AnomalyKind.STALE_READ, (4,))
    assert quote("judge.no-interleaving") in QuotableText(wrong.sentence)


def test_anomaly_charged_live_is_not_charged_again_at_the_end() -> None:
    """A session that misses its own write is charged at once, and the rest of the history is sequential."""
    workload, operations, live = judge_events((1, "write", "k0", 1), (1, "read", "k0", 0))
    assert [charge.kind for charge in live if charge] == [AnomalyKind.LOST_OWN_WRITE]
    assert workload.finish(FinalState(operations, {"k0": {"n1": 1}})) == []


def test_stale_read_is_allowed_under_sequential_consistency() -> None:
    """Real-time order doesn't matter."""
    workload, operations, live = judge_events((1, "write", "k0", 1), (2, "read", "k0", 0), (2, "read", "k0", 1))
    assert live == [None] * 3
    assert workload.finish(FinalState(operations, {"k0": {"n1": 1}})) == []


def test_causal_model_does_not_require_a_total_order() -> None:
    workload, operations, _ = judge_events(*MISSED)
    workload.online_checker("causal", no_context)
    assert workload.finish(FinalState(operations, FINALS)) == []
