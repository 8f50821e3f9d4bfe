"""The base class for a region's clients: their arrivals, their choice of node, and the operator's controls over them.

Rules:
1. The load is open-loop: all arrivals are generated in advance, and replies do not affect them.
2. Clients use their region's nodes round-robin. A drained node is skipped without moving other clients; if all are
   drained, no request is sent. Only the operator can route a group to another region (`send_to`), unless the level
   has client failover (`client_failover.py`).
3. Shed requests fail before they are sent, so no node sees them.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Sequence
from typing import Any, NamedTuple, Protocol

from capgame.checkers.history.operation import Completion, Operation
from capgame.i18n import Reason, ReasonCode
from capgame.sim.client_failover import ClientFailover
from capgame.sim.cluster import Cluster, client_endpoint
from capgame.sim.geography import home_replicas
from capgame.sim.requests import Ok
from capgame.sim.rng import chance
from capgame.sim.timeline import RANK_ARRIVAL

SHED_REASON = Reason(ReasonCode.SHED)


class Arrival(NamedTuple):
    """A scheduled operation: its time, its name, and two random 32-bit numbers that choose its key and argument."""

    at: int
    f: str
    draw: int
    more: int = 0  # the second random number


class OperationSource(Protocol):
    """The workload, which turns an arrival into a key and an argument."""

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        """Return the key, and the argument of an update (None for a read)."""
        ...


class OperationRecorder(Protocol):
    """Receives every invocation and completion, to build and check the history."""

    def invoke(self, op: Operation) -> None:
        """Record an operation that is about to be sent."""

    def complete(self, op: Operation, completion: Completion, answer: Ok, why: str) -> None:
        """Record an operation's final outcome. `why` is the reason for a failure, if one is known."""


class IdCounters:
    """Operation and process numbers that are unique across all client groups of a run."""

    def __init__(self) -> None:
        self.operations = self.processes = 0

    def new_process(self) -> int:
        self.processes += 1
        return self.processes


class ClientGroup(ABC):
    """The clients of one region. Subclasses decide how an arrival becomes requests."""

    def __init__(self, cluster: Cluster, name: str, arrivals: Sequence[Arrival], counters: IdCounters) -> None:
        self.group = name
        self.timeline = cluster.timeline
        self.counters = counters
        self.open = 0  # number of operations in progress
        self.route: str | None = None  # the node to which the operator has routed the group
        self.routed_at = 0  # when `route` last changed
        self.shed_ppm = 0  # share of requests that the operator sheds
        geography = cluster.geography
        self.home = home_replicas(geography, geography.groups[name])
        self.failover = ClientFailover(cluster, name) if geography.client_failover else None
        self.candidate_nodes = geography.copies if geography.client_failover else self.home  # all that it may turn to
        self.links = cluster.links[client_endpoint(name)]
        self._machines = cluster.machines
        self._shed_draw = cluster.timeline.streams.draw(f"shed/{cluster.address}{name}")
        self._arrivals = iter(arrivals)
        self._is_out_of_arrivals = False
        self.gone = False
        cluster.attach_clients(name, self)

    def start(self) -> None:
        self._schedule_next()

    def add_arrivals(self, arrivals: Sequence[Arrival]) -> None:
        """Append arrivals that come after all earlier ones, for a run that has become longer."""
        self._arrivals = iter([*self._arrivals, *arrivals])
        if self._is_out_of_arrivals:
            self._is_out_of_arrivals = False
            self._schedule_next()

    def _schedule_next(self) -> None:
        arrival = next(self._arrivals, None)
        if arrival is None:
            self._is_out_of_arrivals = True
        else:
            self.timeline.at(arrival.at, RANK_ARRIVAL, self.timeline.world, self._on_arrival, arrival)

    def _on_arrival(self, arrival: Arrival) -> None:
        if not self.gone:
            self._schedule_next()
            self.ask(arrival)

    def leave(self) -> None:
        """Stop new arrivals. Operations in progress continue."""
        self.gone = True

    @abstractmethod
    def ask(self, arrival: Arrival) -> None:
        """Start the operation for an arrival."""

    @abstractmethod
    def send(self, node: str, f: str, key: str, value: Any, *, retry: bool = False) -> Operation:
        """Send a manual request now, and return its entry in the history. `retry` applies the level's retries."""

    @abstractmethod
    def arrive(self, envelope: tuple[str, int, Any]) -> None:
        """Handle a reply."""

    def send_to(self, node: str | None) -> None:
        """Route all requests to `node`, or back to the region's own nodes if it is None."""
        self.route = node
        self.routed_at = self.timeline.now

    def is_shed(self) -> bool:
        """Decide at random whether to shed the next request."""
        return bool(self.shed_ppm) and chance(self._shed_draw, self.shed_ppm)

    @property
    def unrouted_nodes(self) -> tuple[str, ...]:
        """The nodes that the group uses now unless it is routed: `home`, or those that it has failed over to."""
        if self.failover is None:
            return self.home
        usable = tuple(node for node in self._region_nodes if not self._avoids(node))
        return usable or self.home

    @property
    def current_nodes(self) -> tuple[str, ...]:
        """The routed node, or else `unrouted_nodes`."""
        return (self.route,) if self.route else self.unrouted_nodes

    def next_node(self, turn: int) -> str | None:
        """Return the routed node, else the first usable node of the region in use from position `turn`, else None."""
        if self.route is not None:
            return self.route
        nodes = self._region_nodes
        for offset in range(len(nodes)):
            node = nodes[(turn + offset) % len(nodes)]
            if not self._avoids(node):
                return node
        return None

    def turn_after(self, asked: str | None, turn: int) -> int:
        """Return the round-robin position to use after the node `asked` failed to reply."""
        nodes = self._region_nodes
        return nodes.index(asked) + 1 if asked in nodes else turn + 1

    @property
    def _region_nodes(self) -> tuple[str, ...]:
        """The replicas that positions count, with the unusable ones, so that losing one moves no other's sessions."""
        return self.home if self.failover is None else self.failover.choose_region()

    def _avoids(self, node: str) -> bool:
        return self._machines[node].drained if self.failover is None else self.failover.avoids(node)

    @property
    def all_drained(self) -> str:
        """The failure reason for a request when all local nodes are drained."""
        first, *others = self.candidate_nodes
        if not others:
            return Reason(ReasonCode.DRAINED, node=first)
        return Reason(ReasonCode.ALL_DRAINED, nodes=first, node=" and ".join(others))
