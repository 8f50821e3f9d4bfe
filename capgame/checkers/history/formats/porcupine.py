"""Porcupine's operations as Go writes them with `json.Marshal`, with an input and an output of the author's own.

    {"ClientId":0,"Input":{"Op":1,"Key":"x","Value":"100"},"Call":0,"Output":{"Value":""},"Return":100}

Rules:
1. Fields are recognized by their usual names (the tables below). Only the author can say what a numeric `Op` means.
2. Go writes every field of a struct, set or not. So `Ok: false` counts only for a cas, and for kinds of operation that
   have `Ok: true` somewhere in the file. An update of such a kind without `Ok` has it false (`omitempty`).
3. `Err` is read as in the labs of MIT 6.5840. After any other error the outcome is unknown.
4. A key starts as Go's zero value, "" or 0; or as nil, if outputs say whether it `Exists`.
5. Every other field is reported as skipped. It makes the verdict unknown, unless its name marks it as bookkeeping.
6. A read without a result may have failed or found no key. `checkers/specs/nil_reads.py` tries both.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from heapq import heappop, heappush
from itertools import chain
from typing import Any, NoReturn

from capgame.checkers.history.details import VersionedRequest, VersionOutcome
from capgame.checkers.history.entry import (
    EVENT_TYPES,
    FINAL_READ,
    INVOKE,
    KNOSSOS_DIALECT,
    NS_PER_US,
    STRING_DIALECT,
    HistoryDialect,
    HistoryEntry,
)
from capgame.checkers.history.formats import jepsen_edn
from capgame.checkers.history.formats.go_json import (
    EventSlot,
    GoOperation,
    assign_slots,
    is_go_zero_value,
    read_go_operations,
)
from capgame.checkers.history.formats.json_lines import freeze_value
from capgame.checkers.history.formats.operation_codes import guess_names
from capgame.checkers.history.skipped import AffectedVerdicts, SkippedKind
from capgame.checkers.history.source import HistorySource
from capgame.errors import Problem
from capgame.i18n import tr
from capgame.values.sequential import CAS, DIFFERS, READ, READ_OPERATIONS, WRITE

OPERATION_FIELDS = ("op", "type", "kind", "operation", "optype", "f")
OLD_VALUE_FIELDS = ("old", "from", "expected", "expect", "oldvalue", "arg1")
NEW_VALUE_FIELDS = ("new", "to", "newvalue", "arg2", "value")
VALUE_FIELDS = ("value", "val", "new", "to", "arg1")
RESULT_FIELDS = ("value", "val")
SUCCESS_FIELDS = ("ok", "success", "succeeded", "swapped")
EXISTS_FIELDS = ("exists", "found")
UNKNOWN_FIELDS = ("unknown", "timeout", "timedout")
VERSION_FIELDS = ("version",)
ERROR_FIELDS = ("err", "error")
BOOKKEEPING_FIELD = re.compile(
    r"(?:client|request|req|op|node|server|leader|trace)?_?id|client|node|server|leader|replica|endpoint|term|"
    r"(?:log|commit)?index|seq(?:no|num)?|latency\w*|duration\w*|elapsed\w*|time(?:stamp)?|attempts?|retries"
)
POSSIBLE_KEY_FIELDS = ("id", "index")  # bookkeeping, unless the input has no key
ERROR_NAME = re.compile(r"OK|Err[A-Z]\w*")
NO_KEY, WRONG_VERSION, WRONG_GROUP = "ErrNoKey", "ErrVersion", "ErrWrongGroup"
INDEFINITE_ERROR = re.compile(
    r"maybe|wrongleader|time.?out|timed.out|deadline|unknown|unavailable|cancel|connection|eof"
)
RETURNS_VALUE = frozenset({*READ_OPERATIONS, FINAL_READ, "dequeue", "drain", "generate"})  # the value is in the output
PUT_OPERATIONS = (WRITE, "put")
HAS_STRING_VALUE = re.compile(r'"[Vv]al(?:ue)?"\s*:\s*"')
HAS_EXISTS_FIELD = re.compile(r'"(?:exists|found)"\s*:', re.IGNORECASE)


class StructLayout:
    """The field names of a Go struct, shared by all its values in a file."""

    def __init__(self, names: tuple[str, ...]) -> None:
        self.names = names
        self._indices = {name.lower(): index for index, name in enumerate(names)}
        self._cache: dict[tuple[str, ...], int | None] = {}

    def index(self, synonyms: tuple[str, ...]) -> int | None:
        """Return the index of the first of these lower-case names that the struct has."""
        if synonyms not in self._cache:
            self._cache[synonyms] = next((self._indices[name] for name in synonyms if name in self._indices), None)
        return self._cache[synonyms]


_cached_layout = lru_cache(maxsize=256)(StructLayout)


class GoStruct:
    """The value of a Go struct, which remembers the fields that were read. A whole file of these is in memory."""

    __slots__ = ("_layout", "_read", "_values")

    def __init__(self, fields: Mapping[str, Any]) -> None:
        self._layout = _cached_layout(tuple(fields))
        self._values = tuple(fields.values())
        self._read = 0  # a bit for each field

    def name(self, synonyms: tuple[str, ...]) -> str:
        """Return the field's name as the file spells it, or "" if there is none."""
        index = self._layout.index(synonyms)
        return "" if index is None else self._layout.names[index]

    def peek(self, synonyms: tuple[str, ...]) -> Any:
        index = self._layout.index(synonyms)
        return None if index is None else self._values[index]

    def get(self, synonyms: tuple[str, ...]) -> Any:
        """Like `peek`, but the field counts as read."""
        index = self._layout.index(synonyms)
        if index is None:
            return None
        self._read |= 1 << index
        return self._values[index]

    def unread(self) -> list[tuple[str, Any]]:
        """Return the (name, value) of each field that was never accessed."""
        fields = enumerate(zip(self._layout.names, self._values, strict=True))
        return [field for index, field in fields if not self._read >> index & 1]


