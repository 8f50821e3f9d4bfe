"""Traces a finding back to its causes: the operations that prove it, and the faults and messages around them.

The programs' own messages are opaque, so they are matched to operations only by route, time, and the keys and values
that they contain. This heuristic explains a verdict but never decides one.
"""

from __future__ import annotations

import json
import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from functools import partial
from itertools import islice
from typing import Any, NamedTuple

from capgame.errors import sanitize
from capgame.i18n import tr
from capgame.tools.maelstrom.analysis.findings import MaelstromFinding, format_seconds, format_value, operation_label
from capgame.tools.maelstrom.faults import REPAIR_KINDS, SLOW_DELAY_MS, FaultEvent, describe_fault_event, list_nodes
from capgame.tools.maelstrom.recording import (
    MaelstromRecording,
    RecordedMessage,
    RecordedOperation,
    node_message_pattern,
)
from capgame.tools.maelstrom.transport.services import SERVICE_NAMES
from capgame.tools.maelstrom.workloads import READ_ONLY_OPERATIONS

MAX_TRAIL_OPERATIONS = 4
MAX_TRAIL_FAULTS = 4
MAX_MESSAGES_PER_OPERATION = 4
MAX_FORWARD_LAG_US = 500_000  # nodes forward a single element sooner than this
MAX_SCANNED_MESSAGES = 5_000  # per operation

MessageField = tuple[str, str]  # (message type, key in its body)


class TrailStep(NamedTuple):
    at: int
    kind: str  # "fault", "repair", "ok", "unanswered", "wrong", "message" or "lost"
    sentence: str
    op: RecordedOperation | None = None
    message: RecordedMessage | None = None
    fault: FaultEvent | None = None


class FindingTrail(NamedTuple):
    because: str  # a sentence on the likely cause; empty if none is known
    steps: Sequence[TrailStep]


def build_trail(recording: MaelstromRecording, finding: MaelstromFinding) -> FindingTrail:
    if not finding.ops:
        return FindingTrail(finding.because, ())
    ops, wrong = finding.ops[:MAX_TRAIL_OPERATIONS], finding.ops[0]
    if finding.element is None:
        messages = [message for op in ops for message in _related_messages(recording, op)]
        because = finding.because or _explain_stale_read(recording, wrong) or _explain_by_faults(recording, finding.ops)
    else:
        carrying = partial(_messages_with_element, recording, finding, _counter_fields(recording))
        carriers = list(islice(carrying("[^,]*", re.escape(json.dumps(wrong.node))), MAX_SCANNED_MESSAGES))
        first_hop = islice(carrying(re.escape(json.dumps(ops[1].node)), "[^,]*"), 1)
        messages = [*first_hop, *carriers[: MAX_MESSAGES_PER_OPERATION - 2], *carriers[-1:]]
        because = _explain_lost_element(recording, finding, carriers) if finding.kind == "lost-element" else ""
    steps = [
        *(TrailStep(op.ended or op.at, _step_kind(op, wrong), _describe_operation(op, finding), op=op) for op in ops),
        *_fault_steps(recording, min(op.at for op in ops), max(op.ended or op.at for op in ops)),
        *{(message.sent, message.src, message.dest): _message_step(message) for message in messages}.values(),
    ]
    return FindingTrail(because, sorted(steps, key=lambda step: step.at))


def _step_kind(op: RecordedOperation, wrong: RecordedOperation) -> str:
    if op is wrong:
        return "wrong"
    return "ok" if op.ok else "unanswered"


def _describe_operation(op: RecordedOperation, finding: MaelstromFinding) -> str:
    if not op.ok:
        answer = op.error or tr("nodes.op-open")
    elif finding.element is not None and op.request.f == "read":
        times = op.result.count(finding.element)
        answer = tr("nodes.op-read-set", count=len(op.result), times=times, element=finding.element)
        answer = answer if times else tr("nodes.op-read-without", count=len(op.result), element=finding.element)
    elif op.request.f == "send":
        answer = tr("nodes.op-offset", offset=op.result[0][2][0])
    else:
        result = op.result[0][1] if op.request.f == "poll" else op.result
        answer = "ok" if op.request.f in ("add", "broadcast", "write", "cas", "assign") else format_value(result, 80)
    return tr("nodes.op", process=op.process, node=op.node, asked=operation_label(op), answer=answer)


def _fault_steps(recording: MaelstromRecording, since: int, until: int) -> list[TrailStep]:
    nodes, steps = recording.plan.nodes, []
    for interval in recording.fault_intervals():
        if interval.fault.at <= until and interval.until >= since:
            steps.append(
                TrailStep(interval.fault.at, "fault", describe_fault_event(interval.fault, nodes), fault=interval.fault)
            )
            ends = (
                event
                for event in recording.faults
                if event.at == interval.until <= until and event.kind not in REPAIR_KINDS
            )
            steps += [
                TrailStep(event.at, "repair", describe_fault_event(event, nodes), fault=event)
                for event in islice(ends, 1)
            ]
    return sorted(steps, key=lambda step: step.at)[:MAX_TRAIL_FAULTS]


