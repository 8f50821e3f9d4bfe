"""Log replication (5.3) and the commit rule (5.4.2), as performed by the leader."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from operator import attrgetter
from typing import Any

from capgame.strategies.raft.messages import AppendEntries, InstallSnapshot
from capgame.strategies.raft.server import RaftServer
from capgame.values.log import LogEntry
from capgame.values.quorum import Membership


class PeerProgress:
    """The leader's view of one peer. Times are in microseconds on the leader's clock."""

    __slots__ = (
        "acknowledged",
        "match",
        "matched_at",
        "next",
        "probing",
        "replied_at",
        "rewound_at",
        "sent_at",
        "snapshot_for",
    )

    def __init__(self, last: int, never: int) -> None:
        self.next = last + 1  # the paper's nextIndex; initially assumes that the peer is up to date
        self.match = 0  # the paper's matchIndex
        self.probing = False  # the match point is unknown, so send one message at a time
        self.matched_at = 0  # when `match` last increased
        self.rewound_at = 0  # when `next` last decreased
        self.sent_at = never  # when entries or a heartbeat were last sent to it
        self.snapshot_for = never  # send time of the latest request whose reply was answered with a snapshot
        self.replied_at = never  # when its last reply arrived
        self.acknowledged = never  # send time of the latest request that it answered


MAX_BATCH_ENTRIES = 64
RESPONSIVE_HEARTBEATS = 3  # a peer that answered a request this recent needs no separate heartbeat
MAX_PROMPT_BACKLOG = 8  # with at most this many uncommitted entries, replies come promptly

MATCH_INDEX: Callable[[PeerProgress], int] = attrgetter("match")


class LogReplication:
    """Tracks each peer's progress, sends entries, and advances the commit index.

    `voters_committed` is called when a membership entry commits.
    """

    def __init__(self, server: RaftServer, voters_committed: Callable[[], None]) -> None:
        self.server, self.node, self.log = server, server.node, server.log
        self.voters_committed = voters_committed
        self.progress: dict[str, PeerProgress] = {}
        self.wiped: tuple[str, ...] = ()  # wiped peers, which do not count towards quorums yet
        self.newcomers: tuple[str, ...] = ()  # future voters that are catching up
        self.leaving: tuple[str, ...] = ()  # removed voters that have yet to receive their removal
        self.asked = -server.timeout  # when a message that confirms leadership last went to all peers
        self.update_targets()

    def update_targets(self) -> None:
        """Recompute `targets`, the replication targets: current, future and departing voters."""
        wanted = (*self.log.members, *self.newcomers, *self.leaving)
        self.targets = tuple(name for name in dict.fromkeys(wanted) if name != self.node.name)
        for peer in self.targets:
            if peer not in self.progress:
                self.progress[peer] = self._new_progress()
        self._rebuild_quorums()

    def _new_progress(self) -> PeerProgress:
        return PeerProgress(self.log.entries.last, -self.server.timeout)

    def reset_progress(self, peer: str) -> None:
        """Reset a peer's progress, discarding its earlier replies."""
        self.progress[peer] = self._new_progress()
        self._rebuild_quorums()

    def set_wiped(self, wiped: tuple[str, ...]) -> None:
        """Set the wiped peers, which are excluded from quorums until they are readmitted."""
        self.wiped = wiped
        self._rebuild_quorums()

    def _rebuild_quorums(self) -> None:
        """Cache, for each voter set, the peers' progress and how many voters may lag behind a majority."""
        counted = {name: self.progress[name] for name in self.targets}
        counted |= {name: self._new_progress() for name in self.wiped}
        self._quorums = [
            ([counted[name] for name in voters if name != self.node.name], (len(voters) - 1) // 2)
            for voters in self.log.membership.quorums
        ]

    def majority_value(self, far: Callable[[PeerProgress], int], own: int) -> int:
        """Return the highest value of `far(peer)` that a majority of every voter set has reached.

        No peer is ahead of the leader, so the leader's value `own` matters only when it is the sole voter.
        """
        return min([sorted(map(far, peers))[may_lag] if peers else own for peers, may_lag in self._quorums])

    def replicate(self, *, beat: bool = False) -> None:
        """Send each peer its missing entries. With `beat`, also send a heartbeat to each peer that needs one."""
        now, last = self.node.now, self.log.entries.last
        batches: dict[tuple[int, int], list[str]] = {}  # (first index, maximum entries) -> peers
        all_contacted = True
        for name in self.targets:
            peer = self.progress[name]
            if peer.next <= last and not peer.probing:
                batches.setdefault((peer.next, MAX_BATCH_ENTRIES), []).append(name)
            elif beat and self._needs_heartbeat(peer, now):
                batches.setdefault((peer.next, 0), []).append(name)
            elif peer.sent_at != now:
                all_contacted = False
        for (index, limit), peers in batches.items():
            self.ship(index, peers, limit)
        if all_contacted and last - self.log.commit <= MAX_PROMPT_BACKLOG:
            self.asked = now  # replies also confirm leadership, unless a backlog delays them

    def _needs_heartbeat(self, peer: PeerProgress, now: int) -> bool:
        """Return whether the peer was sent nothing for half an interval (5.2), or is not answering.

        On an overloaded peer, entries wait in the queue but heartbeats do not.
        """
        beat_us = self.server.heartbeat_us
        return peer.sent_at <= now - beat_us // 2 or peer.acknowledged < now - RESPONSIVE_HEARTBEATS * beat_us

    def ship(self, index: int, peers: Sequence[str], most: int = MAX_BATCH_ENTRIES) -> None:
        """Send up to `most` entries from `index` on, or the snapshot if they have been compacted.

        `next` advances optimistically. A lost message causes a rejection by the second heartbeat at the latest.
        """
        node, log = self.node, self.log.entries
        prev = index - 1
        now = node.now
        term, origin = self.server.term, self.log.origin
        needs_snapshot = prev < log.start  # the preceding entry has been compacted
        if needs_snapshot:
            node.broadcast(InstallSnapshot(term, node.disk["snapshot"], now, origin), peers)
        else:
            entries = log.after(prev, most)
            node.broadcast(AppendEntries(term, prev, log.term(prev), entries, self.log.commit, now, origin), peers)
            index += len(entries)
        for name in peers:
            peer = self.progress[name]
            peer.sent_at, peer.probing = now, peer.probing or needs_snapshot
            if not peer.probing:
                peer.next = index

    def append(self, command: Any) -> int:
        """Append a command to the leader's log, sync it, and return its index."""
        node, log = self.node, self.log
        index = log.entries.append(LogEntry(self.server.term, command))
        if type(command) is Membership and log.memberships.record(index, command):
            node.note(f"voters {command}")
            log.count_voters()
        log.store()
        if log.members == (node.name,):
            self.advance_commit()  # the sole voter gets no replies to trigger a commit
        return index

    def record_match(self, source: str, upto: int) -> None:
        """Record that a follower's log matches up to `upto`, and commit if possible."""
        peer = self.progress[source]
        if upto > self.log.entries.last:
            upto = self.log.entries.last  # its snapshot has entries that this node lost to lying disks
        if upto > peer.match:
            peer.match, peer.matched_at = upto, self.node.now
        if peer.next <= upto:
            peer.next = upto + 1
        peer.probing = False
        if upto > self.log.commit:
            self.advance_commit()

    def advance_commit(self) -> None:
        """Commit the highest index that a majority holds, if that entry is from this term (5.4.2)."""
        log = self.log
        index = self.majority_value(MATCH_INDEX, log.entries.last)
        if index > log.commit and self.committable(index):
            changing = log.is_changing
            self.server.advance(index)
            if changing and log.commit >= log.memberships.index:
                self.voters_committed()

    def committable(self, index: int) -> bool:
        """Return whether the entry is from this term. An older one on a majority can still be lost (figure 8)."""
        return self.log.entries.term(index) == self.server.term
