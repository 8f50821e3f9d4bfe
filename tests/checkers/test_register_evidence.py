"""Which operation a register anomaly cites, and the orders that the checker infers before it searches."""

from __future__ import annotations

import random
from collections import Counter

import pytest

from capgame.checkers.budget import BudgetExhausted, CheckBudget, unlimited_budget
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.registers.diagnosis import diagnose_operation, find_obvious_anomalies
from capgame.checkers.registers.interleaving import InterleavingSearch
from capgame.checkers.registers.pruning import prune_history
from capgame.checkers.registers.saturation import ForcedOrder
from capgame.checkers.registers.sequential import find_interleaving
from capgame.checkers.registers.steps import to_register_steps
from capgame.checkers.verdict import Verdict
from tests.checkers.recording import Recording


def history(script: str) -> Recording:
    """Run "write 1; read 1; cas 1 2 differs; write 3 fail" in turn. Outcomes are `differs`, `fail` and `info`."""
    shift = Recording()
    for f, *words in map(str.split, script.split(";")):
        outcome = words.pop() if words[-1].isalpha() else ""
        value = tuple(map(int, words)) if f == "cas" else int(words[0])
        if outcome in ("fail", "info"):
            getattr(shift, outcome)(shift.begin(f, value))
        else:
            shift.did(f, value, no=outcome)
    return shift


@pytest.mark.parametrize(
    ("script", "kind", "evidence"),
    [
        ("write 1; write 2; write 3; read 1", "stale-read", [2]),
        ("write 1; write 2; read 2; read 1", "stale-read", [1]),
        ("write 1; cas 1 2; write 3 fail; cas 1 4", "stale-read", [1]),
        ("write 1; write 2; read 0", "stale-read", [1]),
        ("write 1; write 2 info; read 2; read 2; read 2; read 1", "new-old-inversion", [4]),
        ("write 1; write 2 info; read 2; read 1; read 1", "new-old-inversion", [2]),
        ("write 1 info; write 2; read 1", "new-old-inversion", []),
        ("write 1 fail; write 1 fail; write 1 fail; read 1", "phantom-read", [2]),
        ("write 1; read 2", "phantom-read", []),
        ("write 1; write 2; write 1; write 1; cas 1 3 differs", "stale-read", [3]),
        ("write 1; write 2 fail; cas 1 3 differs", "stale-read", [0]),
        ("write 2 info; write 1; cas 1 3 differs", "stale-read", []),
        ("write 1 info; cas 1 3 differs", "stale-read", []),
    ],
)
def test_the_last_response_is_refuted_by_the_latest_operation_that_proves_it(script, kind, evidence) -> None:
    operations = history(script).operations
    anomaly = diagnose_operation(operations[-1], operations, 0)
    assert (str(anomaly.kind), list(anomaly.operations)) == (kind, [operations[-1].id, *evidence])


def test_a_failed_write_blames_the_first_response_that_saw_it() -> None:
    shift = history("read 1")
    write = shift.begin("write", 1)
    slow = shift.begin("read")
    shift.did("read", 0)
    quick = shift.did("read", 1)
    shift.end(slow, 1)
    shift.fail(write)
    anomaly = diagnose_operation(write, shift.operations, 0)
    assert (anomaly.operations, anomaly.at) == ((quick.id, write.id), write.ended)


def test_a_failed_write_that_nobody_read_blames_the_cas_that_needed_it_to_differ() -> None:
    shift = Recording()
    write = shift.begin("write", 1)
    shift.did("cas", (1, 5), no="differs")
    needed = shift.did("cas", (0, 5), no="differs")
    shift.fail(write)
    assert diagnose_operation(write, shift.operations, 0).operations == (needed.id, write.id)


@pytest.mark.parametrize(
    ("script", "obvious"),
    [
        ("read 0; read 1; write 1; read 1; read 2", [1, 4]),
        ("write 1 fail; read 1", [1]),
        ("write 1 info; read 1", []),
        ("cas 1 1", [0]),
        ("cas 1 2 differs", []),
    ],
)
def test_a_value_that_was_never_written_is_found_without_a_search(script: str, obvious: list[int]) -> None:
    assert [op.id for op in find_obvious_anomalies(history(script).operations, 0)] == obvious


def forced_order(*sessions: str) -> list[set[int]] | None:
    """Return the steps that must precede each step of sessions such as "w x 1, r y 0", or None for a cycle."""
    shift = Recording()
    for process, session in enumerate(sessions):
        for f, key, value in map(str.split, session.split(",")):
            shift.did({"w": "write", "r": "read"}[f], int(value), key=key, process=process)
    order = ForcedOrder(to_register_steps(shift.operations, 0))
    if not order.close(unlimited_budget()):
        return None
    return [{step for step in range(len(order.before)) if bits >> step & 1} for bits in order.before]