@dataclass(slots=True)
class ParsedOperation:
    line: int
    times: tuple[Any, int, int | None]  # client, call and return
    f: str
    key: str | None
    argument: Any
    answer: Any
    input: GoStruct
    output: GoStruct
    has_struct: bool  # the output is an object, and not null or a bare value
    called: int = 0  # the index of its call among all events, once all are sorted


@dataclass(frozen=True, slots=True)
class FieldConventions:
    """How the author uses the fields, which only the whole file shows."""

    sets_ok: frozenset[str]  # the kinds of operation, other than cas, that have `Ok: true` somewhere
    seen: frozenset[tuple[str | None, Any]]  # (key, value) that some read returned
    seen_kinds: frozenset[str]  # the kinds of update that wrote one of those
    cas_sets_ok: bool
    updates_fail: bool  # an update of a kind in `sets_ok` has `Ok: false`
    first_update_ns: Mapping[str | None, int]  # by key: when its first successful update returned
    versioned: bool  # puts are conditional on a `Version`


@dataclass(frozen=True, slots=True)
class ParsedOutcome:
    type: str
    value: Any = None
    error: str = ""
    no: str = ""  # a definite rejection that constrains the state; see `Operation.no`


def detect_dialect(head: str) -> HistoryDialect:
    if HAS_EXISTS_FIELD.search(head):
        return HistoryDialect(initial=None, nil_tells=True)
    return STRING_DIALECT if HAS_STRING_VALUE.search(head) else KNOSSOS_DIALECT


def read_entries(source: HistorySource) -> Iterator[HistoryEntry]:
    """Yield invocations and completions in the order of their times. Raises BadInput."""
    parsed = sorted(_parse_all(source), key=lambda op: op.times[1])
    slots = assign_slots([op.times for op in parsed])
    conventions = _infer_conventions(parsed)
    returns: list[tuple[int, HistoryEntry]] = []  # a heap
    parsed.reverse()  # so that each can be freed as soon as it is done
    for slot in slots:
        while returns and returns[0][0] < slot.called:
            yield heappop(returns)[1]
        invocation, completion = _to_entries(source, parsed.pop(), slot, conventions)
        yield invocation
        if completion is not None:
            heappush(returns, (completion.number, completion))
    yield from (completion for _, completion in sorted(returns))


