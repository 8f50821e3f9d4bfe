"""Laws of the score, on generated levels with uneven prices: every strategy, workload, model and move."""

import random
from collections import Counter
from decimal import Decimal
from itertools import combinations

import pytest

from capgame.sim.moves import VERBS
from capgame.sim.workloads import WORKLOADS
from capgame.strategies.registry import BUILTIN_STRATEGIES
from tests.game.ledger.priced import END_S, QUIET_S, partition_case, unconfirmed_case
from tests.recount.reference_counts import READS
from tests.support.sampling import samples

LASTING = ("lost-write", "lost-add", "lost-seat", "money-lost", "money-made", "resurrected-item")
LASTING += ("double-add", "double-charge", "diverged-write")
STRONGEST_FIRST = ("linearizable", "invariant", "sequential", "transactional-causal", "causal", "sessions", "eventual")
WEAK_KINDS = ("lost-own-write", "went-back", "leak")


def spent(run):
    return run.service.judge.meters.tally.truth.spent


def test_the_generator_draws_every_strategy_workload_model_and_move():
    cases = [partition_case(number) for number in range(600)]
    assert {case.strategy for case in cases} == set(BUILTIN_STRATEGIES)
    assert {(case.workload, case.model) for case in cases} == {
        (name, model) for name, workload in WORKLOADS.items() for model in workload.models
    }
    rng = random.Random(1)
    assert {case.random_move(rng).split()[0] for case in cases * 5} == set(VERBS)


def changes_by_the_final_check(case, late_move):
    """Return the run, and each operation with its change of price. This uses only the prices before and after."""
    live = Counter()

    def add_prices(totals, service):
        for charge in service.judge.charges:
            totals[charge.anomaly.operations[0]] += charge.price

    run = case.run(late_move, hooks=[(END_S * 1_000_000, lambda session: add_prices(live, session.service))])
    final = Counter()
    add_prices(final, run.service)
    operations = run.service.judge.history.operations
    return run, [(operations[op_id - 1], final[op_id] - live[op_id]) for op_id in final if final[op_id] != live[op_id]]


@pytest.mark.parametrize("numbers", samples(60, 1000))
def test_reads_are_waived_only_up_to_what_earlier_updates_of_their_key_add(numbers):
    waiving, broken = 0, []
    for number in numbers:
        case = partition_case(number)
        run, changes = changes_by_the_final_check(case, f"{QUIET_S}s {case.random_move(random.Random(-number))}")
        harmed = {wrong.operations[0] for wrong in run.result.anomalies if wrong.kind in LASTING}
        waived = [(op, -change) for op, change in changes if change < 0]
        waiving += bool(waived)
        for read, _ in waived:
            so_far = sum(amount for op, amount in waived if op.key == read.key and op.called <= read.called)
            earlier = ((op, change) for op, change in changes if op.id in harmed and op.returned < read.called)
            added = sum(change for op, change in earlier if read.key in accounts(op))
            if read.f not in READS or so_far > added:
                broken.append(number)
                break
        assert sum(change for _, change in changes) >= 0 or number in broken
    assert broken == []
    assert waiving > len(numbers) // 10  # a judge that waives nothing would keep the law


def accounts(op):
    return (op.key, op.value[0]) if op.f == "transfer" else (op.key,)


@pytest.mark.parametrize("numbers", samples(44, 600, plain=13))
def test_a_stronger_model_blames_every_answer_that_a_weaker_one_does(numbers):
    check_stronger_models(numbers, unconfirmed_case)


@pytest.mark.parametrize("numbers", samples(44, 600))
def test_a_stronger_model_blames_every_answer_that_a_weaker_one_does_in_ordinary_traffic(numbers):
    check_stronger_models(numbers[::4], partition_case)


def check_stronger_models(numbers, generate):
    blaming, broken = 0, []
    for number in numbers:
        case = generate(number)
        runs = {model: case.run(model=model) for model in STRONGEST_FIRST if model in WORKLOADS[case.workload].models}
        blamed = {model: {wrong.operations[0] for wrong in run.result.anomalies} for model, run in runs.items()}
        blaming += any(kind in WEAK_KINDS for run in runs.values() for kind in run.result.counts)
        for strong, weak in combinations(runs, 2):
            if (strong, weak) == ("sequential", "transactional-causal"):  # neither implies the other
                continue
            if not blamed[weak] <= blamed[strong] or spent(runs[strong]) < spent(runs[weak]):
                broken.append((number, strong, weak))
    assert broken == []
    assert blaming > 0


def missing(run):
    return set(run.service.judge.ledger.missing)


def mends_something(before, after):
    """Return whether a move ended a lasting fork, or put right any harm that the final check would have found."""
    harms = [
        Counter((anomaly.kind, anomaly.key) for anomaly in run.service.judge.ledger.anomalies)
        for run in (before, after)
    ]
    others = {kind for kind, _ in harms[0] - harms[1]} - {"no-seat"}
    return bool(missing(before) - missing(after) or others)


@pytest.mark.parametrize("numbers", samples(130, 800, plain=39))
def test_a_late_move_that_only_destroys_updates_never_raises_the_score(numbers):
    destroying, broken = 0, []
    for number in numbers:
        case, rng = partition_case(number), random.Random(-number)
        before = case.run()
        for move in dict.fromkeys(f"{QUIET_S}s {case.random_move(rng)}" for _ in range(2)):
            after = case.run(move)
            if mends_something(before, after) or loses_seats_cheaply(case):
                continue
            destroying += bool(missing(after) - missing(before))
            if spent(after) < spent(before) or after.result.score > before.result.score:
                broken.append((number, move))
    assert broken == []
    assert destroying > len(numbers) // 15


def loses_seats_cheaply(case):
    """The level itself says that discarding a sale is better than keeping it without a seat."""
    prices = {kind: Decimal(price) for kind, price in case.prices.items()}
    return any(prices.get(kind, 99) < prices.get("no-seat", 0) for kind in ("lost-seat", "diverged-write"))


@pytest.mark.parametrize("numbers", samples(130, 2000, plain=65))
def test_a_late_replay_that_restores_every_lost_update_never_lowers_the_score(numbers):
    restoring, broken = 0, []
    for number in numbers:
        case = partition_case(number)
        if case.strategy != "primary-backup" or not case.moves or not missing(before := case.run()):
            continue
        after = case.run("24s reconcile all replay")
        if not missing(after):
            restoring += 1
            if spent(after) > spent(before) or after.result.score < before.result.score:
                broken.append(number)
    assert broken == []
    assert restoring > len(numbers) // 40
