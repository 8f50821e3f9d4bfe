"""The words for stored values and their version vectors."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.strategies.stored import Stamped
from capgame.values.vector import actor_count, add_dot

LISTED_ELEMENTS = 4


def format_stored_value(value: object) -> str:
    """Format a value. A tuple shows only its last few elements, in brackets."""
    if not isinstance(value, tuple):
        return str(value)
    rest = "…" if len(value) > LISTED_ELEMENTS else ""
    return f"[{rest}{' '.join(map(str, value[-LISTED_ELEMENTS:]))}]"


def format_sibling(version: Stamped) -> str:
    """Return `7 [n1:2 n3:1]`, or `7 (n1)` if it has no version vector."""
    origin = format_vector(version) or f"({version.writer})"
    return f"{format_stored_value(version.value)} {origin}"


def format_vector(version: Stamped, actors: Sequence[str] = ()) -> str:
    """Return `[n1:2 n3:1]`, or only the counts of `actors`, as `[2,1]`. Return "" if it has no vector.

    A write that missed an earlier one of the same actor keeps its dot apart: `[n1:1]+n1:3`.
    """
    if version.dot is None or version.seen is None:
        return ""
    dot = version.dot
    if dot.number == actor_count(version.seen, dot.actor) + 1:
        vector = add_dot(version.seen, dot)
        suffix = ""
    else:
        vector = version.seen
        suffix = f"+{_format_count(dot.actor, dot.number)}"
    if actors:
        counts = ",".join(str(actor_count(vector, actor)) for actor in actors)
    else:
        counts = " ".join(_format_count(actor, count) for actor, count in vector)
    return f"[{counts}]{suffix}"


def list_actors(versions: Sequence[Stamped]) -> list[str]:
    """Return the actors in any of the versions' vectors, in order."""
    actors = {actor for version in versions for actor, _ in version.seen or ()}
    return sorted(actors | {version.dot.actor for version in versions if version.dot})


def _format_count(actor: str, count: int) -> str:
    """Return `n1:3`. A node that has restarted counts under a new name: `n1.2:1`."""
    return f"{actor.removesuffix('.1')}:{count}"
