"""Formats a message with the names of its fields, as the strategy's source spells them."""

from __future__ import annotations

from typing import Any

from capgame.errors import sanitize
from capgame.i18n import Reason, tr_reason
from capgame.sim.requests import Ok, Read, Write

MAX_ITEMS = 6  # of a list or a plain tuple; a snapshot may have thousands
MAX_LENGTH = 300  # characters


def format_body(body: Any) -> str:
    """Return `Store(key='k0', tag=(1, 'n1'), value=7)`, on one line and without control characters."""
    text = sanitize(_format(body)).replace("\n", " ")
    return text if len(text) <= MAX_LENGTH else f"{text[: MAX_LENGTH - 1]}…"


def _format(value: Any) -> str:
    if isinstance(value, Reason):
        return repr(tr_reason(value))
    if not isinstance(value, tuple | list):
        return repr(value)
    if names := getattr(value, "_fields", None):
        defaults = value._field_defaults if isinstance(value, Read | Write | Ok) else {}
        pairs = [pair for pair in zip(names, value, strict=True) if pair not in defaults.items()]
        return f"{type(value).__name__}({', '.join(f'{name}={_format(item)}' for name, item in pairs)})"
    if names is not None:
        return f"{type(value).__name__}()"
    if len(value) > MAX_ITEMS:
        items = [*map(_format, value[: MAX_ITEMS // 2]), "…", *map(_format, value[-MAX_ITEMS // 2 :])]
    else:
        items = [*map(_format, value)]
    if isinstance(value, list):
        return f"[{', '.join(items)}]"
    return f"({items[0]},)" if len(items) == 1 else f"({', '.join(items)})"
