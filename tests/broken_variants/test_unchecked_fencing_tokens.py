"""If a resource ignores fencing tokens, two holders of one lock both do their job."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

import capgame.game.service
from capgame.checkers.anomaly import AnomalyKind
from capgame.game.headless import HeadlessRun, run_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.sim.handlers import on
from capgame.sim.requests import Ok, Reply, Write
from capgame.strategies.resource import ProtectedResource
from tests.support.golden import check_golden_with_messages
from tests.support.harness import GOLDEN

SEEDS = 200
NIGHT = """
capgame: 1
id: nap
title: Nap
act: 4
cluster:
  regions: {dc: {nodes: n1 n2 n3 r1, clients: 6/s}}
  rtt: {inside: 2ms}
  resource: [r1]
strategies:
  careless: {is: raft, leader: n1, ttl: 1s}
  fenced: {is: raft, leader: n1, ttl: 1s, fencing: on}
workload: {kind: lock, hold: 100ms, locks: 2}
deadline: {read: 500ms, write: 2s}
duration: 12s
seed: KIWI
faults: [{at: 3s, for: 2s, pause: holder}, {at: 7s, for: 2s, pause: holder}]
score: {uptime: 50%}
"""
LEVEL: Level = load_text(NIGHT)


class TakesEveryToken(ProtectedResource):
    """Accepts every job without checking its token."""

    @on(Write)
    def work(self, source: str, write: Write) -> Reply:
        return Ok(write.value, self.name)


def run(offer: str, seed: str = "KIWI", *, keep_trace: bool = False) -> HeadlessRun:
    return run_level(LEVEL, strategy=offer, seed=seed, keep_trace=keep_trace)


def doubles(offer: str, seed: str) -> int:
    counts = run(offer, seed).result.counts
    assert set(counts) <= {AnomalyKind.DOUBLE_EXECUTION}, counts
    return counts.get(AnomalyKind.DOUBLE_EXECUTION, 0)


def test_resource_that_ignores_tokens_causes_a_double_execution(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(capgame.game.service, "ProtectedResource", TakesEveryToken)
    assert any(doubles("fenced", f"T{seed}") for seed in range(SEEDS))


@pytest.mark.slow
def test_resource_that_checks_tokens_causes_no_double_execution() -> None:
    assert not any(doubles("fenced", f"T{seed}") for seed in range(10))


def test_one_pause_is_enough_to_expose_unchecked_tokens(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(capgame.game.service, "ProtectedResource", TakesEveryToken)
    for fault in LEVEL.faults:
        lone = run_level(replace(LEVEL, faults=(fault,)), strategy="fenced").result.counts
        if lone.get(AnomalyKind.DOUBLE_EXECUTION):
            return
    raise AssertionError("no single nap brings it out")


def test_double_execution_without_tokens_matches_its_golden_trace() -> None:
    check_golden_with_messages(
        Path(GOLDEN) / "lock-without-tokens.txt", lambda: transcript(run("careless", keep_trace=True))
    )


def transcript(played: HeadlessRun) -> str:
    """Return the trace lines of the affected lock and of the faults, in the seconds around the first anomaly."""
    (charge, *_) = played.result.anomalies
    wrong = played.session.judge.history.operations[charge.operations[0] - 1]
    lines = []
    for line in played.trace:
        words = line.split()
        step = len(words) > 4 and words[1].startswith("dc") and words[4] == wrong.key and words[3] != "work"
        near = charge.at_us - 3_000_000 < int(words[0]) <= charge.at_us + 100_000 if words[0].isdigit() else False
        if near and (step or "nemesis" in words):
            lines.append(line)
    return "".join(f"{line}\n" for line in lines) + f"charged: {charge.sentence}\n"
