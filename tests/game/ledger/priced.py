"""Short generated levels with uneven prices, for every strategy, workload and model. They allow every move."""

from __future__ import annotations

import random
from dataclasses import dataclass

from capgame.game.headless import run_level
from capgame.levels.parser import parse_level
from capgame.levels.sections.rules import priced_kinds
from capgame.sim.moves import VERBS
from capgame.sim.moves.verbs import MoveArgument
from capgame.sim.workloads import WORKLOADS
from capgame.strategies import STRATEGIES

NODES = ("n1", "n2", "n3")
QUIET_S, END_S = 10, 27
PRICES = ("0", "0.3", "1", "2", "2.5", "7", "20")
TRAFFIC = (
    "register, keys: 2, reads: 70%",
    "register, keys: fresh, reads: 70%",
    "config, keys: 2, read: 60%, write: 20%, cas: 20%",
    "feed, users: 2, read: 60%, post: 20%, set-acl: 20%",
    "counter, keys: 1, add: 20%, read: 80%",
    "counter, keys: 3, add: 40%, read: 60%",
    "cart, carts: 2, add: 30%, remove: 10%, view: 60%",
    "bank, accounts: 2, opening: 60, sums: 1..20, deposit: 15%, withdraw: 15%, transfer: 10%, balance: 60%",
    "tickets, seats: 300, reserve: 30%, cancel: 10%, list: 60%",
    "tickets, seats: 12, reserve: 40%, list: 60%",
    "lock, locks: 1",
)
OFFERS = (  # a strategy, its knobs, the moves in the partition, and what `tune` can do
    ("primary-backup", "reads: nearest", (), "reads primary"),
    ("primary-backup", "reads: nearest", ("promote n2",), "old-primary stays"),
    ("primary-backup", "old-primary: stays", ("promote n2",), "old-primary steps-down"),
    ("primary-backup", "replication: sync, reads: nearest", ("force n2 n3",), "replication async"),
    ("raft", "leader: n2", ("force n1",), "pre-vote off"),
    ("raft", "leader: n1", ("reads n1 stale",), "check-quorum off"),
    ("chain", "", ("force n1",), "detect 2s"),
    ("majority", "", ("reads n1 stale",), "timeout 300ms"),
    ("quorum", "r: 1, w: 1", (), "r 3"),
    ("quorum", "r: 1, w: 1, sloppy: off, read-repair: off, anti-entropy-every: off", (), "read-repair on"),
    ("crdt", "gossip: 100ms", (), "gossip 900ms"),
    ("causal", "", (), "replication 400ms"),
    ("escrow", "", (), "stand-in-limit 5"),
)
MANUAL_OPERATIONS = {  # a key, a read and the updates
    "register": ("k0", "read", ("write, value: {number}",)),
    "config": ("k0", "read", ("write, value: {number}",)),
    "feed": ("u0", "read", ("post, value: {number}", "set-acl, value: {number}")),
    "counter": ("k0", "read", ("add, value: {number}",)),
    "cart": ("k0", "view", ("add, value: {number}", "add, value: {number}", "remove, value: {earlier}")),
    "bank": ("k0", "balance", ("deposit, value: {number}", "withdraw, value: {number}")),
    "tickets": ("e0", "list", ("reserve, value: {number}", "reserve, value: {number}", "cancel, value: {earlier}")),
    "lock": ("l0", "work", ("work",)),
}
UNSUPPORTED = {
    "lock": ("majority", "quorum", "crdt", "causal", "escrow"),
    "config": ("escrow",),
    **dict.fromkeys(("register", "feed", "counter", "cart"), ("escrow",)),
}
UPDATE_TRAFFIC = (
    "register, keys: 3, reads: 20%",
    "register, keys: fresh, reads: 0%",
    "feed, users: 2, read: 20%, post: 40%, set-acl: 40%",
    "counter, keys: 2, add: 90%, read: 10%",
    "cart, carts: 1, add: 40%, remove: 30%, view: 30%",
    "bank, accounts: 2, opening: 900, sums: 1..20, deposit: 40%, withdraw: 30%, transfer: 30%",
    "tickets, seats: 14, reserve: 70%, cancel: 30%",
)
HARMFUL_OFFERS = (  # a strategy, its knobs, and the move in the partition
    ("primary-backup", "old-primary: stays", "promote n2"),
    ("primary-backup", "", "promote n2"),
    ("raft", "leader: n2", "force n1"),
    ("chain", "", "force n1"),
    ("quorum", "r: 1, w: 1, conflict: siblings", ""),
    ("quorum", "r: 1, w: 1", ""),
    ("quorum", "r: 1, w: 1, sloppy: off, read-repair: off, anti-entropy-every: off", ""),
    ("crdt", "", ""),
)


