"""Builds the immutable `ShiftView` of a running session.

Of the future, the view shows only the level's forecast and the warnings that are due. With several products it
describes the shown one, and gives each product a summary row.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.game.session import Session
from capgame.i18n import current_wording, tr_prose
from capgame.levels.campaign import position_label
from capgame.levels.sections.display import ScreenDetail
from capgame.views.claims import ServedInARow
from capgame.views.forecast.builder import forecast_view
from capgame.views.region_links import round_trips
from capgame.views.shift.aftermath import describe_assumed_recovery, recovery_bar
from capgame.views.shift.budgets import (
    ProjectionLookup,
    budget_status,
    budget_views,
    no_projection,
    product_views,
)
from capgame.views.shift.cluster_map import flight_views
from capgame.views.shift.controls import changed_knob_views, knob_views, knobs_in_words, shown_knob_views, verb_views
from capgame.views.shift.copies.pictures import copy_pictures, reported_pictures
from capgame.views.shift.copies.sight import Sight
from capgame.views.shift.customer import harmed_customer
from capgame.views.shift.headline import choose_headline, qualify_calm
from capgame.views.shift.losses import describe_projected_losses
from capgame.views.shift.move_feedback import with_move_feedback
from capgame.views.shift.observe import observe
from capgame.views.shift.replica_data import with_replica_data
from capgame.views.shift.replica_status import replica_statuses
from capgame.views.shift.stores.pictures import with_stores
from capgame.views.shift.timeline import outcome_rows
from capgame.views.shift.view import AttentionView, DisplayOptions, MoveMark, ShiftView
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.shift.workload_state import describe_stranded_stock


def build_shift_view(
    session: Session, projected: ProjectionLookup = no_projection, *, pictures: bool = True
) -> ShiftView:
    """Return everything that the shift screen shows of a session at this instant.

    Without `pictures` at most one key of each replica is read, which suits a program that draws nothing.
    """
    level = session.level
    now = session.now
    visibility = VisibilityFilter(session)
    status = budget_status(session, projected)
    state = observe(session, status)
    nodes = tuple(state.nodes.values())
    tally = status.tallies[session.shown]
    uptime, truth = budget_views(session, status)
    stars, third_star = visibility.certain_stars(status.tallies)
    ledger = recovery_bar(session, visibility)
    # The ledger's bar counts what is at risk.
    at_risk = "" if ledger else describe_projected_losses(session.service, status.losses[session.shown], session)
    # Data on a wiped disk cannot be recovered.
    score_if_saved = 0 if visibility.knows_of_a_wipe() else status.score_if_recovered
    headline = choose_headline(state)
    view = ShiftView(
        level=level.id,
        title=tr_prose(level.title),
        place=position_label(level),
        strategy=session.service.config.offer.name,
        seed=session.config.seed,
        now=now,
        duration=session.duration,
        outcome=tally.outcome(session.over).value,
        uptime=uptime,
        truth=truth,
        at_risk=at_risk or _describe_visible_stranded_stock(session, visibility),
        if_saved=score_if_saved,
        savable=status.is_savable,
        broken=state.broken_contract,
        missing=state.missing_data,
        score=min(product_tally.score for product_tally in status.tallies),
        stars=stars,
        most_stars=visibility.possible_stars(status.at_best),
        third_star=third_star,
        attention=_attention_view(session),
        regions=state.regions,
        nodes=nodes,
        groups=tuple(state.groups.values()),
        paths=state.paths,
        cuts=state.cuts,
        flights=state.flights,
        links=state.links,
        round_trips=round_trips(level.cluster),
        headline=with_move_feedback(headline, session, state) if pictures else headline,
        log=state.pager,
        seconds=state.seconds,
        faults=state.fault_spans,
        timeline_rows=outcome_rows(session, visibility, status.as_of_us),
        moves=_move_marks(session),
        verbs=verb_views(session, nodes),
        knobs=knob_views(session),
        products=product_views(session, status),
        seats=state.monitor_sites,
        noise=state.degraded_links,
        fog=not visibility.shows_protocol,
        unseen=bool(visibility.unseen_faults),
        things=state.workload_panel,
        model=session.service.workload.checked_as(session.service.level.score.model),
        knob_words=knobs_in_words(session),
        changed_knobs=changed_knob_views(session),
        aftermath=state.aftermath.text if state.aftermath else "",
        ledger=ledger,
        assumed_recovery=describe_assumed_recovery(status.recovery) if stars else "",
        forecast=forecast_view(level, now),
        display=DisplayOptions(frozenset(level.show.details), shown_knob_views(session)) if level.show else None,
    )
    if pictures:
        return _with_pictures(view, session, visibility)
    return replace(view, nodes=with_replica_data(session, nodes))


def _with_pictures(view: ShiftView, session: Session, visibility: VisibilityFilter) -> ShiftView:
    """Add the replicas' copies, statuses and stores, and a harmed customer, as far as the player may see them."""
    served = [
        claim.group
        for claim in view.headline.claims
        if isinstance(claim, ServedInARow) and claim.product == view.product and view.headline.mood != "trouble"
    ]
    groups = [group.name for group in view.groups if not group.out_of_sight and group.name not in served]
    if not visibility.shows_protocol:
        return replace(view, copies=reported_pictures(view.nodes), customer=harmed_customer(session, groups, None))
    sight = Sight(session, view.nodes)
    statuses = {name: status for name, status in replica_statuses(session).items() if name in sight.nodes}
    view = replace(
        view,
        nodes=tuple(
            replace(node, status=statuses[node.name]) if node.name in statuses else node for node in view.nodes
        ),
        copies=copy_pictures(sight),
        customer=harmed_customer(session, groups, sight),
    )
    if view.is_playground or view.shows(ScreenDetail.LOG):
        view = with_stores(view, session)
    return replace(view, headline=qualify_calm(view)) if view.headline.mood == "calm" else view


