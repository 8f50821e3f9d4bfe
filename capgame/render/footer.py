"""The footer: a row of hints for the keys that are currently bound."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.palette import Palette
from capgame.render.state import RenderState

_KEY_SEPARATORS = frozenset(" –")  # between the keys of one label, as in "- +" or "1–3"


def draw_footer(canvas: Canvas, state: RenderState) -> None:
    """Draw the state's key hints in the last row of `canvas`."""
    footer = state.canvas(canvas.width, 1)
    draw_key_hints(footer, state.keys)
    canvas.paste(0, canvas.height - 1, footer)


def draw_key_hints(canvas: Canvas, keys: Iterable[tuple[str, str]]) -> int:
    """Draw as many (key, label) hints as fit, in order, and return the first free column.

    The spacing is reduced if that makes all of them fit.
    """
    palette = canvas.palette
    canvas.fill(0, 0, canvas.width, canvas.height, palette.panel)
    hints = [hint_spans(palette, split_keys(key_label, canvas.key_labels), label) for key_label, label in keys]
    needed = sum(map(spans_width, hints)) + 1
    gaps = len(hints) - 1
    default_gap = 3 if canvas.width >= 100 else 2
    spacing = next(
        (candidate for candidate in range(default_gap, 0, -1) if needed + candidate * gaps < canvas.width), default_gap
    )
    x = 1
    for parts in hints:
        if x + spans_width(parts) >= canvas.width:
            break
        x = canvas.put_spans(x, 0, *parts, bg=palette.panel) + spacing
    return x


def key_hint_spans(canvas: Canvas, key_label: str, label: str) -> list[Span]:
    """Return the spans of one hint: the key, then its label."""
    return hint_spans(canvas.palette, split_keys(key_label, canvas.key_labels), label)


def hint_spans(palette: Palette, keys: Iterable[str], label: str) -> list[Span]:
    parts = [Span(key, palette.you, bold=True, meta=None if key in _KEY_SEPARATORS else ("key", key)) for key in keys]
    return [*parts, Span(f" {label}", palette.muted, meta=parts[-1].meta)]


def split_keys(key_label: str, key_labels: Mapping[str, str]) -> list[str]:
    """Split a key label into clickable keys (`[]` is two), and apply the player's key bindings to each."""
    keys = [key_label] if any(map(str.isalpha, key_label)) else list(key_label)
    return [key_labels.get(key, key) for key in keys]
