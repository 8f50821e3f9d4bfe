"""With amounts that are distinct powers of two, a final sum spells out its updates. That gives an exact recount."""

import random

import pytest

from capgame.game.headless import run_level
from capgame.levels.parser import parse_level
from tests.support.sampling import soak_size

UPDATES, OPENING = 16, 100_000
CUT = "{at: 1s, for: 7s, cut: a | b}"
WIPE = "{at: 1s, for: 7s, cut: a | b}, {at: 7s, for: 2s, crash: n1, disk: wipe}"
SCENARIOS = {
    "failover": ("primary-backup", CUT, "promote n2"),
    "failover and wipe": ("primary-backup", WIPE, "promote n2"),
    "two primaries": ("primary-backup, old-primary: stays", CUT, "promote n2"),
    "forced raft": ("raft, leader: n2", CUT, "force n1"),
    "wiped crdt": ("crdt", WIPE, ""),
    "wiped escrow": ("escrow", WIPE, ""),
    "last writer wins": ("quorum, r: 1, w: 1", CUT, ""),
    "never repaired": ("quorum, r: 1, w: 1, sloppy: off, read-repair: off, anti-entropy-every: off", CUT, ""),
    "racing majorities": ("majority", "", ""),
}


def play(scenario, number):
    rng, (strategy, faults, move) = random.Random(number), SCENARIOS[scenario]
    requests = [
        f"{{at: {500 * rng.randrange(1, 15)}ms, to: n{rng.choice('1123')}, key: k0, value: {2**power}, "
        f"op: {rng.choice(('deposit', 'withdraw'))}}}"
        for power in range(UPDATES)
    ]
    text = f"""
capgame: 1
id: powers
cluster: {{regions: {{a: {{nodes: n1, clients: 0/s}}, b: {{nodes: n2 n3, clients: 0/s}}}}, rtt: {{a~b: 20ms}}}}
strategies: {{it: {{is: {strategy}}}}}
workload: {{kind: bank, accounts: 1, opening: {OPENING}, deposit: 50%, withdraw: 50%}}
duration: 12s
faults: [{faults}]
requests: [{", ".join(requests)}]
moves: {{budget: 9, allow: [{move.partition(" ")[0] or "route"}]}}
score: {{uptime: 50%, model: eventual}}
"""
    return run_level(parse_level(text.encode(), "powers.yaml"), moves=[f"1s {move}"] * bool(move), traced=False)


def recount(run):
    """Return the ids of the lost and of the diverged updates."""
    operations = run.service.judge.history.operations
    withdrawn = sum(op.value for op in operations if op.f == "withdraw")
    # After adding every withdrawal, a bit is set for each deposit that is there and each withdrawal that is not.
    applied = [(balance - OPENING + withdrawn) ^ withdrawn for balance in run.service.final_values["k0"].values()]
    held = {op.id: {bool(bits & op.value) for bits in applied} for op in operations if op.completion == "ok"}
    return tuple([op_id for op_id in held if held[op_id] == pattern] for pattern in ({False}, {False, True}))


@pytest.mark.sampled
@pytest.mark.parametrize("runs", [2, pytest.param(soak_size(100, 3), marks=pytest.mark.soak)])
@pytest.mark.parametrize("scenario", SCENARIOS)
def test_exactly_the_updates_missing_from_the_balances_are_charged(scenario, runs):
    harm = 0
    for run in (play(scenario, number) for number in range(runs)):
        lost, diverged = recount(run)
        assert (run.result.ledger.lost, run.result.ledger.diverged) == (len(lost), len(diverged))
        assert sorted(anomaly.operations[0] for anomaly in run.result.anomalies) == sorted(lost + diverged)
        harm += len(lost + diverged)
    assert harm
