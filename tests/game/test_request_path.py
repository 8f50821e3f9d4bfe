"""A request has one path, whether it is followed live, on either kernel, or in a repeat of the run."""

from collections import Counter

import pytest

from capgame.game.request_path import RequestPath
from capgame.sim.causality import MessageTracer
from capgame.sim.stepped import run_headless
from tests.support.one_key_sessions import new_session
from tests.tools.soak.classic_bugs import ABD, loaded


def play(session):
    run_headless(session.timeline, lambda: session.advance(session.duration))
    return [session.request_report(index) for index in (0, 1)]


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", ["raft", "majority", "quorum", "primary-backup", "chain", "crdt", "causal"])
def test_live_path_equals_the_one_from_a_full_recording_and_tracing_keeps_the_digest(strategy):
    cut = "{at: 900ms, for: 600ms, cut: n3 | n1 n2}"
    live, recorded, plain = (new_session(strategy, cut, kernel=kernel) for kernel in ("live", "stepped", "stepped"))
    recorded.service.requests.traces_paths = plain.service.requests.traces_paths = False
    messages = []
    MessageTracer(recorded.cluster, messages.append)
    reports, _, _ = map(play, (live, recorded, plain))
    for report in reports:
        path = RequestPath(recorded.cluster, recorded.judge.history.operations, report.operation.id)
        for message in messages:
            path.observe(message)
        assert tuple(path.hops) == report.path != ()
    assert live.timeline.trace.digest == recorded.timeline.trace.digest == plain.timeline.trace.digest


def test_requests_at_one_node_and_instant_keep_their_own_messages():
    with loaded(ABD.read_text()) as name:
        session = new_session(name)
        write, read = play(session)
    rounds = {"Query": 2, "Has": 2, "Store": 2, "Stored": 2, "Ok": 1}
    assert Counter(hop.message for hop in write.path) == {"Write": 1, **rounds}
    assert Counter(hop.message for hop in read.path) == {"Read": 1, **rounds}
    assert [hop.message for hop in write.path if hop.carries_request] == ["Write", "Store", "Store"]
    assert session.cluster.observer is None


@pytest.mark.parametrize(
    ("fault", "lost"),
    [("{at: 1018ms, for: 1s, cut: n3 | n2}", True), ("{at: 1018ms, for: 70s, pause: n3}", False)],
)
def test_message_in_flight_is_lost_to_a_cut_but_not_to_a_long_pause(fault, lost):
    with loaded(ABD.read_text()) as name:
        write, _ = play(new_session(name, fault, rate=1, seconds=75))
    assert [hop.lost for hop in write.path if (hop.message, hop.target) == ("Store", "n3")] == [lost]
