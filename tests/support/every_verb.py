"""A level that allows every move, for any strategy and workload. Its console is in the `us` region."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache, cached_property

from capgame.game.config import configure_run
from capgame.game.headless import HeadlessRun, build_move_script, run_level
from capgame.game.results.schema import RunResult
from capgame.game.script import SessionHook
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.sim.moves import VERBS
from capgame.sim.stepped import run_headless

# Fixed editions of shipped levels, so that faults come when the tests expect them.
EDITIONS = {
    "first-cut": "f25640f5f9c6d2d7",
    "two-rooms": "97e56a52fa892303",
    "odd-one-out": "e4fede78c06842b9",
    "stampede": "4fedc8f329134604",
}

WORKLOADS = {
    "register": "{kind: register, keys: 8, reads: 60%}",
    "cart": "{kind: cart, carts: 4, add: 50%, remove: 10%, view: 40%}",
    "tickets": "{kind: tickets, events: 2, seats: 200, reserve: 60%, cancel: 10%, list: 30%}",
    "lock": "{kind: lock, locks: 4}",
}
TUNED = {  # a tunable knob of each strategy, with a value
    "raft": "pre-vote off",
    "majority": "timeout 300ms",
    "primary-backup": "reads nearest",
    "quorum": "read-repair off",
    "crdt": "gossip 900ms",
    "causal": "replication 400ms",
    "escrow": "stand-in-limit 5",
    "chain": "detect 2s",
}

DONE = "done"
# An example of each move of a protocol, which is valid in `level`.
PROTOCOL_MOVES = {
    "reads": "reads n4 stale",
    "promote": "promote n2",
    "transfer": "transfer n2",
    "reconfigure": "reconfigure n1 n2 n3",
    "force": "force n1 n2",
    "repair": "repair n4",
    "reconcile": "reconcile all lww",
    "rebalance": "rebalance n1 n4 5",
}

# The outcome of that example without faults, on each strategy that supports it.
PROTOCOL_OUTCOMES = {
    ("raft", "transfer"): DONE,
    ("raft", "reconfigure"): DONE,
    ("raft", "force"): DONE,
    ("raft", "reads"): DONE,
    ("primary-backup", "promote"): DONE,
    ("primary-backup", "force"): DONE,
    ("primary-backup", "repair"): DONE,
    ("primary-backup", "reads"): DONE,
    ("primary-backup", "reconcile"): (tr("strategies.pb-say-replay", replay="replay")),
    ("majority", "reads"): DONE,
    ("quorum", "repair"): DONE,
    ("quorum", "reconcile"): tr("strategies.quorum-clocks-agree"),
    ("quorum", "reads"): DONE,
    ("crdt", "repair"): DONE,
    ("crdt", "reconcile"): tr("strategies.crdt-no-concurrent"),
    ("chain", "reconfigure"): DONE,
    ("chain", "force"): DONE,
    ("chain", "reads"): DONE,
    ("causal", "repair"): DONE,
    ("escrow", "repair"): DONE,
    ("escrow", "rebalance"): DONE,
}

TEXT = """
capgame: 1
id: every-verb
title: Every verb
act: 1
cluster:
  regions:
    us: {{nodes: n1 n2 n3{more}, clients: {us}}}
    eu: {{nodes: n4 n5, clients: {eu}}}
  rtt: {{inside: 2ms, us~eu: 80ms}}
  ops: us
{cluster}
strategies: {{it: {{is: {strategy}}}}}
workload: {workload}
deadline: 400ms
duration: {duration}
seed: KIWI
{faults}
moves: {{budget: {budget}, refill: 20s, allow: [{allow}], knobs: [{knob}]}}
score: {{uptime: 90%}}
"""


@cache
def edition(name: str) -> Level:
    """Return the fixed edition of a shipped level, or any other level by name or path."""
    if name not in EDITIONS:
        return find_level(name)
    level_edition = find_edition(name, EDITIONS[name])
    assert level_edition is not None, name
    return level_edition


@cache
def level(
    strategy: str,
    workload: str = "register",
    *,
    faults: tuple[str, ...] = (),
    budget: int = 6,
    duration: str = "30s",
    rates: tuple[str, str] = ("20/s", "10/s"),
) -> Level:
    """Five nodes in two regions; locks have a resource, `r1`, as well. `faults` are lines of the script."""
    locks = workload == "lock"
    text = TEXT.format(
        more=" r1" if locks else "",
        cluster="  resource: [r1]" if locks else "",
        strategy=strategy,
        workload=WORKLOADS[workload],
        allow=", ".join(verb.name for verb in VERBS.values() if not verb.undoes),
        knob=TUNED[strategy].split()[0],
        faults="".join(["faults:\n", *(f"  - {{{fault}}}\n" for fault in faults)]) if faults else "",
        budget=budget,
        duration=duration,
        us=rates[0],
        eu=rates[1],
    )
    return load_text(text, "every-verb.yaml")


def run_until(
    level: Level,
    until_us: int,
    *,
    offer: str = "",
    seed: str = "",
    moves: Sequence[str] = (),
    hooks: Sequence[tuple[int, SessionHook]] = (),
) -> Session:
    """Run to an instant without settling or scoring, which would be slower. At the same instant, hooks follow moves."""
    setting = configure_run(level, offer=offer, seed=seed)
    session = Session(setting)
    submissions = [
        (at, lambda session, move=move: session.operator.submit(move)) for at, move in build_move_script(setting, moves)
    ]

    async def main() -> None:
        for at, action in sorted([*submissions, *hooks], key=lambda step: step[0]):
            if at <= until_us:
                await session.advance(at)
                action(session)
        await session.advance(until_us)

    run_headless(session.timeline, main)
    return session


class PartialRun:
    """A run stopped at an instant. It is scored only if `result` is read."""

    def __init__(self, level: Level, moves: Sequence[str], until_us: int) -> None:
        self._how = (level, moves, until_us)
        self.session = run_until(level, until_us, moves=moves)

    @cached_property
    def result(self) -> RunResult:
        level, moves, until_us = self._how
        return run_level(level, moves=moves, until_us=until_us).result


def play(level: Level, *moves: str, until_s: float | None = None, kernel: str = "stepped") -> HeadlessRun | PartialRun:
    """Run a level to its end, or to `until_s`."""
    if until_s is not None:
        return PartialRun(level, moves, round(until_s * 1_000_000))
    return run_level(level, moves=moves, kernel=kernel)


def move_status(run: HeadlessRun | PartialRun, index: int = -1) -> str:
    """Return the status of a move, such as `done`, or why it was rejected."""
    record = run.session.operator.records[index]
    return record.why or record.fate
