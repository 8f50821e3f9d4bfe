"""The `lesson` rule: the reference play must need what `lesson.without` names, in every scenario in which it uses it.

A cause under which the reference does without the lesson is not checked, since its author means it as a decoy.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace

from capgame.analyses.reruns.outcome import TrialOutcomes
from capgame.analyses.reruns.trials import make_trial, trial_of_play
from capgame.authoring.lint.findings import LintFinding, finding_for_unwanted_win
from capgame.authoring.lint.scenarios import choices_for_any_scenario, looks_like_own_night
from capgame.authoring.lint.variations import (
    PLAN_LESSON,
    move_verbs,
    reference_play,
    scored_plays,
    trial_without_lesson,
)
from capgame.errors import with_advice
from capgame.game.headless import RunChoices
from capgame.i18n import join_names, join_with_and, tr
from capgame.levels.level import Level
from capgame.levels.sections.plays import Play
from capgame.levels.yaml.writer import format_flow


def lesson_trials(level: Level, _: TrialOutcomes) -> Iterable[RunChoices]:
    play = reference_play(level)
    return [] if play is None or not level.lesson.without else _trials_by_scenario(level, play).values()


def judge_lesson(level: Level, outcomes: TrialOutcomes) -> Iterator[LintFinding]:
    """Report a reference that doesn't use the lesson or wins without it, and note a level that has no lesson."""
    if not (level.lesson.without or level.lesson.choice):
        yield LintFinding("lesson", level.path, tr("linter.no-lesson"), _no_lesson_advice(level), is_note=True)
    play = reference_play(level)
    if play is None or not level.lesson.without:
        return
    omitted = tr("linter.its-plan") if level.lesson.without == PLAN_LESSON else join_with_and(level.lesson.without)
    tried = tr("linter.without", what=omitted)
    trials = _trials_by_scenario(level, play)
    won = {name: trial for name, trial in trials.items() if outcomes[trial].won}
    if not trials:
        advice = _other_lesson_advice(level, choices_for_any_scenario(level, play))
        yield LintFinding("lesson", play.where, tried, tr("linter.same-play"), advice=advice)
    elif won:
        finding = finding_for_unwanted_win(level, "lesson", tried, outcomes[next(iter(won.values()))], play.where)
        yield finding if won == trials else _with_partial_wins(level, finding, trials, won)


def _trials_by_scenario(level: Level, play: Play) -> dict[str, RunChoices]:
    """Return the play without the lesson, wherever that is another play."""
    trials = {}
    for name, variant in scored_plays(level, play).items():
        trial = trial_without_lesson(level, variant)
        if trial != trial_of_play(level, variant):
            trials[name] = trial
    return trials


def _with_partial_wins(
    level: Level, finding: LintFinding, trials: Mapping[str, RunChoices], won: Mapping[str, RunChoices]
) -> LintFinding:
    """Say in which scenarios the lesson isn't needed. This is a note, unless one is the level's own night."""
    lost = [name for name in trials if name not in won]
    happened = tr("lint.wins-in-some", won=join_names([*won]), lost=join_names(lost))
    is_gamble = all(looks_like_own_night(level, trial) for trial in trials.values())
    if level.lesson.without == PLAN_LESSON and is_gamble:
        advice = tr("lint.luck-advice")
    else:
        advice = tr("lint.require-lesson-advice")
    if any(not trial.cause for trial in won.values()):
        return replace(finding, happened=happened, advice=advice)
    return replace(finding, happened=with_advice(happened, advice), is_note=True, unwanted_win=None)


def _no_lesson_advice(level: Level) -> str:
    """Suggest what the reference play does, since a lesson about anything else would fail this rule."""
    play = reference_play(level)
    choices = choices_for_any_scenario(level, play) if play else make_trial(level)
    if choices.knobs and not choices.moves:
        return tr("linter.no-plan-lesson-advice")
    if not choices.moves and (play or not level.moves.allow) and len(level.offers) > 1:
        return tr("linter.no-choice-lesson-advice")
    return tr("linter.no-lesson-advice", verbs=", ".join(move_verbs(level, choices)) or "MOVE")


def _other_lesson_advice(level: Level, reference: RunChoices) -> str:
    """Name the lesson that fits a reference play which doesn't use the level's own. Return "" if none fits."""
    lesson: dict[str, object] = {}
    if reference.moves:
        lesson["without"] = move_verbs(level, reference)
    elif reference.knobs:
        lesson["without"] = "plan"
    if level.lesson.choice or (not lesson and len(level.offers) > 1):
        lesson["choice"] = "on"
    return tr("linter.other-lesson", lesson=format_flow(lesson)) if lesson else ""
