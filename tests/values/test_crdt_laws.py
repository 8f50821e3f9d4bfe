"""Laws of conflict-free types, and what each does with concurrent updates."""

from __future__ import annotations

import random
from collections.abc import Callable
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.values.crdt import LWWRegister, MVRegister, ORSet, PNCounter

ACTORS = ("a", "b", "c")
Steps = list[tuple[str, int]]
Update = Callable[[Any, str, int], Any]  # (state, actor, number) -> delta


def bump(state: PNCounter, actor: str, n: int) -> PNCounter:
    return state.add(actor, n % 7 - 3)


def change(state: ORSet, actor: str, n: int) -> ORSet:
    return state.add(actor, n % 4) if n % 3 else state.remove(n % 4)


def write(state: MVRegister, actor: str, n: int) -> MVRegister:
    return state.write(actor, n)


def stamp(state: LWWRegister, actor: str, n: int) -> LWWRegister:
    return LWWRegister(n % 5, actor, n % 5)  # an actor never gives one stamp to two values


TYPES: list[tuple[Any, Update]] = [
    (PNCounter(), bump),
    (ORSet(), change),
    (MVRegister(), write),
    (LWWRegister(), stamp),
]
each_type = pytest.mark.parametrize(("empty", "update"), TYPES, ids=["counter", "set", "values", "stamped"])
numbers = st.lists(st.tuples(st.sampled_from(ACTORS), st.integers(0, 40)), max_size=12)


def replicas(empty: Any, update: Update, steps: Steps, dice: random.Random) -> tuple[dict[str, Any], list[Any]]:
    """Return three replicas' states after some updates and gossip, and all the deltas."""
    states, deltas = dict.fromkeys(ACTORS, empty), []
    for actor, n in steps:
        delta = update(states[actor], actor, n)
        deltas.append(delta)
        states[actor] = states[actor].join(delta)
        if dice.random() < 0.4:
            states[actor] = states[actor].join(states[dice.choice(ACTORS)])
    return states, deltas


@pytest.mark.sampled
@each_type
@given(steps=numbers, seed=st.integers(0, 1000))
def test_join_is_idempotent_commutative_and_associative(empty: Any, update: Update, steps: Steps, seed: int) -> None:
    states, _ = replicas(empty, update, steps, random.Random(seed))
    a, b, c = states.values()
    assert a.join(a) == a
    assert a.join(b) == b.join(a)
    assert a.join(b).join(c) == a.join(b.join(c))


@pytest.mark.sampled
@each_type
@given(steps=numbers, seed=st.integers(0, 1000))
def test_shuffled_and_duplicated_deltas_converge_to_the_joined_state(
    empty: Any, update: Update, steps: Steps, seed: int
) -> None:
    dice = random.Random(seed)
    states, deltas = replicas(empty, update, steps, dice)
    whole = empty
    for state in states.values():
        whole = whole.join(state)
    shuffled = deltas + dice.sample(deltas, len(deltas) // 2)
    dice.shuffle(shuffled)
    heard = empty
    for delta in shuffled:
        heard = heard.join(delta)
    assert heard == whole


@given(steps=numbers, seed=st.integers(0, 1000))
def test_a_counter_counts_every_add_once(steps: Steps, seed: int) -> None:
    states, _ = replicas(PNCounter(), bump, steps, random.Random(seed))
    whole = states["a"].join(states["b"]).join(states["c"])
    assert whole.value == sum(n % 7 - 3 for _, n in steps)


def test_a_concurrent_add_wins_over_a_removal() -> None:
    both = ORSet().join(ORSet().add("a", 1))
    added, removed = both.join(both.add("b", 1)), both.join(both.remove(1))
    assert added.join(removed).value == (1,)


def test_removed_element_is_not_resurrected_by_a_stale_replica() -> None:
    old = ORSet().join(ORSet().add("a", 1))
    gone = old.join(old.remove(1))
    assert gone.join(old).value == old.join(gone).value == ()


def test_concurrent_writes_are_kept_until_a_later_write_replaces_both() -> None:
    one, other = MVRegister().write("a", 1), MVRegister().write("b", 2)
    both = one.join(other)
    assert both.values == (1, 2)
    assert both.join(both.write("a", 3)).values == (3,)


def test_lww_register_keeps_the_highest_timestamp() -> None:
    assert LWWRegister(50, "n2", "tomorrow").join(LWWRegister(10, "n1", "today")).value == "tomorrow"
