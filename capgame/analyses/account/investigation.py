"""Works out a night's account, one rerun at a time. The commands, the API, the screens and the week all come here."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import closing
from dataclasses import replace

from capgame.analyses.account.attribution import attribute
from capgame.analyses.account.budget import EVENT_BUDGET, PROMOTIONS_PART, PlannedReruns, RerunBudget
from capgame.analyses.account.builder import AccountBuilder
from capgame.analyses.account.causes import Causes
from capgame.analyses.account.comparison import Comparison, HarmGroups
from capgame.analyses.account.findings import Finding
from capgame.analyses.account.harms import read_harms
from capgame.analyses.account.items import Account, Basis
from capgame.analyses.account.nights import LevelNight, Night
from capgame.analyses.account.promotions import with_missed_promotion
from capgame.analyses.account.recording import Recording
from capgame.analyses.account.suspects import list_omissions, list_prime_suspects, list_suspects
from capgame.analyses.reruns.steps import Steps, finish
from capgame.errors import CapgameError
from capgame.game.config import RunConfig
from capgame.game.headless import HeadlessRun, build_move_script
from capgame.game.results.schema import RunResult, product_results
from capgame.game.runs import ScoredRun
from capgame.game.script import TimedMoves


def account_of(run: HeadlessRun, events: int = EVENT_BUDGET, *, jobs: int = 1) -> Account:
    """Return the account of a run, spending about `events` simulator events at most on reruns.

    If the run can't be repeated, its items have no causes. Up to `jobs` processes may share the reruns.
    """
    if not _has_harm(run.result) or not run.judged.is_replayable:
        return observed_account(run)
    moves = tuple((record.at, record.move) for record in run.judged.operator.records)
    return _investigate(run.judged.config, moves, run.result, events, jobs) or observed_account(run)


def account_of_result(run: ScoredRun, *, jobs: int = 1) -> Account | None:
    """Return the account of a result, or None if its run can't be repeated."""
    if not _has_harm(run.result):
        return Account()
    config = run.planned.config()
    return _investigate(config, tuple(build_move_script(config, run.result.script)), run.result, EVENT_BUDGET, jobs)


def observed_account(run: HeadlessRun) -> Account:
    """Return what was seen in a run. It plays nothing again, and so has no causes."""
    recording = Recording(run.judged, range(_end_us(run.judged.duration, run.result)))
    harms = [harm for harm in read_harms(run.judged, recording.shift) if not harm.is_waived]
    return AccountBuilder(recording).build([Finding(harms, Basis.UNKNOWN)])


def _investigate(config: RunConfig, moves: TimedMoves, result: RunResult, events: int, jobs: int) -> Account | None:
    """Play a run again, and return its account. Return None if that doesn't reproduce `result`."""
    with closing(LevelNight(config, moves, result.stopped_us, jobs)) as night:
        try:
            recording = finish(night.record())
        except CapgameError:
            return None
        if recording.history_digest(is_stopped=result.stopped_us is not None) != result.history_digest:
            return None
        return finish(Investigation(night, recording, events).steps())


def _has_harm(result: RunResult) -> bool:
    parts = product_results(result).values()
    return any(part.uptime.in_time < part.uptime.offered or part.counts for part in parts)


def _end_us(duration_us: int, result: RunResult) -> int:
    return duration_us if result.stopped_us is None else result.stopped_us


class _StepOver(Exception):
    """Interrupts the attribution when it asks for a second new rerun in one step."""


class Investigation:
    """The search for the causes of the harms in a night's `recording`. `events` is the budget for reruns."""

    def __init__(self, night: Night, recording: Recording, events: int = EVENT_BUDGET) -> None:
        self._night = night
        self._recording = recording
        self._events = events
        self._suspects = list_suspects(recording.session, recording.shift, recording.faults)
        self._builder = AccountBuilder(recording, self._suspects)
        self._omissions = list_omissions(recording.session, recording.shift, self._suspects)
        harms = read_harms(recording.session, recording.shift)
        boundaries = [at for suspect in self._suspects for at in (suspect.at_us, suspect.until_us)]
        self._groups = HarmGroups(harms, boundaries)
        self._harms = [harm for harm in harms if not harm.is_waived]
        self._measured: dict[tuple[Causes, int], Comparison | None] = {}
        self._prime_suspects = list_prime_suspects(self._suspects, self._harms, recording.failures)

    def so_far(self) -> Account:
        """Return what was seen, to be shown until the causes are known."""
        return replace(self._builder.build([Finding(self._harms, Basis.UNKNOWN)]), is_complete=False)

    def steps(self) -> Steps[Account]:
        """Make one rerun in each step, and return the account."""
        while (account := self._take_step()) is None:
            yield None
        return account

    def _take_step(self) -> Account | None:
        """Make at most one more rerun. Return the account if it needs no more.

        Each step reasons from the start, with the reruns so far. That is quick, and keeps the reasoning plain code.
        """
        known = len(self._measured)

        def measure_one(without: Causes, until_us: int) -> Comparison | None:
            if len(self._measured) > known and (without, until_us) not in self._measured:
                raise _StepOver
            return self._measure(without, until_us)

        try:
            return self._attribute(measure_one)
        except _StepOver:
            return None

    def _attribute(self, measure: Callable[[Causes, int], Comparison | None]) -> Account:
        """Build the account, with a fresh budget and reruns from `measure`. Harms that cost nothing are only pooled."""
        budget = RerunBudget(measure, self._recording.events_by, self._events, self._start_reruns)
        free = [harm for harm in self._harms if not (harm.cost or harm.broken_contracts)]
        costly = [harm for harm in self._harms if harm.cost or harm.broken_contracts]
        findings = attribute(self._groups.split(costly), self._suspects, self._omissions, budget, self._prime_suspects)
        account = self._builder.build([*findings, Finding(free, Basis.POOLED)])
        extra = RerunBudget(measure, self._recording.events_by, int(PROMOTIONS_PART * self._events))
        return with_missed_promotion(account, self._recording, extra)

    def _start_reruns(self, reruns: PlannedReruns) -> None:
        events = sum(self._recording.events_by(until_us) for _, until_us in reruns)
        self._night.start_reruns(reruns, events)

    def _measure(self, without: Causes, until_us: int) -> Comparison | None:
        """Compare the run with a rerun `without` some causes, which is played only once. Return None if it crashes."""
        if (without, until_us) not in self._measured:
            rerun = self._night.rerun(without, until_us)
            changed = range(min(cause.at_us for cause in without), max(cause.until_us for cause in without))
            self._measured[without, until_us] = self._groups.compare(rerun, until_us, changed) if rerun else None
        return self._measured[without, until_us]
