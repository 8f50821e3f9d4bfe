"""The rows of the settings list, and a small sample map that previews the theme."""

from __future__ import annotations

from dataclasses import dataclass, replace

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.flow import COLUMN, RULE, StyledText, unbroken
from capgame.render.map.cluster_map import draw_map
from capgame.render.meter_pair import Meter, draw_meter_pair
from capgame.render.state import RenderState
from capgame.render.text import pad
from capgame.views.region_links import RoundTrip
from capgame.views.shift.view import (
    AttentionView,
    BudgetUsage,
    BudgetView,
    CutView,
    FlightView,
    GroupView,
    Headline,
    NodeView,
    RegionView,
    ShiftView,
)
from capgame.views.wording.meter_names import correctness_name, uptime_name

_TITLE_WIDTH, _VALUE_WIDTH, _KEY_WIDTH = 18, 17, 6  # columns


@dataclass(frozen=True, slots=True)
class SettingRow:
    """One row of the list. A row without a value is a heading."""

    title: str
    value: str = ""
    description: str = ""  # what the setting does, or what overrides it
    has_choices: bool = True  # the value can be cycled
    is_key_binding: bool = False


def setting_text(row: SettingRow) -> StyledText:
    """Return one row. Its arrows have the click targets `("turn", "-1")` and `("turn", "1")`."""
    if not row.value:
        return [Span(row.title, bold=True), RULE]
    if row.is_key_binding:
        return [Span(pad(row.value, _KEY_WIDTH), "you", bold=True), COLUMN, Span(row.title, "data")]
    previous, following = (
        Span(arrow, "you", bold=True, meta=("turn", delta)) if row.has_choices else "  "
        for arrow, delta in (("◂ ", "-1"), (" ▸", "1"))
    )
    value = Span(pad(row.value, _VALUE_WIDTH, str.center), bold=True)
    return [Span(pad(row.title, _TITLE_WIDTH), "data"), COLUMN, unbroken([previous, value, following])]


_SAMPLE_NOW_US = 23_400_000
_SAMPLE_LINKS = (("n1", "n2"), ("n1", "n3"), ("n2", "n3"))
_SAMPLE_CUT_LINKS = tuple((a, b) for a, b in (("n1", "n3"), ("n2", "n3"), ("n3", "n1"), ("n3", "n2")))
_SAMPLE_BUDGET = BudgetView("UPTIME", 987_000, 970_000, 570_000, 852, BudgetUsage(("26/60",), ""))
_SAMPLE_BAR_ROWS = 4  # rows under the map


def _sample_node(name: str, region: str, role: str, *, leads: bool = False, epoch: int = 4, lag: int = 0) -> NodeView:
    return NodeView(name, region, role, leads, epoch, "t", 88 + lag, lag)


SAMPLE_VIEW = ShiftView(
    level="", title="", place="", strategy="", seed="", now=_SAMPLE_NOW_US, duration=90_000_000, outcome="pending",
    uptime=_SAMPLE_BUDGET, truth=_SAMPLE_BUDGET, score=0, stars=0, attention=AttentionView(0, 0, None),
    regions=(RegionView("us", ("n1", "n2"), False), RegionView("eu", ("n3",), True)),
    nodes=(
        _sample_node("n1", "us", "leader", leads=True), _sample_node("n2", "us", "follower"),
        _sample_node("n3", "eu", "candidate", epoch=9, lag=-17),
    ),
    groups=(
        GroupView("us", "us", 20, "n1", False, ok=30, late=6, wrong=4),
        GroupView("eu", "eu", 10, "n3", False, ok=4, refused=16),
    ),
    cuts=(CutView("n3 | n1 n2", "regions", (("eu",), ("us",)), _SAMPLE_CUT_LINKS, 3_400_000),),
    flights=(
        FlightView("n1", "n2", "data", _SAMPLE_NOW_US - 40_000, _SAMPLE_NOW_US + 40_000),
        FlightView("n1", "n3", "data", _SAMPLE_NOW_US - 40_000, _SAMPLE_NOW_US + 40_000, lost=True),
    ),
    links=_SAMPLE_LINKS, headline=Headline("", "calm", ""), log=(), seconds=(), faults=(), moves=(), verbs=(), knobs=(),
    round_trips=(RoundTrip("us", "eu", 80_000),),
)  # fmt: skip


def draw_theme_preview(canvas: Canvas, state: RenderState) -> None:
    """Draw the sample map, both budget bars and sample text in the current theme."""
    width, height = canvas.width, canvas.height
    if height <= _SAMPLE_BAR_ROWS:
        return
    part = state.canvas(width, height - _SAMPLE_BAR_ROWS)
    draw_map(part, SAMPLE_VIEW, replace(state, side_panel_hidden=True))
    canvas.paste(0, 0, part)
    palette = canvas.palette
    y = height - _SAMPLE_BAR_ROWS + 1
    uptime = Meter(uptime_name(), 620_000, ("26/100",), at_risk_ppm=120_000)
    correctness = Meter(correctness_name(), 760_000, ("12/100",), at_risk_ppm=120_000)
    draw_meter_pair(canvas, uptime, correctness, y=y)
    samples = [
        Span(" " + tr("settings.sample-trouble") + " ", palette.background, True, palette.fault),
        Span(" "),
        Span(" " + tr("settings.sample-you") + " ", palette.background, True, palette.you),
        Span("  " + tr("settings.sample-words"), palette.text),
        Span("  " + tr("settings.sample-asides"), palette.muted),
    ]
    while samples and spans_width(samples) >= width:
        samples.pop()
    canvas.put_spans(1, y + 2, *samples)
