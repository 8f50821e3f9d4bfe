"""Measures how fast the replicas' logs grow, from what the player can see."""

from __future__ import annotations

from collections import deque
from math import ceil
from typing import TYPE_CHECKING

from capgame.sim.monitor import console_monitor
from capgame.values.units import SECOND_US

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState

LOG_GROWTH_WINDOW_S = 2  # the period over which a log's growth is measured


class LogGrowthMeter:
    def __init__(self, service: ServiceState) -> None:
        self._service = service
        # (time, last log index by node)
        self._samples: deque[tuple[int, dict[str, int]]] = deque(maxlen=LOG_GROWTH_WINDOW_S + 1)

    def sample(self) -> None:
        """Record where the logs end. Called once per virtual second."""
        self._samples.append((self._service.timeline.now, self._visible_log_ends()))

    def rate(self, name: str, seconds: int) -> int | None:
        """Return a replica's new entries per second over the last `seconds`, or None if that is unknown."""
        now = self._service.timeline.now
        end = self._visible_log_ends().get(name)
        samples = [(at, ends.get(name)) for at, ends in self._samples if now - at >= seconds * SECOND_US]
        sampled_at, earlier_end = samples[-1] if samples else (now, None)
        if end is None or earlier_end is None or end < earlier_end:
            return None
        return ceil((end - earlier_end) * SECOND_US / (now - sampled_at))

    def _visible_log_ends(self) -> dict[str, int]:
        """Return the last log index of each replica that the player can see."""
        if not self._service.level.cluster.fog:
            statuses = self._service.statuses()
            # A replica that is waiting for its resync has no meaningful rate yet.
            idle = [name for status in statuses.values() for name, waits in status.resyncs if waits]
            return {
                name: status.log_from + len(status.log_tail) for name, status in statuses.items() if name not in idle
            }
        monitor = console_monitor(self._service.cluster)
        return (
            {name: sighting.vitals.last for name, sighting in monitor.sightings.items() if monitor.in_sight(name)}
            if monitor
            else {}
        )
