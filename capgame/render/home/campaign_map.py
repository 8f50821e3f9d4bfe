"""The campaign map on the home screen. On Call has a column per act; any other campaign is a numbered list.

    I  COPIES              II  MAJORITIES
    Two copies, and one    Somebody is outvoted,
    story too many.        and has not heard.

`●` is won, `○` is open (locked if dim) and `◉` is selected. `▲` gives the fewest moves that earned three stars.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import groupby
from typing import TypeVar

from capgame.i18n import tr
from capgame.levels.campaign import act_by_number, has_acts, main_act
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.indicators import star_spans
from capgame.render.text import clip, first_that_fits, text_width, wrap
from capgame.views.home import MAX_STARS, HomeView, PackView, StationView

T = TypeVar("T")

ACT_COLUMNS = 5  # acts side by side
ACT_ROWS = 5  # levels below each other
LIST_COLUMNS = 3
LIST_ROWS = 4
_LARGE_HEADER_HEIGHT = 4
_SMALL_HEADER_HEIGHT = 1
_LARGE_LEVEL_HEIGHT = 4
_SMALL_LEVEL_HEIGHT = 3
_ROWS_BELOW_MAP = 17  # the selected level, the other modes and the footer
_TAB_WIDTH_MAX = 24
_MIN_DESCRIPTION_WIDTH = 20
_MIN_WIDTH_FOR_WORDS = 20  # narrower acts show the move count without the word "moves"


def campaign_columns(home: HomeView) -> list[list[StationView]]:
    stations = home.stations
    if home.campaign == MAIN_CAMPAIGN:  # each act fills one row of columns
        acts = [list(act) for _, act in groupby(stations, key=lambda station: station.act)]
        return [column for act in acts for column in _in_columns(act, -(-len(act) // LIST_COLUMNS))]
    if not has_acts(home.campaign):
        return _in_columns(stations, LIST_ROWS)
    return [
        [station for station in stations if station.act == act] for act in sorted({station.act for station in stations})
    ]


def _in_columns(stations: Sequence[StationView], rows: int) -> list[list[StationView]]:
    return [list(stations[first : first + rows]) for first in range(0, len(stations), rows)]


def draw_campaign(canvas: Canvas, x: int, y: int, width: int, home: HomeView, *, large: bool) -> int:
    """Draw the map of the chosen level's campaign, and return the number of rows that it takes."""
    if not has_acts(home.campaign):
        return _draw_level_list(canvas, x, y, width, home, large=large)
    _draw_acts(canvas, x, y, width, home, large=large)
    return _act_height(large=large)


def _draw_level_list(canvas: Canvas, x: int, y: int, width: int, home: HomeView, *, large: bool) -> int:
    header_rows = 2
    level_rows = 3 if large else 2
    columns = campaign_columns(home)
    selected_index = next(
        index for index, column in enumerate(columns) if any(station.is_selected for station in column)
    )
    heading = Rect(x, y + 1 - large, width - 2, 1)
    shown = _window_around(columns, selected_index, LIST_COLUMNS)
    if home.campaign == MAIN_CAMPAIGN:
        acts = {act: list(group) for act, group in groupby(columns, key=lambda column: column[0].act)}
        heights = [header_rows + 2 * len(act[0]) for act in acts.values()]
        if large and y + sum(heights) + _ROWS_BELOW_MAP <= canvas.height:
            for (number, shown), height in zip(acts.items(), heights, strict=True):
                _draw_main_act_heading(canvas, Rect(x, y + 1, width - 2, 1), (), number)
                _draw_columns(canvas, Rect(x, y + header_rows, width, 2), shown)
                y += height
            return sum(heights) - 1
        number = columns[selected_index][0].act
        shown = acts[number]
        _draw_main_act_heading(canvas, heading, home.stations, number)
    else:
        _draw_list_heading(canvas, heading, home, shown)
    _draw_columns(canvas, Rect(x, y + header_rows, width, level_rows), shown)
    return header_rows + LIST_ROWS * level_rows


