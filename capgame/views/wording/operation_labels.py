"""An operation in a word or two."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.levels.sections.requests import RequestValue, format_request_value
from capgame.values.sequential import CANCEL, RESERVE

_VERBS = (
    "read", "write", "add", "remove", "view", "post", "deposit", "withdraw", "balance", "reserve", "cancel", "list",
    "work",
)  # fmt: skip


def operation_verb(operation: str) -> str:
    return tr(f"experiment.verb-{operation}") if operation in _VERBS else operation


def operation_label(operation: str, value: RequestValue) -> str:
    """Return `write 7`. A ticket's number is marked, or it would be read as an amount."""
    mark = "#" if operation in (RESERVE, CANCEL) else ""
    return f"{operation_verb(operation)} {mark}{format_request_value(value)}".strip()
