"""Reads and writes the player's preferences in the save file.

Rules:
1. A flag or environment variable wins for this run; the saved value is kept for later ones.
2. An option that was never set follows the current environment, which may differ from last time.
3. Unknown saved values are ignored but left in the file.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from string import ascii_letters
from typing import Any, NamedTuple

from capgame.i18n import current_language, languages, native_name, tr, tr_lazy
from capgame.records.progress import Progress
from capgame.render.glyphs import RenderMode
from capgame.tui.preferences.keys import Keymap, is_rebindable, key_label
from capgame.tui.preferences.options import PlayerOptions

SETTINGS_SAVE_KEY, KEYMAP_SAVE_KEY = "settings", "keys"  # keys in the save file
YES_OR_NO = ((True, tr_lazy("settings.yes")), (False, tr_lazy("settings.no")))


class PreferenceSpec(NamedTuple):
    """One option on the settings screen. `choices` pairs each stored value with its label."""

    name: str
    title: str
    choices: tuple[tuple[Any, str], ...]
    help: str = ""


DISPLAY_PREFERENCES = (
    PreferenceSpec(
        "language",
        tr_lazy("settings.language"),
        tuple((language, native_name(language)) for language in languages()),
        tr_lazy("settings.language-help"),
    ),
    PreferenceSpec(
        "ink",
        tr_lazy("settings.ink"),
        (
            (None, tr_lazy("settings.auto")),
            ("full", tr_lazy("settings.colour")),
            ("line", tr_lazy("settings.lines")),
            ("ascii", "ascii"),
        ),
        tr_lazy("settings.ink-help"),
    ),
    PreferenceSpec("reduced_motion", tr_lazy("settings.motion"), YES_OR_NO, tr_lazy("settings.motion-help")),
    PreferenceSpec(
        "map_fps",
        tr_lazy("settings.rate"),
        tuple((rate, tr_lazy("settings.per-second", rate=rate)) for rate in (4, 8, 15, 30)),
        tr_lazy("settings.rate-help"),
    ),
)
AUTOPAUSE_PREFERENCES = (
    PreferenceSpec("stop_at_pages", tr_lazy("settings.stop-page"), YES_OR_NO, tr_lazy("settings.stop-page-help")),
    PreferenceSpec("stop_at_falls", tr_lazy("settings.stop-fall"), YES_OR_NO, tr_lazy("settings.stop-fall-help")),
    PreferenceSpec("stop_at_losses", tr_lazy("settings.stop-loss"), YES_OR_NO, tr_lazy("settings.stop-loss-help")),
    PreferenceSpec("stop_while_typing", tr_lazy("settings.stop-move"), YES_OR_NO, tr_lazy("settings.stop-move-help")),
)  # fmt: skip


class PreferenceStore:
    """Applies saved preferences to `options`, which arrive holding the defaults.

    `outside` maps each option fixed for this run to the flag or variable that fixes it.
    """

    def __init__(self, progress: Progress, options: PlayerOptions, overrides: Mapping[str, str]) -> None:
        self._progress, self.options, self.overrides = progress, options, overrides
        self._defaults = replace(options)
        saved = self._saved
        if options.language:  # the command has already chosen, taking the saved language into account
            saved = {name: value for name, value in saved.items() if name != "language"}
        options.language = self._defaults.language = options.language or current_language()
        self._apply_saved(saved)

    def reload(self) -> None:
        """Apply the preferences that the save holds now."""
        self._apply_saved(self._saved)

    def _apply_saved(self, saved: Mapping[str, Any]) -> None:
        for spec in (*DISPLAY_PREFERENCES, *AUTOPAUSE_PREFERENCES):
            if spec.name in saved and spec.name not in self.overrides:
                self._apply(spec, saved[spec.name])
        keys = saved.get(KEYMAP_SAVE_KEY)
        if isinstance(keys, dict):
            self.options.keymap = Keymap(
                {key: player_key for key, player_key in keys.items() if isinstance(player_key, str)}
            )

    @property
    def _saved(self) -> Mapping[str, Any]:
        return self._progress.table(SETTINGS_SAVE_KEY)

    def _apply(self, spec: PreferenceSpec, value: Any) -> None:
        """Set an option to `value` if that is one of its choices, and otherwise to its default."""
        known = any(value is choice or (type(value) is type(choice) and value == choice) for choice, _ in spec.choices)
        if not known or value is None:
            value = getattr(self._defaults, spec.name)
        setattr(self.options, spec.name, RenderMode(value) if spec.name == "ink" and value else value)

    def value_label(self, spec: PreferenceSpec) -> str:
        """Return the label of the option's current value."""
        value = getattr(self.options, spec.name)
        value = value.value if isinstance(value, RenderMode) else value
        return next((str(label) for choice, label in spec.choices if choice == value), str(value))

    def cycle(self, spec: PreferenceSpec, delta: int) -> str:
        """Step to another choice and save it. Return an error message if the option is overridden, else ""."""
        if spec.name in self.overrides:
            return tr("settings.outside", outside=self.overrides[spec.name])
        labels = [str(label) for _, label in spec.choices]
        current = labels.index(self.value_label(spec)) if self.value_label(spec) in labels else 0
        value = spec.choices[(current + delta) % len(labels)][0]
        self._apply(spec, value)
        self._progress.choose(**{SETTINGS_SAVE_KEY: {spec.name: value}})
        return ""

    def rebind(self, key: str, player_key: str, actions: Mapping[str, Sequence[str]]) -> str:
        """Bind the game's `key` to the player's key `player_key`. Return an error message, or "" on success.

        `actions` lists the actions of every game key.
        """
        keymap = self.options.keymap
        occupant = keymap.to_game_key(player_key)
        if not is_rebindable(player_key):
            return tr("settings.key-fixed", own=key_label(player_key))
        if occupant != key and occupant in actions:
            return tr(
                "settings.key-taken",
                own=key_label(player_key),
                does=actions[occupant][0],
                free=self.describe_free_keys(actions),
            )
        self._save_keymap({**keymap.rebound, key: player_key})
        return ""

    def describe_free_keys(self, actions: Mapping[str, Sequence[str]]) -> str:
        """Return a sentence listing the unbound letters."""
        to_game_key = self.options.keymap.to_game_key
        return tr(
            "settings.keys-free",
            keys=" ".join(player_key for player_key in ascii_letters if to_game_key(player_key) not in actions),
        )

    def reset_key(self, key: str, actions: Mapping[str, Sequence[str]]) -> str:
        """Restore a key's default binding. Return an error message, or "" on success."""
        return self.rebind(key, key, actions)

    def reset_all_keys(self) -> None:
        self._save_keymap({})

    def _save_keymap(self, rebound: Mapping[str, str]) -> None:
        self.options.keymap = Keymap(rebound)
        self._progress.choose(**{SETTINGS_SAVE_KEY: {KEYMAP_SAVE_KEY: self.options.keymap.rebound}})