@pytest.mark.parametrize(
    ("sessions", "before"),
    [
        pytest.param(("w x 1", "r x 1"), [set(), {0}], id="a write precedes its reader"),
        pytest.param(("w x 1", "r x 0"), [{1}, set()], id="a read of the initial value precedes all writes"),
        pytest.param(("w x 1", "w x 2, r x 1"), [{1}, set(), {0, 1}], id="a write before a read precedes its source"),
        pytest.param(("w x 1, w x 2", "r x 1"), [set(), {0, 2}, {0}], id="a write after a source follows its readers"),
        pytest.param(("w x 1", "w x 1", "r x 1"), [set()] * 3, id="two possible sources force nothing"),
        pytest.param(("w x 0", "r x 0"), [set()] * 2, id="a rewritten initial value forces nothing"),
        pytest.param(("w x 1, r x 2", "w x 2, r x 1"), None, id="each session sees the other's write last"),
        pytest.param(("w x 1, r y 0", "w y 1, r x 0"), None, id="each session misses the other's write"),
    ],
)
def test_the_order_that_every_interleaving_must_respect(sessions: tuple[str, ...], before) -> None:
    assert forced_order(*sessions) == before


@pytest.mark.parametrize(
    ("script", "kept"),
    [
        ("write 1 info; write 2 info; read 2", [1, 2]),
        ("write 1 info; write 1 info; write 1 info; read 1; read 1", [0, 1, 3, 4]),
        ("write 1 info; write 2 info; cas 0 3 differs", [0, 2]),
        ("cas 4 1 info; cas 5 2 info; cas 0 3 differs", [0, 1, 2]),
        ("write 1 fail; write 2", [0, 1]),
    ],
)
def test_pruning_keeps_only_the_indeterminate_updates_that_can_matter(script: str, kept: list[int]) -> None:
    assert [op.id for op in prune_history(history(script).operations)] == kept


def test_a_budget_allows_exactly_its_steps_and_memory() -> None:
    for spend in (CheckBudget.step, CheckBudget.remember):
        budget = CheckBudget(steps=3, memory=3)
        spend(budget, 3)
        assert not budget.spent
        with pytest.raises(BudgetExhausted):
            spend(budget, 4)
        assert budget.spent


def test_the_default_budget_grows_with_a_long_history() -> None:
    assert CheckBudget.of(10) == CheckBudget(5_000_000, 2_000_000)
    assert CheckBudget.of(2_000_000) == CheckBudget(200_000_000, 4_000_000)
    assert CheckBudget.of(2_000_000, steps=7) == CheckBudget(7, 2_000_000)


def random_sessions(rng: random.Random) -> Recording:
    """Return up to seven operations of three sessions on two keys, with arbitrary responses."""
    shift, crashed = Recording(), set()
    for _ in range(7):
        process, key, f = rng.randrange(3), rng.choice("xy"), rng.choice(["read", "write", "write", "cas"])
        value = (rng.randrange(3), rng.randrange(3)) if f == "cas" else rng.randrange(3)
        if process in crashed:
            continue
        if f != "read" and rng.random() < 0.2:
            crashed.add(process)
            shift.info(shift.begin(f, value, key=key, process=process))
        else:
            shift.did(f, value, key=key, process=process, no="differs" if f == "cas" and rng.random() < 0.4 else "")
    return shift


def has_interleaving(sessions: list[list[Operation]], values: dict[str, int]) -> bool:
    """Try every interleaving. An indeterminate update, always a session's last, may be left out."""
    if all(op.completion is Completion.INFO for session in sessions for op in session):
        return True
    for index, (op, *rest) in ((index, session) for index, session in enumerate(sessions) if session):
        current = values.get(op.key, 0)
        expected, new = {"read": (op.value, current), "write": (current, op.value), "cas": op.value}[op.f]
        if (expected == current) is bool(op.no):
            continue
        after = values if op.no else values | {op.key: new}
        if has_interleaving([*sessions[:index], rest, *sessions[index + 1 :]], after):
            return True
    return False


def test_the_interleaving_search_agrees_with_brute_force_with_and_without_the_forced_order() -> None:
    """Only histories that are too long for the forced order are searched without it, and no other test has one."""
    verdicts = Counter()
    for seed in range(400):
        operations = random_sessions(random.Random(seed)).operations
        expected = has_interleaving([[op for op in operations if op.process == number] for number in range(3)], {})
        assert InterleavingSearch(to_register_steps(operations, 0), None).search(unlimited_budget()) is expected, seed
        assert (find_interleaving(operations, 0, unlimited_budget()) is Verdict.VALID) is expected, seed
        verdicts[expected] += 1
    assert min(verdicts[True], verdicts[False]) > 100
