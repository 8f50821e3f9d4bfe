"""The positions of everything on the map. The choice page, the shift, the playground and the report all use them.

    BAY                 MESA          GLEN       CAPE            titles
    ♛ n1     ♙ n2       ♙ n3                     ♙ n4   ♙ n5     chips
    ⌂ 6/s     104 ms    ⌂ 2/s         ⌂ 2/s      ⌂ 15/s          customers
           └──── 40 ms ────┘ └─ 20 ms ─┘ └── 40 ms ──┘           links
           ♛◂───────────────────────────────────────⌂            a request's path

Rules:
1. Regions stand in one row, in the level's order, with a gutter between neighbours in which walls are drawn.
2. A region's width follows the number of its machines, and never the height, so it has one place on every screen.
3. A map with few rows first loses the longer links, then the path, and then the customers' bars, but never a machine.
4. Up to three machines in one or two regions keep their large cards. The path gives way to those, and the link between
   the regions moves into their gutter.

A layout depends only on its size and its `MapShape`, and is cached.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto
from functools import lru_cache
from itertools import accumulate, pairwise
from typing import NamedTuple

from capgame.levels.sections.cluster import ClusterSpec
from capgame.render.canvas import Rect
from capgame.render.map.chip_layout import ChipArea, ChipStyle, least_chip_rows, place_chips, region_margin
from capgame.render.map.link_rows import rows_needed
from capgame.views.region_links import RegionLink, calm_links

RegionNodes = tuple[tuple[str, tuple[str, ...]], ...]  # regions in order, each with its nodes

_GUTTERS_SHARE, _MAX_GUTTER_WIDTH = 0.15, 22
_EMPTY_WEIGHT, _LEAST_WEIGHT = 2, 3  # of a region's width; one or two machines stand in one column
_EMPTY_WIDTH = len(" ⌂ 15/s 100ms ")  # the least for a region without machines
_CUSTOMER_ROWS, _TALL_CUSTOMER_ROWS = 2, 3
_PATH_ROWS, _TALL_PATH_ROWS = 2, 3
_LEAST_BESIDE_TALL_PATH = 12
_TALL_BODY_ROWS = 16  # regions of this height have room for margins
_MAX_LOW_CHIP_HEIGHT, _MAX_CHIP_HEIGHT = 5, 14
_ROOMY_CHIP_WIDTH, _ROOMY_CHIP_HEIGHT = 19, 5  # with smaller chips, the titles and the customers become compact
_LARGE_CHIP_HEIGHT = 8
_CARD_WIDTH, _CARD_HEIGHT = 19, 4  # holds a replica's value, its picture and their counts
_COMFORTABLE_ROWS = 3  # the chips get this many more than they need, before the third row of links does
_GUTTER_LINK_WIDTH = len("┤100 ms├")
FEW_MACHINES = 3


class PathRows(Enum):
    """Whether a map has rows for a request's path. A map that is too low for its machines never has."""

    NONE = auto()
    IF_SPARE = auto()  # not at the cost of a small cluster's cards, or of the playground's
    WANTED = auto()  # the player has selected a region


class MapShape(NamedTuple):
    """What a map has to hold."""

    regions: RegionNodes
    links: tuple[RegionLink, ...] = ()  # without faults
    has_customers: bool = True  # rows for them; the playground has none
    path: PathRows = PathRows.NONE
    links_machines: bool = False  # leave room between the chips for their links, or for faults on those
    is_design: bool = False  # the chips have only names, and the customers a third row


