"""A briefing's details: the scenario, and the plan with its knobs, latencies and behaviour under faults.

Each knob lists its values, with the chosen one in brackets, followed by its cost and risk:

    ▸ reads  log  [index]  lease  local
             +2 ms a read. The leader asks a majority before it answers. Never stale.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from textual.app import ComposeResult

from capgame.i18n import punctuate, region_name, tr
from capgame.render.briefing.latency import draw_baseline_latency
from capgame.render.canvas import Span
from capgame.render.flow import StyledText, join_styled
from capgame.render.indicators import cap_label_text
from capgame.render.timeline.forecast import draw_forecast, draw_load
from capgame.strategies.cap import CapLabel
from capgame.strategies.knob import FailureMode
from capgame.tui.briefing.contract import describe_contract
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.group import Group
from capgame.tui.widgets.text import Text, facts, heading
from capgame.values.units import format_ms, format_share
from capgame.views.briefing.chooser import ChooserView, OfferCard
from capgame.views.briefing.details import BriefingView
from capgame.views.briefing.forecast import FaultForecast
from capgame.views.briefing.plan import PlanKnob

_FAILURE_MARKS = {
    FailureMode.NONE: Span("✓ ", "ok", bold=True),
    FailureMode.UNANSWERED: Span("– ", "unanswered", bold=True),
    FailureMode.WRONG: Span("≠ ", "wrong", bold=True),
}


class ScenarioPage(Group):
    """The whole story, what the level introduces, its distances, its load and its contract."""

    def __init__(self) -> None:
        super().__init__(classes="page")
        self._story, self._features, self._cluster, self._contract = Text(), Text(), Text(), Text()
        self._load = Drawing(lambda _: 0)

    def compose(self) -> ComposeResult:
        yield from (self._story, self._features, self._cluster, self._load, self._contract)

    def show(self, brief: BriefingView, chooser: ChooserView) -> None:
        self._story.update(" ".join(chooser.story.split()))
        self._features.update(_features(brief))
        self._features.display = bool(brief.novelties or brief.lesson)
        self._cluster.update(heading(tr("screens.cluster")), "\n", " · ".join(_cluster_facts(brief)))
        forecast = chooser.forecast
        is_announced = forecast and forecast.faults and not forecast.is_only_told
        self._load.update(
            partial(draw_forecast, forecast=forecast) if is_announced else partial(draw_load, brief=brief)
        )
        self._contract.update(describe_contract(brief, chooser))


class PlanPage(Group):
    """The selected strategy, its knobs, its latencies and what it does under each kind of fault."""

    def __init__(self) -> None:
        super().__init__(classes="page")
        self._plan, self._latency, self._forecasts = Text(), Drawing(lambda _: 0), Text()

    def compose(self) -> ComposeResult:
        yield from (self._plan, self._latency, self._forecasts)

    def show(self, brief: BriefingView, chooser: ChooserView, knob_index: int) -> None:
        par = "" if brief.par is None else tr("verdict.par", count=brief.par)
        plan = join_styled("\n", (heading(tr("chooser.plan"), par), *(brief.presets or (tr("chooser.no-plan-yet"),))))
        offers = (facts(_strategy_rows(product.selected)) for product in chooser.products if product.selected)
        self._plan.update(join_styled("\n\n", (plan, _knobs(brief.knobs, knob_index), *offers)))
        self._latency.update(partial(draw_baseline_latency, latencies=brief.baseline_latencies))
        self._latency.display = bool(brief.baseline_latencies)
        self._forecasts.update(_forecasts(brief.fault_forecasts))


def _cluster_facts(brief: BriefingView) -> Iterator[str]:
    """Yield the commonest operation, the round trips, and the monitor."""
    operation, ppm = brief.commonest_operation
    yield f"{format_share(ppm)} {operation}" if ppm else operation
    for distance in brief.distances:
        one = region_name(distance.one)
        other = region_name(distance.other)
        yield f"{one}–{other} {format_ms(distance.nodes_us)}"
        if distance.customers_us != distance.nodes_us:
            took = format_ms(distance.customers_us)
            yield tr("screens.customers-way", one=one, other=other, took=took)
    if brief.monitor:
        yield brief.monitor


def _strategy_rows(offer: OfferCard) -> Iterator[tuple[StyledText, StyledText]]:
    card, description = offer.card, offer.card.description
    label = "" if card.label is CapLabel.UNKNOWN else cap_label_text(card.label, long=True)
    meaning = punctuate("{}: {}", label, tr(f"cards.meaning.{card.label.value}")) if label else ""
    rows = (
        (Span(offer.name, bold=True), " · ".join(filter(None, (offer.strategy, meaning)))),
        (tr("chooser.in-a-partition"), description.partition),
        (tr("chooser.when-healthy"), description.healthy),
        (tr("chooser.real-systems"), description.systems),
    )
    yield from (row for row in rows if row[1])


def _features(brief: BriefingView) -> StyledText:
    """Return the features that the level introduces, or its lesson after a win."""
    new = Span(f" {tr('screens.new')} ", "background", True, "you")
    rows = [([new, Span(f" {name}", bold=True)], Span(about, "data")) for name, about in brief.novelties]
    return facts(rows or [(tr("screens.learnt"), Span(" ".join(brief.lesson.split()), "data"))])


def _knobs(knobs: Sequence[PlanKnob], selected: int) -> StyledText:
    if not knobs:
        return ""
    rows = (row for index, knob in enumerate(knobs) for row in _knob_rows(knob, index, is_selected=index == selected))
    return [heading(tr("screens.knobs"), tr("screens.knob-keys")), "\n", facts(rows)]


def _knob_rows(knob: PlanKnob, index: int, *, is_selected: bool) -> Iterator[tuple[StyledText, StyledText]]:
    """Yield the knob's values, and for the selected knob what its value costs and risks."""

    def value(step: str) -> StyledText:
        target = "step", f"{index}:{step}"
        if step == knob.value:
            return Span(f"[{step}]", "background", True, "you" if is_selected else "text", target)
        return Span(step, "muted", meta=target)

    name = Span(knob.name, None if is_selected else "muted", is_selected, meta=("knob", str(index)))
    yield [Span("▸ " if is_selected else "  ", "you", bold=True), name], join_styled("  ", map(value, knob.steps))
    if is_selected:
        about = knob.risk.text if knob.risk else knob.help
        note = punctuate("{}. {}", knob.costs, about) if knob.costs else about
        mark = _FAILURE_MARKS[knob.risk.failure_mode] if knob.risk else Span("", "data")
        yield "", [mark, Span(note, mark.fg)]


def _forecasts(forecasts: Sequence[FaultForecast]) -> StyledText:
    if not forecasts:
        return ""
    rows: Iterator[tuple[str, StyledText]] = (
        ("" if index else forecast.scenario, [_FAILURE_MARKS[risk.failure_mode], risk.text])
        for forecast in forecasts
        for index, risk in enumerate(forecast.risks)
    )
    return [heading(tr("screens.when-breaks"), tr("screens.and-nothing")), "\n", facts(rows)]
