"""Generated nights with many keys, whose faults and moves last into the final reads."""

import random

from capgame.game.headless import run_level
from capgame.levels.parser import parse_level

LEVEL = """
capgame: 1
id: many-keys
cluster:
  regions:
    a: {{nodes: n1 n2, clients: {rate}/s}}
    b: {{nodes: {others}, clients: {rate}/s}}
  rtt: {{a~b: {rtt}ms}}
strategies: {{it: {{is: {strategy}}}}}
workload: {{kind: {workload}}}
duration: 6s
seed: K{number}
faults: [{faults}]
moves: {{budget: 9, allow: [route, fence, reads, {verb}]}}
score: {{uptime: 50%, correctness: 80%}}
"""
STRATEGIES = [
    ("raft, leader: n1", ["force n3", "force n1 n2", "transfer n3"]),
    ("chain", ["force n3"]),
    ("primary-backup", ["promote n3", "promote n2"]),
    ("primary-backup, reads: nearest", ["promote n3"]),
    ("primary-backup, replication: semi-sync, failover: auto", ["promote n3"]),
    ("majority", ["drain n1"]),
    ("quorum, r: 1, w: 1", ["repair n3"]),
    ("quorum, r: 2, w: 1, sloppy: off, read-repair: off", ["repair n3"]),
    ("quorum, n: 2, r: 1, w: 1", ["repair n3"]),
    ("quorum, r: 1, w: 1, sloppy: off, anti-entropy-every: off", ["repair n3"]),
    ("crdt, gossip: 200ms", ["drain n1"]),
    ("crdt, gossip: 12s", ["drain n1"]),
    ("causal", ["drain n1"]),
]
WORKLOADS = [
    *["register, keys: fresh, reads: 30%"] * 3,
    "register, keys: 50, reads: 40%",
    "register, keys: 50, reads: 40%, retry: 2",
    "counter, keys: 50, add: 60%, read: 40%",
    "cart, carts: 50, add: 50%, remove: 20%, view: 30%",
    "feed, users: 50, read: 40%, post: 30%, set-acl: 30%",
]
TROUBLES = ["cut: a | b", "cut: n1 | *", "crash: n1", "crash: n3, disk: wipe", "crash: n1, disk: wipe", "pause: n1"]


def generated_night(number):
    """Return a level and its moves, which depend only on `number`."""
    rng = random.Random(number)
    strategy, own_moves = STRATEGIES[number % len(STRATEGIES)]
    workloads = WORKLOADS[:5] if strategy.startswith(("majority", "causal")) else WORKLOADS
    faults = [
        f"{{at: {rng.randrange(1000, 5900)}ms, {rng.choice(('', '', 'for: 1500ms, '))}{trouble}}}"
        for trouble in rng.sample(TROUBLES, rng.choice((1, 2)))
    ]
    moves = rng.sample([*own_moves, *own_moves, "fence n1", "reads n3 stale", "route b n3"], rng.randrange(3))
    text = LEVEL.format(
        rate=rng.choice((8, 15)),
        others=rng.choice(("n3", "n3 n4 n5")),
        rtt=rng.choice((4, 80)),
        strategy=strategy,
        workload=rng.choice(workloads),
        number=number,
        faults=", ".join(faults),
        verb=", ".join(dict.fromkeys(move.split()[0] for move in own_moves)),
    )
    return parse_level(text.encode(), "many-keys.yaml"), [f"{rng.randrange(1000, 4000)}ms {move}" for move in moves]


def verdict(run):
    result = run.result
    return result.score, result.truth.spent, result.uptime.spent, result.counts, result.history_digest


def full_and_background_runs(number):
    level, moves = generated_night(number)
    return run_level(level, moves=moves), run_level(level, moves=moves, traced=False)
