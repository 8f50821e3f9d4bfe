"""Pictures of registers: a cell for each key or, where every write has its own key, for each recent write."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence, Set
from itertools import takewhile

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.holdings import KeyCopies
from capgame.game.scoring.meters import GROUP_WINDOW_US
from capgame.i18n import tr
from capgame.values.sequential import POST, State
from capgame.values.units import format_clock
from capgame.views.copy_picture import HARM_MARKS, CopyPicture, Count, Mark, Part, Scale
from capgame.views.shift.copies.counts import count_parts
from capgame.views.shift.copies.sight import Sight, Standing
from capgame.views.wording.anomalies import uses_fresh_keys
from capgame.views.wording.values import count_writes, displayed_number, format_value

NAMED_KEYS = 80  # more than the largest chip has room for


def write_pictures(sight: Sight) -> Iterator[CopyPicture]:
    """Yield a picture of each replica that counts the written keys by their standing, instead of drawing each.

    With shards, the shared part stands for the writes that have reached all of their own replicas.
    """
    worst = {key: standing for standing, by_key in sight.groups.items() for key in by_key}
    counts = Counter(worst.values())
    sizes = {standing: counts[standing] for standing in sight.groups if standing in counts}
    unheld = _unheld_keys(sight)
    written = sum(count for nodes, count in sight.tracker.written.items() if nodes)
    shared = Part(Mark.SHARED, written - len(unheld.union(worst)))
    for node in sight.nodes:
        unshared = [Part(standing.mark_at(node), size) for standing, size in sizes.items()]
        parts = shared, *unshared
        values = _describe_held_keys(sight, node, unheld)
        lacks = _count_lacking_writes(sight, node)
        yield CopyPicture(node, values, Scale.RECENT, parts, counts=count_parts(parts), lacks=lacks)


def key_pictures(sight: Sight) -> Iterator[CopyPicture]:
    """Yield a picture of each replica with a cell for each key, marked by how it compares with the other copies."""
    copies = {key: sight.tracker.copies.get(key) or _untouched(sight, key) for key in sight.keys}
    rows = _mark_rows(sight, copies)
    groups = _number_differing_rows(rows)
    scale = Scale.KEYS if sight.service.workload.reader.stores_argument else Scale.NAMED_KEYS
    is_named = len(copies) <= NAMED_KEYS or scale is Scale.NAMED_KEYS
    names = [_names(sight, key, key_copies) if is_named else {} for key, key_copies in copies.items()]
    for column, node in enumerate(sight.nodes):
        parts = tuple(
            Part(row[column], 1, name.get(node, ()), groups.get(row, 0)) for row, name in zip(rows, names, strict=True)
        )
        picture = CopyPicture(node, _describe_cells(sight, parts), scale, parts, counts=count_parts(parts))
        if len(copies) == 1:
            [key_copies] = copies.values()
            picture = _with_large_number(sight, picture, key_copies.values.get(node))
        yield picture


def with_named_value(sight: Sight, picture: CopyPicture, key: str) -> CopyPicture:
    """Show the number that the player wrote, and not what a level's story makes of it."""
    value = (sight.tracker.copies.get(key) or _untouched(sight, key)).values.get(picture.node)
    if value is None:
        is_elsewhere = not (sight.has_traffic or sight.probe.stores(picture.node, key))
        values = tr("experiment.not-stored", key=key), "–"
        return picture._replace(values=values, foreign_key=key) if is_elsewhere else picture
    if sight.has_traffic and type(value) is int:  # only in a playground, whose cards look alike with any traffic
        picture = _of_one_key(sight, picture, key)._replace(large=str(value))
    is_large = picture.large and (sight.has_traffic or sight.keys == [key])
    large = str(value) if is_large else ""
    return picture._replace(values=(f"{key} = {value}", str(value)), large=large, name=key)


def _of_one_key(sight: Sight, picture: CopyPicture, key: str) -> CopyPicture:
    """Mark only how this key stands, so that no count of keys is beside its value. Harm to any key is still counted."""
    if picture.scale is not Scale.KEYS or key not in sight.keys:
        return picture
    parts = (picture.parts[sight.keys.index(key)],)
    harm = tuple(count for count in picture.counts if count.mark in HARM_MARKS)
    return picture._replace(parts=parts, counts=harm or tuple(map(_without_number, count_parts(parts))))


