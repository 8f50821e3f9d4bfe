"""Each kind of knob at the ends of its range, and the shipped knobs' ranges."""

from __future__ import annotations

import pytest

from capgame.errors import BadInput
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Count, Duration, Interval, NodeName, Shares, declare_knobs, parse_knob
from capgame.strategies.registry import BUILTIN_STRATEGIES
from tests.support.harness import MS, S

NODES = ("n1", "n2", "n3")
SHIPPED = {f"{name} {key}": knob for name in BUILTIN_STRATEGIES for key, knob in STRATEGIES[name].knobs.items()}


def count(low: int, high: int, default: int, counts: str = "") -> Count:
    return Count(name="count", help="", default=str(default), low=low, high=high, counts=counts)


@pytest.mark.parametrize("knob", SHIPPED.values(), ids=SHIPPED)
def test_every_step_of_a_shipped_knob_is_shown_as_it_was_parsed(knob) -> None:
    steps = knob.steps(NODES)
    assert len(steps) > 1
    assert [knob.show(knob.parse(text)) for text in steps] == list(steps)


@pytest.mark.parametrize("name", [name for name, knob in SHIPPED.items() if isinstance(knob, Duration)])
def test_a_shipped_duration_accepts_whole_milliseconds_up_to_its_bounds_and_nothing_beyond(name: str) -> None:
    """The help shows the bounds as durations, and a player must be able to type them."""
    knob = SHIPPED[name]
    for bound_us in (knob.low_us, knob.high_us):
        assert knob.parse(f"{bound_us // MS}ms") == bound_us
    for outside_us in (knob.low_us - 1, knob.high_us + 1):
        with pytest.raises(BadInput):
            knob.parse(f"{outside_us}us")


def test_only_knobs_that_shape_the_cluster_or_its_data_are_fixed_during_a_run() -> None:
    assert sorted(name for name, knob in SHIPPED.items() if not knob.live) == [
        "causal transaction-cost",
        "crdt register",
        "crdt type",
        "escrow shares",
        "primary-backup lease",
        "primary-backup persistence",
        "primary-backup primary",
        "quorum n",
        "raft leader",
    ]


def test_a_duration_steps_through_round_values_in_its_range_and_its_default() -> None:
    bounds = {"name": "wait", "help": "", "default": "900ms", "low_us": 500 * MS, "high_us": S}
    assert Duration(**bounds).steps(NODES) == ("500ms", "700ms", "900ms", "1s")
    assert Interval(**bounds).steps(NODES) == ("off", "500ms", "700ms", "900ms", "1s")
    assert Interval(**bounds).parse("off") == 0


@pytest.mark.parametrize(
    ("knob", "steps"),
    [
        (count(1, 21, 2), range(1, 22)),
        (count(1, 22, 7), [1, 2, 5, 7, 10, 20, 22]),
        (count(15, 1500, 20), [15, 20, 50, 100, 200, 500, 1000, 1500]),
        (count(1, 9, 2, "nodes"), [1, 2, 3]),
        (count(1, 9, 5, "nodes"), [1, 2, 3, 5]),
        (count(1, 5, 1, "stock"), [1, 2, 3, 4, 5]),
    ],
)
def test_a_count_steps_by_one_in_a_narrow_range_and_by_round_numbers_in_a_wide_one(knob: Count, steps) -> None:
    assert knob.steps(NODES) == tuple(map(str, steps))


def test_only_an_opt_in_knob_may_be_missing_from_the_values() -> None:
    optional = Count(name="count", help="", default="2", low=1, high=9, opt_in=True)
    assert (optional.of({}), optional.of({"count": 5})) == (2, 5)
    with pytest.raises(KeyError):
        count(1, 9, 2).of({})


PLACES = declare_knobs(Shares(name="shares", help="", default="even"), NodeName(name="leader", help="", default=""))


@pytest.mark.parametrize(
    ("name", "text", "value"),
    [("shares", "even", ()), ("shares", "us:999999 n2:0", (("us", 999_999), ("n2", 0))), ("leader", "", "")],
)
def test_shares_and_node_names_are_parsed(name: str, text: str, value: object) -> None:
    assert parse_knob(PLACES, name, text, {"us": NODES}) == value


@pytest.mark.parametrize("text", ["", "us", ":1", "us:x", "us:٣", "us:1000000", "us:0", "us:1 us:2", "eu:1"])
def test_malformed_shares_are_refused(text: str) -> None:
    with pytest.raises(BadInput):
        parse_knob(PLACES, "shares", text, {"us": NODES})
