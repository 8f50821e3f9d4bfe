"""Expectations about a run's result, and about its state at an instant."""

from __future__ import annotations

import pytest

from capgame.errors import BadInput
from capgame.game.expectations import ExpectationChecker
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")

# The First Cut, left alone to raft: eu is cut off with n3 from 12 s to 42 s.
TRUE = (
    "outcome is pending",
    "truth is 100%",
    "11s leader is n1",
    "20s leader is n1",
    "20s primary is not n3",
    "20s term(n1) is 1",
    "11s served(eu, 2s) >= 90%",
    "20s served(eu, 2s) is 0%",
    "20s served(us, 2s) >= 90%",
    "20s wrong(10s) is 0",
    "20s alive(n3) is yes",
    "20s alive(n9) is no",
    "20s queue(n1) is 0",
)


def judged(*texts: str) -> list[str]:
    claims = ExpectationChecker(texts)
    run = run_level(find_level("first-cut"), strategy="raft", until_us=21_000_000, hooks=list(claims.hooks()))
    return [str(failed) for failed in claims.failed(run.result)]


def test_true_expectations_pass() -> None:
    assert judged(*TRUE) == []


def test_failed_expectations_report_expected_and_actual_values_in_order() -> None:
    assert judged("20s leader is n2", "outcome is won", "20s served(eu, 2s) > 1%") == [
        tr("loader.expected-got", expected="20s leader is n2", got="n1"),
        tr("loader.expected-got", expected="outcome is won", got="pending"),
        tr("loader.expected-got", expected="20s served(eu, 2s) > 1%", got="0%"),
    ]


def test_expectation_after_the_end_of_a_stopped_run_fails() -> None:
    assert judged("30s leader is n1") == [
        tr("loader.expected-got", expected="30s leader is n1", got=tr("loader.ended-before"))
    ]


@pytest.mark.slow
def test_checking_an_instant_does_not_change_the_digest() -> None:
    claims = ExpectationChecker(["7.3s leader is n1"])
    level = find_level("first-cut")
    looked = run_level(level, until_us=21_000_000, hooks=list(claims.hooks()))
    assert looked.result.digest == run_level(level, until_us=21_000_000).result.digest


def test_malformed_expectation_is_rejected_before_the_run() -> None:
    with pytest.raises(BadInput):
        ExpectationChecker(["stars are nice"])
