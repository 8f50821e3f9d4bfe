"""The top bar: a title row, the two error budgets and, in a level with recovery, the ledger.

The spent part of a bar is amber for uptime and magenta for correctness. Losses that may still be recovered are hatched.
An overspent bar is full and says so: `SPENT 140%`. While the current projection is being computed, the previous figures
stay, with their time, and the score is dimmed.
"""

from __future__ import annotations

from capgame.i18n import punctuate, tr, tr_around, tr_lazy
from capgame.levels.sections.display import ScreenDetail
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.charts.ledger import draw_ledger
from capgame.render.indicators import draw_budget_bar, format_percent
from capgame.render.shift.playground_top import draw_playground_budget, draw_playground_title
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, text_width
from capgame.values.units import format_clock, format_share
from capgame.views.shift.view import BudgetView, ProductView, ShiftView


def draw_budget_counts(
    canvas: Canvas, x: int, width: int, budget: BudgetView, colour: str, *, show_calculation: bool
) -> int:
    """Draw a budget's name and usage counts from row 1 on. Return the column beside the name where the bar starts."""
    palette = canvas.palette
    usage = budget.usage
    bar_x = canvas.put(x, 1, budget.name, palette.text, bold=True) + 1
    lost = budget.spent or usage.broken
    text = first_that_fits(width, *usage.texts) or clip(usage.texts[-1], width)
    canvas.put_spans(x, 2, Span(text, colour if lost else palette.text, bold=lost))
    if show_calculation:
        canvas.put(x, 3, first_that_fits(width, usage.working), palette.muted)
    return bar_x


PROJECTING_TEXT = tr_lazy("screens.projecting")
_COMPACT_USAGE_WIDTH = 18  # always reserved, so that the bar's length is constant
_MIN_STRATEGY_WIDTH = 8  # a shorter fragment of the name would be meaningless
_INITIAL_SCORE = 1_000
_COUNTDOWN_FROM_US = 15_000_000  # show "gone in 9s" when the budget will run out this soon


