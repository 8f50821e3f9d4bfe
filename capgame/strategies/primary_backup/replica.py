"""What primary-backup declares about itself, and a replica: the parts that it holds, and the role that it plays."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, ClassVar

from capgame.sim.cluster import Cluster, Geography
from capgame.sim.machine import SYNC_US, Machine
from capgame.sim.node import Node, Role, Weights, on
from capgame.sim.requests import Read, Refused, Reply, Request, Vitals, Write
from capgame.strategies.knob import Sin
from capgame.strategies.primary_backup import admin
from capgame.strategies.primary_backup.failover import FailoverController, FailoverSite
from capgame.strategies.primary_backup.knobs import (
    DETECT,
    FAILOVER,
    FALLBACK,
    KNOBS,
    LEASE,
    PRIMARY,
    READS,
    RECOVERY_BLOCK,
    claims,
    waits_for,
)
from capgame.strategies.primary_backup.messages import (
    FORWARD_US,
    Alone,
    Appoint,
    Appointed,
    Beat,
    Blank,
    Confirmed,
    Copied,
    Deposed,
    Elect,
    Held,
    Lack,
    Leave,
    Left,
    Noted,
    Ship,
    Together,
    Vote,
)
from capgame.strategies.primary_backup.primary import Primary
from capgame.strategies.primary_backup.shipping import REREAD, Copy
from capgame.strategies.strategy import GoodDay, Scenario, Snapshot, Strategy, between_us, nearest_us
from capgame.values.sequential import Sequential, State
from capgame.words import later, say

# ── What can be said of primary-backup before any run: how long an answer takes, and what a cut leaves of it.


def first_primary(knobs: Mapping[str, Any], copies: Sequence[str]) -> str:
    return PRIMARY.of(knobs) or copies[0]


def asked(geography: Geography, knobs: Mapping[str, Any], node: str, f: str) -> GoodDay:
    primary = first_primary(knobs, geography.copies)
    if f == "read" and READS.of(knobs) == "nearest" and node in geography.copies:
        return GoodDay(0)
    acks = waits_for(knobs, len(geography.copies) - 1)
    wait = _nearest_copies_us(geography, primary, acks)
    if f == "read":
        return GoodDay(between_us(geography, node, primary), wait if READS.of(knobs) == "confirmed" else 0)
    # The primary’s disk, then, where it waits for a backup, a round trip with that one’s disk in it.
    return GoodDay(between_us(geography, node, primary), SYNC_US + (wait + SYNC_US if acks else 0))


def when_cut(geography: Geography, knobs: Mapping[str, Any], side: Sequence[str], f: str) -> Sin:
    copies = [node for node in side if node in geography.copies]
    if first_primary(knobs, geography.copies) in side:
        needs = waits_for(knobs, len(geography.copies) - 1) if FALLBACK.of(knobs) != "timeout" else 0
        served = len(copies) > needs or (f == "read" and READS.of(knobs) != "confirmed")
        return Sin.NONE if served else Sin.UNANSWERED
    if f == "write" or READS.of(knobs) != "nearest" or not copies:
        return Sin.UNANSWERED
    # Copies are old only if the other side goes on acknowledging what they will not hear of.
    others = [node for node in geography.nodes if node not in side]
    return Sin.WRONG if when_cut(geography, knobs, others, "write") is Sin.NONE else Sin.NONE


def _nearest_copies_us(geography: Geography, node: str, count: int) -> int:
    copies = replace(geography, nodes={name: geography.nodes[name] for name in geography.copies})
    return nearest_us(copies, node, count)


# ── replica


class PrimaryBackup(Strategy):
    """One replica: a copy, a seat of the monitor, and the role that it plays."""

    id = "primary-backup"
    title = "Primary-backup"
    paper = "Alsberg & Day 1976"
    promises = later("strategies.pb-promises")
    fails = later("strategies.pb-fails")
    sin = Sin.WRONG
    verbs = ("promote", "force", "repair", "reconcile", "reads")
    scenarios = (
        Scenario({"replication": "semi-sync", "fallback": "timeout"}, ("cut", "crash")),
        Scenario({"replication": "async", "resync-slots": "1"}, ("cut",)),
        Scenario({"replication": "semi-sync", "failover": "auto", "fencing": "must", "reads": "confirmed"}),
    )
    lax_reads = ("nearest",)
    void: ClassVar[tuple[str, ...]] = ("promote", "force", "replace", "tune", "wipe", "lose-sync", "stale-plan")
    witnesses = True
    controller: ClassVar[type[FailoverController]] = FailoverController
    seat: ClassVar[type[Node]] = FailoverSite
    weights: ClassVar[Weights] = {Ship: lambda ship: len(ship.entries), Copied: lambda _: REREAD}
    flights: ClassVar[Mapping[type, str]] = {
        Held: "ack",
        Copied: "ack",
        Lack: "ack",
        Blank: "ack",
        Confirmed: "ack",
        Deposed: "vote",
        Leave: "vote",
        Left: "vote",
        Appoint: "vote",
        Appointed: "vote",
    }
    knobs = KNOBS
    probes: ClassVar[Mapping[str, str]] = {
        "failover-by-monitor": later("strategies.pb-probe-made"),
        "duel": later("strategies.pb-probe-two"),
        "tail-thrown-away": later("strategies.pb-probe-threw"),
        "fallback-to-async": later("strategies.pb-probe-alone"),
        "witness-decided": later("strategies.pb-probe-witness"),
        "resync-queued": later("strategies.pb-probe-turn"),
    }

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self.copy = self.hold(Copy(self, self.play))
        self.log = self.copy.log
        self.monitor_seat = self.hold(self.controller(self))

    async def main(self) -> None:
        self.log.apply(self.log.entries.last)
        watches = self.cluster.geography.monitor or self.knob(FAILOVER) == "auto"
        if watches and self.name in self.monitor_seat.seats:
            self.spawn(self.monitor_seat.patrol)
        self.become(Primary(self.copy) if self.copy.primary == self.name else Backup(self.copy))

    def play(self, primary: bool) -> None:
        if primary:
            others = [node.role for node in self.cluster.nodes if node is not self]
            if any(isinstance(role, Primary) and role.serves for role in others):
                self.reached("duel")
            self.become(Primary(self.copy))  # whatever it was; it tells the others itself
        elif not isinstance(self.role, Backup):
            self.note(f"steps down for {self.copy.primary or 'whoever comes'} in {self.copy.epoch}")
            self.become(Backup(self.copy))

    # ── for humans

    def copy_of(self, key: str) -> State:
        return self.log.state_machine.states.get(key, self.sequential.initial)

    def salvage(self, key: str) -> State:
        return self.copy_of(key)  # a backup shows its whole log, a primary all that it acknowledged

    def view(self) -> Snapshot:
        primary = isinstance(self.role, Primary)
        revoked, waiting = primary and self.machine.fenced, self.log.entries.last - self.log.applied
        notes = (
            say("strategies.pb-unacknowledged", count=waiting) if waiting else "",
            say("strategies.pb-revoked", epoch=self.copy.epoch) if revoked else "",
            say("strategies.pb-threw", thrown=self.log.thrown) if self.log.thrown else "",
            *(self.role.notes() if isinstance(self.role, Primary) else ()),
        )
        return Snapshot(
            role="" if self.role is None else self.role.word,
            leads=primary and not revoked,
            epoch=self.copy.epoch,
            newest=self.log.entries.last,
            log_from=self.log.entries.start,
            log_tail=self.log.entries.terms(),
            leader=self.copy.primary,
            waits_for=self.role.waits_for() if isinstance(self.role, Primary) else (),
            enough=self.role.enough() if isinstance(self.role, Primary) else 0,
            notes=tuple(filter(None, notes)),
        )

    # ── the operator

    @classmethod
    def merges(cls, knobs: Mapping[str, Any], sequential: Sequential) -> tuple[str, ...]:
        return (admin.REPLAY,)

    moot = staticmethod(admin.moot)
    operate = staticmethod(admin.operate)
    stale_plan = staticmethod(admin.stale_plan)
    debts = staticmethod(admin.debts)

    @classmethod
    def staff(cls, machine: Machine, cluster: Cluster, boot: int) -> Node:
        part = Witness if machine.name in cluster.geography.witnesses else cls
        return part(machine, cluster, boot)

    model = staticmethod(claims)

    @classmethod
    def needs(cls, knobs: Mapping[str, Any], nodes: int) -> int:
        # The primary is one of them, and it may wait for all others; a directory of leases is none of them.
        return nodes if LEASE.of(knobs) == "off" else nodes + 1

    @classmethod
    def recovers_us(cls, knobs: Mapping[str, Any]) -> int:
        return 5_000_000 + 3 * DETECT.of(knobs) + RECOVERY_BLOCK.of(knobs)

    # ── before any run

    @classmethod
    def first_leader(cls, knobs: Mapping[str, Any], members: Sequence[str]) -> str:
        return first_primary(knobs, members)

    asked = staticmethod(asked)
    when_cut = staticmethod(when_cut)


# ── A backup: it copies, and sends clients on to the primary.


class Backup(Role):
    word = "backup"

    def __init__(self, copy: Copy) -> None:
        super().__init__()
        self.copy, self.node = copy, copy.node

    @on(Read, Write)
    async def request(self, source: str, request: Request) -> Reply:
        """Hand it to the primary, unless it was handed to us already, or is a read that any copy may answer."""
        node = self.node
        manner = node.machine.reads  # what an operator said of this node counts before the knob
        if type(request) is Read and (manner == "stale" or (not manner and node.knob(READS) == "nearest")):
            return self.copy.log.state_machine.read(request, node.name)
        if source in node.members:
            return Refused(f"{node.name} is not the primary")
        if self.copy.primary is None:
            return Refused(f"{node.name} knows no primary")
        return await node.forward(self.copy.primary, request, FORWARD_US)


# ── A witness: a machine that votes, and stores, serves and acknowledges nothing.
#
# Rules:
# 1. It hears the primary's beats. Asked whether another may take over, it says yes only once it has heard no beat for
#    `detect`, to one epoch each, and from then on the older ones get nothing of it any more.
# 2. Asked by a primary whether it may acknowledge alone, it says yes unless it has promised a newer epoch; from then on
#    it says no to everybody who would take over, until that primary says that its backups have everything again.
# 3. Both answers are on its disk before they are sent. So of "n1 goes on alone" and "n2 takes over" it says yes to one.
#
# Why two machines need a third: two that do not hear each other cannot tell a dead peer from a cut cable (Abraham 2019:
# no two servers survive one omission fault); whoever holds the tie-breaker may go on, and the other must not.


class Witness(Node):
    """The node on a witness's machine."""

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self._heard_at = self.now  # the last beat of its epoch, or its boot: nobody is accused by who has just come
        self._primary: str | None = None  # whose beat that was

    @property
    def epoch(self) -> int:
        """The newest epoch that it knows of, or has promised."""
        epoch: int = self.disk.get("epoch", 1)
        return epoch

    @property
    def alone(self) -> Alone | None:
        """Who may acknowledge without backups now, by its epoch."""
        alone: Alone | None = self.disk.get("alone")
        return alone

    @on(Beat)
    def beat(self, source: str, beat: Beat) -> None:
        if beat.epoch < self.epoch:
            return self.send(source, Deposed(self.epoch, self._primary))
        if beat.epoch > self.epoch:
            self.disk["epoch"], self.disk["alone"] = beat.epoch, None
            self.disk.sync()
        self._heard_at, self._primary = self.now, source
        return None

    @on(Elect)
    def elect(self, source: str, ask: Elect) -> Vote:
        if ask.epoch <= self.epoch:
            return Vote(False, f"it has promised epoch {self.epoch}")
        if self.alone is not None:
            return Vote(False, "the primary acknowledges alone")
        if self.now - self._heard_at < self.cluster.knobs["detect"]:
            return Vote(False, "it hears the primary")
        self.disk["epoch"], self._primary = ask.epoch, None
        self.disk.sync()
        self.note(f"votes for a new primary in {ask.epoch}")
        return Vote(True)

    @on(Alone)
    def let_alone(self, source: str, ask: Alone) -> Vote:
        if ask.epoch < self.epoch:
            return Vote(False, f"it has promised epoch {self.epoch}")
        if ask.turn <= self.disk.get(("over", ask.epoch), (0, 0)):
            return Vote(False, "that is over")  # the question was long on its way
        self.disk["epoch"], self.disk["alone"] = ask.epoch, ask
        self.disk.sync()
        self.note(f"lets {source} go on alone")
        return Vote(True)

    @on(Together)
    def together(self, source: str, news: Together) -> Noted:
        if news.turn > self.disk.get(("over", news.epoch), (0, 0)):
            self.disk["over", news.epoch] = news.turn
            if self.alone is not None and self.alone.epoch == news.epoch and self.alone.turn <= news.turn:
                self.disk["alone"] = None
            self.disk.sync()
        return Noted(news.turn)

    @on(Read, Write)
    def request(self, source: str, request: Read | Write) -> Refused:
        return Refused(f"{self.name} is a witness and holds no data")

    # ── for humans

    def view(self) -> Snapshot:
        notes = (say("strategies.pb-lets-alone"),) if self.alone is not None else ()
        return Snapshot(role="witness", leads=False, epoch=self.epoch, newest=0, notes=notes)

    def vitals(self) -> Vitals:
        return Vitals(role="witness", epoch=self.epoch)
