"""Laws of the ledger, on generated levels with random moves."""

import random
from dataclasses import astuple

import pytest

from tests.game.ledger.generated import LATE_MS, NODES, generated_case
from tests.recount.recount_runs import disagreements
from tests.recount.reference_counts import READS
from tests.support.sampling import soak_size

SAMPLES = [
    pytest.param(range(20), marks=pytest.mark.slow, id="few"),
    pytest.param(range(1000, 1000 + soak_size(500, 20)), marks=pytest.mark.soak, id="many"),
]


def count_acknowledged(service):
    if service.workload.id == "lock":
        return 0
    return sum(op.completion == "ok" and not op.no and op.f not in READS for op in service.judge.offered)


def harm(run):
    return run.result.ledger.lost, run.result.ledger.diverged


@pytest.mark.parametrize("numbers", SAMPLES)
def test_states_and_fates_add_up_to_the_acknowledged_updates(numbers):
    def check_live(session):
        acknowledged, *states, _ = astuple(session.service.live_ledger().totals)
        assert acknowledged == sum(states) == count_acknowledged(session.service)

    for number in numbers:
        run = generated_case(number).run(hooks=[(second * 1_000_000, check_live) for second in (3, 6, 9)])
        ledger = run.result.ledger
        fates = ledger.kept + ledger.replayed + ledger.compensated + ledger.lost + ledger.diverged
        assert ledger.acknowledged == fates == count_acknowledged(run.service), number
        assert disagreements(run) == [], number


@pytest.mark.parametrize("numbers", SAMPLES)
def test_a_late_move_or_crash_erases_no_harm(numbers):
    harmful = 0
    for number in numbers:
        case, rng, early = generated_case(number), random.Random(number), []
        before = case.run(hooks=[(LATE_MS * 1000, lambda session, to=early: to.append(session.service.live_ledger()))])
        lost, diverged = harm(before)
        if not lost + diverged:
            continue
        harmful += 1
        node = rng.choice(NODES)
        for verb in ("fence", "freeze", "drain"):
            assert sum(harm(case.run(*(f"{verb} {name}" for name in NODES)))) >= lost + diverged, (number, verb)
        # These can choose which side of a fork survives, so only what no side had any more must stay lost.
        fates = before.service.judge.ledger.fates
        done = sum(fate == "lost" and early[0].states[op_id] in ("lost", "waiting") for op_id, fate in fates.items())
        later = [case.run(f"fence {node}"), case.run(fault=f"{{at: {LATE_MS}ms, crash: {node}}}")]
        later += [case.run(f"force {node}")] if "force" in case.verbs else []
        assert min(sum(harm(run)) for run in later) >= done, number
    assert harmful


@pytest.mark.parametrize("numbers", SAMPLES)
def test_raft_loses_nothing_even_if_it_ends_without_a_quorum(numbers):
    for number in numbers:
        case = generated_case(number, "raft, leader: n1", is_safe=True)
        first, second = random.Random(number).sample(NODES, 2)
        assert harm(case.run(f"fence {first}", f"fence {second}")) == (0, 0), number
        assert harm(case.run(fault=f"{{at: 8s, crash: {first} {second}}}")) == (0, 0), number


@pytest.mark.sampled
@pytest.mark.parametrize("number", range(10))
def test_reading_the_ledger_does_not_change_the_run(number):
    case = generated_case(number)
    hooks = [(at, lambda session: session.service.live_ledger()) for at in range(0, 10_000_000, 700_000)]
    assert case.run(hooks=hooks).result == case.run().result
