"""Words everything that a node stores apart from its log."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.i18n import tr
from capgame.strategies.stored import Amounts, Hint, Stamped, Stored, Waiting
from capgame.values.units import SECOND_US
from capgame.views.store_picture import StoreLine
from capgame.views.wording.versions import format_sibling, format_stored_value, format_vector, list_actors

LISTED_UPDATES = 2  # of a node's hints, and of its waiting updates; the rest are counted


def store_lines(items: Sequence[Stored], named_key: str) -> Iterator[StoreLine]:
    """The value of `named_key` is on the chip already, so its stamp doesn't repeat it."""
    for kind in (Hint, Waiting):
        held = [item for item in items if isinstance(item, Hint | Waiting) and isinstance(item, kind)]
        held.sort(key=lambda item: item.key != named_key)
        listed = held if len(held) <= LISTED_UPDATES else held[:1]
        rest = f" +{len(held) - 1}" if len(listed) < len(held) else ""
        for update in listed:
            yield StoreLine(tuple(text + rest for text in _describe_held(update)), is_unsettled=True)
    versions: dict[str, list[Stamped]] = {}
    for item in items:
        if isinstance(item, Stamped):
            versions.setdefault(item.key, []).append(item)
        elif isinstance(item, Amounts) and item.by_node:
            yield _amounts_line(item)
    for key, own in versions.items():
        yield _siblings_line(own, key == named_key) if len(own) > 1 else _stamp_line(own[0], key == named_key)


def disk_lines(items: Sequence[Stored]) -> Iterator[StoreLine]:
    """Like `store_lines`, for a node that is down. Its chip has no value, so each line has its own."""
    for line in store_lines(items, ""):
        texts = []
        for text in line.texts:
            texts += [f"{tr('stores.disk')} {text}", text]
        yield line._replace(texts=tuple(texts))


def _describe_held(item: Hint | Waiting) -> tuple[str, ...]:
    """Return the wordings of a hint, or of an update that waits for its cause, longest first."""
    update = f"{item.key}={format_stored_value(item.value)}"
    if isinstance(item, Hint):
        return tr("stores.hint", node=item.home, update=update), f"{update} → {item.home}", f"→ {item.home}"
    return tuple(tr("stores.waits", update=text, cause=item.cause).strip() for text in (update, item.key, ""))


def _amounts_line(amounts: Amounts) -> StoreLine:
    named = " ".join(f"{node}:{amount}" for node, amount in amounts.by_node.items())
    bare = "/".join(map(str, amounts.by_node.values()))
    return StoreLine((f"{amounts.label}  {named}", f"{amounts.label} {bare}", bare))


def _stamp_line(version: Stamped, is_named: bool) -> StoreLine:
    """Return the line for a version's timestamp, number, vector or writer, with the update unless `is_named`."""
    if version.at_us is not None:
        stamp = f"{version.at_us / SECOND_US:.3f} s" + (f" +{version.number}" if version.number else "")
        full, brief = tr("stores.stamped", time=stamp, node=version.writer), f"@{stamp}"
    elif version.number is not None:
        full, brief = tr("stores.version", number=version.number, node=version.writer), f"v{version.number}"
    elif vector := format_vector(version):
        full = f"{tr('stores.written', node=version.writer)} {vector}"
        brief = vector
    else:
        full = brief = tr("stores.written", node=version.writer)
    if is_named:
        return StoreLine((full, brief))
    update = f"{version.key}={format_stored_value(version.value)}"
    return StoreLine((f"{update} {full}", f"{update} {brief}", f"{version.key} {brief}"))


def _siblings_line(versions: Sequence[Stamped], is_named: bool) -> StoreLine:
    """Return the line for a key's concurrent versions, in ever briefer wordings; with the key unless `is_named`."""
    key = "" if is_named else f"{versions[0].key} "
    versions = sorted(versions, key=lambda version: version.writer)
    signed = " | ".join(map(format_sibling, versions))
    texts = [tr("stores.siblings", values=signed)]
    if actors := list_actors(versions):  # the vectors say more than the word
        compact = [format_stored_value(version.value) + format_vector(version, actors) for version in versions]
        texts += [signed, " | ".join(compact), "|".join(compact)]
    bare = " | ".join(format_stored_value(version.value) for version in versions)
    texts += [tr("stores.siblings", values=values) for values in (bare, f"×{len(versions)}")]
    return StoreLine(tuple(key + text for text in texts), is_unsettled=True)
