"""Decides which of a level's targets a search may change, and what it starts from."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.authoring.lint.promises import PROMISE_NAMES
from capgame.levels.editing.found_targets import STARS, edited_target_names, found_target_names, written_target_keys
from capgame.levels.editing.inherited import inherited_target_names
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.yaml.layout import read_layout

STARTING_PROMISE = "99%"  # the default of `correctness`


@dataclass(frozen=True, slots=True)
class TargetOwners:
    """The names of the targets in a level's file, by who wrote them. A target that is left out is in no group."""

    author: tuple[str, ...]
    template: tuple[str, ...]  # as `capgame new` wrote them
    search: tuple[str, ...]

    @classmethod
    def of_level(cls, level: Level) -> TargetOwners:
        layout = read_layout(level.source)
        found = found_target_names(level)
        inherited = [] if edited_target_names(level) else inherited_target_names(layout, found)
        own = [name for name in written_target_keys(layout) if name not in (*found, *inherited)]
        return cls(tuple(own), tuple(inherited), tuple(found))

    @property
    def given_promises(self) -> tuple[str, ...]:
        """The promises that a search first tries to keep."""
        return tuple(name for name in PROMISE_NAMES if name in (*self.author, *self.template))


def without_found_promises(level: Level) -> Level:
    """Return the level with `STARTING_PROMISE` for each promise that a search wrote, so that none sways the next."""
    names = [name for name in found_target_names(level) if name != STARS]
    if not names:
        return level
    layout = read_layout(level.source)
    keys = written_target_keys(layout)
    score = layout.root.data["score"] | {keys[name]: STARTING_PROMISE for name in names}
    return load_text(replace_keys(level.source, {"score": score}), level.path)
