"""Events, tasks and cancellations have one deterministic order, the same on both kernels."""

from __future__ import annotations

import pytest

from capgame.errors import SimulationError
from capgame.sim.timeline import RANK_FAULT, RANK_FAULT_END, RANK_MESSAGE, RANK_TIMER, EventOwner, TaskScope, Timeline
from tests.sim.small import KERNELS, S, drive, sleep, timeline

pytestmark = pytest.mark.parametrize("kernel", KERNELS.values(), ids=KERNELS)


class Recorder(list[str]):
    """A log of what happened, in order."""

    def say(self, text: str) -> None:
        self.append(text)


def test_events_run_in_order_of_time_then_rank_then_scheduling(kernel: type[Timeline]) -> None:
    line, recorder = timeline(kernel), Recorder()
    for at, rank, text in (
        (20, RANK_FAULT, "fault at 20"),
        (10, RANK_MESSAGE, "first message"),
        (10, RANK_TIMER, "timer"),
        (10, RANK_MESSAGE, "second"),
        (10, RANK_FAULT_END, "end"),
        (10, RANK_FAULT, "fault"),
    ):
        line.at(at, rank, line.world, recorder.say, text)
    drive(line, S)
    assert recorder == ["end", "fault", "timer", "first message", "second", "fault at 20"]


def test_tasks_resume_in_the_order_they_were_woken(kernel: type[Timeline]) -> None:
    line, recorder = timeline(kernel), Recorder()

    async def wait(name: str) -> None:
        recorder.say(f"{name} got {await line.park()}")

    tasks = [line.spawn(line.world, wait, name) for name in "abc"]

    def wake(_: None) -> None:
        for task, value in zip((tasks[2], tasks[0], tasks[1]), (1, 2, 3), strict=True):
            line.wake(task, value)

    line.at(10, RANK_TIMER, line.world, wake, None)
    drive(line, S)
    assert recorder == ["c got 1", "a got 2", "b got 3"]


def test_task_runs_uninterrupted_until_it_parks(kernel: type[Timeline]) -> None:
    """Tasks that it wakes or spawns wait. A spawned task starts after the events due at the same instant."""
    line, recorder = timeline(kernel), Recorder()

    async def wait() -> None:
        await line.park()
        recorder.say("woken")

    async def act() -> None:
        line.spawn(line.world, child)
        line.wake(parked)
        recorder.say("still running")

    async def child() -> None:
        recorder.say("child")

    parked = line.spawn(line.world, wait)
    line.at(0, RANK_TIMER, line.world, recorder.say, "same instant")
    line.spawn(line.world, act)
    drive(line, S)
    assert recorder == ["same instant", "still running", "woken", "child"]


def test_task_cancelled_after_being_woken_never_gets_the_value(kernel: type[Timeline]) -> None:
    line, recorder = timeline(kernel), Recorder()

    async def wait() -> None:
        try:
            recorder.say(f"got {await line.park()}")
        finally:
            recorder.say("ended")

    task = line.spawn(line.world, wait)

    def both(_: None) -> None:
        line.wake(task, "a value")
        line.cancel(task)

    line.at(10, RANK_TIMER, line.world, both, None)
    drive(line, S)
    assert recorder == ["ended"]


def test_task_cancelled_before_it_starts_never_runs(kernel: type[Timeline]) -> None:
    line, recorder = timeline(kernel), Recorder()

    async def speak() -> None:
        recorder.say("begun")

    line.cancel(line.spawn(line.world, speak))
    drive(line, S)
    assert recorder == []


def test_task_that_cancels_itself_runs_until_its_next_await(kernel: type[Timeline]) -> None:
    """This happens when a node leaves its own role."""
    line, recorder = timeline(kernel), Recorder()

    async def leave() -> None:
        assert line.current is not None
        line.cancel(line.current)
        recorder.say("last words")
        await sleep(line, line.world, 10)
        recorder.say("never")

    line.spawn(line.world, leave)
    drive(line, S)
    assert recorder == ["last words"]


def test_scope_cancels_its_tasks_in_creation_order(kernel: type[Timeline]) -> None:
    line, recorder, scope = timeline(kernel), Recorder(), TaskScope()

    async def wait(number: int) -> None:
        try:
            await sleep(line, line.world, 1_000 - number)
        finally:
            recorder.say(str(number))

    for number in range(200):
        line.spawn(line.world, wait, number, scope=scope)
    line.at(500, RANK_TIMER, line.world, line.cancel_scope, scope)
    drive(line, S)
    assert recorder == [str(number) for number in range(200)]


