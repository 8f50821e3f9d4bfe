"""Previews of the moves that change knobs, repair replicas, move shares, set clocks, probe and fix links."""

from __future__ import annotations

from dataclasses import replace

from capgame.game.decisions import describe_setting
from capgame.game.operator.rules import supports_verb
from capgame.game.service import Service
from capgame.i18n import as_sentence, join_names, join_sentences, punctuate, tr, tr_term
from capgame.sim.cluster import client_endpoint
from capgame.sim.moves import MoveKind
from capgame.sim.moves.verbs import READ_MODES
from capgame.values.units import MILLISECOND_US, format_seconds
from capgame.views.preview.claims import QuorumOverlap
from capgame.views.preview.common import count_behind, format_groups, format_holdings, lag_tag
from capgame.views.preview.known import KnownState, MoveArgs
from capgame.views.preview.view import MovePreview
from capgame.views.shift.controls import describe_knob_range
from capgame.views.shift.view import NodeView
from capgame.views.shift.workload_state import spare_share


def preview_tune(known: KnownState, args: MoveArgs) -> MovePreview | None:
    """Describe a knob's purpose, or a value's risk."""
    service = next((service for service in known.session.services if args[0].startswith(service.config.begins)), None)
    if service is None:
        return None
    name = args[0].removeprefix(service.config.begins)
    knob, current = service.config.strategy.knobs[name], service.cluster.knobs[name]
    if len(args) == 1:
        allowed = describe_knob_range(service.config, name)
        in_words = describe_setting(known.session.level, args[0], knob.show(current))
        sentence = as_sentence(tr("preview.setting-now", setting=in_words) if in_words else knob.help)
        return MovePreview(knob.show(current), True, sentence, allowed_values=allowed)
    value = knob.parse(args[1])
    risk = knob.risk(value)
    sentence = str(risk.text) if risk is not None else punctuate("{}.", knob.help)
    in_words = describe_setting(known.session.level, args[0], knob.show(value))
    preview = MovePreview(tr("preview.tag-now") if value == current else "", value != current, sentence)
    preview = preview._replace(in_business_terms=in_words and as_sentence(in_words))
    if name in ("r", "w") and (overlap := _quorum_overlap(known, service, name, args[1])):
        return preview._replace(sentence=_describe_overlap(service, overlap), claims=(overlap,))
    return preview


def _quorum_overlap(known: KnownState, service: Service, name: str, text: str) -> QuorumOverlap | None:
    """Return R, W and N after the pending moves and this one, or None if the strategy has no such knobs."""
    knobs, prefix = service.config.strategy.knobs, service.config.begins
    if not {"r", "w", "n"} <= knobs.keys():
        return None
    changes = dict(filter(None, (move.knob_change for move in known.pending_moves))) | {prefix + name: text}
    values = {key: changes.get(prefix + key, service.cluster.knobs[key]) for key in ("r", "w", "n")}
    n = min(int(values["n"]), len(service.cluster.copies))
    r, w = int(values["r"]), int(values["w"])
    return QuorumOverlap(service.name, r, w, n, overlaps=r + w > n)


def _describe_overlap(service: Service, quorums: QuorumOverlap) -> str:
    if max(quorums.r, quorums.w) > quorums.n:
        capped = replace(quorums, r=min(quorums.r, quorums.n), w=min(quorums.w, quorums.n))
        note = tr("preview.quorum-too-large", size=max(quorums.r, quorums.w), n=quorums.n)
        return join_sentences(note, _describe_overlap(service, capped))
    if not quorums.overlaps:
        return tr("preview.quorums-apart", r=quorums.r, w=quorums.w, n=quorums.n)
    message_id = "preview.quorums-sloppy" if service.cluster.knobs.get("sloppy") else "preview.quorums-overlap"
    return tr(message_id, r=quorums.r, w=quorums.w, n=quorums.n)


def preview_reads(known: KnownState, args: MoveArgs) -> MovePreview:
    node = known.nodes[args[0]]
    behind = count_behind(known, node)
    if len(args) == 1:
        manner = next((flag for flag in READ_MODES if flag in node.flags), "")
        sentence = (
            tr("preview.reads-now", node=node.name, manner=manner)
            if manner
            else tr("preview.reads-as-usual", node=node.name)
        )
        if behind:
            sentence = join_sentences(tr("preview.is-behind", node=node.name, figure=behind.figure), sentence)
    elif args[1] != "stale":
        sentence = tr("preview.reads-strong", node=node.name)
    elif behind:
        sentence = tr("preview.reads-behind", node=node.name, figure=behind.figure)
    else:
        sentence = tr("preview.reads-stale", node=node.name)
    return MovePreview(lag_tag(known, node) or tr("preview.tag-up-to-date"), behind is None, sentence)


