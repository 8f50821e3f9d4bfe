"""Generates short levels, and compares a run's charges with the reference counts."""

from __future__ import annotations

import random
from collections import Counter

from capgame.api.history_export import history_metadata, json_lines
from capgame.game.headless import run_level
from capgame.levels.parser import parse_level
from capgame.sim.workloads import WORKLOADS
from tests.recount.reference_counts import READS, recount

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
WORKLOAD_MODELS = [(kind, model) for kind in TRAFFIC if kind != "lock" for model in WORKLOADS[kind].models]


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


def compare(service, wiped=(), *, has_reports=True):
    """Return (least, charged, most) by harm. The bounds come from the history and the final reads alone."""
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
    diverged = bounds.pop("diverged", (0, 0))
    if len({reign.node for reign in service.cluster.leaderships}) != 1:  # copies of one leader's log can only lag
        bounds.add("lost", *diverged)
    hidden = bounds.pop("hidden in a sum", (0, 0))[1]
    if hidden and has_reports:
        # `test_exact_sums.py` and `tests/game/ledger/test_leaderless.py` have the exact count of what a report adds.
        charged["lost"] += charged.pop("unbalanced", 0)
        bounds.add("lost", bounds.pop("unbalanced", (0, 0))[0] - bounds["overdrawn"][1], hidden)
        retried = sum(op.attempts > 1 for op in judge.history.operations)
        applies_duplicates = service.config.knobs.get("type") == "op-unchecked"
        bounds.add("doubled", 0, hidden if applies_duplicates else retried)
    # The final reads don't show what a side that was fenced or wiped had, if another update may have replaced that.
    # Nor do they show what a failover discarded; `tests/game/ledger/test_discards.py` has the exact count of that.
    read = {node for values in service.final_values.values() for node in values} - set(wiped)
    operations = judge.history.operations
    removed = {op.value for op in operations if op.f in ("remove", "cancel") and op.completion != "fail"}
    acknowledged = [op for op in operations if op.f not in READS and op.completion == "ok"]
    unseen = [op for op in acknowledged if op.node not in read or _may_be_discarded(op, service.cluster.leaderships)]
    bounds.add("lost", 0, sum(bool(any_order) or op.value in removed for op in unseen))
    rules = service.level.score
    if dict(rules.prices).keys() & {"no-seat", "oversold"} == {"no-seat"} and "no-oversell" not in rules.contracts:
        bounds["oversold"] = 0, 0  # the level allows overbooking
    # An answer that is wrong in two ways may be listed for only one.
    charged.pop("split", 0)
    bounds.add("stale", -charged.pop("phantom", 0))
    bounds.add("unbalanced", -bounds["overdrawn"][1])
    unread = () if all(finals.values()) else ("lost", "resurrected", "unbalanced")  # the game then inspects the disks
    return {harm: (bounds[harm][0], charged[harm], bounds[harm][1]) for harm in {*bounds, *charged} - {*unread}}


def _may_be_discarded(update, reigns):
    """Return whether the last leader began after the update, or is another node than the one that acknowledged it."""
    return len(reigns) > 1 and (update.at < reigns[-1].at or update.node != reigns[-1].node)


def disagreements(run, **options):
    wiped = [
        node for done in run.result.moves_done if done.move.verb in ("replace", "force") for node in done.move.args
    ]
    rows = (row for service in run.judged.services for row in compare(service, wiped, **options).items())
    return [(harm, least, charged, most) for harm, (least, charged, most) in rows if not least <= charged <= most]
