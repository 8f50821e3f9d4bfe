"""What a search's plays come to under the promises that it proposes, or else under the level's own."""

from __future__ import annotations

from dataclasses import dataclass
from statistics import median_low

from capgame.authoring.lint.findings import LintFinding
from capgame.authoring.search.designs import design_counts
from capgame.authoring.search.exploration import default_runs
from capgame.authoring.search.frontier import RUNS_MAX, FoundPlay, SearchResult
from capgame.authoring.search.targets import SearchObstacle, Targets
from capgame.levels.level import Level
from capgame.levels.reference_plays import REFERENCE_PLAY, best_play_name


@dataclass(frozen=True, slots=True)
class Standing:
    play: FoundPlay
    wins: int
    score: int  # the median of the seeds


def standing_of(play: FoundPlay, targets: Targets | SearchObstacle) -> Standing:
    """Return a play's wins and median score under the proposed targets, or as measured if there are none."""
    if isinstance(targets, SearchObstacle):
        return Standing(play, play.wins, play.median_score)
    wins = sum(targets.stars_for(night) > 0 for night in play.nights)
    return Standing(play, wins, median_low(map(targets.promises.score, play.nights)))


def best_standings(level: Level, result: SearchResult) -> list[Standing]:
    """Return each offer's best play, the reference first. An offer whose runs all crashed has none."""

    def rank(standing: Standing) -> tuple[float, ...]:
        play = standing.play
        if isinstance(result.targets, SearchObstacle):
            return standing.wins, min(night.merit for night in play.nights), -len(play.moves)
        return play.name == REFERENCE_PLAY, standing.wins, play.name == best_play_name(play.offer), standing.score

    best = []
    for offer in level.offers:
        standings = [standing_of(play, result.targets) for play in result.plays if play.offer == offer.name]
        if standings:
            best.append(max(standings, key=rank))
    return sorted(best, key=rank, reverse=True)


def objects_to_idling(level: Level, finding: LintFinding) -> bool:
    """Return whether a finding is about a win without a move. A `stars` finding at a play is about the play's claim."""
    return finding.rule == "left-alone" or (finding.rule == "stars" and finding.where == level.path)


def lacks_useful_move(level: Level, result: SearchResult) -> bool:
    """Return whether the search stopped, or the lint objects, because no play beats an offer that is left alone."""
    if isinstance(result.targets, SearchObstacle):
        return result.targets in (SearchObstacle.NOTHING_TO_VARY, SearchObstacle.IDLE_AS_GOOD)
    if not any(objects_to_idling(level, finding) for finding in result.unmet):
        return False
    stars_for = result.targets.stars_for
    idle = [play for play in result.plays if play.is_idle]
    needs_no_move = any(all(stars_for(night) == 3 for night in play.nights) for play in idle)
    return needs_no_move or best_standings(level, result)[0].play.is_idle


def idle_standing(result: SearchResult, offer: str) -> Standing | None:
    for play in result.plays:
        if play.offer == offer and play.is_idle:
            return standing_of(play, result.targets)
    return None


def has_sure_win(result: SearchResult) -> bool:
    """Return whether a play wins on every seed, under the proposed promises or else the level's."""
    return any(standing_of(play, result.targets).wins == len(play.nights) for play in result.plays)


def is_worth_more_runs(level: Level, result: SearchResult) -> bool:
    """Return whether the search found no sure win, and stopped only for lack of runs."""
    has_more_to_try = not result.exhausted and bool(level.moves.allow or level.plan_knobs)
    return has_more_to_try and result.budget < RUNS_MAX and not has_sure_win(result)


def has_untried_designs(level: Level, result: SearchResult) -> bool:
    return result.designs_tried < sum(design_counts(level).values())


def longer_budget(level: Level, result: SearchResult) -> int:
    return min(RUNS_MAX, max(default_runs(level, seed=result.seeds[0]), 4 * result.budget))
