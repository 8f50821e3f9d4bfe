"""The map's layout: regions in one row, with nothing overlapping and nothing left out."""

from __future__ import annotations

from itertools import combinations, pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.render.map.layout import MapShape, PathRows, compute_layout, min_map_height, region_spans
from capgame.render.map.region_title import brief_region_name
from capgame.views.region_links import RegionLink


def shape_of(counts, **options):
    regions = tuple((f"r{i}", tuple(f"n{i}{j}" for j in range(count))) for i, count in enumerate(counts))
    links = tuple(RegionLink(ends, 20_000) for ends in combinations(range(len(counts)), 2))
    return MapShape(regions, links, **options)


def cells(rect):
    return {(x, y) for x in range(rect.x, rect.right) for y in range(rect.y, rect.bottom)}


COUNTS = st.lists(st.integers(0, 5), min_size=1, max_size=6).filter(lambda counts: 0 < sum(counts) <= 15)
OPTIONS = st.fixed_dictionaries(
    {"has_customers": st.booleans(), "links_machines": st.booleans(), "path": st.sampled_from(PathRows)}
)


@given(COUNTS, OPTIONS | st.just({"is_design": True}), st.integers(61, 240), st.integers(0, 40))
def test_every_chip_is_inside_its_region_and_nothing_overlaps(counts, options, width, spare_rows):
    shape = shape_of(counts, **options)
    height = min_map_height(width, shape) + spare_rows
    layout = compute_layout(width, height, shape)
    assert len(layout.chips) == sum(counts)
    assert len({chip.height for chip in layout.chips.values()}) == 1
    for node, chip in layout.chips.items():
        assert chip.width >= len("♙n1")
        assert chip.y > 0, "the first row has the titles"
        assert cells(chip) <= cells(layout.regions[layout.region_of[node]])
    assert layout.links.height or len(counts) == 1
    parts = [*layout.chips.values(), *layout.customers.values(), layout.links, *filter(None, [layout.path])]
    assert sum(rect.width * rect.height for rect in parts) == len(set().union(*map(cells, parts)))
    assert all(rect.right <= width and rect.bottom <= height for rect in parts)
    assert all(left.right < right.x for left, right in pairwise(layout.regions.values()))


@given(COUNTS, st.integers(61, 240), st.integers(5, 50), st.integers(5, 50))
def test_a_region_has_the_same_columns_on_the_design_as_in_the_shift(counts, width, design_rows, shift_rows):
    design = compute_layout(width, design_rows, shape_of(counts, is_design=True))
    shift = compute_layout(width, shift_rows, shape_of(counts, path=PathRows.IF_SPARE))
    assert [(rect.x, rect.width) for rect in design.regions.values()] == [
        (rect.x, rect.width) for rect in shift.regions.values()
    ]


@given(COUNTS, st.integers(80, 240))
def test_a_region_with_more_machines_is_never_much_narrower(counts, width):
    widths = map(len, region_spans(width, counts))
    for (few, narrow), (more, wide) in combinations(sorted(zip(counts, widths, strict=True)), 2):
        assert wide >= narrow or few == 0, "an empty region keeps room for its customers"
        assert wide == narrow or few != more


def test_an_empty_region_takes_a_fifth_of_the_screen_beside_five_and_two_machines():
    empty, five, two = map(len, region_spans(80, (0, 5, 2)))
    assert empty <= 16 < two < five


@pytest.mark.parametrize(("counts", "has_path"), [((2, 1), False), ((1, 1, 1), True), ((3, 2), True)])
def test_only_a_small_cluster_keeps_its_large_cards_at_the_cost_of_the_path(counts, has_path):
    shape = shape_of(counts, path=PathRows.IF_SPARE, links_machines=sum(counts) <= 3)
    assert (compute_layout(80, 12, shape).path is not None) == has_path
    assert compute_layout(120, 26, shape).path is not None
    assert compute_layout(80, 12, shape._replace(path=PathRows.WANTED)).path is not None


def test_on_a_large_screen_no_link_runs_through_a_third_node():
    layout = compute_layout(200, 43, MapShape((("us", ("n1", "n2")), ("eu", ("n3",))), links_machines=True))
    (x0, y0), (x1, y1) = layout.centre("n1"), layout.centre("n3")
    line = {((x0 + (x1 - x0) * step // 200) // 2, (y0 + (y1 - y0) * step // 200) // 4) for step in range(200)}
    assert line.isdisjoint(cells(layout.chips["n2"]))


def test_long_region_names_that_differ_at_the_end_stay_apart():
    names = [brief_region_name(region, 10) for region in ("north-america-west", "north-america-east")]
    assert names == ["NORTH…WEST", "NORTH…EAST"]
