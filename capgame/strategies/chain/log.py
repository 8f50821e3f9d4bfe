"""A chain replica's log, commit index and state.

van Renesse & Schneider 2004 keep a history and a pending set (section 2). Here they are one log with a commit index.
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame.sim.node import Node
from capgame.sim.requests import Read
from capgame.sim.waiting import Watermark
from capgame.strategies.state_machine import StateMachine, StateSnapshot
from capgame.strategies.stored import open_log, record_applied
from capgame.values.log import LogEntry


class CommittedLog:
    """A log on disk, its commit index, and the state that results from the committed entries."""

    def __init__(self, node: Node) -> None:
        self.node = node
        disk = node.disk
        self.entries = open_log(node)
        self.state_machine = StateMachine(node.sequential)
        if self.entries.start:
            self.state_machine.install(disk["base"])
        self.commit = self.entries.start
        self.committed = Watermark(lambda: self.commit)
        self.newest_of: dict[str, int] = {}  # key -> index of its latest write
        self.index_keys(self.entries.start + 1)
        # The log can end before the commit index if a predecessor whose disk lied has had it truncated.
        self.advance(min(disk.get("commit", self.entries.start), self.entries.last))

    def append(self, *entries: LogEntry) -> None:
        self.replace(self.entries.last, entries, cut=False)

    def replace(self, prev: int, entries: Sequence[LogEntry], *, cut: bool) -> None:
        """Merge and sync `entries` after index `prev`. With `cut`, also delete any entries beyond them."""
        self.entries.merge(prev, entries)
        if cut:
            self.entries.cut(prev + len(entries) + 1)
        self.index_keys(max(prev, self.entries.start) + 1)
        self.node.disk.sync()

    def index_keys(self, begin: int) -> None:
        """Update `newest_of` for the entries from index `begin` on."""
        sequential = self.node.sequential
        for index in range(begin, self.entries.last + 1):
            write = self.entries.entry(index).command
            for key in sequential.keys(write.f, write.key, write.value):
                self.newest_of[key] = index

    def advance(self, index: int) -> None:
        """Commit and apply the entries up to `index`, and wake the waiting requests."""
        if index <= self.commit:
            return
        assert index <= self.entries.last, "a committed entry must be in this node's log"
        self.state_machine.follow(self.entries.after(self.commit, index - self.commit))
        record_applied(self.node, self.entries, self.state_machine, self.commit, index)
        self.commit = self.node.disk["commit"] = index
        self.node.signal()

    def install(self, upto: int, epoch: int, image: StateSnapshot) -> None:
        """Replace the log with another replica's committed state as of entry `upto`."""
        disk = self.node.disk
        self.entries.restart(upto, epoch)
        disk["start"], disk["base"], disk["commit"] = (upto, epoch), image, upto
        self.state_machine.install(image)
        self.commit = upto
        self.newest_of.clear()
        disk.sync()

    def forget(self) -> None:
        """Discard everything, in order to copy the predecessor from the start."""
        self.node.note(f"forgets {self.commit} entries: its predecessor has lost some")
        self.entries.restart(0, 0)
        self.node.disk["start"], self.node.disk["commit"] = (0, 0), 0
        self.state_machine.clear()
        self.commit = 0
        self.newest_of.clear()

    def is_clean(self, read: Read) -> bool:
        """Return whether every local write to the keys of `read` is known to be committed."""
        keys = self.node.sequential.keys(read.f, read.key, None)
        return all(self.newest_of.get(key, 0) <= self.commit for key in keys)
