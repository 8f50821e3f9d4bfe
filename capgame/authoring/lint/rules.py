"""The lint rules for levels. Each has a function that lists the trials it needs and one that judges their outcomes.

- A finding ends with advice: its own, or else its rule's.
- A rule is skipped if another already reports the cause. For example, a losing reference play is not also tried late.
- A level without `lesson` opts out of the rules about losing, since a tutorial may be impossible to lose.
- If the lesson is the choice of strategy, the `choice` rule replaces the rules that demand a harder shift.
- Outside a drill, no player gets another scenario on the level's own seed. A lost star or a slow player's loss there
  may be bad luck, so it counts only if it happens again on a seed that selects the scenario.
- A trial of a drill is judged by its worst scenario. The rules against one play for every cause skip a drill.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from pathlib import Path

from capgame.analyses.reruns.outcome import TrialOutcome, TrialOutcomes
from capgame.analyses.reruns.trials import make_trial, trial_of_play, trial_on_night
from capgame.authoring.lint.choice_rule import choice_trials, judge_choice
from capgame.authoring.lint.findings import LintFinding, finding_for_run, finding_for_unwanted_win
from capgame.authoring.lint.lesson_rule import judge_lesson, lesson_trials
from capgame.authoring.lint.promises import THIRD_STAR_MIN, Promises, advise_easier, advise_harder, advise_raising
from capgame.authoring.lint.scenarios import level_in_scenario, trial_per_scenario, worst_case_trials
from capgame.authoring.lint.variations import (
    OTHER_NIGHTS,
    REACTION_TIME_US,
    cause_blind_scripts,
    delayed_moves,
    delayed_trial,
    fixed_timing_trials,
    idle_trials,
    is_forewarned,
    latest_page_time,
    opening_move_trials,
    other_night_seeds,
    other_night_trials,
    play_on_second_night,
    play_per_cause,
    precedes_surprise,
    reference_play,
    route_all_to_one_node_trials,
    scored_plays,
    single_move_trials,
    timed_moves,
    uses_lesson,
)
from capgame.errors import BadInput, with_advice
from capgame.game.config import RunConfig, configure_run
from capgame.game.headless import RunChoices
from capgame.game.operator.rules import check_move
from capgame.game.shell_commands import quoted_file_arguments
from capgame.i18n import join_names, tr, tr_lazy
from capgame.levels.editing.found_plays import found_play_names
from capgame.levels.forecast import BEFORE_SHIFT, forecast_at, reveals_night
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.levels.paging import console_opens_at, page_calls, page_times
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.levels.scenarios import force_cause, nights_by_scenario
from capgame.levels.sections.causes import IF_KEY, OR_KEYWORD
from capgame.levels.sections.plays import Play
from capgame.levels.timed_moves import moves_on_night
from capgame.sim.moves import VERBS, parse_move
from capgame.sim.moves.parser import split_command
from capgame.values.units import SECOND_US, format_duration, format_seconds

GOOD_NIGHTS_MIN = 8  # the reference must earn three stars on this many of the other nights


@dataclass(frozen=True, slots=True)
class NightStatistics:
    """The reference play's results on other seeds. They matter when each player gets a seed (`--seed-per`)."""

    tried: int  # the number of seeds
    won: int
    lowest: int  # score, as are the next two
    median: int
    highest: int
    blind: int | None = None  # nights won by replaying its moves at fixed times; None if not tried

    def __str__(self) -> str:
        scores = tr("linter.scores", lowest=self.lowest, highest=self.highest, median=self.median)
        blind = "" if self.blind is None else f"; {tr('lint.blind-tally', won=self.blind, nights=OTHER_NIGHTS)}"
        return tr("linter.nights", won=self.won, tried=self.tried, scores=scores, blind=blind)


def winning_reference(level: Level, outcomes: TrialOutcomes) -> Play | None:
    """Return the reference play if its outcome is known and is a win, otherwise None."""
    play = reference_play(level)
    outcome = outcomes.get(trial_of_play(level, play)) if play is not None else None
    return play if outcome is not None and outcome.won else None


def robustness_trials(level: Level, outcomes: TrialOutcomes) -> Iterable[RunChoices]:
    """Return the fewest other nights that could satisfy the `robust` rule: one more for each below three stars."""
    play = winning_reference(level, outcomes)
    if play is None:
        return []
    nights = other_night_trials(level, play)
    wanted, below_three_stars = 0, 0
    while wanted < min(GOOD_NIGHTS_MIN + below_three_stars, len(nights)):
        night = nights[wanted]
        below_three_stars += night in outcomes and outcomes[night].stars < 3
        wanted += 1
    return nights[:wanted]


