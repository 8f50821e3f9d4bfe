"""The what-if page: the decisions beside the chart, and below them one column for each stop of the selected dial.

                 ▅▅▅  ▆▆▆  ▇▇▇  ▃▃▃
score            762  809  869  499
uptime           72%  78%  85%  92%
oversold seats     0    0    0   60
                0:10 0:16 0:22 0:28
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame.game.decisions import describe_setting
from capgame.i18n import tr, tr_prose
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.charts.promise_chart import PLAYER_MARKER, ChartPoint, draw_promise_chart
from capgame.render.debrief.figures import cost_colours, result_spans
from capgame.render.indicators import format_percent, star_spans
from capgame.render.palette import blend
from capgame.render.screen import TALL_ROWS, draw_page
from capgame.render.state import RenderState
from capgame.render.text import clip, clip_middle, pad, text_width, wrap
from capgame.views.briefing.plan import plan_knobs
from capgame.views.debrief.plays import PlayPoint, unbeaten_plays
from capgame.views.debrief.trade_off import ChartAxes, chart_axes, describe_hidden_loss
from capgame.views.debrief.what_if import DecisionKind, Measurements, WhatIf

MAX_SCORE = 1000
BAR_GLYPHS = " ▁▂▃▄▅▆▇█"
BAR_WIDTH_MAX = 7
COLUMN_WIDTH_MIN, COLUMN_WIDTH_ROOMY, COLUMN_WIDTH_MAX = 5, 12, 30
HEADS_WIDTH_MAX = 20
FIGURE_ROWS = 3
SELECTED_MARKER = "◆"


def draw_what_if(size: tuple[int, int], what_if: WhatIf, measured: Measurements, state: RenderState) -> Canvas:
    def draw(canvas: Canvas) -> None:
        gap = int(canvas.height >= TALL_ROWS)
        x, width = 1 + gap, canvas.width - 2 - 2 * gap
        upper = Rect(x, 1 + gap, width, canvas.height * (8 + gap) // 20)
        points = [measured.get(what_if.choices(stop.play)) for stop in what_if.stops]
        axes = chart_axes(what_if.config, list(filter(None, measured.values())))
        half = width * 9 // 20
        _draw_decisions(canvas, upper._replace(width=half), what_if)
        _draw_chart(canvas, Rect(x + half + 2, upper.y, width - half - 2, upper.height), what_if, measured, axes)
        y = upper.bottom + gap
        note, best = _dial_note(what_if, measured), what_if.best_position(measured)
        canvas.heading(x, y, width, clip(_question(what_if), width - text_width(note) - 2), note)
        canvas.set_click_target(Rect(x + width - text_width(note), y, text_width(note), 1), ("stop", str(best)))
        result_y = canvas.height - 3 - gap
        _draw_dial(canvas, Rect(x, y + 1 + gap, width, result_y - y - 1 - 2 * gap), what_if, points, axes)
        _draw_result(canvas, Rect(x, result_y, width, 2), what_if, measured, axes)

    names = (tr_prose(what_if.level.title), what_if.product, tr("screens.night", night=what_if.own.seed))
    title = f"{tr('whatif.title')}  {' · '.join(filter(None, names))}"
    return draw_page(size, clip(title, size[0] - 2), state, draw)


def _question(what_if: WhatIf) -> str:
    """Return the dial's heading. A knob that the level has no sentence for is explained there."""
    decision = what_if.decision
    if decision.kind is DecisionKind.TIME:
        return tr("whatif.ask-time", move=what_if.play.moves[decision.slot].text)
    if decision.kind is DecisionKind.NEW_MOVE and len(what_if.stops) == 1:
        return tr("whatif.no-move-left")
    if decision.kind is DecisionKind.SETTING and not describe_setting(what_if.level, decision.name, ""):
        knobs = plan_knobs(what_if.choices(what_if.play).config(what_if.level))
        return next(knob.sentence for knob in knobs if knob.name == decision.name)
    return tr(f"whatif.ask-{decision.kind.value}")


