"""Previews of the moves that change who accepts writes, who is a member and which nodes answer."""

from __future__ import annotations

from dataclasses import replace
from itertools import pairwise

from capgame.i18n import join_names, join_sentences, punctuate, tr, tr_term
from capgame.sim.moves import VERBS, MoveKind
from capgame.values.units import format_duration
from capgame.views.preview.common import count_behind, format_groups, lag_tag
from capgame.views.preview.known import STOPPED_STATES, KnownState, MoveArgs
from capgame.views.preview.view import MovePreview
from capgame.views.shift.view import NodeState, NodeView


def preview_transfer(known: KnownState, args: MoveArgs) -> MovePreview:
    """Preview handing the leadership to a node, tagged with how its log compares with the newest."""
    preview = _compare_log(known, known.nodes[args[0]])
    if known.allows_outlook and not known.nodes[args[0]].leads:  # that shows what the lag costs
        return preview._replace(sentence=tr("preview.hands-over", node=args[0]))
    return preview


def _compare_log(known: KnownState, node: NodeView) -> MovePreview:
    """Say how a would-be leader's log compares with the newest one on the map."""
    behind = count_behind(known, node)
    # Otherwise the figure counts only acknowledged writes.
    is_log_lag = node.lag == known.nodes[node.name].lag and not known.behind_on_card(node.name)
    if node.leads:
        return MovePreview(tr("preview.tag-leads"), False, tr("preview.leads-now", node=node.name))
    if node.forked:
        sentence = tr("preview.is-forked", node=node.name, count=node.lag)
    elif behind and (known.through_monitor or not is_log_lag):
        sentence = tr("preview.is-behind", node=node.name, figure=behind.figure)
    elif behind:  # the card counts only acknowledged updates, so it shows none of these
        sentence = tr("preview.log-is-behind", node=node.name, count=behind.number)
    else:
        sentence = "" if node.seen_us_ago else tr("preview.is-level", node=node.name)
    # Without a leader, lag is measured against the freshest survivor, which may itself lack acknowledged writes.
    has_leader = any(other.leads for other in known.nodes.values())
    tag = lag_tag(known, node) or tr("preview.tag-not-behind" if has_leader else "preview.tag-freshest")
    return MovePreview(tag, True, sentence)


def preview_promote(known: KnownState, args: MoveArgs) -> MovePreview:
    """Preview promoting a node: how far behind it is and, without an outlook, whether it is catching up."""
    node = _with_acknowledged_lag(known, args[0])
    preview = _compare_log(known, node)
    if known.allows_outlook and not known.nodes[args[0]].leads:
        return preview._replace(sentence=tr("preview.promoted", node=args[0]), effect=tr("preview.tag-will-lead"))
    if not known.through_monitor:
        return preview._replace(sentence=_describe_catching_up(known, node) or preview.sentence)
    progress = _describe_progress(known, args[0]) if known.nodes[args[0]].lag < 0 else ""
    left_behind = _describe_groups_left_behind(known, args[0])
    return preview._replace(sentence=join_sentences(preview.sentence, progress, left_behind))


def _with_acknowledged_lag(known: KnownState, name: str) -> NodeView:
    """Return the node with its lag in the map's writes, if it counts them. An unacknowledged entry is no loss."""
    node = known.nodes[name]
    copy = known.copies.get(name)
    if copy is None or copy.lacks is None or node.forked:
        return node
    return replace(node, lag=-copy.lacks)


def _describe_catching_up(known: KnownState, node: NodeView) -> str:
    """Say that a replica lags now but goes on copying while the move is under way; "" unless it does."""
    behind = count_behind(known, node)
    if known.hides_something or node.forked or behind is None:
        return ""
    name = node.name
    rate = known.session.service.log_growth(name, 1)
    if not rate:
        return ""
    time = format_duration(VERBS[MoveKind.PROMOTE].takes_us)
    return tr("preview.is-catching-up", node=name, figure=behind.figure, takes=time)


def _describe_progress(known: KnownState, name: str) -> str:
    """Say whether a lagging replica's log is still growing; "" if the monitor has lost sight of it."""
    rate = known.session.service.log_growth(name, 1)
    if rate is None:
        return ""
    return tr("evidence.log-moves", rate=rate) if rate else tr("evidence.log-stands")


def _describe_groups_left_behind(known: KnownState, successor: str) -> str:
    """Name the groups that would keep asking the replaced primary, as far as the player knows which node that is."""
    old = known.last_promoted() or next((name for name, node in known.nodes.items() if node.leads), "")
    routed = [move.args[0] for move in known.pending_moves if move.verb == MoveKind.ROUTE]
    groups = [group for group in known.groups_asking(old) if group not in routed] if old != successor else []
    return tr("evidence.stay-behind", groups=format_groups(groups), old=old) if groups else ""


