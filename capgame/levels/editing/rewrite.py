"""Sets the top-level keys of a level's text, and puts new ones where a level usually has them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from capgame.levels.level import Level
from capgame.levels.schema.keys import declared_keys
from capgame.levels.yaml.editor import CommentFilter, edit_yaml
from capgame.levels.yaml.layout import read_layout


def replace_keys(text: str, keys: Mapping[str, Any], *, keeps_comment: CommentFilter | None = None) -> str:
    """Return the text with these top-level keys set. A value of None removes the key. Raises BadInput."""
    old = read_layout(text).root.data
    order = [row.key.name for row in declared_keys(Level).values()]
    names = list(old)
    for key in (key for key in keys if key not in old):
        earlier = order[: order.index(key)] if key in order else names
        names.insert(max((index + 1 for index, name in enumerate(names) if name in earlier), default=0), key)
    new = {**old, **keys}
    return edit_yaml(text, {name: new[name] for name in names if new[name] is not None}, keeps_comment)
