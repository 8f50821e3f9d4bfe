"""SETTINGS, over whatever is on: a change is there at once."""

from __future__ import annotations

import pkgutil
from collections.abc import Callable, Iterator
from functools import cache, partial
from importlib import import_module
from itertools import starmap
from typing import NamedTuple

from textual import events
from textual.binding import Binding

import capgame.tui
from capgame.draw.canvas import Canvas, Meta
from capgame.draw.page import SettingRow, draw_settings
from capgame.tui.game_screen import GameScreen, PageScreen, Size
from capgame.tui.painting import DAY, NIGHT
from capgame.tui.settings import BACK_KEY, CLOCK, HELP_KEY, LOOK, Keys, Setting, Settings, cap, movable
from capgame.words import catalogue, later, listed, say, spoken

SETTINGS = "settings"  # the screen's name
KEYS: Keys = (("↑↓", later("keys.choose")), ("←→", later("keys.change")), BACK_KEY, HELP_KEY)
ON_A_KEY: Keys = (
    ("↑↓", later("keys.choose")),
    ("↵", later("keys.another-key")),
    ("backspace", later("keys.reset")),
    BACK_KEY,
    HELP_KEY,
)
ASKING: Keys = (("esc", later("keys.cancel")),)


class _Line(NamedTuple):
    """A row, and what may be done about it."""

    row: SettingRow
    turn: Callable[[int], str] | None = None  # to the next value or the one before; why not
    does: Callable[[], str] | None = None  # by ↵ only
    key: str = ""  # the game's, which may be moved


class SettingsScreen(PageScreen, inherit_bindings=False):
    """One list; the marked row is changed."""

    BINDINGS = [
        Binding("up,k", "mark(-1)", later("keys.previous-setting"), id="settings.up"),
        Binding("down,j", "mark(1)", later("keys.next-setting"), id="settings.down"),
        Binding("pageup", "mark(-10)", later("keys.ten-up"), id="settings.page_up"),
        Binding("pagedown", "mark(10)", later("keys.ten-down"), id="settings.page_down"),
        Binding("home", "mark(-1000)", later("keys.the-first"), id="settings.first"),
        Binding("end", "mark(1000)", later("keys.the-last"), id="settings.last"),
        Binding("left,h", "turn(-1)", later("keys.previous-value"), id="settings.left"),
        Binding("right,l", "turn(1)", later("keys.next-value"), id="settings.right"),
        Binding("enter,space", "take", later("keys.change"), id="settings.take"),
        Binding("backspace,delete", "put_back", later("keys.reset"), id="settings.put_back"),
        Binding("question_mark", "app.help", later("keys.help"), id="settings.help"),
        Binding("escape,q", "dismiss", later("keys.back"), id="settings.close"),
    ]

    def __init__(self, settings: Settings) -> None:
        super().__init__(SETTINGS)
        self._settings = settings
        self._here, self._said = 1, ""
        self._asking = False  # for the key that is to be pressed in place of the marked one

    # ── what there is

    def _lines(self) -> list[_Line]:
        keyboard, heads = self._settings.options.keyboard, SettingRow
        back = SettingRow(say("settings.all-keys"), say("settings.reset"), say("settings.reset-help"), turns=False)
        return [
            _Line(heads(say("settings.looks"))),
            _Line(SettingRow(say("settings.theme"), self.app.theme, say("settings.theme-help")), self._turn_theme),
            *map(self._line, LOOK),
            _Line(heads(say("settings.clock"))),
            *map(self._line, CLOCK),
            _Line(heads(say("settings.keys"))),
            _Line(back, does=self._put_all_back),
            *(_Line(_key_row(key, does, keyboard.pressed(key)), key=key) for key, does in key_uses().items()),
        ]  # fmt: skip

    def _line(self, setting: Setting) -> _Line:
        outside = self._settings.outside.get(setting.name)
        about = say("settings.outside", outside=outside) if outside else setting.help
        row = SettingRow(setting.title, self._settings.said(setting), about, turns=not outside)
        return _Line(row, partial(self._settings.turn, setting))

    def paint(self, size: Size) -> Canvas:
        lines = self._lines()
        keys = ASKING if self._asking else ON_A_KEY if lines[self._here].key else KEYS
        said = self._said
        if self._asking:
            does = key_uses()[lines[self._here].key][0]
            said = say("settings.press-key", does=does, free=self._settings.free(key_uses()))
        return draw_settings(size, [line.row for line in lines], self._here, said, self.look(keys))

    # ── what is done

    def _turn_theme(self, by: int) -> str:
        names = [NIGHT, DAY, *sorted({*self.app.available_themes} - {NIGHT, DAY})]
        self.app.theme = names[(names.index(self.app.theme) + by) % len(names)]
        return ""

    def _put_all_back(self) -> str:
        self._settings.put_all_back()
        return say("settings.was-reset")

    def action_mark(self, by: int) -> None:
        """Another row; heads are passed over."""
        lines, step = self._lines(), 1 if by > 0 else -1
        here = max(1, min(len(lines) - 1, self._here + by))
        while not lines[here].row.value:
            here += step
        self._here, self._said = here, ""
        self.repaint()

    def action_turn(self, by: int) -> None:
        turn = self._lines()[self._here].turn
        if turn is not None:
            self._said = turn(by)
            self.game.clock.fps = self._settings.options.map_fps
            self.game.mind_language()
            self.repaint()

    def action_take(self) -> None:
        line = self._lines()[self._here]
        self._asking, self._said = bool(line.key), "" if line.does is None else line.does()
        if line.turn is not None:
            self.action_turn(1)
        self.repaint()

    def action_put_back(self) -> None:
        key = self._lines()[self._here].key
        if key:
            self._said = self._settings.put_back(key, key_uses())
            self.repaint()

    async def on_key(self, event: events.Key) -> None:
        """While a key is asked for, the next one is it."""
        if not self._asking or self.app.screen is not self:
            await super().on_key(event)
            return
        event.stop()
        event.prevent_default()
        self._asking = False
        if event.key != "escape":
            self._said = self._settings.move(self._lines()[self._here].key, event.key, key_uses())
        self.repaint()

    # ── the mouse

    def on_hit(self, hit: Meta, clicks: int) -> None:  # noqa: ARG002 (one click is enough)
        kind, name = hit
        if kind == "scroll":
            self.action_mark(int(name))
        if kind not in {"row", "turn"}:  # the small map means nothing
            return
        place, _, by = name.partition(":")
        again = self._here == int(place)
        self._here, self._said, self._asking = int(place), "", False
        if kind == "turn":
            self.action_turn(int(by))
        elif again:
            self.action_take()
        self.repaint()

    def on_mouse_scroll_down(self) -> None:
        self.action_mark(1)

    def on_mouse_scroll_up(self) -> None:
        self.action_mark(-1)


