"""The screen for a playground form, usable with either the keyboard or the mouse alone."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from textual import events, on
from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import VerticalGroup
from textual.geometry import clamp
from textual.timer import Timer
from textual.widget import Widget
from textual.widgets import Input, Select

from capgame.i18n import tr_lazy
from capgame.render.canvas import ClickTarget, Span
from capgame.render.glyphs import ENTER
from capgame.render.text import text_width
from capgame.tui.playground.backdrop import Backdrop
from capgame.tui.playground.form import FormRow, FormState
from capgame.tui.preferences.keys import BACK_KEY, HELP_KEY, KeyHints
from capgame.tui.widgets.fields import Field, FieldSpec
from capgame.tui.widgets.group import Group
from capgame.tui.widgets.overlay_screen import OverlayScreen
from capgame.tui.widgets.text import Text

CHOICE_KEYS: KeyHints = (("←→", tr_lazy("keys.another-value")), ("space", tr_lazy("forms.key-list")))
TYPE_KEY = ("a–z", tr_lazy("sandbox.type-it"))
LIST_KEYS: KeyHints = (("↑↓", tr_lazy("keys.choose")), (ENTER, tr_lazy("keys.confirm")), ("esc", tr_lazy("keys.close")))
FORM_WIDTHS = 42, 62
VALIDATION_DELAY_S = 0.15  # time from the last change to validation


class FormScreen(OverlayScreen, inherit_bindings=False):
    """Shows a form. `on_submit` receives the valid answers."""

    BINDINGS = [
        Binding("up,shift+tab", "move_cursor(-1)", tr_lazy("keys.previous-row"), id="sheet.up"),
        Binding("down,tab", "move_cursor(1)", tr_lazy("keys.next-row"), id="sheet.down"),
        Binding("left", "cycle(-1)", tr_lazy("keys.previous-value"), id="sheet.previous"),
        Binding("right", "cycle(1)", tr_lazy("keys.next-value"), id="sheet.next"),
        Binding("space", "open_list", tr_lazy("forms.key-list"), id="sheet.list"),
        Binding("enter", "submit", tr_lazy("keys.confirm"), id="sheet.take"),
        Binding("question_mark,f1", "app.help", tr_lazy("keys.help"), id="sheet.help"),
        Binding("escape", "close", tr_lazy("keys.back"), id="sheet.close"),
    ]

    def __init__(
        self, form_state: FormState, on_submit: Callable[[dict[str, str]], None], on_cancel: Callable[[], object],
        backdrop: Backdrop | None = None, first_row: str = "",
    ) -> None:  # fmt: skip
        has_time = any(row.name == "at" for row in form_state.rows)  # a click on the timeline answers that row
        backdrop = backdrop and replace(backdrop, timeline=has_time, panel_widths=FORM_WIDTHS)
        super().__init__("", form_state.form.title, backdrop)
        self.form_state = form_state
        self._on_submit, self._on_cancel = on_submit, on_cancel
        self._rows = {row.name: row for row in form_state.rows}
        self._fields = {name: Field(name, self._field_spec(row)) for name, row in self._rows.items()}
        self._current = first_row if first_row in self._rows else next(iter(self._rows))  # it has the focus
        self._error = ""  # the result of the last validation
        self._validation_timer: Timer | None = None
        self._field_group = VerticalGroup(*self._fields.values())
        self._message, self._buttons = Text(id="message"), Text()

    @property
    def is_typing(self) -> bool:
        return self.focused is not None

    def compose_body(self) -> ComposeResult:
        self._align_labels()
        self.update_body()
        yield self._field_group
        yield Group(self._message, self._buttons, id="aside")

    def update_body(self) -> None:
        self._message.update(Span(self._error, "fault") if self._error else self._rows[self._current].help)
        self._buttons.update(self.buttons(self.form_state.form.submit_label))

    def on_mount(self) -> None:
        self._fields[self._current].take_focus()
        self._show_current()
        self._validate_soon()

    async def on_screen_resume(self) -> None:
        """Follow a change of language in the settings."""
        await self._show_rows()

    async def on_key(self, event: events.Key) -> None:
        """Run the key's binding, or else type it into the current field."""
        field = self._fields[self._current]
        is_typed = event.is_printable and self.resolve_key(event.key) not in self.active_bindings
        if is_typed and event.character:
            event.stop()
            event.prevent_default()
            field.type(event.character)
        else:
            await super().on_key(event)
        await self._read_field(field)

    @on(Input.Changed)
    @on(Select.Changed)
    async def _field_changed(self, event: Input.Changed | Select.Changed) -> None:
        if field := self._field_of(event.control):
            await self._read_field(field)

    def on_descendant_focus(self) -> None:
        if field := self._field_of(self.focused):
            self._current = str(field.name)
            self._show_current()

    def action_move_cursor(self, delta: int) -> None:
        names = list(self._fields)
        self._focus_row(names[(names.index(self._current) + delta) % len(names)])

    async def action_cycle(self, delta: int) -> None:
        """Step through the current row's choices. Amounts stop at their ends; other choices wrap round."""
        row = self._rows[self._current]
        if not row.choices:
            return
        text = self.form_state.text(row)
        index = row.choices.index(text) + delta if text in row.choices else min(0, delta)
        if text in row.choices and all(choice[:1].isdigit() for choice in row.choices):
            index = clamp(index, 0, len(row.choices) - 1)
        await self._answer(row.name, row.choices[index % len(row.choices)])

    def action_open_list(self) -> None:
        self._fields[self._current].open_list()

    def action_submit(self) -> None:
        """Submit the answers, or show why they are invalid."""
        self._validate()
        if not self._error:
            self._on_submit(self.form_state.answers)

    def action_close(self) -> None:
        self._on_cancel()

    def handle_click(self, target: ClickTarget, clicks: int) -> None:  # noqa: ARG002 (one click is enough)
        """Take a click on the map or the timeline as an answer."""

        async def answer(name: str, text: str) -> None:
            await self._answer(name, text)
            self._focus_row(name)

        if implied := self.form_state.form.answer_for_click(self.form_state.answers, target):
            self.call_next(answer, *implied)

    def _field_spec(self, row: FormRow) -> FieldSpec:
        return FieldSpec(row.title, self.form_state.text(row), row.choices, row.choices_only, row.note, row.placeholder)

    def _field_of(self, widget: Widget | None) -> Field | None:
        ancestors = () if widget is None else widget.ancestors
        return next((field for field in self._fields.values() if field in ancestors), None)

    def _focus_row(self, name: str) -> None:
        self._current = name
        self._fields[name].take_focus()

    async def _read_field(self, field: Field) -> None:
        if field in self._fields.values() and field.text != field.spec.text:
            await self._answer(str(field.name), field.text)

    async def _answer(self, name: str, text: str) -> None:
        self.form_state.set(name, text)
        await self._show_rows()
        self._validate_soon()

    async def _show_rows(self) -> None:
        """Add, remove and update fields to match the form's rows, which depend on the answers."""
        self._rows = {row.name: row for row in self.form_state.rows}
        specs = {name: self._field_spec(row) for name, row in self._rows.items()}
        kept = {name: field for name, field in self._fields.items() if name in specs and field.can_show(specs[name])}
        obsolete = [field for name, field in self._fields.items() if name not in kept]
        self._fields = {name: kept[name] if name in kept else Field(name, spec) for name, spec in specs.items()}
        added = [field for name, field in self._fields.items() if name not in kept]
        for name, field in kept.items():
            field.show(specs[name])
        self._align_labels()
        if obsolete or added:
            with self.app.batch_update():
                await self._field_group.remove_children(obsolete)
                await self._field_group.mount_all(added)
                self._field_group.sort_children(key=lambda field: list(specs).index(str(field.name)))
        if self._current not in kept:
            self._focus_row(self._current if self._current in specs else next(iter(specs)))
        self._show_current()

    def _align_labels(self) -> None:
        width = 1 + max(text_width(row.title) for row in self._rows.values())
        for field in self._fields.values():
            field.set_label_width(width)

    def _show_current(self) -> None:
        """Mark the current row, and show its help and keys."""
        for name, field in self._fields.items():
            field.set_class(name == self._current, "-current")
        self.update_body()
        self.repaint_frame()

    def footer_keys(self) -> KeyHints:
        row = self._rows[self._current]
        if self._fields[self._current].is_list_open:
            return LIST_KEYS
        return (
            ("↑↓", tr_lazy("keys.row")),
            *(CHOICE_KEYS if row.choices else ()),
            *(() if row.choices_only else (TYPE_KEY,)),
            (ENTER, tr_lazy("keys.confirm")),
            BACK_KEY,
            HELP_KEY if row.choices_only else ("f1", tr_lazy("keys.help")),
        )

    def _validate_soon(self) -> None:
        """Validate once the player stops typing; validation is too slow to run on every key."""
        if self._validation_timer is not None:
            self._validation_timer.stop()
        self._validation_timer = self.set_timer(VALIDATION_DELAY_S, self._validate)

    def _validate(self) -> None:
        self._error = self.form_state.form.validate(self.form_state.answers)
        self.update_body()
