"""Properties of the shift screen, for any view, size and mode."""

from __future__ import annotations

from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from rich.cells import cell_len

from capgame.i18n import tr, tr_term
from capgame.render.canvas import Canvas
from capgame.render.glyphs import RenderMode
from capgame.render.indicators import allocate_cells
from capgame.render.map.cluster_map import CachedMap, draw_map, map_layout
from capgame.render.map.routes import find_route
from capgame.render.map.walls import walled_gutters
from capgame.render.shift.headline import draw_headline
from capgame.render.shift.screen import draw_shift, shift_layout
from capgame.render.state import CommandLineState, RoutePreview, TargetHint
from capgame.render.timeline.shift import draw_timeline, shift_axis
from capgame.views.shift.view import CutView, Headline, KeySuggestion, MoveMark, NodeView, RegionView, ShiftView
from tests.render.shift_views import VIEWS, distances, first_cut, fork, look, one_region, picking, routed, three_regions
from tests.support.quotes import QuotableText, quote

HOSTILE = "\x1b[31m[red]\u202en1\n\t漢"


def many(regions: int, nodes: int) -> ShiftView:
    """Return a view with this many regions and nodes per region."""
    names = [f"r{number}" for number in range(regions)]
    view = first_cut()
    cluster = [
        NodeView(f"n{place * nodes + number}", name, "follower", False, 1, "t", 5, 0)
        for place, name in enumerate(names)
        for number in range(nodes)
    ]
    homes = tuple(RegionView(name, tuple(n.name for n in cluster if n.region == name), False) for name in names)
    asks = cluster[-1].name if cluster else ""
    return replace(
        view,
        regions=homes,
        nodes=tuple(cluster),
        groups=tuple(replace(view.groups[0], name=name, region=name, asks=asks) for name in names),
        cuts=(CutView("all", "regions", tuple((name,) for name in names), (), 1_000_000),),
        links=tuple((cluster[0].name, node.name) for node in cluster[1:]),
        round_trips=distances(" ".join(names), *[20] * (regions * (regions - 1) // 2)),
    )


@pytest.mark.parametrize("width", range(100, 141, 4))
def test_customer_count_and_target_never_touch(width: int) -> None:
    view = many(3, 2)
    groups = tuple(replace(group, per_second=14, asks="n4 n5") for group in view.groups)
    assert "customersasks" not in draw_shift((width, 36), replace(view, groups=groups), look()).text()


@pytest.mark.parametrize("nodes", [1, 2])
def test_node_flags_are_shown_on_narrow_chips(nodes: int) -> None:
    view = many(3, nodes)
    flagged = replace(view, nodes=tuple(replace(node, flags=("stale",), load=(2, 3)) for node in view.nodes))
    assert draw_shift((120, 40), flagged, look()).text().count(tr_term("stale")) == len(view.nodes)


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
def test_refused_and_unanswered_requests_are_counted_separately(size: tuple[int, int]) -> None:
    view = first_cut()
    us, eu = view.groups
    hurt = replace(eu, refused=5, unanswered=15)
    text = draw_shift(size, replace(view, groups=(us, hurt)), look()).text()
    assert "5 " + tr_term("refused") + " 15 " + tr_term("unanswered") in " ".join(text.split())


@settings(deadline=None, max_examples=30)
@given(
    st.integers(20, 200), st.integers(5, 60), st.sampled_from(sorted(VIEWS)), st.sampled_from(RenderMode), st.booleans()
)
def test_shift_screen_fills_any_size(width: int, height: int, name: str, ink: RenderMode, busy: bool) -> None:
    """From 20x5 to 200x60, every row is as wide as the screen, and ASCII mode draws only ASCII."""
    seen = picking(look(ink)) if busy else look(ink)
    seen = replace(seen, focus="n3", drawer="inspect" if busy else "pager", wrong_mark_progress={"west": 0.5})
    page = draw_shift((width, height), VIEWS[name](), seen)
    rows = ["".join(run.text for run in line) for line in page.lines()]
    assert [cell_len(row) for row in rows] == [width] * height
    assert ink is not RenderMode.ASCII or all(row.isascii() for row in rows)


@settings(deadline=None, max_examples=30)
@given(st.integers(0, 6), st.integers(0, 9), st.integers(0, 160), st.integers(0, 50))
def test_map_draws_any_topology_at_any_size(regions: int, nodes: int, width: int, height: int) -> None:
    seen = replace(look(), focus="n0", route_preview=RoutePreview("r0", "n1", "9 ms"), wall_progress={"all": 0.3})
    page = seen.canvas(width, height)
    draw_map(page, many(regions, nodes), seen)
    assert len(page.lines()) == height


@pytest.mark.parametrize("ink", [RenderMode.FULL, RenderMode.ASCII], ids=["full", "ascii"])
def test_control_characters_in_names_are_not_drawn(ink: RenderMode) -> None:
    view = first_cut()
    evil = replace(
        view,
        title=HOSTILE, strategy=HOSTILE, place=HOSTILE,
        nodes=tuple(replace(node, role=HOSTILE, meter=HOSTILE, notes=(HOSTILE,)) for node in view.nodes),
        headline=view.headline._replace(tag=HOSTILE, sentence=HOSTILE),
        log=tuple(line._replace(text=HOSTILE) for line in view.log),
        faults=tuple(fault._replace(label=HOSTILE) for fault in view.faults),
    )  # fmt: skip
    seen = replace(look(ink), command=CommandLineState(HOSTILE, HOSTILE, HOSTILE), focus="n1",
                   targets={"n1": TargetHint(HOSTILE, HOSTILE), "eu": TargetHint("e")})  # fmt: skip
    text = draw_shift((120, 40), evil, seen).text()
    assert "\x1b" not in text
    assert "\u202e" not in text
    assert len(text.splitlines()) == 40


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
def test_harmed_customer_does_not_cover_customer_text(size: tuple[int, int]) -> None:
    without = draw_shift(size, replace(fork(), customer=None), look(RenderMode.LINE)).text().splitlines()
    shown = draw_shift(size, fork(), look(RenderMode.LINE)).text().splitlines()
    ((before, after),) = [rows for rows in zip(without, shown, strict=True) if rows[0] != rows[1]]
    assert "saw old data" in after
    assert "⌂" not in before


def test_headline_text_has_priority_over_key_suggestions() -> None:
    """Its last words give the remedy, and `space` is in the footer anyway."""
    says = (
        "3 of 9 a second are wrong: n3 cannot hear n1, the primary. Its customers can still reach us on the internet."
    )
    keys = (KeySuggestion("r", "route eu"), KeySuggestion("space", "go on"))
    canvas = look().canvas(80, 2)
    draw_headline(canvas, first_cut(), replace(look(), headline=Headline("EU READS THE PAST", "trouble", says, keys)))
    row = " ".join(canvas.text().split("\n")[1].split())
    assert row == "Its customers can still reach us on the internet. r route eu"


def test_cuts_and_forks_are_visible_without_colour() -> None:
    page = QuotableText(draw_shift((120, 40), first_cut(), look(RenderMode.LINE)).text())
    calm = draw_shift((120, 40), routed(), look(RenderMode.LINE)).text()
    assert "╱" * 20 in page
    assert "╱" * 20 not in calm
    assert quote("screens.wall-cut") + " 3.4s" in page
    assert "╳" * 10 in draw_shift((120, 40), fork(), look(RenderMode.LINE)).text()


def test_budgets_ages_and_prices_have_their_labels() -> None:
    page = QuotableText(draw_shift((120, 40), fork(), look()).text())
    for words in (
        "30 FAILED REQUESTS",
        "max 80",
        "10 WRONG ANSWERS",
        "max 16",
        quote("screens.wall-cut") + " 4.6s",
        tr("screens.so-far") + " 705",
        "▸ 0:24.6 / 1:30  1×",
        tr("screens.refill-in", seconds=7),
        tr("copies.count-ahead", figure=9),
    ):
        assert words in page
    detailed = QuotableText(draw_shift((120, 40), replace(fork(), shows_everything=True), look()).text())
    assert "#418 +9" in detailed
    assert three_regions().uptime.usage.label.limits[0] in draw_shift((80, 24), three_regions(), look()).text()


def test_cut_of_a_single_node_region_is_drawn_in_the_gutter() -> None:
    view = first_cut()
    where = map_layout(81, 25, view)
    (gutter,) = walled_gutters(where, view.cuts[0])
    us, eu = where.regions["us"], where.regions["eu"]
    assert gutter == (us.right, 0, eu.x - us.right, us.height)


def wall_column(view: ShiftView, page: Canvas) -> str:
    (gutter,) = map_layout(page.width, page.height, view).gutters
    return "".join(page.char(gutter.x + gutter.width // 2, y) for y in range(gutter.height))


def test_route_across_a_cut_makes_a_one_row_gap_in_the_wall() -> None:
    view = routed()
    page = look().canvas(81, 25)
    draw_map(page, view, look())
    column = wall_column(view, page)
    assert column.count("━") == 1
    assert set(column) <= set("╱╲━ ✕CUT1.2s")
    where = map_layout(81, 25, view)
    chip = where.chips["n1"]
    assert find_route(where, "eu", "n1", ("us", "eu"))[-1] == (chip.right, chip.y + chip.height // 2)


@pytest.mark.parametrize(
    ("sides", "walled"),
    [
        ((("us",), ("eu", "ap")), [0]),
        ((("ap",), ("us", "eu")), [1]),
        ((("eu",), ("us", "ap")), [0, 1]),
        ((("us",), ("eu",), ("ap",)), [0, 1]),
        ((("us",), ("ap",)), []),
    ],
    ids=["us apart", "ap apart", "the middle apart", "three islands", "a bridge"],
)
def test_a_wall_stands_between_neighbours_on_different_sides(sides, walled) -> None:
    view = three_regions()
    where = map_layout(81, 25, view)
    assert walled_gutters(where, view.cuts[0]._replace(sides=sides)) == [where.gutters[index] for index in walled]


def test_link_cuts_are_marked_on_their_links() -> None:
    """A ring round n5, crosses on n2-n3, and arrows that stop between n1 and n4."""
    page = QuotableText(draw_shift((120, 40), one_region(), look()).text())
    assert page.count("╳╳╳") == 1
    assert page.count("╳◂◂") == 1  # n4 is to the left of n1
    assert page.count(quote("screens.wall-cut")) == 1


def test_wall_height_follows_its_animation_progress() -> None:
    def height(share: float) -> int:
        seen = replace(look(), wall_progress={"n3 | n1 n2": share})
        page = seen.canvas(81, 25)
        draw_map(page, replace(first_cut(), flights=()), seen)
        return sum(glyph in "╱╲" for glyph in wall_column(first_cut(), page))

    assert height(0.0) < height(0.5) < height(1.0)
    assert abs(2 * height(0.5) - height(1.0)) <= 3


@pytest.mark.parametrize("name", VIEWS)
def test_cached_map_with_messages_equals_a_fresh_drawing(name: str) -> None:
    """The previous frame stays unchanged."""
    view, seen = VIEWS[name](), look()
    still = CachedMap(seen.canvas(81, 25), view, seen)
    first = still.with_messages(view, seen)
    before = first.lines()
    later = replace(view, flights=tuple(flight._replace(sent=flight.sent - 20_000) for flight in view.flights))
    drawn = seen.canvas(81, 25)
    draw_map(drawn, later, seen)
    assert still.with_messages(later, seen).lines() == drawn.lines()
    assert first.lines() == before


def test_allocate_cells_gives_every_nonzero_count_a_cell() -> None:
    """One wrong answer among a thousand is seen."""
    assert allocate_cells((999, 1, 0, 1), 20) == [18, 1, 0, 1]
    assert allocate_cells((0, 0, 0, 0), 20) == [0, 0, 0, 0]
    assert sum(allocate_cells((1, 1, 1, 1), 2)) == 2


def test_nearby_moves_share_a_timeline_label() -> None:
    """They stay whole and in order; if there are too many, the latest are named."""
    view = first_cut()
    names = ("tune fencing on", "promote n2", "freeze n1")

    def below(*at: float, count: int = 1) -> str:
        moves = [MoveMark(round(when * 1e6), name, True) for when, name in zip(at, names * count, strict=False)]
        canvas = look().canvas(120, 7)
        draw_timeline(canvas, replace(view, moves=tuple(moves)), look())
        return canvas.text().splitlines()[6]

    assert "▲tune fencing on · promote n2 · freeze n1━" in below(12, 13, 14)
    assert "tune fencing on · promote n2 · freeze n1▲" in below(87, 88, 89)
    assert "·" not in below(10, 40, 70)
    assert len(below(*range(40, 60), count=5)) < 120
    assert below(*range(40, 55), count=5).count("▲") == 15


def test_timeline_click_maps_to_its_second() -> None:
    view = fork()
    assert all(
        abs(shift_axis(view, 120).second_at(shift_axis(view, 120).column(second * 1_000_000 + 500_000)) - second) <= 1
        for second in range(90)
    )
    page = draw_shift((120, 40), view, look())
    parts = shift_layout(120, 40, view, look())
    assert page.click_target_at(shift_axis(view, 120).column(24_500_000), parts.timeline.y + 1) == (
        "second",
        "24",
    )
    axis = parts.timeline.y + 4
    assert page.click_target_at(shift_axis(view, 120).column(60_000_000) + 1, axis) == ("second", "60")


def test_nodes_groups_cuts_verbs_and_keys_are_clickable() -> None:
    page = draw_shift((120, 40), first_cut(), look())
    found = {page.click_target_at(x, y) for x in range(120) for y in range(40)}
    assert {("node", "n1"), ("node", "n3"), ("group", "eu"), ("region", "us"), ("verb", "route"), ("key", "space"),
            ("cut", "n3 | n1 n2")} <= found  # fmt: skip


@pytest.mark.parametrize("size", [(120, 40), (100, 24), (80, 40), (80, 24), (200, 60)], ids=str)
def test_layout_assigns_every_row_to_one_part(size: tuple[int, int]) -> None:
    view = three_regions()
    parts = shift_layout(*size, view, look())
    stack = [parts.top, parts.headline, parts.map, parts.timeline, parts.moves, parts.command, parts.keys]
    rows = [row for rect in stack if rect is not None for row in range(rect.y, rect.bottom)]
    assert rows == list(range(size[1]))
    assert (parts.side is None) == (size[0] < 100)
    assert (parts.map if parts.side is None else parts.side).right == size[0]
    assert parts.side is None or parts.side.x == parts.map.right


@pytest.mark.parametrize("is_cut", [False, True])
def test_drawer_does_not_cover_the_cut_off_region_or_else_the_focused_node(is_cut: bool) -> None:
    view = fork()
    (cut_off,) = (region.nodes[0] for region in view.regions if region.cut_off)
    if not is_cut:
        view = replace(view, regions=tuple(region._replace(cut_off=False) for region in view.regions))
    for node in view.nodes:
        parts = shift_layout(80, 24, view, replace(look(), focus=node.name, drawer="inspect"))
        chip = map_layout(parts.map.width, parts.map.height, view).chips[cut_off if is_cut else node.name]
        assert parts.drawer is not None
        assert chip.right <= parts.drawer.x or chip.x >= parts.drawer.right


def test_too_small_terminal_shows_the_required_size() -> None:
    assert "80x24" in draw_shift((79, 24), first_cut(), look()).text()
    assert isinstance(draw_shift((0, 0), first_cut(), look()), Canvas)


def test_long_headline_does_not_cover_the_map():
    page = Headline("PAGE", "trouble", "Somebody has a great deal to say tonight. " * 6)
    parts = shift_layout(80, 24, first_cut(), replace(look(), headline=page))
    assert parts.headline.height == 2
    assert parts.map.y == parts.headline.bottom