def preview_reconfigure(known: KnownState, args: MoveArgs) -> MovePreview:
    if newcomer := _misplaced_newcomer(known, args):
        sentence = tr("preview.would-fail", why=tr("strategies.chain-stranger", stranger=newcomer))
        return MovePreview(tr("preview.tag-fails"), False, sentence, harmful=True, unreachable=True)
    if known.strategy.in_line:
        stay, remark = tr("preview.chain", chain=" > ".join(args)), ""
    else:
        stay = tr("preview.stay", nodes=join_names(args))
        remark = tr("preview.quorum", quorum=len(args) // 2 + 1, members=len(args))
    gone = [name for name in known.session.cluster.members if name not in args]
    if len(args) == 1:
        sentence = tr("preview.one-copy", node=args[0])
    elif gone:
        sentence = join_sentences(tr("preview.and-leave", count=len(gone), stay=stay, gone=join_names(gone)), remark)
    else:
        sentence = join_sentences(punctuate("{}.", stay), remark)
    return _member_preview(known, args, sentence)._replace(harmful=len(args) == 1 and bool(gone))


def _misplaced_newcomer(known: KnownState, chain: MoveArgs) -> str:
    """Return a node that is seen to be outside the chain but is listed before a member, which no chain accepts."""
    if known.through_monitor:
        return ""
    pairs = pairwise(known.nodes[name] for name in chain)
    return next((node.name for node, after in pairs if after.place and not (node.place or node.seen_us_ago)), "")


def preview_force(known: KnownState, args: MoveArgs) -> MovePreview:
    return _member_preview(known, args, tr("preview.whole-cluster", nodes=join_names(args)))


def _member_preview(known: KnownState, args: MoveArgs, sentence: str) -> MovePreview:
    """Label the last node of a list of members."""
    node = known.nodes[args[-1]]
    side = known.side_of(node.name)
    if node.state != NodeState.OK:
        text = tr_term(node.state)
    elif known.strategy.in_line:  # entries that are on their way down the chain are not missing
        text = ""
    else:
        text = _holdings_tag(known, node)
    in_touch = node.state == NodeState.OK and args[0] in side
    return MovePreview(text, in_touch, sentence)


def preview_fence(known: KnownState, args: MoveArgs) -> MovePreview:
    node = known.nodes[args[0]]
    return _stopping_preview(
        known, node, tr("preview.fenced-in-chain" if node.place else "preview.fenced", node=node.name)
    )


def preview_unfence(_: KnownState, args: MoveArgs) -> MovePreview:
    return MovePreview(tr("preview.tag-unfence"), True, tr("preview.unfenced", node=args[0]))


def preview_freeze(known: KnownState, args: MoveArgs) -> MovePreview:
    sentence = tr("preview.frozen", node=args[0], updates=known.updates)
    preview = _stopping_preview(known, known.nodes[args[0]], sentence)
    return preview._replace(effect=tr("preview.tag-frozen"))


def preview_thaw(known: KnownState, args: MoveArgs) -> MovePreview:
    return MovePreview(tr("preview.tag-thaw"), True, tr("preview.thawed", node=args[0], updates=known.updates))


def _stopping_preview(known: KnownState, node: NodeView, sentence: str) -> MovePreview:
    """Favour one of two leaders or a node cut off from the majority, unless a chain would go on waiting for it."""
    if node.role == "resource":
        return MovePreview(tr_term(node.role), False, join_sentences(sentence, tr("preview.no-work")), harmful=True)
    has_rival = any(other.leads for other in known.nodes.values() if other is not node)
    side, members = known.side_of(node.name), known.session.cluster.members
    is_suspect = has_rival if node.leads else 2 * len(side) <= len(members)
    return MovePreview(_role_tag(known, node), is_suspect and not node.place, sentence)


def preview_restart(known: KnownState, args: MoveArgs) -> MovePreview:
    node = known.nodes[args[0]]
    sentence = tr("preview.boots" if node.state == NodeState.DOWN else "preview.reboots", node=node.name)
    is_stuck = node.state in STOPPED_STATES or node.state == NodeState.SLOW or bool(node.seen_us_ago)
    return MovePreview(tr_term(node.role_word if node.state == NodeState.OK else node.state), is_stuck, sentence)


def describe_lasting_split(known: KnownState) -> str:
    """Say what would end a split that outlasts a repair or a restart; empty if the player sees no such split."""
    knobs = known.session.cluster.knobs
    primaries = sorted((node for node in known.nodes.values() if node.leads), key=lambda node: node.epoch)
    if len(primaries) < 2 or known.hides_something or not known.strategy.has_primary():
        return ""
    old, new = primaries[0].name, primaries[-1].name
    if knobs.get("old-primary") != "stays":
        waits_for_heal = not known.hear_each_other(old, new) and knobs.get("lease") == "off"
        return tr("preview.split-until-heal", old=old, new=new) if waits_for_heal else ""
    remedies = MoveKind.FENCE, MoveKind.REPLACE
    allowed = [verb for verb in remedies if verb in known.session.legal_moves.allow]
    moves = join_names([f"{verb} {old}" for verb in allowed or remedies], "or")
    return tr("preview.split-stays" if allowed else "preview.split-stays-for-good", old=old, moves=moves)


def preview_replace(known: KnownState, args: MoveArgs) -> MovePreview:
    node = known.nodes[args[0]]
    fork_note = tr("preview.is-forked", node=node.name, count=node.lag) if node.forked else ""
    sentence = join_sentences(tr("preview.replaced", node=node.name), fork_note)
    return MovePreview(
        tr_term(node.role) if node.leads else _holdings_tag(known, node), not (node.leads or node.forked), sentence
    )


def _holdings_tag(known: KnownState, node: NodeView) -> str:
    if node.newest is None:
        return tr("preview.tag-down") if node.state == NodeState.DOWN else tr("preview.tag-no-data")
    return lag_tag(known, node)  # the map already shows what it has


def _role_tag(known: KnownState, node: NodeView) -> str:
    """Return a notable role, or the other product that the node leads: stopping a machine affects all products."""
    if not node.leads and not known.hides_something:
        for service in known.session.services:
            status = service.statuses().get(node.name)
            if service is not known.session.service and status is not None and status.leads:
                return tr("preview.tag-leads-product", product=service.name)
    return tr_term(node.role) if node.leads and not node.place else ""
