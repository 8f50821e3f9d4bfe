"""Replicas that never agree are charged for each acknowledged update that they disagree about."""

import random
from pathlib import Path

import pytest

import capgame
from capgame.checkers.history.operation import FAIL, INFO, Operation
from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.strategies import Refused
from capgame.values.sequential import READ_OPERATIONS, Register
from tests.recount.recount_runs import TRAFFIC, WORKLOAD_MODELS, compare, disagreements, make_level
from tests.support.beginner_strategies import NeverReplicates
from tests.support.sampling import soak_size
from tests.support.written_ledgers import close_keys

LEVELS = Path(__file__).parent / "cases"
BANK = "bank, accounts: 3, opening: 5000, deposit: 30%, withdraw: 40%, balance: 30%"
NO_REPAIR = "quorum, r: 1, w: 1, sloppy: off, read-repair: off, anti-entropy-every: off"


class RefusesFinalReads(NeverReplicates):
    """Stops answering when the clients have left, but shows its copy."""

    shift_us = 3_000_000

    def copy_of(self, key):
        return vars(self).setdefault("states", {}).get(key, self.sequential.initial)

    def answer(self, read):
        return Refused("closed") if self.now >= self.shift_us else super().answer(read)


class ClaimsToHaveALeader(RefusesFinalReads):
    """Declares a leader that it never elects."""

    leaderless = False


class OnlyOneNodeAnswers(NeverReplicates):
    """Shows no copy, and answers the final reads on n1 alone, so that no answers differ."""

    def answer(self, read):
        return Refused("closed") if self.now >= 3_000_000 and self.name != "n1" else super().answer(read)


def generated_level(kind, model, number):
    rng = random.Random(number)
    keys = str(rng.choice((1, 2, 5, 30)))
    traffic = TRAFFIC[kind].replace("seats: 5", f"seats: {rng.choice((5, 500))}").replace(": 2,", f": {keys},")
    if kind == "bank" and keys == "1":
        traffic = traffic.replace("withdraw: 40%, transfer: 10%", "withdraw: 50%")
    faults = rng.choice(([], ["{at: 1s, for: 1s, cut: a | b}"]))
    rate = rng.choice((5, 20))
    return make_level(
        f"{kind}, {traffic}", "raft", score=f"model: {model}", faults=faults, rate=rate, seconds=3, seed=f"D{number}"
    )


@pytest.mark.parametrize(("kind", "model"), WORKLOAD_MODELS)
@pytest.mark.parametrize("strategy", [NeverReplicates, RefusesFinalReads, ClaimsToHaveALeader, OnlyOneNodeAnswers])
@pytest.mark.slow
def test_never_replicating_loses_without_a_contract(strategy, kind, model):
    assert (
        capgame.run(generated_level(kind, model, WORKLOAD_MODELS.index((kind, model))), strategy=strategy).outcome
        == "lost"
    )


@pytest.mark.soak
@pytest.mark.parametrize(("kind", "model"), WORKLOAD_MODELS)
def test_never_replicating_loses_on_many_generated_levels(kind, model):
    levels = (generated_level(kind, model, number) for number in range(100, 100 + soak_size(30, 2)))
    assert [level.seed for level in levels if capgame.run(level, strategy=NeverReplicates).won] == []


@pytest.mark.parametrize(
    "workload",
    ["register, keys: 1", "feed, users: 1, read: 50%, post: 50%", "cart, carts: 2, add: 60%, view: 40%", BANK],
)
def test_without_replication_every_acknowledged_update_is_charged(workload):
    level = make_level(workload, "raft", score="model: eventual", rate=10, seconds=4)
    result = capgame.run(level, strategy=NeverReplicates)
    updates = [op for op in result.history().operations if op.f not in READ_OPERATIONS and not op.no]
    assert result.truth.spent == len(updates) > 10


@pytest.mark.sampled
@pytest.mark.parametrize("kind", [kind for kind in TRAFFIC if kind != "lock"])
@pytest.mark.parametrize("cut", ["at: 2s", "at: 2s, for: 3s", "at: 7s"])
def test_replicas_that_are_never_repaired_agree_with_the_recount(kind, cut):
    faults = [f"{{{cut}, cut: a | b}}"]
    run = run_level(make_level(f"{kind}, {TRAFFIC[kind]}", NO_REPAIR, score="model: eventual", faults=faults))
    assert disagreements(run) == []


@pytest.mark.sampled
@pytest.mark.parametrize("workload", ["register, keys: 2, reads: 50%", BANK])
@pytest.mark.parametrize("cut_s", [4, 10])
def test_charges_cover_the_updates_since_the_sides_parted(workload, cut_s):
    faults = [f"{{at: {cut_s}s, cut: a | b}}"]
    run = run_level(make_level(workload, NO_REPAIR, score="model: eventual", faults=faults, rate=10, seconds=12))
    updates = [op for op in run.service.judge.offered if op.f not in READ_OPERATIONS and not op.no]
    assert run.result.truth.spent == pytest.approx(sum(op.at > cut_s * 1_000_000 for op in updates), abs=6)


@pytest.mark.slow
def test_turning_repairs_off_does_not_pay():
    level = find_level(str(LEVELS / "norepair.yaml"))
    repairs, never = (run_level(level, strategy=offer) for offer in ("repairs", "never-repairs"))
    assert never.result.outcome == "lost"
    assert never.result.score <= repairs.result.score
    assert compare(never.service)["lost"] == (210, 210, 210)


@pytest.mark.parametrize("level", [str(LEVELS / "regev.yaml"), pytest.param("payday", marks=pytest.mark.slow)])
def test_never_replicating_loses_with_a_generous_budget(level):
    assert capgame.run(level, strategy=NeverReplicates).outcome == "lost"


def test_copies_of_nodes_that_refuse_the_final_reads_break_the_contract(monkeypatch):
    monkeypatch.setattr(RefusesFinalReads, "shift_us", 20_000_000)
    result = capgame.run(str(LEVELS / "cartc.yaml"), strategy=RefusesFinalReads)
    assert (result.outcome, result.contracts["no-lost-writes"]) == ("lost", "broken")


@pytest.mark.parametrize("container", [list, set])
def test_a_copy_in_a_list_or_a_set_is_judged_like_a_tuple(container):
    class OtherContainer(RefusesFinalReads):
        def copy_of(self, key):
            return container(super().copy_of(key))

    level = make_level("cart, carts: 2, add: 60%, view: 40%", "raft", score="model: eventual", seconds=3)
    expected, found = (capgame.run(level, strategy=strategy) for strategy in (RefusesFinalReads, OtherContainer))
    assert found.counts == expected.counts != {}


def test_replicas_that_differ_in_an_unanswered_write_blame_it_and_not_a_refused_one():
    unanswered = Operation(1, 0, "a", "write", "k0", 7, at=10, called=0, completion=INFO, ended=20, returned=1)
    refused = Operation(2, 1, "a", "write", "k0", 8, at=30, called=2, completion=FAIL, ended=40, returned=3)
    ledger = close_keys(Register(), [unanswered, refused], {"k0": {"n1": 7, "n2": 0}})
    assert [anomaly.operations for anomaly in ledger.anomalies] == [(1,)]
