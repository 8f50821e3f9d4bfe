"""The end of a shift: replicas are asked until their answers can be believed."""

from __future__ import annotations

import pytest

from capgame.game.headless import run_level
from capgame.levels.catalogue import load_text
from capgame.workloads.counter import CounterWorkload

LIKES = load_text("""
capgame: 1
id: likes
title: Likes
act: 9
cluster:
  regions: {us: {nodes: n1, clients: 5/s}, eu: {nodes: n2, clients: 5/s}}
  rtt: {inside: 2ms, us~eu: 60ms}
strategies: {crdt: {gossip: 2s}}
workload: {kind: counter, keys: 1, add: 100%, read: 0%}
deadline: 400ms
duration: 5s
seed: A6
score: {uptime: 50%, truth: 50%}
""")


def test_sums_that_are_equal_by_chance_are_not_taken_for_agreement() -> None:
    """At the end each replica lacks four adds of the other's; in two seconds both have all."""
    assert run_level(LIKES).result.counts == {}


def test_one_round_of_answers_would_call_them_lost(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(CounterWorkload, "final_rounds", 1)
    assert run_level(LIKES).result.counts == {"lost-add": 4}


def test_every_replica_answers_at_the_end_however_busy_it_was() -> None:
    """What is asked then is asked for the judge: a machine with a capacity would refuse most of it."""
    busy = LIKES.source.replace("keys: 1, ", "keys: 300, ").replace("60ms}", "60ms}\n  capacity: 20/s")
    (service,) = run_level(load_text(busy)).session.services
    assert len(service.finals) > 40
    assert {len(answers) for answers in service.finals.values()} == {2}
