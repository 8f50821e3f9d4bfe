"""The sentences of the judges of registers: short, dry, exact; who did what, when, where, and what forbids it.

Rules:
1. The subject comes first, and is a session ("eu12"), its write or a key: never the player.
2. One kind, one pattern, in live play and of a recorded history: who answered what, although what proves it wrong.
3. The words are the same as for sums, sets, seats and locks.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import partial
from typing import Any, NamedTuple

from capgame import words
from capgame.errors import shorten
from capgame.history.operation import Completion, Operation
from capgame.values.sequential import CAS, READ
from capgame.words import term


class Said(NamedTuple):
    """A sentence and its last clause, as an anomaly has them."""

    sentence: str
    because: str = ""


def stale(read: Operation, write: Operation, context: Context) -> Said:
    return _despite(read, acknowledged(_version(write), write), context)


def inverted(read: Operation, seen: Operation, context: Context) -> Said:
    return _despite(read, had_read(seen), context)


def inverted_by_two(read: Operation, write: Operation, seen: Operation, context: Context) -> Said:
    """A write had been acknowledged before the read was asked, and another read shows it to be the newer one."""
    return _despite(
        read,
        say(
            "judge.shown-newer",
            acknowledged=acknowledged(_version(write), write),
            who=who(seen),
            value=_version(seen),
            when=from_node(seen),
        ),
        context,
    )


def unwritten(read: Operation, context: Context) -> Said:
    return _despite(read, say("judge.unwritten", value=_version(read), key=named(read.key)), context)


def refused(read: Operation, write: Operation, context: Context) -> Said:
    assert read.returned is not None
    assert write.returned is not None
    id_ = "judge.its-write-was-refused" if write.returned < read.returned else "judge.its-write-then-refused"
    return _despite(read, say(id_, when=by_node(write)), context)


def lost_own(read: Operation, write: Operation, context: Context) -> Said:
    if write.completion is Completion.OK:
        return _despite(read, say("judge.own-acknowledged", value=_version(write), when=by_node(write)), context)
    return _despite(read, say("judge.own-seen", value=_version(write), at=instant(write, write.at)), context)


def went_back(read: Operation, seen: Operation, context: Context) -> Said:
    return _despite(read, say("judge.it-had-read", value=_version(seen), when=from_node(seen)), context)


def leaked(read: Operation, effect: Operation, cause: Operation, context: Context) -> Said:
    """A session had seen an effect of the newer write: a value that was written by one who knew of it."""
    return _despite(
        read,
        say(
            "judge.leaked",
            effect=holding(effect, effect.value),
            when=from_node(effect),
            cause=holding(cause, cause.value),
        ),
        context,
    )


def foreseen(read: Operation, write: Operation, context: Context) -> Said:
    return _despite(read, say("judge.foreseen", value=_version(write), at=instant(write, write.at)), context)


def outvoted(read: Operation, rivals: Sequence[Operation], context: Context) -> Said:
    reads = listed(
        [say("judge.read-of", who=who(it), value=holding(it, it.value), when=from_node(it)) for it in rivals]
    )
    return _despite(read, say("judge.outvoted", count=len(rivals), reads=reads), context)


def unordered(op: Operation, context: Context) -> Said:
    return explained(although(did_when(op), say("judge.unordered")), op, context)


def lost(write: Operation, finals: Mapping[str, Any], context: Context) -> Said:
    return explained(
        say("judge.write-gone", write=_write(write), when=by_node(write), copies=_finals(write, finals)), write, context
    )


def diverged(write: Operation, promoted: tuple[int, str], finals: Mapping[str, Any], context: Context) -> Said:
    at, node = promoted
    said = say(
        "judge.write-diverged",
        write=_write(write),
        when=by_node(write),
        node=node,
        at=instant(write, at),
        copies=_finals(write, finals),
    )
    return explained(said, write, context)


def disagreed(key: str, finals: Mapping[str, Any]) -> str:
    return replicas_disagree(key, finals, lambda value: f"v{value}")


def _read(op: Operation) -> str:
    return say("judge.read", who=who(op), value=holding(op, op.value), when=from_node(op))


def _despite(read: Operation, proof: str, context: Context) -> Said:
    return explained(although(_read(read), proof), read, context)


def _write(op: Operation) -> str:
    return say(
        "judge.update", who=who(op), operation=term(op.f), value=holding(op, op.value[1] if op.f == CAS else op.value)
    )


def _version(op: Operation) -> str:
    return version(op.value, op)


def _finals(write: Operation, finals: Mapping[str, Any]) -> str:
    return shown(finals, lambda value: version(value, write))


# ── What the judges' sentences are made of: who, what, when and where, each said in one way for every model.
#
# Rules:
# 1. A session is named by its group and number ("eu12"), or as "process 12" where the source knows of no groups.
# 2. Times are seconds of the shift, with as many decimals as tell those of one sentence apart. Where the source
#    told none, they are places in the order of events.
# 3. Registers of ours hold versions ("v57"; v0 is the initial value); what others wrote is said as they wrote it.
# 4. Nothing is longer than a reader can use: keys, texts and elements are cut in the middle.
# 5. What the history does not know (that a node had been cut off) comes from the caller's `Context` as a last clause.

VALUE_MAX = 40  # characters
LIKE_A_NUMBER = re.compile(r"-?[0-9]{1,40}|nil|true|false")  # texts that would be taken for something else
NOUNS = ("add", "remove", "deposit", "withdraw", "reserve", "cancel")

Context = Callable[[str, int], str]  # (node, instant) to "n3 had been cut off since 12.0 s", or to nothing


def no_context(_node: str, _at: int) -> str:
    """The context of a history that comes without a world."""
    return ""


# ── who, when and where


def who(op: Operation) -> str:
    """The session."""
    return f"{op.group}{op.process}" if op.group else say("judge.process", number=op.process)


def instant(op: Operation, at: int) -> str:
    """A moment of the operation's history: "14.2 s", or "event 17" where its source told no times."""
    return seconds(at) if op.timed else say("judge.event", number=at)


