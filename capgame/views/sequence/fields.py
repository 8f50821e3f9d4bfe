"""Formats a message in plain words for players, or as the strategy's source spells it for its author."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import Any

from capgame.errors import sanitize
from capgame.game.request_path import message_epoch
from capgame.i18n import Reason, punctuate, tr_reason, tr_term
from capgame.sim.requests import Ok, Read, Refused, Unsure, Write
from capgame.strategies.progress import MessageKind
from capgame.values.sequential import WRITE
from capgame.views.wording.messages import message_label, with_epoch

MAX_ITEMS = 6  # of a list or a plain tuple; a snapshot may have thousands
MAX_UPDATES = 3  # of a batch, in plain words
MAX_LENGTH = 300  # characters


def format_body(body: Any) -> str:
    """Return `Store(key='k0', tag=(1, 'n1'), value=7)`, on one line and without control characters."""
    return _one_line(_format(body))


def describe_body(body: Any, kind: MessageKind, *, is_forwarded: bool = False) -> str:
    """Return `copy x=7 (term 2)`. A message that its strategy doesn't describe keeps all its fields."""
    if kind is MessageKind.OTHER:
        return format_body(body)
    if isinstance(body, Refused | Unsure):
        return _one_line(punctuate("{}: {}", failure_word(body), tr_reason(body.why)))
    if isinstance(body, Ok) and body.no:
        return _one_line(punctuate("{}: {}", message_label(MessageKind.NO, ""), tr_term(body.no)))
    label = tr_term("ok") if isinstance(body, Ok) else message_label(kind, "")
    if isinstance(body, Read | Write) and not is_forwarded:
        label = tr_term(WRITE) if body.f == WRITE else ""
    contents = list(islice(_contents(body), MAX_UPDATES + 1))
    if len(contents) > MAX_UPDATES:
        contents[-1] = "…"
    text = f"{label} {', '.join(contents)}".strip()
    return _one_line(with_epoch(text, message_epoch(body)))


def failure_word(body: Refused | Unsure) -> str:
    return tr_term("refused" if isinstance(body, Refused) else "unknown")


def _contents(part: Any) -> Iterator[str]:
    """Yield the requests in a message, and whatever is in fields named `key` and `value`."""
    if not isinstance(part, tuple):
        return
    fields: dict[str, Any] = dict(zip(getattr(part, "_fields", ()), part, strict=False))
    if "value" in fields or isinstance(part, Read):
        values = iter(() if fields.get("value") is None else (_format(fields["value"]),))
    else:
        values = (text for item in part for text in _contents(item))
    if isinstance(part, Read | Write) and part.f != WRITE:
        yield " ".join((tr_term(part.f), part.key, *values))
    elif "key" in fields:
        siblings = "|".join(values)
        yield f"{fields['key']}={siblings}" if siblings else str(fields["key"])
    else:
        yield from values


def _one_line(text: str) -> str:
    text = sanitize(text).replace("\n", " ")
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
