"""Two holders of a lock: grants against their leases, and jobs against their fencing tokens."""

from itertools import permutations
from random import Random

import pytest

from capgame.checkers.budget import unlimited_budget
from capgame.checkers.history.operation import OK, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.reservations.lock import LOCK_MODEL
from capgame.checkers.verdict import Verdict
from capgame.errors import BadInput

TTL = 100


def history(*steps, **parameters):
    """Each step is (process, f, value, invoked, returned). No two events may have the same time."""
    operations = []
    for process, f, value, at, ended in sorted(steps, key=lambda step: step[3]):
        op = Operation(len(operations) + 1, process, "", f, "l", value, at, at, 0, OK, ended, ended)
        operations.append(op)
    named = {name.replace("_", "-"): value for name, value in parameters.items()}
    return RecordedHistory(operations, parameters={"jobs": True, **named}, workload="lock")


def blamed(*steps, **parameters):
    """Return the process of each operation that is found wrong."""
    recorded = history(*steps, **parameters)
    result = LOCK_MODEL.check(recorded, unlimited_budget())
    assert result.verdict is (Verdict.INVALID if result.anomalies else Verdict.VALID)
    return [recorded.operations[anomaly.operations[0] - 1].process for anomaly in result.anomalies]


FIRST = (1, "acquire", 1, 0, 10)


@pytest.mark.parametrize(("returned", "wrong"), [(99, [2]), (100, [])])
def test_a_lease_provably_runs_from_the_invocation_of_its_acquire(returned, wrong):
    assert blamed(FIRST, (2, "acquire", 2, 90, returned), ttl_us=TTL) == wrong


def test_without_the_length_of_the_lease_a_second_grant_keeps_its_verdict():
    assert blamed(FIRST, (2, "acquire", 2, 20, 30)) == []


@pytest.mark.parametrize(("released", "wrong"), [(29, []), (31, [2])])
def test_a_release_counts_from_its_invocation(released, wrong):
    assert blamed(FIRST, (1, "release", 1, released, 70), (2, "acquire", 2, 20, 30), ttl_us=TTL) == wrong


@pytest.mark.parametrize(("token", "wrong"), [(1, []), (7, [2])])
def test_a_holder_may_release_as_a_new_process(token, wrong):
    assert blamed(FIRST, (9, "release", token, 15, 18), (2, "acquire", 2, 20, 30), ttl_us=TTL) == wrong


def test_a_holder_that_outlives_its_lease_is_no_anomaly():
    late_job = (1, "job", 1, 200, 205)
    assert blamed(FIRST, (2, "acquire", 2, 150, 160), late_job, ttl_us=TTL, job_tokens=True) == []


@pytest.mark.parametrize(("invoked", "wrong"), [(60, []), (61, [1])])
def test_a_grant_whose_reply_was_held_up_may_have_come_and_expired_before_the_other(invoked, wrong):
    assert blamed((1, "acquire", 1, invoked, 170), (2, "acquire", 2, 150, 160), ttl_us=TTL) == wrong


@pytest.mark.parametrize(
    ("drift_ppm", "wrong"),
    [
        (1_000_000, []),
        (((0, 0), (40, 1_000_000)), []),
        (((0, 0), (61, 1_000_000)), [2]),
        (500_000, [2]),
    ],
)
def test_a_fast_clock_shortens_a_lease_only_once_it_is_fast(drift_ppm, wrong):
    assert blamed(FIRST, (2, "acquire", 2, 55, 60), ttl_us=TTL, drift_ppm=drift_ppm) == wrong


@pytest.mark.parametrize(("shortened", "wrong"), [(5, []), (15, [2])])
def test_a_shorter_ttl_counts_only_for_a_grant_that_may_have_got_it(shortened, wrong):
    assert blamed(FIRST, (2, "acquire", 2, 55, 60), ttl_us=((0, TTL), (shortened, 20))) == wrong


def test_a_lease_starts_no_sooner_than_the_one_before_it_ended():
    assert blamed(FIRST, (2, "acquire", 2, 50, 120), (3, "acquire", 3, 160, 170), ttl_us=TTL) == [3]


@pytest.mark.parametrize(
    ("tokens", "job_tokens", "wrong"),
    [((5, 3), True, [2]), ((3, 5), True, []), ((5, 5), True, []), ((5, 3), False, [])],
)
def test_a_job_is_wrong_if_a_higher_token_ran_during_its_hold(tokens, job_tokens, wrong):
    first, second = tokens
    steps = (1, "acquire", first, 0, 10), (2, "acquire", second, 20, 30), (1, "job", first, 40, 45)
    assert blamed(*steps, (2, "job", second, 60, 65), job_tokens=job_tokens) == wrong


def test_a_low_token_from_a_service_that_lost_count_is_no_anomaly():
    before = (1, "acquire", 90, 0, 10), (1, "job", 90, 20, 25), (1, "release", 90, 30, 35)
    assert blamed(*before, (2, "acquire", 1, 40, 45), (2, "job", 1, 60, 65), job_tokens=True, ttl_us=TTL) == []


@pytest.mark.parametrize(
    "parameters",
    [
        {"ttl_us": "5s"},
        {"ttl_us": -1},
        {"ttl_us": ()},
        {"ttl_us": ((5, 1), (0, 1))},
        {"drift_ppm": 5},
        {"job_tokens": 3},
    ],
)
def test_an_unusable_parameter_is_refused(parameters):
    with pytest.raises(BadInput, match=next(iter(parameters)).replace("_", "-")):
        blamed(FIRST, **parameters)


def random_steps(rng, longest_acquire):
    """Return up to five grants, most of them released, all at different times."""
    while True:
        steps = []
        for process in range(1, rng.randint(2, 5) + 1):
            at = rng.randrange(350)
            ended = at + rng.randint(1, longest_acquire)
            steps.append((process, "acquire", process, at, ended))
            if rng.random() < 0.7:
                released = ended + rng.randint(1, 120)
                steps.append((process, "release", process, released, released + rng.randint(1, 30)))
        times = [time for step in steps for time in step[3:]]
        if len(set(times)) == len(times):
            return steps


def has_legal_order(steps):
    """Try every order of the grants, each at the first instant at which it is requested and the lock is free."""
    releases = {process: at for process, f, _, at, _ in steps if f == "release"}
    for grants in permutations(step for step in steps if step[1] == "acquire"):
        free_at = 0
        for process, _, _, invoked, returned in grants:
            granted_at = max(free_at, invoked)
            if granted_at > returned:
                break
            free_at = min(granted_at + TTL, releases.get(process, granted_at + TTL))
        else:
            return True
    return False


@pytest.mark.parametrize(("returned", "wrong"), [(199, [3]), (200, [])])
def test_three_slow_grants_need_two_whole_leases_between_them(returned, wrong):
    steps = (1, "acquire", 1, 0, 150), (2, "acquire", 2, 1, 160), (3, "acquire", 3, 2, returned)
    assert blamed(*steps, ttl_us=TTL) == wrong


@pytest.mark.slow
@pytest.mark.parametrize("longest_acquire", [TTL - 1, 3 * TTL])
def test_the_verdict_is_that_of_a_search_through_every_order(longest_acquire):
    verdicts = []
    for seed in range(1500):
        steps = random_steps(Random(seed), longest_acquire)
        verdicts.append(has_legal_order(steps))
        assert (not blamed(*steps, ttl_us=TTL)) == verdicts[-1], steps
    assert 0.2 < sum(verdicts) / len(verdicts) < 0.95
