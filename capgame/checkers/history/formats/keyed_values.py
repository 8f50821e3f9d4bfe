"""Decides, from a whole file, whether its values contain keys or versions, and extracts them.

1. Values are `[key value]` (for a cas, `[key [old new]]` or `[key old new]`) if every invocation has that form, as in
   Jepsen's `independent` tests. They also are if most have it and some can mean nothing else, such as a read of `[7
   nil]`; the others have then lost their key.
2. A line without a key takes it from its invocation or completion. If neither has one, a read is dropped, and an update
   becomes an indeterminate one on every key.
3. A completion of nil without a key is dropped, since the key may be unwritten or the result missing.
4. Values are `[version value]` if most invocations are `[nil value]`, as in Jepsen's etcd tests, or if plain updates
   are acknowledged with a number in front. A map like `{:value 5, :version 2}` is versioned too. Versions are removed.
"""

from __future__ import annotations

from array import array
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from capgame.checkers.history.edn import to_edn
from capgame.checkers.history.formats.kafka import is_pair
from capgame.checkers.history.operation import NIL_READ_REASON, TXN, Completion, EdnLiteral, Operation
from capgame.checkers.history.skipped import AffectedVerdicts, SkippedKind
from capgame.checkers.history.source import HistorySource
from capgame.errors import Problem
from capgame.i18n import tr, tr_lazy
from capgame.values.sequential import CAS, READ, READ_OPERATIONS, WRITE

REGISTER_OPERATIONS = (READ, WRITE, CAS)
EMPTY_READ_VALUES = (None, (None, None))  # the value part of an invoked keyed read, without and with a version
VERSIONED_MAP_KEYS = frozenset({"value", "version", "revision", "mod-revision", "mod_revision"})
NAME_TYPES = (str, EdnLiteral)
MAX_LISTED_LINES = 5  # line numbers listed in a note
KEYLESS_NOTE = tr_lazy("formats.nameless")
NOT_VERSIONED: Final = object()


@dataclass(slots=True)
class KeylessAnswer:
    """A completion that lacks its invocation's key."""

    op: Operation
    value: Any
    line: int


class ValueShapes:
    """Evidence about the form of a file's values, collected while it is read."""

    def __init__(self) -> None:
        self.pairs = True  # every invocation could be [key value]
        self.named = 0  # invocations that must be: a read of [7 nil], a cas of [7 [1 2]]
        self.versioned = self.bare = 0  # invocations with and without the form [nil value]
        self.keyed_versioned = self.keyed_bare = 0  # the same counts for the value part of keyed invocations
        self.apart: list[KeylessAnswer] = []
        self.blank = False  # the file uses "" as a key
        self.keyless: list[int] = []  # lines of invocations whose key is only in the completion
        self.late: list[Operation] = []  # only their completion could have a key or a version
        self.wrapped = 0  # updates that were acknowledged with something before their value
        self.dated = False  # an invocation had a map with a version, so such maps are plain values

    def ask(self, f: str, key: str | None, value: Any) -> None:
        """Record the value of an invocation."""
        if type(value) is not tuple:
            self.pairs = False
            self.bare += value is not None
            return
        versioned = value != () and value[0] is None and may_be_versioned(f, value)
        self.versioned += versioned
        self.bare += not versioned
        if not may_be_keyed(f, key, value):
            self.pairs = False
            self.dated = self.dated or _has_known_version(value)
        elif value[0] is not None:
            self._ask_keyed(f, value[1])

    def _ask_keyed(self, f: str, value: Any) -> None:
        self.named += f == CAS or (value in EMPTY_READ_VALUES and f in READ_OPERATIONS)
        if type(value) is tuple:
            versioned = may_be_versioned(f, value)
            self.keyed_versioned += versioned
            self.keyed_bare += not versioned
            self.dated = self.dated or _has_known_version(value)
        elif value is not None:
            self.keyed_bare += 1

    def answer(self, op: Operation, value: Any, line: int) -> None:
        """Record the value of an `ok` completion, which replaces the invoked value unless it adds nothing."""
        invoked, f = op.value, op.f
        if value == invoked or (value is None and f not in READ_OPERATIONS):
            return
        keyed = f != TXN and not op.key and may_be_keyed(f, None, value)
        if f == TXN or op.key or not may_be_keyed(f, None, invoked):
            if keyed:
                self.late.append(op)
                self.wrapped += f not in READ_OPERATIONS and value[1] == invoked
            op.value = value
        elif keyed and (invoked[0] is None or value[0] == invoked[0]):
            op.value = value
        else:
            self.apart.append(KeylessAnswer(op, value, line))

    def mean_keys(self, operations: Sequence[Operation]) -> bool:
        """Return whether all or most values are [key value]."""
        if self.pairs:
            return self.named > 0 or not any(answer.op.f in READ_OPERATIONS for answer in self.apart)
        certain = self.named > 0 or (self.wrapped > 0 and not self.mean_versions())
        return certain and 2 * sum(may_be_keyed(op.f, None, op.value) for op in operations) > len(operations)

    def mean_versions(self) -> bool:
        """Return whether completions alone carry versions: numbers that each belong to a single value."""
        if self.named or not self.wrapped:
            return False
        known: dict[Any, Any] = {}
        pairs = [op.value for op in self.late]
        numbered = all(type(version) is int or version is None for version, _ in pairs)
        return numbered and all(known.setdefault(version, value) == value for version, value in pairs)


