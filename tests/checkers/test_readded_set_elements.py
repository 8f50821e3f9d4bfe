"""Messages about a set element that is added again after its removal."""

from __future__ import annotations

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.i18n import tr
from tests.checkers.recording import Recording
from tests.support.quotes import QuotableText, answer_time, quote


@pytest.mark.parametrize(
    ("before", "shown", "after", "kind", "expected"),
    [
        (
            [],
            (1,),
            ["add", "remove", "add"],
            "phantom-read",
            quote("judge.although", answer=quote("judge.with", element=1), proof=quote("judge.never-added")),
        ),
        (
            ["add", "remove"],
            (1,),
            ["add"],
            "stale-read",
            quote(
                "judge.although",
                answer=quote("judge.with", element=1),
                proof=quote(
                    "judge.its-was-acknowledged", noun=tr("judge.noun.remove"), when=answer_time("0.3 s", by="n1")
                ),
            ),
        ),
        (
            ["remove", "add", "add"],
            (),
            [],
            "stale-read",
            quote(
                "judge.although",
                answer=quote("judge.without", element=1),
                proof=quote(
                    "judge.its-was-acknowledged", noun=tr("judge.noun.add"), when=answer_time("0.5 s", by="n1")
                ),
            ),
        ),
    ],
)
def test_a_wrong_view_of_a_readded_element_names_its_proof(before, shown, after, kind, expected):
    shift = Recording()
    for f in before:
        shift.did(f, 1)
    shift.did("view", shown)
    for f in after:
        shift.did(f, 1)
    (anomaly,) = MODELS["set"].check(shift.recorded(), CheckBudget()).anomalies
    assert str(anomaly.kind) == kind
    assert expected in QuotableText(anomaly.sentence)
