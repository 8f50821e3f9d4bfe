"""Laws of the bounded counter: however updates spread, no more is used than exists."""

from __future__ import annotations

import random

from hypothesis import given
from hypothesis import strategies as st

from capgame.values.rights import EscrowRights, apportion

ACTORS = ("a", "b", "c")
BEGAN = {"a": 5, "b": 3, "c": 0}
steps = st.lists(
    st.tuples(
        st.sampled_from(("use", "give", "stock", "gossip")), st.integers(0, 2), st.integers(0, 2), st.integers(1, 4)
    ),
    max_size=30,
)


def played(script: list[tuple[str, int, int, int]]) -> tuple[dict[str, EscrowRights], int, int]:
    """Run a script on three replicas that spend only their own rights. Return their states, the stock added and the
    stock used.
    """
    states, added, used = {actor: EscrowRights() for actor in ACTORS}, 0, 0
    for what, one, other, n in script:
        actor, peer = ACTORS[one], ACTORS[other]
        state = states[actor]
        if what == "gossip":
            states[actor] = state.join(states[peer])
        elif what == "stock":
            states[actor] = state.join(state.grant(actor, actor, n))
            added += n
        elif state.held(actor, BEGAN[actor]) >= n:
            delta = state.use(actor, n) if what == "use" else state.grant(actor, peer, n)
            if what == "give" and actor == peer:
                continue
            states[actor] = state.join(delta)
            used += n if what == "use" else 0
    return states, added, used


@given(steps)
def test_escrow_rights_are_conserved_and_never_overdrawn(script: list[tuple[str, int, int, int]]) -> None:
    states, added, used = played(script)
    whole = states["a"].join(states["b"]).join(states["c"])
    assert whole.left(sum(BEGAN.values())) == sum(BEGAN.values()) + added - used >= 0
    assert all(whole.held(actor, BEGAN[actor]) >= 0 for actor in ACTORS)
    assert sum(whole.held(actor, BEGAN[actor]) for actor in ACTORS) == whole.left(sum(BEGAN.values()))


@given(steps, st.integers(0, 1000))
def test_escrow_join_is_idempotent_commutative_and_associative(
    script: list[tuple[str, int, int, int]], seed: int
) -> None:
    states, _, _ = played(script)
    a, b, c = random.Random(seed).sample(list(states.values()), 3)
    assert a.join(a) == a
    assert a.join(b) == b.join(a)
    assert a.join(b).join(c) == a.join(b.join(c))


def test_replica_that_missed_a_grant_underestimates_its_rights() -> None:
    state = EscrowRights()
    given = state.join(state.grant("a", "b", 2))
    assert (state.held("b", 3), given.held("b", 3), given.held("a", 5)) == (3, 5, 3)


@given(st.integers(0, 500), st.lists(st.integers(0, 50), min_size=1, max_size=6))
def test_apportion_leaves_no_remainder(stock: int, weights: list[int]) -> None:
    names = {f"n{n}": weight for n, weight in enumerate(weights)}
    pieces = apportion(stock, names)
    assert sum(pieces.values()) == (stock if sum(weights) else 0)
    assert all(piece == 0 for name, piece in pieces.items() if not names[name])
