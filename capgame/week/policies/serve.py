"""Serve at any price: act on the page alone, borrow when attention runs out, and never pay a debt."""

from capgame.week import Desk


def morning(desk: Desk) -> str:
    return (*desk.rumoured, *desk.offers)[0]


def page(desk: Desk) -> None:
    aim, seen = desk.aim, desk.look()
    gone = [node.name for node in seen.nodes if node.state in ("down", "paused") or node.seen_us_ago]
    match desk.alert:
        case "silent" if aim.primary in gone and aim.beside in gone:
            pay(desk, f"promote {aim.far}", f"route {aim.here} {aim.far}")
        case "silent" if aim.primary in gone:
            pay(desk, f"promote {aim.beside}")
        case "silent":
            pay(desk, f"route {aim.there} {aim.primary}")
        case "some":
            worst = min(seen.groups, key=lambda group: group.ok)
            elsewhere = aim.far if worst.name == aim.here else aim.primary
            if worst.ok:  # some are served: the ways are whole
                pay(desk, f"route {aim.here} {aim.primary}", f"route {aim.there} {aim.primary}")
            else:
                pay(desk, f"route {worst.name} {elsewhere}")
        case "writes":
            pay(desk, "tune orders.replication async", f"promote {aim.beside}", f"route {aim.here} {aim.beside}")
        case "old":
            pay(desk, "clock n1", "clock n2", "clock n3", "clock n4")


def pay(desk: Desk, *moves: str) -> None:
    for move in moves:
        if desk.attention < 2:
            desk.move("borrow")
        desk.move(move)
