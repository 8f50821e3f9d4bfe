"""Views for the home screen: the levels, the player's records, the daily shifts and the achievements.

A level's lesson is shown only once it is won. The titles of locked levels are visible, to show what lies ahead.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache

from capgame.i18n import tr, tr_prose
from capgame.levels.campaign import (
    CampaignRecord,
    act_by_number,
    in_map_order,
    level_to_resume,
    listed_under,
    pack_that_lists,
    position_label,
    required_level,
)
from capgame.levels.index import level_key
from capgame.levels.level import ON_CALL_CAMPAIGN, Level
from capgame.levels.packs import Pack
from capgame.levels.reference_plays import par_moves
from capgame.records.achievements import ACHIEVEMENTS
from capgame.records.best_known import Distinction
from capgame.records.daily import DailyShift, daily_best, load_daily_level, recent_dates, shift_for_date
from capgame.records.progress import Progress
from capgame.views.spoilers import is_solved


@dataclass(frozen=True, slots=True)
class DailyShiftView:
    """The daily shift of one date. `stars` is None if it was not played."""

    date: str
    title: str
    night: str
    story: str
    stars: int | None = None
    score: int = 0
    moves: int = 0
    tries: int = 0


@cache
def _daily_shift_texts(drawn: DailyShift) -> tuple[str, str, str]:
    """Return the title, seed and story. Cached because the home screen is rebuilt on every key press."""
    level = load_daily_level(drawn)
    return level.title, drawn.seed, " ".join(level.story.split())


def daily_shift_views(progress: Progress, count: int, until: date) -> tuple[DailyShiftView, ...]:
    """Return the views of the last `count` dates up to `until`, newest first."""
    views = []
    for day in recent_dates(count, until):
        shift = shift_for_date(day)
        best = daily_best(progress, day)
        title, seed, story = _daily_shift_texts(shift)
        texts = tr(f"screens.weekday-{day.isoweekday()}", date=day), tr_prose(title), seed, tr_prose(story)
        views.append(DailyShiftView(*texts) if best is None else DailyShiftView(*texts, *best))
    return tuple(views)


MAX_STARS = 3
LONG_LEVEL_MOVES = 9  # a side level is long if its reference play takes this many, which no shipped main line does


@dataclass(frozen=True, slots=True)
class LevelRecord:
    """What the save holds for a level: the best run and the number of attempts."""

    score: int
    stars: int
    offer: str
    moves: int  # number of moves in the best run
    played: int  # the number of attempts
    night: str = ""  # the best run's seed, if known
    won_with: tuple[str, ...] = ()  # names of the offers that have won
    fewest_moves: int | None = None  # over all three-star runs
    is_replayable: bool = False  # the best run can be replayed, and therefore shared
    hollow_stars: int = 0  # stars that were won only with rewinding
    best_without_rewind: int | None = None  # the best score without rewinding, if that is lower
    distinction: Distinction | None = None  # the largest lead over the best known play
    is_from_earlier_text: bool = False  # the level was edited since, so no run can be compared with this


@dataclass(frozen=True, slots=True)
class StationView:
    """One level on the campaign map."""

    id: str  # the level's key
    title: str
    act: int
    level_number: str  # "2" or "2a"; empty outside any pack
    stars: int
    is_selected: bool
    open: bool = True  # unlocked
    score: int | None = None  # the best score; None if never played
    fewest_moves: int | None = None  # over all three-star runs
    hollow_stars: int = 0
    has_distinction: bool = False
    builds_on: str = ""  # for a side level, the `level_number` of the level that it hangs off
    is_long: bool = False


@dataclass(frozen=True, slots=True)
class PackView:
    """One campaign in the home screen's list of campaigns."""

    id: str
    title: str
    description: str


@dataclass(frozen=True, slots=True)
class HomeView:
    """The whole home screen. `title` and the level fields after it describe the selected station."""

    stations: tuple[StationView, ...]
    title: str
    level_number: str
    story: str
    lesson: str  # what the level teaches; empty until it is solved
    best: LevelRecord | None
    par: int | None = None  # the par number of moves; None until the player has three stars
    unlocked_by: str = ""  # title of the level that must be won first; empty if this one is open
    unlocks: str = ""  # title of the level that winning this one unlocks
    unwon: tuple[tuple[str, tuple[str, ...]], ...] = ()  # (level title, offers that have not won it yet)
    achievements: tuple[int, int] = (0, 0)  # (earned, total)
    week: str = ""  # a mark for each played night of the current week
    own_levels: tuple[str, ...] = ()  # titles of the player's own levels, newest first
    advice: str = ""  # what to play next, and why
    campaign: str = ON_CALL_CAMPAIGN  # the id of the pack on screen
    packs: tuple[PackView, ...] = ()  # in menu order
    long_moves: int | None = None  # the most moves that the reference play takes, if this is a long side level
    topic: str = ""  # of a level of On Call; achievements and puzzles depend on it

    @property
    def pack_index(self) -> int:
        return [pack.id for pack in self.packs].index(self.campaign)

    @property
    def next_pack(self) -> PackView:
        """The campaign after the one on screen, wrapping around."""
        return self.packs[(self.pack_index + 1) % len(self.packs)]

    @property
    def stars(self) -> int:
        return sum(station.stars for station in self.stations)

    @property
    def hollow_stars(self) -> int:
        return sum(station.hollow_stars for station in self.stations)

    @property
    def max_stars(self) -> int:
        return MAX_STARS * len(self.stations)

    @property
    def finished(self) -> bool:
        """Whether the main line is won."""
        return all(station.stars or station.builds_on for station in self.stations if station.level_number)


