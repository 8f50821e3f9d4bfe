"""Manual requests: single operations sent to a chosen node, beside or instead of the background traffic.

They are part of the level (`requests:`), so rewinds, other strategies, replays and headless runs all have them. They
go through the clients and the judge like any other operation, and count towards both budgets.

    index = session.send("n1", "write", "price", 12)
    await session.advance(session.now + SECOND_US)
    report = session.request_report(index)
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from itertools import takewhile
from typing import Any, NamedTuple

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.history.operation import Operation
from capgame.errors import BadInput, Problem
from capgame.game.config import RunConfig
from capgame.game.request_path import RequestHop, RequestPath
from capgame.game.scoring.budgets import lookup_amount, parse_amounts
from capgame.game.scoring.judge import Judge
from capgame.i18n import tr
from capgame.levels.level import Level, has_traffic
from capgame.levels.sections.requests import ManualRequest
from capgame.sim.causality import MessageTracer, SentMessage, trace_messages
from capgame.sim.clients import ManualClient, RequestClients
from capgame.sim.cluster import Cluster
from capgame.sim.group import ClientGroup
from capgame.sim.moves.attention import UNLIMITED_ATTENTION
from capgame.sim.nemesis.faults import Fault
from capgame.sim.timeline import RANK_ARRIVAL
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import CAS

# Requests run after all other events of their instant. A request that is added to a running session then has the same
# position in the order as one that was in the level from the start.
REQUEST_RANK = RANK_ARRIVAL + 1
PRUNING_INTERVAL_US = 100_000  # asking at every message whether a path is finished costs more than following it
MAX_LOGGED_MESSAGES = 4_000  # several steps' worth, with their heartbeats
MAX_TRACED_REQUESTS = 16  # requests whose replication is still followed; an update may never reach some replicas
RESIDENT_NAMES = "ann", "bob", "cara", "dan", "eve", "finn", "gus", "hana", "ivy"  # level files refer to them


class Fate(StrEnum):
    """Of an update that ended as `info`; see `request_fates.py`."""

    UNKNOWN = "unknown"
    TOOK_EFFECT = "took-effect"  # most of its replicas have applied it
    DISCARDED = "discarded"
    SUPERSEDED = "superseded"  # no copy shows it, but one may have before a later update


@dataclass(frozen=True, slots=True)
class ReplicaValue:
    """What one replica stores for a key, whether or not it would answer with it."""

    node: str
    up: bool
    value: Any  # as the workload's read returns it; None if the node is down or its strategy does not show its state


@dataclass(frozen=True, slots=True)
class RequestReport:
    """The state of a request so far. `operation.completion` is None while its client waits."""

    request: ManualRequest
    operation: Operation
    path: tuple[RequestHop, ...]
    model: str  # the consistency model that it is checked against
    anomaly: Anomaly | None  # a lost write is found only when the session is settled
    replicas: tuple[ReplicaValue, ...]
    sender: str = ""  # "Ann"
    fate: Fate = field(default=Fate.UNKNOWN, compare=False)  # only the playground looks for it
    unmet: tuple[Fault, ...] = ()  # in the table of steps: the faults of its column that met no message
    explanation: str = field(default="", compare=False)  # what the strategy adds to a refusal; only for screens


class SentRequest(NamedTuple):
    request: ManualRequest
    operation: Operation
    path: RequestPath


MessageListener = Callable[[SentMessage, Sequence[RequestPath]], None]  # with the paths that the message advances


class RequestSender:
    """Sends the manual requests of one product, and reports on them by their index in the level."""

    def __init__(self, level: Level, cluster: Cluster, judge: Judge, clients: Mapping[str, ClientGroup]) -> None:
        self.traces_paths = True  # if not, reports have no `path`; tracing takes longer than the run itself
        self._next_pruning_us = 0
        self._cluster = cluster
        self._judge = judge
        self._clients = clients
        is_playground = level.moves.budget == UNLIMITED_ATTENTION
        self._names_senders = is_playground and not has_traffic(level)  # explanations then match the strip of steps
        self._weights = parse_amounts(level.score.weights)
        self.sent: dict[int, SentRequest] = {}  # in the order of sending
        self.senders: dict[int, str] = {}  # "Ann", or "Ann2" for a second session while the first was waiting
        self._named_clients: dict[str, ManualClient] = {}
        self._workers: dict[str, list[int]] = {}  # by client: the processes that took its jobs under a lock
        self.recent: deque[SentRequest] = deque(maxlen=MAX_TRACED_REQUESTS)
        self._listener: MessageListener | None = None
        self._open_paths: list[RequestPath] = []
        self._tracer: MessageTracer | None = None
        self.operation_ids: dict[int, list[int]] = {}  # by the time of their requests
        self._log: deque[SentMessage] = deque(maxlen=MAX_LOGGED_MESSAGES)
        self._traced_since_us = 0

    def why_not_addable(self, request: ManualRequest) -> Problem | None:
        """Return why a request cannot be added to this run although it could be in a new one, or None."""
        workload = self._judge.workload
        number = workload.number_in(request.operation, request.value)
        if number is not None and number <= workload.last_number and number not in workload.reserved_numbers:
            advice = tr("requests.number-above", number=workload.last_number)
            return Problem("value", str(number), tr("requests.unused-by-traffic"), advice)
        # the checker that was chosen supports only plain registers
        if request.operation == CAS and not workload.expects(CAS):
            return Problem("op", CAS, tr("requests.cas-too-late"), tr("requests.cas-advice"))
        return None

    def schedule(self, index: int, request: ManualRequest) -> None:
        workload = self._judge.workload
        timeline = self._cluster.timeline
        if (number := workload.number_in(request.operation, request.value)) is not None:
            workload.reserved_numbers.add(number)
        self._add_to_budgets(request.operation)
        timeline.at(request.at, REQUEST_RANK, timeline.world, self._send, (index, request))

    def _add_to_budgets(self, operation: str) -> None:
        tally = self._judge.meters.tally
        for budget in (tally.uptime, tally.truth):
            budget.offered += lookup_amount(self._weights, operation)

    def _send(self, scheduled: tuple[int, ManualRequest]) -> None:
        """Send a scheduled manual request, start tracing its messages, and record it with its sender's name."""
        index, request = scheduled
        if self._group_for(request).gone:  # the session was settled early
            return
        operations = self._judge.history.operations
        path = RequestPath(self._cluster, operations, len(operations) + 1)
        self.operation_ids.setdefault(request.at, []).append(len(operations) + 1)
        if self.traces_paths:
            self._open_paths = [*self._open_paths[1 - MAX_TRACED_REQUESTS :], path]
            self._trace(request.at)
        operation, processes = self._invoke(request)
        number = processes.index(operation.process) + 1
        self.senders[index] = f"{self.client_for(request).capitalize()}{number if number > 1 else ''}"
        if self._names_senders:
            for invoked in operations[operation.id - 1 :]:  # a job under a lock has begun its first step
                invoked.sender = self.senders[index]
        self.sent[index] = SentRequest(request, operation, path)
        self.recent.append(self.sent[index])

    def _invoke(self, request: ManualRequest) -> tuple[Operation, list[int]]:
        """Return the operation, and the process of each of its client's sessions."""
        group, name = self._group_for(request), self.client_for(request)
        call = request.node, request.operation, request.key, request.value
        if not isinstance(group, RequestClients):
            operation = group.send(*call, retry=request.retry)
            self._workers[name] = list(dict.fromkeys((*self._workers.get(name, ()), operation.process)))
            return operation, self._workers[name]
        home = next((self._clients[region] for region, own in self.default_clients.items() if own == name), None)
        client = self._named_clients.setdefault(
            name, home.default_client if isinstance(home, RequestClients) else ManualClient()
        )
        if request.client:
            client.prefer_first_session()
        return group.send_as(client, *call, retry=request.retry), [session.process for session in client.sessions]

    def _group_for(self, request: ManualRequest) -> ClientGroup:
        region = request.group or self._cluster.geography.nodes[request.node]
        return self._clients.get(region) or next(iter(self._clients.values()))

    @property
    def default_clients(self) -> dict[str, str]:
        """The name of each region's own client."""
        names = iter(RESIDENT_NAMES)
        return {region: next(names, f"{region}-client") for region in self._clients}

    def client_for(self, request: ManualRequest) -> str:
        return request.client or self.default_clients[self._group_for(request).group]

    def listen(self, listener: MessageListener) -> None:
        """Set the listener for all messages from now on.

        First pass it the messages so far of the requests that are still traced, and any others that are in flight.
        """
        self._listener = listener
        self._trace(self._cluster.timeline.now + 1)
        passed_on = set()
        for path in self._open_paths:
            for message in filter(path.is_advanced_by, path.messages):
                listener(message, [path])
                passed_on.add(message)
        for message in self.in_flight:
            if message not in passed_on:
                listener(message, [])

    def trace_all(self) -> None:
        """Log every message from now on, for a listener that comes later."""
        if self._listener is None:
            self.listen(lambda _message, _paths: None)

    @property
    def in_flight(self) -> list[SentMessage]:
        """The traced messages that have yet to arrive, in the order of sending."""
        now = self._cluster.timeline.now
        return [message for message in self._log if message.arrives_us > now]

    def messages_since(self, at: int) -> list[SentMessage]:
        """Return all messages that were sent from `at` on, or none if some are not known."""
        recent = list(takewhile(lambda message: message.sent_us >= at, reversed(self._log)))
        return recent[::-1] if self._traced_since_us <= at and len(recent) < MAX_LOGGED_MESSAGES else []

    def _trace(self, since_us: int) -> None:
        if self._tracer is None:
            self._tracer, self._traced_since_us = trace_messages(self._cluster, self._observe), since_us

    def tap_links(self) -> None:
        """Go on following requests after the links' watchers were replaced."""
        if self._cluster.observer is not None:
            self._cluster.observer.tap_links()

    def _observe(self, message: SentMessage) -> None:
        self._log.append(message)
        if message.sent_us >= self._next_pruning_us:
            self._next_pruning_us = message.sent_us + PRUNING_INTERVAL_US
            self._open_paths = [path for path in self._open_paths if not path.finished]
        for path in self._open_paths:
            path.observe(message)
        if self._listener is not None:
            self._listener(message, [path for path in self._open_paths if path.is_advanced_by(message)])
        elif self._tracer is not None and not self._open_paths:
            self._tracer.remove_listener(self._observe)
            self._log.clear()
            self._tracer = None

    def report(self, index: int) -> RequestReport | None:
        """Return None if the request has not been sent, or belongs to another product."""
        if index not in self.sent:
            return None
        request, operation, path = self.sent[index]
        anomaly, replicas = self.anomaly_of(operation), self.replicas(request.key)
        return RequestReport(
            request, replace(operation), tuple(path.hops), self._judge.model, anomaly, replicas, self.senders[index]
        )

    def anomaly_of(self, operation: Operation) -> Anomaly | None:
        anomalies = (charge.anomaly for charge in self._judge.charges)
        return next((candidate for candidate in anomalies if self._blames(candidate, operation)), None)

    def _blames(self, anomaly: Anomaly, operation: Operation) -> bool:
        charged = self._judge.history.operations[anomaly.operations[0] - 1]
        return operation.id in (charged.id, charged.part_of)

    def replicas(self, key: str) -> tuple[ReplicaValue, ...]:
        """Return every replica's value for a key, without sending a message."""
        nodes = {name: self._cluster.machines[name].node for name in self._cluster.copies}
        return tuple(ReplicaValue(name, node is not None, self._value(node, key)) for name, node in nodes.items())

    def _value(self, node: object, key: str) -> Any:
        if not isinstance(node, Strategy):
            return None
        sequential, read = self._judge.workload.sequential, self._judge.workload.final
        if not read:  # a lock has no read
            return node.copy_of(key)
        states = [node.copy_of(part) for part in sequential.keys(read, key, None)]
        if any(state is None for state in states):
            return None
        return sequential.step(read, None, *states)[1].value


def with_requests(config: RunConfig, requests: Sequence[ManualRequest]) -> RunConfig:
    """Return the setting with more requests, also in its level's source and hash. Raises BadInput."""
    from capgame.levels.editing.rewrite import replace_keys
    from capgame.levels.loader import load_text  # imported late: most runs need no YAML writer

    level = config.level
    keys = [request.as_keys() for request in (*level.requests, *requests)]
    try:
        loaded = load_text(replace_keys(level.source, {"requests": keys}), level.path)
    except BadInput as error:  # the positions refer to generated text that the caller has never seen
        raise BadInput(*(replace(problem, where="") for problem in error.problems)) from None

    def updated(old: Level) -> Level:
        return replace(old, requests=loaded.requests, source=loaded.source, hash=loaded.hash, shipped=False)

    products = tuple(replace(part, level=updated(part.level)) for part in config.products)
    return replace(config, level=updated(level), products=products)
