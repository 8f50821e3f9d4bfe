"""The `workload` key: what the clients request. Each workload declares its own operations and parameters.

1. The operations' shares must add up to 100%. For a workload with `write`, `reads: 70%` is short for 70% reads and the
   rest writes, which is also the default.
2. A key that the workload does not declare is an error, and a parameter without a default is required.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import partial
from typing import TYPE_CHECKING, Any, NamedTuple

from capgame.errors import BadInput, Problem
from capgame.i18n import ENGLISH, tr, tr_lazy, using_language
from capgame.levels.schema.diagnostics import DiagnosticCollector, not_scalar_problem
from capgame.levels.schema.json_schema import (
    DURATION_SCHEMA,
    RATE_SCHEMA,
    SHARE_SCHEMA,
    SWITCH_SCHEMA,
    JsonSchema,
    any_of_schema,
    enum_schema,
    integer_schema,
    object_schema,
    pattern_schema,
)
from capgame.levels.schema.keys import ReferenceRow
from capgame.levels.schema.suggestions import suggest_key, suggest_known_key
from capgame.levels.schema.value_types import as_inline_code, read_choice, read_switch
from capgame.levels.schema.vocabulary import ALL_OPERATIONS
from capgame.levels.sections.workload_advice import example_shares, intended_key, misplaced_amount, shares_advice
from capgame.levels.yaml.tree import YamlMapping, YamlNode, YamlSequence
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.base import Workload, WorkloadParameter
from capgame.values.units import WHOLE_PPM, format_share, parse_duration, parse_rate, parse_share, parse_whole_number
from capgame.values.wire import wire

if TYPE_CHECKING:
    from pydantic import ValidationInfo


RETRIES_MAX = 10
FRESH_KEYS = "fresh"
READS_KEY = "reads"
DEFAULT_READS_PPM = 700_000
WORKLOAD_EXAMPLE = "{kind: register, keys: 8, reads: 70%}"
_INTEGER_RANGE = re.compile(r"([0-9]{1,9})\.\.([0-9]{1,9})")

HOT_PARAMETER = WorkloadParameter(
    "hot", "share", tr_lazy("reference.of-the-operations-that"), tr_lazy("reference.all-alike")
)
COMMON_PARAMETERS = (
    WorkloadParameter("retry", "retries", tr_lazy("reference.how-often-a-customer"), "0", high=RETRIES_MAX),
    WorkloadParameter("identity", "switch", tr_lazy("reference.a-retry-says-that"), "on"),
    WorkloadParameter("roaming", "share", tr_lazy("reference.customers-who-ask-in"), tr_lazy("reference.nobody")),
    HOT_PARAMETER,
)


@wire("WorkloadSpec", "kind keys shares retry identity parameters")
@dataclass(frozen=True, slots=True)
class WorkloadSpec:
    """The workload's kind, operation mix and parameters."""

    kind: str  # "register"
    keys: int | None  # None for `fresh`: every write uses a new key
    shares: tuple[tuple[str, int], ...]  # ("read", 700_000), ("write", 300_000)
    retry: int = 0
    identity: bool = True  # retries carry the operation's identity
    parameters: Mapping[str, Any] = field(default_factory=dict)  # the parsed values of the workload's parameters

    @staticmethod
    def undeclared_key_rows() -> Iterator[ReferenceRow]:
        return workload_reference_rows()


def read_workload(node: YamlNode, _: ValidationInfo) -> WorkloadSpec:
    notes = DiagnosticCollector()
    spec = try_read_workload(node, notes)
    notes.close()
    assert spec is not None, "an invalid workload always records a problem"
    return spec


def try_read_workload(node: YamlNode, notes: DiagnosticCollector) -> WorkloadSpec | None:
    """Parse a workload, recording its problems in `notes`. Return None if its kind is missing or unknown."""
    if not isinstance(node, YamlMapping):
        notes.note(node.mark, Problem("", "", tr("loader.a-mapping"), tr("loader.example", example=_example_for(node))))
        return None
    if "kind" not in node:
        _report_missing_kind(node, notes)
        return None
    kind = notes.within(".kind").attempt(
        node["kind"], lambda text: read_choice(text, WORKLOADS, tr("loader.a-workload"))
    )
    if kind is None:
        return None
    workload = WORKLOADS[kind]
    misnamed = _report_unknown_keys(node, workload, notes)
    shares = _read_shares(node, workload, misnamed, notes)
    values = {
        parameter.name: None if parameter.name in misnamed else _read_parameter(parameter, node, notes)
        for parameter in _parameters_of(workload)
    }
    retry = values.pop("retry", 0) or 0
    identity = values.pop("identity", True)
    if values.get("own") is False:
        del values["own"]  # keeps the hash of levels that predate this key
    if values[HOT_PARAMETER.name] is None:
        del values[HOT_PARAMETER.name]  # likewise
    elif node.get("keys") == FRESH_KEYS:
        expected = tr("loader.hot-fresh")
        notes.note(
            node.key_marks[HOT_PARAMETER.name],
            Problem("", HOT_PARAMETER.name, expected, tr("loader.example", example="`keys: 8`")),
        )
    return WorkloadSpec(kind, values.get("keys"), shares, retry, identity is not False, values)


