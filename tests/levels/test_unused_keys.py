"""A key that has no effect gets a warning at its line."""

import json
import warnings
from pathlib import Path

import pytest

from capgame import run
from capgame.game.config import configure_run
from capgame.i18n import tr
from capgame.levels.loader import load_file, load_text
from capgame.runtime.user_errors import print_notice
from tests.support.command import capgame

LEVEL = """capgame: 1
id: unused
title: Unused
act: 1
cluster:
  regions: {us: {nodes: n1 n2 n3, clients: 5/s}}
  rtt: {inside: 2ms}
strategies: {raft: {}}
workload: {kind: register, keys: 2, reads: 50%}
deadline: 400ms
duration: 2s
seed: KIWI
faults: []
moves: {budget: 1, allow: [route]}
score: {uptime: 50%}
"""
RTT, UPTIME = "rtt: {inside: 2ms}", "uptime: 50%"


def test_a_level_without_such_keys_has_no_warnings():
    assert load_text(LEVEL).warnings == ()
    assert load_file(Path(__file__).with_name("two-products.yaml")).warnings == ()


@pytest.mark.parametrize(
    ("old", "new", "key", "line"),
    [
        (UPTIME, f"{UPTIME}, model: invariant", "score.model", 15),
        (UPTIME, f"{UPTIME}, prices: {{stale-read: 2, oversold: 2}}", "score.prices.oversold", 15),
        (UPTIME, f"{UPTIME}, model: eventual, prices: {{stale-read: 2}}", "score.prices.stale-read", 15),
        (UPTIME, f"{UPTIME}, weights: {{read: 2, cas: 2}}", "score.weights.cas", 15),
        (UPTIME, f"{UPTIME}, contracts: [no-lost-writes, no-oversell]", "score.contracts[1]", 15),
        (RTT, f"{RTT}\n  lag: {{n2: 1s}}", "cluster.lag", 8),
        (RTT, f"{RTT}\n  prefer: [n2]", "cluster.prefer", 8),
        (RTT, f"{RTT}\n  queue: 1s", "cluster.queue", 8),
        (RTT, f"{RTT}\n  resource: [n3]", "cluster.resource", 8),
        (RTT, f"{RTT}\n  monitor: {{auto: on}}", "cluster.monitor.auto", 8),
        ("5/s", "{0s: 5/s, 9s: 1/s}", "cluster.regions.us.clients.9s", 6),
        ("raft: {}", "raft: {ttl: 1s}", "strategies.raft.ttl", 8),
        ("raft: {}", "quorum: {r: 4, w: 3}", "strategies.quorum.r", 8),
        ("keys: 2", "keys: 2, identity: off", "workload.identity", 9),
        ("faults: []", "faults: [{at: 1s, load: n1, rate: 5/s}]", "faults[0].load", 13),
        ("[route]", "[route, promote]", "moves.allow[1]", 14),
        ("[route]", "[route], knobs: [reads]", "moves.knobs", 14),
    ],
)
def test_an_unused_key_is_reported_at_its_line(old, new, key, line):
    (warning,) = load_text(LEVEL.replace(old, new), "unused.yaml").warnings
    assert warning.thing == key
    assert warning.where.startswith(f"unused.yaml:{line}:")


def test_run_and_lint_show_the_warning_and_succeed(tmp_path):
    path = tmp_path / "unused.yaml"
    path.write_text(LEVEL.replace(UPTIME, f"{UPTIME}, model: invariant"))
    done = capgame("run", str(path), "--json")
    assert (done.returncode, json.loads(done.stdout)["level"]["id"]) == (0, "unused")
    assert "unused.yaml:15:22: score.model" in done.stderr
    lint = capgame("lint", str(path), "--fast")
    assert lint.returncode == 0
    assert "score.model" in lint.stdout


@pytest.mark.slow
def test_the_lint_skips_the_rules_that_need_a_winning_reference(tmp_path):
    path = tmp_path / "unused.yaml"
    lost = LEVEL.replace("faults: []", "faults: [{at: 0s, crash: us}]").replace("duration: 2s", "duration: 4s")
    path.write_text(lost + "plays: [{name: reference}]\n")
    (report,) = json.loads(capgame("lint", str(path), "--json", "--no-cache", "--jobs", "1").stdout)["levels"]
    assert {"in-time", "robust", "tricks", "causes"} <= report["skipped"].keys()
    assert not {"winnable", "plays", "stars"} & report["skipped"].keys()
    assert "skipped  in-time, " in capgame("lint", str(path), "--jobs", "1").stdout


def test_the_monitors_detection_time_is_used_by_a_chain():
    level = load_text(LEVEL.replace("raft: {}", "chain: {}").replace(RTT, f"{RTT}\n  monitor: {{detect: 700ms}}"))
    assert configure_run(level).knobs["detect"] == 700_000
    assert level.warnings == ()


def test_a_planned_quorum_above_n_gets_a_warning_and_acts_as_n(tmp_path, capsys):
    path = tmp_path / "unused.yaml"
    path.write_text(LEVEL.replace("raft: {}", "quorum: {}") + "plan: {knobs: [r]}\n")
    warning = tr("unused.capped", value=4, other="n", cap=3)
    assert warning in capgame("run", str(path), "--knob", "r=4", "--json").stderr
    sweep = capgame("sweep", str(path), "--knob", "r=3..4", "--seeds", "2", "--jobs", "1")
    assert (sweep.returncode, sweep.stderr.count("`n`"), warning in sweep.stderr) == (0, 1, True)
    print_notice.cache_clear()
    with warnings.catch_warnings(action="error"):
        assert run(path, knobs={"r": 4}).digest == run(path, knobs={"r": 3}).digest
    assert warning in capsys.readouterr().err
