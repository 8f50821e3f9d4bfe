"""A lock with leases, timed by the clock of the granting leader."""

from __future__ import annotations

from capgame.values.sequential import LeaseTerms, Lock, LockState, StepResult

LOCK = Lock()
TTL, DELAY = 5_000, 1_000


def ask(held: LockState, worker: int, now: int, epoch: int = 1, since: int = 0) -> tuple[LockState, StepResult]:
    (after,), answer = LOCK.step("acquire", LeaseTerms(worker, now, TTL, DELAY, epoch, since), held)
    return after, answer


def test_lock_is_held_until_the_lease_and_the_delay_are_over() -> None:
    held, first = ask(LockState(), 7, 100)
    assert first == StepResult(1)
    assert ask(held, 8, 100 + TTL + DELAY - 1)[1] == StepResult(8, "held")
    assert ask(held, 8, 100 + TTL + DELAY)[1] == StepResult(2)


def test_release_frees_the_lock_only_with_the_right_token() -> None:
    held, _ = ask(LockState(), 7, 100)
    assert LOCK.step("release", 2, held) == ((held,), StepResult(2, "absent"))
    (free,), answer = LOCK.step("release", 1, held)
    assert answer == StepResult(1)
    assert ask(free, 8, 101)[1] == StepResult(2)


def test_new_leader_counts_the_lease_from_the_start_of_its_own_term() -> None:
    """Its clock may be far ahead or far behind, which must neither shorten nor extend the lease."""
    held, _ = ask(LockState(), 7, 100)
    for begins in (1_000_000, -1_000_000):
        assert ask(held, 8, begins + TTL + DELAY - 1, epoch=2, since=begins)[1] == StepResult(8, "held")
        assert ask(held, 8, begins + TTL + DELAY, epoch=2, since=begins)[1] == StepResult(2)


def test_request_from_an_earlier_epoch_does_not_expire_a_lease() -> None:
    held, _ = ask(LockState(), 7, 100, epoch=2, since=50)
    assert ask(held, 8, 1_000_000, epoch=1)[1] == StepResult(8, "held")
