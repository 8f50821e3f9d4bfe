"""A script that collects a sweep's CSV."""

import csv

from capgame.__main__ import main


def test_a_sweep_has_a_row_for_each_seed(tmp_path):
    path = tmp_path / "sweep.csv"
    assert main(["sweep", "first-cut", "--strategies", "raft", "--seeds", "2", "--jobs", "1", "--out", str(path)]) == 0
    rows = list(csv.DictReader(path.read_text("utf-8-sig").splitlines()))
    assert [(row["level"], row["outcome"]) for row in rows] == [("first-cut", "lost")] * 2
