"""A lease directory that is another product on the same machines."""

from __future__ import annotations

import pytest

from capgame.sim.cluster import Cluster
from capgame.strategies.majority.strategy import Majority
from capgame.strategies.primary_backup.directory import Lease, ProductDirectory
from tests.support.harness import MS, Lab, S


def test_a_directory_request_times_out_even_if_the_clock_slows_meanwhile() -> None:
    """Otherwise the failover controller would wait for ever."""
    lab = Lab("majority")
    off = Cluster(lab.timeline, lab.cluster.geography, Majority.create_node, lab.cluster.knobs, product="leases")
    directory, asker, heard = ProductDirectory("shop", off), lab.node("n1"), list[Lease | None]()

    async def ask() -> None:
        heard.append(await directory.holder(asker))

    asker.spawn(ask)
    lab.advance(100 * MS)
    asker.clock.drift(-100_000)
    lab.advance(2 * S)
    assert heard == [None]


class LeaseClients:
    """A directory on three Raft nodes, and the machines of another product that ask it."""

    def __init__(self) -> None:
        self.lab = Lab("raft", nodes=dict.fromkeys(("n1", "n2", "n3"), "us"), leader="n1", jitter_ppm=0)
        self.directory = ProductDirectory("shop", self.lab.cluster)
        self.lab.advance(1 * S)

    def ask(self, name: str, request: Lease | None = None) -> Lease | None:
        """Renew a lease of three seconds, or ask for the holder. Either takes a tenth of a second."""
        node, results = self.lab.node(name), []

        async def run() -> None:
            results.append(
                await (self.directory.renew(node, request, 3 * S) if request else self.directory.holder(node))
            )

        node.spawn(run)
        self.lab.advance(100 * MS)
        (result,) = results
        return result


@pytest.mark.parametrize(
    ("request_", "result"),
    [
        (Lease("n1", 5), Lease("n1", 5)),
        (Lease("n1", 6), Lease("n1", 6)),
        (Lease("n1", 4), Lease("n1", 5)),
        (Lease("n2", 6), Lease("n1", 5)),
    ],
)
def test_a_held_lease_is_renewed_only_for_its_holder_and_no_older_epoch(request_: Lease, result: Lease) -> None:
    clients = LeaseClients()
    assert clients.ask("n1") == Lease("", 0)
    assert clients.ask("n1", Lease("n1", 5)) == Lease("n1", 5)
    assert clients.ask(request_.holder, request_) == result


@pytest.mark.parametrize(("watched_ms", "holder"), [(2990, "n1"), (3010, "")])
def test_others_count_a_lease_from_when_they_first_see_it(watched_ms: int, holder: str) -> None:
    clients = LeaseClients()
    clients.ask("n1", Lease("n1", 5))
    clients.lab.advance(9 * S)
    assert clients.ask("n2") == Lease("n1", 5)
    clients.lab.advance((watched_ms - 100) * MS)
    assert clients.ask("n2") == Lease(holder, 5)
    assert clients.ask("n3") == Lease(holder, 5), "an expired lease is cleared, so nobody else has to wait"


@pytest.mark.parametrize(("epoch", "result"), [(4, Lease("", 5)), (5, Lease("n2", 5)), (6, Lease("n2", 6))])
def test_a_renewal_restarts_the_count_and_an_expired_lease_goes_to_no_older_epoch(epoch: int, result: Lease) -> None:
    clients = LeaseClients()
    for _ in range(3):
        clients.ask("n1", Lease("n1", 5))
        assert clients.ask("n2") == Lease("n1", 5)
        clients.lab.advance(3 * S)
    assert clients.ask("n2", Lease("n2", epoch)) == result
