"""One-line descriptions of operations claim no more than the history shows."""

from __future__ import annotations

import pytest

from capgame.checkers.history.operation import EdnLiteral
from capgame.checkers.messages.operations import describe_operation, operation_label
from capgame.i18n import tr
from tests.checkers.recording import Recording
from tests.support.quotes import QuotableText, quote

TRANSFER = ((EdnLiteral(":amount"), 5), (EdnLiteral(":from"), 0), (EdnLiteral(":to"), 1))


@pytest.mark.parametrize(
    ("end", "did"),
    [
        (lambda shift, op: shift.end(op), "checkers.did-cas"),
        (lambda shift, op: shift.end(op, no="differs"), "checkers.tried-cas"),
        (lambda shift, op: shift.fail(op), "checkers.tried-cas"),
        (lambda shift, op: shift.info(op), "checkers.tried-cas"),
    ],
)
def test_only_a_successful_cas_is_described_as_a_change(end, did):
    shift = Recording(key="x")
    op = shift.begin("cas", (1, 2))
    end(shift, op)
    assert f" {tr(did, key='x', old='v1', new='v2')}, " in describe_operation(op)


def test_a_jepsen_transfer_is_described_with_payer_and_payee():
    op = Recording(key="").did("transfer", TRANSFER)
    assert " " + quote("checkers.did-transfer", amount=5, key=0, payee=1) + ", " + quote(
        "checkers.acknowledged"
    ) in QuotableText(describe_operation(op))
    assert operation_label(op) == "tr 0→1 5"


def test_a_bank_snapshot_is_described_with_every_balance():
    op = Recording(key="").did("read", ((0, 5), (1, 15)))
    assert " " + quote("checkers.asked-read", what=tr("checkers.all") + ": 0=5 and 1=15") + ", " + quote(
        "checkers.answered"
    ) in QuotableText(describe_operation(op))
    assert operation_label(op) == "r {0=5,1=15}"


def test_an_account_without_a_key_is_called_the_account():
    shift = Recording(key="")
    assert " " + quote("checkers.asked-balance", what=quote("judge.the-account") + ": 5") + ", " + quote(
        "checkers.answered"
    ) in QuotableText(describe_operation(shift.did("balance", 5)))
    assert " " + quote("checkers.asked-balance", what=quote("judge.the-account")) + ", " + quote(
        "checkers.sent-unanswered"
    ) in QuotableText(describe_operation(shift.begin("balance")))
