"""The top bar: a title row, a row for both error budgets and, in a level with recovery, the ledger.

While the current projection is being computed, the previous figures stay, and the score is dimmed.
"""

from __future__ import annotations

from itertools import count

from capgame.i18n import punctuate, tr, tr_around
from capgame.levels.sections.display import ScreenDetail
from capgame.render.budget import COUNTS_WIDTH, Gauge, draw_budgets, gauge_areas
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.charts.ledger import draw_ledger
from capgame.render.indicators import format_percent
from capgame.render.shift.playground_top import draw_model, draw_playground_title
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, text_width, wrap_whole_sentences
from capgame.values.units import WHOLE_PPM, format_clock
from capgame.views.shift.view import BudgetView, ProductView, ShiftView

_MIN_STRATEGY_WIDTH = 8  # a shorter fragment of the name would be meaningless
_INITIAL_SCORE = 1_000
_COUNTDOWN_FROM_US = 15_000_000  # show "gone in 9s" when the budget will run out this soon
_NARROW_COUNTS_WIDTH = 26  # at 80 columns, more would leave no bar


def top_bar_height(view: ShiftView) -> int:
    if view.is_experiment:
        return 1 + bool(view.products)
    return 2 + sum((view.shows_everything, _shows_model(view), view.ledger is not None, bool(view.products)))


