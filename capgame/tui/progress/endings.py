"""Which ending belongs to the campaign's selected level, and what it shows."""

from __future__ import annotations

from typing import TYPE_CHECKING

from capgame.levels.campaign import (
    FIRST_HARD_ACT,
    is_main_level,
    level_to_resume,
    levels_in_ending,
    main_line,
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
    from capgame.views.ending import ending_view  # imported late: the home screen needs no simulator

    career = campaign.career
    is_finale = _has_reached_finale(campaign)
    if is_finale:
        played = main_line(campaign.levels_in(MAIN_CAMPAIGN))
    else:
        played = [level for level in _ending_levels(campaign) if not level.branch or level.id in career.stars]
    runs = {level_key(level): run.choices for level in played if (run := saved_best_run(campaign.progress, level))}
    following = _level_after_act(campaign)
    precedes_hard_act = is_main_level(campaign.level) and campaign.level.act == FIRST_HARD_ACT - 1
    others = campaign.levels_in(ON_CALL_CAMPAIGN) if precedes_hard_act else ()
    on_call = level_to_resume(others, career) if others else None
    return ending_view(played, campaign.records, runs, following, on_call, is_finale=is_finale)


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
    line = main_line(campaign.levels_in(MAIN_CAMPAIGN))
    later = [level for level in line if level.act > campaign.level.act] or campaign.levels_in(ON_CALL_CAMPAIGN)
    following = level_to_resume(later, career) if later else None
    return None if following is None or required_level(following, campaign.levels, career) else following
