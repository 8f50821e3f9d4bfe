"""The escrow strategy: using, borrowing, moving and returning shares of a limit."""

from __future__ import annotations

from typing import Any

import pytest

from capgame.i18n import tr
from capgame.sim.requests import Ok, Refused, Unsure
from capgame.values.sequential import Bank, Cart, Counter, Register, Tickets
from tests.support.harness import MS, Lab, PendingRequest, S

NODES = ("n1", "n2", "n3")
ISLANDS = {"n1": "us", "n2": "eu", "n3": "ap"}


def box_office(seats: int, **more: Any) -> Lab:
    return Lab("escrow", sequential=Tickets(seats), **more)


def reserve(lab: Lab, node: str, *tickets: int) -> list[PendingRequest]:
    """Reserve the tickets one after another."""
    asked = []
    for ticket in tickets:
        asked.append(lab.update(node, "reserve", ticket))
        lab.advance(300 * MS)
    return asked


def sold(asked: list[PendingRequest]) -> int:
    return sum(isinstance(each.reply, Ok) and not each.reply.no for each in asked)


def held(lab: Lab, key: str = "k0") -> list[int]:
    return [lab.node(node).holdings.held(key) for node in NODES]


def listed(lab: Lab, nodes: tuple[str, ...] = NODES) -> list[tuple[int, ...]]:
    asked = [lab.query(node, "list") for node in nodes]
    lab.advance(10 * MS)
    return [each.reply.value for each in asked if isinstance(each.reply, Ok)]


# ── shares


def test_shares_are_divided_evenly_or_as_planned() -> None:
    assert held(box_office(10)) == [4, 3, 3]
    assert held(box_office(12, shares="us:2 eu:4")) == [2, 2, 8]
    assert held(box_office(12, shares="n3:1")) == [0, 0, 12]


def test_a_node_uses_its_own_share_without_coordination() -> None:
    lab = box_office(9, jitter_ppm=0)
    lab.cut("n1", "n2 n3")
    asked = reserve(lab, "n1", 1, 2, 3)
    assert [each.reply for each in asked] == [Ok(n, "n1") for n in (1, 2, 3)]
    assert [each.replied - each.at for each in asked] == [3 * MS] * 3
    assert held(lab) == [0, 3, 3]


def test_a_node_that_runs_out_borrows_from_the_others() -> None:
    lab = box_office(9)
    assert sold(reserve(lab, "n1", *range(1, 10))) == 9
    (no,) = reserve(lab, "n1", 10)
    assert no.reply == Ok(10, "n1", "sold-out")
    lab.advance(2 * S)
    assert listed(lab) == [tuple(range(1, 10))] * 3
    assert sum(held(lab)) == 0


def test_an_isolated_node_refuses_once_its_share_is_used_up() -> None:
    lab = box_office(9)
    lab.cut("n1", "n2 n3")
    asked = reserve(lab, "n1", 1, 2, 3, 4)
    assert isinstance(asked[3].reply, Refused)
    assert lab.cluster.reached["refused-with-stock-left"] == 1
    assert held(lab) == [0, 3, 3]


def test_sold_out_is_not_answered_while_a_node_is_unreachable() -> None:
    lab = box_office(3)
    asked = reserve(lab, "n1", 1)
    lab.cut("n3", "n1 n2")
    asked += reserve(lab, "n1", 2, 3)
    assert sold(asked) == 2
    assert isinstance(asked[2].reply, Refused)


def test_an_unresponsive_peer_is_skipped_until_it_is_heard_again() -> None:
    lab = box_office(3, jitter_ppm=0)
    reserve(lab, "n1", 1)
    lab.cut("n3", "n1 n2")
    first, second = reserve(lab, "n1", 2), reserve(lab, "n1", 3)
    assert sold(first) == 1
    assert second[0].replied - second[0].at < 250 * MS
    third = reserve(lab, "n1", 4)
    assert isinstance(third[0].reply, Refused)
    assert third[0].replied - third[0].at < 20 * MS
    lab.heal("n3", "n1 n2")
    lab.advance(1 * S)  # n3 hears of what was sold, and is heard
    assert sold(reserve(lab, "n1", 5)) == 1


def test_one_borrowed_seat_is_sold_to_only_one_of_two_waiting_clients() -> None:
    lab = box_office(1, shares="n3:1")
    asked = [lab.update("n1", "reserve", ticket) for ticket in (1, 2)]
    lab.advance(1 * S)
    assert sold(asked) == 1
    assert sorted(each.reply.no for each in asked if isinstance(each.reply, Ok)) == ["", "sold-out"]


def test_duplicated_share_transfers_never_oversell() -> None:
    lab = box_office(12, nodes=ISLANDS)
    lab.disturb(duplicate_ppm=1_000_000)
    asked = [lab.update(NODES[n % 3], "reserve", n) for n in range(1, 31)]
    lab.advance(8 * S)
    assert sold(asked) <= 12
    assert len(listed(lab)[0]) == sold(asked)
    assert len(set(listed(lab))) == 1


