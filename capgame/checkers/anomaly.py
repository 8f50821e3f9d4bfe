"""Anomalies and their kinds.

An anomaly blames one response, one lost write, or one key at the end of a run, and each at most once. It carries no
penalty: the level decides what each kind costs.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import Any

from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.phrases import AnomalyMessage
from capgame.checkers.messages.timed_text import disambiguate_times


class AnomalyKind(StrEnum):
    """The kinds of anomaly. The values are the names used in level files and results."""

    PHANTOM_READ = "phantom-read"  # the value was never written, or its write failed
    STALE_READ = "stale-read"  # a newer write was acknowledged before the read was invoked
    NEW_OLD_INVERSION = "new-old-inversion"  # an earlier read, but no acknowledged write, proves the read stale
    LOST_WRITE = "lost-write"  # an acknowledged write is missing at the end
    DIVERGED_WRITE = "diverged-write"  # a write lost by a replaced leader, or replicas that disagree at the end
    LOST_ADD = "lost-add"  # an acknowledged add is missing from the counter or set
    DOUBLE_ADD = "double-add"  # an add that was counted more than once
    RESURRECTED_ITEM = "resurrected-item"  # an element reappears after its acknowledged removal
    OVERSOLD = "oversold"  # more reservations than seats, or one seat reserved twice
    LOST_SEAT = "lost-seat"  # an acknowledged reservation is missing at the end
    OVERDRAFT = "overdraft"  # more paid out than the account ever held
    MONEY_MADE = "money-made"  # the accounts hold more than was paid in
    MONEY_LOST = "money-lost"  # the accounts hold less than they must
    DOUBLE_CHARGE = "double-charge"  # a retried withdrawal was applied more than once
    DOUBLE_EXECUTION = "double-execution"  # two clients held the same lock, or both ran their jobs
    LEAK = "leak"  # an effect seen without its cause
    LOST_OWN_WRITE = "lost-own-write"  # a read-your-writes violation
    WENT_BACK = "went-back"  # a monotonic-reads violation
    SPLIT_BRAIN = "split-brain"  # a leader acknowledged an update after another node had replaced it
    FALSE_DECLINE = "false-decline"  # "insufficient" or "sold out" from stale data, in a level that prices this
    REFUND = "refund"  # the operator took a ticket back
    NO_SEAT = "no-seat"  # a ticket beyond the seats when the shift ends, in a level that prices this


class IsolationAnomalyKind(StrEnum):
    """The anomalies of transactional histories, by Elle's names. See `transactions/isolation.py`."""

    G0 = "G0"
    G0_PROCESS = "G0-process"
    G0_REALTIME = "G0-realtime"
    G1A = "G1a"
    G1B = "G1b"
    G1C = "G1c"
    G1C_PROCESS = "G1c-process"
    G1C_REALTIME = "G1c-realtime"
    G_SINGLE = "G-single-item"
    G_SINGLE_PROCESS = "G-single-item-process"
    G_SINGLE_REALTIME = "G-single-item-realtime"
    G_NONADJACENT = "G-nonadjacent-item"
    G_NONADJACENT_PROCESS = "G-nonadjacent-item-process"
    G_NONADJACENT_REALTIME = "G-nonadjacent-item-realtime"
    G2 = "G2-item"
    G2_PROCESS = "G2-item-process"
    G2_REALTIME = "G2-item-realtime"
    INTERNAL = "internal"
    FUTURE_READ = "future-read"
    LOST_UPDATE = "lost-update"
    DIRTY_UPDATE = "dirty-update"
    GARBAGE_READ = "garbage-read"
    DUPLICATE_ELEMENTS = "duplicate-elements"
    INCOMPATIBLE_ORDER = "incompatible-order"
    FRACTURED_READ = "fractured-read"  # Elle has no names for this and the next
    CAUSALITY_VIOLATION = "causality-violation"