def draw_top_bar(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    (draw_playground_title if view.is_playground else _draw_title_row)(canvas, view, state)
    if view.is_experiment:
        if view.products:
            _draw_products_row(canvas, 1, view, state)
        return
    area, gauges = Rect(1, 1, canvas.width - 2, 1), (_gauge(view, state, 0), _gauge(view, state, 1))
    draw_budgets(canvas, area, *gauges)
    rows = count(2)
    if view.shows_everything:
        y = next(rows)
        for half, budget in zip(gauge_areas(area, *gauges), (view.uptime, view.truth), strict=True):
            lines = wrap_whole_sentences(budget.usage.working, half.width, 1, clauses=True) or [budget.usage.working]
            canvas.put(half.x, y, clip(lines[0], half.width), canvas.palette.muted)
    if _shows_model(view):
        draw_model(canvas, gauge_areas(area, *gauges)[1].x, next(rows), view)
    if view.ledger is not None:
        draw_ledger(canvas, view.ledger, 1, next(rows))
    if view.products:
        _draw_products_row(canvas, next(rows), view, state)


def risk_text(budget: BudgetView) -> str:
    """Return "AT RISK 1.4× budget" if it is overspent only by losses that can still be undone."""
    return tr("screens.budget-at-risk", times=budget.times) if budget.left_ppm < 0 and not budget.spent else ""


def _shows_model(view: ShiftView) -> bool:
    return view.is_playground and bool(view.model)


def _gauge(view: ShiftView, state: RenderState, index: int) -> Gauge:
    """Return the gauge of uptime (0) or correctness (1)."""
    budget, palette = (view.uptime, view.truth)[index], state.palette
    left_ppm, at_risk_ppm = (-WHOLE_PPM, 0) if budget.usage.broken else (budget.left_ppm, budget.at_risk_ppm)
    flashes = bool(index and state.wrong_mark_progress)
    gauge = Gauge(budget.name, left_ppm, budget.usage.texts, at_risk_ppm, flashes=flashes, text_width=COUNTS_WIDTH)
    # With several products, the other run may have shown a different one, so only scores are compared.
    if state.rival is not None and not view.products and view.shows(ScreenDetail.SCORE):
        sample = state.rival.sample
        gauge = gauge._replace(rival_ppm=sample.truth_left_ppm if index else sample.uptime_left_ppm)
    if view.is_playground:
        share = "" if budget.usage.harm else f"{format_percent(budget.value_ppm):<5}"  # the harm is beside the model
        if not index:
            share = _current_uptime(view) or share
        return gauge._replace(figure=Span(share, palette.text, bold=True))
    warning = (risk_text(budget) if view.display is None else "") or _countdown_text(budget)
    return gauge._replace(texts=_annotated_counts(budget, warning), is_urgent=bool(warning))


def _current_uptime(view: ShiftView) -> str:
    """Return the share of the requests on the map that were answered in time; "" without any, or after the night."""
    answered = sum(group.ok + group.wrong for group in view.groups)
    total = answered + sum(group.late + group.refused + group.unanswered for group in view.groups)
    if not total or view.now >= view.duration:
        return ""
    return tr("experiment.share-now", share=f"{100 * answered // total:>3}%")


def _annotated_counts(budget: BudgetView, warning: str) -> tuple[str, ...]:
    """Return the wordings of the counts, longest first, each with the warning and the time of delayed figures."""
    texts = budget.usage.texts
    if warning and not budget.usage.broken:
        texts = (*(f"{text}  {warning}" for text in texts), warning)
    if budget.as_of is None:
        return texts
    time = format_clock(budget.as_of, tenths=False)
    dated = tuple(f"{text} {tr('screens.as-of', as_of=time)}" for text in texts)
    return dated if text_width(dated[-1]) <= _NARROW_COUNTS_WIDTH else (*dated, f"{texts[-1]} {time}")


def _draw_title_row(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    palette = canvas.palette
    small = canvas.width < 100
    canvas.fill(0, 0, canvas.width, 1, palette.panel)
    clock_x = _draw_run_identity(canvas, view, small=small)
    stars = max(0, min(3, view.stars))
    third_star_min, third_star_max = view.third_star or (0, 0)
    open_stars = max(0, view.most_stars - stars)
    condition = view.assumed_recovery or (tr("screens.still-open") if view.savable else "")
    ahead = [] if small or not view.shows(ScreenDetail.SCORE) else _rival_lead_spans(view, state)
    # Name the worst product only if there is no rival to show: the products row has every score anyway.
    names_product = view.products and not small and not ahead
    worst = min(view.products, key=lambda product: product.score).name if names_product else ""
    label = tr("screens.score-now" if view.savable else "screens.so-far")
    label = punctuate("{} ({})", label, tr("verdict.worse-product", product=worst)) if worst else label
    score = [
        Span("" if small and condition else f"{label} ", palette.muted),
        Span(
            str(view.score),
            palette.muted if state.projection_pending else palette.text,
            bold=not state.projection_pending,
        ),
        Span(f"–{view.if_saved}  " if view.if_saved else "  ", palette.muted),
        Span("★" * stars + "?" * open_stars, palette.text, bold=True),
        Span("☆" * (3 - stars - open_stars), palette.dim),
        Span(condition and f" {condition}", palette.unanswered, bold=True),
    ]  # fmt: skip
    if not view.shows(ScreenDetail.SCORE):
        score = score[3:]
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
    if view.if_saved and view.shows(ScreenDetail.SCORE):  # spell it out, if necessary instead of the label
        saved = Span(f" {tr('screens.if-saved', score=view.if_saved)}  ", palette.muted)
        candidates = [score[0], score[1], saved, *score[3:]], [score[1], saved, *score[3:]]
        score = next(
            (
                candidate
                for candidate in candidates
                if end + spans_width(candidate) + text_width(pace) + 3 < canvas.width
            ),
            score,
        )
    if end + spans_width([*ahead, *score]) + text_width(pace) + 3 < canvas.width:
        score[:0] = ahead
    if view.third_star and view.shows(ScreenDetail.SCORE):
        uncertain_note = [tr("screens.third-star", score=third_star_max)] if third_star_min < third_star_max else []
        max_width = canvas.width - 5 - end - spans_width(score) - text_width(pace)
        star_note = first_that_fits(max_width, *uncertain_note, tr("screens.third-at", score=third_star_max))
        score += [Span(f" {star_note}", palette.muted)] if star_note else []
    if not state.scored:
        score = [Span(tr("servers.stalled-tag"), palette.muted)]
    canvas.put(end, 0, pace, palette.you, palette.panel, bold=True)
    canvas.put_right(canvas.width - 2, 0, *score, bg=palette.panel)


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


def _countdown_text(budget: BudgetView) -> str:
    if budget.gone_in_us is None or budget.gone_in_us >= _COUNTDOWN_FROM_US or budget.left_ppm <= 0:
        return ""
    return tr("screens.gone-in", seconds=max(1, budget.gone_in_us // 1000000))


def _draw_products_row(canvas: Canvas, y: int, view: ShiftView, state: RenderState) -> None:
    """Draw each product's key, offer, score and the used shares of its budgets, in as much detail as fits."""
    candidates = [
        [
            span
            for number, product in enumerate(view.products, 1)
            for span in _product_spans(canvas, number, product, verbosity, key_disabled=bool(state.targets))
        ]
        for verbosity in ((0,) if view.is_experiment else (4, 3, 2, 1, 0))
    ]
    canvas.put_spans(
        1, y, *next((spans for spans in candidates if spans_width(spans) < canvas.width - 1), candidates[-1])
    )


def _product_spans(
    canvas: Canvas, number: int, product: ProductView, verbosity: int, *, key_disabled: bool
) -> list[Span]:
    """Return one product's spans. `verbosity` is 0 to 4. `key_disabled` means that digits currently select targets."""
    palette = canvas.palette
    meta = ("product", product.name)
    colour = palette.text if product.shown else palette.you
    key = (
        Span(f" {number} ", palette.muted, False, palette.panel, meta)
        if key_disabled
        else Span(f" {number} ", palette.background, True, colour, meta)
    )
    name = Span(f" {product.name}", palette.text if product.shown else palette.muted, product.shown, meta=meta)
    if product.shown and not canvas.mode.coloured:
        name = name._replace(text=f" [{product.name}]")
    offer = Span(f" {product.offer}" if verbosity > 2 else "", palette.muted)
    score = Span(f"  {product.score}" if verbosity > 2 else "", palette.text, product.shown)
    hurt = Span(" !" if product.hurt and not product.shown else "", palette.fault, bold=True)
    budgets = [
        span
        for word, letter, left, colour in (
            (tr("screens.uptime"), tr("screens.uptime-letter"), product.uptime_left_ppm, palette.unanswered),
            (tr("screens.truth"), tr("screens.truth-letter"), product.truth_left_ppm, palette.wrong),
        )
        for span in (
            Span(f" {word if verbosity > 1 else letter} ", palette.muted),
            Span(
                f"{(WHOLE_PPM - left) // 10_000}%",
                colour if left < 0 else palette.text,
            ),
        )
    ]
    gap = " " if verbosity in (2, 3) else "  "  # tighten the spacing before abbreviating the words
    label = Span(" " + tr("screens.used") if verbosity else "", palette.muted)
    shown = (Span(gap[1:] if verbosity > 2 else ""), *budgets, label) if verbosity or product.shown else ()
    return [key, name, offer, hurt, score, *shown, Span(2 * gap if verbosity > 1 else gap)]
