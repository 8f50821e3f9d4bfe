"""A strategy's card on the choice page.

▌ 3  [escrow] ──────────────────── neither CP nor AP  may refuse, may be stale
▌ In a partition  Each node uses up its own share, then refuses.
▌ Settings        ◂ ────●───── ▸  A cash machine may pay out $250 more
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from enum import IntEnum

from capgame.i18n import join_sentences, tr
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, RULE, StyledText, join_styled, unbroken
from capgame.render.indicators import CAP_LABEL_COLOURS, cap_label_text
from capgame.strategies.cap import CapLabel
from capgame.tui.widgets.text import Text, facts
from capgame.views.briefing.chooser import OfferCard
from capgame.views.briefing.plan import PlanKnob

TRACK_CELLS_MAX = 12


class CardDetail(IntEnum):
    """How much of a card is shown. Each includes those before it."""

    NAME = 0
    SUMMARY = 1
    COMPARISON = 2
    ALL = 3


class StrategyCard(Text):
    def __init__(self, offer: str) -> None:
        super().__init__()
        self.offer = offer

    def on_resize(self) -> None:
        self.reveal_if_selected()

    def reveal_if_selected(self) -> None:
        if self.has_class("-selected"):
            self.scroll_visible(animate=False, immediate=True)

    def show(
        self, offer: OfferCard, detail: CardDetail, knobs: Sequence[PlanKnob], knob_index: int, *, is_column: bool
    ) -> None:
        """The selected card also has sliders for the `knobs`, of which the arrows turn the one at `knob_index`.

        A card that stands beside another has its labels above their texts.
        """
        rows = [(label, text) for shown_from, label, text in _rows(offer, detail) if text and detail >= shown_from]
        if offer.selected:
            rows += _slider_rows(knobs, knob_index)
            self.call_after_refresh(self.reveal_if_selected)
        self.set_class(offer.selected, "-selected")
        if is_column:
            blocks = ([Span(f"\n{label}\n", "muted", bold=True) if label else "", text] for label, text in rows)
            self.update(join_styled("\n", ([_name(offer), "\n"], _cap_label(offer), *blocks)))
        else:
            title = [_name(offer), RULE, _cap_label(offer)]
            self.update(join_styled("\n", (title, facts((f" {label}", text) for label, text in rows))))


def _rows(offer: OfferCard, detail: CardDetail) -> Iterator[tuple[CardDetail, str, StyledText]]:
    """Yield a card's rows: from which detail on each is shown, its label and its text. Empty ones are left out."""
    description = offer.card.description
    if offer.expects_partition:
        mechanism = description.healthy if detail is CardDetail.ALL else description.latency_note
        yield CardDetail.SUMMARY, tr("chooser.in-a-partition"), description.partition
        yield CardDetail.COMPARISON, tr("chooser.when-healthy"), join_sentences(offer.card.latency, mechanism)
    else:
        yield CardDetail.SUMMARY, tr("chooser.when-healthy"), join_sentences(offer.card.latency, description.healthy)
        yield CardDetail.ALL, tr("chooser.in-a-partition"), description.partition
    yield CardDetail.COMPARISON, tr("chooser.real-systems"), description.systems
    yield CardDetail.SUMMARY, tr("chooser.settings"), offer.differences


def _name(offer: OfferCard) -> StyledText:
    """Brackets mark the selection, so that it is visible without colour."""
    key, name = Span(f" {offer.key} ", "you", bold=True), f" {offer.name}"
    if offer.selected:
        key, name = key._replace(fg="background", bg="you"), f" [{offer.name}]"
    note = Span(tr("verdict.no-known-win"), "unanswered") if offer.no_known_win else Span(offer.strategy, "muted")
    return [unbroken(key), Span(name, bold=True), ["  ", note] if note.text else ""]


def _cap_label(offer: OfferCard) -> StyledText:
    if (label := offer.card.label) is CapLabel.UNKNOWN:
        return ""
    meaning = Span(f"  {tr(f'cards.meaning.{label.value}')}", "data")
    return [Span(cap_label_text(label, long=True), CAP_LABEL_COLOURS[label], bold=True), meaning]


def _slider_rows(knobs: Sequence[PlanKnob], selected: int) -> Iterator[tuple[str, StyledText]]:
    for index, knob in enumerate(knobs):
        sentence = Span(knob.sentence, bold=index == selected, meta=("knob", str(index)))
        slider = _slider(knob, index, "you" if index == selected else "muted")
        yield "" if index else tr("chooser.settings"), [slider, COLUMN, sentence]


def _slider(knob: PlanKnob, index: int, colour: str) -> list[Span]:
    """Return a slider whose arrows and cells can be clicked."""
    last = len(knob.steps) - 1
    position = knob.steps.index(knob.value) if knob.value in knob.steps else 0

    def span(text: str, step: int, fg: str) -> Span:
        return Span(text, fg, True, None, ("step", f"{index}:{knob.steps[max(0, min(last, step))]}"))

    cells = min(TRACK_CELLS_MAX, last + 1)
    thumb = round(position * (cells - 1) / max(1, last))
    track = [
        span("●", position, colour) if cell == thumb else span("─", round(cell * last / (cells - 1)), "dim")
        for cell in range(cells)
    ]
    return [span("◂ ", position - 1, colour), *track, span(" ▸", position + 1, colour)]
