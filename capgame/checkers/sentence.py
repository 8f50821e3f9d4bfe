"""The sentences of the judges of registers: short, dry, exact; who did what, when, where, and what forbids it.

Rules:
1. The subject comes first, and is a session ("eu12"), its write or a key: never the player.
2. One kind, one pattern, in live play and of a recorded history: who answered what, although what proves it wrong.
3. The words are the same as for sums, sets, seats and locks.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from capgame.checkers.verdict import Said
from capgame.errors import shorten
from capgame.history.operation import Completion, Operation
from capgame.values.sequential import CAS, READ
from capgame.values.units import exact_seconds, told_apart
from capgame.words import listed

__all__ = ("Context", "listed", "no_context")  # what others look for here, beside the sentences


def stale(read: Operation, write: Operation, context: Context) -> Said:
    return explained(f"{_read(read)}, although {_version(write)} had been acknowledged {by_node(write)}", read, context)


def inverted(read: Operation, seen: Operation, context: Context) -> Said:
    newer = f"{who(seen)} had read the newer {_version(seen)} {from_node(seen)}"
    return explained(f"{_read(read)}, although {newer}", read, context)


def inverted_by_two(read: Operation, write: Operation, seen: Operation, context: Context) -> Said:
    """A write had been acknowledged before the read was asked, and another read shows it to be the newer one."""
    newer = f"{who(seen)}, who read {_version(seen)} {from_node(seen)}, shows it to be newer"
    said = f"{_version(write)} had been acknowledged {by_node(write)} and {newer}"
    return explained(f"{_read(read)}, although {said}", read, context)


def unwritten(read: Operation, context: Context) -> Said:
    return explained(f"{_read(read)}, although nobody had written {_version(read)} to {named(read.key)}", read, context)


def refused(read: Operation, write: Operation, context: Context) -> Said:
    assert read.returned is not None
    assert write.returned is not None
    tense = "had been" if write.returned < read.returned else "was then"
    return explained(f"{_read(read)}, although its write {tense} refused {by_node(write)}", read, context)


def lost_own(read: Operation, write: Operation, context: Context) -> Said:
    return explained(f"{_read(read)}, although its own write {_version(write)} {_acknowledged(write)}", read, context)


def went_back(read: Operation, seen: Operation, context: Context) -> Said:
    newer = f"it had read the newer {_version(seen)} {from_node(seen)}"
    return explained(f"{_read(read)}, although {newer}", read, context)


def leaked(read: Operation, effect: Operation, cause: Operation, context: Context) -> Said:
    """A session had seen an effect of the newer write: a value that was written by one who knew of it."""
    seen = f"it had read {holding(effect, effect.value)} {from_node(effect)}"
    said = f"{seen}, whose writer knew {holding(cause, cause.value)}"
    return explained(f"{_read(read)}, although {said}", read, context)


def foreseen(read: Operation, write: Operation, context: Context) -> Said:
    said = f"{_version(write)} was written only at {instant(write, write.at)}, by one who knew of this answer"
    return explained(f"{_read(read)}, although {said}", read, context)


def outvoted(read: Operation, rivals: Sequence[Operation], context: Context) -> Said:
    shown = listed([f"{who(it)}'s {holding(it, it.value)} {from_node(it)}" for it in rivals])
    show = "show" if len(rivals) > 1 else "shows"
    return explained(f"{_read(read)}, although it had lost against another write, as {shown} {show}", read, context)


def unordered(op: Operation, context: Context) -> Said:
    said = "although no one order of all sessions' operations explains it"
    return explained(f"{did(op)} {from_node(op)}, {said}", op, context)


def lost(write: Operation, finals: Mapping[str, Any], context: Context) -> Said:
    said = f"{_write(write)}, acknowledged {by_node(write)}, was gone at the end: {_finals(write, finals)}"
    return explained(said, write, context)


def diverged(write: Operation, promoted: tuple[int, str], finals: Mapping[str, Any], context: Context) -> Said:
    at, node = promoted
    said = f"acknowledged {by_node(write)} although {node} had been promoted at {instant(write, at)}"
    return explained(f"{_write(write)}, {said}, was gone at the end: {_finals(write, finals)}", write, context)


def disagreed(key: str, finals: Mapping[str, Any]) -> str:
    return replicas_disagree(key, finals, lambda value: f"v{value}")


def _read(op: Operation) -> str:
    return f"{who(op)} read {holding(op, op.value)} {from_node(op)}"


def _write(op: Operation) -> str:
    return f"{who(op)}'s {op.f} {holding(op, op.value[1] if op.f == CAS else op.value)}"


def _version(op: Operation) -> str:
    return version(op.value, op)


def _acknowledged(write: Operation) -> str:
    """What a session knew of a write that its own answer should have shown."""
    if write.completion is Completion.OK:
        return f"had been acknowledged {by_node(write)}"
    return f"of {instant(write, write.at)} had been seen by it"


def _finals(write: Operation, finals: Mapping[str, Any]) -> str:
    return shown(finals, lambda value: version(value, write))


# ── What the judges' sentences are made of: who, what, when and where, each said in one way for every model.
#
# Rules:
# 1. A session is named by its group and number ("eu12"), or as "process 12" where the source knows of no groups.
# 2. Times are seconds of the shift, with as many decimals as tell those of one sentence apart: they are written
#    exactly, and `explained` cuts them. Where the source told none, they are places in the order of events.
# 3. Registers of ours hold versions ("v57"; v0 is the initial value); what others wrote is said as they wrote it.
# 4. Nothing is longer than a reader can use: keys, texts and elements are cut in the middle.
# 5. What the history does not know (that a node had been cut off) comes from the caller's `Context` as a last clause.

VALUE_MAX = 40  # characters
LIKE_A_NUMBER = re.compile(r"-?[0-9]{1,40}|nil|true|false")  # texts that would be taken for something else
NOUNS = {
    "add": ("add", "to"),
    "remove": ("removal", "from"),
    "deposit": ("deposit", "to"),
    "withdraw": ("withdrawal", "from"),
    "reserve": ("reservation", "for"),
    "cancel": ("cancellation", "for"),
}

Context = Callable[[str, int], str]  # (node, instant) to "n3 had been cut off since 12.0 s", or to nothing


def no_context(_node: str, _at: int) -> str:
    """The context of a history that comes without a world."""
    return ""


# ── who, when and where


def who(op: Operation) -> str:
    """The session."""
    return f"{op.group}{op.process}" if op.group else f"process {op.process}"


def instant(op: Operation, at: int) -> str:
    """A moment of the operation's history: "14.200000 s", or "event 17" where its source told no times."""
    return exact_seconds(at) if op.timed else f"event {at}"


