"""A note on a monitor that lets a minority of its sites promote a replica."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.authoring.lint.findings import SCHEMA_RULE, LintFinding
from capgame.game.config import RunConfig, build_geography, configure_run
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.sim.geography import monitor_endpoints, monitor_quorum
from capgame.values.quorum import majority


def monitor_notes(level: Level) -> Iterator[LintFinding]:
    """Note a quorum that is no majority of the sites, which a reader who knows Redis Sentinel would think safe."""
    if level.cluster.monitor is None:
        return
    geography = build_geography(level)
    sites = len(monitor_endpoints(geography))
    quorum = monitor_quorum(geography)
    if quorum >= majority(sites):
        return
    parts = (part for offer in level.offers for part in configure_run(level, offer=offer.name).parts)
    if any(map(_promotes_on_quorum_alone, parts)):
        happened = tr("linter.minority-promotes", quorum=quorum, sites=sites)
        advice = tr("linter.minority-promotes-advice", majority=majority(sites))
        yield LintFinding(SCHEMA_RULE, level.path, "cluster.monitor.quorum", happened, is_note=True, advice=advice)


def _promotes_on_quorum_alone(config: RunConfig) -> bool:
    """Return whether failover is automatic, or the player can make it so, and no witness has to agree."""
    knobs = config.knobs
    if "failover" not in knobs or knobs.get("witness-vote"):
        return False
    open_knobs = (*config.level.plan_knobs, *config.level.moves.knobs)
    return knobs["failover"] == "auto" or "failover" in open_knobs
