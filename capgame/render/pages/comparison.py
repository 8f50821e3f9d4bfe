"""The parts of the playground's comparison of strategies: a summary, the chart, the table and one run's details."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from capgame.i18n import join_names, join_sentences, tr
from capgame.nemesis.descriptions import fault_label
from capgame.nemesis.faults import Fault
from capgame.playground.comparison import Candidate, CandidateSource, FaultCost, Latency, Measurement, NotMeasured
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.promise_chart import NUMBERS, PLAYER_MARKER, ChartPoint, draw_promise_chart, marker_span
from capgame.render.indicators import cap_label_spans, format_percent
from capgame.render.palette import Palette
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, pad, text_width, wrap
from capgame.strategies import STRATEGIES
from capgame.values.units import MILLISECOND_US, format_amount, format_clock
from capgame.views.debrief.cap_labels import STRICT_MODELS
from capgame.views.debrief.trade_off import ChartAxes, HarmScale, harm_scale

MARKERS = PLAYER_MARKER + NUMBERS
NAME_X = 4
WRONG_WIDTH_MIN, WRONG_WIDTH_MAX = 11, 60
NEARBY_PPM = 100_000
NAMED_RUNS_MAX = 4  # a longer list ends with a count


@dataclass(frozen=True, slots=True)
class ComparisonRow:
    marker: str
    candidate: Candidate
    result: Measurement | NotMeasured | None  # None until its run has ended


@dataclass(frozen=True, slots=True)
class _Columns:
    """The width of each column of the table."""

    name: int
    label: int
    share: int  # of uptime, and of correctness
    wrong: int
    latency: int

    @classmethod
    def fitting(cls, width: int, rows: Sequence[ComparisonRow]) -> _Columns:
        """Give the names the room that they need, and the rest to the wrong answers."""
        label = 8
        share = max(8, *(text_width(tr(f"compare.head-{name}")) + 1 for name in ("uptime", "correct")))
        latency = text_width(tr("compare.head-latency")) - 3  # its heading also takes the gap before it
        rest = width - NAME_X - label - 2 * share - latency - 3
        longest = max(text_width(_run_name(row.candidate)) for row in rows)
        name = min(longest + 2, rest - WRONG_WIDTH_MIN)
        return cls(name, label, share, min(rest - name, WRONG_WIDTH_MAX), latency)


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
        ChartPoint(
            row.marker,
            row.candidate.name.partition(" ")[0] if _stands_alone(row.result, results) else "",
            row.result.uptime_ppm,
            row.result.correctness_ppm,
            highlighted=index == selected,
            click_target=("run", str(index)),
        )
        for index, row in enumerate(rows)
        if isinstance(row.result, Measurement)
    ]
    area = Rect(0, 0, canvas.width, canvas.height)
    draw_promise_chart(canvas, area, points, ChartAxes(*promised_ppm, model not in STRICT_MODELS, _scale(rows)))


def draw_table_heading(canvas: Canvas, rows: Sequence[ComparisonRow]) -> None:
    columns, scale = _Columns.fitting(canvas.width, rows), _scale(rows)
    truth = tr("compare.head-allowed", allowed=format_amount(scale.allowed)) if scale else tr("compare.head-correct")
    cells = (
        pad(tr("compare.head-strategy"), columns.name + columns.label),
        pad(tr("compare.head-uptime"), columns.share, str.rjust),
        pad(truth, columns.share, str.rjust),
        "  "
        + pad(
            first_that_fits(columns.wrong - 4, tr("compare.head-wrong"), tr("compare.head-wrong-brief")),
            columns.wrong - 3,
        ),
        pad(tr("compare.head-latency"), columns.latency + 3, str.rjust),
    )
    end = canvas.put(NAME_X, 1, "".join(cells), canvas.palette.muted)
    canvas.put_right(end - 1, 0, Span(tr("compare.head-answered"), canvas.palette.muted))
    if scale:
        right = NAME_X + columns.name + columns.label + 2 * columns.share
        canvas.put_right(right - 1, 0, Span(scale.name, canvas.palette.muted))


def draw_table_row(canvas: Canvas, rows: Sequence[ComparisonRow], index: int, width: int) -> None:
    """Draw a run's row. `width` is the heading's, which has no scrollbar beside it."""
    row = rows[index]
    palette, columns, result = canvas.palette, _Columns.fitting(width, rows), row.result
    canvas.put_spans(2, 0, marker_span(canvas, row.marker))
    is_offered = row.candidate.source is CandidateSource.OFFERED
    canvas.put(NAME_X, 0, clip(_run_name(row.candidate), columns.name - 1), palette.text if is_offered else palette.you)
    x = NAME_X + columns.name
    if not isinstance(result, Measurement):
        status = tr("tradeoff.running") if result is None else tr("compare.cannot-run")
        canvas.put(x, 0, status, palette.muted)
        return
    canvas.put_spans(x, 0, *cap_label_spans(canvas, result.label))
    wrong = _describe_wrong_answers(result, columns.wrong) if result.wrong else tr("compare.none")
    scale = _scale(rows)
    correctness = format_amount(result.penalty / scale.price) if scale else format_percent(result.correctness_ppm)
    latencies = "/".join(_mean_ms(latency) for latency in (result.read_latency, result.write_latency))
    canvas.put_spans(
        x + columns.label,
        0,
        Span(pad(format_percent(result.uptime_ppm), columns.share, str.rjust), _uptime_colour(palette, result), True),
        Span(pad(correctness, columns.share, str.rjust), _wrong_colour(palette, result), True),
        Span("  " + pad(wrong, columns.wrong), palette.wrong if result.wrong else palette.muted),
        Span(pad(latencies, columns.latency, str.rjust), palette.data),
    )


def draw_run_details(
    width: int, row: ComparisonRow, costs: Sequence[FaultCost], fault_count: int, state: RenderState
) -> Canvas:
    """Draw one run's figures and what each fault cost it. `costs` are those that are known so far."""
    paragraphs = _detail_paragraphs(state.palette, row, costs, fault_count)
    lines = [
        (indent, text._replace(text=line))
        for indent, text in paragraphs
        for line in wrap(text.text, max(1, width - indent))
    ]
    canvas = state.canvas(width, len(lines))
    for y, (indent, line) in enumerate(lines):
        canvas.put_spans(indent, y, line)
    return canvas


