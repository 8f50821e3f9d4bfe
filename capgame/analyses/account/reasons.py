"""Why an item's requests came to harm, in the protocol's terms. Each was seen in the run itself."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum

from capgame.analyses.account.obstacles import Obstacle, Trouble
from capgame.game.results.schema import Takeover
from capgame.sim.moves import Move
from capgame.sim.nemesis.faults import Fault
from capgame.values.declined_failover import DeclinedFailover


@dataclass(frozen=True, slots=True)
class Blocked:
    """Something stood on the requests' path."""

    obstacle: Obstacle
    leader_role: str = "leader"  # the strategy's word for a leader


@dataclass(frozen=True, slots=True)
class BadLink:
    """Requests to `node` depended on a link that a fault had made slow or lossy."""

    node: str
    fault: Fault
    target: str  # with placeholders such as `leader` resolved


@dataclass(frozen=True, slots=True)
class NoReplicaInReach:
    """The customers would have failed over, but were cut off from every replica."""


@dataclass(frozen=True, slots=True)
class TooFewReplicas:
    """`node` could reach fewer replicas than it needed. Without a node, too few were running at all."""

    node: str
    available: int
    total: int
    needed: int
    needed_for: str  # "leader", "majority", "read" or "write"


@dataclass(frozen=True, slots=True)
class CopiesTogether:
    """A key had `count` of its `total` copies in one region. Only the others were in reach, and they were too few."""

    region: str
    count: int
    total: int
    needed: int
    needed_for: str  # "read" or "write"


@dataclass(frozen=True, slots=True)
class SlowQuorum:
    """`nodes` were healthy and reached enough replicas, but only by counting some of the slow ones in `troubles`."""

    nodes: tuple[str, ...]
    troubles: tuple[tuple[str, Trouble], ...]
    needed: int


@dataclass(frozen=True, slots=True)
class ShortTimeout:
    """The election timeout was no longer than any node's round trip to a majority."""

    timeout_us: int
    round_trip_us: int


@dataclass(frozen=True, slots=True)
class ShareExhausted:
    """A node had used up its share of a stock."""

    node: str
    region: str
    elsewhere: int  # what the other running nodes had left
    is_money: bool
    wiped: tuple[str, ...] = ()  # the nodes whose shares were lost with their disks


@dataclass(frozen=True, slots=True)
class OverlongJob:
    """A job holds its lock for so long that it can never meet its deadline."""

    hold_us: int
    deadline_us: int


@dataclass(frozen=True, slots=True)
class ExpiredLease:
    """A worker sent its job when it had held the lock for longer than its lease."""

    held_us: int
    ttl_us: int


class HopKind(StrEnum):
    """What a request went to another region for."""

    REPLICA = "replica"  # the one that its customer asked
    LEADER = "leader"
    QUORUM = "quorum"  # the farthest replica of the nearest quorum


@dataclass(frozen=True, slots=True)
class Hop:
    """A round trip between two regions on a request's way."""

    kind: HopKind
    source: str
    target: str
    round_trip_us: int


@dataclass(frozen=True, slots=True)
class TooFar:
    """Distance made an operation at `node` miss its deadline, or took most of the time of its late answer."""

    node: str
    is_read: bool
    takes_us: int  # by distance alone
    deadline_us: int
    hops: tuple[Hop, ...] = ()  # in the order of the request's way, as far as they are known
    leader_role: str = "leader"
    quorum: str = ""  # what the last hop is for, if it is to a quorum: "majority", "read" or "write"
    median_us: int | None = None  # of the late answers that went this way; None if none came

    @property
    def is_beyond_deadline(self) -> bool:
        return self.takes_us > self.deadline_us

    @property
    def has_main_hops(self) -> bool:
        """Whether the known hops account for the time, allowing for a request that makes each of them twice."""
        return 3 * sum(hop.round_trip_us for hop in self.hops) > self.takes_us


@dataclass(frozen=True, slots=True)
class Late:
    """The answers came, but after their deadline."""

    median_us: int
    deadline_us: int


@dataclass(frozen=True, slots=True)
class Refusal:
    """The requests were answered with an error."""

    error: str  # as the strategy gave it