def _message_step(message: RecordedMessage) -> TrailStep:
    loss_reasons = {
        "cut": tr("nodes.lost-cut"), "down": tr("nodes.lost-down", node=message.dest), "full": tr("nodes.lost-full"),
    }  # fmt: skip
    sentence = sanitize(
        f"{message.src} → {message.dest} {format_value(_payload(message), 90)} {loss_reasons.get(message.lost, '')}"
    )
    return TrailStep(message.sent, "lost" if message.lost else "message", sentence.rstrip(), message=message)


def _payload(message: RecordedMessage) -> dict[str, Any]:
    return {name: value for name, value in message.body.items() if name not in ("msg_id", "in_reply_to")}


def _token_pattern(value: Any) -> str:
    """Return a pattern that matches the value as a separate token, including in `log-9`."""
    return rf"(?<![0-9A-Za-z.]){re.escape(str(value))}(?![0-9A-Za-z.])"


def _messages_with_element(
    recording: MaelstromRecording, finding: MaelstromFinding, counters: Collection[MessageField], src: str, dest: str
) -> Iterator[RecordedMessage]:
    """Yield the messages between servers that contain the finding's element. `src` and `dest` are patterns."""
    token, servers = _token_pattern(finding.element), {*recording.plan.nodes, *SERVICE_NAMES}
    pattern = re.compile(rf'^\["m",\d+,\d+,{src},{dest},"\w*",{{.*{token}'.encode())
    for message in recording.messages(finding.ops[1].at, finding.ops[0].ended, pattern):
        values = [value for field, value in _payload_fields(message) if field not in counters]
        if {message.src, message.dest} <= servers and re.search(token, json.dumps(values)):
            yield message


def _payload_fields(message: RecordedMessage) -> Iterator[tuple[MessageField, Any]]:
    return (((str(message.body.get("type")), name), value) for name, value in _payload(message).items())


