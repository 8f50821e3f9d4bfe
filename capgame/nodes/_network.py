"""The network between programs, services and clients. It also says what is wrong with a line that a program writes.

Rules, as Maelstrom has them:
1. Messages between servers, and between servers and services, take the plan's latency each way. Those of clients take
   none, and are not counted among `servers`.
2. A cut is judged when a message arrives: what was under way when the cut began is lost.
3. A message goes by the `src` that it claims: a follower may pass a client's request on to its leader as it is.

Unlike there, a line that is no message is told and passed over, and what is in flight has a limit.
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

from capgame.errors import nearest, shorten
from capgame.nodes._faults import SLOW_MS, Damage
from capgame.nodes._plan import Plan
from capgame.nodes._programs import LINE_MAX, Program
from capgame.nodes._recorder import Recorder, spelt
from capgame.nodes._services import Body, services
from capgame.sim.streams import Streams
from capgame.words import say

CLIENT = re.compile(r"c[0-9]{1,9}")
ENVELOPE = {"id", "src", "dest", "body"}
IN_FLIGHT_MAX, EACH = 64 << 20, 400  # bytes in all, and what a message takes beside its text
STORM, STORM_PAIR, STORM_EACH = 1_000, 200, 100  # messages a second: in all, between two, and for each request


def _refuse(constant: str) -> NoReturn:
    raise ValueError(constant)


_decode = json.JSONDecoder(parse_constant=_refuse).decode
_quoted = lru_cache(4096)(spelt)


class Message(NamedTuple):
    id: int
    sent: int
    src: str
    dest: str
    text: str  # of its body


class Network:
    def __init__(
        self, plan: Plan, recorder: Recorder, damage: Damage, trace: Callable[[str, str], None] | None
    ) -> None:
        """`trace` hears of each message as it is sent ("send"), and as it is delivered ("recv")."""
        self._plan, self._recorder, self._damage, self._trace = plan, recorder, damage, trace
        self._loop = asyncio.get_running_loop()
        streams = Streams(plan.seed)
        self._draw_of = cache(lambda src, dest: streams.draw(f"latency/{src}/{dest}"))
        self._services = services(streams, recorder.stale)
        self._servers = frozenset((*plan.nodes, *self._services))
        self._ids = count()
        self._in_flight: list[tuple[float, Message]] = []
        self._in_flight_bytes = 0
        self._timer: asyncio.TimerHandle | None = None
        self._lately: Counter[tuple[str, str]] = Counter()  # between servers, in this second
        self._before: Counter[tuple[str, str]] = Counter()  # in the second before
        self._requests = 0  # messages of clients before this second
        self.programs: dict[str, Program] = {}
        self.clients: dict[str, Callable[[str, Body], None]] = {}
        self.starting: set[str] = set()  # nodes that hear only clients, until they have been set up again
        self.clients_made = 0
        self.delays = False  # not while the cluster starts
        self.servers = self.with_clients = self.lost = 0

    # ── from a program

    def hear(self, node: str, line: bytes) -> None:
        try:
            message = _decode(line.decode())
            src, dest, body = message["src"], message["dest"], message["body"]
            text = spelt(body)
        except (ValueError, KeyError, TypeError, RecursionError):
            self._recorder.note("stdout", "", lambda: _why_no_message(node, line))
            return
        if type(src) is not str or type(dest) is not str or type(body) is not dict:
            self._recorder.note("stdout", "", lambda: _why_no_message(node, line))
            return
        if len(message) > 3 and (extra := message.keys() - ENVELOPE):
            self._recorder.note("envelope", "", lambda: say("nodes.envelope-extra", node=node, key=_shown(min(extra))))
        if src != node:
            src = self._claimed(node, src)
        if dest in self._servers or dest in self.clients:
            self.send(src, dest, text)
        else:
            self._undeliverable(node, dest, text)

    def _claimed(self, node: str, src: str) -> str:
        if src in self._servers or CLIENT.fullmatch(src):
            self._recorder.note("src", "", lambda: say("nodes.other-src", node=node, src=src))
            return src
        self._recorder.note("name", "", lambda: say("nodes.unknown-src", node=node, src=_shown(src)))
        return node

    def _undeliverable(self, node: str, dest: str, text: str) -> None:
        if CLIENT.fullmatch(dest):
            self.with_clients += 1
            if int(dest[1:]) >= self.clients_made:  # a late reply to one that gave up is nobody's mistake
                shown = shorten(text)
                self._recorder.note("name", "", lambda: say("nodes.client-unknown", node=node, client=dest, body=shown))
            return
        self.servers += 1
        known = [*self._plan.nodes[:9], *self._services]
        self._recorder.note(
            "name", dest[:99],
            lambda: say("nodes.unknown-dest", node=node, dest=_shown(dest), advice=nearest(dest[:99], known)),
        )  # fmt: skip

    # ── under way

    def send(self, src: str, dest: str, text: str) -> None:
        message = Message(next(self._ids), self._recorder.now(), src, dest, text)
        if self._trace is not None:
            self._trace("send", _line(message))
        if src not in self._servers or dest not in self._servers:
            self.with_clients += 1
            self._arrive(message)
            return
        self.servers += 1
        self._lately[(src, dest) if src < dest else (dest, src)] += 1
        delay = self._latency(src, dest) if self.delays else 0
        if not delay:
            self._arrive(message)
        elif self._in_flight_bytes > IN_FLIGHT_MAX:
            self._record(message, self._overflow(dest))
        else:
            self._in_flight_bytes += len(text) + EACH
            heapq.heappush(self._in_flight, (self._loop.time() + delay, message))
            if self._in_flight[0][1] is message:
                self._wake()

    def _latency(self, src: str, dest: str) -> float:
        """Seconds. Each link has its own stream: what the others carry does not shift it."""
        ms, slow = self._plan.latency_ms, self._damage.slow
        if self._plan.latency_dist != "constant":
            drawn = self._draw_of(src, dest)()
            ms *= 2 * drawn if self._plan.latency_dist == "uniform" else -math.log(1 - drawn)
        return (ms + SLOW_MS if src in slow or dest in slow else ms) / 1000

    def _wake(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer = self._loop.call_at(self._in_flight[0][0], self._land) if self._in_flight else None

    def _land(self) -> None:
        now = self._loop.time()
        while self._in_flight and self._in_flight[0][0] <= now:
            _, message = heapq.heappop(self._in_flight)
            self._in_flight_bytes -= len(message.text) + EACH
            self._arrive(message)
        self._wake()

    # ── at its destination

    def _arrive(self, message: Message) -> None:
        _, _, src, dest, text = message
        if dest in self.programs:
            self._record(message, self._deliver(message))
            return
        self._record(message, "")
        if dest in self.clients:
            self.clients[dest](src, _decode(text))
        elif dest in self._services:
            self._serve(src, dest, _decode(text))

    def _deliver(self, message: Message) -> str:
        """Why it was lost, if it was."""
        _, _, src, dest, _ = message
        program, of_client = self.programs[dest], src not in self._servers
        if src in self._damage.unreachable.get(dest, ()):
            return "cut"
        if program.ended or (dest in self.starting and src in self.programs):
            return "down"
        return "" if program.tell(f"{_line(message)}\n".encode(), urgent=of_client) else self._overflow(dest)

    def _serve(self, src: str, service: str, request: Body) -> None:
        if src in self._services:
            return
        reply = self._services[service].answer(src, request)
        if reply is None:
            type_ = _shown(request.get("type"))
            self._recorder.note(
                "service", service, lambda: say("nodes.service-unknown", node=src, service=service, type=type_)
            )
            return
        if request.get("msg_id") is None:
            self._recorder.note("msg-id", "", lambda: say("nodes.service-no-msg-id", node=src, service=service))
        self.send(service, src, spelt(reply | {"in_reply_to": request.get("msg_id")}))

    def _overflow(self, dest: str) -> str:
        self._recorder.note("overflow", "", lambda: say("nodes.overflow", node=dest))
        return "full"

    def _record(self, message: Message, lost: str) -> None:
        self.lost += bool(lost)
        self._recorder.message(message.sent, _quoted(message.src), _quoted(message.dest), lost, message.text)
        if self._trace is not None and not lost:
            self._trace("recv", _line(message))

    # ── who talks how much

    def busy(self) -> Counter[str]:
        """How many messages each node has exchanged with other nodes lately."""
        found: Counter[str] = Counter()
        for pair, messages in (self._before + self._lately).items():
            if pair[0] in self.programs and pair[1] in self.programs:
                found.update(dict.fromkeys(pair, messages))
        return found

    def storm(self, seconds: float) -> tuple[str, str, int] | None:
        """Asked once a second: the two that talk most and how much, if the load is far from explaining it."""
        lately, self._lately = self._lately, Counter()
        requests, self._requests = (self.with_clients - self._requests) / 2, self.with_clients
        self._before = lately
        if lately.total() < max(STORM * seconds, STORM_EACH * requests):
            return None
        (((one, other), most),) = lately.most_common(1)
        return (one, other, int(float(f"{most / seconds:.2g}"))) if most >= STORM_PAIR * seconds else None


def storm_told(storm: tuple[str, str, int]) -> str:
    one, other, rate = storm
    return (
        say("nodes.storm-alone", node=one, rate=rate)
        if one == other
        else say("nodes.storm", one=one, other=other, rate=rate)
    )


def _line(message: Message) -> str:
    return f'{{"id":{message.id},"src":{_quoted(message.src)},"dest":{_quoted(message.dest)},"body":{message.text}}}'


def _shown(value: Any) -> str:
    return shorten(json.dumps(value, ensure_ascii=False), 60)


def _why_no_message(node: str, line: bytes) -> str:
    if len(line) > LINE_MAX:
        return say("nodes.stdout-long", node=node, megabytes=LINE_MAX >> 20)
    text = line.decode(errors="replace").strip()
    if not text:
        return say("nodes.stdout-blank", node=node)
    try:
        message, end = json.JSONDecoder().raw_decode(text)
    except (ValueError, RecursionError):
        if text.startswith("{"):
            return say("nodes.stdout-broken", node=node, line=shorten(text))
        message, end = None, 0
    if type(message) is not dict:
        return say("nodes.stdout-text", node=node, line=shorten(text))
    if end < len(text):
        return say("nodes.stdout-joined", node=node, line=shorten(text))
    return say("nodes.stdout-shape", node=node, line=shorten(text, 120))
