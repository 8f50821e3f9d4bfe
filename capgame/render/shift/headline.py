"""The headline: a tag and a sentence that say what is broken and who is affected, followed by suggested keys.

A red tag means trouble; a blue one means calm, or a question to the player. The "you can" suggestions list options,
never the solution. Text after a line break starts a new row under the tag. In a question, that row previews the
selected answer, and the keys go beside the question itself.
"""

from __future__ import annotations

from math import ceil
from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.palette import DARK_PALETTE, Palette
from capgame.render.state import RenderState
from capgame.render.text import clip, first_sentences, last_cells, text_width, unwrap, wrap
from capgame.values.units import SECOND_US, format_duration
from capgame.views.shift.view import Headline, KeySuggestion, ShiftView

_SUGGESTION_GAP = "  "


def reserved_headline_height(view: ShiftView, state: RenderState, width: int, min_height: int) -> int:
    """Return the rows to reserve for the headline.

    Text addressed to the player is always shown in full, over the top of the map if necessary. So are the answers to a
    question; other suggestions may be dropped, because the footer repeats them.
    """
    override = state.headline
    if override is None:  # a status headline may drop whole sentences, but never truncates one
        lines = _wrap_headline(view.headline, width)
        last = _limit_rows(lines, min_height)[-1]
        max_width = width - 1 - last.x
        return min_height if text_width(first_sentences(last.text, max_width)) <= max_width else len(lines)
    return max(
        min_height, headline_height(override if _must_show_keys(override) else override._replace(suggestions=()), width)
    )


class _HeadlineRow(NamedTuple):
    """One row of the headline's text and the column in which it starts."""

    x: int
    text: str


def draw_headline(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw the tag, the sentence and the suggestions.

    The age of a superseded headline goes under the tag, so that the text does not move while it is being read.
    """
    headline = state.headline or view.headline
    if key_labels := state.active_key_labels:
        rebound = tuple(
            suggestion._replace(key=key_labels.get(suggestion.key, suggestion.key))
            for suggestion in headline.suggestions
        )
        headline = headline._replace(suggestions=rebound)
    palette = canvas.palette
    width = canvas.width
    rows = canvas.height
    tag = _tag_text(headline, width)
    colour = palette.fault if headline.mood == "trouble" else palette.you
    tag_width = text_width(tag)
    visible_width = tag_width if state.reduced_motion else round(tag_width * min(1.0, max(0.0, state.tag_progress)))
    canvas.put(1, 0, last_cells(tag, visible_width), palette.background, colour, bold=True)
    if headline.age_us:
        age = tr("screens.ago", since=format_duration(ceil(headline.age_us / SECOND_US) * SECOND_US))
        canvas.put(max(0, tag_width - text_width(age)), 1, age, palette.muted)
    lines = _wrap_headline(headline, width)
    keys_row = _inline_keys_row(headline, width)
    suggestions = headline.suggestions
    if suggestions and len(lines) < rows and keys_row is None:
        # A single suggestion only continues the game, so it gets no "you can".
        label = tr("screens.you-can") if len(suggestions) > 1 else ""
        key_rows = _wrap_suggestions(suggestions, width)
        x = max(1, min(lines[0].x, width - text_width(label) - max(map(_suggestions_width, key_rows))))
        x = canvas.put(x, len(lines), label, palette.muted)
        for y, keys in enumerate(key_rows, len(lines)):
            canvas.put_spans(x, y, *_suggestion_spans(palette, keys))
        suggestions = ()
    keys_row = min(len(lines), rows) - 1 if keys_row is None else keys_row
    for row, line in enumerate(_limit_rows(lines, rows)):
        max_width = width - 1 - line.x
        if row == keys_row and suggestions:
            suggestions = _inline_suggestions(headline, max_width - text_width(line.text))
            canvas.put_right(width - 1, row, *_suggestion_spans(palette, suggestions))
            max_width -= _suggestions_width(suggestions) + 1
        canvas.put(line.x, row, clip(first_sentences(line.text, max_width), max(1, max_width)), palette.text)


def headline_height(headline: Headline, width: int) -> int:
    """Return the rows that a headline needs, at least two. Only the keys of a question or an alert get extra rows."""
    keys_need_row = (
        _must_show_keys(headline) and bool(headline.suggestions) and _inline_keys_row(headline, width) is None
    )
    return max(
        2, len(_wrap_headline(headline, width)) + keys_need_row * len(_wrap_suggestions(headline.suggestions, width))
    )


def _must_show_keys(headline: Headline) -> bool:
    return headline.mood == "you" or headline.offers_moves


def _tag_text(headline: Headline, width: int) -> str:
    return clip(f" {headline.tag} ", max(3, width * 3 // 5))


def _wrap_headline(headline: Headline, width: int) -> list[_HeadlineRow]:
    """Wrap the paragraphs beside the tag. After a single line break, text uses the full width.

    That text keeps only the sentences that fit in one row, unless the map makes room for it.
    """
    x = 1 + text_width(_tag_text(headline, width)) + 1
    first, *rest = str(headline.sentence).split("\n")
    paragraph_width = max(1, width - x - 2)
    lines = [_HeadlineRow(x, line) for line in wrap(first, paragraph_width) or [""]]
    for index, part in enumerate(rest):
        if index and not rest[index - 1]:  # a blank line starts a new paragraph beside the tag
            lines += [_HeadlineRow(x, line) for line in wrap(part, paragraph_width)]
        elif part:
            text = part if headline.makes_room else first_sentences(part, width - 2)
            lines += [_HeadlineRow(1, line) for line in wrap(text, width - 2)]
    return lines


def _inline_keys_row(headline: Headline, width: int) -> int | None:
    """Return the row at whose end the suggestions fit (the question's or the last), or None."""
    if headline.offers_moves:
        return None
    lines = _wrap_headline(headline, width)
    question_row = (
        max(row for row, line in enumerate(lines) if line.x == lines[0].x) if "\n" in headline.sentence else -1
    )
    row = len(lines) - 1 if question_row < 0 else question_row
    fits = lines[row].x + text_width(lines[row].text) + 2 + _suggestions_width(headline.suggestions) <= width
    return row if fits and (question_row >= 0 or row > 0) else None


def _limit_rows(lines: list[_HeadlineRow], rows: int) -> list[_HeadlineRow]:
    """Keep at most `rows` lines. The last one receives the rest of its paragraph, unwrapped."""
    if len(lines) <= rows:
        return lines
    last = lines[rows - 1]
    rest = unwrap(line.text for line in lines[rows - 1 :] if line.x == last.x)
    return [*lines[: rows - 1], _HeadlineRow(last.x, rest)]


def _inline_suggestions(headline: Headline, max_width: int) -> tuple[KeySuggestion, ...]:
    """Return the suggestions to show beside the text: all answers to a question, otherwise as many as fit."""
    kept = headline.suggestions
    while kept and headline.mood != "you" and _suggestions_width(kept) >= max_width:
        kept = kept[:-1]
    return kept


def suggestions_fit(suggestions: tuple[KeySuggestion, ...], width: int) -> bool:
    """Return whether the suggestions fit in one row of `width` cells."""
    return 1 + text_width(tr("screens.you-can")) + _suggestions_width(suggestions) <= width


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
