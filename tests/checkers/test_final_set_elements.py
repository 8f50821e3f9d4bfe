"""The final contents of a set are checked against all adds of an element, whatever their outcome."""

from __future__ import annotations

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from tests.checkers.recording import Recording

OK, FAIL, INFO = Recording.end, Recording.fail, Recording.info


@pytest.mark.parametrize(
    ("did", "kinds"),
    [
        ([("add", OK), ("add", FAIL)], []),
        ([("add", FAIL), ("add", FAIL)], ["phantom-read"]),
        ([("add", OK), ("remove", OK), ("add", FAIL)], ["resurrected-item"]),
        ([("add", INFO), ("add", OK), ("remove", OK)], []),
        ([("add", OK), ("remove", OK), ("add", OK)], []),
    ],
)
def test_a_final_element_is_valid_if_any_add_can_explain_it(did, kinds):
    shift = Recording()
    for f, end in did:
        end(shift, shift.begin(f, 1))
    shift.did("view", (1,))
    found = MODELS["durability"].check(shift.recorded(), CheckBudget())
    assert [str(it.kind) for it in found.anomalies] == kinds
