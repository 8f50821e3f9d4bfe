"""Checks the pictures of the copies against the replicas themselves, by a plain pass over the whole history.

An update that is less than a second old may be on its way, and one that a log has stored may not be applied yet. So
a count has two bounds. In a week, the map leaves out what earlier nights lost (see docs/week.md).
"""

from __future__ import annotations

import re

from capgame.render.copies.cells import fit_picture, name_width
from capgame.values.sequential import Bank, Cart, Counter, Feed, Register, Tickets
from capgame.views.copy_picture import Mark

ON_ITS_WAY_US = 1_000_000
NOT_HELD = (Mark.MISSING, Mark.WAITING, Mark.LOST, Mark.RETURNED)
GRIDS = ((12, 1), (25, 1), (36, 5), (56, 9))


def check_pictures(truth, view, report):
    service = truth.service(view.product)
    report.add("picture: customer", str(view.customer), _false_customer(service, view))
    if view.fog or not view.copies:
        return
    report.add("picture: places", view.level, _misplaced(view.copies))
    report.add("picture: called well", view.headline.tag, _called_well(view))
    if any(part.mark is Mark.AMOUNT for picture in view.copies for part in picture.parts):
        return
    nodes = {picture.node: service.cluster.machines[picture.node].node for picture in view.copies}
    sees_all = not any(node.seen_us_ago for node in view.nodes)
    report.add("picture: up to date", view.level, _current_but_different(service, view.copies, nodes))
    gaps = {name: _gaps(service, name, node) for name, node in nodes.items()}
    gaps = _without_earlier_losses(service, gaps, truth.lost_by_dusk.get(view.product, set()))
    for picture in view.copies:
        report.add("picture: gaps", str(picture.counts), _miscounted(service, view.now, picture, gaps, sees_all))
        report.add("picture: stock", str(picture.counts), _wrong_stock(service, picture, nodes))


def lost_updates(service):
    """Return the acknowledged updates that no running replica holds now, as keys of `_gaps`."""
    nodes = {name: service.cluster.machines[name].node for name in service.cluster.copies}
    return _on_no_replica(service, {name: _gaps(service, name, node) for name, node in nodes.items() if node})


def _current_but_different(service, pictures, nodes):
    current = [own.node for own in pictures if re.fullmatch(r"(\d+) of \1 up to date", own.values[0])]
    spec, history = service.workload.sequential, service.judge.history.operations
    if len(current) < 2 or not isinstance(spec, Register):
        return
    for key in sorted({op.key for op in history}):
        values = {nodes[name].copy_of(key) for name in current if service.inspector.stores(name, key) is not False}
        if len(values) > 1:
            yield f"{current} have {values} for {key}"


def _acknowledged(service):
    reads = ("read", "list", "view", "balance")
    return [op for op in service.judge.history.operations if op.completion == "ok" and not op.no and op.f not in reads]


def _gaps(service, name, node):
    """Return {(unit, update's id): (weight, whether nothing else explains it)}. A unit is what a count counts."""
    spec, inspector, history = service.workload.sequential, service.inspector, service.judge.history.operations
    updates = [(key, op) for op in _acknowledged(service) for key in spec.keys(op.f, op.key, op.value)]
    values = {key: node.copy_of(key) for key in {key for key, _ in updates} if inspector.stores(name, key) is not False}
    updates = [(key, op) for key, op in updates if key in values]
    if isinstance(spec, Bank | Counter):
        applied = {key: inspector.reported_updates(name, key) for key in values}
        absent = (op for key, op in updates if op.id not in applied[key])
        return {(op.id, op.id): (op.value[1], False) if op.f == "transfer" else (op.value, True) for op in absent}
    if isinstance(spec, Tickets | Cart):
        last = {(key, op.value): op for key, op in updates}
        removed = {op.value for op in history if op.f in ("cancel", "remove")}
        added = {op.value: op.returned for _, op in updates if op.f in ("add", "reserve")}
        gaps = {}
        for (key, item), op in last.items():
            is_add = op.f in ("add", "reserve")
            if (item in values[key]) != is_add:
                gaps[op.id, op.id] = 1, item not in removed if is_add else added.get(item, op.called) < op.called
        return gaps
    if not isinstance(spec, Register | Feed):
        return None
    writes = {op.value[1] if op.f == "cas" else op.value: op for op in history if op.f != "read"}
    return {
        (key, op.id): (1, shown is None or (shown.completion == "ok" and shown.returned < op.called))
        for key, op in updates
        if (shown := writes.get(values[key])) is None or shown.id < op.id
    }


def _on_no_replica(service, gaps):
    """Return the gaps that every replica of their key has."""
    nowhere = set()
    for gap in set().union(*filter(None, gaps.values())):
        key = service.judge.history.operations[gap[1] - 1].key
        replicas = (name for name in gaps if service.inspector.stores(name, key) is not False)
        if all(gap in gaps[name] for name in replicas):
            nowhere.add(gap)
    return nowhere


