"""Matches a transaction's completion against its invocation: the same steps in order, plus the read results.

An `ok` with different steps is an error, because there is no way to know which version happened. An `ok` without a
value means that the transaction committed with unknown reads. For `fail` and `info` the invoked steps count.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from capgame.checkers.history.edn import MICRO_OPERATION_KEYWORDS, to_edn
from capgame.checkers.history.formats.kafka import answers_prefix, is_same_log_step, without_rebalance
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.source import HistorySource
from capgame.errors import Problem, shorten
from capgame.i18n import tr

MICRO_OPERATIONS = ("r", "w", "append", "add", "inc", "read", "write", "cas")
SHORT_NAMES = {"read": "r", "write": "w"}
WRITE_STEPS = ("w", "append")
READ_STEP = MICRO_OPERATION_KEYWORDS["r"]  # the fast path's own object, so `is` can compare it five times faster


def is_transaction(value: Any) -> bool:
    """Return whether a non-empty value is a list of steps, like [[:append 1 2] [:r 1 nil]]."""
    step = value[0]
    return type(step) is tuple and len(step) == 3 and getattr(step[0], "keyword", step[0]) in MICRO_OPERATIONS


class TransactionResults:
    """Validates and applies the results of one file's transactions."""

    def __init__(self, source: HistorySource) -> None:
        self._source = source
        self._without_reads = 0  # transactions that completed without their read results

    def learn(self, op: Operation, reported: Any, line: int, asked_line: int) -> None:
        """Apply `reported`, the value of a transaction's `ok` completion. Raises BadInput if its steps differ."""
        invoked = op.value
        if reported is None and type(invoked) is tuple:
            op.value = tuple(step for step in invoked if type(step) is not tuple or _step_name(step) != "r")
            self._without_reads += len(op.value) < len(invoked)
        elif reported is not None:
            if not result_matches_request(invoked, reported):
                self._refuse(invoked, reported, line, asked_line, is_same_step)
            op.value = reported

    def expect_on_logs(self, asked: Any, reported: Any, line: int, asked_line: int) -> None:
        """Raise BadInput unless an `ok` completion has the invoked sends and polls."""
        steps = without_rebalance(reported)
        if reported is not None and not (answers_prefix(steps, asked) and len(steps) == len(asked)):
            self._refuse(asked, steps, line, asked_line, is_same_log_step)

    def _refuse(
        self, invoked: Any, completed: Any, line: int, invoked_line: int, same: Callable[[Any, Any], bool]
    ) -> None:
        subject, value = "transaction", completed
        expected = tr("formats.all-steps", asked_line=invoked_line, asked=shorten(to_edn(invoked)))
        if type(completed) is tuple and len(completed) == len(invoked):
            index = next(index for index, pair in enumerate(zip(invoked, completed, strict=True)) if not same(*pair))
            subject, value = tr("formats.step", place=index + 1), completed[index]
            expected = tr("formats.one-step", asked=shorten(to_edn(invoked[index])), asked_line=invoked_line)
        self._source.refuse_at(line, 1, Problem(subject, to_edn(value), expected, tr("formats.steps-advice")))

    def notes(self) -> list[str]:
        """Return a note about transactions that completed without read results, if any did."""
        if not self._without_reads:
            return []
        return [tr("formats.silent", count=self._without_reads)]


def result_matches_request(asked: Any, reported: Any) -> bool:
    """Return whether the completed steps (`reported`) can be the result of the invoked ones (`asked`)."""
    if asked == reported or type(asked) is not tuple or (asked and not is_transaction(asked)):
        return True  # equal, or the file does not give the invoked steps
    if type(reported) is not tuple or len(reported) != len(asked):
        return False
    # A plain loop is twice as fast as `all`, and this runs for every transaction.
    for left, right in zip(asked, reported, strict=True):
        if left != right and not is_same_step(left, right):
            return False
    return True


def is_same_step(asked: Any, reported: Any) -> bool:
    """Return whether both steps do the same to the same key, ignoring the result of a read or an `inc`."""
    if type(asked) is not tuple or type(reported) is not tuple or asked[1:2] != reported[1:2]:
        return bool(asked == reported)
    if asked and reported and asked[0] is READ_STEP is reported[0]:
        return True
    name = _step_name(asked)
    return name == _step_name(reported) and (name not in WRITE_STEPS or asked[2:] == reported[2:])


def _step_name(step: tuple[Any, ...]) -> Any:
    """Return a step's canonical name, such as "r" for `:read`."""
    name = getattr(step[0], "keyword", step[0]) if step else ""
    return SHORT_NAMES.get(name, name) if type(name) is str else name