# ── moving shares


def test_rebalance_moves_shares() -> None:
    lab = box_office(12)
    reserve(lab, "n1", 1)
    assert lab.operate("rebalance", "n3", "n1", "3") is None
    lab.advance(500 * MS)
    assert held(lab) == [6, 4, 1]
    assert lab.operate("rebalance", "n3", "n1", "9") is None  # as far as it is held
    assert lab.operate("rebalance", "n3", "n1", "1") == tr("strategies.nothing-to-give", node="n3")
    lab.advance(500 * MS)
    assert held(lab) == [7, 4, 0]


def test_rebalance_is_refused_across_a_partition_or_from_a_crashed_node() -> None:
    lab = box_office(12)
    reserve(lab, "n1", 1)
    lab.cut("n3", "n1 n2")
    assert lab.operate("rebalance", "n3", "n1", "3") == tr("strategies.no-contact", source="n3", to="n1")
    lab.crash("n3")
    assert lab.operate("rebalance", "n3", "n1", "3") == tr("strategies.no-answer", name="n3")
    assert lab.operate("repair", "n3") == tr("strategies.no-answer", name="n3")


def test_a_share_in_transit_is_held_by_neither_node() -> None:
    lab = box_office(12, nodes=ISLANDS)
    reserve(lab, "n1", 1)
    lab.advance(1 * S)
    assert lab.operate("rebalance", "n3", "n1", "4") is None
    lab.crash("n1")
    assert lab.node("n3").holdings.held("k0") == 0
    lab.boot("n1")
    lab.advance(3 * S)
    assert held(lab) == [7, 4, 0]


# ── cancellations


def test_a_cancelled_seat_returns_to_the_node_that_sold_it() -> None:
    lab = box_office(6)
    reserve(lab, "n1", 1)
    lab.advance(1 * S)
    back = lab.update("n3", "cancel", 1)
    lab.advance(1 * S)
    assert back.reply == Ok(1, "n3")
    assert held(lab) == [2, 2, 2]
    assert listed(lab) == [()] * 3
    again = lab.update("n2", "cancel", 1)
    lab.advance(1 * S)
    assert again.reply == Ok(1, "n2", "absent")


def test_a_cancel_is_indeterminate_if_the_seller_is_unreachable() -> None:
    lab = box_office(6)
    reserve(lab, "n1", 1)
    lab.advance(1 * S)
    lab.cut("n3", "n1 n2")
    back = lab.update("n3", "cancel", 1)
    lab.advance(1 * S)
    assert isinstance(back.reply, Unsure)


def test_a_retried_cancel_returns_one_seat() -> None:
    """Even when it is sent to two nodes at once."""
    lab = box_office(6)
    reserve(lab, "n1", 1)
    lab.advance(1 * S)
    backs = [lab.update(node, "cancel", 1, identity=99) for node in ("n2", "n3")]
    lab.advance(1 * S)
    assert [each.reply for each in backs] == [Ok(1, "n2"), Ok(1, "n3")]
    assert held(lab) == [2, 2, 2]


def test_a_retried_reservation_takes_one_seat() -> None:
    lab = box_office(6)
    first = lab.update("n1", "reserve", 1, identity=9)
    lab.advance(1 * S)
    again = [lab.update(node, "reserve", 1, identity=9) for node in ("n1", "n2")]
    lab.advance(1 * S)
    assert [each.reply for each in (first, *again)] == [Ok(1, "n1"), Ok(1, "n1"), Ok(1, "n2")]
    assert listed(lab) == [(1,)] * 3
    assert held(lab) == [1, 2, 2]
    back = lab.update("n2", "cancel", 1)
    lab.advance(1 * S)
    assert back.reply == Ok(1, "n2")
    assert held(lab) == [2, 2, 2]


# ── money


def test_a_transfer_moves_the_shares_with_the_money() -> None:
    lab = Lab("escrow", sequential=Bank(90))
    moved = lab.update("n1", "transfer", ("k1", 70))
    lab.advance(1 * S)
    paid = lab.update("n3", "withdraw", 150, "k1")
    lab.update("n2", "deposit", 5)
    lab.advance(2 * S)
    assert moved.reply == Ok(("k1", 70), "n1")
    assert paid.reply == Ok(150, "n3")
    balances = [lab.query(node, "balance", key) for key in ("k0", "k1") for node in NODES]
    lab.advance(100 * MS)
    assert [each.reply.value for each in balances if isinstance(each.reply, Ok)] == [25] * 3 + [10] * 3


def test_a_transfer_to_itself_changes_nothing() -> None:
    lab = Lab("escrow", sequential=Bank(90))
    lab.update("n1", "transfer", ("k0", 20))
    lab.advance(2 * S)
    assert held(lab) == [30, 30, 30]


