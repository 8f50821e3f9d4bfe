"""Variants of Raft, each with one safety rule removed."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from capgame.checkers.anomaly import AnomalyKind
from capgame.sim.handlers import Role, on
from capgame.sim.requests import Ok, Reply, Write
from capgame.strategies.raft import AppendEntries, AppendEntriesReply, Candidate, InstallSnapshot, Leader, Raft
from capgame.strategies.raft.server import RaftServer
from capgame.values.quorum import Membership
from tests.broken_variants.variant import Twin, crash, cut, link
from tests.support.fault_runs import FIVE, SECOND, Scenario, default_fault_mix


class VotesBlindly(Raft):
    """Grants votes without checking the candidate's log (omits section 5.4.1)."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.server.is_up_to_date = lambda _: True


class IndexLeader(Leader):
    @on(Write)
    async def write(self, source: str, write: Write) -> Reply:
        index = self.replication.append(write)
        self.replication.replicate()
        await self.node.wait_until(lambda: self.log.commit >= index)
        return Ok(write.value, self.node.name)


class ByIndex(Raft):
    """A correct variant whose leader acknowledges a write once its index commits, without checking the entry.

    That is safe only because the handler is cancelled when the node stops leading.
    """

    leader_role = IndexLeader


class WithoutScopes(ByIndex):
    """Does not cancel a role's tasks when the role ends."""

    def become(self, role: Role) -> None:
        self.role = None
        super().become(role)


class OneByOneLeader(Leader):
    def __init__(self, server: RaftServer) -> None:
        super().__init__(server)
        self.replication.ship = self.ship

    def ship(self, index: int, peers: Sequence[str], most: int = 1) -> None:
        node, term, log, prev = self.node, self.server.term, self.log.entries, index - 1
        entries = log.after(prev, min(1, most))
        node.broadcast(AppendEntries(term, prev, log.term(prev), entries, self.log.commit, node.now), peers)


class OneByOne(Raft):
    """A correct variant whose leader sends one entry at a time, as in the paper's figure 8.

    The normal leader sends its term's no-op together with older entries, so the figure 8 rule is almost never needed.
    """

    leader_role = OneByOneLeader


class CountingLeader(OneByOneLeader):
    def __init__(self, server: RaftServer) -> None:
        super().__init__(server)
        self.replication.committable = lambda _: True


class CountsOldTerms(OneByOne):
    """Commits any entry that a majority holds, whatever its term (omits section 5.4.2; see figure 8)."""

    leader_role = CountingLeader


class HastyCandidate(Candidate):
    async def main(self) -> None:
        server = self.server
        server.leader = None
        while True:
            server.reset_election_timer()
            if await self.request_votes(server.term + 1, pre=True):
                self.campaign()
                self.win()
                return
            await server.election_timer.ring()


class CountsPreVotes(Raft):
    """Treats a majority of pre-votes as an election win (dissertation 9.6: a pre-vote promises nothing)."""

    candidate_role = HastyCandidate


class TrustingLeader(Leader):
    def __init__(self, server: RaftServer) -> None:
        super().__init__(server)
        self.authority.lease_us = lambda: 4 * server.timeout


class LongLease(Raft):
    """Uses a lease longer than the election timeout (6.4.1)."""

    leader_role = TrustingLeader


class AcknowledgesUnsynced(Raft):
    """Acknowledges entries without syncing them, so they become durable only with the next vote (rule 1)."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.log.store = lambda: None


class InstallsOlder(Raft):
    """Installs every snapshot, even over a newer log (section 7)."""

    @on(InstallSnapshot)
    def install(self, source: str, ask: InstallSnapshot) -> None:
        server, saved = self.server, ask.saved
        if ask.term < server.term:
            return
        server.follow_leader(source, ask.term)
        self.log.entries.restart(saved.last, saved.term)
        self.log.install(saved)
        server.send_append_reply(source, AppendEntriesReply(server.term, True, saved.last, saved.term, ask.sent))


class TrustsTheWiped(Raft):
    """A wiped node votes and counts towards quorums immediately."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.server.is_intact = True
        if not self.log.membership.voters:
            self.log.rebuild_membership(0, Membership(self.cluster.members))


class AbruptLeader(Leader):
    def __init__(self, server: RaftServer) -> None:
        super().__init__(server)
        self.reconfiguration.admit = self.admit

    async def admit(self, voters: tuple[str, ...]) -> None:
        self.reconfiguration.admitting = False
        self.replication.append(Membership(voters))
        self.replication.newcomers = ()
        self.replication.replicate()


class ChangesAtOnce(Raft):
    """Switches straight to the new voters, without joint consensus (section 6)."""

    leader_role = AbruptLeader


QUICK = {"leader": "n1", "election-timeout": "200ms", "pre-vote": "off", "check-quorum": "off"}
POLITE = {**QUICK, "pre-vote": "on"}

