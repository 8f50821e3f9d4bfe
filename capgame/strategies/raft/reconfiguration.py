"""Membership changes (section 6): new voters catch up, then old and new decide jointly, then the new ones alone."""

from __future__ import annotations

from collections.abc import Callable

from capgame.i18n import tr
from capgame.strategies.raft.messages import TimeoutNow
from capgame.strategies.raft.replication import MAX_BATCH_ENTRIES, LogReplication

CATCH_UP_TIMEOUT_US = 10_000_000


class Reconfiguration:
    """Drives a membership change on the leader. `leave(reason)` makes the leader step down."""

    def __init__(self, replication: LogReplication, leave: Callable[[str], None]) -> None:
        self.replication, self.leave = replication, leave
        self.server, self.node, self.log = replication.server, replication.node, replication.log
        self.admitting = False  # true while new voters are catching up

    @property
    def under_way(self) -> bool:
        return self.admitting or self.log.is_changing

    def begin(self, voters: tuple[str, ...]) -> None:
        """Start changing the membership to `voters`."""
        replication = self.replication
        self.admitting = True
        replication.newcomers = tuple(name for name in voters if name not in self.log.members)
        for name in replication.newcomers:
            replication.reset_progress(name)  # discard any progress from an earlier membership
        replication.update_targets()
        self.node.spawn(self.admit, voters)

    async def admit(self, voters: tuple[str, ...]) -> None:
        """Append the joint membership once the new voters have caught up, or give up after a timeout."""
        node, server, replication = self.node, self.server, self.replication
        until = node.now + CATCH_UP_TIMEOUT_US
        node.after(CATCH_UP_TIMEOUT_US, lambda _: node.signal())
        await node.wait_until(lambda: all(map(self.caught_up, replication.newcomers)) or node.now >= until)
        late = [name for name in replication.newcomers if not self.caught_up(name)]
        self.admitting = False
        if late:
            replication.newcomers = ()
            server.status = tr("strategies.raft-gave-up-change", late=", ".join(late))
            node.note(f"gives up changing voters: {' '.join(late)} lag")
            node.report_to_console(f"{node.name} {server.status}")
            replication.update_targets()
            return
        replication.append(self.log.membership.joint_with(voters))
        replication.newcomers = ()
        replication.replicate()

    def caught_up(self, peer: str) -> bool:
        """Return whether the peer lacks at most one batch of entries (4.2.1) and is not recovering from a wipe."""
        close_enough = self.replication.progress[peer].match >= max(1, self.log.entries.last - MAX_BATCH_ENTRIES)
        return close_enough and peer not in self.replication.wiped

    def record_match(self, source: str, upto: int) -> None:
        """Handle a follower's progress: a new voter may have caught up, or an old one received its removal."""
        replication = self.replication
        if self.admitting:
            self.node.signal()
        if source in replication.leaving and upto >= self.log.memberships.index:
            replication.leaving = tuple(name for name in replication.leaving if name != source)
            replication.update_targets()

    def advance(self) -> None:
        """Continue after a membership commits: leave the joint phase, or finish, stepping down if removed."""
        node, members, replication = self.node, self.log.membership, self.replication
        if members.old:
            node.reached("voters-joint")
            replication.leaving = tuple(name for name in members.old if name not in members.voters)
            replication.append(members.arrived())
            replication.replicate()
            return
        self.server.status = tr("strategies.raft-voters-now", members=members)
        node.reached("voters-changed")
        if node.name not in members.voters:
            best = max(members.voters, key=lambda name: replication.progress[name].match)
            node.send(best, TimeoutNow(self.server.term, members.origin))
            self.leave("has no vote any more")
