"""The `plan.place` key: `on`, `{max: 3}` for a limit in every region, or `{max: {eu: 2}}`."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr
from capgame.levels.placement import MACHINES_MAX, PlacementRules
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.schema.diagnostics import DiagnosticCollector
from capgame.levels.schema.json_schema import SWITCH_SCHEMA, any_of_schema, integer_schema, object_schema
from capgame.levels.schema.value_types import declared_names_in
from capgame.levels.schema.vocabulary import SWITCH_SPELLINGS
from capgame.levels.yaml.tree import YamlMapping, YamlNode
from capgame.values.units import read_integer

if TYPE_CHECKING:
    from pydantic import ValidationInfo

LIMIT_KEY = "max"
_LIMIT_SCHEMA = integer_schema(0, MACHINES_MAX)
_LIMITS_SCHEMA = any_of_schema(_LIMIT_SCHEMA, {"type": "object", "additionalProperties": _LIMIT_SCHEMA})
PLACE_SCHEMA = any_of_schema(SWITCH_SCHEMA, object_schema({LIMIT_KEY: _LIMITS_SCHEMA}))


def read_placement_rules(node: YamlNode, info: ValidationInfo) -> PlacementRules | None:
    """Parse the key. Return None if it is `off`."""
    names = declared_names_in(info)
    notes = DiagnosticCollector()
    limits: dict[str, int] = {}
    advice = tr("placement.key-advice", example=f"{{{LIMIT_KEY}: 2}}")
    if isinstance(node, YamlMapping):
        for key, value in node.items():
            if key == LIMIT_KEY:
                limits = _read_limits(value, names, notes.within(f".{LIMIT_KEY}"))
            else:
                notes.note(node.key_marks[key], Problem("", key, f"`{LIMIT_KEY}`", advice))
    elif SWITCH_SPELLINGS.get(str(node), node) not in ("on", "off"):
        written = str(node) if isinstance(node, str) else ""
        notes.note(node.mark, Problem("", written, tr("loader.on-or-off"), advice))
    notes.close()
    if names.placement is None:
        return None
    return replace(names.placement, limits=tuple(limits.items()))


def _read_limits(node: YamlNode, names: DeclaredNames, notes: DiagnosticCollector) -> dict[str, int]:
    """Return the limits by region, in the level's order."""
    counts = {str(region): len(nodes) for region, nodes in names.topology.regions.items()}
    if not isinstance(node, YamlMapping):
        limit = notes.attempt(node, partial(_read_limit, max(counts.values(), default=0)))
        return dict.fromkeys(counts, limit or 0)
    for region, mark in node.key_marks.items():
        if region not in counts:
            notes.note(mark, Problem("", region, tr("loader.a-region-here"), suggest_name(region, counts)))
    limits = {}
    for region, count in counts.items():
        if region in node:
            limits[region] = notes.within(f".{region}").attempt(node[region], partial(_read_limit, count)) or 0
    return limits


def _read_limit(starting_count: int, text: str) -> int:
    limit = read_integer(text, 0, MACHINES_MAX)
    if limit < starting_count:
        raise BadInput(
            Problem("", text, tr("placement.holds-start"), tr("placement.raise-limit", least=starting_count))
        )
    return limit
