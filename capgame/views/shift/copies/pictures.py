"""Chooses the picture for a workload, and falls back on what a monitor reports."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence

from capgame.i18n import tr
from capgame.sim.workloads.copies.reader import PictureKind
from capgame.views.copy_picture import CopyPicture, Mark, Part
from capgame.views.shift.copies.amounts import amount_pictures
from capgame.views.shift.copies.counts import count_parts
from capgame.views.shift.copies.locks import lock_pictures
from capgame.views.shift.copies.registers import key_pictures, with_named_value, write_pictures
from capgame.views.shift.copies.sight import Sight
from capgame.views.shift.copies.stale_reads import replicas_with_allowed_stale_reads
from capgame.views.shift.view import NodeView
from capgame.views.wording.values import format_value

MAX_KEY_CELLS = 200  # of more keys, only those that were written are drawn
NORMAL_LAG_ENTRIES = 5  # this many may simply be in flight


def copy_pictures(sight: Sight) -> tuple[CopyPicture, ...]:
    """Return a picture for each replica in sight."""
    if not sight.is_readable:
        return reported_pictures(list(sight.nodes.values()))
    workload = sight.service.workload
    count = workload.demand.parameters[workload.words.keys]
    is_crowded = count is None or (count > MAX_KEY_CELLS and workload.reader.picture is PictureKind.KEYS)
    build = write_pictures if is_crowded and sight.has_traffic else _BUILDERS[workload.reader.picture]
    key = sight.named_key
    pictures = (with_named_value(sight, picture, key) if key else picture for picture in build(sight))
    stale = replicas_with_allowed_stale_reads(sight)
    return tuple(picture._replace(serves_stale=True) if picture.node in stale else picture for picture in pictures)


def reported_pictures(nodes: Sequence[NodeView]) -> tuple[CopyPicture, ...]:
    """Return only how much each node says it has: in fog, or under a strategy that shows no copies."""
    longest = max((node.newest or 0 for node in nodes), default=0)
    pictures = []
    for node in nodes:
        if node.holds and node.age_us:  # its share, as the monitor saw it
            pictures.append(CopyPicture(node.name, (node.holds, node.holds_figure)))
        elif node.newest is not None and node.role != "resource":
            missing = -node.lag if -node.lag > NORMAL_LAG_ENTRIES else 0
            gap = longest - node.newest
            parts = Part(Mark.AMOUNT, node.newest), Part(Mark.MISSING if missing else Mark.ABSENT, gap)
            values = _describe_progress(node.newest, counts_updates=bool(node.epoch_letter))
            pictures.append(CopyPicture(node.name, values, parts=parts, counts=count_parts(parts)))
    return tuple(pictures)


def _describe_progress(newest: int, *, counts_updates: bool) -> tuple[str, ...]:
    """Return the wordings of a node's number of updates, or else of its newest version, longest first."""
    figure = f"{newest:,}"
    if counts_updates:
        return tr("ledger.updates", count=newest), tr("copies.has", figure=figure), figure
    return tr("display.value-version", number=newest), f"#{newest}", figure


def _plain_values(sight: Sight) -> Iterator[CopyPicture]:
    for node in sight.nodes:
        if (value := sight.probe.value(node, sight.keys[0])) is not None:
            yield CopyPicture(node, (format_value(sight.service, value),))


_BUILDERS: dict[PictureKind, Callable[[Sight], Iterable[CopyPicture]]] = {
    PictureKind.VALUE: _plain_values,
    PictureKind.AMOUNT: amount_pictures,
    PictureKind.ITEMS: amount_pictures,
    PictureKind.KEYS: key_pictures,
    PictureKind.LOCKS: lock_pictures,
}
