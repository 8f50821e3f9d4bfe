"""Refusals, previews, the map and the debrief use the same names."""

from __future__ import annotations

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.moves import Move
from capgame.values.units import SECOND_US
from capgame.views.debrief.view import debrief_view
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.timeline import fault_spans
from tests.account.reading import main_view
from tests.support.every_verb import run_until
from tests.support.previews import instant_preview, preview_now


@pytest.mark.parametrize(("verb", "target"), [("route", "home"), ("route", "n3"), ("shed", "0")])
def test_a_pointless_move_names_its_region_as_the_map_does(verb, target):
    session = run_until(find_level("first-cut"), SECOND_US)
    assert "EU" in session.operator.moot(Move(verb, ("eu", target))).split()


def test_a_group_with_several_nodes_lists_them_in_words():
    session = run_until(find_level("first-cut"), 25 * SECOND_US)
    assert preview_now(session, Move("route", ("us",))).sentence == tr("preview.asks", group="US", nodes="n1 and n2")


@pytest.mark.parametrize("name", ["sold-out", pytest.param("43-seconds", marks=pytest.mark.slow)])
def test_the_debrief_labels_faults_as_the_shift_did(name):
    level = find_level(name)
    run = run_level(level)
    during = {span.label for span in fault_spans(run.judged) if span.kind == "cut"}
    after = {span.label for span in debrief_view(run.result, level, None).faults}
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
