"""Decides whether the runner kept up with the wall clock well enough for its score to mean anything.

The clients and the proxies share one thread. When that thread is late, requests miss their deadlines and heartbeats are
held back, and the database would be blamed for both.
"""

from __future__ import annotations

from dataclasses import dataclass

from capgame.i18n import tr

MAX_LATE_SHARE = 0.03
HOPS_PER_REQUEST = 8  # a forwarded write passes through the runner about this often, and may be delayed each time
MIN_LIMIT_US = 200_000  # one stall this short touches too few requests to change a score
MIN_TOLERANCE_US = 5_000  # the scheduling noise of an idle machine


@dataclass(frozen=True, slots=True)
class LagReport:
    """How late the runner's regular ticks have been. The limits derive from the level's shortest deadline."""

    deadline_us: int
    ticks: int = 0
    late_ticks: int = 0  # those later than `tolerance_us`
    worst_us: int = 0

    @property
    def limit_us(self) -> int:
        """The longest acceptable stall."""
        return max(self.deadline_us, MIN_LIMIT_US)

    @property
    def tolerance_us(self) -> int:
        """The lag that is harmless even if it is constant."""
        return max(self.deadline_us // HOPS_PER_REQUEST, MIN_TOLERANCE_US)

    @property
    def late_share(self) -> float:
        return self.late_ticks / self.ticks if self.ticks else 0.0

    @property
    def starved(self) -> bool:
        """Whether the run is inconclusive. Early in a shift this may be true for a while and then recover."""
        return self.worst_us > self.limit_us or self.late_share > MAX_LATE_SHARE

    def explain(self, server: str) -> str:
        """Return the message for a starved run."""
        return tr(
            "real.starved",
            server=server,
            worst=self.worst_us // 1000,
            limit=self.limit_us // 1000,
            tolerance=self.tolerance_us // 1000,
            share=f"{self.late_share:.1%}",
            most=f"{MAX_LATE_SHARE:.0%}",
        )

    def with_tick(self, lag_us: int) -> LagReport:
        late_ticks = self.late_ticks + (lag_us > self.tolerance_us)
        return LagReport(self.deadline_us, self.ticks + 1, late_ticks, max(self.worst_us, lag_us))
