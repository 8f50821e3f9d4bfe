"""A strategy with its knobs, apart from any level: what the player pins, compares and switches to."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.playground.cleanup import UNNAMED_LEVEL_ID
from capgame.playground.cluster_form import STARTING_KNOBS, apply_form, form_from_level, initial_knob_texts
from capgame.strategies import STRATEGIES


class StrategySetting(NamedTuple):
    """`knobs` are those that differ from a new cluster's, as text, in the order of their declaration."""

    strategy: str
    knobs: tuple[tuple[str, str], ...] = ()

    @property
    def name(self) -> str:
        """The setting in one line: `quorum r=1 w=1`."""
        return " ".join((self.strategy, *(f"{name}={text}" for name, text in self.knobs)))

    @property
    def presets(self) -> dict[str, str]:
        """`knobs`, and those that a new cluster sets itself."""
        return STARTING_KNOBS.get(self.strategy, {}) | dict(self.knobs)


def make_setting(level: Level, strategy: str, knobs: Mapping[str, str]) -> StrategySetting:
    """Return the setting with these knob values. Raises BadInput for an invalid value.

    Other names are ignored. A missing knob has its default, as in a level file.
    """
    declared = STRATEGIES[strategy].knobs
    changed = (
        (name, declared[name].show(value))
        for name, initial in initial_knob_texts(strategy, level.cluster.nodes[0]).items()
        if (value := declared[name].parse(knobs.get(name, declared[name].default or initial)))
        != declared[name].parse(initial)
    )
    return StrategySetting(strategy, tuple((name, text) for name, text in changed if text))


def setting_fields(level: Level, setting: StrategySetting) -> dict[str, str]:
    """Return the strategy and all of its knobs as fields of the cluster form."""
    knobs = initial_knob_texts(setting.strategy, level.cluster.nodes[0])
    return {"strategy": setting.strategy, **knobs, **dict(setting.knobs)}


def with_setting(text: str, setting: StrategySetting) -> str:
    """Return the level's text with this setting as its first offer. The model and everything else stay."""
    level = load_text(text, UNNAMED_LEVEL_ID)
    return apply_form(text, form_from_level(level), setting_fields(level, setting))