def _without_earlier_losses(service, gaps, lost_by_dusk):
    """Return each replica's gaps, without the updates that were lost by dusk and have not come back since."""
    if not lost_by_dusk:
        return gaps
    still_lost = lost_by_dusk & _on_no_replica(service, gaps)
    return {name: {gap: own[gap] for gap in own if gap not in still_lost} for name, own in gaps.items()}


def _miscounted(service, now, picture, gaps, sees_all):
    own, history = gaps[picture.node], service.judge.history.operations
    if own is None:
        return
    pending = service.inspector.pending_updates(picture.node)
    doubtful = {gap for other in gaps.values() for gap, (_, is_certain) in other.items() if not is_certain}
    is_sharded = service.inspector.stores(picture.node, "k0") is not None
    nowhere = {gap for gap in own if is_sharded or all(gap in other for other in gaps.values())}

    def total(chosen):
        return sum({unit: own[unit, op_id][0] for unit, op_id in chosen}.values())

    overdue = {gap for gap in own if history[gap[1] - 1].ended <= now - ON_ITS_WAY_US and gap[1] not in pending}
    least = total(overdue - doubtful) - picture.number(Mark.LEAKED) if sees_all else 0
    logged = {op_id for name in gaps for op_id in service.inspector.pending_updates(name)}  # held, but not yet applied
    unseen = {gap for gap in nowhere if gap[1] not in logged}
    most = total(own if sees_all or is_sharded else own.keys() - unseen)
    most += _unconfirmed_elsewhere(service, picture.node, gaps)
    if not least <= (drawn := sum(map(picture.number, NOT_HELD))) <= most:
        yield f"{picture.node} draws {drawn} gaps, and has {least} to {most}"
    if sum(map(picture.number, NOT_HELD[1:])) > total(nowhere):
        yield f"only {total(nowhere)} are on no replica"


def _unconfirmed_elsewhere(service, name, names):
    """Return the size of the unacknowledged updates of an amount that this replica lacks and an unheard one has."""
    spec, cluster = service.workload.sequential, service.cluster
    unheard = [other for other in names if other != name and cluster.network.links[other, name].down]
    if not isinstance(spec, Bank | Counter | Tickets):
        return 0

    def has(node, op, key):
        if isinstance(spec, Tickets):
            return (op.value in (cluster.machines[node].node.copy_of(key) or ())) == (op.f == "reserve")
        return op.id in (service.inspector.reported_updates(node, key) or ())

    def size(op):
        if isinstance(spec, Tickets):
            return 1
        return op.value[1] if op.f == "transfer" else op.value

    return sum(
        size(op)
        for op in service.judge.history.operations
        if op.completion != "ok" and op.f not in ("read", "list", "balance")
        for key in spec.keys(op.f, op.key, op.value)
        if any(has(other, op, key) for other in unheard) and not has(name, op, key)
    )


def _wrong_stock(service, picture, nodes):
    spec = service.workload.sequential
    if not isinstance(spec, Tickets):
        return
    done = {(op.f, op.value) for op in _acknowledged(service)}
    cancelled = {op.value for op in service.judge.history.operations if op.f == "cancel"}
    least = most = 0
    for key in service.workload.stocks:
        tickets = set().union(*(node.copy_of(key) for node in nodes.values()))
        least += max(0, sum(("reserve", ticket) in done for ticket in tickets - cancelled) - spec.seats)
        most += max(0, len(tickets) - spec.seats)
    if not least <= picture.number(Mark.OVER) <= most:
        yield f"{least} to {most} seats are oversold"


def _misplaced(pictures):
    sizes = {tuple(part.size for part in (*picture.parts, *(picture.beyond or ()))) for picture in pictures}
    if len(sizes) > 1 or any(size < 0 for own in sizes for size in own):
        yield f"the parts have the sizes {sizes}"
    for picture in pictures:
        for width, rows in GRIDS:
            cells = fit_picture(picture, width, rows, name_width(pictures)).cells
            drawn = {cell.mark for cell in cells} | {Mark.OVER for cell in cells if cell.is_over}
            if hidden := [mark for mark in (Mark.OVER, *NOT_HELD[1:]) if picture.number(mark) and mark not in drawn]:
                yield f"{hidden} has no cell at {width}x{rows}"


def _called_well(view):
    if view.headline.tag == "ALL GOOD" and any(own.number(mark) for own in view.copies for mark in NOT_HELD):
        yield "a replica has gaps"


def _false_customer(service, view):
    if view.customer is None:
        return
    op = service.judge.history.operations[view.customer.operation - 1]
    if op.group != view.customer.group:
        yield f"the request came from {op.group}"
    if view.customer.is_wrong and (view.fog or any(node.seen_us_ago and node.role for node in view.nodes)):
        yield "wrong answers are hidden"
    if not view.customer.is_wrong and (op.in_time or (op.completion is None and view.now <= op.at + op.deadline_us)):
        yield "the request has not failed"
    charged = {charge.anomaly.operations[0] for charge in service.judge.charges}
    is_known = op.id in charged or op.id in service.judge.ticket_refunds.values()
    if view.customer.is_wrong and not is_known and not any(own.number(m) for own in view.copies for m in NOT_HELD[1:]):
        yield "no checker blames the request, and nothing is lost"
