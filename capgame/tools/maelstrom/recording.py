"""Reads a recording, which may still be growing. `recorder.py` documents the format.

Operations, faults and notes are kept in memory. Messages and stderr stay in the file and are read on demand. Recordings
are untrusted input: they are validated as they are read, and nothing in them is ever executed.
"""

from __future__ import annotations

import json
import math
import re
from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

from capgame.errors import BadInput, Problem, sanitize
from capgame.i18n import tr
from capgame.tools.maelstrom.faults import EVENT_KINDS, FaultEvent, FaultInterval, FaultState, fault_intervals
from capgame.tools.maelstrom.plan import LATENCY_DISTRIBUTIONS, MAX_NODES, MAX_WORKERS, TOPOLOGIES, MaelstromPlan
from capgame.tools.maelstrom.recorder import RECORDING_FORMAT, encode_json
from capgame.tools.maelstrom.workloads import WORKLOADS, OperationRequest
from capgame.values.wire import wire_fields

MESSAGE_PREFIX = b'["m",'
MAX_EVENT_BYTES = 256 << 20
PARSE_ERRORS = (ValueError, TypeError, LookupError, AttributeError, RecursionError)

# The same integer occurs in thousands of reads; sharing one object cuts memory use to a fifth.
_decode = json.JSONDecoder(parse_int=lru_cache(1 << 16)(int)).decode


@dataclass(slots=True, eq=False)
class RecordedOperation:
    """An operation. `called` and `returned` are its positions in the sequence of all invocations and completions."""

    id: int  # from 1
    process: int
    worker: int
    node: str  # the node that was asked or, after completion, the one that answered
    request: OperationRequest
    at: int
    called: int
    type: str = ""  # "ok", "fail" or "info"; empty until it completes
    result: Any = None
    error: str = ""
    ended: int = 0
    returned: int = 0

    @property
    def ok(self) -> bool:
        return self.type == "ok"


class RecordedMessage(NamedTuple):
    arrived: int
    sent: int
    src: str
    dest: str
    lost: str  # why it was lost: "cut", "down" or "full"; empty if it was delivered
    body: dict[str, Any]


class TrafficTick(NamedTuple):
    """Cumulative message counts at one time."""

    at: int = 0
    servers: int = 0
    clients: int = 0
    lost: int = 0
    unrecorded: int = 0  # messages that were counted but left out of the recording
    storm: tuple[str, str, int] | None = None  # a message storm: its two nodes and its message rate
    offset: int = 0  # the tick's byte offset in the file


class RecordedNote(NamedTuple):
    at: int
    kind: str
    sentence: str


class ServiceStaleRead(NamedTuple):
    """A read that seq-kv answered from an old state."""

    at: int
    node: str
    key: str
    value: str
    newest: str


class ReplayScript(NamedTuple):
    """The requests and faults of a run, timed from the start of its load phase."""

    requests: Mapping[int, Sequence[tuple[int, OperationRequest]]]  # by worker
    faults: Sequence[FaultEvent]


