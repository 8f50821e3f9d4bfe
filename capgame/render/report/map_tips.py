"""What a report's map says of a region or a machine when the pointer or the focus is on it."""

from __future__ import annotations

from capgame.i18n import join_names, region_name, tr, tr_term
from capgame.values.units import SECOND_US
from capgame.views.shift.view import GroupView, NodeState, NodeView, RegionView, ShiftView

_NOTABLE_SKEW_US = 50_000


def map_tips(view: ShiftView) -> dict[str, str]:
    """Return the tips by the ids of their hotspots in `map.js`."""
    tips = {f"region-{region.name}": _region_tip(region, view) for region in view.regions}
    return tips | {f"node-{node.name}": _node_tip(node) for node in view.nodes}


def _region_tip(region: RegionView, view: ShiftView) -> str:
    lines = [tr("browser.region-off" if region.cut_off else "browser.region", name=region_name(region.name))]
    for group in view.groups:
        if group.region == region.name and not group.out_of_sight:
            lines += _customer_lines(group)
    return "\n".join(lines)


def _customer_lines(group: GroupView) -> list[str]:
    counts = {
        "ok": group.ok,
        "late": group.late,
        "unanswered" if group.silence else "refused": group.not_answered,
        "wrong": group.wrong,
    }
    outcomes = [f"{count} {tr_term(outcome)}" for outcome, count in counts.items() if count]
    lines = [
        tr("browser.group-routed" if group.routed else "browser.group", rate=f"{group.per_second:g}", asks=group.asks),
        tr("browser.lately", fates=join_names(outcomes, "") or tr("browser.nothing-yet")),
    ]
    if group.why:
        lines.append(tr("browser.refusal-reason", why=group.why))
    return lines


def _node_tip(node: NodeView) -> str:
    states = [tr_term(word) for word in (node.state, node.role) if word and word != NodeState.OK]
    lines = [
        tr("browser.node", name=node.name, region=region_name(node.region), states=join_names(states, "")),
        " · ".join(_log_facts(node)),
        tr("browser.load", count=node.per_second),
    ]
    if abs(node.clock_us) > _NOTABLE_SKEW_US:
        lines.append(tr("browser.skew", seconds=f"{node.clock_us / SECOND_US:.1f}"))
    if node.seen_us_ago:
        lines.append(tr("browser.last-seen", seconds=f"{node.seen_us_ago / SECOND_US:.1f}"))
    return "\n".join(filter(None, [*lines, *node.notes]))


def _log_facts(node: NodeView) -> list[str]:
    facts = []
    if node.epoch:
        facts.append(f"{tr_term('term' if node.epoch_letter == 't' else 'epoch')} {node.epoch}")
    if node.newest is not None:
        facts.append(tr("browser.holds", count=node.newest))
    if node.lag > 0:
        facts.append(tr("browser.forked", lag=node.lag))
    elif node.lag < 0:
        facts.append(tr("browser.behind", lag=-node.lag))
    return facts
