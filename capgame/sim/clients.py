"""Request-reply clients: they send operations, retry them, and record the outcomes.

Each region's clients are one *group*. An *arrival* is a time, drawn before the run, when a customer wants something.
It becomes an *operation* in the history, on a *session*: one client, with at most one operation open. Each request that
is sent for the operation is an *attempt*.

An operation has two time limits. After its *deadline* an answer is late, and the client retries if it may, but goes on
listening. At its *timeout* the client gives up. For a write with one retry:

    first attempt   second attempt   outcome
    no reply        Ok               ok
    Refused         Refused          fail: it did not happen
    Unsure          Refused          info: the first attempt may have taken effect
    no reply        Refused          info, at the timeout

To follow an operation, read `ask`, `_attempt`, `arrive` (which handles a reply, not an arrival) and `_complete`.

Rules:
1. The load is open-loop: operations start at their arrival times, however slow the replies are.
2. An arrival uses the longest-idle session in its region, or opens a new one. A session keeps to one local node and
   moves to the next when that one does not reply. If its region has no replica, all replicas count as local. With
   client failover, the local nodes are instead the nearest ones that answer (`client_failover.py`).
3. An operation is `ok` if any attempt succeeds, and `fail` if all are refused. Otherwise an update is `info`, and a
   read, which changes nothing, is `fail`.
4. Each session is a Jepsen process. After an `info`, it goes on under a new process number.
5. A fixed share of arrivals roam: they are sent from another region, and the operator's controls for that region apply
   to them. The share does not depend on the replies.
6. A manual request (`send`) goes to the named node, ignoring routing, draining and shedding. Its retries, if it
   asks for any, follow rule 2. Manual requests use their own sessions, separate from the background traffic.
"""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from capgame.checkers.history.operation import FAIL, INFO, OK, Completion, Operation
from capgame.sim.cluster import Cluster
from capgame.sim.group import SHED_REASON, Arrival, ClientGroup, IdCounters, OperationRecorder, OperationSource
from capgame.sim.misuse import not_a_reply
from capgame.sim.requests import Ok, Read, Refused, Request, Write
from capgame.sim.rng import chance, random_below
from capgame.sim.timeline import RANK_TIMER
from capgame.sim.timeouts import TimeoutQueue
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.wire import format_value


@dataclass(frozen=True, slots=True)
class ClientBehavior:
    """A level's client settings. Deadlines and timeouts are keyed by operation name.

    `retry` is the number of extra attempts. With `identity`, attempts share an id so that servers can deduplicate them.
    """

    deadline_us: Mapping[str, int]
    timeout_us: Mapping[str, int]
    retry: int = 0
    identity: bool = True
    roaming_ppm: int = 0  # the share of arrivals that are sent from another region, in parts per million


@dataclass(slots=True)
class ClientSession:
    """One client: its current process number, its round-robin position, and the group whose region it is in."""

    process: int
    turn: int  # its round-robin position among the group's nodes
    place: RequestClients
    context: Any = None  # opaque context from the last reply


@dataclass(slots=True)
class ManualClient:
    """Sends manual requests. A process has one open operation at most, so overlapping ones need further sessions."""

    sessions: list[ClientSession] = field(default_factory=list)
    idle: list[ClientSession] = field(default_factory=list)  # the last one is used next

    def prefer_first_session(self) -> None:
        """Order the idle sessions so that the one that was opened first is used next."""
        self.idle.sort(key=self.sessions.index, reverse=True)


class PendingOperation:
    """An operation in progress and the state of its attempts."""

    __slots__ = (
        "attempts", "client", "doubt", "left", "node", "operation", "over", "owner", "retries", "session", "soon",
        "why",
    )  # fmt: skip

    def __init__(self, operation: Operation, session: ClientSession, owner: RequestClients, retries: int) -> None:
        self.operation = operation
        self.session = session
        self.node: str | None = None  # for a manual request, the node of its first attempt
        self.client: ManualClient | None = None  # only for a manual request
        self.retries = retries  # retries allowed in all
        self.left = retries  # retries remaining
        self.owner = owner  # the group that owns the session
        self.attempts: list[int] = []  # ids of the unanswered calls
        self.soon = 1  # attempts scheduled but not yet sent
        self.doubt = False  # some attempt may have taken effect
        self.why = ""  # the reason for the latest failure; empty after a timeout
        self.over = False


class RequestAttempt(NamedTuple):
    """One request sent to a node for an operation."""

    pending: PendingOperation
    call_id: int

    @property
    def over(self) -> bool:
        return self.call_id not in self.pending.attempts


