"""A strategy's line on the choice page, with a slider for each of its settings.

▌ 3  [escrow]  neither  Each replica spends only its own share, then refuses.
▌    ◂ ────●───── ▸  A cash machine may pay out $250 more
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.i18n import join_sentences, tr
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, StyledText, join_styled, unbroken
from capgame.render.indicators import cap_label_text
from capgame.render.text import pad, text_width
from capgame.strategies.cap import CapLabel
from capgame.tui.widgets.text import Text
from capgame.views.briefing.chooser import OfferCard
from capgame.views.briefing.plan import PlanKnob

TRACK_CELLS_MIN = 7
NAME_WIDTH_MAX = 20  # a longer name pushes its own line aside, and not those of the others


class StrategyRow(Text):
    def __init__(self, offer: str) -> None:
        super().__init__()
        self.offer = offer

    def show(self, offer: OfferCard, offers: Sequence[OfferCard], knobs: Sequence[PlanKnob], knob_index: int) -> None:
        """Show an offer's name, CAP label and summary, with a slider for each knob.

        The columns line up with those of all `offers`. The arrows turn the selected offer's knob at `knob_index`.
        """
        name_width = min(NAME_WIDTH_MAX, max(text_width(other.name) for other in offers))
        label = pad(_cap_label(offer), max(text_width(_cap_label(other)) for other in offers))
        warning = Span(f" {tr('verdict.no-known-win')}", "unanswered") if offer.no_known_win else ""
        summary = Span(
            join_sentences(offer.card.description.summary, offer.differences), None if offer.selected else "data"
        )
        is_choice = len(offers) > 1
        name = _name(offer, name_width) if is_choice else unbroken([Span(f"{offer.name}  ", bold=True)])
        line = [name, Span(label, bold=True), COLUMN, summary, warning]
        self.set_class(offer.selected and is_choice, "-selected")
        track_cells = max(TRACK_CELLS_MIN, name_width + text_width(label) - 2)  # ends where the label does
        sliders = _slider_rows(knobs, knob_index if offer.selected else None, track_cells)
        self.update(join_styled("\n", (line, *sliders)))
        if offer.selected and self.is_attached:
            self.call_after_refresh(self.scroll_visible, animate=False, immediate=True)


def _name(offer: OfferCard, width: int) -> StyledText:
    """Brackets mark the selection, so that it is visible without colour."""
    key, name = Span(f" {offer.key} ", "you", bold=True), f" {offer.name}"
    if offer.selected:
        key, name = key._replace(fg="background", bg="you"), f"[{offer.name}]"
    return unbroken([key, Span(pad(name, width + 2) + " ", bold=True)])


def _cap_label(offer: OfferCard) -> str:
    return "" if offer.card.label is CapLabel.UNKNOWN else cap_label_text(offer.card.label)


def _slider_rows(knobs: Sequence[PlanKnob], selected: int | None, track_cells: int) -> Iterator[StyledText]:
    """With None for `selected`, the offer is not selected, and a click on its sliders only selects it."""
    for index, knob in enumerate(knobs):
        sentence = Span(knob.sentence, bold=index == selected, meta=("knob", str(index)))
        spans = [*_slider(knob, index, "you" if index == selected else "muted", track_cells), sentence]
        if selected is None:
            spans = [span._replace(meta=None) for span in spans]
        yield [unbroken("    "), unbroken(spans[:-1]), COLUMN, spans[-1]]


def _slider(knob: PlanKnob, index: int, colour: str, max_cells: int) -> list[Span]:
    """Return a slider whose arrows and cells can be clicked."""
    last = len(knob.steps) - 1
    position = knob.steps.index(knob.value) if knob.value in knob.steps else 0

    def span(text: str, step: int, fg: str) -> Span:
        return Span(text, fg, True, None, ("step", f"{index}:{knob.steps[max(0, min(last, step))]}"))

    cells = min(max_cells, last + 1)
    thumb = round(position * (cells - 1) / max(1, last))
    track = [
        span("●", position, colour) if cell == thumb else span("─", round(cell * last / (cells - 1)), "dim")
        for cell in range(cells)
    ]
    return [span("◂ ", position - 1, colour), *track, span(" ▸", position + 1, colour)]
