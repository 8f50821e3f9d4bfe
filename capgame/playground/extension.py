"""Appends a step to a running playground.

`step_edits.with_step` parses the text and needs a replay, and both take longer with every step. In the usual case this
gives the same level and the same run without either.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.errors import BadInput
from capgame.game.config import RunConfig
from capgame.game.session import Session
from capgame.levels.editing.draft import LevelDraft
from capgame.levels.level import Level, has_traffic
from capgame.levels.nights import varies_by_night
from capgame.levels.sections.requests import ManualRequest
from capgame.playground.quick_faults import EndFaults, StartFault
from capgame.playground.step_edits import NewStep, duration_for
from capgame.sim.nemesis.faults import Fault
from capgame.values.units import format_duration
from capgame.views.experiment.steps import list_steps

_latest_draft: dict[str, LevelDraft] = {}  # by its text


def extended_level(level: Level, step: NewStep, at: int) -> Level | None:
    """Return None if other steps must make room for this one, or if anything refers to the steps."""
    refers_to_steps = level.plays or level.products or level.forecast or varies_by_night(level)
    if refers_to_steps or not _has_room_for(level, step, at):
        return None
    try:
        draft = _with_step(_latest_draft.get(level.source) or LevelDraft.of(level), step, at)
    except BadInput:
        return None
    if draft is None:
        return None
    _latest_draft.clear()
    _latest_draft[draft.written.source] = draft
    return draft.written


def extend_session(session: Session, config: RunConfig, step: NewStep, at: int) -> None:
    """Go on as if the step, which `config` has, had been in the level from the start. Raises BadInput."""
    session.extend(config)
    for active in step.faults if isinstance(step, EndFaults) else ():
        session.nemesis.end_early(active, at)


def _has_room_for(level: Level, step: NewStep, at: int) -> bool:
    """Return whether the step can be added without moving another."""
    steps = list_steps(level)
    if has_traffic(level):  # the same instant may have a step already, as after a double click
        return at < level.duration_us and all(other.at != at for other in steps)
    if isinstance(step, StartFault) and Fault(at, step.kind, step.target).takes_message:
        return True  # it has the time of the message's cause
    return not steps or steps[-1].at < at


def _with_step(draft: LevelDraft, step: NewStep, at: int) -> LevelDraft | None:
    if not has_traffic(draft.level):
        draft = draft.with_longer_shift(duration_for(draft.level, at))
    if isinstance(step, ManualRequest):
        return draft.with_request(replace(step, at=at))
    if isinstance(step, EndFaults):
        return _end_faults(draft, [active.fault for active in step.faults], at)
    return draft.with_fault({"at": format_duration(at), step.kind: step.target})


def _end_faults(draft: LevelDraft, ending: list[Fault], at: int) -> LevelDraft | None:
    """Return None if a fault has options, such as an end of its own that the session has already scheduled."""
    for index, fault in enumerate(draft.level.faults):
        if fault in ending:
            start = {"at": format_duration(fault.at)}
            target = {str(fault.word): fault.target}
            if draft.items("faults")[index] != start | target:
                return None
            draft = draft.with_fault(start | {"for": format_duration(at - fault.at)} | target, index)
    return draft
