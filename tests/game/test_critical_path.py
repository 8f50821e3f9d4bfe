"""The legs of a request, compared with the level's round trips and with a plain count of a majority."""

from typing import NamedTuple

import pytest

from capgame.game.config import configure_run
from capgame.game.critical_path import critical_path
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.sim.causality import SentMessage
from capgame.sim.stepped import run_stepped
from capgame.strategies import STRATEGIES, Write, on
from capgame.values.legs import CUSTOMER, LegKind
from tests.support.beginner_strategies import NeverReplicates
from tests.support.paths import MS, REGION_OF, S, round_trip_ms, row_level, watched_until

SYNCS_MS = 3  # the disks' share of a leg, at most
TICKETS = "{kind: tickets, seats: 60, reserve: 60%, list: 40%}"
STORM = """
faults:
  - {at: 1s, for: 2s, cut: cape | bay mesa glen}
  - {at: 2s, for: 3s, slow: n3, factor: 30}
  - {at: 3500ms, for: 1s, pause: n1}
  - {at: 5s, for: 2s, link: bay <-> cape, loss: 30%}
  - {at: 6s, crash: n2}
"""


def paths(session, group, f=""):
    """Return the group's requests that have lately ended, each with its legs."""
    operations = session.judge.history.operations
    ended = [op for op in operations if op.ended and op.ended > session.now - 2 * S and not op.part_of]
    chosen = [op for op in ended if op.group == group and f in ("", op.f)]
    assert chosen
    return [(op, critical_path(session.service, op, op.ended)) for op in chosen]


def ends(legs):
    return [(leg.kind, leg.source, leg.target) for leg in legs]


def assert_is_round_trip(leg, region):
    expected_ms = round_trip_ms(leg.source or region, leg.target)
    assert expected_ms * MS <= leg.time_us <= (expected_ms + SYNCS_MS) * MS


def nearest(node, count):
    """Return a node and those nearest to it, `count` in all."""
    return sorted(REGION_OF, key=lambda other: (other != node, round_trip_ms(node, other)))[:count]


@pytest.mark.parametrize("leader", ["n1", "n3"])
def test_a_raft_write_goes_to_the_leader_and_waits_for_the_nearest_majority(leader):
    for op, legs in paths(watched_until(row_level(f"raft: {{leader: {leader}}}"), 3), "cape", "write"):
        ask, forward, quorum = legs
        assert ends([ask, forward]) == [(LegKind.TRIP, CUSTOMER, op.asked), (LegKind.TRIP, op.asked, leader)]
        assert (quorum.kind, quorum.source, quorum.replied) == (LegKind.QUORUM, leader, ("n1", "n2", "n3"))
        assert quorum.missing == ("n4", "n5")
        assert round_trip_ms(leader, quorum.target) == 40
        for leg in legs:
            assert_is_round_trip(leg, "cape")


def test_a_read_index_waits_for_a_round_that_other_requests_may_have_started():
    reads = paths(watched_until(row_level("raft: {leader: n1, reads: index}"), 3), "cape", "read")
    for _, legs in reads:
        assert (legs[-1].kind, legs[-1].target, list(legs[-1].replied)) == (LegKind.QUORUM, "n3", nearest("n1", 3))
        assert_is_round_trip(legs[-1], "cape")
    assert any((LegKind.WAIT, "n1", "n1") in ends(legs) for _, legs in reads)


def test_a_read_under_a_lease_ends_at_the_leader():
    for op, legs in paths(watched_until(row_level("raft: {leader: n1, reads: lease}"), 3), "cape", "read"):
        assert ends(legs) == [(LegKind.TRIP, CUSTOMER, op.asked), (LegKind.TRIP, op.asked, "n1")]


def test_a_write_to_a_majority_of_registers_has_two_rounds():
    for op, (_, *rounds) in paths(watched_until(row_level("majority: {}"), 3), "cape", "write"):
        assert [(leg.kind, leg.source, leg.target) for leg in rounds] == [(LegKind.QUORUM, op.asked, "n3")] * 2
        assert all(set(leg.replied) == set(nearest(op.asked, 3)) for leg in rounds)


