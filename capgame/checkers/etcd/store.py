"""The sequential specification of etcd's key-value API, after `tests/robustness/model/deterministic.go` in etcd.

Compaction is checked separately (`compaction.py`). A put on a missing lease fails, as it does in etcd itself,
where the model accepts it without effect.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator
from itertools import zip_longest
from operator import attrgetter
from typing import Any, NamedTuple

from capgame.checkers.history.details import (
    ALL_KEYS,
    ActionResult,
    EtcdAction,
    EtcdDelete,
    EtcdGuard,
    EtcdKeyValue,
    EtcdPut,
    EtcdRange,
    EtcdRequest,
    EtcdResponse,
    LeaseGrant,
    LeaseRevoke,
    RangeResult,
)
from capgame.checkers.history.operation import FALSE, TRUE

_ITEM_KEY = attrgetter("key")


class ResponseDifference(NamedTuple):
    """A field of a response, as the report names it, that is not what the model expects."""

    field: str
    got: Any
    expected: Any
    item: int | None = None  # its index in `KVs`


class EtcdStore(NamedTuple):
    """An immutable state. A store whose revision is 0 keeps no revisions and no versions."""

    revision: int
    items: tuple[EtcdKeyValue, ...] = ()  # sorted by key
    leases: frozenset[int] = frozenset()
    attached: frozenset[tuple[str, int]] = frozenset()  # (key, lease)

    def apply(self, request: EtcdRequest) -> tuple[EtcdStore, EtcdResponse] | None:
        """Return the next state and the response, or None if the request fails."""
        succeeded = all(map(self._holds, request.guards))
        store, results, changed = self, [], False
        for action in request.on_success if succeeded else request.on_failure:
            if isinstance(action, EtcdPut) and action.lease and action.lease not in store.leases:
                return None
            after, result = store._run(action)
            changed = changed or after.items is not store.items
            store = after
            results.append(result)
        if changed and store.revision:
            store = store._replace(revision=store.revision + 1)
        return store, EtcdResponse(store.revision, succeeded, tuple(results))

    def read(self, range_: EtcdRange) -> RangeResult:
        start = bisect_left(self.items, range_.start, key=_ITEM_KEY)
        if range_.end == ALL_KEYS:
            items = self.items[start:]
        else:
            items = self.items[start : bisect_left(self.items, range_.end or range_.start + "\0", key=_ITEM_KEY)]
        return RangeResult(items[: range_.limit or None], len(items))

    def _holds(self, guard: EtcdGuard) -> bool:
        items = self.read(EtcdRange(guard.key)).items
        if guard.version:
            return bool(items) and items[0].version == guard.version
        return (items[0].revision if items else 0) == guard.revision

    def _run(self, action: EtcdAction) -> tuple[EtcdStore, ActionResult]:
        if isinstance(action, EtcdRange):
            return self, self.read(action)
        if isinstance(action, EtcdPut):
            return self._put(action), None
        if isinstance(action, EtcdDelete):
            after = self._without({action.key})
            return after, len(self.items) - len(after.items)
        if isinstance(action, LeaseGrant):
            return self._replace(leases=self.leases | {action.lease}), None
        assert isinstance(action, LeaseRevoke)
        after = self._without({key for key, lease in self.attached if lease == action.lease})
        return after._replace(leases=self.leases - {action.lease}), None

    def _put(self, put: EtcdPut) -> EtcdStore:
        index = bisect_left(self.items, put.key, key=_ITEM_KEY)
        exists = index < len(self.items) and self.items[index].key == put.key
        item = EtcdKeyValue(put.key, put.value, 0, 0)
        if self.revision:
            item = EtcdKeyValue(put.key, put.value, self.revision + 1, self.items[index].version + 1 if exists else 1)
        attached = frozenset(attachment for attachment in self.attached if attachment[0] != put.key)
        if put.lease:
            attached |= {(put.key, put.lease)}
        return EtcdStore(
            self.revision, (*self.items[:index], item, *self.items[index + exists :]), self.leases, attached
        )

    def _without(self, keys: set[str]) -> EtcdStore:
        items = tuple(item for item in self.items if item.key not in keys)
        if len(items) == len(self.items):
            return self
        return self._replace(
            items=items, attached=frozenset(attachment for attachment in self.attached if attachment[0] not in keys)
        )


def same_response(request: EtcdRequest, expected: EtcdResponse) -> bool:
    return next(response_differences(request, expected), None) is None


def response_differences(request: EtcdRequest, expected: EtcdResponse) -> Iterator[ResponseDifference]:
    """Compare the request's recorded response with `expected`, as far as both give revisions and versions."""
    recorded = request.response
    assert recorded is not None
    if recorded.succeeded != expected.succeeded:
        yield ResponseDifference("Failure", *((FALSE, TRUE) if recorded.succeeded else (TRUE, FALSE)))
        return
    for (action, result), other in zip(request.executed(), expected.results, strict=True):
        if isinstance(action, EtcdRange) and isinstance(result, RangeResult) and isinstance(other, RangeResult):
            yield from _range_differences(action, result, other)
        elif result != other:
            yield ResponseDifference("Deleted", result, other)
    if not _same_number(recorded.revision, expected.revision):
        yield ResponseDifference("Revision", recorded.revision, expected.revision)


def _range_differences(range_: EtcdRange, recorded: RangeResult, expected: RangeResult) -> Iterator[ResponseDifference]:
    for index, (got, wanted) in enumerate(zip_longest(recorded.items, expected.items)):
        if got is None or wanted is None or got.key != wanted.key:
            yield ResponseDifference("Key", got and got.key, wanted and wanted.key, index)
            return
        if not range_.keys_only and got.value != wanted.value:
            yield ResponseDifference("Value", got.value, wanted.value, index)
        if not _same_number(got.revision, wanted.revision):
            yield ResponseDifference("ModRevision", got.revision, wanted.revision, index)
        if not _same_number(got.version, wanted.version):
            yield ResponseDifference("Version", got.version, wanted.version, index)
    if recorded.total not in (None, expected.total):
        yield ResponseDifference("Count", recorded.total, expected.total)


def _same_number(first: int, other: int) -> bool:
    return first == other or not first or not other
