"""Lost and diverged register writes at the end of a run."""

from __future__ import annotations

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.registers import durability
from capgame.checkers.verdict import Verdict
from tests.checkers import plain_search as search
from tests.checkers.random_store import run
from tests.checkers.scripted import Scripted

END = 90_000_000


def lost(shift, finals, promotions=()):
    found = durability.lost_writes(FinalState(shift.history.operations, finals, promotions, END))
    return [shift.history.operations[anomaly.operations[0]].value for anomaly in found]


def test_a_write_that_some_replica_shows_is_not_lost():
    shift = Scripted()
    shift.wrote(1)
    assert lost(shift, {"k3": {"n1": 0, "n2": 1}}) == []


def test_a_write_is_lost_when_only_the_initial_value_is_left():
    shift = Scripted()
    shift.wrote(1)
    assert lost(shift, {"k3": {"n1": 0, "n2": 0}}) == [1]


def test_a_write_is_lost_when_only_older_writes_are_left():
    shift = Scripted()
    for value in (1, 2, 3):
        shift.wrote(value)
    assert lost(shift, {"k3": {"n1": 1, "n2": 1}}) == [2, 3]


def test_an_overwritten_write_is_not_lost():
    shift = Scripted()
    shift.wrote(1)
    shift.wrote(2)
    assert lost(shift, {"k3": {"n1": 2}}) == []


def test_a_concurrent_write_may_have_overwritten_it():
    shift = Scripted()
    one, other = shift.write(1), shift.write(2)
    shift.ok(one)
    shift.ok(other)
    assert lost(shift, {"k3": {"n1": 1}}) == []
    assert lost(shift, {"k3": {"n1": 2}}) == []


def test_an_indeterminate_write_as_final_value_proves_no_loss():
    shift = Scripted()
    shift.info(shift.write(1))
    shift.wrote(2)
    assert lost(shift, {"k3": {"n1": 1}}) == []


def test_only_acknowledged_writes_can_be_lost():
    shift = Scripted()
    shift.info(shift.write(1))
    shift.fail(shift.write(2))
    shift.write(3)
    assert lost(shift, {"k3": {"n1": 0}}) == []


def test_a_failed_or_unwritten_final_value_does_not_excuse_a_lost_write():
    shift = Scripted()
    failing = shift.write(1)
    shift.wrote(2)
    shift.fail(failing)
    assert lost(shift, {"k3": {"n1": 1}}) == [2]
    assert lost(shift, {"k3": {"n1": 99}}) == [2]


def test_a_key_without_final_reads_loses_no_write():
    shift = Scripted()
    shift.wrote(1)
    assert lost(shift, {"k3": {}}) == []


def test_a_write_that_the_deposed_node_acknowledged_has_diverged():
    shift = Scripted()
    write = shift.wrote(1, node="n1")
    [anomaly] = durability.lost_writes(FinalState(shift.history.operations, {"k3": {"n2": 0}}, [(write.at, "n2")], END))
    assert (anomaly.kind, anomaly.at, anomaly.nodes) == (AnomalyKind.DIVERGED_WRITE, END, ("n1",))


def test_a_write_acknowledged_before_the_promotion_is_lost():
    shift = Scripted()
    write = shift.wrote(1, node="n1")
    [anomaly] = durability.lost_writes(
        FinalState(shift.history.operations, {"k3": {"n2": 0}}, [(write.ended + 1, "n2")], END)
    )
    assert anomaly.kind is AnomalyKind.LOST_WRITE


def test_only_the_latest_promotion_makes_a_write_diverge():
    """n1 was deposed and promoted again before it acknowledged, so it was the only primary."""
    shift = Scripted()
    shift.wrote(1, node="n1")
    promotions = [(1, "n2"), (2, "n1")]
    [anomaly] = durability.lost_writes(FinalState(shift.history.operations, {"k3": {"n2": 0}}, promotions, END))
    assert anomaly.kind is AnomalyKind.LOST_WRITE


def test_diverged_replicas_are_charged_once_per_key():
    shift = Scripted()
    one, other = shift.wrote(1), shift.wrote(2)
    finals = {"k3": {"n1": 1, "n2": 2, "n3": 1}, "k4": {"n1": 0, "n2": 0}}
    [anomaly] = durability.register_divergences(FinalState(shift.history.operations, finals, at=END))
    assert (anomaly.kind, anomaly.key, anomaly.operations) == (AnomalyKind.DIVERGED_WRITE, "k3", (one.id, other.id))
    assert anomaly.nodes == ("n1", "n2", "n3")


def test_converged_replicas_with_the_last_write_are_valid():
    shift = Scripted()
    shift.wrote(1)
    ending = FinalState(shift.history.operations, {"k3": {"n1": 1, "n2": 1}})
    assert durability.lost_writes(ending) == []
    assert durability.register_divergences(ending) == []


@pytest.mark.slow
def test_every_reported_lost_write_is_confirmed_by_brute_force():
    found = 0
    for seed in range(1_000):
        history = run(seed).history
        writes = [op for op in history.operations if op.f == "write" and op.key == "k0"]
        for final in [0, *(op.value for op in writes if op.completion is not Completion.FAIL)]:
            if durability.lost_writes(FinalState(writes, {"k0": {"n1": final}})):
                end = Operation(
                    id=-1,
                    process=-1,
                    group="us",
                    f="read",
                    key="k0",
                    value=final,
                    at=END,
                    called=END,
                    completion=Completion.OK,
                    ended=END,
                    returned=END + 1,
                )
                assert search.check([*writes, end]) is Verdict.INVALID, seed
                found += 1
    assert found >= 500