@pytest.mark.parametrize("size", [2, 3])
def test_a_quorum_has_as_many_replies_as_its_knob_says_also_if_the_coordinator_has_no_copy(size):
    session = watched_until(row_level(f"quorum: {{n: 3, r: {size}, w: {size}}}", jitter="10%"), 3)
    quorums = [legs[-1] for _, legs in paths(session, "cape")]
    assert {(len(leg.replied), len(leg.missing)) for leg in quorums} == {(size, 3 - size)}
    assert {leg.source in leg.replied for leg in quorums} == {True, False}


def test_a_synchronous_primary_waits_for_its_furthest_backup():
    session = watched_until(row_level("primary-backup: {primary: n1, replication: sync}"), 3)
    for _, legs in paths(session, "mesa", "write"):
        assert (legs[-1].kind, legs[-1].source, REGION_OF[legs[-1].target]) == (LegKind.QUORUM, "n1", "cape")
        assert_is_round_trip(legs[-1], "mesa")


def test_a_write_passes_along_a_chain():
    for op, legs in paths(watched_until(row_level("chain: {}"), 3), "mesa", "write"):
        assert [leg.target for leg in legs] == [op.asked, "n1", "n2", "n3", "n4", "n5"]
        for leg in legs:
            assert_is_round_trip(leg, "mesa")


@pytest.mark.parametrize("strategy", ["crdt: {}", "primary-backup: {primary: n3, replication: async}"])
def test_replication_that_nobody_waits_for_is_not_on_the_path(strategy):
    for _, legs in paths(watched_until(row_level(strategy), 3), "mesa", "write"):
        assert ends(legs) == [(LegKind.TRIP, CUSTOMER, "n3")]


class Copy(NamedTuple):
    value: int


class Copied(NamedTuple):
    pass


class Dawdler(NeverReplicates):
    """Waits for 25 ms, and then for four copies of a write."""

    @on(Write)
    async def write(self, _source, write):
        await self.sleep(25 * MS)
        await self.quorum(Copy(write.value), need=4, within=S)
        return self.update(write)

    @on(Copy)
    def copy(self, _source, _copy):
        return Copied()


def test_a_users_strategy_needs_no_help(monkeypatch):
    monkeypatch.setitem(STRATEGIES, "dawdler", Dawdler)
    for op, (_, wait, quorum) in paths(watched_until(row_level("dawdler: {}", jitter="2%"), 3), "cape", "write"):
        assert (wait.kind, wait.target, wait.time_us) == (LegKind.WAIT, op.asked, 25 * MS)
        assert (REGION_OF[quorum.target], len(quorum.replied), len(quorum.missing)) == ("bay", 4, 1)
        assert quorum.time_us == pytest.approx(100 * MS, rel=0.02)


def test_time_in_a_slow_replicas_queue_is_a_leg_of_its_own():
    level = row_level(extra="faults: [{at: 0s, slow: n3, factor: 15}]")
    writes = paths(watched_until(level, 3), "bay", "write")
    assert all((LegKind.QUEUE, "n3", "n3") in ends(legs) for _, legs in writes)
    assert min(leg.time_us for _, legs in writes for leg in legs if leg.kind is LegKind.QUEUE) >= 15 * MS


def test_a_request_that_lacks_a_majority_names_who_replied_and_who_did_not():
    level = row_level("majority: {}", extra="faults: [{at: 0s, cut: cape | bay mesa glen}]")
    for op, (_, silence) in paths(watched_until(level, 3), "cape"):
        assert (silence.kind, silence.source) == (LegKind.SILENCE, op.asked)
        assert (silence.replied, silence.missing) == (("n4", "n5"), ("n1", "n2", "n3"))


def test_a_request_is_followed_through_the_primary_to_the_backup_that_is_down():
    level = row_level("primary-backup: {primary: n1, replication: sync}", extra="faults: [{at: 1s, crash: n5}]")
    op, legs = paths(watched_until(level, 3), "mesa", "write")[-1]
    assert op.completion == "info"
    assert ends(legs) == [(LegKind.TRIP, CUSTOMER, "n3"), (LegKind.TRIP, "n3", "n1"), (LegKind.SILENCE, "n1", "n5")]


def test_a_refusal_is_put_at_the_node_that_made_it():
    session = watched_until(row_level(extra="moves: {budget: 1, allow: [freeze]}"), 0)
    assert session.submit("freeze n1").accepted
    run_stepped(session.advance(5 * S))
    for _, legs in paths(session, "mesa", "write"):
        assert ends(legs)[1:] == [(LegKind.TRIP, "n3", "n1"), (LegKind.REFUSAL, "n1", "n1")]