def _unheld_keys(sight: Sight) -> set[str]:
    """Return the keys with a write that no replica in sight holds."""
    keys = {gap.key for gap in sight.gaps if not gap.holders}
    if sight.hidden:  # a hidden write must not take away a key that is here with an older value
        return {key for key in keys if not any(sight.tracker.copies[key].values.values())}
    return keys


def _describe_held_keys(sight: Sight, node: str, unheld: Set[str]) -> tuple[str, ...]:
    """Return the wordings for how many of the written keys a replica holds, longest first."""
    expected = sum(count for nodes, count in sight.tracker.written.items() if node in nodes)
    missing = {gap.key for gap in sight.gaps if node in gap.lacking and (gap.holders or gap.key in unheld)}
    held = expected - len(missing)
    text = count_writes(sight.service, held) if uses_fresh_keys(sight.service) else tr("copies.keys", count=held)
    return text, f"{held:,}"


def _count_lacking_writes(sight: Sight, node: str) -> int | None:
    """Count the writes that a replica lacks and another holds; None if keys are reused or a replica is hidden."""
    if sight.hidden or not uses_fresh_keys(sight.service):
        return None
    return len({gap.key for gap in sight.gaps if gap.holders and node in gap.lacking})


def _mark_rows(sight: Sight, copies: Mapping[str, KeyCopies]) -> list[tuple[Mark, ...]]:
    """Return a row for each key, with a mark for each replica."""
    standings_by_key = _lacking_standings(sight)
    leaks = _recent_leaks(sight)
    rows = []
    for key, key_copies in copies.items():
        standings = standings_by_key.get(key, [])
        if not sight.has_traffic and not standings:
            standings = _unacknowledged(sight, key, key_copies)
        row = _marks(sight, key_copies, standings, leaks.get(key, set()))
        values_differ = len({*key_copies.values.values()}) > 1
        if values_differ:
            row = _with_older_values(sight, key, key_copies, row, shows_lag=len(copies) > 1)
        rows.append(row)
    return rows


def _lacking_standings(sight: Sight) -> dict[str, list[Standing]]:
    """Return, by key, the standings of the updates that some replica lacks."""
    standings: dict[str, list[Standing]] = {}
    for standing, by_key in sight.groups.items():
        if standing.lacking:
            for key in by_key:
                standings.setdefault(key, []).append(standing)
    return standings


def _number_differing_rows(rows: Sequence[tuple[Mark, ...]]) -> dict[tuple[Mark, ...], int]:
    """Number, from 1, the distinct rows of marks that show more than ordinary lag."""
    ordinary = {Mark.SHARED, Mark.OLDER, Mark.ABSENT}
    differing = sorted(row for row in set(rows) if not ordinary.issuperset(row))
    return {row: number for number, row in enumerate(differing, 1)}


def _with_large_number(sight: Sight, picture: CopyPicture, value: State) -> CopyPicture:
    """Show the value of the only key in place of the counts of keys, if it is an integer."""
    if type(value) is not int:
        return picture
    sign, number = displayed_number(sight.service, value)
    return picture._replace(
        values=(format_value(sight.service, value), f"{sign}{number}"),
        large=str(number),
        counts=tuple(map(_without_number, picture.counts)),
    )


def _describe_cells(sight: Sight, parts: Sequence[Part]) -> tuple[str, ...]:
    """Return the wordings for how many keys a replica stores and, if that is known, how many are up to date."""
    stored = sum(part.mark is not Mark.ABSENT for part in parts)
    if sight.hidden or not stored:
        return tr("copies.keys", count=stored), str(stored)
    current = sum(part.mark in (Mark.SHARED, Mark.AHEAD, Mark.LEAKED) for part in parts)
    return _describe_freshness(current, stored)


def _describe_freshness(current: int, stored: int) -> tuple[str, ...]:
    """Return the wordings for how many keys are up to date, longest first. A bare `60/60` would read as a load."""
    briefest = tr("copies.all-current") if current == stored else tr("copies.not-current", number=stored - current)
    return (
        tr("copies.current", current=current, total=stored),
        tr("copies.current-short", current=current, total=stored),
        briefest,
    )


def _without_number(count: Count) -> Count:
    labels = {Mark.MISSING: tr("copies.outdated"), Mark.AHEAD: tr("copies.newest")}
    return count._replace(figure="", label=labels.get(count.mark, count.label))


def _untouched(sight: Sight, key: str) -> KeyCopies:
    initial = sight.service.workload.sequential.initial
    return KeyCopies({node: initial for node in sight.nodes if sight.probe.stores(node, key)})


