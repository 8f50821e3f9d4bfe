"""One labelled field of a form: an `Input`, a `Select`, or an `Input` with a `Select` of suggestions.

Keys go to the screen first. Textual sends each key to the widget that had the focus when the key arrived, so `↓ 4 0 s`
typed quickly would put its text into the previous field.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from rich.text import Text as RichText
from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import Vertical
from textual.content import Content
from textual.message import Message
from textual.widget import Widget
from textual.widgets import Input, Label, OptionList, Select

from capgame.errors import sanitize
from capgame.tui.widgets.scrolling import SCROLLBAR_CSS
from capgame.tui.widgets.text import Text


class FieldSpec(NamedTuple):
    """What a field shows. With `choices_only`, no text other than the `choices` can be entered."""

    label: str
    text: str
    choices: tuple[str, ...] = ()
    choices_only: bool = False
    note: str = ""  # shown below the text
    placeholder: str = ""  # shown instead of an empty text


class Field(Vertical):
    """A field. Changes that are made with the mouse or by pasting post `Input.Changed` or `Select.Changed`."""

    DEFAULT_CSS = f"""
    Field {{
        height: auto;
        & > Label {{ dock: left; color: $cap-muted; }}
        &.-current > Label {{ color: $cap-you; text-style: bold; }}
        & > Input, & SelectCurrent {{
            height: 1;
            background: $cap-surface !important;
            background-tint: transparent !important;
            color: $cap-text !important;
        }}
        & > Input > .input--placeholder {{ color: $cap-muted; }}
        & > Input > .input--selection {{ color: $cap-you; background: $cap-surface; text-style: bold reverse; }}
        & > Input > .input--cursor {{ color: $cap-text; background: $cap-surface; text-style: reverse; }}
        & SelectCurrent Static#label {{ height: 1; text-wrap: nowrap; text-overflow: ellipsis; }}
        & > Select:focus Static#label {{ color: $cap-you; text-style: bold reverse; }}
        & > Select > SelectOverlay.-textual-compact {{
            min-width: 12;  /* Textual crashes on a list with no room for text */
            border: round $cap-you !important;
            background: $cap-surface;
            {SCROLLBAR_CSS}
            & > .option-list--option-highlighted {{
                color: $cap-background !important;
                background: $cap-you !important;
                text-style: bold !important;
            }}
        }}
        & > Select.-beside-input {{
            dock: right;
            width: 3;
            Static#label {{ display: none; }}
        }}
    }}
    """

    def __init__(self, name: str, spec: FieldSpec) -> None:
        super().__init__(name=name)
        self.spec = spec
        self._typed = ""  # typed into the `Select` since it got the focus
        self._label = Label(Content(_displayed(spec.label)))
        self._note = Text(spec.note, classes="data")
        self._input = None if spec.choices_only else _TextInput(spec)
        self._select = _ChoiceSelect(spec) if spec.choices else None

    def compose(self) -> ComposeResult:
        yield from (widget for widget in (self._label, self._input, self._select, self._note) if widget is not None)

    def can_show(self, spec: FieldSpec) -> bool:
        """Return whether `spec` needs the same widgets as this field has."""
        return (spec.choices_only, bool(spec.choices)) == (self.spec.choices_only, bool(self.spec.choices))

    def show(self, spec: FieldSpec) -> None:
        """Update a mounted field."""
        if spec.label != self.spec.label:
            self._label.update(Content(_displayed(spec.label)))
        self._note.update(spec.note)
        with self.prevent(Input.Changed, Select.Changed):
            if self._input is not None and self._input.value != _displayed(spec.text):
                self._input.value = _displayed(spec.text)
                self._input.select_all()
            if self._select is not None:
                self._select.show(spec)
        self.spec = spec

    def set_label_width(self, width: int) -> None:
        self._label.styles.width = width

    @property
    def text(self) -> str:
        """The text that the widgets now hold. A translated choice is returned as it is in `choices`."""
        if self._select is not None and self._select.selection not in (None, self.spec.text):
            return self._select.selection or ""
        if self._input is None:
            return self.spec.text
        known = (self.spec.text, *self.spec.choices)
        return next((text for text in known if _displayed(text) == self._input.value), self._input.value)

    @property
    def is_list_open(self) -> bool:
        return self._select is not None and self._select.expanded

    def take_focus(self) -> None:
        """Focus the field at once, ready for its text to be replaced; `Widget.focus` would miss the next keys."""
        self._typed = ""
        self.screen.set_focus(self._select if self._input is None else self._input, scroll_visible=False)
        self.scroll_visible(animate=False)
        if self._input is not None:
            self._input.select_all()

    def on_resize(self) -> None:
        """Make the list of suggestions as wide as the text that it belongs to."""
        if self._input is not None and self._select is not None:
            styles = self._select.query_one(OptionList).styles
            styles.width = self._input.size.width + self._select.size.width
            styles.offset = -self._input.size.width, 0

    def on_descendant_focus(self, event: events.DescendantFocus) -> None:
        """Return the focus to the text when the list beside it closes."""
        if self._input is not None and self.screen.focused is event.widget is self._select and not self.is_list_open:
            self.take_focus()

    def on_click(self, event: events.Click) -> None:
        if event.widget in (self._label, self._note):
            self.take_focus()

    def open_list(self) -> None:
        if self._select is not None:
            self._select.action_show_overlay()
            self.screen.set_focus(self._select.query_one(OptionList), scroll_visible=False)

    def type(self, character: str) -> None:
        """Type into the text, or else jump to a choice by its first letters."""
        if self._input is not None:
            self._input.replace(character, *self._input.selection)
        elif self._select is not None:
            self._typed, choice = match_choice(self.spec.choices, self.spec.text, self._typed, character)
            self._select.value = choice


def match_choice(choices: Sequence[str], current: str, typed: str, character: str) -> tuple[str, str]:
    """Return the search prefix and the choice after `character` has been typed.

    That is the shortest choice starting with `typed` plus `character`, or else the next one starting with `character`.
    """
    if typed and (matches := [choice for choice in choices if choice.startswith((typed + character).lower())]):
        return typed + character, min(matches, key=len)
    index = choices.index(current) if current in choices else -1
    following = (*choices[index + 1 :], *choices[: index + 1])
    return next(((character, choice) for choice in following if choice.startswith(character.lower())), (typed, current))


class _KeysToScreen(Widget):
    def post_message(self, message: Message) -> bool:
        if isinstance(message, events.Key) and self.is_attached:
            return self.screen.post_message(message)
        return super().post_message(message)


class _TextInput(Input, _KeysToScreen, inherit_bindings=False):
    """While its whole text is selected and there are choices, it leaves ←, → and space to the screen."""

    BINDINGS = [binding for binding in Input.BINDINGS if isinstance(binding, Binding) and binding.key != "enter"]

    def __init__(self, spec: FieldSpec) -> None:
        super().__init__(_displayed(spec.text), spec.placeholder, compact=True, select_on_focus=False)
        self.cursor_blink = False  # blinking would redraw an idle screen
        self._has_choices = bool(spec.choices)

    @property
    def _is_choosing(self) -> bool:
        return self._has_choices and self.selected_text == self.value

    def validate_value(self, value: str) -> str:
        return _displayed(value)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool:
        return not (self._is_choosing and action in ("cursor_left", "cursor_right") and not parameters)

    def check_consume_key(self, key: str, character: str | None) -> bool:
        return super().check_consume_key(key, character) and not (self._is_choosing and key == "space")


class _ChoiceSelect(Select[str], _KeysToScreen, inherit_bindings=False):
    """Lists the choices, plus the current text if it is not among them."""

    def __init__(self, spec: FieldSpec) -> None:
        self._texts = _listed_texts(spec)
        classes = None if spec.choices_only else "-beside-input"
        super().__init__(_options(self._texts), value=spec.text, allow_blank=False, compact=True, classes=classes)

    def show(self, spec: FieldSpec) -> None:
        if self._texts != _listed_texts(spec):
            self._texts = _listed_texts(spec)
            self.set_options(_options(self._texts))
        self.value = spec.text


def _listed_texts(spec: FieldSpec) -> tuple[str, ...]:
    return tuple(dict.fromkeys((*spec.choices, spec.text)))


def _options(texts: Sequence[str]) -> list[tuple[RichText, str]]:
    return [(RichText(_displayed(text)), text) for text in texts]


def _displayed(text: str) -> str:
    """Return the text translated, on one line and without control characters."""
    return sanitize(str(text)).replace("\n", " ")
