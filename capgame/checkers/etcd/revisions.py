"""What the revisions in etcd's responses prove directly, without a search.

Every change to the store gets the next revision, and every response carries the store's revision. So the acknowledged
changes have a known order, and each read says what some keys held at a known point of it. A contradiction between two
responses is reported here with both of them. The rest is left to the search in `checkers/etcd/linearizability.py`.

Complexity: O(n log n) in the number of requests and of the keys that they read.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from enum import Enum, auto
from operator import itemgetter
from typing import Any, NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind, ResponseAnomalyKind, make_anomaly
from capgame.checkers.events import iter_events
from capgame.checkers.history.details import (
    ActionResult,
    EtcdAction,
    EtcdDelete,
    EtcdPut,
    EtcdRange,
    EtcdRequest,
    RangeResult,
)
from capgame.checkers.history.edn import to_edn
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.phrases import from_node, session_name
from capgame.errors import shorten
from capgame.i18n import tr

ANY_VALUE: Any = object()  # of a key whose revision alone was seen
MAX_REQUEST_LENGTH = 200  # characters


class KeyChange(NamedTuple):
    """An acknowledged put or delete."""

    revision: int
    action: EtcdPut | EtcdDelete
    op: Operation


class SightingClaim(Enum):
    IS = auto()
    IS_NOT = auto()  # a guard failed, or a delete found the key


class KeySighting(NamedTuple):
    """At revision `at` the key had this value, last modified at `modified`; 0 means that the key did not exist."""

    at: int
    key: str
    value: Any
    modified: int
    op: Operation
    version: int = 0
    claim: SightingClaim = SightingClaim.IS


def is_change(action: EtcdAction, result: ActionResult) -> bool:
    return isinstance(action, EtcdPut) or (isinstance(action, EtcdDelete) and bool(result))


def changes_keys(request: EtcdRequest) -> bool:
    """Whether the response shows that the request created a revision. That of a lease revocation never shows it."""
    return any(is_change(*executed) for executed in request.executed())


def revision_of(op: Operation) -> int:
    """Return the revision in the operation's response, or 0."""
    request: EtcdRequest = op.value
    return request.response.revision if request.response else 0


def describe_request(op: Operation) -> str:
    return tr(
        "verdict.etcd-request",
        who=session_name(op),
        request=shorten(str(op.value), MAX_REQUEST_LENGTH),
        when=from_node(op),
    )