def workload_keys(workload: type[Workload]) -> tuple[str, ...]:
    """Return every key that a level may give for this workload."""
    short = (READS_KEY,) if "write" in workload.operations else ()
    parameters = (parameter.name for parameter in _parameters_of(workload))
    return ("kind", *parameters, *short, *workload.operations)


def _parameters_of(workload: type[Workload]) -> tuple[WorkloadParameter, ...]:
    """Return the workload's own parameters, and the common ones that it supports."""
    return (
        *workload.parameters,
        *(
            parameter
            for parameter in COMMON_PARAMETERS
            if parameter is HOT_PARAMETER or parameter.name in workload.client_settings
        ),
    )


def _report_missing_kind(node: YamlMapping, notes: DiagnosticCollector) -> None:
    """Report a workload without `kind`: at the key that misspells it, or else with the likeliest kind to add."""
    if misspelled := next((key for key in node if suggest_known_key(key, ("kind",))), None):
        # Adding `kind` would leave that key behind.
        expected = tr("loader.a-key-of", home="workload")
        advice = tr("errors.did-you-mean", names="kind")
        notes.note(node.key_marks[misspelled], Problem("", str(misspelled), expected, advice))
        return
    likeliest = max(WORKLOADS.values(), key=lambda workload: sum(key in node for key in workload_keys(workload)))
    advice = tr("loader.add", example=f"kind: {likeliest.id}")
    notes.note(node.mark, Problem("", "", tr("loader.missing", key="kind"), advice))


def _example_for(node: YamlNode) -> str:
    """Return a complete workload, of the kind that `node` names if it names one."""
    workload = WORKLOADS.get(str(node))
    if workload is None:
        return WORKLOAD_EXAMPLE
    pairs = [f"kind: {workload.id}"]
    required = [parameter for parameter in workload.parameters if parameter.default is None]
    pairs += [f"{parameter.name}: {PARAMETER_TYPES[parameter.takes].example}" for parameter in required]
    if "write" not in workload.operations:
        pairs += [f"{name}: {format_share(ppm)}" for name, ppm in example_shares(workload).items()]
    return f"{{{', '.join(pairs)}}}"


_LEVEL_KEYS_NEARBY = ("unit", "deadline", "duration")  # top-level keys that may seem to belong to the workload
_RATE_KEYS = ("rate", "qps", "rps")  # unlike `users`, these can't be a number of keys


def _report_unknown_keys(node: YamlMapping, workload: type[Workload], notes: DiagnosticCollector) -> dict[str, str]:
    """Record each unknown or mistaken key. Return them by the keys that they stand for, which are not missing."""
    known = workload_keys(workload)
    misnamed: dict[str, str] = {}
    for key, meant in misplaced_amount(node, workload).items():
        misnamed[meant] = key
        advice = tr("errors.did-you-mean", names=meant)
        notes.note(node.key_marks[key], Problem("", key, tr("loader.an-amount-key"), advice))
    taken = set(node) - set(misnamed.values())
    if READS_KEY in node and READS_KEY in known:
        taken.update(workload.operations)
    if taken.intersection(workload.operations):
        taken.add(READS_KEY)
    for key in node:
        if key in known:
            continue
        free = [name for name in known if name not in taken and name not in misnamed]
        if key in _RATE_KEYS or (suggest_known_key(key, ("clients",)) and str(node[key]).endswith("/s")):
            advice = tr("spelling.belongs-under", key="clients", parent="cluster.regions.*")
        elif READS_KEY in known and READS_KEY in node and suggest_known_key(key, ("write",)):
            advice = tr("spelling.reads-and-write")
        elif meant := intended_key(key, node, workload, free):
            misnamed[meant] = key
            advice = tr("errors.did-you-mean", names=meant)
        else:
            advice = suggest_key(str(key), free, node, _LEVEL_KEYS_NEARBY)
        notes.note(node.key_marks[key], Problem("", str(key), tr("loader.a-workload-key", id=workload.id), advice))
    return misnamed