def preview_repair(known: KnownState, args: MoveArgs) -> MovePreview:
    preview = _preview_repair_of_shown_product(known, args)
    if sum(supports_verb(service.config, MoveKind.REPAIR) for service in known.session.services) == 1:
        return preview
    return preview._replace(sentence=join_sentences(preview.sentence, tr("preview.repair-by-product")))


def _preview_repair_of_shown_product(known: KnownState, args: MoveArgs) -> MovePreview:
    """Tag the node with what it has to catch up on or pass on, and say what a repair would do."""
    node = known.nodes[args[0]]
    untold = tr("preview.tag-untold", count=node.untold) if node.untold else ""
    on_card = known.behind_on_card(node.name)
    backlog = on_card.label if on_card else untold or node.meter
    text = backlog or lag_tag(known, node) or tr("preview.tag-nothing")
    good = bool(backlog) or node.lag < 0
    if known.strategy.leaderless:
        return _preview_exchange(known, node.name, text, looks_good=good)
    if node.resync and node.resync.waits:
        return MovePreview(text, good, tr("preview.jumps-queue", node=node.name))
    return MovePreview(text, good, tr("preview.is-sent", node=node.name))


def _preview_exchange(known: KnownState, name: str, tag: str, *, looks_good: bool) -> MovePreview:
    """Preview a leaderless replica's exchange with its peers, naming those that it is known not to reach."""
    peers = [peer for peer in known.session.cluster.copies if peer != name]
    far = [] if known.hides_something else [peer for peer in peers if not known.hear_each_other(name, peer)]
    if not far:
        return MovePreview(tag, looks_good, tr("preview.exchange", node=name))
    if far == peers:
        sentence = tr("preview.exchange-alone", node=name, far=join_names(far, "or"))
        return MovePreview(tag, False, sentence, harmful=True, unreachable=True)
    return MovePreview(tag, looks_good, tr("preview.exchange-partly", node=name, far=join_names(far, "or")))


def preview_rebalance(known: KnownState, args: MoveArgs) -> MovePreview:
    """Preview the giver, the taker or the amount, whichever is the last argument."""
    if len(args) == 3:
        return _with_delay(known, args[0], args[1], _preview_amount(known, args[0], args[1], int(args[2])))
    giver, node = known.nodes[args[0]], known.nodes[args[-1]]
    share = _known_share(known, node.name) or 0
    text, sentence = node.holds or tr("preview.tag-nothing"), _describe_share(known, node)
    if len(args) == 1:
        return MovePreview(text, bool(node.holds), sentence, amounts=_suggested_amounts(share))
    if node is giver:
        return MovePreview(tr("preview.tag-giver"), False, tr("preview.is-giver", node=node.name), is_noop=True)
    if not known.through_monitor and not known.hear_each_other(giver.name, node.name):
        sentence = tr("preview.apart", giver=giver.name, taker=node.name)
        return MovePreview(tr("preview.tag-unreachable"), False, sentence, unreachable=True)
    return _with_delay(known, giver.name, node.name, MovePreview(text, node.region != giver.region, sentence))


def _with_delay(known: KnownState, giver: str, taker: str, preview: MovePreview) -> MovePreview:
    """Put first how long a slow link holds up the transfer. Neither node can use the stock meanwhile."""
    delay_us = known.added_delay_us(giver, taker)
    if not delay_us:
        return preview
    delay = tr("preview.transfer-delayed", time=format_seconds(delay_us))
    return preview._replace(sentence=join_sentences(delay, preview.sentence))


def _describe_share(known: KnownState, node: NodeView) -> str:
    """Say what the node holds, if that is current, and whose customers ask it."""
    holdings = tr("preview.has", node=node.name, stock=node.holds) if node.holds and not node.seen_us_ago else ""
    groups = known.groups_asking(node.name)
    return join_sentences(holdings, tr("preview.asked-by", groups=format_groups(groups)) if groups else "")


