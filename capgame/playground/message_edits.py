"""Keeps each fault on a message with the step that causes the message, when that step is moved or removed."""

from __future__ import annotations

from capgame.levels.level import Level
from capgame.playground.fault_list import raw_faults, remove_fault, replace_fault
from capgame.playground.state import PlaygroundState
from capgame.values.units import format_duration
from capgame.views.experiment.steps import Step, list_steps


def follow_causes(before: str, after: str) -> str:
    """Return the edited text `after`, in which those faults have moved or gone too. Raises BadInput."""
    old, new = PlaygroundState(before).level, PlaygroundState(after).level
    if not any(fault.takes_message for fault in new.faults):
        return after
    old_causes, new_causes = _causes(old), _causes(new)
    has_same_steps = (len(old.faults), len(old.requests)) == (len(new.faults), len(new.requests))
    new_times = {_place(step): step.at for step in new_causes} if has_same_steps else {}
    unmoved = (step for step in old_causes if new_times.get(_place(step)) == step.at)
    remaining = {step.at for step in (unmoved if has_same_steps else new_causes)}
    moves = {step.at: new_times.get(_place(step)) for step in old_causes if step.at not in remaining}
    text = after
    for index, fault in reversed(list(enumerate(new.faults))):
        if not fault.takes_message or fault.at not in moves or fault not in old.faults:
            continue
        if (at := moves[fault.at]) is None or at >= new.duration_us:
            text = remove_fault(text, index, [other.at for other in PlaygroundState(text).level.faults])
        else:
            text = replace_fault(text, index, {**raw_faults(text)[index], "at": format_duration(at)})
    return text if text == after else follow_causes(after, text)  # the end of a hold is a cause too


def is_ambiguous(level: Level, index: int, at: int) -> bool:
    """Return whether the fault, if moved to `at`, would share an instant by which a message's cause is named."""
    fault = level.faults[index]
    if fault.takes_message:
        return False
    named = {other.at for other in level.faults if other.takes_message}
    others = {step.at for step in _causes(level) if step.event != fault}
    offsets = {0, fault.for_us or 0}
    return any(at + offset in others and named & {at + offset, fault.at + offset} for offset in offsets)


def _causes(level: Level) -> list[Step]:
    dependent = [fault for fault in level.faults if fault.takes_message]
    return [step for step in list_steps(level) if step.ends or step.event not in dependent]


def _place(step: Step) -> tuple[type, int, bool]:
    return type(step.event), step.position, step.ends