def _read_shares(
    node: YamlMapping, workload: type[Workload], misnamed: Mapping[str, str], notes: DiagnosticCollector
) -> tuple[tuple[str, int], ...]:
    """Return each operation's share in ppm, in the workload's declaration order."""
    written = {
        operation: notes.within(f".{operation}").attempt(node[operation], parse_share)
        for operation in workload.operations
        if operation in node and operation not in misnamed.values()
    }
    if READS_KEY in node and "write" in workload.operations:
        if written:
            notes.note(
                node.key_marks[READS_KEY], Problem("", READS_KEY, tr("loader.reads-alone"), tr("loader.drop-one"))
            )
        reads = notes.within(f".{READS_KEY}").attempt(node[READS_KEY], parse_share) or 0
        return ("read", reads), ("write", WHOLE_PPM - reads)
    for operation in workload.operations:
        if operation in misnamed:
            written[operation] = DiagnosticCollector().attempt(node[misnamed[operation]], parse_share)
    shares = tuple((operation, written.get(operation) or 0) for operation in workload.operations)
    if not written and len(shares) == 1:
        return ((shares[0][0], WHOLE_PPM),)  # the workload has only one operation
    if not written and "write" in workload.operations:
        return ("read", DEFAULT_READS_PPM), ("write", WHOLE_PPM - DEFAULT_READS_PPM)
    total = sum(ppm for _, ppm in shares)
    if total != WHOLE_PPM and None not in written.values() and _is_total_known(node, workload, misnamed, total):
        given = {name: ppm for name, ppm in shares if name in written}
        notes.note(node.mark, _wrong_total_problem(given, workload))
    return shares


def _is_total_known(node: YamlMapping, workload: type[Workload], misnamed: Mapping[str, str], total: int) -> bool:
    """Return whether the shares will still have this total, in ppm, once the mistaken keys are renamed.

    Its problem then comes in the same round as theirs.
    """
    if any(key in workload.operations for key in misnamed.values()):  # advice on that share would duplicate the key
        return False
    if not any(meant in workload.operations for meant in misnamed):
        return True
    unexplained = [key for key in node if key not in workload_keys(workload) and key not in misnamed.values()]
    return total < WHOLE_PPM and not unexplained  # too large a total suggests that a key was guessed wrongly


def _wrong_total_problem(shares: dict[str, int], workload: type[Workload]) -> Problem:
    """Return the problem for shares, in ppm, that are missing or don't add up to 100%."""
    total = format_share(sum(shares.values()))
    complaint = tr("loader.shares-total", total=total) if shares else tr("loader.no-shares")
    return Problem("", total, complaint, shares_advice(shares, workload), missing=True)


def _read_parameter(parameter: WorkloadParameter, node: YamlMapping, notes: DiagnosticCollector) -> Any:
    """Return a parameter's value or its default. Return None if it is invalid or has no value."""
    value = node.get(parameter.name)
    if isinstance(value, YamlSequence) and parameter.takes in ("count", "fresh"):
        notes.within(f".{parameter.name}").note(value.mark, _listed_names_problem(value))
        return None
    if parameter.name in node:
        return notes.within(f".{parameter.name}").attempt(
            node[parameter.name], partial(PARAMETER_TYPES[parameter.takes].read, parameter)
        )
    if parameter.name in ("roaming", HOT_PARAMETER.name):
        return None
    if parameter.default is None:
        notes.note(
            node.mark,
            Problem(
                "",
                "",
                tr("loader.missing", key=parameter.name),
                tr("loader.add", example=f"{parameter.name}: {PARAMETER_TYPES[parameter.takes].example}"),
            ),
        )
        return None
    return PARAMETER_TYPES[parameter.takes].read(parameter, parameter.default)


def _listed_names_problem(names: YamlSequence) -> Problem:
    """Return the problem for a list where a count belongs, as in `keys: [a, b]`."""
    count = str(len(names) or 1)
    if len(names) == 1 and str(names[0]).isdigit():
        count = str(names[0])
    return replace(
        not_scalar_problem(names), expected=tr("loader.a-count-of-names"), advice=tr("loader.write", example=count)
    )


def _read_integer(low: int, parameter: WorkloadParameter, text: str) -> int:
    number = parse_whole_number(text, low, parameter.high)
    if number is None:
        raise BadInput(
            Problem("", text, tr("errors.a-number-between", least=low, most=f"{parameter.high:,}"), parameter.help)
        )
    return number


def _read_key_count(parameter: WorkloadParameter, text: str) -> int | None:
    if text == FRESH_KEYS:
        return None
    number = parse_whole_number(text, 1, parameter.high)
    if number is None:
        expected = tr("loader.some-keys", high=parameter.high, fresh=FRESH_KEYS)
        raise BadInput(Problem("", text, expected, tr("loader.example", example=8)))
    return number


def _read_range(parameter: WorkloadParameter, text: str) -> tuple[int, int]:
    match = _INTEGER_RANGE.fullmatch(text)
    low, high = map(int, match.groups()) if match else (0, 0)
    if not 1 <= low <= high <= parameter.high:
        raise BadInput(
            Problem("", text, tr("loader.a-span", high=parameter.high), tr("loader.example", example="20..100"))
        )
    return low, high


