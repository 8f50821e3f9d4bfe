"""JSON Schema fragments that describe a level's values to editors. Elsewhere, a `shape` is such a fragment.

1. A schema accepts everything that the value's reader accepts, and rejects values that are invalid in any level. Errors
   that depend on the level (an unknown node, a time after the shift) are left to the readers, and so are cuts, moves
   and claims.
2. If YAML would parse a valid value as a number or boolean, the schema accepts that type too. The readers always
   receive strings.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from capgame.i18n import tr_lazy
from capgame.levels.schema.patterns import decimal_pattern, duration_pattern, duration_range_pattern, integer_pattern
from capgame.levels.schema.vocabulary import FAULT_SYNONYMS, NEVER_PAGE, SWITCH_SPELLINGS, TOLD_KEYS, TOLD_PATTERN
from capgame.sim.nemesis.kinds import COMMON_KEYS, FAULTS, FLAP_KEYS, FaultOption, FaultSpec, OptionKind, TargetKind
from capgame.sim.nemesis.parser import MAX_RATE_MILLI, MAX_SLOW_FACTOR
from capgame.strategies.knob import OFF, SWITCH_VALUES, Choice, Count, Duration, Interval, Knob, Shares, Switch
from capgame.values.units import PER_SECOND_MILLI, format_duration

type JsonSchema = dict[str, Any]

RATE_MAX_PER_S = MAX_RATE_MILLI // PER_SECOND_MILLI

# Free text may look like any YAML type.
ANY_SCALAR_SCHEMA: JsonSchema = {"type": ["string", "number", "boolean", "null"]}
NON_NULL_SCALAR_SCHEMA: JsonSchema = {"type": ["string", "number", "boolean"]}
SWITCH_SCHEMA: JsonSchema = {"enum": ["on", "off", True, False, *SWITCH_SPELLINGS]}
SCHEMA_MESSAGES: dict[str, str] = {}  # lazy messages by their English text, which is all that pydantic keeps of them


def register_schema_message(says: str) -> str:
    """Register a schema message that is not a row of the key reference, so that it can be translated. Return it."""
    return SCHEMA_MESSAGES.setdefault(says, says)


def pattern_schema(pattern: str, says: str, **more: Any) -> JsonSchema:
    """Return a schema for strings that match `pattern`, with `says` as the editor's error message."""
    return {"type": "string", "pattern": pattern, "patternErrorMessage": register_schema_message(says), **more}


def integer_schema(low: int, high: int) -> JsonSchema:
    """Return a schema for a bounded integer, quoted or not. The bounds apply to numbers and the pattern to strings."""
    pattern = integer_pattern(low, high)
    message = tr_lazy("schema.whole", low=low, high=high)
    return pattern_schema(pattern, message, minimum=low, maximum=high) | {"type": ["integer", "string"]}


def duration_schema(low_us: int = 0, high_us: int | None = None) -> JsonSchema:
    """Return a schema for a duration within bounds."""
    if high_us is None:
        return pattern_schema(duration_pattern(low_us), tr_lazy("schema.time"))
    message = tr_lazy("schema.time-between", low=format_duration(low_us), high=format_duration(high_us))
    return pattern_schema(duration_pattern(low_us, high_us), message)


DURATION_SCHEMA = duration_schema()
POSITIVE_DURATION_SCHEMA = duration_schema(1)
DURATION_RANGE_SCHEMA = pattern_schema(duration_range_pattern(zero=False), tr_lazy("schema.time-or-range"))
START_TIME_SCHEMA = pattern_schema(
    duration_range_pattern(begins=r"(?:fault\s*0*[1-9][0-9]*\s*\+\s*)?"), tr_lazy("schema.when")
)
OFFSET_SCHEMA = pattern_schema(r"^\s*[-+]?" + duration_pattern().removeprefix(r"^\s*"), tr_lazy("schema.offset"))
SHARE_SCHEMA = pattern_schema(decimal_pattern(100, 4, "%"), tr_lazy("schema.share"))
SLO_SCHEMA = pattern_schema(decimal_pattern(100, 4, "%", zero=False, below=True), tr_lazy("schema.promise"))
DRIFT_SCHEMA = pattern_schema(decimal_pattern(100, 4, "%", signed=True), tr_lazy("schema.drift"))
RATE_SCHEMA = pattern_schema(decimal_pattern(RATE_MAX_PER_S, 3, "/s"), tr_lazy("schema.rate", most=RATE_MAX_PER_S))
POSITIVE_RATE_SCHEMA = pattern_schema(
    decimal_pattern(RATE_MAX_PER_S, 3, "/s", zero=False), tr_lazy("schema.pace", most=RATE_MAX_PER_S)
)


