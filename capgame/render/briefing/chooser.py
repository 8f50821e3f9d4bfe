"""The chooser: story, promises, strategy cards and controls. The cards stand side by side if there is room."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from enum import IntEnum

from capgame.i18n import join_sentences, tr
from capgame.render.briefing.controls import ChooserControls, draw_controls
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.screen import TALL_ROWS, WIDE_COLUMNS
from capgame.render.text import clip, first_that_fits, pad, text_width, wrap, wrap_whole_sentences
from capgame.strategies.cap import CapLabel
from capgame.views.briefing.chooser import ChooserView, OfferCard, ProductChoice
from capgame.views.briefing.plan import PlanKnob

_SpanRow = tuple[Span, ...]

COLUMN_WIDTH_MIN = 27
COLUMN_WIDTH_MAX = 64
COLUMN_GAP = 2
TEXT_WIDTH_MAX = 116
STORY_ROWS_MIN = 3


class CardDetail(IntEnum):
    """How much of a card in the list is shown."""

    NAME = 0
    PARTITION = 1
    LATENCY = 2
    SYSTEMS = 3
    ALL = 4  # also the mechanism; only for the selected card


def draw_chooser(
    canvas: Canvas, view: ChooserView, product: ProductChoice, knobs: tuple[PlanKnob, ...] = (), knob: int = 0,
    *, nudge: bool = False,
) -> None:  # fmt: skip
    """Draw between the title row and the footer. With `nudge`, point out that nothing is selected yet.

    `knobs` are those of the selected offer, and `knob` is the index of the one that the arrow keys turn.
    """
    is_large = canvas.width >= WIDE_COLUMNS and canvas.height >= TALL_ROWS
    x, gap = (2, 1) if is_large else (1, 0)
    width = canvas.width - 2 * x
    controls = ChooserControls(view, knobs, knob, spacious=is_large)
    bottom = canvas.height - 1 - (controls.height + gap if controls.height else 0)
    draw_controls(canvas, Rect(x, bottom, width, controls.height), controls)
    promises = _promise_lines(canvas, product, min(width, TEXT_WIDTH_MAX))
    # The story is shortened so that every card can show its partition row and the selected card fits in full.
    needed = max(
        _list_height(canvas, product.cards, width, CardDetail.PARTITION, CardDetail.PARTITION), len(product.cards) + 6
    )
    spare = bottom - 1 - 4 * gap - len(promises) - 2 - needed
    story = _story_lines(view.story, min(width, TEXT_WIDTH_MAX), max(STORY_ROWS_MIN, spare))
    # Separate the sections if every card still fits in full. The spacing must not change with the selection.
    full_height = _list_height(
        canvas, [replace(offer, selected=False) for offer in product.cards], width, CardDetail.ALL, CardDetail.ALL
    )
    spacing = gap or int(3 + len(story) + len(promises) + full_height + 2 <= bottom)
    y = 1 + gap
    for line in story:
        canvas.put(x, y, line, canvas.palette.text, bold=True)
        y += 1
    y += spacing if story else 0
    canvas.heading(
        x, y, width, tr("chooser.promises-of", product=product.name) if product.name else tr("chooser.promises")
    )
    for row, spans in enumerate(promises, y + 1):
        canvas.put_spans(x, row, *spans)
    y += 1 + len(promises) + spacing
    _draw_heading(canvas, Rect(x, y, width, 1), view, product, nudge=nudge)
    area = Rect(x, y + 1 + gap, width, bottom - y - 1 - gap)
    if not (is_large and _draw_columns(canvas, area, product.cards)):
        _draw_list(canvas, area, product.cards)


def cap_label_spans(canvas: Canvas, label: CapLabel, *, long: bool = False) -> _SpanRow:
    """Return CP, AP or neither, in the colour of what it risks."""
    if label is CapLabel.UNKNOWN:
        return ()
    palette = canvas.palette
    colour = {CapLabel.CP: palette.unanswered, CapLabel.AP: palette.wrong}.get(label, palette.data)
    text = tr("chooser.neither") if long and label is CapLabel.NEITHER else tr(f"cards.label.{label.value}")
    return (Span(text, colour, bold=True),)


def _story_lines(story: str, width: int, rows: int) -> list[str]:
    if not story:
        return []
    return wrap_whole_sentences(story, width, rows) or wrap(story, width, rows)


def _promise_lines(canvas: Canvas, product: ProductChoice, width: int) -> list[_SpanRow]:
    palette = canvas.palette
    rows = (
        (tr("chooser.uptime-name"), palette.unanswered, product.uptime),
        (tr("chooser.correctness-name"), palette.wrong, product.correctness),
    )
    indent = max(text_width(name) for name, _, _ in rows) + 2
    return [
        (Span(pad("" if row else name, indent), colour, bold=True), Span(line, palette.text))
        for name, colour, text in rows
        for row, line in enumerate(wrap(text, width - indent))
    ]


def _draw_heading(canvas: Canvas, rect: Rect, view: ChooserView, product: ProductChoice, *, nudge: bool) -> None:
    title = tr("chooser.choose" if len(product.cards) > 1 else "chooser.only-one")
    if nudge and product.selected is None:
        canvas.heading(rect.x, rect.y, rect.width, title)
        keys = f"1–{len(product.cards)}"
        note = Span(f" {tr('chooser.choose-first', keys=keys)} ", canvas.palette.background, True, canvas.palette.you)
        canvas.put_right(rect.right - 1, rect.y, note)
    else:
        canvas.heading(
            rect.x, rect.y, rect.width, title, first_that_fits(rect.width - text_width(title) - 3, view.replicas)
        )


def _card_fields(offer: OfferCard, detail: CardDetail) -> Iterator[tuple[str, str]]:
    description = offer.card.description
    latency = offer.card.latency
    if detail >= CardDetail.PARTITION:
        yield tr("chooser.in-a-partition"), description.partition
    healthy = join_sentences(latency, description.healthy if detail is CardDetail.ALL else "")
    if detail >= CardDetail.LATENCY and healthy:
        yield tr("chooser.when-healthy"), healthy
    if detail >= CardDetail.SYSTEMS and description.systems:
        yield tr("chooser.real-systems"), description.systems
    if detail >= CardDetail.PARTITION and offer.differences:
        yield tr("chooser.settings"), offer.differences


def _name_spans(canvas: Canvas, offer: OfferCard, width: int) -> _SpanRow:
    """Return the card's key and name. Brackets mark the selection, so that it is visible without colour."""
    palette = canvas.palette
    name = clip(offer.name, width - 6)
    key = Span(f" {offer.key} ", palette.background, True, palette.you)
    return key, Span(f" [{name}]" if offer.selected else f" {name}", palette.text, bold=True)


