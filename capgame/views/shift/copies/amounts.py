"""Pictures of data that adds up over all keys: a stock with a limit, a count, or a collection of items.

What the replicas share is worked out from their values, never from the history, which knows of hidden updates too.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from capgame.game.holdings import KeyCopies
from capgame.game.service import Service
from capgame.i18n import tr
from capgame.sim.workloads.copies.reader import PictureKind
from capgame.views.copy_picture import REMOVAL_SIGN, CopyPicture, Count, Mark, Part, Scale
from capgame.views.shift.copies.counts import count_parts, format_amount, make_count
from capgame.views.shift.copies.sight import GRACE_US, Sight, Standing, UpdatesByStanding
from capgame.views.wording.values import describe_total, item_names

NAMED_ITEMS = 80  # of each part; more than the largest chip has room for


class Block(NamedTuple):
    standing: Standing
    size: int
    names: tuple[str, ...] = ()
    removes: bool = False

    @property
    def takes_room(self) -> bool:
        """Whether these updates are in some copy, and so use up stock."""
        return bool(self.standing.holders) and self.standing.mark is not Mark.REFUNDED and not self.removes

    @property
    def frees_room(self) -> bool:
        return bool(self.standing.holders) and self.standing.mark is not Mark.REFUNDED and self.removes

    def part_at(self, node: str) -> Part:
        return Part(self.standing.mark_at(node), self.size, self.names)


class Totals(NamedTuple):
    """Of all copies together. One key may be over its limit while another has room."""

    used: int
    free: int = 0
    over: int = 0


def amount_pictures(sight: Sight) -> Iterator[CopyPicture]:
    """Yield a picture of each replica's total, which marks the updates that it has and lacks if those are known."""
    reader = sight.service.workload.reader
    untouched = KeyCopies(dict.fromkeys(sight.nodes, reader.spec.initial))
    copies = {key: sight.tracker.copies.get(key, untouched) for key in sight.keys}
    levels: dict[str, list[int]] = {}  # by node, one for each of its keys
    for key_copies in copies.values():
        for node, value in key_copies.values.items():
            levels.setdefault(node, []).append(reader.level(value))
    if all(key_copies.is_known for key_copies in copies.values()):
        yield from _marked_pictures(sight, copies, levels)
        return
    replica_sets = {frozenset(key_copies.values) for key_copies in copies.values()}
    is_sharded = len(replica_sets) > 1  # then totals can't be compared
    for picture in _value_pictures(sight, levels):
        yield picture._replace(parts=(), beyond=None) if is_sharded else picture


def add_up(service: Service, levels: Iterable[int]) -> Totals:
    capacity, levels = service.workload.reader.capacity, list(levels)
    if capacity is None:
        return Totals(sum(levels))
    over = sum([level - capacity for level in levels if level > capacity])
    return Totals(sum(levels), capacity * len(levels) - sum(levels) + over, over)


def describe_levels(service: Service, levels: Sequence[int]) -> tuple[str, ...]:
    totals = add_up(service, levels)
    amount = totals.used if service.workload.reader.capacity is None else totals.free - totals.over
    if service.workload.reader.limit and totals.over:  # another event's free seats are no help
        amount = -totals.over
    brief = [tr("workloads.tickets-free", amount=amount)] if service.workload.reader.limit and amount >= 0 else []
    return describe_total(service, amount), *brief, format_amount(amount, money=service.workload.words.money)


def find_blocks(service: Service, groups: UpdatesByStanding) -> list[Block]:
    """Size each group of updates, separating those that take room from cancellations, deposits and transfers."""
    reader, operations = service.workload.reader, service.judge.history.operations
    blocks = []
    for standing, by_key in groups.items():
        rises: dict[int, int] = {}
        for key, ids in by_key.items():
            own = {op_id: reader.direction * reader.amount(operations[op_id - 1], key) for op_id in ids}
            rises |= own | {op_id: -abs(own[op_id]) for op_id in own.keys() & rises.keys()}
        for removes in (False, True):
            if chosen := [op_id for op_id, rise in rises.items() if rise and (rise < 0) == removes]:
                block = Block(standing, abs(sum(map(rises.__getitem__, chosen))), removes=removes)
                blocks.append(_with_names(service, block, chosen) if reader.picture is PictureKind.ITEMS else block)
    return blocks


