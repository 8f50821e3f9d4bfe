"""Read atomic, causal consistency, ROLA and parallel snapshot isolation, against Cerone's axioms by brute force."""

import random
from dataclasses import replace
from itertools import combinations, permutations

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.checkers.transactions import ALL_LEVELS, ISOLATION_LEVELS, LEVEL_ALIASES, visibility
from capgame.checkers.transactions.isolation import ATOMIC_LEVELS, PSI, UNSUPPORTED_LEVELS
from capgame.i18n import tr
from tests.checkers.transactions import toy_store
from tests.checkers.transactions.every_order import READS, performed, written
from tests.checkers.transactions.scripted_transactions import history
from tests.support.command import capgame
from tests.support.quotes import quote
from tests.support.sampling import seeds

CAUSALITY = ("ax1", "rx1 ay1", "ry1 rx")
ANOMALIES = {
    "fractured read": (("ax1 ay1", "rx1 ry"), set(ATOMIC_LEVELS)),
    "aborted read": (("!ax1", "rx1"), set(ATOMIC_LEVELS)),
    "own write missed": (("ax1 rx",), set(ATOMIC_LEVELS)),
    "effect without its cause": (CAUSALITY, {"causal-cerone", PSI}),
    "lost update": (("rx ax1", "rx ax2"), {"ROLA", PSI}),
    "long fork": (("ax1", "ay1", "rx1 ry", "rx ry1"), set()),
    "write skew": (("ax1 ry", "ay1 rx"), set()),
}


def check(recorded, level, lists=True, budget=None):
    asked = replace(recorded, parameters={"consistency-model": level})
    return MODELS["list-append" if lists else "rw-register"].check(asked, budget or CheckBudget())


@pytest.mark.parametrize("lists", [True, False], ids=["lists", "registers"])
@pytest.mark.parametrize("anomaly", ANOMALIES)
def test_each_level_forbids_its_own_anomalies_and_no_others(anomaly: str, lists: bool) -> None:
    texts, forbidden_by = ANOMALIES[anomaly]
    recorded = history(*(text if lists else text.replace("a", "w") for text in texts), lists=lists)
    verdicts = {level: check(recorded, level, lists).verdict.value for level in ATOMIC_LEVELS}
    assert verdicts == {level: "invalid" if level in forbidden_by else "valid" for level in ATOMIC_LEVELS}


def test_a_violation_of_causality_names_the_chain_of_reads() -> None:
    result = check(history(*CAUSALITY), "causal-cerone")
    (anomaly,) = result.anomalies
    steps = [
        tr("txn.read-from", read=tr("txn.read-as", who="T3", key='"y"', value="[1]"), writer="T2"),
        tr("txn.read-from", read=tr("txn.read-as", who="T2", key='"x"', value="[1]"), writer="T1"),
    ]
    read = tr("txn.read-as", who="T3", key='"x"', value="[]")
    assert anomaly.sentence == tr("txn.missed-write", read=read, writer="T1", steps="; ".join(steps))
    assert (anomaly.kind, anomaly.operations) == ("causality-violation", (3, 2, 1))
    assert "causal-cerone" in result.facts["weakest_ruled_out"]


def test_a_read_that_needs_both_orders_of_two_writers_is_fractured() -> None:
    (anomaly,) = check(history("wx1 wy1", "wx2 wy2", "rx1 ry2", lists=False), "read-atomic", lists=False).anomalies
    assert (anomaly.kind, anomaly.operations[0], set(anomaly.operations)) == ("fractured-read", 3, {1, 2, 3})


def test_checking_serializability_does_not_report_the_atomic_visibility_levels() -> None:
    facts = check(history("ax1 ay1", "rx1 ry"), "serializable").facts
    assert {*facts["levels_ruled_out"], *facts["levels_tested"], *facts["strongest_left"]} <= set(ISOLATION_LEVELS)


def test_a_check_that_did_not_finish_is_unknown(monkeypatch) -> None:
    assert check(history(*CAUSALITY), "causal-cerone", budget=CheckBudget(0)).verdict.value == "unknown"
    monkeypatch.setattr(visibility, "MAX_PAST_BITS", 0)
    result = check(history(*CAUSALITY), "causal-cerone")
    assert (result.verdict.value, result.why) == ("unknown", tr("txn.causal-too-large"))


