"""The top of the help screen: what a level's verbs and knobs do in general, for a player new to them."""

from __future__ import annotations

from capgame.game.config import RunConfig
from capgame.game.operator.rules import offered_moves
from capgame.i18n import as_sentence, join_sentences, tr, tr_lazy
from capgame.sim.moves import MoveKind, Verb
from capgame.sim.moves.verbs import MoveArgument
from capgame.strategies.knob import ANY_VALUE
from capgame.views.shift.controls import describe_knob_range, shown_knob_names

EXTRA_VERB_HELP: dict[str, str] = {
    MoveKind.FENCE: tr_lazy("help.more-fence"),
    MoveKind.DRAIN: tr_lazy("help.more-drain"),
    MoveKind.CLOCK: tr_lazy("help.more-clock"),
    MoveKind.REPAIR: tr_lazy("help.more-repair"),
    MoveKind.RECONCILE: tr_lazy("help.more-reconcile"),
    MoveKind.RECONFIGURE: tr_lazy("help.more-reconfigure"),
    MoveKind.REBALANCE: tr_lazy("help.more-rebalance"),
}


def describe_verbs(config: RunConfig) -> list[tuple[Verb, str]]:
    """Return each offered verb with its description, which also names the verb that undoes it."""
    legal_moves = offered_moves(config)
    rows = []
    for verb in (verb for verb in legal_moves.verbs if not verb.undoes):
        sentences = [as_sentence(verb.help), str(EXTRA_VERB_HELP.get(verb.name, ""))]
        if verb.name == MoveKind.RECONCILE:
            sentences += [tr(f"help.merge-{policy}") for policy in legal_moves.merges]
        if verb.name == MoveKind.RECONFIGURE and any(part.strategy.in_line for part in config.parts):
            sentences.append(tr("help.chain-order"))
        if verb.undone_by is not None:
            sentences.append(tr("help.undone-by", verb=verb.undone_by.name))
        rows.append((verb, join_sentences(*sentences)))
    return rows


def describe_knobs(config: RunConfig) -> list[tuple[str, str]]:
    """Return (label, text) rows for the knobs that can be planned, tuned or seen on screen.

    Each row says what the knob controls and where it is set. Indented rows below it explain its values.
    """
    legal_moves = offered_moves(config)
    rows = []
    for part in config.parts:
        for name, knob in part.declared_knobs.items():
            full_name = part.begins + name
            tuned = MoveKind.TUNE in legal_moves.allow and full_name in legal_moves.knobs
            planned = name in part.level.plan_knobs
            if not tuned and not planned:
                if name in shown_knob_names(part):
                    rows.append((full_name, as_sentence(knob.help)))
                continue
            values = "|".join(legal_moves.knobs.get(full_name, ())) or MoveArgument.VALUE.value
            sentences = [
                as_sentence(knob.help),
                "" if legal_moves.knobs.get(full_name) else tr("help.takes", values=describe_knob_range(part, name)),
                tr("help.not-fence") if name == "fencing" and MoveKind.FENCE in legal_moves.allow else "",
                tr("help.planned") if planned else "",
                tr("help.tuned", knob=full_name, values=values) if tuned else "",
            ]
            rows.append((full_name, join_sentences(*sentences)))
            rest = tr("help.other-values") if len(knob.risks) > 1 else ""
            rows += [
                (f"  {rest if value == ANY_VALUE else value}", str(risk.text)) for value, risk in knob.risks.items()
            ]
    return rows
