"""The brute-force reference search, on histories small enough to check by eye."""

from __future__ import annotations

import itertools
import random

import pytest

from capgame.checkers.verdict import Verdict
from capgame.errors import Undecided
from capgame.values import sequential
from tests.checkers import plain_search as search
from tests.checkers.plain_search import NEVER, Call
from tests.checkers.scripted import Scripted


def test_a_read_must_follow_the_write_that_returned_before_it():
    assert search.search([Call(0, 1, "write", 5), Call(2, 3, "read", 5)]) is Verdict.VALID
    assert search.search([Call(0, 1, "write", 5), Call(2, 3, "read", 0)]) is Verdict.INVALID


def test_an_operation_without_a_return_may_happen_or_not():
    assert search.search([Call(0, NEVER, "write", 5), Call(2, 3, "read", 5)]) is Verdict.VALID
    assert search.search([Call(0, NEVER, "write", 5), Call(2, 3, "read", 0)]) is Verdict.VALID


def test_an_empty_history_is_linearizable():
    assert search.search([]) is Verdict.VALID


def test_a_search_that_runs_out_of_steps_is_unknown():
    calls = [Call(0, 100, "write", value) for value in range(1, 12)]
    assert search.search([*calls, Call(101, 102, "read", 99)], steps_max=50) is Verdict.UNKNOWN


def test_blame_raises_when_it_runs_out_of_steps():
    shift = Scripted()
    shift.wrote(1)
    shift.saw(1)
    with pytest.raises(Undecided, match="operation 1 was not judged within 1 steps"):
        search.blame(shift.history.operations, steps_max=1)


def test_one_bad_key_makes_a_history_invalid():
    shift = Scripted()
    shift.wrote(1, key="k1")
    shift.saw(0, key="k2")
    assert search.check(shift.history.operations) is Verdict.VALID
    shift.saw(0, key="k1")
    assert search.check(shift.history.operations) is Verdict.INVALID
    assert search.blame(shift.history.operations) == [2]


def test_the_search_agrees_with_all_permutations():
    rng = random.Random(5)
    found = {Verdict.VALID: 0, Verdict.INVALID: 0}
    for _ in range(300):
        calls = _random_calls(rng)
        expected = any(map(_explains, itertools.permutations(calls)))
        verdict = search.search(calls)
        assert (verdict is Verdict.VALID) is expected, calls
        found[verdict] += 1
    assert min(found.values()) >= 50


def _random_calls(rng):
    size = rng.randint(2, 5)
    instants = rng.sample(range(2 * size), 2 * size)
    ends = [sorted(pair) for pair in zip(instants[::2], instants[1::2], strict=True)]
    return [
        Call(called, returned, *(("write", index + 1) if rng.random() < 0.5 else ("read", rng.randint(0, size))))
        for index, (called, returned) in enumerate(ends)
    ]


def _explains(order):
    state = sequential.INITIAL_VALUE
    for index, call in enumerate(order):
        if any(later.returned < call.called for later in order[index:]):
            return False
        (state,), answer = sequential.Register().step(call.f, call.value, state)
        if answer.value != call.value:
            return False
    return True
