"""A test suite that records results, tries odd levels, and loads its own strategies."""

import csv
import dataclasses
import io
import subprocess
import sys
from pathlib import Path

import pytest
from ruamel.yaml import YAML

import capgame

HERE = Path(__file__).parent
LEVEL = {
    "capgame": 1,
    "id": "odd",
    "cluster": {"regions": {"us": {"nodes": "n1 n2 n3", "clients": "5/s"}}},
    "strategies": {"quorum": {}},
    "workload": {"kind": "register"},
    "duration": "15s",
    "score": {"uptime": "50%"},
}


def test_results_can_be_recorded(capgame_run, record_property):
    result = capgame_run("sold-out", strategy="raft", until="2s")
    record_property("counts", result.counts)
    record_property("oversell", result.contracts["no-oversell"])
    text = io.StringIO()
    YAML(typ="safe").dump([result.counts, dict(result.contracts), dataclasses.asdict(result)["counts"]], text)
    csv.DictWriter(text, ["seed", "oversold"]).writerow(result.counts)
    assert "no-oversell: kept" in text.getvalue()
    assert result.counts.get("total", 0) == 0


@pytest.mark.parametrize(
    "keys",
    [
        {"strategies": {"quorum": {"n": 2, "r": 1, "w": 3}}},
        {"faults": [{"at": "2s", "crash": "leader", "for": "1s"}]},
        {"workload": {"kind": "cart", "carts": 1, "add": "90%", "view": "10%"}, "duration": "10m"},
        {
            "strategies": {"raft": {}},
            "cluster": {"regions": {"us": {"nodes": "n1 n2 n3 r1", "clients": "5/s"}}, "resource": ["r1"]},
            "workload": {"kind": "lock", "work": "100%", "locks": 8, "hold": "2s"},
            "deadline": "1s",
        },
    ],
)
def test_an_odd_level_runs(keys):
    assert capgame.run(LEVEL | keys, until="1s").outcome == "pending"


@pytest.mark.parametrize("name", ["careless", "own_replica"])
def test_a_loaded_strategy_runs(name):
    words = ["run", HERE / "tiny.yaml", "--load", HERE / "strategies" / f"{name}.py"]
    assert subprocess.run([sys.executable, "-W", "error", "-m", "capgame", *words]).returncode == 0
