"""Chooses the moves that an alert offers: those that address the visible symptoms. They are options, not answers."""

from __future__ import annotations

from capgame.moves import MoveKind
from capgame.views.shift.controls import has_several_primaries
from capgame.views.shift.view import ShiftView, VerbView

# By symptom, the most direct remedy first.
STOPPED_NODE_REMEDIES = (
    MoveKind.PROMOTE,
    MoveKind.RESTART,
    MoveKind.ROUTE,
    MoveKind.RECONFIGURE,
    MoveKind.REPLACE,
    MoveKind.FENCE,
    MoveKind.FORCE,
    MoveKind.READS,
    MoveKind.REBALANCE,
    MoveKind.TUNE,
)
PARTITION_REMEDIES = (
    MoveKind.ROUTE,
    MoveKind.READS,
    MoveKind.TUNE,
    MoveKind.PROMOTE,
    MoveKind.FREEZE,
    MoveKind.FENCE,
    MoveKind.REBALANCE,
    MoveKind.TRANSFER,
    MoveKind.RECONFIGURE,
    MoveKind.DRAIN,
    MoveKind.FORCE,
    MoveKind.MEND,
    MoveKind.SHED,
    MoveKind.REPAIR,
    MoveKind.RECONCILE,
)
AFTERMATH_REMEDIES = (MoveKind.RECONCILE, MoveKind.REFUND, MoveKind.THAW)
WRONG_ANSWER_REMEDIES = (
    MoveKind.READS,
    MoveKind.TUNE,
    MoveKind.REPAIR,
    MoveKind.RECONCILE,
    MoveKind.FREEZE,
    MoveKind.FENCE,
    MoveKind.ROUTE,
    MoveKind.CLOCK,
    MoveKind.DRAIN,
)


def moves_for_alert(view: ShiftView) -> list[VerbView]:
    """Return the affordable verbs that fit the symptoms, or all of them where the map may not show the cause."""
    verbs = [verb for verb in view.verbs if verb.affordable and not (verb.undoes or verb.futile or verb.closed)]
    if not view.cuts:  # with the partition over, offer to undo the moves made for it
        undoing = {verb.key: verb for verb in view.verbs if verb.undoes}
        verbs = [*undoing.values(), *(verb for verb in verbs if verb.key not in undoing)]
    if any(verb.verb == MoveKind.PROBE for verb in view.verbs):  # `view.unseen` would give a hidden fault away
        return sorted(verbs, key=lambda verb: verb.verb != MoveKind.PROBE)
    symptoms = (
        (AFTERMATH_REMEDIES, bool(view.aftermath) and not view.cuts),
        (STOPPED_NODE_REMEDIES, any(node.state in ("down", "paused") for node in view.nodes)),
        (PARTITION_REMEDIES, bool(view.cuts)),
        (WRONG_ANSWER_REMEDIES, any(group.wrong for group in view.groups)),
    )
    remedies: list[str] = [name for names, present in symptoms if present for name in names]
    fitting = sorted((verb for verb in verbs if verb.verb in remedies), key=lambda verb: remedies.index(verb.verb))
    if has_several_primaries(view.nodes):  # promoting one ends a duel, but usually the other side cannot hear of it
        fitting.sort(key=lambda verb: verb.verb == MoveKind.PROMOTE)
    return fitting or verbs
