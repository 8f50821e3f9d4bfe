"""The path of each region's typical request, as far as the player may know it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from capgame.game.critical_path import critical_path
from capgame.game.session import Session
from capgame.values.legs import CUSTOMER, Leg, LegKind
from capgame.values.sequential import COMPOSITE_OPERATIONS
from capgame.views.request_path import Outcome, PathView
from capgame.views.shift.request_samples import DecidedRequest, RequestSample
from capgame.views.shift.view import GroupView, NodeView
from capgame.views.shift.visibility import VisibilityFilter


def path_views(
    session: Session,
    visibility: VisibilityFilter,
    samples: Mapping[str, RequestSample],
    groups: Mapping[str, GroupView],
    nodes: Mapping[str, NodeView],
) -> dict[str, PathView]:
    """Return the paths by region; none unless the session is watched and has simulated messages."""
    if not session.shows_paths:
        return {}
    node_regions = {name: node.region for name, node in nodes.items()}
    leaders = {name: node.role for name, node in nodes.items() if node.leads}
    paths = {}
    for region, (_, request, failed_share) in samples.items():
        op = request.operation
        suffers = request.outcome is not Outcome.SERVED
        paths[region] = PathView(
            region=region,
            operation=op.f,
            outcome=request.outcome,
            total_us=request.time_us,
            deadline_us=op.deadline_us,
            legs=tuple(_visible_legs(session, visibility, request)),
            node_regions=node_regions,
            leaders=leaders,
            error=op.why if request.outcome is Outcome.REFUSED and visibility.shows_error(op.why) else "",
            failures_per_second=failed_share * groups[region].per_second if suffers else 0,
        )
    return paths


def _visible_legs(session: Session, visibility: VisibilityFilter, request: DecidedRequest) -> Sequence[Leg]:
    op = request.operation
    legs = critical_path(session.service, op, op.at + request.time_us)
    on_map = (CUSTOMER, *session.cluster.machines)  # a strategy may also wait for a monitor site
    is_on_map = all(leg.source in on_map and leg.target in on_map for leg in legs)
    if legs and is_on_map and visibility.shows_legs(legs):
        return legs
    return _legs_known_to_customer(request)


def _legs_known_to_customer(request: DecidedRequest) -> list[Leg]:
    """Return whom the customer asked last, and what came of it."""
    op = request.operation
    node = op.asked
    if node is None:
        return []
    if request.outcome is Outcome.UNANSWERED:
        if op.attempts > 1 or op.f in COMPOSITE_OPERATIONS:  # the node may have answered, or had little of the time
            return [Leg(LegKind.SEVERAL, CUSTOMER, node, request.time_us)]
        return [Leg(LegKind.SILENCE, CUSTOMER, node, request.time_us, missing=(node,))]
    legs = [Leg(LegKind.UNKNOWN, CUSTOMER, node, request.time_us)]
    if request.outcome is Outcome.REFUSED:
        legs.append(Leg(LegKind.REFUSAL, node, node, 0))
    return legs
