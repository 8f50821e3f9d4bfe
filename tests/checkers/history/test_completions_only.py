"""Transactional histories with completions but no invocations. As in Elle, only process order is known."""

from __future__ import annotations

import io

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import CheckResult
from tests.support.quotes import is_not, refusal


def format_completions(*answers: tuple[int, str], type_: str = "ok") -> str:
    return "".join(f"{{:process {process}, :type :{type_}, :value [{steps}]}}\n" for process, steps in answers)


def judged(text: str, model: str = "list-append") -> CheckResult:
    return MODELS[model].check(read_history(io.BytesIO(text.encode()), "h"), CheckBudget())


def test_line_order_is_not_real_time_order_without_invocations() -> None:
    """With invocations, the second transaction is a stale read."""
    answers = (0, "[:append :a 5]"), (1, "[:r :a []]"), (2, "[:r :a [5]]")
    assert judged(format_completions(*answers)).verdict.value == "valid"
    asked = "".join(
        format_completions(it, type_="invoke").replace("[5]", "nil").replace("[]", "nil") + format_completions(it)
        for it in answers
    )
    assert judged(asked).verdict.value == "invalid"


def test_process_order_still_applies() -> None:
    found = judged(format_completions((0, "[:append :a 5]"), (1, "[:r :a [5]]"), (1, "[:r :a []]")))
    assert [str(anomaly.kind) for anomaly in found.anomalies] == ["G-single-item-process"]
    assert (
        judged(format_completions((0, "[:append :a 5]"), (1, "[:r :a [5]]"), (2, "[:r :a []]"))).verdict.value
        == "valid"
    )


def test_a_dependency_cycle_is_found_without_real_time_order() -> None:
    found = judged(
        format_completions(
            (0, "[:append :a 5] [:r :b [7]]"), (1, "[:append :b 7] [:append :a 6]"), (2, "[:r :a [5 6]]")
        )
    )
    assert [str(anomaly.kind) for anomaly in found.anomalies] == ["G1c"]


def test_an_indeterminate_write_may_be_read() -> None:
    text = (
        format_completions((0, "[:w :a 5]"))
        + format_completions((1, "[:w :a 6]"), type_="info")
        + format_completions((2, "[:r :a 6]"))
    )
    assert judged(text, "rw-register").verdict.value == "valid"


@pytest.mark.parametrize(
    "text",
    [
        format_completions((0, "[:w :a 5]")) + format_completions((1, "[:w :a 6]"), type_="invoke"),
        "{:process 0, :type :ok, :f :write, :value 5}",
    ],
    ids=["others were invoked", "no transaction"],
)
def test_a_missing_invocation_is_rejected_in_other_histories(text: str) -> None:
    with refusal("h:1:1: process: " + is_not("0", "formats.waiting")):
        read_history(io.BytesIO(text.encode()), "h")
