"""Chooses the online checker for a register model, and runs the final checks. Shared by registers and feeds."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from importlib import import_module
from typing import Any

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.phrases import NodeContext
from capgame.checkers.online import OnlineChecker
from capgame.checkers.registers import durability
from capgame.checkers.registers.linearizable import RegisterChecker
from capgame.values.write_order import WriteOrder

CHECKER_PATHS = {  # imported on demand: a run needs only one
    "linearizable": "registers.cas:CasRegisterChecker",
    "sequential": "registers.sequential:SequentialChecker",
    "causal": "registers.causal:CausalChecker",
    # a feed read is checked as one atomic read of several registers
    "transactional-causal": "registers.causal:CausalChecker",
    "sessions": "registers.sessions:RegisterSessionChecker",
    "eventual": "registers.eventual:EventualChecker",
}
TOTAL_ORDER_MODELS = ("linearizable", "sequential")  # models under which the later of two writes must win
SETTLE_SEARCH_STEPS = 80_000  # search budget for the final sequential check: about a second


def final_register_anomalies(
    ending: FinalState, model: str, checker: object, order: WriteOrder | None = None
) -> list[Anomaly]:
    """Return the anomalies in the registers' final state. `checker` is the checker that was used during the run."""
    lost = durability.lost_writes(ending)
    if lost and model not in TOTAL_ORDER_MODELS:
        lost = _definite_losses(lost, ending)
    diverged = durability.register_divergences(ending)  # writes that some replica still has, so none is also lost
    return (_sequential_anomalies(ending, checker, order) if model == "sequential" else []) + lost + diverged


def _sequential_anomalies(final_state: FinalState, checker: object, order: WriteOrder | None) -> list[Anomaly]:
    """Return the answers that fit no total order, other than those already charged during the run."""
    from capgame.checkers.registers import sequential  # imported late: only this model needs it

    assert isinstance(checker, sequential.SequentialChecker)
    return sequential.sequential_final_anomalies(
        final_state.operations, checker.charged, CheckBudget(SETTLE_SEARCH_STEPS), final_state.context, order
    )


def _definite_losses(lost: Sequence[Anomaly], final_state: FinalState) -> list[Anomaly]:
    """Return the losses that hold for any order of concurrent writes.

    Under a weak model, a write that another one replaced is not lost. It is lost only if every replica shows a
    value that its session had written or read before, or one that nobody wrote, such as the initial one.
    """
    updates = {op.id: op for op in final_state.operations if op.f in durability.REGISTER_UPDATES}
    writers = {(op.key, durability.stored_value(op)) for op in updates.values()}
    seen_at = {(op.key, op.process, op.value): op.id for op in reversed(final_state.operations)}

    def precedes(value: Any, write: Operation) -> bool:
        return (write.key, value) not in writers or seen_at.get((write.key, write.process, value), write.id) < write.id

    return [
        loss
        for loss in lost
        if all(precedes(value, updates[loss.operations[0]]) for value in final_state.finals[loss.key].values())
    ]


def create_register_checker(
    model: str, context: NodeContext, *, plain: bool = False, order: WriteOrder | None = None
) -> OnlineChecker:
    """Return the online checker for a model. `plain` registers have no cas, which allows a faster checker.

    Only `linearizable` needs the protocol's `order`: the other checkers never guess an order for concurrent writes.
    """
    if plain and model == "linearizable":
        return RegisterChecker(context, order=order)
    module, _, name = CHECKER_PATHS[model].partition(":")
    create: Callable[..., OnlineChecker] = getattr(import_module(f"capgame.checkers.{module}"), name)
    return create(context, order=order) if model == "linearizable" else create(context)
