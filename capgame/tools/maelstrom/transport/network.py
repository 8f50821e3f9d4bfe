"""Routes messages between programs, services and clients, and diagnoses malformed output.

As in Maelstrom:

1. Messages between servers (nodes and services) take the plan's latency. Client messages take none, and are counted
   separately.
2. Partitions apply on arrival, so messages in flight when a cut starts are lost.
3. The `src` that a message claims is trusted, so a follower can forward a client's request unchanged.

Unlike in Maelstrom, a line that is not a message is reported and skipped, and the bytes in flight are limited.
"""

from __future__ import annotations

import asyncio
import heapq
import json
import math
import re
from collections import Counter
from collections.abc import Callable
from functools import cache, lru_cache
from itertools import count
from typing import Any, NamedTuple, NoReturn

from capgame.errors import shorten, suggest_name
from capgame.i18n import tr
from capgame.sim.rng import RandomStreams
from capgame.tools.maelstrom.faults import SLOW_DELAY_MS, FaultState
from capgame.tools.maelstrom.plan import MaelstromPlan
from capgame.tools.maelstrom.recorder import RecordingWriter, encode_json
from capgame.tools.maelstrom.transport.processes import MAX_LINE_BYTES, NodeProcess
from capgame.tools.maelstrom.transport.services import MessageBody, create_services

CLIENT_PATTERN = re.compile(r"c[0-9]{1,9}")
ENVELOPE_KEYS = {"id", "src", "dest", "body"}
MAX_IN_FLIGHT_BYTES, MESSAGE_OVERHEAD_BYTES = 64 << 20, 400  # the overhead is added to each message's length
STORM_TOTAL_RATE, STORM_PAIR_RATE, STORM_MESSAGES_PER_REQUEST = (
    1_000,
    200,
    100,
)  # a storm exceeds all three: messages per second in total and on one link, and per request


def _reject_constant(constant: str) -> NoReturn:
    raise ValueError(constant)


_decode = json.JSONDecoder(parse_constant=_reject_constant).decode
_quote_name = lru_cache(4096)(encode_json)


class Envelope(NamedTuple):
    id: int
    sent: int
    src: str
    dest: str
    text: str  # the body as JSON