def ended(op: Operation) -> str:
    """When its client learned of it."""
    assert op.ended is not None
    return say("judge.at", instant=instant(op, op.ended))


def from_node(op: Operation) -> str:
    """When it was answered, and who answered it: "from n3 at 14.2 s"."""
    return _when_and_where(op, "judge.from", "judge.from-undated")


def by_node(op: Operation) -> str:
    """When it was acknowledged, and by whom: "by n3 at 14.2 s"."""
    return _when_and_where(op, "judge.by", "judge.by-undated")


def _when_and_where(op: Operation, id_: str, undated_id: str) -> str:
    """One clause, and not one for each part: every wrong answer of a run has two."""
    if not op.node or not op.timed or op.ended is None:
        return words.say(id_, when=ended(op), node=op.node) if op.node else ended(op)
    node, parts = op.node, (seconds(op.ended),)

    def tell(parts: Sequence[object]) -> str:
        return words.say(id_, when=words.say("judge.at", instant=parts[0]), node=node)

    return _either(_clause(tell(parts), parts, tell), partial(words.say, undated_id, node=node))


def although(answer: str, proof: str) -> str:
    return say("judge.although", answer=answer, proof=proof)


def acknowledged(value: str, write: Operation) -> str:
    return say("judge.was-acknowledged", value=value, when=by_node(write))


def had_read(read: Operation) -> str:
    return say("judge.had-read", who=who(read), value=_version(read), when=from_node(read))


def then_refused(op: Operation, what: str) -> str:
    return say("judge.then-refused", who=who(op), what=what, when=by_node(op))


def explained(said: str, answered: Operation, context: Context) -> Said:
    """The finished sentence, with what the world knows about the node that answered as its last clause."""
    clause = context(answered.node, answered.ended) if answered.node and answered.ended is not None else ""
    return (
        Said(told_apart(phrase("{}; {}", said, clause)), str(told_apart(clause, said)))
        if clause
        else Said(told_apart(said))
    )


# ── what


def version(value: Any, op: Operation) -> str:
    """What a register holds: "v57", "nil", or as its source has it."""
    return f"v{value}" if op.group and type(value) is int else plainly(value)


def plainly(value: Any) -> str:
    """A value that nobody takes for another one: the text "42" is not the number 42."""
    return f'"{value}"' if type(value) is str and LIKE_A_NUMBER.fullmatch(value) else spelt(value)


