"""The BRIEFING screen, whole: left is given, right is chosen; a smaller canvas has both as pages.

A paper is a page of its own, and a hint lies over the foot of what is given.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Sequence
from dataclasses import dataclass
from functools import partial

from capgame.draw.canvas import Canvas, Rect, Span, measure
from capgame.draw.cells import clip, excerpt, fitting, pad, width_of, wrap
from capgame.draw.contract import draw_cluster, draw_contract, draw_good_day, draw_load, good_day_rows, names_width
from capgame.draw.look import Look
from capgame.draw.page import draw_long_page
from capgame.draw.score_page import star_spans
from capgame.draw.shift import LEAST_WIDTH, TALL, WIDE, draw_footer, draw_too_small, key_spans, too_small
from capgame.strategies.knob import Risk, Sin
from capgame.telling.briefing_view import BriefingView, OfferCard, Outlook, PaperView, PlanKnob
from capgame.words import later, phrase, say

STORY, PLAN = 0, 1  # the pages of a small canvas


@dataclass(frozen=True, slots=True)
class BriefingLook:
    """What the player looks at: the page of a small canvas, the marked knob, how many hints were asked for."""

    page: int = STORY
    knob: int = 0
    hints: int = 0
    top: int = 0  # rows of a story that are scrolled away


def in_pages(width: int, height: int) -> bool:
    """Whether a canvas is too small for both halves side by side."""
    return width < WIDE or height < TALL


def draw_briefing(size: tuple[int, int], brief: BriefingView, look: Look, eyes: BriefingLook) -> Canvas:
    canvas = look.canvas(*size)
    if too_small(*size):
        draw_too_small(canvas)
        return canvas
    width, bottom = canvas.width, canvas.height - 1
    if in_pages(*size):
        whole = Rect(1, 1, width - 2, bottom - 1)
        if eyes.page == STORY:
            _story(canvas, brief, look, eyes.top)
        else:
            _chosen(canvas, whole, brief, eyes)
        _hint(canvas, whole, brief, eyes)
    else:
        left = (width - 4) * 29 // 60
        _given(canvas, Rect(1, 2, left, bottom - 2), brief)
        _chosen(canvas, Rect(left + 4, 2, width - left - 5, bottom - 2), brief, eyes)
        _hint(canvas, Rect(1, 2, left, bottom - 3), brief, eyes)
    _title_row(canvas, brief, eyes, pages=in_pages(*size))
    draw_footer(canvas, look)
    return canvas


def story_rows_above(size: tuple[int, int], brief: BriefingView, look: Look) -> int:
    """How far the page of the story scrolls."""
    return _story_page(size, brief, look)[1]


def _story_page(size: tuple[int, int], brief: BriefingView, look: Look) -> tuple[Canvas, int]:
    page, rect = look.canvas(size[0], 2 * size[1]), Rect(1, 0, size[0] - 2, size[1] - 2)
    return page, max(0, _given(page, rect, brief) - rect.bottom)


def _story(canvas: Canvas, brief: BriefingView, look: Look, top: int) -> None:
    page, most = _story_page((canvas.width, canvas.height), brief, look)
    canvas.paste(0, 1 - min(top, most), page)
    if top < most:
        canvas.fill(0, canvas.height - 2, canvas.width, 1, canvas.ground)
        canvas.right(canvas.width - 2, canvas.height - 2, Span(say("screens.more-below"), look.palette.you, True))


def _given(canvas: Canvas, rect: Rect, brief: BriefingView) -> int:
    """Story, cluster, load and contract: with air between them, or tight, as it fits. The load, which the cluster tells
    in part, makes way for the contract. Gives the row after it."""
    whole = (draw_cluster, draw_load)
    bare = (draw_cluster, partial(draw_load, bare=True))
    less = (draw_cluster,)
    ways = (
        (1, False, 3, whole), (0, False, 3, whole), (0, True, 3, whole), (0, True, 3, bare), (0, True, 1, whole),
        (0, True, 1, bare), (0, True, 3, less), (0, True, 1, less),
    )  # fmt: skip
    for air, tight, news, parts in ways:
        trial = Canvas(canvas.width, canvas.height, canvas.palette, canvas.ink)
        if _draw_given(trial, rect, brief, parts, air, news, tight=tight) <= rect.bottom:
            break
    else:  # it scrolls
        news = 3
    return _draw_given(canvas, rect, brief, parts, air, news, tight=tight)


def _draw_given(
    canvas: Canvas, rect: Rect, brief: BriefingView, parts: Sequence[Callable[..., int]], air: int, news: int, *,
    tight: bool,
) -> int:  # fmt: skip
    """`parts` stand between the story and the contract, which is never left out. `news`: the rows that each new thing
    may take."""
    x, width, y = rect.x, rect.width, rect.y
    for line in wrap(brief.story, width - 1, 10):
        canvas.put(x + 1, y, line, canvas.palette.text, bold=True)
        y += 1
    y = _news(canvas, x + 1, y + air, width - 1, brief, most=news)
    for draw in parts:
        y = draw(canvas, x, y + air, width, brief, tight=tight)
    return draw_contract(canvas, x, y + air, width, brief, tight=tight)


def _news(canvas: Canvas, x: int, y: int, width: int, brief: BriefingView, most: int) -> int:
    """What is new in this level, each in a line or two; after a win what was learnt. Gives the row after it."""
    paint = canvas.palette
    news = brief.new or (((say("screens.learnt"), brief.learnt),) if brief.learnt else ())
    names = max((width_of(name) for name, _ in news), default=0)
    for name, says in news:
        head = [
            Span(" " + say("screens.new") + " ", paint.background, True, paint.you),
            Span(f" {pad(name, names)}  ", paint.text, True),
        ]
        head = head if brief.new else [Span(f"{name}  ", paint.muted)]
        after = x + measure(head)
        canvas.spans(x, y, *head)
        for line in excerpt(says, x + width - after, most, clauses=True) or wrap(says, x + width - after):
            canvas.put(after, y, line, paint.data)
            y += 1
    return y


def _chosen(canvas: Canvas, rect: Rect, brief: BriefingView, eyes: BriefingLook) -> None:
    """Offers, knobs, and what they come to. The bars keep their rows; notes of knobs fold before cards close."""
    par = "" if brief.par is None else f" · {say('verdict.par', count=brief.par)}"
    canvas.rule(rect.x, rect.y, rect.width, say("screens.choose", par=par))
    paper = canvas.caps.get("p", "p")
    canvas.right(
        rect.right - 1, rect.y, " ", Span(paper, canvas.palette.you, True, None, ("key", paper)),
        Span(" " + say("screens.how-key"), canvas.palette.muted, False, None, ("key", paper)),
    )  # fmt: skip
    air = 1 if rect.height >= 30 else 0
    width, days = rect.width, min(good_day_rows(brief.good_day), max(6, rect.height * 2 // 5))
    free = rect.height - 1 - days - air - (air if brief.knobs else 0)
    free -= (outlook_rows(brief.outlooks) + air) if air else 0  # a small canvas has it only if there is room left
    folded = knobs_rows(brief.knobs, width, eyes.knob)
    knobs = max(folded, min(knobs_rows(brief.knobs, width), free - cards_rows(canvas, brief.offers, width)))
    y = draw_cards(canvas, Rect(rect.x, rect.y + 1, width, max(1, free - knobs)), brief.offers, brief.hopeless) + air
    if brief.knobs:
        y = draw_knobs(canvas, Rect(rect.x, y, width, knobs), brief.knobs, eyes.knob) + air
    y = draw_good_day(canvas, Rect(rect.x, y, width, max(0, rect.bottom - y)), brief.good_day) + air
    draw_outlook(canvas, Rect(rect.x, y, width, max(0, rect.bottom - y)), brief.outlooks)


def _hint(canvas: Canvas, rect: Rect, brief: BriefingView, eyes: BriefingLook) -> None:
    """The newest hint that was asked for, in a box at the foot."""
    count = min(eyes.hints, len(brief.hints))
    if not eyes.hints:
        return
    paint = canvas.palette
    text = brief.hints[count - 1] if count else say("screens.no-hints")
    head = say("screens.hint-of", number=count, most=len(brief.hints)) if count else say("screens.hint")
    lines = wrap(text, rect.width - 4, max(1, rect.height - 2))
    y = rect.bottom - len(lines) - 1
    canvas.fill(rect.x, y, rect.width, len(lines) + 1, paint.you_band)
    for row, words in enumerate((head, *lines), y):
        canvas.put(rect.x, row, "▌", paint.you, paint.you_band)
        canvas.put(rect.x + 2, row, words, paint.text, paint.you_band, bold=row == y)


def _title_row(canvas: Canvas, brief: BriefingView, eyes: BriefingLook, *, pages: bool) -> None:
    paint = canvas.palette
    canvas.fill(0, 0, canvas.width, 1, paint.panel)
    right = [Span(say("screens.night", night=brief.night) if brief.night else say("screens.new-night"), paint.muted)]
    if brief.best is not None:
        right = [
            *right,
            Span("   " + say("screens.best") + " ", paint.muted),
            Span(f"{brief.best.score} ", paint.text, True),
            *star_spans(canvas, brief.best.stars, hollow=brief.best.hollow),
        ]
        if brief.best.kept:
            told = right[1:] if pages and not brief.night else right  # that it is a new one makes way for the key
            right = [*told, Span("  "), *key_spans(canvas, "y", later("keys.share"))]
    canvas.right(canvas.width - 2, 0, *right, bg=paint.panel)
    tabs = " " + say("screens.story") + " ", " " + say("screens.plan") + " "
    room = canvas.width - measure((*right, brief.place, *tabs)) - 10
    x = canvas.put(1, 0, clip(brief.title, max(1, room)), paint.text, paint.panel, bold=True)
    x = canvas.put(x, 0, f"  {brief.place}".rstrip() + "   ", paint.muted, paint.panel)
    if not pages:
        canvas.put(x, 0, say("screens.briefing"), paint.muted, paint.panel)
        return
    for place, word in enumerate(tabs):
        here = place == eyes.page
        bg = paint.you if here else paint.panel
        canvas.put(x, 0, word, paint.background if here else paint.muted, bg, bold=here, meta=("page", str(place)))
        x += width_of(word) + 1


# ── The offers as cards, one above the other. The chosen one is open: what it promises (`+`), and how it fails (`–`
# waits, `≠` is wrong). The others say in a row what they are: nobody reads four cards before a shift.

MARKS = {Sin.NONE: "  ", Sin.UNANSWERED: "– ", Sin.WRONG: "≠ "}


def sin_hue(canvas: Canvas, sin: Sin) -> str:
    """The colour of what a choice may lead to."""
    paint = canvas.palette
    return {Sin.NONE: paint.data, Sin.UNANSWERED: paint.unanswered, Sin.WRONG: paint.wrong}[sin]


def cards_rows(canvas: Canvas, cards: tuple[OfferCard, ...], width: int) -> int:
    """The fewest rows that show all of them: the chosen one open, the others by name."""
    return sum(1 + (len(list(_lines(canvas, card, width))) if card.chosen else 0) for card in cards)


def draw_cards(canvas: Canvas, rect: Rect, cards: tuple[OfferCard, ...], hopeless: Container[str] = ()) -> int:
    """As many rows as there is room for; gives the row after the last card. Offers that are `hopeless` say so."""
    spare = max(1, rect.height - len(cards) + 1)
    y = rect.y
    for card in cards:
        rows = min(spare, 1 + len(list(_lines(canvas, card, rect.width)))) if card.chosen else 1
        rows = max(0, min(rows, rect.bottom - y))
        at = Rect(rect.x, y, rect.width, rows)
        _card(canvas, at, card, _differs(card, cards), choice=len(cards) > 1, hopeless=card.name in hopeless)
        y += rows
    return y


def _differs(card: OfferCard, cards: tuple[OfferCard, ...]) -> str:
    """What tells it from the others: values that not all cards of its strategy have, or what the strategy promises."""
    alike = [other.values for other in cards if other.title == card.title]
    own = (value for value in card.values if not all(value in values for values in alike))
    return ", ".join(own) or card.promises


def _card(canvas: Canvas, rect: Rect, card: OfferCard, differs: str, *, choice: bool, hopeless: bool) -> None:
    paint = canvas.palette
    ground = paint.chip if card.chosen else paint.area
    canvas.fill(rect.x, rect.y, rect.width, rect.height, ground)
    canvas.mark(rect, ("offer", card.name))
    for row in range(rect.y, rect.bottom):
        canvas.put(rect.x, row, "▌" if card.chosen else "│", paint.you if card.chosen else paint.faint, ground)
    for row, spans in zip(range(rect.y, rect.bottom), ((), *_lines(canvas, card, rect.width)), strict=False):
        canvas.spans(rect.x + 4, row, *spans, bg=ground)
    if not rect.height:
        return
    name = f"[{card.label}]" if card.chosen and choice else card.label
    glyph = Span("◉ " if card.chosen else "○ ", paint.you if card.chosen else paint.muted, bold=True)
    x = canvas.spans(rect.x + 2, rect.y, glyph, Span(clip(name, rect.width - 10), paint.text, True), bg=ground)
    if card.new:
        x = canvas.put(x + 1, rect.y, " " + say("screens.new") + " ", paint.background, paint.you, bold=True)
    if hopeless:
        x = canvas.put(x + 1, rect.y, say("verdict.no-known-win"), paint.unanswered, ground)
    room = rect.right - x - (8 if choice else 4)
    if card.chosen:
        told = _source(card, room)
    else:  # of values the first will do; a promise is never half made
        told = "".join(excerpt(differs, room, 1, clauses=True)) if differs == card.promises else clip(differs, room)
    canvas.put(x + 2, rect.y, fitting(room, told or card.title), paint.muted, ground)
    if choice:
        canvas.right(rect.right - 2, rect.y, Span(f" {card.key} ", paint.background, True, paint.you))


def _source(card: OfferCard, room: int) -> str:
    """The strategy and those of its papers that have room whole; all of them are on its page."""
    said = card.title
    for place, paper in enumerate(card.paper.split("; ")):
        longer = f"{said}{'; ' if place else ' · '}{paper}"
        if width_of(longer) > room:
            break
        said = longer
    return said


def _lines(canvas: Canvas, card: OfferCard, width: int) -> Iterator[tuple[Span, ...]]:
    """What stands under a card's name."""
    paint, inside = canvas.palette, max(1, width - 7)
    yield from _marked("  ", paint.data, paint.data, ", ".join(card.values), inside)
    yield from _marked("+ ", paint.ok, paint.data, card.promises, inside)
    for risk in card.fails:
        yield from _risk(canvas, risk, inside)


