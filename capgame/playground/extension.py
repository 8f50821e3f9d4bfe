"""Appends a step to a running playground.

`step_edits.with_step` parses the text and needs a replay, and both take longer with every step. In the usual case this
gives the same level and the same run without either.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any, NamedTuple

from capgame.errors import BadInput
from capgame.game.config import RunConfig
from capgame.game.session import Session
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.hashing import compute_level_hash
from capgame.levels.level import Level, has_traffic
from capgame.levels.nights import varies_by_night
from capgame.levels.sections.requests import ManualRequest
from capgame.levels.yaml.layout import read_layout
from capgame.nemesis.faults import Fault
from capgame.playground.quick_faults import EndFaults, StartFault
from capgame.playground.state import PlaygroundState
from capgame.playground.step_edits import NewStep, duration_for
from capgame.values.units import format_duration
from capgame.views.experiment.steps import list_steps


class _Draft(NamedTuple):
    """A level's text as an earlier text, which has been parsed, and the keys that have changed since."""

    base: str
    keys: dict[str, Any]

    def items(self, name: str) -> list[Any]:
        return list(self.keys.get(name) or read_layout(self.base).root.data.get(name) or ())

    def with_keys(self, **keys: Any) -> _Draft:
        return _Draft(self.base, self.keys | keys)

    def text(self) -> str:
        return replace_keys(self.base, self.keys)


_latest_draft: dict[str, _Draft] = {}  # by its text


def extended_level(level: Level, step: NewStep, at: int) -> Level | None:
    """Return None if other steps must make room for this one, or if anything refers to the steps."""
    refers_to_steps = level.plays or level.products or level.forecast or varies_by_night(level)
    if refers_to_steps or not _has_room_for(level, step, at):
        return None
    draft = _latest_draft.get(level.source) or _Draft(level.source, {})
    duration_us = level.duration_us if has_traffic(level) else duration_for(level, at)
    if duration_us != level.duration_us:
        level = replace(level, duration_us=duration_us)
        draft = draft.with_keys(duration=format_duration(duration_us))
    try:
        if isinstance(step, ManualRequest):
            level, draft = _add_request(level, draft, replace(step, at=at))
        elif isinstance(step, EndFaults):
            level, draft = _end_faults(level, draft, [active.fault for active in step.faults], at)
        else:
            level, draft = _add_fault(level, draft, {"at": format_duration(at), step.kind: step.target})
        source = draft.text()
    except (_NeedsLoader, BadInput):
        return None
    _latest_draft.clear()
    _latest_draft[source] = draft
    return replace(level, source=source, hash=compute_level_hash(level))


def extend_session(session: Session, config: RunConfig, step: NewStep, at: int) -> None:
    """Go on as if the step, which `config` has, had been in the level from the start. Raises BadInput."""
    session.extend(config)
    for active in step.faults if isinstance(step, EndFaults) else ():
        session.nemesis.end_early(active, at)


class _NeedsLoader(Exception):
    """Only the loader can tell whether the step is valid."""


def _has_room_for(level: Level, step: NewStep, at: int) -> bool:
    """Return whether the step can be added without moving another."""
    steps = list_steps(level)
    if has_traffic(level):  # the same instant may have a step already, as after a double click
        return at < level.duration_us and all(other.at != at for other in steps)
    if isinstance(step, StartFault) and Fault(at, step.kind, step.target).takes_message:
        return True  # it has the time of the message's cause
    return not steps or steps[-1].at < at


def _add_request(level: Level, draft: _Draft, request: ManualRequest) -> tuple[Level, _Draft]:
    if not any(region.clients for region in level.cluster.regions):
        raise _NeedsLoader
    written = [*draft.items("requests"), request.as_keys()]
    return replace(level, requests=(*level.requests, request)), draft.with_keys(requests=written)


def _add_fault(level: Level, draft: _Draft, keys: dict[str, str]) -> tuple[Level, _Draft]:
    """The loader checks the fault and fills in its defaults, in a level without the other steps."""
    added = PlaygroundState(draft.with_keys(faults=[keys], requests=None).text()).level.faults
    return replace(level, faults=level.faults + added), draft.with_keys(faults=[*draft.items("faults"), keys])


def _end_faults(level: Level, draft: _Draft, ending: list[Fault], at: int) -> tuple[Level, _Draft]:
    faults, written = list(level.faults), draft.items("faults")
    for index, fault in enumerate(faults):
        if fault in ending:
            start, target = {"at": format_duration(fault.at)}, {str(fault.word): fault.target}
            if written[index] != start | target:  # it has options, which an end might contradict
                raise _NeedsLoader
            written[index] = start | {"for": format_duration(at - fault.at)} | target
            faults[index] = replace(fault, for_us=at - fault.at)
    return replace(level, faults=tuple(faults)), draft.with_keys(faults=written)
