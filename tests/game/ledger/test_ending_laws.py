"""Laws of the end of a shift, on generated forks: every strategy, every workload with updates, three and five nodes."""

import random
from dataclasses import dataclass

import pytest

import capgame
from capgame.game.headless import run_level
from capgame.levels.parser import parse_level
from capgame.strategies import STRATEGIES
from capgame.strategies.registry import BUILTIN_STRATEGIES
from tests.support.sampling import soak_size

STOCKS = (
    "counter, keys: 1, add: 100%",
    "counter, keys: 30, add: 100%",
    "tickets, seats: 500, reserve: 80%, cancel: 20%",
    "bank, accounts: 2, opening: 9000, sums: 1..20, deposit: 40%, withdraw: 40%, transfer: 20%",
)
WORKLOADS = (
    *STOCKS,
    "register, keys: fresh, reads: 0%",
    "register, keys: 2, reads: 30%",
    "feed, users: 2, read: 30%, post: 40%, set-acl: 30%",
    "cart, carts: 3, add: 70%, remove: 30%",
)
OFFERS = (  # a strategy, its knobs, and a move in the partition; {a} is the smaller side and {b} a node of the other
    ("primary-backup", "", "promote {b}"),
    ("primary-backup", "old-primary: stays", "promote {b}"),
    ("primary-backup", "reads: nearest", "force {b}"),
    ("primary-backup", "old-primary: stays, reads: nearest", "promote {b}"),
    ("raft", "leader: n3", "force {a}"),
    ("chain", "", "force {a}"),
    ("crdt", "", "fence n1"),
    ("escrow", "", "fence n1"),
    ("causal", "", "drain n1"),
    ("majority", "", "fence n1"),
    ("quorum", "r: 1, w: 1", "drain n1"),
    ("quorum", "r: 1, w: 1, conflict: siblings", "fence n1"),
    # Every node stores every key. Otherwise the final reads race, and a fence changes which replica wins.
    ("quorum", "n: {count}, r: 1, w: 1, sloppy: off, read-repair: off, anti-entropy-every: off", "drain n3"),
)
SAMPLES = [
    pytest.param(range(2 * len(OFFERS)), marks=pytest.mark.slow, id="few"),
    pytest.param(range(1000, 1000 + soak_size(520, 26)), marks=pytest.mark.soak, id="many"),
]


@dataclass(frozen=True)
class Fork:
    strategy: str
    nodes: list[str]
    text: str
    move: str

    def run(self, verb="", nodes=(), prefix="", at_s=21):
        """The customers leave at 10 s, and the shift ends at 23 s."""
        level = parse_level(self.text.replace("STRATEGY", prefix + self.strategy).encode(), "fork.yaml")
        run = run_level(level, moves=[self.move, *(f"{at_s}s {verb} {node}" for node in nodes)], traced=False)
        assert len(run.result.moves_done) >= len(nodes)  # one may repeat the first move
        return run


def generated_fork(number):
    rng = random.Random(number)
    strategy, knobs, move = OFFERS[number % len(OFFERS)]
    nodes = [f"n{index + 1}" for index in range(5 if number % 2 else 3)]
    a, b = " ".join(nodes[: len(nodes) // 2]), " ".join(nodes[len(nodes) // 2 :])
    text = f"""
capgame: 1
id: fork
cluster:
  regions:
    a: {{nodes: {a}, clients: {{0s: 3/s, 10s: 0/s}}}}
    b: {{nodes: {b}, clients: {{0s: 5/s, 10s: 0/s}}}}
  rtt: {{a~b: 20ms}}
strategies: {{STRATEGY: {{{knobs.format(count=len(nodes))}}}}}
workload: {{kind: {rng.choice(STOCKS if strategy == "escrow" else WORKLOADS)}}}
duration: 23s
seed: F{number}
faults: [{{at: 1s, {rng.choice(("", "for: 7s, "))}cut: a | b}}]
moves: {{budget: 20, allow: [{", ".join(sorted({move.split()[0], "fence", "freeze", "drain", "replace"}))}]}}
score: {{model: eventual, uptime: 20%, correctness: 50%}}
"""
    return Fork(strategy, nodes, text, f"2s {move.format(a=a, b='n3')}")


def late_switch(fork, number):
    rng = random.Random(-number)
    return rng.choice(["fence"] * 4 + ["freeze", "drain"]), rng.sample(fork.nodes, rng.randint(1, len(fork.nodes)))


def verdict(run):
    return run.result.score, run.result.ledger


def final_sides(run):
    """Group the nodes by their final answers, and by their leader, since two sums may be equal by chance."""
    sides = {}
    for node, status in run.service.statuses().items():
        answers = (values.get(node) for values in run.service.final_values.values())
        sides.setdefault((status.leader, *answers), []).append(node)
    return list(sides.values())


@pytest.mark.slow
def test_every_strategy_has_an_offer():
    assert {strategy for strategy, _, _ in OFFERS} == set(BUILTIN_STRATEGIES)


@pytest.mark.parametrize("numbers", SAMPLES)
def test_a_late_switch_changes_nothing_unless_it_fences_a_whole_side_of_a_lasting_fork(numbers):
    harmful, broken = 0, []
    for number in numbers:
        fork = generated_fork(number)
        verb, nodes = late_switch(fork, number)
        plain, switched = fork.run(), fork.run(verb, nodes)
        harmful += bool(plain.result.counts)
        is_gone = {verb == "fence" and set(side) <= set(nodes) for side in final_sides(plain)}
        if plain.result.ledger.diverged and is_gone == {False, True}:
            if not switched.result.ledger.lost + switched.result.ledger.diverged:
                broken.append(number)
        elif verdict(plain) != verdict(switched):
            broken.append(number)
    assert broken == []
    assert harmful > len(numbers) // 4  # a ledger that charges nothing would keep the law


@pytest.mark.parametrize("numbers", SAMPLES)
def test_an_empty_subclass_gets_the_same_verdict_and_no_notice(numbers, capsys):
    for name in BUILTIN_STRATEGIES:
        capgame.register(type("Same", (STRATEGIES[name],), {"id": f"same-{name}"}))
    forks = ((number, fork, late_switch(fork, number)) for number in numbers for fork in [generated_fork(number)])
    assert [
        number for number, fork, late in forks if verdict(fork.run(*late)) != verdict(fork.run(*late, "same-"))
    ] == []
    assert "report" not in capsys.readouterr().err


@pytest.mark.parametrize("numbers", SAMPLES)
def test_wiping_a_side_of_a_lasting_fork_costs_no_less_than_fencing_it(numbers):
    costs = {}
    for number in numbers:
        fork = generated_fork(number)
        if (plain := fork.run()).result.ledger.diverged and len(sides := final_sides(plain)) > 1:
            side = random.Random(number).choice(sides)
            costs[number] = [fork.run(verb, side, at_s=13).result.truth.spent for verb in ("fence", "replace")]
    assert costs
    assert {number: (fenced, wiped) for number, (fenced, wiped) in costs.items() if wiped < fenced} == {}
