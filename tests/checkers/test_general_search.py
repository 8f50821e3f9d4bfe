"""The general linearizability search: verdicts against brute force, resuming, and budgets."""

from __future__ import annotations

import random
from collections import Counter

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import NEVER
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.registers import cas, linearizable, search_spec
from capgame.checkers.registers.cas import CasRegisterChecker
from capgame.checkers.search.calls import SearchCall, calls_known_at
from capgame.checkers.search.order_search import ILLEGAL, OrderSearch
from capgame.checkers.verdict import Verdict
from capgame.i18n import tr
from capgame.values.sequential import READ_OPERATIONS, Bank, Cart, Register, Tickets
from capgame.values.sequential import Counter as CounterObject
from tests.checkers import random_cas
from tests.support.quotes import QuotableText, quote
from tests.support.sampling import seeds


def every_order(calls, step, initial):
    """Return whether some order explains the calls, without any pruning."""
    required = sum(1 << index for index, call in enumerate(calls) if call.returned != NEVER)
    reached = {(0, initial)}
    waiting = [(0, initial)]
    while waiting:
        done, state = waiting.pop()
        if done & required == required:
            return True
        left = [(index, call) for index, call in enumerate(calls) if not done >> index & 1]
        horizon = min(call.returned for _, call in left)
        for index, call in left:
            after = step(call, state) if call.called < horizon else ILLEGAL
            if after is not ILLEGAL and (done | 1 << index, after) not in reached:
                reached.add((done | 1 << index, after))
                waiting.append((done | 1 << index, after))
    return False


def searched(calls, step, initial):
    return OrderSearch(calls, step, [(initial, frozenset())]).run(1_000_000)


def verdict_of(legal):
    return Verdict.VALID if legal else Verdict.INVALID


class NullChecker:
    """An online checker that ignores every event."""

    def invoke(self, op):
        pass

    def complete(self, op):
        return None


@pytest.mark.slow
@pytest.mark.parametrize("numbers", seeds(500, 4_000))
def test_cas_register_verdicts_match_brute_force(numbers):
    found = Counter()
    for seed in numbers:
        operations = random_cas.run(seed, NullChecker()).history.operations
        legal = every_order(list(calls_known_at(operations, 0)), search_spec.register_step, 0)
        found[legal] += 1
        assert linearizable.check_register(RecordedHistory(operations), CheckBudget()).verdict is verdict_of(legal), (
            seed
        )
    assert min(found.values()) >= len(numbers) // 8, found


OBJECTS = {
    "register": (Register(), {"read": [0, 1, 2], "write": [1, 2], "cas": [(0, 1), (1, 2), (2, 1)]}),
    "counter": (CounterObject(), {"read": [0, 1, 2, 3], "add": [1, 2]}),
    "cart": (Cart(), {"view": [(), (1,), (1, 2), (2,)], "add": [1, 2], "remove": [1]}),
    "tickets": (Tickets(1), {"list": [(), (1,), (2,)], "reserve": [1, 2], "cancel": [1]}),
    "bank": (Bank(2), {"balance": [0, 1, 2, 3, 4], "deposit": [1], "withdraw": [2], "transfer": [("a", 1), ("b", 2)]}),
}
NOS = {
    "cas": "differs",
    "reserve": "sold-out",
    "withdraw": "insufficient",
    "transfer": "insufficient",
    "cancel": "absent",
}


def stepping(thing, keys=()):
    """Return the step function of a specification. With `keys`, a state is a tuple with one entry per key."""
    places = {key: index for index, key in enumerate(keys)}

    def one(call, state):
        read = call.f in READ_OPERATIONS
        (after,), answer = thing.step(call.f, None if read else call.argument, state)
        return after if _agrees(call, read, answer.value, answer.no) else ILLEGAL

    def several(call, states):
        read = call.f in READ_OPERATIONS
        argument = None if read else call.argument
        touched = [places[key] for key in thing.keys(call.f, call.key, argument)]
        changed, answer = thing.step(call.f, argument, *(states[place] for place in touched))
        if not _agrees(call, read, answer.value, answer.no):
            return ILLEGAL
        after = list(states)
        for place, state in zip(touched, changed, strict=True):
            after[place] = state
        return tuple(after)

    return several if keys else one


def _agrees(call, read, value, no):
    """Return whether the specification's result matches the recorded one. A call without a return matches anything."""
    if call.returned == NEVER:
        return True
    return no == call.no and (not read or value == call.argument)


def random_calls(rng, asked, keys):
    size = rng.randint(2, 6)
    instants = rng.sample(range(2 * size), 2 * size)
    calls = []
    for number, (called, returned) in enumerate(map(sorted, zip(instants[::2], instants[1::2], strict=True))):
        f = rng.choice(list(asked))
        no = NOS[f] if f in NOS and rng.random() < 0.2 else ""
        crashed = rng.random() < 0.2 and f not in ("read", "view", "list", "balance") and not no
        returned = NEVER if crashed else returned
        calls.append(SearchCall(number, called, returned, f, rng.choice(asked[f]), no, rng.choice(keys)))
    return calls