def _risk(canvas: Canvas, risk: Risk, width: int) -> Iterator[tuple[Span, ...]]:
    yield from _marked(MARKS[risk.sin], sin_hue(canvas, risk.sin), canvas.palette.muted, risk.text, width)


def _marked(mark: str, hue: str, fg: str, text: str, width: int) -> Iterator[tuple[Span, ...]]:
    for row, line in enumerate(wrap(text, width)):
        yield (Span(mark if row == 0 else "  ", hue, bold=True), Span(line, fg))


# ── The knobs of a plan: each with its values, the chosen one in brackets, and what that costs and risks.
#
# ▸ reads             log  [index]  lease   local
#     +2 ms a read. The leader asks a majority before it answers. Never stale.

_NAMES = 19


def knobs_rows(knobs: tuple[PlanKnob, ...], width: int, at: int | None = None) -> int:
    """How many rows they take, head included, with every note; or with that of the marked one (`at`) only."""
    notes = [len(_note(knob, width)) for place, knob in enumerate(knobs) if at in (None, place)]
    return 1 + len(knobs) + sum(notes) if knobs else 0


def draw_knobs(canvas: Canvas, rect: Rect, knobs: tuple[PlanKnob, ...], at: int) -> int:
    """The section, if the plan opens any; `at` is the place of the marked one. Gives the row after it.

    Without room for every note, only the marked knob keeps its own.
    """
    if not knobs:
        return rect.y
    canvas.rule(rect.x, rect.y, rect.width, say("screens.knobs"), say("screens.knob-keys"))
    y, all_notes = rect.y + 1, knobs_rows(knobs, rect.width) <= rect.height
    for place, knob in enumerate(knobs):
        note = _note(knob, rect.width) if all_notes or place == at else []
        _knob(canvas, Rect(rect.x, y, rect.width, 1 + len(note)), knob, note, place, marked=place == at)
        y += 1 + len(note)
    return y


