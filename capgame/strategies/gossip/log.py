"""A replica's durable gossip state: its log of deltas, its actor name, and its position in other actors' logs."""

from __future__ import annotations

from typing import NamedTuple

from capgame.sim.disk import Disk
from capgame.sim.node import Node
from capgame.strategies.gossip.messages import Delta
from capgame.strategies.gossip.states import KeyStates
from capgame.values.vector import EMPTY_VECTOR, VersionVector, actor_count, join_vectors
from capgame.values.wire import wire


@wire("Entry", "delta source")
class DeltaEntry(NamedTuple):
    """A delta and the peer that sent it; `source` is empty for a local update."""

    delta: Delta
    source: str = ""


def first_actor(name: str) -> str:
    """Return the actor name that a node has until its disk is wiped."""
    return f"{name}.1"


def stored_actor(disk: Disk) -> str | None:
    """Return the actor name on a disk, or None if the disk is blank."""
    actor: str | None = disk.get("actor")
    return actor


class DeltaLog:
    """The deltas to send to peers, kept on disk together with the states that they were merged into."""

    def __init__(self, node: Node, states: KeyStates) -> None:
        self.disk, self.states = node.disk, states
        self.entries = node.disk.log("updates")
        self.is_new = "actor" not in node.disk
        self.author = f"{node.name}.{node.boot}"  # the name for new counts and dots (rule 8 of the package)
        if self.is_new:
            store = self.disk.preload if node.boot == 1 else self.disk.__setitem__  # first-boot values need no sync
            store("actor", self.author)
            store("lacks", node.peers if node.boot > 1 else ())
            store("heard", EMPTY_VECTOR)
            self.disk.sync()
        self.actor: str = self.disk["actor"]

    def __len__(self) -> int:
        return len(self.entries)

    def publish(self, delta: Delta, source: str = "") -> None:
        """Merge a delta, and log it for the peers if it changed the state. The caller must sync."""
        if self.states.merge(delta) and (not source or self.states.passes_on):
            self.entries.append(DeltaEntry(delta, source))

    def take(self, deltas: tuple[Delta, ...], source: str) -> None:
        """Merge a batch from `source`, and log the new deltas if they are to be relayed. The caller must sync."""
        changed = self.states.merge_all(deltas)
        if self.states.passes_on:
            for delta in changed:
                self.entries.append(DeltaEntry(delta, source))

    def heard(self, actor: str) -> int:
        """Return how much of `actor`'s log this replica has received."""
        return actor_count(self.disk["heard"], actor)

    def advance_received(self, heard: VersionVector) -> None:
        """Advance the received positions to at least `heard`."""
        self.disk["heard"] = join_vectors(self.disk["heard"], heard)

    @property
    def lacks(self) -> tuple[str, ...]:
        """The peers whose full state this replica still needs, after a wipe or a repair."""
        peers: tuple[str, ...] = self.disk["lacks"]
        return peers

    @property
    def is_blank(self) -> bool:
        """Whether it is waiting for a full state that cannot be joined, and so must not exchange updates."""
        return not self.states.joins and bool(self.lacks)

    @property
    def learned(self) -> int:
        """The number of updates reflected in the state: those in the log, plus those received in full states."""
        before: int = self.disk.get("before", 0)
        return before + len(self.entries)

    def record_full_state(self, learned: int) -> None:
        """Update `learned` after merging the full state of a replica that had `learned` updates."""
        if self.states.passes_on and learned > self.learned:
            self.disk["before"] = learned - len(self.entries)

    def renew_actor(self, sent_upto: int, lacks: tuple[str, ...]) -> None:
        """Continue under a new actor name after the disk has lied.

        `sent_upto` is how much of the log may have been sent, and `lacks` lists the peers to request full states from.
        """
        if not self.states.joins:
            self._forget_sums(sent_upto)
        self.actor = self.disk["actor"] = self.author
        self.disk["lacks"] = lacks
        self.disk.sync()

    def _forget_sums(self, sent_upto: int) -> None:
        """Reset sums of operations to only the unsent updates; a peer's full state will supply the rest."""
        unsent = self.entries.slice(sent_upto, len(self.entries))
        self.entries.cut(0)
        self.disk["heard"] = EMPTY_VECTOR
        for key in self.states.keys:
            self.states.reset(key)
        for entry in unsent:
            self.publish(entry.delta)