@pytest.mark.sampled
@pytest.mark.parametrize("name", OBJECTS)
def test_verdicts_match_brute_force_for_every_object_type(name):
    thing, asked = OBJECTS[name]
    keys = ("a", "b") if name == "bank" else ()
    step = stepping(thing, keys)
    initial = (thing.initial,) * 2 if keys else thing.initial
    rng = random.Random(name)
    found = Counter()
    for _ in range(500):
        calls = random_calls(rng, asked, keys or ("a",))
        legal = every_order(calls, step, initial)
        found[legal] += 1
        assert searched(calls, step, initial) is verdict_of(legal), calls
    assert min(found.values()) >= 25, found


def test_a_search_resumed_step_by_step_equals_an_uninterrupted_one():
    for seed in range(50):
        calls = list(calls_known_at(random_cas.run(seed, NullChecker()).history.operations, 0))
        whole = OrderSearch(calls, search_spec.register_step, [(0, frozenset())])
        pieces = OrderSearch(calls, search_spec.register_step, [(0, frozenset())])
        whole.run(1_000_000)
        while pieces.run(1) is None:
            pass
        assert (pieces.verdict, pieces.furthest, pieces.steps) == (whole.verdict, whole.furthest, whole.steps), seed


# A known difference: if several responses depend on an update that failed, the offline check may charge more of them.
CHARGED_DIFFERENTLY = {261, 507, 711, 835, 1551, 1939, 3043, 3283, 3436}


@pytest.mark.slow
@pytest.mark.parametrize("numbers", seeds(200, 5_000))
@pytest.mark.parametrize("cut_min", [2, 48])
def test_online_and_offline_cas_checks_charge_the_same_operations(cut_min, numbers, monkeypatch):
    """Both with a checkpoint every second operation and with the usual interval."""
    monkeypatch.setattr(cas, "MIN_CHECKPOINT_OPERATIONS", cut_min)
    charged = 0
    for seed in numbers:
        referee = CasRegisterChecker()
        store = random_cas.run(seed, referee, length=(3, 16))
        found = linearizable.check_register(RecordedHistory(store.history.operations), CheckBudget())
        offline, online = ([it.operations[0] for it in anomalies] for anomalies in (found.anomalies, store.charged))
        assert (offline != online) == (seed in CHARGED_DIFFERENTLY), (seed, offline, online)
        assert found.verdict is verdict_of(not store.charged)
        assert not referee.unjudged
        charged += len(store.charged)
    assert charged >= len(numbers) // 10


# ── budgets


def operation(number, f, value, called, returned, key="x"):
    completion = None if returned is None else Completion.OK
    return Operation(number, number, "", f, key, value, called, called, 0, completion, returned, returned)


def hard(key, first, at, size=16):
    """Return overlapping writes and two contradictory reads, which only an exhaustive search refutes."""
    end = at + 2 * size
    writes = [operation(first + index, "write", index % 5 + 1, at + index, end + index, key) for index in range(size)]
    tried = operation(first + size, "cas", (1, 2), at + size, end + size, key)
    reads = [operation(first + size + 1 + i, "read", 4 + i, end + 50 + 2 * i, end + 51 + 2 * i, key) for i in (0, 1)]
    return [*writes, tried, *reads]


def test_keys_beyond_the_step_budget_are_listed_as_undecided():
    easy = [operation(1, "cas", (0, 1), 0, 1, "easy"), operation(2, "read", 1, 2, 3, "easy")]
    result = linearizable.check_register(RecordedHistory([*hard("hard", 10, 10), *easy]), CheckBudget(steps=3_000))
    assert (result.verdict, result.anomalies) == (Verdict.UNKNOWN, ())
    assert (result.decided, result.undecided) == (("easy",), ("hard",))
    assert result.why == tr("checkers.keys-undecided", why=tr("checkers.steps-spent"), count=1, all=2)


def test_exceeding_the_memory_budget_gives_unknown():
    result = linearizable.check_register(RecordedHistory(hard("hard", 10, 10)), CheckBudget(memory=500))
    assert (result.verdict, result.undecided) == (Verdict.UNKNOWN, ("hard",))
    assert QuotableText(result.why).startswith(quote("checkers.memory-spent"))


def test_an_invalid_key_is_found_even_after_a_key_that_exhausts_the_budget():
    """Keys are searched in turns. In file order, the first would use up all the steps."""
    wrong = [operation(1, "cas", (0, 1), 0, 1, "wrong"), operation(2, "read", 0, 2, 3, "wrong")]
    result = linearizable.check_register(RecordedHistory([*hard("hard", 10, 10), *wrong]), CheckBudget(steps=30_000))
    assert (result.verdict, result.undecided) == (Verdict.INVALID, ("hard",))
    assert [it.operations for it in result.anomalies] == [(2, 1)]


def test_online_check_gives_up_on_a_key_with_too_many_orders_without_charging_it(monkeypatch):
    monkeypatch.setattr(cas, "SEARCH_STEPS", 1_000)
    referee = CasRegisterChecker()
    moments = [(op.called, 0, op) for op in hard("hard", 10, 10)]
    moments += [(op.returned, 1, op) for _, _, op in list(moments)]
    charges = [
        referee.complete(op) if over else referee.invoke(op) for _, over, op in sorted(moments, key=lambda it: it[:2])
    ]
    assert not any(charges)
    assert referee.unjudged == {"hard": tr("checkers.too-many-orders", key="hard")}
