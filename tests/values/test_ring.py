"""The hash ring: preference lists are complete, shares are roughly even, and a leaving node moves only its own keys."""

from __future__ import annotations

from collections import Counter

import pytest

from capgame.values.ring import HashRing, ring_position

NODES = ("n1", "n2", "n3", "n4", "n5")
KEYS = [f"k{number}" for number in range(2_000)]


def test_preference_list_has_every_node_once() -> None:
    ring = HashRing(NODES)
    assert all(sorted(ring.preference(key)) == sorted(NODES) for key in KEYS[:100])


def test_ring_positions_are_stable_across_processes() -> None:
    """They must not use Python's salted hash."""
    assert ring_position("k0") == 15106670302532185134
    assert HashRing(NODES).preference("k0") == ("n3", "n5", "n4", "n1", "n2")


@pytest.mark.slow
def test_keys_are_spread_roughly_evenly() -> None:
    """With sixteen positions per node, each is first for between a third of its share and twice its share."""
    first = Counter(HashRing(NODES).preference(key)[0] for key in KEYS)
    share = len(KEYS) / len(NODES)
    assert all(share / 3 < first[node] < 2 * share for node in NODES)


def test_removing_a_node_keeps_the_order_of_the_others() -> None:
    whole, without = HashRing(NODES), HashRing(NODES[:-1])
    for key in KEYS[:200]:
        assert without.preference(key) == tuple(node for node in whole.preference(key) if node != "n5")


def test_fixed_preference_applies_to_every_key() -> None:
    ring = HashRing(NODES, ("n3", "n1"))
    assert {ring.preference(key) for key in KEYS[:50]} == {("n3", "n1", "n2", "n4", "n5")}
