"""The details page of a briefing: what the level provides and what the player may plan.

Everything comes from the level or from a strategy's declarations. Nothing is simulated, and no fault is revealed. The
coming night is unknown unless the player requested it, and then only its name and its forecast are shown.

The page must not give the solution away. The lesson appears only after a win (until then the level's new features are
listed), and the fault forecasts only after a first attempt.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import combinations
from typing import NamedTuple

from capgame.game.config import RunConfig, build_geography, configure_run
from capgame.game.operator.rules import offered_moves
from capgame.i18n import join_names, tr, tr_prose
from capgame.levels.campaign import position_label
from capgame.levels.features import FeatureKind, LevelFeature
from capgame.levels.forecast import as_announced
from capgame.levels.level import Level
from capgame.levels.nights import as_written
from capgame.levels.reference_plays import par_moves
from capgame.levels.sections.forecast import CrowdStep
from capgame.sim.geography import monitor_quorum
from capgame.sim.moves import VERBS
from capgame.sim.workloads import WORKLOADS
from capgame.views.briefing.contract import ContractView, contract_view, rates_by_cause
from capgame.views.briefing.forecast import FaultForecast, fault_forecasts
from capgame.views.briefing.plan import (
    BaselineLatencyView,
    PlanKnob,
    baseline_latency_views,
    describe_presets,
    plan_knobs,
)
from capgame.views.forecast.view import ForecastView
from capgame.views.home import LevelRecord
from capgame.views.spoilers import is_solved

MAX_NOVELTIES = 3  # a briefing should take 20 s to read


class LoadStep(NamedTuple):
    """The request rate from `at` on, per 1,000 s: the lowest and highest over the level's causes."""

    at: int
    least: int
    most: int


@dataclass(frozen=True, slots=True)
class RegionPlan:
    """A region and its request rate. `load` is empty if the region has no customers."""

    name: str
    nodes: tuple[str, ...]
    load: tuple[LoadStep, ...]


@dataclass(frozen=True, slots=True)
class DistanceView:
    """Round-trip times between two regions. `customers_us` is from the customers of `one` to the nodes of `other`."""

    one: str
    other: str
    nodes_us: int
    customers_us: int


@dataclass(frozen=True, slots=True)
class AttentionRulesView:
    """The moves that the level allows, and the attention that pays for them."""

    verbs: tuple[tuple[str, int], ...]  # (verb, cost)
    budget: int
    refill_us: int  # 0 if no attention returns during the shift
    from_page: bool = False  # no move is allowed before the first page


@dataclass(frozen=True, slots=True)
class BriefingView:
    title: str
    level_number: str  # "1·1"
    lesson: str  # what the level teaches; empty until it is solved
    novelties: tuple[tuple[str, str], ...]  # (name, explanation) of each new feature; empty once it is won
    best: LevelRecord | None
    night: str  # the seed of the next attempt; empty if it is not drawn yet
    last_night: str  # the seed of the previous attempt, which can be replayed
    regions: tuple[RegionPlan, ...]
    distances: tuple[DistanceView, ...]
    duration: int
    commonest_operation: tuple[str, int]  # ("reads", share in ppm)
    keys: int | None  # None if every write uses a new key
    contract: ContractView
    attention: AttentionRulesView
    presets: tuple[str, ...]  # one per product; this and the next three are empty until an offer is selected
    knobs: tuple[PlanKnob, ...]
    baseline_latencies: tuple[BaselineLatencyView, ...]
    fault_forecasts: tuple[FaultForecast, ...]
    monitor: str = ""  # a sentence about the monitor; empty if there is none
    products: tuple[tuple[str, ContractView], ...] = ()  # each product's promises, if there are several
    par: int | None = None  # the par number of moves; None until the level is won


