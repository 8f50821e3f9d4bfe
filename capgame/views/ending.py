"""The ending of an act of the main campaign, or of On Call: the player's best design and score for each level."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from capgame.analyses.cap_labels import offer_label
from capgame.errors import BadInput, sanitize
from capgame.game.headless import RunChoices
from capgame.i18n import join_sentences, tr, tr_prose
from capgame.levels.campaign import is_main_level, main_act, position_label
from capgame.levels.index import level_key
from capgame.levels.level import Level
from capgame.strategies.cap import CapLabel
from capgame.views.home import MAX_STARS, LevelRecord
from capgame.views.wording.designs import changed_knobs, name_with_design


@dataclass(frozen=True, slots=True)
class EndingRow:
    """The best run of one level. `record` is None if the level was not played."""

    number: str
    title: str
    record: LevelRecord | None = None
    design: str = ""  # "dynamo 2-1-2 r=3"
    moves: int = 0  # in a drill, those of the whole runbook
    label: CapLabel = CapLabel.UNKNOWN  # as the shift started; unknown with several products


@dataclass(frozen=True, slots=True)
class EndingLeads:
    """Where an ending leads."""

    following: Level | None = None  # the level to continue with
    on_call: Level | None = None  # a level of On Call, if that is offered as well
    drill: Level | None = None  # the drill to copy for one of the player's own
    is_finale: bool = False  # the ending is that of the main campaign, and also offers the puzzles


@dataclass(frozen=True, slots=True)
class EndingView:
    title: str
    rows: tuple[EndingRow, ...]
    summary: str
    next_steps: str  # empty after the finale, which lists its leads with their keys
    leads: EndingLeads


def ending_view(
    levels: Sequence[Level], records: Mapping[str, LevelRecord], runs: Mapping[str, RunChoices], leads: EndingLeads
) -> EndingView:
    """Build the ending that sums up `levels`. `records` and the best `runs` are by level key."""
    rows = tuple(_row(level, records.get(level_key(level)), runs.get(level_key(level))) for level in levels)
    labels = Counter(row.label for row in rows if row.record and row.record.stars)
    summary = tr(
        "ending.summary",
        stars=sum(row.record.stars for row in rows if row.record),
        most=MAX_STARS * len(rows),
        cp=labels[CapLabel.CP],
        ap=labels[CapLabel.AP],
        neither=labels[CapLabel.NEITHER],
    )
    if leads.is_finale:
        return EndingView(tr("ending.finale-title"), rows, summary, "", leads)
    return EndingView(_title(levels[-1]), rows, summary, _describe_next(levels[-1], leads), leads)


def _title(last: Level) -> str:
    if not is_main_level(last):
        return tr("ending.on-call-title")
    act = main_act(last.act)
    return tr("ending.title", numeral=act.numeral, act=act.name)


def _describe_next(last: Level, leads: EndingLeads) -> str:
    """Say what follows the `last` level of an ending."""
    if leads.following is None:
        return tr("ending.also")
    if not is_main_level(last):
        return join_sentences(tr("ending.more-on-call"), tr("ending.also"))
    act = main_act(leads.following.act)
    next_act = tr("ending.next-act", act=act.name, about=act.trouble)
    return join_sentences(next_act, tr("ending.or-on-call") if leads.on_call else "", tr("ending.also"))


def _row(level: Level, record: LevelRecord | None, run: RunChoices | None) -> EndingRow:
    number = position_label(level)
    title = tr_prose(level.title)
    if record is None:
        return EndingRow(number, title)
    moves = len(run.moves) if run else record.moves
    try:
        config = (run or RunChoices(record.offer)).config(level)
    except BadInput:  # the save file may hold anything
        return EndingRow(number, title, record, sanitize(record.offer), moves)
    design = "/".join(part.offer.name for part in config.parts)
    if run is not None:  # an older save has only the offer
        design = " ".join((name_with_design(design, config.design), *changed_knobs(level, config)))
    label = CapLabel.UNKNOWN if level.products else offer_label(config)
    return EndingRow(number, title, record, design, moves, label)
