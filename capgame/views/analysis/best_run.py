"""Finds the best known run of a night and describes how a win compares with it.

The best run may move sooner or use another number without that being why it scores more. Either difference is therefore
reported only if a rerun of the player's moves with that one change gains points. Timing takes a second rerun, which
must show that the best run loses points when it is equally late.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import lru_cache

from capgame.errors import BadInput
from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.results.comparison import RunComparison
from capgame.game.results.schema import MoveResult, RunResult
from capgame.i18n import join_clauses, join_names, tr
from capgame.levels.level import Level
from capgame.levels.nights import draw_night, resolve_play
from capgame.levels.paging import page_times
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.values.seed import canonical_seed
from capgame.values.units import SECOND_US, format_clock
from capgame.views.analysis.claims import BetterChoices, RivalScore, Statement, join_statements
from capgame.views.analysis.move_review import MIN_GAIN_POINTS, move_subject, move_without_number
from capgame.views.analysis.rerun import rerun_night
from capgame.views.analysis.trials import Trials
from capgame.views.wording.anomalies import anomaly_name

NOTABLE_GAIN_ONE_IN = 3  # a change is reported if it closes at least 1/3 of the score difference


def compare_with_best(level: Level, run: RunResult, best: RunResult, gap: str = "") -> str:
    """Describe how far a win is behind or ahead of the best known run, and in what respects.

    `gap` is a description of where the run fell behind. If given, it replaces the comparison of totals.
    """
    points = RunComparison(run, best).points
    if points <= 0:  # whatever the best run does better has earned it no points
        text = tr("verdict.ahead-of-the-best", count=-points) if points else tr("verdict.even-with-the-best")
        return Statement(text, rival_score(level, best))
    is_far_behind = points >= MIN_GAIN_POINTS
    extra_moves = len(run.moves_done) - len(best.moves_done)
    advantages = [
        *(_describe_other_values(level, run, best) if is_far_behind else ()),
        *(() if gap else _describe_lead(run, best)),
    ]
    verbs = [tr("common.quoted", move=verb) for verb in _missing_move_kinds(run, best) if run.stars < 3]
    return join_statements(
        Statement(tr("verdict.behind-the-best", count=points), rival_score(level, best)),
        gap,
        tr("verdict.the-best-has", what=join_clauses(advantages)) if advantages else "",
        tr("verdict.other-verbs", verbs=join_names(verbs)) if verbs else "",
        _describe_late_response(level, run, best) if is_far_behind else "",
        tr("verdict.fewer-moves", count=extra_moves) if extra_moves > 0 else "",
    )


def best_known_run(level: Level, seed: str) -> HeadlessRun | None:
    """Return the run of the level's reference play on this night, or None if there is none or it does not win."""
    return _cached_best_run(_NightKey(level, canonical_seed(seed)))


def strongest_rival(level: Level, result: RunResult) -> RunResult | None:
    """Return the result to compare a win with, or None if the level has no winning reference play.

    A reference play leaves time to react, which a player whose game pauses at the page doesn't need. Before it is
    called beaten, it is replayed with each response starting as early as the player's.
    """
    best = best_known_run(level, result.seed)
    if best is None:
        return None
    reference = best.result
    if result.score <= reference.score:
        return reference
    player_moves = moves_by_page(level, result)
    sooner: dict[MoveResult, MoveResult] = {}
    for page, moves in moves_by_page(level, reference).items():
        if page in player_moves and (lead_us := moves[0].at_us - player_moves[page][0].at_us) > 0:
            sooner |= {move: replace(move, at_us=move.at_us - lead_us) for move in moves}
    if not sooner:
        return reference
    trials = Trials(level, reference)
    as_quick = trials.replay(replace(trials.choices, moves=_script_with(level, reference, sooner)))
    return as_quick if as_quick and as_quick.won and as_quick.score > reference.score else reference


def rival_score(level: Level, rival: RunResult) -> RivalScore:
    return RivalScore(RunChoices.of_result(rival, level), rival.score)


def precompute_best_run(level: Level, seed: str) -> None:
    """Fill the cache while the shift is being played, so that the debrief need not wait for this run."""
    best_known_run(level, seed)


@dataclass(frozen=True, slots=True)
class _NightKey:
    level: Level = field(hash=False)
    seed: str


@lru_cache(maxsize=1)
def _cached_best_run(key: _NightKey) -> HeadlessRun | None:
    level = key.level
    seed = key.seed
    play = next((resolve_play(level, play, seed) for play in level.plays if play.name == REFERENCE_PLAY), None)
    if play is None:
        return None
    try:
        best = replace(RunChoices.of_play(play), seed=seed).run(level, traced=False)
    except BadInput:  # the play responds to a page that this night does not have
        return None
    return best if best.result.won else None


def describe_advantages(player_result: RunResult, other: RunResult) -> list[str]:
    """Return clauses that say what the other run does better for customers."""
    return [*_describe_more_served(player_result, other), *_describe_fewer_wrong(player_result, other)]


def _describe_lead(player_result: RunResult, best: RunResult) -> list[str]:
    """Like `describe_advantages`, but always mention the budget on which the best run gains most.

    Counts alone may not show it: the best run may serve fewer requests, but ones with a higher weight.
    """
    uptime = _describe_more_served(player_result, best)
    truth = _describe_fewer_wrong(player_result, best)
    if best.uptime.points - player_result.uptime.points >= best.truth.points - player_result.truth.points:
        return [*(uptime or [tr("verdict.better-uptime")]), *truth]
    return [*uptime, *(truth or [tr("verdict.better-truth")])]