def enum_schema(words: Iterable[str]) -> JsonSchema:
    """Return a schema for one of `words`, including the numbers and booleans that YAML may parse them as."""
    known = list(words)
    numbers = [int(word) for word in known if word.isdigit()]
    booleans = [value for word, value in SWITCH_VALUES.items() if word in known]
    spellings = [spelling for spelling, word in SWITCH_SPELLINGS.items() if word in known]
    return {"enum": [*known, *numbers, *booleans, *spellings]}


def any_of_schema(*shapes: JsonSchema) -> JsonSchema:
    return {"anyOf": list(shapes)}


def or_list_schema(shape: JsonSchema, **bounds: int) -> JsonSchema:
    """Return a schema for a scalar of several words, which may also be written as a list."""
    return any_of_schema(shape, {"type": "array", "items": NON_NULL_SCALAR_SCHEMA, "minItems": 1, **bounds})


def or_empty_schema(shape: JsonSchema) -> JsonSchema:
    """Return the schema of a list or mapping whose key may have no value, which YAML editors read as null."""
    return {**shape, "type": [shape["type"], "null"]}


def stepped_schema(each: JsonSchema) -> JsonSchema:
    """Return a schema for a single value, or for values that change over time: `{0s: 20/s, 30s: 5/s}`."""
    instants = {"pattern": DURATION_SCHEMA["pattern"]}
    return any_of_schema(each, {"type": "object", "propertyNames": instants, "additionalProperties": each})


def object_schema(keys: dict[str, JsonSchema], required: Iterable[str] = ()) -> JsonSchema:
    """Return a schema for a mapping that has only these keys."""
    return {"type": "object", "properties": keys, "required": list(required), "additionalProperties": False}


def knob_schema(declared: Knob) -> JsonSchema:
    description = tr_lazy("reference.knob", help=declared.help, takes=declared.takes, default=declared.default)
    return {**_knob_value_schema(declared), "description": description}


def _knob_value_schema(declared: Knob) -> JsonSchema:
    match declared:
        case Choice():
            return enum_schema(declared.words)
        case Switch():
            return SWITCH_SCHEMA
        case Interval():
            return any_of_schema(duration_schema(declared.low_us, declared.high_us), enum_schema((OFF,)))
        case Duration():
            return duration_schema(declared.low_us, declared.high_us)
        case Count():
            return integer_schema(declared.low, declared.high)
        case Shares():
            return or_list_schema(ANY_SCALAR_SCHEMA)
        case _:
            return ANY_SCALAR_SCHEMA


def knob_schemas_by_name(declared: Iterable[Knob]) -> dict[str, JsonSchema]:
    """Return schemas by knob name. If strategies use one name for different knobs, any of their values is accepted."""
    by_name: dict[str, list[JsonSchema]] = {}
    for knob in declared:
        schema = knob_schema(knob)
        if schema not in (known := by_name.setdefault(knob.name, [])):
            known.append(schema)
    return {name: any_of_schema(*schemas) if len(schemas) > 1 else schemas[0] for name, schemas in by_name.items()}


FAULT_KEY_DESCRIPTIONS = {
    "at": tr_lazy("reference.when-it-begins-12s"),
    "for": tr_lazy("reference.how-long-it-holds"),
    "warn": tr_lazy("reference.how-long-before-it"),
    "page": tr_lazy("reference.how-long-after-it"),
    "unseen": tr_lazy("reference.unseen"),
    "say": tr_lazy("reference.what-the-pager-reads"),
    "if": tr_lazy("reference.with-which-of-the"),
    "say-end": tr_lazy("experiment.say-end-key"),
    "told": tr_lazy("forecast.told-key"),
    "told-start": tr_lazy("forecast.told-start-key"),
}


