"""The setup of a sparse case, and the steps that its episodes are made of."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import closing, suppress
from dataclasses import replace

from capgame.checkers.history.operation import OK, Operation
from capgame.errors import SimulationError
from capgame.levels.level import Level
from capgame.sim.nemesis.faults import Fault
from capgame.sim.rng import RandomStreams
from capgame.sim.workloads import WORKLOADS
from capgame.strategies import STRATEGIES
from capgame.strategies.strategy import FuzzScenario
from capgame.tools.soak.case import with_moves, without_retries, without_traffic
from capgame.tools.soak.claims import strategy_nodes, voiding_conditions
from capgame.tools.soak.generation.aimed import partition, power_failure
from capgame.tools.soak.generation.case import generate_setup, weighted_workloads
from capgame.tools.soak.generation.recorder import Broadcast, CaseRecorder
from capgame.tools.soak.generation.requests import RequestSource
from capgame.tools.soak.generation.rng import CaseRng
from capgame.values.units import MILLISECOND_US, SECOND_US

NODE_COUNTS = (3, 3, 3, 3, 4, 5)  # an even number shows a quorum of exactly half
RTT_STEP_US = 10_000  # round trips are multiples of this, so that every message arrives at a whole millisecond
RECOVERY_US = 3 * SECOND_US  # the longest wait for an election or the like
MAX_LENGTH_US = 120 * SECOND_US


class CaseScript:
    """Adds requests and faults to a running case. It leaves out the kinds of fault in `avoided`."""

    def __init__(self, rng: CaseRng, setup: Level, recorder: CaseRecorder) -> None:
        self.rng, self.recorder = rng, recorder
        self.nodes = strategy_nodes(setup)
        self.avoided = set(voiding_conditions(setup))
        self.rtt_us = max(setup.cluster.rtt_us.values())
        self.patience_us = 4 * self.rtt_us + 20 * MILLISECOND_US  # a forwarded request with two rounds
        region = setup.cluster.regions[0].name
        self.client_transit_us = setup.cluster.client_rtt_us[region, region] // 2
        self.requests = RequestSource(rng, setup, recorder)

    def pick_message(self, *, skip: int) -> Broadcast | None:
        """Wait for a message of a random type, letting `skip` of them pass."""
        rng, recorder = self.rng, self.recorder
        known = list(recorder.sent)
        favours_rare = rng.chance(60)
        weights = {kind: 1 / count if favours_rare else 1 for kind, count in recorder.sent.items()}
        wanted = rng.weighted(weights) if weights else None

        def is_wanted(kind: type) -> bool:
            nonlocal skip
            if kind not in known:
                known.append(kind)
                return rng.chance(70)
            skip -= kind is wanted
            return kind is wanted and skip < 0

        if message := recorder.wait_for_broadcast(is_wanted, self.patience_us):
            return message
        skip = 0
        if wanted is not None:
            self.inject(power_failure(self.nodes, recorder.soon))
        return recorder.wait_for_broadcast(is_wanted, RECOVERY_US)

    def update_until_success(self, nodes: Sequence[str], limit_us: int = RECOVERY_US) -> Operation | None:
        """Send updates to random `nodes`, as during a failover. Return the first that succeeds, if one does in time."""
        until_us = self.recorder.session.now + limit_us
        while nodes and self.recorder.session.now < until_us:
            update = self.ask(self.rng.choice(nodes), is_read=False)
            if update.completion is OK:
                return update
            self.recorder.wait(RECOVERY_US // 10)
        return None

    def serving_node(self) -> str:
        """Make an update, and return the node that acknowledged it: the leader, if there is one."""
        servers = self.requests.servers
        update = self.update_until_success(servers)
        if update is not None and update.node is not None and update.node in servers:
            return update.node
        return self.rng.choice(servers)

    def other_servers(self, node: str) -> list[str]:
        return [other for other in self.requests.servers if other != node]

    def read_everywhere(self) -> None:
        """Read at several nodes. A cut between two reads makes them hear from different quorums."""
        rng, recorder = self.rng, self.recorder
        for _ in range(rng.between(2, 4)):
            if rng.chance(25):
                self.inject(partition(rng, self.nodes, recorder.soon))
            self.ask(rng.choice(self.requests.servers), is_read=True)
            recorder.end_faults()

    def ask(self, node: str, *, is_read: bool) -> Operation:
        self.requests.send(node, self.recorder.soon, is_read=is_read)
        return self.recorder.wait_for_answer(self.patience_us)

    def inject(self, *faults: Fault) -> None:
        for fault in faults:
            if fault.word not in self.avoided:
                self.recorder.add_fault(fault)


def record_case(strategy_id: str, seed: str, play: Callable[[CaseScript], None], *, retries: bool) -> Level:
    """Return a random setup without traffic, with the requests and faults that `play` adds to it."""
    strategy = STRATEGIES[strategy_id]
    rng = CaseRng(RandomStreams(seed).draw(f"sparse/{strategy_id}"))
    workload = WORKLOADS[rng.choice(weighted_workloads(strategy))]
    setup = generate_setup(rng, strategy, workload, seed, FuzzScenario(), unrestricted=False, sizes=NODE_COUNTS)
    setup = _steady(setup if retries else without_retries(setup))
    recorder = CaseRecorder(setup)
    with closing(recorder), suppress(SimulationError):  # the case ends there, and raises it again
        play(CaseScript(rng, setup, recorder))
    return recorder.case(tail_us=max(setup.timeout_us.values()))


def _steady(setup: Level) -> Level:
    """Return the setup with nothing that varies by chance, so that removing a request does not shift the others."""
    rtts = {pair: -(-us // RTT_STEP_US) * RTT_STEP_US for pair, us in setup.cluster.rtt_us.items()}
    cluster = replace(setup.cluster, rtt_us=rtts, client_rtt_us=rtts, jitter_ppm=0, service_us=None)
    workload = replace(setup.workload, identity=True)
    steady = replace(setup, id=f"{setup.id}-sparse", cluster=cluster, workload=workload, duration_us=MAX_LENGTH_US)
    return with_moves(without_traffic(steady, [region.name for region in cluster.regions]), ())
