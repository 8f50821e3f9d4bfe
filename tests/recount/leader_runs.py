"""Generates runs with one leader, failovers and overwritten keys, and recounts them from the applied writes."""

from __future__ import annotations

import random
from dataclasses import replace
from enum import Enum

from capgame.checkers.history.operation import FAIL, OK
from capgame.levels.parser import parse_level

WRONG_ANSWERS = ("stale-read", "new-old-inversion", "phantom-read", "went-back", "lost-own-write", "leak")
WORKLOADS = (
    "register, keys: 1, reads: 70%",
    "register, keys: 3, reads: 60%",
    "config, keys: 2, read: 65%, write: 20%, cas: 15%",
    "feed, users: 1, read: 60%, post: 20%, set-acl: 20%",
)
STALE_READS = ("0.2s reads n2 stale", "0.2s reads n3 stale")
OFFERS = (  # a strategy, its first moves, and the move that replaces the leader
    ("primary-backup, replication: async, reads: nearest", (), "promote"),
    ("primary-backup, replication: async, reads: nearest, old-primary: stays", (), "promote"),
    ("primary-backup, replication: async", STALE_READS[1:], "promote"),
    ("primary-backup, replication: semi-sync, reads: nearest", (), "promote"),
    ("primary-backup, replication: sync", (), "promote"),
    ("raft, leader: n1, reads: local", (), ""),
    ("raft, leader: n1, snapshot-every: 20", STALE_READS, "transfer"),
    ("raft, leader: n1", STALE_READS, "force"),
    ("raft, leader: n1", (), ""),
    ("chain", STALE_READS, ""),
    ("chain", ("0.2s reads n1 stale",), "force"),
)
TROUBLES = ("cut: n1 | n2 n3", "cut: a | b c", "crash: n1", "pause: n1", "crash: n1, disk: wipe")
LEVEL = """
capgame: 1
id: leader-order
cluster:
  regions:
    a: {{nodes: n1, clients: {rate}/s}}
    b: {{nodes: n2, clients: {rate}/s}}
    c: {{nodes: n3, clients: {rate}/s}}
  rtt: {{a~b: 60ms, a~c: 160ms, b~c: 120ms}}
  lag: {{n2: 150ms, n3: 300ms}}
strategies: {{it: {{is: {strategy}}}}}
workload: {{kind: {workload}}}
duration: 8s
seed: L{number}
faults: [{faults}]
moves: {{budget: 20, allow: [{verbs}]}}
score: {{uptime: 20%, correctness: 50%, model: {model}}}
"""


class Freshness(Enum):
    """What a read returned, by the order in which the nodes applied the writes."""

    STALE = "a value that had been replaced when it began"
    MISSED_DISCARDED = "its leader's value, which lacks a write that clients had seen under another leader"
    REPEATED = "a value that a retry had applied again"
    REFUSED = "a value whose client was told that it had not been stored"
    FRESH = "the current value"


def generate_case(number, model="linearizable"):
    """Return a level and its moves, which depend only on `number`."""
    rng = random.Random(number)
    strategy, first_moves, failover = OFFERS[number % len(OFFERS)]
    workload = rng.choice(WORKLOADS) + rng.choice(("", "", ", retry: 2", ", retry: 2, identity: off"))
    start_ms = rng.randrange(2000, 3500)
    faults = [f"{{at: {start_ms}ms, for: {rng.randrange(1500, 3500)}ms, {rng.choice(TROUBLES)}}}"]
    if rng.random() < 0.4:
        faults.append("{at: 500ms, for: 6s, link: a <-> c, loss: 15%}")
    moves = list(first_moves)
    if failover:
        moves.append(f"{start_ms + rng.randrange(100, 900)}ms {failover} {rng.choice(('n2', 'n3'))}")
    verbs = ", ".join(filter(None, ("reads", failover)))
    text = LEVEL.format(
        rate=rng.choice((5, 12)),
        strategy=strategy,
        workload=workload,
        number=number,
        faults=", ".join(faults),
        verbs=verbs,
        model=model,
    )
    return parse_level(text.encode(), "leader-order.yaml"), moves