def briefing_view(
    level: Level, *, offer: str = "", knobs: Mapping[str, str] | None = None, night: str = "", last: str = "",
    best: LevelRecord | None = None, new: Sequence[LevelFeature] = (), tried: bool = True, picked: bool = True,
) -> BriefingView:  # fmt: skip
    """Build the details page for an offer and its knobs.

    `new` lists the features that the level introduces. Unless `picked`, everything that depends on the offer is
    omitted. Unless `tried`, risks and forecasts are omitted.
    """
    config = configure_run(level, offer=offer, knobs=knobs, seed=night)
    known = as_announced(level, night)
    won = best is not None and best.stars > 0
    level = as_written(config.level)  # the same on every night
    verbs = offered_moves(config).allow if picked else level.moves.allow
    new = [feature for feature in new if feature.sort is not FeatureKind.MOVE or feature.name in verbs]
    return BriefingView(
        title=tr_prose(level.title),
        level_number=position_label(level),
        lesson=tr_prose(level.teaches).strip() if best and is_solved(level, best.stars) else "",
        novelties=() if won else _novelty_rows(new),
        best=best,
        night=night,
        last_night=last,
        regions=region_plans(replace(level, causes=known.causes)),
        distances=_distance_views(level),
        duration=level.duration_us,
        commonest_operation=_commonest_operation(level),
        keys=level.workload.keys,
        contract=contract_view(known),
        attention=AttentionRulesView(
            tuple((verb, VERBS[verb].cost) for verb in verbs), level.moves.budget,
            level.moves.refill_us if level.moves.refill_us < level.duration_us else 0, level.moves.from_page,
        ),
        presets=tuple(map(describe_presets, config.parts)) if picked else (),
        knobs=plan_knobs(config, tried=tried) if picked else (),
        baseline_latencies=_if_declared(baseline_latency_views, config) if picked else (),
        fault_forecasts=_if_declared(fault_forecasts, config) if picked and tried else (),
        monitor=_describe_monitor(level),
        products=tuple(
            (part.product, contract_view(replace(part.level, causes=known.causes), part.share_ppm))
            for part in config.products
        ),
        par=par_moves(level) if won else None,
    )  # fmt: skip


def region_plans(level: Level) -> tuple[RegionPlan, ...]:
    """Return the regions, with the request rates that any of the level's causes may bring."""
    return tuple(
        RegionPlan(region.name, region.nodes, _load_steps(level, region.name)) for region in level.cluster.regions
    )


def changing_crowds(brief: BriefingView) -> ForecastView:
    """Return the part of the details' load chart that changes during the shift, and in the same way every night."""
    crowds = []
    for region in brief.regions:
        if len({step.most for step in region.load}) > 1 and all(step.least == step.most for step in region.load):
            periods = zip(region.load, [*(step.at for step in region.load[1:]), brief.duration], strict=True)
            crowds.append((region.name, tuple(CrowdStep(step.at, end, step.least, step.most) for step, end in periods)))
    return ForecastView(brief.duration, (), tuple(crowds), "", regions=tuple(region.name for region in brief.regions))


def _load_steps(level: Level, group: str) -> tuple[LoadStep, ...]:
    by_cause = [rates[group] for rates in rates_by_cause(level)]
    load = []
    for at in sorted({step.at for steps in by_cause for step in steps if step.at < level.duration_us}):
        millis = [next((step.milli for step in reversed(steps) if step.at <= at), 0) for steps in by_cause]
        load.append(LoadStep(at, min(millis), max(millis)))
    return tuple(load)


def _if_declared[T](section: Callable[[RunConfig], tuple[T, ...]], config: RunConfig) -> tuple[T, ...]:
    """Return the section, or nothing for a third-party strategy that does not implement `asked` or `when_cut`."""
    try:
        return section(config)
    except NotImplementedError:
        return ()


def _novelty_rows(new: Sequence[LevelFeature]) -> tuple[tuple[str, str], ...]:
    """Return the new settings and moves. Strategies have their own cards, and a new knob might be the solution."""
    return tuple(
        (feature.name, feature.says) for feature in new if feature.sort in (FeatureKind.SETTING, FeatureKind.MOVE)
    )[:MAX_NOVELTIES]


def _describe_monitor(level: Level) -> str:
    """Describe where the monitor runs and whether it replaces a missing primary; "" if there is no monitor."""
    monitor = level.cluster.monitor
    if monitor is None:
        return ""
    sites = join_names(monitor.sites, "") or tr("briefing.monitor-on-copies")
    if not monitor.auto:
        return tr("briefing.monitor", seats=sites)
    return tr("briefing.monitor-acts", seats=sites, count=monitor_quorum(build_geography(level)))


def _distance_views(level: Level) -> tuple[DistanceView, ...]:
    cluster = level.cluster
    names = [region.name for region in cluster.regions]
    return tuple(
        DistanceView(first, second, cluster.rtt_us[first, second], cluster.client_rtt_us[first, second])
        for first, second in combinations(names, 2)
    )


def _commonest_operation(level: Level) -> tuple[str, int]:
    if level.products:
        return tr("briefing.for-products", count=len(level.products)), 0
    f, ppm = max(level.workload.shares, key=lambda share: share[1])  # ties go to the first declared
    return WORKLOADS[level.workload.kind].plural(f), ppm
