"""Notices `assert` statements that pass whatever happened, for the summary of the pytest plugin.

`assert result` is one: a result is always true. Programs depend on that, so the value stays, and the object reports
that it was tested. It is a mistake only inside an `assert`, and not in a guard such as `assert result and result.won`,
so the caller's source decides. Outside pytest nothing is read or kept.
"""

from __future__ import annotations

import ast
import linecache
import sys
from collections.abc import Callable, Iterator
from functools import lru_cache
from typing import TypeAlias

from capgame.i18n import tr

PLUGIN_MODULE = "capgame.pytest_plugin"

IsMistake: TypeAlias = Callable[[ast.expr], bool]  # receives the asserted expression

_notices: dict[str, None] = {}  # an ordered set


def is_watching() -> bool:
    return PLUGIN_MODULE in sys.modules


def take_notices() -> list[str]:
    """Return the notices since the last call."""
    notices = list(_notices)
    _notices.clear()
    return notices


def check_assertion(is_mistake: IsMistake, advice: str, depth: int = 2) -> None:
    """Keep a notice if the code `depth` frames up is in an `assert` for which `is_mistake` holds."""
    if not is_watching():
        return
    frame = sys._getframe(depth)
    path, line = frame.f_code.co_filename, frame.f_lineno
    if frame.f_globals.get("__name__", "").startswith("capgame."):
        return
    for statement in _assert_statements("".join(linecache.getlines(path, frame.f_globals))):
        test = statement.test
        if statement.lineno <= line <= (test.end_lineno or test.lineno) and is_mistake(test):
            notice = tr("authoring.misleading", file=path, line=statement.lineno, test=ast.unparse(test), advice=advice)
            _notices[notice] = None


def always(_: ast.expr) -> bool:
    return True


def tests_truth(test: ast.expr) -> bool:
    """Return whether an object whose truth was taken in this expression can be what it asserts."""
    conditions = list(_conditions(test))
    has_inner_condition = any(
        isinstance(node, ast.BoolOp | ast.IfExp) or (isinstance(node, ast.comprehension) and node.ifs)
        for condition in conditions
        for node in ast.walk(condition)
    )
    return not has_inner_condition and any(not isinstance(condition, ast.Compare) for condition in conditions)


def tests_attribute(name: str) -> IsMistake:
    """Return a check for whether the expression asserts the truth of this attribute."""
    return lambda test: any(isinstance(node, ast.Attribute) and node.attr == name for node in _conditions(test))


def mentions_none_of(*names: str) -> IsMistake:
    """Return a check for whether the expression reads none of these attributes."""
    return lambda test: not any(isinstance(node, ast.Attribute) and node.attr in names for node in ast.walk(test))


def _conditions(test: ast.expr) -> Iterator[ast.expr]:
    """Yield the operands of `and` and `or` whose truth is asserted, without guards such as the `x` of `x and x.ok`."""
    if not isinstance(test, ast.BoolOp):
        yield test
        return
    for index, operand in enumerate(test.values):
        guarded = ast.unparse(operand.target if isinstance(operand, ast.NamedExpr) else operand)
        later = (node for value in test.values[index + 1 :] for node in ast.walk(value) if isinstance(node, ast.expr))
        if any(ast.unparse(node) == guarded for node in later):
            return  # the guard may be the object whose truth was taken
        yield from _conditions(operand)


@lru_cache(maxsize=16)
def _assert_statements(source: str) -> tuple[ast.Assert, ...]:
    try:
        tree = ast.parse(source)
    except SyntaxError:  # the file has been edited since it was imported
        return ()
    return tuple(node for node in ast.walk(tree) if isinstance(node, ast.Assert))
