"""A timeout queue fires each pending timeout exactly when a timer of its own would."""

from __future__ import annotations

from dataclasses import dataclass

from hypothesis import given
from hypothesis import strategies as st

from capgame.sim.timeline import RANK_TIMER, EventOwner, Timeline
from capgame.sim.timeouts import TimeoutQueue
from tests.sim.small import KERNELS, drive, timeline


@dataclass
class Awaited:
    """Something that completes at an instant, or never."""

    number: int
    over: bool = False

    def come(self, _: None) -> None:
        self.over = True


class Waiting:
    """A timeout queue, and a record of the timeouts that fired."""

    def __init__(self, line: Timeline, owner: EventOwner | None = None) -> None:
        self.line = line
        self.rang: list[tuple[int, int]] = []
        self.timeouts: TimeoutQueue[Awaited] = TimeoutQueue(line, owner or line.world, self.ring)

    def ring(self, awaited: Awaited) -> None:
        self.rang.append((self.line.now, awaited.number))

    def begin(self, request: tuple[int, int, int | None]) -> None:
        number, length, comes_after = request
        awaited = Awaited(number)
        if comes_after is not None:
            self.line.at(self.line.now + comes_after, RANK_TIMER, self.line.world, awaited.come, None)
        self.timeouts.add(length, awaited)


@given(
    st.lists(st.tuples(st.integers(0, 50), st.sampled_from([5, 10, 20]), st.none() | st.integers(0, 30)), max_size=20)
)
def test_timeout_fires_on_time_unless_already_completed(wanted: list[tuple[int, int, int | None]]) -> None:
    waiting = Waiting(timeline(KERNELS["stepped"]))
    for number, (begins, length, comes_after) in enumerate(wanted):
        waiting.line.at(begins, RANK_TIMER, waiting.line.world, waiting.begin, (number, length, comes_after))
    drive(waiting.line, 100)
    alone = [
        (begins + length, number)
        for number, (begins, length, comes_after) in enumerate(wanted)
        if comes_after is None or comes_after > length
    ]
    in_doubt = {number for number, (_, length, comes_after) in enumerate(wanted) if comes_after == length}  # a tie
    assert sorted((at, n) for at, n in waiting.rang if n not in in_doubt) == sorted(alone)


def test_timeout_callback_can_add_another_timeout() -> None:
    """As a client does when it retries."""
    line = timeline(KERNELS["stepped"])
    rang: list[int] = []

    def again(awaited: Awaited) -> None:
        rang.append(line.now)
        if len(rang) < 4:
            timeouts.add(10, awaited)

    timeouts: TimeoutQueue[Awaited] = TimeoutQueue(line, line.world, again)
    timeouts.add(10, Awaited(1))
    timeouts.add(10, Awaited(2))
    drive(line, 100)
    assert rang == [10, 10, 20, 20, 30]


def test_reply_that_arrived_in_time_during_a_pause_beats_its_timeout() -> None:
    line = timeline(KERNELS["stepped"])
    sleeper = EventOwner("sleeper")
    waiting = Waiting(line, sleeper)
    early, late = Awaited(1), Awaited(2)
    waiting.timeouts.add(10, early)
    line.at(5, RANK_TIMER, line.world, lambda _: waiting.timeouts.add(10, late), None)
    line.at(6, RANK_TIMER, line.world, lambda _: line.pause(sleeper), None)
    line.at(12, RANK_TIMER, sleeper, late.come, None)
    line.at(50, RANK_TIMER, line.world, lambda _: line.resume(sleeper), None)
    drive(line, 100)
    assert waiting.rang == [(50, 1)]


def test_completed_timeouts_of_equal_length_cost_one_event() -> None:
    line = timeline(KERNELS["stepped"])
    waiting = Waiting(line)
    for number in range(1000):
        waiting.timeouts.add(10, Awaited(number, over=True))
    drive(line, 100)
    assert (waiting.rang, line.events) == ([], 1)
