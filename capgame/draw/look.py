"""What the player's screen adds to a view: what is focused, picked, typed and still moving.

A `ShiftView` says what the shift is; a `Look` says how this player looks at it just now. Both are frozen, and a
picture is a function of the two. Shares of a movement are 0.0 to 1.0.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from capgame.draw.canvas import ENTER, Canvas, Ink
from capgame.draw.palette import NIGHT, Palette
from capgame.moments.past import Rival
from capgame.telling.shift_view import FlightView, Headline, ShiftView
from capgame.words import later

SHIFT_KEYS = (
    ("space", later("keys.pause")),
    ("- +", later("keys.speed")),
    ("tab", later("keys.focus")),
    (":", later("keys.command")),
    ("i", later("keys.inspect")),
    ("?", later("keys.help")),
    ("esc", later("keys.leave")),
)


@dataclass(frozen=True, slots=True)
class Target:
    """Something the chosen verb may act on: its cap, and what would follow, as a fact."""

    key: str
    consequence: str = ""  # "110 ms ✓", "refused ╱"
    good: bool = True
    unsure: bool = False  # good as far as anybody knows, which is no go-ahead


@dataclass(frozen=True, slots=True)
class GhostRoad:
    """The road that a group's customers would take."""

    group: str
    node: str
    label: str = ""  # "110 ms"


@dataclass(frozen=True, slots=True)
class Dot:
    """A message as it is shown: `share` of its way done."""

    source: str
    target: str
    kind: str
    share: float
    lost: bool = False


@dataclass(frozen=True, slots=True)
class CommandLine:
    """The row after `:`; `ghost` completes what is typed, `note` says the price or why not."""

    text: str = ""
    ghost: str = ""
    note: str = ""
    refused: bool = False  # the note is a refusal
    open: bool = False  # being typed into
    advice: str = ""  # what is kept of a note that has no room


class Planned(NamedTuple):
    """A fault of a script that is being built, whether it has begun or not."""

    label: str
    begins: int
    ends: int | None  # None: it lasts to the end
    chosen: bool  # keys move it, and take it out
    tag: str = ""  # what is left of the label where there is little room


@dataclass(frozen=True, slots=True)
class Look:
    """Everything about a picture that is not about the shift."""

    palette: Palette = NIGHT
    ink: Ink = Ink.FULL
    caps: Mapping[str, str] = field(default_factory=dict)  # keys that the player has moved: what stands on them now
    paused: bool = False
    speed: str = "1×"
    waiting: bool = False  # for the figures of this moment: what is shown is of the last
    projected_at: int | None = None  # the instant of which that is; None: there was none yet
    stopped: str = ""  # why the clock stands, where it stopped by itself
    headline: Headline | None = None  # a coach's words or a question, in place of the shift's own
    focus: str = ""  # a node
    targets: Mapping[str, Target] = field(default_factory=dict)  # by node, group or region
    ghost: GhostRoad | None = None
    command: CommandLine = CommandLine()
    folded: bool = False  # there is no side panel
    drawer: str = ""  # "", "inspect" or "pager": over the map where there is no side panel
    keys: tuple[tuple[str, str], ...] = SHIFT_KEYS
    rival: Rival | None = None  # how another run stood at this instant
    script: tuple[Planned, ...] | None = None  # in the playground: all that will happen
    playhead: int | None = None  # where the player is, while the picture is still that of another moment
    whole: ShiftView | None = None  # the run as far as it went, where the view is of a moment of its past
    reduced_motion: bool = False  # no dots: link brightness is traffic
    dots: tuple[Dot, ...] | None = None  # None: every message where it is
    grown: Mapping[str, float] = field(default_factory=dict)  # a cut's text: how much of its wall stands
    risen: Mapping[str, float] = field(default_factory=dict)  # a group: how far its newest wrong answer has risen
    tag_share: float = 1.0  # how far the headline's tag has slid in
    desktop: bool = True  # the player has a shell, in which commands could be typed

    @property
    def standing_caps(self) -> Mapping[str, str]:
        """The caps as they are just now: while letters stand for targets, none that the player has moved."""
        return {cap: own for cap, own in self.caps.items() if cap == ENTER} if self.targets else self.caps

    def canvas(self, width: int, height: int) -> Canvas:
        """An empty canvas in this look."""
        canvas = Canvas(width, height, self.palette, self.ink)
        canvas.caps = self.caps
        return canvas


