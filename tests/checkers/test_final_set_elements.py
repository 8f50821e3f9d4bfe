"""What a set holds at the end is judged by all adds of an element, however they ended."""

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
def test_an_element_is_there_if_one_add_can_have_put_it_there(did, kinds):
    shift = Recording()
    for f, end in did:
        end(shift, shift.begin(f, 1))
    shift.did("view", (1,))
    found = MODELS["durability"].check(shift.recorded(), CheckBudget())
    assert [str(it.kind) for it in found.anomalies] == kinds