class MaelstromNetwork:
    def __init__(
        self,
        plan: MaelstromPlan,
        recorder: RecordingWriter,
        damage: FaultState,
        trace: Callable[[str, str], None] | None,
    ) -> None:
        """`trace` is called for each message when it is sent ("send") and when it is delivered ("recv")."""
        self._plan, self._recorder, self._damage, self._trace = plan, recorder, damage, trace
        self._loop = asyncio.get_running_loop()
        streams = RandomStreams(plan.seed)
        self._link_stream = cache(lambda src, dest: streams.draw(f"latency/{src}/{dest}"))
        self._services = create_services(streams, recorder.stale)
        self._servers = frozenset((*plan.nodes, *self._services))
        self._ids = count()
        self._in_flight: list[tuple[float, Envelope]] = []
        self._in_flight_bytes = 0
        self._timer: asyncio.TimerHandle | None = None
        self._current_traffic: Counter[tuple[str, str]] = (
            Counter()
        )  # messages per pair of servers in the current second
        self._previous_traffic: Counter[tuple[str, str]] = Counter()  # the same for the previous second
        self._client_messages_before = 0  # `client_messages` at the start of the current second
        self.programs: dict[str, NodeProcess] = {}
        self.clients: dict[str, Callable[[str, MessageBody], None]] = {}
        self.starting: set[str] = set()  # restarted nodes, which get no messages from peers until they are set up
        self.clients_made = 0
        self.latency_enabled = False  # off while the cluster starts
        self.server_messages = self.client_messages = self.lost = 0

    def receive_line(self, node: str, line: bytes) -> None:
        try:
            message = _decode(line.decode())
            src, dest, body = message["src"], message["dest"], message["body"]
            text = encode_json(body)
        except ValueError, KeyError, TypeError, RecursionError:
            self._recorder.note("stdout", "", lambda: _describe_invalid_line(node, line))
            return
        if type(src) is not str or type(dest) is not str or type(body) is not dict:
            self._recorder.note("stdout", "", lambda: _describe_invalid_line(node, line))
            return
        if len(message) > 3 and (extra := message.keys() - ENVELOPE_KEYS):
            self._recorder.note(
                "envelope", "", lambda: tr("nodes.envelope-extra", node=node, key=_preview_value(min(extra)))
            )
        if src != node:
            src = self._check_claimed_source(node, src)
        if dest in self._servers or dest in self.clients:
            self.send(src, dest, text)
        else:
            self._report_undeliverable(node, dest, text)

    def _check_claimed_source(self, node: str, src: str) -> str:
        if src in self._servers or CLIENT_PATTERN.fullmatch(src):
            self._recorder.note("src", "", lambda: tr("nodes.other-src", node=node, src=src))
            return src
        self._recorder.note("name", "", lambda: tr("nodes.unknown-src", node=node, src=_preview_value(src)))
        return node

    def _report_undeliverable(self, node: str, dest: str, text: str) -> None:
        if CLIENT_PATTERN.fullmatch(dest):
            self.client_messages += 1
            if int(dest[1:]) >= self.clients_made:  # a late reply to a client that timed out is not an error
                preview = shorten(text)
                self._recorder.note(
                    "name", "", lambda: tr("nodes.client-unknown", node=node, client=dest, body=preview)
                )
            return
        self.server_messages += 1
        known = [*self._plan.nodes[:9], *self._services]
        self._recorder.note(
            "name",
            dest[:99],
            lambda: tr(
                "nodes.unknown-dest", node=node, dest=_preview_value(dest), advice=suggest_name(dest[:99], known)
            ),
        )

    def send(self, src: str, dest: str, text: str) -> None:
        message = Envelope(next(self._ids), self._recorder.now(), src, dest, text)
        if self._trace is not None:
            self._trace("send", _encode_envelope(message))
        if src not in self._servers or dest not in self._servers:
            self.client_messages += 1
            self._arrive(message)
            return
        self.server_messages += 1
        self._current_traffic[(src, dest) if src < dest else (dest, src)] += 1
        delay = self._latency(src, dest) if self.latency_enabled else 0
        if not delay:
            self._arrive(message)
        elif self._in_flight_bytes > MAX_IN_FLIGHT_BYTES:
            self._record(message, self._report_overflow(dest))
        else:
            self._in_flight_bytes += len(text) + MESSAGE_OVERHEAD_BYTES
            heapq.heappush(self._in_flight, (self._loop.time() + delay, message))
            if self._in_flight[0][1] is message:
                self._schedule_delivery()

    def _latency(self, src: str, dest: str) -> float:
        """Return a delay in seconds. Each link has its own random stream, so other traffic does not affect it."""
        ms, slow = self._plan.latency_ms, self._damage.slow
        if self._plan.latency_dist != "constant":
            drawn = self._link_stream(src, dest)()
            ms *= 2 * drawn if self._plan.latency_dist == "uniform" else -math.log(1 - drawn)
        return (ms + SLOW_DELAY_MS if src in slow or dest in slow else ms) / 1000

    def _schedule_delivery(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer = self._loop.call_at(self._in_flight[0][0], self._deliver_due) if self._in_flight else None

    def _deliver_due(self) -> None:
        now = self._loop.time()
        while self._in_flight and self._in_flight[0][0] <= now:
            _, message = heapq.heappop(self._in_flight)
            self._in_flight_bytes -= len(message.text) + MESSAGE_OVERHEAD_BYTES
            self._arrive(message)
        self._schedule_delivery()

    def _arrive(self, message: Envelope) -> None:
        _, _, src, dest, text = message
        if dest in self.programs:
            self._record(message, self._deliver(message))
            return
        self._record(message, "")
        if dest in self.clients:
            self.clients[dest](src, _decode(text))
        elif dest in self._services:
            self._serve(src, dest, _decode(text))

    def _deliver(self, message: Envelope) -> str:
        """Pass a message to its node. Return why it was lost, or an empty string."""
        _, _, src, dest, _ = message
        program, from_client = self.programs[dest], src not in self._servers
        if src in self._damage.unreachable.get(dest, ()):
            return "cut"
        if program.ended or (dest in self.starting and src in self.programs):
            return "down"
        return (
            ""
            if program.send_line(f"{_encode_envelope(message)}\n".encode(), urgent=from_client)
            else self._report_overflow(dest)
        )

    def _serve(self, src: str, service: str, request: MessageBody) -> None:
        if src in self._services:
            return
        reply = self._services[service].answer(src, request)
        if reply is None:
            type_ = _preview_value(request.get("type"))
            self._recorder.note(
                "service", service, lambda: tr("nodes.service-unknown", node=src, service=service, type=type_)
            )
            return
        if service == "lww-kv":
            self._recorder.count(service)
        if request.get("msg_id") is None:
            self._recorder.note("msg-id", "", lambda: tr("nodes.service-no-msg-id", node=src, service=service))
        self.send(service, src, encode_json(reply | {"in_reply_to": request.get("msg_id")}))

    def _report_overflow(self, dest: str) -> str:
        self._recorder.note("overflow", "", lambda: tr("nodes.overflow", node=dest))
        return "full"

    def _record(self, message: Envelope, lost: str) -> None:
        self.lost += bool(lost)
        self._recorder.message(message.sent, _quote_name(message.src), _quote_name(message.dest), lost, message.text)
        if self._trace is not None and not lost:
            self._trace("recv", _encode_envelope(message))

    def recent_traffic(self) -> Counter[str]:
        """Return how many messages each node has exchanged with other nodes in this second and the previous one."""
        counts: Counter[str] = Counter()
        for pair, messages in (self._previous_traffic + self._current_traffic).items():
            if pair[0] in self.programs and pair[1] in self.programs:
                counts.update(dict.fromkeys(pair, messages))
        return counts

    def detect_storm(self, seconds: float) -> tuple[str, str, int] | None:
        """Return the busiest pair and its message rate if the traffic far exceeds the load. Call this once a second."""
        traffic, self._current_traffic = self._current_traffic, Counter()
        requests, self._client_messages_before = (
            (self.client_messages - self._client_messages_before) / 2,
            self.client_messages,
        )
        self._previous_traffic = traffic
        if traffic.total() < max(STORM_TOTAL_RATE * seconds, STORM_MESSAGES_PER_REQUEST * requests):
            return None
        (((first, second), peak),) = traffic.most_common(1)
        return (first, second, int(float(f"{peak / seconds:.2g}"))) if peak >= STORM_PAIR_RATE * seconds else None


def describe_storm(storm: tuple[str, str, int]) -> str:
    first, second, rate = storm
    return (
        tr("nodes.storm-alone", node=first, rate=rate)
        if first == second
        else tr("nodes.storm", one=first, other=second, rate=rate)
    )


def _encode_envelope(message: Envelope) -> str:
    src, dest = _quote_name(message.src), _quote_name(message.dest)
    return f'{{"id":{message.id},"src":{src},"dest":{dest},"body":{message.text}}}'


def _preview_value(value: Any) -> str:
    return shorten(json.dumps(value, ensure_ascii=False), 60)


def _describe_invalid_line(node: str, line: bytes) -> str:
    if len(line) > MAX_LINE_BYTES:
        return tr("nodes.stdout-long", node=node, megabytes=MAX_LINE_BYTES >> 20)
    text = line.decode(errors="replace").strip()
    if not text:
        return tr("nodes.stdout-blank", node=node)
    try:
        message, end = json.JSONDecoder().raw_decode(text)
    except ValueError, RecursionError:
        if text.startswith("{"):
            return tr("nodes.stdout-broken", node=node, line=shorten(text))
        message, end = None, 0
    if type(message) is not dict:
        return tr("nodes.stdout-text", node=node, line=shorten(text))
    if end < len(text):
        return tr("nodes.stdout-joined", node=node, line=shorten(text))
    return tr("nodes.stdout-shape", node=node, line=shorten(text, 120))
