"""Reports of etcd's robustness tests: Porcupine operations whose input is an `EtcdRequest`, in a file per client.

Each request becomes one operation. A get of one key is a `read` and a plain put a `write`, so that every register model
can check a report that has nothing else. `RecordedHistory.details` holds all requests in full, for the etcd checker.

Rules:
1. A request with an `Error` may take effect at any later time, or never. One with a `ClientError` was refused.
2. Defragmentation changes nothing that a client can see, and is reported as skipped.
3. A request with an unknown type or field is skipped and makes the verdict unknown: it may have written anything.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from capgame.checkers.history.details import (
    COMPACT,
    ETCD,
    ActionResult,
    EtcdAction,
    EtcdCompact,
    EtcdDelete,
    EtcdGuard,
    EtcdKeyValue,
    EtcdPut,
    EtcdRange,
    EtcdRequest,
    EtcdResponse,
    LeaseGrant,
    LeaseRevoke,
    RangeResult,
)
from capgame.checkers.history.entry import NS_PER_US
from capgame.checkers.history.formats.go_json import (
    EventSlot,
    GoOperation,
    assign_slots,
    is_go_zero_value,
    read_go_operations,
)
from capgame.checkers.history.operation import FAIL, INFO, OK, Completion, EdnLiteral, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.history.skipped import AffectedVerdicts, SkipLog, SkippedKind
from capgame.checkers.history.source import HistorySource
from capgame.values.sequential import READ, WRITE

JsonFields = Mapping[str, Any]

REQUEST_TYPE_PATTERN = re.compile(r'"Type"\s*:\s*"(?:range|txn|leaseGrant|leaseRevoke|defragment|compact)"')
REQUEST_BODY_PATTERN = re.compile(r'"(?:Range|Txn|LeaseGrant|LeaseRevoke|Defragment|Compact)"\s*:')
BODY_FIELDS = ("Range", "Txn", "LeaseGrant", "LeaseRevoke", "Defragment", "Compact")
# Which member answered, and a copy of the response for Porcupine's visualization. etcd's own model ignores both.
DISPLAY_FIELDS = ("member-id", "Metadata")
ACTION_NAMES = {
    EtcdRange: "range",
    EtcdPut: WRITE,
    EtcdDelete: "delete",
    LeaseGrant: "lease-grant",
    LeaseRevoke: "lease-revoke",
    EtcdCompact: COMPACT,
}
TRANSACTION = "transaction"
MIN_HASHED_BYTES = 20  # etcd records a value of this size or more by its hash


class UnsupportedRequest(Exception):
    """A request cannot be interpreted; the argument names the field."""


@dataclass(frozen=True, slots=True)
class ParsedRequest:
    file: str
    line: int
    times: tuple[Any, int, int | None]  # client, call and return
    request: EtcdRequest
    completion: Completion
    error: str


def is_report(head: str) -> bool:
    return bool(REQUEST_TYPE_PATTERN.search(head) and REQUEST_BODY_PATTERN.search(head))


def read_etcd_history(sources: Iterable[HistorySource], name: str, skips: SkipLog) -> RecordedHistory:
    """Return the requests of all sources as one history. Raises BadInput."""
    parsed: list[ParsedRequest] = []
    for source in sources:
        source.skips = skips
        operations = read_go_operations(source, DISPLAY_FIELDS)
        parsed += filter(None, (_parse_operation(op, source.name, skips) for op in operations))
    parsed.sort(key=lambda request: request.times[1])
    slots = assign_slots([request.times for request in parsed])
    return RecordedHistory(
        [
            _to_operation(number, request, slot)
            for number, (request, slot) in enumerate(zip(parsed, slots, strict=True), 1)
        ],
        initial=None,
        source=name,
        lines=[request.line for request in parsed],
        workload=ETCD,
        keys_apart=True,
        skipped=skips.summary(),
        details={number: request.request for number, request in enumerate(parsed, 1)},
        files=[request.file for request in parsed] if any(request.file != name for request in parsed) else (),
    )


def _to_operation(number: int, parsed: ParsedRequest, slot: EventSlot) -> Operation:
    _, call_ns, return_ns = parsed.times
    f, key, value = _summarize_request(parsed.request)
    op = Operation(number, slot.process, "", f, key, value, call_ns // NS_PER_US, slot.called, why=parsed.error)
    if return_ns is not None:
        op.completion, op.returned, op.ended = parsed.completion, slot.returned, return_ns // NS_PER_US
    return op


def _summarize_request(request: EtcdRequest) -> tuple[str, str, Any]:
    """Return the name, key and value of a request's operation."""
    failed = request.response is not None and not request.response.succeeded
    if len(request.on_success) != 1 or request.on_failure or request.guards or failed:
        return TRANSACTION, "", EdnLiteral(str(request))
    (action,) = request.on_success
    if isinstance(action, EtcdPut):
        return WRITE, action.key, action.value
    if isinstance(action, EtcdRange) and not (action.end or action.keys_only or request.at_revision):
        results = [result for _, result in request.executed() if isinstance(result, RangeResult)]
        items = [item for result in results for item in result.items]
        counted = all(result.total in (None, len(items)) for result in results)
        if counted and [item.key for item in items] in ([], [action.start]):
            return READ, action.start, items[0].value if items else None
    return ACTION_NAMES[type(action)], "", EdnLiteral(str(request))


