"""Logs with sends and polls, checked like the `kafka` workloads of Jepsen and Maelstrom.

Each key is a log whose messages have offsets, possibly with gaps. A consumer polls from its previous position. A log is
reconstructed from all polls, and from the sends that certainly happened: those acknowledged, and those with an unknown
outcome of which a message was polled.

    inconsistent-offsets    two messages at one offset
    duplicate               a message at more offsets than it was sent
    lost-write              a message was certainly sent and never polled, although a later one was
    unseen                  an acknowledged message was never polled, although a final poll came back empty
    G1a, phantom-read       a polled message whose send failed, or that was never sent
    precommitted-read       a transaction polled its own message
    poll-skip               a poll skipped messages after the consumer's previous position
    nonmonotonic-poll       a poll went backwards or repeated a message
    nonmonotonic-send       a client's message precedes one that it sent earlier
    int-...                 the same, within one operation

1. Transactions interleave their writes, so `int-send-skip` is counted but allowed. So are `poll-skip` and
   `nonmonotonic-poll` if consumers subscribe, because another consumer may own the log in between. A key that was
   rebalanced during an operation is not checked within it.
2. A consumer's position is set by its last `ok` operation. It is reset when the consumer crashes, seeks to the
   beginning, or is moved to other logs.
3. Messages need not be delivered promptly. An unpolled message is an anomaly only if a consumer assigned to its log
   polled after all sends had ended, and got nothing.
4. Keys are strings, as in a JSON object.

Unlike Jepsen, this does not look for cycles between transactions (G0, G1c). Complexity: O(n log n) in messages.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from operator import itemgetter
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, IsolationAnomalyKind, LogAnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.formats.kafka import (
    POLL,
    SEEK,
    SEND,
    LogMessage,
    are_valid_log_steps,
    log_key,
    log_messages,
    rebalanced_keys,
)
from capgame.checkers.history.operation import FAIL, INFO, OK, TXN, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.operations import describe_operation
from capgame.checkers.messages.phrases import describe_outcome, format_key, format_unambiguous, from_node, session_name
from capgame.checkers.messages.timed_text import punctuate, tr
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.specs.object_types import ANY_TYPE, ObjectType, ValueSpec, is_tuple
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.errors import shorten
from capgame.i18n import tr_lazy

ASSIGN, SUBSCRIBE, CRASH = CONSUMER_CHANGES = ("assign", "subscribe", "crash")
NOT_POLLED_KINDS: frozenset[str] = frozenset({AnomalyKind.LOST_WRITE, LogAnomalyKind.UNSEEN})
MAX_LINE_LENGTH = 160  # characters
SKIP_KINDS = {
    (POLL, False): LogAnomalyKind.POLL_SKIP,
    (POLL, True): LogAnomalyKind.INT_POLL_SKIP,
    (SEND, True): LogAnomalyKind.INT_SEND_SKIP,
}
NONMONOTONIC_KINDS = {
    (POLL, False): LogAnomalyKind.NONMONOTONIC_POLL,
    (POLL, True): LogAnomalyKind.INT_NONMONOTONIC_POLL,
    (SEND, False): LogAnomalyKind.NONMONOTONIC_SEND,
    (SEND, True): LogAnomalyKind.INT_NONMONOTONIC_SEND,
}
ALLOWED_ANOMALIES: frozenset[str] = frozenset({LogAnomalyKind.INT_SEND_SKIP})
ALLOWED_WITH_SUBSCRIBE = ALLOWED_ANOMALIES | {LogAnomalyKind.POLL_SKIP, LogAnomalyKind.NONMONOTONIC_POLL}


class KafkaLog:
    """The reconstructed log of one key."""

    def __init__(self) -> None:
        self.sends: dict[Any, list[LogMessage]] = {}  # value -> all its sends, whatever their outcome
        self.certain_sends: dict[Any, LogMessage] = {}  # value -> a send that certainly happened
        self.polls: dict[Any, LogMessage] = {}  # value -> its first successful poll
        self.messages_at: dict[int, dict[Any, LogMessage]] = {}  # offset -> value -> the first report of it there
        self.offsets_by_value: dict[Any, list[int]] = {}  # ascending
        self.offsets: list[int] = []  # the offsets that hold a message, ascending
        self.ranks: dict[int, int] = {}  # offset -> its index in `offsets`

    def add(self, message: LogMessage) -> None:
        """Record a message that is certainly in the log."""
        if message.step == SEND and (message.value not in self.certain_sends or message.op.completion is OK):
            self.certain_sends[message.value] = message
        if message.offset is not None:
            self.messages_at.setdefault(message.offset, {}).setdefault(message.value, message)

    def index_offsets(self) -> None:
        self.offsets = sorted(self.messages_at)
        for rank, offset in enumerate(self.offsets):
            self.ranks[offset] = rank
            for value in self.messages_at[offset]:
                self.offsets_by_value.setdefault(value, []).append(offset)

    def offset_of(self, message: LogMessage) -> int | None:
        """Return the message's offset, from polls if its client did not learn it. None if it is unknown."""
        if message.offset is not None and message.value in self.messages_at.get(message.offset, ()):
            return message.offset
        return self.offsets_by_value[message.value][-1] if message.value in self.offsets_by_value else None