class RequestClients(ClientGroup):
    """The request-reply clients of one region.

    `asker` (the workload) chooses each operation's key and value. `recorder` (the judge) is told of each invocation and
    completion. As in Jepsen, `f` is the name of an operation, such as "read" or "reserve".
    """

    def __init__(
        self,
        cluster: Cluster,
        group: str,
        arrivals: Sequence[Arrival],
        asker: OperationSource,
        habits: ClientBehavior,
        recorder: OperationRecorder,
        counters: IdCounters,
    ) -> None:
        super().__init__(cluster, group, arrivals, counters)
        self.other_groups: tuple[RequestClients, ...] = ()  # the other groups, to whose regions clients may roam
        streams = cluster.timeline.streams
        stream_name = cluster.address + group
        self._retry_draw = streams.draw(f"retry/{stream_name}")
        self._roam_draw = streams.draw(f"roam/{stream_name}")
        self._source = asker
        self._behavior = habits
        self._recorder = recorder
        self._idle: defaultdict[str, deque[ClientSession]] = defaultdict(deque)  # by the group that they are visiting
        self.default_client = ManualClient()  # sends the manual requests that name no client
        self._sessions_opened = 0
        self._evidence = cluster.evidence
        self._calls: dict[int, PendingOperation] = {}  # by the call id of each unanswered attempt
        self._timeouts = TimeoutQueue(self.timeline, self.timeline.world, self._on_timeout)
        self._deadlines = TimeoutQueue(self.timeline, self.timeline.world, self._on_deadline)

    def ask(self, arrival: Arrival) -> None:
        """Start the operation for an arrival, on the longest-idle session."""
        location = self._choose_location()
        idle = self._idle[location.group]
        session = idle.popleft() if idle else self._open_session(location)
        key, value = self._source.question(arrival, self.group, session.process)
        op = self._invoke(session, arrival.f, key, value)
        location._begin(PendingOperation(op, session, self, self._behavior.retry))

    def send(self, node: str, f: str, key: str, value: Any, *, retry: bool = False) -> Operation:
        """Send a manual request to `node` as this region's own client, and return its entry in the history."""
        return self.send_as(self.default_client, node, f, key, value, retry=retry)

    def send_as(self, client: ManualClient, node: str, f: str, key: str, value: Any, *, retry: bool) -> Operation:
        """Send a manual request from this region, for a client that may have been elsewhere."""
        pending = self._invoke_manual(client, node, f, key, value, self._behavior.retry if retry else 0)
        self._timeouts.add(self._behavior.timeout_us[f], pending)
        self._attempt(pending)
        return pending.operation

    def record_done(self, node: str, f: str, key: str, value: Any) -> None:
        """Enter an update in the history that the operator has carried out at `node`, without a request."""
        self._complete(self._invoke_manual(self.default_client, node, f, key, value, 0), OK, Ok(value, node))

    def _invoke_manual(
        self, client: ManualClient, node: str, f: str, key: str, value: Any, retries: int
    ) -> PendingOperation:
        """Record the invocation of a manual request, on an idle session of the client or a new one. Send nothing."""
        if client.idle:
            session = client.idle.pop()
            session.place = self
        else:
            session = ClientSession(self.counters.new_process(), 0, self)
            client.sessions.append(session)
        session.turn = self.home.index(node) if node in self.home else 0
        pending = PendingOperation(self._invoke(session, f, key, value), session, self, retries)
        pending.node = node
        pending.client = client
        return pending

    def _invoke(self, session: ClientSession, f: str, key: str, value: Any) -> Operation:
        """Create an operation, and record its invocation in the trace and the history."""
        self.counters.operations = number = self.counters.operations + 1
        now = self.timeline.now
        group = session.place.group
        # Positional arguments: keywords would double the cost of creating an operation.
        op = Operation(number, session.process, group, f, key, value, now, -1, self._behavior.deadline_us[f])
        self._record(op, "invoke", value)
        self._recorder.invoke(op)
        self.open += 1
        return op

    def _begin(self, pending: PendingOperation) -> None:
        """Start an operation's timeout and its first attempt, or fail it at once if the operator sheds it."""
        op = pending.operation
        if self.is_shed():
            pending.why = SHED_REASON
            self._conclude(pending, None)
            return
        self._timeouts.add(self._behavior.timeout_us[op.f], pending)
        self._attempt(pending)

    def _choose_location(self) -> RequestClients:
        """Choose the group from which an arrival is sent. It is drawn per arrival, so replies do not affect roaming."""
        if not (self._behavior.roaming_ppm and self.other_groups):
            return self
        roams = chance(self._roam_draw, self._behavior.roaming_ppm)
        index = random_below(self._roam_draw, len(self.other_groups))
        return self.other_groups[index] if roams else self

    def _open_session(self, location: RequestClients) -> ClientSession:
        self._sessions_opened += 1
        return ClientSession(self.counters.new_process(), self._sessions_opened - 1, location)

    def spread(self) -> None:
        """Spread the idle sessions evenly over the region's nodes, opening more so that each has at least one."""
        idle = self._idle[self.group]
        node_count = len(self.home)
        shortfall = -len(idle) % node_count if idle else node_count  # up to a multiple of the number of nodes
        idle.extend(self._open_session(self) for _ in range(shortfall))
        for turn, session in enumerate(idle):
            session.turn = turn

    def _attempt(self, pending: PendingOperation) -> None:
        """Send the operation's next attempt, unless an earlier one has completed it in the meantime."""
        op = pending.operation
        timeline = self.timeline
        if op.completion is not None:
            return
        pending.soon -= 1
        op.attempts = pending.retries + 1 - pending.left
        node = pending.node if pending.node and op.attempts == 1 else self.next_node(pending.session.turn)
        op.asked = node
        op.anew = 0 if self._behavior.identity else op.attempts - 1  # retries that look like new operations
        if node is None:
            pending.why = self.all_drained
            self._retry_or_conclude(pending, None)
            return
        timeline.calls = call_id = timeline.calls + 1
        request = self._build_request(pending, call_id)
        pending.attempts.append(call_id)
        self._calls[call_id] = pending
        self.links[node].carry(call_id, request, timeline.trace.words(request))
        if self.failover is not None:
            self.failover.note_request(node, op.deadline_us)
        if pending.left:
            self._deadlines.add(op.deadline_us, RequestAttempt(pending, call_id))

    def _build_request(self, pending: PendingOperation, call_id: int) -> Request:
        """Return the `Read` or `Write` for an attempt.

        Its identity is the operation's id, by which a server recognises a retry. If the level turns `identity` off,
        each attempt gets a new negative number instead, except for a manual request without retries.
        """
        op = pending.operation
        context = pending.session.context
        identity = op.id if self._behavior.identity or (pending.node and not pending.retries) else -call_id
        if op.f in READ_OPERATIONS:
            return Read(op.key, identity, op.f, context)
        if identity < 0:
            self._evidence.attempts[identity] = op.id
        return Write(op.key, op.value, identity, op.f, context)

    def arrive(self, envelope: tuple[str, int, Any]) -> None:
        """Handle a reply. It is ignored if the client has already given up."""
        node, call_id, reply = envelope
        if self.failover is not None:
            self.failover.note_reply(node)
        pending = self._calls.pop(-call_id, None)  # a reply carries the negative of its request's call id
        if pending is None:
            return
        pending.attempts.remove(-call_id)
        if type(reply) is Ok:
            pending.session.context = reply.context or pending.session.context
            self._complete(pending, OK, reply if reply.node else Ok(reply.value, node, reply.no))
            return
        if not hasattr(reply, "why"):
            raise not_a_reply(node, reply)
        pending.why = reply.why
        if type(reply) is not Refused:
            pending.doubt = True  # a later refusal does not clear this
        self._retry_or_conclude(pending, node)

    def _on_deadline(self, attempt: RequestAttempt) -> None:
        """Retry on the next node after a missed deadline, while still accepting the first attempt's reply."""
        if attempt.pending.left:
            self._switch_node(attempt.pending)
            self._retry_or_conclude(attempt.pending, None)

    def _switch_node(self, pending: PendingOperation) -> None:
        session = pending.session
        session.turn = self.turn_after(pending.operation.asked, session.turn)

    def _retry_or_conclude(self, pending: PendingOperation, node: str | None) -> None:
        """Schedule a retry in 20 to 100 ms. If none is left, give up once no attempt is outstanding."""
        if pending.left:
            pending.left -= 1
            pending.soon += 1
            backoff_us = 20_000 + random_below(self._retry_draw, 80_000)
            self.timeline.at(self.timeline.now + backoff_us, RANK_TIMER, self.timeline.world, self._attempt, pending)
        elif not pending.attempts and not pending.soon:
            self._conclude(pending, node)

    def _on_timeout(self, pending: PendingOperation) -> None:
        """Give up on an operation, and move its session to the next node."""
        pending.doubt = True
        pending.why = ""
        self._switch_node(pending)
        self._conclude(pending, None)

    def _conclude(self, pending: PendingOperation, node: str | None) -> None:
        """Complete an unsuccessful operation: `info` for an update that may have happened, otherwise `fail`."""
        indefinite = pending.doubt and pending.operation.f not in READ_OPERATIONS
        empty_reply = Ok(None, node or "")
        self._complete(pending, INFO if indefinite else FAIL, empty_reply, pending.why)

    def _complete(self, pending: PendingOperation, completion: Completion, answer: Ok, why: str = "") -> None:
        """End an operation: forget its unanswered attempts, free its session, and record the outcome."""
        for call_id in pending.attempts:
            del self._calls[call_id]
        pending.attempts.clear()
        pending.over = True
        op = pending.operation
        if answer.no:
            traced_value = f"{answer.value} {answer.no}"
        elif op.value is not None:
            traced_value = op.value
        else:
            traced_value = format_value(answer.value)
        self._record(op, completion, traced_value)
        if completion is INFO:
            pending.session.process = self.counters.new_process()
        idle = pending.client.idle if pending.client else pending.owner._idle[pending.session.place.group]
        idle.append(pending.session)
        pending.owner.open -= 1
        self._recorder.complete(op, completion, answer, why)

    def _record(self, op: Operation, event: str, value: Any) -> None:
        self.timeline.trace.client(f"{self.timeline.now} {op.group}{op.process} {event} {op.f} {op.key} {value}")