def _describe_more_served(player_result: RunResult, other: RunResult) -> list[str]:
    more = RunComparison(player_result, other).served
    return [tr("verdict.more-served", count=more)] if more > 0 else []


def _describe_fewer_wrong(player_result: RunResult, best: RunResult) -> list[str]:
    """Describe the anomaly kind with the largest difference in cost. Cheap kinds would dominate a total count."""

    def extra_cost(kind: str) -> float:
        player_cost = sum(float(answer.price) for answer in player_result.by_kind.get(kind, ()))
        best_cost = sum(float(answer.price) for answer in best.by_kind.get(kind, ()))
        return player_cost - best_cost

    kind = max(player_result.by_kind, key=extra_cost, default=None)
    if kind is None or best.truth.points <= player_result.truth.points:
        return []
    count = len(player_result.by_kind[kind]) - len(best.by_kind.get(kind, ()))
    return [tr("verdict.fewer-wrong", count=count, kind=anomaly_name(kind, count))] if count > 0 else []


def _missing_move_kinds(run: RunResult, best: RunResult) -> list[str]:
    """Return the kinds of move that only the best run makes: `route`, or `route us` if the player routed others."""
    player_moves = [played.move for played in effective_moves(run)]
    verbs, subjects = (
        {move.verb for move in player_moves},
        {move_subject(move) for move in player_moves},
    )  # membership tests only
    missing = (played.move for played in effective_moves(best) if move_subject(played.move) not in subjects)
    return list(dict.fromkeys(move_subject(move) if move.verb in verbs else move.verb for move in missing))


def effective_moves(run: RunResult) -> list[MoveResult]:
    """Return the completed moves that change something, which excludes probes."""
    return [played for played in run.moves_done if not played.move.row.in_fog]


def _describe_late_response(level: Level, run: RunResult, best: RunResult) -> str:
    """Describe the player's response that lagged the best run's most, or return "" if the delay cost no points."""
    player_moves = moves_by_page(level, run)
    best_moves = moves_by_page(level, best)
    lags = {
        page: player_moves[page][0].at_us - best_moves[page][0].at_us
        for page in player_moves
        if page and page in best_moves
    }
    page = max(lags, key=lambda page: lags[page], default=0)
    seconds = lags.get(page, 0) // SECOND_US
    if seconds < 1:
        return ""
    sooner = {move: replace(move, at_us=move.at_us - seconds * SECOND_US) for move in player_moves[page]}
    as_late = {move: replace(move, at_us=move.at_us + seconds * SECOND_US) for move in best_moves[page]}
    moves = join_names(
        [tr("common.quoted", move=text) for text in dict.fromkeys(move.text for move in player_moves[page])]
    )
    # A late correction also gains when moved earlier. Timing is the cause only if the best run could not have waited.
    if not _closes_much_of_gap(level, run, best, sooner) or _points_gained(level, best, as_late) > -MIN_GAIN_POINTS:
        return ""
    at = format_clock(player_moves[page][0].at_us, tenths=False)
    choices = replace(RunChoices.of_result(run, level), moves=_script_with(level, run, sooner))
    return Statement(tr("verdict.sooner", moves=moves, at=at, count=seconds), BetterChoices(choices))


def _describe_other_values(level: Level, run: RunResult, best: RunResult) -> list[str]:
    """Describe the moves for which the best run uses another number after the same page, if that gains points."""
    best_moves = moves_by_page(level, best)
    changed = {}
    for page, moves in moves_by_page(level, run).items():
        for move in moves:
            prefix = move_without_number(move.move)
            candidates = [
                (abs(other.at_us - move.at_us), other.text)
                for other in best_moves.get(page, ())
                if move_without_number(other.move) == prefix
            ]
            if prefix and candidates and min(candidates)[1] != move.text:
                changed[move] = replace(move, text=min(candidates)[1])
    prefixes = join_names(
        [
            tr("common.quoted", move=text)
            for text in dict.fromkeys(move_without_number(played.move) for played in changed)
        ],
        "",
    )
    if changed and _closes_much_of_gap(level, run, best, changed):
        return [tr("verdict.other-values", moves=prefixes)]
    return []


def moves_by_page(level: Level, run: RunResult) -> dict[int, list[MoveResult]]:
    """Group the effective moves by the time of the last page before them; the key is 0 before the first page."""
    pages = [0, *page_times(draw_night(level, run.seed))]
    by_page = dict[int, list[MoveResult]]()
    for move in effective_moves(run):
        by_page.setdefault(pages[bisect_right(pages, move.at_us) - 1], []).append(move)
    return by_page


def _closes_much_of_gap(
    level: Level, run: RunResult, best: RunResult, replacements: Mapping[MoveResult, MoveResult]
) -> bool:
    """Return whether replacing these moves recovers a notable part of the distance to the best run."""
    gain = _points_gained(level, run, replacements)
    return gain >= MIN_GAIN_POINTS and NOTABLE_GAIN_ONE_IN * gain >= best.score - run.score


def _points_gained(level: Level, run: RunResult, replacements: Mapping[MoveResult, MoveResult]) -> int:
    """Rerun with these moves replaced and return the change in score."""
    return rerun_night(level, run, moves=_script_with(level, run, replacements)).result.score - run.score


def _script_with(level: Level, run: RunResult, replacements: Mapping[MoveResult, MoveResult]) -> tuple[str, ...]:
    """Return the run's script with these moves replaced. Moves pushed past the end are dropped."""
    moves = sorted((replacements.get(move, move) for move in run.moves_done), key=lambda move: move.at_us)
    return tuple(move.line for move in moves if move.at_us < level.duration_us)
