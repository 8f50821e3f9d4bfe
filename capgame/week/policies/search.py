"""Search: try every answer on a copy of the night, and make the cheapest. People cannot do that."""

from capgame.week import Desk

# By the page: what could be behind it.
ANSWERS = {
    "silent": ("promote {beside}", "promote {far}, route {here} {far}", "route {there} {primary}"),
    "writes": (
        "promote {beside}, drain {primary}",
        "tune orders.replication semi-sync",
        "tune orders.replication semi-sync, drain {far}",
        "tune orders.replication semi-sync, drain {other}",
    ),
    "some": (
        "route {there} {primary}",
        "route {here} {far}",
        "route {here} {other}",
        "drain {beside}, drain {far}",
        "drain {beside}, drain {other}",
    ),
}


def morning(desk: Desk) -> str:
    return "pay" if "pay" in desk.offers and len(desk.debts) > 1 else (*desk.rumoured, *desk.offers)[0]


def page(desk: Desk) -> None:
    if desk.alert in ("last", "debt"):
        desk.move(*(debt.fix for debt in desk.debts))
    elif desk.alert == "old":
        for node in ("n1", "n2", "n3", "n4"):  # to set a clock that is right costs nothing but a moment
            if not desk.move(f"clock {node}") and desk.attention == 0:
                desk.wait(0.5)
                desk.move(f"clock {node}")
        desk.wait(0.5)
        desk.move("reconcile all lww")
    elif desk.alert in ANSWERS:
        answers = [[], *(desk.aim.fill(answer).split(", ") for answer in ANSWERS[desk.alert])]
        desk.move(*min(answers, key=lambda moves: price(desk, moves)))


def price(desk: Desk, moves: list[str]) -> int:
    cost = desk.trial(moves, seconds=6)
    return cost.uptime + 3 * cost.truth + 1000 * cost.lost + len(moves)
