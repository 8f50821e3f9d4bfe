"""Mistakes that authors of strategies make with the node's methods. Each says what to write instead."""

from __future__ import annotations

from numbers import Number
from typing import Any

from capgame.i18n import tr
from capgame.runtime.user_errors import is_written_out, print_notice
from capgame.values.units import SECOND_US

SECONDS_BELOW = 100  # no message arrives within this many microseconds


def check_microseconds(node: object, name: str, value: Any) -> None:
    """Raise TypeError for a duration that is no number, and print a notice for one that looks like seconds.

    A computed duration, such as jitter, may well be tiny, so only a number that stands in the source gets a notice.
    """
    if not isinstance(value, Number):
        raise TypeError(tr("authoring.not-microseconds", name=name, value=repr(value)))
    if type(node).__module__.startswith("capgame."):
        return
    if isinstance(value, int | float) and 0 < value < SECONDS_BELOW and is_written_out(type(node), value):
        meant = f"{round(value * SECOND_US):_}"
        print_notice(tr("authoring.seconds", name=name, value=value, meant=meant))


def missing_handler(node: object, message: object) -> LookupError:
    return LookupError(tr("authoring.no-handler", strategy=type(node).__name__, message=type(message).__name__))


def async_handler_in_quorum(message: object) -> TypeError:
    return TypeError(tr("authoring.async-handler", message=type(message).__name__))


def not_a_message(value: object) -> TypeError:
    return TypeError(tr("authoring.not-a-message", value=repr(value)))


def not_a_reply(node: str, value: object) -> TypeError:
    return TypeError(tr("authoring.not-a-reply", node=node, value=repr(value)))
