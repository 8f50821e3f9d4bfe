"""The headline: a tag and a sentence that say what is broken and who is affected, followed by suggested keys.

A red tag means trouble, an amber one a fault that fails no request, and a green one a move that has worked. Blue means
calm, or a question to the player. A superseded tag is plain grey text. Text after a line break starts a new row under
the tag. In a question, that row previews the selected answer, and the keys go beside the question itself.

Text that the player did not ask for is cut to two lines, after a sentence if possible, and a key shows the rest.
"""

from __future__ import annotations

from math import ceil
from typing import NamedTuple

from capgame.i18n import join_sentences, tr, tr_lazy
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.palette import DARK_PALETTE, Palette
from capgame.render.state import RenderState
from capgame.render.text import clip, first_sentences, last_cells, text_width, unwrap, wrap, wrap_document
from capgame.values.units import SECOND_US, format_duration
from capgame.views.claims import Healthy
from capgame.views.shift.view import Headline, KeySuggestion, ShiftView

MAX_TEXT_ROWS = 2
MORE_SUGGESTION = KeySuggestion("!", tr_lazy("game.more"))
_SUGGESTION_GAP = "  "


class HeadlineText(NamedTuple):
    """The first line goes beside the tag, and the others use the full width."""

    lines: list[str]
    is_cut: bool = False


def headline_text(view: ShiftView, state: RenderState, width: int) -> HeadlineText:
    """Wrap the current headline to `width`. One that is no prompt and may not take more rows is cut short."""
    headline = state.headline or view.headline
    if headline.is_preview:
        return HeadlineText(_wrap_preview(headline, width))
    if headline.makes_room or state.headline_is_prompt:
        return HeadlineText(_wrap_paragraphs(headline, width, keeps_all=headline.makes_room))
    lines = _wrap_paragraphs(headline, width, keeps_all=True)
    return HeadlineText(lines) if len(lines) <= MAX_TEXT_ROWS else _shorten(headline, state, width)


def headline_height(view: ShiftView, state: RenderState, width: int) -> int:
    """Return the rows that the headline needs.

    Only the keys of a question get extra rows; others may be dropped, because the footer repeats them.
    """
    headline, text = state.headline, headline_text(view, state, width)
    if headline is None or not _must_show_keys(headline) or _inline_keys_row(headline, text, width) is not None:
        return len(text.lines)
    return len(text.lines) + len(_wrap_suggestions(headline.suggestions, width))


def wants_spare_row(view: ShiftView, state: RenderState, width: int) -> bool:
    """Return whether the headline has a note, or an age that doesn't fit after its text."""
    headline = state.headline or view.headline
    if headline.note:
        return True
    if not headline.age_us:
        return False
    text = headline_text(view, state, width)
    return text.is_cut or 1 + text_width(text.lines[-1] + _age_text(headline)) > width


