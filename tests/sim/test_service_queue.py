"""What a machine's queue reports about its backlog, and the faults that tenants share with their host."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.sim.capacity import Capacity
from capgame.sim.cluster import Cluster
from capgame.sim.machine import Machine
from capgame.sim.node import Node
from capgame.sim.requests import Read, Write
from capgame.strategies import STRATEGIES
from tests.support.harness import MS, Lab, S


def host_and_tenant(service_us: int = 100 * MS) -> tuple[Lab, Machine, Machine]:
    lab = Lab("majority")
    geography = replace(lab.cluster.geography, capacity=Capacity(service_us))
    host = Cluster(lab.timeline, geography, STRATEGIES["majority"], lab.cluster.knobs)
    tenant = Cluster(lab.timeline, geography, Node, {}, product="other", host=host)
    host.boot()
    lab.advance(1 * S)
    return lab, host.machines["n1"], tenant.machines["n1"]


@pytest.mark.parametrize("paused", [False, True])
def test_a_queue_is_strained_above_half_its_limit_and_overloaded_above_all_of_it(paused: bool) -> None:
    for operations in range(8):
        _, machine, _ = host_and_tenant()
        for _ in range(operations):
            machine.queue.load()
        if paused:
            machine.pause()
        assert machine.queue.length == min(operations, 6)
        assert (machine.queue.is_over_half_full, machine.queue.overloaded) == (operations >= 3, operations >= 6)


def test_a_queue_that_is_exactly_half_full_is_not_strained() -> None:
    _, machine, _ = host_and_tenant(250 * MS)
    machine.queue.load()
    assert not machine.queue.is_over_half_full


@pytest.mark.parametrize(("age_us", "remembered"), [(4 * S, 2), (4 * S + 1, 1)])
def test_a_queue_remembers_the_arrivals_of_four_seconds(age_us: int, remembered: int) -> None:
    lab, machine, _ = host_and_tenant()
    machine.arrive(("c:us", 1, Read("k0", 1)))
    assert (machine.queue.holds(Read), machine.queue.holds(Write)) == (True, False)
    lab.advance(age_us)
    machine.arrive(("c:us", 2, Read("k0", 2)))
    assert [weight for *_, weight in machine.queue.recent_arrivals] == [1] * remembered


def test_a_tenant_shares_every_fault_of_its_host() -> None:
    _, host, tenant = host_and_tenant(service_us=0)
    host.slow(3)
    host.set_disk_full(True)
    host.set_disk_lies(True)
    host.pause()
    assert (tenant.slowness, tenant.disk.full, tenant.disk.lies, tenant.up) == (3, True, True, False)
    assert (tenant.queue, tenant.clock) == (host.queue, host.clock)
    host.resume()
    assert tenant.up
    tenant.abort()
    assert (host.node, tenant.node, host.aborted) == (None, None, True)
    host.boot()
    assert (tenant.up, tenant.boots, host.aborted) == (True, 2, False)
