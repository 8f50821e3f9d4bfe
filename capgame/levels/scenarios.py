"""Scenarios: the ways in which a level's night can go, apart from its times and its requests.

A scenario is a cause, or one alternative of a fault such as `crash: east or west`. A seed selects one of them, unless
`force_cause` does. A drill plays them all.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.nights import draw_night, with_all_causes
from capgame.levels.sections.causes import Scenario

NAME_SEPARATOR = "/"


def scenario_names(level: Level) -> tuple[str, ...]:
    """Return the names of a level's scenarios; none if it has neither causes nor a fault with alternatives.

    A cause under which faults have alternatives has a scenario for each of them, such as `dead/n1`. Each varies one
    fault, and leaves the others to the seed.
    """
    return tuple(scenario.name for scenario in _list_scenarios(level))


def force_cause(level: Level, name: str, thing: str = "cause") -> Level:
    """Return the level with this cause or scenario on every seed. Raises BadInput, which calls the name `thing`."""
    if level.forced is not None and level.forced.name == name:
        return level
    causes = (Scenario(cause.name, cause.name) for cause in level.causes)
    scenarios = {scenario.name: scenario for scenario in (*causes, *_list_scenarios(level))}
    if not scenarios:
        raise BadInput(Problem(thing, "", tr("drill.no-scenarios", level=level.id), missing=True))
    if name not in scenarios:
        raise BadInput(Problem(thing, name, tr("drill.a-cause-of", level=level.id), suggest_name(name, scenarios)))
    return draw_night(replace(level, forced=scenarios[name]))


def without_forced_cause(level: Level) -> Level:
    """Undo `force_cause`, so that each seed selects the cause again."""
    return level if level.forced is None else draw_night(replace(level, forced=None))


def nights_by_scenario(level: Level, seed: str = "") -> dict[str, Level]:
    """Return the seed's night in each scenario. A level without scenarios has its one night under an empty name."""
    nights = {name: draw_night(force_cause(level, name), seed) for name in scenario_names(level)}
    return nights or {"": draw_night(level, seed)}


def is_whole_drill(level: Level) -> bool:
    """Return whether a run of the level plays every scenario."""
    return level.drill and level.forced is None


def is_named_after_target(level: Level) -> bool:
    """Return whether the level is a drill whose scenarios are one fault's alternatives, and so have no sentence."""
    return level.drill and any(fault.alternatives for fault in with_all_causes(level).faults)


def is_cause_forced(night: Level, seed: str) -> bool:
    """Return whether a run of this night can't be a score: its seed has another cause, or it is part of a drill."""
    if night.drill:
        return True
    if night.forced is None:
        return False
    natural = draw_night(replace(night, forced=None), seed)
    return (natural.cause, natural.faults) != (night.cause, night.faults)


def cause_name(night: Level, seed: str) -> str:
    """Return the name with which `force_cause` repeats the night's cause, or "" if it has no such name."""
    if night.forced is not None and is_cause_forced(night, seed):
        return night.forced.name
    if night.causes:
        return night.cause
    varying = [fault for fault in night.faults if fault.alternatives]
    return varying[0].target if len(varying) == 1 else ""


def _list_scenarios(level: Level) -> Iterator[Scenario]:
    if level.drill:
        yield from (Scenario(cause.name, cause.name) for cause in level.causes)
        return
    if not level.causes:
        yield from _list_alternatives(level, "")
    for cause in level.causes:
        yield from list(_list_alternatives(level, cause.name)) or [Scenario(cause.name, cause.name)]


def _list_alternatives(level: Level, cause: str) -> Iterator[Scenario]:
    """Yield a scenario for each alternative of each fault that occurs under the cause."""
    faults = with_all_causes(level).faults
    varying = [index for index, fault in enumerate(faults) if fault.alternatives and fault.occurs_under(cause)]
    for index in varying:
        number = f"fault {index + 1}" if len(varying) > 1 else ""
        for target in faults[index].alternatives:
            name = NAME_SEPARATOR.join(part for part in (cause, number, target) if part)
            yield Scenario(name, cause, index, target)
