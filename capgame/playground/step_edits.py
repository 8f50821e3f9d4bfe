"""Adds a step to a level's text: a request, or the start or end of faults."""

from __future__ import annotations

from dataclasses import replace

from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level, has_traffic
from capgame.levels.nights import varies_by_night
from capgame.levels.schema.value_types import DURATION_MAX_US
from capgame.levels.sections.requests import ManualRequest
from capgame.playground.fault_list import raw_faults
from capgame.playground.pacing import AFTER_REPAIR_US, MAX_OVERRUN_US, time_after
from capgame.playground.quick_faults import FaultChange, apply_change
from capgame.playground.request_list import with_request
from capgame.playground.state import PlaygroundState
from capgame.values.units import MINUTE_US, SECOND_US, format_duration
from capgame.views.experiment.steps import list_steps

NewStep = ManualRequest | FaultChange
SPARE_US = AFTER_REPAIR_US + MAX_OVERRUN_US  # the time that an experiment keeps after its last step


def with_step(text: str, step: NewStep, at: int) -> str:
    """Without traffic, any later steps move back to make room. Raises BadInput."""
    level = PlaygroundState(text).level
    is_experiment = not has_traffic(level)
    if is_experiment or at >= level.duration_us:
        text = with_time_after(text, at)
    text = insert_step(text, step, at)
    return make_room(text, at) if is_experiment else text


def without_steps(text: str) -> str:
    """Remove every request and fault, and whatever tells of them or waits for them."""
    names = (
        "requests",
        "faults",
        "story",
        "teaches",
        "pages",
        "forecast",
        "plays",
        "moves",
        "lesson",
        "hints",
        "debrief",
    )
    return replace_keys(text, dict.fromkeys(names))


def insert_step(text: str, step: NewStep, at: int) -> str:
    if isinstance(step, ManualRequest):
        return with_request(text, replace(step, at=at).as_keys())
    return apply_change(text, step, at)


def with_time_after(text: str, at: int) -> str:
    """Return the text with a longer shift if it ends soon after `at`, and can be longer."""
    level = PlaygroundState(text).level
    duration_us = duration_for(level, at)
    return text if duration_us == level.duration_us else replace_keys(text, {"duration": format_duration(duration_us)})


def make_room(text: str, at: int) -> str:
    """Move later steps back, so that the one at `at` can finish. Random times, and those beside pages, stay."""
    level = PlaygroundState(text).level
    if varies_by_night(level) or level.pages or level.forecast:
        return text
    steps = list_steps(level)
    later = [step.at for step in steps if step.at > at and step.event.at != at]  # its own end stays
    needed_us = at + max((time_after(step) for step in steps if step.at == at), default=0)
    if not later or later[0] >= needed_us:
        return level.source
    delay_us = -((later[0] - needed_us) // SECOND_US) * SECOND_US

    def moved(time_us: int) -> int:
        return time_us + delay_us if time_us > at else time_us

    faults = [{**keys} for keys in raw_faults(level.source)]
    for keys, fault in zip(faults, level.faults, strict=True):
        if fault.at > at:
            keys["at"] = format_duration(fault.at + delay_us)
        elif fault.for_us and fault.at < at < fault.at + fault.for_us:
            keys["for"] = format_duration(fault.for_us + delay_us)
    requests = [replace(request, at=moved(request.at)).as_keys() for request in level.requests]
    return replace_keys(
        with_time_after(level.source, moved(later[-1])), {"faults": faults or None, "requests": requests or None}
    )


def duration_for(level: Level, at: int) -> int:
    if at + SPARE_US < level.duration_us:
        return level.duration_us
    return min(DURATION_MAX_US, (at + SPARE_US) // MINUTE_US * MINUTE_US + MINUTE_US)