def _note(knob: PlanKnob, width: int) -> list[str]:
    risk = knob.risk.text if knob.risk else knob.help
    return wrap(phrase("{}. {}", knob.costs, risk) if knob.costs else risk, max(1, width - 7), 4)


def _knob(canvas: Canvas, rect: Rect, knob: PlanKnob, note: list[str], place: int, *, marked: bool) -> None:
    paint = canvas.palette
    ground = paint.chip if marked else paint.background
    canvas.fill(rect.x, rect.y, rect.width, rect.height, ground)
    canvas.mark(rect, ("knob", str(place)))
    fg = paint.text if marked else paint.muted
    canvas.spans(
        rect.x + 1, rect.y, Span("▸ " if marked else "  ", paint.you, True), Span(knob.name, fg, marked), bg=ground
    )
    x = rect.x + _NAMES
    for step in _window(knob, rect.right - x):
        chosen = step == knob.value
        bg = (paint.you if marked else paint.text) if chosen else ground
        text = f"[{step}]" if chosen else f" {step} "
        hue = paint.background if chosen else paint.muted
        x = canvas.put(x, rect.y, text, hue, bg, bold=chosen, meta=("step", f"{place}:{step}"))
    sin = knob.risk.sin if knob.risk else Sin.NONE
    for row, line in enumerate(note, 1):
        mark = MARKS[sin] if row == 1 else "  "
        hue = sin_hue(canvas, sin)
        canvas.spans(
            rect.x + 3,
            rect.y + row,
            Span(mark, hue, True),
            Span(line, hue if sin is not Sin.NONE else paint.data),
            bg=ground,
        )


