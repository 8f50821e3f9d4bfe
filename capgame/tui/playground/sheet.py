"""A sheet: a short form of texts, each with a default, turned through by arrows or typed. No Textual in here.

What rows there are may depend on what others say: the options of a fault on its word, the knobs on the strategy.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple, Protocol

from textual import events
from textual.binding import Binding
from textual.timer import Timer

from capgame.draw.canvas import Canvas, Meta
from capgame.draw.page import SheetRow, SheetView, draw_sheet, sheet_rows
from capgame.draw.shift import WIDE, draw_footer, draw_too_small, too_small
from capgame.tui.game_screen import PageScreen, Size
from capgame.tui.settings import HELP_KEY, Keys
from capgame.words import later


class Row(NamedTuple):
    """One text of a sheet. `steps` are what arrows turn through; only those, where nothing else would do."""

    name: str
    help: str
    default: str
    steps: tuple[str, ...] = ()
    only: bool = False


class Form(Protocol):
    """What a sheet asks, and what it makes of the answers."""

    title: str
    does: str  # what ↵ does

    def rows(self, said: Mapping[str, str]) -> tuple[Row, ...]: ...

    def heard(self, said: dict[str, str], name: str) -> dict[str, str]:
        """What is left of the other answers when this one has changed."""
        ...

    def wrong(self, said: Mapping[str, str]) -> str:
        """Why it makes no sense; nothing, if it does."""
        ...

    def pointed(self, said: Mapping[str, str], hit: Meta) -> tuple[str, str] | None:
        """The row, and its text, that a click on what lies under the sheet means; if any."""
        ...


@dataclass(slots=True)
class Sheet:
    """A form as far as it is filled in. `said` holds what was said; the rest is as by default."""

    form: Form
    said: dict[str, str] = field(default_factory=dict)
    place: int = 0
    _typed: str = ""  # into this row so far: what is typed next goes on with it

    @property
    def rows(self) -> tuple[Row, ...]:
        return self.form.rows(self.said)

    @property
    def row(self) -> Row:
        return self.rows[self.place]

    def text(self, row: Row) -> str:
        return self.said.get(row.name, row.default)

    @property
    def answers(self) -> dict[str, str]:
        """Every row's text."""
        return {row.name: self.text(row) for row in self.rows}

    def go(self, by: int) -> None:
        self.place, self._typed = (self.place + by) % len(self.rows), ""

    def go_to(self, name: str) -> None:
        """Rows may have come or gone."""
        self.place, self._typed = next((place for place, row in enumerate(self.rows) if row.name == name), 0), ""

    def turn(self, by: int) -> None:
        """To the next of the texts that are worth trying."""
        row = self.row
        if row.steps:
            here = row.steps.index(self.text(row)) if self.text(row) in row.steps else -1 if by > 0 else 0
            self._say(row.steps[(here + by) % len(row.steps)])

    def type(self, character: str) -> None:
        """Another character; the first takes the place of what stood there."""
        row, typed = self.row, self._typed + character
        if row.only:
            typed, found = self._found(row, typed, character)
            if not found:
                return
            self._say(found)
        else:
            self._say(typed)
        self._typed = typed

    def _found(self, row: Row, typed: str, last: str) -> tuple[str, str]:
        """The choice that begins as `typed`, or else the next one that begins with the last letter; and by what."""
        if self._typed and (choices := [step for step in row.steps if step.startswith(typed.lower())]):
            return typed, min(choices, key=len)
        here = row.steps.index(self.text(row)) if self.text(row) in row.steps else -1
        following = (*row.steps[here + 1 :], *row.steps[: here + 1])
        return last, next((step for step in following if step.startswith(last.lower())), "")

    def erase(self) -> None:
        if not self.row.only:
            shorter = self.text(self.row)[:-1]
            self._say(shorter)
            self._typed = shorter

    def set(self, name: str, text: str) -> None:
        """Somebody points at the answer."""
        self.go_to(name)
        self._say(text)

    def _say(self, text: str) -> None:
        name = self.row.name
        self.said = self.form.heard({**self.said, name: text}, name)
        self.go_to(name)


# ── A sheet over the playground, or before it: by keys alone, or by clicks alone.

KEYS: Keys = (
    ("↑↓", later("keys.row")),
    ("←→", later("keys.another-value")),
    ("a–z", later("sandbox.type-it")),
    ("↵", later("keys.confirm")),
    ("esc", later("keys.back")),
)
WIDTH = 62
LOOKS_AFTER_S = 0.15  # whether what was said makes sense


