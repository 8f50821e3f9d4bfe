"""A numbered seat can be sold again after a cancellation, and each sale is checked."""

from __future__ import annotations

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from tests.checkers.recording import Recording
from tests.support.quotes import answer_time, quote


def sold_again():
    shift = Recording(key="hall")
    shift.did("reserve", "A1")
    shift.did("cancel", "A1")
    shift.did("reserve", "A1")
    return shift


def judged(shift):
    found = MODELS["tickets"].check(shift.recorded(seats=1), CheckBudget())
    return found.verdict.value, [it.sentence for it in found.anomalies]


def test_a_cancelled_ticket_can_be_sold_again():
    shift = sold_again()
    shift.did("list", ("A1",))
    assert judged(shift) == ("valid", [])


def test_a_resold_ticket_must_be_listed_and_cannot_be_sold_twice():
    missing, twice = sold_again(), sold_again()
    missing.did("list", ())
    twice.did("reserve", "A1")
    listed = quote("judge.listed", who="eu3", key="hall", when=answer_time("0.7 s", from_="n1"))
    answer, why = (
        quote("judge.without", answer=listed, element="A1"),
        quote("judge.its-was-acknowledged", when=answer_time("0.5 s", by="n1")),
    )
    assert judged(missing) == ("invalid", [quote("judge.although", answer=answer, proof=why)])
    answer = quote(
        "judge.reserved", who="customer eu3", ticket="A1", key="event hall", when=answer_time("0.7 s", by="n1")
    )
    assert judged(twice) == (
        "invalid",
        [answer + ", " + quote("judge.ticket-given", who="eu2", when=answer_time("0.5 s", by="n1"))],
    )


def test_a_list_that_overlaps_both_sales_is_unknown():
    shift = Recording(key="hall")
    shift.did("reserve", "A1")
    question = shift.begin("list")
    shift.did("cancel", "A1")
    shift.did("reserve", "A1")
    shift.end(question, ("A1",))
    assert judged(shift) == ("unknown", [])


def test_sold_out_is_invalid_while_a_seat_is_free():
    shift = Recording(key="hall")
    shift.did("reserve", "A1")
    shift.fail(shift.begin("reserve", "A1"), no="sold-out")
    assert MODELS["tickets"].check(shift.recorded(seats=1), CheckBudget()).verdict.value == "valid"
    assert MODELS["tickets"].check(shift.recorded(seats=2), CheckBudget()).verdict.value == "invalid"
