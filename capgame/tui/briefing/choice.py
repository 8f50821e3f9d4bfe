"""The first page of a briefing: the meters, the story, the shift's map and forecast, and a line for each strategy."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from textual.app import ComposeResult

from capgame.i18n import join_names, tr
from capgame.render.briefing.design_map import DesignCursor, draw_design_map
from capgame.render.briefing.start_map import draw_start_map
from capgame.render.canvas import Canvas, Span
from capgame.render.flow import StyledText
from capgame.render.meter_pair import Meter, draw_meter_pair
from capgame.render.state import RenderState
from capgame.render.text import wrap, wrap_whole_sentences
from capgame.render.timeline.forecast import draw_forecast, draw_forecast_lanes, forecast_height
from capgame.tui.briefing.strategy_row import StrategyRow
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.group import Group
from capgame.tui.widgets.text import Text, facts, heading
from capgame.values.units import WHOLE_PPM
from capgame.views.briefing.chooser import ChooserView, ProductChoice
from capgame.views.briefing.design import DesignView
from capgame.views.briefing.details import BriefingView, changing_crowds
from capgame.views.briefing.limits import LimitsView
from capgame.views.briefing.start import StartView
from capgame.views.forecast.view import ForecastView

STORY_LINES_MAX = 3  # the details have the rest
STORY_WIDTH_MAX = 120
CROWD_ROWS_MAX = 2  # more would crowd out the map, and are left to the details


class ChoicePage(Group):
    """The page of one product. The `show_*` methods fill in what depends on the selection."""

    def __init__(self, story: str, product: ProductChoice) -> None:
        super().__init__()
        self._story = Drawing(partial(_draw_story, story=story), id="story")
        self._limits = product.limits
        self._meters = Drawing(partial(_draw_meters, limits=self._limits), id="meters")
        self._map, self._forecast = Drawing(lambda _: 0, id="map"), Drawing(lambda _: 0, id="forecast")
        self._mapped: tuple[object, ...] = ()  # what the map was last drawn from
        self._timeline: ForecastView | None = None
        self.set_class(product.start is None, "-design")
        self._heading, self._notes = Text(id="choose"), Text(id="notes")
        self._rows = [StrategyRow(offer.name) for offer in product.cards]

    def compose(self) -> ComposeResult:
        yield from (self._meters, self._story, self._map, self._forecast, self._heading, *self._rows, self._notes)

    def show_start(self, start: StartView, state: RenderState, view: ChooserView, brief: BriefingView) -> None:
        """Show the shift's map as it will start, and the timeline."""
        if self._mapped != (start, brief.regions, state):
            self._mapped = start, brief.regions, state
            self._map.update(partial(draw_start_map, start=start, brief=brief, state=state))
        self._show_timeline(_timeline(view, brief))

    def show_design(self, design: DesignView, cursor: DesignCursor, view: ChooserView, brief: BriefingView) -> None:
        """Show the map on which the player places the machines, and the timeline with the fault that it draws."""
        self._map.update(partial(draw_design_map, view=design, cursor=cursor))
        timeline = _timeline(view, brief)
        if timeline is not None:
            timeline = replace(timeline.without_steady_crowds(), is_selectable=True, selected=design.fault_index)
        self._show_timeline(timeline)

    def _show_timeline(self, timeline: ForecastView | None) -> None:
        self._forecast.display = timeline is not None
        if timeline is not None and timeline != self._timeline:
            draw = draw_forecast_lanes if timeline.is_only_told else draw_forecast
            self._forecast.update(partial(draw, forecast=timeline))
        self._timeline = timeline

    def show_offers(
        self, product: ProductChoice, view: ChooserView, brief: BriefingView, knob_index: int, *, nudge: bool
    ) -> None:
        """With `nudge`, point out that nothing is selected yet."""
        count = len(product.cards)
        reminder = Span(f" {tr('chooser.choose-first', keys=f'1–{count}')} ", "background", True, "you")
        title = tr("chooser.choose" if count > 1 else "chooser.only-one")
        self._heading.update(heading(title, reminder if nudge else product.legend))
        for row, offer in zip(self._rows, product.cards, strict=True):
            row.show(offer, product.cards, brief.knobs if offer.selected else offer.knobs, knob_index)
        self._notes.update(facts(_note_rows(view, product.limits)))
        if product.limits != self._limits:  # another night has other crowds
            self._limits = product.limits
            self._meters.update(partial(_draw_meters, limits=self._limits))


def _timeline(view: ChooserView, brief: BriefingView) -> ForecastView | None:
    """Return the forecast or, without one, the story's faults and the crowds that will change."""
    forecast, changing = view.forecast, changing_crowds(brief)
    if forecast and forecast_height(forecast) and not forecast.is_only_told:
        return forecast
    faults = forecast.faults if forecast else ()
    crowds = changing.crowds if len(changing.crowds) + bool(faults) <= CROWD_ROWS_MAX else ()
    return replace(changing, faults=faults, crowds=crowds, is_only_told=True) if faults or crowds else None


def _draw_meters(canvas: Canvas, limits: LimitsView) -> int:
    uptime = Meter(limits.uptime_name, WHOLE_PPM, (limits.uptime,))
    correctness = Meter(limits.correctness_name, WHOLE_PPM, limits.correctness)
    return draw_meter_pair(canvas, uptime, correctness, margin=1)


def _draw_story(canvas: Canvas, story: str) -> int:
    """Draw as many whole sentences as fit, and an ellipsis if there are more."""
    width, text = min(STORY_WIDTH_MAX, canvas.width - 2), " ".join(story.split())
    lines = wrap(text, width)
    if len(lines) > STORY_LINES_MAX:
        sentences = wrap_whole_sentences(text, width - 2, STORY_LINES_MAX)
        lines = [*sentences[:-1], f"{sentences[-1]} …"] if sentences else wrap(text, width, STORY_LINES_MAX)
    for y, line in enumerate(lines):
        canvas.put(1, y, line, canvas.palette.text, bold=True)
    return len(lines)


def _note_rows(view: ChooserView, limits: LimitsView) -> Sequence[tuple[StyledText, StyledText]]:
    """Return the weights and prices, where the meters use any, and the moves."""
    rows: list[tuple[StyledText, StyledText]] = []
    if limits.weights:
        rows.append((Span(tr("chooser.weights"), "unanswered", bold=True), limits.weights))
    if limits.prices:
        rows.append((Span(tr("chooser.prices"), "wrong", bold=True), limits.prices))
    if view.moves:
        rows.append((Span(tr("chooser.moves"), "you", bold=True), _list_moves(view)))
    return rows


def _list_moves(view: ChooserView) -> str:
    available = join_names([move.label for move in view.moves if move.available], "")
    if not available:
        return tr("chooser.no-moves")
    return tr("screens.semicolon").join(filter(None, (available, view.attention)))
