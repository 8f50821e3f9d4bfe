"""Rare states that a run reached, each tied to a request, from which a debrief names a mechanism; and the updates
behind each version of a value, for the ledger.

No protocol may act on any of this. It can therefore use knowledge that no single node has.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from capgame.values.applied_attempts import AppliedAttempts
from capgame.values.counted_set import CountedSet
from capgame.values.declined_failover import DeclinedFailover
from capgame.values.rejection import Rejection
from capgame.values.vector import Dot, VersionVector

MAX_REJECTIONS = 500


@dataclass(frozen=True, slots=True)
class Sighting:
    """`node` reached `state` over `key`. `identity` is that of the request concerned, or 0."""

    state: str
    at: int
    node: str
    key: str
    identity: int = 0
    details: Mapping[str, object] = field(default_factory=dict)  # parameters for the mechanism's sentence


@dataclass(frozen=True, slots=True)
class RejectedMessage:
    """`node` turned down a message from `source`."""

    at: int
    node: str
    source: str
    body: Any
    rejection: Rejection


@dataclass(frozen=True, slots=True)
class CastVote:
    """`voter` gave its one vote of a term to `candidate`."""

    at: int
    term: int
    voter: str
    candidate: str
    voters: tuple[str, ...]  # all that may vote, as far as this voter knew
    last_index: int  # where the voter's log ended
    last_term: int


@dataclass(slots=True)
class Evidence:
    """One cluster's sightings, and what its strategy remembers in order to notice them."""

    sightings: list[Sighting] = field(default_factory=list)
    declined_failovers: list[DeclinedFailover] = field(default_factory=list)
    latest_epoch: int = 0  # the highest in which any node has led or served
    acknowledged: dict[Any, Any] = field(default_factory=dict)  # each strategy's own record of earlier writes
    returned: dict[str, Any] = field(default_factory=dict)  # by key: the newest version that any read returned
    attempts: dict[int, int] = field(default_factory=dict)  # identity -> operation id, if attempts share no identity
    applied_attempts: AppliedAttempts | None = None  # for the checker, if the keys are sums
    # (key, version) -> the version that it was made from, and the identity of the update, or 0 for a mere copy
    lineage: dict[tuple[str, Any], tuple[Hashable, int]] = field(default_factory=dict)
    # (key, version) -> the other versions that it was made from, if it is a union of siblings
    merged_versions: dict[tuple[str, Any], Sequence[Hashable]] = field(default_factory=dict)
    tombstones: dict[str, Any] = field(default_factory=dict)  # by key: the latest, which replicas may have collected
    deltas: dict[str, list[tuple[int, Any]]] = field(default_factory=dict)  # by key: each update's identity and delta
    votes: list[CastVote] = field(default_factory=list)
    truncated_at: dict[str, int] = field(default_factory=dict)  # by node: when its log last discarded entries
    # (key, dot) -> what the writer had seen, where concurrent versions are kept; replicas keep one context per key
    write_contexts: dict[tuple[str, Dot], VersionVector] = field(default_factory=dict)
    # Only while the cluster `collects_evidence`:
    rejections: deque[RejectedMessage] = field(default_factory=lambda: deque(maxlen=MAX_REJECTIONS))
    read_states: dict[int, Any] = field(default_factory=dict)  # by a read's identity: what its answer was chosen from
    failed_reads: dict[int, int] = field(default_factory=dict)  # by an update's identity: the replies its read needed

    def operation_id(self, identity: int) -> int:
        return self.attempts.get(identity, identity)

    def operation_ids(self, identities: Iterable[int]) -> set[int]:
        return set(map(self.operation_id, identities) if self.attempts else identities)

    def counted_ids(self, identities: Iterable[int]) -> CountedSet:
        """Like `operation_ids`, and remember how many of the identities belong to each operation."""
        return CountedSet(map(self.operation_id, identities) if self.attempts else identities)

    def note_applied(self, identity: int) -> None:
        """Record that a replica applies an update, if that is an attempt which no server can recognize as a retry."""
        if self.applied_attempts is not None and identity in self.attempts:
            self.applied_attempts.record(identity, self.attempts[identity])

    def updates_behind(self, key: str, versions: Iterable[Hashable]) -> CountedSet:
        """Return the ids of the operations that led to these versions of a sum or a set."""
        identities: dict[Hashable, int] = {}
        heads = list(versions)
        while heads:
            version = heads.pop()
            while (key, version) in self.lineage and version not in identities:
                heads += self.merged_versions.get((key, version), ())
                parent, identities[version] = self.lineage[key, version]
                version = parent
        return self.counted_ids(filter(None, identities.values()))

    def note(self, state: str, at: int, node: str, key: str, identity: int, details: Mapping[str, object]) -> None:
        self.sightings.append(Sighting(state, at, node, key, identity, details))

    def note_delta(self, key: str, identity: int, delta: object) -> None:
        """Record an update's delta of a set or a register CRDT. A replica has the update if its state includes that."""
        self.deltas.setdefault(key, []).append((identity, delta))

    def note_epoch(self, epoch: int) -> None:
        self.latest_epoch = max(self.latest_epoch, epoch)

    def note_vote(
        self, at: int, term: int, voter: str, candidate: str, *, voters: tuple[str, ...], log_end: tuple[int, int]
    ) -> None:
        last_index, last_term = log_end
        self.votes.append(CastVote(at, term, voter, candidate, voters, last_index, last_term))
