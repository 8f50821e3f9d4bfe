"""Numbered random levels: short, with two to four faults, and often beyond what their strategy can bear."""

from __future__ import annotations

from random import Random

from capgame.game.headless import RunChoices
from capgame.levels.loader import load_text

DURATION_S = 12
LEVEL = """
capgame: 1
id: generated-{number}
cluster:
  regions:
    a: {{nodes: {a}, clients: 8/s}}
    b: {{nodes: {b}, clients: 8/s}}
    c: {{nodes: n3, clients: 5/s}}
  rtt: {{inside: 2ms, a~b: {rtt}ms, a~c: 30ms, b~c: {rtt}ms}}
  jitter: {jitter}%
strategies:
  first: {{{first}}}
  second: {{{second}}}
workload: {{{workload}}}
deadline: 500ms
duration: {duration}s
faults:
{faults}
moves: {{budget: 6, allow: [{verbs}], knobs: [{knobs}]}}
score: {{uptime: {uptime}%, correctness: 99.9%, model: {model}}}
"""
OFFERS = (
    "is: raft, leader: n1, reads: {index|lease|lease|local}, check-quorum: {on|off}",
    "is: chain, detect: 1s, reads: {tail|clean}",
    "is: majority, write-back: {on|off}",
    "is: primary-backup, primary: n1, replication: {async|async|semi-sync|sync}, reads: {primary|nearest}",
    "is: primary-backup, primary: n1, replication: {async|semi-sync}, persistence: {fsync|fsync|snapshot}",
    "is: quorum, n: 3, r: {1|2}, w: {1|2|3}, sloppy: {on|off}, conflict: {lww|lww|siblings}, read-repair: {on|off}",
    "is: quorum, n: 3, r: 2, w: 2, sloppy: {on|on|off}",
    "is: {crdt|causal}",
)
REGISTER = "kind: register, keys: {1|3|fresh}, reads: 60%"
WORKLOADS = (
    REGISTER,
    REGISTER,
    REGISTER,
    "kind: counter, keys: 2, add: 50%, read: 50%",
    "kind: cart, carts: 4, add: 40%, remove: 20%, view: 40%",
    "kind: bank, accounts: 2, opening: 1000, deposit: 20%, withdraw: 40%, balance: 40%",
)
RETRIES = ("", "", "", ", retry: 2", ", retry: 2, identity: off")
FAULTS = (
    "cut: X | *, for: {3|5}s",
    "cut: {a|b} | *, for: {3|5}s",
    "cut: X -/> *, for: 3s",
    "crash: X, for: {1|3}s, disk: {keep|lose|wipe}",
    "pause: X, for: {1|2}s",
    "clock: X, jump: {-3s|3s}",
    "clock: X, drift: {-80|-50|60}%",
    "link: X <-> *, delay: {150|400}ms, for: 4s",
    "link: X <-> *, loss: 40%, for: 4s",
    "lose-sync: X",
)
# Faults that do little apart and much together.
COMBINATIONS = (
    ("clock: X, drift: -80%", "cut: X | *, for: 6s"),
    ("lose-sync: n1 n2 n3", "crash: n1 n2 n3, for: 1s, disk: lose"),
    ("cut: X | *, for: 4s", "crash: X, for: 2s, disk: wipe"),
)


def generated_run(number):
    """Return the level with this number, and the choices to play it with."""
    text, moves = generated_text(number)
    return load_text(text), RunChoices(moves=moves)


def generated_text(number):
    """Return the level's file and the moves to make."""
    rng = Random(number)
    offer = rng.choice(OFFERS)
    first, second = _choose(offer, rng), _choose(offer, rng)
    workload = _choose(rng.choice(WORKLOADS), rng) + rng.choice(RETRIES)
    is_primary, is_quorum = "primary-backup" in first, "quorum," in first
    victim = "n3" if "chain" in first else "n1"
    verbs = ["route", "shed", *(["promote"] if is_primary else []), *(["tune", "reads"] if is_quorum else [])]
    moves = []
    if is_primary and rng.random() < 0.7:
        moves.append(f"{rng.randint(3, 7)}s promote {rng.choice(('n2', 'n3'))}")
    if rng.random() < 0.2:
        moves.append(rng.choice(("4s route a n2", "4s tune w 1", "3s reads n3 stale")[: 3 if is_quorum else 1]))
    is_large = is_quorum and rng.random() < 0.7
    text = LEVEL.format(
        number=number,
        a="n1 n4" if is_large else "n1",
        b="n2 n5" if is_large else "n2",
        rtt=rng.choice((10, 40, 100)),
        jitter=rng.choice((10, 60)),
        first=first,
        second=second,
        workload=workload,
        duration=DURATION_S,
        faults="\n".join(f"  - {{at: {at}ms, {fault}}}" for at, fault in _faults(victim, rng)),
        verbs=", ".join(verbs),
        knobs="r, w" if is_quorum else "",
        uptime=rng.choice((40, 40, 90)),
        model=rng.choice(("linearizable", "linearizable", "linearizable", "eventual")),
    )
    return text, tuple(moves)


def _faults(victim, rng):
    count = rng.randint(2, 4)
    combination = rng.choice(COMBINATIONS) if rng.random() < 0.4 else ()
    faults = [(1000 + 2000 * index, fault.replace("X", victim)) for index, fault in enumerate(combination)]
    while len(faults) < count:
        node = rng.choice((victim, "n1", "n2", "n3"))
        faults.append((rng.randrange(1000, 7000, 500), _choose(rng.choice(FAULTS), rng).replace("X", node)))
    return sorted(faults)


def _choose(template, rng):
    """Replace each `{a|b}` with one of its alternatives."""
    head, brace, rest = template.partition("{")
    if not brace:
        return template
    alternatives, _, tail = rest.partition("}")
    return head + rng.choice(alternatives.split("|")) + _choose(tail, rng)
