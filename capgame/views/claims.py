"""What a statement on the screen asserts, as data that a test can check against the history and the true state.

A sentence takes its names and numbers from its claims, so the two cannot disagree. Claims use these terms:

- Times are `Session.now` values in virtual microseconds, even where the screen counts from another origin. A claim
  names the time that it is about, which may be earlier than the time at which it is shown.
- `product` is a `Service.name`. It is empty in a level with one product.
- A *request* is an operation in the product's history that is not a step of another (`part_of` is unset).
- A request is *decided* when it completes or when its deadline (`at + deadline_us`) passes, whichever comes first. One
  that is still open at exactly its deadline is not decided yet.
- The *window* of a claim holds the requests that were decided in (`since`, `until`]. Their outcome is as of `until`.
- A request is *served* if it completed `ok` by its deadline, whether or not the answer was correct.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


class Claim:
    """The base class of all claims."""

    __slots__ = ()


class Failure(StrEnum):
    """The outcome of a request that was not served."""

    LATE = "late"  # completed `ok` after its deadline
    REFUSED = "refused"  # completed `fail` with an error
    UNANSWERED = "unanswered"  # anything else: still open, timed out, or `info`


class Condition(StrEnum):
    """Something that keeps a running machine from working normally."""

    FENCED = "fenced"
    FROZEN = "frozen"
    SLOW = "slow"  # slowed by a fault, or its queue is overloaded
    DISK_FULL = "disk-full"
    CATCHING_UP = "catching-up"  # by its own status, or it is in its primary's list of resyncs
    REMOVED = "removed"  # no leader counts it as a member; while there is none, the newest configuration doesn't
    REPLACED = "replaced"  # it is in the cluster's `takeovers`, and the latest of those names another node


@dataclass(frozen=True, slots=True)
class Healthy(Claim):
    """Every request in the window was served. With `correct`, no charged anomaly has its `at` in the window either.

    `groups` limits the claim to these client groups; empty means all.
    """

    product: str
    since: int
    until: int
    correct: bool = False
    groups: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class RequestsFailing(Claim):
    """The window holds exactly `total` requests of `groups`, and exactly `count` of them had one of `failures`."""

    product: str
    groups: tuple[str, ...]
    since: int
    until: int
    failures: tuple[Failure, ...]
    count: int
    total: int


@dataclass(frozen=True, slots=True)
class ErrorReceived(Claim):
    """A request of `group` that completed in (`since`, `until`] has the untranslated `error` as its `why`."""

    product: str
    group: str
    since: int
    until: int
    error: str


@dataclass(frozen=True, slots=True)
class WrongAnswers(Claim):
    """Exactly `count` charged anomalies have their `at` in (`since`, `until`] and their first operation in `groups`.

    If `kind` is set, it is the `AnomalyKind` of at least one of them, and no other kind is more frequent. If `nodes` is
    set, the `nodes` of at least one of them start with these: the node that answered, then one that had acknowledged.
    """

    product: str
    groups: tuple[str, ...]
    since: int
    until: int
    count: int
    kind: str = ""
    nodes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class NodeDown(Claim):
    """At `at` the machine or lock worker is crashed or, with `paused`, alive but paused."""

    node: str
    at: int
    paused: bool = False


@dataclass(frozen=True, slots=True)
class NodeImpaired(Claim):
    """At `at` the machine is in this condition."""

    product: str
    node: str
    at: int
    condition: Condition


@dataclass(frozen=True, slots=True)
class Backlog(Claim):
    """At `at` the machine's queue has exactly this `length`."""

    node: str
    at: int
    length: int


@dataclass(frozen=True, slots=True)
class CutOff(Claim):
    """At `at`, every link between one of `ends` and one of `others` is down in at least one direction.

    An end is a machine, or `c:GROUP` for a group's clients. With `flapping`, a flapping cut covers these links, and
    they may be up at this instant.
    """

    ends: tuple[str, ...]
    others: tuple[str, ...]
    at: int
    flapping: bool = False