def may_be_keyed(f: str, key: str | None, value: Any) -> bool:
    """Return whether a value could be [key value]. It cannot if the line has a separate key."""
    if type(value) is not tuple or key is not None or not 2 <= len(value) <= 3 or type(value[0]) is tuple:
        return False
    return len(value) == 2 if f != CAS else len(value) == 3 or is_pair(value[1])


def may_be_versioned(f: str, value: Any) -> bool:
    """Return whether an invoked value could be [nil value]."""
    return f in REGISTER_OPERATIONS and is_pair(value) and value[0] is None and (f != CAS or is_pair(value[1]))


@dataclass(slots=True)
class InterpretedOperations:
    """The operations, each with its key and its plain value."""

    operations: list[Operation]
    lines: array[int]
    keyed: bool  # the values contained keys
    notes: list[str]
    keys_apart: bool = False  # see `RecordedHistory.keys_apart`
    copies: int = 0  # see `RecordedHistory.copies`


def interpret_values(
    operations: list[Operation], lines: array[int], shapes: ValueShapes, keyed: bool | None, source: HistorySource
) -> InterpretedOperations:
    """Extract keys and strip versions. `keyed` overrides the detection of keys, unless it is None. Raises BadInput."""
    result = InterpretedOperations(operations, lines, keyed=False, notes=[])
    has_versions = keyed is not True and shapes.versioned > shapes.bare
    result.keys_apart = any(op.key or op.f == TXN for op in operations)  # keys have their own field
    may_hold_keys = not (has_versions or result.keys_apart)
    if may_hold_keys:
        result.keyed = shapes.mean_keys(operations) if keyed is None else keyed
    if result.keys_apart and not shapes.blank:
        _KeyExtractor(result, shapes, source).fill_missing_keys(shapes.keyless)
    if result.keyed:
        _KeyExtractor(result, shapes, source).extract()
        has_versions = shapes.keyed_versioned > shapes.keyed_bare
    else:
        is_guess = may_hold_keys and keyed is None
        if is_guess and shapes.named and not shapes.pairs:
            _refuse_mixed(result, source)
        _accept_answers(shapes.apart, only_reads=has_versions)
        if is_guess:
            has_versions = shapes.mean_versions()
    if _strip_versions(result.operations, pairs=has_versions, maps=not shapes.dated):
        result.notes.append(tr("formats.versions"))
    return result


def _accept_answers(answers: Iterable[KeylessAnswer], *, only_reads: bool) -> None:
    """Give each operation the value of its completion, which was held back while it seemed to lack a key."""
    for answer in answers:
        if answer.op.f in READ_OPERATIONS or not only_reads:
            answer.op.value = answer.value


def _refuse_mixed(result: InterpretedOperations, source: HistorySource) -> None:
    """Reject a file in which some reads have a key but most operations don't."""
    for op in result.operations:
        if op.f in READ_OPERATIONS and may_be_keyed(op.f, None, op.value):
            expected = tr("formats.like-others")
            advice = tr("formats.values-advice")
            source.refuse_at(result.lines[op.id - 1], 1, Problem("value", to_edn(op.value), expected, advice))


