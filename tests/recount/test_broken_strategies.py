"""Strategies with a beginner's bug lose, on every workload and model."""

import pytest

import capgame
from capgame.i18n import using_language
from capgame.sim.workloads import WORKLOADS
from capgame.strategies import Ok
from tests.recount.recount_runs import TRAFFIC, WORKLOAD_MODELS, make_level
from tests.support.beginner_strategies import NeverReplicates, ReadsNone, RefusesReads, SaysNo, StoresNothing


class ReadsConstant(StoresNothing):
    """Always reads the same number."""

    def answer(self, _read):
        return Ok(-7, self.name)


class AppliesTwice(NeverReplicates):
    """Shares one copy between all replicas, so that repeating updates is its only bug."""

    def apply(self, f, key, argument):
        self.states = vars(self.cluster.machines["n1"].node).setdefault("states", {})
        return super().apply(f, key, argument)

    def update(self, write):
        reply = super().update(write)
        super().update(write)
        return reply


def play(strategy, kind, model, traffic="", rate=10):
    contract = {"bank": "money-conserved", "lock": ""}.get(kind, "no-lost-writes")
    workload = f"{kind}, {traffic or TRAFFIC[kind]}"
    level = make_level(workload, "raft", score=f"model: {model}, contracts: [{contract}]", rate=rate, seconds=3)
    return capgame.run(level, strategy=strategy)


@pytest.mark.parametrize(("kind", "model"), WORKLOAD_MODELS)
@pytest.mark.parametrize("strategy", [NeverReplicates, StoresNothing, ReadsNone, ReadsConstant, RefusesReads])
@pytest.mark.slow
def test_strategy_that_drops_updates_breaks_its_contract(strategy, kind, model):
    result = play(strategy, kind, model)
    assert (result.outcome, *result.contracts.values()) == ("lost", "broken")
    if strategy is ReadsConstant and kind != "bank":
        assert result.counts["phantom-read"] >= 5


@pytest.mark.sampled
@pytest.mark.parametrize(("kind", "model"), [*WORKLOAD_MODELS, ("lock", "invariant"), ("lock", "linearizable")])
def test_saying_no_to_everything_loses(kind, model):
    assert play(SaysNo, kind, model).outcome == "lost"


@pytest.mark.parametrize("model", WORKLOADS["config"].models)
def test_declining_every_cas_of_the_initial_value_loses(model):
    assert play(SaysNo, "config", model, "read: 50%, cas: 50%").outcome == "lost"


@pytest.mark.sampled
@pytest.mark.parametrize(("kind", "model"), WORKLOAD_MODELS)
def test_applying_updates_twice_loses_unless_they_are_idempotent(kind, model):
    result = play(AppliesTwice, kind, model)
    assert result.won == (kind not in ("counter", "bank"))
    if kind == "counter":
        assert result.counts["double-add"] == sum(op.f == "add" for op in result.history().operations)


def test_lock_that_is_granted_to_everybody_loses_when_a_holder_pauses():
    level = make_level(
        "lock, locks: 1", "raft", faults=[f"{{at: {at}s, for: 900ms, pause: holder}}" for at in range(1, 7)]
    )
    result = capgame.run(level, strategy=StoresNothing)
    assert result.counts["double-execution"] > 0
    assert not result.won


def test_a_declined_write_is_recorded_alike_in_every_language():
    english = play(SaysNo, "register", "linearizable")
    with using_language("zh_CN"):
        chinese = play(SaysNo, "register", "linearizable")
    assert chinese.refusals[0].cause == english.refusals[0].cause


@pytest.mark.slow
@pytest.mark.parametrize(
    ("level", "strategy"),
    [("the-like-button", ReadsNone), ("keep-the-receipt", RefusesReads), ("mind-the-gap", SaysNo)],
)
def test_strategy_that_stores_nothing_loses_a_shipped_level(level, strategy):
    result = capgame.run(level, strategy=strategy)
    assert result.outcome == "lost"
    assert "kept" not in result.contracts.values()
