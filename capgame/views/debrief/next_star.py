"""Describes what a win still leaves to gain: the next star, and the distance to the best known run."""

from __future__ import annotations

from decimal import Decimal
from typing import NamedTuple

from capgame.game.headless import HeadlessRun
from capgame.game.results.schema import RunResult
from capgame.game.scoring.budgets import compute_score
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.views.analysis.best_run import best_known_run, compare_with_best, rival_score, strongest_rival
from capgame.views.analysis.claims import SpareMove, Statement, join_statements
from capgame.views.analysis.gap import ScoreGap, find_gap
from capgame.views.analysis.impacts import Impact, ranked_impacts
from capgame.views.analysis.trials import Trials
from capgame.views.wording.anomalies import anomaly_name


class ScoreOutlook(NamedTuple):
    """What is left to gain. `distance_to_best` is the part of `text` that says how far ahead the best run is."""

    text: str = ""
    distance_to_best: str = ""
    gap: ScoreGap | None = None


def three_star_outlook(level: Level, result: RunResult) -> ScoreOutlook:
    """Compare a three-star result with the best known run. The player's run need not be simulated again."""
    best = strongest_rival(level, result)
    return _outlook_against_best(level, result, best) if best else ScoreOutlook(_describe_all_stars(level, result))


def next_star_outlook(level: Level, run: HeadlessRun, worst: Impact | None) -> ScoreOutlook:
    """Describe what the next star needs after a one- or two-star win, in terms of the worst impact if possible."""
    result = run.result
    known = strongest_rival(level, result)
    gap = find_gap(run, best_known_run(level, result.seed))
    wanted = run.service.level.stars_at[result.stars - 1]
    stars = "★" * (result.stars + 1)
    if known and known.stars <= result.stars:
        if (ahead := result.score - known.score) > 0:
            text = tr("summary.star-beyond-ahead", count=ahead, stars=stars, wanted=wanted)
            return ScoreOutlook(Statement(text, rival_score(level, known)))
        text = tr("summary.star-beyond", stars=stars, wanted=wanted, best=known.score)
        beyond = Statement(text, rival_score(level, known))
        return _outlook_against_best(level, result, known if ahead else None, beyond, gap)
    if worst is None:
        return _outlook_against_best(level, result, known)
    # Use an impact on the same budget as the gap, or the two sentences would suggest different fixes.
    if gap and gap.is_wrong_answer != worst.is_wrong_answer:
        worst = next((impact for impact in ranked_impacts(run) if impact.is_wrong_answer == gap.is_wrong_answer), worst)
    fewer = _reduction_needed(result, worst, wanted)
    if fewer is None:
        star = tr("summary.star-points", stars=stars, wanted=wanted, more=wanted - result.score)
    elif worst.is_wrong_answer:
        star = tr("summary.star-right", stars=stars, wanted=wanted, count=fewer, kind=anomaly_name(worst.kind, fewer))
    else:
        star = tr("summary.star-served", stars=stars, wanted=wanted, count=fewer)
    return _outlook_against_best(level, result, known, star, gap)


def _outlook_against_best(
    level: Level, result: RunResult, best: RunResult | None, star: str = "", gap: ScoreGap | None = None
) -> ScoreOutlook:
    if best is None:
        return ScoreOutlook(star)
    compared = compare_with_best(level, result, best, gap.description if gap else "")
    return ScoreOutlook(join_statements(star, compared), compared if best.score > result.score else "", gap)


def _describe_all_stars(level: Level, result: RunResult) -> str:
    """Congratulate the player, and ask for fewer moves if a replay shows that one can be left out."""
    trials = Trials(level, result)
    for move in result.moves_done:
        other = trials.replay(trials.without([move]))
        if other is not None and other.stars >= result.stars:
            return Statement(tr("verdict.all-stars"), SpareMove(move))
    return tr("verdict.three-stars")


def _reduction_needed(result: RunResult, impact: Impact, wanted: int) -> int | None:
    """Return how many fewer occurrences would reach the score `wanted`, or None if removing all is not enough."""
    spent = {budget_name: Decimal(str(getattr(result, budget_name).spent)) for budget_name in ("uptime", "truth")}
    size = {budget_name: Decimal(str(getattr(result, budget_name).budget)) for budget_name in ("uptime", "truth")}
    budget_name = "truth" if impact.is_wrong_answer else "uptime"
    unit_cost = impact.spent / impact.count
    for fewer in range(1, impact.count + 1):
        left = spent | {budget_name: spent[budget_name] - fewer * unit_cost}
        if compute_score(left["uptime"], size["uptime"], left["truth"], size["truth"]) >= wanted:
            return fewer
    return None
