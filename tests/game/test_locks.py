"""Locks with leases, workers that pause or crash while holding one, and fencing tokens."""

from __future__ import annotations

from dataclasses import astuple, replace
from functools import cache
from itertools import pairwise
from pathlib import Path

import pytest

from capgame.checkers.history.operation import Completion, Operation
from capgame.game.config import configure_run
from capgame.game.headless import HeadlessRun, run_level
from capgame.game.session import Session
from capgame.i18n import tr, tr_reason, tr_term
from capgame.levels.loader import load_file, load_text
from capgame.sim.stepped import run_stepped
from tests.support.quotes import QuotableText, answer_time, quote
from tests.support.written_ledgers import settle

WHOLE = load_file(Path(__file__).parent.parent / "levels" / "sleepy-worker.yaml")
LEVEL = replace(WHOLE, faults=WHOLE.faults[:2], duration_us=45_000_000)  # one sleeps, and one dies
S = 1_000_000


@cache
def played(offer: str) -> HeadlessRun:
    return run_level(LEVEL, strategy=offer)


def operations(run: HeadlessRun, f: str) -> list[Operation]:
    return [op for op in run.session.judge.history.operations if op.f == f]


@pytest.mark.slow
def test_paused_holder_with_an_expired_lease_causes_a_double_execution() -> None:
    run = played("raft")
    assert run.result.counts == {"double-execution": 1}
    assert run.result.anomalies[0].sentence == (
        tr("judge.job-done", who="dc1", key="l3", when=answer_time("28.0 s", by="r1"))
        + ", "
        + tr("judge.newer-job", who="dc4", when=answer_time("27.8 s", by="n1"), done=answer_time("27.9 s"))
    )


@pytest.mark.slow
def test_long_lease_prevents_double_execution_but_lowers_uptime() -> None:
    short, long = played("raft").result, played("long").result
    assert long.counts == {}
    assert long.uptime.value < short.uptime.value - 0.02


@pytest.mark.slow
def test_fencing_resource_refuses_the_paused_holder() -> None:
    run = played("fenced")
    assert run.result.counts == {}
    (refused,) = (op for op in operations(run, "job") if op.completion is Completion.FAIL)
    assert "has seen token" in refused.why


@pytest.mark.slow
def test_lock_tokens_strictly_increase() -> None:
    tokens: dict[str, list[int]] = {}
    for op in sorted(operations(played("raft"), "acquire"), key=lambda op: op.returned or 0):
        if op.completion is Completion.OK and not op.no:
            tokens.setdefault(op.key, []).append(op.value)
    assert len(tokens) == 4
    assert all(given == sorted(set(given)) for given in tokens.values())


def test_lock_of_a_dead_worker_is_freed_when_its_lease_expires() -> None:
    run = played("raft")
    dead = next(note for note in run.session.nemesis.begun if note.fault.word == "crash")
    grants = [op for op in operations(run, "acquire") if op.completion is Completion.OK and not op.no]
    held = max((op for op in grants if (op.ended or 0) <= dead.began), key=lambda op: op.ended or 0)
    following = next(op for op in grants if op.key == held.key and (op.ended or 0) > (held.ended or 0))
    assert 4.9 * S <= (following.ended or 0) - (held.ended or 0) <= 6 * S


def test_job_counts_as_one_request_whatever_its_steps() -> None:
    run = played("raft")
    works = operations(run, "work")
    assert run.result.uptime.offered == len(works)
    parts = {op.part_of for op in run.session.judge.history.operations if op.part_of}
    assert parts <= {op.id for op in works}
    assert all(op.ended is not None for op in works)


AWAKE = """
capgame: 1
id: awake
title: Awake
act: 4
cluster:
  regions: {{dc: {{nodes: n1 n2 n3 r1, clients: 3/s}}}}
  rtt: {{inside: 2ms}}
  resource: [r1]
strategies: {{it: {{{offer}, ttl: 5s}}}}
workload: {{kind: lock, hold: 800ms, locks: 2}}
deadline: {{read: 500ms, write: 3s}}
duration: 15s
seed: KIWI
faults: [{{at: 8s, clock: n1, jump: 10s}}]
score: {{uptime: 50%}}
"""


@pytest.mark.sampled
@pytest.mark.parametrize("offer", ["is: raft, leader: n1", "is: chain", "is: primary-backup, primary: n1"])
def test_clock_jump_does_not_end_a_lease(offer: str) -> None:
    """No worker pauses here, and the leader's wall clock jumps ten seconds ahead."""
    run = run_level(load_text(AWAKE.format(offer=offer)))
    assert run.result.counts == {}
    assert len(operations(run, "job")) > 20


HANDED = """
capgame: 1
id: handed
title: Handed
act: 4
cluster:
  regions: {dc: {nodes: n1 n2 n3 r1, clients: 1/s}}
  rtt: {inside: 2ms}
  lag: {n2: 1s, n3: 1s}
  resource: [r1]
strategies:
  async: {is: primary-backup, primary: n1, ttl: 20s, tokens: on, replication: async}
  sync: {is: primary-backup, primary: n1, ttl: 20s, tokens: on, replication: sync}
workload: {kind: lock, hold: 5s, locks: 6}
deadline: {read: 500ms, write: 9s}
duration: 18s
seed: KIWI
faults: [{at: 6500ms, crash: n1}, {at: 6500ms, for: 11s, pause: holder}]
moves: {budget: 9, allow: [promote]}
score: {uptime: 50%}
"""