def test_resume_replays_paused_events_in_their_original_order(kernel: type[Timeline]) -> None:
    """A timer that fell due after a message stays after it, although timers come first within an instant."""
    line, recorder, owner = timeline(kernel), Recorder(), EventOwner("n1")
    line.at(10, RANK_MESSAGE, owner, recorder.say, "message at 10")
    line.at(20, RANK_TIMER, owner, recorder.say, "timer at 20")
    line.at(30, RANK_MESSAGE, owner, recorder.say, "message at 30")
    line.at(100, RANK_MESSAGE, owner, recorder.say, "message at 100")
    line.at(5, RANK_FAULT, line.world, line.pause, owner)
    line.at(100, RANK_FAULT_END, line.world, line.resume, owner)
    drive(line, S)
    assert recorder == ["message at 10", "timer at 20", "message at 30", "message at 100"]


def test_killing_an_owner_drops_its_events_and_tasks(kernel: type[Timeline]) -> None:
    """Including those held back by a pause."""
    line, recorder, owner = timeline(kernel), Recorder(), EventOwner("n1")

    async def wait() -> None:
        await sleep(line, owner, 50)
        recorder.say("woken")

    line.spawn(owner, wait)
    line.at(40, RANK_TIMER, owner, recorder.say, "entry")
    line.at(20, RANK_FAULT, line.world, line.pause, owner)
    line.at(45, RANK_FAULT, line.world, line.kill, owner)
    line.at(46, RANK_FAULT_END, line.world, line.resume, owner)
    drive(line, S)
    assert recorder == []


def test_advance_includes_its_end_time_and_schedules_nothing(kernel: type[Timeline]) -> None:
    line, recorder = timeline(kernel), Recorder()
    line.at(100, RANK_TIMER, line.world, recorder.say, "at 100")
    line.at(101, RANK_TIMER, line.world, recorder.say, "at 101")
    tickets = line.tickets
    drive(line, 50, 60, 100)
    assert recorder == ["at 100"]
    assert (line.now, line.tickets) == (100, tickets)


def test_exception_in_an_event_is_reported_with_owner_time_and_seed(kernel: type[Timeline]) -> None:
    line, owner = timeline(kernel), EventOwner("n3")
    line.at(1_200, RANK_TIMER, owner, {}.__getitem__, "lost")
    with pytest.raises(SimulationError, match=r"n3: KeyError: 'lost' — event 1, 1200 us, seed KIWI"):
        drive(line, S)


def test_exception_in_a_task_is_reported_and_stops_the_run(kernel: type[Timeline]) -> None:
    line, owner, recorder = timeline(kernel), EventOwner("n3"), Recorder()

    async def trip() -> None:
        await sleep(line, owner, 1_200)
        raise ValueError("tripped")

    line.spawn(owner, trip)
    line.at(1_200, RANK_MESSAGE, line.world, recorder.say, "later")
    with pytest.raises(SimulationError, match="n3: ValueError: tripped"):
        drive(line, S)
    assert recorder == []


def test_closing_ends_parked_tasks_without_tracing_their_cleanup(kernel: type[Timeline]) -> None:
    line = timeline(kernel)

    async def wait(number: int) -> None:
        try:
            await line.park()
        finally:
            line.record(f"{number} speaks from the grave")

    for number in range(50):
        line.spawn(line.world, wait, number)
    drive(line, S)
    digest = line.trace.digest  # takes in whatever lines there are
    assert not [text for text in line.trace.kept if "grave" in text]
    line.record("this was not said either")
    assert line.trace.digest == digest


def test_closing_stops_a_running_task_at_its_next_await(kernel: type[Timeline]) -> None:
    """Otherwise it would run on by itself until the end of the advance."""
    line, owner, steps = timeline(kernel), EventOwner("n1"), []

    async def walk() -> None:
        while True:
            await sleep(line, owner, 1)
            steps.append(line.now)
            if len(steps) == 5:
                line.close()

    line.spawn(owner, walk)
    drive(line, S)
    assert steps == [1, 2, 3, 4, 5]