@dataclass(frozen=True)
class PricedCase:
    strategy: str
    workload: str
    model: str
    prices: dict[str, str]
    text: str
    moves: tuple[str, ...]
    tuning: str

    def run(self, *late_moves, model="", **options):
        level = parse_level(self.text.replace("MODEL", model or self.model).encode(), "priced.yaml")
        return run_level(level, moves=[*self.moves, *late_moves], traced=False, **options)

    def random_move(self, rng):
        """Draw from all moves that the strategy and workload have. Those that can lose data come more often."""
        verbs = _verbs(self.strategy, self.workload)
        (verb,) = rng.choices(verbs, [12 if verb.irreversible else 3 if verb.name == "tune" else 1 for verb in verbs])
        if verb.name == "tune":
            return f"tune {self.tuning}"
        nodes = rng.choice([["n2", "n3", "n1"], rng.sample(NODES, 3)])
        return " ".join([verb.name, *(_argument(rng, argument, nodes) for argument in verb.arguments)])


def partition_case(number) -> PricedCase:
    """A partition begins at 1 s. The customers leave at 8 s, and have all had their answers by `QUIET_S`."""
    rng = random.Random(number)
    traffic, (strategy, knobs, moves, tuning) = _choose(number)
    if not traffic.startswith("lock"):
        traffic += rng.choice(["", "", "", ", retry: 1", ", retry: 1, identity: off"])
    faults = [f"{{at: 1s, {rng.choice(('for: 4s, ', 'for: 11s, ', 'for: 20s, ', ''))}cut: a | b}}"]
    faults += rng.choice([[], [], ['{at: 6s, for: 1s, cut: "[n2] -/> c:b"}'], ["{at: 6s, for: 1s, crash: n2}"]])
    rate_a, rate_b = (f"{{0s: {rng.choice(rates)}/s, 8s: 0/s}}" for rates in ((1, 3, 6), (3, 8)))
    regions = f"{{a: {{nodes: n1, clients: {rate_a}}}, b: {{nodes: n2 n3 RESOURCE, clients: {rate_b}}}}}"
    script = f"duration: {END_S}s\nfaults: [{', '.join(faults)}]"
    moves = tuple(f"1.2s {move}" for move in moves if rng.random() < 0.8)
    return _case(rng, f"regions: {regions}, rtt: {{a~b: 20ms}}", strategy, knobs, traffic, script, moves, tuning)


def lasting_harm_case(number) -> PricedCase:
    """Like `partition_case`, with mostly updates. The cut comes late, so that both sides know items to remove."""
    rng = random.Random(number)
    traffic = UPDATE_TRAFFIC[number % len(UPDATE_TRAFFIC)]
    strategy, knobs, move = HARMFUL_OFFERS[number % len(HARMFUL_OFFERS)]
    length = rng.choice(("for: 6s, ", "for: 12s, ", ""))
    # It is the merge that overbooks these. A wipe before all nodes have met would prevent that harm, not hide it.
    must_merge = traffic.startswith("tickets") and "siblings" in knobs
    if must_merge:
        length = "for: 6s, "
    faults = [f"{{at: 3s, {length}cut: a | b}}"]
    if rng.random() < 0.3:  # lost replies, so that updates are applied twice
        traffic += ", retry: 1, identity: off"
        faults.append('{at: 1s, for: 400ms, cut: "[n1 n2 n3] -/> c:b"}')
    if rng.random() < 0.3 and not must_merge:
        faults.append(f"{{at: 9.5s, crash: {rng.choice(NODES)}}}")
    regions = "a: {nodes: n1, clients: {0s: 3/s, 8s: 0/s}}, b: {nodes: n2 n3, clients: {0s: 5/s, 8s: 0/s}}"
    script = f"duration: {END_S + 5}s\nfaults: [{', '.join(faults)}]"
    moves = (f"3.2s {move}",) if move else ()
    tuning = next(offer[3] for offer in OFFERS if offer[0] == strategy)
    return _case(rng, f"regions: {{{regions}}}, rtt: {{a~b: 20ms}}", strategy, knobs, traffic, script, moves, tuning)