def _judge_robust(level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
    """Report too few three-star nights. An occasional loss is only a note, for those who give each player a seed."""
    play = winning_reference(level, outcomes)
    if play is None:
        return
    trials = list(robustness_trials(level, outcomes))
    results = [outcomes[trial] for trial in trials]
    won = sum(outcome.won for outcome in results)
    three_stars = sum(outcome.stars == 3 for outcome in results)
    worst = min(trials, key=lambda trial: outcomes[trial].score)
    if min(won, three_stars) < GOOD_NIGHTS_MIN:
        tally = tr("linter.other-nights", seeds=OTHER_NIGHTS, won=won, third=three_stars)
        tried = tr("linter.not-robust", tried=tally, enough_seeds=GOOD_NIGHTS_MIN, seed=worst.seed)
        yield finding_for_run(level, "robust", tried, outcomes[worst], where=play.where)
    elif won < len(results):
        lost = tr("linter.loses", count=len(results), lost=len(results) - won)
        tried = tr("linter.unlucky", lost=lost, seed=worst.seed)
        yield finding_for_run(level, "robust", tried, outcomes[worst], where=play.where, note=True)


def night_statistics(level: Level, outcomes: TrialOutcomes) -> NightStatistics | None:
    """Summarize the reference on other nights. Return None if it does not win its own night."""
    results = [outcomes[trial] for trial in robustness_trials(level, outcomes)]
    if not results:
        return None
    scores = sorted(outcome.score for outcome in results)
    won = sum(outcome.won for outcome in results)
    return NightStatistics(
        len(results), won, scores[0], scores[len(scores) // 2], scores[-1], count_blind_wins(level, outcomes)
    )


_BACKTICKED = re.compile(r"`([^`]+)`")


def unusable_hint_commands(level: Level) -> Iterator[tuple[str, str]]:
    """Yield (command, reason) for each backticked move in a hint that no offer accepts."""
    configs = [configure_run(level, offer=offer.name) for offer in level.offers]
    for text in (text for hint in level.hints for text in _BACKTICKED.findall(hint)):
        reasons = [_why_move_is_illegal(config, text) for config in configs]
        if all(reasons):
            yield text, reasons[0]


def _why_move_is_illegal(config: RunConfig, text: str) -> str:
    """Return why a move is rejected, or "" if it is legal or the text is not a verb with arguments."""
    verb, args = split_command(text)
    if verb not in VERBS or not args:
        return ""
    try:
        check_move(config, parse_move(text))
    except BadInput as error:
        return str(error)
    return ""


THREE_STAR_CLAIMS = ("stars is 3", "stars >= 3")
LOSS_CLAIM = "outcome is lost"
BLIND_WINS_MAX = 3
THIRD_STAR_SLACK_MAX = 200  # points below the reference
QUIET_END_MAX_US = 30 * SECOND_US


Requirement = Callable[[Level, TrialOutcomes], str]  # returns what is missing, or ""


def _needs_reference(level: Level, _: TrialOutcomes) -> str:
    return "" if reference_play(level) else tr("lint.skip-no-reference")


def _needs_winning_reference(level: Level, outcomes: TrialOutcomes) -> str:
    return _needs_reference(level, outcomes) or (
        "" if winning_reference(level, outcomes) else tr("lint.skip-reference-loses")
    )


def _needs_lesson(level: Level, _: TrialOutcomes) -> str:
    if level.lesson.without:
        return ""
    return tr("lint.skip-only-choice") if level.lesson.choice else tr("lint.skip-no-lesson")


def _needs_choice_lesson(level: Level, _: TrialOutcomes) -> str:
    return "" if level.lesson.choice else tr("lint.skip-no-choice")


def _needs_no_choice_lesson(level: Level, _: TrialOutcomes) -> str:
    return tr("lint.skip-choice") if level.lesson.choice else ""


def _needs_no_foresight_waiver(level: Level, _: TrialOutcomes) -> str:
    return tr("lint.skip-foresight") if level.lesson.foresight else ""


def _needs_idle_loss(level: Level, outcomes: TrialOutcomes) -> str:
    return tr("lint.skip-idle-wins") if all(outcomes[trial].won for trial in idle_trials(level)) else ""


def _needs_causes(level: Level, _: TrialOutcomes) -> str:
    return "" if level.causes else tr("lint.skip-no-causes")


def _needs_no_drill(level: Level, _: TrialOutcomes) -> str:
    return tr("lint.skip-drill") if level.drill else ""


def _needs_early_console(level: Level, _: TrialOutcomes) -> str:
    return tr("lint.skip-drill-pages") if level.drill else ""


def _needs_later_act(level: Level, _: TrialOutcomes) -> str:
    return "" if level.act > 1 else tr("lint.skip-first-act")


def _needs_plays(level: Level, _: TrialOutcomes) -> str:
    return "" if level.plays else tr("lint.skip-no-plays")


def _needs_hints(level: Level, _: TrialOutcomes) -> str:
    return "" if level.hints else tr("lint.skip-no-hints")


@dataclass(frozen=True, slots=True)
class LintRule:
    """One lint rule. `promise` states what it guarantees about a level that passes."""

    name: str
    promise: str
    # Called with the outcomes so far, and again after each round of trials.
    trials: Callable[[Level, TrialOutcomes], Iterable[RunChoices]]
    judge: Callable[[Level, TrialOutcomes], Iterable[LintFinding]]
    advice: str
    run_to_end: bool = True  # False if the rule only needs to know whether a trial wins
    requirements: tuple[Requirement, ...] = ()
    drill_advice: str = ""  # replaces `advice` in a drill

    def skip_reason(self, level: Level, outcomes: TrialOutcomes) -> str:
        """Return why the rule cannot be evaluated for this level, or "" if it can."""
        if any(trial in outcomes and outcomes[trial].crash for trial in self.trials(level, outcomes)):
            return tr("crashes.lint-skipped")
        return next(filter(None, (requirement(level, outcomes) for requirement in self.requirements)), "")

    def findings(self, level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
        """Yield the rule's findings, with advice appended to all but notes."""
        usual_advice = self.drill_advice if level.drill and self.drill_advice else self.advice
        for finding in self.judge(level, outcomes):
            advice = finding.advice or _search_advice(level, finding) or usual_advice
            wants_numbers = finding.unwanted_win or not finding.advice
            numbers = _score_advice(level, outcomes, finding) if wants_numbers else ""
            if numbers:
                advice = tr("linter.or-else", first=numbers, second=advice)
            happened = str(finding.happened)
            advised = replace(finding, happened=with_advice(happened, advice), measured=with_advice(happened, numbers))
            yield finding if finding.is_note else advised


def _lacks_faults(level: Level) -> bool:
    """Return whether the player has nothing to respond to on any night."""
    return not (level.faults or level.causes or level.pages)


def _search_advice(level: Level, finding: LintFinding) -> str:
    """Advise a search if the level lacks a winning play, or one that a search wrote no longer ends as it did."""
    if finding.rule == "winnable" and _lacks_faults(level):
        return tr("search.needs-faults", file=quoted_file_arguments(level))
    name = next((play.name for play in level.plays if play.where == finding.where), None)
    is_file = Path(level.path).is_file()  # `--write` can't edit a pipe
    if is_file and finding.rule in ("plays", "winnable") and name and name in found_play_names(level):
        return tr("search.again", file=quoted_file_arguments(level))
    return tr("search.find-one", file=quoted_file_arguments(level)) if finding.rule == "winnable" else ""


def _score_advice(level: Level, outcomes: TrialOutcomes, finding: LintFinding) -> str:
    """Name values of `score` that remove the finding and suit every run of the reference, or return ""."""
    own, late, others = (
        [outcomes[trial] for trial in trials(level, outcomes) if trial in outcomes and outcomes[trial].summary]
        for trials in (_reference_trials, _late_trials, robustness_trials)
    )
    if level.products or not own:
        return ""
    starred = own + sorted(others, key=lambda night: (not night.keeps_contracts, -night.score))[:GOOD_NIGHTS_MIN]
    if finding.unwanted_win:
        return advise_harder(level, TrialOutcome(finding.unwanted_win), starred + late)
    is_about_a_run = finding.rerun_command and finding.rule in ("winnable", "in-time", "robust")
    return advise_easier(level, late, starred) if is_about_a_run else ""


def _reference_trials(level: Level, _: TrialOutcomes) -> Iterable[RunChoices]:
    play = reference_play(level)
    return [] if play is None else [trial_of_play(level, variant) for variant in scored_plays(level, play).values()]


def _reference_per_cause(level: Level) -> dict[str, Play]:
    play = reference_play(level)
    return {} if play is None else play_per_cause(level, play)


def _label_with_cause(label: str, cause: str) -> str:
    return f"{label} ({cause})" if cause else label


def _second_night(level: Level, variant: Play) -> Play | None:
    reference = reference_play(level)
    assert reference is not None, "the variant is one of the reference"
    return play_on_second_night(level, reference, variant.scenario)


def _winnable_trials(level: Level, outcomes: TrialOutcomes) -> Iterable[RunChoices]:
    reference = reference_play(level)
    plays = scored_plays(level, reference).values() if reference else ()
    return [trial for play in plays for trial in _three_star_chances(level, play, outcomes)]


def _three_star_chances(level: Level, play: Play, known: TrialOutcomes) -> list[RunChoices]:
    """Return the play's trial, and that of its second night if it wins with too few stars."""
    trial = trial_of_play(level, play)
    is_close = trial in known and known[trial].won and known[trial].stars < 3
    second = _second_night(level, play) if is_close else None
    return [trial, trial_of_play(level, second)] if second else [trial]


def _judge_winnable(level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
    reference = reference_play(level)
    if reference is None:
        yield LintFinding("winnable", level.path, tr("linter.the-reference-named"), tr("linter.no-reference"))
        return
    for cause, play in scored_plays(level, reference).items():
        trials = _three_star_chances(level, play, outcomes)
        if all(outcomes[trial].stars < 3 for trial in trials):
            tried = _label_with_cause(tr("linter.the-reference-play"), cause)
            yield finding_for_run(level, "winnable", tried, outcomes[trials[0]], where=play.where)
    early = _judge_early_drill_moves(level, reference) if level.drill else _judge_early_moves(level)
    yield from dict.fromkeys(early)  # scenarios may share a move


def _judge_early_moves(level: Level) -> Iterable[LintFinding]:
    for play in _reference_per_cause(level).values():
        scenario = level_in_scenario(level, play.scenario)
        for at, move in timed_moves(level, play):
            if latest_page_time(scenario, at, play.seed) is not None:  # a move at its instant is fair: the clock pauses
                continue
            tried = tr("linter.reference-move", line=move.line)
            if not is_forewarned(scenario, at, play.seed):
                yield LintFinding("winnable", play.where, tried, tr("linter.before-page"))
            elif precedes_surprise(scenario, at, play.seed):  # only the author knows which fault the move is for
                yield LintFinding("winnable", play.where, tried, tr("linter.before-surprise"), is_note=True)


def _judge_early_drill_moves(level: Level, play: Play) -> Iterable[LintFinding]:
    """Report the moves that every scenario refuses. One that only a calm scenario refuses does no harm."""
    nights = nights_by_scenario(level, play.seed).values()
    for line in play.moves:
        if not any(_is_made_after_page(night, line) for night in nights):
            tried = tr("linter.reference-move", line=line)
            yield LintFinding("winnable", play.where, tried, tr("lint.never-made"), advice=tr("lint.time-from-page"))


def _is_made_after_page(night: Level, line: str) -> bool:
    return any((move.at or 0) >= console_opens_at(night) for move in moves_on_night(night, [line]))


def _late_trials(level: Level, outcomes: TrialOutcomes) -> Iterable[RunChoices]:
    if winning_reference(level, outcomes) is None:
        return []
    return [trial for play in _plays_with_moves(level).values() for trial in _slow_chances(level, play, outcomes)]


def _slow_chances(level: Level, play: Play, known: TrialOutcomes) -> list[RunChoices]:
    """Return the play's slow trials, and those of its second night if they all lose."""
    trials = _slow_plays(level, play)
    is_lost = trials and all(trial in known and not known[trial].won for trial in trials)
    second = _second_night(level, play) if is_lost else None
    return [*trials, *_slow_plays(level, second)] if second else trials


def delayed_reference_trials(level: Level) -> list[RunChoices]:
    """Return the reference with a slow player's timing, for each cause where all moves still fit in the shift."""
    return [trial for play in _plays_with_moves(level).values() for trial in _slow_plays(level, play)]


def _plays_with_moves(level: Level) -> dict[str, Play]:
    return {cause: play for cause, play in _reference_per_cause(level).items() if play.moves}


def _slow_plays(level: Level, play: Play) -> list[RunChoices]:
    """Return the play of a slow player who plans from the forecast, and of one who doesn't. One of them must win."""
    ways = (True,) if reveals_night(level) else (True, False)
    in_time = (way for way in ways if not _move_delayed_past_end(level, play, plans_ahead=way))
    return [*dict.fromkeys(delayed_trial(level, play, plans_ahead=way) for way in in_time)]


def _judge_in_time(level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
    is_note = reveals_night(level)
    for cause, play in _plays_with_moves(level).items():
        tried = tr(
            "linter.answering-late",
            play=_label_with_cause(tr("linter.the-reference"), cause),
            late=format_duration(REACTION_TIME_US),
        )
        if not (trials := _slow_chances(level, play, outcomes)):
            move = _move_delayed_past_end(level, play, plans_ahead=True)
            yield LintFinding("in-time", play.where, tried, tr("linter.after-shift", move=move), is_note=is_note)
        elif winning_reference(level, outcomes) and not any(outcomes[trial].won for trial in trials):
            yield finding_for_run(level, "in-time", tried, outcomes[trials[0]], where=play.where, note=is_note)


def _move_delayed_past_end(level: Level, play: Play, *, plans_ahead: bool) -> str:
    """Return the first delayed move that falls after the end of the shift, or ""."""
    moves = delayed_moves(level, play, plans_ahead=plans_ahead)
    return next((move.line for move in moves if (move.at or 0) >= level.duration_us), "")


def _loss_trials(level: Level, _: TrialOutcomes) -> Iterable[RunChoices]:
    return idle_trials(level) if level.lesson.without else []


def _left_alone_trials(level: Level, outcomes: TrialOutcomes) -> Iterable[RunChoices]:
    return [trial for idle in _loss_trials(level, outcomes) for trial in worst_case_trials(level, idle, outcomes)]


def _judge_left_alone(level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
    """Yield a finding for each run without moves that should lose but wins."""
    for idle in _loss_trials(level, outcomes):
        if outcomes[idle].won:
            finding = finding_for_unwanted_win(level, "left-alone", tr("linter.idle", offer=idle.offer), outcomes[idle])
            yield replace(finding, advice=_idle_win_advice(level, outcomes, idle))


def _idle_win_advice(level: Level, outcomes: TrialOutcomes, idle: RunChoices) -> str:
    """Return advice for a win that a longer fault would not prevent, or else ""."""
    if _lacks_faults(level):
        return tr("linter.add-faults")
    if lost := [trial.cause for trial in worst_case_trials(level, idle, outcomes) if not outcomes[trial].won]:
        return tr("lint.lucky-night-advice", lost=join_names(lost))
    if level.products:
        return ""
    play = winning_reference(level, outcomes)
    reference = outcomes[trial_of_play(level, play)] if play else None
    if raising := advise_raising(Promises.of_level(level), outcomes[idle], reference):
        return raising
    unattended = outcomes[idle]
    if unattended.stars < 3 or len(level.offers) == 1:
        return ""
    if unattended.uptime == unattended.correctness == 1:  # the fault does it no harm, however long it lasts
        return tr("linter.idle-is-lesson", offer=idle.offer, file=quoted_file_arguments(level))
    return tr("linter.idle-is-lesson-or-longer", offer=idle.offer)


def _needs_move_advice(level: Level) -> str:
    """No fault or price makes a move necessary in a level that allows none."""
    if level.moves.allow or level.lesson.choice:
        return tr("linter.needs-no-move")
    return tr("linter.allows-no-move")


def _trick_trials(level: Level, outcomes: TrialOutcomes) -> Iterable[RunChoices]:
    """Return simple scripts that should not win. Those that use the lesson's own moves are allowed to."""
    tried = [*route_all_to_one_node_trials(level), *single_move_trials(level)] if level.lesson.without else []
    tricks = [trial for trial in tried if not uses_lesson(level, trial)]
    if level.drill:
        tricks = [*_limit_to_lost_scenarios(level, tricks, outcomes)]
    return [*_loss_trials(level, outcomes), *tricks]


def _limit_to_lost_scenarios(level: Level, tricks: Iterable[RunChoices], known: TrialOutcomes) -> Iterator[RunChoices]:
    """Give a drill's tricks an `if` for the scenarios that their offer loses when idle. The others need no move."""
    for trick in tricks:
        idle = known.get(make_trial(level, offer=trick.offer))
        if idle is None or idle.summary is None or idle.won:
            continue
        condition = f" {OR_KEYWORD} ".join(result.cause for result in idle.result.scenarios if not result.won)
        yield replace(trick, moves=tuple(f"{move} {IF_KEY} {condition}" for move in trick.moves))


def _judge_tricks(level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
    """Report winning tricks, except for offers that win when idle, which `left-alone` already reports."""
    idle_winners = {idle.offer for idle in _loss_trials(level, outcomes) if outcomes[idle].won}
    for trial in _trick_trials(level, outcomes):
        if outcomes[trial].won and trial.offer not in idle_winners:
            yield finding_for_unwanted_win(level, "tricks", f"{trial.offer}: {', '.join(trial.moves)}", outcomes[trial])


def _foresight_trials(level: Level, _: TrialOutcomes) -> Iterable[RunChoices]:
    return opening_move_trials(level) if level.lesson.without and not level.lesson.foresight else []


def _judge_foresight(level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
    """Report each offer's best script that wins by acting before any page. Its other such wins have the same cause."""
    winning = [trial for trial in _foresight_trials(level, outcomes) if outcomes[trial].won]
    for offer in level.offers:
        if offer_wins := [trial for trial in winning if trial.offer == offer.name]:
            best = max(offer_wins, key=lambda trial: (outcomes[trial].score, -len(trial.moves)))
            tried = tr("linter.foresight", name=offer.name, moves=", ".join(best.moves))
            yield finding_for_unwanted_win(level, "foresight", tried, outcomes[best])


def _cause_trials(level: Level, outcomes: TrialOutcomes) -> Iterable[RunChoices]:
    play = winning_reference(level, outcomes)
    if play is None or level.drill or not level.causes:
        return []
    return [trial for trials in _cause_blind_trials(level, play, outcomes).values() for trial in trials]


def _cause_blind_trials(level: Level, play: Play, known: TrialOutcomes) -> dict[str, list[RunChoices]]:
    """Return each script in every scenario. One that wins them all also plays other nights, to rule out luck."""
    seeds = other_night_seeds(level, play)[: len(level.causes)]
    trials = {}
    for name, script in cause_blind_scripts(level, play).items():
        trials[name] = [*trial_per_scenario(level, script).values()]
        if all(trial in known and known[trial].won for trial in trials[name]):
            trials[name] += [trial_on_night(level, replace(script, seed=seed)) for seed in seeds]
    return trials


def _judge_causes(level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
    play = winning_reference(level, outcomes)
    if play is None or level.drill or not level.causes:
        return
    yield from _guessed_knobs(level, play)
    is_planned = reveals_night(level)  # then there is nothing to diagnose, and the stars tell the plans apart
    for name, trials in _cause_blind_trials(level, play, outcomes).items():
        if all(outcomes[trial].won for trial in trials):
            costs_a_star = any(outcomes[trial].result.stars < 3 for trial in trials)
            if costs_a_star and level.placement:  # a good design is meant to win under every cause
                continue
            is_note = is_planned and costs_a_star
            tried = tr("lint.one-answer", cause=name) if name else tr("lint.all-answers")
            advice = "" if any(trial.moves for trial in trials) else tr("lint.one-design-advice")
            happened = tr("lint.wins-with-every-cause")
            yield LintFinding("causes", play.where, tried, happened, is_note=is_note, advice=advice)
    first_pages = {
        tuple(call.says for call in page_calls(force_cause(level, cause.name))[:1]) for cause in level.causes
    }
    if len(first_pages) == len(level.causes) and not (is_planned or level.placement):
        yield LintFinding("causes", level.path, tr("lint.first-page"), tr("lint.tells-the-cause"), is_note=True)


def _guessed_knobs(level: Level, play: Play) -> Iterable[LintFinding]:
    """Yield a finding if the play sets other knobs under two causes that look alike on the choice page."""
    knobs = dict(play.knobs_by_cause)
    for cause in knobs:
        possible = forecast_at(force_cause(level, cause), BEFORE_SHIFT).causes
        if other := next((name for name in possible if knobs[name] != knobs[cause]), None):
            happened = tr("lint.knobs-are-a-guess", cause=cause, other=other)
            yield LintFinding("causes", play.where, "knobs-by-cause", happened, advice=tr("lint.reveal-the-cause"))
            return


def _blind_trials(level: Level, outcomes: TrialOutcomes) -> Iterable[RunChoices]:
    play = winning_reference(level, outcomes)
    if play is None or level.drill or level.act == 1 or level.lesson.choice or not level.lesson.without:
        return []
    return fixed_timing_trials(level, play)


def count_blind_wins(level: Level, outcomes: TrialOutcomes) -> int | None:
    """Return how many other nights the reference's moves win at fixed times, or None if that was not tried."""
    tried = list(_blind_trials(level, outcomes))
    return sum(outcomes[trial].won for trial in tried) if tried else None


def _judge_blind(level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
    """Report a level that can be won from memory. For users' levels, which need not vary, this is only a note."""
    won = count_blind_wins(level, outcomes)
    if won is not None and won > BLIND_WINS_MAX:
        happened = tr("lint.blind-wins", won=won, nights=OTHER_NIGHTS, most=BLIND_WINS_MAX)
        yield LintFinding("blind", level.path, tr("lint.blind-script"), happened, is_note=not level.shipped)


def _judge_quiet_end(level: Level, _: TrialOutcomes) -> Iterable[LintFinding]:
    """Note a long stretch after the last page and the last move, in which the player can only watch.

    A drill's scenarios share one duration, which has to fit the one that is busy for longest.
    """
    quiet_us = {cause: _quiet_end_us(level, play) for cause, play in _reference_per_cause(level).items()}
    too_long = [cause for cause in quiet_us if quiet_us[cause] > QUIET_END_MAX_US]
    if not too_long or (level.drill and len(too_long) < len(quiet_us)):
        return
    cause = min(too_long, key=quiet_us.__getitem__) if level.drill else too_long[0]
    happened = tr("lint.quiet-for", time=format_seconds(quiet_us[cause]), most=format_seconds(QUIET_END_MAX_US))
    yield LintFinding("quiet-end", level.path, _label_with_cause(tr("lint.the-end"), cause), happened, is_note=True)


def _quiet_end_us(level: Level, play: Play) -> int:
    pages = page_times(draw_night(level_in_scenario(level, play.scenario), play.seed))
    moves = (at for at, _ in timed_moves(level, play))
    return level.duration_us - max((*pages, *moves), default=0)


def _play_trials(level: Level, _: TrialOutcomes) -> Iterable[RunChoices]:
    """Return the plays that need a full result. One that claims only a loss is run by `stars`, and may end early."""
    return [trial_of_play(level, play) for play in level.plays if not {*play.expect} <= {LOSS_CLAIM}]


def _judge_plays(level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
    for play in level.plays:
        outcome = outcomes[trial_of_play(level, play)]
        for failed in outcome.failed:
            if failed.expected in play.expect:
                yield finding_for_run(
                    level, "plays", tr("linter.play-failed", name=play.name, failed=failed), outcome, where=play.where
                )


def _judge_tempting(level: Level, _: TrialOutcomes) -> Iterable[LintFinding]:
    """Note a level with no plausible losing play other than idling. The `plays` rule checks that such plays lose."""
    tempting = [play for play in level.plays if LOSS_CLAIM in play.expect and not play.name.startswith("idle")]
    if level.lesson.without and not level.lesson.choice and not tempting:
        yield LintFinding("tempting", level.path, tr("linter.the-plays"), tr("linter.nothing-tempts"), is_note=True)


def _judge_hints(level: Level, _: TrialOutcomes) -> Iterable[LintFinding]:
    for text, reason in unusable_hint_commands(level):
        yield LintFinding("hints", level.path, f"`{text}`", reason)


def _star_trials(level: Level, outcomes: TrialOutcomes) -> Iterable[RunChoices]:
    starred = _idle_trials_with_three_stars(level, outcomes)
    elsewhere = (trial for idle in starred for trial in worst_case_trials(level, idle, outcomes))  # for the advice
    return [*idle_trials(level), *(trial_of_play(level, play) for play in level.plays), *elsewhere]


def _idle_trials_with_three_stars(level: Level, outcomes: TrialOutcomes) -> list[RunChoices]:
    # Choosing the right offer may be all that such a level asks, but then one of its plays must be that run.
    chosen = {trial_of_play(level, play) for play in level.plays} if level.lesson.choice else set()
    unclaimed = (trial for trial in idle_trials(level) if trial not in chosen)
    return [trial for trial in unclaimed if trial in outcomes and outcomes[trial].stars == 3]


def _judge_stars(level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
    """Yield a finding for each idle run or play with three stars that it doesn't claim, then notes on low stars."""
    for idle in _idle_trials_with_three_stars(level, outcomes):
        advice = _idle_win_advice(level, outcomes, idle) or _needs_move_advice(level)
        yield finding_for_run(level, "stars", tr("linter.left-alone", offer=idle.offer), outcomes[idle], advice=advice)
    for play in level.plays:
        claimed = play.name == REFERENCE_PLAY or set(THREE_STAR_CLAIMS) & set(play.expect)
        is_scored = not play.scenario  # one scenario is never a drill's score
        if outcomes[trial_of_play(level, play)].stars == 3 and is_scored and not claimed:
            tried = tr("linter.no-third-star", name=play.name)
            yield finding_for_run(level, "stars", tried, outcomes[trial_of_play(level, play)], where=play.where)
    yield from _note_low_stars(level, outcomes)


def _note_low_stars(level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
    """Note a third star that runs far worse than the reference's would earn."""
    play, third = winning_reference(level, outcomes), level.score.stars[1]
    if play is None or third < THIRD_STAR_MIN:  # `score_notes` reports that
        return
    trials = _reference_trials(level, outcomes)
    nights = [outcomes[trial] for trial in (*trials, *robustness_trials(level, outcomes))]
    lowest = min((night.score for night in nights if night.stars == 3), default=0)
    if lowest - third > THIRD_STAR_SLACK_MAX:
        happened = tr("linter.low-stars", third=third, lowest=lowest)
        yield LintFinding("stars", level.path, "score.stars", happened, is_note=True)


def _no_trials(_level: Level, _: TrialOutcomes) -> Iterable[RunChoices]:
    return []


def _ceiling_trials(level: Level, _: TrialOutcomes) -> Iterable[RunChoices]:
    return idle_trials(level)


def _judge_ceilings(level: Level, outcomes: TrialOutcomes) -> Iterable[LintFinding]:
    finished = (outcomes[trial] for trial in idle_trials(level) if not outcomes[trial].crash)
    for outcome in (scenario for idle in finished for scenario in idle.scenarios):
        limits = outcome.result.uptime.ceilings
        shares = [share for share in (limits.majority, limits.one_history, limits.any_replica) if share is not None]
        if shares != sorted(shares):
            tried = "majority <= one-history <= any-replica: " + ", ".join(f"{share:.4f}" for share in shares)
            yield finding_for_run(level, "ceilings", _label_with_cause(tried, outcome.result.cause), outcome)


LINT_RULES = (
    LintRule(
        "winnable",
        tr_lazy("linter.winnable"),
        _winnable_trials,
        _judge_winnable,
        "",  # see `_search_advice`
    ),
    LintRule(
        "in-time",
        tr_lazy("linter.in-time"),
        _late_trials,
        _judge_in_time,
        tr_lazy("linter.in-time-advice"),
        requirements=(_needs_winning_reference,),
    ),
    LintRule(
        "left-alone",
        tr_lazy("linter.nobody-wins-idle"),
        _left_alone_trials,
        _judge_left_alone,
        tr_lazy("linter.idle-advice"),
        requirements=(_needs_lesson,),
    ),
    LintRule(
        "lesson",
        tr_lazy("linter.lesson"),
        lesson_trials,
        judge_lesson,
        tr_lazy("linter.lesson-advice"),
        run_to_end=False,
        requirements=(_needs_lesson, _needs_winning_reference),
    ),
    LintRule(
        "choice",
        tr_lazy("lint.choice"),
        choice_trials,
        judge_choice,
        tr_lazy("lint.choice-advice"),
        run_to_end=False,
        requirements=(_needs_choice_lesson,),
    ),
    LintRule(
        "tricks",
        tr_lazy("linter.tricks"),
        _trick_trials,
        _judge_tricks,
        tr_lazy("linter.tricks-advice"),
        run_to_end=False,
        requirements=(_needs_lesson, _needs_idle_loss),
    ),
    LintRule(
        "foresight",
        tr_lazy("linter.no-foresight"),
        _foresight_trials,
        _judge_foresight,
        tr_lazy("linter.foresight-advice"),
        run_to_end=False,
        requirements=(_needs_early_console, _needs_lesson, _needs_no_foresight_waiver),
    ),
    LintRule(
        "robust",
        tr_lazy("linter.robust"),
        robustness_trials,
        _judge_robust,
        tr_lazy("linter.robust-advice"),
        requirements=(_needs_winning_reference,),
        drill_advice=tr_lazy("lint.drill-robust-advice"),
    ),
    LintRule(
        "causes",
        tr_lazy("linter.causes"),
        _cause_trials,
        _judge_causes,
        tr_lazy("linter.causes-advice"),
        run_to_end=False,
        requirements=(_needs_no_drill, _needs_causes, _needs_winning_reference),
    ),
    LintRule(
        "blind",
        tr_lazy("linter.by-heart"),
        _blind_trials,
        _judge_blind,
        tr_lazy("linter.by-heart-advice"),
        run_to_end=False,
        requirements=(
            _needs_no_drill,
            _needs_later_act,
            _needs_lesson,
            _needs_no_choice_lesson,
            _needs_winning_reference,
        ),
    ),
    LintRule(
        "quiet-end", tr_lazy("linter.quiet-end"), _no_trials, _judge_quiet_end, "", requirements=(_needs_reference,)
    ),
    LintRule(
        "stars",
        tr_lazy("linter.stars"),
        _star_trials,
        _judge_stars,
        tr_lazy("linter.stars-advice"),
        run_to_end=False,
    ),
    LintRule(
        "tempting",
        tr_lazy("linter.tempting"),
        _no_trials,
        _judge_tempting,
        "",
        requirements=(_needs_lesson, _needs_no_choice_lesson),
    ),
    LintRule(
        "hints",
        tr_lazy("linter.hints"),
        _no_trials,
        _judge_hints,
        tr_lazy("linter.hints-advice"),
        requirements=(_needs_hints,),
    ),
    LintRule(
        "plays",
        tr_lazy("linter.plays"),
        _play_trials,
        _judge_plays,
        tr_lazy("linter.plays-advice"),
        requirements=(_needs_plays,),
    ),
    LintRule(
        "ceilings", tr_lazy("linter.ceilings"), _ceiling_trials, _judge_ceilings, tr_lazy("linter.ceilings-advice")
    ),
)
