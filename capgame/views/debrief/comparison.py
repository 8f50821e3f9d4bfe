"""Side-by-side views of one night: two runs of it, or the same moves under each of the level's causes."""

from __future__ import annotations

from typing import NamedTuple

from capgame.game.headless import RunChoices
from capgame.game.results.comparison import RunComparison
from capgame.game.results.schema import MoveResult, RunResult
from capgame.i18n import punctuate, tr, tr_prose
from capgame.levels.level import Level
from capgame.levels.nights import cause_for_seed, force_cause
from capgame.values.units import format_clock
from capgame.views.debrief.ranking import ranked_impacts
from capgame.views.debrief.view import DebriefView, debrief_view


class ComparisonView(NamedTuple):
    """Two runs compared.

    `old` is the run that the player rewound from, or another player's, continued to the end with the moves it had.
    `name` is its label.
    """

    old: DebriefView
    new: DebriefView
    changes: tuple[str, ...]  # sentences on what differs and what that changed
    name: str


def comparison_view(old: RunResult, new: RunResult, level: Level, name: str) -> ComparisonView:
    runs = RunComparison(old, new)
    before, after = (debrief_view(run, level) for run in (old, new))
    return ComparisonView(before, after, _describe_changes(runs, name), name)


def _describe_changes(runs: RunComparison, name: str) -> tuple[str, ...]:
    (old, new) = runs
    diverged_us = runs.parted_us
    moves = tr(
        "comparison.moves",
        old=_describe_moves_since(old, diverged_us),
        name=name,
        new=_describe_moves_since(new, diverged_us),
    )
    if runs.one_plan:
        opening = tr("comparison.alike-until", at=format_clock(diverged_us, tenths=False), moves=moves)
    else:
        opening = tr(
            "comparison.other-plan", old=_describe_plan(old, new), name=name, new=_describe_plan(new, old), moves=moves
        )
    return (
        opening,
        punctuate(
            "{}, {}.",
            _describe_difference(runs.served, *SERVED_MESSAGE_IDS),
            _describe_difference(runs.wrong, *WRONG_MESSAGE_IDS),
        ),
        tr("comparison.points", gain=runs.points, old=old.score, new=new.score),
    )


SERVED_MESSAGE_IDS = "comparison.more-served", "comparison.as-many-served", "comparison.fewer-served"
WRONG_MESSAGE_IDS = "comparison.more-wrong", "comparison.as-many-wrong", "comparison.fewer-wrong"


def _describe_plan(run: RunResult, other: RunResult) -> str:
    """Return the run's offer, or the knobs that differ if both runs use the same offer."""
    if run.offer != other.offer:
        return run.offer
    return ", ".join(f"{name} {value}" for name, value in run.knobs.items() if value != other.knobs.get(name))


def _describe_moves_since(result: RunResult, since: int) -> str:
    def describe(move: MoveResult) -> str:
        return tr("common.move-at", move=move.text, at=format_clock(move.at_us, tenths=False))

    return ", ".join(describe(move) for move in result.moves_done if move.at_us >= since) or tr("comparison.no-move")


def _describe_difference(count: int, more: str, as_many: str, fewer: str) -> str:
    if count == 0:
        return tr(as_many, count=0)
    return tr(more if count > 0 else fewer, count=abs(count))


def compare_with_rerun(level: Level, new: RunResult, old: RunChoices, name: str) -> ComparisonView:
    """Simulate the old run from its choices and compare it with the new result."""
    return comparison_view(old.run(level).result, new, level, name)


class CauseOutcome(NamedTuple):
    """The result of the player's moves under one cause. `cost` describes the worst impact, or is empty."""

    cause: str
    tonight: bool
    won: bool
    stars: int
    score: int
    cost: str
    third_star: int = 0  # the score that it takes under this cause; 0 if that is the same under all


def rerun_with_each_cause(level: Level, result: RunResult) -> tuple[CauseOutcome, ...]:
    """Rerun the moves under every cause of the level, tonight's first.

    The moves keep their times, because the player could not have told the causes apart.
    """
    tonight = cause_for_seed(level, result.seed)
    choices = RunChoices.of_result(result, level)
    outcomes = []
    for cause in (tonight, *(other for other in level.causes if other != tonight)):
        run = choices.run(force_cause(level, cause.name), traced=False)
        (third_star,) = level.third_stars([cause.name]) if len(level.stars_on_any_night) > 2 else (0,)
        rerun = run.result
        worst = next(iter(ranked_impacts(run)), None)
        cost = punctuate("{}.", worst.description) if worst else ""
        outcomes.append(
            CauseOutcome(tr_prose(cause.was), cause == tonight, rerun.won, rerun.stars, rerun.score, cost, third_star)
        )
    return tuple(outcomes)
