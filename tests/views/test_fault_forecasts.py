"""The briefing's forecasts for a cut or a crash match what happens in a run."""

from __future__ import annotations

from dataclasses import replace
from itertools import product

import pytest

from capgame.checkers.history.operation import Completion
from capgame.game.config import configure_run
from capgame.game.headless import HeadlessRun, run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.level import Level
from capgame.levels.nights import freeze_night
from capgame.levels.sections.rules import ScoreRules
from capgame.sim.nemesis.faults import Fault
from capgame.strategies.knob import FailureMode
from capgame.views.briefing.forecast import (
    FailureModesByGroup,
    fault_forecasts,
    forecast_node_down,
    forecast_region_cut,
)
from tests.support.sampling import few_levels, sample_cases

S = 1_000_000
BEGINS, SETTLED, ENDS = 5 * S, 10 * S, 25 * S
TURNED: dict[str, dict[str, tuple[str, ...]]] = {
    "raft": {"reads": ("log", "index", "lease", "local")},
    "majority": {"write-back": ("on", "off")},
    "primary-backup": {"replication": ("async", "semi-sync", "sync"), "reads": ("primary", "nearest")},
}
OFFERS = [(level, offer) for level in few_levels() for offer in level.offers]
CASES = {
    f"{level.id}-{offer.name}-{'-'.join(values)}": (level, offer, dict(zip(turned, values, strict=True)))
    for level, offer in OFFERS
    for turned in (TURNED[offer.strategy],)
    for values in product(*turned.values())
}


def broken(level: Level, knobs: dict[str, str], fault: Fault) -> Level:
    """Return the level with only this fault, a few hot keys, and linearizability checked."""
    return replace(
        freeze_night(level), faults=(fault,), pages=(), duration_us=30 * S, plan_knobs=tuple(knobs),
        workload=replace(level.workload, keys=4), score=ScoreRules("linearizable", 900_000, 900_000),
    )  # fmt: skip


def held_against(run: HeadlessRun, fates: FailureModesByGroup) -> None:
    """Assert that groups go unanswered or read stale data exactly where the forecast says so.

    A few stale reads are allowed elsewhere, since replicas lag a little even without faults.
    """
    operations = [op for op in run.session.judge.history.operations if SETTLED <= op.at < ENDS - 2 * S]
    stale = {one.operations[0] for one in run.result.anomalies if one.kind == "stale-read"}
    for group, sins in fates.items():
        for f, sin in zip(("read", "write"), sins, strict=True):
            asked = [op for op in operations if (op.group, op.f) == (group, f)]
            answered = sum(op.completion is Completion.OK for op in asked) / len(asked)
            old = sum(op.id in stale for op in asked) / len(asked)
            assert answered == 0 if sin is FailureMode.UNANSWERED else answered > 0.9, (group, f, sin, answered)
            assert old > 0.5 if sin is FailureMode.WRONG else old < 0.1, (group, f, sin, old)


@pytest.mark.slow
@pytest.mark.parametrize("name", sample_cases(CASES, 4))
def test_region_cut_forecast_matches_a_run(name: str) -> None:
    """For the first and the last region, each cut off with its clients for twenty seconds."""
    level, offer, knobs = CASES[name]
    for region in (level.cluster.regions[0].name, level.cluster.regions[-1].name):
        others = " ".join(other.name for other in level.cluster.regions if other.name != region)
        fault = Fault(BEGINS, "cut", f"{region} | {others}", ENDS - BEGINS)
        run = run_level(broken(level, knobs, fault), strategy=offer.name, knobs=knobs)
        held_against(run, forecast_region_cut(run.config, region))


@pytest.mark.sampled
@pytest.mark.parametrize("name", sample_cases(CASES, 5))
def test_leader_crash_forecast_matches_a_run(name: str) -> None:
    """A leaderless strategy loses its first node."""
    level, offer, knobs = CASES[name]
    leader = level.cluster.nodes[0]
    run = run_level(
        broken(level, knobs, Fault(BEGINS, "crash", leader, ENDS - BEGINS)), strategy=offer.name, knobs=knobs
    )  # fmt: skip
    held_against(run, forecast_node_down(run.config, leader))


def forecasts(level: str, offer: str) -> dict[str, str]:
    found = fault_forecasts(configure_run(find_level(level), offer=offer))
    return {outlook.scenario: "; ".join(risk.text for risk in outlook.risks) for outlook in found}


def test_forecast_text_merges_groups_with_the_same_outcome() -> None:
    """With two regions there is only one cut to describe."""
    assert forecasts("first-cut", "raft") == {
        tr("plan.cut-between", one="us", other="eu"): tr("plan.unanswered", groups="eu", count=1),
        tr("plan.down", node="n1"): tr("plan.everybody"),
    }
    assert forecasts("first-cut", "pb-async") == {
        tr("plan.cut-between", one="us", other="eu"): tr("plan.stale", count=1, groups="eu") + "; "
        + tr("plan.no-writes", groups="eu"),
        tr("plan.down", node="n1"): tr("plan.no-writes", groups="us and eu"),
    }  # fmt: skip
    assert forecasts("two-rooms", "pb-sync")[tr("plan.cut-between", one="north", other="south")] == tr(
        "plan.no-writes", groups="north and south"
    )
    assert forecasts("odd-one-out", "majority") == {
        tr("plan.cut-off", region=zone): tr("plan.unanswered", groups=zone, count=1) for zone in "abc"
    }
    assert forecasts("odd-one-out", "pb-semi")[tr("plan.down", node="n1")] == tr("plan.nobody")
