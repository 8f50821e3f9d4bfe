"""The versions that a replica stores for a key with concurrent writers, and how they merge.

There are two conflict rules:

- By context (Dynamo, section 4.4; dotted version vector sets, Almeida, Baquero, Gonçalves, Preguiça & Fonte 2014). A
  write replaces the versions that its writer had seen. Concurrent versions are kept side by side as siblings.
- By clock (last writer wins; Johnson & Thomas 1975, Cassandra). Only the version with the latest wall-clock time
  survives, with ties broken by dot. Causality is ignored, so the clock that is furthest ahead wins.

Under either rule merging is a join, so order and repetition do not matter. The exception is an operator's
reconciliation (`collapse_versions`), which supersedes every version that it saw, whatever its time. If one of those had
already defeated an unseen version on some replica, that version stays lost there until another replica supplies it.
"""

from __future__ import annotations

from typing import Any, NamedTuple

from capgame.values.vector import EMPTY_VECTOR, Dot, VersionVector, actor_count, add_dot, covers_dot, join_vectors
from capgame.values.wire import format_value, wire


@wire("Sibling", "at dot value")
class Sibling(NamedTuple):
    """One written value, with the writer's wall-clock time in microseconds and the write's dot."""

    at: int
    dot: Dot
    value: Any

    def __repr__(self) -> str:
        return f"{format_value(self.value)}@{self.at}/{self.dot.actor}.{self.dot.number}"


@wire("Cell", "context settled versions")
class VersionSet(NamedTuple):
    """The state of one key on one replica.

    `versions` holds the live versions, greatest dot first. `context` covers all writes seen, and `settled` covers those
    superseded by a reconciliation.
    """

    context: VersionVector
    settled: VersionVector
    versions: tuple[Sibling, ...]

    def __repr__(self) -> str:
        seen = ",".join([f"{actor}.{count}" for actor, count in self.context])
        return f"{'|'.join(map(repr, self.versions))}<{seen}{'!' if self.settled else ''}>"


EMPTY_VERSION_SET = VersionSet(EMPTY_VECTOR, EMPTY_VECTOR, ())


def merge_versions(one: VersionSet, other: VersionSet, by_clock: bool) -> VersionSet:
    """Merge two replicas' states of a key, by last-writer-wins if `by_clock` and otherwise by context."""
    if one == other and not (by_clock and len(one.versions) > 1):
        return one
    settled = join_vectors(one.settled, other.settled)
    if by_clock:
        alive = one.versions + other.versions
    else:
        # If one side has seen a version but no longer holds it, that version was overwritten.
        kept = [
            version
            for version in one.versions
            if version in other.versions or not covers_dot(other.context, version.dot)
        ]
        alive = (
            *kept,
            *[
                version
                for version in other.versions
                if not (version in one.versions or covers_dot(one.context, version.dot))
            ],
        )
    if settled:
        alive = tuple([version for version in alive if not covers_dot(settled, version.dot)])
    if len(alive) > 1:
        alive = (last_written(alive),) if by_clock else _sort_by_dot(alive)
    return VersionSet(join_vectors(one.context, other.context), settled, alive)


def write_version(base: VersionSet, seen: VersionVector, actor: str, at: int, value: Any, by_clock: bool) -> VersionSet:
    """Return `base` with a new write by `actor`, which replaces the versions covered by `seen`.

    `base` must include all the actor's earlier writes to the key, so that its dots have no gap.
    """
    dot = Dot(actor_count(base.context, actor) + 1, actor)
    concurrent = () if by_clock else tuple(version for version in base.versions if not covers_dot(seen, version.dot))
    return VersionSet(add_dot(base.context, dot), base.settled, _sort_by_dot((*concurrent, Sibling(at, dot, value))))


def collapse_versions(cell: VersionSet, actor: str, at: int, value: Any) -> VersionSet:
    """Replace all versions with a single new one, regardless of their timestamps."""
    dot = Dot(actor_count(cell.context, actor) + 1, actor)
    return VersionSet(add_dot(cell.context, dot), join_vectors(cell.settled, cell.context), (Sibling(at, dot, value),))


def last_written(versions: tuple[Sibling, ...]) -> Sibling:
    """Return the version with the latest wall-clock time."""
    return max(versions)  # by time, then by dot, which is unique


def _sort_by_dot(versions: tuple[Sibling, ...]) -> tuple[Sibling, ...]:
    return tuple(sorted(versions, key=lambda version: version.dot, reverse=True)) if len(versions) > 1 else versions
