"""Random histories for every registered model, with the brute-force verdict for each."""

from __future__ import annotations

from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.values.sequential import READ_OPERATIONS, Bank, Cart, Counter, Register, Tickets, apply_operation
from tests.checkers import brute, definitions
from tests.checkers.random_service import Service, Text, cas_question, register_question, text_question
from tests.support.object_histories import bank_question, counter_question, lock_run, member_question

OPENING, SEATS = 5, 2
CART = member_question("add", "remove", "view", [3, 2, 3])
OFFICE = member_question("reserve", "cancel", "list", [3, 2, 3])


class Honest(Service):
    """A service with a single replica and no faults."""

    def __init__(self, seed, spec, question, longest=8):
        super().__init__(seed, spec, question, longest)
        self.faults, self.losses, self.copies, self.late = 0, 0, [{}], [[]]
        self.loyal = True


def read_at_the_end(service, spec, f):
    """Run the service, then read every key from every replica in turn."""
    operations = list(service.run())
    for node, copy in enumerate(service.copies):
        for key in sorted({op.key for op in operations}):
            number = len(service.history.operations)
            op = Operation(number, 100 + node, "us", f, key, None, at=number, called=-1)
            service.history.invoke(op)
            answer = apply_operation(spec, dict(copy), f, key, None)
            service.history.complete(op, Completion.OK, number, answer.value, f"n{node}")
    return service.history.operations


def _text_initial(model):
    return "" if model == "append-kv" else 0


# model -> (specification, request generator, brute-force check, parameters)
SERVED = {
    "register": (Register(), register_question(("x",)), lambda ops: brute.linearizable(Register(), ops), {}),
    "cas-register": (Register(), cas_question(), lambda ops: brute.linearizable(Register(), ops), {}),
    "append-kv": (Text(), text_question(), lambda ops: brute.linearizable(Text(), ops), {}),
    "sequential": (Register(), register_question(), lambda ops: brute.sequential(Register(), ops), {}),
    "causal": (Register(), register_question(), brute.causal, {}),
    "causal-convergence": (Register(), register_question(), brute.causal_convergence, {}),
    "sessions": (Register(), register_question(), brute.sessions, {}),
    "counter": (Counter(), counter_question, definitions.counter, {}),
    "set": (Cart(), CART, definitions.cart, {}),
    "bank": (Bank(OPENING), bank_question, lambda ops: definitions.bank(ops, OPENING), {"opening": OPENING}),
    "tickets": (Tickets(SEATS), OFFICE, lambda ops: definitions.tickets(ops, SEATS), {"seats": SEATS}),
}
ENDINGS = {
    "durability": ((Register(), register_question(), "read"), (Cart(), CART, "view")),
    "convergence": ((Register(), register_question(), "read"), (Cart(), CART, "view")),
}
ALL = (*SERVED, "lock", *ENDINGS)


def timed(operations):
    """Set each operation's times from its event indexes."""
    for op in operations:
        op.at, op.ended = 100_000 * op.called, None if op.returned is None else 100_000 * op.returned
    return operations


def history(model, seed, longest=10):
    """Return a history that may be invalid."""
    if model in ENDINGS:
        spec, question, f = ENDINGS[model][seed % 2]
        return RecordedHistory(timed(read_at_the_end(Service(seed, spec, question, longest), spec, f)))
    if model == "lock":
        return RecordedHistory(timed(lock_run(seed, with_jobs=seed % 2 == 0)))
    spec, question, _, parameters = SERVED[model]
    operations = Service(seed, spec, question, longest).run()
    return RecordedHistory(timed(operations), initial=_text_initial(model), parameters=parameters)


def honest(model, seed, longest=8):
    """Return a valid history."""
    spec, question, _, parameters = SERVED[model]
    operations = Honest(seed, spec, question, longest).run()
    return RecordedHistory(timed(operations), initial=_text_initial(model), parameters=parameters)


def right(model, operations):
    """Return the brute-force verdict."""
    return SERVED[model][2](operations)


def is_view(op):
    return op.f in READ_OPERATIONS and isinstance(op.value, tuple)
