"""The ways in which protocols give wrong answers, as data. A strategy lists its own in `Strategy.mechanisms`.

A debrief names a mechanism only if the run reached its state, at its knob values, for the very requests that went
wrong. `analyses/account/evidence.py` makes that match.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from enum import Enum, StrEnum
from typing import Any, Self

from capgame.checkers.anomaly import AnomalyKind
from capgame.sim.node import Node


class RareState(StrEnum):
    """What must have happened in a run for a mechanism to apply."""

    # A strategy reports these with `sight`.
    DISJOINT_QUORUMS = "disjoint-quorums"  # a read missed an acknowledged write, and R + W <= N
    STAND_IN_COUNTED = "stand-in-counted"  # the same although R + W > N, because a quorum had a stand-in
    UNFINISHED_WRITE_MISSED = "unfinished-write-missed"  # a read missed a write that only other reads had seen
    STAMPED_TOO_EARLY = "stamped-too-early"  # a write got an older timestamp than one acknowledged before it began
    SUPERSEDED_READ = "superseded-read"  # a node answered a read alone after a later epoch had begun
    PROMOTED_WITHOUT_WRITE = "promoted-without-write"  # a new primary lacked a write that another had acknowledged
    RESTARTED_WITHOUT_WRITE = "restarted-without-write"  # a primary lacked a write that it had acknowledged itself
    FALLBACK_CHANGED = "fallback-changed"  # a semi-sync primary began or ceased to acknowledge `alone`
    UPDATE_OVERWRITTEN = "update-overwritten"  # two read-modify-write updates did not see each other
    SIBLINGS_KEPT = "siblings-kept"
    SHARE_OVERDRAWN = "share-overdrawn"
    # These are read from the history, the faults and the moves.
    SUPERSEDED_READ_WITH_DRIFT = "superseded-read-with-drift"
    FAILED_WRITE_READ = "failed-write-read"
    DISK_LOST = "disk-lost"
    UPDATE_RESENT = "update-resent"
    ACKNOWLEDGED_AFTER_TAKEOVER = "acknowledged-after-takeover"
    READ_OWN_COPY = "read-own-copy"
    TOLD_TO_READ_STALE = "told-to-read-stale"
    SPENT_AT_SEVERAL_NODES = "spent-at-several-nodes"


class Scope(Enum):
    """Which wrong answers one sighting explains."""

    READ = "read"  # that request's answer
    WRITE = "write"  # those that the write is evidence for; in a sum, which hides its updates, all later ones
    KEY = "key"  # all later ones on the key


@dataclass(frozen=True, slots=True)
class Mechanism:
    """One way to go wrong. Its sentence is the message `mechanisms.NAME`."""

    name: str
    state: RareState
    kinds: tuple[AnomalyKind, ...]  # the anomalies that it can produce
    scope: Scope = Scope.READ
    knobs: Mapping[str, Any] = field(default_factory=dict)  # the values that these knobs must have had

    def at(self, **knobs: Any) -> Self:
        """Return the mechanism, limited to these knob values. Write `_` for a `-` in a knob's name."""
        return replace(self, knobs={name.replace("_", "-"): value for name, value in knobs.items()})


OLD_ANSWERS = (
    AnomalyKind.STALE_READ,
    AnomalyKind.NEW_OLD_INVERSION,
    AnomalyKind.LOST_OWN_WRITE,
    AnomalyKind.WENT_BACK,
)
LOSSES = (
    AnomalyKind.LOST_WRITE,
    AnomalyKind.DIVERGED_WRITE,
    AnomalyKind.LOST_ADD,
    AnomalyKind.LOST_SEAT,
    AnomalyKind.MONEY_LOST,
    AnomalyKind.MONEY_MADE,  # a withdrawal was lost
    AnomalyKind.RESURRECTED_ITEM,  # a removal was lost
)
REPEATS = (AnomalyKind.DOUBLE_ADD, AnomalyKind.DOUBLE_CHARGE, AnomalyKind.MONEY_MADE)
OVERSPENDING = (AnomalyKind.OVERSOLD, AnomalyKind.OVERDRAFT)
OLD_OR_LOST = (*OLD_ANSWERS, *LOSSES)

