"""Generates sparse cases: no background traffic, a few explicit requests, and faults aimed at messages in flight.

Steady traffic hides many bugs, because the next write repairs the damage before anybody reads it. A sparse case is a
series of episodes, each on its own key if the workload allows that:

1. A few requests start at about the same time.
2. One message is picked, by its type, so that a rare vote is as likely as a frequent heartbeat. If that type is not
   sent, all nodes reboot, which makes them elect a leader or recover.
3. Faults are aimed at it (`aimed`), or at the nodes in which two majorities overlap. Further requests are sent one at
   a time.
4. The faults end, and the nodes are read one at a time.

Nothing here knows a protocol. The strategy runs while its case is generated, so the case depends on its code.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import closing, suppress
from dataclasses import replace

from capgame.errors import SimulationError
from capgame.history.operation import OK, Operation
from capgame.levels.level import Level
from capgame.levels.sections.requests import ManualRequest, RequestValue
from capgame.nemesis.faults import Fault
from capgame.nemesis.kinds import FaultKind
from capgame.sim.rng import RandomStreams
from capgame.soak.case import with_moves, without_retries, without_traffic
from capgame.soak.claims import strategy_nodes, voiding_conditions
from capgame.soak.generation.aimed import aim_faults, partition, power_failure, reboots_after_reply
from capgame.soak.generation.case import generate_setup, weighted_workloads
from capgame.soak.generation.recorder import Broadcast, CaseRecorder
from capgame.soak.generation.rng import CaseRng
from capgame.strategies import STRATEGIES
from capgame.strategies.strategy import FuzzScenario
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import MILLISECOND_US, SECOND_US
from capgame.workloads import WORKLOADS
from capgame.workloads.base import ArgumentKind

NODE_COUNTS = (3, 3, 3, 3, 4, 5)  # an even number shows a quorum of exactly half
EPISODES = 8
OVERLAP_PERCENT = 25  # of the episodes
RTT_STEP_US = 10_000  # round trips are multiples of this, so that every message arrives at a whole millisecond
RECOVERY_US = 3 * SECOND_US  # the longest wait for an election or the like
MAX_LENGTH_US = 120 * SECOND_US


def generate_sparse_case(strategy_id: str, seed: str, *, retries: bool = True) -> Level:
    strategy = STRATEGIES[strategy_id]
    rng = CaseRng(RandomStreams(seed).draw(f"sparse/{strategy_id}"))
    workload = WORKLOADS[rng.choice(weighted_workloads(strategy))]
    setup = generate_setup(rng, strategy, workload, seed, FuzzScenario(), unrestricted=False, sizes=NODE_COUNTS)
    setup = _steady(setup if retries else without_retries(setup))
    recorder = CaseRecorder(setup)
    with closing(recorder.session), suppress(SimulationError):  # the case ends there, and raises it again
        episodes = _Episodes(rng, setup, recorder)
        for number in range(EPISODES):
            episodes.play(number)
    return recorder.case(tail_us=max(setup.timeout_us.values()))


def _steady(setup: Level) -> Level:
    """Return the setup with nothing that varies by chance, so that removing a request does not shift the others."""
    rtts = {pair: -(-us // RTT_STEP_US) * RTT_STEP_US for pair, us in setup.cluster.rtt_us.items()}
    cluster = replace(setup.cluster, rtt_us=rtts, client_rtt_us=rtts, jitter_ppm=0, service_us=None)
    workload = replace(setup.workload, identity=True)
    steady = replace(setup, id=f"{setup.id}-sparse", cluster=cluster, workload=workload, duration_us=MAX_LENGTH_US)
    return with_moves(without_traffic(steady, [region.name for region in cluster.regions]), ())


class _Episodes:
    """Plays the episodes of one case."""

    def __init__(self, rng: CaseRng, setup: Level, recorder: CaseRecorder) -> None:
        self._rng, self._recorder = rng, recorder
        self._nodes = strategy_nodes(setup)
        self._voiding = voiding_conditions(setup)
        self._rtt_us = max(setup.cluster.rtt_us.values())
        self._patience_us = 4 * self._rtt_us + 20 * MILLISECOND_US  # a forwarded request with two rounds
        self._requests = _RequestSource(rng, setup, recorder)

    def play(self, number: int) -> None:
        rng, recorder = self._rng, self._recorder
        self._requests.start_episode(number)
        sender = self._reboot_the_overlap() if rng.chance(OVERLAP_PERCENT) else self._aim_at_one_message()
        recorder.wait(rng.choice((0, self._rtt_us, self._patience_us)))
        self._ask_during_faults(sender)
        recorder.end_faults()
        recorder.wait(rng.choice((0, self._patience_us, 4 * self._patience_us)))
        self._read_everywhere()

    def _aim_at_one_message(self) -> str:
        """Return the message's sender, or "" if there was none to aim at."""
        rng, recorder = self._rng, self._recorder
        nodes = [rng.choice(self._requests.servers)]
        for _ in range(rng.choice((0, 1, 1, 2))):
            nodes.append(nodes[-1] if rng.chance(50) else rng.choice(self._requests.servers))
        self._send_concurrently(nodes)
        message = self._pick_message(skip=rng.between(0, len(nodes) - 1))
        if message is None:
            self._inject(partition(rng, self._nodes, recorder.soon))
            return ""
        self._inject(*aim_faults(rng, self._nodes, message, recorder.session.now))
        return message.source

    def _reboot_the_overlap(self) -> str:
        """Leave two majorities that overlap as little as possible, and reboot the overlap after it replies to each."""
        rng, recorder, servers = self._rng, self._recorder, self._requests.servers
        overlap = rng.sample(self._nodes, 1 if len(self._nodes) % 2 else rng.choice((0, 2)))  # halves must both refuse
        rest = [node for node in self._nodes if node not in overlap]
        left = rng.sample(rest, len(rest) // 2)
        sides = left, [node for node in rest if node not in left]
        self._inject(Fault(recorder.soon, FaultKind.CUT, " | ".join(map(" ".join, sides))))
        self._send_concurrently([rng.choice([node for node in side if node in servers] or servers) for side in sides])
        first = self._pick_message(skip=0)
        if first is None:
            return ""
        self._inject(*reboots_after_reply(first, overlap))
        if second := recorder.wait_for_broadcast(lambda kind: kind is first.kind, self._patience_us):
            self._inject(*reboots_after_reply(second, overlap))
        return first.source

    def _send_concurrently(self, nodes: Sequence[str]) -> None:
        """Send an update to the first node, and any request to the others within one round trip."""
        rng, at = self._rng, self._recorder.soon
        for index, node in enumerate(nodes):
            self._requests.send(node, at, is_read=index > 0 and rng.chance(40))
            at += rng.between(1, self._rtt_us // MILLISECOND_US // rng.choice((1, 2, 5))) * MILLISECOND_US

    def _pick_message(self, *, skip: int) -> Broadcast | None:
        """Wait for a message of a random type, letting `skip` of them pass."""
        rng, recorder = self._rng, self._recorder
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

        if message := recorder.wait_for_broadcast(is_wanted, self._patience_us):
            return message
        skip = 0
        if wanted is not None:
            self._inject(power_failure(self._nodes, recorder.soon))
        return recorder.wait_for_broadcast(is_wanted, RECOVERY_US)

    def _ask_during_faults(self, sender: str) -> None:
        """Ask some nodes. Then perhaps wait until an update succeeds without the sender, as after a failover."""
        rng, recorder, servers = self._rng, self._recorder, self._requests.servers
        for _ in range(rng.between(0, 2)):
            self._ask(rng.choice(servers), is_read=rng.chance(60))
        others = [node for node in servers if node != sender]
        if others and any(active.fault.is_permanent for active in recorder.session.nemesis.active) and rng.chance(70):
            if sender in servers and rng.chance(70):
                self._ask(sender, is_read=rng.chance(60))
            until_us = recorder.session.now + RECOVERY_US
            while recorder.session.now < until_us and self._ask(rng.choice(others), is_read=False).completion is not OK:
                recorder.wait(RECOVERY_US // 10)
            if sender in servers and rng.chance(50):
                self._ask(sender, is_read=True)
        if rng.chance(20):
            self._inject(power_failure(rng.sample(self._nodes, rng.between(1, len(self._nodes))), recorder.soon))

    def _read_everywhere(self) -> None:
        """Read at several nodes. A cut between two reads makes them hear from different quorums."""
        rng, recorder = self._rng, self._recorder
        for _ in range(rng.between(2, 4)):
            if rng.chance(25):
                self._inject(partition(rng, self._nodes, recorder.soon))
            self._ask(rng.choice(self._requests.servers), is_read=True)
            recorder.end_faults()

    def _ask(self, node: str, *, is_read: bool) -> Operation:
        self._requests.send(node, self._recorder.soon, is_read=is_read)
        return self._recorder.wait_for_answer(self._patience_us)

    def _inject(self, *faults: Fault) -> None:
        for fault in faults:
            if fault.word not in self._voiding:
                self._recorder.add_fault(fault)


class _RequestSource:
    """Draws requests with valid arguments for any workload."""

    def __init__(self, rng: CaseRng, setup: Level, recorder: CaseRecorder) -> None:
        self.servers = [node for node in strategy_nodes(setup) if node not in setup.cluster.witnesses]
        self._rng, self._recorder = rng, recorder
        self._workload = recorder.session.service.workload
        self._operations = [f for f, share in setup.workload.shares if share]
        self._retry = setup.workload.retry > 0
        self._key = ""
        self._last_number = 0
        self._written: list[ManualRequest] = []  # the episode's updates that have a number

    def start_episode(self, number: int) -> None:
        stocks = self._workload.stocks
        self._key = stocks[number % len(stocks)] if stocks else f"{self._workload.letter}{number}"
        self._written.clear()

    def send(self, node: str, at: int, *, is_read: bool) -> None:
        numbers = [
            self._workload.number_in(request.operation, request.value) or 0
            for request in self._written
            if request.at < at
        ]
        f = self._draw_operation(is_read=is_read, may_remove=bool(numbers))
        request = ManualRequest(at, node, f, self._key, self._draw_argument(f, numbers), retry=self._retry)
        if self._workload.number_in(f, request.value) is not None:
            self._written.append(request)
        self._recorder.add_request(request)

    def _draw_operation(self, *, is_read: bool, may_remove: bool) -> str:
        """Favour the operations that have succeeded, since a strategy may refuse all of a kind."""
        arguments, history = self._workload.arguments, self._recorder.session.judge.history.operations
        possible = [f for f in self._workload.operations if may_remove or arguments.get(f) is not ArgumentKind.EXISTING]
        fitting = [f for f in possible if (f in READ_OPERATIONS) == is_read] or possible
        served = [f for f in fitting if any(op.f == f and op.completion is OK for op in history)]
        offered = [f for f in fitting if f in self._operations]
        return self._rng.choice([*fitting[:1], *offered, *served, *served, *served])

    def _draw_argument(self, f: str, numbers: list[int]) -> RequestValue:
        rng = self._rng
        self._last_number += f in self._workload.arguments
        match self._workload.arguments.get(f):
            case None:
                return None
            case ArgumentKind.UNIQUE:
                return self._last_number
            case ArgumentKind.SWAP:
                return rng.choice([0, *numbers][-2:]), self._last_number
            case ArgumentKind.EXISTING:
                return rng.choice(numbers)
            case ArgumentKind.AMOUNT:
                return rng.between(1, 60)
            case ArgumentKind.TRANSFER:
                return rng.choice(self._workload.stocks), rng.between(1, 60)
