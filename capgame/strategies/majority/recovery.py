"""A replica's stored registers, and their recovery after a disk wipe (rule 6 of the package).

After Michael, Ports, Sharma & Szekeres 2017 (Recovering Shared Objects Without Stable Storage).
"""

from __future__ import annotations

from capgame.sim.handlers import NodeComponent, on
from capgame.strategies.majority.messages import RecoveryRequest, RecoveryResponse, VersionedValue
from capgame.strategies.strategy import Strategy
from capgame.values.units import SECOND_US
from capgame.values.vector import EMPTY_VECTOR, VersionVector, actor_count, join_vectors
from capgame.values.version import ZERO_VERSION

UNWRITTEN = VersionedValue(ZERO_VERSION, None)  # stands for the data type's initial state
WIPE_VECTOR_KEY = ("wiped",)  # absent only on a wiped disk; a tuple, so it cannot clash with a key
RECOVERY_RETRY_US = SECOND_US


class RegisterStore:
    """The versioned value of each key, on disk."""

    def __init__(self, node: Strategy) -> None:
        self.disk = node.disk

    def stored(self, key: str) -> VersionedValue:
        value: VersionedValue = self.disk.get(key, UNWRITTEN)
        return value

    def store_if_newer(self, key: str, versioned: VersionedValue) -> bool:
        """Store a value if it is newer than the current one, and return whether it was. The caller must sync."""
        if versioned.version <= self.stored(key).version:
            return False
        self.disk[key] = versioned
        return True

    def all_values(self) -> tuple[tuple[str, VersionedValue], ...]:
        """Return every stored key with its versioned value."""
        return tuple((name, self.stored(name)) for name in self.disk if type(name) is str)


class WipeRecovery(NodeComponent):
    """Restores a wiped node from its peers, and tracks which nodes have been wiped.

    `is_intact` is false while this node is recovering.
    """

    def __init__(self, node: Strategy, registers: RegisterStore) -> None:
        self.node, self.registers = node, registers
        disk = node.disk
        if node.boot == 1 or not (node.peers or WIPE_VECTOR_KEY in disk):  # a new disk, or no peer to recover from
            disk.preload(WIPE_VECTOR_KEY, EMPTY_VECTOR)
        self.is_intact = WIPE_VECTOR_KEY in disk
        # For each wiped node, the boot in which it noticed the wipe.
        self.wiped: VersionVector = disk.get(WIPE_VECTOR_KEY, EMPTY_VECTOR)
        self.responded: dict[str, bool] = {}  # peer that responded -> whether its own data was intact

    async def recover(self) -> None:
        """Request the peers' data repeatedly, until recovery is complete."""
        node = self.node
        while not self.is_intact:
            for peer in node.peers:
                if not self.responded.get(peer):  # responses can be large, so do not ask twice
                    node.send(peer, RecoveryRequest(node.boot))
            await node.sleep(RECOVERY_RETRY_US)

    @on(RecoveryRequest)
    def on_recovery_request(self, source: str, ask: RecoveryRequest) -> None:
        """Send all data to a wiped peer, and record that its earlier acknowledgements no longer count."""
        self.wiped = join_vectors(self.wiped, ((source, ask.boot),))
        if self.is_intact:
            self._save()
        self.node.send(source, RecoveryResponse(ask.boot, self.is_intact, self.wiped, self.registers.all_values()))

    @on(RecoveryResponse)
    def on_recovery_response(self, source: str, response: RecoveryResponse) -> None:
        """Merge a peer's data, and finish recovery once enough peers have responded."""
        if self.is_intact or response.boot != self.node.boot:
            return  # a response to an earlier boot may lack later acknowledged writes
        for key, state in response.states:
            self.registers.store_if_newer(key, state)
        self.wiped = join_vectors(self.wiped, response.wiped)
        self.responded[source] = response.knows
        peers = len(self.node.peers)
        if 2 * sum(self.responded.values()) > peers or len(self.responded) == peers:
            self.is_intact = True
            self._save()
            self.node.note("remembers everything again")
            self.node.reached("wiped-reminded")

    def _save(self) -> None:
        self.node.disk[WIPE_VECTOR_KEY] = self.wiped
        self.node.disk.sync()

    @property
    def author(self) -> str:
        """The name to use in versions. It changes after each wipe, because earlier writes may still be in flight."""
        boot = actor_count(self.wiped, self.node.name)
        return f"{self.node.name}.{boot}" if boot else self.node.name
