"""At the map's minimum height, region names, chips and customers don't overlap."""

from __future__ import annotations

import pytest

from capgame.render.map.layout import compute_layout, min_map_height


@pytest.mark.parametrize("counts", [(3,), (1, 1), (2, 2, 1), (3, 2, 2), (1, 1, 1, 1)])
def test_nothing_overlaps_at_80_columns_and_minimum_height(counts: tuple[int, ...]) -> None:
    nodes = iter(f"n{number}" for number in range(1, 10))
    topology = tuple((f"r{place}", tuple(next(nodes) for _ in range(count))) for place, count in enumerate(counts))
    where = compute_layout(80, min_map_height(topology), topology)
    taken = [
        (x, y)
        for rect in (*where.chips.values(), *where.customers.values())
        for y in range(rect.y, rect.bottom)
        for x in range(rect.x, rect.right)
    ]
    assert len(taken) == len(set(taken))
    names = {(x, region.y) for region in where.regions.values() for x in range(region.x, region.right)}
    assert names.isdisjoint(taken)
