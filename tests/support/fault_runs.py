"""Runs a strategy under random faults and returns the checker's findings.

The session, clients, nemesis and checker are the game's own. Only the level is built here, so that a run takes a tenth
of a second and the strategy needn't be registered.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from capgame.game.config import RunConfig
from capgame.game.scoring.judge import Charge
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.levels.sections.cluster import ClusterSpec, RateStep, RegionSpec
from capgame.levels.sections.offers import Offer
from capgame.levels.sections.plays import Play
from capgame.levels.sections.rules import MoveRules, ScoreRules
from capgame.levels.sections.workload import WorkloadSpec
from capgame.sim.geography import MonitorConfig
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FAULTS
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.nemesis.swarm import FAULT_MAKERS, FaultMix, fault_keyword, generate_faults
from capgame.sim.rng import RandomStreams
from capgame.sim.stepped import run_headless
from capgame.strategies.strategy import Strategy
from capgame.tools.soak.case import PLAY_NAME, case_moves
from capgame.values.units import format_duration

SECOND = 1_000_000
THREE = {"us": ("n1", "n2"), "eu": ("n3",)}
FIVE = {"us": ("n1", "n2"), "eu": ("n3", "n4"), "ap": ("n5",)}


@dataclass(frozen=True, slots=True)
class Scenario:
    """The cluster and its workload. `milli` is operations per 1,000 seconds and region."""

    regions: dict[str, tuple[str, ...]] = field(default_factory=lambda: THREE)
    near_us: int = 2_000
    far_us: int = 30_000
    duration_us: int = 30 * SECOND
    milli: int = 12_000
    keys: int = 2
    reads_ppm: int = 500_000
    retry: int = 1
    deadline_us: int = 400_000
    kind: str = "register"
    shares: tuple[tuple[str, int], ...] = ()  # of the workload's operations; empty: reads as above, the rest writes
    parameters: Mapping[str, Any] = field(default_factory=dict)  # the workload's own parameters
    model: str = "linearizable"
    prefer: tuple[str, ...] = ()
    lag_us: Mapping[str, int] = field(default_factory=dict)
    witnesses: tuple[str, ...] = ()
    monitor: MonitorConfig | None = None
    service_us: int | None = None  # processing time per operation; None for no limit on capacity


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of one run."""

    seed: str
    faults: tuple[Fault, ...]
    charges: list[Charge]
    elections: int  # leaders taken office
    answered: int
    digest: object  # for an untraced run, an object equal to no other
    reached: Mapping[str, int] = field(default_factory=dict)  # how often each rare state was reached

    def __str__(self) -> str:
        """Show the first anomalies, and what is needed to reproduce them."""
        sentences = [charge.anomaly.sentence for charge in self.charges[:3]]
        script = [f"{fault.at} {fault.word} {fault.target} for {fault.for_us}" for fault in self.faults]
        return "\n".join(
            [f"seed {self.seed}, {self.elections} elections, {self.answered} answered", *sentences, *script]
        )


def default_fault_mix(ground: Scenario, **other: object) -> FaultMix:
    """Return a mix of faults that start after one second. The last ones may outlast the run."""
    return FaultMix(SECOND, ground.duration_us - 2 * SECOND, **other)  # type: ignore[arg-type]


def run_with_faults(
    strategy: type[Strategy],
    seed: str,
    ground: Scenario,
    *,
    weather: FaultMix | None = None,
    faults: Sequence[Fault] | None = None,
    knobs: Mapping[str, str] | None = None,
    moves: Sequence[tuple[int, str]] = (),
    kernel: str = "",
) -> Outcome:
    """Run, settle and check one case. `knobs` are texts as a user writes them, and `moves` are (instant, text)."""
    if faults is None:
        faults = random_faults(ground, seed, weather)
    return run_case(strategy, build_case(strategy, seed, ground, faults, knobs or {}, moves), kernel=kernel)


def random_faults(ground: Scenario, seed: str, weather: FaultMix | None = None) -> list[Fault]:
    """Return the random faults for a seed."""
    topology = Topology(ground.regions, tuple(ground.regions))
    return generate_faults(topology, weather or default_fault_mix(ground), RandomStreams(seed).draw("swarm"))


def run_case(strategy: type[Strategy], case: Level, *, kernel: str = "") -> Outcome:
    """Play a case with a strategy that need not be in the registry."""
    presets = dict(case.offers[0].presets)
    knobs = {name: knob.parse(presets.get(name, knob.default)) for name, knob in strategy.knobs.items()}
    return run_config(RunConfig(case, case.offers[0], strategy, knobs, case.seed), kernel=kernel)


