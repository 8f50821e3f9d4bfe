"""Moments at which the screen once said something false or unreadable, and the rules that now prevent that."""

from __future__ import annotations

import re
from dataclasses import replace
from itertools import groupby

import pytest

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.sim.stepped import run_stepped
from capgame.views.claims import Healthy, RequestsFailing
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.hold import MIN_READING_US, HeadlineHold
from capgame.views.shift.quiet import QUIET_AFTER_MOVE_US, is_quiet
from capgame.views.shift.view import Headline, ShiftView
from capgame.week import Week, week_seed
from capgame.week.troubles import ORDERS, PROFILES
from tests.support.every_verb import level, run_until

S = 1_000_000
GOOD = Headline("ALL GOOD", "calm", "All served.", claims=(Healthy("", 0, S, correct=True),))
CUT, SLOW = Headline("CUT", "trouble", "n3 is cut off."), Headline("SLOW", "trouble", "n3 is slow.")


def views(session: Session, times_us: range) -> list[ShiftView]:
    seen = []
    for at in times_us:
        run_stepped(session.advance(at))
        seen.append(build_shift_view(session))
    return seen


def view_at(name: str, seed: str, second: int) -> ShiftView:
    return build_shift_view(run_until(find_level(name), second * S, seed=seed))


@pytest.mark.parametrize("shown", [ORDERS, PROFILES])
@pytest.mark.slow
def test_shift_is_neither_calm_nor_fast_forwarded_while_every_order_fails(shown):
    week = Week(week_seed("2026-12-21"), fair=False)
    week.begin_night("")
    session, dusk = week.session, week.session.now
    run_stepped(session.advance(dusk + 10 * S))
    assert week.submit("restart n4").accepted
    session.shown = shown
    for second in range(11, 22):
        run_stepped(session.advance(dusk + second * S))
        assert session.orders.judge.meters.group_window("us", session.now).served == 0
        assert build_shift_view(session).headline.mood == "trouble"
        assert not is_quiet(session, decision_window_us=QUIET_AFTER_MOVE_US)


@pytest.mark.slow
def test_failures_during_an_election_are_counted_and_not_called_fine():
    view = view_at("odd-one-out", "VADE4", 42)
    failing = next(claim for claim in view.headline.claims if isinstance(claim, RequestsFailing))
    assert view.headline.mood == "trouble"
    assert 2 * failing.count > failing.total
    assert view.headline.sentence.startswith(tr("headline.failed", count=failing.count, total=failing.total, seconds=2))


def test_the_map_and_the_timeline_call_the_same_side_cut_off():
    view = view_at("43-seconds", "RISE6", 34)
    assert [region.name for region in view.regions if region.cut_off] == ["west"]
    assert view.faults[-1].label == tr("faults.cut-label", side="WEST and cloud", other="EAST")


@pytest.mark.slow
def test_the_map_marks_the_region_of_the_node_that_the_banner_names():
    view = view_at("ten-million-likes", "BISA4", 57)
    (region,) = (region for region in view.regions if region.cut_off)
    assert set(re.findall(r"\bn\d", view.headline.sentence)) == set(region.nodes) == {"n1"}


@pytest.mark.slow
@pytest.mark.parametrize("offer", ["one-and-one", "two-and-two"])
def test_banners_stay_long_enough_to_be_read(offer):
    frame_us, hold = S // 10, HeadlineHold()
    session = Session(configure_run(find_level("r-plus-w"), seed="SOSI7", offer=offer))
    tags = [hold.show(view.headline, view.now, view.now).tag for view in views(session, range(4 * S, 12 * S, frame_us))]
    *finished, _ = (len([*frames]) * frame_us for _, frames in groupby(tags))
    assert min(finished, default=MIN_READING_US) >= MIN_READING_US


def test_a_few_failures_among_late_answers_do_not_change_the_headline():
    session = Session(configure_run(find_level("r-plus-w"), seed="SOSI7", offer="two-and-two"))
    headlines = [view.headline for view in views(session, range(4 * S, 10 * S, S))]
    assert {headline.tag for headline in headlines} == {tr("headline.tag-late", group="HALL")}
    assert all(tr("faults.every-delay-label") in headline.sentence for headline in headlines)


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
    view = view_at("first-cut", "KIWI", 20)
    held = replace(view, headline=view.headline._replace(age_us=3 * S // 2))
    before, after = (draw_shift(size, shown, RenderState()).text() for shown in (view, held))
    assert "2s ago" in after
    assert after.replace("2s ago", " " * 6).split() == before.split()


@pytest.mark.parametrize(("first", "second"), [(GOOD, CUT), (CUT, SLOW._replace(urgent=True))])
def test_outdated_good_news_and_urgent_news_bypass_the_hold(first, second):
    hold = HeadlineHold()
    assert [hold.show(first, 0, 0), hold.show(second, 1, 1)] == [first, second]


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", ["raft", "crdt", "causal"])
def test_regions_are_capitalized_as_on_the_map(strategy):
    faults = ("at: 1s, for: 4s, cut: us | eu", "at: 6s, for: 3s, link: us <-> eu, delay: 300ms, unseen: 2s")
    session = Session(configure_run(level(strategy, faults=(*faults, "at: 10s, for: 3s, cut: 'c:eu | n4 n5'"))))
    texts = {
        text
        for view in views(session, range(S, 15 * S, S))
        for text in (view.headline.sentence, *(line.text for line in view.log), *(span.label for span in view.faults))
    }
    assert any("EU" in text for text in texts)
    assert [text for text in texts if re.search(r"\b(eu|us)\b", text)] == []