BUSY = Scenario(milli=40_000, duration_us=6 * SECOND)
# Each write has its own key, so that a later write cannot hide a lost one.
FRESH = Scenario(keys=None, duration_us=8 * SECOND)
FAR = Scenario(keys=None, far_us=80_000, deadline_us=SECOND, duration_us=4 * SECOND, retry=0)
FRESH_FIVE = Scenario(regions=FIVE, keys=None, milli=10_000, duration_us=7 * SECOND)
# One region per node, so that candidates campaign concurrently.
RIVALS = Scenario(
    {f"r{number}": (f"n{number}",) for number in range(1, 4)},
    keys=None,
    far_us=100_000,
    deadline_us=SECOND,
    duration_us=8 * SECOND,
    milli=10_000,
    retry=0,
)
# High latency everywhere, so that an old entry reaches a majority long before the next one does.
WIDE = Scenario(
    {f"r{number}": (f"n{number}",) for number in range(1, 6)},
    keys=20,
    far_us=100_000,
    milli=4_000,
    reads_ppm=750_000,
    deadline_us=SECOND,
    duration_us=20 * SECOND,
    retry=0,
)
CRASHES = default_fault_mix(FRESH, kinds=("crash",), disks=("lose",))
WIPES = default_fault_mix(FRESH, kinds=("crash", "isolate"), disks=("wipe",))

TWINS = {
    # The isolated node returns with an old log and a new term, and is elected.
    "votes without the log check": Twin(
        VotesBlindly,
        AnomalyKind.LOST_WRITE,
        FRESH,
        (cut(3, "n3 | *", 2),),
        default_fault_mix(FRESH, kinds=("cut", "crash", "isolate")),
        QUICK,
    ),
    # The paper's figure 8. Leadership is transferred to n5, whose messages are delayed and then cut, so no other node
    # gets its first entry. Meanwhile n1 and n2 hold n1's writes. One of them is elected, replicates those to a majority
    # and commits them; then n5 overwrites them. The final transfers expose the nodes that had applied them.
    "commits an old term's entry by counting": Twin(
        CountsOldTerms,
        AnomalyKind.NEW_OLD_INVERSION,
        WIDE,
        (
            link(5.05, "n5 -> *", 1.5, delay=1.2),
            cut(6, "n1 n2 | n3 n4 n5", 2.5),
            cut(6.5, "n5 | *", 4.2),
            cut(10.7, "n1 n2 | n3 n4 n5", 4),
        ),
        knobs={**QUICK, "election-timeout": "1s"},
        moves=(
            (4_500_000, "transfer n5"),
            (14_800_000, "transfer n1"),
            (16_400_000, "transfer n2"),
            (18_000_000, "transfer n3"),
        ),
    ),
    # n1 is isolated with uncommitted writes. After the heal it commits other entries at those indexes, and acknowledges
    # its own.
    "without role scopes": Twin(
        WithoutScopes,
        AnomalyKind.DIVERGED_WRITE,
        FRESH,
        (cut(3, "n1 | n2 n3", 0.5),),
        knobs={**QUICK, "check-quorum": "on"},
    ),
    "a deposed leader's local reads": Twin(
        Raft,
        AnomalyKind.STALE_READ,
        BUSY,
        (cut(3, "n1 | *", 2),),
        default_fault_mix(BUSY, kinds=("isolate",)),
        {**QUICK, "reads": "local"},
        original=Raft,
        sound={"reads": "index"},
    ),
    # Two candidates both get a pre-vote from the old leader when it restarts.
    "a pre-vote counted as a vote": Twin(
        CountsPreVotes,
        AnomalyKind.DIVERGED_WRITE,
        RIVALS,
        (cut(3, "n2 | n3", 3), crash(3, "n1", 0.5)),
        knobs=POLITE,
    ),
    "a lease longer than the election timeout": Twin(
        LongLease,
        AnomalyKind.STALE_READ,
        BUSY,
        (cut(3, "n1 | *", 2),),
        default_fault_mix(BUSY, kinds=("isolate",)),
        {**QUICK, "reads": "lease"},
    ),
    "acknowledged before it is on disk": Twin(
        AcknowledgesUnsynced, AnomalyKind.LOST_WRITE, FRESH, (crash(4, "n1 n2 n3", 1, "lose"),), CRASHES, QUICK
    ),
    # A snapshot for n3 is delayed. Meanwhile n3 catches up, and n1 commits with n3 but without n2.
    "a snapshot installed over a newer log": Twin(
        InstallsOlder,
        AnomalyKind.LOST_WRITE,
        FRESH,
        (cut(2, "n3 | *", 1), link(3.035, "n1 -> n3", 0.1, delay=1), cut(3.4, "n2 | *", 0.67), cut(4.07, "n1 | *", 3)),
        knobs={**POLITE, "snapshot-every": "4"},
    ),
    "a wiped voter that votes": Twin(
        TrustsTheWiped,
        AnomalyKind.LOST_WRITE,
        FRESH,
        (cut(2, "n3 | *", 3), crash(4.9, "n2", 0.1, "wipe"), cut(5, "n1 | *", 2)),
        WIPES,
        POLITE,
    ),
    "voters changed without both agreeing": Twin(
        ChangesAtOnce,
        AnomalyKind.DIVERGED_WRITE,
        FRESH_FIVE,
        (cut(3.4, "n1 n2 | n3 n4 n5", 2),),
        default_fault_mix(FRESH_FIVE, kinds=("cut", "isolate")),
        QUICK,
        moves=((1_500_000, "reconfigure n1 n2"),),  # the move takes two seconds
    ),
}
