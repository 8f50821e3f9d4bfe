"""A strategy's report counts whoever wrote it, unless the values contradict it."""

from typing import NamedTuple

import pytest

import capgame
from capgame.runtime.user_errors import print_notice
from capgame.strategies import NodeStatus, Ok, Read, Refused, Strategy, Write, on
from capgame.strategies.majority import Majority
from capgame.strategies.primary_backup import PrimaryBackup
from capgame.strategies.raft import Raft
from capgame.values.sequential import READ_OPERATIONS, apply_operation
from tests.recount.recount_runs import make_level
from tests.support.beginner_strategies import NeverReplicates
from tests.support.ledger_cases import WORKLOADS, case_level, play


class Reports(NeverReplicates):
    def update(self, write):
        reply = super().update(write)
        if not reply.no:
            vars(self).setdefault("done", []).append(write.identity)
        return reply

    def reported_updates(self):
        return iter(vars(self).get("done", ()))


@pytest.fixture(autouse=True)
def _repeat_notices():
    print_notice.cache_clear()


def run(strategy, workload):
    return capgame.run(make_level(workload, "raft", score="model: eventual", seconds=3), strategy=strategy)


def count_updates(result):
    return sum(op.f not in READ_OPERATIONS and not op.no for op in result.history().operations)


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("base", "name", "moves", "score"),
    [
        (Raft, "overwritten", ["3s force n1", "24.9s fence n1"], 499),
        (PrimaryBackup, "wiped-primary", [], 939),
        (PrimaryBackup, "wiped-primary", ["19s fence n2"], 939),
    ],
)
def test_an_empty_subclass_scores_as_its_base(base, name, moves, score):
    capgame.register(type("Same", (base,), {"id": "same"}))
    inherited = play(
        name, *moves, strategy=(f"{base.id}{':' if base is Raft else ','}", f"same{':' if base is Raft else ','}")
    )
    assert (inherited.result.strategy, inherited.result.score) == ("same", score)
    assert inherited.result.ledger == play(name, *moves).result.ledger


@pytest.mark.sampled
@pytest.mark.parametrize("identity", ["", ", retry: 1, identity: off"])
@pytest.mark.parametrize("workload", WORKLOADS)
def test_a_user_s_report_makes_the_count_exact(workload, identity, capsys):
    result = run(Reports, workload + identity)
    assert (result.ledger.diverged, result.ledger.exact) == (count_updates(result), True)
    assert "report" not in capsys.readouterr().err


@pytest.mark.parametrize(
    ("hook", "notice"),
    [
        (lambda _: (), "contradict"),
        (lambda _: range(1000), "contradict"),
        (lambda _: 7, "TypeError"),
        (lambda _: {}["done"], "KeyError('done')"),
        (property(lambda _: set()), "not callable"),
        (lambda node: None if node.name == "n2" else (), "n2 gives no report"),
    ],
    ids=["nothing", "everything", "malformed", "raises", "property", "partial"],
)
@pytest.mark.parametrize("workload", WORKLOADS)
@pytest.mark.slow
def test_a_wrong_report_is_ignored_with_one_notice(workload, hook, notice, capsys):
    result = run(type("Wrong", (NeverReplicates,), {"reported_updates": hook}), workload)
    assert capsys.readouterr().err.count(notice) == 1
    assert result.ledger == run(NeverReplicates, workload).ledger
    assert result.ledger.exact == workload.startswith("cart")


def test_a_subclass_that_keeps_its_data_elsewhere_is_judged_by_its_values(capsys):
    class Elsewhere(Majority):
        id = "elsewhere"

        @on(Read, Write)
        def request(self, _source, request):
            states = vars(self.cluster.machines["n1"].node).setdefault("shared", {})
            value, no = apply_operation(
                self.sequential, states, request.f, request.key, getattr(request, "value", None)
            )
            return Ok(value, self.name, no)

    result = run(Elsewhere, WORKLOADS[3])
    assert (result.counts, result.ledger.exact) == ({}, False)
    assert "contradict" in capsys.readouterr().err


@pytest.mark.parametrize("hooks", [("salvage",), ("salvage", "copy_of")])
def test_salvage_does_not_excuse_leaderless_replicas_that_never_agree(hooks):
    def state(self, key):
        return vars(self).get("states", {}).get(key, self.sequential.initial)

    members = dict.fromkeys(hooks, state) | {"answer": lambda *_: Refused("closed")}
    result = run(type("Closed", (NeverReplicates,), members), WORKLOADS[0])
    assert result.ledger.diverged == count_updates(result)


@pytest.mark.slow
def test_the_live_ledger_checks_a_report_that_calls_every_key_safe():
    class Boasts(PrimaryBackup):
        id = "boasts"

        def reported_updates(self):
            return range(1000)

    def at_risk(strategy):
        with capgame.start(case_level("fence-all-fork"), strategy=strategy) as game:
            game.advance("2s")
            game.move("promote n2")
            game.advance("8s")
            return game.observe().ledger.at_risk

    assert at_risk(Boasts) == at_risk("primary-backup") > 50


def test_salvaged_disks_may_differ_while_the_committed_copies_agree():
    class Blocked(NeverReplicates):
        def answer(self, _read):
            return Refused("blocked")

        def copy_of(self, key):
            return self.sequential.initial

        def salvage(self, key):
            return vars(self).get("states", {}).get(key, self.sequential.initial)

    result = run(Blocked, WORKLOADS[0])
    assert (result.counts, result.ledger.exact) == ({}, False)


class AdoptsHub(Strategy):
    """Every replica takes over n2's state, so a fork ends by itself at the heal."""

    title, leaderless = "hub", True

    class Snapshot(NamedTuple):
        values: tuple
        ids: tuple

    @on(Read)
    def read(self, client, read):
        return Ok(self.copy_of(read.key), self.name)

    @on(Write)
    def write(self, client, write):
        self.adopt("", self.Snapshot(((write.key, write.value),), (*self.reported_updates(), write.identity)))
        return Ok(write.value, self.name)

    @on(Snapshot)
    def adopt(self, source, snapshot):
        self.disk["values"], self.disk["ids"] = snapshot
        self.disk.sync()

    async def main(self):
        while self.name == "n2":
            await self.sleep(300_000)
            self.broadcast(self.Snapshot(self.disk.get("values", ()), self.reported_updates()))

    def copy_of(self, key):
        return dict(self.disk.get("values", ())).get(key, 0)

    def reported_updates(self):
        return self.disk.get("ids", ())

    def view(self):
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)


class UnhashableCopies(AdoptsHub):
    def copy_of(self, key):
        return {}, super().copy_of(key)

    @on(Read)
    def read(self, client, read):
        return Ok(super().copy_of(read.key), self.name)


@pytest.mark.parametrize("strategy", [AdoptsHub, UnhashableCopies])
@pytest.mark.parametrize("options", [{}, {"moves": ["4s route a n2"]}, {"faults": ["4s crash: n1, for: 1s"]}])
def test_a_harmless_move_or_crash_changes_no_charge_of_a_user_s_strategy(strategy, options):
    writes = [f"{{at: {number}s, to: n{number}, op: write, key: x, value: {number}}}" for number in (1, 2)]
    level = make_level("register", "raft", faults=["{at: 500ms, for: 6s, cut: n1 | n2 n3}"], requests=writes, rate=0)
    assert capgame.run(level, strategy=strategy, **options).counts == {}
