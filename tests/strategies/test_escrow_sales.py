"""The index of ticket sales stays consistent with the replicated set."""

from __future__ import annotations

from capgame.strategies.escrow.stocks import TicketIndex
from capgame.values.sequential import Tickets
from tests.support.harness import MS, Lab, S

NODES = ("n1", "n2", "n3")


def test_the_index_matches_the_set_after_cancellations_and_a_wipe() -> None:
    lab = Lab("escrow", sequential=Tickets(30))
    lab.cut("n3", "n1 n2")
    for ticket in range(1, 13):
        lab.update(NODES[ticket % 3], "reserve", ticket)
        lab.update(NODES[(ticket + 1) % 3], "reserve", ticket)  # by another replica as well: two sales of one ticket
        lab.advance(50 * MS)
    lab.heal()
    lab.advance(2 * S)
    for ticket in range(1, 13, 2):
        lab.update("n1", "cancel", ticket)
        lab.advance(50 * MS)
    lab.cluster.machines["n2"].crash("wipe")
    lab.cluster.machines["n2"].boot()
    lab.advance(5 * S)
    for node in NODES:
        stocks = lab.node(node).stocks
        store = stocks.stock("k0").sold.store
        assert stocks.sales("k0").tickets == tuple(sorted({ticket for _, ticket in store.entries}))
        assert [stocks.sales("k0").of(n) for n in range(14)] == [TicketIndex(store).of(n) for n in range(14)]
        assert len(store.entries) > 6


def test_merging_a_batch_equals_merging_its_deltas_one_by_one() -> None:
    lab = Lab("escrow", sequential=Tickets(60))
    lab.cut("n1", "n2 n3")
    lab.cut("n2", "n3")
    for ticket in range(1, 16):
        lab.update("n1", "reserve", ticket)
        if not ticket % 4:
            lab.update("n1", "cancel", ticket - 1)
        lab.advance(50 * MS)
    deltas = tuple(entry.delta for entry in lab.node("n1").log.entries)
    said_twice = deltas[:3] + deltas[2:9] + deltas[5:]
    one, other = lab.node("n2").stocks, lab.node("n3").stocks
    assert one.merge_all(said_twice) == [delta for delta in said_twice if other.merge(delta)]
    assert one.stock("k0") == other.stock("k0") == lab.node("n1").stocks.stock("k0")
    assert one.sales("k0").tickets == other.sales("k0").tickets
    assert len(deltas) == 18


def test_the_index_follows_a_full_state_that_adds_and_removes_sales() -> None:
    lab = Lab("escrow", sequential=Tickets(60))
    for ticket in (1, 2, 3):
        lab.update("n1", "reserve", ticket)
    lab.advance(2 * S)
    lab.cut("n1", "n2 n3")
    for node, operation, ticket in [("n1", "cancel", 2), ("n1", "reserve", 7), ("n2", "reserve", 9)]:
        lab.update(node, operation, ticket)
        lab.advance(50 * MS)
    stocks = lab.node("n2").stocks
    assert stocks.sales("k0").tickets == (1, 2, 3, 9)

    stocks.merge_all(lab.node("n1").stocks.full_state())
    assert stocks.sales("k0").tickets == (1, 3, 7, 9)