@dataclass(frozen=True, slots=True, eq=False)  # compared by identity, so that it can be a cache key
class MapLayout:
    """The positions of everything on the map, in cells, for one shape and size."""

    width: int
    height: int
    compact: bool
    regions: dict[str, Rect]
    chips: dict[str, Rect]
    chip_areas: dict[str, Rect]  # by region: the rows between its title and its customers
    customers: dict[str, Rect]  # by region: the client group's text and bar
    region_of: dict[str, str]  # by node
    links: Rect  # where the links between regions go: rows under them, or the foot of the only gutter
    path: Rect | None  # the rows of a request's path

    @property
    def columns(self) -> dict[str, int]:
        """The middle column of each region."""
        return {name: rect.x + rect.width // 2 for name, rect in self.regions.items()}

    @property
    def gutters(self) -> list[Rect]:
        """The space between each region and the next. A wall stands in its middle column."""
        pairs = pairwise(self.regions.values())
        return [Rect(left.right, 0, right.x - left.right, left.height) for left, right in pairs]

    @property
    def has_link_in_gutter(self) -> bool:
        return self.links.width < self.width

    def index(self, region: str) -> int:
        return list(self.regions).index(region)

    def is_on_left(self, region: str) -> bool:
        """Return whether a region is in the left half of the row, so that its outer side is its left one."""
        return _is_on_left(self.index(region), len(self.regions))

    def centre(self, node: str) -> tuple[int, int]:
        """Return the centre of a node's chip, in braille dot coordinates."""
        chip = self.chips[node]
        return 2 * chip.x + chip.width, 4 * chip.y + 2 * chip.height


class _Rows(NamedTuple):
    """How the map's height is shared."""

    body: int  # of the regions
    links: int
    path: int


@lru_cache(64)
def compute_layout(width: int, height: int, shape: MapShape, sized_for: tuple[int, ...] = ()) -> MapLayout:
    """Return the layout. `sized_for` gives the regions the widths that they would have with so many machines."""
    spans = region_spans(width, sized_for or [len(nodes) for _, nodes in shape.regions])
    layout = _lay_out(width, shape, spans, _share_rows(height, shape, spans))
    if shape.path is not PathRows.WANTED and not shape.is_design and _lacks_cards(layout):
        return _lay_out(width, shape, spans, _Rows(body=height, links=0, path=0))
    return layout


def cluster_shape(cluster: ClusterSpec) -> MapShape:
    return MapShape(tuple((region.name, region.nodes) for region in cluster.regions), calm_links(cluster))


def region_spans(width: int, machines: Sequence[int]) -> list[range]:
    """Return the columns of each region, given how many machines it has."""
    gutter = _gutter_width(width, len(machines))
    room = width - gutter * (len(machines) - 1)
    weights = [max(_LEAST_WEIGHT, count + 1) for count in machines if count]
    empty_count = len(machines) - len(weights)
    empty_share = room * _EMPTY_WEIGHT // max(1, sum(weights) + empty_count * _EMPTY_WEIGHT)
    empty_width = max(empty_share, min(_EMPTY_WIDTH, room // max(1, len(machines))))
    rest = room - empty_count * empty_width
    # Rounding down keeps regions that hold the same equally wide.
    widths = [rest * max(_LEAST_WEIGHT, count + 1) // sum(weights) if count else empty_width for count in machines]
    lefts = accumulate((width + gutter for width in widths), initial=(room - sum(widths)) // 2)
    return [range(left, left + width) for left, width in zip(lefts, widths, strict=False)]


def min_map_height(width: int, shape: MapShape, *, chip_height: int = 1) -> int:
    """Return the fewest rows that hold the titles, chips of this height, the customers and one row of links."""
    spans = region_spans(width, [len(nodes) for _, nodes in shape.regions])
    return _least_body_rows(shape, spans, chip_height) + (len(shape.regions) > 1)


def _gutter_width(width: int, regions: int) -> int:
    if regions < 2:
        return 0
    share = math.floor(width * _GUTTERS_SHARE / (regions - 1))
    if regions > 2:  # their walls' labels go on the links
        share -= 1
    return max(1, min(_MAX_GUTTER_WIDTH, share))


def _is_on_left(index: int, count: int) -> bool:
    return 2 * index < count


def _least_body_rows(shape: MapShape, spans: Sequence[range], chip_height: int = 1) -> int:
    regions = zip(shape.regions, spans, strict=True)
    rows = [least_chip_rows(len(nodes), len(span), names_only=shape.is_design) for (_, nodes), span in regions]
    below_chips = _CUSTOMER_ROWS if shape.has_customers else 1
    return 1 + chip_height * max([1, *rows]) + below_chips


def _share_rows(height: int, shape: MapShape, spans: Sequence[range]) -> _Rows:
    """Give the spare rows to a second row of links, to the path, to the chips, and then to the remaining links."""
    wanted_links = max(rows_needed(shape.links), int(len(shape.regions) > 1))
    links = min(1, wanted_links)
    spare = height - links - _least_body_rows(shape, spans)
    if wanted_links > 1 and spare > 0:
        links += 1
        spare -= 1
    path = _path_rows(shape, height - links) if spare >= _PATH_ROWS else 0
    spare -= path
    if spare - _COMFORTABLE_ROWS >= wanted_links - links:
        links = wanted_links
    return _Rows(max(0, height - links - path), links, path)


def _path_rows(shape: MapShape, rows: int) -> int:
    """Return how many of the `rows` beside the links a path takes. The playground's chips need them for requests."""
    if shape.path is PathRows.NONE:
        return 0
    if not shape.has_customers:
        has_room = shape.path is PathRows.WANTED or rows - _PATH_ROWS >= _TALL_BODY_ROWS
        return _PATH_ROWS if has_room else 0
    has_many_machines = sum(len(nodes) for _, nodes in shape.regions) > FEW_MACHINES
    return _TALL_PATH_ROWS if has_many_machines and rows - _TALL_PATH_ROWS >= _LEAST_BESIDE_TALL_PATH else _PATH_ROWS


def _lacks_cards(layout: MapLayout) -> bool:
    """Return whether a small cluster's chips are too small to show its data, which matters most there."""
    is_small = len(layout.regions) <= 2 and len(layout.chips) <= FEW_MACHINES
    has_room_for_link = all(gutter.width >= _GUTTER_LINK_WIDTH for gutter in layout.gutters)
    return is_small and has_room_for_link and not _has_chips_of(layout, _CARD_WIDTH, _CARD_HEIGHT)


def _has_chips_of(layout: MapLayout, width: int, height: int) -> bool:
    return all(chip.width >= width and chip.height >= height for chip in layout.chips.values())


def _lay_out(width: int, shape: MapShape, spans: Sequence[range], rows: _Rows) -> MapLayout:
    """Give the titles and the customers more rows, unless that would noticeably shrink the chips."""
    compact = _fill_regions(width, shape, spans, rows, compact=True)
    if shape.is_design or not shape.has_customers or rows.body < _TALL_BODY_ROWS:
        return compact
    roomy = _fill_regions(width, shape, spans, rows, compact=False)
    compact_height = max((chip.height for chip in compact.chips.values()), default=0)
    least_height = max(_ROOMY_CHIP_HEIGHT, min(compact_height - 1, _LARGE_CHIP_HEIGHT))
    return roomy if _has_chips_of(roomy, _ROOMY_CHIP_WIDTH, least_height) else compact


def _fill_regions(width: int, shape: MapShape, spans: Sequence[range], rows: _Rows, *, compact: bool) -> MapLayout:
    regions = {}
    customers = {}
    areas = {}
    customer_rows = _customer_rows(shape, rows.body - _least_body_rows(shape, spans), compact=compact)
    for index, ((name, nodes), span) in enumerate(zip(shape.regions, spans, strict=True)):
        rect = regions[name] = Rect(span.start, 0, len(span), rows.body)
        top = 1 if compact else 2
        bottom = rect.bottom - 1
        if shape.has_customers:
            customers[name] = _customers_rect(rect, customer_rows, compact=compact)
            bottom = customers[name].y if compact else customers[name].y - 1
        area = Rect(rect.x, top, rect.width, max(1, bottom - top))
        areas[name] = ChipArea(area, nodes, _is_on_left(index, len(spans)))
    links = Rect(0, rows.body, width, rows.links)
    if len(spans) == 2 and not rows.links:
        links = Rect(spans[0].stop, rows.body - 1, spans[1].start - spans[0].stop, 1)
    return MapLayout(
        width=width,
        height=sum(rows),
        compact=compact,
        regions=regions,
        chips=place_chips(list(areas.values()), _chip_style(shape, rows.body)),
        chip_areas={name: area.rect for name, area in areas.items()},
        customers=customers,
        region_of={node: name for name, nodes in shape.regions for node in nodes},
        links=links,
        path=Rect(0, rows.body + rows.links, width, rows.path) if rows.path else None,
    )


def _chip_style(shape: MapShape, body_rows: int) -> ChipStyle:
    is_low = shape.has_customers and body_rows < _TALL_BODY_ROWS
    max_height = _MAX_LOW_CHIP_HEIGHT if is_low else _MAX_CHIP_HEIGHT
    return ChipStyle(max_height, shape.is_design, shape.links_machines, is_playground=not shape.has_customers)


def _customer_rows(shape: MapShape, spare_rows: int, *, compact: bool) -> int:
    if spare_rows < 0:
        return 1
    if not compact or (shape.is_design and spare_rows > 0):
        return _TALL_CUSTOMER_ROWS
    return _CUSTOMER_ROWS


def _customers_rect(region: Rect, height: int, *, compact: bool) -> Rect:
    """Return the rows at the foot of a region. On a compact map, the last one covers the region's edge."""
    margin = region_margin(region.width)
    bottom = region.bottom if compact else region.bottom - 1
    return Rect(region.x + margin, bottom - height, region.width - 2 * margin, height)
