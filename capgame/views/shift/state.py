"""What the player can observe at one instant. `observe.py` derives it, and nothing hidden is left in it.

The banner, the map, the timeline and the pager are all made from one `ObservedState`, so they cannot disagree.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from capgame.views.claims import Claim, Failure, FaultActive, NodeDown, ShiftLost
from capgame.views.request_path import PathView
from capgame.views.shift.view import (
    CutView,
    FaultSpan,
    FlightView,
    GroupView,
    MonitorSiteView,
    NodeView,
    PagerLine,
    RegionView,
    SecondView,
    WorkloadPanel,
)

RUNNING_STATES = ("ok", "slow")  # the states in which a machine handles requests
STOPPED_STATES = ("down", "paused")


@dataclass(frozen=True, slots=True)
class Statement:
    """A clause or sentence, and the claims that it was made from."""

    text: str
    claims: tuple[Claim, ...]


@dataclass(frozen=True, slots=True)
class Misses:
    """A group's requests that were not served in the window. `claims.py` defines the window and the outcomes."""

    counts: Mapping[Failure, int] = field(default_factory=dict)
    shed: int = 0  # how many of the refused ones the operator shed
    error: str = ""  # the error that most of the completed failures received, if the player may see it
    # Where the failed and the late requests were sent, leaving out those sent before the group's latest route.
    failed_at: tuple[str, ...] = ()
    late_at: tuple[str, ...] = ()
    predate_route: bool = False  # all of them were sent before that route
    predate_contact: bool = False  # all of them were refused while the first heartbeats were on their way

    @property
    def failed(self) -> int:
        """The refused and the unanswered requests."""
        return self.total - self.late

    @property
    def late(self) -> int:
        return self.counts.get(Failure.LATE, 0)

    @property
    def total(self) -> int:
        return sum(self.counts.values())


@dataclass(frozen=True, slots=True)
class Anomalies:
    """A group's wrong answers in the window, as far as the player may know of them."""

    count: int = 0
    kind: str = ""  # the most frequent kind
    meaning_id: str = ""  # the message that says what this kind means; empty if the answers are merely old
    only_stale: bool = False
    costly: bool = False  # at this rate they would use much of the correctness budget
    answered_by: tuple[str, ...] = ()  # leaving out requests sent before the group's latest route
    example: tuple[str, ...] = ()  # the most frequent pair of a node that answered and one that had acknowledged
    predate_route: bool = False


@dataclass(frozen=True, slots=True)
class Traffic:
    """What one client group of one product experienced in the window."""

    product: str
    group: str
    requests: int
    misses: Misses = Misses()
    anomalies: Anomalies = Anomalies()


@dataclass(frozen=True, slots=True)
class Replica:
    """What is known of a node's part in the protocol. The defaults stand for "not known"."""

    leader: str = ""  # another node that it believes to lead
    voters: tuple[str, ...] = ()  # set if it needs a majority of them
    waits_for: tuple[str, ...] = ()  # the peers that must acknowledge its writes
    enough: int = 0  # how many of those suffice; 0 means all
    accepts_writes: bool = True  # False for one of several primaries that is blocked on its backups
    removed: bool = False  # no leader counts it as a member
    replaced: bool = False  # it led until the operator promoted another node
    in_service: bool = True  # False if no request depends on it


@dataclass(frozen=True, slots=True)
class KnownFault:
    """A fault that is active and on the timeline."""

    claim: FaultActive
    tag: str
    clause: str
    sentence: str
    machines: tuple[str, ...] = ()
    cut_links: tuple[tuple[str, str], ...] = ()  # directed; includes those of a flapping cut that is open
    degraded_links: tuple[tuple[str, str], ...] = ()
    flapping: bool = False
    delays_writes: bool = False  # it degrades links, and no node can acknowledge a write on its own
    misorders_writes: bool = False  # it shifts a clock, and the latest timestamp wins


@dataclass(frozen=True, slots=True)
class Route:
    """What distance alone costs a group at the first node that it asks, as clauses that are empty if it is nothing."""

    detour: str = ""  # compared with its home
    too_far: str = ""  # compared with a deadline that it cannot meet
    far_leader: str = ""  # the leader in another region that `too_far` refers to


@dataclass(frozen=True, slots=True)
class Design:
    """The properties of the product that do not change during a shift, and its words."""

    members: tuple[str, ...]
    leaderless: bool
    by_majority: bool
    has_primary: bool
    is_chain: bool
    leader_role: str
    updates_noun: str
    stale_tag_id: str  # the message for a group that reads old data
    deadlines_us: Mapping[str, int]


@dataclass(frozen=True, slots=True)
class ObservedState:
    """One product as the player can see it at `now`. `traffic` covers all products, over (`since`, `now`]."""

    product: str
    since: int
    now: int
    design: Design
    traffic: tuple[Traffic, ...]
    nodes: Mapping[str, NodeView]
    replicas: Mapping[str, Replica]
    groups: Mapping[str, GroupView]
    routes: Mapping[str, Route]
    paths: Mapping[str, PathView]
    faults: tuple[KnownFault, ...]  # oldest first
    sees_every_role: bool  # False if a node might lead without the player knowing
    sees_wrong_answers: bool
    leader_changes: int  # within `LEADER_CHANGE_WINDOW_US`
    was_forced: bool  # the operator has forced some nodes to form a cluster of their own
    absent_holder: NodeDown | None  # a recently stopped lock worker, which may still hold its lock
    loss: ShiftLost | None
    broken_contract: str  # describes the first contract that is broken or at risk
    missing_data: str  # whether missing data that would lose the shift may still return
    aftermath: Statement | None  # what a partition has left for the player to put right
    regions: tuple[RegionView, ...]
    cuts: tuple[CutView, ...]
    degraded_links: tuple[CutView, ...]
    links: tuple[tuple[str, str], ...]
    flights: tuple[FlightView, ...]  # messages in transit
    monitor_sites: tuple[MonitorSiteView, ...]
    workload_panel: WorkloadPanel | None
    seconds: tuple[SecondView, ...]
    fault_spans: tuple[FaultSpan, ...]
    pager: tuple[PagerLine, ...]  # newest first

    @property
    def own_traffic(self) -> tuple[Traffic, ...]:
        return tuple(traffic for traffic in self.traffic if traffic.product == self.product)

    @property
    def lacks_leader(self) -> bool:
        return (
            self.sees_every_role and not self.design.leaderless and not any(node.leads for node in self.nodes.values())
        )

    def cut_between(self, end: str, other: str) -> KnownFault | None:
        """Return a known cut that affects either direction of a link, preferring one that does not flap."""
        cuts = (fault for fault in self.faults if (end, other) in fault.cut_links or (other, end) in fault.cut_links)
        return min(cuts, key=lambda fault: fault.flapping, default=None)
