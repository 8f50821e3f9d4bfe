"""SETTINGS: everything that may be set in one list, and a small map beside it that shows what that comes to."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from capgame.draw.canvas import Canvas, Rect, Span
from capgame.draw.cells import clip, pad
from capgame.draw.look import Look
from capgame.draw.map import draw_map
from capgame.draw.page import draw_page
from capgame.draw.panels import health_bar
from capgame.draw.shift import WIDE
from capgame.telling.shift_view import (
    AttentionView,
    BudgetView,
    CutView,
    FlightView,
    GroupView,
    Headline,
    NodeView,
    RegionView,
    ShiftView,
)
from capgame.words import say

_TITLES, _VALUES = 17, 18  # columns


@dataclass(frozen=True, slots=True)
class SettingRow:
    """One line of the list; without a value it is the head of those below it."""

    title: str
    value: str = ""
    about: str = ""  # what it is for, or by what it is decided
    turns: bool = True  # there is a value before and after this one
    key: bool = False


def draw_settings(size: tuple[int, int], rows: Sequence[SettingRow], here: int, said: str, look: Look) -> Canvas:
    """The whole screen. `here` is the marked row; `said` answers what the player did last."""
    return draw_page(size, say("settings.title"), look, lambda canvas: _list(canvas, rows, here, said, look))


def _list(canvas: Canvas, rows: Sequence[SettingRow], here: int, said: str, look: Look) -> None:
    paint, wide = canvas.palette, canvas.width >= WIDE
    canvas.right(canvas.width - 2, 0, Span(say("settings.kept"), paint.muted), bg=paint.panel)
    width = canvas.width * 5 // 9
    shown = canvas.height - 4
    first = max(0, min(here - shown // 2, len(rows) - shown))
    for y, place in enumerate(range(first, min(len(rows), first + shown)), 1):
        _row(canvas, Rect(1, y, width, 1), rows[place], place, here=place == here)
    _more(canvas, width, first, len(rows) - shown)
    told = said or rows[here].about
    canvas.put(1, canvas.height - 2, clip(told, canvas.width - 2), paint.unanswered if said else paint.data)
    height = min(canvas.height - 5, 26)
    draw_sample(canvas, Rect(width + 2 + wide, 2, canvas.width - width - 3 - 2 * wide, height), look)


def _row(canvas: Canvas, rect: Rect, row: SettingRow, place: int, *, here: bool) -> None:
    paint, (x, y, width, _) = canvas.palette, rect
    if not row.value:
        canvas.rule(x, y, width, row.title)
        return
    canvas.mark(rect, ("row", str(place)))
    if here:
        canvas.put(x, y, "▸", paint.you, bold=True)
    if row.key:
        canvas.put(x + 2, y, pad(row.value, 7), paint.you, bold=True)
        canvas.put(x + 10, y, clip(row.title, width - 10), paint.text if here else paint.data, bold=here)
        return
    canvas.put(x + 2, y, row.title, paint.text if here else paint.data, bold=here)
    at = x + 2 + _TITLES
    if row.turns:
        canvas.put(at, y, " ◂ ", paint.you, bold=True, meta=("turn", f"{place}:-1"))
        canvas.put(at + 3 + _VALUES, y, " ▸ ", paint.you, bold=True, meta=("turn", f"{place}:1"))
    canvas.put(at + 3, y, pad(clip(row.value, _VALUES), _VALUES, str.center), paint.text, bold=True)


def _more(canvas: Canvas, width: int, first: int, last: int) -> None:
    """That there are rows above, or below."""
    paint = canvas.palette
    if first > 0:
        canvas.right(width, 1, Span(" " + say("screens.more-above"), paint.you, True, None, ("scroll", "-8")))
    if first < last:
        canvas.right(
            width, canvas.height - 3, Span(" " + say("screens.more-below"), paint.you, True, None, ("scroll", "8"))
        )


# ── A small cluster in trouble, to see what a theme and an ink do: somebody leads, is served, late, refused or wrong.

_NOW = 23_400_000
_LINKS = (("n1", "n2"), ("n1", "n3"), ("n2", "n3"))
_CUT = tuple((a, b) for a, b in (("n1", "n3"), ("n2", "n3"), ("n3", "n1"), ("n3", "n2")))
_BUDGET = BudgetView("UPTIME", 987_000, 970_000, 570_000, 852, "")
BARS = 4  # rows under the map


def _node(name: str, region: str, role: str, *, leads: bool = False, epoch: int = 4, lag: int = 0) -> NodeView:
    return NodeView(name, region, role, leads, epoch, "t", 88 + lag, lag)


SAMPLE = ShiftView(
    level="", title="", place="", strategy="", seed="", now=_NOW, duration=90_000_000, outcome="pending",
    uptime=_BUDGET, truth=_BUDGET, score=0, stars=0, attention=AttentionView(0, 0, None),
    regions=(RegionView("us", ("n1", "n2"), False), RegionView("eu", ("n3",), True)),
    nodes=(
        _node("n1", "us", "leader", leads=True), _node("n2", "us", "follower"),
        _node("n3", "eu", "candidate", epoch=9, lag=-17),
    ),
    groups=(
        GroupView("us", "us", 20, "n1", False, ok=30, late=6, wrong=4),
        GroupView("eu", "eu", 10, "n3", False, ok=4, refused=16),
    ),
    cuts=(CutView("n3 | n1 n2", "regions", (("n3",), ("n1", "n2")), _CUT, 3_400_000),),
    flights=(
        FlightView("n1", "n2", "data", _NOW - 40_000, _NOW + 40_000),
        FlightView("n1", "n3", "data", _NOW - 40_000, _NOW + 40_000, lost=True),
    ),
    links=_LINKS, headline=Headline("", "calm", ""), log=(), seconds=(), faults=(), moves=(), verbs=(), knobs=(),
)  # fmt: skip


def draw_sample(canvas: Canvas, rect: Rect, look: Look) -> None:
    """The map, and both budgets below it, in a look."""
    part = look.canvas(rect.width, rect.height - BARS)
    draw_map(part, SAMPLE, replace(look, folded=True))
    canvas.paste(rect.x, rect.y, part)
    paint, y = canvas.palette, rect.bottom - BARS + 1
    for row, (name, sin, left) in enumerate(
        ((say("screens.uptime"), paint.unanswered, 570_000), (say("screens.truth"), paint.wrong, 800_000))
    ):
        canvas.put(rect.x + 1, y + row, name, paint.text, bold=True)
        health_bar(canvas, rect.x + 8, y + row, rect.width - 9, left, sin, 120_000)
    canvas.spans(
        rect.x + 1,
        y + 2,
        Span(" " + say("settings.sample-trouble") + " ", paint.background, True, paint.fault),
        " ",
        Span(" " + say("settings.sample-you") + " ", paint.background, True, paint.you),
        Span("  " + say("settings.sample-words"), paint.text),
        Span("  " + say("settings.sample-asides"), paint.muted),
    )
