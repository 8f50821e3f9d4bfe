"""How anomaly messages format times."""

from __future__ import annotations

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.messages.operations import describe_operation
from capgame.checkers.messages.timed_text import disambiguate_times, format_seconds, join_names, without_timestamps
from capgame.checkers.models import MODELS
from tests.checkers.recording import Recording
from tests.support.quotes import answer_time

FORK = [("txn", (("r", 1, one), ("r", 2, two))) for one, two in ((5, None), (None, 5))]


@pytest.mark.parametrize(
    ("model", "did"),
    [
        ("mutex", [("acquire", None), ("acquire", None)]),
        ("pn-counter", [("add", 1), ("read", 7)]),
        ("set-full", [("add", 1), ("read", ())]),
        ("set", [("add", 1), ("remove", 1), ("add", 1), ("read", ())]),
        ("long-fork", FORK),
    ],
)
def test_every_model_prints_times_as_rounded_seconds(model, did):
    shift = Recording(key="")
    for f, value in did:
        shift.did(f, value)
    (anomaly,) = MODELS[model].judge(shift.recorded(), CheckBudget()).anomalies
    assert anomaly.sentence.isprintable()
    assert answer_time(f"0.{2 * len(did) - 1} s") in anomaly.sentence


@pytest.mark.parametrize(
    ("instants_us", "expected"),
    [
        ((16_310_000, 12_000_000), "16.3 s, 12.0 s"),
        ((16_331_000, 16_328_999, 12_000_000), "16.33 s, 16.32 s, 12.0 s"),
        ((16_331_001, 16_331_000), "16.331001 s, 16.331000 s"),
        ((16_331_000, 16_331_000), "16.3 s, 16.3 s"),
    ],
    ids=["far apart", "two of three are close", "a microsecond", "at once"],
)
def test_different_times_in_one_message_get_enough_decimals_to_differ(
    instants_us: tuple[int, ...], expected: str
) -> None:
    assert disambiguate_times(join_names([format_seconds(at) for at in instants_us], "")) == expected


def test_times_in_a_clause_differ_from_those_in_the_rest_of_the_message():
    assert disambiguate_times(format_seconds(1_920_000), beside=format_seconds(1_930_000)) == "1.92 s"


def test_a_value_that_looks_like_a_time_is_not_reformatted():
    shift = Recording(key="")
    shift.did("write", "at 0.123456 s")
    (write,) = shift.recorded().operations
    assert answer_time("0.1 s") in describe_operation(write)
    assert "at 0.1 s" not in without_timestamps(describe_operation(write))
    assert "at 0.123456 s" in without_timestamps(describe_operation(write))
