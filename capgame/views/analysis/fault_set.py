"""Finds a minimal set of faults that, without the night's other faults, still causes an impact.

1. A set *suffices* if a replay with only those faults, and the same moves, has more than half of the impact.
2. Faults that began after the impact ended are left out without a replay, because a run is deterministic.
3. The faults nearest to the impact are tried first, in ever larger sets. Then each member is left out in turn, until
   none can be.
4. A replay ends as soon as the impact is over, and is not scored. If the budget runs out, the smallest set that was
   seen to suffice is returned, and marked as not minimal.
5. Of a link fault with several effects, such as delay and loss, one is named only if it suffices without the others.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, replace

from capgame.game.headless import HeadlessRun
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.nemesis.descriptions import link_effects
from capgame.nemesis.faults import Fault
from capgame.nemesis.runner import ActiveFault
from capgame.trials.runner import Runner
from capgame.values.units import SECOND_US
from capgame.views.analysis.claims import FaultsSuffice, Harm
from capgame.views.analysis.impacts import Impact
from capgame.views.analysis.rerun import replay_with_faults

FaultIndices = tuple[int, ...]  # positions in the night's script


@dataclass(frozen=True, slots=True)
class FaultSet:
    """Faults that suffice for an impact, in the order in which they began. It is empty if none is needed."""

    faults: tuple[ActiveFault, ...]
    claim: FaultsSuffice


class _OutOfBudget(Exception):
    pass


def find_fault_set(level: Level, run: HeadlessRun, impact: Impact, runner: Runner) -> FaultSet:
    harm = _harm_of(run, impact)
    script = run.judged.level.faults
    begun = {
        next(index for index, fault in enumerate(script) if fault is active.fault): active
        for active in run.judged.nemesis.begun
        if active.began <= _end_us(run, harm)
    }
    at = impact.decile_us(5)
    # Later faults count too, because a write may be lost long after it was acknowledged.
    suspects = tuple(sorted(begun, key=lambda index: (begun[index].began > at, abs(begun[index].began - at))))
    search = _Search(level, run, harm, runner, suspects)
    try:
        search.grow([begun[index].began for index in suspects])
        search.shrink()
        is_minimal = True
    except _OutOfBudget:
        is_minimal = False
    indices = tuple(sorted(search.best, key=lambda index: (begun[index].began, index)))
    with suppress(_OutOfBudget):
        search.narrow_links()
    faults = tuple(replace(begun[index], fault=search.script[index]) for index in indices)
    return FaultSet(faults, FaultsSuffice(harm, indices, is_minimal))


class _Search:
    """`best` is the smallest set known to suffice, most suspicious fault first."""

    def __init__(self, level: Level, run: HeadlessRun, harm: Harm, runner: Runner, suspects: FaultIndices) -> None:
        self.best, self.script = suspects, dict(enumerate(run.judged.level.faults))
        self._level, self._run, self._harm, self._runner = level, run, harm, runner
        self._total = _count(harm, run.judged)
        self._results: dict[FaultIndices, bool] = {}

    def grow(self, starts: list[int]) -> None:
        """Try the nearest faults, doubling their number. Those that began together stay together."""
        sizes = [size for size in range(1, len(starts)) if starts[size] != starts[size - 1]]
        tried = 0
        for size in sizes:
            if size >= 2 * tried:
                tried = size
                if self._suffices(self.best[:size]):
                    self.best = self.best[:size]
                    return

    def shrink(self) -> None:
        """Repeat until nothing changes, because leaving out one fault can make another unnecessary."""
        before: FaultIndices | None = None
        while self.best != before:
            before = self.best
            for left_out in reversed(before):
                rest = tuple(index for index in self.best if index != left_out)
                if self._suffices(rest):
                    self.best = rest

    def narrow_links(self) -> None:
        for index in self.best:
            fault, effects = self.script[index], link_effects(self.script[index])
            for effect in effects if effects[1:] else ():
                alone = replace(fault, options=((effect, fault.amount(effect)),))
                if self._replay_has_harm({other: self.script[other] for other in self.best} | {index: alone}):
                    self.script[index] = alone
                    break

    def _suffices(self, faults: FaultIndices) -> bool:
        if faults not in self._results:
            self._results[faults] = self._replay_has_harm({index: self.script[index] for index in faults})
        return self._results[faults]

    def _replay_has_harm(self, faults: dict[int, Fault]) -> bool:
        if self._runner.runs_left <= 0:
            raise _OutOfBudget
        session = replay_with_faults(self._level, self._run.result, faults, _end_us(self._run, self._harm))
        self._runner.budget -= session.timeline.recorded[1] / max(1, self._run.result.events)
        return 2 * _count(self._harm, session) > self._total


def _harm_of(run: HeadlessRun, impact: Impact) -> Harm:
    if not impact.is_wrong_answer:
        return Harm(run.service.name, (), impact.kind, impact.times_us[0], impact.times_us[-1])
    # With other faults, message timing differs a little, and so does the moment of a rare wrong answer.
    until = max(anomaly.at for anomaly in impact.anomalies) + SECOND_US
    is_during_shift = until < (run.result.stopped_us or run.judged.duration)
    return Harm(run.service.name, impact.anomaly_kinds, "", 0, until if is_during_shift else None)


def _end_us(run: HeadlessRun, harm: Harm) -> int:
    """Return the time by which the harm is decided. It is after the shift if that takes the final reads."""
    if harm.until is None:
        return run.judged.duration + 1
    return harm.until + (0 if harm.kinds else max(run.service.level.deadline_us.values()) + 1)


def _count(harm: Harm, session: Session) -> int:
    judge = next(service.judge for service in session.services if service.name == harm.product)
    if harm.kinds:
        return sum(charge.anomaly.kind in harm.kinds and harm.covers(charge.anomaly.at) for charge in judge.charges)
    return sum(op.group == harm.group and harm.covers(op.at) and not op.in_time for op in judge.offered)