def _unacknowledged(sight: Sight, key: str, copies: KeyCopies) -> list[Standing]:
    """Return a standing for the replicas that lack the newest of a key's values, or [] if all agree.

    Values can differ without a gap: by a write that got no answer, or that a log has yet to apply.
    """
    if len({*copies.values.values()}) < 2:
        return []
    writer = sight.tracker.indexes[key].writer
    ids = {node: write.id if (write := writer(value)) else 0 for node, value in copies.values.items()}
    return [Standing(Mark.MISSING, lacking=frozenset(node for node in ids if ids[node] < max(ids.values())))]


def _marks(sight: Sight, copies: KeyCopies, standings: list[Standing], leakers: set[str]) -> tuple[Mark, ...]:
    """Return each replica's mark for a key. That of the worst of its gaps wins, which is the last."""
    marks = dict.fromkeys(copies.values, Mark.AHEAD if standings else Mark.SHARED)
    for standing in standings:
        marks |= dict.fromkeys(standing.lacking, standing.mark)
    if leakers:
        marks |= {node: Mark.LEAKED for node in marks if sight.nodes[node].region in leakers}
    return tuple([marks.get(node, Mark.ABSENT) for node in sight.nodes])


def _with_older_values(
    sight: Sight, key: str, copies: KeyCopies, row: tuple[Mark, ...], *, shows_lag: bool
) -> tuple[Mark, ...]:
    """Mark the replicas that have no gap, but not the newest value either. Without `shows_lag`, only across a cut."""
    marks = dict(zip(sight.nodes, row, strict=True))
    values = {node: copies.values[node] for node, mark in marks.items() if mark in (Mark.SHARED, Mark.AHEAD)}
    if len({*values.values()}) < 2:
        return row
    newest = _newest_value(sight, key, values)
    holders = {node for node, value in values.items() if value == newest}
    older = [node for node in values if node not in holders]
    if any(holders.isdisjoint(sight.nodes[node].hears) for node in older):
        marks |= dict.fromkeys(values, Mark.AHEAD)
    elif not shows_lag:
        return row
    return tuple((marks | dict.fromkeys(older, Mark.OLDER)).values())


def _newest_value(sight: Sight, key: str, values: Mapping[str, State]) -> State:
    """Return the value of the latest write. Of concurrent ones, that is the leader's."""
    writes = {node: write for node, value in values.items() if (write := sight.tracker.indexes[key].writer(value))}
    last_call = max((write.called for write in writes.values()), default=0)
    latest = (sight.nodes[node] for node, write in writes.items() if (write.returned or last_call) >= last_call)
    node = max(latest, key=lambda node: (node.leads, node.epoch, writes[node.name].id), default=None)
    return values[node.name] if node else next(iter(values.values()))


def _names(sight: Sight, key: str, copies: KeyCopies) -> dict[str, tuple[str, ...]]:
    names = {value: (_name(sight, key, value),) for value in dict.fromkeys(copies.values.values())}
    return {node: names[value] for node, value in copies.values.items()}


def _name(sight: Sight, key: str, value: State) -> str:
    """Return `$104` or `hat #4` for a register, and `post 0:12` for a part of a feed."""
    if sight.service.workload.reader.stores_argument:
        if key == sight.named_key or not sight.has_traffic:
            return f"{key}={value}"
        if type(value) is not int:
            return str(value)
        sign, number = displayed_number(sight.service, value)
        if sign != "#":
            return f"{sign}{number}"
        return format_value(sight.service, value) if value else "–"  # a serial number needs its noun
    write = sight.tracker.indexes[key].writer(value) if key in sight.tracker.indexes else None
    if write is None:
        return "–"
    return tr("copies.post" if write.f == POST else "copies.list", at=format_clock(write.at, tenths=False))


def _recent_leaks(sight: Sight) -> dict[str, set[str]]:
    """Return, by the key of a post, the regions that have just shown it to somebody who must not see it."""
    service, leaks = sight.service, dict[str, set[str]]()
    since_us = service.timeline.now - GROUP_WINDOW_US
    for charge in takewhile(lambda charge: charge.anomaly.at > since_us, reversed(service.judge.charges)):
        read = service.judge.history.operations[charge.anomaly.operations[0] - 1]
        if charge.anomaly.kind is AnomalyKind.LEAK and read.asked in sight.nodes and not sight.hidden:
            key = service.workload.sequential.keys(read.f, read.key, None)[0]
            leaks.setdefault(key, set()).add(sight.nodes[read.asked].region)
    return leaks
