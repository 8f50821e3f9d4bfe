"""The latest evidence about a move's target, for when something is hidden and the map may be wrong."""

from __future__ import annotations

from typing import NamedTuple

from capgame.checkers.history.operation import OK
from capgame.i18n import region_name, tr
from capgame.values.units import SECOND_US
from capgame.views.preview.known import STOPPED_STATES, KnownState
from capgame.views.shift.view import NodeView

ANSWER_LOOKBACK_US = 30 * SECOND_US


class Evidence(NamedTuple):
    tag: str
    sentence: str
    is_responsive: bool


def latest_evidence(known: KnownState, node: NodeView) -> Evidence:
    """Return a probe that is still current, or else the monitor's last sighting or a customer's last answer."""
    if known.is_probed(node.name):
        state = node.state if node.state in STOPPED_STATES else "up"
        return Evidence(
            tr(f"evidence.probed-{state}-tag"), tr(f"evidence.probed-{state}", node=node.name), state == "up"
        )
    return _last_sighting(node) if known.through_monitor else _last_answer(known, node)


def _last_sighting(node: NodeView) -> Evidence:
    ago = node.seen_us_ago // SECOND_US
    if not ago:
        return Evidence(tr("evidence.seen-now-tag"), tr("evidence.seen-now", node=node.name), True)
    return Evidence(tr("evidence.seen-tag", seconds=ago), tr("evidence.seen", node=node.name, seconds=ago), False)


def _last_answer(known: KnownState, node: NodeView) -> Evidence:
    now, is_responsive = known.session.now, known.is_responsive(node.name)
    for op in reversed(known.session.judge.history.operations):
        if op.at < now - ANSWER_LOOKBACK_US:
            break
        if op.completion is OK and op.ended is not None and node.name in (op.node, op.asked):
            ago = (now - op.ended) // SECOND_US
            if not ago:
                sentence = tr("evidence.answers", node=node.name, group=region_name(op.group))
                return Evidence(tr("evidence.answers-tag"), sentence, is_responsive)
            sentence = tr("evidence.answered", node=node.name, seconds=ago, group=region_name(op.group))
            return Evidence(tr("evidence.answered-tag", seconds=ago), sentence, is_responsive)
    return Evidence(tr("evidence.unheard-tag"), tr("evidence.unheard", node=node.name), is_responsive)
