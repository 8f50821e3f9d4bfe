"""Advice for a noun under `debrief.nouns` that lacks its key. Unlike an example, it uses the level's operations."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.levels.yaml.tree import YamlMapping, YamlNode, YamlScalar
from capgame.levels.yaml.writer import format_flow
from capgame.workloads import WORKLOADS


def noun_advice(tree: YamlMapping, node: YamlNode, path: tuple[int | str, ...]) -> str:
    """Return advice that gives the noun to every operation of the level's workload, or "" if that is unknown."""
    workload = tree.get("workload")
    if not (isinstance(node, YamlScalar) and node and isinstance(workload, YamlMapping)):
        return ""
    kind = str(workload.get("kind"))
    match path:
        case ("debrief", "nouns", "people" | "others" | "things") if kind in WORKLOADS:
            return tr("loader.write", example=format_flow(dict.fromkeys(WORKLOADS[kind].operations, node)))
    return ""
