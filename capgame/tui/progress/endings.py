"""Which ending belongs to the campaign's selected level, and what it shows."""

from __future__ import annotations

from typing import TYPE_CHECKING

from capgame.levels.campaign import (
    FIRST_HARD_ACT,
    is_main_level,
    level_to_resume,
    levels_in_ending,
    main_line,
    on_call_head_start,
    required_level,
)
from capgame.levels.index import level_key
from capgame.levels.level import MAIN_CAMPAIGN, ON_CALL_CAMPAIGN, Level
from capgame.tui.progress.campaign import Campaign, saved_best_run

if TYPE_CHECKING:
    from capgame.views.ending import EndingView


def has_ending(campaign: Campaign) -> bool:
    """Return whether the selected level has an ending in which something is won."""
    return any(campaign.progress.best(level.id).stars for level in _ending_levels(campaign))


def ends_act(campaign: Campaign) -> bool:
    """Return whether the selected level is the last of the main line before an ending."""
    line = main_line(levels_in_ending(campaign.level, campaign.catalogue.levels))
    return bool(line) and line[-1].id == campaign.level.id


def build_ending(campaign: Campaign) -> EndingView:
    """Return the selected level's ending. It leads to the next act, or to what is left of On Call.

    The ending after the finale sums up the whole main line.
    """
    from capgame.views.ending import EndingLeads, ending_view  # imported late: the home screen needs no simulator

    if _has_reached_finale(campaign):
        levels = main_line(campaign.levels_in(MAIN_CAMPAIGN))
        drill = next((level for level in levels if level.drill), None)
        leads = EndingLeads(_level_past_first_lessons(campaign), drill=drill, is_finale=True)
    else:
        played = campaign.career.stars
        levels = [level for level in _ending_levels(campaign) if not level.branch or level.id in played]
        leads = EndingLeads(_level_after_act(campaign), _on_call_before_hard_act(campaign))
    runs = {level_key(level): run.choices for level in levels if (run := saved_best_run(campaign.progress, level))}
    return ending_view(levels, campaign.records, runs, leads)


def _ending_levels(campaign: Campaign) -> list[Level]:
    return levels_in_ending(campaign.level, campaign.known_levels)


def _has_reached_finale(campaign: Campaign) -> bool:
    """Return whether the selected level is in the main campaign's last act, and that act's last level is won."""
    if not is_main_level(campaign.level):
        return False
    finale = main_line(campaign.levels_in(MAIN_CAMPAIGN))[-1]
    return campaign.level.act == finale.act and bool(campaign.career.stars.get(level_key(finale)))


def _level_after_act(campaign: Campaign) -> Level | None:
    """Return the level to continue with in a later act or in On Call; None if it is locked or none is left."""
    career = campaign.career
    if campaign.level.campaign == ON_CALL_CAMPAIGN:
        resumed = level_to_resume(campaign.levels_in(ON_CALL_CAMPAIGN), career)
        return None if career.stars.get(level_key(resumed)) else resumed
    later = [level for level in main_line(campaign.levels_in(MAIN_CAMPAIGN)) if level.act > campaign.level.act]
    following = level_to_resume(later, career) if later else None
    return None if following is None or required_level(following, campaign.levels, career) else following


def _on_call_before_hard_act(campaign: Campaign) -> Level | None:
    """Return the level of On Call to offer in place of the main campaign's hard act; None after any other act."""
    on_call = campaign.levels_in(ON_CALL_CAMPAIGN)
    if on_call and is_main_level(campaign.level) and campaign.level.act == FIRST_HARD_ACT - 1:
        return level_to_resume(on_call, campaign.career)
    return None


def _level_past_first_lessons(campaign: Campaign) -> Level | None:
    """Return the level of On Call to go on with, from the last one that the main campaign unlocks."""
    career = campaign.career
    unlocked = on_call_head_start(campaign.levels, career.stars)
    if not unlocked:
        return None
    line = main_line(campaign.levels_in(ON_CALL_CAMPAIGN))
    return level_to_resume([level for level in line if level.number >= unlocked[-1].number], career)
