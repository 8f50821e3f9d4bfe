"""The keys and mouse actions for what is on a timeline: a planned move, or a fault of the playground or of a puzzle.

A click selects a marker, a second click changes it, and a drag with the left button moves it.
"""

from __future__ import annotations

from dataclasses import dataclass

from textual.binding import Binding

from capgame.i18n import tr_lazy
from capgame.render.canvas import ClickTarget
from capgame.tui.widgets.pointer import LEFT_BUTTON
from capgame.values.units import SECOND_US
from capgame.views.shift.view import KeySuggestion

MARKER_KINDS = ("planned", "fault", "end")  # of click targets; "end" is the last cell of a fault that can be resized
NUDGES_US = {"earlier": -SECOND_US, "later": SECOND_US, "much_earlier": -5 * SECOND_US, "much_later": 5 * SECOND_US}
# While a marker is selected, these keys apply to it, whatever else the screen binds them to.
SELECTION_COMMANDS = {
    "left": "earlier",
    "right": "later",
    "shift+left": "much_earlier",
    "shift+right": "much_later",
    "enter": "change",
    "backspace": "drop",
    "escape": "close",
}
MARKER_BINDINGS = [
    Binding(key, f"marker('{command}')", name, tooltip=tooltip, id=f"shift.marker_{command}")
    for key, command, name, tooltip in (
        ("up", "before", tr_lazy("planner.key-previous"), tr_lazy("planner.help-choose")),
        ("down", "next", tr_lazy("planner.key-next"), tr_lazy("planner.help-choose")),
        ("less_than_sign", "earlier", tr_lazy("keys.a-second-earlier"), tr_lazy("planner.help-nudge")),
        ("greater_than_sign", "later", tr_lazy("keys.a-second-later"), tr_lazy("planner.help-nudge")),
        ("delete", "drop", tr_lazy("keys.remove-it"), tr_lazy("keys.remove-it")),
    )
]
MARKER_SUGGESTIONS = (
    KeySuggestion("↵", tr_lazy("keys.change-it")),
    KeySuggestion("←", tr_lazy("keys.earlier")),
    KeySuggestion("→", tr_lazy("keys.later")),
    KeySuggestion("del", tr_lazy("keys.remove-it")),
    KeySuggestion("esc", tr_lazy("keys.close")),
)


@dataclass(slots=True)
class MarkerDrag:
    """Follows the pointer from a press on a marker to the release."""

    index: int | None = None  # of the marker that is held
    has_moved: bool = False  # stays set until the next press, so that the release is not taken for a click
    by_us: int = 0
    _from_us: int = 0

    def press(self, target: ClickTarget | None, at: int, button: int = LEFT_BUTTON) -> None:
        self.index = int(target[1]) if target and target[0] in MARKER_KINDS and button == LEFT_BUTTON else None
        self.has_moved, self.by_us, self._from_us = False, 0, at

    def move(self, at: int) -> bool:
        """Return whether the marker has a new place."""
        if self.index is None or at - self._from_us == self.by_us:
            return False
        self.has_moved, self.by_us = True, at - self._from_us
        return True

    def release(self) -> int | None:
        """Return the marker's index if it was dragged."""
        index, self.index = self.index, None
        return index if self.has_moved else None
