"""The base class of every strategy: a node that sends messages, waits, stores data and switches roles.

A `Machine` lasts for the whole run, and has the disk and the clock. A `Node` is the process on it. Each boot creates a
new one (an *incarnation*), so a crash loses all its attributes. A subclass handles messages, which are named tuples.
Here `Store` and `Stored` are the strategy's own:

    class Replica(Node):
        @on(Write)
        async def write(self, client, write):
            await self.quorum(Store(write.key, write.value), need=self.majority, within=500_000)
            return Ok(write.value, self.name)

        @on(Store)
        def store(self, source, message):
            self.disk[message.key] = message.value
            self.disk.sync()
            return Stored()

A *call* is a message whose sender waits for replies. Every message travels with a *call id*: a positive number for a
call, the negative of that number for a reply to it, and 0 if no reply is expected.

A larger protocol divides its handlers among *roles* such as leader and follower, of which a node has one at a time
(`become`), and *components* such as a failure detector, which last as long as the node (`hold`).

Rules:
1. A handler marked `@on(Message)` is atomic if it is a plain `def`. An `async def` handler runs as its own task. In
   both cases the return value is the reply.
2. The node's state may change during any `await`. Read it again afterwards, or rely on a role.
3. Leaving a role cancels its tasks, so a deposed leader's handlers need no guard. If several handlers match a message,
   the role's has priority, then the node's, then a component's.
4. Outgoing messages wait for any disk sync in progress, so a node never promises what is not yet durable.
5. If an async handler lets `NoQuorum` escape, the reply is `Unsure`.
6. A client request that the network duplicates is handled once. Otherwise a node that had lost leadership could refuse
   the copy while the original was in progress, and the client would wrongly record a definite failure.

This module knows nothing about any particular protocol.

Known limitation: the set of handled requests is lost in a crash. If a crash falls between a request and its duplicate,
both incarnations may answer.
"""

from __future__ import annotations

from collections.abc import Callable, Coroutine, Iterable, Mapping
from math import floor
from typing import Any, ClassVar, NamedTuple

from capgame.i18n import Reason, ReasonCode, tr
from capgame.runtime.user_errors import print_notice
from capgame.sim import misuse
from capgame.sim.call import NoQuorum, PendingCall
from capgame.sim.cluster import Cluster, Leadership
from capgame.sim.handlers import (
    HANDLED_MESSAGES,
    BoundHandler,
    HandlerTable,
    NodeComponent,
    Role,
    bind_handlers,
    collect_handlers,
    on,
)
from capgame.sim.machine import Machine
from capgame.sim.network import Link
from capgame.sim.requests import Ping, Read, Refused, Reply, Request, Unsure, Vitals, Write
from capgame.sim.rng import UniformSource
from capgame.sim.stream import ReliableStream, StreamAck, StreamSegment
from capgame.sim.timeline import RANK_TIMER, EventOwner, Task
from capgame.sim.timeouts import TimeoutQueue
from capgame.sim.waiting import WaitQueue, WatermarkGoal
from capgame.values.log import CorruptLog

MessageWeights = Mapping[type, Callable[[Any], int]]
OutgoingMessage = tuple[Link, int, Any, str]  # (link, call id, body, body formatted for the trace)


class LeaderTerm(NamedTuple):
    """A term or epoch, and the time on the node's own clock at which it became leader in it."""

    epoch: int
    since: int


