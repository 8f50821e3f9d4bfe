"""Measure the speed of the checkers: `python tests/bench/checkers.py --json`.

Times are the best of several rounds in CPU time, which a busy machine disturbs less than the wall clock. They are not
scaled to the reference machine; ratios within one run (1,000,000 operations to 100,000, 50 clients to 5) need no
scaling.

This times the checkers alone. `check_command.py` times the whole command on recorded histories.
"""

from __future__ import annotations

import argparse
import json
import random
import sys
from collections.abc import Callable
from typing import Any

from yardstick import best_cpu_s

from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import iter_events
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.checkers.registers.cas import CasRegisterChecker
from capgame.checkers.registers.linearizable import RegisterChecker
from capgame.checkers.verdict import Verdict

ROUNDS = 5
MILLION = 1_000_000
# The upper limit of each measurement.
LIMITS = {
    "register_100k_s": 0.5,
    "register_1m_vs_100k": 12.0,
    "register_50_clients_vs_5": 1.5,
    "bank_100k_s": 2.0,
    "set_100k_s": 2.0,
    "counter_100k_s": 2.0,
    "referee_us": 3.0,
}


# Takes an operation's number, and returns its function, key, argument and result.
OperationSource = Callable[[random.Random, int], tuple[str, str, Any, Any]]


def generate_operations(size: int, clients: int, next_operation: OperationSource) -> list[Operation]:
    """Return the operations of clients that each call a correct service, one operation at a time."""
    operations: list[Operation] = []
    rng = random.Random(7)
    pending: list[tuple[Operation, Any] | None] = [None] * clients
    event = 0
    while len(operations) < size:
        client = rng.randrange(clients)
        in_flight = pending[client]
        if in_flight is None:
            f, key, value, result = next_operation(rng, len(operations) + 1)
            op = Operation(len(operations) + 1, client, "", f, key, value, event, event)
            operations.append(op)
            pending[client] = op, result
        else:
            op, result = in_flight
            op.value = op.value if result is None else result
            op.completion, op.returned, op.ended = Completion.OK, event, event
            pending[client] = None
        event += 1
    return operations


def register_history(size: int, clients: int) -> RecordedHistory:
    """Return reads and writes of ten keys, which take effect in invocation order."""
    state: dict[str, int] = {}

    def next_operation(rng: random.Random, number: int) -> tuple[str, str, Any, Any]:
        key = f"k{rng.randrange(10)}"
        if rng.random() < 0.5:
            return "read", key, None, state.get(key, 0)
        state[key] = number
        return "write", key, number, None

    return RecordedHistory(generate_operations(size, clients, next_operation))


def counter_history(size: int) -> RecordedHistory:
    """Return adds and reads of ten counters."""
    state: dict[str, int] = {}

    def next_operation(rng: random.Random, number: int) -> tuple[str, str, Any, Any]:
        key = f"c{rng.randrange(10)}"
        if rng.random() < 0.5:
            return "read", key, None, state.get(key, 0)
        state[key] = state.get(key, 0) + 1
        return "add", key, 1, None

    return RecordedHistory(generate_operations(size, 5, next_operation))


def set_history(size: int) -> RecordedHistory:
    """Return adds, removals and views of sets that each grow to a few dozen members."""
    state: dict[str, list[int]] = {}

    def next_operation(rng: random.Random, number: int) -> tuple[str, str, Any, Any]:
        key = f"s{number * 2_000 // size}"
        members = state.setdefault(key, [])
        roll = rng.random()
        if roll < 0.5:
            return "view", key, None, tuple(members)
        if roll < 0.6 and members:
            return "remove", key, members.pop(rng.randrange(len(members))), None
        members.append(number)
        return "add", key, number, None

    return RecordedHistory(generate_operations(size, 5, next_operation), ())


def bank_history(size: int) -> RecordedHistory:
    """Return deposits, transfers and balance reads of ten accounts."""
    state = {f"a{number}": 1_000 for number in range(10)}

    def next_operation(rng: random.Random, number: int) -> tuple[str, str, Any, Any]:
        key, payee = rng.sample(list(state), 2)
        roll = rng.random()
        if roll < 0.5:
            return "balance", key, None, state[key]
        if roll < 0.7 or not state[key]:
            state[key] += 1
            return "deposit", key, 1, None
        state[key] -= 1
        state[payee] += 1
        return "transfer", key, (payee, 1), None

    return RecordedHistory(generate_operations(size, 5, next_operation), 1_000, {"opening": 1_000})


def check_time_s(model: str, recorded: RecordedHistory) -> float:
    """Return the time to check a valid history."""

    def work() -> None:
        assert MODELS[model].check(recorded, CheckBudget(50 * MILLION)).verdict is Verdict.VALID

    return best_cpu_s(work, ROUNDS)


def incremental_check_us(checker_class: type[RegisterChecker] | type[CasRegisterChecker]) -> float:
    """Return the time per operation, which is one invocation and one completion."""
    operations = register_history(100_000, 5).operations
    events = list(iter_events(operations))

    def work() -> None:
        checker = checker_class()
        invoke, complete = checker.invoke, checker.complete
        for is_invocation, op in events:
            if is_invocation:
                invoke(op)
            else:
                complete(op)

    return best_cpu_s(work, ROUNDS) / len(operations) * MILLION


def measure() -> dict[str, Any]:
    small, large = (
        check_time_s("register", register_history(100_000, 5)),
        check_time_s("register", register_history(MILLION, 5)),
    )
    many_clients = check_time_s("register", register_history(100_000, 50))
    results = {
        "register_100k_s": round(small, 3),
        "register_1m_vs_100k": round(large / small, 1),
        "register_50_clients_vs_5": round(many_clients / small, 2),
        "referee_us": round(incremental_check_us(RegisterChecker), 2),
        "cas_referee_us_without_cas": round(incremental_check_us(CasRegisterChecker), 2),
    }
    for model, generate in (("bank", bank_history), ("set", set_history), ("counter", counter_history)):
        results[f"{model}_100k_s"] = round(check_time_s(model, generate(100_000)), 3)
    return results


def main() -> int:
    """Print the results, and return 1 if one exceeds its limit."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--json", action="store_true", help="print JSON")
    options = parser.parse_args()
    results = measure()
    over = [name for name, limit in LIMITS.items() if results[name] > limit]
    if options.json:
        print(json.dumps({**results, "most": LIMITS, "over": over}, indent=2))
    else:
        print(*(f"{name:28} {value}" for name, value in results.items()), sep="\n")
    return 1 if over else 0


if __name__ == "__main__":
    sys.exit(main())
