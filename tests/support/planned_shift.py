"""A short level with a forecast, and the steps of planning its moves on the shift screen."""

from contextlib import asynccontextmanager

from capgame.levels.loader import load_text
from capgame.tui.messages import StartShift
from tests.random_input.scenes import open_scene
from tests.support.players import playing

S = 1_000_000

TEXT = """
capgame: 1
id: planned
cluster: {regions: {a: {nodes: n1 n2, clients: 2/s}, b: {nodes: n3, clients: 5/s}}}
strategies: {raft: {leader: n1}, crdt: {}}
workload: {kind: counter, add: 100%}
duration: 20s
faults: [{at: 4s, for: 4s, cut: n3 | n1 n2}, {at: 12s, for: 3s, crash: n2}]
forecast: [{faults: exact, until: 10s}]
moves: {budget: 2, refill: 10s, allow: [route, freeze, transfer]}
score: {model: eventual, uptime: 20%}
"""

LEVEL = load_text(TEXT)


@asynccontextmanager
async def shift(folder, level=LEVEL, offer="raft", seed="", **how):
    async with playing(folder, size=(80, 24), level=level, skip_home=True, **how) as player:
        await open_scene(player, "ShiftScreen", StartShift(offer, seed=seed or level.seed))
        yield player


async def enter(player, *lines):
    for line in lines:
        await player.open_command_line()
        await player.burst(f"{line}\r")


async def run_plan(player):
    await player.do("run_plan")
    return await player.until_it_stops() / S


async def finish(player):
    await player.do("run_plan")
    await player.until_it_is_over()
    return player.app.screen._result


def planned(player):
    return [(at / S, move.text) for at, move in player.shift.attempt.plan.waiting.values()]