def _preview_amount(known: KnownState, giver: str, taker: str, amount: int) -> MovePreview:
    """Describe a transfer of stock."""
    share, node = _known_share(known, giver), known.nodes[giver]
    if share is not None and amount > share:
        return MovePreview(
            tr("preview.tag-has", stock=f"{share:,}"), False, tr("preview.gives-all", giver=giver, most=share)
        )
    if len(known.session.cluster.stocks) > 1:
        id_ = "preview.gives-per-account" if known.session.service.workload.words.money else "preview.gives-of-each"
    elif share is not None:
        sentence = tr("preview.gives-and-keeps", giver=giver, taker=taker, amount=amount, kept=share - amount)
        return MovePreview("", True, sentence)
    else:
        id_ = "preview.gives"
    holdings = (
        tr("preview.has-now", node=giver, stock=format_holdings(node)) if node.holds and not node.seen_us_ago else ""
    )
    sentence = join_sentences(tr(id_, giver=giver, taker=taker, amount=amount), holdings)
    return MovePreview("", True, sentence)


def _known_share(known: KnownState, name: str) -> int | None:
    """Return the most that the node can give away after the pending moves, or None if the player cannot see it."""
    if known.through_monitor or known.nodes[name].seen_us_ago:
        return None
    shares = {node: spare_share(known.session.service, node) for node in known.nodes}
    for giver, taker, amount in (move.args for move in known.pending_moves if move.verb == MoveKind.REBALANCE):
        has, other_has = shares[giver], shares[taker]
        if has is not None and other_has is not None and known.hear_each_other(giver, taker):
            moved = min(int(amount), has)
            shares[giver], shares[taker] = has - moved, other_has + moved
    return shares[name]


def _suggested_amounts(share: int) -> tuple[str, ...]:
    """Return a quarter, half, three quarters and all of a share, without duplicates or zeros."""
    amounts = dict.fromkeys(share * quarters // 4 for quarters in range(1, 5))
    return tuple(str(amount) for amount in amounts if amount > 0)


def preview_clock(known: KnownState, args: MoveArgs) -> MovePreview:
    node = args[0]
    off_us = known.nodes[args[0]].clock_us
    if known.hides_something and abs(off_us) < MILLISECOND_US:
        return MovePreview(tr_term(known.nodes[node].role), True, tr("preview.clock-unseen", node=node))
    if abs(off_us) < MILLISECOND_US:
        return MovePreview(tr("preview.tag-right"), False, tr("preview.clock-right", node=node))
    tag = tr("preview.tag-ahead" if off_us > 0 else "preview.tag-behind", off=format_seconds(abs(off_us)))
    if known.hides_something:
        return MovePreview(tag, True, tr("preview.clock-syncs", node=node))
    # the time server's own skew remains after a sync
    by_us = off_us - known.session.cluster.machines[node].clock.skew_us or off_us
    id_ = "preview.clock-back" if by_us > 0 else "preview.clock-forward"
    return MovePreview(tag, True, tr(id_, node=node, off=format_seconds(abs(by_us))))


def preview_probe(known: KnownState, args: MoveArgs) -> MovePreview:
    node = known.nodes[args[0]]
    if not known.through_monitor:
        return MovePreview("", True, tr("preview.probed-through", node=node.name))
    seen_ago = (
        tr("preview.tag-seen-ago", seconds=node.seen_us_ago // 1000000)
        if node.seen_us_ago
        else tr("preview.tag-seen-now")
    )
    return MovePreview(seen_ago, bool(node.seen_us_ago), tr("preview.probed", node=node.name))


def preview_mend(known: KnownState, args: MoveArgs) -> MovePreview | None:
    if len(args) < 2:
        return None
    if known.hides_something:
        return MovePreview("", True, tr("preview.mend-unseen", one=args[0], other=args[1]))
    regions = {
        region.name: region.nodes or (client_endpoint(region.name),) for region in known.session.level.cluster.regions
    }
    ends = [regions.get(name, (name,)) for name in args]
    links = known.session.cluster.network.links
    pairs = [pair for a in ends[0] for b in ends[1] if a != b for pair in ((a, b), (b, a)) if pair in links]
    down = sum(links[pair].down for pair in pairs)
    if not down:
        return MovePreview(tr("preview.tag-open"), False, tr("preview.not-cut", one=args[0], other=args[1]))
    sentence = tr("preview.mended", one=args[0], other=args[1])
    return MovePreview(tr("preview.tag-cut") if down == len(pairs) else tr("preview.tag-partly-cut"), True, sentence)