def unconfirmed_case(number) -> PricedCase:
    """One customer asks nodes on both sides of a cut, and hears nothing of the updates that it sends to n1.

    With ordinary traffic, any read that goes back has also missed an acknowledged update.
    """
    rng = random.Random(number)
    traffic, (strategy, knobs, moves, tuning) = _choose(number)
    key, read, updates = MANUAL_OPERATIONS[traffic.split(",")[0]]
    faults, requests, added = ["{at: 1s, cut: n1 | n2 n3}"], [], []
    for step in range(1, 13):
        at_ms, node = 4000 + 900 * step, rng.choice(("n1", "n2"))
        if step > 1 and rng.random() < 0.7:
            requests.append(f"{{at: {at_ms}ms, to: {node}, op: {read}, key: {key}}}")
            continue
        update = rng.choice([update for update in updates if added or "earlier" not in update])
        if "earlier" in update:
            update = update.format(earlier=added.pop())
        else:
            update = update.format(number=step)
            added.append(step)
        requests.append(f"{{at: {at_ms}ms, to: {node}, key: {key}, op: {update}}}")
        if node == "n1":
            faults.append(f'{{at: {at_ms}ms, for: 500ms, cut: "[n1] -/> c:hall"}}')
    script = f"duration: 17s\nfaults: [{', '.join(faults)}]\nrequests: [{', '.join(requests)}]"
    regions = "regions: {hall: {nodes: n1 n2 n3 RESOURCE, clients: 0/s}}"
    return _case(rng, regions, strategy, knobs, traffic, script, tuple(f"1.2s {move}" for move in moves), tuning)


def _choose(number):
    """The two lists have no common divisor, so every pair of a workload and an offer comes up."""
    traffic, offer = TRAFFIC[number % len(TRAFFIC)], OFFERS[number % len(OFFERS)]
    return traffic, OFFERS[number % 6] if offer[0] in UNSUPPORTED.get(traffic.split(",")[0], ()) else offer


def _case(rng, cluster, strategy, knobs, traffic, script, moves, tuning):
    workload = traffic.split(",")[0]
    prices = {kind: rng.choice(PRICES) for kind in priced_kinds(workload) if rng.random() < 0.7}
    cluster = cluster.replace(" RESOURCE", " n4" * (workload == "lock")) + ", resource: [n4]" * (workload == "lock")
    allowed = (verb.name for verb in _verbs(strategy, workload) if not verb.undoes)
    text = f"""
capgame: 1
id: priced
cluster: {{{cluster}}}
strategies: {{{strategy}: {{{knobs}}}}}
workload: {{kind: {traffic}}}
seed: P{rng.randrange(10_000)}
{script}
moves: {{budget: 20, allow: [{", ".join(allowed)}], knobs: [{tuning.split()[0]}]}}
score:
  model: MODEL
  uptime: 20%
  correctness: 10%
  prices: {{{", ".join(f"{kind}: {price}" for kind, price in prices.items())}}}
"""
    model = rng.choice([*WORKLOADS[workload].models, "linearizable"])
    return PricedCase(strategy, workload, model, prices, text, moves, tuning)


def _verbs(strategy, workload):
    supported = (verb for verb in VERBS.values() if not verb.protocol or verb.name in STRATEGIES[strategy].verbs)
    return [verb for verb in supported if verb.fits_workload(workload)]


def _argument(rng, argument, nodes):
    choices = {
        MoveArgument.GROUP: ("a", "b"),
        MoveArgument.MANNER: ("stale", "strong"),
        MoveArgument.PERCENT: ("50",),
        MoveArgument.COUNT: ("1", "5"),
        MoveArgument.KEY: ("all",),
        MoveArgument.MERGE: ("replay", "replay", "lww", "merge"),
        MoveArgument.NODES: tuple(" ".join(nodes[:count]) for count in (1, 2, 3)),
    }
    return rng.choice(choices[argument]) if argument in choices else nodes.pop()
