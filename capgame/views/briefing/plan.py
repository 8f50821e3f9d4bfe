"""The knobs of a plan and the fault-free latencies that they produce.

A knob shows how much latency its value adds over the fastest value and, once the level has been tried, what it risks.
Nothing is simulated: latencies come from the level's distances, and risks from the knob's declaration.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass

from capgame.game.config import RunConfig, build_geography, build_workload
from capgame.game.decisions import describe_setting
from capgame.game.settings import knob_settings
from capgame.i18n import join_names, punctuate, region_name, tr, tr_term
from capgame.levels.level import Level
from capgame.sim.geography import Geography
from capgame.strategies.escrow import Escrow
from capgame.strategies.escrow.stocks import divide_stock
from capgame.strategies.knob import FailureMode, Knob, KnobValue, NodeName, Risk
from capgame.strategies.latency import BaselineLatency
from capgame.strategies.strategy import implements
from capgame.values.units import MILLISECOND_US, format_ms
from capgame.views.shift.workload_state import format_amount

OPERATIONS = ("read", "write")


@dataclass(frozen=True, slots=True)
class PlanKnob:
    name: str
    help: str
    steps: tuple[str, ...]
    value: str
    costs: str  # "+80 ms a read"; empty if the value adds no latency
    risk: Risk | None
    sentence: str = ""  # the knob at its value, in the level's words if it has any


@dataclass(frozen=True, slots=True)
class BaselineLatencyView:
    """The fault-free latency of one operation for one group."""

    group: str
    f: str
    latency: BaselineLatency
    deadline_us: int


def describe_presets(config: RunConfig) -> str:
    """Return the offer with its preset knobs at their planned values: `raft: leader n1, reads lease`."""
    preset = dict(config.offer.presets)
    knobs = config.declared_knobs.items()
    values = join_names([f"{name} {knob.show(config.settings[name])}" for name, knob in knobs if name in preset], "")
    name = f"{config.product} {config.offer.name}".strip()
    return punctuate("{}: {}", name, values) if values else name


def describe_shares(config: RunConfig) -> str:
    """Say how much stock each region's replicas start with under escrow. Return "" if no stock is divided.

    These are sums over all keys, as on the shift's map. A region without a replica holds nothing, and is left out.
    """
    if not issubclass(config.strategy, Escrow):
        return ""
    workload = build_workload(config.level)
    if not workload.stocks:
        return ""
    geography = build_geography(config.level)
    held: Counter[str] = Counter()
    for node, share in divide_stock(geography, workload.sequential, config.knobs).items():
        held[geography.nodes[node]] += share * len(workload.stocks)
    shares = [f"{region_name(region)} {format_amount(workload.words, amount)}" for region, amount in held.items()]
    return tr("plan.shares", shares=join_names(shares, ""))


def plan_knobs(config: RunConfig, *, tried: bool = True) -> tuple[PlanKnob, ...]:
    """Return the view of each of `slider_knobs`."""
    return tuple(_plan_knob(config, part, name, tried=tried) for part, name in slider_knobs(config))


def slider_knobs(config: RunConfig) -> list[tuple[RunConfig, str]]:
    """Return the product and name of each knob that the level lets the player plan and that the strategy has.

    Those of a design are left out, because the player sets them on the map.
    """
    on_map = config.design.settings if config.design else {}
    return [
        (part, name)
        for part in config.parts
        for name in part.level.plan_knobs
        if name in part.strategy.knobs and name not in on_map
    ]


def _plan_knob(config: RunConfig, part: RunConfig, name: str, *, tried: bool) -> PlanKnob:
    knob = part.strategy.knobs[name]
    value = part.knobs[name]
    full_name, text = part.begins + name, knob.show(value)
    risk = knob.risk(value)
    return PlanKnob(
        name=full_name,
        help=knob.help,
        steps=knob_settings(config, full_name),
        value=text,
        costs=_describe_latency_cost(part, knob),
        # a favourable note would give the answer away
        risk=risk if tried and risk and risk.failure_mode is not FailureMode.NONE else None,
        sentence=_describe_knob(config.level, full_name, text, knob),
    )


def knob_label(name: str) -> str:
    """Write N, R and W as the literature and the lessons do."""
    return name.upper() if len(name) == 1 else name


def _describe_knob(level: Level, name: str, value: str, knob: Knob) -> str:
    sentence = describe_setting(level, name, value)
    if len(name) == 1:
        return punctuate("{}: {}", f"{knob_label(name)} = {value}", sentence or knob.help)
    return sentence or punctuate("{}: {}", f"{name} {value}", knob.help)


def _describe_latency_cost(config: RunConfig, knob: Knob) -> str:
    """Describe the latency that the value adds over the fastest value where it adds most: `+80 ms per read in EU`."""
    if isinstance(knob, NodeName):
        return ""  # a node that is far from some groups is near others; the latency bars show that
    if not implements(config.strategy, "asked"):
        return ""
    geography = build_geography(config.level)
    values = [knob.parse(step) for step in knob.steps(config.level.cluster.nodes)]
    costs = []
    for f in OPERATIONS:
        extras = {
            group: _extra_latency_us(config, geography, knob.name, values, group, f) for group in geography.groups
        }
        extra_us = max(extras.values(), default=0)
        if extra_us < MILLISECOND_US // 2:
            continue
        cost = "+" + tr("plan.time-each", time=format_ms(extra_us), operation=tr_term(f))
        worst_hit = [region_name(group) for group, us in extras.items() if format_ms(us) == format_ms(extra_us)]
        costs.append(
            cost if len(worst_hit) == len(extras) else tr("plan.cost-in", cost=cost, groups=join_names(worst_hit))
        )
    return ", ".join(costs)


def _extra_latency_us(
    config: RunConfig, geography: Geography, name: str, values: list[KnobValue], group: str, f: str
) -> int:  # fmt: skip
    def latency_us(knobs: Mapping[str, KnobValue]) -> int:
        return config.strategy.baseline_latency(geography, knobs, group, f).total_us

    return latency_us(config.knobs) - min(latency_us(config.knobs | {name: value}) for value in values)


def baseline_latency_views(config: RunConfig) -> tuple[BaselineLatencyView, ...]:
    geography = build_geography(config.level)
    return tuple(
        BaselineLatencyView(
            f"{part.product} {group}".strip(),
            f,
            part.strategy.baseline_latency(geography, part.knobs, group, f),
            part.level.deadline_us[f],
        )
        for part in config.parts
        for group in geography.groups
        for f in OPERATIONS
        if f in part.level.deadline_us
    )
