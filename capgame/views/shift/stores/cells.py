"""Words everything that a node stores apart from its log, as one cell for each key."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.i18n import tr
from capgame.strategies.stored import Amounts, Hint, Stamped, Stored, Waiting
from capgame.values.units import SECOND_US
from capgame.views.store_picture import StoreCell
from capgame.views.wording.versions import format_sibling, format_stored_value, format_vector, list_actors

Wordings = tuple[str, ...]  # of one thing, longest first


def key_cell(items: Sequence[Stored], key: str, plain_value: object = None) -> StoreCell:
    """Return a key's versions, hints and waiting updates, and the amounts that have it as their label.

    `plain_value` stands in for a version.
    """
    versions = [item for item in items if isinstance(item, Stamped) and item.key == key]
    parts = []
    if len(versions) > 1:
        parts.append(_describe_siblings(versions))
    elif versions:
        parts.append(_describe_version(versions[0]))
    elif plain_value is not None:
        parts.append((format_stored_value(plain_value),))
    amounts = [item for item in items if isinstance(item, Amounts) and str(item.label) == key and item.by_node]
    parts += map(_describe_amounts, amounts)
    held = [item for item in items if isinstance(item, Hint | Waiting) and item.key == key]
    parts += map(_describe_held, held)
    return StoreCell(_join(parts), is_unsettled=len(versions) > 1 or bool(held))


def count_held_updates(items: Sequence[Stored], first_key: str) -> Wordings:
    """Count a node's hints, or else its waiting updates, if some are for a key that the table may have no room for."""
    if all(item.key == first_key for item in items if isinstance(item, Hint | Waiting)):
        return ()
    hints = [item for item in items if isinstance(item, Hint)]
    if hints:
        return (tr("stores.hints", count=len(hints)),)
    waiting = [item for item in items if isinstance(item, Waiting)]
    return (tr("stores.waiting", count=len(waiting)),)


def _join(parts: Sequence[Wordings]) -> Wordings:
    """Return the wordings of several things side by side, shortening them all in step."""
    texts = []
    for brevity in range(max(map(len, parts), default=0)):
        chosen = [wordings[min(brevity, len(wordings) - 1)] for wordings in parts]
        texts.append(", ".join(chosen))
    return tuple(texts)


def _describe_amounts(amounts: Amounts) -> Wordings:
    named = " ".join(f"{node}:{amount}" for node, amount in amounts.by_node.items())
    bare = "/".join(map(str, amounts.by_node.values()))
    return named, bare


def _describe_held(item: Hint | Waiting) -> Wordings:
    value = format_stored_value(item.value)
    if isinstance(item, Hint):
        return tr("stores.hint", node=item.home, update=value), f"{value} → {item.home}", f"→{item.home}"
    return tr("stores.waits", update=value, cause=item.cause), tr("stores.waits", update="", cause=item.cause).strip()


def _describe_version(version: Stamped) -> Wordings:
    """Word a value with its timestamp, its version number, its vector or its writer."""
    value = format_stored_value(version.value)
    written = tr("stores.written", node=version.writer)
    if version.at_us is not None:
        stamp = f"{version.at_us / SECOND_US:.3f} s"
        if version.number:
            stamp += f" +{version.number}"
        return f"{value} {tr('stores.stamped', time=stamp, node=version.writer)}", f"{value} @{stamp}", value
    if version.number is not None:
        numbered = tr("stores.version", number=version.number, node=version.writer)
        return f"{value} {numbered}", f"{value} v{version.number}", value
    if vector := format_vector(version):
        return f"{value} {written} {vector}", f"{value} {vector}", value
    return f"{value} {written}", value


def _describe_siblings(versions: Sequence[Stamped]) -> Wordings:
    versions = sorted(versions, key=lambda version: version.writer)
    signed = " | ".join(map(format_sibling, versions))
    texts = [tr("stores.siblings", values=signed)]
    if actors := list_actors(versions):  # the vectors say more than the word
        compact = [format_stored_value(version.value) + format_vector(version, actors) for version in versions]
        texts += [signed, " | ".join(compact)]
    bare = " | ".join(format_stored_value(version.value) for version in versions)
    texts += [tr("stores.siblings", values=bare), bare, tr("stores.siblings", values=f"×{len(versions)}")]
    return tuple(texts)
