"""Amounts add up correctly whether a system reports decimals or binary floats."""

from __future__ import annotations

import json
from dataclasses import replace

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.checkers.numeric.subset_sum import smallest_subset_within
from tests.checkers.recording import Recording


@pytest.mark.parametrize(
    ("model", "add", "read"),
    [
        ("counter", "add", "read"),
        ("pn-counter", "add", "read"),
        ("bank", "deposit", "balance"),
        ("durability", "add", "read"),
        ("durability", "deposit", "balance"),
    ],
)
def test_decimal_amounts_add_up_without_float_error(model, add, read):
    for answer, verdict in ((0.3, "valid"), (0.1 + 0.2, "valid"), (0.31, "invalid"), (0.2, "invalid")):
        shift = Recording()
        shift.did(add, 0.1)
        shift.did(add, 0.2)
        shift.did(read, answer)
        recorded = shift.recorded()
        found = MODELS[model].check(replace(recorded, final=frozenset({recorded.operations[-1].id})), CheckBudget())
        assert found.verdict.value == verdict, answer
        assert "0000" not in "".join(it.sentence for it in found.anomalies)
        json.dumps([it.amount for it in found.anomalies])


def test_bank_snapshots_with_decimal_balances_keep_their_total():
    shift = Recording(key="")
    shift.did("read", (("a", 0.1), ("b", 0.7)))
    shift.did("transfer", (("from", "b"), ("to", "a"), ("amount", 0.2)))
    shift.did("read", (("a", 0.1 + 0.2), ("b", 0.7 - 0.2)))
    assert MODELS["bank"].check(shift.recorded(), CheckBudget()).verdict.value == "valid"


def test_smallest_subset_is_found_among_equal_amounts():
    assert smallest_subset_within([(2, "a"), (2, "b"), (2, "c")], 3, 5) == ["a", "b"]
