"""Checks the conditions of `debrief.endings` against the level, because a misspelled one would never apply."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr
from capgame.levels.expectations import Expectation
from capgame.levels.level import Level
from capgame.levels.placement import declared_knobs
from capgame.levels.schema.diagnostics import locate_problem, node_at
from capgame.levels.sections.rules import Ending
from capgame.levels.validation.claims import check_claims
from capgame.levels.yaml.tree import YamlMapping
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import parse_knob


def check_endings(level: Level, tree: YamlMapping, name: str) -> None:
    """Raise BadInput with every invalid claim and knob. `tree` and `name` belong to the level's file."""
    problems = []
    for index, ending in enumerate(level.debrief.endings):
        for key, item, problem in _ending_problems(level, ending):
            mark = node_at(tree, ("debrief", "endings", index, key, item)).mark
            problems.append(locate_problem(mark, replace(problem, thing=f"debrief.endings[{index}].{key}"), name)[1])
    if problems:
        raise BadInput(*problems)


def _ending_problems(level: Level, ending: Ending) -> Iterator[tuple[str, int | str, Problem]]:
    """Yield (key, index or name within that key, problem)."""
    for index, text in enumerate(ending.when):
        yield from (("when", index, problem) for problem in _claim_problems(level, text))
    for knob, value in ending.knobs:
        yield from (("knobs", knob, problem) for problem in _knob_problems(level, knob, value))


def _claim_problems(level: Level, text: str) -> tuple[Problem, ...]:
    try:
        if Expectation.parse(text, None).at is not None:
            return (Problem("", text, tr("lesson.a-result-claim"), tr("loader.example", example="outcome is lost")),)
        check_claims(level, [text], (), "")
    except BadInput as error:
        return tuple(error.problems)
    return ()


def _knob_problems(level: Level, name: str, value: str) -> tuple[Problem, ...]:
    settable = (*level.plan_knobs, *level.moves.knobs)
    if name not in settable:
        return (Problem("", name, tr("lesson.a-settable-knob"), suggest_name(name, settable)),)
    product, _, knob = name.rpartition(".")
    offers = next((entry.offers for entry in level.products if entry.name == product), level.offers)
    homes = {region.name: region.nodes for region in level.cluster.regions}
    problems: tuple[Problem, ...] = ()
    for declared in (declared_knobs(STRATEGIES[offer.strategy], level.placement) for offer in offers):
        if knob not in declared:
            continue
        try:
            parse_knob(declared, knob, value, homes)
        except BadInput as error:
            problems = tuple(error.problems)
        else:
            return ()  # two strategies may have a knob of one name, with different values
    return problems
