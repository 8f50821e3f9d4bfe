"""Region names in sentences. They are capitalized as on the map."""

from __future__ import annotations

import re
from collections.abc import Collection

from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.phrases import session_name
from capgame.i18n import as_reason, region_name, tr, tr_reason


def client_label(op: Operation) -> str:
    """Return a session's name in a diagram: `eu12`, or `eu-west-1#12`, where the two numbers would run together."""
    return f"{op.group}#{op.process}" if op.group[-1:].isdigit() and not op.sender else session_name(op)


def group_name(group: str, product: str) -> str:
    """Return `EU`, or `EU (prices)` in a level whose products have names."""
    return tr("game.group-of", group=region_name(group), product=product) if product else region_name(group)


def describe_error(why: str) -> str:
    """Translate the error that a customer received, with the regions that it names capitalized."""
    reason = as_reason(why)
    if reason is None or "region" not in reason.params:
        return tr_reason(why)
    return tr_reason(why, {key: region_name(reason.params[key]) for key in ("region", "other") if key in reason.params})


def capitalize_regions(text: str, target: str, regions: Collection[str]) -> str:
    """Capitalize the regions that a fault's `target` names in a text about that fault."""
    named = [word for word in re.findall(r"[\w-]+", target) if word in regions]
    if not named:
        return text
    return re.sub(r"[\w-]+", lambda word: region_name(word[0]) if word[0] in named else word[0], text, flags=re.ASCII)