OperationMessages = list[tuple[Operation, list[LogMessage]]]  # operations in invocation order, each with its messages
LastMessages = dict[tuple[str, str], LogMessage]  # one client's last message for each (send or poll, key)


def check_kafka(recorded: RecordedHistory, _budget: CheckBudget) -> CheckResult:
    history = [(op, list(log_messages(op))) for op in recorded.operations]
    logs = _reconstruct_logs(history)
    allowed = ALLOWED_WITH_SUBSCRIBE if any(op.f == SUBSCRIBE for op in recorded.operations) else ALLOWED_ANOMALIES
    order = list(_ordering_anomalies(history, logs))
    allowed_counts = Counter(anomaly.kind.value for anomaly in order if anomaly.kind.value in allowed)
    reported = [anomaly for anomaly in order if anomaly.kind.value not in allowed] + list(_precommitted_reads(history))
    finals = _final_polls(history)
    for key, log in logs.items():
        reported += [
            *_inconsistent_offsets(log),
            *_duplicates(log),
            *_unsent_messages(log),
            *_unpolled_messages(log, finals.get(key)),
        ]
    anomalies = tuple(sorted(reported, key=lambda anomaly: anomaly.at))
    unseen = sum(value not in log.polls for log in logs.values() for value in log.certain_sends)
    unseen -= sum(anomaly.kind.value in NOT_POLLED_KINDS for anomaly in reported)
    lines = (*_allowed_anomaly_notes(allowed_counts, unseen), *_evidence_lines(anomalies[:1], recorded))
    verdict, why = Verdict.INVALID if reported else Verdict.VALID, ""
    if not reported and not any(log.polls for log in logs.values()):
        verdict, why = Verdict.UNKNOWN, tr("checkers.log-unpolled")
    return CheckResult(verdict, anomalies, why, lines=lines, facts={"allowed": dict(allowed_counts), "unseen": unseen})


def _allowed_anomaly_notes(allowed: Mapping[str, int], unseen: int) -> Iterator[str]:
    for kind, count in allowed.items():
        yield tr("checkers.log-allowed", count=count, kind=kind)
    if unseen:
        yield tr("checkers.log-unseen", count=unseen)


def _reconstruct_logs(history: OperationMessages) -> Mapping[str, KafkaLog]:
    """Reconstruct each key's log from the history."""
    logs: defaultdict[str, KafkaLog] = defaultdict(KafkaLog)
    for op, messages in history:
        for message in messages:
            if message.step == SEND:
                logs[message.key].sends.setdefault(message.value, []).append(message)
            elif op.completion is OK and _return_index(message) <= _return_index(
                logs[message.key].polls.get(message.value, message)
            ):
                logs[message.key].polls[message.value] = message
    for op, messages in history:
        certain = _sends_took_effect(op, messages, logs)
        for message in messages:
            if certain or message.step == POLL:
                logs[message.key].add(message)
    for log in logs.values():
        log.index_offsets()
    return logs


def _sends_took_effect(op: Operation, messages: list[LogMessage], logs: Mapping[str, KafkaLog]) -> bool:
    """Return whether the operation's sends are in the logs. Polling one of its unique values proves all of them."""
    if op.completion is not INFO:
        return op.completion is OK
    sent = ((logs[message.key], message.value) for message in messages if message.step == SEND)
    return any(value in log.polls and len(log.sends[value]) == 1 for log, value in sent)


def _inconsistent_offsets(log: KafkaLog) -> Iterator[Anomaly]:
    for values in log.messages_at.values():
        if len(values) > 1:
            yield _contradiction(LogAnomalyKind.INCONSISTENT_OFFSETS, list(values.values()))


def _duplicates(log: KafkaLog) -> Iterator[Anomaly]:
    for value, offsets in log.offsets_by_value.items():
        if len(offsets) > 1:
            sends = [message for message in log.sends.get(value, ()) if message.op.completion is not FAIL]
            if len(offsets) > max(1, len(sends)):
                yield _contradiction(LogAnomalyKind.DUPLICATE, [log.messages_at[offset][value] for offset in offsets])


def _contradiction(kind: LogAnomalyKind, reports: list[LogMessage]) -> Anomaly:
    """Build the anomaly for conflicting reports, blaming the second to complete."""
    first, second, *_ = sorted(reports, key=_return_index)
    return _message_anomaly(
        kind, tr("checkers.although", clause=_describe_message(second), why=_describe_message(first)), second, first.op
    )


