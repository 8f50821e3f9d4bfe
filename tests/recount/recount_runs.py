"""Generates short levels, and compares a run's charges with the reference counts."""

from __future__ import annotations

import random
from collections import Counter

from capgame.api.history_export import history_metadata, json_lines
from capgame.game.headless import run_level
from capgame.levels.parser import parse_level
from capgame.workloads import WORKLOADS
from tests.recount.reference_counts import recount

TRAFFIC = {
    "register": "keys: 2, reads: 50%",
    "config": "keys: 2, read: 50%, write: 25%, cas: 25%",
    "feed": "users: 2, read: 50%, post: 25%, set-acl: 25%",
    "counter": "keys: 2, add: 60%, read: 40%",
    "bank": "accounts: 2, opening: 30, sums: 5..20, deposit: 25%, withdraw: 40%, transfer: 10%, balance: 25%",
    "cart": "carts: 2, add: 40%, remove: 30%, view: 30%",
    "tickets": "seats: 5, reserve: 45%, cancel: 35%, list: 20%",
    "lock": "locks: 1",
}
HARM_BY_KIND = {
    "lost-write": "lost", "lost-add": "lost", "lost-seat": "lost", "diverged-write": "lost", "double-add": "doubled",
    "money-made": "unbalanced", "money-lost": "unbalanced", "double-charge": "unbalanced", "overdraft": "overdrawn",
    "resurrected-item": "resurrected", "oversold": "oversold", "double-execution": "ran twice",
    "stale-read": "stale", "new-old-inversion": "stale", "lost-own-write": "stale", "went-back": "stale",
    "leak": "stale", "phantom-read": "phantom", "split-brain": "split",
}  # fmt: skip


def make_level(workload, strategy, *, score="", faults=(), requests=(), rate=6, seconds=8, seed="KIWI"):
    lock = workload.startswith("lock")
    text = f"""
capgame: 1
id: recount
cluster:
  regions:
    a: {{nodes: n1 n2{" n4" if lock else ""}, clients: {rate}/s}}
    b: {{nodes: n3, clients: {rate}/s}}
  rtt: {{a~b: 20ms}}
  {"resource: [n4]" if lock else ""}
strategies: {{it: {{is: {strategy}}}}}
workload: {{kind: {workload}}}
duration: {seconds}s
seed: {seed}
faults: [{", ".join(faults)}]
requests: [{", ".join(requests)}]
moves: {{budget: 9, allow: [{"promote" if strategy.startswith("primary") else "route"}]}}
score: {{uptime: 80%, {score}}}
"""
    return parse_level(text.encode(), "recount.yaml")


def generated_run(number, contract=""):
    """Play a level with two or three faults, which depends only on `number`."""
    rng = random.Random(number)
    kind = [*TRAFFIC, "bank", "tickets"][number % 10]
    strategies = ["crdt, gossip: 200ms"] * 3 + ["primary-backup, reads: nearest"] * 2
    strategies += ["raft, leader: n1", "quorum, r: 1, w: 1", "majority"]
    strategies += {"bank": ["escrow, stand-in-limit: 20"], "tickets": ["escrow"]}.get(kind, [])
    strategy = rng.choice(strategies)
    retry = rng.choice(["", "", ", retry: 1", ", retry: 2", ", retry: 2, identity: off"])
    troubles = ["cut: a | b"] * 4 + ['cut: "[n1] -/> c:a"', "crash: n2", "link: a <-> b, duplicate: 50%, loss: 20%"]
    if kind == "lock":
        strategy, retry, troubles = "raft, leader: n1, ttl: 500ms", "", ["pause: holder"]
    faults = [
        f"{{at: {start + rng.randrange(500)}ms, for: {rng.randrange(800, 1900)}ms, {rng.choice(troubles)}}}"
        for start in (500, 3000, 5500)[: rng.choice((2, 3))]
    ]
    score = f"model: {rng.choice(WORKLOADS[kind].models)}, contracts: [{contract}]"
    workload = f"{kind}, {TRAFFIC[kind]}{retry}"
    level = make_level(workload, strategy, score=score, faults=faults, rate=rng.choice((2, 6)), seed=f"R{number}")
    fails_over = strategy.startswith("primary") and rng.random() < 0.7
    return run_level(level, moves=[f"{rng.choice((500, 3000))}ms promote n3"] if fails_over else [], traced=False)


def compare(service):
    """Return (least, charged, most) by harm."""
    judge = service.judge
    finals = {key: list(values.values()) for key, values in service.final_values.items()}
    bounds = recount(json_lines(judge.history, history_metadata(service)), finals)
    charged = Counter(declined=len(judge.free_declines))
    for charge in (charge for charge in judge.charges if charge.anomaly.kind not in ("refund", "no-seat")):
        op, harm = judge.history.operations[charge.anomaly.operations[0] - 1], HARM_BY_KIND[charge.anomaly.kind]
        charged["declined" if op.no and op.f != "cas" and harm in ("stale", "phantom") else harm] += 1
    session, any_order = bounds.pop("session", (0, 0)), bounds.pop("lost in any order", None)
    if judge.model not in ("invariant", "linearizable"):
        bounds["stale"] = (0, 0) if judge.model == "eventual" else (session[0], max(session[1], bounds["stale"][1]))
        if any_order and judge.model != "sequential":
            bounds["lost"] = any_order
    bounds.add("lost", *bounds.pop("diverged", (0, 0)))
    hidden = bounds.pop("hidden in a sum", (0, 0))[1]
    if hidden and judge.ledger.exact:  # `test_exact_sums.py` has the exact count of what a strategy's report adds
        charged["lost"] += charged.pop("unbalanced", 0)
        bounds.add("lost", bounds.pop("unbalanced", (0, 0))[0] - charged["overdrawn"], hidden)
        bounds.add("doubled", 0, sum(op.attempts > 1 for op in judge.history.operations))
    if any_order and any(len(values) < len(service.cluster.copies) for values in finals.values()):
        bounds.add("lost", 0, judge.ledger.totals.diverged)  # the final reads don't show a fenced side's writes
    # An operation is charged once, so one that was charged for another harm may be missing from these.
    phantoms, splits = charged.pop("phantom", 0), charged.pop("split", 0)
    bounds.add("stale", -phantoms)
    bounds.add("lost", -splits - charged["oversold"])
    bounds.add("unbalanced", -charged["overdrawn"])
    unread = () if all(finals.values()) else ("lost", "resurrected", "unbalanced")  # the game then inspects the disks
    return {harm: (bounds[harm][0], charged[harm], bounds[harm][1]) for harm in {*bounds, *charged} - {*unread}}


def disagreements(run):
    rows = (row for service in run.judged.services for row in compare(service).items())
    return [(harm, least, charged, most) for harm, (least, charged, most) in rows if not least <= charged <= most]