def test_an_isolated_node_overdraws_up_to_the_stand_in_limit() -> None:
    lab = Lab("escrow", sequential=Bank(90), stand_in_limit="40")
    lab.cut("n3", "n1 n2")
    within = lab.update("n3", "withdraw", 70)
    lab.advance(1 * S)
    beyond = lab.update("n3", "withdraw", 1)
    lab.advance(1 * S)
    assert within.reply == Ok(70, "n3")
    assert isinstance(beyond.reply, Refused)
    assert lab.cluster.reached["stood-in"] == 1
    emptied = lab.update("n1", "withdraw", 60)
    lab.heal("n3", "n1 n2")
    lab.advance(3 * S)
    assert emptied.reply == Ok(60, "n1")
    balance = lab.query("n2", "balance")
    lab.advance(100 * MS)
    assert balance.reply == Ok(-40, "n2")


def test_the_stand_in_limit_does_not_apply_when_all_nodes_are_reachable() -> None:
    lab = Lab("escrow", sequential=Bank(9), stand_in_limit="40")
    asked = lab.update("n3", "withdraw", 10)
    lab.advance(1 * S)
    assert asked.reply == Ok(10, "n3", "insufficient")


# ── crashes


@pytest.mark.parametrize("fate", ["keep", "lose"])
def test_sales_and_share_transfers_survive_a_crash(fate: str) -> None:
    lab = box_office(9)
    assert sold(reserve(lab, "n1", 1, 2, 3, 4)) == 4
    for node in NODES:
        lab.crash(node, fate)
        lab.boot(node)
    lab.advance(3 * S)
    asked = reserve(lab, "n2", *range(5, 11))
    assert sold(asked) == 5
    lab.advance(2 * S)
    assert listed(lab) == [tuple(range(1, 10))] * 3


def test_the_share_of_a_wiped_node_is_lost_but_not_reported_as_sold_out() -> None:
    lab = box_office(9)
    lab.crash("n3", "wipe")
    lab.boot("n3")
    lab.advance(3 * S)
    asked = reserve(lab, "n3", *range(1, 8))
    assert sold(asked) == 6
    assert isinstance(asked[6].reply, Refused)
    assert held(lab) == [0, 0, 0]


def test_escrow_refuses_carts_and_registers() -> None:
    things = (Tickets(1), Bank(1), Counter(), Cart(), Register())
    refused = [type(thing).__name__ for thing in things if Lab("escrow", sequential=Counter()).strategy.refuses(thing)]
    assert refused == ["Cart", "Register"]


def test_counter_adds_converge() -> None:
    lab = Lab("escrow", sequential=Counter())
    for node in NODES:
        lab.update(node, "add", 2)
    lab.advance(2 * S)
    asked = [lab.query(node, "read") for node in NODES]
    lab.advance(100 * MS)
    assert [each.reply.value for each in asked if isinstance(each.reply, Ok)] == [6] * 3


def test_the_initial_share_survives_a_power_loss_at_time_zero() -> None:
    lab = Lab("escrow", sequential=Tickets(30))
    lab.crash("n1", "lose")
    lab.boot("n1")
    lab.advance(1 * S)
    assert lab.node("n1").holdings.held("e0") == 10


# ── a full disk


def test_a_node_with_a_full_disk_lends_its_share_only_once_there_is_room() -> None:
    """All nine seats are sold in the end, none twice."""
    lab = box_office(9)
    lab.cluster.machines["n3"].set_disk_full(True)
    assert sold(reserve(lab, "n1", *range(1, 8))) == 6  # its own and those of n2
    assert held(lab) == [0, 0, 3]
    assert lab.operate("rebalance", "n3", "n1", "1") == tr("strategies.escrow-disk-full", name="n3")
    lab.cluster.machines["n3"].set_disk_full(False)
    assert sold(reserve(lab, "n1", *range(11, 15))) == 3
    lab.advance(2 * S)
    assert [len(seats) for seats in listed(lab)] == [9] * 3


def test_a_share_sent_to_a_full_disk_arrives_later_by_gossip() -> None:
    """The reservation is refused, but the share is not lost."""
    lab = box_office(3)
    reserve(lab, "n1", 1)
    asked = lab.update("n1", "reserve", 2)
    lab.advance(2 * MS)
    lab.cluster.machines["n1"].set_disk_full(True)
    lab.advance(2 * S)
    assert asked.reply == Refused("the disk of n1 is full")
    assert held(lab)[0] == 0
    lab.cluster.machines["n1"].set_disk_full(False)
    lab.advance(2 * S)
    assert sum(held(lab)) == 2
    assert held(lab)[0]


def test_a_cancel_is_indeterminate_if_the_seller_has_a_full_disk() -> None:
    lab = box_office(9)
    reserve(lab, "n3", 1)
    lab.advance(1 * S)
    lab.cluster.machines["n3"].set_disk_full(True)
    asked = lab.update("n1", "cancel", 1)
    lab.advance(1 * S)
    assert isinstance(asked.reply, Unsure)
    assert listed(lab) == [(1,)] * 3
