"""A gossiping replica's state of each key, and its stored results for deduplicating retries."""

from __future__ import annotations

from typing import Any

from capgame.sim.disk import Disk
from capgame.strategies.gossip.messages import Delta
from capgame.values.sequential import StepResult


def stored_state(disk: Disk, key: str, empty: Any = None) -> Any:
    """Return a key's state on the disk of a node that need not be running."""
    return disk.get(("state", key), empty)


class KeyStates:
    """The state of each key, on disk. Each strategy subclasses this to define how deltas merge."""

    joins: bool = True  # merging is idempotent
    counts_once: bool = False  # deltas are operations, and those already received are skipped
    passes_on: bool = True  # deltas from peers are relayed to other peers

    def __init__(self, disk: Disk, empty: Any) -> None:
        self.disk = disk
        self.empty = empty
        self.keys = [name[1] for name in disk if type(name) is tuple and name[0] == "state"]

    def get(self, key: str) -> Any:
        return self.disk.get(("state", key), self.empty)

    def keep(self, key: str, state: Any) -> bool:
        """Store a key's state if it differs from the current one, and return whether it did. The caller must sync."""
        disk_key = "state", key
        previous = self.disk.get(disk_key)
        if previous is None:
            self.keys.append(key)
        elif previous == state:
            return False
        self.disk[disk_key] = state
        return True

    def all(self) -> list[tuple[str, Any]]:
        """Return (key, state) for every known key."""
        return [(key, self.disk["state", key]) for key in self.keys]

    def full_state(self) -> tuple[Delta, ...]:
        """Return every key's whole state as a delta."""
        return tuple(Delta(key, state) for key, state in self.all())

    def reset(self, key: str) -> None:
        """Empty a key's state. The caller must sync."""
        self.keep(key, self.empty)

    def merge(self, delta: Delta) -> bool:
        """Merge a local or remote delta, and return whether the state changed."""
        raise NotImplementedError

    def merge_all(self, deltas: tuple[Delta, ...]) -> list[Delta]:
        """Merge deltas in order, and return those that changed the state."""
        return [delta for delta in deltas if self.merge(delta)]

    def is_newer(self, delta: Delta) -> bool:
        """Return whether merging the delta would change the state."""
        raise NotImplementedError


class ReplyCache:
    """The result of each update by identity. It is on disk, so that a retry after a crash is not applied again."""

    def __init__(self, disk: Disk) -> None:
        self.disk = disk

    def get(self, identity: int) -> StepResult | None:
        answer: StepResult | None = self.disk.get(("answer", identity))
        return answer

    def keep(self, identity: int, answer: StepResult) -> StepResult:
        """Store and return a result. This also syncs all earlier writes."""
        self.disk["answer", identity] = answer
        self.disk.sync()
        return answer
