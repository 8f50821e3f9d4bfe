"""Builds run results from only the JSON fields that a test cares about."""

from __future__ import annotations

from typing import Any

from capgame.game.results.schema import RESULT_FORMAT, RULES_VERSION, RunResult
from capgame.game.results.serialization import from_json
from capgame.levels.level import Level
from capgame.levels.sections.cluster import ClusterSpec, RateStep, RegionSpec
from capgame.levels.sections.offers import Offer
from capgame.levels.sections.rules import MoveRules, ScoreRules
from capgame.levels.sections.workload import WorkloadSpec

SMALL_CUT = Level(
    id="small-cut",
    title="A Small Cut",
    act=1,
    number=1,
    cluster=ClusterSpec(
        (RegionSpec("us", ("n1",), (RateStep(0, 20_000),)),), {("us", "us"): 2_000}, {("us", "us"): 2_000}
    ),
    offers=(Offer("raft", "raft"), Offer("pb-async", "primary-backup", unlock="first-win")),
    workload=WorkloadSpec("register", 8, (("read", 700_000), ("write", 300_000))),
    deadline_us={"read": 400_000, "write": 400_000},
    duration_us=60_000_000,
    seed="KIWI",
    faults=(),
    moves=MoveRules(3, 20_000_000, ("route",)),
    score=ScoreRules("linearizable", 930_000, 990_000),
)
BUDGET = {"value": 1.0, "slo": 0.9, "points": 1000, "spent": 0, "budget": 100}
COUNTS = {"offered": 1000, "in_time": 1000, "late": 0, "refused": 0, "unanswered": 0}
JUDGED: dict[str, Any] = {
    "offer": "raft", "strategy": "raft", "knobs": {}, "outcome": "won", "stars": 1, "score": 500,
    "uptime": {**BUDGET, **COUNTS, "ceilings": {"majority": 1.0, "one_history": 1.0, "any_replica": 1.0}},
    "truth": {**BUDGET, "answered": 1000, "charged": 0}, "contracts": {}, "counts": {}, "anomalies": [], "refusals": [],
    "timeline": [],
}  # fmt: skip
RUN = {
    "format": RESULT_FORMAT, "rules": RULES_VERSION,
    "level": {"id": "small-cut", "hash": "", "title": "A Small Cut"}, "seed": "KIWI",
    "moves": [], "products": [], "digest": "0123456789abcdef", "history_digest": "0123456789abcdef", "digests": [],
    "events": 1, "virtual_s": 60.0, **JUDGED,
}  # fmt: skip
LIST_ITEM_DEFAULTS: dict[str, dict[str, Any]] = {
    "moves": {"at_us": 0, "text": "", "result": "done", "why": ""},
    "products": {"name": "", **JUDGED},
    "anomalies": {"kind": "stale-read", "at_us": 0, "price": 1, "operations": [1], "nodes": [], "sentence": ""},
    "refusals": {
        "cause": "refused", "group": "eu", "count": 1, "first_us": 0, "last_us": 0, "ceiling": "yours", "sentence": "",
    },
}  # fmt: skip


def make_result(**overrides: Any) -> RunResult:
    """Return the result of an uneventful run, with these fields replaced."""
    return from_json(RunResult, _merge(RUN, overrides))


def _merge(defaults: dict[str, Any], overrides: dict[str, Any]) -> dict[str, Any]:
    merged = defaults | overrides
    for key, value in overrides.items():
        if key in LIST_ITEM_DEFAULTS:
            merged[key] = [_merge(LIST_ITEM_DEFAULTS[key], item) for item in value]
        elif key in ("uptime", "truth", "ceilings"):
            merged[key] = _merge(defaults[key], value)
    return merged