def blamed_answers(run):
    """Return the anomalies for which answers were charged, even if the final check waived them, by operation id."""
    anomalies = (charge.anomaly for charge in run.service.judge.charges)
    return {anomaly.operations[0]: anomaly for anomaly in anomalies if anomaly.kind in WRONG_ANSWERS}


def register_operations(run):
    """Return the history by stored key. A feed's operations become reads and writes of its two registers."""
    by_key = {}
    for op in run.service.judge.history.operations:
        parts = [op]
        if op.f in ("post", "set-acl"):
            parts = [replace(op, f="write", key=f"{'posts' if op.f == 'post' else 'acl'}.{op.key}")]
        elif run.service.workload.id == "feed":
            post, acl = op.value or (None, None)
            parts = [replace(op, key=f"posts.{op.key}", value=post), replace(op, key=f"acl.{op.key}", value=acl)]
        for part in parts:
            by_key.setdefault(part.key, []).append(part)
    return by_key


def stored_value(update):
    return update.value[1] if update.f == "cas" else update.value


def freshness(read, operations, versions):
    """Classify a read, given the operations and the versions of its key."""
    sources = [version for version in versions if version.value == read.value and version.at <= read.ended]
    source = max(sources, key=lambda version: (version.term, version.number))
    line = source.line()
    earlier = [version for version in versions if version.at <= read.at and version not in line]
    if any(source in version.line() and version.term == source.term for version in earlier):
        return Freshness.STALE
    if any(version.term > source.term for version in earlier):
        return Freshness.STALE
    answered = [op for op in operations if op.completion is OK and not op.no and op.returned < read.called]
    shown = {stored_value(op) for op in answered}
    if shown - {version.value for version in line}:
        return Freshness.MISSED_DISCARDED
    if len(sources) > 1:
        return Freshness.REPEATED
    if any(op.f != "read" and stored_value(op) == read.value and (op.no or op.completion is FAIL) for op in operations):
        return Freshness.REFUSED
    return Freshness.FRESH


def charged_reads(run, applied):
    """Return the freshness of each charged read, by its id."""
    blamed = blamed_answers(run)
    found = {}
    for key, operations in register_operations(run).items():
        for op in operations:
            if op.id in blamed and op.f == "read" and key in {harm.key for harm in blamed[op.id].harms}:
                found[op.id] = freshness(op, operations, applied.versions(key))
    return found


def recount_losses(run, applied):
    """Return the ids of the acknowledged writes that no replica has at the end, not even overwritten."""
    nodes = [machine.node for machine in run.service.cluster.machines.values()]
    kept = set().union(*(applied.values_behind(node.log.state_machine) for node in nodes))
    updates = (op for op in run.service.judge.history.operations if op.f != "read")
    return {op.id for op in updates if op.completion is OK and not op.no and stored_value(op) not in kept}


def is_linearizable(operations):
    """Search every order of one register's operations, with none of the game's checkers."""
    required = [op for op in operations if op.completion is OK or op.no]
    optional = [op for op in operations if op.f != "read" and op.completion not in (OK, FAIL)]
    needed = {op.value[0] if op.f == "cas" else op.value for op in operations if op.f != "write"}
    stack = [(0, frozenset())]
    tried = set(stack)
    while stack:
        value, done = stack.pop()
        remaining = [op for op in required if op.id not in done]
        if not remaining:
            return True
        deadline = min(op.returned for op in remaining)
        ready = [op for op in remaining if op.called < deadline]
        unsure = [op for op in optional if op.id not in done and op.called < deadline and _fits(op, value)]
        steps = [op for op in unsure if stored_value(op) in needed]
        if any(op.no for op in ready):  # any unread update explains a declined cas as well as another
            steps += [op for op in unsure if stored_value(op) not in needed and op.f == "write"][:1]
            steps += [op for op in unsure if stored_value(op) not in needed and op.f == "cas"]
        steps += [op for op in ready if _fits(op, value)]
        harmless = [op for op in steps if op.f == "read" or op.no]
        for op in harmless[:1] or steps:
            following = (value if op.no else stored_value(op), done | {op.id})
            if following not in tried:
                tried.add(following)
                stack.append(following)
    return False


def _fits(op, value):
    if op.f == "read":
        return op.value == value
    return op.f == "write" or (op.value[0] == value) != bool(op.no)
