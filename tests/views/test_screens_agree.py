"""Refusals, previews, the map and the debrief use the same names."""

from __future__ import annotations

import re

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.sim.moves import Move
from capgame.values.units import SECOND_US
from capgame.views.debrief.view import debrief_view
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.timeline import fault_spans
from tests.analyses.account.reading import main_view
from tests.support.every_verb import level, run_until
from tests.support.previews import instant_preview, preview_now
from tests.support.shift_moments import shipped_view_at, views_at

S = 1_000_000


@pytest.mark.parametrize(("verb", "target"), [("route", "home"), ("route", "n3"), ("shed", "0")])
def test_a_pointless_move_names_its_region_as_the_map_does(verb, target):
    session = run_until(find_level("first-cut"), SECOND_US)
    assert "EU" in session.operator.why_no_effect(Move(verb, ("eu", target))).split()


def test_a_group_with_several_nodes_lists_them_in_words():
    session = run_until(find_level("first-cut"), 25 * SECOND_US)
    assert preview_now(session, Move("route", ("us",))).sentence == tr("preview.asks", group="US", nodes="n1 and n2")


@pytest.mark.parametrize("name", ["sold-out", pytest.param("43-seconds", marks=pytest.mark.slow)])
def test_the_debrief_labels_faults_as_the_shift_did(name):
    level = find_level(name)
    run = run_level(level)
    during = {span.label for span in fault_spans(run.judged) if span.kind == "cut"}
    after = {
        fault.description for row in debrief_view(ScoredRun(level, run.result)).timeline.rows for fault in row.faults
    }
    assert during
    assert during <= after


@pytest.mark.slow
def test_the_debrief_blames_the_side_that_the_map_marked():
    level = find_level("sold-out")
    cause = main_view(level, strategy="crdt").cause
    assert cause.index("EUROPE") < cause.index("AMERICA")  # the side that is cut off comes first


@pytest.mark.parametrize(
    ("name", "offer", "seed", "second"),
    [("odd-one-out", "majority", "VADE4", 14), ("r-plus-w", "one-and-one", "SOSI7", 5)],
)
def test_leaderless_replica_count_and_lag_add_up(name, offer, seed, second):
    nodes = build_shift_view(run_until(find_level(name), second * SECOND_US, offer=offer, seed=seed)).nodes
    assert any(node.lag for node in nodes)
    assert len({node.newest - node.lag for node in nodes}) == 1


def test_a_backup_of_a_dead_primary_is_not_said_to_have_no_lag():
    session = run_until(find_level("keep-the-receipt"), 8 * SECOND_US, offer="async")
    assert instant_preview(session, "promote n2").text == tr("preview.tag-freshest")


@pytest.mark.parametrize(
    ("fault", "moves", "is_over"),
    [
        ("clock: n4, jump: 20s", ["3s clock n4"], True),
        ("clock: eu, jump: 20s", ["2s clock n5", "3s clock n4"], True),
        ("clock: eu, jump: 20s", ["3s clock n4"], False),
        ("clock: n4, jump: 20s, drift: 10%", ["3s clock n4"], False),
        ("clock: leader, jump: 20s", [], False),
    ],
)
def test_debrief_ends_a_clock_fault_where_the_shift_did(fault, moves, is_over):
    shift = level("raft", faults=(f"at: 1s, {fault}",), duration="6s", rates=("2/s", "2/s"))
    run = run_level(shift, moves=moves)
    (fault,) = (fault for row in debrief_view(ScoredRun(shift, run.result)).timeline.rows for fault in row.faults)
    assert fault.ends.high == fault_spans(run.judged)[0].ends
    assert (fault.ends.high < 6 * S, fault.never_ends) == (is_over, not is_over)


def test_the_map_and_the_timeline_call_the_same_side_cut_off():
    view = shipped_view_at("43-seconds", "RISE6", 34)
    assert [region.name for region in view.regions if region.cut_off] == ["west"]
    assert view.faults[-1].label == tr("faults.cut-label", side="WEST and cloud", other="EAST")


@pytest.mark.slow
def test_the_map_marks_the_region_of_the_node_that_the_banner_names():
    view = shipped_view_at("ten-million-likes", "BISA4", 57)
    (region,) = (region for region in view.regions if region.cut_off)
    assert set(re.findall(r"\bn\d", view.headline.sentence)) == set(region.nodes) == {"n1"}


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", ["raft", "crdt", "causal"])
def test_regions_are_capitalized_as_on_the_map(strategy):
    faults = ("at: 1s, for: 4s, cut: us | eu", "at: 6s, for: 3s, link: us <-> eu, delay: 300ms, unseen: 2s")
    session = Session(configure_run(level(strategy, faults=(*faults, "at: 10s, for: 3s, cut: 'c:eu | n4 n5'"))))
    texts = {
        text
        for view in views_at(session, range(S, 15 * S, S))
        for text in (view.headline.sentence, *(line.text for line in view.log), *(span.label for span in view.faults))
    }
    assert any("EU" in text for text in texts)
    assert [text for text in texts if re.search(r"\b(eu|us)\b", text)] == []
