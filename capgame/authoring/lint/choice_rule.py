"""The `choice` rule: in a level whose lesson is the choice of strategy, that choice must matter.

Each offer has a best known play. The choice matters if no script of those plays wins with every offer: either an offer
loses, or the winners need different moves. An offer that is said to lose must not win by a simpler play.

The player chooses before the shift, so a play wins only if it does in every scenario that is still possible then.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from capgame.analyses.reruns.outcome import TrialOutcomes
from capgame.analyses.reruns.trials import make_trial
from capgame.analyses.space import useful_first_moves
from capgame.authoring.lint.findings import LintFinding, finding_for_run
from capgame.authoring.lint.scenarios import choices_for_any_scenario, wins_worst_case, worst_case_trials
from capgame.authoring.lint.variations import page_instants, reference_play
from capgame.errors import BadInput
from capgame.game.config import configure_run, find_offer
from capgame.game.headless import RunChoices
from capgame.game.operator.rules import check_move, offered_moves, supports_verb
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.placement import PLACE, format_placement
from capgame.levels.reference_plays import best_play_name
from capgame.levels.sections.plays import Play
from capgame.levels.timed_moves import parse_written_move
from capgame.sim.moves import Move, MoveKind


def best_plays(level: Level) -> dict[str, Play]:
    """Return the best known play of each offer that has one: `best OFFER`, or else the reference for its own offer."""
    candidates = [
        (offer.name, play) for offer in level.offers for play in level.plays if play.name == best_play_name(offer.name)
    ]
    if (reference := reference_play(level)) is not None:
        candidates.insert(0, (find_offer(level, reference.strategy).name, reference))
    plays = {name: play for name, play in candidates if find_offer(level, play.strategy).name == name}
    return {offer.name: plays[offer.name] for offer in level.offers if offer.name in plays}


def simple_plays(level: Level, offer: str) -> list[RunChoices]:
    """Return the offer's idle play, one for each single move at each page, and one for each other placement."""
    idle = make_trial(level, offer=offer)
    numeric_knobs = offered_moves(configure_run(level, offer=offer)).examples
    tunes = [Move(MoveKind.TUNE, (knob, value)) for knob, values in numeric_knobs.items() for value in values]
    moves = [*useful_first_moves(level, offer), *(tunes if MoveKind.TUNE in level.moves.allow else ())]
    moved = (replace(idle, moves=(f"{instant} {move.text}",)) for instant in page_instants(level) for move in moves)
    return [idle, *moved, *_placed_trials(level, offer)]


def choice_trials(level: Level, known: TrialOutcomes) -> Iterable[RunChoices]:
    if not level.lesson.choice:
        return []
    best = _best_choices(level)
    trials = _worst_cases(level, best, known)
    if not all(trial in known for trial in trials):
        return trials
    if losers := [choices.offer for choices in best if not wins_worst_case(level, choices, known)]:
        rivals = [choices for offer in losers for choices in simple_plays(level, offer)]
    else:
        rivals = [choices for script in _shared_scripts(level) for choices in script]
    return [*trials, *_worst_cases(level, rivals, known)]


def judge_choice(level: Level, outcomes: TrialOutcomes) -> Iterator[LintFinding]:
    if not level.lesson.choice:
        return
    plays = best_plays(level)
    for offer in level.offers:
        if offer.name not in plays:
            happened = tr("lint.choice-no-best", offer=offer.name)
            yield LintFinding("choice", level.path, offer.name, happened, advice=tr("lint.choice-no-best-advice"))
    losers = [
        play for play in plays.values() if not wins_worst_case(level, choices_for_any_scenario(level, play), outcomes)
    ]
    for play in losers:
        yield from _judge_losing_play(level, play, outcomes)
    if losers:
        return
    for script in _shared_scripts(level):
        trials = _worst_cases(level, script, outcomes)
        if all(outcomes[trial].won for trial in trials):
            weakest = min((outcomes[trial].result for trial in trials), key=lambda result: result.score)
            yield LintFinding(
                "choice", level.path, _format_moves(trials[0]), tr("lint.choice-same"), unwanted_win=weakest
            )
            return


def _judge_losing_play(level: Level, play: Play, outcomes: TrialOutcomes) -> Iterator[LintFinding]:
    """Report the first simple play that wins with the offer of a best play that loses."""
    best = choices_for_any_scenario(level, play)
    winners = (choices for choices in simple_plays(level, best.offer) if wins_worst_case(level, choices, outcomes))
    if (winner := next(winners, None)) is None:
        return
    better = worst_case_trials(level, winner, outcomes)[0]
    tried = tr("lint.choice-better", offer=best.offer, moves=_format_moves(better), play=play.name)
    lost = next(trial for trial in worst_case_trials(level, best, outcomes) if not outcomes[trial].won)
    if lost.cause:
        tried = tr("lint.in-scenario", text=tried, scenario=lost.cause)
    advice = tr("lint.choice-better-advice")
    finding = finding_for_run(level, "choice", tried, outcomes[better], where=play.where, advice=advice)
    yield replace(finding, better_run=outcomes[better].result)


def _worst_cases(level: Level, plays: Iterable[RunChoices], known: TrialOutcomes) -> list[RunChoices]:
    return [trial for choices in plays for trial in worst_case_trials(level, choices, known)]


def _placed_trials(level: Level, offer: str) -> list[RunChoices]:
    if level.placement is None:
        return []
    others = (placement for placement in level.placement.placements() if placement != level.placement.start)
    return [make_trial(level, offer=offer, knobs={PLACE: format_placement(placement)}) for placement in others]


def _best_choices(level: Level) -> list[RunChoices]:
    return [choices_for_any_scenario(level, play) for play in best_plays(level).values()]


def _shared_scripts(level: Level) -> Iterator[list[RunChoices]]:
    """Yield each script that every offer can play, once for each offer: no moves, and those of the best plays."""
    names = [offer.name for offer in level.offers]
    for script in (make_trial(level), *_best_choices(level)):
        if all(_offer_accepts_move(level, name, text) for name in names for text in script.moves):
            yield [replace(make_trial(level, offer=name, seed=script.seed), moves=script.moves) for name in names]


def _offer_accepts_move(level: Level, offer: str, text: str) -> bool:
    config = configure_run(level, offer=offer)
    move = parse_written_move(level, text)
    try:
        check_move(config, move)
    except BadInput:
        return False
    return supports_verb(config, move.verb)


def _format_moves(trial: RunChoices) -> str:
    settings = (f"{name}={value}" for name, value in trial.knobs)
    return ", ".join((*settings, *trial.moves)) or tr("lint.choice-no-moves")