def _draw_columns(canvas: Canvas, first_row: Rect, columns: Sequence[Sequence[StationView]]) -> None:
    x, y, width, height = first_row._replace(width=first_row.width // LIST_COLUMNS)
    for index, column in enumerate(columns):
        for row, station in enumerate(column):
            numbered = replace(station, title=f"{station.level_number}. {station.title}")
            _draw_level(canvas, Rect(x + index * width, y + row * height, width, height), numbered)


def _draw_main_act_heading(canvas: Canvas, rect: Rect, linked: Sequence[StationView], number: int) -> None:
    """Draw the act's name and theme, and a link to the first of `linked` that is in another act."""
    palette, act = canvas.palette, main_act(number)
    right = rect.right
    if other := next((station for station in linked if station.act != number), None):
        name = f"{main_act(other.act).numeral} {main_act(other.act).name}"
        link = Span(f"{name} →" if other.act > number else f"← {name}", palette.you, meta=("act", other.id))
        right = canvas.put_right(right, rect.y, link) - 2
    after = canvas.put(rect.x, rect.y, f"{act.numeral} {act.name.upper()}", palette.text, bold=True) + 2
    canvas.put(after, rect.y, first_that_fits(right - after, act.trouble), palette.muted)


def _draw_list_heading(canvas: Canvas, rect: Rect, home: HomeView, shown: Sequence[Sequence[StationView]]) -> None:
    """Draw the pack's title and description and, if the list is scrolled, which of its levels are shown."""
    pack, palette = home.packs[home.pack_index], canvas.palette
    first, last = (home.stations.index(station) + 1 for station in (shown[0][0], shown[-1][-1]))
    right = rect.right
    if last - first + 1 < len(home.stations):
        span = tr("packs.shown", first=first, last=last, total=len(home.stations))
        canvas.put_right(right, rect.y, Span(span, palette.data))
        right -= text_width(span) + 2
    after = canvas.put(rect.x, rect.y, clip(pack.title.upper(), right - rect.x), palette.text, bold=True) + 2
    if right - after >= _MIN_DESCRIPTION_WIDTH:
        canvas.put(after, rect.y, clip(pack.description, right - after), palette.muted)


def draw_pack_tabs(canvas: Canvas, rect: Rect, home: HomeView) -> None:
    """Draw the campaigns' titles in a row. If they don't all fit, draw those around the one on screen."""
    palette, count = canvas.palette, len(home.packs)
    key = ("key", canvas.key_labels.get("c", "c"))
    x = canvas.put_spans(rect.x, rect.y, Span(f" {key[1]} ", palette.background, True, palette.you, key))
    tabs = [(pack, f" {clip(pack.title, _TAB_WIDTH_MAX)} ") for pack in home.packs]
    while count > 1 and x + _tabs_width(_window_around(tabs, home.pack_index, count)) > rect.right:
        count -= 1
    for pack, label in _window_around(tabs, home.pack_index, count):
        is_current = pack.id == home.campaign
        canvas.set_click_target(Rect(x + 1, rect.y, text_width(label), 1), ("pack", pack.id))
        label = f"[{label[1:-1]}]" if is_current else label
        x = canvas.put(x + 1, rect.y, label, palette.you if is_current else palette.muted, bold=is_current)
    if count < len(tabs):
        canvas.put(x + 1, rect.y, f"+{len(tabs) - count}", palette.muted)


def _tabs_width(tabs: Sequence[tuple[PackView, str]]) -> int:
    return sum(text_width(label) + 1 for _, label in tabs) + len(" +99")


def _act_height(*, large: bool) -> int:
    return (
        _LARGE_HEADER_HEIGHT + ACT_ROWS * _LARGE_LEVEL_HEIGHT - 1
        if large
        else _SMALL_HEADER_HEIGHT + ACT_ROWS * _SMALL_LEVEL_HEIGHT
    )


def _draw_acts(canvas: Canvas, x: int, y: int, width: int, home: HomeView, *, large: bool) -> None:
    """Draw the acts, or those around the selected level if they do not all fit."""
    columns = campaign_columns(home)
    selected_index = next(
        index for index, column in enumerate(columns) if any(station.is_selected for station in column)
    )
    column_width = width // ACT_COLUMNS
    acts = (act_by_number(column[0].act) for column in columns)
    numbered = all(text_width(f"{act.numeral} {act.name} ") <= column_width for act in acts)
    for index, column in enumerate(_window_around(columns, selected_index, ACT_COLUMNS)):
        rect = Rect(x + index * column_width, y, column_width, _act_height(large=large))
        _draw_act_header(canvas, rect, column, large=large, numbered=numbered)
        _draw_act_levels(canvas, rect, column, large=large)


def _window_around(items: Sequence[T], selected_index: int, max_count: int) -> Sequence[T]:
    """Return at most `max_count` consecutive items that include `selected_index`."""
    first = max(0, min(selected_index - max_count // 2, len(items) - max_count))
    return items[first : first + max_count]


def _draw_act_header(canvas: Canvas, rect: Rect, column: Sequence[StationView], *, large: bool, numbered: bool) -> None:
    """Draw the act's name and, on a large canvas, its stars and its theme."""
    palette = canvas.palette
    act = act_by_number(column[0].act)
    numeral = f"{act.numeral} " * numbered
    name = clip(str(act.name).upper(), rect.width - len(numeral) - 1)
    stars = sum(station.stars for station in column)
    max_stars = MAX_STARS * len(column)
    colour = palette.ok if stars == max_stars else palette.text
    after = canvas.put_spans(rect.x, rect.y, Span(numeral, palette.muted, bold=True), Span(name, colour, bold=True))
    if not large:
        return
    if stars:
        canvas.put(
            after + 2,
            rect.y,
            first_that_fits(rect.right - after - 3, f"{stars}/{max_stars}"),
            colour if stars == max_stars else palette.muted,
        )
    for row, line in enumerate(wrap(act.trouble, rect.width - 2, _LARGE_HEADER_HEIGHT - 1), rect.y + 1):
        canvas.put(rect.x, row, line, palette.muted)


def _draw_act_levels(canvas: Canvas, rect: Rect, column: Sequence[StationView], *, large: bool) -> None:
    palette = canvas.palette
    rows = _LARGE_LEVEL_HEIGHT if large else _SMALL_LEVEL_HEIGHT
    selected_index = next((index for index, station in enumerate(column) if station.is_selected), 0)
    shown = _window_around(column, selected_index, ACT_ROWS)
    y = rect.y + (_LARGE_HEADER_HEIGHT if large else _SMALL_HEADER_HEIGHT)
    for index, station in enumerate(shown):
        if station is not column[-1]:
            following = column[column.index(station) + 1]
            connector, colour = (
                ("┃", palette.ok_fill) if station.stars else ("╎", palette.muted if following.open else palette.dim)
            )
            for row in range(y + 1, y + rows if index + 1 < len(shown) else y + rows - 1):
                canvas.put(rect.x, row, connector, colour)
        _draw_level(canvas, Rect(rect.x, y, rect.width, rows), station)
        y += rows


def _draw_level(canvas: Canvas, rect: Rect, station: StationView) -> None:
    palette = canvas.palette
    x, y, width, rows = rect
    title_colour = palette.text if station.open else palette.muted
    canvas.set_click_target(rect, ("level", station.id))
    if station.is_selected:
        canvas.put(x - 1, y, " ◉ ", palette.background, palette.you, bold=True)
    else:
        glyph, colour = ("●", palette.ok) if station.stars else ("○", title_colour)
        canvas.put(x, y, glyph, colour, bold=station.open)
    lines = wrap(station.title, width - 3)
    if len(lines) == 2 and " " not in station.title:  # balance the lines, to avoid a lone last letter
        lines = wrap(station.title, min(width - 3, text_width(station.title) // 2 + 1))
    for line in lines if len(lines) <= rows else wrap(station.title, width - 2, rows):
        canvas.put(x + 2, y, line, palette.you if station.is_selected else title_colour, bold=station.is_selected)
        y += 1
    if station.score is None or y == rect.bottom:  # the panel below the map also shows the score
        return
    score = Span(f" {station.score}", palette.data if station.stars else palette.muted)
    moves = "" if station.fewest_moves is None else f"{station.fewest_moves}"
    if moves and width >= _MIN_WIDTH_FOR_WORDS:
        moves = tr("screens.moves", count=station.fewest_moves)
    fewest_moves = [Span(" ▲", palette.you), Span(moves, palette.data)] if moves else []
    canvas.put_spans(x + 2, y, *star_spans(canvas, station.stars, hollow=station.hollow_stars), score, *fewest_moves)
