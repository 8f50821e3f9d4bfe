"""The shift screen can be drawn for every strategy with every workload that it supports, during a fault."""

from __future__ import annotations

import pytest

from capgame.game.config import build_workload, configure_run
from capgame.game.session import Session
from capgame.levels.loader import load_text
from capgame.render.glyphs import RenderMode
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.sim.stepped import run_stepped
from capgame.strategies import STRATEGIES
from capgame.values.units import SECOND_US
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import ShiftView
from tests.support.sampling import sample_cases

LEVEL = """
capgame: 1
id: pair
title: A Pair
act: 1
cluster:
  regions:
    us: {{nodes: n1 n2{resource}, clients: 20/s}}
    eu: {{nodes: n3 n4, clients: 10/s}}
  rtt: {{inside: 2ms, us~eu: 60ms}}
{more}
strategies:
  it: {{is: {strategy}}}
workload: {workload}
deadline: 500ms
duration: 40s
seed: KIWI
faults:
  - {{at: 2s, for: 20s, cut: us | eu}}
  - {{at: 4s, crash: n2}}
  - {{at: 4s, pause: n4}}
moves: {{budget: 6, allow: [route, shed, freeze, drain, fence, restart, replace, clock, mend]}}
score: {{uptime: 50%}}
"""
WORKLOAD = {
    "register": "{kind: register, keys: 8, reads: 70%}",
    "config": "{kind: config, keys: 8, read: 60%, write: 30%, cas: 10%}",
    "counter": "{kind: counter, keys: 8, add: 50%, read: 50%}",
    "cart": "{kind: cart, carts: 8, add: 40%, remove: 20%, view: 40%}",
    "feed": "{kind: feed, read: 60%, post: 30%, set-acl: 10%, users: 6}",
    "bank": "{kind: bank, accounts: 6, opening: 100, deposit: 40%, withdraw: 30%, balance: 30%}",
    "tickets": "{kind: tickets, events: 3, seats: 40, reserve: 60%, cancel: 10%, list: 30%}",
    "lock": "{kind: lock, locks: 4, hold: 150ms}",
}


def level_of(strategy: str, workload: str) -> str:
    lock = workload == "lock"
    more = "  resource: [r1]" if lock else ""
    return LEVEL.format(strategy=strategy, workload=WORKLOAD[workload], resource=" r1" if lock else "", more=more)


def pairs() -> list[tuple[str, str]]:
    kept = {workload: build_workload(load_text(level_of("raft", workload))).sequential for workload in WORKLOAD}
    every = [(each, workload) for workload in WORKLOAD for each in STRATEGIES]
    return [pair for pair in every if not STRATEGIES[pair[0]].refuses(kept[pair[1]])]


def seen(text: str, until_us: int) -> ShiftView:
    session = Session(configure_run(load_text(text)), watched=True)
    run_stepped(session.advance(until_us))
    shown = build_shift_view(session)
    session.close()
    return shown


@pytest.mark.parametrize("pair", sample_cases(map("-".join, pairs()), 18))
@pytest.mark.slow
def test_every_strategy_and_workload_pair_shows_all_nodes(pair: str) -> None:
    """At both sizes and in every mode."""
    strategy, workload = pair.rsplit("-", 1)
    shown = seen(level_of(strategy, workload), 7 * SECOND_US)
    assert shown.headline.sentence
    for size in ((120, 40), (80, 24)):
        for ink in RenderMode:
            text = draw_shift(size, shown, RenderState(mode=ink)).text()
            for node in shown.nodes:
                assert node.name in text