def _parse_operation(op: GoOperation, file: str, skips: SkipLog) -> ParsedRequest | None:
    kind = str(op.input.get("Type"))
    if kind == "defragment":
        skips.add(SkippedKind.OPERATION, kind, op.line)
        return None
    unknown: list[str] = []
    try:
        request = _parse_request(kind, op.input)
        output = _object_fields(op.output, (*BODY_FIELDS, *DISPLAY_FIELDS, "Revision", "Error", "ClientError"), unknown)
        error = _get_field(output, "Error", str) or _get_field(output, "ClientError", str)
        partial = any(output.get(name) for name in ("Error", "Persisted", "PartialResponse"))
        completion = FAIL if error else OK
        if partial or op.return_ns is None:
            completion = INFO
        if completion is OK:
            request = replace(request, response=_parse_response(kind, request, output, unknown))
    except UnsupportedRequest as unsupported:
        skips.add(SkippedKind.OPERATION, f"{kind} ({unsupported})", op.line, AffectedVerdicts.BOTH)
        return None
    for name in dict.fromkeys(unknown):
        skips.add(SkippedKind.FIELD, name, op.line, AffectedVerdicts.VALID)
    return ParsedRequest(file, op.line, (op.client, op.call_ns, op.return_ns), request, completion, error)


def _parse_request(kind: str, fields: JsonFields) -> EtcdRequest:
    _object_fields(fields, ("Type", *BODY_FIELDS))
    if kind == "range":
        body = _required_object(fields, "Range")
        return EtcdRequest((_parse_range(body, "Revision"),), at_revision=max(0, _get_field(body, "Revision", int)))
    if kind == "txn":
        body = _object_fields(
            _required_object(fields, "Txn"), ("Conditions", "OperationsOnSuccess", "OperationsOnFailure")
        )
        return EtcdRequest(
            tuple(map(_parse_action, _get_field(body, "OperationsOnSuccess", list))),
            tuple(map(_parse_action, _get_field(body, "OperationsOnFailure", list))),
            tuple(map(_parse_guard, _get_field(body, "Conditions", list))),
        )
    if kind == "leaseGrant":
        body = _object_fields(fields.get("LeaseGrant"), ("LeaseID",))
        return EtcdRequest((LeaseGrant(_get_field(body, "LeaseID", int)),))
    if kind == "leaseRevoke":
        body = _object_fields(fields.get("LeaseRevoke"), ("LeaseID",))
        return EtcdRequest((LeaseRevoke(_get_field(body, "LeaseID", int)),))
    if kind == COMPACT:
        body = _object_fields(_required_object(fields, "Compact"), ("Revision",))
        return EtcdRequest((EtcdCompact(_get_field(body, "Revision", int)),))
    raise UnsupportedRequest("Type")


def _parse_action(value: Any) -> EtcdAction:
    fields = _object_fields(value, ("Type", "Range", "Put", "Delete"))
    kind = fields.get("Type")
    if kind == "range-operation":
        return _parse_range(_required_object(fields, "Range"))
    if kind == "put-operation":
        put = _object_fields(_required_object(fields, "Put"), ("Key", "Value", "LeaseID"))
        return EtcdPut(_get_field(put, "Key", str), _parse_value(put.get("Value")), _get_field(put, "LeaseID", int))
    if kind == "delete-operation":
        return EtcdDelete(_get_field(_object_fields(_required_object(fields, "Delete"), ("Key",)), "Key", str))
    raise UnsupportedRequest(str(kind))


