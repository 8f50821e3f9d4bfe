"""The banner that opens a shift: what to do, and one line for each detail of the screen that needs introducing."""

from __future__ import annotations

from collections.abc import Container

from capgame.i18n import tr
from capgame.levels.sections.display import ScreenDetail
from capgame.views.shift.view import PARAGRAPH_BREAK, Headline, KeySuggestion, ShiftView


def introduction_headline(
    view: ShiftView, details: Container[str], *, side_panel: bool, waits: bool
) -> Headline | None:
    """Unless the clock `waits` to be started, there is time to read only about the details. None if there are none."""
    lines = [
        tr(f"display.about-{detail}")
        for detail in ScreenDetail
        if detail in details and _is_detail_visible(view, detail, side_panel=side_panel)
    ]
    if view.display is None:
        lines.insert(0, tr("display.task-full"))
    elif view.products:
        lines.insert(0, tr("display.about-products"))
    if not waits:
        return Headline(tr("display.tip"), "you", PARAGRAPH_BREAK.join(lines)) if lines else None
    if view.display is not None:
        lines.insert(0, tr("display.task" if view.verbs else "display.task-watch"))
    start = KeySuggestion("space", tr("game.start-clock"))
    return Headline(tr("display.ready"), "you", PARAGRAPH_BREAK.join(lines), (start,))


def _is_detail_visible(view: ShiftView, detail: ScreenDetail, *, side_panel: bool) -> bool:
    """Return whether the detail is visible with this strategy and screen size."""
    if not view.shows(detail):
        return False
    match detail:
        case ScreenDetail.TERMS:
            return any(node.epoch_letter for node in view.nodes)
        case ScreenDetail.LOG:
            return any(node.newest is not None and not node.own_count for node in view.nodes)
        case ScreenDetail.KNOBS:
            return bool(view.shown_knobs) and (side_panel or view.display is not None)
        case ScreenDetail.LOAD:
            return side_panel or view.display is not None
        case ScreenDetail.ATTENTION:
            return bool(view.verbs) and not (view.forecast and view.forecast.crowds)  # those need the row more
        case ScreenDetail.CLOCK:  # planning is explained once it is possible
            return False
        case ScreenDetail.PAGER:
            return side_panel
    return True