class RevisionTimeline:
    """The changes and sightings of operations whose values are `EtcdRequest`s, by revision."""

    def __init__(self, operations: Sequence[Operation]) -> None:
        self._operations = operations
        self.writers: dict[int, Operation] = {}  # by the revision that they created
        self._changes: dict[str, list[KeyChange]] = {}  # by key, in the order of their revisions
        for op in sorted(operations, key=revision_of):
            self._add_changes(op)
        self._revisions = sorted(self.writers)
        self._keys = sorted(self._changes)
        self.puts = Counter(
            (action.key, action.value)
            for op in operations
            for action in op.value.actions
            if isinstance(action, EtcdPut)
        )
        self.sightings = [sighting for op in operations if revision_of(op) for sighting in self._sightings(op)]

    def anomalies(self) -> list[Anomaly]:
        """Return at most one anomaly per operation, in the order of completion."""
        first: dict[int, Anomaly] = {}
        for anomaly in (*self._regressions(), *self._phantoms(), *self._contradictions(), *self._duplicates()):
            first.setdefault(anomaly.operations[0], anomaly)
        return sorted(first.values(), key=lambda anomaly: anomaly.at)

    def _add_changes(self, op: Operation) -> None:
        revision = revision_of(op)
        last = {action.key: action for action, result in op.value.executed() if is_change(action, result)}
        if revision and last:
            self.writers.setdefault(revision, op)
            for key, action in last.items():
                self._changes.setdefault(key, []).append(KeyChange(revision, action, op))

    def _sightings(self, op: Operation) -> Iterator[KeySighting]:
        request: EtcdRequest = op.value
        assert request.response is not None
        at = request.at_revision or request.response.revision - changes_keys(request)
        claim = SightingClaim.IS if request.response.succeeded else SightingClaim.IS_NOT
        for guard in request.guards if claim is SightingClaim.IS or len(request.guards) == 1 else ():
            if not guard.version:
                yield KeySighting(at, guard.key, ANY_VALUE, guard.revision, op, claim=claim)
        for action, result in request.executed():
            if isinstance(action, EtcdDelete):
                yield KeySighting(
                    at, action.key, ANY_VALUE, 0, op, claim=SightingClaim.IS_NOT if result else SightingClaim.IS
                )
            if is_change(action, result):
                return  # later actions see the transaction's own changes
            if isinstance(action, EtcdRange) and isinstance(result, RangeResult):
                yield from (
                    KeySighting(at, key, ANY_VALUE if action.keys_only else value, modified, op, version)
                    for key, value, modified, version in result.items
                    if modified
                )
                yield from (KeySighting(at, key, ANY_VALUE, 0, op) for key in self._missing(action, result))

    def _missing(self, range_: EtcdRange, result: RangeResult) -> Iterator[str]:
        """Yield the keys that the range would have returned if they had existed."""
        shown = {item.key for item in result.items}
        truncated = 0 < range_.limit <= len(result.items)
        for index in range(bisect_left(self._keys, range_.start), len(self._keys)):
            key = self._keys[index]
            if not range_.covers(key) or (truncated and key > result.items[-1].key):
                return
            if key not in shown:
                yield key

    def _regressions(self) -> Iterator[Anomaly]:
        """Find responses with an older revision than one that had been returned before the request was sent."""
        newest: Operation | None = None
        before: dict[int, Operation | None] = {}
        for called, op in iter_events(op for op in self._operations if revision_of(op)):
            if called:
                before[op.id] = newest
                continue
            earlier, writes = before.pop(op.id), changes_keys(op.value)
            if earlier is not None and revision_of(op) - writes < revision_of(earlier):
                sentence = tr("verdict.etcd-went-back", request=describe_request(op), earlier=describe_request(earlier))
                yield make_anomaly(
                    AnomalyKind.STALE_READ if op.value.is_read else ResponseAnomalyKind.WRONG_REVISION,
                    sentence,
                    op,
                    earlier,
                )
            if newest is None or revision_of(op) > revision_of(newest):
                newest = op

    def _duplicates(self) -> Iterator[Anomaly]:
        for op in self._operations:
            other = self.writers.get(revision_of(op), op)
            if other is not op and changes_keys(op.value):
                sentence = tr("verdict.etcd-same-revision", request=describe_request(op), other=describe_request(other))
                yield make_anomaly(AnomalyKind.DIVERGED_WRITE, sentence, op, other)

    def _phantoms(self) -> Iterator[Anomaly]:
        for seen in self.sightings:
            if seen.value is not ANY_VALUE and (seen.key, seen.value) not in self.puts:
                sentence = tr("verdict.etcd-unwritten", request=describe_request(seen.op), key=to_edn(seen.key))
                yield make_anomaly(AnomalyKind.PHANTOM_READ, sentence, seen.op)

    def _contradictions(self) -> Iterator[Anomaly]:
        """Follow each key through the revisions, and compare every sighting with what is known by then."""
        by_key: dict[str, list[KeyChange | KeySighting]] = {
            key: list(changes) for key, changes in self._changes.items()
        }
        for seen in self.sightings:
            if seen.value is ANY_VALUE or (seen.key, seen.value) in self.puts:
                by_key.setdefault(seen.key, []).append(seen)
        for entries in by_key.values():
            known: KeySighting | None = None
            for entry in sorted(entries, key=itemgetter(0)):  # stable: a change precedes the sightings of its revision
                if isinstance(entry, KeyChange):
                    known = self._after(entry, known)
                elif known is not None and self._contradicts(entry, known):
                    yield _contradiction_anomaly(entry, known)
                elif entry.claim is SightingClaim.IS:
                    known = _merge_sighting(entry, known)

    def _after(self, change: KeyChange, known: KeySighting | None) -> KeySighting:
        revision, action, op = change
        if isinstance(action, EtcdDelete):
            return KeySighting(revision, action.key, ANY_VALUE, 0, op)
        version = 0
        if known is not None and (known.version or not known.modified) and self._all_acknowledged(known.at, revision):
            version = known.version + 1
        return KeySighting(revision, action.key, action.value, revision, op, version)

    def _contradicts(self, seen: KeySighting, known: KeySighting) -> bool:
        unchanged = self._all_acknowledged(known.at, seen.at)
        if seen.claim is SightingClaim.IS_NOT:
            return unchanged and seen.modified == known.modified
        if not (unchanged or 0 < seen.modified <= known.at):
            return False
        values_differ = ANY_VALUE not in (seen.value, known.value) and seen.value != known.value
        versions_differ = 0 not in (seen.version, known.version) and seen.version != known.version
        return seen.modified != known.modified or values_differ or versions_differ

    def _all_acknowledged(self, after: int, until: int) -> bool:
        """Whether every revision in between is a known put or delete, so that nothing else can have removed a key."""
        return bisect_right(self._revisions, until) - bisect_right(self._revisions, after) == until - after


def _merge_sighting(seen: KeySighting, known: KeySighting | None) -> KeySighting:
    """Return what is known after a sighting. If nothing has changed, the earlier response remains the evidence."""
    if known is None or seen.modified != known.modified:
        return seen
    if seen.version and not known.version:
        return seen if seen.value is not ANY_VALUE else seen._replace(value=known.value)
    return known._replace(at=seen.at)


def _contradiction_anomaly(seen: KeySighting, known: KeySighting) -> Anomaly:
    named = {"request": describe_request(seen.op), "key": to_edn(seen.key), "other": describe_request(known.op)}
    if known.modified:
        value = [] if known.value is ANY_VALUE else [f"Value={to_edn(known.value)}"]
        version = [f"Version={known.version}"] if known.version else []
        state = " ".join([*value, f"ModRevision={known.modified}", *version])
        sentence = tr("verdict.etcd-contradicts", state=state, **named)
    else:
        sentence = tr("verdict.etcd-contradicts-missing", **named)
    only_version = seen.modified == known.modified and seen.value == known.value
    if only_version or not seen.op.value.is_read:
        return make_anomaly(ResponseAnomalyKind.WRONG_RESPONSE, sentence, seen.op, known.op)
    invented = seen.claim is SightingClaim.IS and 0 < known.modified <= seen.modified
    return make_anomaly(AnomalyKind.PHANTOM_READ if invented else AnomalyKind.STALE_READ, sentence, seen.op, known.op)
