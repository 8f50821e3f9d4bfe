"""Words for the decision of a run that had most to gain."""

from __future__ import annotations

from capgame.analyses.changes import Change, Mistake, added_moves
from capgame.analyses.plays import PlayPoint, timed_moves
from capgame.analyses.what_if import DecisionKind
from capgame.game.decisions import describe_knob
from capgame.game.runs import ScoredRun
from capgame.i18n import join_sentences, tr
from capgame.values.units import format_clock
from capgame.views.analysis.claims import RivalScore, Statement


def describe_mistake(run: ScoredRun, own: PlayPoint, mistake: Mistake) -> str:
    """Name the decision and what it can gain, but not the better value."""
    decision, better = _name_decision(run, own, mistake.change), mistake.better
    if better is None:
        return tr("whatif.mistake-several", decision=decision)
    worth = f"{'★' * better.stars}\N{NO-BREAK SPACE}{better.score}"
    if not better.stars:
        gain = tr("whatif.mistake-closer")
    elif mistake.change.decision.kind is DecisionKind.STRATEGY:
        gain = tr("whatif.mistake-strategy-scores" if own.stars else "whatif.mistake-strategy-wins", result=worth)
    else:
        gain = tr("whatif.mistake-scores" if own.stars else "whatif.mistake-wins", result=worth)
    scope = tr("drill.this-scenario-only") if run.level.drill else ""
    text = join_sentences(tr("whatif.mistake", decision=decision), gain, scope)
    return Statement(text, RivalScore(better.choices, better.score))


def _name_decision(run: ScoredRun, own: PlayPoint, change: Change) -> str:
    decision = change.decision
    match decision.kind:
        case DecisionKind.STRATEGY if decision.name:
            return tr("whatif.name-product", product=decision.name)
        case DecisionKind.STRATEGY:
            return tr("whatif.name-strategy", offer=own.name)
        case DecisionKind.PLACEMENT:
            return tr("whatif.name-placement")
        case DecisionKind.SETTING:
            value = run.plan_knobs.get(decision.name) or tr("whatif.unset")
            return tr("whatif.name-setting", setting=describe_knob(run.level, decision.name, value))
        case DecisionKind.NEW_MOVE:
            added = added_moves(change, own)
            at = format_clock(min(move.at or 0 for move in added), tenths=False)
            return tr("whatif.name-new-move", count=added.total(), at=at)
    move = timed_moves(own.choices)[decision.slot]
    return tr(f"whatif.name-{decision.kind.value}", move=move.text, at=format_clock(move.at or 0, tenths=False))
