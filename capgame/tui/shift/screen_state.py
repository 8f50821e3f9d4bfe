"""The shift screen's own state: the focused node or region, the open drawer and the banner."""

from __future__ import annotations

from dataclasses import dataclass, field

from capgame.game.session import Session
from capgame.render.animation import Animator
from capgame.tui.preferences.keys import KeyHints
from capgame.views.shift.view import Headline, ShiftView
from capgame.views.timeline.view import PlannedFault

INSPECT_DRAWER, PAGER_DRAWER = "inspect", "pager"


@dataclass(slots=True)
class ShiftScreenState:
    watching: bool = False  # the run is unattended
    coach: bool = False  # the opening headline explains the first keys to a new player
    offers_help: bool = False  # the player can plan, skip and ask for hints; not in the playground or a week
    new_details: frozenset[str] = frozenset()  # those of the full screen that the player has not met
    lesson: str = ""  # from the previous attempt's debrief
    script: tuple[PlannedFault, ...] | None = None  # the timeline's faults; set only in the playground
    is_editable: bool = False  # a click on a link or a border cuts it
    request_client: str | None = None  # see `following_client`
    request_node: str = ""  # where the playground's keys send a request
    tip: str = ""  # what a click would do where the pointer is
    scored: bool = True  # False once a run on real servers has lost its score
    idle_keys: KeyHints = ()  # replaces the usual footer while no move is being entered
    # Written by `change_focus`, `clear_focus` and clicks:
    focused_node: str = ""
    focused_region: str = ""  # the map shows its customers' request, unless a node is focused
    drawer: str = ""
    # Written by `PlaybackControls`:
    speed_name: str = "1×"
    fast_forwarding: bool = False
    stepping: bool = False  # single-stepping: messages are drawn at their exact positions
    # Written by the screen:
    settling: bool = False
    banner: Headline | None = None  # replaces the headline until the clock resumes
    # Written by `ShiftPicture`:
    animator: Animator = field(default_factory=Animator)
    cut_headline: Headline | None = None  # the headline on screen, if only its beginning is
    # Written by `read_more` and `stop_reading`:
    expanded_headline: Headline | None = None  # a copy, because pausing may replace the headline
    recalled_page: int = 0  # the number, from 1, of a page that is being read again

    @property
    def chosen_node(self) -> str:
        return self.focused_node or self.request_node

    @property
    def focus(self) -> str:
        return self.focused_node or self.focused_region

    @property
    def can_read_more(self) -> bool:
        return self.offers_help or self.cut_headline is not None or self.expanded_headline is not None

    def read_more(self, session: Session, *, is_paged: bool) -> bool:
        """Show all of a cut headline, or else go one page back. Return False if there is nothing to read."""
        if self.cut_headline is not None:
            self.expanded_headline, self.cut_headline = self.cut_headline._replace(makes_room=True), None
            return True
        pages = session.pages_between(-1, session.now) if self.offers_help else ()
        expanded, self.expanded_headline = self.expanded_headline, None
        self.recalled_page = self.recalled_page - 1 if self.recalled_page > 1 else len(pages)
        if expanded and pages and is_paged:
            self.recalled_page -= 1  # the headline was the latest page
        return bool(expanded or pages)

    def stop_reading(self) -> bool:
        """Return to the usual headline. Return whether another was shown."""
        was_reading = bool(self.expanded_headline or self.recalled_page)
        self.expanded_headline, self.recalled_page = None, 0
        return was_reading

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
        """Cycle the focus through the nodes, the regions that have only customers, and then none."""
        nodes = [node.name for node in view.nodes]
        with_nodes = {node.region for node in view.nodes}
        names = ["", *nodes, *(group.region for group in view.groups if group.region not in with_nodes)]
        index = names.index(self.focus) if self.focus in names else 0
        name = names[(index + delta) % len(names)]
        self.focused_node, self.focused_region = (name, "") if name in nodes else ("", name)
        if not self.focused_node and self.drawer == INSPECT_DRAWER:
            self.drawer = ""

    def toggle_region(self, region: str) -> None:
        """Focus a region, or clear the focus if it has that already."""
        self.focused_region = "" if self.focus == region else region
        self.focused_node = ""
        if self.drawer == INSPECT_DRAWER:
            self.drawer = ""

    def _toggle_inspector(self, view: ShiftView) -> None:
        """Toggle the inspector, on the focused node or else the leader."""
        candidates = [node.name for node in view.nodes if node.leads] or [node.name for node in view.nodes]
        if self.drawer == INSPECT_DRAWER:
            self.clear_focus()
        else:
            self.focused_node = self.chosen_node or candidates[0]
            self.drawer = INSPECT_DRAWER

    def clear_focus(self) -> bool:
        """Close the drawer and clear the focus. Return whether either was set."""
        was_set = bool(self.drawer or self.focus)
        self.drawer = self.focused_node = self.focused_region = ""
        return was_set
