"""Advice for a value under `cluster` that should be a mapping. It uses the level's own regions, as an example can't."""

from __future__ import annotations

from itertools import combinations

from capgame.i18n import tr
from capgame.levels.yaml.tree import YamlMapping, YamlNode, YamlScalar, scalar_items
from capgame.levels.yaml.writer import format_flow
from capgame.values.units import parse_whole_number

_EXAMPLE_RATE = "10/s"
_MAX_SPELLED_OUT = 9  # regions or nodes; more would make the advice unreadable


def cluster_advice(tree: YamlMapping, node: YamlNode, path: tuple[int | str, ...]) -> str:
    """Return advice that spells out the mapping which `node` stands for, or "" if that is unknown."""
    example: dict[str, object] = {}
    match path:
        case ("cluster", "rtt" | "client-rtt") if isinstance(node, YamlScalar) and node:
            example["inside"] = "2ms"
            for first, second in combinations(_regions(tree)[:_MAX_SPELLED_OUT], 2):
                example[f"{first}~{second}"] = str(node)
        case ("cluster", "regions"):
            for number, name in enumerate(scalar_items(node)[:_MAX_SPELLED_OUT], start=1):
                example[str(name)] = {"nodes": f"n{number}", "clients": _EXAMPLE_RATE}
        case ("cluster", "regions", region) if count := parse_whole_number(str(node), 1, _MAX_SPELLED_OUT):
            example["nodes"] = " ".join(f"{region}{number}" for number in range(1, count + 1))
            example["clients"] = _EXAMPLE_RATE
        case ("cluster", "regions", _) if node:
            example["nodes"] = node
    return tr("loader.write", example=format_flow(example)) if example else ""


def _regions(tree: YamlMapping) -> list[str]:
    cluster = tree["cluster"]
    regions = cluster.get("regions") if isinstance(cluster, YamlMapping) else None
    return list(regions) if isinstance(regions, YamlMapping) else []