class MaelstromRecording:
    """The contents of a recording as of the last `refresh`. Raises BadInput if the file is not a recording."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.ops: list[RecordedOperation] = []
        self.completed: list[RecordedOperation] = []  # the completed operations, in order of completion
        self.faults: list[FaultEvent] = []
        self.notes: list[RecordedNote] = []
        self.stale_reads: list[ServiceStaleRead] = []
        self.ticks = [TrafficTick()]
        self.phases: dict[str, int] = {}
        self.note_counts: dict[str, int] = {}  # the number of occurrences of each kind of note
        self.end_status = ""  # "done", "stopped" or "failed"; empty while it is running
        self.now = 0
        self._open: dict[int, RecordedOperation] = {}
        self._logs: defaultdict[str, list[tuple[int, int]]] = defaultdict(list)  # (time, byte offset)
        self._event_count = 0
        self._line_number = 1
        first = next(self._read_lines(0), b"")
        self.plan, self.scripted = self._parse_header(first)
        self._offset = len(first)
        self.refresh()

    def refresh(self) -> None:
        """Read the events that were appended since the last call. Raises BadInput."""
        for line in self._read_lines(self._offset):
            self._line_number += 1
            if not line.startswith(MESSAGE_PREFIX) and line.strip():
                try:
                    self._apply_event(*_decode(line.decode()))
                except PARSE_ERRORS:
                    where = f"{self.path}:{self._line_number}"
                    preview = line[:200].decode(errors="replace").strip()
                    raise BadInput(Problem("recording", preview, tr("nodes.recording-event"), where=where)) from None
            self._offset += len(line)

    def tick_at(self, at: int) -> TrafficTick:
        return self.ticks[max(0, bisect_right(self.ticks, at, key=lambda tick: tick.at) - 1)]

    def fault_state_at(self, at: int) -> FaultState:
        damage = FaultState(self.plan.nodes)
        for fault in self.faults:
            if fault.at <= at:
                damage.apply(fault)
        return damage

    def fault_intervals(self) -> list[FaultInterval]:
        return fault_intervals(self.faults, self.now)

    def invoked_between(self, since: int, until: int) -> list[RecordedOperation]:
        first = bisect_left(self.ops, since, key=lambda op: op.at)
        return self.ops[first : bisect_right(self.ops, until, key=lambda op: op.at)]

    def messages(
        self, since: int, until: int, pattern: re.Pattern[bytes] | None = None, stride: int = 1
    ) -> Iterator[RecordedMessage]:
        """Yield the messages that arrived or were lost in [`since`, `until`].

        `pattern` filters the raw lines. `stride` samples only every n-th line.
        """
        last = bisect_right(self.ticks, until, key=lambda tick: tick.at)
        offset, end = (
            self.tick_at(since - 1).offset,
            self.ticks[last].offset if last < len(self.ticks) else self._offset,
        )
        for index, line in enumerate(self._read_lines(offset)):
            if (offset := offset + len(line)) > end:
                return
            if index % stride == 0 and line.startswith(MESSAGE_PREFIX) and (pattern is None or pattern.search(line)):
                message = _parse_message(line)
                if message is not None and since <= message.arrived <= until:
                    yield message

    def stderr(self, node: str, until: int | None = None, lines: int | None = None) -> str:
        """Return a node's stderr up to the time `until`, or only its last `lines` lines."""
        pieces: list[str] = []
        newlines = 0
        for at, offset in reversed(self._logs.get(node, ())):
            if until is None or at <= until:
                pieces.append(json.loads(next(self._read_lines(offset)))[3])
                newlines += pieces[-1].count("\n")
                if lines is not None and (newlines > lines or len(pieces) > 4 * lines):
                    break
        text = "".join(reversed(pieces))
        return text if lines is None else "\n".join(text.splitlines()[-lines:])

    def script(self) -> ReplayScript:
        load_start, load_end = self.phases.get("load", 0), self.phases.get("rest", self.now + 1)
        requests = defaultdict(list)
        for op in self.ops:
            if not op.request.final:
                requests[op.worker].append((op.at - load_start, op.request))
        injected = (fault for fault in self.faults if fault.kind != "died" and fault.at < load_end)
        return ReplayScript(requests, [fault._replace(at=fault.at - load_start) for fault in injected])

    def _read_lines(self, offset: int) -> Iterator[bytes]:
        """Yield complete lines only; the last one may still be being written."""
        try:
            with self.path.open("rb") as file:
                file.seek(offset)
                while (line := file.readline(MAX_EVENT_BYTES)).endswith(b"\n"):
                    yield line
        except OSError as error:
            raise BadInput(
                Problem("recording", str(self.path), tr("errors.a-readable-file"), error.strerror or "")
            ) from None

    def _parse_header(self, line: bytes) -> tuple[MaelstromPlan, int | None]:
        """Return the plan, and the number of scripted operations if the run repeated a recording."""
        try:
            head = json.loads(line)
            if head["format"] == RECORDING_FORMAT:
                return _parse_plan(head["plan"]), _parse_count(head.get("scripted"))
            advice = tr("nodes.recording-newer") if head["format"].startswith("capgame-test-") else ""
        except PARSE_ERRORS:
            advice = tr("nodes.recording-where")
        raise BadInput(Problem("recording", str(self.path), tr("nodes.recording-expected"), advice))

    def _apply_event(self, kind: str, at: int, *payload: Any) -> None:
        _require_type([at], int)
        if not self.now <= at < 1 << 50:
            raise ValueError(at)
        self.now = at
        match kind, payload:
            case "invoke" | "done", _:
                (self._invoke if kind == "invoke" else self._complete)(*payload)
                self._event_count += 1
            case "tick", (
                int(servers),
                int(clients),
                int(lost),
                int(unrecorded),
                None | [str(), str(), int()] as storm,
            ):
                self.ticks.append(
                    TrafficTick(at, servers, clients, lost, unrecorded, storm and tuple(storm), self._offset)
                )
            case "log", (str(node), str()):
                self._logs[node].append((at, self._offset))
            case "fault", (str(subkind), list(nodes), *flags) if subkind in EVENT_KINDS and {*nodes} <= {
                *self.plan.nodes
            }:
                self.faults.append(FaultEvent(at, subkind, nodes, *map(bool, flags)))
            case "stale", (str(node), str(key), str(value), str(newest)):
                self.stale_reads.append(ServiceStaleRead(at, node, sanitize(key), sanitize(value), sanitize(newest)))
            case "note", (str(subkind), str(sentence)):
                self.notes.append(RecordedNote(at, subkind, sanitize(sentence)))
            case "phase", ("load" | "rest" | "final" as phase,):
                self.phases[phase] = at
            case "end", (str(flags), dict(counts)):
                _require_type(counts.values(), int)
                self.end_status, self.note_counts = flags, counts
            case _:
                raise ValueError(kind)

    def _invoke(self, process: int, worker: int, node: str, f: str, key: int | None, value: Any, final: bool) -> None:
        _require_type([process, worker, key or 0], int)
        request = OperationRequest(f, value, key, bool(final))
        if process in self._open or node not in self.plan.nodes or not _is_valid_request(request, self.plan.workload):
            raise ValueError(process)
        self._open[process] = RecordedOperation(
            len(self.ops) + 1, process, worker, node, request, self.now, self._event_count
        )
        self.ops.append(self._open[process])

    def _complete(self, process: int, type_: str, result: Any, node: str, error: str) -> None:
        _require_type([node, error], str)
        op = self._open.pop(process)
        if type_ not in ("ok", "fail", "info") or (
            type_ == "ok" and not _is_valid_result(op.request, result, self.plan.workload)
        ):
            raise ValueError(type_)
        op.type, op.result, op.error, op.ended, op.returned = (
            type_,
            result,
            sanitize(error),
            self.now,
            self._event_count,
        )
        op.node = node if node in self.plan.nodes else op.node
        self.completed.append(op)


