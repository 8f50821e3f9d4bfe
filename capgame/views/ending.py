"""The ending of an act of the main campaign, or of On Call: the player's best run and a takeaway for each level."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from capgame.analyses.cap_labels import offer_label
from capgame.errors import BadInput
from capgame.game.headless import RunChoices
from capgame.i18n import join_sentences, tr, tr_prose
from capgame.levels.campaign import is_main_level, main_act, position_label
from capgame.levels.index import level_key
from capgame.levels.level import Level
from capgame.strategies.cap import CapLabel
from capgame.views.home import MAX_STARS, LevelRecord
from capgame.views.spoilers import is_solved
from capgame.views.wording.designs import name_with_design


@dataclass(frozen=True, slots=True)
class LevelChoice:
    """The best run of one level. `offer` is empty if the level was not played."""

    number: str
    title: str
    offer: str = ""
    takeaway: str = ""  # empty until the level is solved
    stars: int = 0
    hollow_stars: int = 0
    label: CapLabel = CapLabel.UNKNOWN  # as the shift started; unknown with several products


@dataclass(frozen=True, slots=True)
class EndingView:
    title: str
    choices: tuple[LevelChoice, ...]
    summary: str
    next_steps: str
    next_level: str  # the key of the level to continue with; empty if there is none
    next_title: str
    on_call_level: str = ""  # the key of a level of On Call, if that is offered as well
    is_finale: bool = False  # it ends the main campaign, and also offers the puzzles


def ending_view(
    levels: Sequence[Level],
    records: Mapping[str, LevelRecord],
    runs: Mapping[str, RunChoices],
    following: Level | None,
    on_call: Level | None = None,
    *,
    is_finale: bool = False,
) -> EndingView:
    """Build the ending that sums up `levels`. `records` and the best `runs` are by level key."""
    choices = tuple(_choice(level, records.get(level_key(level)), runs.get(level_key(level))) for level in levels)
    labels = Counter(choice.label for choice in choices if choice.stars)
    stars = sum(choice.stars for choice in choices)
    summary = tr(
        "ending.summary",
        stars=stars,
        most=MAX_STARS * len(choices),
        cp=labels[CapLabel.CP],
        ap=labels[CapLabel.AP],
        neither=labels[CapLabel.NEITHER],
    )
    if is_finale:
        title = tr("ending.finale-title")
        summary = join_sentences(tr("ending.finale"), summary)
        next_steps = [tr("ending.next-on-call"), tr("ending.or-puzzles")]
    else:
        title = _title(levels[-1])
        next_steps = [_describe_next(levels[-1], following) if following else ""]
        next_steps += [tr("ending.or-on-call") if following and on_call else "", tr("ending.also")]
    return EndingView(
        title,
        choices,
        summary,
        join_sentences(*next_steps),
        level_key(following) if following else "",
        tr_prose(following.title) if following else "",
        level_key(on_call) if on_call else "",
        is_finale,
    )


def _title(last: Level) -> str:
    if not is_main_level(last):
        return tr("ending.on-call-title")
    act = main_act(last.act)
    return tr("ending.title", numeral=act.numeral, act=act.name)


def _describe_next(last: Level, following: Level) -> str:
    """Say what follows the `last` level of an ending: the next act, or On Call."""
    if not is_main_level(last):
        return tr("ending.more-on-call")
    if not is_main_level(following):
        return tr("ending.next-on-call")
    act = main_act(following.act)
    return tr("ending.next-act", act=act.name, about=act.trouble)


def _choice(level: Level, record: LevelRecord | None, run: RunChoices | None) -> LevelChoice:
    title = tr_prose(level.title)
    if record is None:
        return LevelChoice(position_label(level), title)
    takeaway = " ".join(tr_prose(level.teaches).split()) if is_solved(level, record.stars) else ""
    choice = LevelChoice(position_label(level), title, record.offer, takeaway, record.stars, record.hollow_stars)
    try:
        config = (run or RunChoices(record.offer)).config(level)
    except BadInput:  # the save file may hold anything
        return choice
    label = CapLabel.UNKNOWN if level.products else offer_label(config)
    offer = "/".join(part.offer.name for part in config.parts)
    if run is not None:
        offer = name_with_design(offer, config.design)
    return replace(choice, offer=offer, label=label)
