"""The parts of the playground's comparison of strategies: a summary, the chart, the table and one run's details."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from capgame.analyses.cap_labels import STRICT_MODELS
from capgame.checkers.anomaly import AnomalyKind
from capgame.game.results.schema import Latency
from capgame.i18n import join_names, join_sentences, tr
from capgame.playground.comparison import Candidate, CandidateSource, FaultCost, Measurement, NotMeasured
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.latency_chart import LatencyPoint, draw_latency_chart
from capgame.render.charts.promise_chart import NUMBERS, PLAYER_MARKER, ChartPoint, draw_promise_chart
from capgame.render.flow import COLUMN, StyledText, join_styled
from capgame.render.indicators import cap_label_text, format_percent
from capgame.sim.nemesis.descriptions import fault_label
from capgame.sim.nemesis.faults import Fault
from capgame.strategies import STRATEGIES
from capgame.strategies.cap import CapLabel
from capgame.values.units import MILLISECOND_US, format_amount, format_clock
from capgame.views.debrief.trade_off import ChartAxes, HarmScale, harm_scale
from capgame.views.shift.controls import is_risky_by_default

MARKERS = PLAYER_MARKER + NUMBERS
FIGURE_COLUMNS = 2, 3, 5
NEARBY_PPM = 100_000
NAMED_RUNS_MAX = 4  # a longer list ends with a count


@dataclass(frozen=True, slots=True)
class ComparisonRow:
    marker: str
    candidate: Candidate
    result: Measurement | NotMeasured | None  # None until its run has ended


def describe_comparison(rows: Sequence[ComparisonRow], model: str, faults: Sequence[Fault]) -> str:
    """Return what the runs show, once all have ended."""
    if pending := sum(row.result is None for row in rows):
        return tr("compare.running", done=len(rows) - pending, total=len(rows))
    measured = [(row, row.result) for row in rows if isinstance(row.result, Measurement)]
    if not any(result.offered for _, result in measured):
        return tr("compare.no-traffic") if measured else ""
    if not faults:
        return tr("compare.no-faults")
    right = [row for row, result in measured if not result.wrong]
    available = [row for row, result in measured if not result.failed]
    if not any(fault.cuts_links for fault in faults):
        return tr("compare.no-partition", right=_list_runs(right), available=_list_runs(available))
    if both := [row for row in right if row in available]:
        reason = tr("compare.both-strict" if model in STRICT_MODELS else "compare.both-lax")
        return join_sentences(tr("compare.both", runs=_list_runs(both)), reason)
    return tr("compare.neither", right=_list_runs(right), available=_list_runs(available))


def draw_comparison_chart(
    canvas: Canvas, rows: Sequence[ComparisonRow], selected: int, promised_ppm: tuple[int, int], model: str
) -> None:
    """Draw the chart. Runs close to others get no name, which could be taken for a neighbour's."""
    results = [row.result for row in rows if isinstance(row.result, Measurement)]
    points = [
        _chart_point(row, index, selected, named=_stands_alone(row.result, results))
        for index, row in enumerate(rows)
        if isinstance(row.result, Measurement)
    ]
    area = Rect(0, 0, canvas.width, canvas.height)
    draw_promise_chart(canvas, area, points, ChartAxes(*promised_ppm, model not in STRICT_MODELS, _scale(rows)))


def draw_healthy_chart(canvas: Canvas, rows: Sequence[ComparisonRow], selected: int, model: str) -> None:
    """Draw the chart for a night without faults, where every strategy is available and latency is the price."""
    results = {index: row.result for index, row in enumerate(rows) if isinstance(row.result, Measurement)}
    points = [
        LatencyPoint(_chart_point(rows[index], index, selected, named=True), result.latency.mean_us, result.wrong)
        for index, result in results.items()
        if result.latency.mean_us is not None
    ]
    kinds = {kind for result in results.values() for kind, _ in result.wrong_by_kind}
    title = tr("compare.stale-answers" if kinds <= {AnomalyKind.STALE_READ} else "compare.stale-or-wrong")
    draw_latency_chart(canvas, points, title, "" if model in STRICT_MODELS else tr("tradeoff.stale-allowed"))