def node_message_pattern(node: str) -> re.Pattern[bytes]:
    """Return a pattern that matches the lines of messages from or to a node."""
    return re.compile(rb'^\["m",\d+,\d+,(?:"[^"]*",)?%b,' % re.escape(encode_json(node)).encode())


def _require_type(values: Any, kind: type) -> None:
    if any(type(value) is not kind for value in values):
        raise TypeError(kind)


def _is_valid_request(request: OperationRequest, workload: str) -> bool:
    """Return whether the workload could have generated this request."""
    known = {rpc.request["type"] for rpc in WORKLOADS[workload].rpcs}
    match request.f, request.value:
        case ("assign", list()) | ("crash", None):
            return workload == "kafka" and all(type(key) is str for key in request.value or ())
        case ("read" | "generate", None) | ("add" | "broadcast" | "write", int()) | ("echo", str()):
            return request.f in known
        case ("cas", [int(), int()]) | ("send", [["send", str(), int()]]) | ("poll", [["poll"]]):
            return request.f in known
        case "txn", [_, *_]:
            return request.f in known and all(
                list(map(type, step[:2])) == [str, int] and len(step) == 3 for step in request.value
            )
    return False


def _is_valid_result(request: OperationRequest, result: Any, workload: str) -> bool:
    """Return whether a client would have accepted this result for the request."""
    rpc = next((rpc for rpc in WORKLOADS[workload].rpcs if rpc.request["type"] == request.f), None)
    match request.f, result:
        case "send", [["send", str(), [int(), int()]]]:
            return True
        case "poll", [["poll", dict(logs)]]:
            return rpc is not None and rpc.is_valid_reply({}, {"msgs": logs})
        case "read" | "txn" | "echo" | "generate", _:
            is_set = WORKLOADS[workload].model == "set-full"
            return (
                rpc is not None
                and rpc.is_valid_reply({"txn": request.value}, dict.fromkeys(rpc.reply, result))
                and not (is_set and result is None)
            )
    return request.f not in ("send", "poll") and bool(result == request.value)


def _parse_count(count: Any) -> int | None:
    if count is None or (type(count) is int and 0 <= count < 1 << 50):
        return count
    raise ValueError(count)


def _parse_plan(stored: dict[str, Any]) -> MaelstromPlan:
    defaults = MaelstromPlan()
    values: dict[str, Any] = {}
    for name, key in wire_fields(MaelstromPlan).items():
        value, default = stored[key], getattr(defaults, name)
        if type(default) is tuple:
            _require_type([value], list)
            _require_type(value, str)
        elif type(value) is not type(default) and (type(default), type(value)) != (int, float):
            raise TypeError(name)
        elif type(default) is int and not (math.isfinite(value) and value >= 0):
            raise ValueError(name)
        values[name] = tuple(value) if type(default) is tuple else value
    plan = MaelstromPlan(**values)
    _require_type([plan.workers, plan.key_count, plan.max_txn_length, plan.max_writes_per_key], int)
    names_valid = (
        plan.workload in WORKLOADS and plan.topology in TOPOLOGIES and plan.latency_dist in LATENCY_DISTRIBUTIONS
    )
    sizes_valid = (
        0 < len(plan.nodes) <= MAX_NODES and 0 < plan.workers <= MAX_WORKERS and 0 < plan.key_count <= MAX_WORKERS
    )
    if not (names_valid and sizes_valid and all(node.isprintable() for node in plan.nodes)):
        raise ValueError(plan)
    return plan


def _parse_message(line: bytes) -> RecordedMessage | None:
    try:
        match json.loads(line):
            case ["m", int(arrived), int(sent), str(src), str(dest), str(lost), dict(body)]:
                return RecordedMessage(arrived, min(sent, arrived), src, dest, lost, body)
    except PARSE_ERRORS:
        pass
    return None
