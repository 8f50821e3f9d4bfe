"""Decides which releases of the mouse button are clicks, and which end a drag.

Textual sends a click whenever the press and the release share a widget, but a drawing, a list or a footer is one widget
with many targets. Here both must be on one target, with the left button, and with no key in between.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from textual import events
from textual.geometry import Offset
from textual.screen import Screen

from capgame.render.canvas import ClickTarget
from capgame.tui.widgets.canvas_widget import click_target

LEFT_BUTTON = 1
MOVING_KIND = "message"  # of the click targets that come and go under a still pointer


@dataclass(frozen=True, slots=True)
class _Spot:
    position: Offset
    target: ClickTarget | None
    item: tuple[object, ...]  # of one of Textual's widgets: a list's option, a table's row or cell, or a link

    @property
    def kind(self) -> str:
        return self.target[0] if self.target else ""


class Pointer:
    def __init__(self) -> None:
        self._pressed: _Spot | None = None
        self._dragged: _Spot | None = None  # where the drag began that the last release has ended

    def track(self, event: events.Event, screen: Screen[Any]) -> None:
        """Call this before each input event is delivered. It suppresses the click that a release must not cause."""
        if isinstance(event, events.MouseDown):
            self._pressed = _spot_at(screen, event.screen_offset) if event.button == LEFT_BUTTON else None
        elif isinstance(event, events.MouseUp):
            pressed, self._pressed = self._pressed, None
            if event.button != LEFT_BUTTON:
                pressed = None
            is_click = pressed is not None and _is_click(pressed, screen, event.screen_offset)
            self._dragged = None if is_click else pressed
            if not is_click:
                screen.suppress_click()
        elif isinstance(event, events.Key | events.Paste):
            self._pressed = None

    def dragged_onto(self, event: events.MouseMove, kind: str) -> ClickTarget | None:
        """Return the target under the pointer if both it and the one on which the drag began are of this kind."""
        target = click_target(event.style)
        if event.button == LEFT_BUTTON and self._pressed and target and self._pressed.kind == target[0] == kind:
            return target
        return None

    def drag(self, event: events.MouseMove | events.MouseUp) -> tuple[ClickTarget, ClickTarget] | None:
        """Return the target on which a drag began, and the one that it has reached or ended on; None without both."""
        began = self._dragged if isinstance(event, events.MouseUp) else self._pressed
        target = click_target(event.style)
        if event.button != LEFT_BUTTON or began is None or began.target is None or target is None:
            return None
        return began.target, target


def _is_click(pressed: _Spot, screen: Screen[Any], position: Offset) -> bool:
    released = _spot_at(screen, position)
    if pressed.position == released.position and MOVING_KIND in (pressed.kind, released.kind):
        return True
    return (pressed.target, pressed.item) == (released.target, released.item)


def _spot_at(screen: Screen[Any], position: Offset) -> _Spot:
    widget = next((widget for widget, _ in screen.get_widgets_at(*position)), None)
    style = screen.get_style_at(*position)
    names = ["option", "row", "@click"]
    if getattr(widget, "cursor_type", "") == "cell":  # importing `DataTable` would delay the first frame
        names.append("column")
    return _Spot(position, click_target(style), tuple(map(style.meta.get, names)))
