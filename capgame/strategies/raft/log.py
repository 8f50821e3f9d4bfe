"""A server's log (5.3) and the state derived from it: membership (6), the commit index, and snapshots (7).

After a snapshot, the entries that it covers can be dropped (dissertation, chapter 5). The most recent ones are kept, so
that a follower that is only slightly behind gets entries instead of the whole snapshot.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from capgame.sim.waiting import Watermark
from capgame.strategies.raft.knobs import SNAPSHOT_EVERY
from capgame.strategies.raft.membership import MembershipHistory
from capgame.strategies.raft.messages import RaftSnapshot
from capgame.strategies.state_machine import StateMachine
from capgame.strategies.stored import open_log, record_applied
from capgame.strategies.strategy import Strategy
from capgame.values.log import LogEntry
from capgame.values.quorum import Membership


class ReplicatedLog:
    """The log, its state machine and its snapshot.

    `base` is the membership to use if none is on disk. `voters_changed` is called whenever the membership changes.
    """

    def __init__(self, node: Strategy, base: Membership, voters_changed: Callable[[], None]) -> None:
        disk = node.disk
        self.node, self.voters_changed = node, voters_changed
        self.entries = open_log(node)
        self.state_machine = StateMachine(node.sequential)
        self.commit = 0  # the paper's commitIndex, and also lastApplied
        self.committed = Watermark(lambda: self.commit)
        self.saved = 0  # last index covered by the snapshot
        self.led_term = 0  # the latest term in which this incarnation was leader
        self._load_snapshot()
        self.rebuild_membership(*disk.get("base", (0, base)))

    def rebuild_membership(self, index: int, base: Membership) -> None:
        """Rebuild the membership history from `base` at `index` and the log entries after it."""
        self.memberships = MembershipHistory(index, base, self.entries)
        self.count_voters()

    def rebase(self, index: int, base: Membership) -> None:
        """Like `rebuild_membership`, but also write the new base to disk."""
        self.node.disk["base"] = (index, base)
        self.rebuild_membership(index, base)

    def count_voters(self) -> None:
        """Refresh the cached membership attributes after a change."""
        self.membership = self.memberships.newest
        self.origin = self.membership.origin  # identifies this server's cluster; see `Membership`
        self.members = self.membership.all_voters  # both old and new voters during a change
        self.peers = tuple(name for name in self.members if name != self.node.name)
        self.voters_changed()

    @property
    def is_changing(self) -> bool:
        """Whether a membership change is in progress."""
        return self.memberships.index > self.commit or bool(self.membership.old)

    def merge(self, prev: int, entries: Sequence[LogEntry]) -> int:
        """Store and sync the leader's entries after the matching index `prev`. Return the last matching index."""
        index = self.entries.merge(prev, entries, self._before_truncate)
        for position, entry in enumerate(entries, prev + 1):
            if type(entry.command) is Membership and self.memberships.record(position, entry.command):
                self.count_voters()
        self.store()
        return index

    def _before_truncate(self, index: int) -> None:
        self.node.reached("follower-truncated")
        if any(self.entries.term(at) == self.led_term for at in range(index, self.entries.last + 1)):
            self.node.reached("deposed-entries-overwritten")
        self.memberships.cut(index)
        self.count_voters()

    def store(self) -> None:
        """Sync the appended entries, so that they are durable before they are acknowledged."""
        self.node.disk.sync()

    def advance(self, index: int, *, compact: bool) -> None:
        """Commit and apply the entries up to `index`. With `compact`, take a snapshot if one is due."""
        self.state_machine.follow(self.entries.after(self.commit, index - self.commit))
        record_applied(self.node, self.entries, self.state_machine, self.commit, index)
        self.commit = index
        every = self.node.knob(SNAPSHOT_EVERY)
        if compact and every and index - self.saved >= every:
            self._compact(every)
        self.node.signal()

    def _compact(self, every: int) -> None:
        log, index = self.entries, self.commit
        self._save_snapshot(
            RaftSnapshot(index, log.term(index), self.memberships.at(index), self.state_machine.image())
        )
        log.drop(max(log.start, index - every // 2))
        self.node.disk["start"] = (log.start, log.start_term)
        self.node.disk.sync()
        self.node.reached("snapshot-taken")

    def _save_snapshot(self, saved: RaftSnapshot) -> None:
        self.node.disk["snapshot"] = saved
        self.node.disk["base"] = (saved.last, saved.members)
        self.saved = saved.last
        self.memberships.drop(saved.last)

    def _load_snapshot(self) -> None:
        saved: RaftSnapshot | None = self.node.disk.get("snapshot")
        if saved is not None:
            self.state_machine.install(saved.image)
            self.commit = self.saved = saved.last

    def install(self, saved: RaftSnapshot) -> None:
        """Install a leader's snapshot. Later entries are kept if the log matches it, and otherwise discarded."""
        if self.entries.matches(saved.last, saved.term):
            self.entries.drop(saved.last)
        else:
            self.entries.restart(saved.last, saved.term)
        self.node.disk["start"] = (saved.last, saved.term)
        self._save_snapshot(saved)
        self.rebuild_membership(saved.last, saved.members)
        self.store()
        self._load_snapshot()
        self.node.note(f"installs a snapshot up to {saved.last}")
        self.node.reached("snapshot-installed")

    def force_membership(self, membership: Membership) -> None:
        """Switch to the membership of a forced cluster. The snapshot is updated too, since followers may receive it."""
        disk = self.node.disk
        if self.saved:
            disk["snapshot"] = disk["snapshot"]._replace(members=membership)
        self.rebase(0, membership)
        self.store()
