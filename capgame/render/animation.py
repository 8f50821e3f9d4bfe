"""Animation between views: moving messages, growing partition walls, merges and sliding headline tags.

Rules:
1. This module reads no clock. The caller passes the real time in seconds and the playback speed.
2. At 1x an 80 ms round trip is too short to see, so each message is shown for at least 350 ms, and each link shows at
   most six messages a second. Votes and lost messages are always shown. At quarter speed and below, messages are drawn
   at their exact positions.
3. While the shift is paused, messages stay where they are. Walls and tags keep animating, so that the event that caused
   the pause is fully visible.
4. When virtual time goes backwards (a new shift, an undone move), the state is reset and existing walls appear at once.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from capgame.render.copies.merge import MergeAnimation
from capgame.render.map.links import links_machines
from capgame.render.state import MessageDot, RenderState
from capgame.views.shift.view import FlightView, ShiftView

MIN_FLIGHT_S = 0.35
MIN_MESSAGE_GAP_S = 1 / 6  # between two animated messages on one link
WALL_GROWTH_S = 0.30
TAG_SLIDE_S = 0.15
WRONG_MARK_RISE_S = 0.60
MAX_EXACT_SPEED = 0.25


@dataclass(frozen=True, slots=True)
class _AnimatedFlight:
    flight: FlightView
    started_s: float
    duration_s: float


class Animator:
    """The animation state of one screen. Call `frame` with every view that is drawn."""

    def __init__(self) -> None:
        self.merge = MergeAnimation()
        self._tag = ""
        self._tag_since = 0.0
        self._reset()

    def _reset(self) -> None:
        self._clock = 0.0  # real seconds for which the shift has been running
        self._last_real_s: float | None = None
        self._last_view_us = -1
        self._flights: list[_AnimatedFlight] = []
        self._last_start_by_link: dict[tuple[str, str], float] = {}
        self._wall_started: dict[str, float] = {}
        self._wrong_counts: dict[str, int] = {}
        self._rise_started: dict[str, float] = {}

    def frame(self, view: ShiftView, state: RenderState, real_now: float, speed: float) -> RenderState:
        """Advance the animations to `real_now` (seconds) and return `state` with their progress. Speed 0 is paused."""
        if view.now < self._last_view_us:
            self._reset()
        previous_us = self._last_view_us
        self._last_view_us = view.now
        if self._last_real_s is not None and speed > 0:
            self._clock += max(0.0, real_now - self._last_real_s)
        self._last_real_s = real_now
        merge = self.merge.frame(view, real_now)
        if state.reduced_motion:
            return state
        self._update_flights(view, previous_us, speed)
        return replace(
            state,
            merge=merge,
            dots=None if 0 < speed <= MAX_EXACT_SPEED else self._dots(),
            wall_progress=self._wall_progress(view, real_now, first_frame=previous_us < 0),
            wrong_mark_progress=self._wrong_mark_progress(view),
            tag_progress=self._tag_progress((state.headline or view.headline).tag, real_now),
        )

    def _update_flights(self, view: ShiftView, previous_us: int, speed: float) -> None:
        """Drop finished messages, and start those sent since the previous view, even if they have already arrived.

        On the first frame (`previous_us` is negative), start those that are still in flight.
        """
        self._flights = [
            animated for animated in self._flights if self._clock < animated.started_s + animated.duration_s
        ]
        # In a larger cluster, the messages between two regions share one link.
        regions = {} if links_machines(view) else {node.name: node.region for node in view.nodes}
        for flight in view.flights:
            is_new = flight.sent > previous_us if previous_us >= 0 else flight.arrives >= view.now
            if is_new and self._admit_flight(flight, regions):
                duration_s = max(MIN_FLIGHT_S, (flight.arrives - flight.sent) / 1e6 / (speed or 1.0))
                self._flights.append(_AnimatedFlight(flight, self._clock, duration_s))

    def _admit_flight(self, flight: FlightView, regions: Mapping[str, str]) -> bool:
        """Apply the per-link rate limit and return whether to show this message. Votes and lost messages are exempt."""
        if flight.lost or flight.kind == "vote":
            return True
        link = flight.source, flight.target
        if regions.get(flight.source) != regions.get(flight.target):
            link = regions.get(flight.source, ""), regions.get(flight.target, "")
        if link in self._last_start_by_link and self._clock < self._last_start_by_link[link] + MIN_MESSAGE_GAP_S:
            return False
        self._last_start_by_link[link] = self._clock
        return True

    def _dots(self) -> tuple[MessageDot, ...]:
        return tuple(
            MessageDot(
                animated.flight.source,
                animated.flight.target,
                animated.flight.kind,
                (self._clock - animated.started_s) / animated.duration_s,
                animated.flight.lost,
            )
            for animated in self._flights
        )

    def _wall_progress(self, view: ShiftView, real_now: float, *, first_frame: bool) -> dict[str, float]:
        start_s = real_now - WALL_GROWTH_S if first_frame else real_now
        self._wall_started = {cut.text: self._wall_started.get(cut.text, start_s) for cut in view.cuts}
        return {
            text: min(1.0, (real_now - started_s) / WALL_GROWTH_S) for text, started_s in self._wall_started.items()
        }

    def _wrong_mark_progress(self, view: ShiftView) -> dict[str, float]:
        for group in view.groups:
            if group.wrong > self._wrong_counts.get(group.name, 0):
                self._rise_started[group.name] = self._clock
            self._wrong_counts[group.name] = group.wrong
        self._rise_started = {
            name: since for name, since in self._rise_started.items() if self._clock < since + WRONG_MARK_RISE_S
        }
        return {name: (self._clock - since) / WRONG_MARK_RISE_S for name, since in self._rise_started.items()}

    def _tag_progress(self, tag: str, real_now: float) -> float:
        # Use real time: a question that pauses the shift must still slide in.
        if tag != self._tag:
            self._tag = tag
            self._tag_since = real_now
        return min(1.0, max(0.0, (real_now - self._tag_since) / TAG_SLIDE_S))
