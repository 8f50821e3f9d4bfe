"""Short generated levels with random faults and moves, for every workload and strategy."""

from __future__ import annotations

import random
from dataclasses import dataclass

from capgame.game.headless import run_level
from capgame.levels.level import Level
from capgame.levels.parser import parse_level
from tests.recount.recount_runs import TRAFFIC

NODES = ("n1", "n2", "n3")
TRAFFIC_ENDS_MS, LATE_MS = 9_000, 13_000
COMMON_VERBS = ("fence", "freeze", "drain", "restart")
VERBS = {
    "raft": ("force", "transfer"),
    "chain": ("force",),
    "primary-backup": ("promote", "promote", "promote", "force", "reconcile", "reconcile"),
}
STRATEGIES = (
    "raft, leader: n1",
    "chain",
    "primary-backup",
    "primary-backup, reads: nearest",
    "primary-backup, replication: semi-sync",
    "primary-backup, old-primary: stays",
    "crdt, gossip: 200ms",
    "majority",
    "quorum, r: 1, w: 1",
    "quorum, r: 1, w: 1, sloppy: off, read-repair: off, anti-entropy-every: off",
)


@dataclass(frozen=True)
class Case:
    text: str
    verbs: tuple[str, ...]
    moves: tuple[str, ...]

    def level(self, fault="") -> Level:
        return parse_level(self.text.replace("LATE_FAULT", fault).encode(), "generated.yaml")

    def run(self, *late_moves, fault="", **options):
        moves = [*self.moves, *(f"{LATE_MS}ms {move}" for move in late_moves)]
        return run_level(self.level(fault), moves=moves, traced=False, **options)


def generated_case(number, strategy="", *, is_safe=False) -> Case:
    """The clients leave well before `LATE_MS`. A safe case keeps to Raft's assumptions: no wipe and no `force`."""
    rng = random.Random(number)
    kind = [*TRAFFIC, "bank", "tickets"][number % 10]
    choices = STRATEGIES[:1] if kind == "lock" else STRATEGIES + ("escrow",) * (kind in ("bank", "tickets"))
    strategy = strategy or rng.choice(choices)
    verbs = (*COMMON_VERBS, *VERBS.get(strategy.split(",")[0], ()) * 3, *["refund"] * 3 * (kind == "tickets"))
    verbs = tuple(verb for verb in verbs if not (is_safe and verb == "force"))
    troubles = ["cut: a | b"] * 3 + ["crash: n1", "crash: n2", "pause: n1"] + ["crash: n1, disk: wipe"] * (not is_safe)
    faults = [f"{{at: {rng.randrange(300, 1500)}ms, for: {rng.randrange(3000, 6000)}ms, cut: a | b}}"]
    faults.append(f"{{at: {rng.randrange(2000, 8000)}ms, {rng.choice(('', 'for: 2s, '))}{rng.choice(troubles)}}}")
    retry = "" if kind == "lock" else rng.choice(["", "", ", retry: 1"] + [", retry: 1, identity: off"] * (not is_safe))
    clients = f"{{0s: {rng.choice((2, 6))}/s, {TRAFFIC_ENDS_MS}ms: 0/s}}"
    text = f"""
{level_header("generated", clients, strategy, has_resource=kind == "lock")}
workload: {{kind: {kind}, {TRAFFIC[kind]}{retry}}}
duration: 19s
seed: L{number}
faults: [{", ".join(faults)}, LATE_FAULT]
moves: {{budget: 20, allow: [{", ".join(dict.fromkeys(verbs))}]}}
score: {{uptime: 50%, model: {"invariant" if kind == "lock" else rng.choice(("eventual", "linearizable"))}}}
"""
    return Case(text, verbs, tuple(_random_move(rng, rng.choice(verbs)) for _ in range(rng.randrange(1, 5))))


def level_header(level_id, clients, strategy, *, has_resource=False) -> str:
    """Return the start of a level that has n1 in region a, and n2 and n3 in region b. A lock's resource is n4."""
    return f"""
capgame: 1
id: {level_id}
cluster:
  regions:
    a: {{nodes: n1, clients: {clients}}}
    b: {{nodes: n2 n3{" n4" * has_resource}, clients: {clients}}}
  rtt: {{a~b: 20ms}}
  {"resource: [n4]" * has_resource}
strategies: {{it: {{is: {strategy}}}}}
"""


def _random_move(rng, verb):
    if verb in ("reconcile", "refund"):
        return f"{rng.randrange(5000, 9000)}ms {verb} {'all replay' if verb == 'reconcile' else rng.randrange(1, 5)}"
    return f"{rng.randrange(300, 5000)}ms {verb} {rng.choice(NODES)}"
