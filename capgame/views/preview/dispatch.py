"""Builds the preview of a move, or of its first arguments, from up to four parts.

1. What the move does by definition, and the visible facts about its target: one entry of `PREVIEWERS` for each verb.
2. Where something is hidden, the latest evidence about the target.
3. Where nothing is hidden, whether the move fails or leaves two leaders in its outlook. The meters have the figures.
4. The risk of discarding acknowledged updates. Such a move needs confirmation whatever its outlook is, so this warning
   never depends on how fast that arrives.
"""

from __future__ import annotations

from collections.abc import Callable

from capgame.analyses.outlook.answer import Outlook
from capgame.game.operator.rules import supports_verb
from capgame.i18n import as_sentence, join_sentences, punctuate, tr, tr_term
from capgame.sim.moves import Move, MoveKind
from capgame.sim.moves.verbs import MoveArgument, MoveTrait, RepeatEffect, RequiredReach
from capgame.views.preview.evidence import latest_evidence
from capgame.views.preview.known import STOPPED_STATES, KnownState, MoveArgs
from capgame.views.preview.leadership import (
    describe_lasting_split,
    preview_fence,
    preview_force,
    preview_freeze,
    preview_promote,
    preview_reconfigure,
    preview_replace,
    preview_restart,
    preview_thaw,
    preview_transfer,
    preview_unfence,
)
from capgame.views.preview.maintenance import (
    preview_clock,
    preview_mend,
    preview_probe,
    preview_reads,
    preview_rebalance,
    preview_repair,
    preview_tune,
)
from capgame.views.preview.recovery import is_refund_a_guess, preview_reconcile, preview_refund
from capgame.views.preview.risks import describe_risk, describe_split_risk
from capgame.views.preview.routing import preview_drain, preview_route, preview_shed, preview_undrain
from capgame.views.preview.view import MovePreview
from capgame.views.shift.view import NodeState
from capgame.views.wording.regions import capitalize_regions


def wants_outlook(known: KnownState, move: Move) -> bool:
    """Return whether the move gets a row of its own on the meters."""
    if move.row.compensates and is_refund_a_guess(known):
        return False
    return known.allows_outlook and _is_complete(move) and not move.row.in_fog and not _noop_reason(known, move)


def preview_move(
    known: KnownState, move: Move, outlook: Outlook | None = None, *, confirming: bool = False
) -> MovePreview | None:
    """Return the preview for the move's last argument, or None if there is nothing to say. Raises BadInput.

    `confirming` means that the player is being asked whether to go ahead, so a warning comes first and in full.
    """
    if not supports_verb(known.session.service.config, move.verb):
        return _preview_for_other_product(known, move)
    preview = PREVIEWERS[move.verb](known, move.args)
    if preview is None:
        return None
    if why := _noop_reason(known, move):
        why = capitalize_regions(why, move.text, known.session.clients)
        return preview._replace(
            looks_good=False, sentence=punctuate("{}.", why), harmful=False, is_noop=True, claims=()
        )
    if confirming and preview.effect:
        preview = preview._replace(text=preview.effect)
    preview = _with_target_state(known, move, preview)
    if move.row.has_trait(MoveTrait.LEAVES_SPLIT) and (split := describe_lasting_split(known)):
        preview = preview._replace(looks_good=False, sentence=split)
    risk = describe_risk(known, move) if _is_complete(move) else ""
    if outlook is not None:
        return _with_outlook(known, move, preview, outlook, risk)
    if not risk:
        return preview
    warns_first = confirming and known.hides_something
    split = describe_split_risk(known, move)
    parts = (split, risk, preview.sentence) if warns_first else (preview.sentence, split, risk)
    return preview._replace(sentence=join_sentences(*parts), harmful=True, unsure=True)


def _preview_for_other_product(known: KnownState, move: Move) -> MovePreview | None:
    """Return only a warning, if one is needed: the nodes of the product that supports the verb are not on screen."""
    if not _is_complete(move) or not (move.row.irreversible or move.verb == MoveKind.RECONCILE):
        return None
    return MovePreview("", False, tr("preview.risk-general", updates=known.updates), harmful=True)


def _is_complete(move: Move) -> bool:
    return len(move.args) >= len(move.row.arguments)


def _noop_reason(known: KnownState, move: Move) -> str:
    """Return why the console would refuse the move at once as premature or pointless, or ""."""
    operator = known.session.operator
    if why := operator.too_soon(known.session.now) or operator.outside_window(move.verb, known.session.now):
        return why
    if known.hides_something and _depends_on_hidden_state(known, move):
        return ""
    return operator.why_no_effect(move) if _is_complete(move) else ""