def draw_headline(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw the headline's tag and text, its note if there is room, and then its age or its suggested keys."""
    headline = state.headline or view.headline
    headline = headline._replace(suggestions=_rebound(headline.suggestions, state))
    palette, width = canvas.palette, canvas.width
    tag = _tag_text(headline, width)
    tag_width = text_width(tag)
    visible_width = tag_width if state.reduced_motion else round(tag_width * min(1.0, max(0.0, state.tag_progress)))
    canvas.put(1, 0, last_cells(tag, visible_width), *_tag_colours(palette, headline), bold=headline.mood != "past")
    text = headline_text(view, state, width)
    end = 0
    for row, line in enumerate(text.lines):
        end = canvas.put(1 if row else _text_x(headline, width), row, line, palette.text)
    if text.is_cut and state.offers_more:
        more = _suggestion_spans(palette, _rebound((MORE_SUGGESTION,), state))
        end = canvas.put_spans(end + bool(text.lines[-1]), len(text.lines) - 1, *more)
    has_spare_row = len(text.lines) < canvas.height
    if headline.note and has_spare_row and not (headline.suggestions and _must_show_keys(headline)):
        canvas.put_right(width - 2, canvas.height - 1, Span(headline.note, palette.you, bold=True))
    if headline.age_us:  # it is superseded, and so are its suggestions
        age = _age_text(headline)
        x = 0 if has_spare_row else min(end, width - text_width(age))
        canvas.put(x, min(len(text.lines), canvas.height - 1), age, palette.muted)
    elif headline.suggestions:
        _draw_suggestions(canvas, headline, text, end)


def _age_text(headline: Headline) -> str:
    return " " + tr("screens.ago", since=format_duration(ceil(headline.age_us / SECOND_US) * SECOND_US))


def _tag_colours(palette: Palette, headline: Headline) -> tuple[str, str | None]:
    if headline.mood == "past":
        return palette.muted, None
    if headline.mood != "trouble":
        return palette.background, palette.ok if headline.mood == "good" else palette.you
    serves_all = any(isinstance(claim, Healthy) for claim in headline.claims)
    return palette.background, palette.unanswered if serves_all else palette.fault


def _draw_suggestions(canvas: Canvas, headline: Headline, text: HeadlineText, text_end: int) -> None:
    """Draw the suggested keys beside the text, or else below it, or else as many as fit after `text_end`."""
    palette = canvas.palette
    width = canvas.width
    suggestions = headline.suggestions
    below = len(text.lines)
    if (row := _inline_keys_row(headline, text, width)) is not None:
        canvas.put_right(width - 1, row, *_suggestion_spans(palette, suggestions))
    elif below < canvas.height:
        for y, keys in enumerate(_wrap_suggestions(suggestions, width), below):
            canvas.put_spans(1, y, *_suggestion_spans(palette, keys))
    else:
        while suggestions and text_end + 2 + _suggestions_width(suggestions) > width:
            suggestions = suggestions[:-1]
        canvas.put_right(width - 1, below - 1, *_suggestion_spans(palette, suggestions))


def _rebound(suggestions: tuple[KeySuggestion, ...], state: RenderState) -> tuple[KeySuggestion, ...]:
    return tuple(KeySuggestion(state.active_key_labels.get(key, key), label) for key, label in suggestions)


def _must_show_keys(headline: Headline) -> bool:
    """Return whether the headline's suggested keys must be shown even if they need a row of their own."""
    if headline.is_preview:  # the footer has Enter and Tab
        return False
    return headline.mood == "you" or headline.makes_room


def _tag_text(headline: Headline, width: int) -> str:
    return clip(f" {headline.tag} ", max(3, width * 3 // 5))


def _text_x(headline: Headline, width: int) -> int:
    return text_width(_tag_text(headline, width)) + 2


def _wrap_beside_tag(text: str, headline: Headline, width: int) -> list[str]:
    indent = _text_x(headline, width) - 1
    first, *rest = wrap(f"{'#' * (indent - 1)} {text}", width - 2)  # one word stands in for the tag
    return [first[indent - 1 :].lstrip(), *rest]


def _wrap_paragraphs(headline: Headline, width: int, *, keeps_all: bool) -> list[str]:
    """Unless `keeps_all`, a paragraph after the first keeps only the sentences that fit in one row."""
    first, *rest = str(headline.sentence).split("\n")
    lines = _wrap_beside_tag(first, headline, width)
    for part in rest:
        lines += wrap(part if keeps_all else first_sentences(part, width - 2), width - 2)
    return lines


def _wrap_preview(headline: Headline, width: int) -> list[str]:
    """Keep the whole sentences that fit in two rows. A warning (`makes_room`) keeps them all."""
    text = str(headline.sentence)
    lines = _wrap_beside_tag(text, headline, width)
    while len(lines) > MAX_TEXT_ROWS and not headline.makes_room:
        shorter = first_sentences(text, text_width(text) - 1)
        if text_width(shorter) >= text_width(text):
            break
        text = shorter
        lines = _wrap_beside_tag(text, headline, width)
    return lines


def _shorten(headline: Headline, state: RenderState, width: int) -> HeadlineText:
    """Run the paragraphs together. If that is not enough, keep the sentences that leave room for the hint."""
    text = join_sentences(*str(headline.sentence).split("\n"))
    lines = _wrap_beside_tag(text, headline, width)
    if len(lines) <= MAX_TEXT_ROWS:
        return HeadlineText(lines)
    room = width - 1 - _suggestions_width(_rebound((MORE_SUGGESTION,), state))
    while text_width(unwrap(lines[1:])) > room:
        shorter = first_sentences(text, text_width(text) - 1)
        if text_width(shorter) >= text_width(text):
            break
        text, lines = shorter, _wrap_beside_tag(shorter, headline, width)
    return HeadlineText([lines[0], "".join(wrap_document(unwrap(lines[1:]), room, 1))], is_cut=True)


def _inline_keys_row(headline: Headline, text: HeadlineText, width: int) -> int | None:
    """Return the row at whose end the suggestions fit (the question's or the last), or None."""
    question, has_preview, _ = str(headline.sentence).partition("\n")
    row = len(text.lines) - 1
    if has_preview:
        row = min(row, len(_wrap_beside_tag(question, headline, width)) - 1)
    if text.is_cut:
        return None
    end = (1 if row else _text_x(headline, width)) + text_width(text.lines[row])
    return row if end + 2 + _suggestions_width(headline.suggestions) <= width else None


def suggestions_fit(suggestions: tuple[KeySuggestion, ...], width: int) -> bool:
    """Return whether the suggestions fit in one row of `width` cells."""
    return 1 + _suggestions_width(suggestions) <= width


def _wrap_suggestions(suggestions: tuple[KeySuggestion, ...], width: int) -> list[tuple[KeySuggestion, ...]]:
    rows: list[tuple[KeySuggestion, ...]] = []
    for suggestion in suggestions:
        if rows and suggestions_fit((*rows[-1], suggestion), width + len(_SUGGESTION_GAP)):
            rows[-1] += (suggestion,)
        else:
            rows.append((suggestion,))
    return rows


def _suggestions_width(suggestions: tuple[KeySuggestion, ...]) -> int:
    return spans_width(_suggestion_spans(DARK_PALETTE, suggestions))


def _suggestion_spans(palette: Palette, suggestions: tuple[KeySuggestion, ...]) -> list[Span]:
    """Return a key and a label for each suggestion."""
    spans = []
    for suggestion in suggestions:
        meta = ("key", suggestion.key)
        spans += [
            Span(f" {suggestion.key} " if suggestion.key else "", palette.background, True, palette.you, meta),
            Span(f" {suggestion.label}{_SUGGESTION_GAP}", palette.you, meta=meta),
        ]
    return spans
