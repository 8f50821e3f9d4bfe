"""Replication between regions: a remote write becomes visible only after its dependencies (COPS, "Writing Values")."""

from __future__ import annotations

from capgame.sim.handlers import on
from capgame.strategies.causal.clocks import ClockSkewGuard
from capgame.strategies.causal.dependencies import DependencyChecker
from capgame.strategies.causal.knobs import REPLICATION
from capgame.strategies.causal.messages import StoredVersion
from capgame.strategies.gossip.gossiper import Gossiper
from capgame.strategies.gossip.log import DeltaEntry, DeltaLog
from capgame.strategies.gossip.messages import Delta, DeltaBatch, FullState
from capgame.strategies.strategy import Strategy


class CausalReplication(Gossiper):
    """Gossips each write to the key's owners in other regions, and delays incoming writes as needed."""

    def __init__(self, node: Strategy, log: DeltaLog, clocks: ClockSkewGuard, checks: DependencyChecker) -> None:
        super().__init__(node, log, REPLICATION)
        self.clocks, self.checks = clocks, checks
        self.store, self.placement = checks.store, checks.placement
        # received, but not visible yet.
        self.pending: list[tuple[str, StoredVersion]] = list(node.disk.get("pending", ()))

    def resume(self) -> None:
        """Restart the dependency checks that were pending before a crash."""
        for key, stored in self.pending:
            self.node.spawn(self.hold_back, key, stored)

    def deltas_for(self, peer: str, entries: tuple[DeltaEntry, ...]) -> tuple[Delta, ...]:
        region, owner_in = self.node.cluster.geography.nodes[peer], self.placement.owner_in
        if region == self.placement.region:
            return ()
        return tuple([delta for delta, _ in entries if owner_in(delta.key, region) == peer])

    @on(DeltaBatch)
    def on_batch(self, source: str, batch: DeltaBatch) -> None:
        """Accept a batch, unless it has a timestamp too far ahead. It then stays unacknowledged and is resent."""
        if self.clocks.is_within_bound(batch.deltas):
            super().on_batch(source, batch)

    def is_newer(self, delta: Delta) -> bool:
        return super().is_newer(delta) and delta not in self.pending

    def take(self, deltas: tuple[Delta, ...], source: str) -> None:
        """Make each new version visible now, or once its dependencies are."""
        for key, stored in filter(self.is_newer, deltas):
            if stored.needs:
                self.keep_pending([*self.pending, (key, stored)])
                self.node.spawn(self.hold_back, key, stored)
            else:
                self.store.show(key, stored)

    def keep_pending(self, pending: list[tuple[str, StoredVersion]]) -> None:
        """Store the pending versions on disk, since their senders will not resend them."""
        self.pending = pending
        self.node.disk["pending"] = tuple(pending)

    async def hold_back(self, key: str, stored: StoredVersion) -> None:
        """Make a version visible once all its dependencies are visible in this region."""
        await self.checks.wait_for(stored.needs)
        self.keep_pending([waiting for waiting in self.pending if waiting != (key, stored)])
        self.store.show(key, stored)
        self.node.disk.sync()

    @on(FullState)
    def on_full_state(self, source: str, message: FullState) -> None:
        """After a wipe, restore this node's keys from another region's full state.

        The sender's progress vector is ignored, because it says nothing about other owners' keys. This node's own
        writes are published again, because some regions may not have received them.
        """
        owned = tuple(delta for delta in message.states if self.placement.here(delta.key) == self.node.name)
        if self.clocks.is_within_bound(owned):
            for delta in owned:
                key, stored = delta
                if stored.version.node == self.node.name:
                    self.log.publish(delta)
                elif not self.store.has_shown(key, stored.version):
                    self.store.show(key, stored)
                self.store.raise_floor(key, stored.version)
            super().on_full_state(source, message._replace(states=(), heard=()))
