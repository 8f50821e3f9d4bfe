"""The part of a picture that is not in the view: theme, focus, typed input and animation progress.

A `ShiftView` describes the shift, and a `RenderState` describes how the player is currently looking at it. Both are
frozen, and a picture is a function of the two. Progress values run from 0.0 to 1.0.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from capgame.i18n import tr_lazy
from capgame.render.actions import INSPECT
from capgame.render.canvas import Canvas
from capgame.render.glyphs import ENTER, RenderMode
from capgame.render.palette import DARK_PALETTE, Palette

if TYPE_CHECKING:
    from capgame.render.copies.merge import MergeFrame
    from capgame.views.race import RivalSample
    from capgame.views.shift.outlook import OutlookView
    from capgame.views.shift.plan import PlanView
    from capgame.views.shift.view import Headline, ShiftView
    from capgame.views.timeline.view import PlannedFault

SHIFT_KEYS = (
    ("space", tr_lazy("keys.pause")),
    ("- +", tr_lazy("keys.speed")),
    ("tab", tr_lazy("keys.focus")),
    (":", tr_lazy("keys.command")),
    INSPECT,
    ("?", tr_lazy("keys.help")),
    ("esc", tr_lazy("keys.leave")),
)


@dataclass(frozen=True, slots=True)
class TargetHint:
    """The key that selects a target of the current verb, and a preview of the consequence."""

    key: str
    consequence: str = ""  # "110 ms ✓", "refused ╱"
    succeeds: bool = True
    uncertain: bool = False  # expected to succeed, but the player cannot know that


@dataclass(frozen=True, slots=True)
class RoutePreview:
    """The route that a client group would take after the move being entered."""

    group: str
    node: str
    label: str = ""  # "110 ms"


@dataclass(frozen=True, slots=True)
class MessageDot:
    """A message in flight, drawn `progress` of the way from `source` to `target`."""

    source: str
    target: str
    kind: str
    progress: float
    lost: bool = False


@dataclass(frozen=True, slots=True)
class CommandLineState:
    """The `:` command line. `completion` continues the typed text; `note` gives the move's cost or its refusal."""

    text: str = ""
    completion: str = ""
    note: str = ""
    refused: bool = False  # `note` explains why the move is refused
    open: bool = False  # the line has the keyboard focus
    short_note: str = ""  # shown instead of `note` if that does not fit


@dataclass(frozen=True, slots=True)
class RenderState:
    """Everything that affects a picture apart from the view itself."""

    palette: Palette = DARK_PALETTE
    mode: RenderMode = RenderMode.FULL
    # default key label -> rebound label
    key_labels: Mapping[str, str] = field(default_factory=dict)
    paused: bool = False
    speed: str = "1×"
    projection_pending: bool = False  # the figures shown are from an earlier projection
    projected_at: int | None = None  # virtual time of that projection; None if there is none yet
    pause_reason: str = ""  # set if the game paused itself
    headline: Headline | None = None  # coaching text or a question; overrides the view's headline
    headline_is_prompt: bool = False  # it answers the player's input, so it is not cut to two lines
    offers_more: bool = False  # a key shows the rest of a headline that is cut
    focus: str = ""  # name of the focused node or region
    targets: Mapping[str, TargetHint] = field(default_factory=dict)  # keyed by node, group or region
    selected: frozenset[str] = frozenset()  # the targets of the move being entered
    route_preview: RoutePreview | None = None
    command: CommandLineState = CommandLineState()
    side_panel_hidden: bool = False
    drawer: str = ""  # "", "inspect" or "pager": the overlay to show when there is no side panel
    keys: tuple[tuple[str, str], ...] = SHIFT_KEYS
    rival: RivalSample | None = None  # the run being compared with, at this time
    script: tuple[PlannedFault, ...] | None = None  # the playground's whole fault script
    plan: PlanView | None = None
    outlook: OutlookView | None = None  # only while the clock is stopped
    picks_time: bool = False  # a click anywhere on the timeline gives the move being entered its time
    is_editable: bool = False  # a click on a link or a border cuts it, as in the playground
    scored: bool = True  # False once a run on real servers has lost its score
    playhead: int | None = None  # the requested time, while the view still shows another one
    latest_view: ShiftView | None = None  # the end of the run so far, if the view shows its past
    reduced_motion: bool = False  # show traffic as link brightness instead of moving dots
    dots: tuple[MessageDot, ...] | None = None  # None draws each message at its exact position
    wall_progress: Mapping[str, float] = field(default_factory=dict)  # keyed by the cut's text
    # keyed by client group
    wrong_mark_progress: Mapping[str, float] = field(default_factory=dict)
    merge: MergeFrame | None = None
    tag_progress: float = 1.0  # of the headline's tag sliding in

    @property
    def active_key_labels(self) -> Mapping[str, str]:
        """The rebound key labels that apply now. While letters select targets, only that of Enter does."""
        return (
            {default: label for default, label in self.key_labels.items() if default == ENTER}
            if self.targets
            else self.key_labels
        )

    def canvas(self, width: int, height: int) -> Canvas:
        """Return an empty canvas with this state's palette, mode and key labels."""
        canvas = Canvas(width, height, self.palette, self.mode)
        canvas.key_labels = self.key_labels
        return canvas
