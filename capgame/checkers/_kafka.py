"""Logs that are sent to and polled, as Jepsen's `kafka` workload and Maelstrom's judge them.

A key is a log, in which each message stands at an offset; there may be gaps. A consumer polls on from where it was.
What is known of a log comes from all polls, and from the sends that certainly happened: those that were acknowledged,
and those without an end of which a message was polled.

    inconsistent-offsets    two messages at one offset
    duplicate               a message at more offsets than it was sent times
    lost-write              a message that was certainly sent, and that nobody polled, though a later one was polled
    unseen                  an acknowledged message that nobody polled, though a final poll found nothing more
    G1a, phantom-read       a polled message whose send had failed, or that nobody had sent
    precommitted-read       a transaction polled what it had sent itself
    poll-skip               a consumer's poll left out messages that come after those of its last one
    nonmonotonic-poll       it went back, or stood still
    nonmonotonic-send       a client's message stands before one that it had sent earlier
    int-...                 the same within one operation

Rules:
1. Transactions write between each other, so `int-send-skip` is told and is no fault. Nor are `poll-skip` and
   `nonmonotonic-poll` where consumers subscribe, for others may have their logs in between. What was rebalanced during
   an operation is not looked at within it.
2. A consumer's place is where its last `ok` left it. It is forgotten when the consumer crashes or seeks to the
   beginning, and where it is assigned, or subscribes to, other logs.
3. Nobody need return a message soon. That one was never polled is told, and is a fault only where a consumer that was
   assigned its log polled when all sends had ended, and was given nothing.
4. Keys are texts, as JSON has them in an object.

Cycles between transactions (G0, G1c), which Jepsen has Elle look for in the same history, are not looked for.

Complexity: O(n log n) in messages.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from operator import itemgetter
from typing import Any

from capgame.checkers.model import (
    ANYTHING,
    Begins,
    Model,
    ObjectType,
    Takes,
    is_tuple,
)
from capgame.checkers.picture import describe
from capgame.checkers.sentence import from_node, history, named, phrase, plainly, say, who
from capgame.checkers.verdict import Anomaly, Budget, Kind, LogAnomaly, Phenomenon, Result, Verdict, charge
from capgame.errors import shorten
from capgame.history.operation import FAIL, INFO, OK, TXN, Operation, Recorded
from capgame.history.values import POLL, SEEK, SEND, Message, are_steps, key_of, messages, rebalanced
from capgame.words import later

ASSIGN, SUBSCRIBE, CRASH = MOVES = ("assign", "subscribe", "crash")
NOT_POLLED: frozenset[str] = frozenset({Kind.LOST_WRITE, LogAnomaly.UNSEEN})
LINE_MAX = 160  # characters
SKIPS = {
    (POLL, False): LogAnomaly.POLL_SKIP,
    (POLL, True): LogAnomaly.INT_POLL_SKIP,
    (SEND, True): LogAnomaly.INT_SEND_SKIP,
}
NONMONOTONIC = {
    (POLL, False): LogAnomaly.NONMONOTONIC_POLL,
    (POLL, True): LogAnomaly.INT_NONMONOTONIC_POLL,
    (SEND, False): LogAnomaly.NONMONOTONIC_SEND,
    (SEND, True): LogAnomaly.INT_NONMONOTONIC_SEND,
}
ALLOWED: frozenset[str] = frozenset({LogAnomaly.INT_SEND_SKIP})
ALLOWED_WITH_SUBSCRIBE = ALLOWED | {LogAnomaly.POLL_SKIP, LogAnomaly.NONMONOTONIC_POLL}


class Log:
    """What is known of one key."""

    def __init__(self) -> None:
        self.sends: dict[Any, list[Message]] = {}  # by value, whatever became of them
        self.sure: dict[Any, Message] = {}  # those of them that certainly happened
        self.polls: dict[Any, Message] = {}  # the first `ok` of each value
        self.at: dict[int, dict[Any, Message]] = {}  # who told first that a value stands at an offset
        self.places: dict[Any, list[int]] = {}  # of each value, ascending
        self.offsets: list[int] = []  # all that have a message
        self.ranks: dict[int, int] = {}  # where each of them stands there

    def learn(self, message: Message) -> None:
        """It certainly is in the log."""
        if message.step == SEND and (message.value not in self.sure or message.op.completion is OK):
            self.sure[message.value] = message
        if message.offset is not None:
            self.at.setdefault(message.offset, {}).setdefault(message.value, message)

    def put_in_order(self) -> None:
        self.offsets = sorted(self.at)
        for rank, offset in enumerate(self.offsets):
            self.ranks[offset] = rank
            for value in self.at[offset]:
                self.places.setdefault(value, []).append(offset)

    def place(self, message: Message) -> int | None:
        """Its offset; where its client did not learn it, perhaps polls tell it."""
        if message.offset is not None and message.value in self.at.get(message.offset, ()):
            return message.offset
        return self.places[message.value][-1] if message.value in self.places else None


Told = list[tuple[Operation, list[Message]]]  # operations in the order of their invocation, with their messages
Last = dict[tuple[str, str], Message]  # of one client, by step and key


def check(recorded: Recorded, _budget: Budget) -> Result:
    told = [(op, list(messages(op))) for op in recorded.operations]
    logs = _logs(told)
    allowed = ALLOWED_WITH_SUBSCRIBE if any(op.f == SUBSCRIBE for op in recorded.operations) else ALLOWED
    order = list(_out_of_order(told, logs))
    harmless = Counter(it.kind.value for it in order if it.kind.value in allowed)
    found = [it for it in order if it.kind.value not in allowed] + list(_precommitted(told))
    finals = _final_polls(told)
    for key, log in logs.items():
        found += [*_inconsistent(log), *_duplicates(log), *_unfounded(log), *_not_polled(log, finals.get(key))]
    anomalies = tuple(sorted(found, key=lambda anomaly: anomaly.at))
    unseen = sum(value not in log.polls for log in logs.values() for value in log.sure)
    unseen -= sum(it.kind.value in NOT_POLLED for it in found)
    lines = (*_no_faults(harmless, unseen), *_proof(anomalies[:1], recorded))
    verdict, why = Verdict.INVALID if found else Verdict.VALID, ""
    if not found and not any(log.polls for log in logs.values()):
        verdict, why = Verdict.UNKNOWN, say("checkers.log-unpolled")
    return Result(verdict, anomalies, why, lines=lines, facts={"allowed": dict(harmless), "unseen": unseen})


def _no_faults(allowed: Mapping[str, int], unseen: int) -> Iterator[str]:
    for kind, count in allowed.items():
        yield say("checkers.log-allowed", count=count, kind=kind)
    if unseen:
        yield say("checkers.log-unseen", count=unseen)


def _logs(told: Told) -> Mapping[str, Log]:
    """All that the history tells of its logs."""
    logs: defaultdict[str, Log] = defaultdict(Log)
    for op, own in told:
        for it in own:
            if it.step == SEND:
                logs[it.key].sends.setdefault(it.value, []).append(it)
            elif op.completion is OK and _known(it) <= _known(logs[it.key].polls.get(it.value, it)):
                logs[it.key].polls[it.value] = it
    for op, own in told:
        sure = _happened(op, own, logs)
        for it in own:
            if sure or it.step == POLL:
                logs[it.key].learn(it)
    for log in logs.values():
        log.put_in_order()
    return logs


def _happened(op: Operation, own: list[Message], logs: Mapping[str, Log]) -> bool:
    """Whether its sends are in the logs: all of them are, if one that nobody else sent was polled."""
    if op.completion is not INFO:
        return op.completion is OK
    sent = ((logs[it.key], it.value) for it in own if it.step == SEND)
    return any(value in log.polls and len(log.sends[value]) == 1 for log, value in sent)


# ── one log


def _inconsistent(log: Log) -> Iterator[Anomaly]:
    for values in log.at.values():
        if len(values) > 1:
            yield _contradiction(LogAnomaly.INCONSISTENT_OFFSETS, list(values.values()))


def _duplicates(log: Log) -> Iterator[Anomaly]:
    for value, offsets in log.places.items():
        if len(offsets) > 1:
            sends = [it for it in log.sends.get(value, ()) if it.op.completion is not FAIL]
            if len(offsets) > max(1, len(sends)):
                yield _contradiction(LogAnomaly.DUPLICATE, [log.at[offset][value] for offset in offsets])


def _contradiction(kind: LogAnomaly, said: list[Message]) -> Anomaly:
    """Whoever said it second is charged."""
    first, second, *_ = sorted(said, key=_known)
    return _charge(kind, say("checkers.although", said=_said(second), why=_said(first)), second, first.op)


def _unfounded(log: Log) -> Iterator[Anomaly]:
    """Messages that were polled, and cannot have been sent by then."""
    for value, polled in log.polls.items():
        sends = [it for it in log.sends.get(value, ()) if it.op.called < _known(polled)]
        if not sends:
            yield _charge(Kind.PHANTOM_READ, say("checkers.log-unsent", said=_said(polled)), polled)
        elif all(it.op.completion is FAIL for it in sends):
            yield _charge(
                Phenomenon.G1A, say("checkers.although", said=_said(polled), why=_said(sends[0])), polled, sends[0].op
            )


def _not_polled(log: Log, final: Operation | None) -> Iterator[Anomaly]:
    """Messages that are lost, or that the final poll should have shown."""
    bounds = [(log.places[value][0], polled) for value, polled in log.polls.items() if value in log.places]
    bound, latest = max(bounds, key=itemgetter(0), default=(-1, None))
    for sent in (it for value, it in log.sure.items() if value not in log.polls):
        said = say("checkers.log-lost", said=_said(sent))
        if latest is not None and log.places.get(sent.value, [bound])[-1] < bound:
            yield _charge(Kind.LOST_WRITE, say("checkers.although", said=said, why=_said(latest)), sent, latest.op)
        elif final is not None and sent.op.completion is OK:
            at_last = say("checkers.log-nothing-more", who=who(final), when=from_node(final))
            yield _charge(LogAnomaly.UNSEEN, phrase("{}: {}", said, at_last), sent, final)


def _final_polls(told: Told) -> dict[str, Operation]:
    """Of each key a poll that was asked when all sends had ended, by a consumer that was assigned it, and that was
    answered with nothing at all, though any message would have done."""
    sends = [op for op, own in told if any(it.step == SEND for it in own)]
    last = max((op.called if op.returned is None else op.returned for op in sends), default=-1)
    assigned: dict[int, list[str]] = {}
    finals: dict[str, Operation] = {}
    for op, own in told:
        if op.f in MOVES:
            assigned[op.process] = _keys(op) if op.f == ASSIGN and op.completion is OK else []
        elif op.f == POLL and op.completion is OK and op.called > last and not own and len(op.value[0]) > 1:
            finals.update((key, op) for key in assigned.get(op.process, ()) if key not in finals)
    return finals


# ── one client after the other


def _precommitted(told: Told) -> Iterator[Anomaly]:
    for _, own in told:
        sent = {(it.key, it.value) for it in own if it.step == SEND}
        polled = next((it for it in own if it.step == POLL and (it.key, it.value) in sent), None) if sent else None
        if polled is not None:
            said = say("checkers.log-uncommitted", said=_said(polled))
            yield _charge(LogAnomaly.PRECOMMITTED_READ, said, polled)


def _out_of_order(told: Told, logs: Mapping[str, Log]) -> Iterator[Anomaly]:
    """Messages of one client that do not follow each other in their log: of each operation, key and kind the first."""
    clients: defaultdict[int, Last] = defaultdict(dict)
    for op, own in told:
        if op.f in MOVES:
            clients[op.process] = _kept(op, clients[op.process])
        elif op.completion is not None:
            found = {(it.kind, it.key): it for it in reversed(list(_steps(op, own, clients[op.process], logs)))}
            yield from found.values()


def _steps(op: Operation, own: list[Message], last: Last, logs: Mapping[str, Log]) -> Iterator[Anomaly]:
    """What is wrong with each message after the one before it, which was perhaps that of an earlier operation. `last`
    goes on to the last of these."""
    within: Last = {}
    moved = rebalanced(op)
    for it in own:
        place = it.step, it.key
        before = within.get(place) or last.get(place)
        within[place] = it
        sent_in_vain = it.step == SEND and op.completion is FAIL
        anyhow = before is None or (it.step == POLL and before.op is op and it.key in moved)
        if before is not None and not sent_in_vain and not anyhow:
            yield from _step(logs[it.key], before, it)
    if op.completion is OK:
        last.update(within)


def _step(log: Log, one: Message, two: Message) -> Iterator[Anomaly]:
    first, second = log.place(one), log.place(two)
    if first is None or second is None:
        return
    way, skipped = (two.step, one.op is two.op), log.ranks[second] - log.ranks[first] - 1
    if second <= first:
        yield _charge(NONMONOTONIC[way], _after(one, first, two, second), two, one.op)
    elif skipped and way in SKIPS:
        left_out, *_ = log.at[log.offsets[log.ranks[first] + 1]].values()
        more = say("checkers.and-more", count=skipped - 1) if skipped > 1 else ""
        said = say(
            "checkers.log-skipped",
            after=_after(one, first, two, second),
            value=plainly(left_out.value),
            offset=left_out.offset,
        )
        yield _charge(SKIPS[way], phrase("{}{}", said, more), two, one.op, left_out.op)


def _after(one: Message, first: int, two: Message, second: int) -> str:
    when = say("checkers.log-same-operation") if one.op is two.op else from_node(one.op)
    return say(
        "checkers.log-next-after",
        said=_said(two._replace(offset=second)),
        value=plainly(one.value),
        first=first,
        when=when,
    )


def _kept(op: Operation, last: Last) -> Last:
    """What a client still goes on from after it crashed, or was given other logs."""
    if op.f == CRASH:
        return {}
    if op.completion in (None, FAIL):
        return last
    keys, anew = set(_keys(op)), SEEK in (op.value or ())
    return {(step, key): it for (step, key), it in last.items() if key in keys and not (anew and step == POLL)}


def _keys(op: Operation) -> list[str]:
    """The logs that a consumer is to have."""
    return [key_of(key) for key in op.value or () if key != SEEK]


# ── a charge


def _proof(first: Sequence[Anomaly], recorded: Recorded) -> Iterator[str]:
    """The operations of an anomaly, if there is one, with their lines."""
    for anomaly in first:
        yield say("checkers.log-first")
        for op in (it for it in recorded.operations if it.id in anomaly.operations):
            place = say("check.line", line=recorded.lines[op.id - 1]) if recorded.lines else ""
            yield f"  {place}{shorten(describe(op), LINE_MAX)}"


def _known(message: Message) -> int:
    return message.op.returned or 0


def _charge(kind: Kind | Phenomenon | LogAnomaly, said: str, charged: Message, *proof: Operation) -> Anomaly:
    """It is impossible when the last of them has ended."""
    ends = [op.ended for op in (charged.op, *proof) if op.ended is not None]
    return replace(charge(kind, said, charged.op, *proof, at=max(ends)), key=charged.key)


def _said(message: Message) -> str:
    """Who sent or polled what, and when: "process 1 polled 5 (key k2, offset 3) at 2.1 s"."""
    op = message.op
    where = say("checkers.log-key", key=named(message.key)) + (
        "" if message.offset is None else say("checkers.log-offset", offset=message.offset)
    )
    if message.step == SEND:
        return say("checkers.log-who-sent", who=who(op), value=plainly(message.value), where=where, history=history(op))
    return say("checkers.log-who-polled", who=who(op), value=plainly(message.value), where=where, when=from_node(op))


# ── as `capgame check` offers it

STEPS = Takes(later("models.log-steps"), are_steps)
LOGS = ObjectType(
    "kafka",
    {
        **dict.fromkeys((SEND, POLL, TXN), STEPS),
        **dict.fromkeys(("assign", "subscribe"), Takes(later("models.keys"), is_tuple)),
        **dict.fromkeys(("crash", "debug-topic-partitions"), ANYTHING),
    },
)
MODEL = Model(
    id="kafka",
    title=later("models.kafka"),
    definition=later("models.kafka-definition"),
    paper="Kingsbury, Jepsen's kafka checker",
    complexity="O(n log n)",
    judge=check,
    things=(LOGS,),
    explains=True,
    begins=Begins.EMPTY,
)
