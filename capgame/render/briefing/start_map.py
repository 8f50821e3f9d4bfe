"""The choice page's map: the shift's own, with the night's demand where the customers' outcomes will be.

Where that doesn't fit, the regions stand side by side, and each replica is one line.
"""

from __future__ import annotations

from math import ceil

from capgame.i18n import tr, tr_term
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.map.chips import node_colour, node_glyph
from capgame.render.map.cluster_map import draw_map
from capgame.render.map.layout import MapLayout, min_map_height
from capgame.render.map.region_title import region_title
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, text_width
from capgame.render.timeline.load import format_rates
from capgame.values.units import format_ms
from capgame.views.briefing.details import BriefingView, RegionPlan
from capgame.views.briefing.start import StartView
from capgame.views.shift.view import NodeView, ShiftView

_FRAME_ROWS = 3  # of a region in the small map: its name, its customers and its lower edge


def draw_start_map(canvas: Canvas, start: StartView, brief: BriefingView, state: RenderState) -> None:
    view = start.cluster
    if canvas.height < min_map_height(tuple((region.name, region.nodes) for region in view.regions)):
        _draw_region_columns(canvas, start, brief)
        return

    def draw_demands(target: Canvas, _view: ShiftView, _state: RenderState, layout: MapLayout) -> None:
        for region in (region for region in brief.regions if region.load):
            _draw_demand(target, layout.customers[region.name], region, start)
        if start.shows_distances and len(brief.distances) == 1:
            _draw_distance(target, layout, brief.distances[0].nodes_us)

    draw_map(canvas, view, state, draw_demands)


def _draw_demand(canvas: Canvas, rect: Rect, region: RegionPlan, start: StartView) -> None:
    palette = canvas.palette
    canvas.fill(*rect._replace(height=1), palette.area)
    rate = _rate(canvas, region)
    label = first_that_fits(rect.width - text_width(rate.text), " " + tr("screens.customers"))
    canvas.put_spans(rect.x, rect.y, rate, Span(label, palette.muted))
    if rect.height > 1:
        canvas.put_spans(rect.x, rect.y + 1, *_latency_spans(canvas, region, start, rect.width), bg=palette.area)


def _draw_distance(canvas: Canvas, layout: MapLayout, round_trip_us: int) -> None:
    label = format_ms(round_trip_us)
    canvas.put(layout.gutter_x - text_width(label) // 2, 0, label, canvas.palette.text, canvas.palette.background)


def _draw_region_columns(canvas: Canvas, start: StartView, brief: BriefingView) -> None:
    """Draw the regions side by side, each as a box with its replicas and its demand.

    A region with more replicas than rows has several of them in each row.
    """
    palette, width = canvas.palette, (canvas.width + 1) // len(brief.regions)
    rows = max(1, min(canvas.height - _FRAME_ROWS, max(len(region.nodes) for region in brief.regions)))
    height = min(canvas.height, rows + _FRAME_ROWS + bool(start.latencies))
    top = (canvas.height - height) // 2
    for index, region in enumerate(brief.regions):
        inside = Rect(index * width + 2, top + 1, width - 5, rows)
        canvas.soft_box(index * width, top, width - 1, height, palette.area)
        canvas.put(inside.x, top, region_title(region.name, inside.width), palette.text, palette.area, bold=True)
        nodes = [node for node in start.cluster.nodes if node.name in region.nodes]
        cell_width = (inside.width + 1) // max(1, ceil(len(nodes) / rows))
        for position, node in enumerate(nodes):
            column, row = divmod(position, rows)
            _draw_replica(canvas, Rect(inside.x + column * cell_width, inside.y + row, cell_width - 1, 1), node, start)
        if region.load:
            rect = Rect(inside.x, inside.bottom, inside.width, min(2, top + height - 1 - inside.bottom))
            _draw_demand(canvas, rect, region, start)


def _draw_replica(canvas: Canvas, rect: Rect, node: NodeView, start: StartView) -> None:
    palette, picture = canvas.palette, start.cluster.copy_at(node.name)
    canvas.fill(*rect, palette.chip)
    glyph = Span(f"{node_glyph(node)} ", node_colour(canvas, node), bold=True)
    x = canvas.put_spans(rect.x, rect.y, glyph, Span(clip(node.name, rect.width - 2), bold=True))
    wordings = node.quorum or (picture.values if picture else ())
    canvas.put(x + 1, rect.y, first_that_fits(rect.right - x - 1, *wordings), palette.muted)


def _rate(canvas: Canvas, region: RegionPlan) -> Span:
    rates = format_rates(min(step.least for step in region.load), max(step.most for step in region.load))
    return Span(f"⌂ {rates}", canvas.palette.text, bold=True)


def _latency_spans(canvas: Canvas, region: RegionPlan, start: StartView, max_width: int) -> list[Span]:
    """Return `read 2 ms  write 84 ms late`, or else as much of it as fits, the late ones first."""
    spans: list[Span] = []
    own = (view for view in start.latencies if view.group == region.name)
    for view in sorted(own, key=lambda view: view.latency.total_us <= view.deadline_us):
        is_late = view.latency.total_us > view.deadline_us
        text = tr(
            "chooser.too-slow" if is_late else "chooser.takes", f=tr_term(view.f), time=format_ms(view.latency.total_us)
        )
        span = Span(
            f"{'  ' * bool(spans)}{text}", canvas.palette.unanswered if is_late else canvas.palette.muted, is_late
        )
        if spans_width([*spans, span]) <= max_width:
            spans.append(span)
    return spans
