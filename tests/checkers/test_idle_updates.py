"""Pruning indeterminate updates that cannot matter leaves the verdict unchanged."""

from __future__ import annotations

import random

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.registers import search_spec
from capgame.checkers.registers.pruning import prune_key
from capgame.checkers.search import linearizability as linearizable
from capgame.checkers.verdict import Verdict


def history(rng):
    """Return a history with a few completed operations and many indeterminate ones."""
    operations, event, most = [], 0, rng.choice([3, 9])
    for number in range(1, rng.randint(4, 14)):
        f = rng.choice(["read", "write", "cas", "cas"])
        value = (rng.randint(0, 3), rng.randint(0, most)) if f == "cas" else rng.randint(0, most)
        op = Operation(number, number, "", f, "", value, event, event)
        event += 1
        if rng.random() < 0.4:
            op.completion, op.no = Completion.OK, "differs" if f == "cas" and rng.random() < 0.3 else ""
            op.returned = op.ended = event + rng.choice([0, 0, 100 + number])
            event += 1
        operations.append(op)
    return operations


def verdict(operations):
    return linearizable.check_linearizable({"": operations}, 0, search_spec.SEARCHABLE_REGISTER, CheckBudget()).verdict


@pytest.mark.slow
def test_pruning_idle_updates_keeps_the_verdict():
    rng = random.Random(5)
    fewer, verdicts = 0, []
    for _ in range(600):
        operations = history(rng)
        rest = prune_key(operations)
        verdicts.append(verdict(operations))
        assert verdict(rest) is verdicts[-1], operations
        fewer += len(rest) < len(operations)
    assert fewer > 200
    assert 100 < verdicts.count(Verdict.INVALID) < 500


def test_identical_indeterminate_updates_are_pruned_to_one():
    lost = [Operation(number, number, "", "cas", "", (1, 2), number, number) for number in range(1, 1_000)]
    read = Operation(1_000, 1_000, "", "read", "", 2, 1_000, 1_000, 0, Completion.OK, 1_001, 1_001)
    assert [op.id for op in prune_key([*lost, read])] == [1, 1_000]


def test_pruning_keeps_the_only_write_that_explains_a_cas_mismatch():
    """Only the write can have made the register something else than 1."""
    written = Operation(1, 1, "", "write", "", 1, 0, 0, 0, Completion.OK, 1, 1)
    lost = [Operation(number, number, "", "cas", "", (0, 5 + number), number, number) for number in (2, 3)]
    late = Operation(4, 4, "", "write", "", 9, 4, 4)
    differed = Operation(5, 5, "", "cas", "", (1, 2), 5, 5, 0, Completion.OK, 6, 6, no="differs")
    operations = [written, *lost, late, differed]
    assert late in prune_key(operations)
    assert verdict(prune_key(operations)) is Verdict.VALID
