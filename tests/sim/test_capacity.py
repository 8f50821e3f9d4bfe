"""A machine's capacity: one bounded queue, and how slowness, pauses and crashes affect it."""

from __future__ import annotations

from typing import Any, NamedTuple

import pytest

from capgame.sim.capacity import Capacity, service_time_us
from capgame.sim.cluster import Cluster
from capgame.sim.geography import Geography
from capgame.sim.handlers import on
from capgame.sim.load import BackgroundLoad
from capgame.sim.node import MessageWeights, Node
from capgame.sim.requests import Ok, Read, Refused, Reply, Write
from capgame.sim.rng import exponential_us
from capgame.sim.stepped import SteppedTimeline
from capgame.sim.timeline import RANK_FAULT, RANK_FAULT_END, RANK_MESSAGE, Timeline
from tests.sim.small import KERNELS, MS, S, drive, timeline


class Beat(NamedTuple):
    """A message that takes no service time."""


class Batch(NamedTuple):
    """Costs as many operations as it has entries."""

    entries: tuple[int, ...]


class Server(Node):
    """Answers every message that it receives, and records when."""

    weights: MessageWeights = {Batch: lambda batch: len(batch.entries)}  # noqa: RUF012 (as every strategy declares it)

    def __init__(self, *place: Any) -> None:
        super().__init__(*place)
        self.heard: list[tuple[int, str]] = []

    @on(Read, Write, Beat, Batch)
    def hear(self, source: str, body: Any) -> Reply:
        self.heard.append((self.now, type(body).__name__))
        return Ok(0, self.name)


class Clients:
    """Stands in for the clients, and records replies and their times."""

    def __init__(self, line: Timeline, cluster: Cluster) -> None:
        self.line, self.cluster = line, cluster
        self.replies_seen: list[tuple[int, Reply]] = []
        cluster.attach_clients("us", self)

    def arrive(self, envelope: tuple[str, int, Any]) -> None:
        self.replies_seen.append((self.line.now, envelope[2]))

    def ask(self, at: int, call_id: int, kind: type = Write, node: str = "n1") -> None:
        """Deliver a request to the node at time `at`."""
        request = Read("k", call_id) if kind is Read else Write("k", 0, call_id)
        self.bring(at, node, ("c:us", call_id, request))

    def tell(self, at: int, body: Any, node: str = "n1") -> None:
        """Deliver a peer's message to the node at time `at`."""
        self.bring(at, node, ("n2", 0, body))

    def bring(self, at: int, node: str, envelope: tuple[str, int, Any]) -> None:
        machine = self.cluster.machines[node]
        self.line.at(at, RANK_MESSAGE, self.line.world, lambda _: machine.arrive(envelope), None)

    @property
    def refused(self) -> list[str]:
        return [reply.why for _, reply in self.replies_seen if isinstance(reply, Refused)]

    @property
    def heard(self) -> list[int]:
        """The times at which n1 handled messages other than heartbeats."""
        node = self.cluster.machines["n1"].node
        assert isinstance(node, Server)
        return [at for at, kind in node.heard if kind != "Beat"]


def desk(service_us: int = 10 * MS, kernel: type[Timeline] = SteppedTimeline) -> Clients:
    line = timeline(kernel)
    near = {("us", "us"): 0}
    geography = Geography({"n1": "us", "n2": "us"}, {"us": "us"}, near, near, 0, capacity=Capacity(service_us))
    cluster = Cluster(line, geography, Server, {})
    cluster.boot()
    return Clients(line, cluster)


def call(desk: Clients, at: int, verb: str, *arguments: object, rank: int = RANK_FAULT) -> None:
    """Schedule a call of a method of n1's machine."""
    machine = desk.cluster.machines["n1"]
    desk.line.at(at, rank, desk.line.world, lambda _: getattr(machine, verb)(*arguments), None)


@pytest.mark.parametrize("kernel", KERNELS.values(), ids=KERNELS)
def test_operations_are_served_one_at_a_time_in_arrival_order(kernel: type[Timeline]) -> None:
    """Lindley's recursion: service starts on arrival, or when the previous operation is done."""
    made = desk(10 * MS, kernel)
    arrivals = [1 * MS, 2 * MS, 15 * MS, 50 * MS, 50 * MS, 55 * MS]
    for number, at in enumerate(arrivals, 1):
        made.ask(at, number)
    drive(made.line, S)
    done, expected = 0, []
    for at in arrivals:
        done = max(done, at) + 10 * MS
        expected.append(done)
    assert made.heard == expected == [11 * MS, 21 * MS, 31 * MS, 60 * MS, 70 * MS, 80 * MS]


