"""What the account notes while a night is played as it was."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence
from dataclasses import dataclass, field

from capgame.analyses.account.failures import FailureLog
from capgame.analyses.account.harms import AFTER_SETTLING
from capgame.game.session import Session
from capgame.sim.nemesis.runner import ActiveFault
from capgame.values.units import SECOND_US

SAMPLE_INTERVAL_US = SECOND_US // 2


@dataclass(slots=True)
class Recording:
    """A session, and its state at each of `sample_times`. One that was never sampled still has all its harms."""

    session: Session
    shift: range  # from the start of the night to its end, or to where it was stopped
    failures: FailureLog = field(default_factory=FailureLog)
    unsettled_digest: str = ""  # of the history at the end of the shift
    faults: Sequence[ActiveFault] = ()  # those that are suspected
    _times: list[int] = field(default_factory=list)
    _event_counts: list[int] = field(default_factory=list)

    @property
    def sample_times(self) -> list[int]:
        """The times at which to call `sample`, each just before a half second, when many faults begin and end."""
        return list(range(self.shift.start + SAMPLE_INTERVAL_US - 1, self.shift.stop, SAMPLE_INTERVAL_US))

    def sample(self, session: Session) -> None:
        """Note the session's count of events, and the possible reasons of the requests that have just failed."""
        self._times.append(session.now)
        self._event_counts.append(session.timeline.events)
        self.failures.sample(session, self.shift.start)

    def note_failures(self, session: Session) -> None:
        """Note only the reasons. Call this just before a change, which must not explain the failures before it."""
        self.failures.sample(session, self.shift.start)
        self.failures.sample_open(session)

    def history_digest(self, *, is_stopped: bool) -> str:
        """Return the digest that the run's result has. That of a stopped run ends before its settling."""
        return self.unsettled_digest if is_stopped else self.session.timeline.trace.history_digest

    def events_by(self, at: int) -> int:
        """Return the session's count of events at the first sample from `at` on, or else at the last."""
        if at == AFTER_SETTLING or not self._times:
            return self.session.timeline.events
        index = min(bisect_left(self._times, at), len(self._times) - 1)
        return self._event_counts[index]