def keys_written(op):
    return {key for name, key, _ in op.value if str(name) not in READS}


def satisfies_axioms(operations, *, transitive, no_conflict):
    """Whether some arbitration order, and some visibility within it, explain every read of a register."""

    def extend(order, visible):
        if len(visible) == len(order):
            return True
        op, earlier = order[len(visible)], range(len(visible))
        for seen in (subset for size in range(len(earlier) + 1) for subset in combinations(earlier, size)):
            if transitive and any(not set(visible[index]) <= set(seen) for index in seen):
                continue
            if no_conflict and any(keys_written(op) & keys_written(order[it]) for it in earlier if it not in seen):
                continue
            state = {}
            for index in seen:
                state = written(order[index], state, lists=False)
            if performed(op, state, lists=False) is not None and extend(order, [*visible, seen]):
                return True
        return False

    return any(extend(order, []) for order in permutations(operations))


def random_registers(seed):
    """Five transactions whose reads return any earlier write, or nothing."""
    rng, values, texts = random.Random(seed), {key: [""] for key in "xyz"}, []
    for number in range(1, 6):
        reads = [f"r{key}{rng.choice(values[key])}" for key in rng.sample("xyz", rng.randint(1, 2))]
        keys = rng.sample("xyz", rng.randint(0 if texts else 1, 2))
        for key in keys:
            values[key].append(number)
        texts.append(" ".join([*reads, *(f"w{key}{number}" for key in keys)]))
    return history(*texts, lists=False)


@pytest.mark.slow
@pytest.mark.parametrize("some", seeds(200, 1_500))
def test_registers_agree_with_the_axioms(some: range) -> None:
    """Exactly for read atomic and causal. ROLA and PSI never reject a history that satisfies their axioms."""
    for seed in some:
        recorded = random_registers(seed)
        allowed = {level: not check(recorded, level, lists=False).anomalies for level in ATOMIC_LEVELS}
        for level, stronger, transitive in (("read-atomic", "ROLA", False), ("causal-cerone", PSI, True)):
            operations = recorded.operations
            assert allowed[level] == satisfies_axioms(operations, transitive=transitive, no_conflict=False), seed
            if allowed[level] and not allowed[stronger]:
                assert not satisfies_axioms(operations, transitive=transitive, no_conflict=True), seed


@pytest.mark.parametrize("some", seeds(20, 500))
def test_a_snapshot_isolation_store_satisfies_all_four_levels(some: range) -> None:
    for seed in some:
        lists = seed % 2 == 0
        recorded = toy_store.run(seed, "snapshot-isolation", count=30, keys=3, lists=lists)
        assert [check(recorded, level, lists).anomalies for level in ATOMIC_LEVELS] == [()] * 4, seed


def test_levels_are_listed_weakest_first() -> None:
    order = list(ALL_LEVELS)
    assert all(order.index(below) < order.index(level) for level in order for below in ALL_LEVELS[level])


@pytest.fixture
def fractured(tmp_path):
    path = tmp_path / "history.edn"
    path.write_text(
        "{:process 0, :type :invoke, :f :txn, :value [[:w 1 1] [:w 2 1]]}\n"
        "{:process 0, :type :ok, :f :txn, :value [[:w 1 1] [:w 2 1]]}\n"
        "{:process 1, :type :invoke, :f :txn, :value [[:r 1 nil] [:r 2 nil]]}\n"
        "{:process 1, :type :ok, :f :txn, :value [[:r 1 1] [:r 2 nil]]}\n"
    )
    return lambda level: capgame(
        "check", str(path), "--model", "rw-register", "--parameter", f"consistency-model={level}"
    )


def test_check_takes_the_levels_by_all_of_elles_names(fractured) -> None:
    assert "fractured-read" in fractured("read-atomic").stdout
    for alias, level in LEVEL_ALIASES.items():
        assert fractured(alias).stdout == fractured(level).stdout != "", alias


@pytest.mark.parametrize("name", UNSUPPORTED_LEVELS)
def test_check_refuses_an_unsupported_model_and_names_the_nearest(fractured, name: str) -> None:
    answer = fractured(f'"{name}"')  # 1SR is no EDN symbol
    assert answer.returncode == 2
    assert quote("txn.supported") in answer.stderr
    assert quote("txn.unsupported-advice", nearest=f"{UNSUPPORTED_LEVELS[name][0]}…") in answer.stderr
