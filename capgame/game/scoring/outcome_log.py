"""When each region's customers were served, answered late, refused or wronged.

1. A request is filed under the time when its outcome was decided: when its answer or error came, or else when its
   deadline passed. So a failure is never earlier than the fault that caused it.
2. A request past its deadline counts as refused until its late answer comes.
3. A wrong answer is filed under the time when it was given, even if only the final check found it. It no longer counts
   as served, but as on the meters it can also be late or refused. One that the level makes free stays served.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import defaultdict
from dataclasses import dataclass, field
from typing import NamedTuple

from capgame.checkers.history.operation import Operation


class OutcomeTimes(NamedTuple):
    """The times of some requests, by outcome, each in ascending order."""

    served: tuple[int, ...] = ()
    late: tuple[int, ...] = ()
    refused: tuple[int, ...] = ()  # includes unanswered requests
    wrong: tuple[int, ...] = ()

    def before(self, until: int) -> OutcomeTimes:
        return OutcomeTimes(*(times[: bisect_left(times, until)] for times in self))


@dataclass(slots=True)
class _GroupLog:
    """Each dictionary maps an operation's id to a time."""

    served: dict[int, int] = field(default_factory=dict)
    late: dict[int, int] = field(default_factory=dict)
    refused: dict[int, int] = field(default_factory=dict)
    wrong: dict[int, int] = field(default_factory=dict)


class OutcomeLog:
    """Files the requests of one service by client group and outcome."""

    def __init__(self) -> None:
        self._groups = defaultdict[str, _GroupLog](_GroupLog)

    def note_served(self, op: Operation, at: int) -> None:
        self._groups[op.group].served[op.id] = at

    def note_missed(self, op: Operation, at: int) -> None:
        """File a request that was refused at `at`, or whose deadline passed then."""
        self._groups[op.group].refused[op.id] = at

    def note_late(self, op: Operation) -> None:
        """Refile a missed request whose answer has come after all."""
        log = self._groups[op.group]
        log.late[op.id] = log.refused.pop(op.id)

    def note_wrong(self, op: Operation) -> None:
        log = self._groups[op.group]
        log.served.pop(op.id, None)
        log.wrong[op.id] = op.at if op.ended is None else op.ended

    def note_waived(self, op: Operation) -> None:
        """Refile a request that is no longer charged as a wrong answer."""
        log = self._groups[op.group]
        at = log.wrong.pop(op.id, None)
        if at is not None and op.in_time:
            log.served[op.id] = at

    def times(self, group: str) -> OutcomeTimes:
        log = self._groups[group]
        outcomes = (log.served, log.late, log.refused, log.wrong)
        return OutcomeTimes(*(tuple(sorted(times.values())) for times in outcomes))
