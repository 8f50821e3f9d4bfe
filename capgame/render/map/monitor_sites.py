"""The monitor's sites that are not nodes, each drawn as a `◎` with the nodes that it cannot reach.

An unreachable node says something about a network path, not about the machine, so it is listed beside the site.
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.map.layout import MapLayout
from capgame.render.text import clip, text_width
from capgame.views.shift.view import MonitorSiteView, ShiftView

_OUTSIDE_SITE_WIDTH = 15  # `◎ cloud ✕ n1 n2`


def draw_monitor_sites(canvas: Canvas, view: ShiftView, layout: MapLayout, titles: Sequence[Rect]) -> None:
    """Draw a site in a region at the end of that region's title row.

    Any other, such as `cloud`, goes beside the links under the regions or, if there are none, at the top of the map.
    """
    outside: list[Span] = []
    for site in view.seats:
        if site.region in layout.regions:
            rect, title = layout.regions[site.region], titles[layout.index(site.region)]
            spans = _site_spans(canvas, site, view, max(3, rect.right - 2 - title.right), named=False)
            canvas.put_right(rect.right - 3, title.y, *spans, bg=canvas.palette.area)
        else:
            outside += [*_site_spans(canvas, site, view, _OUTSIDE_SITE_WIDTH, named=True), Span(" ")]
    width = spans_width(outside)
    if layout.links.height and not layout.has_link_in_gutter:
        x, y = canvas.width - width, layout.links.bottom - 1
    else:
        x, y = (canvas.width - width + 1) // 2, 0
    canvas.put_spans(x, y, *outside, bg=canvas.palette.background)


def _site_spans(canvas: Canvas, site: MonitorSiteView, view: ShiftView, max_width: int, *, named: bool) -> list[Span]:
    """Return `◎ cloud misses n1 n2`, or only a count if the names do not fit."""
    palette = canvas.palette
    name = f" {site.name}" if named else ""
    missed = tr("screens.everybody") if len(site.misses) == len(view.nodes) else " ".join(site.misses)
    candidates = [""]
    if site.misses:
        candidates = [" " + tr("screens.misses", missed=missed), f" ✕ {missed}", f" ✕{len(site.misses)}"]
    text = next((text for text in candidates if 1 + text_width(name) + text_width(text) <= max_width), candidates[-1])
    glyph = Span("◎", palette.unanswered if site.misses else palette.data, bold=True)
    return [glyph, Span(clip(name, max_width), palette.muted), Span(text, palette.unanswered)]
