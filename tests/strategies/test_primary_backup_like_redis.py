"""The knobs that make primary-backup behave like Redis: `old-primary`, `persistence` and `min-replicas`."""

from __future__ import annotations

import random

import pytest

import capgame
from capgame.i18n import ReasonCode, reason_code
from capgame.sim.requests import Ok, Refused
from capgame.strategies.primary_backup import PrimaryBackup
from tests.support.harness import MS, Lab, S

NODES = {"n1": "dc", "n2": "dc", "n3": "dc"}


def cluster(**knobs):
    lab = Lab("primary-backup", nodes=NODES, **knobs)
    lab.advance(S)
    return lab


def write(lab, node, value, key="k0"):
    request = lab.write(node, value, key)
    lab.advance(300 * MS)
    return request.reply


def copies(lab, key="k0"):
    return [lab.node(name).copy_of(key) for name in NODES]


def primaries(lab):
    return [name for name in NODES if lab.node(name).view().leads]


def test_an_old_primary_that_stays_accepts_writes_after_the_heal_until_it_is_told_to_step_down():
    lab = cluster(old_primary="stays")
    lab.cut("n1", "n2 n3")
    lab.operate("promote", "n2")
    lab.advance(S)
    lab.heal("n1", "n2 n3")
    lab.advance(5 * S)
    assert (write(lab, "n1", 1), write(lab, "n3", 2)) == (Ok(1, "n1"), Ok(2, "n2"))
    assert copies(lab) == [1, 2, 2]
    lab.tune("old-primary", "steps-down")
    lab.advance(S)
    assert (primaries(lab), copies(lab)) == (["n2"], [2, 2, 2])


@pytest.mark.parametrize(("persistence", "survives"), [("fsync", 2), ("snapshot", 1)])
def test_a_primary_that_restarts_from_a_snapshot_erases_later_writes_everywhere(persistence, survives):
    lab = cluster(persistence=persistence, replication="sync")
    write(lab, "n1", 1)
    lab.advance(10 * S)
    assert write(lab, "n1", 2) == Ok(2, "n1")
    lab.crash("n1")
    lab.boot("n1")
    lab.advance(S)
    assert (primaries(lab), copies(lab)) == (["n1"], [survives] * 3)


def test_a_promotion_before_the_restart_saves_the_writes():
    lab = cluster(persistence="snapshot")
    write(lab, "n1", 1)
    lab.crash("n1")
    lab.operate("promote", "n2")
    lab.boot("n1")
    lab.advance(S)
    assert (primaries(lab), copies(lab)) == (["n2"], [1, 1, 1])


@pytest.mark.parametrize("seed", range(8))
def test_logs_converge_after_any_restarts_from_snapshots(seed):
    rng = random.Random(seed)
    lab = cluster(persistence="snapshot", old_primary=rng.choice(["stays", "steps-down"]))
    cuts = []
    for value in range(1, 50):
        name = rng.choice(list(NODES))
        match rng.choice(["write", "write", "write", "restart", "cut", "heal", "promote"]):
            case "write":
                lab.write(name, value, f"k{value}")
            case "restart":
                lab.crash(name, rng.choice(["keep", "lose"]))
                lab.boot(name)
            case "cut":
                cuts.append((name, " ".join(other for other in NODES if other != name)))
                lab.cut(*cuts[-1])
            case "heal" if cuts:
                lab.heal(*cuts.pop())
            case "promote":
                lab.operate("promote", name)
        lab.advance(400 * MS)
    for sides in cuts:
        lab.heal(*sides)
    lab.tune("old-primary", "steps-down")
    lab.advance(2 * S)
    states = [lab.node(name).log.state_machine.states for name in NODES]
    assert len(primaries(lab)) == 1
    assert states[0] == states[1] == states[2]


def test_min_replicas_refuses_writes_but_not_reads_a_while_after_the_backups_go_silent():
    lab = cluster(min_replicas="1")
    lab.cut("n1", "n2 n3")
    assert write(lab, "n1", 1) == Ok(1, "n1")
    lab.advance(3 * S)
    refusal = write(lab, "n1", 2)
    assert isinstance(refusal, Refused)
    assert reason_code(refusal.why) is ReasonCode.TOO_FEW_BACKUPS
    read = lab.read("n1")
    lab.heal("n1", "n2 n3")
    lab.advance(S)
    assert (read.reply, write(lab, "n1", 3)) == (Ok(1, "n1"), Ok(3, "n1"))


def test_a_primary_promoted_in_isolation_has_no_backups_to_count():
    lab = cluster(min_replicas="1")
    lab.cut("n3", "n1 n2")
    lab.operate("promote", "n3")
    assert isinstance(write(lab, "n3", 1), Refused)


def test_the_unsafe_values_claim_no_model():
    defaults = cluster().cluster.knobs
    fenced = {**defaults, "failover": "auto", "fencing": "must", "reads": "confirmed"}
    assert PrimaryBackup.model(fenced) == "linearizable"
    assert PrimaryBackup.model({**fenced, "old-primary": "stays"}) == ""
    assert PrimaryBackup.model({**defaults, "persistence": "snapshot"}) == ""


def test_a_result_lists_these_knobs_only_if_the_level_uses_them():
    added = {"old-primary", "persistence", "min-replicas"}
    assert not added & {*capgame.run("keep-the-receipt", until="1s").knobs}
    assert added & {*capgame.run("gone-after-a-reboot", until="1s").knobs} == {"persistence"}
