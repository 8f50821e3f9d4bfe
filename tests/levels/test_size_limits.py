"""The manual's table of size limits, and the cost of a large cart."""

from __future__ import annotations

import tracemalloc
from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.levels import level as level_module
from capgame.levels.loader import load_text
from capgame.levels.schema import value_types
from capgame.levels.sections import causes, cluster, requests, workload
from capgame.levels.validation import run_size
from capgame.levels.yaml import reader
from capgame.sim.nemesis import parser
from capgame.sim.workloads import WORKLOADS
from capgame.values.siblings import Sibling
from capgame.values.units import PER_SECOND_MILLI, format_duration
from capgame.values.vector import Dot
from capgame.values.wire import FORMAT_CHUNK

REFERENCE = (Path(__file__).parents[2] / "docs" / "level-reference.md").read_text(encoding="utf-8")
ROWS = REFERENCE.partition("## Size limits")[2].partition("\n## ")[0].splitlines()
LIMITS = [  # words of the row, and the limit that it must state
    ("| the file |", reader.FILE_BYTES_MAX),
    ("| the file |", reader.LINE_MAX),
    ("aliases expanded", reader.NODES_MAX),
    ("aliases expanded", reader.DEPTH_MAX),
    ("`id`", value_types.SLUG_MAX),
    ("one-line", value_types.LINE_MAX),
    ("prose", value_types.TEXT_MAX),
    ("`duration`", format_duration(value_types.DURATION_MAX_US)),
    ("| nodes", value_types.NODES_MAX),
    ("`clients`", cluster.RATE_MAX_MILLI // PER_SECOND_MILLI),
    ("`bandwidth`", parser.MAX_RATE_MILLI // PER_SECOND_MILLI),
    ("`factor`", parser.MAX_SLOW_FACTOR),
    ("carts", WORKLOADS["cart"].parameters[0].high),
    ("`opening`", WORKLOADS["bank"].parameters[1].high),
    ("`workload.retry`", workload.RETRIES_MAX),
    ("`products`", level_module.PRODUCTS_MAX),
    ("`causes`", causes.CAUSES_MAX),
    ("`value`", requests.NUMBER_MAX),
    ("whole run", run_size.EVENTS_MAX),
    ("gets a notice above", run_size.LARGE_CART_ITEMS),
]
CART = """
capgame: 1
id: cart
cluster: {{regions: {{dc: {{nodes: n1 n2 n3, clients: {rate}/s}}}}}}
strategies: {{quorum: {{}}}}
workload: {{kind: cart, {mix}}}
duration: {duration}s
score: {{uptime: 50%}}
"""


@pytest.mark.parametrize(("words", "limit"), LIMITS)
def test_the_manual_states_the_limit(words: str, limit: int | str) -> None:
    row = next(row for row in ROWS if words in row)
    assert (limit if isinstance(limit, str) else f"{limit:,}") in row.replace("/s", " ").split()


@pytest.mark.parametrize(
    ("rate", "mix", "warns"),
    [
        (40, "carts: 1, add: 50%, view: 50%", False),
        (41, "carts: 1, add: 50%, view: 50%", True),
        (41, "carts: 2, add: 50%, view: 50%", False),
        (41, "carts: 1, add: 50%, remove: 10%, view: 40%", False),
        (80, "carts: 9, hot: 90%, add: 50%, view: 50%", True),
    ],
)
def test_a_cart_that_grows_large_gets_a_warning(rate: int, mix: str, warns: bool) -> None:
    level = load_text(CART.format(rate=rate, mix=mix, duration=100))
    assert [warning.thing for warning in level.warnings] == ["workload"] * warns


@pytest.mark.parametrize("size", [0, 1, FORMAT_CHUNK, FORMAT_CHUNK + 1, 3 * FORMAT_CHUNK])
def test_a_cart_is_traced_as_python_prints_it(size: int) -> None:
    cart = tuple(range(size))
    assert repr(Sibling(5, Dot(1, "n1"), cart)) == f"{cart}@5/n1.1"


@pytest.mark.slow
def test_without_views_memory_grows_in_proportion_to_the_adds() -> None:
    def peak_bytes(duration: int) -> int:
        level = load_text(CART.format(rate=200, mix="carts: 1, add: 100%", duration=duration))
        tracemalloc.start()
        run_level(level, traced=False)
        _, peak = tracemalloc.get_traced_memory()
        tracemalloc.stop()
        return peak

    peak_bytes(1)  # imports
    assert peak_bytes(8) < 6 * peak_bytes(2)


@pytest.mark.parametrize(("seats", "warns"), [(2_000, False), (2_001, True)])
def test_thousands_of_tickets_for_one_event_get_a_notice(seats, warns):
    source = (Path(__file__).parent / "many-tickets.yaml").read_text("utf-8")
    level = load_text(source.replace("seats: 10000", f"seats: {seats}"))
    assert [warning.thing for warning in level.warnings] == ["workload"] * warns