def _scale(rows: Sequence[ComparisonRow]) -> HarmScale | None:
    """Return the unit of harm, or None if correctness is a plain share of the answers."""
    usages = [row.result.harm for row in rows if isinstance(row.result, Measurement)]
    return harm_scale(usages) if any(usage.is_priced for usage in usages) else None


def _list_runs(rows: Sequence[ComparisonRow]) -> str:
    """Name the runs. One with its own knobs is known by its marker too, since a strategy may have several."""
    names = [
        f"{row.marker} {row.candidate.name.partition(' ')[0]}"
        if " " in _run_name(row.candidate)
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


def _detail_paragraphs(
    palette: Palette, row: ComparisonRow, costs: Sequence[FaultCost], fault_count: int
) -> Iterator[tuple[int, Span]]:
    """Yield each paragraph with its indent."""
    result, setting = row.result, row.candidate.setting
    yield 0, Span(f"{row.marker} {_run_name(row.candidate)}", palette.you, bold=True)
    if not isinstance(result, Measurement):
        yield 0, Span(tr("tradeoff.running") if result is None else result.reason, palette.muted)
        return
    yield 0, Span(tr("compare.failed", failed=result.failed, offered=result.offered), _uptime_colour(palette, result))
    yield 0, Span(_wrong_kinds(result) or tr("compare.no-wrong-answers"), _wrong_colour(palette, result))
    if result.broken_contracts:
        contracts = join_names([tr(f"briefing.never.{name}") for name in result.broken_contracts], "")
        yield 0, Span(f"✕ {contracts}", palette.wrong)
    if fault_count:
        yield 0, Span(tr("compare.costs"), palette.text, bold=True)
        for cost in costs:
            yield from _cost_paragraphs(palette, cost)
        if len(costs) <= fault_count:
            yield 0, Span(tr("tradeoff.running"), palette.muted)
    for message_id, latency in (("compare.reads", result.read_latency), ("compare.writes", result.write_latency)):
        if latency is not None:
            yield 0, Span(tr(message_id, mean=_ms(latency.mean_us), p99=_ms(latency.p99_us)), palette.data)
    if setting is not None:
        strategy = STRATEGIES[setting.strategy]
        knobs = {name: knob.default for name, knob in strategy.knobs.items() if not (knob.needs or knob.opt_in)}
        listed = [f"{name}={text}" for name, text in (knobs | dict(setting.knobs)).items() if text]
        promises = strategy.promised(knobs | dict(setting.knobs))
        yield 0, Span(tr("sandbox.strategy-help", promises=promises, fails=strategy.fails), palette.muted)
        yield 0, Span(tr("display.knobs", knobs=join_names(listed, "")), palette.muted)


def _cost_paragraphs(palette: Palette, cost: FaultCost) -> Iterator[tuple[int, Span]]:
    fault = cost.fault
    if fault is None:
        yield 0, Span(tr("compare.cost-none", failed=cost.failed, wrong=cost.wrong), palette.muted)
        latencies = (("compare.mean-read", cost.night.read_latency), ("compare.mean-write", cost.night.write_latency))
        means = [tr(message_id, ms=_ms(latency.mean_us)) for message_id, latency in latencies if latency is not None]
        yield 2, Span(join_names(means, ""), palette.muted)
        return
    span = format_clock(fault.at)
    if fault.for_us is not None:
        span += "–" + format_clock(fault.at + fault.for_us)
    elif fault.is_permanent:
        span = tr("compare.onwards", at=span)
    yield 0, Span(f"{span} {fault_label(fault)}", palette.fault)
    has_cost = cost.failed or cost.wrong
    yield 2, Span(tr("compare.cost", failed=cost.failed, wrong=cost.wrong) if has_cost else tr("compare.cost-nothing"))


def _run_name(candidate: Candidate) -> str:
    if not candidate.moves:
        return candidate.name
    return tr("compare.with-moves", name=candidate.name, count=len(candidate.moves))


def _uptime_colour(palette: Palette, result: Measurement) -> str:
    return palette.unanswered if result.failed else palette.ok


def _wrong_colour(palette: Palette, result: Measurement) -> str:
    return palette.wrong if result.wrong else palette.ok


def _wrong_kinds(result: Measurement, most: int | None = None) -> str:
    kinds = result.wrong_by_kind[:most]
    return join_names([f"{count:,} {tr(f'harm.{kind}.name', count=count)}" for kind, count in kinds], "")


def _describe_wrong_answers(result: Measurement, width: int) -> str:
    """List all kinds, or else the commonest and the number of other wrong answers, or else only the total."""
    commonest = tr("compare.and-others", kind=_wrong_kinds(result, 1), count=result.wrong - result.wrong_by_kind[0][1])
    return first_that_fits(width, _wrong_kinds(result), commonest, f"{result.wrong:,}")


def _mean_ms(latency: Latency | None) -> str:
    return "–" if latency is None else _ms(latency.mean_us)


def _ms(time_us: int) -> str:
    return str(round(time_us / MILLISECOND_US))
