"""Allowing another move leaves the search's best play about as good."""

import random

import pytest

from capgame.analyses.reruns.runner import Runner
from capgame.analyses.space import PlaySpace
from capgame.authoring.search.explorer import Explorer
from capgame.game.headless import run_level
from capgame.levels.loader import load_text

BUDGET = 50
SAMPLE = (5, 35)  # 5 has nothing to replay, and in 35 the replay takes the attention for a better move
FAILOVER = ["promote", "freeze", "reconcile", "fence", "route", "reads", "repair", "restart"]
VERBS = {
    "primary-backup: {primary: n1, replication: async}": FAILOVER,
    "primary-backup: {primary: n1, replication: semi-sync}": FAILOVER,
    "raft: {leader: n1}": ["reads", "route", "transfer", "drain", "shed", "force"],
    "crdt: {}": ["freeze", "route", "reconcile", "drain", "repair"],
}
WORKLOADS = [
    "register, keys: 2, reads: 40%",
    "cart, carts: 3, add: 70%, view: 30%",
    "tickets, seats: 90, reserve: 100%",
]


def generate(seed):
    """Return a level, and the same with one more allowed move. Every other seed adds the follow-up of a failover."""
    rng = random.Random(seed)
    offer = rng.choice(list(VERBS))
    first, *others = VERBS[offer]
    added, *allowed = rng.sample(others, rng.randint(1, 3))
    if seed % 2:
        offer, first, added, allowed = next(iter(VERBS)), "promote", "reconcile", rng.sample(["freeze", "route"], 1)
    text = f"""
capgame: 1
id: generated
cluster: {{regions: {{west: {{nodes: n1, clients: {rng.randint(1, 3)}/s}}, east: {{nodes: n2 n3, clients: 4/s}}}}}}
strategies: {{{offer}}}
workload: {{kind: {rng.choice(WORKLOADS)}}}
duration: 24s
faults: [{{at: 2s, for: {rng.randint(12, 17)}s, cut: west | east, page: 1s}}]
moves: {{budget: {rng.randint(3, 4)}, refill: 15m, allow: [VERBS], from: page}}
score: {{uptime: 75%, correctness: 85%}}
"""
    return [load_text(text.replace("VERBS", ", ".join([*more, first, *allowed]))) for more in ([], [added])]


def search(level, budget=BUDGET):
    """Return the plays that were found with their outcomes, the best first."""
    space = PlaySpace(level, level.seed)
    explorer = Explorer(space, Runner(level), level.seed)
    explorer.explore(budget)
    plays = sorted(explorer.plays.items(), key=lambda item: -item[1].balance)
    return [(space.choices(play, level.seed), outcome) for play, outcome in plays]


def marks(seed):
    diluted = pytest.mark.xfail(seed == 12, reason="trying `drain` delays the best play until just after the budget")
    return [pytest.mark.slow if seed in SAMPLE else pytest.mark.soak, diluted]


@pytest.mark.soak
@pytest.mark.parametrize("seed", [pytest.param(seed, marks=marks(seed)) for seed in range(60)])
def test_one_more_allowed_move_leaves_the_best_play_about_as_good(seed):
    fewer, more = generate(seed)
    (_, before), (play, after) = search(fewer)[0], search(more)[0]
    assert after.balance >= before.balance - 15, play.moves
    result = run_level(more, moves=play.moves).result  # the search may have run it with a refused move
    assert (result.score, any(move.refused for move in result.moves)) == (after.score, False)
