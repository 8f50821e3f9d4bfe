"""Variants of chain replication, each with one safety rule removed."""

from __future__ import annotations

from typing import Any

from capgame.checkers.anomaly import AnomalyKind
from capgame.sim.requests import Read, Reply
from capgame.strategies.chain import Chain
from capgame.strategies.chain.configuration import ChainConfiguration
from capgame.strategies.chain.roles import ChainMember, Head, Middle
from capgame.strategies.state_machine import StateMachine
from tests.broken_variants.variant import Twin, crash, cut, link
from tests.support.fault_runs import FIVE, SECOND, Scenario, default_fault_mix


class WithoutEpochs(Chain):
    """Accepts messages from any epoch, and always believes that it has a lease."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.propagation.is_old = lambda *_: False
        self.detector.has_lease = lambda: True

    def adopt(self, known: ChainConfiguration) -> None:
        super().adopt(known)
        self.propagation.hold_until = self.now


class DoesNotWait(Chain):
    """Commits in a new chain immediately, while a removed member may still hold a lease."""

    def adopt(self, known: ChainConfiguration) -> None:
        super().adopt(known)
        self.propagation.hold_until = self.now
        self.propagation.commit_all()


class IgnoresFreshness(Chain):
    """Treats a new member as caught up, so that it can become the head."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        improved = self.manager.improved
        self.manager.improved = lambda *seen: improved(*seen)._replace(fresh=())


class AnswersDirty(Chain):
    """Members serve reads from their newest version, even if it is uncommitted."""

    def place(self) -> type[ChainMember] | None:
        return {Head: DirtyHead, Middle: DirtyMiddle}.get(super().place(), super().place())


class DirtyMember(ChainMember):
    async def read_dirty(self, read: Read) -> Reply:
        log, newest = self.log, StateMachine(self.node.sequential)
        newest.install(log.state_machine.image())
        newest.follow(log.entries.after(log.commit, log.entries.last))
        return newest.read(read, self.node.name)


class DirtyHead(DirtyMember, Head):
    pass


class DirtyMiddle(DirtyMember, Middle):
    pass


class AnswersUnasked(Chain):
    """Members serve reads from their own commit index, without asking the tail."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.log.is_clean = lambda _: True


# No retries, and enough traffic that some requests reach a removed member.
BUSY = Scenario(retry=0, milli=20_000, duration_us=8 * SECOND)
FRESH = Scenario(regions=FIVE, retry=0, milli=10_000, keys=None, duration_us=8 * SECOND)
DETECT = {"detect": "600ms"}

TWINS = {
    "a chain is reconfigured without an epoch": Twin(
        WithoutEpochs,
        AnomalyKind.STALE_READ,
        BUSY,
        (cut(2, "n3 | n1 n2", 4),),
        default_fault_mix(BUSY, kinds=("isolate", "cut")),
        DETECT,
    ),
    "a new chain does not wait for old leases": Twin(
        DoesNotWait,
        AnomalyKind.STALE_READ,
        BUSY,
        (cut(4.8, "n3 | n1 n2", 2),),  # just before its removal is decided
        knobs={"detect": "off"},
        moves=((3 * SECOND, "reconfigure n1 n2"),),
    ),
    # n3 joins but is cut off from its predecessor, and then all other members crash.
    "who has just come becomes the head": Twin(
        IgnoresFreshness,
        AnomalyKind.LOST_WRITE,
        FRESH,
        (cut(5.8, "n2 | n3", 2), crash(6.4, "n1 n2", 6)),
        knobs=DETECT,
        moves=((SECOND, "reconfigure n1 n2"), (3 * SECOND, "reconfigure n1 n2 n3")),
    ),
    "a dirty read of CRAQ": Twin(
        AnswersDirty,
        AnomalyKind.NEW_OLD_INVERSION,
        BUSY,
        (link(2, "n2 -> n3", 3, delay=0.1),),
        default_fault_mix(BUSY, kinds=("link", "cut")),
        {"reads": "clean"},
    ),
    "CRAQ does not ask the tail": Twin(
        AnswersUnasked,
        AnomalyKind.NEW_OLD_INVERSION,
        BUSY,
        (link(2, "n3 -> n2", 3, delay=0.1),),
        default_fault_mix(BUSY, kinds=("link", "cut")),
        {"reads": "clean"},
    ),
}
