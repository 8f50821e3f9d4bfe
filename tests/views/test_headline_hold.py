"""A headline that is held up to be read never outlasts what it says about the cluster."""

from dataclasses import replace

import pytest

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.loader import load_text
from capgame.sim.stepped import run_stepped
from capgame.views import claims
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.contradictions import is_contradicted
from capgame.views.shift.hold import HeadlineHold
from capgame.views.shift.view import Headline

S = 1_000_000
LEVEL = """
capgame: 1
id: hold
cluster:
  regions: {{us: {{nodes: n1 n2, clients: 10/s}}, eu: {{nodes: n3, clients: 10/s}}}}
  rtt: {{inside: 2ms, us~eu: 80ms}}
strategies: {{raft: {{leader: n1}}}}
workload: {{kind: register}}
duration: 20s
faults: [{faults}]
score: {{uptime: 10%}}
"""
CUT_AND_CRASH = "{at: 1s, for: 5s, cut: us | eu}, {at: 3s, for: 3s, crash: n1}"


def new_session(faults):
    return Session(configure_run(load_text(LEVEL.format(faults=faults))))


def view_at(session, at):
    run_stepped(session.advance(at))
    return build_shift_view(session)


def shown_headline(hold, view):
    hold.release_if_contradicted(view)
    return hold.show(view.headline, view.now, view.now)


@pytest.mark.slow
def test_no_headline_denies_a_majority_or_a_leader_that_the_cluster_has():
    session = new_session(CUT_AND_CRASH)
    hold = HeadlineHold()
    denials = 0
    for at in range(3 * S, 10 * S, S // 5):
        view = view_at(session, at)
        assert not any(is_contradicted(claim, view) for claim in view.headline.claims)
        sentence = shown_headline(hold, view).sentence
        if "can't reach a majority" in sentence or "is down" in sentence:
            denials += 1
            assert session.nemesis.active, sentence
        if "no leader" in sentence:
            assert not any(node.leads for node in view.nodes), sentence
    assert denials


@pytest.mark.parametrize(
    ("fault", "claim"),
    [
        ("crash: n3", claims.NodeDown("n3", 0)),
        ("pause: n3", claims.NodeDown("n3", 0, paused=True)),
        ("cut: us | eu", claims.NoMajority("", "n3", 0, ("n1", "n2", "n3"))),
        ("cut: us | eu", claims.CutOff(("n3",), ("n1",), 0)),
        ("cut: us | eu", claims.CutOff(("c:eu",), ("n1",), 0)),
        ("cut: us | eu", claims.FaultActive("cut", "us | eu", S // 10, 0)),
        ("slow: n3, factor: 4", claims.NodeImpaired("", "n3", 0, claims.Condition.SLOW)),
        ("disk-full: n3", claims.NodeImpaired("", "n3", 0, claims.Condition.DISK_FULL)),
    ],
)
def test_a_cause_is_held_only_while_its_fault_lasts(fault, claim):
    session = new_session(f"{{at: 100ms, for: 400ms, {fault}}}")
    first = Headline("FIRST", "trouble", "", claims=(claims.Culprit("", "eu", ("n3",), claim),))
    second = Headline("SECOND", "trouble", "")
    hold = HeadlineHold()
    frames = (200_000, first), (499_999, second), (500_000, second)
    tags = [shown_headline(hold, replace(view_at(session, at), headline=latest)).tag for at, latest in frames]
    assert tags == ["FIRST", "FIRST", "SECOND"]


def test_only_the_node_that_leads_may_be_called_the_leader():
    view = view_at(new_session(""), S // 10)
    statements = claims.Leader("", "n1", 0), claims.Leader("", "n2", 0), claims.NoLeader("", 0)
    assert [is_contradicted(claim, view) for claim in statements] == [False, True, True]


def test_a_count_of_past_requests_is_held_although_the_fault_is_over():
    failing = claims.RequestsFailing("", ("eu",), 0, S, (claims.Failure.REFUSED,), 3, 7)
    assert not is_contradicted(failing, view_at(new_session(""), S // 10))
