"""Where a result leads after a win."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.i18n import tr_lazy
from capgame.levels.index import level_key
from capgame.levels.level import Level
from capgame.tui.progress.campaign import Campaign
from capgame.tui.progress.endings import ends_act

SIDE_LEVEL_KEYS = "x", "z"  # any further side levels are offered once these are won
_HOME_LABEL = tr_lazy("game.what-is-left")


@dataclass(frozen=True, slots=True)
class WayOn:
    """It leads to the act's ending, or else to the level with the key `next_level`, or else home."""

    label: str = _HOME_LABEL
    next_level: str = ""
    ends_act: bool = False
    side_levels: tuple[Level, ...] = ()


BACK_TO_TABLE = WayOn(tr_lazy("drill.key-table"))  # after a shift in a drill, whose own screen leads on


def find_way_on(campaign: Campaign, *, owes_tutorial: bool) -> WayOn:
    if campaign.is_visiting:
        return WayOn(tr_lazy("result.key-tutorial" if owes_tutorial else "keys.home"))
    following, label = campaign.next_level(), _HOME_LABEL
    is_last = ends_act(campaign)
    if is_last:
        label = tr_lazy("ending.key")
    elif following is not None:
        label = tr_lazy("result.key-main-line" if campaign.level.branch else "keys.next-level")
    return WayOn(label, level_key(following) if following else "", is_last, tuple(campaign.side_levels()))
