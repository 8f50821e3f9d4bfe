"""The texts of a puzzle's page: the claim to break, the faults to buy, and what came of them."""

from __future__ import annotations

from capgame.i18n import join_sentences, punctuate, tr
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, NEXT_LINE, StyledText, join_styled, unbroken
from capgame.render.timeline.puzzle import format_price
from capgame.views.puzzles.view import PuzzleView, StatusMood

_OUTCOME_COLOURS = {
    StatusMood.BROKEN: "wrong",
    StatusMood.HOLDS: "ok",
    StatusMood.PROMPT: "you",
    StatusMood.NEUTRAL: "muted",
}


def claim_text(view: PuzzleView, *, tall: bool) -> StyledText:
    """Return the claim to break and the cluster that makes it."""
    about = join_sentences(*((view.story, view.cluster_lines[0]) if tall else view.cluster_lines))
    tag = Span(f" {tr('puzzles.claim')} ", "background", True, "you")
    claim: StyledText = [tag, COLUMN, Span(view.claim, bold=True)]
    if not tall and view.wrong_at is not None:  # the outcome needs the rows
        return claim
    return [claim, "\n", Span(" ".join(about.split()), "data")]


def menu_text(view: PuzzleView) -> StyledText:
    """Return the available faults with their keys and prices."""
    entries = []
    for number, choice in enumerate(view.fault_choices, start=1):
        spans = (
            Span(f" {number} ", "background", True, "you" if choice.affordable else "muted"),
            Span(f" {choice.name} ", "text" if choice.affordable else "dim"),
            Span(format_price(choice.price), "unanswered"),
        )
        entries.append(unbroken([span._replace(meta=("key", str(number))) for span in spans]))
    spent = Span(tr("puzzles.purse", spent=view.spent, purse=view.fault_budget), "muted")
    return join_styled("   ", [*entries, unbroken([spent])])


def outcome_text(view: PuzzleView, *, tall: bool) -> StyledText:
    outcome = view.outcome
    tag = Span(f" {outcome.tag} ", "background", True, "muted" if view.waiting else _OUTCOME_COLOURS[outcome.mood])
    sentences = [Span(text, "data" if index else "text") for index, text in enumerate(outcome.sentences) if text]
    if view.wrong_at is None and len(sentences) == 1:
        sentences += [
            Span(punctuate("{}: {}", fault.label, fault.explanation), "muted") for fault in view.tracks if fault.chosen
        ]
        if not tall and not view.tracks:
            sentences.append(Span(" ".join(view.story.split()), "data"))
    if tall or (view.tracks and view.wrong_at is None):
        return [tag, COLUMN, join_styled(NEXT_LINE, sentences)]
    return join_styled(" ", [tag, *sentences])  # a story or a lesson would take the map's rows
