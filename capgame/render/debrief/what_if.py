"""The what-if's text and drawings: the chart, and one column for each stop of the selected dial.

over budget                     +2%
                 ▅▅▅  ▆▆▆  ▇▇▇  ▃▃▃
score            762  809  869  499
uptime           72%  78%  85%  92%
oversold seats     0    0    0   60
                0:10 0:16 0:22 0:28
"""

from __future__ import annotations

import math

from capgame.analyses.plays import Measurements, PlayPoint, unbeaten_plays
from capgame.analyses.what_if import Decision, DecisionKind, WhatIf
from capgame.game.decisions import describe_setting
from capgame.i18n import tr, tr_prose
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.promise_chart import PLAYER_MARKER, ChartPoint
from capgame.render.debrief.figures import cost_colours, draw_runs, result_text, stars_text
from capgame.render.flow import COLUMN, StyledText, join_styled
from capgame.render.indicators import format_percent
from capgame.render.palette import blend
from capgame.render.text import clip, clip_middle, first_that_fits, pad, text_width
from capgame.views.briefing.plan import plan_knobs
from capgame.views.debrief.trade_off import ChartAxes, chart_axes, describe_hidden_loss
from capgame.views.wording.designs import describe_relocations
from capgame.views.wording.scores import describe_overspending, overspent_label

MAX_SCORE = 1000
BAR_GLYPHS = " ▁▂▃▄▅▆▇█"
BAR_WIDTH_MAX = 7
COLUMN_WIDTH_MIN, COLUMN_WIDTH_ROOMY, COLUMN_WIDTH_MAX = 5, 12, 30
HEADS_WIDTH_MAX = 20
FIGURE_ROWS = 3
SELECTED_MARKER = "◆"


def title_text(what_if: WhatIf) -> StyledText:
    names = (tr_prose(what_if.level.title), what_if.product, tr("screens.night", night=what_if.own.seed))
    return [Span(tr("whatif.title"), bold=True), f"  {' · '.join(filter(None, names))}"]


def decision_row(decision: Decision, *, is_selected: bool) -> StyledText:
    indent = "  " * (decision.kind in (DecisionKind.TIME, DecisionKind.AMOUNT))
    return ["▸" if is_selected else " ", COLUMN, indent, decision.text]


def dial_note(what_if: WhatIf, measured: Measurements) -> StyledText:
    """Return the note beside the dial's heading. A click on it goes to the best column."""
    return Span(_describe_dial(what_if, measured), "muted", meta=("stop", str(what_if.best_position(measured))))


def question(what_if: WhatIf) -> str:
    """Return the dial's heading. A knob that the level has no sentence for is explained there."""
    decision = what_if.decision
    if decision.kind is DecisionKind.TIME:
        return tr("whatif.ask-time", move=what_if.play.moves[decision.slot].text)
    if decision.kind is DecisionKind.NEW_MOVE and len(what_if.stops) == 1:
        return tr("whatif.no-move-left")
    if decision.kind is DecisionKind.SETTING and not describe_setting(what_if.level, decision.name, ""):
        knobs = plan_knobs(what_if.choices(what_if.play).config(what_if.level))
        sentences = {knob.name: knob.sentence for knob in knobs}
        return sentences.get(decision.name) or tr("whatif.ask-leader")  # the first leader's region has no slider
    return tr(f"whatif.ask-{decision.kind.value}")


def _describe_dial(what_if: WhatIf, measured: Measurements) -> str:
    """Count the runs while they arrive, and then name the best, which may be scrolled out of sight."""
    plays = [what_if.choices(stop.play) for stop in what_if.stops]
    if any(choices not in measured for choices in what_if.wanted()):
        return tr("whatif.progress", done=sum(choices in measured for choices in plays), total=len(plays))
    best = what_if.best_position(measured)
    point, label = measured.get(plays[best]), " ".join(what_if.stops[best].label)
    points = [other for other in map(measured.get, plays) if other]
    if point is None or len(points) < 2:
        return ""
    if len(points) == len(plays) and len({(other.score, other.position) for other in points}) == 1:
        return tr("whatif.no-difference")
    if point.stars:
        return tr("whatif.best", stop=label, score=point.score)
    return tr("whatif.nearest", stop=label) if len(points) == len(plays) else ""


def draw_chart(canvas: Canvas, what_if: WhatIf, measured: Measurements) -> None:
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
    draw_runs(canvas, marks, _axes(what_if, measured), frontier)


