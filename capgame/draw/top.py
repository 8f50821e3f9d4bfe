"""The two rows that are never folded: what is played and how late it is, and what is left of both promises.

The eaten part of a bar wears the colour of its sin: amber for unanswered, magenta for wrong. What is lost as it stands
is hatched: some of it may still be saved. Overspent, the bar is full of it and says so: `SPENT 140%`. While the figures
of this moment are being worked out the last ones stay, and the screen says so.
"""

from __future__ import annotations

from capgame.draw.canvas import Canvas, Span, measure
from capgame.draw.cells import clip, width_of
from capgame.draw.look import Look
from capgame.telling.shift_view import BudgetView, ProductView, ShiftView
from capgame.values.units import clock, show_share
from capgame.words import later, phrase, say

WAITING = later("screens.projecting")
_ROOM_FOR_COUNTS = 76  # cells of half a screen
_SOON_US = 15_000_000  # when "gone in 9s" appears


def draw_top(canvas: Canvas, view: ShiftView, look: Look) -> None:
    """The title row, and both budgets in one row or two, as the canvas has room."""
    _title_row(canvas, view, look)
    rows = canvas.height
    if view.products:
        rows -= 1
        _products(canvas, rows, view, look)
    half = canvas.width // 2
    bright = bool(look.risen)  # a charged answer shows at the edge of truth, too
    # Where there are several products the other run may have shown another one: only points are compared.
    other = None if look.rival is None or view.products else look.rival.sample
    rivals = (other and other.uptime_left_ppm, other and other.truth_left_ppm)
    for place, (budget, rival) in enumerate(zip((view.uptime, view.truth), rivals, strict=True)):
        sin = canvas.palette.wrong if place else canvas.palette.unanswered
        x, width = 1 + place * half, half - 2
        if rows >= 3:
            _budget_words(canvas, x, 1, width, budget, sin)
            health_bar(canvas, x, 2, width, budget.left_ppm, sin, budget.at_risk_ppm, bright=bool(place) and bright)
            _ghost(canvas, x, 2, width, budget.left_ppm, rival)
        else:
            _budget_in_one_row(canvas, x, width, budget, sin, rival)
    if rows >= 4 and look.waiting:
        canvas.right(canvas.width - 2, 3, Span(WAITING, canvas.palette.muted))
    elif rows >= 4 and view.at_risk:
        canvas.right(canvas.width - 2, 3, Span(phrase("{}.", view.at_risk), canvas.palette.wrong))


def percent(ppm: int) -> str:
    """A share with one decimal, never rounded up: 98.1%, 100%."""
    tenths = ppm // 1_000
    return "100%" if ppm >= 1_000_000 else f"{tenths // 10}.{tenths % 10}%" if tenths >= 0 else "0.0%"


