"""Errors for mistakes that authors of strategies make with the node's methods. Each says what to write instead."""

from __future__ import annotations

from typing import Any

from capgame.i18n import tr
from capgame.values.units import SECOND_US

SECONDS_BELOW = 100  # no message arrives within this many microseconds


def check_microseconds(name: str, value: Any) -> None:
    """Raise an error for a duration that is no number, or that looks like seconds.

    A computed float, such as random jitter, may well be tiny, but it is not as round as one that was typed.
    """
    if not isinstance(value, int | float):
        raise TypeError(tr("authoring.not-microseconds", name=name, value=repr(value)))
    if 0 < value < SECONDS_BELOW and value == round(value, 3):
        meant = f"{round(value * SECOND_US):_}"
        raise ValueError(tr("authoring.seconds", name=name, value=value, meant=meant))


def missing_handler(node: object, message: object) -> LookupError:
    return LookupError(tr("authoring.no-handler", strategy=type(node).__name__, message=type(message).__name__))


def async_handler_in_quorum(message: object) -> TypeError:
    return TypeError(tr("authoring.async-handler", message=type(message).__name__))


def not_a_message(value: object) -> TypeError:
    return TypeError(tr("authoring.not-a-message", value=repr(value)))


def not_a_reply(node: str, value: object) -> TypeError:
    return TypeError(tr("authoring.not-a-reply", node=node, value=repr(value)))
