"""Generates leaderless levels, and recounts their lost and diverged updates without the strategies' reports.

A sum's amounts are distinct powers of 8, so that its digits spell out how often it has each update. A register's
values rise with time. A set is tagged with its updates as the data type's own functions make it.
"""

from __future__ import annotations

import random
from itertools import combinations

from capgame.game.headless import run_level
from capgame.levels.parser import parse_level
from capgame.strategies.gossip.states import stored_state
from capgame.strategies.quorum import conflict
from capgame.values.crdt import DotStore
from capgame.values.sequential import Cart, Tickets
from tests.game.ledger.generated import NODES, level_header

BASE, SUM_UPDATES, OPENING = 8, 10, 1_000_000
NEVER_REPAIRS = "sloppy: off, read-repair: off, anti-entropy-every: off"
SUMS, SETS = ("counter", "bank"), ("cart", "tickets")
WORKLOADS = {
    "counter": "counter, keys: 1, add: 100%",
    "bank": f"bank, accounts: 2, opening: {OPENING}, deposit: 50%, withdraw: 50%",
    "cart": "cart, carts: 2, add: 55%, remove: 45%",
    "tickets": "tickets, seats: 90, reserve: 55%, cancel: 45%",
    "register": "register, keys: 2, reads: 0%",
}
STRATEGIES = {
    "crdt": (*SUMS, *SETS, "register"),
    "crdt, type: op": SUMS,
    "crdt, type: op-unchecked": SUMS,
    "escrow": (*SUMS, "tickets"),
    "causal": (*SUMS, *SETS, "register"),
    "majority": (*SUMS, *SETS, "register"),
    "majority, write-back: off": (*SUMS, *SETS, "register"),
    "quorum, r: 1, w: 1": (*SUMS, *SETS, "register"),
    "quorum, r: 2, w: 1, conflict: siblings, read-repair: off": (*SUMS, *SETS),
    "quorum, n: 2, r: 1, w: 1, grace: 1s": (*SUMS, *SETS),
    f"quorum, r: 1, w: 1, {NEVER_REPAIRS}": (*SUMS, *SETS),
    f"quorum, r: 2, w: 1, {NEVER_REPAIRS}": (*SUMS, *SETS),
}
PAIRS = [(strategy, kind) for strategy, kinds in STRATEGIES.items() for kind in kinds]
REMOVALS = ("remove", "cancel")


class TaggedSet(tuple):
    tags = frozenset()


class TaggedStore(DotStore):
    tags = frozenset()


def tag_sets(monkeypatch):
    """Tag each set with ("add" or "remove", element) for every update that has gone into it."""
    for spec in (Cart, Tickets):
        monkeypatch.setattr(spec, "step", _tagged_step(spec.step))
    monkeypatch.setattr(conflict, "sibling_union", _tagged_union(conflict.sibling_union))
    put, drop, join = DotStore.put, DotStore.drop, DotStore.join

    def tagged_put(store, actor, element, dots):
        return _tag(TaggedStore(*put(store, actor, element, dots)), {("add", element)})

    def tagged_drop(store, dots):
        return _tag(TaggedStore(*drop(store, dots)), {("remove", store.payload(dot)) for dot in dots})

    def tagged_join(store, other):
        joined = join(store, other)
        return store if joined is store else _tag(TaggedStore(*joined), _tags(store) | _tags(other))

    monkeypatch.setattr(DotStore, "put", tagged_put)
    monkeypatch.setattr(DotStore, "drop", tagged_drop)
    monkeypatch.setattr(DotStore, "join", tagged_join)


def generated_level(strategy, kind, number, *, extra_requests=()):
    """Return a level with a cut and one more trouble: a wipe, a disk that lies, or lost and repeated messages."""
    rng = random.Random(f"{strategy} {kind} {number}")
    node, other = rng.sample(NODES, 2)
    rest = " ".join(name for name in NODES if name != node)
    cut = f"{{at: {rng.randrange(500, 2500)}ms, for: 4s, cut: {node} | {rest}}}"
    victim, at_ms = rng.choice((node, node, other)), rng.randrange(3000, 4500)
    troubles = [
        f"{{at: {at_ms}ms, for: 1s, crash: {victim}, disk: wipe}}",
        f"{{at: 300ms, for: 6s, lose-sync: {victim}}}, {{at: {at_ms}ms, for: 300ms, crash: {victim}, disk: lose}}",
        "{at: 300ms, for: 7s, link: a <-> b, duplicate: 30%, loss: 20%}",
        '{at: 1s, for: 3s, cut: "[n1] -/> c:a"}',
    ]
    retry = rng.choice(("", ", retry: 1", ", retry: 1, identity: off"))
    rate = "{0s: 4/s, 7s: 0/s}" if kind in SETS else "0/s"
    text = f"""
{level_header("leaderless", rate, strategy)}
workload: {{kind: {WORKLOADS[kind]}{retry}}}
duration: 12s
seed: E{number}
faults: [{cut}, {troubles[number % len(troubles)]}]
requests: [{", ".join([*_requests(kind, rng), *extra_requests])}]
score: {{uptime: 50%, model: eventual}}
"""
    return parse_level(text.encode(), "leaderless.yaml")