def run_config(setting: RunConfig, *, kernel: str = "") -> Outcome:
    """Run, settle and check a level, or its first product. Tracing costs an eighth more, so only a named kernel gives a
    digest.
    """
    case = setting.level
    session = Session(setting, kernel=kernel or "stepped", traced=bool(kernel))

    async def main() -> None:
        for move in case_moves(case):
            await session.advance(move.at or 0)
            session.submit(move.text)
        await session.advance(session.duration)
        await session.settle()

    async def hosted() -> None:
        try:
            await main()
        finally:
            session.close()

    run_headless(session.timeline, hosted)
    judge = session.judge
    elections = len(session.cluster.leaderships)
    digest, reached = session.timeline.trace.digest if kernel else object(), session.cluster.reached
    charges = [charge for charge in judge.charges if not _is_lost_to_wipes(session, charge)]
    return Outcome(case.seed, case.faults, charges, elections, judge.answered, digest, reached)


def _is_lost_to_wipes(session: Session, charge: Charge) -> bool:
    """Return whether a write was lost because every copy was wiped, which no protocol can survive."""
    wiped = any(change.wiped for change in session.nemesis.changes)
    at_the_end = charge.anomaly.at == session.timeline.recorded[0]
    return wiped and at_the_end and not any(session.service.final_values.values())


def build_case(
    strategy: type[Strategy],
    seed: str,
    ground: Scenario,
    faults: Sequence[Fault],
    knobs: Mapping[str, str],
    moves: Sequence[tuple[int, str]],
) -> Level:
    """Build a level with one offer and one play, as `capgame soak` does."""
    names = tuple(ground.regions)
    distances = {(a, b): ground.near_us if a == b else ground.far_us for a in names for b in names}
    regions = tuple(RegionSpec(name, nodes, (RateStep(0, ground.milli),)) for name, nodes in ground.regions.items())
    deadlines = {"read": ground.deadline_us, "write": ground.deadline_us}
    shares = ground.shares or (("read", ground.reads_ppm), ("write", SECOND - ground.reads_ppm))
    return Level(
        id="fire",
        title="Under fire",
        act=1,
        number=1,
        cluster=ClusterSpec(
            regions,
            distances,
            distances,
            lag_us=dict(ground.lag_us),
            witnesses=ground.witnesses,
            monitor=ground.monitor,
            prefer=ground.prefer,
            service_us=ground.service_us,
        ),
        offers=(Offer(strategy.id, strategy.id, tuple(knobs.items())),),
        workload=WorkloadSpec(ground.kind, ground.keys, shares, retry=ground.retry, parameters=ground.parameters),
        deadline_us=deadlines,
        duration_us=ground.duration_us,
        seed=seed,
        faults=tuple(faults),
        moves=MoveRules(
            20,
            SECOND,
            tuple(dict.fromkeys(("route", "promote", "fence", "unfence", "transfer", "tune", *strategy.verbs))),
            knobs=tuple(strategy.knobs),
        ),
        score=ScoreRules(ground.model, 900_000, 1_000_000),
        plays=(Play(PLAY_NAME, moves=tuple(f"{format_duration(at)} {move}" for at, move in moves)),),
    )


def assert_no_anomalies(outcomes: Iterable[Outcome], *, answers: int, faults: int = 0) -> list[Outcome]:
    """Assert no anomalies, at least `faults` faults in each run, and more than `answers` answers on average."""
    checked = []
    for outcome in outcomes:
        assert not outcome.charges, outcome
        assert len(outcome.faults) >= faults
        checked.append(outcome)
    answered = sum(outcome.answered for outcome in checked)
    print(f"{len(checked)} runs: {answered} answers, no wrong one; {dict(count_rare_states(checked))}")
    assert answered > answers * len(checked)
    return checked


def count_rare_states(outcomes: Iterable[Outcome]) -> Counter[str]:
    return sum((Counter(outcome.reached) for outcome in outcomes), Counter())


def swarm_kinds(*, defying: bool = False) -> tuple[str, ...]:
    """Return the swarm kinds, sorted. Those that violate common assumptions are included only if `defying`."""
    return tuple(
        kind for kind in sorted(FAULT_MAKERS) if defying or not FAULTS[fault_keyword(kind)].violated_assumption
    )
