"""Pictures of locks: who each replica thinks holds them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from capgame.i18n import tr
from capgame.values.sequential import LockState
from capgame.views.copy_picture import CopyPicture, Mark, Part, Scale
from capgame.views.shift.copies.counts import count_parts
from capgame.views.shift.copies.sight import Sight
from capgame.views.shift.view import NodeState


def lock_pictures(sight: Sight) -> Iterator[CopyPicture]:
    """Yield a picture of each replica with a cell for each lock, named for the worker that holds it there."""
    keys = sight.keys
    worker_groups = [worker_group.by_name.values() for worker_group in sight.service.worker_groups]
    workers = {worker.process: worker.name for worker_group in worker_groups for worker in worker_group}
    if len(worker_groups) == 1:  # the region's name tells nothing
        workers = {process: name.rpartition("-")[2] for process, name in workers.items()}
    states = {node: sight.probe.states(node, keys) for node in sight.nodes}
    states = {node: locks for node, locks in states.items() if all(isinstance(lock, LockState) for lock in locks)}
    marks = [_marks(sight, dict(zip(states, locks, strict=True))) for locks in zip(*states.values(), strict=True)]
    for node, locks in states.items():
        # A worker that gave up on a request goes on as another process, and no longer knows of its lock.
        holders = [workers.get(lock.worker, "?") if lock.worker else tr("things.free") for lock in locks]
        parts = tuple(
            Part(row[node], 1, (holder,), int(Mark.MISSING in row.values()))
            for row, holder in zip(marks, holders, strict=True)
        )
        held = sum(bool(lock.worker) for lock in locks)
        counts = [tr("copies.locks", held=held, total=len(keys)), tr("copies.locks-short", held=held)]
        values = holders if len(keys) == 1 else counts
        yield CopyPicture(node, tuple(values), Scale.NAMED_KEYS, parts, counts=count_parts(parts))


def _marks(sight: Sight, locks: Mapping[str, LockState]) -> dict[str, Mark]:
    """A replica misses a lock's latest grant or release if it can't learn of it from one that has it."""
    versions = {node: (lock.token, not lock.worker) for node, lock in locks.items()}
    current = {node for node, version in versions.items() if version == max(versions.values())}
    others = (sight.nodes[node] for node in locks if node not in current)
    if behind := {node.name for node in others if current.isdisjoint(node.hears) or node.state is NodeState.PAUSED}:
        return {node: Mark.MISSING if node in behind else Mark.AHEAD for node in locks}
    return {node: Mark.SHARED if lock.worker else Mark.FREE for node, lock in locks.items()}