def _window(knob: PlanKnob, width: int) -> tuple[str, ...]:
    """As many values as fit, the chosen one among them."""
    steps = knob.steps
    first = last = steps.index(knob.value) if knob.value in steps else 0
    while True:
        wider = [(a, b) for a, b in ((first, last + 1), (first - 1, last)) if a >= 0 and b < len(steps)]
        fit = [(a, b) for a, b in wider if sum(width_of(step) + 2 for step in steps[a : b + 1]) <= width]
        if not fit:
            return steps[first : last + 1]
        first, last = fit[0]


# ── The PAPER page: where the chosen strategy is from, what it promises, how it fails, and what can be turned on it.

_PAPER_NAMES, _PAPER_ROWS_MOST = 22, 150


def draw_paper(size: tuple[int, int], page: PaperView, look: Look, top: int = 0) -> Canvas:
    """From the row `top` on."""
    return draw_long_page(size, f"{say('screens.how')}  {page.title}", paper_page(size[0], page, look), look, top)


def paper_page(columns: int, page: PaperView, look: Look) -> Canvas:
    canvas = look.canvas(columns, _PAPER_ROWS_MOST)
    paint, width, y = canvas.palette, min(max(columns, LEAST_WIDTH) - 4, 96), 1
    for line in wrap(page.paper, width):
        canvas.put(2, y, line, paint.text, bold=True)
        y += 1
    rows = (
        (say("screens.promises"), "+ ", paint.ok, page.promises),
        (say("screens.fails"), MARKS[page.sin], sin_hue(canvas, page.sin), page.fails),
    )
    for word, mark, hue, text in rows:
        y += 1
        canvas.put(2, y, word, paint.muted)
        for row, line in enumerate(wrap(text, width - _PAPER_NAMES)):
            canvas.spans(_PAPER_NAMES, y, Span(mark if row == 0 else "  ", hue, True), Span(line, paint.text))
            y += 1
    whole = look.canvas(columns, _knobs(canvas, y + 1, width, page))
    whole.paste(0, 0, canvas)
    return whole


