"""Runs a playground's cluster, traffic and faults under other strategies, all judged by the same model.

`measure` simulates, so the screen calls it in a worker. Only the playground's own run includes the player's moves,
because most moves belong to one strategy.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from enum import Enum
from typing import NamedTuple

from capgame.analyses.cap_labels import run_label
from capgame.analyses.correctness import CorrectnessUsage
from capgame.analyses.plays import canonical_choices
from capgame.analyses.what_if import WhatIf
from capgame.errors import BadInput, SimulationError
from capgame.game.headless import HeadlessRun, RunChoices, run_level
from capgame.game.results.schema import LatencyResult, standing_counts
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.i18n import tr
from capgame.levels.level import Level, has_traffic
from capgame.levels.sections.offers import Offer
from capgame.playground.cleanup import describe_first_problem
from capgame.playground.cluster_form import supported_workloads
from capgame.playground.settings import StrategySetting, make_setting, setting_fields, with_setting
from capgame.playground.state import PlaygroundState, with_unlimited_moves
from capgame.sim.nemesis.faults import Fault
from capgame.sim.workloads import WORKLOADS
from capgame.strategies import STRATEGIES
from capgame.strategies.cap import CapLabel
from capgame.values.units import WHOLE_PPM
from capgame.views.debrief.ending import correctness_usage

# Further rows for a playground without traffic: the usual ways to trade fresh reads for quick ones.
VARIANTS = (
    StrategySetting("primary-backup", (("reads", "nearest"),)),
    StrategySetting("quorum", (("r", "1"), ("w", "1"))),
)


class CandidateSource(Enum):
    CURRENT = "current"  # the playground as it is, with the player's moves
    OFFERED = "offered"  # a strategy with its defaults, or another offer of the level
    PINNED = "pinned"


@dataclass(frozen=True, slots=True)
class Candidate:
    """One point of the comparison. In a level with several products it is the offer `name`, and has no `setting`."""

    name: str
    source: CandidateSource
    setting: StrategySetting | None
    moves: tuple[str, ...] = ()  # script lines


@dataclass(frozen=True, slots=True)
class Measurement:
    """One whole night of a candidate. With several products, the figures are those of the worst."""

    label: CapLabel
    uptime_ppm: int
    correctness_ppm: int
    harm: CorrectnessUsage
    penalty: float  # the price of all wrong answers
    offered: int
    failed: int  # refused, unanswered or late
    wrong_by_kind: tuple[tuple[str, int], ...]  # most frequent first
    broken_contracts: tuple[str, ...]
    latency: LatencyResult

    @property
    def wrong(self) -> int:
        return sum(count for _, count in self.wrong_by_kind)


@dataclass(frozen=True, slots=True)
class NotMeasured:
    """The strategy does not fit the cluster, or it crashed."""

    reason: str


class FaultCost(NamedTuple):
    """What a fault added to the night with only the earlier faults. Without a `fault`, the night with none at all."""

    fault: Fault | None
    failed: int
    wrong: int
    night: Measurement  # with this fault and the earlier ones


def list_candidates(state: PlaygroundState) -> list[Candidate]:
    """Return the playground's own run, the pinned settings, and every strategy that can serve the workload."""
    level = state.level
    moves = tuple(replace(move, at=at).line for at, move in state.past.moves)
    if level.products:
        own = Candidate(level.offers[0].name, CandidateSource.CURRENT, None, moves)
        return [own, *(Candidate(offer.name, CandidateSource.OFFERED, None) for offer in level.offers[not moves :])]
    current, *offered = (make_setting(level, offer.strategy, dict(offer.presets)) for offer in level.offers)
    variants = VARIANTS if WORKLOADS[level.workload.kind].final and not has_traffic(level) else ()  # locks have no read
    for name in STRATEGIES:
        if level.workload.kind in supported_workloads(name):
            offered += [StrategySetting(name), *(variant for variant in variants if variant.strategy == name)]
    others = [setting for setting in dict.fromkeys((current, *state.pins, *offered)) if moves or setting != current]
    return [
        Candidate(current.name, CandidateSource.CURRENT, current, moves),
        *(
            Candidate(
                setting.name, CandidateSource.PINNED if setting in state.pins else CandidateSource.OFFERED, setting
            )
            for setting in others
        ),
    ]


