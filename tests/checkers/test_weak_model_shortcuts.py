"""Shortcuts that decide the weaker register models when values are written twice or by a cas."""

from __future__ import annotations

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import Verdict
from tests.checkers.recording import Recording
from tests.support.quotes import QuotableText, quote

WEAKER = ("sequential", "causal", "causal-convergence", "sessions")


def history_ending_with(last):
    shift = Recording()
    shift.info(shift.begin("cas", (5, 4), process=2))
    for value in (1, 2, 1):
        shift.did("write", value, process=0)
        shift.did("read", value, process=1)
    shift.end(shift.begin("cas", (1, 3), process=0))
    shift.did("read", last, process=1)
    return shift.recorded()


@pytest.mark.parametrize("model", WEAKER)
def test_a_linearizable_history_satisfies_every_weaker_model(model):
    assert MODELS[model].check(history_ending_with(3), CheckBudget()).verdict is Verdict.VALID


@pytest.mark.parametrize("model", WEAKER)
def test_a_sequential_history_satisfies_every_weaker_model(model):
    """The last read is stale, but can be ordered before the cas."""
    assert MODELS[model].check(history_ending_with(1), CheckBudget()).verdict is Verdict.VALID


@pytest.mark.parametrize("model", WEAKER)
@pytest.mark.parametrize("last", [7, 4])
def test_a_value_that_no_update_can_have_written_is_a_phantom(model, last):
    """A cas writes its new value only if it finds the expected one."""
    result = MODELS[model].check(history_ending_with(last), CheckBudget())
    assert [str(it.kind) for it in result.anomalies] == ["phantom-read"]
    assert quote("judge.did-read", value=f"k2=v{last}") in QuotableText(result.anomalies[0].sentence)


@pytest.mark.parametrize("model", ["cas-register", "sequential", "causal"])
def test_reading_the_result_of_a_charged_cas_is_not_charged(model):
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
def test_a_single_session_must_be_sequential(model):
    shift = Recording()
    shift.fail(shift.begin("cas", (0, 1), process=1), no="differs")
    assert MODELS[model].check(shift.recorded(), CheckBudget()).verdict is Verdict.INVALID


@pytest.mark.parametrize("model", WEAKER[1:])
def test_a_history_that_no_shortcut_decides_is_unknown(model):
    """Two sessions replace the same value, and the causal models do not support cas."""
    shift = Recording()
    for process in (1, 2):
        shift.end(shift.begin("cas", (0, process), process=process))
    assert MODELS[model].check(shift.recorded(), CheckBudget()).verdict is Verdict.UNKNOWN


@pytest.mark.parametrize("model", WEAKER[:3])
def test_a_feed_read_that_sees_a_post_must_see_the_earlier_access_list(model):
    shift = Recording(key="u1")
    question = shift.begin("read", process=1)
    shift.did("set-acl", 1, process=0)
    shift.did("post", 2, process=0)
    shift.end(question, (2, 0))
    assert MODELS[model].check(shift.recorded(), CheckBudget()).verdict is Verdict.INVALID