def _parse_all(source: HistorySource) -> Iterator[ParsedOperation]:
    operations = iter(read_go_operations(source))
    for go in operations:
        input_ = GoStruct(go.input)
        f = _operation_name(source, input_)
        if f is None:
            _refuse_unnamed(source, go, operations)
        yield _parse_operation(go, f, input_)


def _parse_operation(go: GoOperation, f: str, input_: GoStruct) -> ParsedOperation:
    key = input_.get(("key",))
    output = GoStruct(_output_fields(f, input_, go.output))
    argument = answer = None
    if f in RETURNS_VALUE:
        answer = freeze_value(output.get(RESULT_FIELDS))
    elif f == CAS:
        argument = freeze_value(input_.get(OLD_VALUE_FIELDS)), freeze_value(input_.get(NEW_VALUE_FIELDS))
    else:
        argument = freeze_value(input_.get(VALUE_FIELDS))
    name = None if key is None else sys.intern(str(key))
    times = go.client, go.call_ns, go.return_ns
    return ParsedOperation(go.line, times, f, name, argument, answer, input_, output, isinstance(go.output, dict))


def _output_fields(f: str, input_: GoStruct, output: Any) -> Mapping[str, Any]:
    """Return the output as a struct. A bare result of an update can be its `Ok` or its `Err`."""
    if isinstance(output, dict):
        return output
    may_echo = f != CAS and isinstance(input_.peek(VALUE_FIELDS), bool)
    if f not in RETURNS_VALUE and isinstance(output, bool) and not may_echo:
        return {"Ok": output}
    if f not in RETURNS_VALUE and isinstance(output, str) and ERROR_NAME.fullmatch(output):
        return {"Err": output}
    return {"Value": output}


def _operation_name(source: HistorySource, input_: GoStruct) -> str | None:
    op = input_.get(OPERATION_FIELDS)
    spelled = str(op).lower()
    if op is not None and (spelled in source.operations or (isinstance(op, str) and op)):
        return source.rename(spelled)
    return None


def _refuse_unnamed(source: HistorySource, go: GoOperation, rest: Iterable[GoOperation]) -> NoReturn:
    """Raise BadInput. The advice covers every code in the file, so that following it once is enough."""
    op = GoStruct(go.input).get(OPERATION_FIELDS)
    if op is None:
        known = ", ".join(name.lower() for name in go.input) or tr("formats.no-fields")
        problem = Problem("Op", "", tr("formats.in-input", known=known), tr("formats.others-exported"), missing=True)
    else:
        arguments: dict[str, int] = {}
        for input_ in (GoStruct(other.input) for other in chain([go], rest)):
            if input_.peek(OPERATION_FIELDS) is not None and _operation_name(source, input_) is None:
                code = str(input_.peek(OPERATION_FIELDS)).lower()
                arguments[code] = max(arguments.get(code, 0), _argument_count(input_))
        names = guess_names(arguments, source.expected, source.operations.values())
        options = " ".join(f"--operation {code}={name}" for code, name in names.items())
        advice = tr("formats.operation-advice", options=options)
        problem = Problem("Op", str(op).lower(), tr("formats.an-operation-name"), advice)
    source.refuse_at(go.line, 1, problem)


def _argument_count(input_: GoStruct) -> int:
    """Return how many values the input sets: none for a read, one for a write and two for a cas."""
    if input_.name(OLD_VALUE_FIELDS) != input_.name(VALUE_FIELDS) and not is_go_zero_value(
        input_.peek(OLD_VALUE_FIELDS)
    ):
        return 2
    if input_.name(NEW_VALUE_FIELDS) != input_.name(VALUE_FIELDS) and not is_go_zero_value(
        input_.peek(NEW_VALUE_FIELDS)
    ):
        return 2
    return int(not is_go_zero_value(input_.peek(VALUE_FIELDS)))


