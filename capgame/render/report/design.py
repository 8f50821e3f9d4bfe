"""What was built, in words: where the machines are, who leads at first, and the other settings."""

from __future__ import annotations

from itertools import combinations

from capgame.game.decisions import describe_settings
from capgame.game.runs import ScoredRun
from capgame.i18n import join_names, join_sentences, punctuate, region_name, tr, tr_term
from capgame.levels.level import Level
from capgame.values.units import format_ms


def describe_cluster(run: ScoredRun) -> str:
    """Say which machines each region has and, if the player placed them, where each role starts."""
    regions = run.level.cluster.regions
    counts = []
    for region in regions:
        name = region_name(region.name)
        if region.nodes:
            count = tr("placement.count-in", number=len(region.nodes), region=name)
            counts.append(punctuate("{} ({})", count, join_names(region.nodes, "")))
        else:
            counts.append(tr("overview.none-in", region=name))
    machines = tr("overview.machines", count=len(run.level.cluster.nodes), regions=join_names(counts))
    return join_sentences(machines, *_describe_roles(run))


def describe_other_settings(run: ScoredRun) -> list[str]:
    """Return the settings of the plan that are no part of the design."""
    design = run.planned.design
    return [text for name, text in describe_settings(run).items() if design is None or name not in design.settings]


def describe_distances(level: Level) -> str:
    """Give the round trip between each two regions; "" if there is only one."""
    cluster = level.cluster
    trips = []
    for first, second in combinations([region.name for region in cluster.regions], 2):
        trips.append(f"{region_name(first)}–{region_name(second)} {format_ms(cluster.rtt_us[first, second])}")
    return tr("overview.distances", trips=join_names(trips, "")) if trips else ""


def _describe_roles(run: ScoredRun) -> list[str]:
    design = run.planned.design
    if design is None:
        return []
    return [
        tr("overview.role", role=tr_term(role), node=design.node_for(role), region=region_name(region))
        for role, region in design.roles.items()
        if region
    ]
