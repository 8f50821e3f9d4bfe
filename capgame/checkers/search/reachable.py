"""The states in which an impossible operation could have run, so that a message can say what was expected of it."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.checkers.history.operation import Operation
from capgame.checkers.search.calls import SearchCall
from capgame.checkers.search.order_search import ILLEGAL, OrderSearch, StepFunction
from capgame.values.sequential import State

SEARCH_STEPS = 100_000


def reachable_states(
    op: Operation, calls: Sequence[SearchCall], step: StepFunction, starts: Sequence[State]
) -> list[State]:
    """Return the states that the other `calls` can reach while `op` runs; only some of them if there are very many."""
    assert op.returned is not None
    states: dict[State, None] = {}

    def observe(call: SearchCall, state: State) -> State:
        if call.id != op.id:
            return step(call, state)
        states[state] = None
        return ILLEGAL

    probe = SearchCall(op.id, op.called, op.returned, op.f, op.value, op.no, op.key)
    probe.pure = False
    ordered = sorted([*calls, probe], key=lambda call: call.called)
    OrderSearch(ordered, observe, [(start, frozenset()) for start in starts]).run(SEARCH_STEPS)
    return list(states)