def _infer_conventions(parsed: Sequence[ParsedOperation]) -> FieldConventions:
    """Work out from all of a file's operations how its author reports success, failure and versions."""
    seen = frozenset((op.key, op.answer) for op in parsed if op.f in RETURNS_VALUE)
    versioned = _has_versioned_puts(parsed)
    sets_ok = frozenset(op.f for op in parsed if _success_flag(op))
    updates_fail = False
    first_update_ns: dict[str | None, int] = {}
    for op in parsed:
        return_ns = op.times[2]
        if op.f in RETURNS_VALUE or return_ns is None or op.output.peek(UNKNOWN_FIELDS) or _error_text(op):
            continue
        if op.f in sets_ok and not _success_flag(op):
            updates_fail = updates_fail or op.f != CAS
        else:
            first_update_ns[op.key] = min(return_ns, first_update_ns.get(op.key, return_ns))
    return FieldConventions(
        sets_ok=sets_ok - {CAS},
        seen=seen,
        seen_kinds=frozenset(op.f for op in parsed if op.f not in RETURNS_VALUE and (op.key, op.argument) in seen),
        cas_sets_ok=CAS in sets_ok,
        updates_fail=updates_fail,
        first_update_ns=first_update_ns,
        versioned=versioned,
    )


def _has_versioned_puts(parsed: Sequence[ParsedOperation]) -> bool:
    """Return whether the history has only reads and puts, and the puts are conditional on a version."""
    return (
        all(op.f in (*PUT_OPERATIONS, READ, "get") for op in parsed)
        and any(op.input.name(VERSION_FIELDS) for op in parsed if op.f in PUT_OPERATIONS)
        and any(op.output.name(ERROR_FIELDS) for op in parsed)
        and any(_version(op) or op.output.get(ERROR_FIELDS) == WRONG_VERSION for op in parsed)
    )


def _success_flag(op: ParsedOperation) -> bool | None:
    """Return `Ok` if it is a boolean, 0 or 1. Any other value stays unread, and so is reported."""
    ok = op.output.peek(SUCCESS_FIELDS)
    return bool(op.output.get(SUCCESS_FIELDS)) if isinstance(ok, int) and ok in (0, 1) else None


def _error_text(op: ParsedOperation) -> str:
    """Return the error's text, or "" after a success."""
    error = op.output.get(ERROR_FIELDS)
    if isinstance(error, dict):
        return op.output.name(ERROR_FIELDS)  # Go writes most `error` values as {}
    return str(error) if error and str(error).upper() != "OK" else ""


def _version(op: ParsedOperation) -> int:
    """Return the version that a put expects or that a get returned."""
    version = (op.input if op.f in PUT_OPERATIONS else op.output).peek(VERSION_FIELDS)
    return version if type(version) is int else 0


def _to_entries(
    source: HistorySource, op: ParsedOperation, slot: EventSlot, conventions: FieldConventions
) -> tuple[HistoryEntry, HistoryEntry | None]:
    """Return the invocation, and the completion if there is one."""
    op.called = slot.called
    outcome = _interpret_output(source, op, conventions)
    if conventions.versioned:
        _record_version(source, op, outcome)
    _skip_unread(source, op)
    final = str(op.input.get(OPERATION_FIELDS)).lower() == FINAL_READ
    _, call_ns, return_ns = op.times
    call_us = call_ns // NS_PER_US
    invocation = HistoryEntry(
        op.line, 1, slot.called, slot.process, INVOKE, op.f, op.key, op.argument, call_us, final=final
    )
    if return_ns is None or slot.returned is None:
        return invocation, None
    return invocation, invocation._replace(
        number=slot.returned,
        type=outcome.type,
        value=outcome.value,
        at=return_ns // NS_PER_US,
        error=outcome.error,
        no=outcome.no,
    )