def table_cells(rows: Sequence[ComparisonRow], selected: int, *, brief: bool) -> list[list[StyledText]]:
    """Return the headings and a row for each run. With `brief`, wrong answers are counted but not named."""
    scale = _scale(rows)
    truth = tr("compare.head-allowed", allowed=format_amount(scale.allowed)) if scale else tr("compare.head-correct")
    headings: list[StyledText] = [
        ["\n", tr("compare.head-strategy")],
        [tr("compare.head-label-above"), "\n", tr("compare.head-label")],
        ["\n", tr("compare.head-uptime")],
        [scale.name if scale else "", "\n", truth],
        ["\n", tr("compare.head-wrong-brief" if brief else "compare.head-wrong")],
        [tr("compare.head-answered"), "\n", tr("compare.head-latency")],
    ]
    cells = ([_name_cell(row, index == selected), *_result_cells(row, scale, brief)] for index, row in enumerate(rows))
    return [headings, *cells]


def run_details(row: ComparisonRow, costs: Sequence[FaultCost], fault_count: int) -> StyledText:
    """Return one run's figures and what each fault cost it. `costs` are those that are known so far."""
    return join_styled("\n", _detail_paragraphs(row, costs, fault_count))


def _chart_point(row: ComparisonRow, index: int, selected: int, *, named: bool) -> ChartPoint:
    assert isinstance(row.result, Measurement)
    label = row.candidate.name.partition(" ")[0] if named else ""
    position = row.result.uptime_ppm, row.result.correctness_ppm
    return ChartPoint(row.marker, label, *position, highlighted=index == selected, click_target=("run", str(index)))


def _name_cell(row: ComparisonRow, is_selected: bool) -> StyledText:
    marker = (
        Span(row.marker, "you", True) if row.marker == PLAYER_MARKER else Span(row.marker, "background", True, "text")
    )
    name = Span(run_name(row.candidate), "text" if row.candidate.source is CandidateSource.OFFERED else "you")
    return [Span("▸" if is_selected else " ", "you"), COLUMN, marker, COLUMN, name]


def _result_cells(row: ComparisonRow, scale: HarmScale | None, brief: bool) -> list[StyledText]:
    result = row.result
    if not isinstance(result, Measurement):
        return ["", "", "", "", Span(tr("tradeoff.running" if result is None else "compare.cannot-run"), "muted")]
    label = result.label
    correctness = format_amount(result.penalty / scale.price) if scale else format_percent(result.correctness_ppm)
    wrong = f"{result.wrong:,}" if brief else _wrong_kinds(result)
    return [
        "" if label is CapLabel.UNKNOWN else Span(cap_label_text(label), bold=True),
        Span(format_percent(result.uptime_ppm), _uptime_colour(result), bold=True),
        Span(correctness, _wrong_colour(result), bold=True),
        Span(wrong, "wrong") if result.wrong else Span(tr("compare.none"), "muted"),
        Span("/".join(map(_mean_ms, (result.latency.reads, result.latency.writes))), "data"),
    ]


def _scale(rows: Sequence[ComparisonRow]) -> HarmScale | None:
    """Return the unit of harm, or None if correctness is a plain share of the answers."""
    usages = [row.result.harm for row in rows if isinstance(row.result, Measurement)]
    return harm_scale(usages) if any(usage.is_priced for usage in usages) else None


def _list_runs(rows: Sequence[ComparisonRow]) -> str:
    """Name the runs. One with its own knobs is known by its marker too, since a strategy may have several."""
    names = [
        f"{row.marker} {row.candidate.name.partition(' ')[0]}"
        if " " in row.candidate.name or row.candidate.moves
        else row.candidate.name
        for row in rows
    ]
    if len(names) > NAMED_RUNS_MAX:
        names[NAMED_RUNS_MAX - 1 :] = [tr("compare.more-runs", count=len(names) - NAMED_RUNS_MAX + 1)]
    return join_names(names, "") or tr("compare.nobody")


def _stands_alone(result: Measurement, results: Sequence[Measurement]) -> bool:
    others = (other for other in results if other is not result)
    return all(
        max(abs(other.uptime_ppm - result.uptime_ppm), abs(other.correctness_ppm - result.correctness_ppm)) > NEARBY_PPM
        for other in others
    )


