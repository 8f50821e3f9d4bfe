"""A projected loss is called final only if no way of playing on wins."""

from __future__ import annotations

from itertools import permutations
from random import Random

import pytest

from capgame.game.headless import RunChoices, build_move_script
from capgame.game.results.projection import project_run
from capgame.game.script import ScriptRunner
from capgame.game.session import Session
from capgame.levels.loader import load_text
from capgame.sim.stepped import run_stepped

LEVEL = """
capgame: 1
id: hall
cluster:
  regions:
    door: {{nodes: n1, clients: 5/s}}
    web: {{nodes: n2 n3, clients: 7/s}}
  rtt: {{inside: 2ms, door~web: 30ms}}
strategies:
  primary-backup: {{primary: n1}}
workload: {{kind: tickets, seats: {seats}, {mix}}}
deadline: 400ms
duration: 16s
faults: [{{at: 1s, for: 9s, cut: door | web}}]
moves: {{budget: {budget}, refill: 15m, allow: [promote, freeze, reconcile, refund]}}
score: {{model: eventual, uptime: 20%, correctness: 70%, prices: {{lost-seat: 4, no-seat: 4, refund: {refund}}}}}
"""
FAILOVER = ("1s promote n2",)
REMEDIES = ("reconcile all replay", "refund 15", "refund 30", "refund 45", "promote n1", "freeze n2")


def hall(seats=50, budget=4, refund=3, mix="reserve: 100%"):
    return load_text(LEVEL.format(seats=seats, budget=budget, refund=refund, mix=mix))


def is_final(level, at_us=10_300_000):
    session = Session(RunChoices().config(level), traced=False)
    run_stepped(ScriptRunner(session, build_move_script(session.config, FAILOVER)).advance(at_us))
    is_lost = run_stepped(project_run(session)).products[0].is_lost
    session.close()
    return is_lost


def can_win(level):
    scripts = [(f"10.3s {first}", f"11.5s {second}") for first, second in permutations(REMEDIES, 2)]
    scripts += [(f"10.3s {move}",) for move in REMEDIES]
    return any(RunChoices(moves=FAILOVER + script).run(level, traced=False).result.won for script in scripts)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "expected"),
    [({}, True), ({"seats": 500}, False), ({"seats": 500, "budget": 2}, True), ({"refund": 1}, False)],
)
def test_it_is_final_exactly_when_no_remedy_wins(options, expected):
    assert is_final(hall(**options)) == expected
    assert can_win(hall(**options)) != expected


def test_it_is_not_final_before_the_heal_or_while_customers_cancel():
    assert not is_final(hall(), at_us=9_900_000)
    assert not is_final(hall(mix="reserve: 90%, cancel: 10%"))


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(40))
def test_no_remedy_wins_a_generated_final_loss(seed):
    rng = Random(seed)
    level = hall(rng.randint(50, 110), rng.randint(2, 6), rng.randint(1, 5))
    assert not (is_final(level) and can_win(level))


def test_it_is_not_final_while_a_replica_that_has_the_discarded_sales_can_be_promoted():
    text = hall(seats=500).source.replace(", reconcile, refund]", "]").replace("nodes: n1,", "nodes: n1 n4,")
    assert is_final(load_text(text))
    assert not is_final(load_text(text.replace("web}]", "web}, {at: 10s, for: 5s, cut: n4 | *}]")))