def _dial_note(what_if: WhatIf, measured: Measurements) -> str:
    """Count the runs while they arrive, and then name the best, which may be scrolled out of sight."""
    plays = [what_if.choices(stop.play) for stop in what_if.stops]
    if any(choices not in measured for choices in what_if.wanted()):
        return tr("whatif.progress", done=sum(choices in measured for choices in plays), total=len(plays))
    best = what_if.best_position(measured)
    point, label = measured.get(plays[best]), " ".join(what_if.stops[best].label)
    if point and point.stars:
        return tr("whatif.best", stop=label, score=point.score)
    return tr("whatif.all-lose") if len(plays) > 1 and all(map(measured.get, plays)) else ""


def _draw_decisions(canvas: Canvas, rect: Rect, what_if: WhatIf) -> None:
    palette = canvas.palette
    lines: list[tuple[int, str]] = []
    for row, decision in enumerate(what_if.decisions):
        indent = "  " * (decision.kind in (DecisionKind.TIME, DecisionKind.AMOUNT))
        first, *rest = wrap(decision.text, rect.width - 3 - len(indent))
        lines += [
            (row, f"{'▸' if row == what_if.row else ' '} {indent}{first}"),
            *((row, f"   {line}") for line in rest),
        ]
    shown = _window(len(lines), rect.height - 1, [row for row, _ in lines].index(what_if.row))
    more = "↑" * (shown.start > 0) + "↓" * (shown.stop < len(lines))
    canvas.heading(rect.x, rect.y, rect.width, tr("whatif.decisions"), more)
    for y, (row, text) in enumerate(lines[shown.start : shown.stop], rect.y + 1):
        is_selected = row == what_if.row
        band = palette.you_band if is_selected else None
        canvas.put_spans(
            rect.x, y, Span(pad(text, rect.width), palette.text, is_selected, band, ("decision", str(row)))
        )


def _draw_chart(canvas: Canvas, rect: Rect, what_if: WhatIf, measured: Measurements, axes: ChartAxes) -> None:
    marks = []
    if own := measured.get(what_if.own):
        marks.append(ChartPoint(PLAYER_MARKER, tr("tradeoff.you"), *own.position, highlighted=True))
    for index, stop in enumerate(what_if.stops):
        point = measured.get(what_if.choices(stop.play))
        if point is None or point is own:
            continue
        if index == what_if.position:
            marks.insert(0, ChartPoint(SELECTED_MARKER, " ".join(stop.label[:2]), *point.position))
        else:
            marker = "✕" if point.broken else "●"
            marks.append(ChartPoint(marker, "", *point.position, click_target=("stop", str(index)), faint=True))
    frontier = [point.position for point in unbeaten_plays(filter(None, measured.values()))]
    draw_promise_chart(canvas, rect, marks, axes, frontier)


