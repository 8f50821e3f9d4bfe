"""Results of the wrong type, decimal amounts, and objects without a key."""

from __future__ import annotations

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from tests.support.quotes import QuotableText, quote


def first_anomaly(model, *did):
    """Return the kind and message of the first anomaly in one client's operations."""
    operations = [
        Operation(
            place + 1, 0, "", f, "", value, at=0, called=2 * place, returned=2 * place + 1, ended=0,
            completion=Completion.OK,
        )
        for place, (f, value) in enumerate(did)
    ]  # fmt: skip
    (charged, *_) = MODELS[model].judge(RecordedHistory(operations), CheckBudget()).anomalies
    return charged.kind, charged.sentence


@pytest.mark.parametrize("value", ["x", (1,), True])
def test_a_non_numeric_counter_read_is_a_phantom(value):
    kind, message = first_anomaly("pn-counter", ("add", 1), ("read", 1), ("read", value))
    assert (kind, quote("checkers.read-no-sum") in QuotableText(message)) == ("phantom-read", True)


def test_a_duplicate_set_element_is_a_double_add():
    assert first_anomaly("set-full", ("add", 1), ("read", (1, 1)))[0] == "double-add"


def test_a_fencing_token_must_exceed_all_earlier_ones():
    taken = [("acquire", 2), ("release", None), ("acquire", 1)]
    assert first_anomaly("fenced-mutex", *taken)[0] == "double-execution"


def test_durability_handles_decimal_amounts():
    kind, _ = first_anomaly("durability", ("deposit", 5), ("withdraw", 2.5), ("balance", 5))
    assert kind == "money-made"


@pytest.mark.parametrize(
    ("model", "did", "name"),
    [
        ("bank", [("deposit", 5), ("withdraw", 7)], quote("judge.short", account=quote("judge.the-account"), amount=2)),
        ("bank", [("deposit", 5), ("balance", 9)], quote("judge.found", value=9, account=quote("judge.the-account"))),
        ("append-kv", [("append", "a"), ("get", "b")], quote("checkers.text-got", key="", value='"b"')),
    ],
)
def test_messages_name_an_object_without_a_key_by_its_type(model, did, name):
    assert name in QuotableText(first_anomaly(model, *did)[1])
