"""Histories recorded from other systems, with known verdicts.

They are kept outside the repository, because their licences are unclear.
"""

from __future__ import annotations

import csv
from pathlib import Path

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.history.read import read_history

DATA = Path(__file__).parents[3] / "shared" / "data"
MANIFEST = DATA / "MANIFEST.csv"
ROWS = list(csv.DictReader(MANIFEST.open())) if MANIFEST.is_file() else []


@pytest.mark.skipif(not ROWS, reason="no recorded histories beside the project: shared/data/MANIFEST.csv is not there")
@pytest.mark.parametrize("row", ROWS, ids=[row["file"] for row in ROWS])
def test_a_recorded_history_gets_its_known_verdict(row: dict[str, str]) -> None:
    with (DATA / row["file"]).open("rb") as file:
        recorded = read_history(file, row["file"])
    judged = MODELS[row["model"]].check(recorded, CheckBudget())
    assert judged.verdict.value == row["expected"]
    assert bool(judged.anomalies) == (row["expected"] == "invalid")
