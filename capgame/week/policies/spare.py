"""Spare: diagnose the cause from the screen, make the runbook's safe play, and pay debts with leftover attention."""

from capgame.week.desk import Desk

SLOPPY = "tune profiles.sloppy on"  # the move that turns on sloppy quorums


def morning(desk: Desk) -> str:
    return "pay" if len(desk.debts) > 3 else desk.any_of([name for name in desk.offers if name != "pay"], "spare")


def page(desk: Desk) -> None:
    if desk.alert == "over":
        desk.move(*undoing(desk))
    elif desk.alert not in ("debt", "dark"):
        desk.move(*(kit(desk) or plays(desk)[0]))
    desk.move(*payments(desk))


def payments(desk: Desk) -> list[str]:
    """Return the moves that pay debts; none while a second trouble is still expected."""
    if desk.alert == "debt":
        return [debt.fix for debt in desk.debts if debt.fix in desk.page]
    waits = (desk.alert in ("slow", "writes") and desk.now < 14) or (desk.day == 6 and desk.now < 9)
    return [] if waits else [debt.fix for debt in desk.debts]


def kit(desk: Desk) -> list[str]:
    """Return the move that uses a kit at the first chance, if any.

    Remote hands cannot help with a clock or a lost disk, or after a failover.
    """
    if desk.kit != "use hands":
        return [desk.kit] if desk.kit else []
    candidates = plays(desk, careful=False) if desk.alert == "silent" else []
    return [desk.kit] if len(candidates) > 1 else []


def undoing(desk: Desk) -> list[str]:
    """Return the moves that restore normal settings once a trouble is over."""
    view = desk.look()
    nearest = any((knob.name, knob.value) == ("reads", "nearest") for knob in view.knobs)
    routed = [group.name for group in view.groups if group.routed and desk.day < 6]  # Sunday's load balancer stays dead
    return [*("tune orders.reads primary",) * nearest, *(f"route {name} home" for name in routed)]


def plays(desk: Desk, *, careful: bool = True) -> list[list[str]]:
    """Return the runbook's plays for the cause that the screen suggests. Probes are used only if `careful`."""
    if desk.alert == "silent":
        return _of_silence(desk, careful=careful)
    if desk.alert in ("some", "slow") and {"tracing", "pager"} & {*desk.owned}:  # it is too early to tell
        desk.wait(1)
    if desk.alert == "some":
        return _of_some(desk, _paged_nodes(desk))
    if desk.alert == "writes":
        return desk.plays("deploy", *_paged_nodes(desk)[:1])
    if desk.alert == "slow":
        return _of_slowness(desk)
    return _of_clocks(desk)


def _paged_nodes(desk: Desk) -> list[str]:
    """Return the nodes that the page names."""
    return [node.name for node in desk.look().nodes if node.name in desk.page]


def _of_slowness(desk: Desk) -> list[list[str]]:
    """Return the plays for slow answers, aimed at the likeliest backup in the region that the page names."""
    view = desk.look()
    if "balancer" in desk.owned:  # the balancer has already drained that node
        return [[SLOPPY] if desk.now > 14 else []]
    primary = desk.aim.primary
    backups = [node for node in view.nodes if node.name != primary and "drained" not in node.flags]
    backups.sort(key=lambda node: (node.state != "slow", node.lag))
    sick = [node.name for node in backups if f" {node.region} " in desk.page][:1]
    return desk.plays("rollout" if desk.now < 14 else "spread", *sick * 2)


def _of_clocks(desk: Desk) -> list[list[str]]:
    """Return the play that resets the wrong clocks. In fog, try each undrained backup's now and return no moves."""
    view = desk.look()
    if not view.fog:
        return [[f"clock {node.name}" for node in view.nodes if node.clock_us]]
    primary = desk.aim.primary
    backups = [node for node in view.nodes if node.name != primary and "drained" not in node.flags]
    for pair in (backups[:2], backups[2:]):  # a wrong guess is refunded
        desk.move(*(f"clock {node.name}" for node in pair))
        desk.wait(0.5)
    return [[]]


def _of_some(desk: Desk, stuck: list[str]) -> list[list[str]]:
    aim, view = desk.aim, desk.look()
    if aim.beside in stuck:
        return desk.plays("switch" if "switch" in desk.causes else "port", *stuck)
    if stuck:
        return desk.plays("cable")
    for group in view.groups:
        if group.cut_off or (group.name == aim.here and group.unanswered and not group.ok):
            return desk.plays("door" if group.name == aim.here else "far-door")
    return desk.plays("far-door" if desk.day == 6 and "far-door" in desk.causes else "slow-sea")


def _of_silence(desk: Desk, *, careful: bool) -> list[list[str]]:
    aim, view = desk.aim, desk.look()
    states = {node.name: node.state for node in view.nodes}
    gone = [node.name for node in view.nodes if node.state in ("down", "paused") or node.seen_us_ago]
    at_risk = any((knob.name, knob.value) == ("replication", "async") for knob in view.knobs)
    if aim.primary in gone and aim.beside in gone:
        if view.fog and careful and desk.move(f"probe {aim.primary}"):  # a hang looks like a blackout
            desk.wait(1)
            states = {node.name: node.state for node in desk.look().nodes}
        return desk.plays("freeze" if states[aim.primary] == "paused" else "blackout")
    if aim.primary in gone:
        return desk.plays("crash" if at_risk else "dead-disk")
    if gone:  # the robot has promoted
        return [[f"route {aim.there} {aim.primary}", SLOPPY] if len(gone) > 1 else []]
    return desk.plays("query" if at_risk else "isolated")
