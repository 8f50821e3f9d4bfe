"""The weaker models of registers are decided by short arguments where values were written twice or by a cas."""

from __future__ import annotations

import pytest
from quotes import QuotableText, quote

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import Verdict
from tests.checkers.recording import Recording

WEAKER = ("sequential", "causal", "causal-convergence", "sessions")


def told(last):
    shift = Recording()
    shift.info(shift.begin("cas", (5, 4), process=2))
    for value in (1, 2, 1):
        shift.did("write", value, process=0)
        shift.did("read", value, process=1)
    shift.end(shift.begin("cas", (1, 3), process=0))
    shift.did("read", last, process=1)
    return shift.recorded()


@pytest.mark.parametrize("model", WEAKER)
def test_an_order_in_real_time_is_enough(model):
    assert MODELS[model].check(told(3), CheckBudget()).verdict is Verdict.VALID


@pytest.mark.parametrize("model", WEAKER)
def test_an_order_of_sessions_is_enough(model):
    """The last read is late: it still comes before the cas."""
    assert MODELS[model].check(told(1), CheckBudget()).verdict is Verdict.VALID


@pytest.mark.parametrize("model", WEAKER)
@pytest.mark.parametrize("last", [7, 4])
def test_a_value_that_nobody_can_have_put_there_is_a_phantom(model, last):
    """A cas puts there what it is told only if it found what it expected."""
    result = MODELS[model].check(told(last), CheckBudget())
    assert [str(it.kind) for it in result.anomalies] == ["phantom-read"]
    assert quote("judge.did-read", value=f"k2=v{last}") in QuotableText(result.anomalies[0].sentence)


@pytest.mark.parametrize("model", ["cas-register", "sequential", "causal"])
def test_nobody_is_charged_for_reading_what_a_charged_cas_left(model):
    shift = Recording()
    cas = shift.begin("cas", (5, 6), process=1)
    shift.end(cas)
    shift.did("read", 6, process=2)
    shift.did("read", 6, process=3)
    (anomaly,) = MODELS[model].check(shift.recorded(), CheckBudget()).anomalies
    assert anomaly.operations == (cas.id,)
    assert quote("judge.although", proof=quote("judge.unwritten", value="v5", key="k2")) in QuotableText(
        anomaly.sentence
    )


@pytest.mark.parametrize("model", WEAKER)
def test_a_session_alone_has_one_order(model):
    shift = Recording()
    shift.fail(shift.begin("cas", (0, 1), process=1), no="differs")
    assert MODELS[model].check(shift.recorded(), CheckBudget()).verdict is Verdict.INVALID


@pytest.mark.parametrize("model", WEAKER[1:])
def test_without_an_argument_nothing_follows(model):
    """Two sessions replaced the same value: the causal models do not know a cas."""
    shift = Recording()
    for process in (1, 2):
        shift.end(shift.begin("cas", (0, process), process=process))
    assert MODELS[model].check(shift.recorded(), CheckBudget()).verdict is Verdict.UNKNOWN


@pytest.mark.parametrize("model", WEAKER[:3])
def test_two_reads_that_are_one_answer_have_an_order(model):
    """The post was read first, and whoever saw it must see the list that had been set before it."""
    shift = Recording(key="u1")
    question = shift.begin("read", process=1)
    shift.did("set-acl", 1, process=0)
    shift.did("post", 2, process=0)
    shift.end(question, (2, 0))
    assert MODELS[model].check(shift.recorded(), CheckBudget()).verdict is Verdict.INVALID