def _detail_paragraphs(row: ComparisonRow, costs: Sequence[FaultCost], fault_count: int) -> Iterator[StyledText]:
    """Yield a run's name and, once it is measured, its harm, each fault's cost, its latencies and its strategy."""
    result = row.result
    yield Span(f"{row.marker} {run_name(row.candidate)}", "you", bold=True)
    if not isinstance(result, Measurement):
        yield Span(tr("tradeoff.running") if result is None else result.reason, "muted")
        return
    yield from _harm_paragraphs(result)
    if fault_count:
        yield Span(tr("compare.costs"), "text", bold=True)
        for cost in costs:
            yield from _cost_paragraphs(cost)
        if len(costs) <= fault_count:  # the night without faults has a cost too
            yield Span(tr("tradeoff.running"), "muted")
    for message_id, latency in (("compare.reads", result.latency.reads), ("compare.writes", result.latency.writes)):
        if latency.mean_us is not None and latency.p99_us is not None:
            yield Span(tr(message_id, mean=_ms(latency.mean_us), p99=_ms(latency.p99_us)), "data")
    yield from _strategy_paragraphs(row.candidate)


def _harm_paragraphs(result: Measurement) -> Iterator[StyledText]:
    """Yield a run's failed requests, wrong answers and broken contracts, and explain a surprising CAP label."""
    yield Span(tr("compare.failed", failed=result.failed, offered=result.offered), _uptime_colour(result))
    yield Span(_wrong_kinds(result) or tr("compare.no-wrong-answers"), _wrong_colour(result))
    shows_both_harms = result.failed and result.wrong
    if result.label is CapLabel.NEITHER and result.offered and not shows_both_harms:
        yield Span(tr("compare.not-cp" if result.failed else "compare.not-ap"), "data")
    if result.broken_contracts:
        contracts = join_names([tr(f"briefing.never.{name}") for name in result.broken_contracts], "")
        yield Span(f"✕ {contracts}", "wrong")


def _strategy_paragraphs(candidate: Candidate) -> Iterator[StyledText]:
    """Yield what the candidate's strategy promises and how it fails, and then its knobs."""
    setting = candidate.setting
    if setting is None:
        return
    strategy = STRATEGIES[setting.strategy]
    knobs = {name: knob.default for name, knob in strategy.knobs.items() if not (knob.needs or knob.opt_in)}
    knobs |= setting.presets
    listed = [f"{name}={text}" for name, text in knobs.items() if text]
    promises = strategy.promised(knobs)
    yield Span(tr("sandbox.strategy-help", promises=promises, fails=strategy.describe_failures(knobs)), "muted")
    yield Span(tr("display.knobs", knobs=join_names(listed, "")), "muted")


def _cost_paragraphs(cost: FaultCost) -> Iterator[StyledText]:
    fault = cost.fault
    if fault is None:
        yield Span(tr("compare.cost-none", failed=cost.failed, wrong=cost.wrong), "muted")
        latencies = (("compare.mean-read", cost.night.latency.reads), ("compare.mean-write", cost.night.latency.writes))
        means = [tr(message_id, ms=_mean_ms(latency)) for message_id, latency in latencies if latency.answered]
        yield [" ", COLUMN, Span(join_names(means, ""), "muted")]
        return
    span = format_clock(fault.at)
    if fault.for_us is not None:
        span += "–" + format_clock(fault.at + fault.for_us)
    elif fault.is_permanent:
        span = tr("compare.onwards", at=span)
    yield Span(f"{span} {fault_label(fault)}", "fault")
    has_cost = cost.failed or cost.wrong
    yield [
        " ",
        COLUMN,
        Span(tr("compare.cost", failed=cost.failed, wrong=cost.wrong) if has_cost else tr("compare.cost-nothing")),
    ]


def run_name(candidate: Candidate) -> str:
    name, setting = candidate.name, candidate.setting
    if setting is not None and setting.strategy in STRATEGIES:
        risky = filter(is_risky_by_default, STRATEGIES[setting.strategy].knobs.values())
        name += "".join(f" {knob.name}={knob.default}" for knob in risky if knob.name not in setting.presets)
    return tr("compare.with-moves", name=name, count=len(candidate.moves)) if candidate.moves else name


def _uptime_colour(result: Measurement) -> str:
    return "unanswered" if result.failed else "ok"


def _wrong_colour(result: Measurement) -> str:
    return "wrong" if result.wrong else "ok"


def _wrong_kinds(result: Measurement) -> str:
    kinds = result.wrong_by_kind
    return join_names([f"{count:,} {tr(f'harm.{kind}.name', count=count)}" for kind, count in kinds], "")


def _mean_ms(latency: Latency) -> str:
    """Format the mean. The median would jump between the figures of two regions that each send half of the requests."""
    return "–" if latency.mean_us is None else _ms(latency.mean_us)


def _ms(time_us: int) -> str:
    return str(round(time_us / MILLISECOND_US))
