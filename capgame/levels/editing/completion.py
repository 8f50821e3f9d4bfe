"""Completion and help for the level editor.

Suggestions come from the JSON Schema, from the vocabulary of faults, moves and claims, and from the level's own names.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator
from functools import cache
from itertools import combinations
from typing import Any, NamedTuple

from capgame.levels.discovery import SCHEMA_FILE, shipped_folder
from capgame.levels.editing.cursor import CursorContext, PathStep
from capgame.levels.editing.reference import translate_description
from capgame.levels.expectations import PROBE_FUNCTIONS, SUGGESTED_PATHS
from capgame.levels.level import Level
from capgame.levels.placement import HEAD, PLACE, format_placement
from capgame.levels.schema.json_schema import JsonSchema
from capgame.levels.schema.vocabulary import FAULT_SYNONYMS, SCORE_SYNONYMS, SWITCH_SPELLINGS
from capgame.levels.sections.placement import LIMIT_KEY
from capgame.sim.moves import VERBS
from capgame.sim.nemesis.kinds import FAULTS
from capgame.strategies import STRATEGIES

SYNONYMS = {**FAULT_SYNONYMS, **SCORE_SYNONYMS}
KEYS_WITH_PLACES = ("moves", "witness", "resource", "prefer", "chain", "leader", "primary", HEAD)
SYMBOLIC_TARGETS = ("leader", "primary", "majority", "halves")  # fault targets that are not node names


class CursorHelp(NamedTuple):
    """The help text and completions for a cursor position."""

    description: str = ""  # description of the key
    words: tuple[str, ...] = ()  # completions, most likely first, including any trailing `: ` or space
    like: bool = False  # the completions are only examples; other values are valid too


@cache
def _load_schema() -> dict[str, Any]:
    schema: dict[str, Any] = json.loads((shipped_folder() / SCHEMA_FILE).read_text("utf-8"))
    return schema


def help_at(place: CursorContext, level: Level | None) -> CursorHelp:
    """Return help for a cursor position. `level` is the last valid version of the text, and supplies its names."""
    schemas = list(_schemas_at(_load_schema(), place.path))
    if place.is_key:
        keys = _suggest_keys(schemas, place.beside)
        keys |= {
            key: "" for key in _suggest_free_form_keys(schemas, place.path, level) if key not in {*keys, *place.beside}
        }
        if keys or any({"properties", "additionalProperties"} & {*schema} for schema in schemas):
            words = [f"{key}: " for key in keys if key.startswith(place.typed)]
            matched_key = next((key for key in keys if key == place.typed or words == [f"{key}: "]), None)
            return CursorHelp(
                f"{matched_key}: {keys[matched_key]}" if matched_key else _describe_path(place.path, schemas),
                tuple(words),
            )
    choices = _enum_values(schemas)
    names = [*_suggest_level_names(place.path, level)]
    examples = _example_values(schemas)
    values = dict.fromkeys([*choices, *examples, *names])
    words = [value for value in values if value.startswith(place.typed) and value != place.typed]
    return CursorHelp(_describe_path(place.path, schemas), tuple(words), like=bool(words) and not choices and not names)


def _describe_path(path: tuple[PathStep, ...], schemas: list[JsonSchema]) -> str:
    """Return the description of the innermost key on the path that has one, or ""."""
    for length in range(len(path), 0, -1):
        candidates = schemas if length == len(path) else list(_schemas_at(_load_schema(), path[:length]))
        description = next(
            (translate_description(schema["description"]) for schema in candidates if "description" in schema), ""
        )
        if description:
            return f"{path[length - 1]}: {description}" if isinstance(path[length - 1], str) else description
    return ""


def _schemas_at(schema: JsonSchema, path: tuple[PathStep, ...]) -> Iterator[JsonSchema]:
    """Yield every schema that the value at `path` may match, following `$ref`, `anyOf` and `oneOf`."""
    if "$ref" in schema:
        target = _load_schema()
        for step in schema["$ref"].removeprefix("#/").split("/"):
            target = target[step]
        yield from _schemas_at({**target, **{key: value for key, value in schema.items() if key != "$ref"}}, path)
        return
    alternatives = schema.get("anyOf", ()) if "properties" not in schema else ()
    for alternative in (*alternatives, *schema.get("oneOf", ())):
        yield from _schemas_at(
            {**{key: schema[key] for key in ("description", "examples") if key in schema}, **alternative}, path
        )
    if not path:
        yield schema
        return
    step, rest = path[0], path[1:]
    child = schema.get("items") if isinstance(step, int) else _property_schema(schema, step)
    if isinstance(child, dict):
        yield from _schemas_at(child, rest)


def _property_schema(schema: JsonSchema, key: str) -> JsonSchema | None:
    fallback = schema.get("additionalProperties")
    child = schema.get("properties", {}).get(key, fallback)
    return child if isinstance(child, dict) else None


def _suggest_keys(schemas: list[JsonSchema], present: frozenset[str]) -> dict[str, str]:
    """Return the keys that may be added to those `present`, with their descriptions. Required keys come first."""
    matching = [schema for schema in schemas if present <= {*schema.get("properties", {})}] or schemas
    # Only the canonical spelling of a key is suggested, and not if its synonym is present.
    present = present.union(SYNONYMS, (SYNONYMS[key] for key in present if key in SYNONYMS))
    descriptions: dict[str, str] = {}
    for schema in matching:
        for key, child in schema.get("properties", {}).items():
            if key not in present and not child.get("deprecated"):
                descriptions.setdefault(key, next(_descriptions(child), ""))
    required = Counter(key for schema in matching for key in schema.get("required", ()))
    required.update(SCORE_SYNONYMS.values())  # the schema requires either spelling
    return dict(sorted(descriptions.items(), key=lambda item: -required[item[0]]))


def _suggest_free_form_keys(
    schemas: list[JsonSchema], path: tuple[PathStep, ...], level: Level | None
) -> Iterator[str]:
    """Yield suggestions for a mapping whose keys are not fixed properties."""
    for schema in schemas:
        yield from schema.get("propertyNames", {}).get("enum", ())
    if path == ("strategies",):
        yield from STRATEGIES
    elif path == ("plan", PLACE, LIMIT_KEY) and level is not None:
        yield from (region.name for region in level.cluster.regions)
    elif path[-1:] in (("rtt",), ("client-rtt",)):
        names = [region.name for region in level.cluster.regions] if level else []
        yield from ("inside", *("~".join(pair) for pair in combinations(names, 2)))


def _descriptions(schema: JsonSchema) -> Iterator[str]:
    for alternative in (schema, *schema.get("anyOf", ())):
        if "description" in alternative:
            yield translate_description(alternative["description"])


def _enum_values(schemas: list[JsonSchema]) -> list[str]:
    values = (value for schema in schemas for value in schema.get("enum", ()))
    return [value for value in values if isinstance(value, str) and value not in SWITCH_SPELLINGS]


def _example_values(schemas: list[JsonSchema]) -> list[str]:
    return [str(value) for schema in schemas for value in schema.get("examples", ())]


def _suggest_level_names(path: tuple[PathStep, ...], level: Level | None) -> Iterator[str]:
    """Yield the suggestions that the schema cannot provide: claim subjects, verbs, offers, nodes and regions."""
    keys = [SYNONYMS.get(step, step) for step in path if isinstance(step, str)]
    if not keys:
        return
    if keys[0] == "plays" and keys[-1] == "expect":
        yield from (f"{name} " for name in (*SUGGESTED_PATHS, *PROBE_FUNCTIONS))
    elif keys[0] == "plays" and keys[-1] == "moves":
        yield from (f"{name} " for name in dict.fromkeys([*(level.moves.allow if level else ()), *VERBS]))
    if level is None:
        return
    if keys[-1] == "strategy":
        yield from (offer.name for offer in level.offers)
    elif level.placement is not None and keys[-2:] == ["knobs", PLACE]:
        yield format_placement(level.placement.start)
    elif keys[-1] in FAULTS or keys[-1] in KEYS_WITH_PLACES:
        yield from _suggest_places(keys[-1], level)


def _suggest_places(key: str, level: Level) -> Iterator[str]:
    """Yield the nodes, regions and roles for a key. With placement, only a move may name a node."""
    if level.placement is None or key == "moves":
        yield from level.cluster.nodes
    yield from (region.name for region in level.cluster.regions)
    if key in FAULTS:
        yield from SYMBOLIC_TARGETS
