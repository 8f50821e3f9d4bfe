"""A twin is a deliberately broken variant of a strategy, with a scenario that exposes the bug.

The scenario consists of a cluster and workload, operator moves, and at most four faults. The original strategy must
pass it. Fuzzing tests look for other fault scripts that expose the same bug.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from capgame.checkers.anomaly import AnomalyKind
from capgame.errors import CapgameError
from capgame.game.puzzles.claims import ClaimViolation
from capgame.levels.level import Level
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.swarm import FaultMix
from capgame.strategies.strategy import Strategy
from tests.support.fault_runs import SECOND, Scenario, build_case, random_faults, run_case


@dataclass(frozen=True)
class Twin:
    """A broken `strategy`, and the scenario in which it must produce an anomaly of this `kind`."""

    strategy: type[Strategy]
    kind: AnomalyKind
    ground: Scenario
    script: tuple[Fault, ...]
    weather: FaultMix | None = None  # the random faults to fuzz with; None if they rarely expose the bug
    knobs: Mapping[str, str] = field(default_factory=dict)
    moves: tuple[tuple[int, str], ...] = ()
    original: type[Strategy] | None = None  # the correct strategy; None means the base class
    sound: Mapping[str, str] = field(default_factory=dict)  # knob values that differ for the original
    late: bool = False  # the original is only eventually consistent, so stale reads are allowed

    def night(self, seed: str, faults: Sequence[Fault] | None = None) -> Level:
        """Return the scenario as a level for this seed, with `faults` instead of the script if they are given."""
        faults = self.script if faults is None else faults
        return build_case(self.strategy, seed, self.ground, faults, self.knobs, self.moves)

    def storm(self, seed: str) -> Sequence[Fault]:
        """Return this seed's random faults, or the script if there is no `weather`."""
        return random_faults(self.ground, seed, self.weather) if self.weather else self.script

    def missed(self, night: Level) -> ClaimViolation | None:
        """Return the first anomaly of `kind`; None if there is none, the run crashes, or the original has one."""
        try:
            charges = run_case(self.strategy, night).charges
        except CapgameError:
            return None
        anomaly = next((charge.anomaly for charge in charges if charge.anomaly.kind is self.kind), None)
        if anomaly is None or self.kind in self.wrongs_of_original(night):
            return None
        return ClaimViolation(str(anomaly.kind), anomaly.sentence, anomaly.at)

    def wrongs_of_original(self, night: Level) -> set[AnomalyKind]:
        """Return the kinds of anomaly that the original strategy produces in this level."""
        offer = night.offers[0]
        knobs = {**dict(offer.presets), **self.sound}
        sound = replace(night, offers=(replace(offer, presets=tuple(knobs.items())),))
        outcome = run_case(self.original or self.strategy.__bases__[-1], sound)
        return {charge.anomaly.kind for charge in outcome.charges}


# Fault constructors. Times are in seconds, and shares are between 0 and 1.


def cut(at: float, target: str, lasts: float) -> Fault:
    return Fault(_millionths(at), "cut", target, _millionths(lasts))


def crash(at: float, target: str, lasts: float, disk: str = "keep") -> Fault:
    return Fault(_millionths(at), "crash", target, _millionths(lasts), (("disk", disk),))


def link(at: float, target: str, lasts: float, **trouble: float) -> Fault:
    """Return a link fault. `delay` is in seconds; `loss`, `duplicate` and `reorder` are shares."""
    return Fault(
        _millionths(at),
        "link",
        target,
        _millionths(lasts),
        tuple((name, _millionths(x)) for name, x in trouble.items()),
    )


def _millionths(number: float) -> int:
    """Convert seconds to microseconds, or a share to ppm."""
    return round(number * SECOND)
