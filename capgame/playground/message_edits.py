"""Keeps each fault on a message with the step that causes the message, when that step is moved or removed."""

from __future__ import annotations

from capgame.levels.level import Level
from capgame.playground.fault_list import raw_faults, remove_fault, replace_fault
from capgame.playground.state import PlaygroundState
from capgame.values.units import format_duration
from capgame.views.experiment.steps import Step, list_steps


def follow_causes(before: str, after: str) -> str:
    """Return the edited text `after`, in which those faults have moved or gone too. Both texts must be valid."""
    old, new = PlaygroundState(before).level, PlaygroundState(after).level
    old_causes, new_causes = _causes(old), _causes(new)
    has_same_steps = (len(old.faults), len(old.requests)) == (len(new.faults), len(new.requests))
    new_times = {_place(step): step.at for step in new_causes} if has_same_steps else {}
    remaining = {step.at for step in new_causes}
    moves = {step.at: new_times.get(_place(step)) for step in old_causes if step.at not in remaining}
    text = after
    for index, fault in reversed(list(enumerate(new.faults))):
        if not fault.takes_message or fault.at not in moves:
            continue
        if (at := moves[fault.at]) is None or at >= new.duration_us:
            text = remove_fault(text, index, [other.at for other in PlaygroundState(text).level.faults])
        else:
            text = replace_fault(text, index, {**raw_faults(text)[index], "at": format_duration(at)})
    return text if text == after else follow_causes(after, text)  # the end of a hold is a cause too


def _causes(level: Level) -> list[Step]:
    dependent = [fault for fault in level.faults if fault.takes_message]
    return [step for step in list_steps(level) if step.ends or step.event not in dependent]


def _place(step: Step) -> tuple[type, int, bool]:
    return type(step.event), step.position, step.ends
