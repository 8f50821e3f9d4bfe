"""Which manual request the playground shows, and the widget that shows it over the shift."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace

from textual.geometry import Region

from capgame.game.request_fates import find_fate
from capgame.game.requests import Fate
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.level import has_traffic
from capgame.render.shift.request_panel import (
    ChangeView,
    RequestView,
    draw_change_panel,
    draw_request_panel,
    min_panel_width,
)
from capgame.tui.shift.input_state import InputMode
from capgame.tui.shift.screen import ShiftScreen
from capgame.tui.shift.screen_state import ShiftScreenState
from capgame.tui.widgets.appearance import Appearance
from capgame.tui.widgets.canvas_widget import CanvasWidget
from capgame.views.experiment.answers import describe_verdict, is_seen_lost
from capgame.views.shift.view import ShiftView
from capgame.views.wording.anomalies import shown_report


@dataclass(slots=True)
class RequestSelection:
    """The request shown in the panel. It outlives the screen, which is replaced whenever the level changes."""

    index: int | None = None  # in the level's requests; None: the panel is closed
    awaited: int | None = None  # it was made while paused, so the clock pauses again at its answer
    _sent: int | None = None  # the last request sent, as of the previous `follow`

    def follow(self, session: Session) -> None:
        """If the panel is open, show a request when the clock passes it, also after a rewind."""
        requests = session.level.requests
        sent = [index for index in _indexes_by_time(session) if requests[index].at <= session.now]
        latest = sent[-1] if sent else None
        if self.index is not None and self.index >= len(requests):
            self.index = latest
        if self.index is not None and latest is not None and latest != self._sent:
            self.index = latest
        self._sent = latest

    def cycle(self, session: Session, delta: int) -> None:
        """Show the next or the previous request. A closed panel opens on the one sent last."""
        order = _indexes_by_time(session)
        if self.index is not None:
            self.index = order[(order.index(self.index) + delta) % len(order)]
        elif order:
            self.index = order[0] if self._sent is None else self._sent

    def view(
        self, session: Session, shift: ShiftView, fate_of: Callable[[int], Fate] | None = None
    ) -> RequestView | None:
        """Return the selected request with its report and verdict, or None if none is selected.

        `fate_of` is the strip's, which remembers what it has seen.
        """
        if self.index is None:
            return None
        level = session.level
        number = _indexes_by_time(session).index(self.index) + 1
        report = shown_report(session, self.index)
        product = level.requests[self.index].product
        service = next(service for service in session.services if service.name == product)
        verdict = describe_verdict(report, service.judge.history.operations) if report else ""
        own_view = shift if service is session.service and not shift.is_experiment else None
        if report:
            fate = fate_of(self.index) if fate_of else find_fate(session, service, service.requests.sent[self.index])
            report = replace(report, fate=fate)
        if report and not verdict and is_seen_lost(own_view, service, report.operation):
            verdict = tr("experiment.lost-update", node=report.operation.node)
        return RequestView(level.requests[self.index], report, number, len(level.requests), has_traffic(level), verdict)


class RequestPanel(CanvasWidget):
    def __init__(self) -> None:
        super().__init__("request")
        self.display = False
        self._painted: tuple[RequestView | ChangeView, Region, Appearance] | None = None

    def show_over(self, shift: ShiftScreen, view: RequestView | ChangeView | None, state: ShiftScreenState) -> None:
        """Show a request over the side panel, or over the map if that is too narrow, unless the area is in use."""
        parts = shift.renderer.picture.parts
        fits_side = parts["side"].display and parts["side"].region.width >= min_panel_width(len(shift.view.nodes))
        covered = parts["side" if fits_side else "map"]
        in_use = state.drawer or (not fits_side and shift.move_input.state.mode is not InputMode.IDLE)
        region = covered.region
        if not fits_side and parts["table"].display:
            region = region.union(parts["table"].region)
        self.update(None if in_use or not covered.display else view, region, shift.game.appearance)

    def update(self, view: RequestView | ChangeView | None, region: Region, appearance: Appearance) -> None:
        """Paint it over `region` if anything has changed; without a view, hide it."""
        painted = (view, region, appearance) if view is not None and region.area else None
        if painted == self._painted:
            return
        if painted is not None and (self._painted is None or self._painted[1] != region):
            self.place(*region)
        self._painted, self.display = painted, painted is not None
        if view is not None and painted is not None:
            canvas = appearance.canvas(region.width, region.height)
            canvas.key_labels = appearance.key_labels
            if isinstance(view, ChangeView):
                draw_change_panel(canvas, view)
            else:
                draw_request_panel(canvas, view)
            self.show(canvas)


def _indexes_by_time(session: Session) -> list[int]:
    requests = session.level.requests
    return sorted(range(len(requests)), key=lambda index: requests[index].at)
