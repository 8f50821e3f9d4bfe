"""Lock workers run one job at a time, through faults and timeouts."""

from __future__ import annotations

import random
from collections.abc import Callable
from itertools import pairwise

import pytest

from capgame.checkers.history.operation import Completion, Operation
from capgame.sim.requests import Ok, Refused, Reply, Request, Unsure
from capgame.sim.workers import ACQUIRE_RETRY_US, LockWorker
from tests.sim.crowds import Behaviour, Crowd, asked
from tests.sim.small import MS, S

HOLD = 150 * MS
DONE, NOT, UNKNOWN = Completion.OK, Completion.FAIL, Completion.INFO


def free(node: str, request: Request, now: int) -> Reply:
    """Grant every lock and complete every job."""
    return Ok(now if request.f == "acquire" else request.value, node)  # type: ignore[union-attr]


def silent_at(node: str, behave: Behaviour = free) -> Behaviour:
    return lambda name, request, now: None if name == node else behave(name, request, now)


def refusing(f: str, reply: Callable[[str], Reply], until: int = 20 * S) -> Behaviour:
    return lambda node, request, now: reply(node) if request.f == f and now < until else free(node, request, now)


def crew(behave: Behaviour, *instants: int, kernel: str = "stepped") -> Crowd:
    return Crowd(behave, {"us": asked("work", *instants), "eu": []}, hold_us=HOLD, kernel=kernel)


def steps(operations: list[Operation], f: str) -> list[Operation]:
    return [op for op in operations if op.f == f]


def worker(crowd: Crowd, name: str = "us-w1") -> LockWorker:
    found: LockWorker = crowd.groups["us"].by_name[name]
    return found


def test_job_consists_of_acquire_work_and_release() -> None:
    operations = crew(free, S).play()
    work, *rest = operations
    assert [(op.f, op.completion, op.part_of) for op in rest] == [
        (f, DONE, work.id) for f in ("acquire", "job", "release")
    ]
    assert work.completion is DONE
    assert rest[1].asked == "r1"
    assert rest[1].at - (rest[0].ended or 0) == HOLD
    assert work.ended == rest[1].ended, "nobody waits for the release"


def test_idle_worker_takes_the_next_job() -> None:
    crowd = crew(free, S, S + 1, 2 * S, 3 * S, 4 * S)
    works = steps(crowd.play(), "work")
    assert list(crowd.groups["us"].by_name) == ["us-w1", "us-w2"]
    assert [op.process for op in works] == [1, 2, 1, 2, 1]


def test_held_lock_is_retried_at_a_fixed_interval() -> None:
    operations = crew(refusing("acquire", lambda node: Ok(0, node, "held"), 2 * S), S).play()
    acquires = steps(operations, "acquire")
    assert len(acquires) > 5
    assert all(later.at - (op.ended or 0) == ACQUIRE_RETRY_US for op, later in pairwise(acquires))
    assert operations[0].completion is DONE


def test_worker_gives_up_on_a_lock_that_stays_held() -> None:
    crowd = crew(refusing("acquire", lambda node: Ok(0, node, "held")), S)
    operations = crowd.play()
    assert (operations[0].completion, operations[0].ended) == (UNKNOWN, 5 * S)
    assert all(op.at <= 5 * S for op in operations)
    assert crowd.groups["us"].open == 0


def test_new_job_starts_once_although_the_abandoned_job_had_a_retry_pending() -> None:
    held = refusing("acquire", lambda node: Ok(0, node, "held"), 5 * S)
    for after in range(1 * MS, 100 * MS, 9 * MS):
        crowd = crew(held, S, 5 * S + after)
        operations = crowd.play()
        assert len(crowd.groups["us"].by_name) <= 2
        second = [op for op in operations if op.part_of == steps(operations, "work")[1].id]
        assert [op.f for op in second] == ["acquire", "job", "release"]
        assert all(op.completion is not None for op in operations)


def test_unanswered_acquire_is_indeterminate_and_retried_on_the_next_node() -> None:
    operations = crew(silent_at("n1"), S).play()
    first, second = steps(operations, "acquire")
    assert (first.asked, first.completion, second.asked, second.completion) == ("n1", UNKNOWN, "n2", DONE)
    assert first.process != second.process


@pytest.mark.parametrize("f", ["acquire", "job", "release"])
def test_indeterminate_step_retires_the_worker_process(f: str) -> None:
    for behave in (refusing(f, lambda _: Unsure("perhaps"), 3 * S), refusing(f, lambda _: Refused("no"), 3 * S)):
        operations = crew(behave, S, 8 * S).play()
        for op in operations:
            later = [other for other in operations if other.at > (op.ended or 0) and other.f != "work"]
            if op.completion is UNKNOWN and op.f != "work":
                assert all(other.process != op.process for other in later)


def test_job_is_indeterminate_if_the_resource_does_not_answer() -> None:
    operations = crew(silent_at("r1"), S).play()
    assert operations[0].completion is UNKNOWN
    assert [op.completion for op in steps(operations, "job")] == [UNKNOWN]
    assert [op.completion for op in steps(operations, "release")] == [DONE]


def test_job_fails_if_the_resource_refuses() -> None:
    operations = crew(refusing("job", lambda _: Refused("old token")), S).play()
    assert (operations[0].completion, operations[0].why) == (NOT, "old token")
    assert [op.completion for op in steps(operations, "release")] == [DONE]


# ── what befalls them


def test_paused_worker_continues_its_job_on_resume() -> None:
    crowd = crew(free, S)
    crowd.later(S + 50 * MS, lambda: worker(crowd).pause())
    crowd.later(9 * S, lambda: worker(crowd).resume())
    job = steps(crowd.play(), "job")[0]
    assert (job.at, job.completion) == (9 * S, DONE)