def play(strategy, kind, number, **options):
    return run_level(generated_level(strategy, kind, number, **options), traced=False)


def recount(run, kind):
    """Return, by id, "lost" or "diverged" for each acknowledged update that all or some possible reads lack."""
    operations = run.service.judge.history.operations
    updates = [op for op in operations if op.completion == "ok" and not op.no and op.f != "balance"]
    fates = {}
    for key in run.service.final_values:
        copies = _final_copies(run.service, key)
        for op in updates:
            if key not in _keys(op):
                continue
            held = {_has_update(kind, copy, op, key, operations) for copy in copies}
            if held == {False}:
                fates[op.id] = "lost"
            elif False in held:
                fates.setdefault(op.id, "diverged")
    return fates


def is_applied_anywhere(run, removal):
    tags = [_tags(copy) for copy in _final_copies(run.service, removal.key)]
    return any(("remove", removal.value) in own for own in tags)


def _requests(kind, rng):
    if kind in SETS:
        return
    amounts = [BASE**power for power in range(SUM_UPDATES)]
    rng.shuffle(amounts)
    for index, amount in enumerate(amounts):
        if kind == "register":
            update = f"op: write, key: k{rng.randrange(2)}, value: {index + 1}"
        elif kind == "counter":
            update = f"op: add, key: k0, value: {amount}"
        elif amount > OPENING or rng.random() < 0.1:
            update = f"op: deposit, key: k0, value: {amount}"
        elif rng.random() < 0.5:
            update = f"op: withdraw, key: k0, value: {amount}"
        else:
            update = f"op: transfer, key: k0, value: [k1, {amount}]"
        yield f"{{at: {400 + 600 * index}ms, to: {rng.choice(NODES)}, {update}}}"


def _amount(op):
    return op.value[1] if op.f == "transfer" else op.value


def _keys(op):
    return (op.key, op.value[0]) if op.f == "transfer" else (op.key,)


def _final_copies(service, key):
    """Return the final answers or, where reads repair nothing, what each read quorum of the disks would answer."""
    cluster, initial = service.cluster, service.workload.sequential.initial
    disks = [cluster.machines[name].disk for name in NODES]
    if cluster.knobs.get("write-back") is False:
        stored = [(disk[key].version, disk[key].value) if key in disk else ((), initial) for disk in disks]
        return [max(pair)[1] for pair in combinations(stored, 2)]
    if cluster.knobs.get("anti-entropy-every") == 0:
        stored = [disk[key].versions[0] if key in disk else (-1, None, initial) for disk in disks]
        return [max(quorum)[2] for quorum in combinations(stored, cluster.knobs["r"])]
    answers = service.final_values[key]
    if service.config.strategy.id not in ("crdt", "escrow") or initial != ():
        return list(answers.values())
    states = [stored_state(disk, key) for disk in disks]
    stores = [state and getattr(state, "sold", state).store for state in states]
    return [_tag(TaggedSet(answers[name]), _tags(store)) for name, store in zip(NODES, stores, strict=True)]


def _has_update(kind, copy, op, key, operations):
    if kind == "register":
        return copy >= op.value or _may_follow(copy, op, operations)
    if kind in SUMS:
        return op.id in _updates_in_sum(copy - OPENING * (kind == "bank"), key, operations)
    if op.f in REMOVALS:
        return op.value not in copy
    return op.value in copy or ("remove", op.value) in _tags(copy) or _has_acknowledged_removal(op, operations)


def _may_follow(value, write, operations):
    """Return whether the write of a smaller value was still open when `write` began, as a retried one can be."""
    writers = (op for op in operations if op.value == value)
    return any(op.completion != "ok" or op.returned > write.called for op in writers)


def _has_acknowledged_removal(add, operations):
    """Nobody misses an item that was taken out again."""
    removals = (op for op in operations if op.f in REMOVALS and op.value == add.value)
    return any(op.completion == "ok" and not op.no for op in removals)


def _updates_in_sum(total, key, operations):
    applied = set()
    updates = [op for op in operations if op.f != "balance" and key in _keys(op)]
    for op in sorted(updates, key=_amount):
        amount = _amount(op)
        sign = -1 if op.f == "withdraw" or (op.f == "transfer" and key == op.key) else 1
        times = (sign * total // amount) % BASE
        total -= sign * times * amount
        if times:
            applied.add(op.id)
    assert total == 0, "a sum must consist of whole updates"
    return applied


def _tag(value, tags):
    value.tags = frozenset(tags)
    return value


def _tags(value):
    return getattr(value, "tags", frozenset())


def _tagged_step(step):
    def tagged(spec, f, element, before):
        (after,), result = step(spec, f, element, before)
        if element is None or result.no:
            return (after,), result
        update = "remove" if f in REMOVALS else "add", element
        return (_tag(TaggedSet(after), _tags(before) | {update}),), result

    return tagged


def _tagged_union(union):
    def tagged(cell):
        return _tag(TaggedSet(union(cell)), {tag for version in cell.versions for tag in _tags(version.value)})

    return tagged