@pytest.mark.slow
def test_mean_wait_under_poisson_arrivals_matches_queueing_theory() -> None:
    """M/D/1: at a load of a half the mean wait is half a service (Pollaczek 1930, Khinchine 1932)."""
    made, at, arrivals = desk(), 0, []
    draw = made.line.streams.draw("comings")
    for number in range(20_000):
        at += exponential_us(draw, 20 * MS)
        arrivals.append(at)
        made.ask(at, number + 1, Read)
    drive(made.line, at + 10 * S)
    waits = [heard - came - 10 * MS for came, heard in zip(arrivals, made.heard, strict=True)]
    assert min(waits) == 0
    assert sum(waits) / len(waits) == pytest.approx(5 * MS, rel=0.05)


def test_requests_that_would_wait_over_the_queue_limit_are_refused() -> None:
    """Of 60 simultaneous requests, one is served at once, 50 wait up to 500 ms, and 9 are refused."""
    made = desk()
    for number in range(60):
        made.ask(MS, number + 1)
    drive(made.line, 2 * S)
    assert made.refused == ["n1 is overloaded"] * 9
    assert made.heard == [MS + 10 * MS * turn for turn in range(1, 52)]


def test_batch_costs_its_size_and_is_dropped_if_the_queue_is_full() -> None:
    made = desk()
    made.tell(MS, Batch((1, 2, 3)))
    made.tell(MS, Batch(tuple(range(60))))  # it waits 30 ms only, however long it is
    made.tell(2 * MS, Batch((1,)))  # this one would wait 629 ms
    drive(made.line, 2 * S)
    assert made.heard == [31 * MS, 631 * MS]
    assert any(line.endswith("n1 drops Batch of n2") for line in made.line.trace.kept)


def test_heartbeat_bypasses_a_full_queue() -> None:
    made = desk()
    for number in range(60):
        made.ask(MS, number + 1)
    made.tell(5 * MS, Beat())
    drive(made.line, 6 * MS)
    node = made.cluster.machines["n1"].node
    assert isinstance(node, Server)
    assert node.heard == [(5 * MS, "Beat")]


def test_duplicated_request_is_served_once_and_never_refused() -> None:
    """The copy finds the queue full. A refusal would tell the client that the original had no effect."""
    made = desk()
    for number in range(51):
        made.ask(MS, number + 1)
    made.ask(2 * MS, 30)
    made.ask(2 * MS, 99)  # refused; its second copy finds room, and must not be served after all
    made.ask(300 * MS, 99)
    drive(made.line, 2 * S)
    assert made.refused == ["n1 is overloaded"]
    assert len(made.heard) == 51


def test_slow_fault_stretches_current_and_later_operations() -> None:
    """After 4 of 10 ms, the machine becomes five times slower, so the remaining 6 ms take 30."""
    made = desk()
    made.ask(0, 1)
    made.ask(0, 2)
    made.ask(200 * MS, 3)
    call(made, 4 * MS, "slow", 5)
    call(made, 210 * MS, "slow", 1, rank=RANK_FAULT_END)  # 10 of 50 ms are done: 8 ms are left
    drive(made.line, S)
    assert made.heard == [34 * MS, 84 * MS, 218 * MS]


def test_slow_machine_without_a_capacity_takes_factor_milliseconds_per_operation() -> None:
    made = desk(0)
    made.ask(0, 1)
    call(made, MS, "slow", 30)
    made.ask(2 * MS, 2)
    made.ask(2 * MS, 3)
    call(made, 50 * MS, "slow", 1)  # what is under way is done at once, and nothing takes time any more
    made.ask(60 * MS, 4)
    drive(made.line, S)
    assert made.heard == [0, 32 * MS, 50 * MS, 60 * MS]


def test_pause_delays_the_operation_in_service() -> None:
    """Requests that arrive during the pause queue up in order when it ends."""
    made = desk()
    made.ask(0, 1)
    call(made, 4 * MS, "pause")
    made.ask(100 * MS, 2)
    made.ask(101 * MS, 3)
    call(made, 304 * MS, "resume")
    drive(made.line, S)
    assert made.heard == [310 * MS, 320 * MS, 330 * MS]