# ── What moves between two views: messages stretched until they can be seen, walls that grow, tags that slide in.
#
# Rules: 1. There is no clock in here: the caller says what time it is, in real seconds, and how fast the shift runs. 2.
# At 1x an 80 ms round trip is over before it is seen, so a flight is shown for at least 350 ms, and links are thinned
# to six flights a second. Votes and lost messages are never thinned. At a quarter speed and below every message is
# where it is. 3. While the shift is paused no message moves, and none is forgotten. Walls and tags go on: what stopped
# the clock is seen whole. 4. When time goes back (another shift, a move taken back) all is forgotten, and what there is
# then just stands.

FLIGHT_S, APART_S = 0.35, 1 / 6  # shown at least so long; on one link at least so far apart
GROW_S, SLIDE_S, RISE_S = 0.30, 0.15, 0.60
EXACT_SPEED = 0.25


@dataclass(frozen=True, slots=True)
class _Shown:
    flight: FlightView
    began: float
    lasts: float


class Motion:
    """The movements of one screen. `frame` is called with every view that is drawn."""

    def __init__(self) -> None:
        self._tag, self._tag_since = "", 0.0
        self._forget()

    def _forget(self) -> None:
        self._clock = 0.0  # real seconds during which the shift was running
        self._real: float | None = None
        self._now = -1
        self._shown: list[_Shown] = []
        self._newest: dict[tuple[str, str], float] = {}
        self._cuts: dict[str, float] = {}
        self._wrong: dict[str, int] = {}
        self._risen: dict[str, float] = {}

    def frame(self, view: ShiftView, look: Look, real_now: float, speed: float) -> Look:
        if view.now < self._now:
            self._forget()
        since, self._now = self._now, view.now
        if self._real is not None and speed > 0:
            self._clock += max(0.0, real_now - self._real)
        self._real = real_now
        if look.reduced_motion:
            return look
        self._watch_flights(view, since, speed)
        return replace(
            look,
            dots=None if 0 < speed <= EXACT_SPEED else self._dots(),
            grown=self._grown(view, real_now, fresh=since < 0),
            risen=self._rise(view),
            tag_share=self._slide((look.headline or view.headline).tag, real_now),
        )

    def _watch_flights(self, view: ShiftView, since: int, speed: float) -> None:
        """Begin to show what was sent after the view before, also when it has arrived; at first, what is on its way."""
        self._shown = [shown for shown in self._shown if self._clock < shown.began + shown.lasts]
        for flight in view.flights:
            fresh = flight.sent > since if since >= 0 else flight.arrives >= view.now
            if fresh and self._seen_apart(flight):
                lasts = max(FLIGHT_S, (flight.arrives - flight.sent) / 1e6 / (speed or 1.0))
                self._shown.append(_Shown(flight, self._clock, lasts))

    def _seen_apart(self, flight: FlightView) -> bool:
        """Whether the link has room for one more; votes and the lost always have."""
        if flight.lost or flight.kind == "vote":
            return True
        link = (flight.source, flight.target)
        if link in self._newest and self._clock < self._newest[link] + APART_S:
            return False
        self._newest[link] = self._clock
        return True

    def _dots(self) -> tuple[Dot, ...]:
        return tuple(
            Dot(
                shown.flight.source,
                shown.flight.target,
                shown.flight.kind,
                (self._clock - shown.began) / shown.lasts,
                shown.flight.lost,
            )
            for shown in self._shown
        )

    def _grown(self, view: ShiftView, real_now: float, *, fresh: bool) -> dict[str, float]:
        begins = real_now - GROW_S if fresh else real_now
        self._cuts = {cut.text: self._cuts.get(cut.text, begins) for cut in view.cuts}
        return {text: min(1.0, (real_now - since) / GROW_S) for text, since in self._cuts.items()}

    def _rise(self, view: ShiftView) -> dict[str, float]:
        for group in view.groups:
            if group.wrong > self._wrong.get(group.name, 0):
                self._risen[group.name] = self._clock
            self._wrong[group.name] = group.wrong
        self._risen = {name: since for name, since in self._risen.items() if self._clock < since + RISE_S}
        return {name: (self._clock - since) / RISE_S for name, since in self._risen.items()}

    def _slide(self, tag: str, real_now: float) -> float:
        # Not on the shift's clock: a question that stops it must still slide in.
        if tag != self._tag:
            self._tag, self._tag_since = tag, real_now
        return min(1.0, max(0.0, (real_now - self._tag_since) / SLIDE_S))
