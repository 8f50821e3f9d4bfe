"""Search: try plays on a copy of the night, and make the one that the two budgets can best afford. People cannot."""

from capgame.week import Desk
from capgame.week.policies.spare import plays


def morning(desk: Desk) -> str:
    return "pay" if len(desk.debts) > 3 else desk.offers[:2][-1]


def page(desk: Desk) -> None:
    fixes = [debt.fix for debt in desk.debts if desk.alert != "debt" or debt.fix in desk.page]
    if desk.alert == "debt" and not desk.attention:
        desk.move("borrow")
    elif desk.alert not in ("debt", "over"):
        found = plays(desk)
        if found[0][:1] == [f"restart {desk.aim.primary}"]:  # something can be served while it boots
            found += [
                [*found[0], more] for more in (f"route {desk.aim.here} {desk.aim.far}", "tune orders.reads nearest")
            ]
        desk.move(*(min(found, key=lambda moves: price(desk, moves)) if len(found) > 1 else found[0]))
    desk.move(*fixes)


def price(desk: Desk, moves: list[str]) -> float:
    """The shares that it takes of what is left."""
    cost, left = desk.trial(moves), desk.left
    truth = cost.truth + 5 * ("borrow" in moves and "time" not in desk.owned)
    return cost.uptime / max(1, left.uptime) + 0.6 * truth / max(1, left.truth) + 1000 * cost.split
