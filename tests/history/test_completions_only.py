"""Transactions of which there are answers alone, as Elle takes them: only the order of each process is known."""

from __future__ import annotations

import io

import pytest
from quotes import is_not, refusal

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import CheckResult
from capgame.history.read import read_history


def told(*answers: tuple[int, str], type_: str = "ok") -> str:
    return "".join(f"{{:process {process}, :type :{type_}, :value [{steps}]}}\n" for process, steps in answers)


def judged(text: str, model: str = "list-append") -> CheckResult:
    return MODELS[model].check(read_history(io.BytesIO(text.encode()), "h"), CheckBudget())


def test_an_answer_further_down_may_have_been_asked_first() -> None:
    """Under real time the second would be a stale read."""
    answers = (0, "[:append :a 5]"), (1, "[:r :a []]"), (2, "[:r :a [5]]")
    assert judged(told(*answers)).verdict.value == "valid"
    asked = "".join(told(it, type_="invoke").replace("[5]", "nil").replace("[]", "nil") + told(it) for it in answers)
    assert judged(asked).verdict.value == "invalid"


def test_a_process_does_one_thing_after_the_other_all_the_same() -> None:
    found = judged(told((0, "[:append :a 5]"), (1, "[:r :a [5]]"), (1, "[:r :a []]")))
    assert [str(anomaly.kind) for anomaly in found.anomalies] == ["G-single-item-process"]
    assert judged(told((0, "[:append :a 5]"), (1, "[:r :a [5]]"), (2, "[:r :a []]"))).verdict.value == "valid"


def test_a_cycle_needs_no_time() -> None:
    found = judged(told((0, "[:append :a 5] [:r :b [7]]"), (1, "[:append :b 7] [:append :a 6]"), (2, "[:r :a [5 6]]")))
    assert [str(anomaly.kind) for anomaly in found.anomalies] == ["G1c"]


def test_what_timed_out_may_have_been_read() -> None:
    text = told((0, "[:w :a 5]")) + told((1, "[:w :a 6]"), type_="info") + told((2, "[:r :a 6]"))
    assert judged(text, "rw-register").verdict.value == "valid"


@pytest.mark.parametrize(
    "text",
    [
        told((0, "[:w :a 5]")) + told((1, "[:w :a 6]"), type_="invoke"),
        "{:process 0, :type :ok, :f :write, :value 5}",
    ],
    ids=["others were invoked", "no transaction"],
)
def test_an_answer_that_should_have_a_question_is_refused(text: str) -> None:
    with refusal("h:1:1: process: " + is_not("0", "formats.waiting")):
        read_history(io.BytesIO(text.encode()), "h")
