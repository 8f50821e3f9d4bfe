"""The first page of a briefing: the story, the promises, the forecast, a card for each strategy, and the moves."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from textual.app import ComposeResult

from capgame.i18n import join_names, punctuate, tr
from capgame.render.canvas import Span
from capgame.render.charts.forecast import draw_forecast, forecast_height
from capgame.render.flow import COLUMN, StyledText, join_styled
from capgame.tui.briefing.cards import CardDetail, StrategyCard
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.group import Group
from capgame.tui.widgets.text import Text, facts, heading
from capgame.views.briefing.chooser import AllowedMove, ChooserView, ProductChoice
from capgame.views.briefing.plan import PlanKnob

DESCRIBED_MOVES_MAX = 4
UNFOLDED_CARDS_MAX = 2  # on a short screen, more cards than this fold up once one is selected


class ChoicePage(Group):
    """The page of one product. `show` fills in what depends on the selection."""

    def __init__(self, story: str, product: ProductChoice) -> None:
        super().__init__(classes="page")
        self._story, self._product = story, product
        self._heading = Text(id="choose")
        self._forecast = Drawing(lambda _: 0, id="forecast")
        self._cards = [StrategyCard(offer.name) for offer in product.cards]

    def compose(self) -> ComposeResult:
        yield Text(" ".join(self._story.split()), id="story")
        yield Text(_promises(self._product), id="promises")
        yield self._forecast
        yield self._heading
        yield Group(*self._cards, id="cards", classes="-pair" if len(self._cards) == 2 else "")

    def show(
        self, product: ProductChoice, view: ChooserView, knobs: Sequence[PlanKnob], knob_index: int,
        *, nudge: bool, is_wide: bool, is_tall: bool,
    ) -> None:  # fmt: skip
        """With `nudge`, point out that nothing is selected yet."""
        count = len(product.cards)
        reminder = Span(f" {tr('chooser.choose-first', keys=f'1–{count}')} ", "background", True, "you")
        title = tr("chooser.choose" if count > 1 else "chooser.only-one")
        self._heading.update(heading(title, reminder if nudge else view.replicas))
        self._forecast.update(partial(draw_forecast, forecast=view.forecast))
        self._forecast.display = has_forecast = forecast_height(view.forecast) > 0
        self.set_class(has_forecast, "-forecast")
        selected = CardDetail.SUMMARY if has_forecast and not is_tall else CardDetail.ALL
        others = _unselected_detail(product, is_tall=is_tall, has_forecast=has_forecast)
        for card, offer in zip(self._cards, product.cards, strict=True):
            detail = selected if offer.selected else others
            card.show(offer, detail, knobs, knob_index, is_column=is_wide and is_tall and count == 2)


def describe_moves(view: ChooserView, *, is_tall: bool) -> StyledText:
    """List the level's moves; on a tall screen each with what it does, and also those that the strategy lacks."""
    if not view.moves:
        return ""
    available = [move.label for move in view.moves if move.available]
    lines: list[StyledText] = [tr("chooser.no-moves")]
    if is_tall and len(view.moves) <= DESCRIBED_MOVES_MAX:
        lines = [*map(_describe_move, view.moves), view.attention if available else ""]
    elif available:
        lines = [tr("screens.semicolon").join((join_names(available, ""), view.attention))]
    label = Span(tr("chooser.moves"), "you", bold=True)
    return facts(("" if index else label, line) for index, line in enumerate(lines))


def _describe_move(move: AllowedMove) -> StyledText:
    if not move.available:
        return [Span(move.verb, "muted"), COLUMN, Span(tr("chooser.move-unavailable"), "muted")]
    about = punctuate("{} ({})", move.help, move.note) if move.note else move.help
    return [Span(move.verb, bold=True), COLUMN, Span(about, "muted")]


def _promises(product: ProductChoice) -> StyledText:
    title = tr("chooser.promises-of", product=product.name) if product.name else tr("chooser.promises")
    rows = (
        (Span(tr("chooser.uptime-name"), "unanswered", bold=True), product.uptime),
        (Span(tr("chooser.correctness-name"), "wrong", bold=True), product.correctness),
    )
    return join_styled("\n", (heading(title), facts(rows)))


def _unselected_detail(product: ProductChoice, *, is_tall: bool, has_forecast: bool) -> CardDetail:
    if has_forecast:  # it must stay in sight while the player chooses
        return CardDetail.SUMMARY if is_tall else CardDetail.NAME
    if is_tall:
        return CardDetail.COMPARISON
    if product.selected is None or len(product.cards) <= UNFOLDED_CARDS_MAX:
        return CardDetail.SUMMARY
    return CardDetail.NAME
