"""Operations on logs, as the `kafka` workloads of Jepsen and Maelstrom write them: lists of steps.

    [:send key message]                             invoked; completes with [offset message] as its message
    [:poll]                                         invoked
    [:poll {key [[offset message] ...], ...}]       completed

1. An offset is nil if the client did not learn it. Keys are strings, as in a JSON object.
2. Polled messages are in the log whatever the operation's outcome, so `fail` and `info` lines carry steps too.
3. Two other fields of a line are merged into its value: an assign ends with `:seek-to-beginning?`, and a transaction
   with the step [:rebalanced key ...], for logs that were assigned or revoked during it.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from capgame.checkers.history.edn import to_edn
from capgame.checkers.history.operation import TRUE, EdnLiteral, Operation


def is_pair(value: Any) -> bool:
    return type(value) is tuple and len(value) == 2


SEND, POLL = "send", "poll"
SEEK, REBALANCED = EdnLiteral(":seek-to-beginning?"), EdnLiteral(":rebalanced")
REBALANCE_FIELD = "rebalance-log"  # a list of events, each {:keys [key ...]}


class LogMessage(NamedTuple):
    """A message that a step sent to a log or polled from it."""

    op: Operation
    step: str  # SEND or POLL
    key: str
    offset: int | None
    value: Any


def log_messages(op: Operation) -> Iterator[LogMessage]:
    """Yield the operation's messages in step order. A poll that has not completed has none."""
    for name, *arguments in op.value if is_log_operation(op.value) else ():
        step = _keyword_text(name)
        if step == SEND:
            key, sent = arguments
            offset, value = sent if _has_offset(sent) else (None, sent)
            yield LogMessage(op, SEND, log_key(key), offset, value)
        elif step == POLL and arguments and op.completion is not None:
            for key, pairs in arguments[0] or ():
                text = log_key(key)
                yield from (LogMessage(op, POLL, text, offset, value) for offset, value in pairs)


def log_key(value: Any) -> str:
    return value if type(value) is str else to_edn(value)


def rebalanced_keys(op: Operation) -> list[str]:
    """Return the logs that were assigned or revoked during the operation."""
    last = op.value[-1] if op.value else ()
    return [log_key(key) for key in last[1:]] if last[:1] == (REBALANCED,) else []


def is_log_operation(value: Any) -> bool:
    """Return whether the value starts with a send or poll step."""
    return (
        type(value) is tuple
        and bool(value)
        and type(value[0]) is tuple
        and _keyword_text((*value[0], 0)[0]) in (SEND, POLL)
    )


def are_valid_log_steps(value: Any) -> bool:
    """Return whether every step has one of the forms in the module docstring."""
    return type(value) is tuple and all(type(step) is tuple and step and _is_valid_step(*step) for step in value)


def merge_log_fields(value: Any, seek: Any, rebalances: Any) -> Any:
    """Append a line's seek and rebalance fields to its value, if they have the form that Jepsen gives them."""
    if type(value) is not tuple:
        return value
    if seek == TRUE:
        return (*value, SEEK)
    fields = [field for event in _as_tuple(rebalances) for field in _as_tuple(event) if is_pair(field)]
    keys = [key for name, held in fields if _keyword_text(name) == "keys" for key in _as_tuple(held)]
    return (*value, (REBALANCED, *keys)) if keys else value


def merge_partial_result(asked: Any, reported: Any) -> Any:
    """Return a `fail` or `info` operation's steps: the prefix it reported (`reported`), then the rest of `asked`."""
    if not is_log_operation(asked):
        return reported
    steps = without_rebalance(reported)
    return (*steps, *asked[len(steps) :], *reported[len(steps) :]) if answers_prefix(steps, asked) else asked


def without_rebalance(completed: Any) -> Any:
    return completed[:-1] if _as_tuple(completed) and _as_tuple(completed[-1])[:1] == (REBALANCED,) else completed


def answers_prefix(completed: Any, invoked: tuple[Any, ...]) -> bool:
    """Return whether the completed steps match the first invoked steps."""
    if type(completed) is not tuple or len(completed) > len(invoked):
        return False
    return all(map(is_same_log_step, invoked, completed, strict=False))


def is_same_log_step(invoked: Any, completed: Any) -> bool:
    """Return whether both steps poll, or both send the same message to the same log, ignoring the offset."""
    if not _as_tuple(invoked) or not _as_tuple(completed) or _keyword_text(invoked[0]) != _keyword_text(completed[0]):
        return bool(invoked == completed)
    if _keyword_text(invoked[0]) != SEND or len(invoked) != 3 or len(completed) != 3:
        return True  # the model reports malformed steps
    return log_key(invoked[1]) == log_key(completed[1]) and _message_body(completed[2]) in (
        invoked[2],
        _message_body(invoked[2]),
    )


def _message_body(sent: Any) -> Any:
    return sent[1] if _has_offset(sent) else sent


def _is_valid_step(name: Any, *arguments: Any) -> bool:
    if _keyword_text(name) == SEND:
        return len(arguments) == 2
    if _keyword_text(name) == POLL:
        return not arguments or (len(arguments) == 1 and (arguments[0] is None or _is_poll_result(arguments[0])))
    return bool(name == REBALANCED)


def _is_poll_result(logs: Any) -> bool:
    return type(logs) is tuple and all(
        is_pair(log) and type(log[1]) is tuple and all(map(_has_offset, log[1])) for log in logs
    )


def _has_offset(value: Any) -> bool:
    """Return whether the value is [offset message]."""
    return is_pair(value) and (value[0] is None or type(value[0]) is int)


def _as_tuple(value: Any) -> tuple[Any, ...]:
    return value if type(value) is tuple else ()


def _keyword_text(name: Any) -> str:
    """Return the name of a keyword, or a JSON string unchanged; "" for anything else."""
    if type(name) is str:
        return name
    return name.keyword if type(name) is EdnLiteral else ""
