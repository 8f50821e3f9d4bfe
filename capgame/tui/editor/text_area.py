"""A text area for level files, with YAML highlighting and inline error messages.

Control characters and ambiguous emoji are replaced for display, so that every line takes the cells it was laid out for.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence

from rich.cells import cell_len
from rich.style import Style
from rich.text import Text
from textual import events
from textual.binding import Binding
from textual.geometry import Offset
from textual.message import Message
from textual.strip import Strip
from textual.widgets import TextArea
from textual.widgets.text_area import Location

from capgame.errors import sanitize
from capgame.i18n import tr_lazy
from capgame.levels.editing.draft_check import DraftProblem
from capgame.levels.editing.encoded_text import LINE_BREAK_PLACEHOLDERS
from capgame.tui.widgets.appearance import Appearance

INDENT = 2
MAX_CACHED_LINES = 2_000
_MIN_MESSAGE_WIDTH = 16  # an error is shown after its line only if this many cells are free
_YAML_TOKEN = re.compile(
    r"""(?P<comment>(?:^|(?<=\s))\#.*)|(?P<quoted>"[^"]*"|'[^']*')|(?P<key>[^\s{}\[\],#'"][^\s{}\[\],#'":]*(?=:(?:\s|$)))"""
)
_EMOJI = re.compile(r"(.)\ufe0f|\u200d.?\ufe0f?|[\U0001f3fb-\U0001f3ff]")  # variation selector; joiner; skin tone
_ZERO_WIDTH = chr(0x200C)
_LIST_ITEM_KEY = re.compile(r" *- [\w.-]+:( |$)")  # a list item whose further keys follow on the next lines


