"""Checks a run against expectations, which are about its result or about its state at a given time.

`levels/expectations.py` defines the language. A time window ends at the expectation's time and contains the operations
that were decided in it (see `decision_time`).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass

from capgame.checkers.history.operation import Operation
from capgame.game.results.schema import RunResult
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.expectations import ClaimFailed, ClaimVerdict, Expectation
from capgame.values.units import WHOLE_PPM


class ExpectationChecker:
    """Checks the expectations of one run. `rings` are the times of its pages. Raises BadInput for invalid text."""

    def __init__(self, texts: Iterable[str], rings: Sequence[int] = ()) -> None:
        self._expectations = [Expectation.parse(text, rings) for text in texts]
        self._timed_verdicts: dict[int, ClaimVerdict] = {}  # by index, for the expectations whose time has come

    def hooks(self) -> Iterator[tuple[int, Callable[[Session], None]]]:
        """Yield the (time, hook) pairs to pass to `run_level`."""
        for index, expectation in enumerate(self._expectations):
            if expectation.at is not None:
                yield expectation.at, self._make_hook(index, expectation)

    def failed(self, result: RunResult) -> list[ClaimFailed]:
        """Return the failed expectations, including those whose time the run did not reach."""
        verdicts = (self._verdict(index, expectation, result) for index, expectation in enumerate(self._expectations))
        return [verdict for verdict in verdicts if isinstance(verdict, ClaimFailed)]

    def _make_hook(self, index: int, expectation: Expectation) -> Callable[[Session], None]:
        def hook(session: Session) -> None:
            self._timed_verdicts[index] = expectation.judge_at(SessionQueries(session))

        return hook

    def _verdict(self, index: int, expectation: Expectation, result: RunResult) -> ClaimVerdict:
        if expectation.at is None:
            return expectation.judge(result)
        return self._timed_verdicts.get(index, ClaimFailed(expectation.text, tr("loader.ended-before")))


@dataclass(frozen=True, slots=True)
class SessionQueries:
    """The queries that a timed expectation can make about a session's current state."""

    session: Session

    def leader(self) -> str | None:
        return self._leading("leader")

    def primary(self) -> str | None:
        return self._leading("primary")

    def _leading(self, role: str) -> str | None:
        views = self.session.service_for_role(role).statuses()
        leading = [(-view.epoch, name) for name, view in views.items() if view.leads]
        return min(leading)[1] if leading else None

    def term(self, node: str) -> int:
        """Return the node's term or epoch, or 0 if it is down."""
        views = self.session.service.statuses()
        return views[node].epoch if node in views else 0

    def served(self, group: str, window_us: int) -> int | None:
        """Return the share (ppm) of the group's operations in the window that were in time; None if empty."""
        decided = [op for op in self._decided_in_window(window_us) if op.group == group]
        return WHOLE_PPM * sum(op.in_time for op in decided) // len(decided) if decided else None

    def wrong(self, window_us: int) -> int:
        """Return the number of anomalies in the last `window_us`."""
        since = self.session.now - window_us
        return sum(charge.anomaly.at > since for charge in self.session.judge.charges)

    def alive(self, node: str) -> bool:
        machine = self.session.cluster.machines.get(node)
        return machine is not None and machine.up

    def queue(self, node: str) -> int:
        machine = self.session.cluster.machines.get(node)
        return machine.queue.length if machine is not None and machine.queue is not None else 0

    def _decided_in_window(self, window_us: int) -> list[Operation]:
        now = self.session.now
        return [op for op in self.session.judge.offered if now - window_us < decision_time(op) <= now]


def decision_time(op: Operation) -> int:
    """Return when the operation's outcome became known: at its completion or deadline, whichever is first."""
    due = op.at + op.deadline_us
    return due if op.ended is None else min(op.ended, due)
