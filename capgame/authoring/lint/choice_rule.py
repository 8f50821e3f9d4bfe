"""The `choice` rule: in a level whose lesson is the choice of strategy, that choice must matter.

Each offer has a best known play. The choice matters if no script of those plays wins with every offer: either an offer
loses, or the winners need different moves. An offer that is said to lose must not win by a simpler play.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from capgame.analyses.reruns.outcome import TrialOutcomes
from capgame.analyses.reruns.trials import make_trial, trial_of_play
from capgame.analyses.space import useful_first_moves
from capgame.authoring.lint.findings import LintFinding, finding_for_run
from capgame.authoring.lint.variations import reference_play
from capgame.errors import BadInput
from capgame.game.config import configure_run, find_offer
from capgame.game.headless import RunChoices
from capgame.game.operator.rules import check_move, offered_moves, supports_verb
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.paging import page_times
from capgame.levels.placement import PLACE, format_placement
from capgame.levels.reference_plays import best_play_name
from capgame.levels.sections.plays import Play
from capgame.sim.moves import Move, MoveKind
from capgame.sim.moves.parser import parse_timed_move


def best_plays(level: Level) -> dict[str, Play]:
    """Return the best known play of each offer that has one: `best OFFER`, or else the reference for its own offer."""
    candidates = [
        (offer.name, play) for offer in level.offers for play in level.plays if play.name == best_play_name(offer.name)
    ]
    if (reference := reference_play(level)) is not None:
        candidates.insert(0, (find_offer(level, reference.strategy).name, reference))
    plays = {name: play for name, play in candidates if find_offer(level, play.strategy).name == name}
    return {offer.name: plays[offer.name] for offer in level.offers if offer.name in plays}


def simple_trials(level: Level, offer: str) -> list[RunChoices]:
    """Return the offer's idle trial, one for each single move at each page, and one for each other placement."""
    idle = make_trial(level, offer=offer)
    numeric_knobs = offered_moves(configure_run(level, offer=offer)).examples
    tunes = [Move(MoveKind.TUNE, (knob, value)) for knob, values in numeric_knobs.items() for value in values]
    moves = [*useful_first_moves(level, offer), *(tunes if MoveKind.TUNE in level.moves.allow else ())]
    moved = (replace(idle, moves=(replace(move, at=at).line,)) for at in page_times(level) for move in moves)
    return [idle, *moved, *_placed_trials(level, offer)]


def choice_trials(level: Level, known: TrialOutcomes) -> Iterable[RunChoices]:
    if not level.lesson.choice:
        return []
    best = _best_trials(level)
    if not all(trial in known for trial in best):
        return best
    if losers := [trial.offer for trial in best if not known[trial].won]:
        return [*best, *(trial for offer in losers for trial in simple_trials(level, offer))]
    return [*best, *(trial for trials in _shared_scripts(level) for trial in trials)]


def judge_choice(level: Level, outcomes: TrialOutcomes) -> Iterator[LintFinding]:
    if not level.lesson.choice:
        return
    plays = best_plays(level)
    for offer in level.offers:
        if offer.name not in plays:
            happened = tr("lint.choice-no-best", offer=offer.name)
            yield LintFinding("choice", level.path, offer.name, happened, advice=tr("lint.choice-no-best-advice"))
    losers = {name: play for name, play in plays.items() if not outcomes[trial_of_play(level, play)].won}
    for name, play in losers.items():
        if better := next((trial for trial in simple_trials(level, name) if outcomes[trial].won), None):
            tried = tr("lint.choice-better", offer=name, moves=_format_moves(better), play=play.name)
            advice = tr("lint.choice-better-advice")
            finding = finding_for_run(level, "choice", tried, outcomes[better], where=play.where, advice=advice)
            yield replace(finding, better_run=outcomes[better].result)
    if losers:
        return
    for trials in _shared_scripts(level):
        if all(outcomes[trial].won for trial in trials):
            weakest = min((outcomes[trial].result for trial in trials), key=lambda result: result.score)
            yield LintFinding(
                "choice", level.path, _format_moves(trials[0]), tr("lint.choice-same"), unwanted_win=weakest
            )
            return


def _placed_trials(level: Level, offer: str) -> list[RunChoices]:
    if level.placement is None:
        return []
    others = (placement for placement in level.placement.placements() if placement != level.placement.start)
    return [make_trial(level, offer=offer, knobs={PLACE: format_placement(placement)}) for placement in others]


def _best_trials(level: Level) -> list[RunChoices]:
    return [trial_of_play(level, play) for play in best_plays(level).values()]


def _shared_scripts(level: Level) -> Iterator[list[RunChoices]]:
    """Yield each script that every offer can play, as one trial per offer: no moves, and those of the best plays."""
    names = [offer.name for offer in level.offers]
    for script in (make_trial(level), *_best_trials(level)):
        if all(_offer_accepts_move(level, name, text) for name in names for text in script.moves):
            yield [replace(make_trial(level, offer=name, seed=script.seed), moves=script.moves) for name in names]


def _offer_accepts_move(level: Level, offer: str, text: str) -> bool:
    config = configure_run(level, offer=offer)
    move = parse_timed_move(text)
    try:
        check_move(config, move)
    except BadInput:
        return False
    return supports_verb(config, move.verb)


def _format_moves(trial: RunChoices) -> str:
    settings = (f"{name}={value}" for name, value in trial.knobs)
    return ", ".join((*settings, *trial.moves)) or tr("lint.choice-no-moves")
