"""Online and offline checks charge the same operation when it depends on an update that later fails."""

from __future__ import annotations

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.checkers.registers.cas import CasRegisterChecker
from tests.checkers.recording import Recording
from tests.support.quotes import QuotableText, answer_time, quote


def cas_from_a_failed_cas(shift):
    other = shift.begin("cas", (0, 2))
    shift.end(shift.begin("cas", (2, 2)))
    shift.fail(other, no="differs")
    return quote(
        "judge.although",
        answer=quote("judge.was-told-not", who="eu0", key="x", old="v0") + f" {answer_time('0.3 s', from_='n1')}",
        proof=quote("judge.no-order"),
    )


def read_of_an_impossible_cas(shift):
    other = shift.begin("cas", (1, 2))
    shift.did("read", 2)
    shift.fail(other)
    return quote("judge.although", answer=f"eu1…x=v2 {answer_time('0.2 s', from_='n1')}", proof=quote("judge.no-order"))


def cas_mismatch_from_a_failed_write(shift):
    write = shift.begin("write", 1)
    shift.fail(shift.begin("cas", (0, 2)), no="differs")
    shift.fail(write)
    return quote(
        "judge.although",
        answer=quote("judge.was-told-not", who="eu1", key="x", old="v0") + f" {answer_time('0.2 s', from_='n1')}",
        proof=quote("judge.write-then-refused", value="v1", when=answer_time("0.3 s", by="n1")),
    )


@pytest.mark.parametrize(
    "happen",
    [
        cas_from_a_failed_cas,
        read_of_an_impossible_cas,
        cas_mismatch_from_a_failed_write,
    ],
)
def test_online_and_offline_checks_charge_the_same_operation_once(happen):
    shift = Recording(CasRegisterChecker(), key="x")
    outcome = happen(shift)
    after = MODELS["cas-register"].check(shift.recorded(), CheckBudget()).anomalies
    assert [it.sentence for it in after] == [it.sentence for it in shift.charges]
    assert [QuotableText(it.sentence).startswith(outcome) for it in after] == [True]
