"""Histories recorded from other systems, with known verdicts.

They are kept outside the repository, because their licences are unclear; tests/README.md says where to get them.
"""

from __future__ import annotations

import csv
import os
from pathlib import Path

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODELS

FOLDER = os.environ.get("RECORDED_HISTORIES", "")
DATA = Path(FOLDER)
ROWS = list(csv.DictReader((DATA / "MANIFEST.csv").read_text("utf-8-sig").splitlines())) if FOLDER else []


@pytest.mark.skipif(not ROWS, reason="RECORDED_HISTORIES names no folder; see tests/README.md")
@pytest.mark.parametrize("row", ROWS, ids=[row["file"] for row in ROWS])
def test_a_recorded_history_gets_its_known_verdict(row: dict[str, str]) -> None:
    with (DATA / row["file"]).open("rb") as file:
        recorded = read_history(file, row["file"])
    judged = MODELS[row["model"]].check(recorded, CheckBudget())
    assert judged.verdict.value == row["expected"]
    assert bool(judged.anomalies) == (row["expected"] == "invalid")
