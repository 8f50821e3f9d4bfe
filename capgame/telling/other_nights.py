"""A run beside others of its night: the same moves with each of the level's causes, and the best run that is known."""

from __future__ import annotations

from bisect import bisect_right
from dataclasses import replace
from typing import NamedTuple

from capgame.errors import BadInput
from capgame.game.headless import Choices, Run
from capgame.game.result import Result
from capgame.levels.acts import REFERENCE
from capgame.levels.level import Level
from capgame.levels.load import load_text
from capgame.levels.night import as_if, cause_on, play_on, rings
from capgame.telling.causes import impacts
from capgame.values.units import SECOND_US
from capgame.words import clauses, joined, phrase, prose, say

# ── the same moves, another cause


class WithCause(NamedTuple):
    """What the player's moves come to with one cause. `cost` is the worst of it; nothing, where that is nothing."""

    was: str
    tonight: bool
    won: bool
    stars: int
    score: int
    cost: str


def with_each_cause(source: str, name: str, result: Result) -> tuple[WithCause, ...]:
    """For a worker process, which is handed the level as text. The moves come at the same seconds: whoever made them
    could not tell the causes apart."""
    level = load_text(source, name)
    tonight, choices, found = cause_on(level, result.seed), Choices.of_result(result, level), []
    for cause in (tonight, *(other for other in level.causes if other != tonight)):
        run = choices.run(as_if(level, cause.name), traced=False)
        came, worst = run.result, next(iter(impacts(run)), None)
        cost = phrase("{}.", worst.said) if worst else ""
        found.append(WithCause(prose(cause.was), cause == tonight, came.won, came.stars, came.score, cost))
    return tuple(found)


# ── the best run that is known


def short_of_the_best(level: Level, run: Run) -> str:
    """How far a win is from what the level's own way comes to on the same night, and in what; or how far ahead."""
    best = _best(level, run.result.seed)
    if best is None or not best.result.won:
        return ""
    ours, theirs = run.result, best.result
    behind = list(_behind(run, best))
    points = theirs.score - ours.score
    if points > 0:
        said = say("verdict.behind-the-best", count=points)
    else:
        said = say("verdict.ahead-of-the-best", count=-points) if points else say("verdict.even-with-the-best")
    return joined(said, say("verdict.the-best-has", what=clauses(behind))) if behind else said


def _best(level: Level, seed: str) -> Run | None:
    play = next((play_on(level, play, seed) for play in level.plays if play.name == REFERENCE), None)
    if play is None:
        return None
    try:
        return replace(Choices.of_play(play), seed=seed).run(level, traced=False)
    except BadInput:  # it answers a page that does not ring on this night
        return None


def _behind(run: Run, best: Run) -> list[str]:
    """All in which the other run is better."""
    ours, theirs = run.result, best.result
    moves = len(ours.moves_done) - len(theirs.moves_done)
    seconds = (_hesitation_us(run) - _hesitation_us(best)) // SECOND_US
    served = theirs.uptime.in_time - ours.uptime.in_time
    wrong = len(ours.anomalies) - len(theirs.anomalies)
    return [
        *([say("verdict.fewer-moves", count=moves)] if moves > 0 else ()),
        *([say("verdict.sooner", count=seconds)] if seconds > 0 else ()),
        *([say("verdict.more-served", count=served)] if served > 0 else ()),
        *([say("verdict.fewer-wrong", count=wrong)] if wrong > 0 else ()),
    ]


def _hesitation_us(run: Run) -> int:
    """The longest that a page waited for its first move."""
    calls = [0, *rings(run.setting.level)]
    first = {calls[bisect_right(calls, move.at_us) - 1]: move.at_us for move in reversed(run.result.moves_done)}
    return max((at - call for call, at in first.items() if call), default=0)
