"""The transaction checkers agree with brute force on a toy store's histories at each isolation level."""

from dataclasses import replace

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.checkers.transactions import rw_register_evidence as rw_register
from tests.checkers.transactions.every_order import at_snapshots, in_real_time, in_sessions, serializable
from tests.checkers.transactions.toy_store import LEVELS, run
from tests.support.sampling import seeds


def keeps(level, recorded, model="list-append"):
    asked = replace(recorded, parameters={"consistency-model": level})
    return MODELS[model].check(asked, CheckBudget()).verdict.value == "valid"


def held(recorded, lists=True):
    """Return, for each isolation level, whether some order explains the history."""
    return {
        "serializable": serializable(recorded, lists),
        "strong-session-serializable": serializable(recorded, lists, in_sessions),
        "strict-serializable": serializable(recorded, lists, in_real_time),
        "snapshot-isolation": at_snapshots(recorded, lists),
    }


@pytest.mark.parametrize("some", seeds(20, 1_000))
def test_list_append_with_final_reads_matches_brute_force(some: range) -> None:
    for seed in some:
        recorded = run(seed, LEVELS[seed % len(LEVELS)])
        expected = held(recorded)
        assert {level: keeps(level, recorded) for level in expected} == expected, seed


@pytest.mark.parametrize("some", seeds(20, 1_000))
def test_rw_register_matches_brute_force_except_for_missed_snapshot_violations(some: range) -> None:
    """At snapshot isolation there are no false positives, but up to a quarter of the violations may be missed."""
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
def test_the_shortcut_for_long_histories_has_no_false_positives(some: range, monkeypatch) -> None:
    monkeypatch.setattr(rw_register, "LONG_HISTORY", 0)
    for seed in some:
        recorded = run(seed, LEVELS[seed % len(LEVELS)], lists=False, keys=4, count=7)
        possible = held(recorded, lists=False)
        found = {level: keeps(level, recorded, "rw-register") for level in possible}
        assert found["strict-serializable"] == possible["strict-serializable"], seed
        assert all(found[level] for level in possible if possible[level]), seed
