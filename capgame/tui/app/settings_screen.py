"""The settings. Changes take effect immediately."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import Horizontal

from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import ClickTarget, Span
from capgame.render.pages.settings import SettingRow, draw_theme_preview, setting_text
from capgame.tui.app.key_catalogue import key_actions
from capgame.tui.preferences.keys import key_label
from capgame.tui.preferences.store import AUTOPAUSE_PREFERENCES, DISPLAY_PREFERENCES, PreferenceSpec, PreferenceStore
from capgame.tui.widgets.appearance import DARK_THEME_NAME, LIGHT_THEME_NAME
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.text_list import TextList
from capgame.tui.widgets.widget_screen import WidgetScreen

SETTINGS_SCREEN_NAME = "settings"


class _SettingsEntry(NamedTuple):
    """A row of the settings list and how it can be changed."""

    row: SettingRow
    cycle: Callable[[int], str] | None = None  # steps to another value; returns an error message or ""
    activate: Callable[[], str] | None = None  # run by Enter; returns a status message
    key: str = ""  # the game key that this row rebinds


class SettingsScreen(WidgetScreen):
    """A list of settings and key bindings; keys change the selected row."""

    BINDINGS = [
        Binding("left,h", "cycle_value(-1)", tr_lazy("keys.change"), show=False, id="settings.left"),
        Binding("right,l", "cycle_value(1)", tr_lazy("keys.change"), key_display="←→", id="settings.right"),
        Binding("enter,space", "choose", tr_lazy("keys.change"), id="settings.take"),
        Binding("backspace,delete", "reset_key", tr_lazy("keys.reset"), id="settings.put_back"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="settings.help"),
        Binding("escape", "dismiss", tr_lazy("keys.back"), id="settings.close"),
    ]

    def __init__(self, settings: PreferenceStore) -> None:
        super().__init__(SETTINGS_SCREEN_NAME)
        self.rows = TextList("settings", menu=True)
        self._settings = settings
        self._entries: list[_SettingsEntry] = []
        self._status = ""  # the response to the player's last action
        self._capturing_key = False  # waiting for the new key of the highlighted binding
        self._acted_on = 0  # the row that `_status` and `_capturing_key` refer to
        self._message = Text(id="message")

    @property
    def scroll_area(self) -> TextList:
        return self.rows

    def compose_body(self) -> ComposeResult:
        self._entries = self._list_entries()
        self.update_body()
        yield Horizontal(
            self.rows, Drawing(lambda canvas: draw_theme_preview(canvas, self.render_state()), id="preview")
        )
        yield self._message

    @property
    def _entry(self) -> _SettingsEntry:
        return self._entries[self.rows.index]

    def _list_entries(self) -> list[_SettingsEntry]:
        keymap = self._settings.options.keymap
        reset_row = SettingRow(
            tr("settings.all-keys"), tr("settings.reset"), tr("settings.reset-help"), has_choices=False
        )
        return [
            _SettingsEntry(SettingRow(tr("settings.looks"))),
            _SettingsEntry(
                SettingRow(tr("settings.theme"), self.app.theme, tr("settings.theme-help")), self._cycle_theme
            ),
            *map(self._preference_entry, DISPLAY_PREFERENCES),
            _SettingsEntry(SettingRow(tr("settings.clock"))),
            *map(self._preference_entry, AUTOPAUSE_PREFERENCES),
            _SettingsEntry(SettingRow(tr("settings.keys"))),
            _SettingsEntry(reset_row, activate=self._reset_all_keys),
            *(
                _SettingsEntry(_key_row(key, actions, keymap.to_player_key(key)), key=key)
                for key, actions in key_actions().items()
            ),
        ]

    def _preference_entry(self, spec: PreferenceSpec) -> _SettingsEntry:
        override = self._settings.overrides.get(spec.name)
        help_text = tr("settings.outside", outside=override) if override else spec.help
        row = SettingRow(spec.title, self._settings.value_label(spec), help_text, has_choices=not override)
        return _SettingsEntry(row, partial(self._settings.cycle, spec))

    def page_title(self) -> str:
        return tr("settings.title")

    def title_note(self) -> Span:
        return Span(tr("settings.kept"), "muted")

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if self._capturing_key:
            return ("esc", tr("keys.cancel")) if binding.key == "escape" else None
        if self._entries and self._entry.key:
            if binding.action == "choose":
                return "↵", tr("keys.another-key")
            return None if binding.id == "settings.right" else super().key_hint(binding)
        return None if binding.action in ("choose", "reset_key") else super().key_hint(binding)

    def repaint(self) -> None:
        self._entries = self._list_entries()
        super().repaint()

    def update_body(self) -> None:
        if self._acted_on != self.rows.index:
            self._status, self._capturing_key = "", False
        headings = [index for index, entry in enumerate(self._entries) if not entry.row.value]
        self.rows.show((setting_text(entry.row) for entry in self._entries), self.rows.index or 1, headings)
        self._message.update(
            Span(self._status or self._entry.row.description, "unanswered" if self._status else "data")
        )

    def _report(self, status: str, *, capture_key: bool = False) -> None:
        """Show the response to an action on the highlighted row, and the settings as they now are."""
        self._status, self._capturing_key, self._acted_on = status, capture_key, self.rows.index
        self.repaint()

    def _cycle_theme(self, delta: int) -> str:
        names = [
            DARK_THEME_NAME,
            LIGHT_THEME_NAME,
            *sorted({*self.app.available_themes} - {DARK_THEME_NAME, LIGHT_THEME_NAME}),
        ]
        self.app.theme = names[(names.index(self.app.theme) + delta) % len(names)]
        return ""

    def _reset_all_keys(self) -> str:
        self._settings.reset_all_keys()
        return tr("settings.was-reset")

    def action_cycle_value(self, delta: int) -> None:
        if self._entry.cycle is not None:
            status = self._entry.cycle(delta)
            self.game.clock.fps = self._settings.options.map_fps
            self.game.apply_language()
            self._report(status)

    def action_choose(self) -> None:
        entry = self._entry
        if entry.key:
            free_keys = self._settings.describe_free_keys(key_actions())
            self._report(tr("settings.press-key", does=key_actions()[entry.key][0], free=free_keys), capture_key=True)
        elif entry.activate is not None:
            self._report(entry.activate())
        else:
            self.action_cycle_value(1)

    def action_reset_key(self) -> None:
        if self._entry.key:
            self._report(self._settings.reset_key(self._entry.key, key_actions()))

    async def on_key(self, event: events.Key) -> None:
        """Capture the next key as the new binding while one is being asked for."""
        if not self._capturing_key:
            await super().on_key(event)
            return
        event.stop()
        event.prevent_default()
        key = self._entries[self._acted_on].key
        self._report("" if event.key == "escape" else self._settings.rebind(key, event.key, key_actions()))

    def handle_click(self, target: ClickTarget, clicks: int) -> None:  # noqa: ARG002 (one click is enough)
        kind, delta = target
        if kind == "turn":  # the preview map is not clickable
            self.action_cycle_value(int(delta))


def _key_row(key: str, actions: tuple[str, ...], player_key: str) -> SettingRow:
    return SettingRow(
        " · ".join(actions),
        key_label(player_key),
        "" if key == player_key else tr("settings.key-was", key=key_label(key)),
        is_key_binding=True,
    )
