"""A slice of a history as plain data: who did what when, ready to be drawn as bars on a time axis.

Rules:
1. A lane is one process. A bar goes from call to return; one without a return goes on for ever.
2. `at` and `ended` are microseconds, or places in the order of events where the source told no times. What was before
   what is told by `called` and `returned` alone, for instants tie.
3. What the world and the player did (`Happening`) is named beside it, and proves nothing.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import partial
from typing import Any

from capgame.checkers.bank_referee import is_snapshot
from capgame.checkers.sentence import (
    by_node,
    from_node,
    holding,
    instant,
    named,
    or_undated,
    phrase,
    say,
    spelt,
    told_apart,
    version,
    who,
)
from capgame.checkers.verdict import happened
from capgame.errors import shorten
from capgame.history.operation import TXN, Completion, Operation
from capgame.history.values import POLL, SEND, is_of_logs, is_pair, messages
from capgame.values.sequential import CAS, READS
from capgame.words import joined

# ── An operation in one line: in full for a list ("us0 wrote k3=v57, acknowledged at 0.3 s by n1"), or in a few cells
# for a picture ("w k3=v57").

LABEL_MAX = 24  # cells
ELEMENTS_MAX = 6  # of a view, in a few cells
SHORT = {
    "read": "r", "view": "view", "balance": "bal", "list": "list", "get": "get",
    "write": "w", "append": "app", "put": "put", "add": "add", "remove": "rem", "deposit": "dep", "withdraw": "wd",
    "transfer": "tr", "reserve": "res", "cancel": "can", "acquire": "acq", "release": "rel", "job": "job",
    "post": "post", "set-acl": "acl",
}  # fmt: skip
REGISTERS = ("read", "write")
NAMELESS = {
    "view": "judge.the-set",
    "balance": "judge.the-account",
    "list": "judge.the-event",
    "get": "checkers.the-text",
}
UPDATES = (
    "add", "remove", "deposit", "withdraw", "reserve", "cancel", "post", "set-acl", "enqueue", "dequeue", "drain",
    "generate", "assign", "subscribe", "crash",
)  # fmt: skip
PREPOSITIONS = {"deposit": "into", "remove": "from", "withdraw": "from", "reserve": "for", "cancel": "for"}
TEXTS = ("get", "append", "put")


def describe(op: Operation, versions: bool = True) -> str:
    """Who did what, and what became of it. `versions`: the values that are read are versions of a register."""
    return told_apart(phrase("{}, {}", joined(who(op), _did(op, versions)), fate(op)))


def fate(op: Operation) -> str:
    """How it ended: "acknowledged at 0.3 s by n1", "told differs at 0.4 s from n2", "sent at 0.2 s, never answered"."""
    if op.completion is None or op.ended is None:
        return or_undated(
            say("checkers.sent-unanswered", at=instant(op, op.at)), partial(say, "checkers.never-answered")
        )
    if op.no:
        return say("checkers.told", no=op.no, when=from_node(op))
    if op.completion is Completion.INFO:
        given_up = say("checkers.given-up", at=instant(op, op.at), when=by_node(op))
        return or_undated(
            given_up, partial(say, "checkers.abandoned-by" if op.node else "checkers.abandoned", node=op.node)
        )
    if op.completion is Completion.FAIL:
        return say("checkers.refused", when=by_node(op))
    return (
        say("checkers.answered", when=from_node(op))
        if op.f in READS or op.f == POLL
        else say("checkers.acknowledged", when=by_node(op))
    )


def _did(op: Operation, versions: bool) -> str:
    if is_of_logs(op.value):
        return _of_logs(op, {SEND: say("checkers.log-sent"), POLL: say("checkers.log-polled")})
    if op.f in READS:
        asked = op.f if op.f in NAMELESS else "read"
        return say(
            f"checkers.asked-{asked}", what=_found(op, versions) if op.completion is Completion.OK else _asked(op)
        )
    if op.f == CAS and is_pair(op.value):
        old, new = (version(value, op) for value in op.value)
        return say("checkers.did-cas" if happened(op) else "checkers.tried-cas", key=named(op.key), old=old, new=new)
    if op.f == "write":
        return say("checkers.did-write", value=holding(op, op.value))
    if op.f in TEXTS:
        return say(f"checkers.text-{op.f}", value=_quoted(op.value), key=named(op.key, say("checkers.the-text")))
    if transfer := _transfer(op):
        payer, payee, amount = map(spelt, transfer)
        return say("checkers.did-transfer", amount=amount, key=named(payer), payee=payee)
    if op.f in ("acquire", "release", "job"):
        return say(f"checkers.lock-{op.f}", key=named(op.key, say("judge.the-lock")))
    what = spelt(op.value) if op.value is not None else ""
    did = say(f"checkers.update-{op.f}", what=what) if op.f in UPDATES else f"{op.f} {what}"
    if not op.key:
        return did.strip()
    preposition = PREPOSITIONS.get(op.f, "to")
    return say(f"checkers.key-{preposition}", did=did, key=named(op.key))


def _of_logs(op: Operation, verbs: Mapping[str, str]) -> str:
    """What it sent and polled, by key, each message behind its offset: "sent k1: 0=5, polled k2: 3=7 4=8"."""
    steps: dict[tuple[str, str], list[str]] = {}
    for step, key, offset, value in ((it.step, it.key, it.offset, it.value) for it in messages(op)):
        told = spelt(value) if offset is None else f"{offset}={spelt(value)}"
        steps.setdefault((verbs[step], named(key)), []).append(told)
    more = [f"{verb} {key}: {' '.join(told[:ELEMENTS_MAX])}" for (verb, key), told in steps.items()]
    return ", ".join(more) or joined(verbs[POLL], say("judge.nothing"))


def _found(op: Operation, versions: bool) -> str:
    if op.f == "get":
        return f"{named(op.key, say('checkers.the-text'))}={_quoted(op.value)}"
    if op.f == "read" and not isinstance(op.value, tuple):
        return _holding(op, versions)
    return f"{named(op.key, say('checkers.all')) if isinstance(op.value, tuple) else _asked(op)}: {spelt(op.value)}"


def _asked(op: Operation) -> str:
    return named(op.key, say(NAMELESS.get(op.f, "judge.the-register")))


def label(op: Operation, versions: bool = True) -> str:
    """The same in a few cells, without who and when."""
    return shorten(_label(op, versions), LABEL_MAX)


def short_label(op: Operation, versions: bool = True) -> str:
    """The same without its key: for a picture that is all of one key."""
    return label(op if op.f == "transfer" else replace(op, key=""), versions)


def _in_full(value: Any) -> str:
    """What a step of a transaction wrote or found, as EDN has it."""
    return f"[{' '.join(map(spelt, value))}]" if isinstance(value, tuple) else spelt(value)


def _label(op: Operation, versions: bool) -> str:
    answered = op.completion is Completion.OK
    if op.f == CAS and is_pair(op.value):
        old, new = (version(value, op) for value in op.value)
        return f"cas {_at_key(op)}{old}→{new}"
    if transfer := _transfer(op):
        payer, payee, amount = map(spelt, transfer)
        return f"tr {payer}→{payee} {amount}"
    if is_of_logs(op.value):
        return _of_logs(op, {SEND: SEND, POLL: POLL})
    if op.f == TXN and isinstance(op.value, tuple):
        return " ".join(f"{str(f).removeprefix(':')[:1]} {spelt(key)}={_in_full(value)}" for f, key, value in op.value)
    short = SHORT.get(op.f, op.f)
    if op.f in READS and not answered:
        return f"{short} {op.key}".strip()
    if op.f in REGISTERS and not isinstance(op.value, tuple):
        return f"{short} {_holding(op, versions)}"
    if op.f in ("acquire", "release", "job"):
        return f"{short} {op.key}".strip()
    return f"{short} {_at_key(op)}{_short(op.value)}".strip()


def _at_key(op: Operation) -> str:
    return f"{op.key}=" if op.key and op.f in READS else f"{op.key} " if op.key else ""


def _short(value: Any) -> str:
    if value is None:
        return ""
    if not isinstance(value, tuple):
        return f'"{value}"' if isinstance(value, str) else str(value)
    more = ",…" if len(value) > ELEMENTS_MAX else ""
    return "{" + ",".join(spelt((element,)) for element in value[:ELEMENTS_MAX]) + more + "}"


def _holding(op: Operation, versions: bool) -> str:
    if versions:
        return holding(op, op.value)
    return f"{named(op.key)}={spelt(op.value)}" if op.key else spelt(op.value)


def _quoted(text: Any) -> str:
    return f'"{spelt(text)}"'


def _transfer(op: Operation) -> tuple[Any, Any, Any] | None:
    """Who pays whom how much: with us its key pays, with Jepsen a map says it all, {:from 0 :to 1 :amount 5}."""
    if op.f != "transfer" or not isinstance(op.value, tuple):
        return None
    if is_snapshot(op.value):
        told = {str(name).removeprefix(":"): it for name, it in op.value}
        return (told["from"], told["to"], told["amount"]) if told.keys() >= {"from", "to", "amount"} else None
    if not is_pair(op.value):
        return None
    to, amount = op.value
    return op.key, to, amount


# ── slice


class Fate(StrEnum):
    """How an operation ended, as a picture marks it."""

    OK = "ok"
    LATE = "late"  # where a deadline is known: other histories have none
    REFUSED = "refused"
    UNKNOWN = "unknown"
    WRONG = "wrong"  # the one that cannot be


@dataclass(frozen=True, slots=True)
class Bar:
    operation: int
    text: str  # "w k3=v57"
    short: str  # "w v57"
    node: str  # who answered, "" if nobody is known
    fate: Fate
    at: int
    ended: int | None
    called: int  # its places in the order of events
    returned: int | None


@dataclass(frozen=True, slots=True)
class Lane:
    """One process and its operations, in order."""

    name: str  # "eu3", "process 3"
    bars: tuple[Bar, ...]


@dataclass(frozen=True, slots=True)
class Happening:
    """A fault, or a move: what it was, and from when to when, where it has an end."""

    text: str  # "cut n3 | n1 n2"
    at: int
    until: int | None = None
    kind: str = "fault"  # "fault" or "move"


@dataclass(frozen=True, slots=True)
class Slice:
    """A part of a history."""

    lanes: tuple[Lane, ...]
    happenings: tuple[Happening, ...] = ()
    timed: bool = True

    @property
    def bars(self) -> list[Bar]:
        return sorted((bar for lane in self.lanes for bar in lane.bars), key=lambda bar: bar.called)


def slice_of(
    operations: Sequence[Operation],
    named: Sequence[int],
    happenings: Iterable[Happening] = (),
    *,
    timed: bool = True,
    versions: bool = True,
) -> Slice:
    """The slice of these operations; lanes in the order of their first calls, happenings as far as they touch it.

    `named` are the operations of an anomaly, the charged one first. `versions`: values are versions of registers.
    """
    lanes: dict[int, list[Operation]] = {}
    for op in sorted(operations, key=lambda op: op.called):
        lanes.setdefault(op.process, []).append(op)
    drawn = tuple(
        Lane(who(ops[0]), tuple(_bar(op, op.id in named[:1], versions) for op in ops)) for ops in lanes.values()
    )
    begin = min((op.at for op in operations), default=0)
    end = max((op.at if op.ended is None else op.ended for op in operations), default=0)
    touching = tuple(it for it in happenings if it.at <= end and (it.at if it.until is None else it.until) >= begin)
    return Slice(drawn, touching, timed)


def _bar(op: Operation, wrong: bool, versions: bool) -> Bar:
    ended, called, returned = _end(op)
    fate = Fate.WRONG if wrong else _fate(op)
    words = label(op, versions), short_label(op, versions)
    return Bar(op.id, *words, op.node or "", fate, op.at, ended, called, returned)


def _fate(op: Operation) -> Fate:
    if op.completion is Completion.OK and not op.no:
        return Fate.LATE if op.deadline_us and not op.in_time else Fate.OK
    if op.completion is Completion.FAIL and op.asked and not op.why:
        return Fate.UNKNOWN  # a read whose client gave up: it failed, and yet nobody said no
    return Fate.REFUSED if op.completion is Completion.FAIL or op.no else Fate.UNKNOWN


def _end(op: Operation) -> tuple[int | None, int, int | None]:
    """Where the bar ends, and its places. What nobody knows the end of may take effect at any time after its call."""
    if op.completion is None or op.completion is Completion.INFO:
        return None, op.called, None
    return op.ended, op.called, op.returned
