"""The labels that several previewers share."""

from __future__ import annotations

from collections.abc import Iterable

from capgame.i18n import join_names, region_name, tr
from capgame.views.copy_picture import Count, Mark
from capgame.views.preview.known import KnownState
from capgame.views.shift.copies.counts import make_count
from capgame.views.shift.view import NodeView


def format_groups(groups: Iterable[str]) -> str:
    return join_names([region_name(group) for group in groups])


def count_behind(known: KnownState, node: NodeView) -> Count | None:
    """Return how far behind the node is: the figure on its card, or else its lag. None if it is up to date.

    The two can differ, because the card counts the data that the node serves, and the lag counts log entries.
    """
    if on_card := known.behind_on_card(node.name):
        return on_card
    return make_count(Mark.MISSING, -node.lag) if node.lag < 0 else None


def lag_tag(known: KnownState, node: NodeView) -> str:
    """Return a tag for what the node lacks or holds on a fork; "" if it is up to date."""
    if node.forked:
        return tr("preview.tag-own", count=node.lag)
    behind = count_behind(known, node)
    return behind.label if behind else ""


def format_holdings(node: NodeView) -> str:
    """Return what the node holds: `113 left`, or its newest entry, `#66`."""
    return node.meter or node.holds or f"#{node.newest}"
