"""Asks the inspector what the nodes in sight store. A monitor can't see that, so there is nothing in fog."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from capgame.game.replica_reports import ReplicaProbe
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.level import has_traffic
from capgame.runtime.user_errors import print_notice
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.stored import Amounts, Hint, Log, Stamped, Stored, Waiting
from capgame.values.log import LogEntry
from capgame.values.units import SECOND_US
from capgame.views.copy_picture import CopyPicture
from capgame.views.shift.replica_data import watched_key
from capgame.views.shift.stores.cells import count_held_updates, key_cell
from capgame.views.shift.stores.logs import describe_no_op, describe_waiting_entries, log_views
from capgame.views.shift.view import NodeState, NodeView, ShiftView
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.store_picture import StoreCell, StorePicture
from capgame.views.wording.values import followed_key, stored_keys

MAX_KEYS = 8  # a wide table has room for about this many
RECENT_OVERWRITE_US = 10 * SECOND_US  # under traffic a log grows past an overwrite before anybody has seen that

StoredByNode = Mapping[str, Sequence[Stored]]


def with_stores(view: ShiftView, session: Session) -> ShiftView:
    """Add a picture of what each visible replica stores, such as its log, versions and hints.

    The inspector may be the user's own. If its answer can't be drawn, print a notice and leave the view as it is.
    """
    visibility = VisibilityFilter(session)
    if view.stores or not visibility.shows_protocol:
        return view
    inspector = session.service.inspector
    keys = _keys_of_interest(session)
    hides_times = any(active.fault.spec.shifts_clock for active in visibility.unseen_faults)
    nodes = [node for node in view.nodes if node.name in session.cluster.copies and not node.seen_us_ago]
    if not (view.is_playground or view.shows_everything):  # an operator can't read a dead machine
        nodes = [node for node in nodes if node.state != NodeState.DOWN]
    try:
        stored = {node.name: _read_node(inspector, node, keys, hides_times=hides_times) for node in nodes}
        stores = _pictures(session, nodes, stored, keys)
    except Exception as error:
        print_notice(tr("stores.failed", name=type(inspector).__name__, why=repr(error)))
        return view
    copies = tuple(_with_hint(copy, stored.get(copy.node, ())) for copy in view.copies)
    return replace(view, stores=stores, copies=copies)


def _keys_of_interest(session: Session) -> list[str]:
    """Return the stored keys of the player's latest requests, and then some that customers use."""
    service = session.service
    workload = service.workload
    names = [sent.request.key for sent in reversed(service.requests.recent)]
    customer_keys = []
    if has_traffic(session.level):
        customer_keys = stored_keys(service)[:MAX_KEYS] or _latest_fresh_keys(session)
        if len(customer_keys) == MAX_KEYS and (watched := watched_key(session)):
            names.append(watched)  # of many keys, the first few may never be written during a fault
    if not (names or customer_keys):
        names = [followed_key(service)]
    keys = [part for name in names for part in workload.sequential.keys(workload.final, name, None)]
    return list(dict.fromkeys((*keys, *customer_keys)))[:MAX_KEYS]


def _latest_fresh_keys(session: Session) -> list[str]:
    """Return the newest keys of a workload in which every write has a key of its own."""
    latest = session.judge.history.operations[-MAX_KEYS:]
    return list(dict.fromkeys(operation.key for operation in reversed(latest)))


def _read_node(inspector: ReplicaInspector, node: NodeView, keys: Sequence[str], *, hides_times: bool) -> list[Stored]:
    """Return what a node stores, or has on its disk if it is down. Raise TypeError if an item can't be drawn."""
    read = inspector.on_disk if node.state == NodeState.DOWN else inspector.stored
    items = list(read(node.name, keys))
    for item in items:
        if not isinstance(item, Stored):
            raise TypeError(tr("stores.not-a-shape", item=repr(item)))
    if not items and node.tail and node.state != NodeState.DOWN:  # its `NodeStatus` has the terms, at least
        entries = {term: LogEntry(term, None) for term in dict.fromkeys(node.tail)}
        return [Log([entries[term] for term in node.tail], node.committed or None, node.tail_from + 1)]
    if hides_times:
        return [item._replace(at_us=None, number=None) if isinstance(item, Stamped) else item for item in items]
    return items


def _pictures(
    session: Session, nodes: Sequence[NodeView], stored: StoredByNode, keys: Sequence[str]
) -> dict[str, StorePicture]:
    """Return a picture for every node, or for none if nothing is known of any."""
    is_busy = has_traffic(session.level)
    logs = {name: item for name, items in stored.items() for item in items if isinstance(item, Log)}
    truncated_at = session.cluster.evidence.truncated_at
    just_truncated = [name for name, at in truncated_at.items() if session.now - at < RECENT_OVERWRITE_US]
    views = log_views(logs, just_truncated, is_busy=is_busy)
    cells = _cells(session, stored, keys, has_logs=bool(logs))
    if not logs and not any(cell.texts for row in cells.values() for cell in row.values()):
        return {}
    pictures = {}
    for node in nodes:
        log = logs.get(node.name)
        is_disk = node.state == NodeState.DOWN
        notes = count_held_updates(stored[node.name], keys[0])
        if log is not None and not is_busy:  # under traffic some entry is nearly always waiting
            notes = notes or describe_waiting_entries(log) or describe_no_op(log)
        pictures[node.name] = StorePicture(_term(node, log), views.get(node.name), cells[node.name], notes, is_disk)
    return pictures


def _term(node: NodeView, log: Log | None) -> int | str | None:
    term: object = node.epoch if node.epoch_letter else None
    if node.state == NodeState.DOWN:
        term = None if log is None else log.term
    return term if term is None or isinstance(term, int) else str(term)


def _cells(
    session: Session, stored: StoredByNode, keys: Sequence[str], *, has_logs: bool
) -> dict[str, dict[str, StoreCell]]:
    """Return each node's cells: its amounts, and its versions of the keys.

    Where the inspector reports no version, the replica's plain value is shown, unless a log or amounts stand for it.
    """
    everything = [item for items in stored.values() for item in items]
    labels = list(dict.fromkeys(str(item.label) for item in everything if isinstance(item, Amounts)))
    shows_plain_values = not (has_logs or labels)
    reported = [item.key for item in everything if isinstance(item, Stamped | Hint | Waiting)]
    followed = [key for key in keys if shows_plain_values or key in reported]
    columns = list(dict.fromkeys((*followed, *reported)))
    probe = ReplicaProbe(session.service)
    cells = {}
    for name, items in stored.items():
        row = {}
        for key in (*labels, *columns[:MAX_KEYS]):
            has_value = shows_plain_values and name in probe.nodes and probe.stores(name, key)
            row[str(key)] = key_cell(items, key, probe.value(name, key) if has_value else None)
        cells[name] = row
    return cells


def _with_hint(copy: CopyPicture, items: Sequence[Stored]) -> CopyPicture:
    """A stand-in has no copy of the key, but it would be wrong to say that it doesn't store it."""
    if copy.foreign_key and any(isinstance(item, Hint) and item.key == copy.foreign_key for item in items):
        return copy._replace(values=(tr("stores.stands-in"), "–"))
    return copy