def _cap_label(canvas: Canvas, offer: OfferCard) -> tuple[_SpanRow, str]:
    """Return the CAP label and what it means."""
    label = offer.card.label
    meaning = "" if label is CapLabel.UNKNOWN else tr(f"cards.meaning.{label.value}")
    return cap_label_spans(canvas, label, long=True), meaning


def _draw_card_background(canvas: Canvas, rect: Rect, offer: OfferCard) -> None:
    palette = canvas.palette
    if canvas.mode.coloured:
        canvas.fill(*rect, palette.chip if offer.selected else palette.area)
    canvas.set_click_target(rect, ("offer", offer.name))
    for y in range(rect.y, rect.bottom):
        canvas.put(rect.x, y, "▌" if offer.selected else "│", palette.you if offer.selected else palette.faint)


def _draw_columns(canvas: Canvas, area: Rect, cards: Sequence[OfferCard]) -> bool:
    """Draw the cards side by side with their fields aligned; return False, and draw nothing, if they do not fit."""
    width = min(COLUMN_WIDTH_MAX, (area.width + COLUMN_GAP) // len(cards) - COLUMN_GAP)
    if width < COLUMN_WIDTH_MIN:
        return False
    columns = [_column_blocks(canvas, offer, width - 3) for offer in cards]
    heights = [max(map(len, blocks)) for blocks in zip(*columns, strict=True)]
    height = 1 + sum(rows + 1 for rows in heights if rows)
    if height > area.height:
        return False
    for index, (offer, blocks) in enumerate(zip(cards, columns, strict=True)):
        if not offer.selected:  # only the selected card shows its last block, the mechanism
            blocks[-1] = []
        rect = Rect(
            area.x + index * (width + COLUMN_GAP), area.y, width, height - (0 if blocks[-1] else heights[-1] + 1)
        )
        _draw_card_background(canvas, rect, offer)
        y = rect.y + 1
        for block, rows in zip(blocks, heights, strict=True):
            for row, spans in enumerate(block, y):
                canvas.put_spans(rect.x + 2, row, *spans)
            y += rows + bool(rows)
    return True


def _column_blocks(canvas: Canvas, offer: OfferCard, width: int) -> list[list[_SpanRow]]:
    """Return the same number of blocks for every card; some may be empty."""
    palette = canvas.palette
    card = offer.card

    def lines(text: str, colour: str) -> list[_SpanRow]:
        return [(Span(line, colour),) for line in wrap(text, width)] if text else []

    def field(name: str, text: str) -> list[_SpanRow]:
        return [(Span(name, palette.muted, bold=True),), *lines(text, palette.text)] if text else []

    label, meaning = _cap_label(canvas, offer)
    warning = lines(tr("verdict.no-known-win") if offer.no_known_win else "", palette.unanswered)
    return [
        [
            _name_spans(canvas, offer, width),
            *lines(offer.strategy, palette.muted),
            *lines(offer.differences, palette.muted),
            *warning,
        ],
        [label, *lines(meaning, palette.data)] if label else [],
        field(tr("chooser.in-a-partition"), card.description.partition),
        field(tr("chooser.when-healthy"), card.latency),
        field(tr("chooser.real-systems"), card.description.systems),
        field(tr("chooser.mechanism"), card.description.healthy),
    ]


def _draw_list(canvas: Canvas, area: Rect, cards: Sequence[OfferCard]) -> None:
    """Draw the cards as a list: the selected one in full if possible, the others at one shared level of detail."""
    choices = [
        (selected, others)
        for selected in reversed(CardDetail)
        for others in reversed(CardDetail)
        if others <= min(selected, CardDetail.SYSTEMS)
    ]
    fit = (choice for choice in choices if _list_height(canvas, cards, area.width, *choice) <= area.height)
    selected, others = next(fit, choices[-1])
    gap = int(_list_height(canvas, cards, area.width, selected, others) + len(cards) - 1 <= area.height)
    index = next((index for index, offer in enumerate(cards) if offer.selected), 0)
    first = max(0, index + 1 - area.height)  # more offers than rows: the list follows the selection
    y = area.y
    for offer in cards[first : first + area.height]:
        lines = _list_lines(canvas, offer, area.width, selected if offer.selected else others)
        _draw_card_background(canvas, Rect(area.x, y, area.width, len(lines)), offer)
        if not offer.selected and len(lines) > 1:
            canvas.put(area.x, y, "┌", canvas.palette.faint)
            canvas.put(area.x, y + len(lines) - 1, "└", canvas.palette.faint)
        for row, spans in enumerate(lines, y):
            canvas.put_spans(area.x + 1, row, *spans)
        y += len(lines) + gap


def _list_height(
    canvas: Canvas, cards: Sequence[OfferCard], width: int, selected: CardDetail, others: CardDetail
) -> int:
    return sum(len(_list_lines(canvas, offer, width, selected if offer.selected else others)) for offer in cards)


def _list_lines(canvas: Canvas, offer: OfferCard, width: int, detail: CardDetail) -> list[_SpanRow]:
    palette = canvas.palette
    indent = max(text_width(tr(f"chooser.{name}")) for name in ("in-a-partition", "when-healthy", "real-systems")) + 2
    lines = [_list_title_line(canvas, offer, width - 2)]
    for name, text in _card_fields(offer, detail):
        for row, line in enumerate(wrap(text, width - indent - 2)):
            lines.append((Span(pad("" if row else f" {name}", indent + 1), palette.muted), Span(line, palette.text)))
    return lines


def _list_title_line(canvas: Canvas, offer: OfferCard, width: int) -> _SpanRow:
    """Return a card's title: name and strategy on the left, CAP label on the right.

    If space is short, the strategy is dropped first, then the label's meaning.
    """
    palette = canvas.palette
    left = _name_spans(canvas, offer, width // 2)
    if offer.no_known_win:
        left += (Span(f"  {tr('verdict.no-known-win')}", palette.unanswered),)
    label, meaning = _cap_label(canvas, offer)
    right = (*label, Span(first_that_fits(width - spans_width((*left, *label)) - 2, f"  {meaning}"), palette.data))
    if offer.strategy:
        left += (Span(first_that_fits(width - spans_width((*left, *right)) - 2, f"  {offer.strategy}"), palette.muted),)
    space = width - spans_width((*left, *right))
    rule = f" {'─' * (space - 2)} " if space > 3 else " " * space  # separates cards that have no row between them
    return (*left, Span(rule, palette.dim), *right)