def left_text(budget: BudgetView) -> str:
    """What is left of a budget: 62%, or SPENT 140% of what it was."""
    if budget.left_ppm < 0:
        return say("screens.budget-spent", percent=(1_000_000 - budget.left_ppm) // 10_000)
    # A rest that rounds to nothing is still a rest.
    return f"{max(budget.left_ppm // 10_000, 1 if budget.left_ppm else 0)}%"


def health_bar(
    canvas: Canvas, x: int, y: int, width: int, left_ppm: int, sin: str, at_risk_ppm: int = 0, *, bright: bool = False
) -> None:  # fmt: skip
    """What is left, what may still be saved, then what is eaten, with an edge behind the first."""
    if width <= 0:
        return
    paint = canvas.palette
    left = max(0, min(width, (left_ppm * width + 500_000) // 1_000_000))
    if 0 < left_ppm < 1_000_000:
        left = max(1, min(width - 1, left))  # a little left is not nothing, a little eaten neither
    canvas.put(x, y, "█" * left, paint.ok_fill)
    at_risk = min(width - left, -(-at_risk_ppm * width // 1_000_000))
    canvas.put(x + left, y, "╱" * at_risk, sin)
    canvas.put(x + left + at_risk, y, "▒" * (width - left - at_risk), sin)
    if 0 < left < width:
        canvas.put(x + left - 1, y, "█", paint.text if bright else paint.ok)


def _ghost(canvas: Canvas, x: int, y: int, width: int, left_ppm: int, rival_ppm: int | None) -> None:
    """Where another run's budget ended at this instant: a line over the bar."""
    if rival_ppm is None or width <= 0 or abs(rival_ppm - left_ppm) < 1_000_000 // width:
        return
    place = max(0, min(width - 1, rival_ppm * width // 1_000_000))
    under = canvas.palette.ok_fill if rival_ppm < left_ppm else canvas.palette.panel
    canvas.put(x + place, y, "│", canvas.palette.text, under, bold=True)


def _title_row(canvas: Canvas, view: ShiftView, look: Look) -> None:
    paint, small = canvas.palette, canvas.width < 100
    canvas.fill(0, 0, canvas.width, 1, paint.panel)
    middle = max(0, canvas.width // 2 - 11)
    title = clip(view.title, max(8, middle - width_of(view.place) - 5))
    shown = next((f"{product.name}: " for product in view.products if product.shown), "")
    room = max(0, middle - width_of(title) - width_of(view.place) - 5)
    strategy = clip(f"  {shown}{view.strategy}", room)
    strategy = "" if small and strategy.endswith("…") else strategy
    night = "  " + say("screens.night", night=view.seed) if view.seed else ""
    if not small and width_of(strategy) + width_of(night) <= room:
        strategy += night
    place = f"  {view.place}" if view.place else ""
    canvas.spans(1, 0, Span(title, paint.text, bold=True), Span(place + strategy, paint.muted), bg=paint.panel)
    stars = max(0, min(3, view.stars))
    ahead = [] if small else _ahead(view, look)
    # The row of products has the score of each: whose this is makes way for the other run.
    told = view.products and not small and not ahead
    worst = min(view.products, key=lambda product: product.score).name if told else ""
    word = say("screens.about") if look.waiting else say("screens.score")
    score = [
        Span(f"{word} ({say('verdict.worse-product', product=worst)}) " if worst else f"{word} ", paint.muted),
        Span(f"{view.score}  ", paint.text, bold=True),
        Span("★" * stars, paint.text, bold=True), Span("☆" * (3 - stars), paint.dim),
    ]  # fmt: skip
    end = canvas.spans(
        middle, 0,
        Span("‖ " if look.paused else "▸ ", paint.you, bold=True, meta=("key", "space")),
        Span(clock(view.now), paint.text, bold=True), Span(f" / {clock(view.duration, tenths=False)}  ", paint.muted),
        bg=paint.panel,
    )  # fmt: skip
    # Its speed is no news of a clock that stopped by itself: why it did is, more than who is ahead.
    pace = look.stopped or look.speed
    if end + measure([*ahead, *score]) + width_of(pace) + 3 < canvas.width:
        score[:0] = ahead
    pace = clip(pace, canvas.width - 3 - measure(score) - end)
    canvas.put(end, 0, pace, paint.you, paint.panel, bold=True)
    canvas.right(canvas.width - 2, 0, *score, bg=paint.panel)


def _ahead(view: ShiftView, look: Look) -> list[Span]:
    """By how many points this run is ahead of another one, or behind."""
    if look.rival is None:
        return []
    points = view.score - look.rival.sample.score
    if not points:
        return [Span(say("screens.even-with", name=look.rival.name) + "  ", look.palette.muted)]
    hue = look.palette.ok if points > 0 else look.palette.unanswered
    where = say("screens.ahead-of" if points > 0 else "screens.behind", name=look.rival.name)
    return [
        Span(say("screens.count-points", count=abs(points)), hue, bold=True),
        Span(f" {where}  ", look.palette.muted),
    ]  # fmt: skip


def _budget_words(canvas: Canvas, x: int, y: int, width: int, budget: BudgetView, sin: str) -> None:
    paint, over = canvas.palette, budget.left_ppm < 0
    soon = _soon(budget)
    name = [Span(budget.name, paint.text, bold=True), Span(f"  {percent(budget.value_ppm)}", paint.text, bold=True)]
    left = [
        Span(f"{soon}   " if soon else "", sin, bold=True),
        Span(left_text(budget), sin if over else paint.text, bold=True),
    ]
    if not over:
        whole = measure([*name, *left]) + width_of(say("screens.of-budget-left")) + 3 <= width
        left.append(Span(" " + say("screens.of-budget-left") if whole else " " + say("screens.left"), paint.muted))
    promise = Span("  " + say("screens.promised", share=show_share(budget.slo_ppm)), paint.muted)
    if budget.as_of is not None:
        promise = Span("  " + say("screens.as-of", as_of=clock(budget.as_of, tenths=False)), paint.unanswered)
    if measure([*name, promise, *left]) + 2 <= width:
        name.append(promise)
    count = Span(f"   {budget.left_count}", paint.muted)
    if not over and width >= _ROOM_FOR_COUNTS and measure([*name, *left, count]) + 2 <= width:
        left.append(count)
    canvas.spans(x, y, *name)
    canvas.right(x + width - 1, y, *left)


def _soon(budget: BudgetView) -> str:
    if budget.gone_in_us is None or budget.gone_in_us >= _SOON_US or budget.left_ppm <= 0:
        return ""
    return say("screens.gone-in", seconds=max(1, budget.gone_in_us // 1000000))


def _budget_in_one_row(
    canvas: Canvas, x: int, width: int, budget: BudgetView, sin: str, rival_ppm: int | None
) -> None:  # fmt: skip
    paint = canvas.palette
    over = budget.left_ppm < 0
    left = [
        Span(left_text(budget), sin if over or _soon(budget) else paint.text, bold=True),
        Span("" if over else " " + say("screens.left"), paint.muted),
    ]
    then = "" if budget.as_of is None else f" {clock(budget.as_of, tenths=False)}"
    name = Span(budget.name, paint.text, bold=True)
    bar = canvas.spans(x, 1, name, Span(then, paint.unanswered), f" {percent(budget.value_ppm)} ")
    most = width_of(f"100% {say('screens.left')}")  # so that a bar keeps its length
    room = x + width - bar - max(most, measure(left)) - 2
    health_bar(canvas, bar, 1, room, budget.left_ppm, sin, budget.at_risk_ppm)
    _ghost(canvas, bar, 1, room, budget.left_ppm, rival_ppm)
    canvas.right(x + width - 2, 1, *left)


def _products(canvas: Canvas, y: int, view: ShiftView, look: Look) -> None:
    """A row for several products: the key of each, its offer and score, and what is left of both its promises."""
    ways = [
        [
            span
            for place, product in enumerate(view.products, 1)
            for span in _product(canvas, place, product, wordy, off=bool(look.targets))
        ]
        for wordy in (3, 2, 1, 0)
    ]
    canvas.spans(1, y, *next((spans for spans in ways if measure(spans) < canvas.width - 1), ways[-1]))


def _product(canvas: Canvas, place: int, product: ProductView, wordy: int, *, off: bool) -> list[Span]:
    """One of them; its key is `off` while digits mean something else."""
    paint, meta = canvas.palette, ("product", product.name)
    hue = paint.text if product.shown else paint.you
    cap = (
        Span(f" {place} ", paint.muted, False, paint.panel, meta)
        if off
        else Span(f" {place} ", paint.background, True, hue, meta)
    )
    name = Span(f" {product.name}", paint.text if product.shown else paint.muted, product.shown, meta=meta)
    if product.shown and not canvas.ink.coloured:
        name = name._replace(text=f" [{product.name}]")
    offer = Span(f" {product.offer}" if wordy > 1 else "", paint.muted)
    score = Span(f"  {product.score}" if wordy > 1 else "", paint.text, product.shown)
    hurt = Span(" ≠–" if product.hurt and not product.shown else "", paint.fault, bold=True)
    budgets = [
        span
        for word, left, sin in (
            (say("screens.uptime"), product.uptime_left_ppm, paint.unanswered),
            (say("screens.truth"), product.truth_left_ppm, paint.wrong),
        )
        for span in (
            Span(f" {word} " if wordy > 2 else f" {word[0].upper()} ", paint.muted),
            Span(
                say("screens.none-left") if left < 0 else f"{max(left // 10_000, int(left > 0))}%",
                sin if left < 0 else paint.text,
            ),
        )
    ]
    left_of = Span("  " + say("screens.left-colon") if wordy > 2 else "", paint.muted)
    shown = (left_of, *budgets) if wordy or product.shown else ()
    return [cap, name, offer, hurt, score, *shown, Span("    " if wordy > 1 else "  ")]
