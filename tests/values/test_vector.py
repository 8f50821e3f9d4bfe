"""Version vectors: joining is a join, and a vector covers what it has seen and nothing else."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st

from capgame.values.lattices import UNSEEN, Dot, Vector, covers, extend, join, total

ACTORS = st.sampled_from(("n1.1", "n1.2", "n2.1"))
DOTS = st.builds(Dot, st.integers(1, 5), ACTORS)
VECTORS = st.dictionaries(ACTORS, st.integers(1, 5)).map(lambda counts: tuple(sorted(counts.items())))


@given(VECTORS, VECTORS, VECTORS)
def test_joining_is_a_join(a: Vector, b: Vector, c: Vector) -> None:
    """Commutative, associative, idempotent, with nothing seen as its zero."""
    assert join(a, b) == join(b, a)
    assert join(a, join(b, c)) == join(join(a, b), c)
    assert join(a, a) == join(a, UNSEEN) == join(UNSEEN, a) == a


@given(VECTORS, VECTORS, DOTS)
def test_two_together_have_seen_what_either_has(a: Vector, b: Vector, dot: Dot) -> None:
    assert covers(join(a, b), dot) == (covers(a, dot) or covers(b, dot))


@given(VECTORS, DOTS)
def test_a_vector_that_is_extended_covers_the_dot_and_all_before_it(a: Vector, dot: Dot) -> None:
    after = extend(a, dot)
    assert all(covers(after, Dot(number, dot.actor)) for number in range(1, dot.number + 1))
    assert total(after) >= total(a)
    assert join(after, a) == after
