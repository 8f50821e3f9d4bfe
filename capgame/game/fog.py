"""Fog: what the player knows about a cluster that is visible only through a monitor, and when they learn it.

1. A node appears as the monitor last saw it. A probe shows its true state for `PROBE_VISIBILITY_US`.
2. Budgets and score are shown as they were `TALLY_DELAY_US` ago.
3. A fault with `unseen` is hidden until that time has passed or a probe has reached a machine that it affects. Its
   effects on clients, queues and logs are always visible.
4. Fog only affects what is displayed. It changes neither the run nor its result.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from capgame.game.operator.console import Operator
from capgame.game.scoring.budgets import Tally
from capgame.game.service import Service
from capgame.sim.moves import MoveKind
from capgame.sim.nemesis.runner import ActiveFault, Nemesis

TALLY_DELAY_US = 5_000_000
PROBE_VISIBILITY_US = 5_000_000  # how long a probed node stays visible
TALLY_INTERVAL_US = 200_000  # minimum time between two snapshots


@dataclass(slots=True)
class DelayedTallies:
    """Keeps recent snapshots of each service's budgets, so that they can be shown with a delay."""

    services: Sequence[Service]
    _snapshots: deque[tuple[int, tuple[Tally, ...]]] = field(default_factory=deque)

    def __post_init__(self) -> None:
        self.note(0)

    def note(self, now: int) -> None:
        """Take a snapshot unless the last one is recent, and drop those that will not be shown again."""
        if self._snapshots and now - self._snapshots[-1][0] < TALLY_INTERVAL_US:
            return
        self._snapshots.append((now, tuple(_copy_tally(service.judge.meters.tally) for service in self.services)))
        while len(self._snapshots) > 1 and self._snapshots[1][0] <= now - TALLY_DELAY_US:
            self._snapshots.popleft()

    def known(self, now: int) -> tuple[int, tuple[Tally, ...]]:
        """Return the snapshot to show at `now`: its time, and one tally per service."""
        old_enough = [snapshot for snapshot in self._snapshots if snapshot[0] <= now - TALLY_DELAY_US]
        return (old_enough or [self._snapshots[0]])[-1]


@dataclass(frozen=True, slots=True)
class FaultDiscovery:
    """Decides which faults are still hidden from the player, and when each is discovered."""

    nemesis: Nemesis
    operator: Operator

    def unseen(self, now: int) -> list[ActiveFault]:
        """Return the active faults that are still hidden at `now`."""
        return [active for active in self.nemesis.active if now < self._discovery_time(active)]

    def was_found(self, active: ActiveFault, now: int) -> bool:
        """Return whether the fault was discovered before `now`. Always true for a fault that is never hidden."""
        return not active.fault.unseen_us or self._discovery_time(active) < now

    def by_monitoring(self, since: int, until: int) -> dict[int, list[ActiveFault]]:
        """Return, by time, the ongoing faults whose `unseen` period ran out in (`since`, `until`].

        Faults that the player discovered earlier are left out.
        """
        discovered: dict[int, list[ActiveFault]] = {}
        for active in self.nemesis.begun:
            if not active.fault.unseen_us:
                continue
            at = active.began + active.fault.unseen_us
            if (
                since < at <= until
                and self._discovery_time(active) == at
                and (active.ended is None or active.ended > at)
            ):
                discovered.setdefault(at, []).append(active)
        return discovered

    def reports(self, since: int, until: int) -> list[int]:
        """Return the times in (`since`, `until`] at which a probe returns or monitoring discovers a fault."""
        probes = (record for record in self.operator.records if record.accepted and record.move.row.in_fog)
        probe_times = [record.due for record in probes if since < record.due <= until]
        nodes = self.nemesis.cluster.machines  # no move acts on a lock worker, so its faults only get a pager line
        discovered = self.by_monitoring(since, until).items()
        return probe_times + [
            at for at, faults in discovered if any(active.pairs or nodes.keys() & active.machines for active in faults)
        ]

    def is_overtaken(self, active: ActiveFault, since: int) -> bool:
        """Return whether a later, visible cut or crash that outlasted `since` covers all of this fault's targets."""
        return any(
            (later.fault.cuts_links or later.fault.spec.crashes)
            and active.began < later.began
            and not later.fault.unseen_us
            and (later.ended is None or later.ended > since)
            and {*active.machines} <= {*later.machines}
            and all(pair in later.pairs or {*pair} & {*later.machines} for pair in active.pairs)
            for later in self.nemesis.begun
        )

    def _discovery_time(self, active: ActiveFault) -> int:
        """Return when the fault is discovered: by a probe, by a move that reveals it (`clock n2`), or by waiting."""
        if not active.fault.unseen_us:
            return active.began
        affected = {*active.machines, *(end for pair in active.pairs for end in pair)}
        verbs = filter(None, (MoveKind.PROBE, active.fault.spec.revealed_by))
        move_times = (self.operator.done_at(verb, affected, active.began) for verb in verbs)
        return min(at for at in (active.began + active.fault.unseen_us, *move_times) if at is not None)


def _copy_tally(tally: Tally) -> Tally:
    """Return a copy that later charges do not change."""
    return replace(tally, uptime=replace(tally.uptime), truth=replace(tally.truth), contracts=dict(tally.contracts))