class SheetScreen(PageScreen, inherit_bindings=False):
    """`take` gets what was said, row by row; `leave` is for whoever does not want it after all."""

    BINDINGS = [
        Binding("up,shift+tab", "go(-1)", later("keys.previous-row"), id="sheet.up"),
        Binding("down,tab", "go(1)", later("keys.next-row"), id="sheet.down"),
        Binding("left", "turn(-1)", later("keys.previous-value"), id="sheet.previous"),
        Binding("right", "turn(1)", later("keys.next-value"), id="sheet.next"),
        Binding("backspace", "erase", later("keys.erase"), id="sheet.erase"),
        Binding("enter", "take", later("keys.confirm"), id="sheet.take"),
        Binding("question_mark,f1", "app.help", later("keys.help"), id="sheet.help"),
        Binding("escape", "close", later("keys.back"), id="sheet.close"),
    ]

    def __init__(
        self, sheet: Sheet, take: Callable[[dict[str, str]], None], leave: Callable[[], object],
        behind: Callable[[Size], Canvas] | None = None,
    ) -> None:  # fmt: skip
        super().__init__()
        self.sheet, self._behind = sheet, behind
        self._take, self._leave = take, leave
        self._waits = ""  # for what, once it was taken
        self._wrong = ""  # with it, as far as that was looked at
        self._look: Timer | None = None

    def paint(self, size: Size) -> Canvas:
        """At the right, so that most of the map can be seen, and clicked."""
        look = self.look((*KEYS, HELP_KEY if self.sheet.row.steps else ("f1", later("keys.help"))))
        if too_small(*size):
            canvas = look.canvas(*size)
            draw_too_small(canvas)
            return canvas
        canvas = look.canvas(*size) if self._behind is None else self._behind(size)
        view = self._view()
        width = min(WIDTH, size[0] - 2) if size[0] >= WIDE or self._behind is None else size[0] // 2 + 8
        panel = draw_sheet(width, size[1] - 2, view, look)
        x = (size[0] - width) // 2 if self._behind is None else size[0] - width
        canvas.paste(x, max(0, min(size[1] - 1 - sheet_rows(view), size[1] // 5)), panel)
        draw_footer(canvas, look)
        return canvas

    def _view(self) -> SheetView:
        sheet = self.sheet
        rows = tuple(SheetRow(row.name, sheet.text(row), bool(row.steps)) for row in sheet.rows)
        form = sheet.form
        return SheetView(form.title, rows, sheet.place, self._waits or sheet.row.help, self._wrong, form.does)

    def wait(self, what: str) -> None:
        """Say what is being done, which takes a while; nothing more is taken."""
        self._waits = what
        self.repaint()

    def on_mount(self) -> None:
        super().on_mount()
        self._say()

    def _say(self) -> None:
        """Show what was said, and soon whether it makes sense: to know that takes longer than a key."""

        def check() -> None:
            self._wrong = self.sheet.form.wrong(self.sheet.answers)
            self.repaint()

        self.repaint()
        if self._look is not None:
            self._look.stop()
        self._look = self.set_timer(LOOKS_AFTER_S, check)

    # ── keys

    def action_go(self, by: int) -> None:
        self.sheet.go(by)
        self.repaint()

    def action_turn(self, by: int) -> None:
        self.sheet.turn(by)
        self._say()

    def action_erase(self) -> None:
        self.sheet.erase()
        self._say()

    def action_take(self) -> None:
        """What makes no sense is not taken: the reason is on the sheet."""
        if self._waits:
            return
        self._wrong = self.sheet.form.wrong(self.sheet.answers)
        if self._wrong:
            self.repaint()
        else:
            self._take(self.sheet.answers)

    def action_close(self) -> None:
        self._leave()

    async def on_key(self, event: events.Key) -> None:
        free = not self.sheet.row.steps  # any text may stand there: a question has its mark
        if event.is_printable and event.character and (free or event.key not in self.active_bindings):
            event.stop()
            event.prevent_default()
            self.sheet.type(event.character)
            self._say()
        else:
            await super().on_key(event)

    # ── the mouse

    def on_hit(self, hit: Meta, clicks: int) -> None:  # noqa: ARG002 (one click is enough)
        kind, name = hit
        if kind == "row":
            self.sheet.go_to(name)
        elif kind == "turn":
            self.sheet.turn(int(name))
        elif pointed := self.sheet.form.pointed(self.sheet.answers, hit):
            self.sheet.set(*pointed)
        self._say()

    def on_mouse_scroll_up(self) -> None:
        self.action_go(-1)

    def on_mouse_scroll_down(self) -> None:
        self.action_go(1)
