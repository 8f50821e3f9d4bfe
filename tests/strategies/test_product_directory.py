"""A lease directory that is another product on the same machines."""

from __future__ import annotations

from harness import MS, Lab, S

from capgame.sim.cluster import Cluster
from capgame.strategies.majority.strategy import Majority
from capgame.strategies.primary_backup.directory import Lease, ProductDirectory


def test_a_directory_request_times_out_even_if_the_clock_slows_meanwhile() -> None:
    """Otherwise the failover controller would wait for ever."""
    lab = Lab("majority")
    off = Cluster(lab.timeline, lab.cluster.geography, Majority.staff, lab.cluster.knobs, product="leases")
    directory, asker, heard = ProductDirectory("shop", off), lab.node("n1"), list[Lease | None]()

    async def ask() -> None:
        heard.append(await directory.holder(asker))

    asker.spawn(ask)
    lab.advance(100 * MS)
    asker.clock.drift(-100_000)
    lab.advance(2 * S)
    assert heard == [None]
