"""Policies for the levels with a forecast. They know the story's figures, and otherwise only what they observe."""

from itertools import product

import capgame

GATES = {"north": "n1", "south": "n3"}
SHORES = {"island": "n1", "coast": "n2"}
ACROSS = {"island": "coast", "coast": "island"}
BEFORE_CUT, AS_CUT_BEGINS = 3, 2  # how many seconds ahead to order a promotion that completes then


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


def ration_attention(game, forecast):
    """Price every affordable plan. For each cut, it says how long before to promote, and whose customers to route."""
    plans = product(product((None, BEFORE_CUT, AS_CUT_BEGINS), (None, *SHORES)), repeat=len(forecast.faults))
    priced = (price_plan(forecast, plan) for plan in plans)
    *_, moves = min((missed, attention, moves) for missed, attention, moves in priced if attention <= 5)
    for at, move in moves:
        game.advance_to(at)
        game.move(move)


def price_plan(forecast, plan):
    """Return the requests that it should miss, its attention and its moves."""
    primary, routed, missed, moves = "island", None, 0, []
    for cut, (lead, to_route) in zip(forecast.faults, plan, strict=True):
        if lead:
            primary = ACROSS[primary]
            moves.append((cut.start[0] - lead, f"promote {SHORES[primary]}"))
        if routed and routed != to_route:
            moves.append((cut.start[0] - 2, f"route {routed} home"))
        if to_route and routed != to_route:
            moves.append((cut.start[0] - 2, f"route {to_route} {SHORES[ACROSS[to_route]]}"))
        routed = to_route
        for shore in SHORES:
            asked = ACROSS[shore] if shore == routed else shore
            arrives = asked == shore or isolated(cut) not in SHORES
            if not (arrives and (asked == primary or lead == AS_CUT_BEGINS)):
                missed += during(forecast, shore, cut)
    if any(lead == AS_CUT_BEGINS for lead, _ in plan):
        moves.append((forecast.faults[-1].end[0] + 1, "reconcile all replay"))
    return missed, sum(2 if move.startswith("promote") else 1 for _, move in moves), moves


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
    "skeleton-crew": lambda _: ("primary-backup", ration_attention),
    "any-port": lambda _: ("escrow", hedge_and_mend),
}
