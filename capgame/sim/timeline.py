"""Virtual time: the event queue that drives a simulation, and the reason why a seed always gives the same run.

Nothing here waits for a real clock. The timeline takes the earliest event from a heap, sets `now` to its time, and runs
it. An *event* is a call of a plain function, such as a timer or the delivery of a message. A *task* is a coroutine. It
runs until it *parks* (suspends itself), and continues when something wakes it. Each event and task has an *owner*,
usually a node, so that a crash or a pause can stop all of that node's work at once.

    timeline = SteppedTimeline("SEED")
    timeline.at(500, RANK_MESSAGE, timeline.world, print, "second")
    timeline.at(500, RANK_MESSAGE, timeline.world, print, "third")
    timeline.at(500, RANK_TIMER, timeline.world, print, "first")
    run_stepped(timeline.advance(1000))  # prints first, second, third; `now` is then 1000

Rules:
1. Every event is a heap entry ordered by `(at, rank, ticket)`: virtual time in microseconds, priority within that
   instant, and a sequence number assigned when it is scheduled. Order never depends on a hash, a set, a thread or an
   event loop.
2. Events run one at a time. Tasks that an event wakes run first in, first out, each until it parks again, before the
   next event.
3. `advance(until)` runs every event with `at <= until`. Stopping uses no ticket, trace line or random number, so the
   simulation cannot observe how a run is divided into frames.
4. A cancelled task gets `Cancelled` where it parks, even if a value was already queued for it.
5. After `close()` nothing is recorded and no event runs, whatever a task that was still running schedules.

A *kernel* is a subclass that says how tasks are run. The one in `stepped.py` drives plain coroutines, and the one in
`live.py` runs each task as a trio task. A strategy cannot tell them apart.

Known limitation: a timer cannot be removed. It fires unless its owner has died, so its action must check whether it is
still wanted. `timeouts.py` keeps request timeouts, which rarely fire, out of the heap.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Awaitable, Callable, Coroutine
from heapq import heappop, heappush
from typing import Any, Protocol

from capgame.errors import SimulationError
from capgame.runtime.user_errors import locate_user_error
from capgame.sim.rng import RandomStreams
from capgame.sim.trace import Trace
from capgame.values.log import CorruptLog
from capgame.values.units import SECOND_US

# Ranks order the events of one instant, lowest first.
RANK_SECOND = -1  # a virtual second ends, and its part of the trace is hashed
RANK_FAULT_END = 0
RANK_FAULT = 1
RANK_MOVE = 2  # an operator's move takes effect
RANK_TIMER = 3  # a timer fires, or a task starts
RANK_MESSAGE = 4  # a message is delivered
RANK_ARRIVAL = 5  # a client starts an operation

EventAction = Callable[[Any], object]


class Cancelled(BaseException):
    """Raised where a cancelled task parks. It is not an Exception, so that handlers do not swallow it."""


class EventOwner:
    """The owner of events and tasks: a node incarnation, a lock worker, or the simulation itself.

    Events of a dead owner are dropped. Events of a paused owner are kept in `held` until it resumes.
    """

    __slots__ = ("abort", "alive", "awake", "held", "name", "paused", "tasks")

    def __init__(self, name: str) -> None:
        self.name = name
        # Called to stop the owner when its code raises `CorruptLog`. If it is None, that error fails the whole run.
        self.abort: Callable[[], None] | None = None
        self.alive = True
        self.paused = False
        self.awake = True  # alive and not paused
        self.held: list[tuple[EventAction, Any]] = []
        self.tasks: dict[int, Task] = {}  # by task number, oldest first


class TaskScope:
    """Tasks that are cancelled together, such as a role's `main` and its async handlers."""

    __slots__ = ("tasks",)

    def __init__(self) -> None:
        self.tasks: dict[int, Task] = {}


