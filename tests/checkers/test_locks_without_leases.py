"""A lock without leases is free once anybody has released it, and who is told that it is held heard the truth."""

from __future__ import annotations

import pytest
from quotes import QuotableText, answer_time, quote

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from tests.checkers.recording import Recording


def verdict(model, shift):
    return MODELS[model].check(shift.recorded(), CheckBudget()).verdict.value


@pytest.mark.parametrize("model", ["lock", "mutex", "reentrant-mutex", "fenced-mutex", "reentrant-fenced-mutex"])
def test_held_is_an_answer_that_somebody_has_it(model):
    shift = Recording()
    shift.did("acquire", process=1)
    shift.fail(shift.begin("acquire", process=2), no="held")
    shift.did("release", process=1)
    assert verdict(model, shift) == "valid"
    shift.fail(shift.begin("acquire", process=2), no="held")
    assert verdict(model, shift) == "invalid"


@pytest.mark.parametrize("end", [Recording.end, Recording.info, lambda *_: None, Recording.fail])
def test_a_release_under_way_may_have_freed_the_lock_of_another(end):
    shift = Recording()
    shift.did("acquire", process=1)
    release = shift.begin("release", process=2)
    shift.did("acquire", process=3)
    end(shift, release)
    expected = "invalid" if end is Recording.fail else "valid"
    assert [verdict("lock", shift), verdict("mutex", shift)] == [expected, expected]


def test_the_holder_is_named_although_he_releases_the_lock_later():
    shift = Recording(key="l1")
    shift.did("acquire", process=1)
    shift.did("acquire", process=2)
    shift.did("release", process=1)
    (anomaly,) = MODELS["mutex"].check(shift.recorded(), CheckBudget()).anomalies
    assert quote(
        "checkers.although", why=quote("checkers.still-held", who="eu1", when=answer_time("0.1 s", by="n1"))
    ) in QuotableText(anomaly.sentence)


def test_who_asked_again_in_vain_releases_what_he_has():
    """His client gave up the second acquire, and goes on under the same name."""
    shift = Recording()
    shift.did("acquire", process=1)
    shift.info(shift.begin("acquire", process=1))
    shift.did("release", process=1)
    shift.did("acquire", process=1)
    assert verdict("lock", shift) == "valid"
    shift.did("acquire", process=2)
    assert verdict("lock", shift) == "invalid"
