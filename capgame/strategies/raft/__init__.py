"""Raft: one leader, one log, and nothing is true before a majority has it.

After Ongaro & Ousterhout 2014 (In Search of an Understandable Consensus Algorithm; sections are its own) and Ongaro's
dissertation (2014; D). Read in this order:

- `messages.py`: what servers say to each other.
- `server.py`: what is common to all roles, as in figure 2: term and vote (5.3, 5.4.1), disregarded votes (D 4.2.3), the
  log, how far it is committed, snapshots (7), and who votes, by joint consensus (6). Then elections (5.2) and pre-vote
  (D 9.6).
- `leader.py`: clients, handing over (D 3.10), whom it sends what, the commit rule (5.4.2), whether it still leads
  (check quorum, D 6.2; reads, D 6.4), and another set of voters (6).
- This file: what it declares about itself, the parts of a node, clients of one that does not lead, and the operator's
  verbs. `knobs.py`: what can be turned.

Rules:
1. Term, vote and log are on disk before anything that depends on them is said.
2. Whoever hears of a newer term is a follower in it, at once: the role it had ends with all it awaited.
3. A leader commits only entries of its own term by counting; older ones follow with them (figure 8).
4. A read is answered when this node is known to have led after the read arrived: by a round of confirmations
   (`index`), by a lease that no voter may undercut (`lease`), by an entry of its own (`log`); `local` asks
   nobody, and may answer from the past.
5. What was committed is never taken back: not by a message that comes late, not by a snapshot that does.
6. Whose disk was wiped has forgotten what it promised. It listens, and its word counts for nothing, until a majority
   without it has committed an entry that it holds too.
7. Who was made a cluster of its own by force hears nobody of the old one, whatever their terms.

An update stands in the log as its client sent it, and `StateMachine` applies it; what an object needs to know beside
that, say the time at which a lease was asked for, belongs into the command that `Leader.write` appends.

Known blemishes: a snapshot travels as one message; answers by identity are kept for ever; who joins does so after one
round of catching up, where the dissertation measures several.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, ClassVar

from capgame.sim.cluster import Cluster, Geography
from capgame.sim.machine import SYNC_US, Machine
from capgame.sim.node import Part, Weights, on
from capgame.sim.requests import Ok, Read, Refused, Reply, Request, Unsure, Write
from capgame.strategies.knob import Sin
from capgame.strategies.raft.knobs import CHECK_QUORUM, ELECTION_TIMEOUT, KNOBS, LEADER, READS
from capgame.strategies.raft.leader import Leader
from capgame.strategies.raft.messages import (
    Append,
    Appended,
    Blank,
    Confirm,
    Confirmed,
    Install,
    Saved,
    TimeoutNow,
    Vote,
    Voted,
    Welcome,
    Welcomed,
)
from capgame.strategies.raft.server import Candidate, Follower, Roles, Server
from capgame.strategies.strategy import GoodDay, Scenario, Snapshot, Strategy, between_us, majority_us
from capgame.values.quorum import Membership
from capgame.values.sequential import READS as QUESTIONS
from capgame.values.sequential import Sequential, State
from capgame.words import later, say

__all__ = [
    "Append",
    "Appended",
    "Blank",
    "Candidate",
    "Confirm",
    "Confirmed",
    "Follower",
    "Install",
    "Leader",
    "Raft",
    "Saved",
    "TimeoutNow",
    "Vote",
    "Voted",
    "Welcome",
    "Welcomed",
]


# ── What Raft declares about itself, and a node of it: the parts that it holds, and what it shows.

# ── What an operator does to a cluster of Raft: from a console that speaks to machines directly.
#
# `transfer` and `reconfigure` ask the leader, and happen by agreement. `force` asks nobody: after etcd's
# force-new-cluster and Consul's peers.json, the nodes named make themselves the cluster, with what they have. What only
# others had committed is lost; and if a majority of the old voters still lives somewhere, there are two clusters from
# then on, and each answers. A machine that is replaced is wiped and boots; its leader does the rest.

CHANGING = later("reasons.changing")


def operate(cluster: Cluster, verb: str, args: tuple[str, ...], epoch: int) -> str | None:
    if verb == "force":
        return force(cluster, args, epoch)
    leader = leading(cluster)
    if leader is None:
        reached = all(map(cluster.console_reaches, cluster.members))
        return say("reasons.nobody-leads") if reached else say("reasons.no-leader-in-reach")
    if why := moot(cluster, verb, args):
        return why
    return transfer(leader, args[0]) if verb == "transfer" else reconfigure(cluster, leader, args)


def moot(cluster: Cluster, verb: str, args: tuple[str, ...]) -> str | None:
    leader = leading(cluster)
    if leader is None:
        return None
    if verb == "transfer" and args == (leader.node.name,):
        return say("reasons.leads-already", name=leader.node.name)
    if verb == "reconfigure" and {*args} == {*leader.log.membership.voters} and not leader.log.is_changing:
        return say("strategies.raft-voters-already", voters=" ".join(name for name in cluster.members if name in args))
    return None


def leading(cluster: Cluster) -> Leader | None:
    """Whoever leads in the newest term; of two clusters, in the one that was made last."""
    leaders = [role for server in cluster.answering(Server).values() if isinstance(role := server.node.role, Leader)]
    return max(leaders, key=lambda role: (role.log.origin, role.server.term), default=None)


def transfer(leader: Leader, target: str) -> str | None:
    if target not in leader.log.membership.voters:
        return say("reasons.non-voter", target=target)
    if target in leader.replication.wiped:
        return say("reasons.not-caught-up", target=target)
    if leader.reconfiguration.under_way:
        return CHANGING
    leader.transfer(target)
    return None


def reconfigure(cluster: Cluster, leader: Leader, voters: tuple[str, ...]) -> str | None:
    """Let these vote from now on, and nobody else."""
    node, log = leader.node, leader.log
    voters = tuple(name for name in cluster.members if name in voters)
    if leader.reconfiguration.under_way:
        return CHANGING
    if leader.successor is not None:
        return say("strategies.raft-handing-over", name=node.name, successor=leader.successor)
    if not log.commit >= leader.first > 0:
        # Ongaro 2015: a leader that has committed nothing may not know of a change that is under way.
        return say("strategies.raft-just-begun", name=node.name)
    for name in voters:
        if name not in log.members and (why := _unfit(cluster, leader.log.origin, name)):
            return why
    leader.reconfiguration.begin(voters)
    return None


def _unfit(cluster: Cluster, origin: int, name: str) -> str:
    """Why a node cannot be made a voter now; nothing, if it can."""
    server = cluster.answering(Server).get(name)
    if server is None:
        return say("strategies.raft-cannot-catch-up", name=name)
    if server.remembers and server.foreign(origin):
        return say("strategies.raft-other-cluster", name=name)
    return ""


def force(cluster: Cluster, voters: tuple[str, ...], epoch: int) -> str | None:
    """Make these nodes a cluster of their own, with what they have."""
    voters = tuple(name for name in cluster.members if name in voters)
    known = cluster.answering(Server)
    for name in voters:
        if name not in known:
            return say("strategies.no-answer", name=name)
    for name in voters:
        known[name].secede(Membership(voters, (), epoch))
    return None


# ── What can be said of Raft before any run: what an answer takes on a good day, and what a cut does to a side.


def asked(geography: Geography, knobs: Mapping[str, Any], node: str, f: str) -> GoodDay:
    """The way to the leader, and what the leader waits for."""
    leader = LEADER.of(knobs) or next(iter(geography.nodes))  # whom they would elect is anybody’s guess
    majority = majority_us(geography, leader)
    way = READS.of(knobs) if f in QUESTIONS else "log"
    if way == "lease" and majority > ELECTION_TIMEOUT.of(knobs) * 8 // 10:
        way = "index"  # answers come when the lease that they are for has run out
    # The leader’s disk, and a round trip with another’s in it; a round trip; or nobody is asked.
    wait = {"log": SYNC_US + majority + SYNC_US, "index": majority}.get(way, 0)
    return GoodDay(between_us(geography, node, leader), wait)


def when_cut(geography: Geography, knobs: Mapping[str, Any], side: Sequence[str], f: str) -> Sin:
    """The side with a majority goes on; the other answers nothing, but for a leader that asks nobody."""
    if 2 * len(side) > len(geography.nodes):
        return Sin.NONE
    # It goes on answering while the others elect another: unless it looks whether it still hears a majority.
    deluded = f in QUESTIONS and READS.of(knobs) == "local" and not CHECK_QUORUM.of(knobs)
    return Sin.WRONG if deluded and LEADER.of(knobs) in side else Sin.UNANSWERED


# ── raft


class Raft(Strategy):
    """One server of Raft."""

    id = "raft"
    title = "Raft"
    paper = "Ongaro & Ousterhout 2014; Ongaro's dissertation 2014"
    promises = later("strategies.raft-promises")
    fails = later("strategies.raft-fails")
    epoch_letter = "t"
    agrees = True
    by_majority = True
    verbs = ("transfer", "reconfigure", "force", "reads")
    lax_reads = ("lease", "local")
    rejoins = True
    knobs = KNOBS
    weights: ClassVar[Weights] = {
        Append: lambda append: len(append.entries),
        Install: lambda install: len(install.saved.image.states),
    }
    scenarios = (Scenario({"reads": "lease"}, ("pause",)), Scenario({}, ("cut", "crash"), ("transfer",)))
    flights: ClassVar[Mapping[type, str]] = {
        Vote: "vote",
        Appended: "ack",
        Confirm: "ack",
        TimeoutNow: "vote",
        Blank: "ack",
        Welcome: "vote",
        Welcomed: "ack",
    }
    probes: ClassVar[Mapping[str, str]] = {
        "split-vote": later("strategies.raft-probe-split-vote"),
        "follower-truncated": later("strategies.raft-probe-truncated"),
        "deposed-entries-overwritten": later("strategies.raft-probe-deposed"),
        "lease-outlived-by-a-pause": later("strategies.raft-probe-slept"),
        "leader-stepped-down-by-check-quorum": later("strategies.raft-probe-stepped-down"),
        "handed-over": later("strategies.raft-probe-handed"),
        "handing-over-given-up": later("strategies.raft-probe-not-handed"),
        "snapshot-taken": later("strategies.raft-probe-compacted"),
        "snapshot-installed": later("strategies.raft-probe-installed"),
        "voters-joint": later("strategies.raft-probe-joint"),
        "voters-changed": later("strategies.raft-probe-changed"),
        "blank-welcomed": later("strategies.raft-probe-welcomed"),
    }

    candidate_role: ClassVar[type[Candidate]] = Candidate
    leader_role: ClassVar[type[Leader]] = Leader

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self.server = self.hold(Server(self, Roles(Follower, self.candidate_role, self.leader_role)))
        self.log = self.server.log
        self.hold(Forwarding(self.server))

    async def main(self) -> None:
        self.server.begin()

    @property
    def members(self) -> tuple[str, ...]:
        """The voters by name; of the old and the new ones, while they change."""
        return self.log.members

    @property
    def peers(self) -> tuple[str, ...]:
        return self.log.peers

    def turned(self, knob: str) -> None:
        """Another election timeout counts from now on, and a leader lets its voters hear of it at once."""
        self.server.heed_timeout()
        if isinstance(self.role, Leader):
            self.role.begin_anew()
        elif knob == ELECTION_TIMEOUT.name:
            self.server.rest()
            if isinstance(self.role, Candidate):
                self.server.follow()  # it waits for votes as long as the old one said

    # ── for humans

    def copy_of(self, key: str) -> State:
        return self.log.state_machine.states.get(key, self.sequential.initial)

    def salvage(self, key: str) -> State:
        log = self.log
        return log.state_machine.state_after(log.entries.after(log.commit, log.entries.last), key)

    def view(self) -> Snapshot:
        server, log = self.server, self.log
        role = "" if self.role is None else self.role.word
        return Snapshot(
            role=role if server.counts or isinstance(self.role, Leader) else "non-voter",
            leads=isinstance(self.role, Leader),
            epoch=server.term,
            newest=log.entries.last,
            log_from=log.entries.start,
            log_tail=log.entries.terms(),
            committed=log.commit,
            leader=server.leader,
            notes=tuple(filter(None, self.remarks())),
            voters=log.members,
        )

    def remarks(self) -> Sequence[str]:
        """What an inspector says of it; empty lines are left out."""
        log, waiting = self.log, self.log.entries.last - self.log.commit
        return (
            say("strategies.raft-uncommitted", count=waiting) if waiting else "",
            say("strategies.raft-in-snapshot", start=log.entries.start + 1) if log.saved else "",
            say("strategies.raft-voters", membership=log.membership) if log.members != self.cluster.members else "",
            "" if self.server.remembers else say("strategies.raft-wiped-note"),
            self.server.status if isinstance(self.role, Leader) else "",
        )

    # ── the operator, and before any run

    moot = staticmethod(moot)
    operate = staticmethod(operate)

    @classmethod
    def model(cls, knobs: Mapping[str, Any]) -> str:
        # A replica that boots has all it had, and does not know yet how much of it was committed: it shows less.
        return "eventual" if READS.of(knobs) == "local" else "linearizable"

    @classmethod
    def voids(cls, knobs: Mapping[str, Any], sequential: Sequential) -> tuple[str, ...]:
        return ("force", "lose-sync", *(("clock",) if READS.of(knobs) == "lease" else ()))

    @classmethod
    def recovers_us(cls, knobs: Mapping[str, Any]) -> int:
        return 5_000_000 + 10 * ELECTION_TIMEOUT.of(knobs)

    @classmethod
    def first_leader(cls, knobs: Mapping[str, Any], members: Sequence[str]) -> str:
        return LEADER.of(knobs)

    asked = staticmethod(asked)
    when_cut = staticmethod(when_cut)


# ── Clients of a node that does not lead: they are handed on to the one that does.

FORWARD_US = 900_000  # how long a follower waits for the leader's answer
SEARCH_US = 300_000  # how long who looks for a leader waits for one that may be it


class Forwarding(Part):
    def __init__(self, server: Server) -> None:
        self.server, self.node = server, server.node

    @on(Read, Write)
    async def request(self, source: str, request: Request) -> Reply:
        """Hand it to the leader, unless it was handed to us already."""
        node, leader = self.node, self.server.leader
        if type(request) is Read and node.machine.reads == "stale":
            return self.server.log.state_machine.read(request, node.name)
        if source in node.cluster.members:
            return Refused(f"{node.name} does not lead")
        if not self.server.counts:
            return await self.search(request)
        if leader in (None, node.name):
            return Refused(f"{node.name} hears no leader")
        return await node.forward(leader, request, FORWARD_US)

    async def search(self, request: Request) -> Reply:
        """Who has no vote may not hear who leads: ask one after the other. An update has an identity, so it is done
        once; but a later refusal does not make an earlier silence a no."""
        node, server = self.node, self.server
        doubt: Reply | None = None
        known = dict.fromkeys(name for name in (server.leader, *node.cluster.members) if name not in (None, node.name))
        for name in known:
            reply = await node.forward(name, request, FORWARD_US if name == server.leader else SEARCH_US)
            if type(reply) is Ok:
                server.leader = reply.node
                return reply
            if type(reply) is Unsure:
                doubt = reply
        return doubt or Refused(f"{node.name} has no vote, and found nobody who leads")
