"""What each key does on every screen, collected from the screens' own bindings."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from importlib import import_module
from itertools import starmap

from textual.binding import Binding

from capgame.i18n import catalogue, current_language, join_names, tr
from capgame.tui.preferences.keys import is_rebindable
from capgame.tui.widgets.drawing_screen import DrawingScreen
from capgame.tui.widgets.game_screen import GameScreen
from capgame.tui.widgets.widget_screen import WidgetScreen

# The modules whose screens are listed, in display order. A test checks that none is missing.
SCREEN_MODULES = (
    "shift.screen",
    "widgets.widget_screen",
    "widgets.text_page",
    "widgets.help_screen",
    "lookback.screen",
    "lookback.space_time_screen",
    "home.screen",
    "home.achievements_screen",
    "home.ending_screen",
    "app.settings_screen",
    "briefing.screen",
    "briefing.designs_screen",
    "drill.screen",
    "puzzles.screens",
    "playground.form_screen",
    "debrief.screen",
    "debrief.sequence_screen",
    "debrief.case_screen",
    "debrief.what_if_screen",
    "playground.my_levels_screen",
    "week.tonight_screen",
    "home.tutorial_screen",
    "playground.screen",
    "playground.shape_screen",
    "playground.menu_screen",
    "playground.comparison_screen",
    "playground.step_comparison",
    "week.screens",
    "widgets.confirm_screen",
    "sharing.share_screen",
    "editor.screen",
    "home.manual_screen",
    "real.starting",
    "real.shift",
    "real.playground",
    "real.logs",
    "real.debrief",
)


def key_actions() -> dict[str, tuple[str, ...]]:
    """Return descriptions of what each rebindable key does, by key name.

    Actions of the shift screen come first; the others also name their screens.
    """
    return _collect_key_actions(current_language())


@cache
def _collect_key_actions(_language: str) -> dict[str, tuple[str, ...]]:
    actions: dict[str, dict[str, list[str]]] = {}
    for screen in _listed_screens():
        for binding in screen.__dict__.get("BINDINGS", ()):
            assert isinstance(binding, Binding), binding
            key = binding.key.partition(",")[0]  # the remaining keys are only aliases
            if is_rebindable(key):
                screen_id = str(binding.id).partition(".")[0]
                text = (binding.key_display and binding.tooltip) or binding.description  # a pair's hint is terse
                actions.setdefault(key, {}).setdefault(str(text), []).append(screen_id)
    return {key: tuple(starmap(_describe_binding, screen_ids.items())) for key, screen_ids in actions.items()}


def _describe_binding(description: str, screen_ids: list[str]) -> str:
    if "shift" in screen_ids:
        return description
    names = [
        tr(f"settings.screen-{screen}") if f"settings.screen-{screen}" in catalogue("settings") else screen
        for screen in screen_ids
    ]
    return tr("settings.key-on", does=description, screens=join_names(list(dict.fromkeys(names)), ""))


def _listed_screens() -> Iterator[type[GameScreen]]:
    """Yield the screens of `SCREEN_MODULES`: the shift first, then the pages, then the rest."""
    screens: list[type[GameScreen]] = []
    for name in SCREEN_MODULES:
        try:
            module = import_module(f"capgame.tui.{name}")
        except ModuleNotFoundError as error:
            if not f"capgame.tui.{name}".startswith(error.name or "?"):
                raise
            continue  # the static site ships without the editor and real servers
        screens += [
            value
            for value in vars(module).values()
            if isinstance(value, type) and issubclass(value, GameScreen) and value.__module__ == module.__name__
        ]
    shift, *others = screens
    yield shift
    yield from sorted(others, key=lambda screen: not issubclass(screen, DrawingScreen | WidgetScreen))