def _unsent_messages(log: KafkaLog) -> Iterator[Anomaly]:
    """Yield anomalies for messages that were polled before any send that could have succeeded."""
    for value, polled in log.polls.items():
        sends = [message for message in log.sends.get(value, ()) if message.op.called < _return_index(polled)]
        if not sends:
            yield _message_anomaly(
                AnomalyKind.PHANTOM_READ, tr("checkers.log-unsent", clause=_describe_message(polled)), polled
            )
        elif all(message.op.completion is FAIL for message in sends):
            yield _message_anomaly(
                IsolationAnomalyKind.G1A,
                tr("checkers.although", clause=_describe_message(polled), why=_describe_message(sends[0])),
                polled,
                sends[0].op,
            )


def _unpolled_messages(log: KafkaLog, final: Operation | None) -> Iterator[Anomaly]:
    """Yield anomalies for messages that were lost, or that the final poll should have returned."""
    bounds = [
        (log.offsets_by_value[value][0], polled) for value, polled in log.polls.items() if value in log.offsets_by_value
    ]
    bound, latest = max(bounds, key=itemgetter(0), default=(-1, None))
    for sent in (message for value, message in log.certain_sends.items() if value not in log.polls):
        text = tr("checkers.log-lost", clause=_describe_message(sent))
        if latest is not None and log.offsets_by_value.get(sent.value, [bound])[-1] < bound:
            yield _message_anomaly(
                AnomalyKind.LOST_WRITE,
                tr("checkers.although", clause=text, why=_describe_message(latest)),
                sent,
                latest.op,
            )
        elif final is not None and sent.op.completion is OK:
            at_last = tr("checkers.log-nothing-more", who=session_name(final), when=from_node(final))
            yield _message_anomaly(LogAnomalyKind.UNSEEN, punctuate("{}: {}", text, at_last), sent, final)


def _final_polls(history: OperationMessages) -> dict[str, Operation]:
    """Return, by key, an empty poll by an assigned consumer that was invoked after all sends had ended."""
    sends = [op for op, messages in history if any(message.step == SEND for message in messages)]
    last = max((op.called if op.returned is None else op.returned for op in sends), default=-1)
    assigned: dict[int, list[str]] = {}
    finals: dict[str, Operation] = {}
    for op, messages in history:
        if op.f in CONSUMER_CHANGES:
            assigned[op.process] = _assigned_keys(op) if op.f == ASSIGN and op.completion is OK else []
        elif op.f == POLL and op.completion is OK and op.called > last and not messages and len(op.value[0]) > 1:
            finals.update((key, op) for key in assigned.get(op.process, ()) if key not in finals)
    return finals


def _precommitted_reads(history: OperationMessages) -> Iterator[Anomaly]:
    for _, messages in history:
        sent = {(message.key, message.value) for message in messages if message.step == SEND}
        polled = (
            next(
                (message for message in messages if message.step == POLL and (message.key, message.value) in sent), None
            )
            if sent
            else None
        )
        if polled is not None:
            text = tr("checkers.log-uncommitted", clause=_describe_message(polled))
            yield _message_anomaly(LogAnomalyKind.PRECOMMITTED_READ, text, polled)


def _ordering_anomalies(history: OperationMessages, logs: Mapping[str, KafkaLog]) -> Iterator[Anomaly]:
    """Yield the first ordering anomaly for each operation, key and kind."""
    clients: defaultdict[int, LastMessages] = defaultdict(dict)
    for op, messages in history:
        if op.f in CONSUMER_CHANGES:
            clients[op.process] = _positions_after(op, clients[op.process])
        elif op.completion is not None:
            first_by_kind = {
                (anomaly.kind, anomaly.key): anomaly
                for anomaly in reversed(list(_check_operation_order(op, messages, clients[op.process], logs)))
            }
            yield from first_by_kind.values()


def _check_operation_order(
    op: Operation, messages: list[LogMessage], last: LastMessages, logs: Mapping[str, KafkaLog]
) -> Iterator[Anomaly]:
    """Check each message against the client's previous one on that key, and advance `last` if the operation is `ok`."""
    within: LastMessages = {}
    rebalanced = rebalanced_keys(op)
    for message in messages:
        step_and_key = message.step, message.key
        before = within.get(step_and_key) or last.get(step_and_key)
        within[step_and_key] = message
        failed_send = message.step == SEND and op.completion is FAIL
        unconstrained = before is None or (message.step == POLL and before.op is op and message.key in rebalanced)
        if before is not None and not failed_send and not unconstrained:
            yield from _check_consecutive(logs[message.key], before, message)
    if op.completion is OK:
        last.update(within)