class _KeyExtractor:
    """Moves keys out of values, and handles the operations that lack one."""

    def __init__(self, result: InterpretedOperations, shapes: ValueShapes, source: HistorySource) -> None:
        self._result, self._source = result, source
        self._late = shapes.late
        self._keyless_answers = shapes.apart
        self._key_names: dict[Any, str] = {}
        self._recovered_lines: list[int] = []  # lines whose key came from the other half of their operation
        self._keyless: list[Operation] = []

    def extract(self) -> None:
        lines = self._result.lines
        for op in self._result.operations:
            if may_be_keyed(op.f, None, op.value):
                self._split(op)
            else:
                self._keyless.append(op)
        if not self._key_names and self._keyless:
            op = self._keyless[0]
            problem = Problem("value", to_edn(op.value), "[key value]", tr("formats.plain-advice"))
            self._source.refuse_at(lines[op.id - 1], 1, problem)
        self._recovered_lines += [lines[op.id - 1] for op in self._late]
        for answer in self._keyless_answers:
            self._apply_keyless_answer(answer)
        self._note(self._recovered_lines, tr("formats.key-from-either"))
        if self._keyless:
            self._note([lines[op.id - 1] for op in self._keyless], KEYLESS_NOTE)
            self._copy_to_every_key()

    def fill_missing_keys(self, keyless: Sequence[int]) -> None:
        """With a separate key field, handle operations that have no key although others with the same `f` do."""
        operations, lines = self._result.operations, self._result.lines
        kinds = {op.f for op in operations if op.key}
        self._keyless = [op for op in operations if not op.key and op.f in kinds and op.f != TXN]
        if 2 * len(self._keyless) > len(operations):
            return
        self._note(keyless, tr("formats.key-from-answer"), keyed=False)
        if self._keyless:
            self._key_names = {op.key: op.key for op in operations if op.key}
            self._note([lines[op.id - 1] for op in self._keyless], KEYLESS_NOTE, keyed=False)
            self._copy_to_every_key()

    def _split(self, op: Operation) -> None:
        key, value = op.value if len(op.value) == 2 else (op.value[0], op.value[1:])
        name = self._key_names.get(key)
        if name is None:
            name = self._key_names[key] = key if isinstance(key, str) else to_edn(key)
        op.key, op.value = name, value

    def _apply_keyless_answer(self, answer: KeylessAnswer) -> None:
        """Apply a keyless completion to its invocation's key."""
        op, value = answer.op, answer.value
        if op.f not in READ_OPERATIONS:  # an update's completion only confirms it
            self._recovered_lines += [answer.line] if value == op.value else []
            return
        if may_be_keyed(op.f, None, value) and value[0] in self._key_names:
            expected = tr("formats.about-key", key=op.key, process=op.process, line=self._result.lines[op.id - 1])
            self._source.refuse_at(answer.line, 1, Problem("answer", to_edn(value), expected))
        self._recovered_lines.append(answer.line)
        op.value = value
        if value is None:
            op.completion, op.why = Completion.FAIL, NIL_READ_REASON

    def _copy_to_every_key(self) -> None:
        """Copy each keyless update to every key as indeterminate, and skip the other keyless operations."""
        result, keyless_ids = self._result, {op.id for op in self._keyless}
        kept: list[tuple[Operation, int]] = []
        for op, line in zip(result.operations, result.lines, strict=True):
            if op.id not in keyless_ids:
                kept.append((op, line))
            elif op.f not in READ_OPERATIONS and op.completion is not Completion.FAIL and not op.no:
                kept += [(replace(op, key=key, completion=Completion.INFO), line) for key in self._key_names.values()]
                result.copies += len(self._key_names) - 1
            else:
                answered = op.completion is Completion.OK and op.value is not None
                name = tr("formats.without-key", f=op.f)
                self._source.skips.add(
                    SkippedKind.OPERATION, name, line, AffectedVerdicts.VALID if answered else AffectedVerdicts.NONE
                )
        result.operations[:] = [op for op, _ in kept]
        result.lines = array("q", [line for _, line in kept])
        for op_id, op in enumerate(result.operations, 1):
            op.id = op_id

    def _note(self, lines: Iterable[int], explanation: str, *, keyed: bool = True) -> None:
        known = sorted(set(lines))
        if known:
            named = ", ".join(map(str, known[:MAX_LISTED_LINES]))
            if len(known) > MAX_LISTED_LINES:
                named = tr("check.and-more", names=named, count=len(known) - MAX_LISTED_LINES)
            note = tr("formats.key-missing", lines=named, what=explanation, count=len(known))
            self._result.notes.append(tr("formats.keyed-and", note=note) if keyed else note)


def _strip_versions(operations: Iterable[Operation], *, pairs: bool, maps: bool) -> bool:
    """Remove versions from the values, and return whether there were any. A cas's [old new] is not a version."""
    stripped = False
    for op in operations:
        value = op.value
        if type(value) is not tuple:
            continue
        if pairs and len(value) == 2 and (op.f != CAS or is_pair(value[1])):
            op.value, stripped = value[1], True
        elif maps and (plain := strip_version(value)) is not NOT_VERSIONED:
            op.value, stripped = plain, True
    return stripped


def strip_version(value: Any) -> Any:
    """Return the value from a map that has only a value and its version; otherwise `NOT_VERSIONED`."""
    named = _as_mapping(value)
    return (
        named["value"] if "value" in named and len(named) > 1 and named.keys() <= VERSIONED_MAP_KEYS else NOT_VERSIONED
    )


def _has_known_version(value: Any) -> bool:
    """Return whether the value is such a map with a version that is not nil."""
    named = _as_mapping(value) if strip_version(value) is not NOT_VERSIONED else {}
    return any(version is not None for name, version in named.items() if name != "value")


def _as_mapping(value: Any) -> dict[str, Any]:
    """Return a parsed map as a dict keyed by name, or {} if the value is not a map."""
    if (
        type(value) is not tuple
        or not value
        or not is_pair(value[0])
        or not all(is_pair(item) and type(item[0]) in NAME_TYPES for item in value)
    ):
        return {}
    return {name.keyword if isinstance(name, EdnLiteral) else name: item for name, item in value}


def cas_arguments(value: Any) -> Any:
    """Return a cas's (old, new), also from the named form {:old 1, :new 2}."""
    named = _as_mapping(value)
    return (named["old"], named["new"]) if named.keys() == {"old", "new"} else value
