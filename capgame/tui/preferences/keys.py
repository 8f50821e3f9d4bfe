"""Key names, footer hints shared by several screens, and the player's rebound keys.

Rules:
1. Rebinding a key affects every screen.
2. Whatever was on the new key moves to the freed one. So every action stays reachable, including those that a later
   version adds.
3. Keys that confirm, go back or move through lists are fixed, so that players cannot lock themselves in.
"""

from __future__ import annotations

from collections.abc import Mapping

from textual.binding import Binding
from textual.keys import format_key

from capgame.i18n import tr_lazy
from capgame.render.actions import Action
from capgame.tui.terminal.keyboard_layouts import KEYPAD_KEYS, MODIFIER_KEYS
from capgame.tui.textual_internals.common import character_to_key


def key_label(key: str) -> str:
    """Return the on-screen label for a Textual key name."""
    return _LABELS_BY_KEY_NAME.get(key) or (key if key in FIXED_KEYS else format_key(key))


KeyHints = tuple[tuple[str, str], ...]

HELP_KEY = ("?", tr_lazy("keys.help"))
HOME_KEY, BACK_KEY = ("esc", tr_lazy("keys.home")), ("esc", tr_lazy("keys.back"))
SETTINGS_KEY = ("ctrl+o", tr_lazy("keys.settings"))

# Textual's names for the keys whose labels differ from them.
KEY_NAMES_BY_LABEL = {"esc": "escape", "↵": "enter", "←": "left", "→": "right", "↑": "up", "↓": "down", "del": "delete"}
_LABELS_BY_KEY_NAME = {name: label for label, name in KEY_NAMES_BY_LABEL.items()}
FIXED_KEYS = frozenset(
    (
        "escape", "enter", "tab", "shift+tab", "up", "down", "left", "right", "pageup", "pagedown", "home", "end",
        "backspace", "delete", *"123456789",
    )
)  # fmt: skip


def key_for_label(label: str) -> str:
    """Return the Textual key name for an on-screen label."""
    return KEY_NAMES_BY_LABEL.get(label) or (character_to_key(label) if len(label) == 1 else label)


def bind(
    action: Action, run: str, binding_id: str, *, aliases: str = "", tooltip: str = "", show: bool = True
) -> Binding:
    """Return a screen's binding of a shared action. `aliases` work but are not listed. The help shows `tooltip`."""
    keys = ",".join(filter(None, (key_for_label(action.key), aliases)))
    return Binding(keys, run, action.name, show=show, tooltip=tooltip, id=binding_id)


def bind_pair(keys: str, run: str, binding_id: str, help_text: str, hint: str = "", by: int = 1) -> list[Binding]:
    """Bind two opposite keys, such as `"↑,k ↓,j"`, to `run(-by)` and `run(by)`. They share their help and any hint."""
    labels = [[side] if side == "," else side.split(",") for side in keys.split()]
    back, forward = (",".join(map(key_for_label, side)) for side in labels)
    call = run if "{}" in run else run + "({})"  # `{}` places the amount among other arguments
    both = "tab" if forward == "tab" else labels[0][0] + labels[1][0]
    return [
        Binding(back, call.format(-by), help_text, False, id=f"{binding_id}_back"),
        Binding(forward, call.format(by), hint or help_text, bool(hint), both, tooltip=help_text, id=binding_id),
    ]


def is_rebindable(key: str) -> bool:
    """Return whether a key can be rebound or be a binding's new key. A save file may hold arbitrary text."""
    return (
        key.isprintable()
        and key not in FIXED_KEYS
        and "+" not in key
        and key not in MODIFIER_KEYS
        and key not in KEYPAD_KEYS
    )


class Keymap:
    """The player's key bindings. `moved` maps game keys to the keys pressed for them, by their Textual names."""

    def __init__(self, rebound: Mapping[str, str] | None = None) -> None:
        self.rebound: dict[str, str] = {}
        for key, player_key in (rebound or {}).items():
            if (
                is_rebindable(key)
                and is_rebindable(player_key)
                and key != player_key
                and player_key not in self.rebound.values()
            ):
                self.rebound[key] = player_key
        taken_by = {player_key: key for key, player_key in self.rebound.items()}
        self._player_keys = dict(self.rebound)
        for key in taken_by.keys() - self.rebound.keys():
            free = key
            while free in taken_by:
                free = taken_by[free]
            self._player_keys[key] = free
        self._game_keys = {player_key: key for key, player_key in self._player_keys.items()}
        self.labels = {format_key(key): format_key(player_key) for key, player_key in self._player_keys.items()}

    def to_player_key(self, key: str) -> str:
        """Return the key that the player presses for a game key."""
        return self._player_keys.get(key, key)

    def to_game_key(self, pressed: str) -> str:
        """Return the game key that a pressed key stands for."""
        return self._game_keys.get(pressed, pressed)
