"""A headline is held long enough to be read, but never outlasts what it says about the cluster."""

from dataclasses import replace
from itertools import groupby

import pytest

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.sim.stepped import run_stepped
from capgame.views import claims
from capgame.views.claims import Healthy
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.contradictions import is_contradicted
from capgame.views.shift.hold import MIN_READING_US, HeadlineHold
from capgame.views.shift.view import Headline
from tests.support.shift_moments import shipped_view_at, views_at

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
GOOD = Headline("ALL GOOD", "calm", "All served.", claims=(Healthy("", 0, S, correct=True),))
CUT, SLOW = Headline("CUT", "trouble", "n3 is cut off."), Headline("SLOW", "trouble", "n3 is slow.")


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


@pytest.mark.slow
@pytest.mark.parametrize("offer", ["one-and-one", "two-and-two"])
def test_banners_stay_long_enough_to_be_read(offer):
    frame_us, hold = S // 10, HeadlineHold()
    session = Session(configure_run(find_level("r-plus-w"), seed="SOSI7", offer=offer))
    tags = [
        hold.show(view.headline, view.now, view.now).tag for view in views_at(session, range(4 * S, 12 * S, frame_us))
    ]
    *finished, _ = (len([*frames]) * frame_us for _, frames in groupby(tags))
    assert min(finished, default=MIN_READING_US) >= MIN_READING_US


def test_a_headline_waits_until_the_last_has_been_read():
    hold = HeadlineHold()
    shown = [hold.show(headline, 4 * at, at) for headline, at in ((CUT, 0), (SLOW, S), (SLOW, MIN_READING_US))]
    assert shown == [CUT, CUT._replace(mood="past", age_us=4 * S), SLOW]


@pytest.mark.parametrize("sentence", ["{} of 20 requests failed: n{} is down.", "有{}个请求失败：n{}已宕机。"])
def test_headline_numbers_update_at_once_but_a_new_culprit_waits(sentence):
    first, more, other = (CUT._replace(sentence=sentence.format(*values)) for values in ((9, 1), (12, 1), (12, 2)))
    hold = HeadlineHold()
    shown = [hold.show(headline, at, at) for at, headline in enumerate((first, more, other))]
    assert shown == [first, more, more._replace(age_us=1)]


@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
def test_a_superseded_headline_shows_its_age_without_moving(size):
    view = shipped_view_at("first-cut", "KIWI", 20)
    held = replace(view, headline=view.headline._replace(age_us=3 * S // 2))
    before, after = (draw_shift(size, shown, RenderState()).text() for shown in (view, held))
    assert "2s ago" in after
    assert after.replace("2s ago", " " * 6).split() == before.split()


@pytest.mark.parametrize(("first", "second"), [(GOOD, CUT), (CUT, SLOW._replace(urgent=True))])
def test_outdated_good_news_and_urgent_news_bypass_the_hold(first, second):
    hold = HeadlineHold()
    assert [hold.show(first, 0, 0), hold.show(second, 1, 1)] == [first, second]