@pytest.mark.parametrize("identity", ["on", "off"])
def test_a_retry_counts_the_time_until_the_attempt_that_succeeded(identity):
    workload = f"{{kind: register, keys: 50, retry: 1, identity: {identity}}}"
    session = watched_until(row_level("crdt: {}", workload=workload, extra="faults: [{at: 1s, crash: n4}]"), 2)
    retried = [legs for op, legs in paths(session, "cape") if op.attempts == 2]
    assert retried
    for legs in retried:
        assert ends(legs) == [(LegKind.RETRY, CUSTOMER, "n4"), (LegKind.TRIP, CUSTOMER, "n5")]
        assert legs[0].time_us >= 130 * MS


def test_a_job_under_a_lock_has_its_steps_and_its_own_work_between_them():
    session = watched_until(find_level("the-undead-leader"), 2)
    op, legs = next((op, legs) for op, legs in paths(session, "dc") if legs[0].kind is LegKind.TRIP)
    *_, quorum, work, result = legs
    assert (quorum.kind, work.kind, work.target) == (LegKind.QUORUM, LegKind.WAIT, CUSTOMER)
    assert (result.kind, (result.target,)) == (LegKind.TRIP, session.cluster.geography.resource)
    assert sum(leg.time_us for leg in legs) == op.ended - op.at


def test_a_reply_that_is_on_its_way_when_the_customer_gives_up_is_no_silence():
    workload = "{kind: lock, locks: 1, work: 100%, hold: 400ms}"
    session = watched_until(row_level(workload=workload, deadline="1s", cluster="resource: [n5]"), 6)
    given_up = [legs for group in ("glen", "cape") for op, legs in paths(session, group) if op.completion != "ok"]
    assert any(legs[-1].kind is LegKind.TRIP for legs in given_up)
    assert not any(leg.kind is LegKind.SILENCE for legs in given_up for leg in legs)  # the level has no fault


@pytest.mark.slow
@pytest.mark.parametrize(
    ("strategy", "workload"),
    [
        *((name, TICKETS if name == "escrow" else "{kind: register, retry: 1}") for name in STRATEGIES),
    ],
)
def test_legs_add_up_to_the_requests_time_under_faults(strategy, workload):
    level = row_level(f"{strategy}: {{}}", workload=workload, jitter="10%", deadline="600ms", extra=STORM)
    session = watched_until(level, 0)
    for second in (2, 4, 6, 8):
        run_stepped(session.advance(second * S))
        for group in ("glen", "cape"):
            for op, legs in paths(session, group):
                assert sum(leg.time_us for leg in legs) == op.ended - op.at
                assert all(leg.time_us >= 0 for leg in legs)


@pytest.mark.slow
@pytest.mark.parametrize("strategy", ["raft", "quorum", "crdt"])
def test_tracing_changes_no_digest_and_keeps_no_evidence(strategy):
    config = configure_run(row_level(f"{strategy}: {{}}", jitter="10%", extra=STORM))
    watched, headless = Session(config, watched=True), Session(config)
    for session in (watched, headless):
        run_stepped(session.advance(8 * S))
    assert watched.timeline.trace.digests == headless.timeline.trace.digests
    assert (headless.cluster.observer, headless.timeline.observer) == (None, None)
    evidence = watched.cluster.evidence
    assert not any((evidence.rejections, evidence.read_states, evidence.failed_reads))


class Ball(NamedTuple):
    pass


class PingPong(NeverReplicates):
    """Keeps one message going for ever, each the cause of the next."""

    async def main(self):
        if self.name == "n1":
            await self.sleep(MS)
            self.send("n3", Ball())

    @on(Ball)
    def ball(self, source, ball):
        self.send(source, ball)


def test_an_endless_exchange_is_not_kept_alive_through_its_causes(monkeypatch):
    monkeypatch.setitem(STRATEGIES, "ping-pong", PingPong)
    session = watched_until(row_level("ping-pong: {}"), 20)
    message: SentMessage = next(m for m in session.service.recent_trace.between(19 * S, 20 * S) if m.body == Ball())
    while message.trigger is not None:
        message = message.trigger
    assert 14 * S < message.sent_us < 17 * S
    assert not session.service.recent_trace.between(0, 15 * S)
