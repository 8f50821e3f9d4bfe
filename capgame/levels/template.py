"""The initial text of a new level: a template, which is winnable and passes lint, or a renamed copy of a level."""

from __future__ import annotations

import re
from pathlib import Path

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.catalogue import pinned_name
from capgame.levels.discovery import LEVEL_SUFFIX, PLAYTEST_SUFFIX, SCHEMA_FILE
from capgame.levels.editing.inherited import COPY_MARK
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level
from capgame.levels.schema.value_types import SLUG_MAX, read_slug, title_from_id
from capgame.levels.template_files import TEMPLATE_NAME, load_template
from capgame.levels.yaml.layout import read_layout

_SCHEMA_PATH = re.compile(rf"(?<=\$schema=)\S*{re.escape(SCHEMA_FILE)}")


def level_id_for_path(path: Path) -> str:
    """Return the id for a new level file, which is its name without the suffix. Raises BadInput if that is invalid."""
    if not path.name.lower().endswith(LEVEL_SUFFIX) or path.name.lower().endswith(PLAYTEST_SUFFIX):
        advice = tr("loader.example", example="my-level.yaml")
        raise BadInput(Problem("PATH", str(path), tr("loader.a-path", suffix=LEVEL_SUFFIX), advice))
    if len(path.stem) > SLUG_MAX:
        expected = tr("loader.a-short-name", most=SLUG_MAX)
        raise BadInput(Problem("PATH", path.stem, expected, tr("loader.shorten-name", length=len(path.stem))))
    try:
        return read_slug(path.stem)
    except BadInput:
        advice = tr("loader.slug-advice", example="my-level.yaml")
        raise BadInput(Problem("PATH", str(path), tr("loader.named-as-id"), advice)) from None


def new_level_text(name: str, like: str = "") -> str:
    """Return the template, or the level text `like`, with the id `name` and a title derived from it."""
    text = like or load_template(TEMPLATE_NAME, name)
    names = {"id": name, "title": title_from_id(name)}
    text = replace_keys(text, {key: names[key] for key in read_layout(text).root.data if key in names})
    return _SCHEMA_PATH.sub(SCHEMA_FILE, text)


def copied_level_text(name: str, original: Level) -> str:
    """Return a renamed copy. That of a shipped level names it, so that a search can tell which plays came with it."""
    text = new_level_text(name, original.source)
    return f"{text}# {COPY_MARK} {pinned_name(original)}\n" if original.shipped else text
