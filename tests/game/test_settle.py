"""Settling: at the end of a shift, replicas are read until their answers are stable."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.game import settling
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.records.replay_file import claims_of_result
from capgame.sim.workloads.counter import CounterWorkload
from capgame.strategies.quorum import Quorum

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


def test_coincidentally_equal_sums_are_not_taken_for_convergence() -> None:
    """At the end each replica lacks four of the other's adds. Two seconds later both have all."""
    assert run_level(LIKES).result.counts == {}


def test_single_round_of_final_reads_would_report_lost_adds(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(CounterWorkload, "final_rounds", 1)
    assert run_level(LIKES).result.counts == {"lost-add": 4}


def test_final_reads_bypass_machine_capacity() -> None:
    """They are made for the checker, and a machine with a capacity would refuse most of them."""
    busy = LIKES.source.replace("keys: 1, ", "keys: 300, ").replace("60ms}", "60ms}\n  capacity: 20/s")
    (service,) = run_level(load_text(busy)).session.services
    assert len(service.final_values) > 40
    assert {len(answers) for answers in service.final_values.values()} == {2}


# ── replicas that gossip rarely

REGIONS = """
capgame: 1
id: regions
title: Regions
act: 9
cluster:
  regions: {us: {nodes: n1, clients: 2/s}, eu: {nodes: n2, clients: 2/s}, ap: {nodes: n3, clients: 2/s}}
  rtt: {inside: 2ms, us~eu: 60ms, us~ap: 90ms, eu~ap: 100ms}
strategies: {causal: {replication: 60s}}
workload: {kind: register, keys: 8, reads: 50%}
deadline: 400ms
duration: 30s
seed: C
score: {uptime: 50%, truth: 50%}
"""
CARTS = Path(__file__).parents[2] / "levels/earlier/the-cart-that-came-back.fbada02a540ce52e.level"  # `gossip: 20s`


def test_replicas_awaiting_their_next_gossip_round_have_not_diverged() -> None:
    assert "diverged-write" not in run_level(load_text(REGIONS)).result.counts


@pytest.mark.slow
def test_a_wiped_replica_gets_the_second_round_that_it_needs() -> None:
    run = run_level(load_text(CARTS.read_text("utf-8")), strategy="crdt", seed="S642", moves=["25s repair n2"])
    assert "diverged-write" not in run.result.counts


@pytest.mark.parametrize("seed", ["C", "E"])
def test_extra_sync_rounds_do_not_change_a_run_that_never_converges(seed: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """A dependency that was only on the wiped disk never arrives."""
    faults = "faults: [{at: 5s, for: 25s, cut: us | ap}, {at: 24s, for: 6s, crash: n3, disk: wipe}]"
    level = load_text(REGIONS.replace("60s", "20s") + faults)
    waited = run_level(level, seed=seed).result
    monkeypatch.setattr(settling, "MAX_SYNC_ROUNDS", 0)
    short = run_level(level, seed=seed).result
    assert waited.anomalies == short.anomalies
    assert waited.counts["diverged-write"]
    assert (claims_of_result(waited), waited.digests) == (claims_of_result(short), short.digests)


def quorum(every: str, more: str = "") -> Level:
    """Return a level in which n3 misses writes, and only anti-entropy can deliver them."""
    knobs = f"quorum: {{r: 1, w: 1, sloppy: off, read-repair: off, anti-entropy-every: {every}{more}}}"
    faults = "faults: [{at: 20s, cut: n3 | n1 n2}]\nmoves: {budget: 3, allow: [reads]}\n"
    return load_text(REGIONS.replace("causal: {replication: 60s}", knobs) + faults)


@pytest.mark.parametrize("every", ["70s", "10m"])
@pytest.mark.slow
def test_quorum_awaiting_its_next_anti_entropy_round_has_not_diverged(every: str) -> None:
    result = run_level(quorum(every)).result
    assert "diverged-write" not in result.counts
    assert result.virtual_s == 30 + settling.MAX_SETTLE_S


def test_quorum_without_anti_entropy_has_diverged() -> None:
    assert run_level(quorum("off")).result.counts["diverged-write"]


def test_quorum_with_frequent_anti_entropy_gets_no_extra_sync_rounds() -> None:
    assert Quorum.round_us(configure_run(quorum("10s")).knobs) == 0


def test_stale_reading_node_has_not_diverged_on_keys_that_it_does_not_own() -> None:
    assert "diverged-write" not in run_level(quorum("10s", ", n: 2"), moves=["25s reads n1 stale"]).result.counts


def test_stale_reads_do_not_hide_divergence_without_anti_entropy() -> None:
    assert run_level(quorum("off", ", n: 2"), moves=["25s reads n1 stale"]).result.counts["diverged-write"]


# ── nodes that were forced out, and read their own copy

FIVE = """
capgame: 1
id: five
title: Five
act: 9
cluster:
  regions: {a: {nodes: n1 n2 n3, clients: 3/s}, b: {nodes: n4 n5, clients: 3/s}}
  rtt: {inside: 2ms, a~b: 20ms}
strategies: {it: {is: %s}}
workload: {kind: register, keys: fresh, reads: 50%%}
deadline: 500ms
duration: 14s
seed: OWL
score: {uptime: 50%%, truth: 50%%, contracts: [no-split-brain, no-lost-writes]}
moves: {budget: 9, allow: [reads, force]}
faults: [{at: 3s, cut: a | b}, %s]
"""
DESTROYED = "{at: 3s, crash: [n2, n3, n5], disk: wipe}"


@pytest.mark.parametrize("until_us", [None, 11_000_000], ids=["at the end", "if it ended now"])
@pytest.mark.parametrize("strategy", ["raft, leader: n4", "chain"])
@pytest.mark.slow
def test_forced_out_node_that_serves_stale_reads_is_not_a_split_brain(strategy: str, until_us: int | None) -> None:
    level = load_text(FIVE % (strategy, DESTROYED))
    result = run_level(level, moves=["4s reads n1 stale", "5s force n4"], until_us=until_us).result
    assert len(result.moves_done) == 2
    assert set(result.counts) <= {"stale-read"}
    assert set(result.contracts.values()) == {"kept"}


@pytest.mark.slow
def test_stale_reads_do_not_hide_an_old_cluster_that_lives_on() -> None:
    moves = [*(f"4s reads {name} stale" for name in ("n1", "n2", "n3")), "5s force n4 n5"]
    run = run_level(load_text(FIVE % ("raft, leader: n1", "")), moves=moves)
    assert run.result.contracts["no-split-brain"] == "broken"
    assert {len(answers) for answers in run.service.final_values.values()} == {5}


@pytest.mark.parametrize("strategy", ["raft, leader: n2", "chain"])
@pytest.mark.slow
def test_survivors_without_a_leader_that_read_their_own_copies_are_no_split_brain(strategy: str) -> None:
    """n1 has heard more than n4 has, and nobody is left who could tell n4."""
    level = load_text(FIVE % (strategy, DESTROYED.replace("3s", "6s")))
    result = run_level(level, moves=["7s reads n1 stale", "7s reads n4 stale"]).result
    assert len(result.moves_done) == 2
    assert "diverged-write" not in result.counts
    assert result.contracts["no-split-brain"] == "kept"


@pytest.mark.slow
def test_stale_reads_of_a_wiped_replica_do_not_make_writes_lost() -> None:
    level = load_text(FIVE % ("chain", "{at: 2s, crash: [n2, n3, n4, n5], disk: wipe}"))
    assert "lost-write" not in run_level(level, moves=["1s reads n2 stale"]).result.counts


def test_two_primaries_are_a_split_brain_even_if_one_is_later_wiped() -> None:
    text = FIVE % ("primary-backup, primary: n1, reads: nearest", "{at: 12s, crash: n4, disk: wipe}")
    result = run_level(load_text(text.replace("force]", "promote]")), moves=["4s promote n4"]).result
    assert result.contracts["no-split-brain"] == "broken"


def test_contract_verdicts_do_not_depend_on_stale_read_moves() -> None:
    """The primary returns empty and no node takes over, so the answers are stable long before settling ends."""
    level = load_text(FIVE % ("primary-backup, primary: n1", "{at: 11s, crash: n1, disk: wipe}"))
    everybody = [f"1s reads n{number} stale" for number in range(1, 6)]
    assert run_level(level, moves=everybody).result.contracts == run_level(level).result.contracts
