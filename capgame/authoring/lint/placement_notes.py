"""A note on a level with placement whose best play doesn't spread the machines at all."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from capgame.authoring.lint.findings import SCHEMA_RULE, LintFinding
from capgame.authoring.lint.variations import reference_play
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.placement import PlacementRules
from capgame.levels.yaml.writer import format_flow


def placement_notes(level: Level) -> Iterator[LintFinding]:
    play = reference_play(level)
    if level.placement is None or play is None:
        return
    plans = [dict(knobs) for _, knobs in play.knobs_by_cause] or [dict(play.knobs)]
    regions = {only_region(level.placement, plan) for plan in plans}
    if len(regions) == 1 and (region := regions.pop()):
        happened = tr("linter.single-region", region=region)
        advice = spreading_advice(level.placement, region)
        yield LintFinding(SCHEMA_RULE, play.where, play.name, happened, is_note=True, advice=advice)


def only_region(rules: PlacementRules, knobs: Mapping[str, str]) -> str:
    """Return the region that has every machine under a plan's knobs, or "" if they are spread or there is only one."""
    used = [region for region, count in rules.placement_in(knobs) if count]
    return used[0] if len(used) == 1 and rules.machines > 1 else ""


def spreading_advice(rules: PlacementRules, region: str) -> str:
    """Advise limits under which no region can hold every machine, unless the starting placement needs to."""
    start = dict(rules.start)
    if start[region] == rules.machines:
        return tr("linter.spread-by-fault", region=region)
    limits = {name: max(start[name], min(rules.limit(name), rules.machines - 1)) for name in rules.regions}
    written = {name: str(limit) for name, limit in limits.items() if limit < rules.machines}
    return tr("linter.spread-by-limit", region=region, place=format_flow({"max": written}))
