"""A level's closing text: the ending that fits the run, the lesson of an oversight, or else the general lesson."""

from __future__ import annotations

from typing import NamedTuple

from capgame.analyses.account.causes import Omission
from capgame.errors import BadInput
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import join_sentences, tr, tr_prose
from capgame.levels.expectations import ClaimHeld, Expectation
from capgame.levels.sections.rules import Ending


class LessonView(NamedTuple):
    """The closing text of a run, a question to think about, and a source."""

    aha: str
    ask: str
    source: str
    with_rule: str = ""  # `aha` together with the rule
    rule: str = ""  # what the level teaches, whatever the run


def lesson_view(run: ScoredRun, luck: str = "", omission: Omission | None = None) -> LessonView:
    """Return the closing text. `omission` is the one behind the account's main item, if any.

    `luck` says how a lucky win goes on other nights. It comes first in every version of the text.
    """
    level = run.level
    rule, general = tr_prose(level.teaches).strip(), tr_prose(level.debrief.aha).strip()
    if level.debrief.frontier and general:  # there the insight is the rule in other words, not an example of it
        rule = ""
    if ending := find_ending(run):
        aha = tr_prose(ending.say).strip()
        with_rule = join_sentences(aha, _as_general(rule))
    elif omission and run.result.stars < 3:  # the level's own lesson is about a harder mistake
        with_rule = _omission_lesson(omission)
        aha = join_sentences(with_rule, _as_general(general))
    else:
        aha, with_rule = _as_general(general), _as_general(join_sentences(rule, general))
    return LessonView(
        aha=join_sentences(luck, aha),
        ask=tr_prose(level.debrief.ask).strip(),
        source=next(iter(level.debrief.sources), "").strip(),
        with_rule=join_sentences(luck, with_rule),
        rule=tr_prose(level.teaches).strip(),
    )


def find_ending(run: ScoredRun) -> Ending | None:
    """Return the first ending whose conditions the run meets. A run that was stopped early has none."""
    if run.result.outcome is RunOutcome.PENDING:
        return None
    for ending in run.level.debrief.endings:
        claims_hold = all(isinstance(Expectation.parse(text).judge(run.result), ClaimHeld) for text in ending.when)
        if claims_hold and all(_ended_with(run, name, value) for name, value in ending.knobs):
            return ending
    return None


def _ended_with(run: ScoredRun, name: str, value: str) -> bool:
    """Return whether a knob had this value at the end of the shift, as preset, planned or tuned."""
    parts = run.planned.config().parts
    config = next(part for part in parts if name.startswith(part.begins))
    knob = config.declared_knobs.get(name.removeprefix(config.begins))
    if knob is None:
        return False
    tuned = dict(filter(None, (played.move.knob_change for played in run.result.moves_done)))
    final = knob.parse(tuned[name]) if name in tuned else config.settings[knob.name]
    try:
        return final == knob.parse(value)
    except BadInput:  # the value belongs to another strategy's knob of this name
        return False


def _omission_lesson(omission: Omission) -> str:
    if omission.undoes:
        return tr("account.lesson-left-on")
    return tr("account.lesson-replayed-late" if omission.made_late else "account.lesson-not-replayed")


def _as_general(text: str) -> str:
    return tr("lesson.general", text=text) if text else ""
