"""Wiped disks: an empty replica isn't trusted, and a write that no disk holds is lost."""

from __future__ import annotations

import pytest

from capgame.game.headless import HeadlessRun, run_level
from capgame.levels.loader import load_text

LEVEL = """
capgame: 1
id: blank
title: Blank
act: 1
cluster:
  regions: {{a: {{nodes: n1, clients: 2/s}}, b: {{nodes: n2, clients: 2/s}}, c: {{nodes: n3, clients: 2/s}}}}
  rtt: {{inside: 4ms, a~b: 20ms, a~c: 20ms, b~c: 20ms}}
  {monitor}
strategies: {{it: {{{strategy}}}}}
workload: {{{workload}}}
deadline: 500ms
duration: 14s
seed: OWL
score: {{uptime: 50%, truth: 50%}}
faults: [{faults}]
"""
REGISTERS = "kind: register, keys: fresh, reads: 30%"
WORKLOADS = (
    REGISTERS,
    "kind: counter, keys: 2, add: 70%, read: 30%",
    "kind: cart, carts: 2, add: 70%, view: 30%",
    "kind: bank, accounts: 2, deposit: 70%, balance: 30%",
    "kind: feed, users: 2, post: 70%, read: 30%",
)
ROBOT = "monitor: {auto: on, detect: 2s}"
SURE = "is: primary-backup, replication: sync, fencing: must, recovery-block: 1s"


def played(strategy, *faults, workload=REGISTERS, monitor="") -> HeadlessRun:
    text = LEVEL.format(strategy=strategy, faults=", ".join(faults), workload=workload, monitor=monitor)
    return run_level(load_text(text))


def wipe(nodes, at=4):
    return f"{{at: {at}s, for: 1s, crash: {nodes}, disk: wipe}}"


def primaries(run):
    return [reign.node for reign in run.session.cluster.leaderships]


@pytest.mark.slow
def test_monitor_promotes_a_full_replica_and_not_the_wiped_one():
    run = played(SURE, wipe("n1"), monitor=ROBOT)
    assert run.result.counts == {}
    assert primaries(run)[1] != "n1"


def test_wiped_replica_can_be_promoted_once_it_has_caught_up():
    """It is the only one left to take over."""
    run = played(
        SURE,
        wipe("n2", 1),
        "{at: 5s, crash: n1}",
        "{at: 5s, crash: n3}",
        monitor="monitor: {sites: [b], auto: on, detect: 2s}",
    )
    assert run.result.counts == {}
    assert primaries(run)[:2] == ["n1", "n2"]


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", ["raft", "chain", "primary-backup"])
def test_write_on_no_disk_is_lost_even_if_no_node_answers(strategy):
    run = played(f"is: {strategy}", wipe("n1 n2 n3"))
    operations = run.session.judge.history.operations
    promised = [op for op in operations if op.f == "write" and op.completion == "ok"]
    assert not any(run.session.service.final_values.values())
    assert run.result.counts == {"lost-write": len(promised)}
    assert promised


@pytest.mark.sampled
@pytest.mark.parametrize("workload", WORKLOADS)
@pytest.mark.parametrize("strategy", ["is: raft", "is: primary-backup, replication: sync"])
def test_write_on_one_unresponsive_disk_is_not_lost(strategy, workload):
    """Even if that node hasn't applied it, because it restarted and never learns the commit index."""
    run = played(strategy, wipe("n1 n2"), "{at: 4s, for: 1s, crash: n3}", workload=workload)
    assert not any(run.session.service.final_values.values())
    assert run.result.counts == {}


def test_cluster_without_a_primary_settles_quickly():
    assert played("is: primary-backup", wipe("n1")).result.virtual_s <= 14 + 2


def test_stale_reads_from_a_wiped_replica_do_not_make_writes_lost():
    """The writes are still on n3, and an operator could recover them."""
    text = LEVEL.format(strategy="is: raft, leader: n1", faults=wipe("[n1, n2]"), workload=REGISTERS, monitor="")
    counts = run_level(
        load_text(f"{text}moves: {{budget: 3, allow: [reads]}}\n"), moves=["6s reads n1 stale"]
    ).result.counts
    assert "stale-read" in counts
    assert "lost-write" not in counts


@pytest.mark.parametrize(("verb", "faults"), [("force", "{at: 5s, crash: n3, disk: wipe}"), ("reconfigure", "")])
def test_removed_node_with_stale_reads_causes_no_diverged_or_lost_write(verb, faults):
    text = LEVEL.format(monitor="", strategy="is: raft", workload=REGISTERS, faults=faults)
    level = load_text(text + "moves: {budget: 6, allow: [reads, force, reconfigure]}\n")
    result = run_level(level, moves=["3s reads n3 stale", f"6s {verb} n1 n2"]).result
    assert len(result.moves_done) == 2
    assert not {"diverged-write", "lost-write"} & {kind for kind, count in result.counts.items() if count}
