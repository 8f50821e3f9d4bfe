"""Version vectors form a semilattice, and cover exactly the dots that they have seen."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.values.vector import EMPTY_VECTOR, Dot, VersionVector, add_dot, covers_dot, join_vectors, total_count

ACTORS = st.sampled_from(("n1.1", "n1.2", "n2.1"))
DOTS = st.builds(Dot, st.integers(1, 5), ACTORS)
VECTORS = st.dictionaries(ACTORS, st.integers(1, 5)).map(lambda counts: tuple(sorted(counts.items())))


@given(VECTORS, VECTORS, VECTORS)
def test_vector_join_is_commutative_associative_and_idempotent(
    a: VersionVector, b: VersionVector, c: VersionVector
) -> None:
    """The empty vector is its identity."""
    assert join_vectors(a, b) == join_vectors(b, a)
    assert join_vectors(a, join_vectors(b, c)) == join_vectors(join_vectors(a, b), c)
    assert join_vectors(a, a) == join_vectors(a, EMPTY_VECTOR) == join_vectors(EMPTY_VECTOR, a) == a


@given(VECTORS, VECTORS, DOTS)
def test_joined_vector_covers_the_dots_of_either(a: VersionVector, b: VersionVector, dot: Dot) -> None:
    assert covers_dot(join_vectors(a, b), dot) == (covers_dot(a, dot) or covers_dot(b, dot))


@given(VECTORS, DOTS)
@pytest.mark.slow
def test_a_vector_that_is_extended_covers_the_dot_and_all_before_it(a: VersionVector, dot: Dot) -> None:
    after = add_dot(a, dot)
    assert all(covers_dot(after, Dot(number, dot.actor)) for number in range(1, dot.number + 1))
    assert total_count(after) >= total_count(a)
    assert join_vectors(after, a) == after
