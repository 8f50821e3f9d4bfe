"""Rewrites a play's script, whose lines may have an `if`, after a search in one scenario."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from capgame.analyses.space import in_same_regions
from capgame.game.headless import RunChoices
from capgame.levels.level import Level
from capgame.levels.scenarios import nights_by_scenario
from capgame.levels.sections.causes import IF_KEY, OR_KEYWORD
from capgame.levels.sections.plays import KnobTexts, moves_for_cause, split_cause_condition
from capgame.levels.timed_moves import moves_on_night, parse_written_move


def with_script(level: Level, play: RunChoices, scenario: str, script: Sequence[str]) -> RunChoices:
    """Return the play with these moves in a scenario.

    In a drill, the other scenarios keep their moves. Elsewhere nobody tells the player the cause, so the new moves are
    made under every cause, together with the old ones that this scenario has no page for.
    """
    nights = nights_by_scenario(level, play.seed)
    if level.drill:
        scripts = {name: moves_for_cause(play.moves, name) for name in nights}
        return _with_scripts(level, play, {**scripts, scenario: script})
    others = [line for line in play.moves if not moves_on_night(nights[scenario], [line])]
    return with_common_script(level, play, [*script, *(split_cause_condition(line)[0] for line in others)])


def with_common_script(level: Level, play: RunChoices, script: Sequence[str]) -> RunChoices:
    """Return the play with these moves in every scenario that has their pages."""
    return _with_scripts(level, play, dict.fromkeys(nights_by_scenario(level, play.seed), script))


def with_knobs(level: Level, play: RunChoices, knobs: KnobTexts) -> RunChoices:
    """Return the play with other knobs. If these move machines, the play's moves stay with their regions."""
    if level.placement is None:
        return replace(play, knobs=knobs)
    before = level.placement.placement_in(dict(play.knobs))
    after = level.placement.placement_in(dict(knobs))
    lines = []
    for line in play.moves:
        text, condition = split_cause_condition(line)
        move = parse_written_move(level, line)
        if moved := in_same_regions(move, before, after):
            lines.append(_conditional(text.removesuffix(move.text) + moved.text, condition))
    return replace(play, knobs=knobs, moves=tuple(dict.fromkeys(lines)))


def _with_scripts(level: Level, play: RunChoices, scripts: Mapping[str, Sequence[str]]) -> RunChoices:
    """Return the play with a script for each scenario. A move that several of them make is written once."""
    causes_by_move: dict[str, dict[str, None]] = {}
    for name, night in nights_by_scenario(level, play.seed).items():
        for move in scripts[name]:
            if moves_on_night(night, [move]):
                causes_by_move.setdefault(move, {})[night.cause] = None
    lines = []
    for move, causes in causes_by_move.items():
        is_always_made = len(causes) >= len(level.causes)
        lines.append(move if is_always_made else _conditional(move, f" {OR_KEYWORD} ".join(causes)))
    return replace(play, moves=tuple(lines))


def _conditional(move: str, condition: str) -> str:
    return f"{move} {IF_KEY} {condition}" if condition else move
