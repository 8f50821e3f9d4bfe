"""Asks a strategy's inspector, which may be the user's own."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

from capgame.i18n import tr
from capgame.runtime.user_errors import print_notice
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.progress import MessageKind

T = TypeVar("T")


def ask(question: Callable[..., T], *args: object) -> T | None:
    """Return None, with a notice, if it raises. The run doesn't depend on the answer."""
    try:
        return question(*args)
    except Exception as error:
        print_notice(tr("experiment.inspector-failed", name=question.__qualname__, why=repr(error)))
        return None


def message_kind(inspector: ReplicaInspector, body: object) -> MessageKind:
    """A message that the inspector fails to classify is `OTHER`."""
    kind = ask(inspector.message_kind, body)
    return kind if isinstance(kind, MessageKind) else MessageKind.OTHER