def _interpret_output(source: HistorySource, op: ParsedOperation, conventions: FieldConventions) -> ParsedOutcome:
    output = op.output
    ok = _success_flag(op)
    exists = output.get(EXISTS_FIELDS)
    unknown = output.get(UNKNOWN_FIELDS)
    error = _error_text(op)
    if isinstance(output.peek(ERROR_FIELDS), dict):
        return ParsedOutcome("info", error=error)
    if error:
        return _interpret_error(source, op, error, conventions)
    if unknown:
        return ParsedOutcome("info")
    if (ok is False or _omits_ok(op, conventions)) and (outcome := _interpret_not_ok(source, op, conventions)):
        return outcome
    if op.f not in RETURNS_VALUE:
        if exists:
            source.skips.add(SkippedKind.FIELD, output.name(EXISTS_FIELDS), op.line, AffectedVerdicts.VALID)
        return ParsedOutcome("ok")
    return ParsedOutcome("ok", None if exists is False and is_go_zero_value(op.answer) else op.answer)


def _omits_ok(op: ParsedOperation, conventions: FieldConventions) -> bool:
    """Whether an update lacks the `Ok` that others of its kind have, which is how `omitempty` writes false."""
    expected = conventions.cas_sets_ok if op.f == CAS else op.f in conventions.sets_ok and op.f not in RETURNS_VALUE
    return expected and op.has_struct and not op.output.name(SUCCESS_FIELDS)


def _follows_update(op: ParsedOperation, conventions: FieldConventions) -> bool:
    """Whether an answered operation began after a successful update of its key, so that the key had to exist."""
    _, call_ns, return_ns = op.times
    return return_ns is not None and conventions.first_update_ns.get(op.key, call_ns) < call_ns


def _interpret_error(
    source: HistorySource, op: ParsedOperation, error: str, conventions: FieldConventions
) -> ParsedOutcome:
    if error == NO_KEY and op.f in RETURNS_VALUE:
        return ParsedOutcome("ok", op.answer or source.dialect.initial, error)
    if error in (NO_KEY, WRONG_VERSION, WRONG_GROUP):
        return ParsedOutcome("fail", error=error)
    if not INDEFINITE_ERROR.search(error.lower()):
        # The text may mean a refusal, which matters if the value was read, or that a read found no key.
        if op.f in RETURNS_VALUE:
            matters = bool(re.search(r"not.?found|no.?(?:such.?)?key|not.?exist", error.lower()))
        else:
            matters = (op.key, op.argument[1] if op.f == CAS else op.argument) in conventions.seen
        name = f"{op.output.name(ERROR_FIELDS)}={error}"
        source.skips.add(SkippedKind.FIELD, name, op.line, AffectedVerdicts.VALID if matters else AffectedVerdicts.NONE)
    return ParsedOutcome("info", error=error)


def _interpret_not_ok(
    source: HistorySource, op: ParsedOperation, conventions: FieldConventions
) -> ParsedOutcome | None:
    """Interpret `Ok: false`. None means that the operation succeeded all the same."""
    is_status = bool(conventions.sets_ok - RETURNS_VALUE)  # updates set it too, so it means "succeeded"
    if op.f == CAS:
        return ParsedOutcome("fail", no="" if is_status else DIFFERS)
    name, line = f"{op.output.name(SUCCESS_FIELDS)}=false ({op.f})", op.line
    if op.f in conventions.sets_ok:
        if op.output.name(EXISTS_FIELDS) or (is_status and (op.f not in READ_OPERATIONS or conventions.updates_fail)):
            return ParsedOutcome("fail")
        if is_status:  # only reads ever fail, so for them it may mean "not found"
            source.skips.add(
                SkippedKind.FIELD,
                name,
                line,
                AffectedVerdicts.VALID if _follows_update(op, conventions) else AffectedVerdicts.NONE,
            )
            return ParsedOutcome("fail")
        # Only reads set it: probably Go's `value, ok := m[key]`, but the read may have failed.
        source.skips.add(SkippedKind.FIELD, name, line, AffectedVerdicts.INVALID, op.called)
    elif conventions.sets_ok and op.f not in RETURNS_VALUE and op.f not in conventions.seen_kinds:
        # Other kinds set it and no read saw any of these updates, so all of them may really have failed.
        source.skips.add(SkippedKind.FIELD, name, line, AffectedVerdicts.INVALID, op.called)
    else:
        source.skips.add(SkippedKind.FIELD, name, line)
    return None