def _parse_range(value: Any, *also: str) -> EtcdRange:
    fields = _object_fields(value, ("Start", "End", "Limit", "KeysOnly", *also))
    start, end = _get_field(fields, "Start", str), _get_field(fields, "End", str)
    return EtcdRange(start, end, max(0, _get_field(fields, "Limit", int)), _get_field(fields, "KeysOnly", bool))


def _parse_guard(value: Any) -> EtcdGuard:
    fields = _object_fields(value, ("Key", "ExpectedRevision", "ExpectedVersion"))
    return EtcdGuard(
        _get_field(fields, "Key", str),
        _get_field(fields, "ExpectedRevision", int),
        _get_field(fields, "ExpectedVersion", int),
    )


def _parse_response(kind: str, request: EtcdRequest, output: JsonFields, unknown: list[str]) -> EtcdResponse:
    revision = max(0, _get_field(output, "Revision", int))  # -1 stands for a revision that is not linearizable
    if kind == "range":
        return EtcdResponse(
            revision, True, (_parse_result(request.on_success[0], _required_object(output, "Range"), unknown),)
        )
    if kind == COMPACT:
        return EtcdResponse(0, True, (None,))  # its revision is that of one member, and not linearizable
    if kind != "txn":
        return EtcdResponse(revision, True, (None,))
    body = _object_fields(output.get("Txn"), ("Failure", "Results"), unknown)
    succeeded = not _get_field(body, "Failure", bool)
    branch = request.on_success if succeeded else request.on_failure
    results = _get_field(body, "Results", list)
    if not results and all(isinstance(action, EtcdPut) for action in branch):
        results = [None] * len(branch)  # the result of a put is empty anyway
    if len(results) != len(branch):
        raise UnsupportedRequest("Results")
    parsed = tuple(_parse_result(action, result, unknown) for action, result in zip(branch, results, strict=True))
    return EtcdResponse(revision, succeeded, parsed)


def _parse_result(action: EtcdAction, value: Any, unknown: list[str]) -> ActionResult:
    if isinstance(action, EtcdDelete):
        return _get_field(_object_fields(value, ("Deleted",), unknown), "Deleted", int)
    if not isinstance(action, EtcdRange):
        _object_fields(value, (), unknown)
        return None
    fields = _object_fields(value, ("KVs", "Count"), unknown)
    items = tuple(_parse_key_value(item, unknown) for item in _get_field(fields, "KVs", list))
    return RangeResult(items, _get_field(fields, "Count", int) if "Count" in fields else None)


def _parse_key_value(value: Any, unknown: list[str]) -> EtcdKeyValue:
    fields = _object_fields(value, ("Key", "Value", "ModRevision", "Version"), unknown)
    revision, version = _get_field(fields, "ModRevision", int), _get_field(fields, "Version", int)
    return EtcdKeyValue(_get_field(fields, "Key", str), _parse_value(fields.get("Value")), revision, version)


def _parse_value(value: Any) -> str | EdnLiteral:
    """Return a short value itself and a long one as its hash. etcd hashes what it reads, but not what a txn puts."""
    fields = {"Value": value} if isinstance(value, str) else _object_fields(value, ("Value", "Hash"))
    text, digest = _get_field(fields, "Value", str), _get_field(fields, "Hash", int)
    encoded = text.encode("utf-8", "surrogatepass")
    if len(encoded) >= MIN_HASHED_BYTES:
        digest = _fnv32a(encoded)
    return EdnLiteral(f"hash:{digest}") if digest else text


def _fnv32a(data: bytes) -> int:
    digest = 0x811C9DC5
    for byte in data:
        digest = (digest ^ byte) * 0x01000193 & 0xFFFFFFFF
    return digest


def _object_fields(value: Any, known: tuple[str, ...], unknown: list[str] | None = None) -> JsonFields:
    """Return an object's fields. Others that are set go into `unknown`, or raise UnsupportedRequest without it."""
    if value is None:
        return {}
    if not isinstance(value, dict):
        raise UnsupportedRequest("/".join(known))
    for name, field in value.items():
        if name not in known and not is_go_zero_value(field):
            if unknown is None:
                raise UnsupportedRequest(name)
            unknown.append(name)
    return value


def _required_object(fields: JsonFields, name: str) -> JsonFields:
    value = fields.get(name)
    if not isinstance(value, dict):
        raise UnsupportedRequest(name)
    return value


def _get_field[T](fields: JsonFields, name: str, kind: type[T]) -> T:
    """Return a field, or Go's zero value if it is omitted."""
    value = fields.get(name)
    if value is None:
        return kind()
    if type(value) is not kind:
        raise UnsupportedRequest(name)
    return value
