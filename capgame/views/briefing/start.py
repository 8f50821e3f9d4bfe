"""The cluster as it will start, for the map on the choice page."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.views.briefing.plan import BaselineLatencyView
from capgame.views.shift.view import ShiftView


@dataclass(frozen=True, slots=True)
class StartView:
    cluster: ShiftView
    latencies: tuple[BaselineLatencyView, ...]  # of the selected strategy; empty unless latency decides the level
