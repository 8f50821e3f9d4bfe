"""Builds the cluster as it will start, without the night's faults and cause, for the map on the choice page."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from capgame.analyses.reruns.rerun import Rerun
from capgame.analyses.stand_in import with_stand_in
from capgame.game.config import RunConfig, configure_run
from capgame.game.session import Session
from capgame.i18n import Wording, current_wording, tr
from capgame.levels.level import Level
from capgame.levels.nights import as_written
from capgame.runtime.identity_cache import cached_by_identity
from capgame.strategies.registry import BUILTIN_STRATEGIES
from capgame.views.briefing.cards import quorum_sizes
from capgame.views.briefing.plan import BaselineLatencyView, baseline_latency_views
from capgame.views.briefing.start import StartView
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import NodeView, ShiftView


def start_view(level: Level, offer: str, knobs: Mapping[str, str], product: int, *, is_picked: bool) -> StartView:
    """Return the cluster before the shift and, where latency decides the level, the picked offer's latencies.

    Unless the offer `is_picked` and built in, the replicas have their starting data but no roles.
    """
    config = configure_run(level, offer=offer, knobs=knobs)
    wording = current_wording()
    if is_picked and _is_built_in(config):
        cluster = _cluster_view(level, offer, tuple(knobs.items()), product, wording)
    else:
        cluster = _cluster_view(level, "", (), product, wording)
        if plain := _offer_with_whole_copies(level, product):
            cluster = replace(cluster, copies=_cluster_view(level, plain, (), product, wording).copies)
    latencies = _latencies(config.parts[product]) if is_picked and _latency_decides(level) else ()
    return StartView(cluster, latencies)


def _is_built_in(config: RunConfig) -> bool:
    return all(part.strategy.id in BUILTIN_STRATEGIES for part in config.parts)


def _offer_with_whole_copies(level: Level, product: int) -> str:
    """Return a built-in offer that doesn't split the stock into shares, or an empty string."""
    for offer in level.offers:
        config = configure_run(level, offer=offer.name)
        if _is_built_in(config) and config.parts[product].strategy.id != "escrow":
            return offer.name
    return ""


@cached_by_identity
def _cluster_view(
    level: Level, offer: str, knobs: tuple[tuple[str, str], ...], product: int, _wording: Wording
) -> ShiftView:
    """Return the shift view at time 0. Without an offer, the replicas have no strategy."""
    config = _without_events(configure_run(as_written(level), offer=offer, knobs=dict(knobs)))
    with Rerun.start(config if offer else with_stand_in(config)) as rerun:
        session = rerun.session
        session.shown = product
        if offer:
            rerun.advance(0)
        view = build_shift_view(session)
        if offer:
            return replace(view, nodes=tuple(replace(node, quorum=_quorum(session, node)) for node in view.nodes))
    return replace(view, copies=(), nodes=tuple(_without_data(node, level) for node in view.nodes))


def _quorum(session: Session, node: NodeView) -> tuple[str, ...]:
    """Word the quorum that a node gathers for a request, longest first. Empty if it gathers none."""
    config, copies = session.service.config, session.cluster.geography.copies
    if node.name not in copies or not (config.strategy.leaderless or node.leads):
        return ()
    match config.strategy.id:
        case "quorum":
            n, r, w = quorum_sizes(config.knobs, len(copies))
            return tr("chooser.quorums", n=n, r=r, w=w), tr("chooser.quorums-short", r=r, w=w), f"W{w} R{r}"
        case "majority" | "raft":
            n = len(session.cluster.members)
            majority = n // 2 + 1
            return tr("chooser.needs", count=majority, n=n), f"{majority}/{n}"
    return ()


def _without_events(config: RunConfig) -> RunConfig:
    """Return a run of one millisecond in which nothing is scheduled."""
    level = config.level
    regions = tuple(replace(region, clients=region.clients[:1]) for region in level.cluster.regions)
    quiet = replace(
        level, cluster=replace(level.cluster, regions=regions), faults=(), pages=(), causes=(), requests=(),
        forecast=(), duration_us=1_000,
    )  # fmt: skip
    return replace(config, level=quiet, products=tuple(map(_without_events, config.products)))


def _without_data(node: NodeView, level: Level) -> NodeView:
    roles = dict.fromkeys(level.cluster.witnesses, "witness") | dict.fromkeys(level.cluster.resource, "resource")
    role = roles.get(node.name, "replica")
    return NodeView(node.name, node.region, role, leads=False, epoch=0, epoch_letter="", newest=None, lag=0)


@cached_by_identity
def _latency_decides(level: Level) -> bool:
    """Return whether some offer misses a deadline on a healthy network."""
    parts = (part for offer in level.offers for part in configure_run(level, offer=offer.name).parts)
    return any(view.latency.total_us > view.deadline_us for part in parts for view in _latencies(part))


def _latencies(part: RunConfig) -> tuple[BaselineLatencyView, ...]:
    """A user's strategy need not declare them."""
    try:
        return baseline_latency_views(replace(part, product=""))
    except NotImplementedError:
        return ()
