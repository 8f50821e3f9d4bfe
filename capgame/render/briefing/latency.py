"""The briefing's latency section: fault-free latency per client group and operation, against the deadline.

Each bar is split into network time and time spent on agreement:

    us write  █▓·······························┃··    7 ms
"""

from __future__ import annotations

from capgame.i18n import region_name, tr, tr_term
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.text import clip_middle, first_that_fits, text_width
from capgame.values.units import format_ms
from capgame.views.briefing.plan import BaselineLatencyView

_DURATION_WIDTH = 9
_SCALE_PAST_DEADLINE = 9, 8  # the scale is 9/8 of the longest deadline


def draw_baseline_latency(canvas: Canvas, latencies: tuple[BaselineLatencyView, ...]) -> int:
    """Draw a bar for the fault-free latency of each region's operations, against the deadline. Return the height."""
    palette = canvas.palette
    deadlines = {baseline.deadline_us for baseline in latencies}
    note = (
        tr("screens.deadline-at", deadline=format_ms(deadlines.pop()))
        if len(deadlines) == 1
        else tr("screens.deadline")
    )
    title = first_that_fits(canvas.width - text_width(note) - 3, tr("screens.good-day")) or tr("screens.good-day-short")
    canvas.heading(0, 0, canvas.width, title, note)
    scale_us = max(
        [baseline.deadline_us * _SCALE_PAST_DEADLINE[0] // _SCALE_PAST_DEADLINE[1] for baseline in latencies]
        + [baseline.latency.total_us for baseline in latencies],
        default=1,
    )
    labels = [f"{region_name(baseline.group)} {tr_term(baseline.f)}" for baseline in latencies]
    label_width = min(canvas.width // 2, max(map(text_width, labels), default=0) + 2)
    for y, (label, baseline) in enumerate(zip(labels, latencies, strict=True), 1):
        canvas.put(0, y, clip_middle(label, label_width - 1, end=6), palette.muted)
        _draw_latency_bar(canvas, label_width, y, baseline, max(1, scale_us))
    legend = (
        Span("█", palette.ok_fill), Span(" " + tr("screens.on-the-way") + "   ", palette.muted),
        Span("▓", palette.you), Span(" " + tr("screens.at-work"), palette.muted),
    )  # fmt: skip
    canvas.put_spans(max(0, min(label_width, canvas.width - spans_width(legend))), len(latencies) + 1, *legend)
    return len(latencies) + 2


def _draw_latency_bar(canvas: Canvas, x: int, y: int, baseline: BaselineLatencyView, scale_us: int) -> None:
    palette, width = canvas.palette, max(1, canvas.width - x - _DURATION_WIDTH)
    canvas.put(x, y, "·" * width, palette.faint)
    network_width = max(1, baseline.latency.road_us * width // scale_us) if baseline.latency.road_us else 0
    total_width = max(
        network_width + (baseline.latency.agreement_us > 0), baseline.latency.total_us * width // scale_us
    )
    canvas.put(x, y, "█" * min(network_width, width), palette.ok_fill)
    canvas.put(x + network_width, y, "▓" * min(total_width - network_width, width - network_width), palette.you)
    canvas.put(x + min(width - 1, baseline.deadline_us * width // scale_us), y, "┃", palette.text, bold=True)
    late = baseline.latency.total_us > baseline.deadline_us
    label = f"{'~ ' if late else ''}{format_ms(baseline.latency.total_us)}"
    canvas.put_right(canvas.width - 1, y, Span(label, palette.unanswered if late else palette.text, bold=True))
