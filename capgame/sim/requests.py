"""Client requests, their replies, and the formatting of messages for the trace.

All attempts of one operation share an `identity`, so a server can tell a retry from a new operation. A strategy may put
a `context` in a reply, such as the versions a session has seen. The client treats it as opaque and sends it with that
session's next request.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, NamedTuple

from capgame.sim.misuse import not_a_message
from capgame.values.wire import format_value, wire, wire_name


@wire("Read", "key identity f context")
class Read(NamedTuple):
    """A read-only operation on a key. `f` is the operation's name in the workload."""

    key: str
    identity: int
    f: str = "read"
    context: Any = None


@wire("Write", "key value identity f context")
class Write(NamedTuple):
    """An update of a key. `f` is the operation's name in the workload, and `value` is its argument."""

    key: str
    value: Any
    identity: int
    f: str = "write"
    context: Any = None


@wire("Ok", "value node no context")
class Ok(NamedTuple):
    """The operation was executed. `value` is what was read or written, and `node` is the node that answered.

    `no` is non-empty for a valid negative result, such as "sold-out".
    """

    value: Any
    node: str
    no: str = ""
    context: Any = None


@wire("Refused", "why")
class Refused(NamedTuple):
    """A definite failure: the operation did not happen and never will. `why` is a `Reason` or plain text."""

    why: str


@wire("Unsure", "why")
class Unsure(NamedTuple):
    """An indefinite result: the operation may have happened or may still happen. `why` is a `Reason` or plain text."""

    why: str


@wire("Ping")
class Ping(NamedTuple):
    """A health check from the monitor or from clients, answered with `Vitals`."""


@wire("Vitals", "role leads epoch newest last_term last share")
class Vitals(NamedTuple):
    """A node's answer to `Ping`: its role, whether it leads, and where its log ends."""

    role: str = ""
    leads: bool = False
    epoch: int = 0
    newest: int = 0
    last_term: int = 0
    last: int = 0
    share: int | None = None  # the rights that it holds over all keys, if the strategy divides a stock


CLIENT_PREFIX = "c:"  # prefix of a client group's endpoint name
MONITOR_PREFIX = "m:"  # prefix of a monitor site's endpoint name

Request = Read | Write
Reply = Ok | Refused | Unsure

# `share` is for display only and is not part of recorded digests: `%.0s` consumes it and prints nothing.
_FORMATS: dict[type, str] = {Vitals: "Vitals %s %s %s %s %s %s%.0s"}


def format_message(body: tuple[Any, ...]) -> str:
    """Format a message for the trace as its name followed by its fields.

    Messages are NamedTuples so that `%` can format them directly, which is three times as fast as `repr`.
    """
    try:
        template = _FORMATS[type(body)]
    except KeyError:  # first message of this type
        if not isinstance(body, Iterable):
            raise not_a_message(body) from None
        template = _FORMATS[type(body)] = " ".join([wire_name(type(body)), *("%s" for _ in body)])
    if type(body) is Ok and type(body.value) is tuple:
        body = (format_value(body.value), *body[1:])
    try:
        return template % body
    except TypeError:
        raise not_a_message(body) from None
