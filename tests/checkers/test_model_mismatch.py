"""A history that doesn't fit the model is rejected with its line, the expected form and the models that fit."""

from __future__ import annotations

import io
from dataclasses import replace

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import Verdict
from capgame.errors import BadInput
from capgame.i18n import tr
from tests.support.quotes import QuotableText, is_not, quote, refusal

OWN = {  # (operation, argument, answer) of each object
    "cas-register": [("write", "1", "1"), ("read", "nil", "1"), ("cas", "[1 2]", "[1 2]")],
    "append-kv": [("append", '"a"', '"a"'), ("get", "nil", '"a"')],
    "set": [("add", "1", "1"), ("remove", "1", "1"), ("read", "nil", "#{}")],
    "counter": [("add", "1", "1"), ("read", "nil", "1")],
    "bank": [("deposit", "1", "1"), ("balance", "nil", "1")],
    "tickets": [("reserve", "1", "1"), ("list", "nil", "[1]")],
    "lock": [("acquire", "nil", "nil"), ("release", "nil", "nil")],
}


def to_edn_history(operations):
    """Return the EDN of sequential operations by one process."""
    lines = []
    for f, argument, answer in operations:
        lines.append(f"{{:process 1 :type :invoke :f :{f} :value {argument}}}")
        lines.append(f"{{:process 1 :type :ok :f :{f} :value {answer}}}")
    return "\n".join(lines)


def checked(model, text):
    return MODELS[model].check(
        read_history(io.BytesIO(text.encode()), "h.edn", initial="" if model == "append-kv" else 0), CheckBudget()
    )


def refused(model, text):
    with pytest.raises(BadInput) as caught:
        checked(model, text)
    return str(caught.value)


@pytest.mark.parametrize("model", OWN)
def test_each_model_accepts_its_own_operations_and_rejects_the_others(model):
    assert checked(model, to_edn_history(OWN[model])).verdict is Verdict.VALID
    for other, operations in OWN.items():
        if other != model:
            message = refused(model, to_edn_history(operations))
            assert message.startswith("h.edn:")
            assert f"{model}: " in message
            assert f"--model {other}" in message or (model, other) in {("counter", "set"), ("set", "counter")}


def test_the_error_names_the_line_and_the_operation():
    text = to_edn_history([("add", "1", "1"), ("write", "1", "1")])
    assert refused("counter", text) == (
        "h.edn:3: "
        + tr("checkers.operation-of", model="counter", id=2)
        + ": "
        + tr("errors.is-not", value="'write'", expected="read or add")
        + " — "
        + tr("checkers.fits-none")
    )


def test_an_argument_of_the_wrong_type_is_named():
    assert "h.edn:1: " + quote("checkers.argument-of", model="counter", f="add", id=1) + ": " + is_not(
        '":a"', "records.a-number"
    ) in QuotableText(refused("counter", to_edn_history([("add", '":a"', "nil")])))
    assert quote("checkers.argument-of", f="cas", id=1) + ": " + quote(
        "errors.is-not", value="'3'", expected="[old new]"
    ) in QuotableText(refused("sequential", to_edn_history([("cas", "3", "3")])))


def test_the_type_of_read_results_distinguishes_a_set_from_a_counter():
    added = ("add", "1", "1")
    assert "h.edn:3: " + quote("checkers.answer-of", model="counter", f="read", id=2) + ": " + is_not(
        "[1]", "records.a-number"
    ) in QuotableText(refused("counter", to_edn_history([added, ("read", "nil", "#{1}")])))
    assert quote("errors.is-not", expected=quote("models.its-elements")) in QuotableText(
        refused("set", to_edn_history([added, ("read", "nil", "1")]))
    )


def test_a_single_result_of_the_wrong_type_is_an_anomaly_not_an_input_error():
    text = to_edn_history([("add", "1", "1"), ("read", "nil", "1"), ("read", "nil", '"x"')])
    assert checked("counter", text).verdict is Verdict.INVALID


def test_a_parameter_of_the_wrong_type_is_rejected():
    recorded = replace(
        read_history(io.BytesIO(to_edn_history(OWN["tickets"]).encode()), "h.edn"), parameters={"seats": "many"}
    )
    with refusal(
        quote("checkers.parameter", name="seats")
        + ": "
        + quote("errors.is-not", expected=quote("models.a-whole-number"))
    ):
        MODELS["tickets"].check(recorded, CheckBudget())


@pytest.mark.parametrize("initial", ["x", 5, (7, 8), None])
def test_an_initial_value_of_the_wrong_type_still_gives_a_verdict(initial):
    """Sums then start at 0, and sets and strings start empty."""
    for model in ("counter", "set", "append-kv", "bank"):
        recorded = replace(read_history(io.BytesIO(to_edn_history(OWN[model]).encode()), "h.edn"), initial=initial)
        assert MODELS[model].check(recorded, CheckBudget()).verdict is not Verdict.UNKNOWN
