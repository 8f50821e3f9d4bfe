"""Asks the inspector what the nodes in sight store. A monitor can't see that, so there is nothing in fog."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.level import has_traffic
from capgame.runtime.user_errors import print_notice
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.stored import Hint, Log, Stamped, Stored
from capgame.values.log import LogEntry
from capgame.views.copy_picture import CopyPicture
from capgame.views.shift.replica_data import watched_key
from capgame.views.shift.stores.lines import disk_lines, store_lines
from capgame.views.shift.stores.logs import UNNAMED_ENTRY, log_views
from capgame.views.shift.view import NodeState, NodeView, ShiftView
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.store_picture import StorePicture
from capgame.views.wording.values import followed_key

FOLLOWED_KEYS = 3


def with_stores(view: ShiftView, session: Session) -> ShiftView:
    """Add pictures of what each visible replica stores, such as its log, versions and hints.

    The inspector may be the user's own. If its answer can't be drawn, print a notice and leave the view as it is.
    """
    visibility = VisibilityFilter(session)
    if view.stores or not visibility.shows_protocol:
        return view
    inspector, keys = session.service.inspector, _followed_keys(session)
    hides_times = any(active.fault.spec.shifts_clock for active in visibility.unseen_faults)
    nodes = [node for node in view.nodes if node.name in session.cluster.copies and not node.seen_us_ago]
    down = [node.name for node in nodes if node.state == NodeState.DOWN]
    if not (view.is_playground or view.shows_everything):  # an operator can't read a dead machine
        nodes = [node for node in nodes if node.name not in down]
    named_key = next((copy.name for copy in view.copies if copy.name), "")
    try:
        stored = {node.name: _read_node(inspector, node, keys, hides_times=hides_times) for node in nodes}
        stores = _pictures(stored, named_key, down, is_busy=has_traffic(session.level))
    except Exception as error:
        print_notice(tr("stores.failed", name=type(inspector).__name__, why=repr(error)))
        return view
    copies = tuple(_with_hint(copy, stored.get(copy.node, ())) for copy in view.copies)
    return replace(view, stores=stores, copies=copies)


def _followed_keys(session: Session) -> list[str]:
    """Return the stored keys of the player's latest requests, or else of one key that customers use."""
    service = session.service
    keys = list(dict.fromkeys(sent.request.key for sent in reversed(service.requests.recent)))[:FOLLOWED_KEYS]
    if not keys:
        keys = [(has_traffic(session.level) and watched_key(session)) or followed_key(service)]
    return [part for key in keys for part in service.workload.sequential.keys(service.workload.final, key, None)]


def _read_node(inspector: ReplicaInspector, node: NodeView, keys: Sequence[str], *, hides_times: bool) -> list[Stored]:
    """Return what a node stores, or has on its disk if it is down. Raise TypeError if an item can't be drawn."""
    read = inspector.on_disk if node.state == NodeState.DOWN else inspector.stored
    items = list(read(node.name, keys))
    for item in items:
        if not isinstance(item, Stored):
            raise TypeError(tr("stores.not-a-shape", item=repr(item)))
    if not items and node.tail and node.state != NodeState.DOWN:  # its `NodeStatus` has the terms, at least
        entries = {term: LogEntry(term, UNNAMED_ENTRY) for term in dict.fromkeys(node.tail)}
        return [Log([entries[term] for term in node.tail], node.committed or None, node.tail_from + 1)]
    if hides_times:
        return [item._replace(at_us=None, number=None) if isinstance(item, Stamped) else item for item in items]
    return items


def _pictures(
    stored: Mapping[str, Sequence[Stored]], named_key: str, down: Collection[str], *, is_busy: bool
) -> dict[str, StorePicture]:
    """Return a picture for each node that stores something: its log, and lines for the rest."""
    logs = log_views(
        {name: item for name, items in stored.items() for item in items if isinstance(item, Log)}, is_busy=is_busy
    )
    pictures = {}
    for name, items in stored.items():
        if items:
            lines = disk_lines(items) if name in down else store_lines(items, named_key)
            pictures[name] = StorePicture(logs.get(name), tuple(lines), is_disk=name in down)
    return pictures


def _with_hint(copy: CopyPicture, items: Sequence[Stored]) -> CopyPicture:
    """A stand-in has no copy of the key, but it would be wrong to say that it doesn't store it."""
    if copy.foreign_key and any(isinstance(item, Hint) and item.key == copy.foreign_key for item in items):
        return copy._replace(values=(tr("stores.stands-in"), "–"))
    return copy
