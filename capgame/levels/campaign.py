"""The acts, main line and side levels of a campaign, and which of its levels are unlocked.

1. The first level of every pack is unlocked.
2. Every other level of the main line unlocks when the one before it is won.
3. A side level unlocks together with the level that it builds on, and itself unlocks nothing.
4. A level that was played, or was unlocked in an earlier release, stays unlocked even if it has moved.
5. A user's level outside any pack is always unlocked. So is every level of a pack that is not `sequential`.
6. Winning the main campaign's last level unlocks On Call up to the start of its second topic.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from capgame.i18n import tr
from capgame.levels.index import find_enclosing_pack, index_levels, level_key, on_call_pack
from capgame.levels.level import MAIN_CAMPAIGN, ON_CALL_CAMPAIGN, Level
from capgame.levels.packs import Pack


class Act(NamedTuple):
    """The translated heading of an act. `trouble` describes the kind of failure that the act covers."""

    numeral: str
    name: str
    trouble: str


FIRST_HARD_ACT = 4  # of the main campaign; the ending before it also offers On Call
OWN_LEVELS = "(own)"  # in place of a pack's id, for the list of the levels that are in none
_NUMERALS = ("I", "II", "III", "IV", "V")


def levels_in_campaign(levels: Sequence[Level], campaign: str) -> tuple[Level, ...]:
    return tuple(level for level in levels if level.campaign == campaign)


def listed_under(level: Level) -> str:
    """Return the id of the pack in whose list the game shows a level, or `OWN_LEVELS`."""
    return level.campaign if has_place(level) else OWN_LEVELS


def main_line(levels: Sequence[Level]) -> list[Level]:
    return [level for level in levels if level.branch is None]


def in_map_order(levels: Sequence[Level]) -> list[Level]:
    """Sort one campaign's levels so that each side level follows the level that it builds on."""
    return sorted(levels, key=_map_position)


def _map_position(level: Level) -> tuple[int, int, str]:
    """Return the key that sorts levels as on the map, with each side level after the one that it branches from."""
    if not has_place(level):
        return level.act, level.number, ""  # after the pack's levels, since acts start at 1
    if level.branch:
        return 0, level.branch.number, level.branch.letter
    return 0, level.number, ""


def levels_leading_to(level: Level, levels: Sequence[Level]) -> list[Level]:
    """Return the levels of the main line that come before `level`; outside any pack, those of earlier acts."""
    line = [other for other in main_line(levels_in_campaign(levels, level.campaign)) if is_in_pack(other)]
    if not is_in_pack(level):
        return [other for other in line if other.act < level.act]
    position = _map_position(level), level.id
    return [other for other in line if (_map_position(other), other.id) < position]


def levels_in_ending(level: Level, levels: Sequence[Level]) -> list[Level]:
    """Return the levels that share an ending with `level`, in map order; empty if it has no ending.

    Each act of the main campaign has one, and so has On Call as a whole.
    """
    if not level.shipped or level.campaign not in (MAIN_CAMPAIGN, ON_CALL_CAMPAIGN):
        return []
    members = [other for other in levels_in_campaign(levels, level.campaign) if other.shipped]
    if is_main_level(level):
        members = [other for other in members if other.act == level.act]
    return in_map_order(members)


def is_in_pack(level: Level) -> bool:
    """Return False for a user's level that has no manifest. Its `campaign` is On Call only for saves and JSON."""
    return level.shipped or level.campaign != ON_CALL_CAMPAIGN


def has_place(level: Level) -> bool:
    """Return whether a level is in a pack, or is a user's replacement for one of On Call's."""
    return is_in_pack(level) or level.id in on_call_pack().listed


def pack_for_level(level: Level, packs: Sequence[Pack] = ()) -> Pack:
    """Return a level's pack: one of `packs`, a shipped one, or the one around its file."""
    known = (pack for pack in (*packs, *index_levels().packs.values()) if pack.id == level.campaign)
    return next(known, None) or find_enclosing_pack(Path(level.path)) or Pack(Path(), level.campaign, level.campaign)


def pack_that_lists(level: Level, packs: Sequence[Pack] = ()) -> Pack:
    """Like `pack_for_level`, but with a stand-in for the list of the levels that are in no pack."""
    if has_place(level):
        return pack_for_level(level, packs)
    return Pack(Path(), OWN_LEVELS, tr("cli.your-levels"), tr("home.own-description"))


def main_act(number: int) -> Act:
    """Return the heading of an act of the main campaign."""
    return Act(_NUMERALS[number - 1], tr(f"ending.act-{number}-name"), tr(f"ending.act-{number}-about"))


