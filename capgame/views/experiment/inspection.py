"""Asks a strategy's inspector, which may be the user's own."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

from capgame.i18n import tr
from capgame.runtime.user_errors import print_notice

T = TypeVar("T")


def ask(question: Callable[..., T], *args: object) -> T | None:
    """Return None, with a notice, if it raises. The run doesn't depend on the answer."""
    try:
        return question(*args)
    except Exception as error:
        print_notice(tr("experiment.inspector-failed", name=question.__qualname__, why=repr(error)))
        return None
