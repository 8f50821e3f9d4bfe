"""Finds what stands in the way of a request.

Its path leads from the customers to the node that they asked, from there to its leader, and on to the peers that must
acknowledge a write. A fault anywhere else is no obstacle. The live headline asks about what the player can see, and
the account about the true state.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum, StrEnum, auto

from capgame.sim.nemesis.faults import Fault
from capgame.sim.requests import CLIENT_PREFIX
from capgame.values.units import SECOND_US

LONG_QUEUE_LENGTH = 10
FREQUENT_LEADER_CHANGES = 3
LEADER_CHANGE_WINDOW_US = 10 * SECOND_US

Path = tuple[str, ...]
Link = tuple[str, str]


class Trouble(StrEnum):
    """What is wrong with one node."""

    DOWN = "down"
    PAUSED = "paused"
    FENCED = "fenced"
    FROZEN = "frozen"
    DISK_FULL = "disk-full"
    CATCHING_UP = "catching-up"
    BACKLOG = "backlog"
    SLOW = "slow"
    CUT_OFF = "cut-off"  # from the node that waits for it


STOPPED = (Trouble.DOWN, Trouble.PAUSED)
STOPS_ONLY_WRITES = (Trouble.FROZEN, Trouble.DISK_FULL)


class ObstacleKind(Enum):
    UNREACHABLE_NODE = auto()  # the customers are cut off from the node that they ask
    UNREACHABLE_LEADER = auto()
    TROUBLED_NODE = auto()
    NO_MAJORITY = auto()
    AWAITED_PEERS = auto()
    LEADER_CHANGES = auto()
    NO_LEADER = auto()
    DEGRADED_LINK = auto()
    TROUBLED_RESOURCE = auto()  # what a lock protects
    ABSENT_HOLDER = auto()  # of a lock


@dataclass(frozen=True, slots=True)
class Obstacle:
    """One thing in a request's way, and where on the request's path it is."""

    kind: ObstacleKind
    path: Path  # as far as the obstacle
    troubles: tuple[tuple[str, Trouble], ...] = ()  # by node
    link_fault: int = 0  # for a degraded link: its index in `ClusterState.link_faults`

    @property
    def is_at_asked_node(self) -> bool:
        return self.kind is ObstacleKind.TROUBLED_NODE and len(self.path) == 1

    @property
    def stops_only_writes(self) -> bool:
        if self.kind is ObstacleKind.TROUBLED_NODE:
            return all(trouble in STOPS_ONLY_WRITES for _, trouble in self.troubles)
        return False


@dataclass(frozen=True, slots=True)
class NodeCondition:
    """What is wrong with one node, and which others it needs in order to answer."""

    outage: Trouble | None = None  # what makes it turn requests away or ignore them
    slowness: Trouble | None = None
    forwards_to: str = ""  # its leader, unless that has stepped down
    voters: tuple[str, ...] = ()  # set if it needs a majority of them
    heard_voters: int = 0  # itself included
    waits_for: tuple[str, ...] = ()  # the peers that must acknowledge its writes
    enough: int = 0  # how many of those suffice; 0 means all

    @property
    def lacks_majority(self) -> bool:
        return bool(self.voters) and 2 * self.heard_voters <= len(self.voters)


@dataclass(frozen=True, slots=True)
class LinkFault:
    links: Sequence[Link]
    delays_writes: bool  # no node can acknowledge a write on its own
    fault: Fault | None = None  # known only in the true state, as is its resolved `target`
    target: str = ""


@dataclass(frozen=True, slots=True)
class ClusterState:
    """One product's cluster at an instant."""

    nodes: Mapping[str, NodeCondition]
    members: tuple[str, ...]
    cut_links: Collection[Link] = ()
    link_faults: Sequence[LinkFault] = ()  # oldest first
    is_chain: bool = False
    lacks_leader: bool = False
    elections: int = 0  # that were won within `LEADER_CHANGE_WINDOW_US`
    takes_locks: bool = False
    absent_holder: tuple[str, Trouble] | None = None  # a recently stopped worker, which may still hold a lock

    def is_cut(self, end: str, other: str) -> bool:
        """Return whether the link between two ends is cut in either direction."""
        return _touches(self.cut_links, [(end, other)])


def failure_obstacles(state: ClusterState, group: str, asked: Sequence[str], *, timed_out: bool) -> Iterator[Obstacle]:
    """Yield what can make a group's requests to the nodes `asked` fail, the likeliest first."""
    for name in asked:
        yield from blockages(state, group, name)
    for name in asked:
        yield from _elections(state, name)
    for name in asked:
        yield from _slow_machines(state, name)
        if timed_out:  # it would be a guess to blame a degraded link for a refusal
            yield from _degraded_links(state, group, name)
    for name in asked:
        yield from _lock_waits(state, name)


def lateness_obstacles(state: ClusterState, group: str, asked: Sequence[str]) -> Iterator[Obstacle]:
    """Yield what can slow a group's requests down, the likeliest first."""
    for name in asked:
        yield from _slow_machines(state, name)
        yield from _degraded_links(state, group, name)
    for name in asked:
        yield from _lock_waits(state, name)


