"""The levels on the home screen: a main line with its side levels.

`●` is won, `○` is open (locked if dim) and `◉` is selected. `▲` gives the fewest moves that earned three stars.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import groupby
from typing import NamedTuple

from capgame.i18n import tr
from capgame.levels.campaign import Act, main_act
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.records.best_known import BEST_KNOWN_MARK
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, StyledText, join_styled, unbroken
from capgame.tui.widgets.text import Text, stars
from capgame.views.home import MAX_STARS, HomeView, StationView

NARROW_HEADING_LEVELS_MAX = 16  # with more, a line and its side levels need the rows of the pack's heading


class ActLevels(NamedTuple):
    act: Act
    stations: tuple[StationView, ...]


class LevelList(Text):
    """Rows of levels, which keeps the selected one in view."""

    _selected = ""  # its key

    def show(self, rows: Iterable[StyledText], stations: Iterable[StationView]) -> None:
        self.update(join_styled("\n", rows))
        self._selected = next((station.id for station in stations if station.is_selected), "")
        self.call_after_refresh(self.on_resize)

    def on_resize(self) -> None:
        if self._selected:
            self.scroll_to_target(("level", self._selected))


def _group_by_act(home: HomeView) -> list[ActLevels]:
    if home.campaign != MAIN_CAMPAIGN:
        pack = home.packs[home.pack_index]
        return [ActLevels(Act("", pack.title, pack.description), home.stations)]
    return [
        ActLevels(main_act(number), tuple(station for station in home.stations if station.act == number))
        for number in sorted({station.act for station in home.stations})
    ]


def group_by_row(stations: Iterable[StationView]) -> list[tuple[StationView, ...]]:
    """Return each level of the main line together with its side levels."""
    return [tuple(row) for _, row in groupby(stations, _row_key)]


def line_rows(home: HomeView, *, is_wide: bool, with_acts: bool) -> Iterator[StyledText]:
    """Yield a row for each level of the main line. On a narrow screen, side levels take the place of the scores."""
    with_scores = is_wide or not any(station.builds_on for station in home.stations)
    is_crowded = not with_scores and len(home.stations) > NARROW_HEADING_LEVELS_MAX
    for index, levels in enumerate(_group_by_act(home)):
        if not levels.act.numeral and not is_crowded:
            yield from (_heading(levels), Span(levels.act.trouble, "muted"))
        elif with_acts:
            yield ["\n" if index else "", _heading(levels), Span(f"  {levels.act.trouble}", "muted")]
        for station, *sides in group_by_row(levels.stations):
            title = _name(station, f" {station.level_number:>2}{_pointer(station)}{station.title}")
            score = _score(station) if with_scores else _stars(station)
            yield [_glyph(station), title, COLUMN, score, COLUMN, join_styled(" ", map(_side_level, sides))]


def _row_key(station: StationView) -> tuple[str, str]:
    """Return a key that a level of the main line shares with its side levels, and with no others."""
    if not station.level_number:
        return "", station.id  # a level in no pack has a row to itself
    return station.builds_on or station.level_number, ""


def _heading(levels: ActLevels) -> StyledText:
    earned, most = sum(station.stars for station in levels.stations), MAX_STARS * len(levels.stations)
    numeral = Span(f"{levels.act.numeral} ".lstrip(), "muted", bold=True)
    name = Span(str(levels.act.name).upper(), "ok" if earned == most else None, bold=True)
    return [numeral, name, Span(f"  {earned}/{most}" if earned else "", "ok" if earned == most else "muted")]


def _side_level(station: StationView) -> StyledText:
    """Return a side level's entry in its row: a connecting line, its glyph or its stars, and its title.

    Its stars take the place of its glyph and of a part of the line, so that selecting it moves nothing.
    """
    mark: StyledText = [Span("──", "dim"), _glyph(station), _name(station, _pointer(station))]
    if station.stars and not station.is_selected:
        mark = _stars(station)
    note = Span(f" {tr('home.long')}", "muted") if station.is_long else ""
    return unbroken([Span("─", "dim"), mark, _name(station, station.title), note])


def _pointer(station: StationView) -> str:
    return "▸" if station.is_selected else " "  # in ASCII, the glyphs for won and selected are the same


def _glyph(station: StationView) -> Span:
    if station.is_selected:
        return _name(station, "◉")
    glyph = _name(station, "●")._replace(fg="ok") if station.stars else _name(station, "○")
    return glyph._replace(bold=station.open)


def _name(station: StationView, text: str) -> Span:
    colour = "text" if station.open else "muted"
    return Span(text, "you" if station.is_selected else colour, station.is_selected, meta=("level", station.id))


def _stars(station: StationView) -> StyledText:
    if station.score is None:
        return ""
    crown = Span(BEST_KNOWN_MARK, "ok", True) if station.has_distinction else " "
    return [stars(station.stars, station.hollow_stars), crown]


def _score(station: StationView) -> StyledText:
    if station.score is None:
        return ""
    score = [_stars(station), Span(str(station.score), "data" if station.stars else "muted")]
    if (fewest := station.fewest_moves) is not None:
        score += [Span(" ▲", "you"), Span(str(fewest), "data")]
    return unbroken(score)
