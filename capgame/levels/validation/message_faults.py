"""Checks of the faults on single messages against a level's requests and against each other."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.schema.diagnostics import locate_problem, node_at
from capgame.levels.yaml.tree import YamlMapping
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.message_target import CLIENT, MessageTarget, parse_message_target
from capgame.values.units import format_duration


def check_message_faults(level: Level, tree: YamlMapping, name: str) -> None:
    """Raise BadInput for each fault that cannot meet a message, at its position in the file."""
    problems = []
    for index, fault, advice in find_impossible_faults(level):
        problem = Problem(f"faults[{index}].{fault.word}", fault.target, tr("faults.a-possible-message"), advice)
        problems.append(locate_problem(node_at(tree, ("faults", index, fault.word)).mark, problem, name)[1])
    if problems:
        raise BadInput(*problems)


def find_impossible_faults(level: Level, at: int | None = None) -> Iterator[tuple[int, Fault, str]]:
    """Yield each fault that cannot meet a message, with its index and the reason. `at` selects one instant."""
    seen: set[tuple[int, MessageTarget, tuple[str, ...]]] = set()
    for index, fault in enumerate((level.written or level).faults):
        if at not in (None, fault.at) or not fault.takes_message or fault.chance is not None:
            continue
        target = parse_message_target(fault.target)
        key = fault.at, target, fault.causes
        if advice := tr("faults.message-taken") if key in seen else _why_not_sent(level, fault.at, target):
            yield index, fault, advice
        seen.add(key)


def _why_not_sent(level: Level, at: int, target: MessageTarget) -> str:
    """A client talks only to the node that it asks, unless it retries or works under a lock."""
    requests, ends = [request for request in level.requests if request.at == at], (target.source, target.target)
    if not requests or CLIENT not in ends or CLIENT in level.cluster.nodes or level.cluster.resource:
        return ""
    if any(request.retry for request in requests) or sum(request.node in ends for request in requests) >= target.number:
        return ""
    return tr("faults.request-goes-to", at=format_duration(at), node=requests[0].node)