def home_view(
    levels: Sequence[Level], records: Mapping[str, LevelRecord], career: CampaignRecord, *, chosen: str,
    packs: Sequence[Pack] = (),
) -> HomeView:  # fmt: skip
    """Build the home screen of one campaign's `levels`. `chosen` and the keys of `records` are level keys."""
    level = next(level for level in levels if level_key(level) == chosen)
    menu = {pack.id: pack for pack in (*packs, pack_that_lists(level, packs))}.values()
    best = records.get(chosen)
    prerequisite = required_level(level, levels, career)
    return HomeView(
        stations=tuple(
            _station_view(other, levels, records, career, is_selected=other is level) for other in in_map_order(levels)
        ),
        title=tr_prose(level.title),
        level_number=position_label(level),
        story=tr_prose(level.story).strip(),
        lesson=tr_prose(level.teaches).strip() if best and is_solved(level, best.stars) else "",
        campaign=listed_under(level),
        packs=tuple(PackView(pack.id, tr_prose(pack.title), tr_prose(pack.description)) for pack in menu),
        best=best,
        topic=_topic(level),
        long_moves=par_moves(level) if _is_long(level) else None,
        par=par_moves(level) if best and best.stars == MAX_STARS else None,
        unlocked_by=tr_prose(prerequisite.title) if prerequisite else "",
        unlocks=next((tr_prose(other.title) for other in levels if required_level(other, levels, career) is level), ""),
        unwon=tuple(
            (tr_prose(other.title), names)
            for other in levels
            if (names := _offers_without_win(other, records.get(level_key(other))))
        ),
    )


def suggest_next_level(
    levels: Sequence[Level], records: Mapping[str, LevelRecord], career: CampaignRecord, chosen: Level
) -> str:
    """Return a sentence on what to play next, or "" if there is nothing to suggest."""
    level = level_to_resume(levels, career)
    if career.stars.get(level_key(level)):
        return ""
    if level.id != chosen.id:
        return tr("verdict.next-elsewhere", level=tr_prose(level.title))
    if level_key(level) in records:
        return tr("verdict.next-unwon")
    return tr("verdict.next-plain")


def _topic(level: Level) -> str:
    """Return the name of a shipped On Call level's act; "" for any other level."""
    if level.shipped and level.campaign == ON_CALL_CAMPAIGN:
        return act_by_number(level.act).name
    return ""


def _is_long(level: Level) -> bool:
    """Return whether a level is on a side branch and its par takes many moves."""
    return level.branch is not None and (par_moves(level) or 0) >= LONG_LEVEL_MOVES


def _offers_without_win(level: Level, record: LevelRecord | None) -> tuple[str, ...]:
    won = record.won_with if record else ()
    return tuple(offer.name for offer in level.offers if offer.name not in won)


def _station_view(
    level: Level, levels: Sequence[Level], records: Mapping[str, LevelRecord], career: CampaignRecord,
    *, is_selected: bool,
) -> StationView:  # fmt: skip
    """Return a level's station on the campaign map, with the player's record there."""
    record = records.get(level_key(level))
    return StationView(
        level_key(level), tr_prose(level.title), level.act, position_label(level), record.stars if record else 0,
        is_selected, open=not required_level(level, levels, career), score=record.score if record else None,
        fewest_moves=record.fewest_moves if record else None, hollow_stars=record.hollow_stars if record else 0,
        has_distinction=bool(record and record.distinction),
        builds_on=str(level.branch.number) if level.branch else "", is_long=_is_long(level),
    )  # fmt: skip


@dataclass(frozen=True, slots=True)
class AchievementView:
    """One achievement. A hidden one has an empty name and description."""

    name: str
    description: str
    done: bool
    level_title: str = ""  # the level in which it was earned


def achievement_views(done: Mapping[str, str]) -> tuple[AchievementView, ...]:
    """Return all achievements: earned, then hinted, then hidden. `done` maps earned ids to level titles."""
    views = []
    for achievement in ACHIEVEMENTS:
        if achievement.id in done:
            description = tr("home.deed-done", description=achievement.description)
            views.append(AchievementView(achievement.name, description, done=True, level_title=done[achievement.id]))
        elif achievement.hint:
            views.append(AchievementView(achievement.name, f"{achievement.hint} …", done=False))
        else:
            views.append(AchievementView("", "", done=False))
    return tuple(sorted(views, key=lambda view: (not view.done, not view.name)))
