"""Spare: tell the cause from the screen, make the runbook's safe play, and pay debts with what is left."""

from capgame.week import Desk

SLOPPY = "tune profiles.sloppy on"


def morning(desk: Desk) -> str:
    return "pay" if len(desk.debts) > 2 else desk.offers[:3][-1]


def page(desk: Desk) -> None:
    if desk.alert not in ("debt", "over"):
        desk.move(*plays(desk)[0])
    desk.move(*(debt.fix for debt in desk.debts if desk.alert != "debt" or debt.fix in desk.page))


def plays(desk: Desk, *, patient: bool = True) -> list[list[str]]:
    """For the cause that the screen points to, as the runbook tells them apart."""
    aim, seen = desk.aim, desk.look()
    nodes = {node.name: node for node in seen.nodes}
    gone = [name for name, node in nodes.items() if node.state in ("down", "paused") or node.seen_us_ago]
    at_risk = any((knob.name, knob.value) == ("replication", "async") for knob in seen.knobs)
    here, there = sorted(seen.groups, key=lambda group: group.name != aim.here)
    if desk.alert in ("old", "writes"):
        return desk.plays("clocks" if desk.alert == "old" else "deploy")
    if aim.primary in gone:
        return desk.plays("blackout" if aim.beside in gone else "crash" if at_risk else "dead-disk")
    if gone:  # the robot has promoted
        return [[f"route {aim.there} {aim.primary}", SLOPPY] if len(gone) > 1 else []]
    if desk.alert == "silent":
        return desk.plays("query" if at_risk else "isolated")
    if seen.fog and "pager" in desk.owned and patient:  # it is too early to tell
        desk.wait(1.5)
        return plays(desk, patient=False)
    if here.cut_off or (here.unanswered and not here.ok):
        return desk.plays("door")
    return desk.plays("port" if nodes[aim.beside].lag < 0 else "slow-sea" if there.late else "cable")
