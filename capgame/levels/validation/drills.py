"""The `drill` key: what it implies for a level, and the keys that can't be combined with it."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from capgame.errors import Problem
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.levels.schema.diagnostics import KeyPath, raise_at_keys
from capgame.levels.sections.causes import CAUSES_MAX, RootCause
from capgame.levels.yaml.tree import YamlMapping

_SCENARIO_NAME = re.compile(r"\w[\w.-]*")  # commands, move scripts and replays must be able to spell it
_Finding = tuple[KeyPath, Problem]


def complete_drill(level: Level, tree: YamlMapping, name: str) -> Level:
    """Return a drill with a cause for each scenario, and with moves from the first page on. Raises BadInput.

    The level must still have the faults of all its causes. Any other level is returned as it is.
    """
    if not level.drill:
        return level
    raise_at_keys([*_check_scenarios(level), *_check_rules(level, tree), *_check_plays(level)], tree, name)
    causes = level.causes or tuple(_causes_of_alternatives(level))
    return replace(level, causes=causes, moves=replace(level.moves, from_page=True))


def _causes_of_alternatives(level: Level) -> Iterator[RootCause]:
    for fault in level.faults:
        for target in fault.alternatives:
            yield RootCause(was=f"{fault.word}: {target}", name=target)


def _check_scenarios(level: Level) -> Iterator[_Finding]:
    varying = [index for index, fault in enumerate(level.faults) if fault.alternatives]
    if not (level.causes or varying):
        yield ("drill",), _complaint(tr("drill.needs-scenarios"), tr("drill.needs-scenarios-advice"))
    for index in varying:
        fault = level.faults[index]
        path = "faults", index, fault.word
        if level.causes or index != varying[0]:
            yield path, _complaint(tr("drill.more-alternatives"), tr("drill.more-alternatives-advice"))
        elif len(fault.alternatives) > CAUSES_MAX:
            yield path, _complaint(tr("drill.too-many", count=len(fault.alternatives), most=CAUSES_MAX))


def _check_rules(level: Level, tree: YamlMapping) -> Iterator[_Finding]:
    if level.puzzle_spec is not None:
        yield ("chair",), _excluded(tr("loader.remove-one"))
    moves = tree.get("moves")
    if isinstance(moves, YamlMapping) and "from" in moves and not level.moves.from_page:
        yield ("moves", "from"), _excluded(tr("drill.moves-from-page"))
    for cause in level.causes:
        if not _SCENARIO_NAME.fullmatch(cause.name):
            advice = tr("loader.example", example="disk-full")
            yield ("causes", cause.name), Problem("", cause.name, tr("drill.a-scenario-name"), advice)
        if cause.third_star:
            yield ("causes", cause.name, "third-star"), _excluded(tr("drill.shared-stars"))


def _check_plays(level: Level) -> Iterator[_Finding]:
    for index, play in enumerate(level.plays):
        if play.offers_by_cause:
            yield ("plays", index, "strategy-by-cause"), _excluded(tr("drill.one-design"))
        if play.knobs_by_cause:
            yield ("plays", index, "knobs-by-cause"), _excluded(tr("drill.one-design"))
        if play.cause and play.name == REFERENCE_PLAY:
            yield ("plays", index, "cause"), _excluded(tr("drill.whole-reference"))


def _excluded(advice: str) -> Problem:
    return _complaint(tr("drill.excluded"), advice)


def _complaint(text: str, advice: str = "") -> Problem:
    return Problem("", "", text, advice, missing=True)
