"""The choice page's map: the shift's own, with the night's demand where the customers' outcomes will be."""

from __future__ import annotations

from capgame.i18n import tr, tr_term
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.map.cluster_map import draw_map
from capgame.render.map.layout import MapLayout
from capgame.render.state import RenderState
from capgame.render.text import first_that_fits, text_width
from capgame.render.timeline.load import format_rates
from capgame.values.units import format_ms
from capgame.views.briefing.details import BriefingView, RegionPlan
from capgame.views.briefing.start import StartView
from capgame.views.shift.view import ShiftView


def draw_start_map(canvas: Canvas, start: StartView, brief: BriefingView, state: RenderState) -> None:
    def draw_demands(target: Canvas, _view: ShiftView, _state: RenderState, layout: MapLayout) -> None:
        for region in (region for region in brief.regions if region.load):
            _draw_demand(target, layout.customers[region.name], region, start)

    draw_map(canvas, start.cluster, state, draw_demands, has_path=False)


def _draw_demand(canvas: Canvas, rect: Rect, region: RegionPlan, start: StartView) -> None:
    palette = canvas.palette
    rates = format_rates(min(step.least for step in region.load), max(step.most for step in region.load))
    rate = Span(f"⌂ {rates}", palette.text, bold=True)
    label = first_that_fits(rect.width - text_width(rate.text), " " + tr("screens.customers"))
    canvas.put_spans(rect.x, rect.y, rate, Span(label, palette.muted))
    if rect.height > 1:
        canvas.put_spans(rect.x, rect.y + 1, *_latency_spans(canvas, region, start, rect.width), bg=palette.area)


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
