"""Plays the levels in tests/game/ledger/cases with any workload, and reads a run's updates and their fates."""

from dataclasses import astuple
from pathlib import Path

from capgame.game.headless import run_level
from capgame.levels.parser import parse_level

REPLAY = "reconcile all replay"
CART = "cart, carts: 3, add: 60%, view: 40%"
TICKETS = "tickets, seats: 80, reserve: 50%, list: 50%"
WORKLOADS = [
    CART,
    "register, keys: 2, reads: 40%",
    "feed, users: 2, read: 40%, post: 60%",
    "counter, keys: 2, add: 60%, read: 40%",
    "bank, accounts: 1, opening: 50000, sums: 50..50, withdraw: 45%, deposit: 45%, balance: 10%",
]


def case_level(name, **replacements):
    text = (Path(__file__).parents[1] / "game" / "ledger" / "cases" / f"{name}.yaml").read_text(encoding="utf-8")
    for old, new in replacements.values():
        assert old in text
        text = text.replace(old, new)
    return parse_level(text.encode(), f"{name}.yaml")


def play(name, *moves, **replacements):
    return run_level(case_level(name, **replacements), moves=moves, traced=False)


def updates(run, since_s=0, until_s=99, node=None):
    done = (op for op in run.service.judge.offered if op.completion == "ok" and not op.no)
    in_time = (op for op in done if since_s * 1_000_000 < op.ended < until_s * 1_000_000 and node in (None, op.node))
    return [op for op in in_time if op.f not in ("read", "view", "list", "balance")]


def fates(run):
    """Return the numbers of kept, replayed, compensated, lost and diverged updates."""
    return astuple(run.result.ledger)[1:6]
