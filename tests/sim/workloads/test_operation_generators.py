"""The operations that the counter, cart, bank, tickets and feed workloads generate."""

from __future__ import annotations

from collections import Counter as Tally
from typing import Any

import pytest

from capgame.checkers.history.operation import Completion, Operation
from capgame.sim.group import Arrival
from capgame.sim.rng import RandomStreams
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.arrivals import draw_arrivals
from capgame.sim.workloads.base import Workload, WorkloadConfig
from capgame.values.sequential import READ_OPERATIONS

S = 1_000_000
KINDS: dict[str, dict[str, Any]] = {
    "counter": {"keys": 4},
    "cart": {"carts": 4},
    "bank": {"accounts": 4, "opening": 100, "sums": (5, 20)},
    "tickets": {"seats": 50, "events": 4},
    "feed": {"users": 4},
}
GROUPS = ("us", "eu")
every = pytest.mark.parametrize("kind", KINDS)


def workload(kind: str, **more: Any) -> Workload:
    return WORKLOADS[kind](WorkloadConfig({**KINDS[kind], **more}, GROUPS))


def arrivals_of(kind: str, shares: dict[str, int] | None = None) -> list[Arrival]:
    """Return a minute of arrivals, with equal shares of all operations unless `shares` is given."""
    names = list(WORKLOADS[kind].operations)
    even = [(f, S // len(names)) for f in names]
    rest = S - sum(ppm for _, ppm in even)
    even[-1] = (even[-1][0], even[-1][1] + rest)
    return draw_arrivals(RandomStreams("KIWI"), "us", [(0, 20_000)], 60 * S, list((shares or dict(even)).items()))


def asked(it: Workload, arrival: Arrival, process: int = 1, group: str = "us") -> tuple[str, Any]:
    return it.question(arrival, group, process)


def done(
    f: str, key: str, value: Any, process: int = 1, no: str = "", completion: Completion = Completion.OK
) -> Operation:
    return Operation(1, process, "us", f, key, value, 0, -1, 1, completion, 5, no=no)


# ── all of them


@every
def test_operation_mix_does_not_change_arrival_times_or_key_draws(kind: str) -> None:
    names = list(WORKLOADS[kind].operations)
    alike, otherwise = arrivals_of(kind), arrivals_of(kind, {names[0]: S - 1, names[1]: 1})
    assert [arrival._replace(f="") for arrival in alike] == [arrival._replace(f="") for arrival in otherwise]


@every
def test_same_arrivals_give_the_same_operations(kind: str) -> None:
    found = arrivals_of(kind)
    runs = [[asked(it, arrival) for arrival in found] for it in (workload(kind), workload(kind))]
    assert runs[0] == runs[1]


@every
def test_keys_are_uniform_and_only_updates_have_arguments(kind: str) -> None:
    it, found = workload(kind), arrivals_of(kind)
    operations = [(arrival.f, *asked(it, arrival)) for arrival in found]
    tally = Tally(key for f, key, _ in operations if f != "post")
    assert set(tally) == {f"{it.key_prefix}{n}" for n in range(4)}
    assert max(tally.values()) < 1.4 * min(tally.values())
    assert all((argument is None) == (f in READ_OPERATIONS) for f, _, argument in operations)


@every
def test_hot_key_gets_its_share_and_other_keys_are_uniform(kind: str) -> None:
    it, found = workload(kind, hot=700_000), arrivals_of(kind)
    tally = Tally(key for f, key in ((arrival.f, asked(it, arrival)[0]) for arrival in found) if f != "post")
    assert tally[f"{it.key_prefix}0"] / tally.total() == pytest.approx(0.7, abs=0.04)
    cold = [tally[f"{it.key_prefix}{n}"] for n in (1, 2, 3)]
    assert max(cold) < 1.6 * min(cold)


@every
def test_roaming_gives_each_region_its_own_keys(kind: str) -> None:
    it, found = workload(kind, roaming=250_000), arrivals_of(kind)
    keys = {group: {asked(it, arrival, group=group)[0] for arrival in found} for group in GROUPS}
    assert keys["us"].isdisjoint(keys["eu"])
    assert len(keys["us"] | keys["eu"]) == 4


@every
def test_regions_share_keys_if_there_are_fewer_keys_than_regions(kind: str) -> None:
    first = {"counter": "keys", "cart": "carts", "bank": "accounts", "tickets": "events", "feed": "users"}[kind]
    it = workload(kind, roaming=250_000, **{first: 1})
    assert {asked(it, arrival, group=group)[0] for arrival in arrivals_of(kind)[:50] for group in GROUPS} == {
        f"{it.key_prefix}0"
    }


@every
def test_sequential_model_accepts_every_generated_operation(kind: str) -> None:
    it = workload(kind)
    for arrival in arrivals_of(kind):
        key, argument = asked(it, arrival)
        keys = it.sequential.keys(arrival.f, key, argument)
        it.sequential.step(arrival.f, argument, *[it.sequential.initial] * len(keys))


# ── one by one


def test_counter_adds_are_always_one() -> None:
    it = workload("counter")
    assert {asked(it, arrival)[1] for arrival in arrivals_of("counter") if arrival.f == "add"} == {1}


@pytest.mark.parametrize(
    ("kind", "f"), [("cart", "add"), ("tickets", "reserve"), ("feed", "post"), ("feed", "set-acl")]
)
def test_generated_values_are_unique_in_a_run(kind: str, f: str) -> None:
    it = workload(kind)
    operations = [asked(it, arrival, process)[1] for process, arrival in enumerate(arrivals_of(kind)) if arrival.f == f]
    assert len(set(operations)) == len(operations) > 100
    assert 0 not in operations


def test_session_removes_only_cart_items_that_it_has_seen() -> None:
    it, take = workload("cart"), Arrival(0, "remove", 0)
    assert asked(it, take) == ("k0", 0)
    it.completed(done("add", "k0", 7))
    it.completed(done("add", "k1", 8))
    it.completed(done("add", "k0", 9, completion=Completion.INFO))
    assert asked(it, take, process=2) == ("k0", 0)
    assert asked(it, take) == ("k0", 7)
    assert asked(it, take) == ("k0", 0)
    it.completed(done("view", "k0", (3, 7, 9), process=2))
    assert [asked(it, take, process=2)[1] for _ in range(3)] == [3, 9, 0]


def test_cart_item_is_removed_only_once() -> None:
    it, take = workload("cart"), Arrival(0, "remove", 0)
    for process in (1, 2):
        it.completed(done("view", "k0", (3,), process=process))
    assert [asked(it, take, process)[1] for process in (1, 2)] == [3, 0]


def test_session_cancels_only_its_own_reservations() -> None:
    it, back = workload("tickets"), Arrival(0, "cancel", 0)
    assert asked(it, back) == ("e0", 0)
    it.completed(done("reserve", "e0", 1))
    it.completed(done("reserve", "e0", 2, no="sold-out"))
    it.completed(done("reserve", "e0", 3, process=2))
    it.completed(done("reserve", "e1", 4))
    assert [asked(it, back)[1] for _ in range(2)] == [1, 0]
    assert asked(it, back, process=2) == ("e0", 3)


def test_bank_amounts_cover_exactly_their_range() -> None:
    it = workload("bank")
    operations = [(arrival.f, asked(it, arrival)[1]) for arrival in arrivals_of("bank")]
    sums = {argument for f, argument in operations if f in ("deposit", "withdraw")}
    assert sums == set(range(5, 21))
    moved = [argument for f, argument in operations if f == "transfer"]
    assert {n for _, n in moved} == set(range(5, 21))
    assert {to for to, _ in moved} == {f"k{n}" for n in range(4)}


def test_session_posts_for_the_user_whose_acl_it_just_changed() -> None:
    it = workload("feed")
    set_acl, post = Arrival(0, "set-acl", 3 << 30), Arrival(0, "post", 0)
    assert asked(it, set_acl) == ("u3", 1)
    assert asked(it, post, process=2) == ("u0", 2)
    assert asked(it, post) == ("u3", 3)
    assert asked(it, post) == ("u0", 4)


def test_with_own_set_a_session_writes_to_one_user_of_its_region() -> None:
    """It may read any user."""
    it = workload("feed", own=True)
    draws = [Arrival(0, "post", draw << 29) for draw in range(8)]
    written = {
        (group, process): {asked(it, one, process, group)[0] for one in draws}
        for group in GROUPS
        for process in (1, 2, 3)
    }
    assert written == {
        ("us", 1): {"u2"},
        ("us", 2): {"u0"},
        ("us", 3): {"u2"},
        ("eu", 1): {"u3"},
        ("eu", 2): {"u1"},
        ("eu", 3): {"u3"},
    }
    assert len({asked(it, one._replace(f="read"))[0] for one in draws}) == 4
