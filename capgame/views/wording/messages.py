"""The words for messages, wherever a screen names one."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.i18n import join_names, tr
from capgame.strategies.progress import MessageKind


def message_label(kind: MessageKind, class_name: str) -> str:
    """Return a word or two. A message that its strategy doesn't describe has the name of its class."""
    return class_name if kind is MessageKind.OTHER else tr(f"messages.label.{kind}")


def describe_sending(kind: MessageKind, class_name: str, source: str, targets: Sequence[str]) -> str:
    """Return a clause such as `n4 asks n1 and n2 for votes`."""
    return tr(f"messages.sending.{kind}", source=source, targets=join_names(targets), name=class_name)
