"""Reads the templates that come with capgame."""

from __future__ import annotations

import re
from importlib import resources

from capgame.i18n import tr
from capgame.levels.discovery import LEVEL_SUFFIX

TEMPLATE_NAME = "template"
FAILOVER_TEMPLATE_NAME = "failover"


def load_template(name: str, level_id: str) -> str:
    """Return a template in the current language. A placeholder such as `<story>` is the message `template.story`."""
    text = (resources.files("capgame.levels") / f"{name}.yaml").read_text(encoding="utf-8")
    file = level_id + LEVEL_SUFFIX
    return re.sub(r"<([a-z-]+)>", lambda match: tr(f"template.{match[1]}", file=file).replace("\n", "\n# "), text)
