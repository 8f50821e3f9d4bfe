"""The primary: it owns the epoch, appends, ships, and answers."""

from __future__ import annotations

from collections.abc import Callable

from capgame.sim.node import NoQuorum, Role, on
from capgame.sim.requests import Read, Refused, Reply, Unsure, Write
from capgame.sim.waiting import Watermark
from capgame.strategies.primary_backup.failover import Directory, Lease
from capgame.strategies.primary_backup.knobs import (
    FAILSAFE,
    FALLBACK,
    LEASE,
    LEASE_LENGTH,
    READS,
    REPLICATION,
    WITNESS_VOTE,
    waits_for,
)
from capgame.strategies.primary_backup.shipping import (
    FORWARD_US,
    Alone,
    Beat,
    Blank,
    Confirm,
    Copied,
    Copy,
    Held,
    Lack,
    Noted,
    Owed,
    Shipping,
    Together,
    Vote,
    Vouch,
)
from capgame.strategies.strategy import on_terms
from capgame.values.log import Entry
from capgame.values.quorum import majority
from capgame.words import listed, say

BEAT_US = 100_000  # how often the primary speaks when it has nothing to say


class Primary(Role):
    """Owns the epoch: appends, ships, and answers."""

    word = "primary"

    def __init__(self, copy: Copy) -> None:
        super().__init__()
        self.copy, self.node, self.log = copy, copy.node, copy.log
        self.safe = 0  # up to which index writes may be acknowledged
        self.first = 0  # the index of its epoch's first entry
        self.acknowledged = Watermark(self.acknowledges)
        self.shipping = Shipping(copy, lambda: self.node.role is self)
        self.fallback = Fallback(copy, self.shipping, self.count)
        self.lease = LeaseKeeper(copy)

    @property
    def serves(self) -> bool:
        """Whether it answers anybody: it runs, nobody has fenced it, and its lease holds, where it needs one."""
        machine = self.node.machine
        return machine.up and not machine.fenced and self.lease.valid

    async def main(self) -> None:
        node = self.node
        node.take_lead(self.copy.epoch)
        if self.log.entries.last_term < self.copy.epoch:
            self.add(None)
        self.first = self.log.entries.upto(self.log.entries.last, self.copy.epoch - 1) + 1
        while True:
            self.lease.beat()
            self.fallback.beat(self.safe)
            self.count()  # a knob that was turned may have freed what waits; a fence ends it
            self.shipping.beat()
            self.beat_to_witnesses()
            await node.sleep(BEAT_US)

    def beat_to_witnesses(self) -> None:
        """Let those with a vote know that there is a primary; without one they tell nobody anything."""
        node = self.node
        heard = node.knob(WITNESS_VOTE) or node.knob(FALLBACK) == "witness"
        if heard and not node.machine.fenced:
            node.broadcast(Beat(self.copy.epoch), node.cluster.geography.witnesses)

    def add(self, command: Write | None) -> int:
        """Append to the own log, on disk, and ship it to whoever lacks nothing else."""
        node = self.node
        index = self.log.entries.append(Entry(self.copy.epoch, command))
        node.disk.sync()
        self.count()
        self.shipping.added()
        return index

    @on(Held, Copied)
    def hear_held(self, source: str, answer: Held | Copied) -> None:
        epoch, upto = answer
        if epoch == self.copy.epoch:
            self.shipping.hear_held(source, upto)
            self.count()
            self.shipping.ship(source)

    @on(Lack)
    def hear_lack(self, source: str, answer: Lack) -> None:
        """A backup lost something: a message, its disk, or its claim to have been primary."""
        if answer.epoch == self.copy.epoch:
            self.shipping.hear_lack(source, self.log.entries.upto(answer.upto, answer.upto_epoch))
            self.shipping.ship(source)

    @on(Blank)
    def hear_blank(self, source: str, blank: Blank) -> None:
        if blank.epoch == self.copy.epoch:
            self.node.send(source, Owed(blank.epoch, blank.boot, self.log.entries.last))

    def count(self) -> None:
        """See how far the log is protected, show it up to there, and wake those who wait for it."""
        self.safe = self.protected()
        self.log.apply(self.safe)

    def protected(self) -> int:
        """Up to which index as many copies are on disk as the `replication` knob asks for."""
        backups = self.copy.backups
        need = waits_for(self.node.cluster.knobs, len(backups))
        if self.fallback.alone or not need:
            return self.log.entries.last
        return sorted([self.shipping.held[name] for name in backups])[-need]

    def acknowledges(self) -> int:
        """Up to which index nobody has to wait any more: none without a lease, and all once it is fenced."""
        if self.node.machine.fenced:
            return self.log.entries.last
        return self.safe if self.lease.valid else 0

    def waits_for(self) -> tuple[str, ...]:
        """Backups that hold writes up by what they do not have yet."""
        last = self.log.entries.last
        behind = tuple(name for name in self.copy.backups if self.shipping.held[name] < last)
        return behind if self.safe < last else ()

    def enough(self) -> int:
        backups = len(self.copy.backups)
        return waits_for(self.node.cluster.knobs, backups) - (backups - len(self.waits_for()))

    def notes(self) -> tuple[str, ...]:
        behind = self.shipping.behind
        return (
            say("strategies.pb-alone") if self.fallback.alone else "",
            say("strategies.pb-behind", behind=listed(behind, ""), count=len(behind)) if behind else "",
            "" if self.lease.valid else say("strategies.pb-lease-over"),
        )

    # ── clients

    @on(Write)
    async def write(self, source: str, write: Write) -> Reply:
        node = self.node
        if not self.lease.valid:
            return Refused(f"the lease of {node.name} is over")
        index = self.add(on_terms(node, write))
        await node.wait_for((self.acknowledged, index))
        if node.machine.fenced:
            return Unsure(f"{node.name} was fenced before its backups had it")
        return self.log.state_machine.answer(write, node.name)

    @on(Read)
    async def read(self, source: str, read: Read) -> Reply:
        node = self.node
        if node.knob(READS) == "confirmed":
            await self.be_confirmed()
        if node.machine.fenced or not self.lease.valid:
            return node.turned_away(Read) or Refused(f"the lease of {node.name} is over")
        return self.log.state_machine.read(read, node.name)

    async def be_confirmed(self) -> None:
        """Hear from as many backups as a write waits for that there is no newer epoch. Raises NoQuorum."""
        node = self.node
        await node.wait_until(lambda: self.safe >= self.first)
        need = waits_for(node.cluster.knobs, len(self.copy.backups))
        if need and not self.fallback.alone:
            await node.quorum(
                Confirm(self.copy.epoch),
                need=need,
                within=FORWARD_US,
                accept=lambda answer: answer.epoch == self.copy.epoch,
                to=self.copy.backups,
            )


