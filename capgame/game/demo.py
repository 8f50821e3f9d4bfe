"""A scripted run of one offer on a small cluster: a write, a read, a partition, and the heal.

The strategy, its knobs, the network and the checker are those of a shift. Only the cluster is smaller, it has no
background traffic, and its two customers send one request at a time.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from enum import Enum

from capgame.game.config import RunConfig, build_geography, configure_run
from capgame.game.request_path import RequestHop
from capgame.game.requests import RequestReport
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.levels.sections.cluster import ClusterSpec, RateStep, RegionSpec
from capgame.levels.sections.offers import Offer
from capgame.levels.sections.requests import ManualRequest
from capgame.levels.sections.rules import MoveRules, ScoreRules
from capgame.levels.sections.workload import WorkloadSpec
from capgame.sim.machine import DISK_SYNC_US
from capgame.sim.stepped import run_stepped
from capgame.strategies.knob import NodeName, Shares
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import LIST, READ, READ_OPERATIONS, RESERVE, WRITE, Register, State, Tickets
from capgame.values.units import MILLISECOND_US, SECOND_US

NEAR, FAR = "west", "east"  # the first leader is in the west
INSIDE_RTT_US, ACROSS_RTT_US = 6 * MILLISECOND_US, 80 * MILLISECOND_US
KEYS = {"register": "k0", "tickets": "e0"}
SEATS = 4
START_US = 1_163 * MILLISECOND_US  # not round, so that requests do not coincide with heartbeats
REQUEST_US = 3 * SECOND_US  # longer than a client's timeout
DETECTION_US = 12 * SECOND_US  # for elections, failure detectors and failovers to finish
CATCH_UP_US = 25 * SECOND_US  # for hints and anti-entropy


class DemoEvent(Enum):
    CUT = "cut"
    HEAL = "heal"


@dataclass(frozen=True, slots=True)
class DemoRequest:
    group: str
    f: str


@dataclass(frozen=True, slots=True)
class DemoReplica:
    role: str
    leads: bool
    state: State  # None if the strategy does not show it


DemoReplicas = Mapping[str, DemoReplica]


@dataclass(frozen=True, slots=True)
class DemoStep:
    """One action and its effects. `hops` are in order of arrival, each with the replicas just after it."""

    action: DemoRequest | DemoEvent
    partitioned: bool
    before: DemoReplicas
    after: DemoReplicas
    hops: tuple[tuple[RequestHop, DemoReplicas], ...] = ()
    report: RequestReport | None = None


SCRIPTS: dict[str, tuple[DemoRequest | DemoEvent, ...]] = {
    "register": (
        DemoRequest(NEAR, WRITE),
        DemoRequest(FAR, READ),
        DemoEvent.CUT,
        DemoRequest(NEAR, WRITE),
        DemoRequest(FAR, READ),
        DemoRequest(FAR, WRITE),
        DemoEvent.HEAL,
        DemoRequest(FAR, READ),
    ),
    "tickets": (
        DemoRequest(NEAR, RESERVE),
        DemoRequest(FAR, LIST),
        DemoEvent.CUT,
        *[DemoRequest(FAR, RESERVE)] * 3,
        DemoRequest(NEAR, LIST),
        DemoEvent.HEAL,
        DemoRequest(FAR, RESERVE),
    ),
}


class StrategyDemo:
    """Runs the script one step at a time, with the strategy and knobs of one product. Close it after use."""

    def __init__(self, offered: RunConfig) -> None:
        workload = _choose_workload(offered.strategy)
        assert workload is not None, "see can_demonstrate"
        config = _build_demo_config(offered, workload)
        self.script, self._key = SCRIPTS[workload.kind], KEYS[workload.kind]
        self.near, self.far = (region.nodes for region in config.level.cluster.regions)
        self._starts_us = [START_US]
        for action in self.script:
            length_us = REQUEST_US
            if isinstance(action, DemoEvent):
                length_us = DETECTION_US if action is DemoEvent.CUT else CATCH_UP_US
            self._starts_us.append(self._starts_us[-1] + length_us + config.strategy.round_us(config.knobs))
        level = replace(config.level, requests=self._requests(), duration_us=self._starts_us[-1])
        self._session = Session(replace(config, level=level), traced=False)
        self._steps: list[DemoStep] = []
        self._partitioned = False
        self._advance(START_US - 1)

    def step(self, index: int) -> DemoStep:
        while len(self._steps) <= index:
            self._steps.append(self._perform(len(self._steps)))
        return self._steps[index]

    def close(self) -> None:
        self._session.close()

    def _requests(self) -> tuple[ManualRequest, ...]:
        """Return the script's requests. Updates carry the values 1, 2, 3 and so on."""
        requests, updates = [], 0
        for at, action in zip(self._starts_us, self.script, strict=False):
            if isinstance(action, DemoRequest):
                updates += action.f not in READ_OPERATIONS
                node = self.near[0] if action.group == NEAR else self.far[-1]
                value = None if action.f in READ_OPERATIONS else updates
                requests.append(ManualRequest(at=at, node=node, operation=action.f, key=self._key, value=value))
        return tuple(requests)

    def _perform(self, index: int) -> DemoStep:
        action = self.script[index]
        until = self._starts_us[index + 1] - 1
        before = self._replicas()
        if isinstance(action, DemoEvent):
            self._set_partition(cut=action is DemoEvent.CUT)
            self._advance(until)
            return DemoStep(action, self._partitioned, before, self._replicas())
        states = [(self._session.now, before)]
        timeline = self._session.timeline
        while timeline.now < until:
            self._advance(min(until, timeline.heap[0][0]) if timeline.heap else until)
            if (replicas := self._replicas()) != states[-1][1]:
                states.append((timeline.now, replicas))
        report = self._session.request_report(sum(isinstance(earlier, DemoRequest) for earlier in self.script[:index]))
        assert report is not None, "it was sent when this step began"
        hops = []
        shown = before
        for hop in sorted(report.path, key=lambda hop: hop.arrives_us):
            if hop.target is not None and not hop.lost:
                synced = next(replicas for at, replicas in reversed(states) if at <= hop.arrives_us + DISK_SYNC_US)
                shown = {**shown, hop.target: synced[hop.target]}
            hops.append((hop, shown))
        return DemoStep(action, self._partitioned, before, states[-1][1], tuple(hops), report)

    def _set_partition(self, *, cut: bool) -> None:
        pairs = [pair for a in self.near for b in self.far for pair in ((a, b), (b, a))]
        network = self._session.cluster.network
        (network.cut if cut else network.heal)(pairs)
        self._partitioned = cut

    def _advance(self, until: int) -> None:
        run_stepped(self._session.advance(until))

    def _replicas(self) -> dict[str, DemoReplica]:
        replicas = {}
        for name in self._session.cluster.copies:
            node = self._session.cluster.machines[name].node
            assert isinstance(node, Strategy), "no node crashes in the demo"
            view = node.view()
            replicas[name] = DemoReplica(view.role, view.leads, node.copy_of(self._key))
        return replicas


