"""Locks without leases, which any process may release."""

from __future__ import annotations

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from tests.checkers.recording import Recording
from tests.support.quotes import QuotableText, answer_time, quote


def verdict(model, shift):
    return MODELS[model].check(shift.recorded(), CheckBudget()).verdict.value


@pytest.mark.parametrize("model", ["lock", "mutex", "reentrant-mutex", "fenced-mutex", "reentrant-fenced-mutex"])
def test_a_held_response_is_valid_only_while_the_lock_is_held(model):
    shift = Recording()
    shift.did("acquire", process=1)
    shift.fail(shift.begin("acquire", process=2), no="held")
    shift.did("release", process=1)
    assert verdict(model, shift) == "valid"
    shift.fail(shift.begin("acquire", process=2), no="held")
    assert verdict(model, shift) == "invalid"


@pytest.mark.parametrize("end", [Recording.end, Recording.info, lambda *_: None, Recording.fail])
def test_a_pending_release_may_free_a_lock_held_by_another_process(end):
    shift = Recording()
    shift.did("acquire", process=1)
    release = shift.begin("release", process=2)
    shift.did("acquire", process=3)
    end(shift, release)
    expected = "invalid" if end is Recording.fail else "valid"
    assert [verdict("lock", shift), verdict("mutex", shift)] == [expected, expected]


def test_the_message_names_the_holder_even_if_it_releases_later():
    shift = Recording(key="l1")
    shift.did("acquire", process=1)
    shift.did("acquire", process=2)
    shift.did("release", process=1)
    (anomaly,) = MODELS["mutex"].check(shift.recorded(), CheckBudget()).anomalies
    assert quote(
        "checkers.although", why=quote("checkers.still-held", who="eu1", when=answer_time("0.1 s", by="n1"))
    ) in QuotableText(anomaly.sentence)


def test_a_release_after_an_indeterminate_second_acquire_frees_the_lock():
    """The client gave up on the second acquire and kept its process id."""
    shift = Recording()
    shift.did("acquire", process=1)
    shift.info(shift.begin("acquire", process=1))
    shift.did("release", process=1)
    shift.did("acquire", process=1)
    assert verdict("lock", shift) == "valid"
    shift.did("acquire", process=2)
    assert verdict("lock", shift) == "invalid"
