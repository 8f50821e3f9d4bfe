"""No run is charged for a kind of harm that `possible_harms` rules out in its level."""

from __future__ import annotations

import random

import pytest

from capgame.analyses.possible_harms import possible_harms
from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.game.results.schema import product_results
from capgame.levels.catalogue import find_level
from capgame.levels.parser import parse_level
from capgame.sim.workloads import WORKLOADS
from capgame.strategies import STRATEGIES
from capgame.views.debrief.ending import level_of_product
from tests.support.sampling import level_names, soak_size

NODES = ("n1", "n2", "n3")
PARAMETERS = {
    "register": "keys: 2",
    "config": "keys: 2",
    "feed": "users: 2",
    "counter": "keys: 1",
    "bank": "accounts: 2, opening: 60, sums: 5..20",
    "cart": "carts: 1",
    "tickets": "seats: 12",
    "lock": "locks: 1",
}
FAULTS = (
    "cut: a | b",
    "cut: n2 | n1 n3",
    "cut: n1 -/> n2",
    "crash: n1",
    "crash: n2",
    "crash: n1, disk: lose",
    "crash: n1, disk: wipe",
    "pause: n1",
    "slow: n1, factor: 50",
    "clock: n2, skew: -3s",
    "disk-full: n1",
    "lose-sync: n1",
    "link: n1 <-> n2, loss: 30%",
    "link: n1 <-> n2, duplicate: 50%",
    "link: n1 <-> n3, reorder: 50%, delay: 200ms",
)
MOVES = (
    "fence NODE",
    "freeze NODE",
    "drain NODE",
    "restart NODE",
    "replace NODE",
    "promote NODE",
    "force NODE",
    "transfer NODE",
    "repair NODE",
    "reads NODE stale",
    "route a NODE",
    "reconcile all replay",
    "reconcile all lww",
    "refund 2",
)
PRICES = ("", "", "no-seat: 2", "false-decline: 2", "split-brain: 2", "went-back: 2", "leak: 2")


def generated_play(number):
    """Return a level's text and its moves. The level has a random strategy, knobs, mix of operations and faults."""
    rng = random.Random(number)
    kind = rng.choice([*PARAMETERS, "tickets", "bank"])
    workload = WORKLOADS[kind]
    operations = rng.sample(list(workload.operations), rng.randint(1, len(workload.operations)))
    shares = dict.fromkeys(operations, 100 // len(operations))
    shares[operations[0]] += 100 - sum(shares.values())
    mix = ", ".join(f"{f}: {share}%" for f, share in shares.items())
    retry = rng.choice(["", "", "", ", retry: 1", ", retry: 2, identity: off"])
    strategy = rng.choice(["raft", "primary-backup", "chain", "crdt", "escrow", "quorum", "majority", "causal"])
    knobs = []
    for knob in rng.sample(list(STRATEGIES[strategy].knobs.values()), rng.randint(0, 1)):
        if knob.steps(NODES):
            knobs.append(f"{knob.name}: '{rng.choice(knob.steps(NODES))}'")
    faults = [
        f"{{at: {rng.randrange(1000, 5000)}ms, for: {rng.randrange(1000, 5000)}ms, {fault}}}"
        for fault in ("cut: a | b", *rng.sample(FAULTS, rng.randint(0, 2)))
    ]
    moves = [move.replace("NODE", rng.choice(NODES)) for move in rng.sample(MOVES, rng.randint(0, 2))]
    text = f"""
capgame: 1
id: generated
cluster:
  regions: {{a: {{nodes: n1, clients: 5/s}}, b: {{nodes: n2 n3{" n4" * (kind == "lock")}, clients: 5/s}}}}
  {"resource: [n4]" * (kind == "lock")}
strategies: {{{strategy}: {{{", ".join(knobs)}}}}}
workload: {{kind: {kind}, {PARAMETERS[kind]}, {mix}{retry}}}
duration: 11s
faults: [{", ".join(faults)}]
moves: {{budget: 20, allow: [{", ".join({move.split()[0]: None for move in moves})}]}}
score: {{uptime: 50%, model: {rng.choice(workload.models)}, prices: {{{rng.choice(PRICES)}}}}}
"""
    return text, [f"{rng.randrange(2000, 9000)}ms {move}" for move in moves]


def impossible_harms(level, result):
    impossible = set()
    for name, part in product_results(result).items():
        impossible |= {anomaly.kind for anomaly in part.anomalies} - possible_harms(level_of_product(level, name))
    return impossible


def check_generated_levels(numbers):
    """Return the kinds that occurred."""
    seen = set()
    for number in numbers:
        text, moves = generated_play(number)
        try:
            level = parse_level(text.encode(), "generated.yaml")
            result = run_level(level, moves=moves, traced=False).result
        except BadInput:  # the strategy doesn't have this workload or move
            continue
        assert impossible_harms(level, result) == set(), f"{number}: {moves}{text}"
        seen.update(anomaly.kind for anomaly in result.anomalies)
    return seen


@pytest.mark.slow
def test_generated_levels_have_only_possible_harms():
    assert check_generated_levels(range(200)) >= {"stale-read", "oversold", "lost-seat", "overdraft", "lost-add"}


@pytest.mark.soak
def test_many_generated_levels_have_only_possible_harms():
    assert check_generated_levels(range(200, soak_size(6000, 260)))


@pytest.mark.soak
@pytest.mark.parametrize("name", level_names())
def test_shipped_levels_have_only_possible_harms(name):
    level = find_level(name)
    for offer in level.offers:
        assert impossible_harms(level, run_level(level, strategy=offer.name, traced=False).result) == set()
    for play in level.plays:
        run = run_level(
            level, strategy=play.strategy, knobs=dict(play.knobs), seed=play.seed, moves=play.moves, traced=False
        )
        assert impossible_harms(level, run.result) == set(), play.name