def draw_dial(canvas: Canvas, what_if: WhatIf, measured: Measurements) -> None:
    """Draw a column with the result of each stop of the dial, as many as fit around the selected one."""
    palette = canvas.palette
    stops = what_if.stops
    axes = _axes(what_if, measured)
    points = [measured.get(what_if.choices(stop.play)) for stop in stops]
    labels_y = canvas.height - max(len(stop.label) for stop in stops)
    x = _draw_row_heads(canvas, labels_y - FIGURE_ROWS, points, axes) + 1
    room = canvas.width - x
    widths = _column_widths(what_if, room)
    shown = _visible_columns(widths, what_if.position, room)
    if shown.start:
        canvas.put_right(x - 2, labels_y, Span(f"◂ {shown.start}", palette.you, meta=("stop", str(shown.start - 1))))
    for index in shown:
        column = Rect(x, 0, widths[index], canvas.height)
        is_selected = index == what_if.position
        is_own = what_if.choices(stops[index].play) == what_if.own
        if is_selected and canvas.mode.coloured:
            canvas.fill(x, 0, column.width - 1, column.height, palette.you_band)
        _draw_figures(canvas, column._replace(height=labels_y), points[index], axes, is_own=is_own)
        for y, line in enumerate(stops[index].label, labels_y):
            text = _centred(clip_middle(line, column.width - 1, column.width // 2), column)
            label = Span(text, palette.background, True, palette.you) if is_selected else Span(text, palette.text, True)
            canvas.put_spans(x, y, label)
        canvas.set_click_target(column, ("stop", str(index)))
        x = column.right
    if shown.stop < len(stops):
        canvas.put_spans(x, labels_y, Span("▸", palette.you, meta=("stop", str(shown.stop))))


def _draw_row_heads(canvas: Canvas, figures_y: int, points: list[PlayPoint | None], axes: ChartAxes) -> int:
    """Name the rows of figures, and put a legend level with the top of the best run over budget. Return their width."""
    heads = (tr("whatif.score"), tr("tradeoff.uptime"), axes.harm.name if axes.harm else "")
    nearest_miss = max((point.merit for point in points if point and overspent_label(point)), default=0)
    legend = tr("whatif.over-legend") if nearest_miss else ""
    width = min(HEADS_WIDTH_MAX, max(map(text_width, (*heads, legend))))
    for y, head in enumerate(heads, figures_y):
        canvas.put(0, y, clip(head, width), canvas.palette.muted)
    bar_rows = figures_y - 1
    legend_y = bar_rows - math.ceil(bar_rows * nearest_miss / MAX_SCORE)
    canvas.put(0, legend_y, legend, canvas.palette.muted)
    return width


def _column_widths(what_if: WhatIf, room: int) -> list[int]:
    """Return the width of each stop's column: the same for all if that fits in `room`, or else what its label needs."""
    widths = []
    for stop in what_if.stops:
        needed = max(text_width(line) + 1 for line in stop.label)
        widths.append(min(COLUMN_WIDTH_MAX, max(COLUMN_WIDTH_MIN, needed)))
    widest = max(widths)
    equal_share = room // len(widths)
    if widest > equal_share:
        return widths
    common_width = max(widest, min(COLUMN_WIDTH_ROOMY, equal_share))
    return [common_width] * len(widths)


def _visible_columns(widths: list[int], selected: int, room: int) -> range:
    """Return the indices of as many columns around the selected one as fit in `room`."""
    windows = (_window(len(widths), size, selected) for size in range(len(widths), 0, -1))
    return next(window for window in windows if sum(widths[window.start : window.stop]) <= room)


def _draw_figures(canvas: Canvas, column: Rect, point: PlayPoint | None, axes: ChartAxes, *, is_own: bool) -> None:
    """Draw a bar with the stars on top, and below it the three figures. A loss is the taller the nearer it came."""
    palette, base = canvas.palette, column.bottom - FIGURE_ROWS
    if point is None or axes.harm is None:
        canvas.put(column.x, base, _centred("·", column), palette.dim)
        return
    eighths = max(1, round(8 * (base - column.y - 1) * point.merit / MAX_SCORE))
    colour = blend(palette.background, palette.ok, 0.25 + 0.22 * point.stars) if point.stars else palette.dim
    y, bar_width = base - 1, min(BAR_WIDTH_MAX, column.width - 1)
    bar_x = column.x + (column.width - 1 - bar_width) // 2
    for left in range(eighths, 0, -8):
        canvas.put(bar_x, y, BAR_GLYPHS[min(8, left)] * bar_width, colour if canvas.mode.coloured else palette.text)
        y -= 1
    if is_own and eighths >= 8:
        you = pad(tr("tradeoff.you"), bar_width, str.center)
        canvas.put(bar_x, base - 1, you, palette.background, palette.text, bold=True)
    mark = "★" * point.stars or overspent_label(point) or "✕"
    top = first_that_fits(column.width - 1, PLAYER_MARKER * is_own + mark) or mark
    canvas.put(column.x, y, _centred(top, column), palette.you if is_own else palette.data)
    uptime = (
        format_percent(point.uptime_ppm) if column.width > COLUMN_WIDTH_MIN + 1 else f"{point.uptime_ppm // 10_000}%"
    )
    figures = (str(point.score), uptime, _short_amount(axes.harm.amount(point)))
    for y, (figure, name) in enumerate(zip(figures, ("text", *cost_colours(point, axes)), strict=True), base):
        canvas.put(column.x, y, _centred(figure.rjust(3), column), getattr(palette, name), bold=y == base)


def selected_result(what_if: WhatIf, measured: Measurements) -> StyledText:
    """Return the selected run's outcome, and below it its score against the player's and anything that went wrong."""
    choices = what_if.choices(what_if.play)
    point, own = measured.get(choices), measured.get(what_if.own)
    if point is None:
        return Span(tr("tradeoff.not-run" if choices in measured else "tradeoff.running"), "muted")
    parts: list[StyledText] = [[stars_text(point.stars), Span(f" {point.score}", bold=True)]]
    if own is not None:
        gain = tr("whatif.as-played") if point is own else tr("whatif.gain", gain=point.score - own.score)
        parts.append(Span(gain, "ok" if point.score > own.score else "muted"))
    notes = [
        describe_overspending(point),
        describe_hidden_loss(point),
        *describe_relocations(what_if.placed_moves),
        *(tr("whatif.refused", move=move, why=why) for move, why in point.refused_moves),
    ]
    parts += [Span(note, "wrong") for note in notes if note]
    return [result_text(point, _axes(what_if, measured)), "\n", join_styled("  ", parts)]


def _axes(what_if: WhatIf, measured: Measurements) -> ChartAxes:
    return chart_axes(what_if.config, list(filter(None, measured.values())))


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