@dataclass(frozen=True, slots=True)
class MechanismSeen:
    """The run reached a rare state of `strategies/mechanisms.py` for the requests involved, or for their key."""

    name: str
    nodes: tuple[str, ...]  # the commonest first
    details: tuple[tuple[str, object], ...] = ()
    took_over_after_shift: bool = False  # the first of `nodes` did, while the cluster settled


@dataclass(frozen=True, slots=True)
class DirtyReads:
    """The charged answers were correct, but contradict reads at `nodes` of updates that were never confirmed."""

    nodes: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class NoSeatLeft:
    """A change of primary discarded the sales of `nodes`, and their seats went to others before any replay."""

    nodes: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class LastingFork:
    """All of `nodes` still led when the cluster had settled."""

    nodes: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class OverlappingWrites:
    """Reads disagreed on the order of concurrent writes. The history doesn't show which of them was behind."""


@dataclass(frozen=True, slots=True)
class ForcedCluster:
    """`force` made a cluster of `voters` without the other members, and updates that `nodes` acknowledged were lost."""

    nodes: tuple[str, ...]
    voters: tuple[str, ...]


WrongData = MechanismSeen | DirtyReads | NoSeatLeft | LastingFork | OverlappingWrites | ForcedCluster
Reason = (
    Blocked
    | BadLink
    | TooFewReplicas
    | CopiesTogether
    | SlowQuorum
    | ShortTimeout
    | ShareExhausted
    | OverlongJob
    | ExpiredLease
    | TooFar
    | NoReplicaInReach
    | Late
    | Refusal
    | WrongData
)
DesignFlaw = TooFar | CopiesTogether | SlowQuorum  # these come from where the machines are


@dataclass(frozen=True, slots=True)
class MissedDetour:
    """The customers kept to `nodes`, which were cut off, although they could reach the side that could serve them."""

    nodes: tuple[str, ...]
    were_refused: bool  # and not left without an answer
    leader: str = ""  # which they could reach; empty if it was a majority that `nodes` lacked
    leader_role: str = "leader"


@dataclass(frozen=True, slots=True)
class Explanation:
    """A reason, and the ids of the operations for which it or one like it was seen.

    All of an item's failed requests are examined, but only a sample of its charges (`wrong_answers.MAX_EXAMINED`).
    `operations` and `is_partial` then describe that sample, except that a `LastingFork` covers the whole item.
    """

    reason: Reason
    operations: tuple[int, ...]
    is_partial: bool  # at least half of the examined operations have another reason, or none
    detour: MissedDetour | None = None  # if that holds for most of the item
    second: Explanation | None = None  # for many of the other operations, if either reason is a `DesignFlaw`


@dataclass(frozen=True, slots=True)
class NoFailover:
    """From `first` on, the monitor missed the primary and promoted nobody."""

    first: DeclinedFailover
    until_us: int
    earlier: Takeover | None = None  # a failover that it had made before, if that bears on the item too


@dataclass(frozen=True, slots=True)
class Promotion:
    """What came of a rerun in which the player submitted `move` at `at_us`."""

    move: Move
    at_us: int
    saved: int  # of the item's requests
    wins: bool  # a shift that was lost


@dataclass(frozen=True, slots=True)
class NoPromotion:
    """Nobody replaced `primary` while a fault kept it from the customers, although a backup was running."""

    primary: str
    promotion: Promotion | None  # if a rerun showed that one would have helped


def troubles_in(reason: Reason | None) -> tuple[tuple[str, Trouble], ...]:
    """Return the nodes that a reason names for their state, each with that state."""
    if isinstance(reason, Blocked):
        return reason.obstacle.troubles
    return reason.troubles if isinstance(reason, SlowQuorum) else ()


def is_worth_naming(explained: int, total: int) -> bool:
    """Return whether a reason explains at least a third of an item's requests."""
    return explained > 0 and 3 * explained >= total


def is_partial(explained: int, total: int) -> bool:
    """Return whether a reason explains at most half of an item's requests."""
    return 2 * explained <= total
