"""Advice for a noun under `debrief.nouns` that lacks its key. Unlike an example, it uses the level's operations."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.levels.yaml.tree import YamlMapping, YamlNode, YamlScalar
from capgame.levels.yaml.writer import format_flow
from capgame.sim.workloads import WORKLOADS

_KEYED_BY_OPERATION = ("people", "others", "things")


def noun_advice(tree: YamlMapping, node: YamlNode, path: tuple[int | str, ...]) -> str:
    """Return advice that gives the noun to every operation of the level's workload, or "" for any other value."""
    if path[:-1] != ("debrief", "nouns") or path[-1] not in _KEYED_BY_OPERATION:
        return ""
    if not (isinstance(node, YamlScalar) and node):
        return ""
    workload = tree.get("workload")
    kind = str(workload.get("kind")) if isinstance(workload, YamlMapping) else ""
    if kind not in WORKLOADS:
        return tr("spelling.noun-by-operation")
    return tr("loader.write", example=format_flow(dict.fromkeys(WORKLOADS[kind].operations, node)))