def _depends_on_hidden_state(known: KnownState, move: Move) -> bool:
    """Return whether calling the move pointless would reveal a clock's accuracy or the state of a silent node."""
    if move.row.again is RepeatEffect.SETS:  # the player knows their own settings
        return False
    return move.verb == MoveKind.CLOCK or any(
        node.seen_us_ago for node in known.nodes.values() if node.name in move.args
    )


def _with_target_state(known: KnownState, move: Move, preview: MovePreview) -> MovePreview:
    """Put first that the target is stopped or, where something is hidden, what was last heard of it."""
    node = known.nodes.get(move.args[-1])
    if node is None or preview.unreachable or move.row.argument(len(move.args) - 1) is MoveArgument.PLACE:
        return preview
    if node.name in known.out_of_sight:
        is_needed = move.row.reach is RequiredReach.NAMED
        sentence = as_sentence(tr("console.cannot-reach", far=node.name)) if is_needed else preview.sentence
        return MovePreview(tr("aftermath.out-of-sight"), False, sentence, unreachable=is_needed, unsure=True)
    is_stopped = node.state in STOPPED_STATES and not (move.row.boots or move.row.in_fog)
    if is_stopped or (node.state == NodeState.FENCED and move.row.appoints):
        sentence = tr("preview.is-in-state", node=node.name, state=tr_term(node.state))
        return preview._replace(text=tr_term(node.state), looks_good=False, sentence=sentence, unreachable=True)
    if not known.hides_something or not move.row.has_trait(MoveTrait.LIVENESS_MATTERS):
        return preview
    evidence = latest_evidence(known, node)
    is_news = not (evidence.is_responsive and move.row.irreversible)  # a warning needs the room, and the tag says it
    return preview._replace(
        text=evidence.tag,
        looks_good=preview.looks_good and (evidence.is_responsive or move.row.boots),
        sentence=join_sentences(evidence.sentence, preview.sentence) if is_news else preview.sentence,
        unreachable=not (evidence.is_responsive or move.row.boots),
        unsure=True,
    )


def _with_outlook(known: KnownState, move: Move, preview: MovePreview, outlook: Outlook, risk: str) -> MovePreview:
    """Say whether the move fails, or leaves several leaders, in place of what it does by definition."""
    preview = preview._replace(harmful=preview.harmful or bool(risk))
    if outlook.failure:
        # The night may turn out otherwise, so the warning stays.
        sentence = join_sentences(tr("preview.would-fail", why=outlook.failure), risk)
        return preview._replace(text=tr("preview.tag-fails"), looks_good=False, sentence=sentence)
    if outlook.splits and move.row.irreversible and move.row.appoints:
        kind = "primaries" if known.strategy.has_primary() else "clusters"
        preview = preview._replace(
            text=tr(f"preview.tag-two-{kind}"), looks_good=False, sentence=tr(f"preview.two-{kind}")
        )
    return preview._replace(sentence=join_sentences(preview.sentence, risk))


PREVIEWERS: dict[str, Callable[[KnownState, MoveArgs], MovePreview | None]] = {
    MoveKind.ROUTE: preview_route,
    MoveKind.SHED: preview_shed,
    MoveKind.DRAIN: preview_drain,
    MoveKind.UNDRAIN: preview_undrain,
    MoveKind.TUNE: preview_tune,
    MoveKind.READS: preview_reads,
    MoveKind.REPAIR: preview_repair,
    MoveKind.RECONCILE: preview_reconcile,
    MoveKind.REFUND: preview_refund,
    MoveKind.REBALANCE: preview_rebalance,
    MoveKind.CLOCK: preview_clock,
    MoveKind.PROBE: preview_probe,
    MoveKind.MEND: preview_mend,
    MoveKind.FREEZE: preview_freeze,
    MoveKind.THAW: preview_thaw,
    MoveKind.FENCE: preview_fence,
    MoveKind.UNFENCE: preview_unfence,
    MoveKind.PROMOTE: preview_promote,
    MoveKind.TRANSFER: preview_transfer,
    MoveKind.RECONFIGURE: preview_reconfigure,
    MoveKind.FORCE: preview_force,
    MoveKind.RESTART: preview_restart,
    MoveKind.REPLACE: preview_replace,
}
