"""Policies for the levels with a forecast. They know the story's figures, and otherwise only what they observe."""

from itertools import product

import capgame

GATES = {"north": "n1", "south": "n3"}


def play(level, seed):
    with capgame.start(level, seed=seed) as game:
        forecast = game.observe().forecast  # at 0:00, as on the choice page
    strategy, policy = CHOICES[level](forecast)
    with capgame.start(level, strategy=strategy, seed=seed) as game:
        policy(game, forecast)
        return game.finish()


def choose_for_festival(forecast):
    if not any(map(splits_all, forecast.faults)):
        return "raft", keep_leader_connected
    return ("crdt", count_and_refund) if forecast.faults[0].start[0] == 0 else ("escrow", hand_out_seats)


def keep_leader_connected(game, forecast):
    for cut in forecast.faults:
        game.advance_to(cut.start[0] - 2)
        seen = game.observe()
        if seen.nodes[seen.leader].region == isolated(cut):
            busiest = max(GATES, key=lambda gate: (gate != isolated(cut), during(forecast, gate, cut)))
            game.move(f"transfer {GATES[busiest]}")


def count_and_refund(game, forecast):
    last = forecast.faults[-1]
    for at in (last.start[0] - 2, last.end[0]):
        game.advance_to(at)
        game.move("repair n1")
    game.advance(2)
    count, word, *_ = game.observe().nodes["n1"].data.text.split()
    if word == "oversold":
        game.move(f"refund {count}")


def hand_out_seats(game, forecast):
    first, last = forecast.faults
    game.advance_to(first.start[0] - 2)
    game.move(f"rebalance n2 {GATES[isolated(first)]} {round(1.2 * during(forecast, isolated(first), first))}")
    game.advance_to(last.start[0] - 1)
    held = {name: int(node.holds_figure) for name, node in game.observe().nodes.items()}
    wanted = {node: during(forecast, gate, last) for gate, node in GATES.items()}
    for node, demand in wanted.items():
        if (count := int(sum(held.values()) * demand / sum(wanted.values())) - held[node]) > 0:
            game.move(f"rebalance n2 {node} {count}")


def answer_two_cuts(game, forecast):
    options = [
        ("wait", "promote", "route") if "n1" in cut.targets[0] else ("wait", "promote") for cut in forecast.faults
    ]
    _, moves = min(cost_and_moves(forecast, plan) for plan in product(*options) if plan.count("wait") == 2)
    for at, move in (*moves, (forecast.faults[-1].end[0] + 1, "reconcile all replay")):
        game.advance_to(at)
        game.move(move)


def cost_and_moves(forecast, plan):
    nodes, cost, moves = {"island": "n1", "coast": "n2"}, 0, []
    primary, other = nodes
    for cut, response in zip(forecast.faults, plan, strict=True):
        if response == "wait":
            cost += during(forecast, other, cut)
        elif response == "route":
            moves += [(cut.start[0] - 2, f"route {other} {nodes[primary]}"), (cut.end[0] + 1, f"route {other} home")]
        else:
            moves.append((cut.start[0] - 2, f"promote {nodes[other]}"))
            primary, other = other, primary
    return cost, moves


def hedge_and_mend(game, forecast):
    """Give each port a margin between what it needs if it stays quiet, and what it needs until it is mended."""
    (cut,) = forecast.faults
    game.advance_to(cut.start[0] - 2)
    for port, node in {"west": "n1", "east": "n3"}.items():
        unsure = next(step for step in forecast.crowds[port] if step.per_second[0] < step.per_second[1])
        quiet, busy = unsure.per_second[0] * (unsure.end - unsure.start), unsure.per_second[1] * 12
        customers = expected(forecast, port, cut.start[0], unsure.start) + 0.4 * quiet + 0.6 * busy
        game.move(f"rebalance n2 {node} {10 * round(customers)}")
    game.advance_to_page()
    update = game.observe().forecast
    game.move(f"mend bank {max(update.crowds, key=lambda port: expected(update, port, game.now, cut.end[0]))}")


def splits_all(cut):
    return cut.targets[0].count("|") == 2


def isolated(cut):
    return cut.targets[0].split()[0]


def during(forecast, region, cut):
    return expected(forecast, region, cut.start[0], cut.end[0])


def expected(forecast, region, start, end):
    return sum(
        step.per_second[1] * max(0, min(end, step.end) - max(start, step.start)) for step in forecast.crowds[region]
    )


CHOICES = {
    "rain-or-shine": choose_for_festival,
    "skeleton-crew": lambda _: ("primary-backup", answer_two_cuts),
    "any-port": lambda _: ("escrow", hedge_and_mend),
}