def _knobs(canvas: Canvas, y: int, width: int, page: PaperView) -> int:
    paint = canvas.palette
    canvas.rule(1, y, width, say("screens.knobs"), say("screens.knobs-here"))
    y += 1
    for name, value, help_line in page.knobs:
        canvas.spans(2, y, Span(f"{name:<{_PAPER_NAMES - 2}}", paint.muted), Span(value or "–", paint.text, True))
        for line in wrap(help_line, width - _PAPER_NAMES - 14):
            canvas.put(_PAPER_NAMES + 14, y, line, paint.data)
            y += 1
    return y


# ── What a plan comes to when it breaks: one line for each thing that may happen, `✓`, `–` or `≠`.

_OUTLOOK_NAMES = 15


def outlook_rows(outlooks: tuple[Outlook, ...]) -> int:
    """How many rows the section takes where nothing wraps."""
    return 1 + len(outlooks) if outlooks else 0


def draw_outlook(canvas: Canvas, rect: Rect, outlooks: tuple[Outlook, ...]) -> int:
    if not outlooks or rect.height < 2:
        return rect.y
    canvas.rule(rect.x, rect.y, rect.width, say("screens.when-breaks"), say("screens.and-nothing"))
    y, names = rect.y + 1, max(_OUTLOOK_NAMES, names_width(outlook.when for outlook in outlooks))
    for outlook in outlooks:
        if y >= rect.bottom:
            break
        canvas.put(rect.x + 1, y, clip(outlook.when, names - 2), canvas.palette.muted)
        y = _says(canvas, Rect(rect.x + names, y, rect.width - names, rect.bottom - y), outlook) + 1
    return y


def _says(canvas: Canvas, rect: Rect, outlook: Outlook) -> int:
    """The clauses one after the other; one that does not fit begins a row. Gives the last row."""
    x, y = rect.x, rect.y
    for risk in outlook.says:
        served = risk.sin is Sin.NONE
        mark = Span(
            "✓ " if served else MARKS[risk.sin], canvas.palette.ok if served else sin_hue(canvas, risk.sin), True
        )
        lines = wrap(risk.text, rect.width - 3) or [""]
        if x > rect.x and x + measure((mark, risk.text)) > rect.right:
            x, y = rect.x, y + 1
        if y + len(lines) > rect.bottom:
            break
        for row, line in enumerate(lines):
            canvas.spans(x, y + row, "  " if row else mark, Span(line, canvas.palette.text))
        x, y = x + measure((mark, lines[-1])) + 2, y + len(lines) - 1
    return min(y, rect.bottom - 1)
