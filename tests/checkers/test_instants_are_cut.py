"""Every sentence tells seconds as a reader wants them, whatever model says it."""

from __future__ import annotations

import pytest
from recording import Recording

from capgame.checkers.models import MODELS
from capgame.checkers.picture import describe
from capgame.checkers.sentence import listed, seconds, told_apart, undated
from capgame.checkers.verdict import Budget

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
def test_no_instant_is_told_as_it_was_written(model, did):
    shift = Recording(key="")
    for f, value in did:
        shift.did(f, value)
    (anomaly,) = MODELS[model].judge(shift.recorded(), Budget()).anomalies
    assert anomaly.sentence.isprintable()
    assert f"at 0.{2 * len(did) - 1} s" in anomaly.sentence


def test_instants_have_as_many_decimals_as_tell_them_apart():
    said = listed([seconds(at) for at in (1_920_000, 1_930_000, 1_930_400, 2_500_000)], "")
    assert told_apart(said) == "1.92 s, 1.9300 s, 1.9304 s, 2.5 s"
    assert told_apart(seconds(1_920_000), beside=seconds(1_930_000)) == "1.92 s"


def test_a_value_that_looks_like_an_instant_is_left_as_it_is():
    shift = Recording(key="")
    shift.did("write", "at 0.123456 s")
    (write,) = shift.recorded().operations
    assert "at 0.1 s" in describe(write)
    assert "at 0.1 s" not in undated(describe(write))
    assert "at 0.123456 s" in undated(describe(write))
