"""Adds a step to a level: a request, or the start or end of faults.

`with_step` suits any level, but parses its text, which takes longer with every step. `extended_level` gives the same
level without that in the usual case, so that the running session can simply go on.
"""

from __future__ import annotations

import re
from dataclasses import replace

from capgame.game.config import RunConfig
from capgame.game.session import Session
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.hashing import compute_level_hash
from capgame.levels.level import Level
from capgame.levels.nights import varies_by_night
from capgame.levels.schema.value_types import DURATION_MAX_US
from capgame.levels.sections.requests import ManualRequest
from capgame.levels.yaml.writer import format_flow
from capgame.nemesis.faults import Fault
from capgame.playground.fault_list import raw_faults
from capgame.playground.pacing import AFTER_REPAIR_US, MAX_OVERRUN_US, time_after
from capgame.playground.quick_faults import EndFaults, FaultChange, apply_change
from capgame.playground.request_list import with_request
from capgame.playground.state import PlaygroundState
from capgame.values.units import SECOND_US, format_duration
from capgame.views.experiment.steps import has_traffic, list_steps

NewStep = ManualRequest | FaultChange
SPARE_US = AFTER_REPAIR_US + MAX_OVERRUN_US  # the time that an experiment keeps after its last step


def with_step(text: str, step: NewStep, at: int) -> str:
    """Without traffic, any later steps move back to make room. Raises BadInput."""
    level = PlaygroundState(text).level
    is_experiment = not has_traffic(level)
    if is_experiment or at >= level.duration_us:
        text = with_time_after(text, at)
    text = insert_step(text, step, at)
    return _postpone(PlaygroundState(text).level, at) if is_experiment else text


def insert_step(text: str, step: NewStep, at: int) -> str:
    if isinstance(step, ManualRequest):
        return with_request(text, replace(step, at=at).as_keys())
    return apply_change(text, step, at)


def with_time_after(text: str, at: int) -> str:
    """Return the text with a longer shift if it ends soon after `at`, and can be longer."""
    duration_us = PlaygroundState(text).level.duration_us
    if at + SPARE_US < duration_us or duration_us == DURATION_MAX_US:
        return text
    longer_us = max(2 * duration_us, (at + 2 * SPARE_US) // SECOND_US * SECOND_US)
    return replace_keys(text, {"duration": format_duration(min(DURATION_MAX_US, longer_us))})


def extended_level(level: Level, step: NewStep, at: int) -> Level | None:
    """Return None unless this is the last step, nothing else changes, and the lists have one line for each item."""
    is_last = all(other.at < at for other in list_steps(level)[-1:]) and at + SPARE_US < level.duration_us
    if not is_last or level.plays or level.products or level.forecast or varies_by_night(level):
        return None
    if isinstance(step, ManualRequest):
        step = replace(step, at=at)
        source = _append(level.source, "requests", len(level.requests), step.as_keys())
        level = replace(level, requests=(*level.requests, step))
    elif isinstance(step, EndFaults):
        source, level = _end_faults(level, [active.fault for active in step.faults], at)
    else:
        source = _append(level.source, "faults", len(level.faults), {"at": format_duration(at), step.kind: step.target})
        level = replace(level, faults=(*level.faults, Fault(at, step.kind, step.target)))
    return None if source is None else replace(level, source=source, hash=compute_level_hash(level))


def extend_session(session: Session, config: RunConfig, step: NewStep, at: int) -> None:
    """Go on as if the step, which `config` has, had been in the level from the start. Raises BadInput."""
    session.extend(config)
    for active in step.faults if isinstance(step, EndFaults) else ():
        session.nemesis.end_early(active, at)


def _postpone(level: Level, at: int) -> str:
    steps = list_steps(level)
    later = [step.at for step in steps if step.at > at]
    needed_us = at + max((time_after(step) for step in steps if step.at == at), default=0)
    if not later or later[0] >= needed_us:
        return level.source
    delay_us = -((later[0] - needed_us) // SECOND_US) * SECOND_US

    def moved(time_us: int) -> int:
        return time_us + delay_us if time_us > at else time_us

    faults = [{**keys} for keys in raw_faults(level.source)]
    for keys, fault in zip(faults, level.faults, strict=True):
        keys["at"] = format_duration(moved(fault.at))
        if fault.for_us:
            keys["for"] = format_duration(moved(fault.at + fault.for_us) - moved(fault.at))
    requests = [replace(request, at=moved(request.at)).as_keys() for request in level.requests]
    return replace_keys(
        with_time_after(level.source, moved(later[-1])), {"faults": faults or None, "requests": requests or None}
    )


def _find_list(text: str, name: str, count: int) -> re.Match[str] | None:
    """Match a top-level list as `format_block` writes it. The group has its lines."""
    return re.search(rf"^{name}:\n((?:  - {{[^#\n]*}}\n){{{count}}})", text, re.MULTILINE)


def _append(text: str, name: str, count: int, keys: dict[str, str]) -> str | None:
    if not count:
        return replace_keys(text, {name: [keys]})
    found = _find_list(text, name, count)
    return f"{text[: found.end()]}  - {format_flow(keys)}\n{text[found.end() :]}" if found else None


def _end_faults(level: Level, ending: list[Fault], at: int) -> tuple[str | None, Level]:
    text, faults = level.source, list(level.faults)
    if not (found := _find_list(text, "faults", len(faults))):
        return None, level
    lines = found[1].splitlines(keepends=True)
    for index, fault in enumerate(faults):
        if fault in ending:
            start, target = {"at": format_duration(fault.at)}, {str(fault.word): fault.target}
            if lines[index] != f"  - {format_flow(start | target)}\n":  # it has options, which an end might contradict
                return None, level
            lines[index] = f"  - {format_flow(start | {'for': format_duration(at - fault.at)} | target)}\n"
            faults[index] = replace(fault, for_us=at - fault.at)
    return text[: found.start(1)] + "".join(lines) + text[found.end() :], replace(level, faults=tuple(faults))
