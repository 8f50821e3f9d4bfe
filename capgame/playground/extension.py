"""Appends a step to a running experiment.

`step_edits.with_step` parses the text and needs a replay, and both take longer with every step. In the usual case this
gives the same level and the same run without either.
"""

from __future__ import annotations

import re
from dataclasses import replace

from capgame.errors import BadInput
from capgame.game.config import RunConfig
from capgame.game.session import Session
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.hashing import compute_level_hash
from capgame.levels.level import Level
from capgame.levels.nights import varies_by_night
from capgame.levels.sections.requests import ManualRequest
from capgame.levels.yaml.writer import format_flow
from capgame.nemesis.faults import Fault
from capgame.playground.quick_faults import EndFaults, StartFault
from capgame.playground.state import PlaygroundState
from capgame.playground.step_edits import NewStep, duration_for
from capgame.values.units import format_duration
from capgame.views.experiment.steps import list_steps


def extended_level(level: Level, step: NewStep, at: int) -> Level | None:
    """Return None unless this is the last step, nothing refers to the steps, and each has a line of its own.

    A fault on a message in flight has the time of its cause, and need not be the last.
    """
    takes_message = isinstance(step, StartFault) and Fault(at, step.kind, step.target).takes_message
    is_last = takes_message or all(other.at < at for other in list_steps(level)[-1:])
    if not is_last or level.plays or level.products or level.forecast or varies_by_night(level):
        return None
    try:
        level = _lengthen(level, duration_for(level, at))
        if isinstance(step, ManualRequest):
            level = _add_request(level, replace(step, at=at))
        elif isinstance(step, EndFaults):
            level = _end_faults(level, [active.fault for active in step.faults], at)
        else:
            level = _add_fault(level, {"at": format_duration(at), step.kind: step.target})
    except (_UnusualText, BadInput):
        return None
    return replace(level, hash=compute_level_hash(level))


def extend_session(session: Session, config: RunConfig, step: NewStep, at: int) -> None:
    """Go on as if the step, which `config` has, had been in the level from the start. Raises BadInput."""
    session.extend(config)
    for active in step.faults if isinstance(step, EndFaults) else ():
        session.nemesis.end_early(active, at)


class _UnusualText(Exception):
    """The level is not written the way that `format_block` writes it."""


def _find(text: str, pattern: str) -> re.Match[str]:
    if found := re.search(pattern, text, re.MULTILINE):
        return found
    raise _UnusualText


def _find_list(text: str, name: str, count: int) -> re.Match[str]:
    """The group has the items' lines."""
    return _find(text, rf"^{name}:\n((?:  - {{[^#\n]*}}\n){{{count}}})")


def _substitute(found: re.Match[str], text: str, group: int = 1) -> str:
    return found.string[: found.start(group)] + text + found.string[found.end(group) :]


def _append(text: str, name: str, count: int, keys: dict[str, str]) -> str:
    if not count:
        return replace_keys(text, {name: [keys]})
    found = _find_list(text, name, count)
    return _substitute(found, found[1] + _item_line(keys))


def _item_line(keys: dict[str, str]) -> str:
    return f"  - {format_flow(keys)}\n"


def _lengthen(level: Level, duration_us: int) -> Level:
    if duration_us == level.duration_us:
        return level
    source = _substitute(_find(level.source, r"^duration: (\w+)$"), format_duration(duration_us))
    return replace(level, source=source, duration_us=duration_us)


def _add_request(level: Level, request: ManualRequest) -> Level:
    if not any(region.clients for region in level.cluster.regions):  # the loader explains that
        raise _UnusualText
    source = _append(level.source, "requests", len(level.requests), request.as_keys())
    return replace(level, source=source, requests=(*level.requests, request))


def _add_fault(level: Level, keys: dict[str, str]) -> Level:
    """The loader checks the fault and fills in its defaults, in a level without the other steps."""
    bare = level.source
    for name, items in (("faults", level.faults), ("requests", level.requests)):
        bare = _substitute(_find_list(bare, name, len(items)), "", 0) if items else bare
    added = PlaygroundState(_append(bare, "faults", 0, keys)).level.faults
    return replace(level, source=_append(level.source, "faults", len(level.faults), keys), faults=level.faults + added)


def _end_faults(level: Level, ending: list[Fault], at: int) -> Level:
    found, faults = _find_list(level.source, "faults", len(level.faults)), list(level.faults)
    lines = found[1].splitlines(keepends=True)
    for index, fault in enumerate(faults):
        if fault in ending:
            start, target = {"at": format_duration(fault.at)}, {str(fault.word): fault.target}
            if lines[index] != _item_line(start | target):  # it has options, which an end might contradict
                raise _UnusualText
            lines[index] = _item_line(start | {"for": format_duration(at - fault.at)} | target)
            faults[index] = replace(fault, for_us=at - fault.at)
    return replace(level, source=_substitute(found, "".join(lines)), faults=tuple(faults))