def compose(
    service: Service,
    node: str,
    totals: Totals,
    blocks: Sequence[Block],
    shared_names: tuple[str, ...] = (),
    shares: Mapping[str, int] | None = None,
) -> CopyPicture:
    """Put what all have first, then the other updates in use, those in no copy, the free room, and what freed it."""
    reader, money = service.workload.reader, service.workload.words.money
    used = [block.part_at(node) for block in blocks if block.takes_room]
    unplaced = [block.part_at(node) for block in blocks if not block.takes_room]
    returned = [part for part in unplaced if part.mark is Mark.RETURNED]
    used.insert(0, Part(Mark.SHARED, max(0, totals.used - _size(used) - _size(returned)), shared_names))
    if reader.capacity is None:
        parts = (*used, *unplaced)
        return CopyPicture(node, (), Scale.GROWING, parts, counts=count_parts(parts, money=money))
    inside, over = _split(used, _size(used) - totals.over)
    refunded = [part for part in unplaced if part.mark is Mark.REFUNDED]
    freeing = [block.part_at(node) for block in blocks if block.frees_room]
    fitting, outside = _split((block.part_at(node) for block in blocks if not block.standing.holders), totals.free)
    room = totals.free - _size(fitting)
    room = max(room - _size(freeing), min(1, room))
    owned = (Part(Mark.SHARE if name == node else Mark.FREE, max(0, share)) for name, share in (shares or {}).items())
    free, _ = _split([*owned, Part(Mark.FREE, room)], room)
    parts, beyond = (
        (*inside, *fitting, *free, *freeing),
        (*(part._replace(is_over=True) for part in over), *outside, *refunded),
    )
    return CopyPicture(node, (), Scale.WHOLE, parts, beyond, count_parts((*parts, *beyond), money=money))


def _marked_pictures(
    sight: Sight, copies: Mapping[str, KeyCopies], levels: Mapping[str, Sequence[int]]
) -> Iterator[CopyPicture]:
    """Draw the total of all copies together for each replica, marked with the updates that it has and lacks."""
    service = sight.service
    filled = {key: _filled_levels(service, key_copies) for key, key_copies in copies.items() if key_copies.values}
    totals = add_up(service, (min(by_node.values()) for by_node in filled.values()))
    blocks = _all_blocks(sight, filled)
    names = _shared_names(sight, copies.values()) if service.workload.reader.picture is PictureKind.ITEMS else ()
    shares = {node: sum(held) for node in levels if (held := sight.probe.inspector.shares(node)) is not None}
    counts_free_stock = shares and totals.free and not (totals.over or sight.hidden)
    for node, node_levels in levels.items():
        picture = compose(service, node, totals, blocks, names, shares)
        counts = [_beside_own_value(service, count, node_levels) for count in picture.counts]
        if counts_free_stock:
            counts.append(make_count(Mark.FREE, totals.free, money=service.workload.words.money))
        view = sight.nodes[node]
        values = (view.holds, view.holds_figure) if node in shares else describe_levels(service, node_levels)
        yield picture._replace(values=values, counts=tuple(counts))


def _all_blocks(sight: Sight, filled: Mapping[str, Mapping[str, int]]) -> list[Block]:
    """Return the blocks of the known updates and, for an amount, of the unconfirmed ones that `filled` levels show."""
    blocks = find_blocks(sight.service, sight.groups)
    if sight.service.workload.reader.picture is PictureKind.AMOUNT:
        for key, levels in filled.items():
            for block in _unconfirmed_blocks(sight, key, levels):
                blocks = _with_block(blocks, block)
    return blocks


def _beside_own_value(service: Service, count: Count, levels: Sequence[int]) -> Count:
    """Label the oversold count as that of all copies, if this copy's own value is another oversold count."""
    if count.mark is not Mark.OVER or not service.workload.reader.limit:
        return count
    if add_up(service, levels).over in (0, count.number):
        return count
    return count._replace(label=tr("copies.count-over-in-all", figure=count.figure))


def _filled_levels(service: Service, copies: KeyCopies) -> dict[str, int]:
    """Return each copy's level with its gaps filled. They then differ only in updates that are not acknowledged."""
    reader, operations = service.workload.reader, service.judge.history.operations
    levels = {node: reader.level(value) for node, value in copies.values.items()}
    for key, ids, holders, lacking in copies.gaps:
        if holders:
            certain = ids - service.holdings.indexes[key].doubtful  # or a seat that is resold would count twice
            rise = reader.direction * sum(reader.amount(operations[op_id - 1], key) for op_id in certain)
            for node in lacking:
                levels[node] += rise
    return levels