def _key_row(key: str, uses: tuple[str, ...], own: str) -> SettingRow:
    return SettingRow(" · ".join(uses), cap(own), "" if key == own else say("settings.key-was", key=cap(key)), key=True)


# ── What every key does, on whichever screen: asked of the screens themselves, so that no list of it can go stale.


def key_uses() -> dict[str, tuple[str, ...]]:
    """What each key that may be moved does, by its name; those of a running shift first, all others with their
    screen."""
    return _key_uses(spoken())


@cache
def _key_uses(_language: str) -> dict[str, tuple[str, ...]]:
    for module in pkgutil.iter_modules(capgame.tui.__path__, "capgame.tui."):
        if module.name.endswith("screen"):
            import_module(module.name)
    from capgame.tui.shift_screen import ShiftScreen

    uses: dict[str, dict[str, list[str]]] = {}
    for screen in (ShiftScreen, *_below(GameScreen)):
        for binding in screen.__dict__.get("BINDINGS", ()):
            assert isinstance(binding, Binding), binding
            key = binding.key.partition(",")[0]  # the others are there for hands that are used to them
            if movable(key):
                screen_id = str(binding.id).partition(".")[0]
                uses.setdefault(key, {}).setdefault(str(binding.description), []).append(screen_id)
    return {key: tuple(starmap(_said, does.items())) for key, does in uses.items()}


def _said(does: str, screens: list[str]) -> str:
    called = [
        say(f"settings.screen-{one}") if f"settings.screen-{one}" in catalogue("settings") else one for one in screens
    ]
    return does if "shift" in screens else say("settings.key-on", does=does, screens=listed(called, ""))


def _below(kind: type[GameScreen]) -> Iterator[type[GameScreen]]:
    for one in kind.__subclasses__():
        yield one
        yield from _below(one)
