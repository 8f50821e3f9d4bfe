"""Porcupine's operations as Go serialises them: call and return times, and a user-defined input."""

from __future__ import annotations

import io
import json
from typing import Any

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.errors import BadInput
from tests.support.quotes import is_not, quote, refusal

GET_PUT = {"0": "read", "1": "write"}


def operation(client: int, call: int, end: int, op: Any, value: Any = "", answer: Any = "", key: str = "x") -> Any:
    asked = {"Op": op, "Key": key, "Value": value}
    return {"ClientId": client, "Input": asked, "Call": call, "Output": {"Value": answer}, "Return": end}


def history(found: list[Any], operations: dict[str, str] | None = None, *, lines: bool = False) -> RecordedHistory:
    text = "\n".join(map(json.dumps, found)) if lines else json.dumps(found)
    return read_history(io.BytesIO(text.encode()), "h", operations=operations)


def judged(recorded: RecordedHistory, model: str = "register") -> str:
    return MODELS[model].check(recorded, CheckBudget()).verdict.value


@pytest.mark.parametrize("lines", [True, False], ids=["a line each", "an array"])
def test_operations_are_ordered_by_call_and_return_times_only(lines: bool) -> None:
    """A key starts as Go's empty string."""
    overlapping = [
        operation(1, 25, 75, 0, answer="100"), operation(0, 0, 100, 1, "100"), operation(2, 30, 60, 0, answer="")
    ]  # fmt: skip
    assert judged(history(overlapping, GET_PUT, lines=lines)) == "valid"
    late = [operation(0, 0, 20, 1, "100"), operation(2, 30, 60, 0, answer="")]
    assert judged(history(late, GET_PUT, lines=lines)) == "invalid"
    assert judged(history([operation(0, 0, 30, 1, "100"), late[1]], GET_PUT)) == "valid"  # at one instant: together


def test_an_unmapped_numeric_operation_is_rejected() -> None:
    with refusal("h:1:1: Op: " + is_not("1", "formats.an-operation-name") + " — " + quote("formats.operation-advice")):
        history([operation(0, 0, 1, 1, "a")], {"0": "read"})
    assert history([operation(0, 0, 1, "write", "a")]).operations[0].f == "write"


def test_overlapping_operations_of_one_client_get_separate_processes() -> None:
    found = history([operation(0, 0, 50, 1, "a"), operation(0, 10, 60, 1, "b"), operation(0, 70, 80, 1, "c")], GET_PUT)
    assert [op.process for op in found.operations] == [0, 1, 0]


def test_a_cas_that_was_not_ok_did_not_happen() -> None:
    asked = {"Op": "cas", "Old": 0, "New": 2}
    cas = {"ClientId": 0, "Input": asked, "Call": 0, "Output": {"Ok": False}, "Return": 5}
    found = history([cas, operation(1, 6, 8, "read", answer=2, key="")], GET_PUT)
    assert [(op.f, op.value) for op in found.operations] == [("cas", (0, 2)), ("read", 2)]
    assert judged(found, "cas-register") == "invalid"


def etcd(call: int, asked: dict[str, Any], answer: dict[str, Any]) -> Any:
    return {"ClientId": 1, "Input": asked, "Call": call, "Output": answer, "Return": call + 5}


def test_etcd_robustness_requests_are_read_as_reads_and_writes() -> None:
    """A transaction that returned an error may have happened."""
    put = [{"Type": "put-operation", "Put": {"Key": key, "Value": {"Value": "7"}}} for key in ("a", "b")]
    txn = {"Type": "txn", "Txn": {"Conditions": None, "OperationsOnSuccess": put, "OperationsOnFailure": None}}
    ask = {"Type": "range", "Range": {"Start": "b", "End": "", "Limit": 0, "Revision": 0}}

    def shown(value: str) -> dict[str, Any]:
        return {"Range": {"KVs": [{"Key": "b", "Value": {"Value": value}, "ModRevision": 2}], "Count": 1}}

    lost = etcd(0, txn, {"Error": "timeout"})
    assert judged(history([lost, etcd(10, ask, shown("7"))])) == "valid"
    assert judged(history([lost, etcd(10, ask, shown("8"))])) == "invalid"
    refused = etcd(0, txn, {"Txn": {"Failure": True, "Results": []}, "Revision": 1})
    assert judged(history([refused, etcd(10, ask, shown("7"))])) == "invalid"


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        (
            {"Return": -1},
            (
                "Call: "
                + quote(
                    "errors.is-not",
                    value="'" + quote("formats.call-and-return", call=0, end=-1) + "'",
                    expected=quote("formats.a-call"),
                )
            ).pattern,
        ),
        (
            {"Input": {}},
            ("Op: " + quote("formats.in-input", known=quote("formats.no-fields"))).pattern,
        ),
        ({"Input": 5}, ("Input: " + is_not("5", "formats.an-input")).pattern),
    ],
)
def test_a_malformed_operation_is_rejected(change: dict[str, Any], expected: str) -> None:
    with pytest.raises(BadInput, match=expected):
        history([operation(0, 0, 1, 0) | change], GET_PUT)