# ── A primary's lease: renewed in time, or the primary stops serving. The rules are in `failover.py`.

ASK_US = 500_000  # how long backups have to answer a primary whose directory is silent


class LeaseKeeper:
    """Keeps one primary's lease, from its first beat on."""

    def __init__(self, copy: Copy) -> None:
        self._copy, self._node = copy, copy.node
        self._until = 0  # on this machine's clock
        self._asked_at: int | None = None
        self._asking = False

    @property
    def valid(self) -> bool:
        return self._node.knob(LEASE) == "off" or self._node.now < self._until

    def beat(self) -> None:
        """Renew in time: three times a length."""
        if self._node.knob(LEASE) == "off" or self._asking:
            return
        length = self._node.knob(LEASE_LENGTH)
        if self._asked_at is None or self._node.now - self._asked_at >= length // 3:
            self._asking = True
            self._asked_at = self._node.now
            self._node.spawn(self._renew, length)

    async def _renew(self, length_us: int) -> None:
        node, asked_at = self._node, self._node.now
        wanted = Lease(node.name, self._copy.epoch)
        directory: Directory | None = node.cluster.directory
        granted = await directory.renew(node, wanted, length_us) if directory is not None else None
        if granted == wanted or (granted is None and node.knob(FAILSAFE) and await self._everybody_vouches(length_us)):
            self._until = max(self._until, asked_at + length_us)
            node.signal()
        self._asking = False

    async def _everybody_vouches(self, length_us: int) -> bool:
        copy, backups = self._copy, self._copy.backups
        if not backups:
            return True
        try:
            await self._node.quorum(
                Vouch(copy.epoch, length_us),
                need=len(backups),
                within=ASK_US,
                accept=lambda answer: answer.epoch == copy.epoch,
                to=backups,
            )
        except NoQuorum:
            return False
        return True