def ended(op: Operation) -> str:
    """When its client learned of it."""
    assert op.ended is not None
    return f"at {instant(op, op.ended)}"


def from_node(op: Operation) -> str:
    """When it was answered, and who answered it: "at 14.2 s from n3"."""
    return ended(op) + (f" from {op.node}" if op.node else "")


def by_node(op: Operation) -> str:
    """When it was acknowledged, and by whom: "at 14.2 s by n3"."""
    return ended(op) + (f" by {op.node}" if op.node else "")


def explained(said: str, answered: Operation, context: Context) -> Said:
    """The finished sentence, with what the world knows about the node that answered as its last clause."""
    clause = context(answered.node, answered.ended) if answered.node and answered.ended is not None else ""
    return Said(told_apart(f"{said}; {clause}"), told_apart(clause, said)) if clause else Said(told_apart(said))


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


def named(key: str, otherwise: str = "the register") -> str:
    """A key in a sentence; a history without keys has one object."""
    return shorten(str(key), VALUE_MAX) or otherwise


def spelt(value: Any, most: int = 8) -> str:
    """A value as a reader wants it: "41", "3, 5 and 8", "nothing", a map as "a1=5 and a2=15"; of many elements the
    first few and their number."""
    if value is None:
        return "nil"
    if not isinstance(value, tuple):
        return shorten(str(value), VALUE_MAX)
    if len(value) > most:
        shown = ", ".join(_element(element) for element in value[: most - 2])
        return f"{shown} and {len(value) - most + 2} more"
    return listed([_element(element) for element in value]) if value else "nothing"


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
    return ", ".join(f"{listed(names)} had {spell(value) or 'nothing'}" for value, names in holders)


def replicas_disagree(key: str, finals: Mapping[str, Any], spell: Callable[[Any], str] = spelt) -> str:
    """Replicas had different values at the end."""
    return f"{named(key, 'the object')} had more than one value at the end: {shown(finals, spell)}"


# ── updates


def did(op: Operation) -> str:
    """What a session did: "eu3 read k1=v5", "eu3 changed k1 from v5 to v6", "eu3 was told that k1 is not v5"."""
    if op.f == READ:
        return f"{who(op)} read {holding(op, op.value)}"
    if op.f != CAS:
        return f"{who(op)}'s write {holding(op, op.value)}"
    old, new = (version(value, op) for value in op.value)
    if op.no:
        return f"{who(op)} was told that {named(op.key)} is not {old}"
    return f"{who(op)} changed {named(op.key)} from {old} to {new}"


def act(op: Operation) -> str:
    """An update as a noun: "withdrawal of 70 from a3"."""
    if op.f == "transfer":
        to, amount = op.value
        return f"transfer of {spelt(amount)} from {named(op.key)} to {to}"
    what, preposition = NOUNS[op.f]
    return f"{what} of {spelt(op.value)} {preposition} {named(op.key)}" if op.key else f"{what} of {spelt(op.value)}"


def noun(op: Operation) -> str:
    return NOUNS[op.f][0] if op.f in NOUNS else op.f


def history(op: Operation) -> str:
    """What became of an update: "acknowledged at 14.2 s by n3", "sent 3 times and acknowledged at ..."."""
    sent = f"sent {op.attempts} times" if op.attempts > 1 else ""
    if op.completion is Completion.OK:
        known = f"acknowledged {by_node(op)}"
    elif op.completion is Completion.FAIL:
        known = f"refused {by_node(op)}"
    else:
        known = "never answered"
    return f"{sent} and {known}" if sent else known


def first(operations: Sequence[Operation | None]) -> list[Operation]:
    """Those that are there, in order: for the proof of a charge."""
    return [op for op in operations if op is not None]