def test_slowness_within_a_pause_has_no_effect() -> None:
    made = desk()
    made.ask(0, 1)
    call(made, 4 * MS, "pause")
    call(made, 10 * MS, "slow", 7)
    call(made, 20 * MS, "slow", 1)
    call(made, 104 * MS, "resume")
    drive(made.line, S)
    assert made.heard == [110 * MS]


def test_crash_empties_the_queue() -> None:
    """Queued requests get no reply, and the next incarnation starts idle."""
    made = desk()
    for number in range(20):
        made.ask(0, number + 1)
    call(made, 15 * MS, "crash")
    call(made, 20 * MS, "boot")
    made.ask(21 * MS, 50)
    drive(made.line, S)
    assert made.heard == [31 * MS]
    assert len(made.replies_seen) == 2  # one that was done before the crash, and the last


def test_full_disk_refuses_writes_and_serves_reads() -> None:
    made = desk(0)
    call(made, 0, "set_disk_full", True)
    made.ask(MS, 1, Write)
    made.ask(2 * MS, 2, Read)
    made.tell(3 * MS, Batch((1,)))
    made.tell(3 * MS, Batch(()))
    call(made, 10 * MS, "set_disk_full", False)
    made.ask(11 * MS, 3, Write)
    drive(made.line, S)
    assert made.refused == ["the disk of n1 is full"]
    assert made.heard == [2 * MS, 3 * MS, 11 * MS]


def test_background_load_uses_capacity_only_if_the_machine_has_a_limit() -> None:
    made, idle = desk(10 * MS), desk(0)
    for each in (made, idle):
        BackgroundLoad(each.cluster.machines["n1"], 90_000, each.line.streams.draw("load"))
        for number in range(1_000):
            each.ask(number * 20 * MS + number * 7_919 % 17_000, number + 1)
        drive(each.line, 22 * S)
    assert idle.refused == []
    assert 100 < len(made.refused) < 400  # 50 requests and 90 others come a second, and 100 can be done


@pytest.mark.parametrize(("milli", "service_us"), [(150_000, 6_667), (120_000, 8_333), (500, 2_000_000)])
def test_service_time_is_the_inverse_of_capacity(milli: int, service_us: int) -> None:
    assert service_time_us(milli) == service_us


def test_machine_without_a_capacity_has_no_queue_and_schedules_no_extra_events() -> None:
    made = desk(0)
    assert made.cluster.machines["n1"].queue is None
    made.ask(MS, 1)
    drive(made.line, S)
    assert made.line.events == 5  # two boots, one second, the request and its answer


def test_kernels_give_equal_traces_with_a_queue() -> None:
    digests = set()
    for kernel in KERNELS.values():
        made = desk(10 * MS, kernel)
        BackgroundLoad(made.cluster.machines["n1"], 60_000, made.line.streams.draw("load"))
        for number in range(300):
            made.ask(number * 7 * MS, number + 1)
        call(made, 300 * MS, "slow", 3)
        call(made, 500 * MS, "pause")
        call(made, 700 * MS, "resume")
        call(made, 1100 * MS, "slow", 1)
        call(made, 1500 * MS, "crash")
        call(made, 1600 * MS, "boot")
        drive(made.line, 3 * S)
        digests.add(made.line.trace.digest)
    assert len(digests) == 1


def test_products_on_one_machine_share_its_queue() -> None:
    """One product's requests delay the other's, and a crash drops both."""
    line = timeline(SteppedTimeline)
    near = {("us", "us"): 0}
    geography = Geography({"n1": "us"}, {"us": "us"}, near, near, 0, capacity=Capacity(10 * MS))
    host = Cluster(line, geography, Server, {})
    tenant = Cluster(line, geography, Server, {}, product="cart", host=host)
    first, second = Clients(line, host), Clients(line, tenant)
    host.boot()
    for number in range(10):
        (first, second)[number % 2].ask(MS, number + 1)
    call(first, 34 * MS, "pause")
    call(first, 134 * MS, "resume")
    call(first, 175 * MS, "crash")
    drive(line, S)
    assert [at for at, _ in first.replies_seen] == [11 * MS, 31 * MS, 151 * MS, 171 * MS]
    assert [at for at, _ in second.replies_seen] == [21 * MS, 141 * MS, 161 * MS]
