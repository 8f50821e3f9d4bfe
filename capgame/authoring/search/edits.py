"""A change to a level that the search advises. The same value is measured and shown, so the two can't differ."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from capgame.i18n import join_names, tr
from capgame.levels.editing.found_targets import written_target_keys
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.spellings import read_level_tree
from capgame.levels.yaml.layout import read_layout
from capgame.levels.yaml.writer import format_flow, format_key


@dataclass(frozen=True, slots=True)
class Edit:
    """New values for some keys of a top-level section of a level."""

    section: str
    keys: Mapping[str, Any]
    drops_other_keys: bool = False

    def apply(self, level: Level) -> Level:
        """Return the edited level. Raises BadInput if that is invalid."""
        return load_text(replace_keys(level.source, {self.section: self._new_section(level)}), level.path)

    def describe(self, level: Level) -> str:
        """Return what to write: some keys, or the whole section if they can't simply be added to it."""
        is_mapping = isinstance(read_layout(level.source).root.data.get(self.section), dict)
        if self.drops_other_keys or not is_mapping:
            whole = f"`{self.section}: {format_flow(self._new_section(level))}`"
            return tr("search.whole-section", edit=whole) if self.drops_other_keys else whole
        keys = [f"`{format_key(key)}: {format_flow(value)}`" for key, value in self.keys.items()]
        return tr("search.keys-under", keys=join_names(keys), section=self.section)

    def _new_section(self, level: Level) -> dict[str, Any]:
        if self.drops_other_keys:
            return dict(self.keys)
        written = read_layout(level.source).root.data.get(self.section)
        if not isinstance(written, dict):
            written = canonical_section(level, self.section)
        return {**written, **self.keys}


def canonical_section(level: Level, section: str) -> dict[str, Any]:
    """Return a top-level section as a mapping, even if it is written as a list; empty if it is left out."""
    tree = read_level_tree(level.source.encode(), level.path).get(section)
    return dict(tree) if isinstance(tree, Mapping) else {}


def edit_of_targets(level: Level, values: Mapping[str, Any]) -> Edit:
    """Return the edit that sets targets, each under the spelling that the level uses for it."""
    keys = written_target_keys(read_layout(level.source))
    return Edit("score", {keys.get(name, name): value for name, value in values.items()})
