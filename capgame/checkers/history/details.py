"""What some sources record about an operation beyond its key and value (`RecordedHistory.details`).

`EtcdRequest` follows `tests/robustness/model` in etcd-io/etcd, and `VersionedRequest` follows `models1/kv.go` in the
labs of MIT 6.5840. A revision or version of 0 in a response means that the file does not give it.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum, auto
from typing import Any, NamedTuple

from capgame.checkers.history.edn import to_edn

ETCD = "etcd"  # the workload of etcd's reports, and the id of their model
VERSIONED = "versioned-register"  # the workload and model id for conditional puts
COMPACT = "compact"  # the name of a compaction's operation
ALL_KEYS = "\0"  # as the end of a range: every key from its start on
MAX_DESCRIBED_KEYS = 4


class EtcdKeyValue(NamedTuple):
    key: str
    value: Any
    revision: int  # ModRevision
    version: int


class RangeResult(NamedTuple):
    items: tuple[EtcdKeyValue, ...]
    total: int | None  # Count: the keys in the range, whatever the limit


@dataclass(frozen=True, slots=True)
class EtcdRange:
    start: str
    end: str = ""  # exclusive; empty for a single key
    limit: int = 0
    keys_only: bool = False

    def covers(self, key: str) -> bool:
        if not self.end:
            return key == self.start
        return self.start <= key and (self.end == ALL_KEYS or key < self.end)

    def __str__(self) -> str:
        if not self.end:
            return f"get({to_edn(self.start)})"
        limit = f", limit={self.limit}" if self.limit else ""
        return f"range({to_edn(self.start)}..{to_edn(self.end)}{limit})"


@dataclass(frozen=True, slots=True)
class EtcdPut:
    key: str
    value: Any
    lease: int = 0

    def __str__(self) -> str:
        lease = f", lease={self.lease}" if self.lease else ""
        return f"put({to_edn(self.key)}, {to_edn(self.value)}{lease})"


@dataclass(frozen=True, slots=True)
class EtcdDelete:
    key: str

    def __str__(self) -> str:
        return f"delete({to_edn(self.key)})"


@dataclass(frozen=True, slots=True)
class LeaseGrant:
    lease: int

    def __str__(self) -> str:
        return f"grant({self.lease})"


@dataclass(frozen=True, slots=True)
class LeaseRevoke:
    lease: int

    def __str__(self) -> str:
        return f"revoke({self.lease})"


@dataclass(frozen=True, slots=True)
class EtcdCompact:
    revision: int

    def __str__(self) -> str:
        return f"compact({self.revision})"


EtcdAction = EtcdRange | EtcdPut | EtcdDelete | LeaseGrant | LeaseRevoke | EtcdCompact
ActionResult = RangeResult | int | None  # a range's result, a delete's count of removed keys, or None


@dataclass(frozen=True, slots=True)
class EtcdGuard:
    """Compares a key's version if `version` is set, otherwise its ModRevision, which is 0 for a missing key."""

    key: str
    revision: int
    version: int = 0

    def __str__(self) -> str:
        if self.version:
            return f"version({to_edn(self.key)})=={self.version}"
        return f"mod_revision({to_edn(self.key)})=={self.revision}"


@dataclass(frozen=True, slots=True)
class EtcdResponse:
    revision: int
    succeeded: bool  # every guard held
    results: tuple[ActionResult, ...]  # one for each action of the branch that ran


@dataclass(frozen=True, slots=True)
class EtcdRequest:
    """Any request, as a transaction: a plain get or put has one action and no guard."""

    on_success: tuple[EtcdAction, ...]
    on_failure: tuple[EtcdAction, ...] = ()
    guards: tuple[EtcdGuard, ...] = ()
    at_revision: int = 0  # set for a read at an earlier revision
    response: EtcdResponse | None = None  # None if the outcome is unknown

    @property
    def actions(self) -> tuple[EtcdAction, ...]:
        return (*self.on_success, *self.on_failure)

    @property
    def needs_revisions(self) -> bool:
        """Whether its result is meaningless without the store's revisions."""
        return bool(self.guards or self.at_revision)

    @property
    def is_read(self) -> bool:
        return not self.guards and all(isinstance(action, EtcdRange) for action in self.actions)

    def executed(self) -> Iterator[tuple[EtcdAction, ActionResult]]:
        """The actions that ran according to the response, with their results."""
        if self.response is not None:
            branch = self.on_success if self.response.succeeded else self.on_failure
            yield from zip(branch, self.response.results, strict=True)

    def __str__(self) -> str:
        text = ", ".join(map(str, self.on_success))
        if self.guards:
            text = f"if {' && '.join(map(str, self.guards))} then {text or '-'}"
        if self.on_failure:
            text += f" else {', '.join(map(str, self.on_failure))}"
        if self.at_revision:
            text += f" @{self.at_revision}"
        if self.response is None:
            return text
        results = [_describe_result(action, result) for action, result in self.executed() if result is not None]
        if self.guards or not self.response.succeeded:
            results.insert(0, f"succeeded={str(self.response.succeeded).lower()}")
        if self.response.revision:
            results.append(f"revision={self.response.revision}")
        return f"{text} -> {', '.join(results) or 'ok'}"


class VersionOutcome(Enum):
    OK = auto()
    WRONG_VERSION = auto()
    NO_KEY = auto()
    UNKNOWN = auto()


@dataclass(frozen=True, slots=True)
class VersionedRequest:
    """A put that applies only if the key has `version` and then increments it, or a get that returned `version`."""

    is_put: bool
    value: Any
    version: int
    outcome: VersionOutcome


def _describe_result(action: EtcdAction, result: RangeResult | int) -> str:
    if isinstance(result, int):
        return f"deleted={result}"
    items = list(map(_describe_item, result.items))
    more = " ..." if len(items) > MAX_DESCRIBED_KEYS else ""
    limited = isinstance(action, EtcdRange) and action.limit
    total = "" if result.total is None or (result.total == len(items) and not limited) else f" count={result.total}"
    return f"[{', '.join(items[:MAX_DESCRIBED_KEYS])}{more}]{total}"


def _describe_item(item: EtcdKeyValue) -> str:
    revision = f"@{item.revision}" if item.revision else ""
    version = f" v{item.version}" if item.version else ""
    return f"{to_edn(item.key)}={to_edn(item.value)}{revision}{version}"
