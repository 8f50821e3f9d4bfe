"""Odd answers among right ones are judged, decimals are numbers, and what has no key is called by what it is."""

from __future__ import annotations

import pytest
from quotes import QuotableText, quote

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.history.operation import Completion, Operation
from capgame.history.recorded import RecordedHistory


def told(model, *did):
    """The first charge in what one client did, without keys."""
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
def test_a_counter_holds_a_sum(value):
    kind, said = told("pn-counter", ("add", 1), ("read", 1), ("read", value))
    assert (kind, quote("checkers.read-no-sum") in QuotableText(said)) == ("phantom-read", True)


def test_a_set_holds_each_element_once():
    assert told("set-full", ("add", 1), ("read", (1, 1)))[0] == "double-add"


def test_a_fencing_token_is_above_all_before():
    taken = [("acquire", 2), ("release", None), ("acquire", 1)]
    assert told("fenced-mutex", *taken)[0] == "double-execution"


def test_money_has_decimals():
    kind, _ = told("durability", ("deposit", 5), ("withdraw", 2.5), ("balance", 5))
    assert kind == "money-made"


@pytest.mark.parametrize(
    ("model", "did", "name"),
    [
        ("bank", [("deposit", 5), ("withdraw", 7)], quote("judge.short", account=quote("judge.the-account"), amount=2)),
        ("bank", [("deposit", 5), ("balance", 9)], quote("judge.found", value=9, account=quote("judge.the-account"))),
        ("append-kv", [("append", "a"), ("get", "b")], quote("checkers.text-got", key="", value='"b"')),
    ],
)
def test_what_has_no_key_is_called_by_what_it_is(model, did, name):
    assert name in QuotableText(told(model, *did)[1])