class Node:
    """One incarnation of a replica, from boot to crash. Nodes address each other by the names in `members`."""

    handlers: ClassVar[HandlerTable] = {}
    weights: ClassVar[MessageWeights] = {}  # cost of a message to its receiver, in operations
    # Whether `CorruptLog` stops this node, as a panic stops a real server. Otherwise it is a bug that fails the run.
    aborts_on_corrupt_log: ClassVar[bool] = False

    def __init_subclass__(cls) -> None:
        cls.handlers = collect_handlers(cls)

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        self.name = machine.name
        self.machine = machine
        self.cluster = cluster
        self.boot = boot  # 1 for the machine's first incarnation
        self.disk = machine.disk
        self.clock = machine.clock
        self.sequential = cluster.sequential  # the replicated data type, such as a register or a counter
        self.owner = EventOwner(machine.name)
        self.owner.abort = self._abort if self.aborts_on_corrupt_log else None
        self.ready = False  # true once `main` has started
        self.role: Role | None = None
        self.latest_leader_term = LeaderTerm(0, 0)  # the latest term in which this node became leader
        self._timeline = cluster.timeline
        self._links: dict[str, Link] = cluster.links[machine.name]
        self._calls: dict[int, PendingCall] = {}  # the calls that await replies, by call id
        self._timeouts = TimeoutQueue(self._timeline, self.owner, self._expire)
        # Extra time for the next `quorum` if it times out. Users override that method, so it can't be a parameter.
        self._grace_us = 0
        self._accepted_replies: dict[str, Any] = {}  # of the latest `quorum` with `accept`, for display
        self._wait_queue = WaitQueue()
        self._outbox_flush_at = 0  # when the sync that `_outbox` waits for completes
        self._outbox: list[OutgoingMessage] = []  # messages held back until then
        self._streams: dict[str, ReliableStream] = {}
        self._seen_requests: set[tuple[str, int]] = set()  # (sender, call id) of the requests seen; never iterated
        self._components: list[NodeComponent] = []
        self._base_handlers = bind_handlers(self, None)  # the node's and its components'
        self._dispatch: dict[type, BoundHandler] = self._base_handlers  # those, and the current role's
        self.rng: UniformSource = self._timeline.streams.draw(f"node/{cluster.address}{self.name}/{boot}")

    def hold[P: NodeComponent](self, part: P) -> P:
        """Add a component and register its handlers. Call this from `__init__`. Return the component."""
        assert self.role is None, "hold() must be called before the node takes a role"
        self._components.append(part)
        for message, bound in bind_handlers(part, None).items():
            self._base_handlers.setdefault(message, bound)
        return part

    def part[T](self, kind: type[T]) -> T | None:
        """Return this node or its first component that is an instance of `kind`, or None."""
        return next((part for part in (self, *self._components) if isinstance(part, kind)), None)

    # Lifecycle and hooks.

    def start(self) -> None:
        """Schedule `main`. The node receives messages from the moment it starts."""
        self._timeline.spawn(self.owner, self._main)

    async def _main(self) -> None:
        self.ready = True  # no message can be handled before `main` first parks or returns
        self.machine.update_receiver()
        await self.main()

    def _abort(self) -> None:
        """Stop this node because its log is corrupt, and tell the operator."""
        if self.owner.alive:
            self.note("aborts: its log is corrupt")
            self.report_to_console(tr("crashes.aborted", node=self.name))
            self.cluster.aborts.append((self._timeline.now, self.name))
            self.machine.abort()

    async def main(self) -> None:
        """Run the node's background work from boot on. The default does nothing."""

    def view(self) -> Any:
        """Return the node's state for display. Strategies return a `NodeStatus`."""
        return None

    def turned(self, knob: str) -> None:
        """React to the operator changing `knob`, for example by restarting a timer. The default does nothing."""

    def expire_timer(self) -> bool:
        """Act as if the node's timer had run out; return False if it has none. By default, its calls time out."""
        calls = [call for call in self._calls.values() if not call.over]
        for call in calls:
            call.grace_us = 0
            self._expire(call)
        return bool(calls)

    def vitals(self) -> Vitals:
        """Return the status that this node reports to the monitor."""
        return Vitals()

    @on(Ping)
    def _on_ping(self, source: str, _: Ping) -> None:
        self.send(source, self.vitals())

    # Membership, time and reporting.

    @property
    def members(self) -> tuple[str, ...]:
        """The names of all voting nodes, including this one, in the level's order."""
        return self.cluster.members

    @property
    def copies(self) -> tuple[str, ...]:
        """The members that store data, which excludes witnesses."""
        return self.cluster.copies

    @property
    def peers(self) -> tuple[str, ...]:
        return tuple([name for name in self.members if name != self.name])

    @property
    def majority(self) -> int:
        """The smallest number of members that is more than half."""
        return len(self.members) // 2 + 1

    @property
    def now(self) -> int:
        """This machine's monotonic time, in microseconds."""
        return self.clock.time_source.now

    @property
    def wall(self) -> int:
        """This machine's wall-clock time, in microseconds."""
        return self.clock.wall

    def random_us(self, low: int, high: int) -> int:
        """Return a random duration in [low, high)."""
        return low + floor(self.rng() * (high - low))

    def note(self, text: str) -> None:
        """Write a line to the trace. The text is part of the digest, so changing it invalidates recorded runs."""
        if self.owner.alive:
            self._timeline.record(f"{self.name} {text}")

    def report_to_console(self, text: str) -> None:
        """Report the delayed result of a move to the operator console."""
        self.cluster.move_reports.append((self._timeline.now, text))

    def take_lead(self, epoch: int) -> None:
        """Record that this node now considers itself leader in the given term or epoch."""
        self.latest_leader_term = LeaderTerm(epoch, self.now)
        self.note(f"leads {epoch}")
        self.cluster.record_leadership(Leadership(self._timeline.now, self.name, epoch))

    # Sending.

    def send(self, to: str, body: Any, call_id: int = 0) -> None:
        """Send a message without waiting for a reply. It leaves once any sync in progress completes."""
        timeline = self._timeline
        if self.disk.busy_until > timeline.now or not self.owner.alive:
            self._emit((to,), body, call_id)
        else:  # fast path
            self._links[to].carry(call_id, body, timeline.trace.words(body))

    _reply = send  # replies bypass a strategy's override of `send`

    def broadcast(self, body: Any, to: Iterable[str] | None = None) -> None:
        """Send a message to the nodes in `to`, or to all peers."""
        self._emit(self.peers if to is None else to, body, 0)

    def _emit(self, targets: Iterable[str], body: Any, call_id: int) -> None:
        """Send a message to each target, or keep it in the outbox until the disk's sync completes (rule 4)."""
        if not self.owner.alive:
            return
        timeline = self._timeline
        links = self._links
        text = timeline.trace.words(body)
        if self.disk.busy_until <= timeline.now:
            for to in targets:
                links[to].carry(call_id, body, text)
            return
        synced_at = self.disk.busy_until
        if synced_at > self._outbox_flush_at:
            self._outbox_flush_at = synced_at
            self._outbox = []
            timeline.at(synced_at, RANK_TIMER, self.owner, _flush_outbox, self._outbox)
        for to in targets:
            self._outbox.append((links[to], call_id, body, text))
            if self.cluster.observer is not None:
                self.cluster.observer.on_hold(self.name, to, body)

    async def quorum(
        self,
        body: Any,
        *,
        need: int,
        within: int,
        accept: Callable[[Any], bool] | None = None,
        to: Iterable[str] | None = None,
    ) -> dict[str, Any]:
        """Send a request to `to` (default: all members) and return the first `need` replies that `accept` approves.

        The replies are keyed by node, in arrival order. If this node is a target, its own handler answers immediately.
        Raise NoQuorum after `within` microseconds, or as soon as `need` replies have become impossible.
        """
        targets = self.members if to is None else tuple(to)
        timeline = self._timeline
        assert timeline.current is not None, "quorum() must be awaited in a task"
        call = PendingCall(timeline.current, need, len(targets), accept)
        call.grace_us = self._grace_us
        self._grace_us = 0
        if accept is not None:
            self._accepted_replies = call.got
        # With a full disk, a node leaves itself out of a call that would give it work, such as a value to store.
        asks_itself = self.name in targets and not (self.disk.full and self.handling_cost(body))
        if asks_itself and call.record_reply(self.name, self._handle_locally(body)):  # its own reply decides the call
            return call.verdict(body, within)
        return await self._collect_replies(call, [name for name in targets if name != self.name], body, within)

    async def _collect_replies(
        self, call: PendingCall, others: Iterable[str], body: Any, within: int
    ) -> dict[str, Any]:
        """Send the request to `others` and wait until the call succeeds, fails or times out."""
        if type(within) is not int or within < misuse.SECONDS_BELOW:
            misuse.check_microseconds(self, "within", within)
        timeline = self._timeline
        timeline.calls = call_id = timeline.calls + 1
        self._calls[call_id] = call
        self._emit(others, body, call_id)
        self._timeouts.add(self.clock.duration(within), call)
        try:
            await timeline.park()
        finally:
            call.over = True
            del self._calls[call_id]
        return call.verdict(body, within)

    def _handle_locally(self, body: Any) -> Any:
        """Return this node's reply to its own call, without using the network. The handler must be a plain `def`."""
        bound = self._dispatch.get(type(body))
        if bound is None:
            raise misuse.missing_handler(self, body)
        handler, is_async, _ = bound
        if is_async:
            raise misuse.async_handler_in_quorum(body)
        reply = handler(self.name, body)
        if self.cluster.observer is not None:
            self.cluster.observer.on_local_call(self.name, body, reply)
        return reply

    def _expire(self, call: PendingCall) -> None:
        """End a call that has timed out and wake its task. If it has a grace period, extend it once instead."""
        if call.grace_us:
            self._timeouts.add(self.clock.duration(call.grace_us), call)
            call.grace_us = 0
            return
        call.over = True
        self._timeline.wake(call.task)

    async def call(self, to: str, body: Any, within: int) -> Any:
        """Send a request to one node and return its reply. Raise NoQuorum after `within` microseconds."""
        task = self._timeline.current
        assert task is not None, "call() must be awaited in a task"
        if to == self.name:
            return (await self.quorum(body, need=1, within=within, to=(to,)))[to]
        return (await self._collect_replies(PendingCall(task, 1, 1, None), (to,), body, within))[to]

    async def forward(self, to: str | None, request: Request, within: int) -> Reply:
        """Forward a client request to the leader `to`. Return `Refused` if `to` is None, and `Unsure` on a timeout."""
        if to is None:
            return Refused(Reason(ReasonCode.NO_LEADER_KNOWN))
        try:
            reply: Reply = await self.call(to, request, within)
        except NoQuorum:
            return Unsure(Reason(ReasonCode.NO_ANSWER, node=to))
        return reply

    def stream(self, peer: str) -> ReliableStream:
        """Return the reliable, ordered stream to `peer`, creating it if needed."""
        if peer not in self._streams:
            self._streams[peer] = ReliableStream(self, peer)
        return self._streams[peer]

    @on(StreamSegment)
    def _on_segment(self, source: str, segment: StreamSegment) -> None:
        self.stream(source).take(segment)

    @on(StreamAck)
    def _on_stream_ack(self, source: str, answer: StreamAck) -> None:
        self.stream(source).on_ack(answer)

    # Receiving.

    def receive(self, envelope: tuple[str, int, Any]) -> None:  # noqa: C901 (a split would add a call per message)
        """Route an incoming message: a reply to its pending call, anything else to its handler."""
        source, call_id, body = envelope
        if self.cluster.observer is not None:
            is_late = call_id < 0 and -call_id not in self._calls
            self.cluster.observer.on_receive(self.name, source, body, is_late=is_late)
        if call_id < 0:  # a reply
            call = self._calls.get(-call_id)
            if call is not None and not call.over and call.record_reply(source, body):
                call.over = True
                self._timeline.wake(call.task)
            return
        kind = type(body)
        if kind is Read or kind is Write:
            request = source, call_id
            if request in self._seen_requests:  # rule 6
                return
            self._seen_requests.add(request)
            if refusal := self.turned_away(kind):
                self.answer(source, call_id, refusal)
                return
        bound = self._dispatch.get(kind)
        if bound is None:
            if call_id and kind not in HANDLED_MESSAGES:
                print_notice(str(misuse.missing_handler(self, body)))
            return  # meant for a previous role, such as a late reply to a deposed leader
        handler, is_async, scope = bound
        if is_async:
            self._timeline.spawn(self.owner, self._run_async_handler, handler, source, call_id, body, scope=scope)
        else:
            try:
                reply = handler(source, body)
            except CorruptLog as error:
                error.owner = self.owner  # abort this node, although the network owns the event
                raise
            if reply is not None and call_id:
                self._reply(source, reply, -call_id)

    def has_received_call(self, request: tuple[str, int]) -> bool:
        """Return whether this incarnation has already received the request with this (sender, call id)."""
        return request in self._seen_requests

    def handling_cost(self, body: Any) -> int:
        """Return the cost of handling a message, in operations."""
        body = body.body if type(body) is StreamSegment else body
        weight = self.weights.get(type(body))
        return weight(body) if weight is not None else 0

    def answer(self, source: str, call_id: int, reply: Reply) -> None:
        """Reply to the request that `source` sent with this call id."""
        self._reply(source, reply, -call_id)

    def turned_away(self, kind: type) -> Refused | None:
        """Return the refusal for a request of type `kind` if the operator has fenced or frozen this node, else None."""
        if self.machine.fenced:
            return Refused(Reason(ReasonCode.FENCED, node=self.name))
        if self.machine.frozen and kind is Write:
            return Refused(Reason(ReasonCode.FROZEN, node=self.name))
        return None

    async def _run_async_handler(self, handler: Callable[..., Any], source: str, call_id: int, body: Any) -> None:
        """Run an `async def` handler, and send its result if the sender expects a reply."""
        try:
            reply = await handler(source, body)
        except NoQuorum as error:
            reply = Unsure(error.reason)
        if reply is not None and call_id:
            self._reply(source, reply, -call_id)

    # Timers, tasks and roles.

    def after(self, us: int, function: Callable[[None], object]) -> None:
        """Call `function(None)` after `us` microseconds on this machine's clock, unless the node has crashed."""
        if type(us) is not int:
            misuse.check_microseconds(self, "us", us)
        assert us >= 0, f"{self.name} called after() with a negative delay: {us} us"
        self._timeline.at(self._timeline.now + self.clock.duration(us), RANK_TIMER, self.owner, function, None)

    async def sleep(self, us: int) -> None:
        """Wait for `us` microseconds on this machine's clock."""
        if type(us) is not int:
            misuse.check_microseconds(self, "us", us)
        timeline = self._timeline
        when = timeline.now + self.clock.duration(us)
        timeline.at(when, RANK_TIMER, self.owner, timeline.wake, timeline.current)
        await timeline.park()

    def spawn(self, function: Callable[..., Coroutine[Any, Any, object]], *arguments: Any) -> Task:
        """Start a task. If the node has a role, the task is cancelled when that role ends."""
        scope = self.role.scope if self.role is not None else None
        return self._timeline.spawn(self.owner, function, *arguments, scope=scope)

    async def wait_until(self, condition: Callable[[], bool], room: WaitQueue | None = None) -> None:
        """Wait until `condition()` is true. It is re-evaluated at every `signal` of the wait queue `room`.

        If hundreds of tasks wait for different things, give each its own queue or use `wait_for`, so that one signal
        does not evaluate every condition.
        """
        timeline = self._timeline
        while not condition():
            assert timeline.current is not None, "wait_until() must be awaited in a task"
            (self._wait_queue if room is None else room).enter(timeline.current, condition)
            await timeline.park()

    async def wait_for(self, *goals: WatermarkGoal) -> None:
        """Wait until any goal is reached. Goals are checked at every `signal`.

        A goal is a pair of a watermark (a rising number, such as a commit index) and the value that it must reach.
        """
        timeline = self._timeline
        while True:
            for watermark, target in goals:
                if watermark.level() >= target:
                    return
            assert timeline.current is not None, "wait_for() must be awaited in a task"
            self._wait_queue.enter(timeline.current, None, goals)
            await timeline.park()

    def signal(self, room: WaitQueue | None = None) -> None:
        """Wake the tasks whose wait is over, in `room` or the default wait queue. Call it after changing state."""
        for waiter in (self._wait_queue if room is None else room).ready():
            self._timeline.wake(waiter.task)

    def become(self, role: Role) -> None:
        """Cancel the current role's tasks and switch to `role`."""
        if self.role is not None:
            self._timeline.cancel_scope(self.role.scope)
        self.role = role
        self._dispatch = {**self._base_handlers, **bind_handlers(role, role.scope)}
        self._timeline.spawn(self.owner, role.main, scope=role.scope)


def _flush_outbox(outbox: list[OutgoingMessage]) -> None:
    for link, call_id, body, text in outbox:
        link.carry(call_id, body, text)
