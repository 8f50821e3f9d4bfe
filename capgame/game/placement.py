"""A run's design: its placement, and the region in which each role starts. The simulator sees only the nodes."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from capgame.errors import BadInput
from capgame.levels.level import Level
from capgame.levels.placement import (
    PLACE,
    Placement,
    empty_region_problem,
    format_placement,
    number_nodes,
    role_knob_names,
)
from capgame.strategies.knob import KnobValue
from capgame.strategies.strategy import Strategy


@dataclass(frozen=True, slots=True)
class Design:
    """Where a run's machines are, and in which region each role starts."""

    placement: Placement
    roles: dict[str, str] = field(hash=False)  # by knob, such as `leader`; "" if the strategy chooses

    @property
    def settings(self) -> dict[str, KnobValue]:
        """The design as the values of knobs."""
        return {PLACE: self.placement, **self.roles}

    def node_for(self, role: str) -> str:
        """Return the first node of a role's region, or "" if the strategy chooses."""
        region = self.roles.get(role)
        return number_nodes(self.placement)[region][0] if region else ""


def resolve_design(
    level: Level, strategy: type[Strategy], values: Mapping[str, KnobValue], chosen: Mapping[str, str]
) -> Design:
    """Return the design that a run's knob `values` describe, of which the user has `chosen` some.

    A role that the offer presets for an empty region moves to the nearest one with a machine. Raises BadInput if the
    user chose an empty region.
    """
    placement = values[PLACE]
    assert isinstance(placement, tuple), "a placement is a tuple"
    used = [region for region, count in placement if count]
    roles = {}
    for name in role_knob_names(strategy):
        region = str(values[name])
        if region and region not in used:
            if name in chosen:
                raise BadInput(empty_region_problem(name, region, placement))
            region = _nearest_region(level, region, used)
        roles[name] = region
    return Design(placement, roles)


def with_placement(strategy: type[Strategy], knobs: Mapping[str, str], placement: Placement) -> dict[str, str]:
    """Return a plan's knobs with another placement. A role whose region it empties goes back to the offer's preset."""
    empty = [region for region, count in placement if not count]
    stranded = [name for name in role_knob_names(strategy) if knobs.get(name) in empty]
    kept = {name: text for name, text in knobs.items() if name not in stranded}
    return kept | {PLACE: format_placement(placement)}


def _nearest_region(level: Level, region: str, others: list[str]) -> str:
    return min(others, key=lambda other: level.cluster.rtt_us[region, other])
