"""The shift's figures say what they count."""

from dataclasses import replace
from functools import cache

import pytest

from capgame.analyses.budgets import possible_budgets
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.render.actions import PAGER
from capgame.render.map.chip_data import value_span
from capgame.render.shift.screen import draw_shift, shift_layout
from capgame.render.state import RenderState
from capgame.tui.shift.footer_keys import pace_keys
from capgame.views.briefing.limits import limits_view
from capgame.views.copy_picture import CopyPicture, Mark, Scale
from capgame.views.debrief.meters import final_meters
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.copies.pictures import reported_pictures
from capgame.views.shift.view import ReplicaStatus

LEVEL = """
capgame: 1
id: weighted
cluster:
  regions: {us: {nodes: n1 n2, clients: 9/s}, eu: {nodes: n3, clients: 9/s}}
strategies: [quorum]
workload: {kind: register, keys: 10, reads: 50%}
duration: 5s
faults: [{at: 1s, for: 2s, cut: us | eu}]
score: {uptime: 10%, weights: {write: 7, read: 1}}
"""


@cache
def shift_view():
    return build_shift_view(run_level(load_text(LEVEL), until_us=500_000).session)


def screen_with(**changes):
    """Return the detailed screen, with these changes to n3."""
    view = shift_view()
    *others, last = view.nodes
    view = replace(view, nodes=(*others, replace(last, **changes)), shows_everything=True)
    return draw_shift((160, 40), view, RenderState()).text()


def test_a_queue_is_counted_in_words():
    assert tr("screens.queued", waiting=13) in screen_with(waiting=13)


def test_a_chip_does_not_repeat_its_condition():
    assert screen_with(flags=("stale",), status=ReplicaStatus.STALE).count("stale") == screen_with().count("stale") + 1


@pytest.mark.parametrize(
    ("scale", "old", "new", "shown"), [(Scale.KEYS, "9/10", "7/10", "7/10"), (Scale.GROWING, "9", "12", "9 → 12")]
)
def test_a_merge_shows_how_data_changed_but_not_a_tally_of_keys(scale, old, new, shown):
    before = CopyPicture("n1", (old,), scale)
    after = CopyPicture("n1", (new,), scale)
    assert value_span(RenderState().canvas(80, 1), shift_view().nodes[0], after, 30, before).text == shown


def test_the_uptime_meter_states_its_weights_during_and_after_the_shift():
    name = tr("display.unit-with-weights", weights="writes ×7").upper()
    assert name in draw_shift((80, 24), shift_view(), RenderState()).text()
    level = load_text(LEVEL)
    run = run_level(level)
    failed = [op.f for op in run.session.judge.history.operations if not op.in_time]
    uptime, _ = final_meters(ScoredRun(level, run.result))
    assert uptime.name.harm == name
    assert int(uptime.reading.figure) == 7 * failed.count("write") + failed.count("read") > len(failed)


@pytest.mark.parametrize("requests", ["", "requests: [{at: 1s, to: n1, op: write, key: k0, value: 1}]"])
def test_a_weight_is_stated_only_if_its_operation_is_sent(requests):
    level = load_text(LEVEL.replace("reads: 50%", "reads: 100%") + requests)
    limits = limits_view(level, 0, [budgets[0] for budgets in possible_budgets(level, level.seed)])
    assert ("7" in limits.weights) == bool(requests)
    assert ("7" in limits.uptime_name.harm) == bool(requests)


def test_a_narrow_chip_counts_reported_updates_with_a_word():
    node = replace(shift_view().nodes[0], newest=59, epoch_letter="e")
    [picture] = reported_pictures([node])
    assert value_span(RenderState().canvas(80, 1), node, picture, 7).text == tr("copies.has", figure=59)


@pytest.mark.parametrize("height", [24, 40])
def test_the_legend_is_shown_once_even_if_the_moves_take_its_row(height):
    run = run_level(find_level("ten-million-likes"), strategy="one-slot-each", until_us=3_000_000)
    view = build_shift_view(run.session)
    state = RenderState(keys=(("space", "resume"),))
    assert (shift_layout(80, height, view, state).command is None) == (height == 24)
    assert draw_shift((80, height), view, state).text().count(tr("copies.legend-missing")) == 1


def test_the_footer_offers_the_pager_once_it_has_an_earlier_page():
    level = load_text(
        LEVEL
        + "show: {details: []}\npages: [{at: 100ms, say: First.}, {at: 300ms, say: Second.}]\nmoves: {allow: [route]}"
    )
    offered = []
    for until_us in (200_000, 400_000):
        session = run_level(level, until_us=until_us).session
        offered.append(PAGER in pace_keys(session, build_shift_view(session)))
    assert offered == [False, True]


def test_several_weights_are_listed_beside_the_meter_instead_of_in_its_name():
    level = load_text(LEVEL.replace("read: 1", "read: 0.5"))
    limits = limits_view(level, 0, [budgets[0] for budgets in possible_budgets(level, level.seed)])
    assert limits.uptime_name.harm == tr("display.unit-weighted").upper()
    assert limits.weights == "a failed read counts as 0.5, a failed write counts as 7"


@pytest.mark.slow
def test_a_replicas_own_oversold_count_is_told_from_that_of_all():
    run = run_level(find_level("volunteers-wanted"), strategy="crdt", seed="RASA3", until_us=32_300_000)
    picture = build_shift_view(run.session).copy_at("n2")
    [total] = [count for count in picture.counts if count.mark is Mark.OVER]
    assert picture.values[0].endswith(" oversold")
    assert total.label == f"{total.number} oversold in all"


@pytest.mark.slow
def test_a_silent_nodes_timeouts_are_not_blamed_on_its_disk():
    moves = ["12.3s probe n1", "13.3s promote n2"]
    level = find_level("your-monitor-is-lying")
    run = run_level(level, strategy="by-hand", seed="VIMI7", moves=moves, until_us=21_300_000)
    view = build_shift_view(run.session)
    assert view.nodes[0].disk == "full"
    assert not run.session.cluster.machines["n1"].up
    assert "still go to n1" in view.headline.sentence
    assert "disk" not in view.headline.sentence