def is_main_level(level: Level) -> bool:
    return level.shipped and level.campaign == MAIN_CAMPAIGN


def act_by_number(number: int) -> Act:
    """Return the topic that `act` stands for in On Call. A user's level may have a later act, with a generic name."""
    if number > len(_NUMERALS):
        return Act(str(number), tr("screens.act", number=number), "")
    return Act(_NUMERALS[number - 1], tr(f"screens.act-{number}-name"), tr(f"screens.act-{number}-trouble"))


@dataclass(frozen=True, slots=True)
class CampaignRecord:
    """What the player has achieved so far."""

    stars: Mapping[str, int] = field(default_factory=dict)  # best star count by key, for each level played
    opened: Collection[str] = ()  # keys of levels that are unlocked regardless of wins
    last: str = ""  # key of the level played last


def on_call_head_start(levels: Sequence[Level], stars: Mapping[str, int]) -> list[Level]:
    """Return the levels of On Call that the main campaign unlocks; empty until its last level is won.

    They are those of On Call's first topic, which repeats what the player knows, and then the first of the next.
    """
    main = main_line(levels_in_campaign(levels, MAIN_CAMPAIGN))
    if not main or not stars.get(level_key(main[-1])):
        return []
    on_call = [level for level in main_line(levels_in_campaign(levels, ON_CALL_CAMPAIGN)) if has_place(level)]
    unlocked = []
    for level in on_call:
        unlocked.append(level)
        if level.act != on_call[0].act:
            break
    return unlocked


def required_level(level: Level, levels: Sequence[Level], past: CampaignRecord) -> Level | None:
    """Return the level that must be won to unlock `level`, or None if it is unlocked. `levels` is in campaign order."""
    if not is_in_pack(level) or level_key(level) in past.stars or level_key(level) in past.opened:
        return None
    earlier = levels_leading_to(level, levels)
    if level.branch and earlier:
        return required_level(earlier[-1], levels, past)
    return earlier[-1] if earlier and not past.stars.get(level_key(earlier[-1])) else None


def next_level(levels: Sequence[Level], past: CampaignRecord, after: str) -> Level | None:
    """Return the main line's first unlocked level after the one with key `after`, or None.

    After a side level, return the one where the player left the main line.
    """
    line = main_line(levels)
    keys = [level_key(level) for level in line]
    if after in keys:
        following = line[keys.index(after) + 1 :]
        return next((level for level in following if not required_level(level, levels, past)), None)
    return next(_left_to_win(line, levels, past), None) if after in map(level_key, levels) else None


def side_levels_to_offer(level: Level, levels: Sequence[Level], past: CampaignRecord) -> list[Level]:
    """Return the unlocked side levels not yet won that build on `level`, or on the same level as it does."""
    parent = level.branch.parent if level.branch else level.id
    beside = [other for other in levels if other.branch and other.branch.parent == parent and other.id != level.id]
    return list(_left_to_win(beside, levels, past))


def level_to_resume(levels: Sequence[Level], past: CampaignRecord) -> Level:
    """Return the first unlocked level that is not won yet, or else the last one played.

    A main line comes before its side levels. Without any, or if the last level played is in no pack, the search starts
    at that level and wraps around. After the main campaign's line comes On Call, so its side levels are resumed only
    by a player who was in one.
    """
    keys = [level_key(level) for level in levels]
    last_index = keys.index(past.last) if past.last in keys else 0
    sides = [level for level in levels if level.branch]
    last = levels[last_index]
    if sides and is_main_level(last) and not last.branch:
        candidates = list(main_line(levels))
    elif sides and is_in_pack(last):
        line = main_line(levels)
        onward = [level for level in line if level.number >= _map_position(last)[1]]  # earlier ones may be skipped
        candidates = [*onward, *line, *sides]
    else:
        candidates = [*levels[last_index:], *levels[:last_index]]
    return next(_left_to_win(candidates, levels, past), last)


def _left_to_win(candidates: Sequence[Level], levels: Sequence[Level], past: CampaignRecord) -> Iterator[Level]:
    unwon = (level for level in candidates if not past.stars.get(level_key(level)))
    return (level for level in unwon if not required_level(level, levels, past))


def position_label(level: Level) -> str:
    """Return `2` in a pack, `2a` for a side level, and "" outside any pack."""
    if level.branch:
        return f"{level.branch.number}{level.branch.letter}"
    return str(level.number) if has_place(level) else ""
