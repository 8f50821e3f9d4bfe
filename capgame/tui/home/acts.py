"""The acts of a campaign on the home screen. A campaign without acts is a single one.

`●` is won, `○` is open (locked if dim) and `◉` is selected. `▲` gives the fewest moves that earned three stars.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from capgame.i18n import tr
from capgame.levels.campaign import Act, act_by_number, has_acts, main_act
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.records.best_known import BEST_KNOWN_MARK
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, SPACER, StyledText, join_styled, unbroken
from capgame.tui.widgets.text import Text, stars
from capgame.views.home import MAX_STARS, HomeView, StationView


class ActLevels(NamedTuple):
    act: Act
    stations: tuple[StationView, ...]


class ActList(Text):
    """An act's levels, one to a row. With `as_path`, they are joined by a line, and their scores are below them."""

    _selected = ""  # the selected level, if it is in this act

    def show(self, levels: ActLevels, *, numbered: bool, as_path: bool) -> None:
        rows = _path_rows(levels, numbered) if as_path else _list_rows(levels, numbered)
        self.update(join_styled("\n", rows))
        self._selected = next((station.id for station in levels.stations if station.is_selected), "")
        self.call_after_refresh(self.on_resize)

    def on_resize(self) -> None:
        if self._selected:
            self.scroll_to_target(("level", self._selected))


def group_by_act(home: HomeView) -> list[ActLevels]:
    if home.campaign != MAIN_CAMPAIGN and not has_acts(home.campaign):
        pack = home.packs[home.pack_index]
        return [ActLevels(Act("", pack.title, pack.description), home.stations)]
    name_act = main_act if home.campaign == MAIN_CAMPAIGN else act_by_number
    return [
        ActLevels(name_act(number), tuple(station for station in home.stations if station.act == number))
        for number in sorted({station.act for station in home.stations})
    ]


def _list_rows(levels: ActLevels, numbered: bool) -> Iterator[StyledText]:
    yield _heading(levels)
    if not levels.act.numeral:
        yield Span(levels.act.trouble, "muted")
    for station in levels.stations:
        yield [_title(station, numbered), SPACER, _score(station, in_words=False)]


def _path_rows(levels: ActLevels, numbered: bool) -> Iterator[StyledText]:
    yield _heading(levels)
    yield Span(levels.act.trouble + "\n", "muted")
    for station, following in zip(levels.stations, (*levels.stations[1:], None), strict=True):
        yield _title(station, numbered)
        if following or station.score is not None:
            yield [_connector(station, following), COLUMN, _score(station, in_words=True)]


def _heading(levels: ActLevels) -> StyledText:
    earned, most = sum(station.stars for station in levels.stations), MAX_STARS * len(levels.stations)
    numeral = Span(f"{levels.act.numeral} ".lstrip(), "muted", bold=True)
    name = Span(str(levels.act.name).upper(), "ok" if earned == most else None, bold=True)
    return [numeral, name, Span(f"  {earned}/{most}" if earned else "", "ok" if earned == most else "muted")]


def _title(station: StationView, numbered: bool) -> StyledText:
    target, colour = ("level", station.id), "text" if station.open else "muted"
    title = f"{station.level_number}. {station.title}" if numbered else station.title
    if station.is_selected:
        return [Span("◉", "you", True, meta=target), COLUMN, Span(title, "you", True, meta=target)]
    glyph = Span("●", "ok") if station.stars else Span("○", colour)
    return [glyph._replace(bold=station.open, meta=target), COLUMN, Span(title, colour, meta=target)]


def _score(station: StationView, *, in_words: bool) -> StyledText:
    if station.score is None:
        return ""
    score = [
        stars(station.stars, station.hollow_stars),
        Span(BEST_KNOWN_MARK, "ok", True) if station.has_distinction else " ",
        Span(str(station.score), "data" if station.stars else "muted"),
    ]
    if (fewest := station.fewest_moves) is not None:
        score += [Span(" ▲", "you"), Span(tr("screens.moves", count=fewest) if in_words else str(fewest), "data")]
    return unbroken(score)


def _connector(station: StationView, following: StationView | None) -> Span:
    if following is None:
        return Span(" ")
    return Span("┃", "ok_fill") if station.stars else Span("╎", "muted" if following.open else "dim")