class Task:
    """A simulated coroutine. `carrier` belongs to the kernel: the coroutine object or the trio task."""

    __slots__ = (
        "arguments",
        "cancelling",
        "carrier",
        "context",
        "done",
        "function",
        "number",
        "owner",
        "queued",
        "scope",
        "value",
    )

    def __init__(
        self, number: int, owner: EventOwner, scope: TaskScope | None, function: Any, arguments: tuple[Any, ...]
    ):
        self.number = number
        self.owner = owner
        self.scope = scope
        self.function: Callable[..., Coroutine[Any, Any, object]] = function
        self.arguments = arguments
        self.carrier: Any = None  # None until the task starts
        self.context: Any = None  # belongs to the timeline's observer
        self.value: Any = None  # what `park` returns when the task resumes
        self.queued = self.cancelling = self.done = False


class TaskObserver(Protocol):
    """Follows work from one event to the timers and tasks that it starts. It must not affect the run."""

    def wrap_timer(self, action: EventAction) -> EventAction: ...

    def on_spawn(self, task: Task) -> None: ...

    def on_step(self, task: Task) -> None: ...


class Timeline(ABC):
    """Virtual time and its event queue. `now` is in microseconds; `events` counts the events run so far."""

    def __init__(self, seed: str, trace: Trace | None = None) -> None:
        self.seed = seed
        self.seed_as_typed = seed  # for error messages: KIWI, where the canonical `seed` is K1W1
        self.now = 0
        self.events = 0
        self.tickets = 0  # the last sequence number given to an event
        self.calls = 0  # last call id; unique per run, so a restarted node never accepts an old reply
        self.streams = RandomStreams(seed)
        self.trace = trace or Trace()
        self.closed = False
        self.world = EventOwner("world")  # owns script, network and client events; never dies or pauses
        self.observer: TaskObserver | None = None
        self.current: Task | None = None  # the task that is running
        # (at, rank, ticket, owner, action, argument). Tickets are unique, so the last three are never compared.
        self.heap: list[tuple[int, int, int, EventOwner, EventAction, Any]] = []
        # Read-only callbacks, run every virtual second without counting as events.
        self.observers: list[Callable[[], None]] = []
        self._ready: deque[Task] = deque()  # the tasks to run before the next event
        self._failure: tuple[EventOwner, Exception] | None = None
        self._sealed: tuple[int, int] | None = None  # the value of `recorded` when `seal` was called
        self._halted = False  # set by a failure or `close`; no more events run
        self.at(SECOND_US, RANK_SECOND, self.world, self._end_second, None)

    def at(self, when: int, rank: int, owner: EventOwner, action: EventAction, argument: Any) -> None:
        """Schedule `action(argument)` at virtual time `when`. It is dropped if `owner` is dead by then."""
        if self.observer is not None and owner is not self.world:
            action = self.observer.wrap_timer(action)
        self.tickets = ticket = self.tickets + 1
        heappush(self.heap, (when, rank, ticket, owner, action, argument))

    @property
    def next_event_us(self) -> int:
        """The time of the next event. There always is one until `close`: the end of the current second."""
        return self.heap[0][0]

    def record(self, line: str) -> None:
        """Append a line to the trace, prefixed with the current time."""
        self.trace.lines.append(f"{self.now} {line}")

    def seal(self) -> None:
        """Stop recording the trace. Events may still run afterwards."""
        self._sealed = self.recorded
        self.trace.seal()

    @property
    def recorded(self) -> tuple[int, int]:
        """The time at which the trace ends, and the number of events run by then."""
        return self._sealed or (self.now, self.events)

    def _end_second(self, _: None) -> None:
        """Close this second of the trace, call the observers, and schedule the end of the next second."""
        self.trace.second(self.events)
        for observer in self.observers:
            observer()
        self.at(self.now + SECOND_US, RANK_SECOND, self.world, self._end_second, None)

    def spawn(
        self, owner: EventOwner, function: Callable[..., Any], *arguments: Any, scope: TaskScope | None = None
    ) -> Task:
        """Schedule a new task to start at the current instant, after timers that are already due."""
        self.tickets = number = self.tickets + 1
        task = Task(number, owner, scope, function, arguments)
        if self.observer is not None:
            self.observer.on_spawn(task)
        owner.tasks[number] = task
        if scope is not None:
            scope.tasks[number] = task
        heappush(self.heap, (self.now, RANK_TIMER, number, owner, self._begin, task))
        return task

    def _begin(self, task: Task) -> None:
        if not task.done:
            task.queued = True
            self._ready.append(task)

    def wake(self, task: Task, value: Any = None) -> None:
        """Queue a parked task to resume; its `park` returns `value`."""
        if not task.queued and not task.done:
            task.value = value
            task.queued = True
            self._ready.append(task)

    def cancel(self, task: Task) -> None:
        """Cancel a task at its next suspension point. A task that has not started never runs."""
        if task.done or task.cancelling:
            return
        if task.carrier is None:
            self._finish(task)
            return
        task.cancelling = True
        if task is not self.current and not task.queued:
            task.queued = True
            self._ready.append(task)

    def cancel_scope(self, scope: TaskScope) -> None:
        """Cancel all tasks of a scope, oldest first."""
        for task in list(scope.tasks.values()):
            self.cancel(task)

    def _finish(self, task: Task) -> None:
        task.done = True
        task.owner.tasks.pop(task.number, None)
        if task.scope is not None:
            task.scope.tasks.pop(task.number, None)

    def _fail(self, owner: EventOwner, error: Exception) -> None:
        """Halt the run on an event's or a task's exception. A corrupt log stops only its node, if that can abort."""
        if isinstance(error, CorruptLog) and (abort := (error.owner or owner).abort) is not None:
            abort()
        elif self._failure is None and not self.closed:
            self._failure = (owner, error)
            self._halted = True

    def pause(self, owner: EventOwner) -> None:
        """Hold back the owner's events until `resume`."""
        owner.paused = True
        owner.awake = False

    def resume(self, owner: EventOwner) -> None:
        """Reschedule the owner's held events now, in their original order.

        They all get `RANK_TIMER`. With their original ranks, every overdue timer would run before the heartbeats that
        arrived earlier, and each resume would start an election.
        """
        owner.paused = False
        owner.awake = owner.alive
        held = owner.held
        owner.held = []
        for action, argument in held:
            self.at(self.now, RANK_TIMER, owner, action, argument)

    def kill(self, owner: EventOwner) -> None:
        """Drop the owner's pending events, then cancel its tasks, oldest first."""
        owner.alive = owner.awake = False
        owner.held.clear()
        for task in list(owner.tasks.values()):
            self.cancel(task)

    def _pump(self, until: int) -> Task | None:
        """Run events and tasks up to time `until`.

        Return a ready task that the kernel cannot run synchronously, or None when nothing more is due.
        """
        ready = self._ready
        heap = self.heap
        self.current = None
        while not self._halted:
            if ready:
                task = ready.popleft()
                if self.observer is not None:
                    self.observer.on_step(task)
                if not task.done and not self._step(task):
                    return task
                continue
            if not heap or heap[0][0] > until:
                return None
            self.now, _, _, owner, action, argument = heappop(heap)
            if not owner.awake:
                if owner.alive:
                    owner.held.append((action, argument))
                continue
            self.events += 1
            try:
                action(argument)
            except Exception as error:  # a bug in a handler; reported with the seed and event number
                self._fail(owner, error)
        return None

    @abstractmethod
    def _step(self, task: Task) -> bool:
        """Run a task until it parks. Return False if this kernel cannot do that synchronously."""

    def _arrive(self, until: int) -> None:
        """Move the clock to `until`, or raise SimulationError if a handler failed on the way."""
        if self._failure is not None:
            owner, error = self._failure
            instant = f"event {self.events}, {self.now} us, seed {self.seed_as_typed}"
            message = f"{owner.name}: {type(error).__name__}: {error} — {instant}"
            raise SimulationError(message + locate_user_error(error)) from error
        self.now = max(self.now, until)

    @abstractmethod
    async def advance(self, until: int) -> None:
        """Run every event with `at <= until` and set `now` to `until`. Raise SimulationError if a handler fails."""

    @abstractmethod
    def park(self) -> Awaitable[Any]:
        """Suspend the current task until it is woken, and return the value passed to `wake`."""

    def close(self) -> None:
        """Stop recording and discard all pending events. Every run must end with this call.

        A task that is running at that moment continues until it next parks.
        """
        self.closed = self._halted = True
        self.trace.seal()
        self.heap.clear()
        self._ready.clear()