NO_OVERLAP = Mechanism("no-overlap", RareState.DISJOINT_QUORUMS, OLD_ANSWERS)
STAND_INS = Mechanism("stand-ins", RareState.STAND_IN_COUNTED, OLD_ANSWERS)
NO_WRITE_BACK = Mechanism(
    "no-write-back", RareState.UNFINISHED_WRITE_MISSED, (AnomalyKind.NEW_OLD_INVERSION, AnomalyKind.WENT_BACK)
)
FAILED_WRITES = Mechanism("failed-writes", RareState.FAILED_WRITE_READ, NO_WRITE_BACK.kinds)
SKEWED_TIMESTAMPS = Mechanism("skewed-timestamps", RareState.STAMPED_TOO_EARLY, OLD_OR_LOST, Scope.WRITE)
OUTLIVED_LEASE = Mechanism("outlived-lease", RareState.SUPERSEDED_READ_WITH_DRIFT, OLD_ANSWERS)
DEPOSED_READER = Mechanism("deposed-reader", RareState.SUPERSEDED_READ, OLD_ANSWERS)
LOSSY_FAILOVER = Mechanism("lossy-failover", RareState.PROMOTED_WITHOUT_WRITE, OLD_OR_LOST, Scope.WRITE)
ASYNC_FALLBACK = Mechanism("async-fallback", RareState.FALLBACK_CHANGED, OLD_OR_LOST, Scope.WRITE)
NOT_PERSISTED = Mechanism("not-persisted", RareState.RESTARTED_WITHOUT_WRITE, OLD_OR_LOST, Scope.WRITE)
TWO_LEADERS = Mechanism(
    "two-leaders",
    RareState.ACKNOWLEDGED_AFTER_TAKEOVER,
    (*OLD_OR_LOST, AnomalyKind.SPLIT_BRAIN, AnomalyKind.DOUBLE_EXECUTION),
)
LOST_DISK = Mechanism("lost-disk", RareState.DISK_LOST, OLD_OR_LOST)
REPEATED_RETRY = Mechanism("repeated-retry", RareState.UPDATE_RESENT, REPEATS)
# A write that is applied again brings an old value back. List this late: a stale value may have been resent by chance.
REPEATED_WRITE = Mechanism("repeated-retry", RareState.UPDATE_RESENT, OLD_ANSWERS)
OVERWRITTEN = Mechanism("overwritten", RareState.UPDATE_OVERWRITTEN, (*OLD_OR_LOST, *OVERSPENDING), Scope.KEY)
MERGED_SIBLINGS = Mechanism("merged-siblings", RareState.SIBLINGS_KEPT, (AnomalyKind.RESURRECTED_ITEM,), Scope.KEY)
OVERDRAWN_SHARE = Mechanism("overdrawn-share", RareState.SHARE_OVERDRAWN, OVERSPENDING, Scope.KEY)
UNCOORDINATED = Mechanism("uncoordinated", RareState.SPENT_AT_SEVERAL_NODES, (*OVERSPENDING, AnomalyKind.NO_SEAT))
OWN_COPY = Mechanism("own-copy", RareState.READ_OWN_COPY, OLD_ANSWERS)
STALE_MODE = Mechanism("stale-mode", RareState.TOLD_TO_READ_STALE, OLD_ANSWERS)


def sight(node: Node, state: RareState, key: str, identity: int = 0, **details: object) -> None:
    """Record that the node has reached a rare state. It does not affect the run."""
    cluster = node.cluster
    cluster.evidence.note(state, cluster.timeline.now, node.name, key, identity, details)


def sight_if_superseded(node: Node, epoch: int, key: str, identity: int) -> None:
    """Call this when a node in `epoch` answers a read without asking the others."""
    if node.cluster.evidence.latest_epoch > epoch:
        sight(node, RareState.SUPERSEDED_READ, key, identity)


def sight_if_stamped_early(node: Node, stamp: Any, key: str, identity: int) -> None:
    """Call this when a node stamps and acknowledges a write in one step, and the highest stamp wins."""
    stamps = node.cluster.evidence.acknowledged
    if key in stamps and stamp < stamps[key]:
        sight(node, RareState.STAMPED_TOO_EARLY, key, identity)
    else:
        stamps[key] = stamp
