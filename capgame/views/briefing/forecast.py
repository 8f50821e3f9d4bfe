"""Forecasts of how a plan behaves while a region is cut off or the leader is down.

A forecast depends only on the plan, not on the level's faults, and assumes that the operator does nothing. Customers
stay with their own region unless the level has client failover. The fault has lasted long enough for elections to
finish and leases to expire.

Each strategy declares what one side of a partition can do (`when_cut`); a test checks that against simulations.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from capgame.game.config import RunConfig, build_geography
from capgame.i18n import join_names, tr
from capgame.sim.geography import Geography
from capgame.strategies.knob import FailureMode, Risk


@dataclass(frozen=True, slots=True)
class FaultForecast:
    """A possible fault and its effects on the customer groups."""

    scenario: str  # "eu cut off", "us–eu cut", "n1 down"
    risks: tuple[Risk, ...]


FailureModesByGroup = Mapping[str, tuple[FailureMode, FailureMode]]  # group -> (reads, writes)


def fault_forecasts(config: RunConfig) -> tuple[FaultForecast, ...]:
    """Return a forecast for each region being cut off, then one for the leader being down.

    Two regions yield a single cut. Forecasts that are the same for all products are listed once.
    """
    by_product = [
        [FaultForecast(scenario, tuple(_describe_failure_modes(modes))) for scenario, modes in _scenarios(part).items()]
        for part in config.parts
    ]
    shared = [forecast for forecast in by_product[0] if all(forecast in others for others in by_product)]
    return (
        *shared,
        *(
            replace(forecast, scenario=f"{part.product} {forecast.scenario}")
            for part, forecasts in zip(config.parts, by_product, strict=True)
            for forecast in forecasts
            if forecast not in shared
        ),
    )


def _scenarios(config: RunConfig) -> dict[str, FailureModesByGroup]:
    regions = [region.name for region in config.level.cluster.regions if region.nodes or region.clients]
    if len(regions) == 2:  # cutting off either region is the same partition
        scenarios = {tr("plan.cut-between", one=regions[0], other=regions[1]): forecast_region_cut(config, regions[0])}
    else:
        scenarios = {
            tr("plan.cut-off", region=region): forecast_region_cut(config, region)
            for region in regions
            if len(regions) > 1
        }
    if leader := config.first_leader:
        scenarios[tr("plan.down", node=leader)] = forecast_node_down(config, leader)
    return scenarios


def forecast_region_cut(config: RunConfig, region: str) -> FailureModesByGroup:
    geography = build_geography(config.level)
    inside = tuple(node for node, node_region in geography.nodes.items() if node_region == region)
    outside = tuple(node for node in geography.nodes if node not in inside)
    return {
        group: _failure_modes(config, geography, inside if group == region else outside) for group in geography.groups
    }


def forecast_node_down(config: RunConfig, node: str) -> FailureModesByGroup:
    """Return each group's failure modes while the node is down. A group with no other node to ask gets no answers."""
    geography = build_geography(config.level)
    left = tuple(other for other in geography.nodes if other != node)
    # A node that is down acknowledges nothing that the others could miss.
    reads, writes = (
        FailureMode.NONE if mode is FailureMode.WRONG else mode for mode in _failure_modes(config, geography, left)
    )
    waits = FailureMode.UNANSWERED, FailureMode.UNANSWERED
    if geography.client_failover:
        return dict.fromkeys(geography.groups, (reads, writes))
    at_home = {geography.nodes[other] for other in left}
    return {group: (reads, writes) if group in at_home else waits for group in geography.groups}


def _failure_modes(config: RunConfig, geography: Geography, side: tuple[str, ...]) -> tuple[FailureMode, FailureMode]:
    if not side:
        return FailureMode.UNANSWERED, FailureMode.UNANSWERED
    reads, writes = (config.strategy.when_cut(geography, config.knobs, side, f) for f in ("read", "write"))
    return reads, writes


def _describe_failure_modes(modes: FailureModesByGroup) -> Iterator[Risk]:
    """Yield one clause per failure mode, listing the groups that it affects."""
    reads, writes = ({group: pair[index] for group, pair in modes.items()} for index in (0, 1))
    waiting = [group for group in modes if reads[group] is writes[group] is FailureMode.UNANSWERED]
    if len(waiting) == len(modes):
        yield Risk(tr("plan.nobody"), FailureMode.UNANSWERED)
        return
    stale = [group for group in modes if reads[group] is FailureMode.WRONG]
    unread = [group for group in modes if reads[group] is FailureMode.UNANSWERED and group not in waiting]
    unwritten = [group for group in modes if writes[group] is FailureMode.UNANSWERED and group not in waiting]
    if stale:
        yield Risk(tr("plan.stale", count=len(stale), groups=join_names(stale)), FailureMode.WRONG)
    if waiting:
        yield Risk(tr("plan.unanswered", count=len(waiting), groups=join_names(waiting)), FailureMode.UNANSWERED)
    for groups, message_id in ((unread, "plan.no-reads"), (unwritten, "plan.no-writes")):
        if groups:
            yield Risk(tr(message_id, groups=join_names(groups)), FailureMode.UNANSWERED)
    if not stale + waiting + unread + unwritten:
        yield Risk(tr("plan.everybody"))
