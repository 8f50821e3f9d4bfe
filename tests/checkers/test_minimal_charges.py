"""The minimum number of reads whose removal makes a history valid."""

from __future__ import annotations

from dataclasses import replace
from itertools import combinations

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.explanation.minimum_anomalies import minimum_anomaly_count, minimum_hitting_set
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import Verdict
from capgame.values.sequential import READ_OPERATIONS
from tests.checkers.random_models import SERVED, history
from tests.checkers.recording import Recording

HISTORIES = 50


def fewest(model, recorded):
    check = MODELS[model].judge
    return minimum_anomaly_count(recorded, check, check(recorded, CheckBudget()))


def right_without(model, recorded, aside):
    operations = [op for op in recorded.operations if op.id not in aside]
    return MODELS[model].judge(replace(recorded, operations=operations), CheckBudget()).verdict is Verdict.VALID


@pytest.mark.sampled
@pytest.mark.parametrize("model", SERVED)
def test_minimum_anomaly_count_matches_brute_force(model):
    reported = 0
    for seed in range(HISTORIES):
        recorded = history(model, seed)
        count = fewest(model, recorded)
        if not count:
            continue
        reported += 1
        questions = [op.id for op in recorded.operations if op.f in READ_OPERATIONS]
        for size in range(count + 1):
            suffices = any(right_without(model, recorded, set(aside)) for aside in combinations(questions, size))
            assert suffices is (size == count), (model, seed)
    assert reported >= 2


def test_greedy_charges_may_exceed_the_minimum():
    """Greedy blame accepts one early read of the new value, and charges all the later reads."""
    recording = Recording(key="x", group="")
    recording.did("write", 1, process=0)
    slow = recording.begin("write", 2, process=1)
    recording.did("read", 2, process=2)
    for process in (3, 4, 5):
        recording.did("read", 1, process=process)
    recording.end(slow)
    recorded = recording.recorded()
    assert len(MODELS["register"].judge(recorded, CheckBudget()).anomalies) == 3
    assert fewest("register", recorded) == 1


def test_a_valid_history_has_a_minimum_of_zero():
    recording = Recording(key="x")
    recording.did("write", 1, process=0)
    recording.did("read", 1, process=1)
    assert fewest("register", recording.recorded()) == 0


def test_the_minimum_is_none_if_an_update_is_at_fault():
    recording = Recording(key="x")
    recording.did("withdraw", 7, process=0)
    assert fewest("bank", recording.recorded(opening=5)) is None


def test_minimum_hitting_set_picks_shared_elements():
    cores = [frozenset(core) for core in ({1, 2}, {2, 3}, {2, 4, 5}, {6}, {6, 7})]
    assert minimum_hitting_set(cores) == {2, 6}
    assert minimum_hitting_set([]) == set()
