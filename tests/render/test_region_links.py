"""The links between regions: every distance and every fault can be read off the map, and messages travel on them."""

import re
from dataclasses import replace
from itertools import combinations, pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.render.map.cluster_map import draw_map, map_layout
from capgame.render.map.link_rows import arrange_links
from capgame.render.shift.screen import draw_shift, shift_layout
from capgame.render.state import MessageDot, RenderState
from capgame.views.region_links import RegionLink
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import run_until
from tests.support.shift_moments import run, session_at

S = 1_000_000
ROAD = {"bay~mesa": 40, "mesa~glen": 20, "glen~cape": 50, "bay~glen": 60, "mesa~cape": 70, "bay~cape": 110}
WORLD = {"bay~mesa": 40, "mesa~glen": 20, "glen~cape": 50, "bay~glen": 55, "mesa~cape": 65, "bay~cape": 90}
STILL = RenderState(dots=())


def view_of(*faults, rtt=ROAD):
    """Return four towns with 2, 1, 1 and 3 machines, during these faults."""
    level = load_text(f"""
capgame: 1
id: towns
cluster:
  regions:
    bay: {{nodes: n1 n2, clients: 2/s}}
    mesa: {{nodes: n3, clients: 2/s}}
    glen: {{nodes: n4, clients: 2/s}}
    cape: {{nodes: n5 n6 n7, clients: 2/s}}
  rtt: {{{", ".join(f"{pair}: {ms}ms" for pair, ms in rtt.items())}}}
strategies: {{crdt: {{}}}}
workload: {{kind: register, keys: 1}}
duration: 2s
score: {{uptime: 50%}}
faults: [{", ".join(f"{{at: 100ms, {fault}}}" for fault in faults)}]
""")
    return build_shift_view(run_until(level, S // 2))


def drawn(view, size=(80, 10), state=STILL):
    canvas = state.canvas(*size)
    draw_map(canvas, view, state)
    return canvas


def read_brackets(view, size=(80, 10)):
    """Return the label of each bracket in the picture, by the regions under which it ends."""
    regions = map_layout(*size, view).regions

    def region_at(x):
        return next(name for name, rect in regions.items() if rect.x <= x < rect.right)

    matches = (match for row in drawn(view, size).text().splitlines() for match in re.finditer("└([^└┘]*)┘", row))
    return {f"{region_at(match.start())}~{region_at(match.end() - 1)}": match[1].strip("─╌│ ") for match in matches}


def test_towns_along_one_road_need_only_the_links_between_neighbours():
    assert read_brackets(view_of(), (120, 26)) == {"bay~mesa": "40 ms", "mesa~glen": "20 ms", "glen~cape": "50 ms"}


def test_every_other_distance_has_a_bracket_on_a_tall_map():
    assert read_brackets(view_of(rtt=WORLD), (120, 26)) == {pair: f"{ms} ms" for pair, ms in WORLD.items()}


def test_a_low_map_lists_the_distances_that_have_no_bracket():
    view = view_of(rtt=WORLD)
    listed = {f"{a}~{b}".lower(): ms for a, b, ms in re.findall(r"(\w+)–(\w+) (\d+ ms)", drawn(view).text())}
    assert read_brackets(view) | listed == {pair: f"{ms} ms" for pair, ms in WORLD.items()}
    assert len(listed) == 3


def test_the_way_around_a_town_that_is_cut_off_is_drawn():
    assert read_brackets(view_of("cut: mesa | bay glen cape")) == {"bay~glen": "60 ms", "glen~cape": "50 ms"}


@pytest.mark.parametrize(("second", "has_bracket"), [(3, True), (8, False)])
def test_a_wall_replaces_the_bracket_between_two_regions(second, has_bracket):
    view = build_shift_view(run_until(find_level("sold-out"), second * S))
    text = draw_shift((80, 24), view, STILL).text()
    assert ("├" in text and "80 ms" in text, "CUT" in text) == (has_bracket, not has_bracket)
    assert "╳ cut" not in text


def test_a_cut_between_two_towns_that_are_not_neighbours_has_its_own_bracket():
    assert read_brackets(view_of("cut: bay | glen"))["bay~glen"] == "╳ cut"


@pytest.mark.parametrize(
    ("fault", "label"),
    [
        ("cut: bay -/> mesa", "▸▸╳ cut"),
        ("cut: mesa -/> bay", "╳ cut◂◂"),
        ("link: bay <-> mesa, delay: 5ms", "≈ faulty"),
    ],
)
def test_a_fault_between_two_regions_is_on_their_link_and_on_no_machines(fault, label):
    view = view_of(fault)
    assert read_brackets(view, (120, 26))["bay~mesa"] == f"40 ms {label}"
    assert not has_machine_links(drawn(view, (120, 26)))


def has_machine_links(canvas):
    return re.search("[\u2801-\u28ff]", canvas.text()) is not None


def test_a_larger_cluster_has_a_link_between_machines_only_if_a_fault_hits_it():
    assert not has_machine_links(drawn(view_of(), (120, 26)))
    canvas = drawn(view_of("cut: n2 -/- n3"), (120, 26))
    assert has_machine_links(canvas)
    assert "╳╳╳" in canvas.text()


def test_a_cluster_of_three_has_its_links():
    assert has_machine_links(drawn(build_shift_view(run_until(find_level("sold-out"), S)), (80, 13)))


@pytest.mark.parametrize(
    ("fault", "note"), [("cut: n1 -/- n6", "n1╳n6"), ("cut: n6 | *", "n6╳*"), ("link: n5 -> n1, loss: 5%", "n5▸≈n1")]
)
def test_a_fault_on_single_machines_is_named_where_it_has_no_room(fault, note):
    assert note in drawn(view_of(fault)).text().splitlines()[0]


@pytest.mark.parametrize(("source", "target"), [("n1", "n3"), ("n7", "n4"), ("n2", "n6"), ("n6", "n2")])
def test_a_message_travels_under_the_regions_from_its_own_to_the_other(source, target):
    view = view_of()
    layout = map_layout(80, 10, view)
    columns = []
    for progress in (0.0, 0.999):
        rows = drawn(view, state=RenderState(dots=(MessageDot(source, target, "vote", progress),))).text().splitlines()
        columns.append(rows[layout.links.y].index("◆"))
    for node, column in zip((source, target), columns, strict=True):
        region = layout.regions[layout.region_of[node]]
        assert region.x - 1 <= column <= region.right


def test_no_message_is_drawn_across_a_cut_that_it_does_not_cross():
    view = view_of("cut: mesa | glen")
    dots = tuple(MessageDot("n1", "n5", "vote", step / 20) for step in range(20))
    layout = map_layout(80, 10, view)
    gutter = layout.gutters[1]
    rows = drawn(view, state=RenderState(dots=dots)).text().splitlines()
    assert not any("╳" in row and "◆" in row[gutter.x - 3 : gutter.right + 3] for row in rows)


@given(st.integers(2, 6).flatmap(lambda count: st.lists(st.integers(1, 3), min_size=count**2, max_size=count**2)))
def test_a_distance_is_left_out_only_if_the_drawn_links_add_up_to_it(times):
    count = round(len(times) ** 0.5)
    links = tuple(RegionLink((a, b), times[a * count + b]) for a, b in combinations(range(count), 2))
    shown = {link.ends: link.round_trip_us for row in arrange_links(links, 99).rows for link in row}
    for link in links:
        first, last = link.ends
        stops = [(first, *via, last) for size in range(count) for via in combinations(range(first + 1, last), size)]
        ways = [way for way in stops if all(leg in shown for leg in pairwise(way))]
        assert link.round_trip_us in [sum(shown[leg] for leg in pairwise(way)) for way in ways]


def test_selecting_a_region_makes_room_for_its_request_beside_large_cards():
    view = build_shift_view(run("sold-out", "raft", "", 3))
    assert "⌂ EU" not in drawn(view, (80, 12)).text()
    assert "⌂ EU" in drawn(view, (80, 12), RenderState(focus="eu")).text()


@pytest.mark.slow
def test_the_map_and_the_timeline_name_the_same_side_of_a_cut_that_no_machine_is_behind():
    level = find_level("rolling-blackouts")
    view = build_shift_view(session_at(level, 39, offer="crdt", knobs={"place": "5-0-0-0"}))
    assert view.faults[-1].label.startswith("BAY cut off")
    assert [region.name for region in view.regions if region.cut_off] == ["bay"]


def test_a_count_on_the_customers_bar_leaves_the_bar_its_length():
    view = view_of()
    failing = replace(view.groups[1], ok=0, refused=18)
    canvas = drawn(replace(view, groups=(failing,)))
    bar = map_layout(80, 10, view).customers["mesa"]
    assert "18 refused" in canvas.text().splitlines()[bar.y + 1]
    assert sum(run.width for run in canvas.line_runs(bar.y + 1) if run.bg == canvas.palette.unanswered) == bar.width


def placements_of(name):
    level = find_level(name)
    return level, [" ".join(f"{region}:{count}" for region, count in own) for own in level.placement.placements()]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["moving-day", "rolling-blackouts", "storm-warning", "aftershocks"])
def test_every_placement_fits_the_smallest_screen_with_each_machine_and_its_crash(name):
    level, placements = placements_of(name)
    for placement in placements:
        view = build_shift_view(Session(configure_run(level, knobs={"place": placement})))
        view = replace(view, nodes=tuple(replace(node, state="down") for node in view.nodes))
        area = shift_layout(80, 24, view, STILL).map
        text = "\n".join(draw_shift((80, 24), view, STILL).text().splitlines()[area.y : area.bottom])
        assert sorted(re.findall(r"✕ (n\d)", text)) == sorted(node.name for node in view.nodes), text
        assert text.count("⌂") >= len(view.groups), text
        assert map_layout(area.width, area.height, view).path is not None, text
        for one, other in pairwise(region.name for region in view.regions):
            assert f" {level.cluster.rtt_us[one, other] // 1000} ms " in text, text
