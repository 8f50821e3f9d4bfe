"""Spare: look before every move, make the one that the finding asks for, and pay debts with what is left."""

from capgame.week import Desk

PATIENCE_S = 1.5


def morning(desk: Desk) -> str:
    return "pay" if "pay" in desk.offers else (*desk.rumoured, *desk.offers)[0]


def page(desk: Desk) -> None:
    if desk.alert in ("last", "debt"):
        desk.move(*(debt.fix for debt in desk.debts))
    elif desk.alert != "absorbed":
        desk.wait(PATIENCE_S)  # it may pass
        if desk.look().fog and desk.alert in ("silent", "writes"):
            desk.move(f"probe {desk.aim.primary}")
            desk.wait(1)
        desk.move(*finding(desk))
        if desk.alert == "old":
            desk.wait(0.5)
            desk.move("reconcile all lww")


def finding(desk: Desk) -> list[str]:
    aim, seen = desk.aim, desk.look()
    nodes = {node.name: node for node in seen.nodes}
    gone = [name for name, node in nodes.items() if node.state in ("down", "paused") or node.seen_us_ago]
    shut_out = [group.name for group in seen.groups if not group.ok]
    if desk.alert == "old":
        return [f"clock {name}" for name, node in nodes.items() if node.clock_us or seen.fog]
    if aim.primary in gone:
        both = aim.beside in gone
        return [f"promote {aim.far}", f"route {aim.here} {aim.far}"] if both else [f"promote {aim.beside}"]
    if nodes[aim.primary].disk == "full":
        return [f"promote {aim.beside}", f"drain {aim.primary}"]
    if any(knob.name == "replication" and knob.value == "sync" for knob in seen.knobs):
        return ["tune orders.replication semi-sync"]
    if aim.here in shut_out:
        return [f"route {aim.here} {aim.far}"]
    if desk.alert == "some" and not shut_out:
        behind = min((aim.far, aim.other), key=lambda name: nodes[name].lag)
        return [f"drain {aim.beside}", f"drain {behind}"]
    return [f"route {aim.there} {aim.primary}"] if desk.alert != "writes" else []