def _describe_visible_stranded_stock(session: Session, visibility: VisibilityFilter) -> str:
    crashed = {name for active in visibility.unseen_faults for name in active.crashed_nodes}
    return describe_stranded_stock(session, crashed) if visibility.shows_protocol else ""


def advance_frame(view: ShiftView, session: Session) -> ShiftView:
    """Return the view one frame later, updating only the time and the messages in flight."""
    return replace(view, now=session.now, flights=flight_views(session, VisibilityFilter(session)))


class ShiftViewCache:
    """Avoids rebuilding the view on each key press while the run is paused and only the controls can change."""

    def __init__(self) -> None:
        self._cached: ShiftView | None = None
        self._key: tuple[object, ...] = ()

    def view(self, session: Session, projected: ProjectionLookup) -> ShiftView:
        cached = self._cached
        key = _cache_key(session, projected)
        if cached is None or key != self._key:
            self._cached = build_shift_view(session, projected)
            self._key = key
            return self._cached
        return replace(
            cached,
            attention=_attention_view(session),
            moves=_move_marks(session),
            verbs=verb_views(session, cached.nodes),
        )


def _cache_key(session: Session, projected: ProjectionLookup) -> tuple[object, ...]:
    """Return everything that a view depends on, except for pending moves."""
    progress = session.now, session.timeline.events, len(session.log.events), session.over
    delayed = projected(session.delayed_tallies.known(session.now)[0])
    return session, session.level, session.shown, progress, projected(session.now), delayed, current_wording()


def _move_marks(session: Session) -> tuple[MoveMark, ...]:
    return tuple(
        MoveMark(record.at, record.move.text, record.done)
        for record in session.operator.records
        if record.done or record.pending
    )


def _attention_view(session: Session) -> AttentionView:
    attention = session.operator.attention
    return AttentionView(attention.at(session.now).have, attention.most, attention.refill_in(session.now))
