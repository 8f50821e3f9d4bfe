"""Answer times in results, and claims about them."""

from __future__ import annotations

import json
import statistics
from collections import defaultdict
from itertools import product
from pathlib import Path
from typing import Any

import pytest

import capgame
from capgame.checkers.history.operation import FAIL, INFO, OK, Completion, Operation
from capgame.errors import BadInput
from capgame.game.results.latency import latency_result, measure_latency
from capgame.game.results.schema import Latency, LatencyByOperation, RunResult
from capgame.game.results.serialization import as_json, from_json
from capgame.levels.expectations import ClaimFailed, ClaimHeld, Expectation
from tests.support.results import make_result

LEVEL: dict[str, Any] = {
    "capgame": 1,
    "id": "two-towns",
    "cluster": {
        "regions": {"near": {"nodes": "n1 n2", "clients": "30/s"}, "far": {"nodes": "n3", "clients": "10/s"}},
    },
    "strategies": {"raft": {"leader": "n1"}},
    "workload": {"kind": "register"},
    "duration": "6s",
    "faults": [{"at": "2s", "for": "2s", "cut": "near | far"}],
    "score": {"uptime": "50%"},
}


def request(took_us: int, f: str = "read", group: str = "eu", completion: Completion = OK) -> Operation:
    return Operation(1, 0, group, f, "k", 0, at=500, called=0, completion=completion, ended=500 + took_us)


def latency_json(*requests: Operation) -> Any:
    return as_json(latency_result(requests, ["eu", "us"]))


@pytest.mark.parametrize(
    ("count", "median", "p99"), [(1, 1, 1), (2, 1, 2), (99, 50, 99), (100, 50, 99), (101, 51, 100)]
)
def test_percentiles_are_by_nearest_rank(count: int, median: int, p99: int) -> None:
    latency = measure_latency(request(took_us) for took_us in range(count, 0, -1))
    assert (latency.answered, latency.median_us, latency.p99_us) == (count, median, p99)


def test_requests_without_an_answer_have_no_answer_time() -> None:
    latency = latency_result([request(7), request(1, completion=FAIL), request(90, "write", "us", INFO)], ["eu", "us"])
    assert latency.reads == Latency(answered=1, mean_us=7, median_us=7, p99_us=7)
    assert latency.writes == Latency(answered=0, mean_us=None, median_us=None, p99_us=None)
    assert latency.regions["us"] == LatencyByOperation()


@pytest.mark.slow
def test_answer_times_agree_with_the_exported_history(tmp_path: Path) -> None:
    result = capgame.run(LEVEL)
    (path,) = result.save_history(tmp_path / "run.jsonl")
    events = [json.loads(line) for line in path.read_text("utf-8").splitlines()]
    sent_us = {}
    times_us = defaultdict(list)
    for event in events:
        if event["type"] == "invoke":
            sent_us[event["process"]] = event["at_us"]
        elif event["type"] == "ok":
            for region, f in product((event["group"], "all"), (event["f"], "all")):
                times_us[region, f].append(event["at_us"] - sent_us[event["process"]])

    document = result.to_dict()["latency"]
    assert result.uptime.refused + result.uptime.unanswered > 0
    assert document["answered"] == result.uptime.in_time + result.uptime.late
    for region, figures in {"all": document, **document["regions"]}.items():
        for f, latency in (("all", figures), ("read", figures["reads"]), ("write", figures["writes"])):
            times = times_us.pop((region, f))
            assert latency["answered"] == len(times)
            assert latency["median_us"] == statistics.median_low(times)
            assert latency["mean_us"] == int(statistics.mean(times))
            assert latency["p99_us"] == min(t for t in times if 100 * sum(u <= t for u in times) >= 99 * len(times))
    assert not times_us


def test_a_result_keeps_its_answer_times_in_json() -> None:
    result = make_result(latency=latency_json(request(7), request(90, "write", "us")))
    assert result.latency.regions["us"].writes.p99_us == 90
    assert from_json(RunResult, json.loads(json.dumps(as_json(result)))) == result


@pytest.mark.parametrize(
    ("claim", "got", "figure"),
    [
        ("latency.median is 20ms", None, None),
        ("latency.p99 <= 90.5ms", None, None),
        ("latency.p99 < 90.5ms", "90.5ms", "91ms"),
        ("latency.reads.mean > 15ms", "15ms", "14ms"),
        ("latency.regions.eu.p99 is 20ms", None, None),
        ("latency.regions.us.writes.median >= 1s", "90.5ms", "90ms"),
        ("latency.regions.us.reads.p99 is none", None, None),
        ("latency.regions.us.reads.p99 < 1s", "none", ""),
    ],
)
def test_claims_compare_answer_times(claim: str, got: str | None, figure: str | None) -> None:
    result = make_result(latency=latency_json(request(10_000), request(20_000), request(90_500, "cas", "us")))
    verdict = Expectation.parse(claim).judge(result)
    if got is None:
        assert verdict == ClaimHeld()
    else:
        assert isinstance(verdict, ClaimFailed)
        assert (verdict.got, verdict.figure) == (got, figure)


def test_a_claim_is_about_the_slowest_product() -> None:
    quick, slow = latency_json(request(1_000)), latency_json(request(9_000))
    result = make_result(latency=quick, products=[{"latency": quick}, {"latency": latency_json()}, {"latency": slow}])
    assert Expectation.parse("latency.p99 is 9ms").judge(result) == ClaimHeld()


@pytest.mark.parametrize(
    ("claim", "advice"),
    [
        ("latency.p99 < 200", "200ms"),
        ("latency.p95 < 200ms", "latency.reads.p99"),
        ("latency.near.p99 < 200ms", "latency.regions.REGION"),
        ("latency.regions..p99 < 200ms", "latency.regions.REGION"),
        ("latency.regions.naer.p99 < 200ms", "near"),
    ],
)
def test_a_play_with_an_invalid_claim_about_answer_times_is_refused(claim: str, advice: str) -> None:
    with pytest.raises(BadInput) as raised:
        capgame.load_level(LEVEL | {"plays": [{"name": "idle", "expect": [claim]}]})
    assert advice in str(raised.value)
