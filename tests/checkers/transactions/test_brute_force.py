"""The judges of transactions agree with trying every order, on what a toy store did at each isolation level."""

from dataclasses import replace

import pytest
from sampling import seeds

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.checkers.transactions import rw_register_evidence as rw_register
from tests.checkers.transactions.every_order import at_snapshots, in_real_time, in_sessions, serializable
from tests.checkers.transactions.toy_store import LEVELS, run


def keeps(level, recorded, model="list-append"):
    asked = replace(recorded, parameters={"consistency-model": level})
    return MODELS[model].check(asked, CheckBudget()).verdict.value == "valid"


def held(recorded, lists=True):
    """By level, whether some order explains the history."""
    return {
        "serializable": serializable(recorded, lists),
        "strong-session-serializable": serializable(recorded, lists, in_sessions),
        "strict-serializable": serializable(recorded, lists, in_real_time),
        "snapshot-isolation": at_snapshots(recorded, lists),
    }


@pytest.mark.parametrize("some", seeds(20, 1_000))
def test_lists_that_are_read_at_the_end_are_judged_exactly(some: range) -> None:
    for seed in some:
        recorded = run(seed, LEVELS[seed % len(LEVELS)])
        expected = held(recorded)
        assert {level: keeps(level, recorded) for level in expected} == expected, seed


@pytest.mark.parametrize("some", seeds(20, 1_000))
def test_registers_are_judged_exactly_but_for_snapshots_that_show_too_little(some: range) -> None:
    """At snapshot isolation nobody is accused of what some order explains, and one wrong history in four may pass."""
    wrong = missed = 0
    for seed in some:
        recorded = run(seed, LEVELS[seed % len(LEVELS)], lists=False, last_reads=seed % 3 > 0)
        possible = held(recorded, lists=False)
        found = {level: keeps(level, recorded, "rw-register") for level in possible}
        snapshots, kept = possible.pop("snapshot-isolation"), found.pop("snapshot-isolation")
        assert found == possible, seed
        assert kept or not snapshots, seed
        wrong, missed = wrong + (not snapshots), missed + (kept and not snapshots)
    assert missed <= 1 + wrong // 4


@pytest.mark.slow
@pytest.mark.parametrize("some", seeds(20, 100))
def test_the_keys_around_a_cycle_tell_the_same_of_a_long_history(some: range, monkeypatch) -> None:
    monkeypatch.setattr(rw_register, "LONG_HISTORY", 0)
    for seed in some:
        recorded = run(seed, LEVELS[seed % len(LEVELS)], lists=False, keys=4, count=7)
        possible = held(recorded, lists=False)
        found = {level: keeps(level, recorded, "rw-register") for level in possible}
        assert found["strict-serializable"] == possible["strict-serializable"], seed
        assert all(found[level] for level in possible if possible[level]), seed