@dataclass(frozen=True, slots=True)
class NoMajority(Claim):
    """At `at`, the node and the running voters whose messages can reach it are at most half of its `voters`."""

    product: str
    node: str
    at: int
    voters: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Leader(Claim):
    """At `at` the node's own status says that it is the leader or primary. Another node may say so too.

    With `reported`, that is only what the node last told the monitor, at or before `at`.
    """

    product: str
    node: str
    at: int
    reported: bool = False


@dataclass(frozen=True, slots=True)
class TookOver(Claim):
    """The node began to lead in this term or epoch at `at`."""

    product: str
    node: str
    epoch: int
    at: int


@dataclass(frozen=True, slots=True)
class NoLeader(Claim):
    """At `at` no node that is alive says that it is the leader or primary."""

    product: str
    at: int


@dataclass(frozen=True, slots=True)
class LeaderChanges(Claim):
    """Exactly `count` of the cluster's `leaderships`, not counting its first, began in (`since`, `until`]."""

    product: str
    since: int
    until: int
    count: int


@dataclass(frozen=True, slots=True)
class Diverged(Claim):
    """At `at` the node's log has `entries` entries after the point where it departs from the newest leader's log."""

    product: str
    node: str
    at: int
    entries: int


@dataclass(frozen=True, slots=True)
class SeatsLeft(Claim):
    """At `at` the node's copies have `free` unsold seats, and `excess` tickets beyond the seats, over all events."""

    product: str
    node: str
    at: int
    free: int
    excess: int


@dataclass(frozen=True, slots=True)
class AwaitingReplay(Claim):
    """At `at` at least `count` acknowledged updates are missing from the log of the primary that serves."""

    product: str
    at: int
    count: int


@dataclass(frozen=True, slots=True)
class MoveMade(Claim):
    """The operator's `move` took effect at `at`."""

    move: str
    at: int


@dataclass(frozen=True, slots=True)
class ServedInARow(Claim):
    """At `at`, `count` consecutive requests from the id `first` on are served, and no later one has failed."""

    product: str
    group: str
    kind: str  # which of them count: "requests", "reads" or "writes"
    first: int
    count: int
    at: int


@dataclass(frozen=True, slots=True)
class ShareHeld(Claim):
    """At `at` the node's escrow shares add up to `amount`."""

    product: str
    node: str
    at: int
    amount: int


@dataclass(frozen=True, slots=True)
class Replayed(Claim):
    """By `at`, replays have redone at least `count` updates."""

    product: str
    at: int
    count: int


@dataclass(frozen=True, slots=True)
class Refunded(Claim):
    """Exactly `count` refunds that began at `since` or later are confirmed by `until`."""

    product: str
    since: int
    until: int
    count: int


@dataclass(frozen=True, slots=True)
class Routed(Claim):
    """At `at` the operator's route sends the group's requests to `node`."""

    product: str
    group: str
    node: str
    at: int


@dataclass(frozen=True, slots=True)
class Culprit(Claim):
    """`cause` is true, and is offered as the reason why the requests of `group` fail or get wrong answers.

    `path` is the route of those requests: a node that they were sent to, then any node that it depends on (its leader,
    a peer whose acknowledgement or updates it needs, a lock's holder or resource). `cause` is about a member of `path`,
    or is `NoLeader` or `LeaderChanges`.
    """

    product: str
    group: str
    path: tuple[str, ...]
    cause: Claim


@dataclass(frozen=True, slots=True)
class FaultActive(Claim):
    """The nemesis began a fault with this `word` and resolved `target` at `since`, and it was active until `until`."""

    word: str
    target: str
    since: int
    until: int


@dataclass(frozen=True, slots=True)
class ShiftLost(Claim):
    """At `at`, the charges so far exceed the product's "uptime" or "truth" budget, or break a "contract".

    With `projected`, that holds only if the losses that would be found by ending the shift now are included.
    `is_final` adds that no move can undo them.
    """

    product: str
    at: int
    what: str
    projected: bool = False
    is_final: bool = False