def blockages(state: ClusterState, group: str, name: str) -> Iterator[Obstacle]:
    """Yield what stops requests altogether, nearest first. What stops only writes comes after what stops reads too."""
    if state.is_cut(CLIENT_PREFIX + group, name):
        yield Obstacle(ObstacleKind.UNREACHABLE_NODE, (name,))
    path = _path(state, name)
    yield from sorted(_blockages_on_path(state, path), key=lambda obstacle: obstacle.stops_only_writes)
    yield from _missing_acknowledgements(state, path)


def _path(state: ClusterState, name: str) -> Path:
    """Return the nodes that a request to `name` visits: that node, and its leader if it forwards to one."""
    leader = state.nodes[name].forwards_to
    return (name, leader) if leader else (name,)


def _blockages_on_path(state: ClusterState, full_path: Path) -> Iterator[Obstacle]:
    """Yield each outage, cut link and missing majority along a path, nearest first."""
    for length, name in enumerate(full_path, 1):
        path = full_path[:length]
        node = state.nodes[name]
        if node.outage:
            yield Obstacle(ObstacleKind.TROUBLED_NODE, path, ((name, node.outage),))
        if length > 1 and state.is_cut(path[0], name):
            yield Obstacle(ObstacleKind.UNREACHABLE_LEADER, path)
        if node.lacks_majority:
            yield Obstacle(ObstacleKind.NO_MAJORITY, path)


def _missing_acknowledgements(state: ClusterState, path: Path) -> Iterator[Obstacle]:
    """Yield the peers that block the writes of the path's last node. In a chain they may be far downstream."""
    writer = state.nodes[path[-1]]
    troubles = []
    for peer in writer.waits_for:
        trouble = peer_trouble(state, path[-1], peer)
        if trouble:
            troubles.append((peer, trouble))
    needed = writer.enough or len(writer.waits_for)
    if troubles and len(writer.waits_for) - len(troubles) < needed:
        yield Obstacle(ObstacleKind.AWAITED_PEERS, path, tuple(troubles))
    elif state.is_chain and writer.waits_for and writer.waits_for[0] not in path:
        yield from _missing_acknowledgements(state, (*path, writer.waits_for[0]))


def peer_trouble(state: ClusterState, writer: str, peer: str) -> Trouble | None:
    """Return what keeps a peer from answering the node that waits for it."""
    if outage := state.nodes[peer].outage:
        return outage
    if state.is_cut(writer, peer):
        return Trouble.CUT_OFF
    return state.nodes[peer].slowness


def _elections(state: ClusterState, name: str) -> Iterator[Obstacle]:
    """Yield an obstacle if the leader keeps changing, and one if there is no leader."""
    if state.elections >= FREQUENT_LEADER_CHANGES:
        yield Obstacle(ObstacleKind.LEADER_CHANGES, (name,))
    if state.lacks_leader:
        yield Obstacle(ObstacleKind.NO_LEADER, (name,))


def _slow_machines(state: ClusterState, name: str) -> Iterator[Obstacle]:
    """Yield the slow nodes on the path of a request to `name`. Its leader is first, as others queue up behind it."""
    for path in dict.fromkeys((_path(state, name), (name,))):
        if slowness := state.nodes[path[-1]].slowness:
            yield Obstacle(ObstacleKind.TROUBLED_NODE, path, ((path[-1], slowness),))


def _degraded_links(state: ClusterState, group: str, name: str) -> Iterator[Obstacle]:
    """Yield the faults that degrade a link which a group's request to `name` has to use, newest first."""
    path = _path(state, name)
    peers = state.nodes[path[-1]].waits_for
    links = [(CLIENT_PREFIX + group, name), (name, path[-1])]
    links += [(path[-1], peer) for peer in peers]
    for index in reversed(range(len(state.link_faults))):
        if _touches(state.link_faults[index].links, links):
            yield Obstacle(ObstacleKind.DEGRADED_LINK, (*path, *peers), link_fault=index)
    yield from _degraded_quorum(state, path)


def _degraded_quorum(state: ClusterState, path: Path) -> Iterator[Obstacle]:
    """Yield a fault on the links of the path's last node if it has no good one left. A quorum can avoid single ones."""
    links = [(path[-1], peer) for peer in state.members if peer != path[-1]]
    degraded: list[Link] = []
    newest = 0
    for index, fault in enumerate(state.link_faults):
        if fault.delays_writes and _touches(fault.links, links):
            degraded += fault.links
            newest = index
    if degraded and all(_touches(degraded, [link]) for link in links):
        peers = [peer for _, peer in links if peer not in path]
        yield Obstacle(ObstacleKind.DEGRADED_LINK, (*path, *peers), link_fault=newest)


def _touches(affected: Collection[Link], links: Sequence[Link]) -> bool:
    """Return whether any of `links` is among the `affected` ones, in either direction."""
    return any(link in affected or link[::-1] in affected for link in links)


def _lock_waits(state: ClusterState, name: str) -> Iterator[Obstacle]:
    """Yield what lock workers wait for besides the lock service: their resource, or a holder that has stopped."""
    if not state.takes_locks:
        return
    for resource, node in state.nodes.items():
        trouble = node.outage or node.slowness
        if trouble and resource not in state.members:
            yield Obstacle(ObstacleKind.TROUBLED_RESOURCE, (name,), ((resource, trouble),))
    if state.absent_holder:
        yield Obstacle(ObstacleKind.ABSENT_HOLDER, (name,), (state.absent_holder,))
