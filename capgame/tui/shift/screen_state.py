"""The shift screen's own state: the focused node, the open drawer and the banner."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.render.state import PlannedFault
from capgame.tui.preferences.keys import KeyHints
from capgame.views.shift.view import Headline, ShiftView

INSPECT_DRAWER, PAGER_DRAWER = "inspect", "pager"


@dataclass(slots=True)
class ShiftScreenState:
    watching: bool = False  # the run is unattended
    coach: bool = False  # the opening headline explains the first keys to a new player
    offers_help: bool = False  # alerts offer moves and the footer offers hints; not in the playground or a week
    new_details: frozenset[str] = frozenset()  # those of the full screen that the player has not met
    lesson: str = ""  # from the previous attempt's debrief
    script: tuple[PlannedFault, ...] | None = None  # the timeline's faults; set only in the playground
    actions: KeyHints = ()  # the playground's common actions
    tip: str = ""  # what a click would do where the pointer is
    scored: bool = True  # False once a run on real servers has lost its score
    idle_keys: KeyHints = ()  # replaces the usual footer while no move is being entered
    # Written by `change_focus`, `clear_focus` and clicks:
    focused_node: str = ""
    drawer: str = ""
    # Written by `PlaybackControls`:
    speed_name: str = "1×"
    fast_forwarding: bool = False
    stepping: bool = False  # single-stepping: messages are drawn at their exact positions
    # Written by the screen:
    settling: bool = False
    banner: Headline | None = None  # replaces the headline until the clock resumes
    recalled_page: int = 0  # the number, from 1, of a page that is being read again

    def change_focus(self, at: str, view: ShiftView) -> None:
        """Focus the "next" or "previous" node, or toggle the "node" inspector or the "pager"."""
        match at:
            case "node":
                self._toggle_inspector(view)
            case "pager":
                self.drawer = "" if self.drawer == PAGER_DRAWER else PAGER_DRAWER
            case _:
                self._cycle_focus(1 if at == "next" else -1, view)

    def _cycle_focus(self, delta: int, view: ShiftView) -> None:
        """Cycle the focus through the nodes and then none."""
        names = ["", *(node.name for node in view.nodes)]
        index = names.index(self.focused_node) if self.focused_node in names else 0
        self.focused_node = names[(index + delta) % len(names)]
        if not self.focused_node and self.drawer == INSPECT_DRAWER:
            self.drawer = ""

    def _toggle_inspector(self, view: ShiftView) -> None:
        """Toggle the inspector, on the focused node or else the leader."""
        candidates = [node.name for node in view.nodes if node.leads] or [node.name for node in view.nodes]
        if self.drawer == INSPECT_DRAWER:
            self.drawer = self.focused_node = ""
        else:
            self.focused_node = self.focused_node or candidates[0]
            self.drawer = INSPECT_DRAWER

    def clear_focus(self) -> bool:
        """Close the drawer and clear the focus. Return whether either was set."""
        was_set = bool(self.drawer or self.focused_node)
        self.drawer = self.focused_node = ""
        return was_set