class ParameterType(NamedTuple):
    """How to parse a kind of parameter (`read`) and describe it to editors (`shape`) and in the manual (`says`)."""

    read: Callable[[WorkloadParameter, str], Any]
    shape: Callable[[WorkloadParameter], JsonSchema]
    says: str
    example: str = ""

    @classmethod
    def plain(cls, read: Callable[[str], Any], shape: JsonSchema, says: str, example: str = "") -> ParameterType:
        """Build a type that does not depend on the parameter's declared bounds."""
        return cls(lambda _, text: read(text), lambda _: shape, says, example)


PARAMETER_TYPES = {
    "count": ParameterType(
        partial(_read_integer, 1),
        lambda parameter: integer_schema(1, parameter.high),
        tr_lazy("reference.a-number"),
        "8",
    ),
    "money": ParameterType(
        partial(_read_integer, 0),
        lambda parameter: integer_schema(0, parameter.high),
        tr_lazy("reference.a-number"),
        "100",
    ),
    "retries": ParameterType(
        partial(_read_integer, 0),
        lambda parameter: integer_schema(0, parameter.high),
        tr_lazy("reference.between", low=0, high=RETRIES_MAX),
    ),
    "fresh": ParameterType(
        _read_key_count,
        lambda parameter: any_of_schema(integer_schema(1, parameter.high), enum_schema([FRESH_KEYS])),
        tr_lazy("reference.a-number-or-fresh"),
        "8",
    ),
    "span": ParameterType(
        _read_range,
        lambda _: pattern_schema(rf"^{_INTEGER_RANGE.pattern}$", tr_lazy("schema.span")),
        "`20..100`",
        "20..100",
    ),
    "switch": ParameterType.plain(read_switch, SWITCH_SCHEMA, tr_lazy("reference.on-or-off")),
    "share": ParameterType.plain(parse_share, SHARE_SCHEMA, tr_lazy("reference.a-share")),
    "duration": ParameterType.plain(parse_duration, DURATION_SCHEMA, tr_lazy("reference.a-time"), "150ms"),
    "rate": ParameterType.plain(parse_rate, RATE_SCHEMA, tr_lazy("reference.a-rate"), "12/s"),
}


def workload_reference_rows() -> Iterator[ReferenceRow]:
    """Yield the manual's rows for the keys of all workloads."""
    yield ReferenceRow("kind", ", ".join(map(as_inline_code, WORKLOADS)), "", tr_lazy("reference.which-workload"))
    yield ReferenceRow(
        READS_KEY, tr_lazy("reference.a-share"), format_share(DEFAULT_READS_PPM), tr_lazy("reference.of-read-where-the")
    )
    for operation in ALL_OPERATIONS:
        helps = {
            kind: workload.operations[operation]
            for kind, workload in WORKLOADS.items()
            if operation in workload.operations
        }
        description = tr("reference.operation", workloads=", ".join(helps), does=next(iter(helps.values())))
        yield ReferenceRow(operation, tr_lazy("reference.a-share"), "0%", description)
    by_name: dict[str, dict[str, WorkloadParameter]] = {}
    for kind, workload in WORKLOADS.items():
        for parameter in workload.parameters:
            by_name.setdefault(parameter.name, {})[kind] = parameter
    for name, by_kind in by_name.items():
        kinds: dict[str, list[str]] = {}
        for kind, parameter in by_kind.items():
            kinds.setdefault(str(parameter.help), []).append(kind)
        description = "; ".join(f"{text} ({', '.join(own)})" for text, own in kinds.items())
        first = next(iter(by_kind.values()))
        yield ReferenceRow(name, PARAMETER_TYPES[first.takes].says, first.default or "", description)
    for parameter in COMMON_PARAMETERS:
        yield ReferenceRow(
            parameter.name, PARAMETER_TYPES[parameter.takes].says, parameter.default or "", parameter.help
        )


def workload_schema() -> JsonSchema:
    keys: dict[str, JsonSchema] = {"kind": enum_schema(WORKLOADS), READS_KEY: SHARE_SCHEMA}
    for workload in WORKLOADS.values():
        keys |= dict.fromkeys(workload.operations, SHARE_SCHEMA)
        for parameter in (*workload.parameters, *COMMON_PARAMETERS):
            earlier = keys.get(parameter.name)
            schema = PARAMETER_TYPES[parameter.takes].shape(parameter)
            # Two workloads may use one name for different parameters.
            keys[parameter.name] = schema if earlier in (None, schema) else any_of_schema(earlier, schema)
    with using_language(ENGLISH):  # the schema is always stored in English
        return object_schema(
            {row.path: {**keys[row.path], "description": row.says} for row in workload_reference_rows()}, ["kind"]
        )