def _check_consecutive(log: KafkaLog, previous: LogMessage, current: LogMessage) -> Iterator[Anomaly]:
    first, second = log.offset_of(previous), log.offset_of(current)
    if first is None or second is None:
        return
    context, skipped = (current.step, previous.op is current.op), log.ranks[second] - log.ranks[first] - 1
    if second <= first:
        yield _message_anomaly(
            NONMONOTONIC_KINDS[context], _describe_succession(previous, first, current, second), current, previous.op
        )
    elif skipped and context in SKIP_KINDS:
        left_out, *_ = log.messages_at[log.offsets[log.ranks[first] + 1]].values()
        more = tr("checkers.and-more", count=skipped - 1) if skipped > 1 else ""
        text = tr(
            "checkers.log-skipped",
            after=_describe_succession(previous, first, current, second),
            value=format_unambiguous(left_out.value),
            offset=left_out.offset,
        )
        yield _message_anomaly(SKIP_KINDS[context], punctuate("{}{}", text, more), current, previous.op, left_out.op)


def _describe_succession(previous: LogMessage, first: int, current: LogMessage, second: int) -> str:
    when = tr("checkers.log-same-operation") if previous.op is current.op else from_node(previous.op)
    return tr(
        "checkers.log-next-after",
        clause=_describe_message(current._replace(offset=second)),
        value=format_unambiguous(previous.value),
        first=first,
        when=when,
    )


def _positions_after(op: Operation, last: LastMessages) -> LastMessages:
    """Return the positions that a client keeps after a crash, assign or subscribe."""
    if op.f == CRASH:
        return {}
    if op.completion in (None, FAIL):
        return last
    keys, seeks_to_start = set(_assigned_keys(op)), SEEK in (op.value or ())
    return {
        (step, key): message
        for (step, key), message in last.items()
        if key in keys and not (seeks_to_start and step == POLL)
    }


def _assigned_keys(op: Operation) -> list[str]:
    """Return the keys named by an assign or subscribe."""
    return [log_key(key) for key in op.value or () if key != SEEK]


def _evidence_lines(first: Sequence[Anomaly], recorded: RecordedHistory) -> Iterator[str]:
    """Yield lines that list the operations of the first anomaly, if there is one."""
    for anomaly in first:
        yield tr("checkers.log-first")
        for op in (candidate for candidate in recorded.operations if candidate.id in anomaly.operations):
            location = tr("check.line", line=recorded.lines[op.id - 1]) if recorded.lines else ""
            yield f"  {location}{shorten(describe_operation(op), MAX_LINE_LENGTH)}"


def _return_index(message: LogMessage) -> int:
    return message.op.returned or 0


def _message_anomaly(
    kind: AnomalyKind | IsolationAnomalyKind | LogAnomalyKind, text: str, blamed: LogMessage, *evidence: Operation
) -> Anomaly:
    """Build an anomaly on the message's key, dated to the last completion among the operations involved."""
    ends = [op.ended for op in (blamed.op, *evidence) if op.ended is not None]
    return replace(make_anomaly(kind, text, blamed.op, *evidence, at=max(ends)), key=blamed.key)


def _describe_message(message: LogMessage) -> str:
    """Describe a send or poll: "process 1 polled 5 (key k2, offset 3) at 2.1 s"."""
    op = message.op
    where = tr("checkers.log-key", key=format_key(message.key)) + (
        "" if message.offset is None else tr("checkers.log-offset", offset=message.offset)
    )
    if message.step == SEND:
        return tr(
            "checkers.log-who-sent",
            who=session_name(op),
            value=format_unambiguous(message.value),
            where=where,
            history=describe_outcome(op),
        )
    return tr(
        "checkers.log-who-polled",
        who=session_name(op),
        value=format_unambiguous(message.value),
        where=where,
        when=from_node(op),
    )


LOG_STEPS = ValueSpec(tr_lazy("models.log-steps"), are_valid_log_steps)
KAFKA_TYPE = ObjectType(
    "kafka",
    {
        **dict.fromkeys((SEND, POLL, TXN), LOG_STEPS),
        **dict.fromkeys(("assign", "subscribe"), ValueSpec(tr_lazy("models.keys"), is_tuple)),
        **dict.fromkeys(("crash", "debug-topic-partitions"), ANY_TYPE),
    },
)
KAFKA_MODEL = Model(
    id="kafka",
    title=tr_lazy("models.kafka"),
    definition=tr_lazy("models.kafka-definition"),
    paper="Kingsbury, Jepsen's kafka checker",
    complexity="O(n log n)",
    judge=check_kafka,
    things=(KAFKA_TYPE,),
    explains=True,
    begins=InitialValueSpec.EMPTY,
)
