"""Styled text that wraps and can be selected.

Textual's `Static` breaks Chinese at the wrong places, passes control characters on to the terminal, and cannot indent
what wraps beside a label. `render/flow.py` does the wrapping instead.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import lru_cache
from itertools import takewhile
from typing import TYPE_CHECKING, cast

from rich.console import JustifyMethod
from rich.segment import Segment
from rich.style import Style as RichStyle
from rich.text import Text as RichText
from textual import events
from textual.css.styles import RulesMap
from textual.geometry import Offset
from textual.selection import Selection
from textual.strip import Strip
from textual.style import Style
from textual.visual import RenderOptions, Visual
from textual.widget import Widget

from capgame.render.canvas import ClickTarget, Span
from capgame.render.flow import COLUMN, RULE, Flow, Line, Piece, StyledText, flatten, join_styled
from capgame.render.glyphs import RenderMode, to_ascii
from capgame.tui.textual_internals.common import measure_again
from capgame.tui.widgets.appearance import Appearance
from capgame.tui.widgets.canvas_widget import click_target
from capgame.tui.widgets.scrolling import ScrollArea

if TYPE_CHECKING:
    from capgame.tui.widgets.game_screen import GameContext


class Text(Widget):
    """Strings and spans, as wide as the layout allows and as tall as they need. Empty text takes no rows.

    A span's colours are names of `Palette` fields, such as `"muted"`, or else `#rrggbb`. What a span leaves open comes
    from the stylesheet.
    """

    FLOW = Flow

    def __init__(self, *text: StyledText, id: str | None = None, classes: str | None = None) -> None:  # noqa: A002
        super().__init__(id=id, classes=classes)
        self.set_reactive(Widget.auto_links, False)
        self._spans = [*flatten(text)]
        self._wrapped = WrappedText(self._spans, self, self.FLOW)

    @property
    def plain(self) -> str:
        return self._wrapped.flow.plain

    def update(self, *text: StyledText) -> None:
        spans = [*flatten(text)]
        if spans != self._spans:
            before = self.plain
            self._spans, self._wrapped = spans, WrappedText(spans, self, self.FLOW)
            if self.is_attached and self in self.screen.selections and self.plain != before:
                self.screen.clear_selection()  # it would mark other words
            measure_again(self)

    def scroll_to_target(self, target: ClickTarget) -> None:
        """If the text has this click target, scroll to as much of the text as fits with the target in view."""
        lines = self._wrapped.flow.lines(self.size.width) if self.size.width else []
        rows = [y for y, line in enumerate(lines) if any(piece.span.meta == target for piece in line.pieces)]
        area = next((node for node in self.ancestors if isinstance(node, ScrollArea)), None)
        if rows and area is not None:
            parents = takewhile(lambda node: node is not area, self.ancestors)
            whole = self.virtual_region.translate(
                sum((cast("Widget", node).virtual_region.offset for node in parents), Offset())
            )
            area.scroll_to_region(whole, animate=False, immediate=True)
            area.scroll_to_region(whole._replace(y=whole.y + rows[0], height=len(rows)), animate=False, immediate=True)

    def render(self) -> Visual:
        return self._wrapped

    def get_selection(self, selection: Selection) -> tuple[str, str]:
        """Return what is highlighted. `Selection.extract` fails if the text has shrunk since a drag began."""
        lines = ((line, selection.get_span(y)) for y, line in enumerate(self.plain.split("\n")))
        return "\n".join(line[span[0] : None if span[1] < 0 else span[1]] for line, span in lines if span), "\n"

    def on_click(self, event: events.Click) -> None:
        if click_target(event.style) is not None:
            event.prevent_default()  # a double click would select the whole text

    def on_mouse_move(self, event: events.MouseMove) -> None:
        self._hover(click_target(event.style))

    def on_leave(self) -> None:
        self._hover(None)

    def _hover(self, target: ClickTarget | None) -> None:
        if target != self._wrapped.hovered:
            self._wrapped.hovered = target
            self.refresh()


class WrappedText(Visual):
    """What a `Text` shows. It can also be a part of a list or a table, which is then the `owner`."""

    def __init__(self, text: StyledText, owner: Widget, flow: type[Flow] = Flow) -> None:
        self.flow, self._owner = flow(text), owner
        self.hovered: ClickTarget | None = None  # is underlined

    def get_optimal_width(self, rules: RulesMap, container_width: int) -> int:  # noqa: ARG002 (Textual's)
        return self.flow.width

    def get_height(self, rules: RulesMap, width: int) -> int:  # noqa: ARG002 (Textual's)
        return len(self.flow.lines(width))

    def render_strips(self, width: int, height: int | None, style: Style, options: RenderOptions) -> list[Strip]:
        appearance = cast("GameContext", self._owner.app).appearance
        lines = self.flow.lines(width)[:height]
        return [Strip(self._segments(line, style.rich_style, options.selection, appearance)) for line in lines]

    def to_rich(self, width: int, justify: JustifyMethod) -> RichText:
        appearance = cast("GameContext", self._owner.app).appearance
        lines = (self._segments(line, RichStyle(), None, appearance) for line in self.flow.lines(width))
        texts = (RichText.assemble(*((part.text, part.style or "") for part in line)) for line in lines)
        return RichText("\n", justify=justify, no_wrap=True).join(texts)

    def _segments(
        self, line: Line, base: RichStyle, selection: Selection | None, appearance: Appearance
    ) -> Iterator[Segment]:
        selected = None if selection is None else selection.get_span(line.paragraph)
        for piece in line.pieces:
            for span, offset in _highlight(piece, *selected) if selected else (piece,):
                fg, bg = (getattr(appearance.palette, colour or "", colour) for colour in (span.fg, span.bg))
                position = None if offset is None else (offset, line.paragraph)
                is_hovered = span.meta is not None and span.meta == self.hovered
                text = to_ascii(span.text) if appearance.ink is RenderMode.ASCII else span.text
                yield Segment(text, _style(base, fg, bg, span.bold, is_hovered, span.meta, position))


def heading(title: StyledText, note: StyledText = "") -> StyledText:
    """Return `TITLE ──────── note`. A plain title is bold, and a plain note muted."""
    return [_styled(title, "text", bold=True), RULE, _styled(note, "muted")]


def facts(rows: Iterable[tuple[StyledText, StyledText]], separator: str = "\n") -> StyledText:
    """Return a line for each (label, text) whose text is not empty. Plain labels are muted."""
    return join_styled(separator, ([_styled(label, "muted"), COLUMN, text] for label, text in rows if text))


def key_cap(key: str, meta: ClickTarget | None = None) -> Span:
    """Return a key in reverse video. Clicking it presses the key, unless it has another target."""
    return Span(f" {key} ", "background", True, "you", meta or ("key", key))


def stars(count: int, hollow: int = 0) -> StyledText:
    """Return three stars, `count` of them earned. Of those, `hollow` were won by rewinding."""
    solid = Span("★" * (count - hollow), "text", bold=True)
    return [solid, Span("✧" * hollow, "ok", bold=True), Span("☆" * (3 - count), "dim")]


def _styled(text: StyledText, colour: str, *, bold: bool = False) -> StyledText:
    return text if isinstance(text, list | tuple) else Span(str(text), colour, bold)


def _highlight(piece: Piece, start: int, end: int) -> Iterator[Piece]:
    """Split a piece where the selection starts and ends. An `end` of -1 is the end of the paragraph."""
    span, offset = piece
    if offset is None:
        yield piece
        return
    first, last = max(0, start - offset), len(span.text) if end < 0 else max(0, end - offset)
    selected = span._replace(fg="background", bg="data")
    for part, begin, stop in ((span, 0, first), (selected, first, last), (span, last, None)):
        if text := span.text[begin:stop]:
            yield Piece(part._replace(text=text), offset + begin)


@lru_cache(4096)
def _style(
    base: RichStyle, fg: str | None, bg: str | None, bold: bool, underline: bool, target: ClickTarget | None,
    position: tuple[int, int] | None,
) -> RichStyle:  # fmt: skip
    meta = {name: value for name, value in (("hit", target), ("offset", position)) if value is not None}
    return base + RichStyle(color=fg, bgcolor=bg, bold=bold or None, underline=underline or None, meta=meta or None)