def _record_version(source: HistorySource, op: ParsedOperation, outcome: ParsedOutcome) -> None:
    op.input.get(VERSION_FIELDS)
    op.output.get(VERSION_FIELDS)
    known = {NO_KEY: VersionOutcome.NO_KEY, WRONG_VERSION: VersionOutcome.WRONG_VERSION}
    result = known.get(outcome.error, VersionOutcome.OK if outcome.type == "ok" else VersionOutcome.UNKNOWN)
    is_put = op.f in PUT_OPERATIONS
    source.details[op.called] = VersionedRequest(is_put, op.argument if is_put else op.answer, _version(op), result)


def _skip_unread(source: HistorySource, op: ParsedOperation) -> None:
    for name, value in op.input.unread():
        if not is_go_zero_value(value):
            # A read writes nothing, so a value in its input does not matter.
            harmless = _is_bookkeeping(name) or (op.f in READ_OPERATIONS and name.lower() in VALUE_FIELDS)
            harmless = harmless and not (op.key is None and name.lower() in POSSIBLE_KEY_FIELDS)
            source.skips.add(
                SkippedKind.FIELD, name, op.line, AffectedVerdicts.NONE if harmless else AffectedVerdicts.BOTH
            )
    for name, value in op.output.unread():
        if name.lower() in RESULT_FIELDS:  # an update that returns something, such as the previous value
            if doubt := _doubt_of_returned(op, value):
                source.skips.add(SkippedKind.FIELD, f"{name} ({op.f})", op.line, doubt, op.called)
        elif name.lower() == "key" and str(value) == op.key:
            continue
        elif value is False or not is_go_zero_value(value):  # `Applied: false` may be the whole result
            harmless = _is_bookkeeping(name) or name.lower() in ("version", "revision")
            source.skips.add(
                SkippedKind.FIELD,
                name,
                op.line,
                AffectedVerdicts.NONE if harmless else AffectedVerdicts.BOTH,
                op.called,
            )


def _doubt_of_returned(op: ParsedOperation, value: Any) -> AffectedVerdicts:
    """Return the verdicts that an update's `Value` could change."""
    if value is None or value is True or freeze_value(value) == op.argument:
        return AffectedVerdicts.NONE
    doubt = AffectedVerdicts.NONE if is_go_zero_value(value) else AffectedVerdicts.VALID
    if op.f == CAS and not (op.output.name(SUCCESS_FIELDS) or op.output.name(ERROR_FIELDS)):
        doubt |= AffectedVerdicts.INVALID  # nothing else says whether it swapped
    return doubt


def _is_bookkeeping(name: str) -> bool:
    return BOOKKEEPING_FIELD.fullmatch(name.lower()) is not None


# Porcupine's key-value test data is Jepsen EDN with a separate key. Values are strings, and every key starts as "".
#
#     {:process 0, :type :invoke, :f :append, :key "0", :value "x 0 0 y"}

KV_OPERATIONS = ("put", "append", "get")


def detect_kv_dialect(_head: str) -> HistoryDialect:
    return STRING_DIALECT


def read_kv_entries(source: HistorySource) -> Iterator[HistoryEntry]:
    """Yield the entries in file order. Raises BadInput."""
    for entry in jepsen_edn.read_entries(source):
        if entry.type not in EVENT_TYPES:
            yield entry
            continue
        if entry.key is None:
            problem = Problem(":key", "", tr("formats.there"), tr("formats.key-advice"), missing=True)
            source.refuse_at(entry.line, entry.column, problem)
        if entry.f not in KV_OPERATIONS and entry.f not in source.operations.values():
            source.refuse_entry(entry, ":f", entry.f, tr("formats.a-kv-operation"))
        yield entry
