"""Errors for mistakes that authors of strategies make with the node's methods. Each says what to write instead."""

from __future__ import annotations

import ast
from numbers import Number
from typing import Any

from capgame.i18n import tr
from capgame.runtime.user_errors import current_user_call
from capgame.values.units import SECOND_US

SECONDS_BELOW = 100  # no message arrives within this many microseconds
DURATION_POSITIONS = {"quorum": None, "call": 2, "forward": 2, "sleep": 0, "after": 0}  # by method of `Node`


def check_microseconds(name: str, value: Any) -> None:
    """Raise an error for a duration that is no number, or for a constant that looks like seconds.

    A computed duration, such as jitter or the rest of a deadline, may well be tiny.
    """
    if not isinstance(value, Number):
        raise TypeError(tr("authoring.not-microseconds", name=name, value=repr(value)))
    if isinstance(value, int | float) and 0 < value < SECONDS_BELOW and _passes_constant(current_user_call(), name):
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


def _passes_constant(call: ast.Call | None, name: str) -> bool:
    """Return whether the call's duration, the parameter `name`, is a literal or a name in capitals."""
    if call is None or not isinstance(call.func, ast.Attribute) or call.func.attr not in DURATION_POSITIONS:
        return False
    arguments = [keyword.value for keyword in call.keywords if keyword.arg == name]
    if (position := DURATION_POSITIONS[call.func.attr]) is not None:
        arguments += call.args[position : position + 1]
    match arguments:
        case [ast.Constant()]:
            return True
        case [ast.Name(id=identifier) | ast.Attribute(attr=identifier)]:
            return identifier.isupper()
    return False
