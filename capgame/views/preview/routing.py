"""Previews of the moves that redirect or shed client traffic."""

from __future__ import annotations

from capgame.game.distance import latency_at_node_us
from capgame.i18n import join_names, join_sentences, region_name, tr, tr_term
from capgame.sim.moves.verbs import HOME
from capgame.values.units import MILLISECOND_US, WHOLE_PPM
from capgame.views.preview.common import format_groups
from capgame.views.preview.known import STOPPED_STATES, KnownState, MoveArgs
from capgame.views.preview.view import MovePreview
from capgame.views.shift.latency import describe_detour
from capgame.views.shift.load import describe_rate_after_shed
from capgame.views.shift.view import NodeState


def preview_route(known: KnownState, args: MoveArgs) -> MovePreview:
    """Preview `route GROUP NODE`. With only the group typed so far, describe its current routing."""
    if len(args) == 1:
        return _preview_group(known, args[0])
    session = known.session
    group, target = args
    if target == HOME:
        sentence = tr(
            "preview.home-again", group=region_name(group), nodes=join_names(session.clients[group].unrouted_nodes)
        )
        return MovePreview(tr("preview.tag-home"), True, sentence)
    node = known.nodes[target]
    is_out_of_service = node.state in (*STOPPED_STATES, NodeState.FENCED)
    if is_out_of_service or "drained" in node.flags:
        barred = node.state if is_out_of_service else "drained"
        sentence = tr("preview.is-in-state", node=target, state=tr_term(barred))
        return MovePreview(f"{tr_term(barred)} ✕", False, sentence, unreachable=True)
    latency_us = session.round_trip_us(group, target)
    sentence = tr("evidence.distance", group=region_name(group), ms=latency_us // MILLISECOND_US)
    if not known.hides_something:
        if not session.service.reaches_node(group, target):
            sentence = tr("preview.out-of-reach", group=region_name(group), node=target)
            return MovePreview(tr("preview.tag-unreachable"), False, sentence, unreachable=True)
        if operation := next((f for f in ("read", "write") if f in session.service.level.deadline_us), None):
            latency_us = latency_at_node_us(session.service, group, target, operation)  # includes the hop to the leader
        detour = describe_detour(session, group, target)
        sentence = tr("preview.routed", group=region_name(group), node=target)
        if detour:
            sentence = join_sentences(sentence, tr("preview.detour", pace=detour))
    latency = f"{latency_us // MILLISECOND_US} ms"
    return MovePreview(latency, True, sentence, unsure=True, latency=latency)


def preview_shed(known: KnownState, args: MoveArgs) -> MovePreview:
    """Preview `shed GROUP PERCENT`. With only the group typed so far, describe its current routing."""
    if len(args) == 1:
        return _preview_group(known, args[0])
    group, percent = args
    left = describe_rate_after_shed(known.session, group, int(percent or 0))
    if not percent.strip("0"):
        return MovePreview("", True, join_sentences(tr("preview.shed-none", group=region_name(group)), left))
    is_current = int(percent) == known.session.clients[group].shed_ppm * 100 // WHOLE_PPM
    sentence = join_sentences(left, tr("preview.shed", percent=int(percent)))
    return MovePreview(tr("preview.tag-now") if is_current else "", True, sentence)


def _preview_group(known: KnownState, group: str) -> MovePreview:
    """Describe a group's current routing and shedding."""
    clients = known.session.clients[group]
    nodes = clients.current_nodes
    percent = clients.shed_ppm * 100 // WHOLE_PPM
    text = tr("preview.tag-shed", percent=percent) if percent else tr("preview.tag-asks", nodes=" ".join(nodes))
    return MovePreview(text, True, tr("preview.asks", group=region_name(group), nodes=join_names(nodes)))


def preview_drain(known: KnownState, args: MoveArgs) -> MovePreview:
    node = known.nodes[args[0]]
    text = tr("preview.tag-load", rate=node.per_second, waiting=node.waiting)
    asking = known.groups_asking(node.name)
    usable = {name for name, other in known.nodes.items() if other is not node and "drained" not in other.flags}
    if stranded := [group for group in asking if not usable & {*known.session.clients[group].candidate_nodes}]:
        sentence = tr("preview.stranded", count=len(stranded), groups=format_groups(stranded))
        return MovePreview(text, False, sentence, harmful=True)
    where = (
        tr("preview.ask-others", count=len(asking), groups=format_groups(asking)) if asking else tr("preview.not-asked")
    )
    return MovePreview(text, not node.waiting, join_sentences(tr("preview.drained", node=node.name), where))


def preview_undrain(_: KnownState, args: MoveArgs) -> MovePreview:
    return MovePreview(tr("preview.tag-undrain"), True, tr("preview.undrained", node=args[0]))