def holding(op: Operation, value: Any) -> str:
    """A register and its value, "k3=v57"; a history without keys has one register, and says only the value."""
    return f"{shorten(op.key, VALUE_MAX)}={version(value, op)}" if op.key else version(value, op)


def named(key: str, otherwise: str = "") -> str:
    """A key in a sentence; a history without keys has one object, the register unless another is said."""
    return shorten(str(key), VALUE_MAX) or otherwise or say("judge.the-register")


def spelt(value: Any, most: int = 8) -> str:
    """A value as a reader wants it: "41", "3, 5 and 8", "nothing", a map as "a1=5 and a2=15"; of many elements the
    first few and their number."""
    if value is None:
        return "nil"
    if not isinstance(value, tuple):
        return shorten(str(value), VALUE_MAX)
    if len(value) > most:
        shown = listed([_element(element) for element in value[: most - 2]], "")
        return say("judge.and-more", elements=shown, count=len(value) - most + 2)
    return listed([_element(element) for element in value]) if value else say("judge.nothing")


def _element(value: Any) -> str:
    return "=".join(map(spelt, value)) if isinstance(value, tuple) and len(value) == 2 else spelt(value)


def shown(finals: Mapping[str, Any], spell: Callable[[Any], str] = spelt) -> str:
    """Who had which value, replicas of one value together: "n1 and n2 had 41, n3 had 40"."""
    holders: list[tuple[Any, list[str]]] = []
    for node, value in finals.items():
        names = next((names for held, names in holders if held == value), None)
        if names is None:
            holders.append((value, [node]))
        else:
            names.append(node)
    return say("words.pause").join(
        say("judge.had", nodes=listed(sorted(names)), value=spell(value) or say("judge.nothing"))
        for value, names in holders
    )


def replicas_disagree(key: str, finals: Mapping[str, Any], spell: Callable[[Any], str] = spelt) -> str:
    """Replicas had different values at the end."""
    return say("judge.disagree", key=named(key, say("judge.the-object")), copies=shown(finals, spell))


# ── updates


def did(op: Operation) -> str:
    """What a session did: "eu3 read k1=v5", "eu3 changed k1 from v5 to v6", "eu3 was told that k1 is not v5"."""
    if op.f == READ:
        return say("judge.did-read", who=who(op), value=holding(op, op.value))
    if op.f != CAS:
        return say("judge.write-of", who=who(op), value=holding(op, op.value))
    old, new = (version(value, op) for value in op.value)
    if op.no:
        return say("judge.was-told-not", who=who(op), key=named(op.key), old=old)
    return say("judge.changed", who=who(op), key=named(op.key), old=old, new=new)


def did_when(op: Operation) -> str:
    """The same with when it was answered, and by whom."""
    return say("judge.did-when", did=did(op), when=from_node(op))


def act(op: Operation) -> str:
    """An update as a noun: "withdrawal of 70 from a3"."""
    if op.f == "transfer":
        to, amount = op.value
        return say("judge.transfer", amount=spelt(amount), key=named(op.key), to=to)
    if op.key:
        return say(f"judge.act.{op.f}", value=spelt(op.value), key=named(op.key))
    return say("judge.act-without-key", noun=noun(op), value=spelt(op.value))


def update(op: Operation) -> str:
    """Whose it was, what, and what became of it: the subject of what is said at the end."""
    return say("judge.update-and-fate", who=who(op), act=act(op), fate=history(op))


def noun(op: Operation) -> str:
    return say(f"judge.noun.{op.f}") if op.f in NOUNS else op.f


def history(op: Operation) -> str:
    """What became of an update: "acknowledged at 14.2 s by n3", "sent 3 times and acknowledged at ..."."""
    if op.completion is Completion.OK:
        known = say("judge.acknowledged", when=by_node(op))
    elif op.completion is Completion.FAIL:
        known = say("judge.refused", when=by_node(op))
    else:
        known = say("judge.unanswered")
    return say("judge.sent-again", count=op.attempts, fate=known) if op.attempts > 1 else known


def first(operations: Sequence[Operation | None]) -> list[Operation]:
    """Those that are there, in order: for the proof of a charge."""
    return [op for op in operations if op is not None]