def _draw_dial(
    canvas: Canvas, rect: Rect, what_if: WhatIf, points: Sequence[PlayPoint | None], axes: ChartAxes
) -> None:
    """Draw as many columns as fit around the selected one."""
    palette, stops = canvas.palette, what_if.stops
    heads = (tr("whatif.score"), tr("tradeoff.uptime"), axes.harm.name if axes.harm else "")
    heads_width = min(HEADS_WIDTH_MAX, max(map(text_width, heads)))
    labels_y = rect.bottom - max(len(stop.label) for stop in stops)
    for y, head in enumerate(heads, labels_y - FIGURE_ROWS):
        canvas.put(rect.x, y, clip(head, heads_width), palette.muted)
    room = rect.width - heads_width - 1
    widths = [
        min(COLUMN_WIDTH_MAX, max(COLUMN_WIDTH_MIN, *(text_width(line) + 1 for line in stop.label))) for stop in stops
    ]
    if max(widths) <= room // len(stops):
        widths = [max(*widths, min(COLUMN_WIDTH_ROOMY, room // len(stops)))] * len(stops)
    windows = (_window(len(stops), count, what_if.position) for count in range(len(stops), 0, -1))
    shown = next(window for window in windows if sum(widths[index] for index in window) <= room)
    x = rect.x + heads_width + 1
    if shown.start:
        canvas.put_right(x - 2, labels_y, Span(f"◂ {shown.start}", palette.you, meta=("stop", str(shown.start - 1))))
    for index in shown:
        column = Rect(x, rect.y, widths[index], rect.height)
        is_selected, is_own = index == what_if.position, what_if.choices(stops[index].play) == what_if.own
        if is_selected and canvas.mode.coloured:
            canvas.fill(x, rect.y, column.width - 1, rect.height, palette.you_band)
        _draw_figures(canvas, column._replace(height=labels_y - rect.y), points[index], axes, is_own=is_own)
        for y, line in enumerate(stops[index].label, labels_y):
            text = _centred(clip_middle(line, column.width - 1, column.width // 2), column)
            label = Span(text, palette.background, True, palette.you) if is_selected else Span(text, palette.text, True)
            canvas.put_spans(x, y, label)
        canvas.set_click_target(column, ("stop", str(index)))
        x = column.right
    if shown.stop < len(stops):
        canvas.put_spans(x, labels_y, Span("▸", palette.you, meta=("stop", str(shown.stop))))


def _draw_figures(canvas: Canvas, column: Rect, point: PlayPoint | None, axes: ChartAxes, *, is_own: bool) -> None:
    """Draw the score as a bar with the stars on top, and below it the three figures."""
    palette, base = canvas.palette, column.bottom - FIGURE_ROWS
    if point is None or axes.harm is None:
        canvas.put(column.x, base, _centred("·", column), palette.dim)
        return
    eighths = max(1, round(8 * (base - column.y - 1) * point.score / MAX_SCORE))
    colour = blend(palette.background, palette.ok, 0.25 + 0.22 * point.stars) if point.stars else palette.dim
    y, bar_width = base - 1, min(BAR_WIDTH_MAX, column.width - 1)
    bar_x = column.x + (column.width - 1 - bar_width) // 2
    for left in range(eighths, 0, -8):
        canvas.put(bar_x, y, BAR_GLYPHS[min(8, left)] * bar_width, colour if canvas.mode.coloured else palette.text)
        y -= 1
    if is_own and eighths >= 8:
        you = pad(tr("tradeoff.you"), bar_width, str.center)
        canvas.put(bar_x, base - 1, you, palette.background, palette.text, bold=True)
    top = PLAYER_MARKER * is_own + ("★" * point.stars or "✕")
    canvas.put(column.x, y, _centred(top, column), palette.you if is_own else palette.data)
    uptime = (
        format_percent(point.uptime_ppm) if column.width > COLUMN_WIDTH_MIN + 1 else f"{point.uptime_ppm // 10_000}%"
    )
    figures = (str(point.score), uptime, _short_amount(axes.harm.amount(point)))
    for y, (figure, colour) in enumerate(
        zip(figures, (palette.text, *cost_colours(canvas, point, axes)), strict=True), base
    ):
        canvas.put(column.x, y, _centred(figure.rjust(3), column), colour, bold=y == base)


def _draw_result(canvas: Canvas, rect: Rect, what_if: WhatIf, measured: Measurements, axes: ChartAxes) -> None:
    palette, choices = canvas.palette, what_if.choices(what_if.play)
    point, own = measured.get(choices), measured.get(what_if.own)
    if point is None:
        status = tr("tradeoff.not-run" if choices in measured else "tradeoff.running")
        canvas.put(rect.x, rect.y, status, palette.muted)
        return
    canvas.put_spans(rect.x, rect.y, *result_spans(canvas, point, axes, rect.width))
    spans = [*star_spans(canvas, point.stars), Span(f" {point.score}  ", palette.text, True)]
    if own is not None:
        gain = tr("whatif.as-played") if point is own else tr("whatif.gain", gain=point.score - own.score)
        spans.append(Span(f"{gain}  ", palette.ok if point.score > own.score else palette.muted))
    refusals = (tr("whatif.refused", move=move, why=why) for move, why in point.refusals)
    note = "  ".join(filter(None, [describe_hidden_loss(point), *refusals]))
    canvas.put_spans(rect.x, rect.y + 1, *spans, Span(clip(note, rect.width - spans_width(spans)), palette.wrong))


def _window(count: int, size: int, selected: int) -> range:
    """Return up to `size` of `count` indices, with the selected one near the middle."""
    first = max(0, min(selected - size // 2, count - size))
    return range(first, min(count, first + size))


def _centred(text: str, column: Rect) -> str:
    return pad(text, column.width - 1, str.center)


def _short_amount(amount: float) -> str:
    """Format an amount in four cells."""
    if amount >= 9_999.5:
        return f"{amount / 1000:.0f}k"
    return f"{amount:.2g}" if amount < 10 else f"{amount:.0f}"
