"""Walls, link labels and the marks of copies agree with the network and the replicas."""

import pytest

from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.render.canvas import Canvas
from capgame.render.glyphs import RenderMode
from capgame.render.map.cluster_map import map_layout
from capgame.render.map.walls import draw_walls
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.sim.stepped import run_stepped
from capgame.views.copy_picture import Mark
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import run_until
from tests.support.shift_moments import run, screen

S = 1_000_000
LEVEL = """
capgame: 1
id: marks
cluster: {regions: {us: {nodes: n1 n2, clients: 1/s}, eu: {nodes: n3, clients: 1/s}}}
strategies: {quorum: {sloppy: off}}
workload: {kind: register, keys: 1, reads: 100%}
duration: 15s
requests:
  - {at: 1s, to: n1, op: write, key: k0, value: 12}
  - {at: 3s, to: n3, op: write, key: k0, value: 15}
score: {uptime: 50%}
faults:
"""
SECOND = 1_000_000


def during(*cuts):
    return run_until(load_text(LEVEL + "".join(f"  - {{at: 2s, cut: '{cut}'}}\n" for cut in cuts)), 6 * S)


@pytest.mark.sampled
@pytest.mark.parametrize("mode", RenderMode)
@pytest.mark.parametrize(
    "cuts", [["us | eu"], ["n3 | n1 n2"], ["n1 | n2 n3"], ["us | eu", "n3 | n1 n2"], ["n3 | n1 n2", "c:eu | n1 n2"]]
)
def test_a_wall_is_jagged_only_if_it_stops_customers(cuts, mode):
    session, state = during(*cuts), RenderState(mode=mode)
    view, canvas = build_shift_view(session), Canvas(80, 14, state.palette, mode)
    draw_walls(canvas, view, state, map_layout(80, 14, view))
    glyphs = set("".join(canvas.text().split()))
    assert glyphs
    assert glyphs <= set("╏╍:=" if session.service.is_connected("eu", "n1") else "╱╲/\\")


def test_values_that_differ_across_a_cut_are_not_on_all():
    marks = [(own.large, own.parts[0].mark) for own in build_shift_view(during("us | eu")).copies]
    assert marks == [("12", Mark.OLDER), ("12", Mark.OLDER), ("15", Mark.AHEAD)]


def test_replicas_that_are_up_to_date_have_the_same_values():
    def check(session):
        current = [own.node for own in build_shift_view(session).copies if own.values[0] == "5 of 5 up to date"]
        nodes = [session.cluster.machines[name].node for name in current]
        assert len({tuple(node.copy_of(f"k{key}") for key in range(5)) for node in nodes}) == 1

    hooks = [(at, check) for at in range(15 * S, 19 * S, S // 5)]
    run_until(find_level("anybody-home"), 19 * S, offer="raft", seed="VEWE4", moves=["10s route us n2"], hooks=hooks)


@pytest.mark.parametrize("seconds", [4, 8])
def test_a_cut_off_follower_is_behind_by_the_difference_in_balance(seconds):
    session = run_until(
        find_level("opening-night"), seconds * S, offer="cart=crdt,seats=escrow,wallet=raft", seed="TADI9"
    )
    session.shown = 2
    leader, _, follower = build_shift_view(session).copies
    assert follower.number(Mark.MISSING) == int(follower.values[0][1:]) - int(leader.values[0][1:]) > 0


def test_the_level_about_latency_labels_its_link_and_names_its_values():
    text = draw_shift(
        (120, 40), build_shift_view(run_until(find_level("nothing-is-broken"), 9 * S)), RenderState()
    ).text()
    assert " 80 ms " in text
    assert "■ hat #" in text


@pytest.mark.parametrize(("name", "offer"), [("two-out-of-three", "one"), ("scan-now-ask-later", "loose")])
@pytest.mark.slow
def test_messages_do_not_cover_a_region_title(name, offer):
    session = run(name, offer, "", 6)
    for tick in range(120, 200):
        run_stepped(session.advance(tick * SECOND // 20))
        seen = build_shift_view(session)
        text = screen(seen, RenderState())
        for region in (region for region in seen.regions if region.cut_off):
            subject = f"{' '.join(region.nodes)} " if region.customers_connected else ""
            assert f"{region.name.upper()}  {subject}cut off" in text


def test_a_region_whose_customers_are_still_connected_names_the_node_that_is_cut_off():
    assert "FERRY  n5 cut off" in screen(build_shift_view(run("man-overboard", "crdt", "WAVE", 14)))
    assert "EU  cut off" in screen(build_shift_view(run("opening-bell", "crdt", "BEAR", 4)))