def what_if_of(state: PlaygroundState, candidates: Sequence[Candidate], selected: Candidate) -> WhatIf:
    """Return a what-if that starts from one candidate, offers the others, and opens every knob and move."""
    level = state.level
    if not level.products:
        settings = dict.fromkeys(candidate.setting for candidate in candidates if candidate.setting)
        offers = tuple(_as_offer(level, setting) for setting in settings)
        declared = (knob for offer in offers for knob in STRATEGIES[offer.strategy].knobs.values())
        knobs = tuple(dict.fromkeys(knob.name for knob in declared if not knob.needs))
        level = replace(level, offers=offers, plan_knobs=knobs)
    level = with_unlimited_moves(replace(level, plays=()))
    choices = canonical_choices(level, RunChoices(selected.name, state.config.seed, (), selected.moves))
    what_if = WhatIf(
        PlannedRun(level, choices),
        [offer.name for offer in level.offers],
        level.products[0].name if level.products else "",
    )
    what_if.select(0)  # the strategy; most of its many knobs make no difference on a given night
    return what_if


def tuned_setting(state: PlaygroundState) -> StrategySetting:
    """Return the playground's strategy with its knobs as the player's `tune` moves have left them."""
    offer = state.level.offers[0]
    tuned = {move.args[0]: move.args[1] for _, move in state.past.moves if move.knob_change}
    return make_setting(state.level, offer.strategy, {**dict(offer.presets), **tuned})


def faults_by_time(text: str) -> list[Fault]:
    return sorted(PlaygroundState(text).config.level.faults, key=lambda fault: fault.at)


def measure(text: str, candidate: Candidate, fault_count: int | None = None) -> Measurement | NotMeasured:
    """Run a candidate for the whole night, with all faults or with only the earliest `fault_count`."""

    def run(level: Level, offer: str) -> Measurement:
        if fault_count is not None:
            faults = tuple(replace(fault, chance=None) for fault in faults_by_time(level.source)[:fault_count])
            level = replace(level, faults=faults, pages=())
        return _measurement(run_level(level, strategy=offer, moves=candidate.moves, traced=False))

    return run_candidate(text, candidate, run)


def run_candidate[T](text: str, candidate: Candidate, run: Callable[[Level, str], T]) -> T | NotMeasured:
    """Call `run` with the candidate's level and the name of its offer."""
    if candidate.setting is not None and candidate.setting.strategy not in STRATEGIES:  # pinned under `--load`
        return NotMeasured(tr("compare.not-loaded", strategy=candidate.setting.strategy))
    try:
        if candidate.setting is not None and candidate.source is not CandidateSource.CURRENT:
            text = with_setting(text, candidate.setting)
        offer = candidate.name if candidate.setting is None else ""
        return run(with_unlimited_moves(PlaygroundState(text).level), offer)
    except BadInput as error:
        return NotMeasured(describe_first_problem(error))
    except SimulationError as error:
        return NotMeasured(str(error))


def fault_costs(faults: Sequence[Fault], nights: Sequence[Measurement]) -> list[FaultCost]:
    """Return the costs that `nights` reveal: the one without faults, then with one more of `faults` each time.

    They add up to the last night's totals. Leaving each fault out in turn would call two overlapping cuts free.
    """
    costs = []
    failed = wrong = 0
    for fault, night in zip((None, *faults), nights, strict=False):
        costs.append(FaultCost(fault, night.failed - failed, night.wrong - wrong, night))
        failed, wrong = night.failed, night.wrong
    return costs


def _as_offer(level: Level, setting: StrategySetting) -> Offer:
    """Return the offer that `measure` runs for a setting."""
    own = level.offers[0]
    if setting == make_setting(level, own.strategy, dict(own.presets)):
        return replace(own, name=setting.name)
    declared, texts = STRATEGIES[setting.strategy].knobs, setting_fields(level, setting)
    presets = tuple((name, texts[name]) for name, knob in declared.items() if texts[name] != knob.default)
    return Offer(setting.name, setting.strategy, presets)


def _measurement(run: HeadlessRun) -> Measurement:
    result = run.result
    return Measurement(
        label=run_label(run.service.config, result),
        uptime_ppm=round(result.uptime.value * WHOLE_PPM),
        correctness_ppm=round(result.truth.value * WHOLE_PPM),
        harm=correctness_usage(ScoredRun(run.config.level, result)),
        penalty=result.truth.spent,
        offered=result.uptime.offered,
        failed=result.uptime.offered - result.uptime.in_time,
        wrong_by_kind=tuple(
            sorted(((str(kind), n) for kind, n in standing_counts(result).items()), key=lambda pair: -pair[1])
        ),
        broken_contracts=tuple(name for name, state in result.contracts.items() if state == "broken"),
        latency=result.latency,
    )
