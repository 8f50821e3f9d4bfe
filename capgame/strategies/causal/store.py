"""An owner's key-value store, and the handlers that serve it within its region.

After COPS, "The COPS Key-Value Store" and "Writing Values".
"""

from __future__ import annotations

from collections.abc import Hashable

from capgame.sim.handlers import NodeComponent, on
from capgame.strategies.causal.clocks import ClockSkewGuard
from capgame.strategies.causal.messages import (
    UNWRITTEN,
    OwnerGet,
    OwnerGetVersion,
    OwnerPut,
    OwnerPutReply,
    StoredVersion,
)
from capgame.strategies.gossip.log import DeltaLog
from capgame.strategies.gossip.messages import Delta
from capgame.strategies.gossip.states import KeyStates
from capgame.strategies.inspector import note_version
from capgame.strategies.mechanisms import RareState, sight, sight_if_stamped_early
from capgame.strategies.stored import record_version
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import Feed, Register
from capgame.values.version import MIN_TIMESTAMP, HybridTimestamp


class CausalStore(KeyStates):
    """The keys that a node owns: the current version of each, and every version that has been visible."""

    passes_on = False  # each owner sends its own writes directly to the other regions' owners

    def __init__(self, node: Strategy) -> None:
        super().__init__(node.disk, UNWRITTEN)
        self.node = node
        # Number of versions made visible.
        self.versions = sum(type(name) is tuple and name[0] == "shown" for name in node.disk)

    def stored(self, key: str) -> StoredVersion:
        stored: StoredVersion = self.get(key)
        return stored

    def show(self, key: str, stored: StoredVersion) -> None:
        """Record a version as visible, and make it current unless a later one already is."""
        current = self.stored(key)
        replaces_remotely = stored.version.node != self.node.name and current.version != MIN_TIMESTAMP
        if replaces_remotely and (key, current.version) not in stored.needs:
            self.node.reached("concurrent-write-dropped")
            if not isinstance(self.node.sequential, Register | Feed):
                sight(self.node, RareState.UPDATE_OVERWRITTEN, key)
        self.keep(key, current.join(stored))
        self.disk["shown", key, stored.version] = stored
        self.versions += 1
        self.node.signal()

    def version(self, key: str, version: HybridTimestamp) -> StoredVersion:
        """Return a version that has been visible, even if overwritten. After a wipe, fall back to the current one."""
        stored: StoredVersion = self.disk.get(("shown", key, version), self.stored(key))
        return stored

    def has_shown(self, key: str, version: HybridTimestamp) -> bool:
        """Return whether exactly this version has been visible here, even if it has been overwritten.

        A later version is not enough: it may be concurrent, and then this version's dependencies could be missing.
        After a wipe it has to be enough, because the exact version is no longer available.
        """
        return ("shown", key, version) in self.disk or version <= self.disk.get(("floor", key), MIN_TIMESTAMP)

    def raise_floor(self, key: str, version: HybridTimestamp) -> None:
        """After a wipe, treat all versions of `key` up to `version` as having been visible."""
        self.disk["floor", key] = max(version, self.disk.get(("floor", key), MIN_TIMESTAMP))

    def merge(self, delta: Delta) -> bool:
        if not self.is_newer(delta):
            return False
        self.show(delta.key, delta.state)
        return True

    def is_newer(self, delta: Delta) -> bool:
        return not self.has_shown(delta.key, delta.state.version)


class StorageServer(NodeComponent):
    """Serves gets and puts of this node's keys to the nodes that handle clients in its region."""

    def __init__(self, node: Strategy, store: CausalStore, log: DeltaLog, clocks: ClockSkewGuard) -> None:
        self.node, self.store, self.log, self.clocks = node, store, log, clocks

    @on(OwnerGet)
    def get(self, source: str, ask: OwnerGet) -> StoredVersion:
        return self.store.stored(ask.key)

    @on(OwnerGetVersion)
    def get_version(self, source: str, ask: OwnerGetVersion) -> StoredVersion:
        return self.store.version(ask.key, ask.version)

    @on(OwnerPut)
    def put(self, source: str, ask: OwnerPut) -> OwnerPutReply:
        """Store a value with a version greater than its dependencies and the current version."""
        node = self.node
        reply_key = ("done", ask.key, ask.identity)
        if reply_key not in node.disk:
            if self.clocks.own_is_wrong:
                node.reached("clock-refused")
                return OwnerPutReply(MIN_TIMESTAMP)
            latest_dependency = max((version for _, version in ask.needs), default=MIN_TIMESTAMP)
            version = max(latest_dependency, self.store.stored(ask.key).version).next(node.wall, node.name)
            if isinstance(node.sequential, Register | Feed):
                sight_if_stamped_early(node, version, ask.key, ask.identity)
            note_version(node.cluster, ask.key, version, draft_version(ask), ask.identity)
            record_version(node, ask.key, ask.value, version)
            self.log.publish(Delta(ask.key, StoredVersion(version, ask.value, ask.needs)))
            node.disk[reply_key] = OwnerPutReply(version)
            node.disk.sync()
        reply: OwnerPutReply = node.disk[reply_key]
        return reply


def draft_version(put: OwnerPut) -> Hashable:
    """Return the ledger's name for a value that has no version yet. It links that version to the one that was read."""
    return put.identity, put.needs