def test_paused_idle_worker_gets_no_job_until_it_resumes() -> None:
    crowd = crew(free, S, 3 * S, 6 * S, 6 * S + 1)
    crowd.later(2 * S, lambda: worker(crowd).pause())
    crowd.later(5 * S, lambda: worker(crowd).resume())
    assert [op.process for op in steps(crowd.play(), "work")] == [1, 2, 1, 2]


def test_crashed_worker_loses_its_job_and_returns_as_a_new_process() -> None:
    crowd = crew(free, S, 6 * S)
    crowd.later(S + 50 * MS, lambda: worker(crowd).crash())
    crowd.later(2 * S, lambda: worker(crowd).boot())
    operations = crowd.play()
    first, second = steps(operations, "work")
    assert (first.completion, first.ended, second.completion) == (UNKNOWN, 5 * S, DONE)
    assert len(crowd.groups["us"].by_name) == 1
    assert first.process != second.process
    assert [op.part_of for op in steps(operations, "job")] == [second.id]


def test_crash_during_an_acquire_makes_it_indeterminate() -> None:
    crowd = crew(free, S)
    crowd.later(S + MS, lambda: worker(crowd).crash())
    work, acquire = crowd.play()
    assert (acquire.completion, acquire.ended) == (UNKNOWN, S + MS)
    assert work.completion is UNKNOWN


def test_worker_tolerates_repeated_crashes_and_pauses_while_crashed() -> None:
    crowd = crew(free, S, 6 * S)
    for at, act in enumerate(("crash", "crash", "pause", "resume", "boot", "pause", "resume")):
        crowd.later(2 * S + at, lambda act=act: getattr(worker(crowd), act)())
    assert [op.completion for op in steps(crowd.play(), "work")] == [DONE, DONE]


# ── what the operator does


def test_shed_job_is_refused_and_frees_its_worker() -> None:
    crowd = crew(free, S, 2 * S, 3 * S)
    crowd.groups["us"].shed_ppm = 1_000_000
    crowd.later(2500 * MS, lambda: setattr(crowd.groups["us"], "shed_ppm", 0))
    works = steps(crowd.play(), "work")
    assert [(op.completion, op.why) for op in works] == [(NOT, "shed by the operator")] * 2 + [(DONE, "")]
    assert len(crowd.groups["us"].by_name) == 1
    assert crowd.groups["us"].open == 0


def test_workers_avoid_drained_nodes_and_follow_routes() -> None:
    crowd = crew(free, S, 3 * S, 5 * S)
    crowd.cluster.machines["n1"].drained = True
    crowd.later(4 * S, lambda: crowd.groups["us"].send_to("n3"))
    assert [op.asked for op in steps(crowd.play(), "acquire")] == ["n2", "n2", "n3"]


def test_job_waits_while_every_node_is_drained() -> None:
    crowd = crew(free, S)
    for name in ("n1", "n2"):
        crowd.cluster.machines[name].drained = True
    crowd.later(2 * S, lambda: setattr(crowd.cluster.machines["n2"], "drained", False))
    work, acquire, *_ = crowd.play()
    assert 2 * S <= acquire.at <= 2 * S + ACQUIRE_RETRY_US
    assert work.completion is DONE


# ── whatever happens


def storm(seed: int, kernel: str) -> Crowd:
    """Return workers facing random held locks, timeouts, refusals, pauses and crashes."""
    chance = random.Random(seed)
    table = [chance.random() for _ in range(997)]

    def behave(node: str, request: Request, now: int) -> Reply | None:
        draw = table[(now // MS + len(node + request.f)) % len(table)]
        if draw < 0.2:
            return None
        if draw < 0.3:
            return Unsure("perhaps")
        if draw < 0.4:
            return Refused("busy")
        return Ok(0, node, "held") if draw < 0.6 and request.f == "acquire" else free(node, request, now)

    crowd = crew(behave, *range(S, 12 * S, 200 * MS), kernel=kernel)

    def strike(act: str, place: int) -> None:
        everybody = list(crowd.groups["us"].by_name.values())
        one = everybody[place % len(everybody)]
        if act != "boot" or not one.owner.alive:
            getattr(one, act)()

    for _ in range(120):
        act = chance.choice(["pause", "resume", "resume", "crash", "boot", "boot"])
        at, place = chance.randrange(S + MS, 15 * S), chance.randrange(1000)
        crowd.later(at, lambda act=act, place=place: strike(act, place))
    return crowd


@pytest.mark.parametrize("seed", range(12))
def test_a_worker_never_holds_two_jobs_and_every_job_ends(seed: int) -> None:
    crowd = storm(seed, "stepped")
    operations = crowd.play(30 * S)
    assert all(op.completion is not None for op in steps(operations, "work"))
    assert crowd.groups["us"].open == 0
    asking: dict[int, Operation] = {}
    for op in operations:
        if op.f == "work":
            continue
        before = asking.get(op.process)
        assert before is None or (before.ended is not None and before.ended <= op.at), "one thing at a time"
        assert before is None or before.completion is not UNKNOWN, "who does not know asks for nothing more"
        asking[op.process] = op
    for _, request in crowd.heard:
        assert request.f in ("acquire", "job", "release")


@pytest.mark.parametrize("seed", [3, 7])
def test_kernels_give_equal_traces_with_lock_workers(seed: int) -> None:
    found = []
    for kernel in ("stepped", "live"):
        crowd = storm(seed, kernel)
        operations = [(op.id, op.process, op.f, op.at, op.ended, op.value) for op in crowd.play(20 * S)]
        found.append((crowd.timeline.trace.digest, operations))
    assert found[0] == found[1]