def can_demonstrate(strategy: type[Strategy]) -> bool:
    """Return whether the strategy can store a register or seats."""
    return _choose_workload(strategy) is not None


def _choose_workload(strategy: type[Strategy]) -> WorkloadSpec | None:
    if not strategy.refuses(Register()):
        return WorkloadSpec("register", 1, ((READ, 500_000), (WRITE, 500_000)))
    if not strategy.refuses(Tickets()):
        shares = (LIST, 500_000), (RESERVE, 500_000)
        return WorkloadSpec("tickets", None, shares, parameters={"seats": SEATS, "events": 1})
    return None


def _node_count(offered: RunConfig) -> int:
    """Return the fewest nodes that show the strategy's mechanism."""
    if offered.strategy.everywhere or offered.strategy.divides:
        return 2
    copies = len(build_geography(offered.level).copies)
    replicas = offered.knobs.get("n")
    if isinstance(replicas, int):  # two more nodes can stand in for a key's replicas
        return max(2, replicas, min(copies, replicas + 2))
    return max(2, min(copies, 3))


def _build_demo_config(offered: RunConfig, workload: WorkloadSpec) -> RunConfig:
    count = _node_count(offered)
    nodes = tuple(f"n{number}" for number in range(1, count + 1))
    near = count - max(1, (count - 1) // 2)
    rate = (RateStep(0, 0),)  # customers, but no background traffic
    trips = {(a, b): INSIDE_RTT_US if a == b else ACROSS_RTT_US for a in (NEAR, FAR) for b in (NEAR, FAR)}
    regions = RegionSpec(NEAR, nodes[:near], rate), RegionSpec(FAR, nodes[near:], rate)
    level = Level(
        id="demo", title="", act=1, number=1, seed="DEM0", duration_us=SECOND_US, faults=(),
        cluster=ClusterSpec(regions, trips, trips, jitter_ppm=0, prefer=nodes),
        offers=(Offer("demo", offered.offer.strategy),), workload=workload,
        deadline_us={READ: SECOND_US, WRITE: SECOND_US}, moves=MoveRules(0, 0, ()),
        score=ScoreRules("linearizable", 0, 0),
    )  # fmt: skip
    config = configure_run(level)
    knobs = dict(config.knobs)
    for name, knob in offered.strategy.knobs.items():
        if isinstance(knob, NodeName):
            knobs[name] = nodes[0]
        elif not isinstance(knob, Shares) and knob.needs in ("", "monitor"):  # the others need more machines
            knobs[name] = offered.knobs[name]
    return replace(config, knobs=knobs)