def draw_top_bar(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw the title row and both budgets, on one row or two as the canvas's height allows."""
    (draw_playground_title if view.is_playground else _draw_title_row)(canvas, view, state)
    rows = canvas.height
    if view.products:
        rows -= 1
        _draw_products_row(canvas, rows, view, state)
    if view.ledger is not None:
        rows -= 1
        draw_ledger(canvas, view.ledger, 1, rows)
    half = canvas.width // 2
    bright = bool(state.wrong_mark_progress)  # a new wrong answer also flashes the bar's edge
    # With several products, the other run may have shown a different one, so only scores are compared.
    sample = None if state.rival is None or view.products else state.rival.sample
    rivals = (sample and sample.uptime_left_ppm, sample and sample.truth_left_ppm)
    for index, (budget, rival) in enumerate(zip((view.uptime, view.truth), rivals, strict=True)):
        colour = canvas.palette.wrong if index else canvas.palette.unanswered
        x, width = 1 + index * half, half - 2
        if view.is_playground:
            draw_playground_budget(canvas, Rect(x, 1, width, rows - 1), budget, colour, view.model if index else "")
        elif view.display is not None and rows >= 3:
            bar_x = draw_budget_counts(canvas, x, width, budget, colour, show_calculation=rows >= 4)
            bar_width = x + width - bar_x - 1
            left, at_risk = (0, 0) if budget.usage.broken else (budget.left_ppm, budget.at_risk_ppm)
            draw_budget_bar(canvas, bar_x, 1, bar_width, left, colour, at_risk, bright=bool(index) and bright)
            _draw_rival_marker(
                canvas, bar_x, 1, bar_width, budget.left_ppm, rival if view.shows(ScreenDetail.SCORE) else None
            )
        elif rows >= 3:
            _draw_budget_labels(canvas, x, 1, width, budget, colour)
            draw_budget_bar(
                canvas, x, 2, width, budget.left_ppm, colour, budget.at_risk_ppm, bright=bool(index) and bright
            )
            _draw_rival_marker(canvas, x, 2, width, budget.left_ppm, rival)
        else:
            # Split the longer name's extra width between the halves, so that both bars have the same length.
            extra = (text_width(view.truth.name) - text_width(view.uptime.name)) // 2
            x, width = (x - extra, width + extra) if index else (x, width - extra)
            _draw_compact_budget(canvas, x, width, budget, colour, rival)
    if rows >= 4 and state.projection_pending:
        last = last_known_risk(view.at_risk, state.projected_at, canvas.width - 2)
        canvas.put_right(
            canvas.width - 2, rows - 1, Span(last, canvas.palette.wrong if view.at_risk else canvas.palette.muted)
        )
    elif rows >= 4 and view.at_risk:
        canvas.put_right(canvas.width - 2, rows - 1, Span(punctuate("{}.", view.at_risk), canvas.palette.wrong))


def last_known_risk(at_risk: str, at: int | None, max_width: int) -> str:
    """Describe what was at risk at time `at`, while a newer projection is pending."""
    if at is None:
        return at_risk or str(PROJECTING_TEXT)
    if not at_risk:
        return ""
    return (
        first_that_fits(max_width, punctuate("{} ({})", at_risk, tr("screens.as-of", as_of=format_clock(at))))
        or at_risk
    )


def remaining_budget_text(budget: BudgetView) -> str:
    """Return "62%"; if overspent, "SPENT 140%", or "AT RISK 1.4× budget" while the loss can still be undone."""
    if budget.left_ppm < 0:
        message_id = "screens.budget-spent" if budget.spent else "screens.budget-at-risk"
        return tr(message_id, percent=(1_000_000 - budget.left_ppm) // 10_000, times=budget.times)
    # Never round a non-zero remainder down to 0%.
    return f"{max(budget.left_ppm // 10_000, 1 if budget.left_ppm else 0)}%"


def _draw_rival_marker(canvas: Canvas, x: int, y: int, width: int, left_ppm: int, rival_ppm: int | None) -> None:
    """Mark the rival run's remaining budget on the bar, unless it is within a cell of this run's."""
    if rival_ppm is None or width <= 0 or abs(rival_ppm - left_ppm) < 1_000_000 // width:
        return
    offset = max(0, min(width - 1, rival_ppm * width // 1_000_000))
    marker_bg = canvas.palette.ok_fill if rival_ppm < left_ppm else canvas.palette.panel
    canvas.put(x + offset, y, "│", canvas.palette.text, marker_bg, bold=True)


def _draw_title_row(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    palette = canvas.palette
    small = canvas.width < 100
    canvas.fill(0, 0, canvas.width, 1, palette.panel)
    clock_x = _draw_run_identity(canvas, view, small=small)
    stars = max(0, min(3, view.stars))
    third_star_min, third_star_max = view.third_star or (0, 0)
    undecided = stars == 2 and third_star_min <= view.score < third_star_max
    ahead = [] if small or not view.shows(ScreenDetail.SCORE) else _rival_lead_spans(view, state)
    # Name the worst product only if there is no rival to show: the products row has every score anyway.
    names_product = view.products and not small and not ahead
    worst = min(view.products, key=lambda product: product.score).name if names_product else ""
    label = tr("screens.score-now" if view.savable else "screens.so-far")
    label = punctuate("{} ({})", label, tr("verdict.worse-product", product=worst)) if worst else label
    score = [
        Span("" if small and view.assumed_recovery else f"{label} ", palette.muted),
        Span(
            str(view.score),
            palette.muted if state.projection_pending else palette.text,
            bold=not state.projection_pending,
        ),
        Span(f"–{view.if_saved}  " if view.if_saved else "  ", palette.muted),
        Span("★" * stars, palette.text, bold=True),
        Span("?", palette.text, bold=True) if undecided else Span("☆" * (3 - stars), palette.dim),
        Span(view.assumed_recovery and f" {view.assumed_recovery}", palette.unanswered, bold=True),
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


def _draw_budget_labels(canvas: Canvas, x: int, y: int, width: int, budget: BudgetView, colour: str) -> None:
    palette = canvas.palette
    overspent = budget.left_ppm < 0
    countdown = _countdown_text(budget)
    name = [
        Span(budget.name, palette.text, bold=True),
        Span(f"  {format_percent(budget.value_ppm)}", palette.text, bold=True),
    ]
    promise = Span("  " + tr("screens.promised", share=format_share(budget.slo_ppm)), palette.muted)
    if budget.as_of is not None:
        promise = Span("  " + tr("screens.as-of", as_of=format_clock(budget.as_of, tenths=False)), palette.unanswered)
    warning = Span(f"{countdown}   " if countdown else "", colour, bold=True)
    max_width = width - spans_width([*name, warning]) - 2
    wordings = _usage_wordings(budget)
    # The promise gives way before the counts lose their unit, and the counts give way to a countdown.
    usage = first_that_fits(max_width - text_width(promise.text), *wordings[:-1])
    if budget.as_of is not None:  # delayed counts would mislead without their time
        max_width -= text_width(promise.text)
    usage = usage or first_that_fits(max_width, *wordings) or (wordings[0] if overspent else "")
    right = [warning, Span(usage, colour if overspent else palette.text, bold=overspent)]
    if spans_width([*name, promise, *right]) + 2 <= width:
        name.append(promise)
    canvas.put_spans(x, y, *name)
    canvas.put_right(x + width - 1, y, *right)


def _usage_wordings(budget: BudgetView) -> tuple[str, ...]:
    """Return the wordings of the budget's counts, longest first, or by how much it is overspent."""
    return (remaining_budget_text(budget),) if budget.left_ppm < 0 else budget.usage.texts


def _countdown_text(budget: BudgetView) -> str:
    if budget.gone_in_us is None or budget.gone_in_us >= _COUNTDOWN_FROM_US or budget.left_ppm <= 0:
        return ""
    return tr("screens.gone-in", seconds=max(1, budget.gone_in_us // 1000000))


def _draw_compact_budget(
    canvas: Canvas, x: int, width: int, budget: BudgetView, colour: str, rival_ppm: int | None
) -> None:  # fmt: skip
    palette = canvas.palette
    overspent = budget.left_ppm < 0
    is_urgent = overspent or bool(_countdown_text(budget))
    wordings = _usage_wordings(budget)
    usage = first_that_fits(_COMPACT_USAGE_WIDTH, *wordings) or wordings[-1]
    left = [Span(usage, colour if is_urgent else palette.text, bold=is_urgent)]
    as_of = "" if budget.as_of is None else f" {format_clock(budget.as_of, tenths=False)}"
    head = [Span(budget.name, palette.text, bold=True), Span(f"{as_of} ", palette.unanswered)]
    bar_x = canvas.put_spans(x, 1, *head)
    bar_width = x + width - bar_x - max(_COMPACT_USAGE_WIDTH, spans_width(left)) - 2
    draw_budget_bar(canvas, bar_x, 1, bar_width, budget.left_ppm, colour, budget.at_risk_ppm)
    _draw_rival_marker(canvas, bar_x, 1, bar_width, budget.left_ppm, rival_ppm)
    canvas.put_right(x + width - 2, 1, *left)


def _draw_products_row(canvas: Canvas, y: int, view: ShiftView, state: RenderState) -> None:
    """Draw each product's key, offer, score and remaining budgets, in as much detail as fits."""
    candidates = [
        [
            span
            for number, product in enumerate(view.products, 1)
            for span in _product_spans(canvas, number, product, verbosity, key_disabled=bool(state.targets))
        ]
        for verbosity in (4, 3, 2, 1, 0)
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
    offer = Span(f" {product.offer}" if verbosity > 1 else "", palette.muted)
    score = Span(f"  {product.score}" if verbosity > 1 else "", palette.text, product.shown)
    hurt = Span(" !" if product.hurt and not product.shown else "", palette.fault, bold=True)
    budgets = [
        span
        for word, letter, left, colour in (
            (tr("screens.uptime"), tr("screens.uptime-letter"), product.uptime_left_ppm, palette.unanswered),
            (tr("screens.truth"), tr("screens.truth-letter"), product.truth_left_ppm, palette.wrong),
        )
        for span in (
            Span(f" {word if verbosity > 2 else letter} ", palette.muted),
            Span(
                tr("screens.none-left") if left < 0 else f"{max(left // 10_000, int(left > 0))}%",
                colour if left < 0 else palette.text,
            ),
        )
    ]
    gap = " " if verbosity == 3 else "  "  # tighten the spacing before abbreviating the words
    left_label = Span(gap + tr("screens.left-colon") if verbosity > 2 else "", palette.muted)
    shown = (left_label, *budgets) if verbosity or product.shown else ()
    return [key, name, offer, hurt, score, *shown, Span(2 * gap if verbosity > 1 else gap)]
