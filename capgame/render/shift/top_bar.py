"""The top bar: a title row, the meters, the products and, if there is room, the ledger or the playground's model.

While the current projection is being computed, the previous figures stay, and the score is dimmed.
"""

from __future__ import annotations

from capgame.i18n import tr, tr_around
from capgame.levels.sections.display import ScreenDetail
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.charts.ledger import draw_ledger
from capgame.render.shift.meters import METER_ROWS, draw_meters, draw_workings, meter_columns, outlook_height
from capgame.render.shift.playground_top import draw_model, draw_playground_title
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, text_width
from capgame.values.units import format_clock
from capgame.views.shift.view import ProductView, ShiftView

_MIN_STRATEGY_WIDTH = 8  # a shorter fragment of the name would be meaningless
_INITIAL_SCORE = 1_000


def top_bar_height(view: ShiftView) -> int:
    """Return the rows that the bar always has."""
    if not view.has_budgets:
        return 1 + bool(view.products)
    return 1 + METER_ROWS + view.shows_everything + bool(view.products)


def has_optional_row(view: ShiftView) -> bool:
    """Return whether the bar has a last row, which gives way to the outlook and the headline."""
    return view.has_budgets and (view.ledger is not None or (view.is_playground and bool(view.model)))


def draw_top_bar(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw the title, the products' tabs, the meters and, if a row is left, the ledger or the consistency model."""
    if view.is_playground:
        draw_playground_title(canvas, view, state)
    else:
        _draw_title_row(canvas, view, state)
    y = 1
    if view.products:
        _draw_products_row(canvas, y, view, state)
        y += 1
    if not view.has_budgets:
        return
    draw_meters(canvas, y, view, state)
    y += METER_ROWS + outlook_height(state)
    if view.shows_everything:
        draw_workings(canvas, y, view)
        y += 1
    if y >= canvas.height or not has_optional_row(view):
        return
    if view.ledger is not None:
        draw_ledger(canvas, view.ledger, 1, y)
    else:
        draw_model(canvas, meter_columns(canvas, view)[1].x, y, view)


def _draw_title_row(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw the run's name, the clock, the speed or the reason for a pause, and the score."""
    palette = canvas.palette
    small = canvas.width < 100
    canvas.fill(0, 0, canvas.width, 1, palette.panel)
    clock_x = _draw_run_identity(canvas, view, small=small)
    ahead = [] if small or not view.shows(ScreenDetail.SCORE) else _rival_lead_spans(view, state)
    score = _score_spans(view, state)
    end = canvas.put_spans(
        clock_x, 0,
        Span("‖ " if state.paused else "▸ ", palette.you, bold=True, meta=("key", "space")),
        Span(format_clock(min(view.now, view.duration)), palette.text, bold=True), bg=palette.panel,
    )  # fmt: skip
    # After an automatic pause, the reason takes priority over the speed, the rival's lead and the duration.
    max_width = canvas.width - 3 - spans_width(score) - end
    pace = first_that_fits(max_width - 2, state.pause_reason or state.speed, state.speed)
    duration_text = first_that_fits(
        max_width - text_width(pace), f" / {format_clock(view.duration, tenths=False)}  ", "  "
    )
    end = canvas.put(end, 0, duration_text, palette.muted, palette.panel)
    for spans in ([*ahead, *score], [*ahead, *score[1:]]):  # the rival's lead matters more than the score's label
        if end + spans_width(spans) + text_width(pace) + 3 < canvas.width:
            score = spans
            break
    if not state.scored:
        score = [Span(tr("servers.stalled-tag"), palette.muted)]
    canvas.put(end, 0, pace, palette.you, palette.panel, bold=True)
    canvas.put_right(canvas.width - 2, 0, *score, bg=palette.panel)


def _score_spans(view: ShiftView, state: RenderState) -> list[Span]:
    """Return the score so far, in a level that shows it. Beside an outlook it would be read as a forecast."""
    if not view.shows(ScreenDetail.SCORE) or state.outlook is not None:
        return []
    palette = state.palette
    colour = palette.muted if state.projection_pending else palette.text
    label = Span(f"{tr('outlook.score-so-far')} ", palette.muted)
    return [label, Span(str(view.score), colour, bold=not state.projection_pending)]


def _draw_run_identity(canvas: Canvas, view: ShiftView, *, small: bool) -> int:
    """Draw the title, level number, strategy and night. Return the clock's column, which moves right to fit them.

    The seed is needed to replay the run, so it is kept longest: the word "night" goes first, then the strategy, then
    the title.
    """
    level_position = f"  {view.place}" if view.place else ""
    product_prefix = next((f"{product.name}: " for product in view.products if product.shown), "")
    strategy = f"  {product_prefix}{view.strategy}"
    seed = f"  {view.seed}" if view.seed and not small and not view.is_simple else ""
    padding = text_width(view.place) + 5
    needed = text_width(view.title) + padding + (text_width(strategy + seed) if seed or view.is_simple else 0)
    clock_x = max(0, canvas.width // 2 - 11, min(needed, canvas.width // 2))
    title = clip(view.title, max(8, clock_x - padding - text_width(seed)))
    max_width = max(0, clock_x - text_width(title) - padding)
    night = seed and (
        first_that_fits(max_width - text_width(strategy), "  " + tr("screens.night", night=view.seed)) or seed
    )
    max_width -= text_width(night)
    if text_width(strategy) > max_width:
        strategy = "" if small or max_width < _MIN_STRATEGY_WIDTH else clip(strategy, max_width)
    palette = canvas.palette
    rest = Span(level_position + strategy + night, palette.muted)
    canvas.put_spans(1, 0, Span(title, palette.text, bold=True), rest, bg=palette.panel)
    return clock_x


def _rival_lead_spans(view: ShiftView, state: RenderState) -> list[Span]:
    """Return how many points this run is ahead of or behind its rival; [] until either has lost a point."""
    if state.rival is None or view.score == state.rival.sample.score == _INITIAL_SCORE:
        return []
    points = view.score - state.rival.sample.score
    if not points:
        return [Span(tr("screens.even-with", name=state.rival.name) + "  ", state.palette.muted)]
    colour = state.palette.ok if points > 0 else state.palette.unanswered
    lead = tr("screens.count-points", count=abs(points))
    message_id = "screens.ahead-of" if points > 0 else "screens.behind"
    before, after = tr_around(message_id, "points", points=lead, name=state.rival.name)
    return [Span(before, state.palette.muted), Span(lead, colour, bold=True), Span(f"{after}  ", state.palette.muted)]


def _draw_products_row(canvas: Canvas, y: int, view: ShiftView, state: RenderState) -> None:
    """Draw a tab for each product. One that the meters don't show says what changes or is in trouble."""
    spans: list[Span] = []
    # The offers go first. `brevity` then counts how many of the longest wordings to pass over.
    for with_offer, brevity in ((True, 0), (False, 0), (False, 1), (False, 2)):
        spans = []
        for index, product in enumerate(view.products):
            spans += _tab_spans(canvas, index + 1, product, key_disabled=bool(state.targets))
            if with_offer and view.has_budgets:
                spans.append(Span(f" {product.offer}", canvas.palette.muted))
            if news := _product_news(index, product, state):
                spans.append(Span(f" {news[min(brevity, len(news) - 1)]}", canvas.palette.unanswered, bold=True))
            spans.append(Span("  "))
        if spans_width(spans) <= canvas.width:
            break
    canvas.put_spans(1, y, *spans[:-1])


def _product_news(index: int, product: ProductView, state: RenderState) -> tuple[str, ...]:
    """Return what a hidden product's tab says about its outlook or trouble, longest wording first; () if nothing."""
    if product.shown:
        return ()
    if state.outlook and state.outlook.products and state.outlook.products[index]:
        return state.outlook.products[index]
    if any(product.spent):
        return tr("outlook.over-limit"), "!"
    if min(product.uptime_left_ppm, product.truth_left_ppm) < 0:
        return tr("game.stop-risk"), "!"
    return (tr("outlook.in-trouble"), "!") if product.hurt else ()


def _tab_spans(canvas: Canvas, number: int, product: ProductView, *, key_disabled: bool) -> list[Span]:
    """Return a product's key and name. `key_disabled` means that digits currently select targets."""
    palette = canvas.palette
    meta = ("product", product.name)
    if key_disabled:
        key = Span(f" {number} ", palette.muted, False, palette.panel, meta)
    else:
        key = Span(f" {number} ", palette.background, True, palette.text if product.shown else palette.you, meta)
    if product.shown:
        return [key, Span(f" [{product.name}]", palette.text, bold=True, meta=meta)]
    return [key, Span(f" {product.name}", palette.muted, meta=meta)]
