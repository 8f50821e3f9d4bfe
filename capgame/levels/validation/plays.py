"""Checks of plays that need the parsed level: page-relative times, and the contracts and strategies in claims."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.nights import draw_night, resolve_play
from capgame.levels.paging import page_times
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.levels.scenarios import force_cause
from capgame.levels.schema.diagnostics import locate_problem, node_at
from capgame.levels.sections.plays import Play, moves_for_cause
from capgame.levels.timed_moves import check_move_time
from capgame.levels.validation.claims import check_claim_names, check_claim_scenario
from capgame.levels.validation.placement import check_play_placements
from capgame.levels.yaml.tree import YamlMapping
from capgame.values.page_instants import parse_leading_instant, starts_with_page_instant
from capgame.values.units import format_duration


def check_plays(level: Level, plays: tuple[Play, ...], tree: YamlMapping, name: str) -> None:
    """Raise BadInput if a play names a page, contract or strategy that does not exist, or has both `seed` and `cause`.

    `tree` and `name` belong to the file that contains the plays.
    """
    check_play_placements(level, plays, tree, name)
    check = _check_drill_play if level.drill else _check_play
    problems = []
    for index, play in enumerate(plays):
        if play.cause and play.seed and not level.drill:
            conflict = Problem(
                f"plays[{index}].cause", play.cause, tr("cli.with", other="`seed`"), tr("loader.seed-has-cause")
            )
            problems.append(locate_problem(node_at(tree, ("plays", index, "cause")).mark, conflict, name)[1])
        for key, item_index, problem in dict.fromkeys(check(level, play)):
            mark = node_at(tree, ("plays", index, key, item_index)).mark
            path = f"plays[{index}].{key}[{item_index}]"
            problems.append(locate_problem(mark, replace(problem, thing=path), name)[1])
    if problems:
        raise BadInput(*problems)


def _check_play(level: Level, play: Play) -> Iterator[tuple[str, int, Problem]]:
    """Yield (key, item index, problem). The reference is checked under every cause, other plays on their own night."""
    seed = resolve_play(level, play).seed
    own_night = draw_night(level, seed)
    other_causes = [
        candidate.name
        for candidate in level.causes
        if candidate.name != own_night.cause and play.name == REFERENCE_PLAY
    ]
    yield from _check_page_relative_times(own_night, play, play.expect)
    for index, claim in enumerate(play.expect):
        yield from (("expect", index, problem) for problem in check_claim_names(level, claim))
    for cause in other_causes:
        yield from _check_page_relative_times(draw_night(force_cause(level, cause), seed), play, ())


def _check_drill_play(level: Level, play: Play) -> Iterator[tuple[str, int, Problem]]:
    """Yield like `_check_play`. A move needs its page in only one of the scenarios."""
    night = draw_night(force_cause(level, play.cause) if play.cause else level, play.seed)
    for index, move in enumerate(play.moves):
        try:
            check_move_time(night, play.seed, move)
        except BadInput as error:
            yield from (("moves", index, problem) for problem in error.problems)
    for index, claim in enumerate(play.expect):
        problems = (*check_claim_names(level, claim), *check_claim_scenario(night, claim))
        yield from (("expect", index, problem) for problem in problems)
    if play.cause:
        yield from _check_page_relative_times(night, replace(play, moves=()), play.expect)


def _check_page_relative_times(level: Level, play: Play, claims: tuple[str, ...]) -> Iterator[tuple[str, int, Problem]]:
    times = page_times(level)
    for key, texts in (("moves", play.moves), ("expect", claims)):
        for index, written in enumerate(texts):
            (text,) = moves_for_cause((written,), level.cause) or ("",)
            if not starts_with_page_instant(text):
                continue
            try:
                at = parse_leading_instant(text, times)
            except BadInput as error:
                yield from ((key, index, problem) for problem in error.problems)
                continue
            if at >= level.duration_us:
                advice = tr("loader.that-night", at=format_duration(at))
                yield (
                    key,
                    index,
                    Problem(
                        "", text, tr("loader.within-shift-of", duration=format_duration(level.duration_us)), advice
                    ),
                )
