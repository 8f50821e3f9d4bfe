"""Finds the edits after which a level would teach something else.

The search can't know what a level is meant to teach. Where its own promises or a default decided which strategy wins,
or why another loses, it tells the author how to decide otherwise.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.analyses.reruns.runner import Runner
from capgame.authoring.lint.promises import STAR_STEP, Promises, weak_promises
from capgame.authoring.lint.variations import PLAN_LESSON
from capgame.authoring.search.diagnosis import WEAKER_MODEL_EDIT
from capgame.authoring.search.edits import Edit, canonical_section, edit_of_targets
from capgame.authoring.search.frontier import FoundPlay, SearchResult
from capgame.authoring.search.ownership import without_found_promises
from capgame.authoring.search.saved_runs import SavedRuns
from capgame.authoring.search.standings import best_standings, lacks_useful_move
from capgame.authoring.search.targets import ConfirmedPlay, SearchObstacle, propose_targets
from capgame.authoring.search.tuning import Tuner
from capgame.authoring.search.writing import own_play_names
from capgame.errors import BadInput
from capgame.game.headless import RunChoices
from capgame.i18n import join_names, tr
from capgame.levels.level import Level
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.runtime.pools.base import Pool
from capgame.sim.workloads import WORKLOADS
from capgame.values.units import format_fraction
from capgame.views.playback.weaker_model import STALE_KINDS, WEAKER_MODEL

STRICT_CORRECTNESS = 0.99  # what a level promises if it says nothing


def describe_stricter_winner(level: Level, result: SearchResult) -> str:
    """If the reference wins only because the search lowered `correctness`, name promises that let another offer win."""
    targets = result.targets
    start = Promises.of_level(without_found_promises(level))
    if isinstance(targets, SearchObstacle) or targets.promises.correctness >= start.correctness:
        return ""
    offer = targets.reference.offer
    lost = [night for play in result.plays if play.choices == targets.reference for night in play.nights]
    if all(night.correctness >= start.correctness for night in lost):
        return ""
    others = [ConfirmedPlay(play.choices, play.nights) for play in result.plays if play.offer != offer]
    stricter = propose_targets(others, start, lost, kept=("correctness",))
    if isinstance(stricter, SearchObstacle) or weak_promises(stricter.promises):
        return ""
    edit = edit_of_targets(level, stricter.promises.texts).describe(level)
    return tr("search.stricter-winner", offer=offer, other=stricter.reference.offer, edit=edit)


def describe_default_model(level: Level, result: SearchResult, pool: Pool, saved: SavedRuns) -> str:
    """Say what `model: eventual` would change for the offers that have stale reads and never win.

    One of them may become the best. Otherwise its stale reads may hide the harm that the level is about.
    """
    if not _is_model_open(level):
        return ""
    best = best_standings(level, result)
    plays = [*(standing.play for standing in best), *(play for play in result.plays if play.is_idle)]
    never_won = {standing.play.offer for standing in best if not standing.wins}
    stale = [play for play in plays if play.offer in never_won and any(map(_stale_reads, play.nights))]
    if not stale:
        return ""
    replayed = _replay(level, WEAKER_MODEL_EDIT, [play.choices for play in plays], result, pool, saved)
    losers = {play.offer for play in stale}
    return _describe_new_winner(level, losers, replayed) or _describe_hidden_harm(level, stale, replayed)


def describe_strictest_model(level: Level, result: SearchResult, pool: Pool, saved: SavedRuns) -> str:
    """If the lint objects to a win without a move, name the model under which that offer loses on every seed."""
    targets = result.targets
    strictest = WORKLOADS[level.workload.kind].models[0]
    if level.shipped or level.products or level.score.model == strictest or not lacks_useful_move(level, result):
        return ""
    promises = Promises.of_level(level) if isinstance(targets, SearchObstacle) else targets.promises
    idle_winners = [play.choices for play in result.plays if play.is_idle and _always_wins(play, promises)]
    keys = {"model": strictest}
    replayed = _replay(level, Edit("score", keys), idle_winners, result, pool, saved)
    tighter = replace(promises, correctness=max(promises.correctness, STRICT_CORRECTNESS))
    for kept in (promises, tighter):
        if losers := [play for play in replayed if _always_loses(play, kept)]:
            edit = edit_of_targets(level, {**keys, **kept.texts_that_differ(promises)}).describe(level)
            return tr("search.strictest-model", offer=losers[0].choices.offer, model=level.score.model, edit=edit)
    return ""


def describe_rescued_offers(level: Level, result: SearchResult, pool: Pool, saved: SavedRuns) -> str:
    """If the choice is the lesson and the reference wins without its moves, name the offers that need a move to win."""
    targets = result.targets
    if isinstance(targets, SearchObstacle) or level.shipped or not level.lesson.choice:
        return ""
    if level.lesson.without not in ((), PLAN_LESSON):
        return ""
    unattended = [play for play in result.plays if not play.moves]
    win_unattended = {play.offer for play in unattended if any(map(targets.stars_for, play.nights))}
    _, *others = best_standings(level, result)
    rescued = [other.play.offer for other in others if other.wins and other.play.offer not in win_unattended]
    if not rescued:
        return ""
    reference = _play_on_seeds(level, [replace(targets.reference, moves=())], result, pool, saved)
    if not any(_always_wins(play, targets.promises) for play in reference):
        return ""
    edit = Edit("moves", {"allow": []}).describe(level)
    return tr("search.rescued", offers=join_names(rescued), count=len(rescued), edit=edit)


def _describe_new_winner(level: Level, losers: Collection[str], replayed: Sequence[ConfirmedPlay]) -> str:
    """Name the one of the `losers` that wins on every seed of the replay, clearly ahead of all other offers."""
    promises = Promises.of_level(without_found_promises(level))

    def lowest_score(play: ConfirmedPlay) -> int:
        return min(map(promises.score, play.nights))

    winners = [play for play in replayed if _always_wins(play, promises)]
    winner = max(winners, key=lowest_score, default=None)
    if winner is None or winner.choices.offer not in losers:
        return ""
    rivals = [play for play in winners if play.choices.offer not in losers]
    if any(lowest_score(rival) + STAR_STEP > lowest_score(winner) for rival in rivals):
        return ""
    return tr(
        "search.weaker-winner",
        offer=winner.choices.offer,
        model=level.score.model,
        edit=WEAKER_MODEL_EDIT.describe(level),
        uptime=format_fraction(min(night.uptime for night in winner.nights)),
        correctness=format_fraction(min(night.correctness for night in winner.nights)),
    )


def _describe_hidden_harm(level: Level, plays: Sequence[FoundPlay], replayed: Sequence[ConfirmedPlay]) -> str:
    """Name an offer whose wrong answers are mostly stale reads, and which does too much other harm in the replay."""
    promises = Promises.of_level(without_found_promises(level))
    first_nights = {play.choices: play.nights[0] for play in replayed}
    for play in plays:
        before = play.nights[0]
        after = first_nights.get(play.choices)
        if not play.is_idle or after is None or after.correctness >= promises.correctness:
            continue
        if not after.keeps_contracts:  # the offer loses under any model
            continue
        total = sum(before.result.counts.values())
        halves_the_cost = 2 * (1 - after.correctness) < 1 - before.correctness  # not if stale reads are cheap anyway
        if halves_the_cost and 2 * _stale_reads(before) > total:
            return tr(
                "search.hidden-harm",
                offer=play.offer,
                stale=_stale_reads(before),
                total=total,
                model=level.score.model,
                edit=WEAKER_MODEL_EDIT.describe(level),
                left=sum(after.result.counts.values()),
            )
    return ""


def _is_model_open(level: Level) -> bool:
    """Return whether the author has chosen neither the model nor the reference, and the workload has a weaker model."""
    if level.shipped or level.products or WEAKER_MODEL not in WORKLOADS[level.workload.kind].models:
        return False
    return "model" not in canonical_section(level, "score") and REFERENCE_PLAY not in own_play_names(level)


def _always_wins(play: FoundPlay | ConfirmedPlay, promises: Promises) -> bool:
    return all(promises.load(night) <= 1 for night in play.nights)


def _always_loses(play: ConfirmedPlay, promises: Promises) -> bool:
    return all(promises.load(night) > 1 for night in play.nights)


def _stale_reads(night: TrialOutcome) -> int:
    return sum(night.result.counts.get(kind, 0) for kind in STALE_KINDS)


def _replay(
    level: Level, edit: Edit, plays: list[RunChoices], result: SearchResult, pool: Pool, saved: SavedRuns
) -> list[ConfirmedPlay]:
    """Return the plays with their results on the search's seeds, after an edit; none if the level can't take it."""
    try:
        edited = edit.apply(level)
    except BadInput:
        return []
    return _play_on_seeds(edited, plays, result, pool, saved)


def _play_on_seeds(
    level: Level, plays: list[RunChoices], result: SearchResult, pool: Pool, saved: SavedRuns
) -> list[ConfirmedPlay]:
    runner = Runner(level, pool, saved=saved.search.load(level))
    tuner = Tuner(level, runner, result.seeds)
    tuner.confirm(plays)
    saved.search.store(level, runner.completed)
    return [*tuner.plays.values()]