def _unconfirmed_blocks(sight: Sight, key: str, levels: Mapping[str, int]) -> Iterator[Block]:
    """Yield what one side of a cut has applied without a confirmation, as when the cut swallowed the reply.

    If such updates go both ways, the levels don't tell which side has them, and nothing is yielded.
    """
    steps = sorted({*levels.values()})
    if len(steps) < 2:
        return
    reader, index = sight.service.workload.reader, sight.tracker.indexes[key]
    falls = {reader.direction * reader.amount(op, key) < 0 for op in index.undecided.values()}
    if len(falls) != 1 or index.doubtful or not _may_hold_unconfirmed(sight, key, levels):
        return
    (removes,) = falls
    for low, high in pairwise(steps):
        holders = {node for node, level in levels.items() if (level <= low) == removes}
        lacking = frozenset(node for node in levels.keys() - holders if holders.isdisjoint(sight.nodes[node].hears))
        if lacking:
            yield Block(Standing(Mark.MISSING, frozenset(levels) - lacking, lacking), high - low, removes=removes)


def _may_hold_unconfirmed(sight: Sight, key: str, nodes: Iterable[str]) -> bool:
    """Return whether one of these replicas has applied an unconfirmed update, or doesn't say what it has applied.

    Levels can also differ for other reasons, as after a wipe.
    """
    unconfirmed = {op.id for op in sight.tracker.indexes[key].undecided.values()}
    for node in nodes:
        applied = sight.probe.applied(node, key)
        if applied is None or not unconfirmed.isdisjoint(applied):
            return True
    return False


def _with_block(blocks: Sequence[Block], extra: Block) -> list[Block]:
    for index, block in enumerate(blocks):
        if (block.standing, block.removes) == (extra.standing, extra.removes):
            return [*blocks[:index], block._replace(size=block.size + extra.size), *blocks[index + 1 :]]
    return [*blocks, extra]


def _with_names(service: Service, block: Block, ids: Sequence[int]) -> Block:
    items = [service.judge.history.operations[op_id - 1].value for op_id in sorted(ids)[:NAMED_ITEMS]]
    if block.removes and block.standing.mark is Mark.LOST:
        return Block(block.standing._replace(mark=Mark.RETURNED), block.size, item_names(service, items))
    return block._replace(names=item_names(service, items, REMOVAL_SIGN * block.removes))


def _shared_names(sight: Sight, copies: Iterable[KeyCopies]) -> tuple[str, ...]:
    """Name the oldest items that every copy has, so that the names stay in place."""
    operations = sight.service.judge.history.operations
    items = set().union(*(set.intersection(*map(set, own.values.values())) for own in copies if own.values))
    for by_key in sight.groups.values():
        items.difference_update(operations[op_id - 1].value for ids in by_key.values() for op_id in ids)
    return item_names(sight.service, sorted(items)[:NAMED_ITEMS])


def _value_pictures(sight: Sight, levels: Mapping[str, Sequence[int]]) -> Iterator[CopyPicture]:
    """Draw each copy's own total on a common scale. Which updates it has is unknown, so nothing is marked."""
    service, capacity = sight.service, sight.service.workload.reader.capacity
    totals = _without_lag(sight, {node: max(0, sum(own)) for node, own in levels.items()})
    limit = max(totals.values()) if capacity is None else capacity * max(map(len, levels.values()))
    steps = list(pairwise(sorted({0, limit, *totals.values()})))
    for node, total in totals.items():
        parts, rest = _split(
            [Part(Mark.AMOUNT if high <= total else Mark.FREE, high - low) for low, high in steps], limit
        )
        picture = CopyPicture(node, describe_levels(service, levels[node]), parts=tuple(parts))
        beyond = tuple(part._replace(is_over=part.mark is Mark.AMOUNT) for part in rest)
        yield picture if capacity is None else picture._replace(scale=Scale.WHOLE, beyond=beyond)


def _without_lag(sight: Sight, totals: Mapping[str, int]) -> dict[str, int]:
    """Level the totals of connected replicas that are no further apart than the latest updates explain."""
    service = sight.service
    operations = service.judge.history.operations
    recent = [operations[op_id - 1] for op_id in sight.tracker.acknowledged_since(service.timeline.now - GRACE_US)]
    updates = (op for op in (*recent, *sight.tracker.pending) if op.asked not in sight.hidden)
    slack = sum(abs(service.workload.reader.amount(op, op.key)) for op in updates)
    return {
        node: max(other for peer in (node, *sight.nodes[node].hears) if (other := totals.get(peer, 0)) <= total + slack)
        for node, total in totals.items()
    }


def _size(parts: Iterable[Part]) -> int:
    return sum(part.size for part in parts)


def _split(parts: Iterable[Part], size: int) -> tuple[list[Part], list[Part]]:
    """Return the first `size` units and the rest, without empty parts."""
    first, rest = [], []
    for part in parts:
        taken = max(0, min(size, part.size))
        size -= taken
        if taken:
            first.append(part._replace(size=taken))
        if taken < part.size:
            rest.append(part._replace(size=part.size - taken))
    return first, rest
