"""Client groups and lock workers in front of scripted servers, with their operations recorded."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any

from capgame.checkers.history.operation import Completion, Operation
from capgame.sim.clients import ClientBehavior, RequestClients
from capgame.sim.cluster import Cluster
from capgame.sim.geography import Geography
from capgame.sim.group import Arrival, IdCounters
from capgame.sim.handlers import on
from capgame.sim.machine import Machine
from capgame.sim.node import Node
from capgame.sim.requests import Ok, Read, Reply, Request, Write
from capgame.sim.timeline import RANK_MOVE, Timeline
from capgame.sim.trace import Trace
from capgame.sim.workers import LockWorkers
from capgame.strategies.strategy import Strategy
from tests.sim.small import KERNELS, MS, S, drive

Behaviour = Callable[[str, Request, int], Reply | None]  # (node, request, now) -> reply, or None to stay silent
FAR = {("us", "us"): 2 * MS, ("eu", "eu"): 2 * MS, ("us", "eu"): 80 * MS, ("eu", "us"): 80 * MS}


@dataclass
class HistoryRecorder:
    """Collects operations and their outcomes."""

    timeline: Timeline
    operations: list[Operation] = field(default_factory=list)

    def invoke(self, op: Operation) -> None:
        self.operations.append(op)

    def complete(self, op: Operation, completion: Completion, answer: Ok, why: str) -> None:
        assert op.completion is None, "an operation completes only once"
        op.completion, op.ended, op.node, op.why = completion, self.timeline.now, answer.node or None, why
        op.no = answer.no
        if answer.value is not None:
            op.value = answer.value


class KeyPerGroupSource:
    """A workload with one key per client group."""

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, int | None]:
        return f"k-{group}", None if arrival.f in ("read", "work") else arrival.at


class Crowd:
    """A cluster with `n1`, `n2` and the resource `r1` in us and `n3` in eu, and one client group per region.

    The groups are lock workers if `hold_us` is given. `heard` lists the requests that the servers received.
    """

    def __init__(
        self,
        behave: Behaviour,
        arrivals: dict[str, Iterable[Arrival]],
        *,
        kernel: str = "stepped",
        hold_us: int | None = None,
        witnesses: tuple[str, ...] = (),
        **habits: Any,
    ) -> None:
        self.timeline = KERNELS[kernel]("KIWI", Trace(keep=True))
        self.heard: list[tuple[str, Request]] = []
        crowd = self

        class Scripted(Strategy):
            @on(Read, Write)
            def ask(self, source: str, request: Request) -> Reply | None:
                crowd.heard.append((self.name, request))
                return behave(self.name, request, crowd.timeline.now)

        nodes = {"n1": "us", "n2": "us", "n3": "eu", "r1": "us"}
        geography = Geography(
            nodes, {group: group for group in arrivals}, FAR, FAR, 0, resource=("r1",), witnesses=witnesses
        )
        self.cluster = Cluster(self.timeline, geography, self._make(Scripted), {})
        self.book = HistoryRecorder(self.timeline)
        deadlines = dict.fromkeys(("read", "write"), 100 * MS) | {"work": 2 * S}
        behavior = ClientBehavior(deadlines, {f: max(S, 2 * us) for f, us in deadlines.items()}, **habits)
        counters = IdCounters()
        extra_args = () if hold_us is None else (hold_us,)
        group_class: Any = RequestClients if hold_us is None else LockWorkers
        self.groups = {
            group: group_class(
                self.cluster,
                group,
                list(group_arrivals),
                KeyPerGroupSource(),
                behavior,
                self.book,
                counters,
                *extra_args,
            )
            for group, group_arrivals in arrivals.items()
        }
        if hold_us is None:
            for group in self.groups.values():
                group.other_groups = tuple(other for other in self.groups.values() if other is not group)

    def _make(self, kind: type[Strategy]) -> Callable[[Machine, Cluster, int], Node]:
        return lambda machine, cluster, boot: kind(machine, cluster, boot)

    def later(self, at: int, act: Callable[[], object]) -> None:
        """Schedule `act()` at time `at`."""
        self.timeline.at(at, RANK_MOVE, self.timeline.world, lambda _: act(), None)

    def play(self, until: int = 20 * S) -> list[Operation]:
        """Run the simulation and return the recorded operations."""
        self.cluster.boot()
        for group in self.groups.values():
            group.start()
        drive(self.timeline, until)
        return self.book.operations


def asked(f: str, *instants: int) -> list[Arrival]:
    """Return an arrival of operation `f` at each of `instants`."""
    return [Arrival(at, f, 0) for at in instants]
