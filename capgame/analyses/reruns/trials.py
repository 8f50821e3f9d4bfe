"""Turns a level's plays into trials, whose moves have clock times."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from capgame.errors import BadInput
from capgame.game.config import find_offer
from capgame.game.expectations import ExpectationChecker
from capgame.game.headless import HeadlessRun, RunChoices
from capgame.levels.expectations import ClaimFailed
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.levels.paging import page_times
from capgame.levels.sections.plays import Play, moves_for_cause
from capgame.sim.moves.parser import parse_timed_move
from capgame.values.page_instants import resolve_page_instant


def make_trial(level: Level, *, offer: str = "", seed: str = "", knobs: Mapping[str, str] | None = None) -> RunChoices:
    """Return a trial without moves. The offer and seed default to the level's."""
    return RunChoices(find_offer(level, offer).name, seed or level.seed, tuple(sorted((knobs or {}).items())))


def trial_of_play(level: Level, play: Play) -> RunChoices:
    """Return the trial that is identical to a play."""
    bare = make_trial(level, offer=play.strategy, seed=play.seed, knobs=dict(play.knobs))
    return RunChoices(
        bare.offer, bare.seed, bare.knobs, resolve_and_sort_moves(play.moves, page_times(draw_night(level, bare.seed)))
    )


def resolve_and_sort_moves(moves: Iterable[str], pages: Sequence[int]) -> tuple[str, ...]:
    """Resolve page-relative times against `pages`, and sort the moves by time, keeping the order of ties."""
    timed = [parse_timed_move(resolve_page_instant(text, pages)) for text in moves]
    return tuple(move.line for move in sorted(timed, key=lambda move: move.at or 0))


def claims_by_trial(level: Level) -> dict[RunChoices, dict[str, None]]:
    """Return the claims of the level's plays by trial, each as an ordered set."""
    claimed: dict[RunChoices, dict[str, None]] = {}
    for play in level.plays:
        claimed.setdefault(trial_of_play(level, play), {}).update(dict.fromkeys(play.expect))
    return claimed


@dataclass(frozen=True, slots=True)
class PlayOutcome:
    """A finished play, and the claims that failed in it."""

    run: HeadlessRun
    failed: tuple[ClaimFailed, ...]


def run_play(level: Level, play: Play) -> PlayOutcome:
    """Run a play to its end and check its claims. Raises BadInput if the play is invalid for the level."""
    claims = ExpectationChecker(play.expect, page_times(draw_night(level, play.seed)))
    run = RunChoices.of_play(play).run(level, hooks=list(claims.hooks()))
    return PlayOutcome(run, tuple(claims.failed(run.result)))


def trial_on_night(level: Level, choices: RunChoices) -> RunChoices:
    """Resolve the moves' times. A move whose page does not ring that night, or that comes too late, is not made."""
    night = draw_night(level, choices.seed)
    pages = page_times(night)
    moves: list[str] = []
    for text in moves_for_cause(choices.moves, night.cause):
        with suppress(BadInput):
            moves += resolve_and_sort_moves([text], pages)
    in_time = (text for text in moves if (parse_timed_move(text).at or 0) < level.duration_us)
    return replace(choices, moves=resolve_and_sort_moves(in_time, pages))