# ── Semi-sync without its backups: after a second in which they have not confirmed, a primary may go on alone.
#
# Rules:
# 1. With `timeout` it simply does (MySQL's rpl_semi_sync_master_timeout). With `witness` a majority of the witnesses
#    must agree first, and none does that has promised a newer epoch; for as long as it is alone they agree to nobody
#    else.
# 2. It is alone until enough backups hold the whole log again, and tells the witnesses when that is over, until they
#    have heard it. That it is alone survives a crash: so does the witnesses' word.
# 3. What it acknowledged alone is lost with it. That is what the knob is about.

PATIENCE_US = 1_000_000
REACH_US = 400_000


class Fallback:
    """Whether a primary acknowledges alone; `changed` is told when that is otherwise."""

    def __init__(self, copy: Copy, shipping: Shipping, changed: Callable[[], None]) -> None:
        self._copy, self._node, self._shipping, self._changed = copy, copy.node, shipping, changed
        kept: Alone | None = copy.node.disk.get("alone")
        self.alone = kept is not None and kept.epoch == copy.epoch
        self._turn = kept.turn if kept is not None and self.alone else (copy.node.boot, 0)
        self._blocked_since: int | None = None
        self._safe_then = 0  # how far the log was protected then
        self._asking = False
        self._untold: tuple[int, int] | None = None  # a turn whose end the witnesses have not all heard of

    def beat(self, safe: int) -> None:
        if self.alone:
            if self._has_backups() or not self.wanted:
                self._come_together()
        elif self.wanted and self._patience_is_over(safe) and not self._asking:
            self._asking = True
            self._node.spawn(self._ask)
        if self._untold is not None and not self.alone and not self._asking:
            self._node.spawn(self._tell, self._untold)

    @property
    def wanted(self) -> bool:
        return self._node.knob(REPLICATION) == "semi-sync" and self._node.knob(FALLBACK) != "off"

    def _patience_is_over(self, safe: int) -> bool:
        now = self._node.now
        if safe >= self._copy.log.entries.last:
            self._blocked_since = None
            return False
        if self._blocked_since is None or safe > self._safe_then:
            self._blocked_since, self._safe_then = now, safe
        return now - self._blocked_since >= PATIENCE_US

    def _has_backups(self) -> bool:
        """Whether as many as writes wait for hold the whole log."""
        held = sorted((self._shipping.held[name] for name in self._copy.backups), reverse=True)
        need = waits_for(self._node.cluster.knobs, len(held))
        return bool(need) and held[need - 1] >= self._copy.log.entries.last

    async def _ask(self) -> None:
        node = self._node
        turn = self._turn = (node.boot, self._turn[1] + 1)
        granted = node.knob(FALLBACK) == "timeout" or await self._witnesses_agree(turn)
        self._asking = False
        if granted and self.wanted:
            self._go_alone(turn)
        else:
            self._untold = turn  # some may have agreed all the same

    async def _witnesses_agree(self, turn: tuple[int, int]) -> bool:
        node, witnesses = self._node, self._node.cluster.geography.witnesses
        if not witnesses:
            return False
        ask, need = Alone(self._copy.epoch, turn), majority(len(witnesses))
        node.reached("witness-decided")
        try:
            await node.quorum(ask, need=need, within=REACH_US, accept=_granted, to=witnesses)
        except NoQuorum:
            return False
        return True

    def _go_alone(self, turn: tuple[int, int]) -> None:
        node = self._node
        self.alone, self._blocked_since = True, None
        node.disk["alone"] = Alone(self._copy.epoch, turn)
        node.disk.sync()
        node.reached("fallback-to-async")
        node.note("acknowledges alone")
        self._changed()

    def _come_together(self) -> None:
        node = self._node
        self.alone, self._untold = False, self._turn
        node.disk["alone"] = None
        node.disk.sync()
        node.note("waits for its backups again")
        self._changed()

    async def _tell(self, turn: tuple[int, int]) -> None:
        node, witnesses = self._node, self._node.cluster.geography.witnesses
        if witnesses:
            news = Together(self._copy.epoch, turn)
            try:
                await node.quorum(news, need=len(witnesses), within=REACH_US, accept=_noted, to=witnesses)
            except NoQuorum:
                return
        if self._untold == turn:
            self._untold = None


def _granted(answer: Vote) -> bool:
    return answer.granted


def _noted(answer: object) -> bool:
    return isinstance(answer, Noted)
