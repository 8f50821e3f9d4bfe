"""The move bar (remaining attention, and each verb's key, name and cost), and the playground's action bar."""

from __future__ import annotations

from dataclasses import dataclass, replace

from capgame.i18n import tr
from capgame.levels.sections.display import ScreenDetail
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.palette import DARK_PALETTE, Palette
from capgame.render.state import RenderState
from capgame.views.shift.view import AttentionView, ShiftView, VerbView


def draw_move_bar(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw the attention and the verbs: on separate rows if they fit that way, otherwise in one flow."""
    palette = canvas.palette
    canvas.fill(0, 0, canvas.width, canvas.height, palette.surface)
    verb_layout = _layout_verbs(view, canvas.width, wide=canvas.width >= 100 and canvas.height >= 2)
    canvas.put_spans(1, 0, *_attention_spans(palette, view, labelled=not verb_layout.terse), bg=palette.surface)
    if view.attention.most and not view.verbs:
        canvas.put_right(
            canvas.width - 2,
            0,
            Span(tr("screens.no-verbs"), palette.muted),
            bg=palette.surface,
        )
    for verb, (x, y) in zip(verb_layout.verbs, verb_layout.positions, strict=True):
        verb = verb._replace(key=state.key_labels.get(verb.key, verb.key))
        if y < canvas.height:
            spans = _verb_spans(palette, _simplify_verb(verb, view), with_help=verb_layout.with_help)
            canvas.put_spans(x, y, *spans)


def move_bar_height(view: ShiftView, width: int, *, wide: bool) -> int:
    """Return the rows that the bar needs: 0 without moves, and at least two in a `wide`, detailed view."""
    if view.is_playground:  # its moves are in a menu
        return 0
    if not view.verbs and (view.is_simple or not view.attention.most):
        return 0
    return max(2 if wide and not view.is_simple else 1, _layout_verbs(view, width, wide=wide).rows)


@dataclass(frozen=True, slots=True)
class _VerbLayout:
    """The (x, y) position of each verb in the move bar."""

    verbs: tuple[VerbView, ...]
    positions: tuple[tuple[int, int], ...]
    with_help: bool  # each verb is followed by its help text
    rows: int
    terse: bool = False  # without the attention's label and the undoing verbs


def _layout_verbs(view: ShiftView, width: int, *, wide: bool) -> _VerbLayout:
    """Return the first layout that fits: with help texts, without them, or starting beside the attention."""
    if view.is_simple:
        return _layout_simple_verbs(view, width)
    max_rows = gap = 2 if wide else 1
    inline_x = 1 + _attention_width(view) + 1 + gap
    candidates = (
        [(1, 1, True), (1, 1, False), (inline_x, 0, False)] if wide else [(inline_x, 0, True), (inline_x, 0, False)]
    )
    layouts = [_flow_verbs(view, width, x, y, gap, with_help=with_help) for x, y, with_help in candidates]
    return next((verb_layout for verb_layout in layouts if verb_layout.rows <= max_rows), layouts[-1])


def _layout_simple_verbs(view: ShiftView, width: int) -> _VerbLayout:
    """Lay the verbs out beside the attention, in as much detail as one row holds: a note hides a second row."""
    inline_x = 1 + spans_width(_attention_spans(DARK_PALETTE, view)) + 2
    described = _flow_verbs(view, width, inline_x, 0, 2, with_help=True)
    if described.rows == 1:
        return described
    verb_layout = _flow_verbs(view, width, inline_x, 0, 1, with_help=False)
    if verb_layout.rows == 1:
        return verb_layout
    paid = replace(view, verbs=tuple(verb for verb in view.verbs if not verb.undoes))
    inline_x = 1 + spans_width(_attention_spans(DARK_PALETTE, view, labelled=False)) + 1
    terse = replace(_flow_verbs(paid, width, inline_x, 0, 1, with_help=False), terse=True)
    return terse if terse.rows == 1 else verb_layout


def _attention_width(view: ShiftView) -> int:
    """Return the attention's width including a refill countdown, so that the verbs never shift."""
    capacity = view.attention.most
    refilling = AttentionView(capacity - 1, capacity, 10_000_000) if capacity else view.attention
    return spans_width(_attention_spans(DARK_PALETTE, replace(view, attention=refilling)))


def _flow_verbs(view: ShiftView, width: int, x: int, y: int, gap: int, *, with_help: bool) -> _VerbLayout:
    """Place the verbs left to right from (x, y), wrapping at `width`."""
    positions = []
    widths = [
        spans_width(_verb_spans(DARK_PALETTE, _simplify_verb(verb, view), with_help=with_help)) for verb in view.verbs
    ]
    for index, verb_width in enumerate(widths):
        # a verb and its undo share a key and a row
        followed_by_undo = any(verb.undoes for verb in view.verbs[index + 1 : index + 2])
        if x + verb_width + (gap + widths[index + 1] if followed_by_undo else 0) > width and x > 1:
            x, y = 1, y + 1
        positions.append((x, y))
        x += verb_width + gap
    return _VerbLayout(view.verbs, tuple(positions), with_help, y + 1)


def _attention_spans(palette: Palette, view: ShiftView, *, labelled: bool = True) -> list[Span]:
    attention = view.attention
    if not attention.most:  # the player can only watch this level
        return []
    if not view.shows(ScreenDetail.ATTENTION):
        return [Span(tr("display.moves"), palette.you, bold=True)]
    missing = max(0, attention.most - attention.have)
    spans = [
        Span(tr("screens.attention-head") + " " if labelled else "", palette.you, bold=True),
        Span("◆" * attention.have, palette.you, bold=True),
        Span("◇" * missing, palette.dim),
    ]
    too_late = view.is_simple and view.now + (attention.refill_in_us or 0) > view.duration
    if missing and attention.refill_in_us is not None and not too_late:
        spans.append(Span(" " + tr("screens.refill-in", seconds=-(-attention.refill_in_us // 1000000)), palette.muted))
    return spans


def _simplify_verb(verb: VerbView, view: ShiftView) -> VerbView:
    if not view.is_simple:
        return verb
    cost = verb.cost if view.shows(ScreenDetail.ATTENTION) else 0
    return verb._replace(cost=cost, new=False, help=verb.brief)


def _verb_spans(palette: Palette, verb: VerbView, *, with_help: bool) -> list[Span]:
    """Return a verb's key, name and cost. An undo verb shares the previous verb's key: `d drain ◆ / undrain`."""
    meta = ("verb", verb.verb)
    name = f"{verb.verb} ({verb.of})" if verb.of else verb.verb
    new = [Span(" " + tr("screens.new"), palette.ok, True, palette.surface, meta)] if verb.new else []
    help_spans = [Span(f" {verb.help} ", palette.muted, False, palette.surface, meta)] if with_help else []
    if verb.undoes:
        return [
            Span("/", palette.muted, False, palette.surface, meta),
            Span(f" {name} ", palette.text, False, palette.surface, meta),
            *help_spans,
        ]
    if not verb.affordable or verb.closed:
        return [
            Span(f" {verb.key} ", palette.muted, False, palette.panel, meta),
            Span(f" {name} ", palette.muted, False, palette.surface, meta),
            Span("◆" * verb.cost, palette.dim, False, palette.surface, meta),
            *new,
            *help_spans,
        ]
    return [
        Span(f" {verb.key} ", palette.background, True, palette.you, meta),
        Span(f" {name} ", palette.text, False, palette.surface, meta),
        Span("◆" * verb.cost, palette.you, False, palette.surface, meta),
        *new,
        *help_spans,
    ]


def draw_action_bar(canvas: Canvas, view: ShiftView, state: RenderState) -> None:  # noqa: ARG001 (common signature)
    """Draw as many of the playground's actions as fit. The last one, which leads to all others, is always drawn."""
    palette = canvas.palette
    canvas.fill(0, 0, canvas.width, canvas.height, palette.surface)
    chips = [action_spans(palette, state.key_labels.get(key, key), label) for key, label in state.actions]
    while len(chips) > 1 and sum(map(spans_width, chips)) > canvas.width - 1:
        del chips[-2]
    gap = min(2, (canvas.width - 1 - sum(map(spans_width, chips))) // max(1, len(chips)))
    x = 1
    for chip in chips:
        x = canvas.put_spans(x, 0, *chip, bg=palette.surface) + gap


def action_spans(palette: Palette, key: str, label: str) -> tuple[Span, Span]:
    target = ("key", key.partition("–")[0])  # a click on a range of keys presses the first
    return Span(f" {key} ", palette.background, True, palette.you, target), Span(f" {label} ", meta=target)
