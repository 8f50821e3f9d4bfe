"""The state of the links between servers, read from the session's simulated network."""

from __future__ import annotations

import trio

from capgame.sim.cluster import Cluster
from capgame.values.units import SECOND_US


class Links:
    """What proxies and drivers know about faults. Until `cluster` is set, every link is up and has no delay."""

    def __init__(self) -> None:
        self.cluster: Cluster | None = None
        self._state: object = None
        self._changed = trio.Event()

    def is_cut(self, source: str, target: str) -> bool:
        link = self.cluster.network.links.get((source, target)) if self.cluster else None
        return link is not None and bool(link.down)

    def is_connected(self, first: str, second: str) -> bool:
        """Return whether both machines are up and can reach each other."""
        if self.cluster is None:
            return True
        both_up = self.cluster.machines[first].up and self.cluster.machines[second].up
        return both_up and not self.is_cut(first, second) and not self.is_cut(second, first)

    def delay_s(self, source: str, target: str) -> float:
        """Return the one-way latency, including delay faults."""
        link = self.cluster.network.links.get((source, target)) if self.cluster else None
        return 0 if link is None else (link.one_way_us + link.trouble.delay_us) / SECOND_US

    def boots(self, name: str) -> int | None:
        """Return a number that changes when a machine crashes or restarts; None while it is down."""
        machine = self.cluster.machines.get(name) if self.cluster else None
        if machine is None:
            return 1
        return None if machine.node is None else machine.boots

    def refresh(self) -> None:
        """Wake the callers of `wait_changed` if a cut, a machine or a knob has changed."""
        assert self.cluster is not None
        state = (
            [link.down for link in self.cluster.network.links.values()],
            [(machine.node, machine.paused) for machine in self.cluster.machines.values()],
            dict(self.cluster.knobs),
        )
        if state != self._state:
            self._state = state
            self.notify_changed()

    def notify_changed(self) -> None:
        """Wake the callers of `wait_changed`, so that they reconsider how long to hold their bytes."""
        self._changed.set()
        self._changed = trio.Event()

    async def wait_changed(self) -> None:
        await self._changed.wait()