class LogAnomalyKind(StrEnum):
    """The anomalies of logs, by the names in Jepsen's `kafka` workload. See `objects/kafka.py`."""

    INCONSISTENT_OFFSETS = "inconsistent-offsets"
    DUPLICATE = "duplicate"
    UNSEEN = "unseen"
    PRECOMMITTED_READ = "precommitted-read"
    POLL_SKIP = "poll-skip"
    INT_POLL_SKIP = "int-poll-skip"
    INT_SEND_SKIP = "int-send-skip"
    NONMONOTONIC_POLL = "nonmonotonic-poll"
    NONMONOTONIC_SEND = "nonmonotonic-send"
    INT_NONMONOTONIC_POLL = "int-nonmonotonic-poll"
    INT_NONMONOTONIC_SEND = "int-nonmonotonic-send"


class ResponseAnomalyKind(StrEnum):
    """The anomalies of etcd and of conditional puts, other than stale and phantom reads."""

    WRONG_RESPONSE = "wrong-response"  # an update's result, a refusal, a count or a version that the state rules out
    WRONG_REVISION = "wrong-revision"  # the result fits, but the store's revision does not


@dataclass(frozen=True, slots=True)
class Anomaly:
    """One impossible response, with the message shown to the user."""

    kind: AnomalyKind  # for an imported history, this may be a member of one of the other enums above
    at: int  # when the anomaly became certain, in microseconds
    key: str
    operations: tuple[int, ...]  # operation ids: the blamed one first, then the evidence
    nodes: tuple[str, ...]  # the nodes that answered those operations, in order and without duplicates
    sentence: str
    amount: int = 0  # the amount involved, for anomalies about sums
    because: str = ""  # the sentence's closing clause about the node, if any: "n3 had been cut off ..."
    # if the sentence only says that no order explains a response: the part that describes the response
    answer: str = ""
    # the blamed operation's other harms, of which a level charges the dearest
    also: tuple[Anomaly, ...] = field(default=(), compare=False, repr=False)
    # the anomalies of other operations that the same completion revealed; each is charged separately
    others: tuple[Anomaly, ...] = field(default=(), compare=False, repr=False)

    @property
    def harms(self) -> tuple[Anomaly, ...]:
        """This anomaly, and then those in `also`."""
        return self, *self.also

    def split(self) -> tuple[Anomaly, ...]:
        """Return one anomaly for each blamed operation: this one without its `others`, and then those."""
        return (replace(self, others=()), *self.others) if self.others else (self,)


def combine_anomalies(*anomalies: Anomaly | None) -> Anomaly | None:
    """Return the first anomaly, with the others that blame the same operation in its `also`; None if there is none."""
    first = None
    for anomaly in anomalies:
        if first is None:
            first = anomaly
        elif anomaly is not None and anomaly.operations[0] == first.operations[0]:
            first = replace(first, also=first.also + anomaly.harms)
    return first


def gather_anomalies(*anomalies: Anomaly | None) -> Anomaly | None:
    """Like `combine_anomalies`, but keep those that blame other operations too, in `others`."""
    if not any(anomalies):
        return None
    by_operation: dict[int, list[Anomaly]] = {}
    for anomaly in filter(None, anomalies):
        for part in anomaly.split():
            by_operation.setdefault(part.operations[0], []).append(part)
    first, *others = filter(None, (combine_anomalies(*parts) for parts in by_operation.values()))
    return replace(first, others=tuple(others)) if others else first


def make_anomaly(
    kind: AnomalyKind | IsolationAnomalyKind | LogAnomalyKind | ResponseAnomalyKind,
    message: str | AnomalyMessage,
    charged: Operation,
    *evidence: Operation,
    at: int | None = None,
    amount: int = 0,
) -> Anomaly:
    """Build an anomaly that blames `charged`, with `evidence` as evidence.

    `at` defaults to the completion time of `charged`. Pass it if a later event made the operation impossible.
    """
    ended = charged.ended if at is None else at
    assert ended is not None
    involved = dict.fromkeys(op.id for op in (charged, *evidence))
    nodes = dict.fromkeys(op.node for op in (charged, *evidence) if op.node)
    any_kind: Any = kind  # see the comment on Anomaly.kind
    sentence, because = AnomalyMessage(disambiguate_times(message)) if isinstance(message, str) else message
    return Anomaly(any_kind, ended, charged.key, tuple(involved), tuple(nodes), sentence, amount, because)