class LevelTextArea(TextArea, inherit_bindings=True):
    """The editable text. `show_errors` marks problems in it."""

    DEFAULT_CSS = """
    LevelTextArea { background: $background; color: $foreground 78%; border: none; padding: 0; scrollbar-size: 1 1;
        scrollbar-background: $background; scrollbar-color: $panel; scrollbar-color-hover: $foreground 34%;
        scrollbar-background-hover: $background; scrollbar-color-active: $foreground 34%; }
    LevelTextArea:focus { border: none; }
    """
    BINDINGS = [
        Binding("tab", "complete", tr_lazy("keys.complete-the-word"), id="author.complete"),
        Binding("shift+tab", "dedent", tr_lazy("keys.unindent-the-lines"), id="author.step_out"),
        Binding("f8", "next_error", tr_lazy("keys.next-mistake"), id="author.mistake"),
        Binding("ctrl+home", "go_to(1)", tr_lazy("keys.to-the-top"), id="author.top"),
        Binding("ctrl+end", "go_to(20000)", tr_lazy("keys.to-the-end"), id="author.end"),
    ]

    class Touched(Message):
        """A key was pressed here."""

    def __init__(self, text: str) -> None:
        super().__init__(
            text, id="text", soft_wrap=True, show_line_numbers=True, tab_behavior="focus", max_checkpoints=500
        )
        self.indent_width = INDENT
        self.complete: Callable[[], None] = lambda: None  # called on Tab
        self._errors_by_row: Mapping[int, Sequence[DraftProblem]] = {}
        self._appearance: Appearance | None = None
        self._token_styles: dict[str, Style] = {}
        self._strip_cache: dict[object, Strip] = {}  # cache of rendered lines

    def apply_appearance(self, appearance: Appearance) -> None:
        if appearance == self._appearance:
            return
        self._appearance = appearance
        palette, coloured = appearance.palette, appearance.ink.coloured
        self._token_styles = {
            "key": Style(color=palette.text, bold=True) if coloured else Style(bold=True),
            "comment": Style(color=palette.muted) if coloured else Style(dim=True),
            "quoted": Style(color=palette.text) if coloured else Style(),
            "wrong": Style(color=palette.fault, underline=True) if coloured else Style(underline=True, bold=True),
            "says": Style(color=palette.fault) if coloured else Style(reverse=True),
        }
        self._strip_cache.clear()
        self.notify_style_update()
        self.refresh()

    def show_errors(self, errors: Sequence[DraftProblem]) -> None:
        by_row: dict[int, list[DraftProblem]] = {}
        for error in errors:
            by_row.setdefault(error.line - 1, []).append(error)
        if by_row != self._errors_by_row:
            self._errors_by_row = by_row
            self.notify_style_update()
            self.refresh()

    def render_line(self, y: int) -> Strip:
        """Cache lines that hold no cursor or selection, because TextArea repaints every line on every key."""
        top = y + self.scroll_offset.y
        if top >= self.wrapped_document.height:
            return super().render_line(y)
        row, column = self.wrapped_document.offset_to_location(Offset(0, top))
        begin, end = sorted(self.selection)
        bracket = self.matching_bracket_location
        if begin[0] <= row <= end[0] or (bracket is not None and bracket[0] == row):
            return super().render_line(y)
        breaks = (*self.wrapped_document.get_offsets(row),)
        widths = self.size.width, self.gutter_width  # the gutter grows at 10 and 100 lines
        key = (row, column, self.document.get_line(row), breaks, widths, (*self.errors_at(row),))
        if key not in self._strip_cache:
            if len(self._strip_cache) > MAX_CACHED_LINES:
                self._strip_cache.clear()
            self._strip_cache[key] = super().render_line(y)
        return self._strip_cache[key]

    def errors_at(self, row: int) -> Sequence[DraftProblem]:
        return self._errors_by_row.get(row, ())

    def get_line(self, line_index: int) -> Text:
        """Return a line with highlighting and its error message."""
        line = self.document.get_line(line_index)
        text = Text(_sanitize_line(line), end="", no_wrap=True)
        for part in _YAML_TOKEN.finditer(line):
            text.stylize(self._token_styles.get(part.lastgroup or "", Style()), *part.span())
        for error in self.errors_at(line_index):
            begin = min(error.column - 1, max(0, len(line) - 1))
            end = re.compile(r"[^\s,\]}]*").match(line, begin)
            text.stylize(self._token_styles.get("wrong", Style()), begin, max(begin + 1, end.end() if end else 0))
        self._append_error(text, line_index)
        return text

    def _append_error(self, text: Text, row: int) -> None:
        """Append the row's first error message to `text`, if there is space."""
        errors = self.errors_at(row)
        if not errors:
            return
        breaks = self.wrapped_document.get_offsets(row)
        last = text.plain[breaks[-1] :] if breaks else text.plain
        free_width = self.wrap_width - cell_len(last) - 3
        message = f"{errors[0].message}"
        if free_width >= _MIN_MESSAGE_WIDTH:
            text.append("  ")
            text.append(f"‹ {message}"[:free_width], self._token_styles.get("says"))

    def action_go_to(self, line: int) -> None:
        self.go_to(line)

    def go_to(self, line: int, column: int = 1) -> None:
        """Move the cursor to a line and column, both counted from 1, and centre it."""
        self.move_cursor((min(line, self.document.line_count) - 1, column - 1), center=True)

    def replace_all(self, text: str) -> None:
        """Replace the whole text as one undoable edit, keeping the cursor's row."""
        row, column = self.cursor_location
        self.replace(text, self.document.start, self.document.end, maintain_selection_offset=False)
        self.move_cursor((min(row, self.document.line_count - 1), column))

    def reload_text(self, text: str) -> None:
        """Replace the whole text and move the cursor to the first changed line."""
        pairs = enumerate(zip(self.document.lines, text.split("\n"), strict=False))
        row = next((row for row, (old, new) in pairs if old != new), self.cursor_location[0])
        self.replace_all(text)
        self.go_to(row + 1)

    def get_cursor_line_end_location(self) -> Location:
        """Return the end of the logical line, not the wrapped row, where Enter would split a comment."""
        row, _ = self.cursor_location
        return row, len(self.document.get_line(row))

    def get_cursor_line_start_location(self, smart_home: bool = False) -> Location:
        """Return the start of the logical line; with `smart_home`, its first non-blank character first."""
        row, column = self.cursor_location
        line = self.document.get_line(row)
        indent = len(line) - len(line.lstrip(" "))
        return row, indent if smart_home and column != indent else 0

    def action_delete_left(self) -> None:
        """Delete a character, or a whole indentation step within the leading spaces."""
        row, column = self.cursor_location
        in_indentation = column > 0 and self.selection.is_empty and not self.document.get_line(row)[:column].strip(" ")
        if in_indentation and not self.read_only:
            self.delete((row, max(0, column - ((column - 1) % INDENT + 1))), (row, column))
        else:
            super().action_delete_left()

    def action_dedent(self) -> None:
        """Dedent the selected lines, or the cursor's line."""
        rows = sorted((self.selection.start[0], self.selection.end[0]))
        for row in range(rows[0], rows[1] + 1):
            line = self.document.get_line(row)
            count = min(INDENT, len(line) - len(line.lstrip(" ")))
            self.delete((row, 0), (row, count))

    def on_key(self, event: events.Key) -> None:
        """Indent a new line like the current one, or one step further after a key without a value."""
        # Straight to the screen: bubbling, it would arrive after the key and erase what that key's action reported.
        self.screen.post_message(self.Touched())
        if event.key != "enter" or self.read_only:
            return
        event.stop()
        event.prevent_default()
        begin, end = sorted(self.selection)
        row, column = begin
        before = self.document.get_line(row)[:column]
        indent = len(before) - len(before.lstrip(" "))
        if _LIST_ITEM_KEY.match(before):
            indent += INDENT
        if before.rstrip().endswith((":", ": >", ": |")) and not before.lstrip().startswith("#"):
            indent += INDENT
            column = len(before.rstrip())  # drop the space that completion puts after a key
        self._insert("\n" + " " * indent, (row, column), end)

    def action_copy(self) -> None:
        """Copy the selection. Without one, ctrl+c leaves the screen as it does elsewhere."""
        if self.selected_text:
            super().action_copy()
        else:
            self.run_worker(self.run_action("screen.leave"))

    def action_next_error(self) -> None:
        """Jump to the next error after the cursor, wrapping around."""
        positions = sorted((error.line, error.column) for line in self._errors_by_row.values() for error in line)
        row, column = self.cursor_location
        if positions:
            self.go_to(*next((position for position in positions if position > (row + 1, column + 1)), positions[0]))

    def action_complete(self) -> None:
        self.complete()

    async def on_paste(self, event: events.Paste) -> None:
        """Insert the pasted text with normalized line endings."""
        event.stop()
        event.prevent_default()
        if not self.read_only:
            text = event.text.replace("\r\n", "\n").replace("\r", "\n")
            self._insert(text.translate(LINE_BREAK_PLACEHOLDERS), *self.selection)

    def _insert(self, text: str, begin: Location, end: Location) -> None:
        result = self.replace(text, begin, end, maintain_selection_offset=False)
        self.move_cursor(result.end_location)


def _sanitize_line(line: str) -> str:
    """Replace characters that a terminal would interpret, keeping the line's length."""
    line = _EMOJI.sub(_simplify_emoji, line)
    return line if line.isprintable() else "".join(c if c == "\t" else sanitize(c) for c in line)


def _simplify_emoji(match: re.Match[str]) -> str:
    """Reduce an emoji sequence to a form that all terminals draw in the same cells (see `render/text.py`)."""
    base = match[1] or ""
    blank = " " if base and cell_len(match[0]) > cell_len(base) else _ZERO_WIDTH
    return base + blank * (len(match[0]) - len(base))
