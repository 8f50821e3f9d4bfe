"""Merkle trees find exactly the differences, and exchange few digests if there are few."""

from __future__ import annotations

from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.values.merkle import FANOUT, LEAF_LEVEL, MerkleTree, bucket_index

CONTENTS = st.dictionaries(st.integers(0, 400).map(lambda number: f"k{number}"), st.sampled_from("abc"), max_size=60)


def differing(one: MerkleTree, other: MerkleTree) -> tuple[tuple[int, ...], int]:
    """Return the buckets in which two trees differ, as two nodes would find them, and the number of digests sent."""
    digests, compared = one.root(), 1
    for level in range(LEAF_LEVEL + 1):
        asked = (other, one)[level % 2]
        found = asked.differing(level, digests)
        if level == LEAF_LEVEL or not found:
            return found, compared
        digests = asked.children(level, found)
        compared += len(digests)
    raise AssertionError("a level too many")


@settings(max_examples=50, deadline=None)
@given(CONTENTS, CONTENTS)
def test_exactly_the_differing_buckets_are_found(one: dict[str, str], other: dict[str, str]) -> None:
    keys = {key for key in {*one, *other} if one.get(key) != other.get(key)}
    found, _ = differing(MerkleTree(one.items()), MerkleTree(other.items()))
    assert set(found) == {bucket_index(key) for key in keys}


def test_merkle_root_does_not_depend_on_insertion_order() -> None:
    items = [(f"k{number}", "x") for number in range(100)]
    assert MerkleTree(items).root() == MerkleTree(reversed(items)).root()


def test_one_key_in_a_thousand_costs_three_messages_and_few_digests() -> None:
    """The root, its children, and the children of one of them."""
    items = {f"k{number}": "x" for number in range(1_000)}
    found, compared = differing(MerkleTree(items.items()), MerkleTree({**items, "k7": "y"}.items()))
    assert found == (bucket_index("k7"),)
    assert compared == 1 + 2 * FANOUT


def test_equal_trees_exchange_one_digest() -> None:
    items = {"k1": "x"}
    assert differing(MerkleTree(items.items()), MerkleTree(items.items())) == ((), 1)
