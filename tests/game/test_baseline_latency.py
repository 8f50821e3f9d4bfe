"""The briefing's baseline latencies match those of a run without faults."""

from __future__ import annotations

from dataclasses import replace
from itertools import product
from statistics import median

import pytest

from capgame.checkers.history.operation import Completion
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.levels.level import Level
from capgame.levels.sections.offers import Offer
from capgame.strategies import STRATEGIES
from capgame.strategies.latency import majority_round_trip_us, nearest_replies_us, round_trip_us
from tests.support.sampling import few_levels, sample_cases

S, MS = 1_000_000, 1_000
LEVELS = few_levels()
TURNED: dict[str, dict[str, tuple[str, ...]]] = {
    "raft": {"reads": ("log", "index", "lease", "local")},
    "majority": {"write-back": ("on", "off")},
    "primary-backup": {"replication": ("async", "semi-sync", "sync"), "reads": ("primary", "nearest")},
    "chain": {"reads": ("tail", "clean")},
}
MOVED = {"raft": "leader", "primary-backup": "primary"}
OFFERS = [(level, offer) for level in LEVELS for offer in level.offers]


def settings(level: Level, offer: Offer) -> list[dict[str, str]]:
    """Return every combination of knobs that affects latency, and one with another leader."""
    turned = TURNED[offer.strategy]
    found = [dict(zip(turned, values, strict=True)) for values in product(*turned.values())]
    far = {MOVED[offer.strategy]: level.cluster.nodes[-1]} if offer.strategy in MOVED else {}
    return [*found, far]


CASES = {
    f"{level.id}-{offer.name}-{'-'.join(knobs.values())}": (level, offer, knobs)
    for level, offer in OFFERS
    for knobs in settings(level, offer)
}


def calm(level: Level, knobs: dict[str, str]) -> Level:
    """Return the level without faults, with the knobs open, and just long enough for medians."""
    return replace(level, faults=(), pages=(), duration_us=20 * S, plan_knobs=tuple(knobs))


@pytest.mark.sampled
@pytest.mark.parametrize("name", sample_cases(CASES, 12))
def test_baseline_latency_matches_the_median_of_a_run(name: str) -> None:
    """Within 2 ms or 10%, for every group and operation."""
    level, offer, knobs = CASES[name]
    run = run_level(calm(level, knobs), strategy=offer.name, knobs=knobs)
    cluster = run.session.cluster
    for group, f in product(cluster.geography.groups, ("read", "write")):
        taken = [
            op.ended - op.at
            for op in run.session.judge.history.operations
            if (op.group, op.f, op.completion) == (group, f, Completion.OK) and op.ended is not None
        ]
        predicted_us = run.config.strategy.baseline_latency(cluster.geography, run.config.knobs, group, f).total_us
        assert len(taken) > 20
        assert predicted_us == pytest.approx(median(taken), rel=0.1, abs=2 * MS), (group, f)


def test_quorum_latency_is_that_of_its_farthest_member() -> None:
    """In The First Cut n1 has a majority with its neighbour, and n3 only across the ocean."""
    level = next(level for level in LEVELS if level.id == "first-cut")
    geography = run_level(calm(level, {}), until_us=0).session.cluster.geography
    assert round_trip_us(geography, "n1", "n1") == 0
    assert majority_round_trip_us(geography, "n1") == 2 * MS
    assert majority_round_trip_us(geography, "n3") == 80 * MS
    assert nearest_replies_us(geography, "n1", 9) == 80 * MS


def test_every_strategy_reports_its_first_leader() -> None:
    """Leaderless strategies report none."""
    for level, offer in OFFERS:
        setting = configure_run(level, offer=offer.name)
        leader = setting.strategy.first_leader(setting.knobs, level.cluster.nodes)
        assert (leader == "") == setting.strategy.leaderless
        assert leader in ("", *level.cluster.nodes)


@pytest.mark.parametrize("name", STRATEGIES)
def test_every_knob_step_parses_and_has_a_risk_description(name: str) -> None:
    """The steps are distinct and include the default."""
    nodes = ("n1", "n2", "n3")
    for knob in STRATEGIES[name].knobs.values():
        steps = knob.steps(nodes)
        assert len(steps) == len(set(steps)) > 1
        assert not knob.default or knob.default in steps
        for text in steps:
            risk = knob.risk(knob.parse(text))
            assert risk is not None, (knob.name, text)
            assert risk.text.endswith(".")
