"""An operation in Jepsen's sense: one invocation and at most one completion.

1. A completion is `ok` (it happened), `fail` (it did not) or `info` (unknown: it may still take effect).
2. Times can tie, so order comes from `called` and `returned`, which are event indices.
3. An operation is recorded as invoked before it can take effect.
4. A definite rejection, such as "sold out" or a failed comparison, is recorded in `no`. The operation changed nothing,
   but it does constrain the state.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any, Final

NIL_READ_REASON: Final = "answered with nil"  # `Operation.why` of a read discarded for returning nil
TXN: Final = "txn"  # a transaction; its value is a tuple of (name, key, value) steps


class Completion(StrEnum):
    """How an operation ended, as far as its client can know."""

    OK = "ok"
    FAIL = "fail"
    INFO = "info"


# For hot loops: a global is looked up faster than an enum member.
OK, FAIL, INFO = Completion.OK, Completion.FAIL, Completion.INFO


@dataclass(slots=True)
class Operation:
    """One client operation, from its first send to its outcome.

    Times are virtual microseconds; `called` and `returned` are indices into the run's events.
    """

    id: int  # unique in a run, in the order of invocation
    process: int  # the Jepsen process: a session, until an `info` retires it
    group: str  # the client group, "eu"
    f: str  # the operation's name: "read", "write", "transfer"
    key: str  # "k3"
    value: Any  # an update's argument, (old, new) for a cas, or a read's result; always immutable
    at: int  # microseconds, the first send
    called: int
    deadline_us: int = 0
    completion: Completion | None = None
    ended: int | None = None  # microseconds
    returned: int | None = None
    node: str | None = None  # the node that answered; used in explanations, never for a verdict
    asked: str | None = None  # the node that the last attempt was sent to
    why: str = ""  # the strategy's reason for a failure
    no: str = ""  # a definite rejection that constrains the state: "differs", "sold-out", "insufficient"
    attempts: int = 1  # how often it was sent
    anew: int = 0  # retries that were not marked as such, which a server takes for new operations
    part_of: int = 0  # the id of the composite operation that this is a step of, or 0
    timed: bool = True  # False if the source has no times; `at` and `ended` are then event indices
    sender: str = field(default="", compare=False, repr=False)  # in an experiment, its client's name: "Bob"

    @property
    def in_time(self) -> bool:
        """Whether it completed with `ok` within its deadline, measured from the first send."""
        return self.completion is OK and self.ended is not None and self.ended - self.at <= self.deadline_us


@dataclass(frozen=True, slots=True, order=True)
class EdnLiteral:
    """A keyword, boolean or symbol from another system's history, kept as its source text.

    It equals only a literal with the same text: `true` is not 1, and `:a` is not ":a".
    """

    text: str  # ":timed-out", "true"

    def __str__(self) -> str:
        return self.text

    __repr__ = __str__

    @property
    def keyword(self) -> str:
        return self.text[1:] if self.text.startswith(":") else ""


TRUE, FALSE = EdnLiteral("true"), EdnLiteral("false")