def _counter_fields(recording: MaelstromRecording) -> set[MessageField]:
    """Return the message fields that hold counters (rounds, terms, versions) rather than set elements.

    Both count from 0. A counter holds a number before any client has added it, or takes consecutive values long after
    they were added.
    """
    added = {op.request.value: op.at for op in recording.ops if op.request.f != "read"}
    nodes = set(recording.plan.nodes)
    peer_messages = (
        candidate
        for candidate in recording.messages(0, recording.now)
        if candidate.src in nodes and candidate.dest in nodes
    )
    first_sent: defaultdict[MessageField, dict[int, int]] = defaultdict(dict)  # when each number first appeared
    for message in islice(peer_messages, MAX_SCANNED_MESSAGES):
        for field, value in _payload_fields(message):
            if type(value) is int:
                first_sent[field].setdefault(value, message.sent)
    counters = set()
    for field, numbers in first_sent.items():
        lags = sorted(sent - added.get(number, recording.now + 1) for number, sent in numbers.items())
        is_consecutive = min(numbers) <= 1 and max(numbers) - min(numbers) < len(numbers)
        if lags[0] < 0 or (is_consecutive and lags[len(lags) // 2] > MAX_FORWARD_LAG_US):
            counters.add(field)
    return counters


def _related_messages(recording: MaelstromRecording, op: RecordedOperation) -> list[RecordedMessage]:
    """Return the messages most likely sent for an operation by its node, during it or just after, and their replies."""
    plan, ended = recording.plan, op.ended or op.at
    margin_us = int(1000 * (3 * plan.latency_ms + SLOW_DELAY_MS * bool(recording.fault_state_at(op.at).slow))) + 20_000
    servers = {*plan.nodes, *SERVICE_NAMES}
    candidates = recording.messages(op.at, ended + margin_us, node_message_pattern(op.node))
    near = [
        message
        for message in islice(candidates, MAX_SCANNED_MESSAGES)
        if message.src in servers and message.dest in servers
    ]
    tokens = [
        re.compile(_token_pattern(value))
        for value in set(islice(_numeric_leaves([op.request.key, op.request.value]), 12))
    ]

    def likeness(message: RecordedMessage) -> tuple[int, bool]:
        text = json.dumps(_payload(message))
        return sum(bool(token.search(text)) for token in tokens), message.sent <= ended

    after_us = 0 if op.request.f in READ_ONLY_OPERATIONS else 20_000  # a write may be forwarded after its reply
    sent = [message for message in near if message.src == op.node and op.at <= message.sent <= ended + after_us]
    sent = [message for message in sent if message.sent <= ended or likeness(message)[0] == len(tokens)]
    best = sorted(
        (message for message in sent if message.lost or message.dest in SERVICE_NAMES or likeness(message)[0]),
        key=likeness,
        reverse=True,
    )[: MAX_MESSAGES_PER_OPERATION // 2]
    return [*best, *(reply for request in best for reply in islice(_replies_to(request, near), 1))]


def _replies_to(request: RecordedMessage, messages: Sequence[RecordedMessage]) -> Iterator[RecordedMessage]:
    msg_id, return_route = request.body.get("msg_id"), (request.dest, request.src)
    return (
        message
        for message in messages
        if msg_id is not None
        and (message.src, message.dest) == return_route
        and message.body.get("in_reply_to") == msg_id
    )


def _numeric_leaves(value: Any) -> Iterator[Any]:
    if type(value) is list:
        for part in value:
            yield from _numeric_leaves(part)
    elif type(value) is int or (type(value) is str and value.isdigit()):
        yield value


def _explain_lost_element(
    recording: MaelstromRecording, finding: MaelstromFinding, carriers: Sequence[RecordedMessage]
) -> str:
    """Explain what happened to an element on its way to the node that lacks it; empty if that is unknown."""
    (read, add, *_), element = finding.ops, finding.element
    node = read.node
    delivered = [message for message in carriers if not message.lost]
    had_since = delivered[0].arrived if delivered else None
    if add.node == node and add.ok:
        had_since = add.ended
    if had_since is not None:
        kills = [
            fault
            for fault in recording.faults
            if fault.kind in ("kill", "died") and node in fault.nodes and fault.at > had_since
        ]
        if kills:
            return tr("nodes.because-killed", node=node, element=element, at=format_seconds(kills[0].at))
        if add.node == node:
            return tr("nodes.because-forgot", node=node, element=element)
        return tr(
            "nodes.because-ignored", node=node, element=element, src=delivered[0].src, at=format_seconds(had_since)
        )
    if recording.tick_at(read.ended).unrecorded > recording.tick_at(add.at).unrecorded:
        return ""  # the relevant messages may not have been recorded
    if not carriers:
        return tr("nodes.because-never-sent", node=node, element=element)
    last = carriers[-1]
    if last.lost == "cut":
        how = tr("nodes.how-cut")
    elif last.lost == "down":
        how = tr("nodes.how-down", node=node)
    else:
        how = tr("nodes.how-full")
    return tr(
        "nodes.because-lost", count=len(carriers), element=element, node=node, at=format_seconds(last.sent), how=how
    )


def _explain_stale_read(recording: MaelstromRecording, op: RecordedOperation) -> str:
    for at, node, key, value, newest in recording.stale_reads:
        if node == op.node and op.at <= at <= op.ended:
            return tr("nodes.because-stale", node=node, key=key, at=format_seconds(at), value=value, newest=newest)
    return ""


def unreachable_majority(recording: MaelstromRecording, op: RecordedOperation) -> list[str]:
    """Return the nodes that the answering node could not reach, if they were at least half; else an empty list."""
    nodes, unreachable = recording.plan.nodes, recording.fault_state_at(op.ended).unreachable.get(op.node, frozenset())
    return [node for node in nodes if node in unreachable] if op.ok and 2 * len(unreachable) >= len(nodes) else []


def _explain_by_faults(recording: MaelstromRecording, ops: Sequence[RecordedOperation]) -> str:
    """Describe the fault on the node that most likely caused the anomaly, or return an empty string."""
    for op in ops:
        if (unreachable := unreachable_majority(recording, op)) and (cut := recording.fault_state_at(op.ended).cut):
            sentence = tr(
                "nodes.because-cut-off", node=op.node, others=list_nodes(unreachable), at=format_seconds(cut.at)
            )
            alone = tr("nodes.because-alone", process=op.process, at=format_seconds(op.ended))
            return f"{sentence} {alone}" if _answered_alone(recording, op) else sentence
    node = ops[0].node
    at = ops[0].ended or ops[0].at
    since = min(op.at for op in ops)
    for interval in reversed(recording.fault_intervals() if ops[0].ok else ()):
        if node in interval.fault.nodes and interval.fault.at < at and interval.until > since:
            if interval.fault.kind in ("kill", "died"):
                return tr("nodes.because-restarted", node=node, at=format_seconds(interval.fault.at))
            if interval.fault.kind == "pause":
                return tr(
                    "nodes.because-paused",
                    node=node,
                    at=format_seconds(interval.fault.at),
                    until=format_seconds(interval.until),
                )
    return ""


def _answered_alone(recording: MaelstromRecording, op: RecordedOperation) -> bool:
    servers = {*recording.plan.nodes, *SERVICE_NAMES}
    received = any(
        message.dest == op.node and message.src in servers and not message.lost
        for message in recording.messages(op.at, op.ended)
    )
    return not received and not recording.ticks[-1].unrecorded