@pytest.mark.slow
def test_unreplicated_grant_is_reissued_with_the_same_token_after_failover() -> None:
    lost, kept = (run_level(load_text(HANDED), strategy=way, moves=["6.6s promote n2"]) for way in ("async", "sync"))
    assert lost.result.counts == {"double-execution": 1}
    assert kept.result.counts == {}
    (wrong,) = lost.result.anomalies
    assert QuotableText(wrong.sentence).startswith(
        quote("judge.job-done", who="dc1", key="l2", when=answer_time("17.5 s", by="r1"))
        + ", "
        + quote("judge.newer-job", who="dc8")
    )
    tokens = [op.value for op in operations(lost, "acquire") if op.key == "l2" and op.completion is Completion.OK]
    assert tokens.count(1) == 2


NO_RESOURCE = """
capgame: 1
id: no-resource
title: No Resource
act: 4
cluster:
  regions: {dc: {nodes: n1 n2 n3 r1, clients: 3/s}}
  rtt: {inside: 2ms}
  resource: [r1]
strategies: {raft: {leader: n1}}
workload: {kind: lock, locks: 4}
deadline: 500ms
duration: 20s
seed: KIWI
faults: [{at: 8s, for: 5s, crash: r1}]
score: {uptime: 50%}
"""


def test_resource_outage_lowers_every_bound_and_blames_no_replica() -> None:
    """All replicas answer. Some jobs wait for r1; the others for a lock that one of those holds."""
    run = run_level(load_text(NO_RESOURCE))
    away = [op for op in operations(run, "work") if 8 * S <= op.at < 13 * S]
    offered, within_reach = run.result.uptime.offered, run.result.uptime.ceilings
    assert set(astuple(within_reach)) == {(offered - len(away)) / offered}
    sentences = {cause.sentence for cause in run.result.refusals if cause.ceiling == "nobody"}
    late = tr("refusals.late-once", took=808, promised=500)  # asked for just before r1 was back
    assert sentences == {
        tr("refusals.unanswered", subject=tr_term("jobs"), nodes="r1"),
        tr("refusals.had", subject=tr_term("jobs"), why=tr_reason("no lock in time")),
        late,
    }


def test_unused_resource_outage_does_not_lower_the_bounds() -> None:
    spare = NO_RESOURCE.replace("n3 r1", "n3 r1 r2").replace("[r1]", "[r1, r2]").replace("crash: r1", "crash: r2")
    within_reach = run_level(load_text(spare)).result.uptime.ceilings
    assert set(astuple(within_reach)) == {1.0}


def test_job_longer_than_its_deadline_makes_every_bound_zero() -> None:
    long = NO_RESOURCE.replace("locks: 4}", "locks: 4, hold: 600ms}")
    assert set(astuple(run_level(load_text(long)).result.uptime.ceilings)) == {0.0}


@pytest.mark.slow
@pytest.mark.parametrize("offer", ["raft", "fenced"])
def test_grants_of_one_lock_never_overlap(offer: str) -> None:
    """A release or a full lease lies between them."""
    grants: dict[str, list[Operation]] = {}
    for op in operations(played(offer), "acquire"):
        if op.completion is Completion.OK and not op.no:
            grants.setdefault(op.key, []).append(op)
    released = {(op.key, op.value): op for op in operations(played(offer), "release")}
    for lock, given in grants.items():
        for one, other in pairwise(given):
            release = released.get((lock, one.value))
            gap = (other.ended or 0) - (one.at)
            assert (release is not None and release.at <= (other.ended or 0)) or gap >= 5 * S


def after_amnesia() -> Session:
    """Return a session in which the lock service has forgotten a release and just answered "held" to a job."""
    forgets = "  - {at: 2s, lose-sync: [n1, n2, n3]}\n  - {at: 8s, for: 200ms, crash: [n1, n2, n3], disk: lose}\n"
    level = load_text(WHOLE.source.replace("faults:\n", f"faults:\n{forgets}"))
    session = Session(configure_run(replace(level, faults=level.faults[:2], duration_us=24 * S), offer="raft"))
    run_stepped(session.advance(9_600_000))
    assert session.judge.charges == []
    return session


@pytest.mark.slow
def test_job_with_a_wrong_step_is_charged_once_when_it_ends() -> None:
    session = after_amnesia()
    run_stepped(session.advance(24 * S))

    steps = [session.judge.history.operations[one.anomaly.operations[0] - 1] for one in session.judge.charges]
    assert {one.f for one in steps} == {"acquire"}
    assert len({one.part_of for one in steps}) == len(steps)


def test_unfinished_job_is_charged_for_its_wrong_step_at_settle() -> None:
    judge = after_amnesia().judge
    settle(judge, {})
    assert {one.anomaly.kind for one in judge.charges} == {"stale-read"}
