"""Generate the JSON Schema for editors and the table of keys for the manual, both from the declared keys.

The schema is stored as `levels/level.schema.json`. It knows nothing about a level's own names, such as nodes and
offers, so `capgame lint --fast` is the final check.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Any

from capgame.i18n import ENGLISH, current_language, using_language
from capgame.levels.level import PER_PRODUCT_LEVEL_KEYS, PRODUCTS_KEY, Level
from capgame.levels.schema.json_schema import (
    FAULT_KEY_DESCRIPTIONS,
    SCHEMA_MESSAGES,
    SHARE_SCHEMA,
    knob_schema,
    object_schema,
)
from capgame.levels.schema.keys import ReferenceRow, key_rows
from capgame.levels.schema.models import pydantic_model_for
from capgame.levels.schema.vocabulary import ANCHOR_KEY_PREFIX, SCORE_SYNONYMS
from capgame.levels.sections.cluster import ClusterSpec
from capgame.levels.sections.rules import Lesson, ScoreRules
from capgame.sim.nemesis.kinds import FAULTS
from capgame.strategies import STRATEGIES
from capgame.values.wire import wire_name

TRANSLATED_KEYWORDS = ("description", "patternErrorMessage")


def translate_schema(shape: Any) -> Any:
    """Return a copy of a JSON Schema with its descriptions and error messages in the current language."""
    if isinstance(shape, list):
        return [translate_schema(item) for item in shape]
    if not isinstance(shape, dict):
        return shape
    translated = {}
    for key, value in shape.items():
        is_message = key in TRANSLATED_KEYWORDS and isinstance(value, str)
        translated[key] = translate_description(value) if is_message else translate_schema(value)
    return translated


def translate_description(description: str) -> str:
    """Translate a message of the schema, which is always stored in English, into the current language."""
    if current_language() == ENGLISH:
        return description
    return _translation_table(current_language()).get(description, description)


@cache
def _translation_table(language: str) -> dict[str, str]:

    def all_messages(language: str) -> list[str]:
        with using_language(language):
            knobs = [
                knob_schema(knob)["description"] for strategy in STRATEGIES.values() for knob in strategy.knobs.values()
            ]
            faults = [
                text for spec in FAULTS.values() for text in (spec.help, *(option.help for option in spec.options))
            ]
            return [
                *(row.says for row in reference_rows()),
                *map(str, (*knobs, *faults, *FAULT_KEY_DESCRIPTIONS.values(), *SCHEMA_MESSAGES.values())),
            ]

    return dict(zip(all_messages(ENGLISH), all_messages(language), strict=True))


SCHEMA_DIALECT = "http://json-schema.org/draft-07/schema#"  # the draft that YAML editors support best


def build_editor_schema() -> dict[str, Any]:
    schema = _strip_titles(pydantic_model_for(Level).model_json_schema())
    single_product = [key for key in schema["required"] if key in PER_PRODUCT_LEVEL_KEYS]
    schema["required"] = [key for key in schema["required"] if key not in PER_PRODUCT_LEVEL_KEYS]
    schema["anyOf"] = [{"required": single_product}, {"required": [PRODUCTS_KEY]}]
    product_keys = {"share": SHARE_SCHEMA, **{key: {"$ref": f"#/properties/{key}"} for key in PER_PRODUCT_LEVEL_KEYS}}
    schema["properties"][PRODUCTS_KEY]["additionalProperties"] = object_schema(
        product_keys, ("share", "workload", "strategies")
    )
    schema["patternProperties"] = {f"^{ANCHOR_KEY_PREFIX}": {}}
    _add_synonyms(schema["$defs"][wire_name(ScoreRules)], SCORE_SYNONYMS)
    _require_content(schema)
    faults = schema["properties"]["faults"]["items"]
    schema["$defs"] = _replace_with_ref(schema["$defs"], faults, "#/properties/faults/items")
    return {"$schema": SCHEMA_DIALECT, "title": "A level of capgame", **schema}


def _require_content(schema: dict[str, Any]) -> None:
    """Reject an empty value for the mappings that must hold something, although none of their keys is required."""
    definitions = schema["$defs"]
    regions = definitions[wire_name(ClusterSpec)]["properties"]["regions"]
    for mapping in (regions, schema["properties"]["causes"], definitions[wire_name(Lesson)]):
        mapping["type"] = "object"


def _add_synonyms(schema: dict[str, Any], synonyms: dict[str, str]) -> None:
    """Let a mapping have either a required key or its synonym, but not both."""
    for synonym, key in synonyms.items():
        schema["properties"][synonym] = schema["properties"][key]
        schema["required"].remove(key)
        schema.setdefault("allOf", []).append({"oneOf": [{"required": [key]}, {"required": [synonym]}]})


def _strip_titles(value: Any) -> Any:
    """Remove the titles that pydantic derives from names. A level key named `title` holds a dict, and is kept."""
    if isinstance(value, dict):
        return {key: _strip_titles(child) for key, child in value.items() if key != "title" or isinstance(child, dict)}
    return [_strip_titles(item) for item in value] if isinstance(value, list) else value


def _replace_with_ref(value: Any, duplicate: dict[str, Any], pointer: str) -> Any:
    """Replace each copy of the long schema `duplicate` with a `$ref` to `pointer`."""
    if value == duplicate:
        return {"$ref": pointer}
    if isinstance(value, dict):
        return {key: _replace_with_ref(child, duplicate, pointer) for key, child in value.items()}
    return [_replace_with_ref(item, duplicate, pointer) for item in value] if isinstance(value, list) else value


def reference_rows(kind: Any = Level, path: str = "") -> Iterator[ReferenceRow]:
    """Return a row for every key in and below a type, by default a level."""
    return key_rows(kind, path)


def reference_table() -> Iterator[str]:
    """Yield the lines of a Markdown table of all keys."""
    yield "| key | takes | default | what for |"
    yield "|---|---|---|---|"
    for row in reference_rows():
        yield f"| `{row.path}` | {row.takes} | {row.default or '**required**'} | {row.help} |"