# ── Instants in a sentence. How each is written depends on the others, which are known only when the sentence is whole.
#
# So a text that names one keeps what it was made of: a small tree, which `told_apart` and `undated` say again. The
# judges build it with `seconds`, `say`, `phrase`, `listed` and `or_undated` from here. To all else (`+`, `join`, a
# format, a pickle) it is its text, with instants in tenths.

DECIMALS = 6  # of a second: instants are microseconds
TENTH = 100_000


class _Timed(str):
    __slots__ = ()

    def __reduce__(self) -> tuple[type[str], tuple[str]]:
        return str, (str(self),)


class _Instant(_Timed):
    """A leaf: "14.2 s"."""

    __slots__ = ("at",)
    at: int


class _Clause(_Timed):
    """Its text is `tell(parts)`, and one of those is timed."""

    __slots__ = ("parts", "tell")
    parts: Collection[object]
    tell: Callable[[Any], str]


class _Either(_Timed):
    """Its text is `dated`; where its time stands beside it, it reads `undated()`."""

    __slots__ = ("dated", "undated")
    dated: str
    undated: Callable[[], str]


def seconds(at: int) -> str:
    """An instant of the shift: "14.2 s"."""
    instant = _Instant(f"{at // (10 * TENTH)}.{at // TENTH % 10} s")
    instant.at = at
    return instant


def say(id_: str, /, **named: Any) -> str:
    return _clause(words.say(id_, **named), named.values(), partial(_say_with, id_, named))


def _say_with(id_: str, names: Iterable[str], parts: Iterable[object]) -> str:
    return words.say(id_, **dict(zip(names, parts, strict=True)))


def phrase(marks: str, *clauses: object) -> str:
    return _clause(words.phrase(marks, *clauses), clauses, lambda parts: words.phrase(marks, *parts))


def listed(names: Sequence[str], last: str = "and") -> str:
    return _clause(words.listed(names, last), tuple(names), partial(words.listed, last=last))


def _clause(text: str, parts: Collection[object], tell: Callable[[Any], str]) -> str:
    for part in parts:
        if isinstance(part, _Timed):
            clause = _Clause(text)
            clause.parts, clause.tell = parts, tell
            return clause
    return text


def or_undated(said: str, without: Callable[[], str]) -> str:
    """A clause that reads otherwise where its time stands beside it."""
    return _either(said, without) if isinstance(said, _Timed) else said


def _either(dated: str, undated: Callable[[], str]) -> str:
    either = _Either(dated)
    either.dated, either.undated = dated, undated
    return either


def undated(said: Any) -> Any:
    """Without the instants at which things were answered, and the others in tenths."""
    if isinstance(said, _Clause):
        return said.tell([undated(part) for part in said.parts])
    return said.undated() if isinstance(said, _Either) else said


def told_apart(said: str, beside: str = "") -> str:
    """The finished sentence: one decimal to each instant, and more where two would read alike: `at 1.93 s`, after
    `at 1.92 s`. `beside` is the rest of the sentence, where this is a part of one."""
    if not isinstance(said, _Timed):
        return said
    instants = _instants((said, beside), set())
    alike = len({at // TENTH for at in instants}) < len(instants)
    # As a plain text, which a longer sentence leaves as it is.
    return _either(str(_respelt(said, instants) if alike else said), partial(undated, said))


def _instants(parts: Iterable[object], found: set[int]) -> set[int]:
    for part in parts:
        if isinstance(part, _Clause):
            _instants(part.parts, found)
        elif isinstance(part, _Either):
            _instants((part.dated,), found)
        elif isinstance(part, _Instant):
            found.add(part.at)
    return found


def _respelt(part: object, instants: set[int]) -> object:
    if isinstance(part, _Clause):
        return part.tell([_respelt(each, instants) for each in part.parts])
    if isinstance(part, _Either):
        return _respelt(part.dated, instants)
    return _fewest(instants, part.at) if isinstance(part, _Instant) else part


def _fewest(instants: set[int], at: int) -> str:
    cuts = (partial(_cut, decimals=decimals) for decimals in range(1, DECIMALS + 1))
    return next(cut(at) for cut in cuts if cut(at) not in map(cut, instants - {at}))


def _cut(at: int, decimals: int) -> str:
    whole, rest = divmod(at, 10**DECIMALS)
    return f"{whole}.{rest // 10 ** (DECIMALS - decimals):0{decimals}d} s"