def fault_schema() -> JsonSchema:
    """Return the schema of a fault: its timing, exactly one fault kind with its target, and that kind's options."""
    schemas = {
        "at": START_TIME_SCHEMA,
        "for": DURATION_RANGE_SCHEMA,
        "warn": POSITIVE_DURATION_SCHEMA,
        "page": any_of_schema(POSITIVE_DURATION_SCHEMA, enum_schema([NEVER_PAGE])),
        "unseen": POSITIVE_DURATION_SCHEMA,
        "say": ANY_SCALAR_SCHEMA,
    }
    assert tuple(schemas) == COMMON_KEYS, COMMON_KEYS
    told = dict.fromkeys(TOLD_KEYS, pattern_schema(TOLD_PATTERN, tr_lazy("forecast.a-told")))
    common = {
        key: {**schema, "description": FAULT_KEY_DESCRIPTIONS[key]}
        for key, schema in {
            **schemas,
            "if": or_list_schema(ANY_SCALAR_SCHEMA),
            **told,
            "say-end": ANY_SCALAR_SCHEMA,
        }.items()
    }
    return _any_fault_schema(common)


def fault_template_schema() -> JsonSchema:
    """Return the schema of a puzzle's fault template, which has no start time."""
    common = {
        "for": {
            **POSITIVE_DURATION_SCHEMA,
            "description": register_schema_message(tr_lazy("reference.how-long-it-holds-default")),
        }
    }
    return _any_fault_schema(common)


def _any_fault_schema(common: dict[str, JsonSchema]) -> JsonSchema:
    specs = {**FAULTS, **{synonym: FAULTS[kind] for synonym, kind in FAULT_SYNONYMS.items()}}
    return {"type": "object", "oneOf": [_fault_kind_schema(key, spec, common) for key, spec in specs.items()]}


def _fault_kind_schema(key: str, spec: FaultSpec, common: dict[str, JsonSchema]) -> JsonSchema:
    keys = {key: {**_target_schema(spec.target), "description": spec.help, "examples": [spec.example]}, **common}
    keys |= {option.name: _option_schema(option) for option in spec.options}
    if spec.may_flap:
        keys["flap"] = object_schema(dict.fromkeys(FLAP_KEYS, POSITIVE_DURATION_SCHEMA), FLAP_KEYS)
    if not spec.lasts:
        del keys["for"]
    return object_schema(keys, ("at", key) if "at" in common else (key,))


def _target_schema(target: TargetKind) -> JsonSchema:
    """Return the schema of a fault's target. Machines may be a list, and a cut a list of sides."""
    match target:
        case TargetKind.MACHINES:
            return or_list_schema(ANY_SCALAR_SCHEMA)
        case TargetKind.NODE:
            return or_list_schema(ANY_SCALAR_SCHEMA, maxItems=1)
        case TargetKind.CUT:
            side = or_list_schema(NON_NULL_SCALAR_SCHEMA)
            sides = {"type": "array", "items": side, "minItems": 2, "contains": {"type": "array"}}
            return any_of_schema(ANY_SCALAR_SCHEMA, sides)
        case TargetKind.INSTANT:
            return DURATION_SCHEMA
        case _:
            return ANY_SCALAR_SCHEMA


def _option_schema(option: FaultOption) -> JsonSchema:
    schemas = {
        OptionKind.DURATION: POSITIVE_DURATION_SCHEMA,
        OptionKind.OFFSET: OFFSET_SCHEMA,
        OptionKind.SHARE: SHARE_SCHEMA,
        OptionKind.DRIFT: DRIFT_SCHEMA,
        OptionKind.CHOICE: enum_schema(option.choices),
        OptionKind.FACTOR: integer_schema(2, MAX_SLOW_FACTOR),
        OptionKind.RATE: POSITIVE_RATE_SCHEMA,
    }
    return {**schemas[option.kind], "description": option.help}
