"""Finds state that a user's strategy keeps in a class or module, where all nodes and all runs share it.

Such a strategy passes any partition without sending a message. The data is summarized before a run and compared
afterwards, so nothing is hooked and the run is as fast as before.

None of the user's code runs for this. So values are tested by their real type, since `isinstance` asks for `__class__`,
and are read through the descriptors and methods of built-in types.
"""

from __future__ import annotations

import sys
from collections import deque
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from itertools import count, islice
from pathlib import Path
from types import CodeType, FunctionType, GetSetDescriptorType, MemberDescriptorType, MethodType, ModuleType
from typing import Any

from capgame.i18n import tr
from capgame.runtime.user_errors import print_notice
from capgame.strategies.user_strategies import is_users_module

SCALARS = (float, str, bytes, bytearray, count)
CONTAINERS = (list, tuple, set, frozenset, deque)
FUNCTION_WRAPPERS = {classmethod: "__func__", staticmethod: "__func__", MethodType: "__func__", property: "fget"}
MAX_DEPTH = 6
MAX_ITEMS = 1_000  # of one attribute; beyond that only sizes are compared, because a constant table may be huge

# The notices of this process that pytest has not yet put in its summary.
unreported_notices: dict[str, None] = {}


class SharedState:
    """The class and module data of some strategies at one moment. It is empty for the built-in ones."""

    def __init__(self, strategies: Iterable[type]) -> None:
        self._classes = [base for strategy in strategies for base in _of_class(strategy, "__mro__") if _is_users(base)]
        self._before = self._summarize()

    def changed_names(self) -> tuple[str, ...]:
        """Return the attributes that have changed since, such as `Abd.data`."""
        after = self._summarize()
        if self._before is None or after is None:
            return ()
        return tuple(name for name, summary in after.items() if self._before.get(name) != summary)

    def report(self) -> None:
        """Print a notice for each attribute that has changed."""
        for notice in map(shared_state_notice, self.changed_names()):
            unreported_notices[notice] = None
            print_notice(notice)

    def _summarize(self) -> dict[str, Hashable] | None:
        try:
            return {name: _summary(value, count(), MAX_DEPTH) for name, value in _variables(self._classes)}
        except Exception:  # for example, another thread resized a dict; a notice is not worth the run
            return None


def shared_state_notice(name: str) -> str:
    return tr("authoring.shared-state", name=name)


def _variables(classes: Sequence[type]) -> Iterator[tuple[str, object]]:
    """Yield the data of the classes, and whatever their code reaches by name in the modules of their folders.

    Other variables are left out, because a script or test in the same file may change them during a game.
    """
    folders = [_folder(_module_name(cls)) for cls in classes]
    pending: list[Any] = [*classes]
    for holder in pending:  # grows on the way
        for name, value in _globals(holder, folders) if type(holder) is FunctionType else _attributes(holder):
            if not issubclass(type(value), type | FunctionType):
                yield name, value
            elif all(value is not seen for seen in pending) and _folder(_module_name(value)) in folders:
                pending.append(value)


def _attributes(cls: type) -> Iterator[tuple[str, object]]:
    for name, value in list(_of_class(cls, "__dict__").items()):
        for wrapper, field in FUNCTION_WRAPPERS.items():
            if issubclass(type(value), wrapper):
                value = vars(wrapper)[field].__get__(value)
        if type(value) is FunctionType or not name.startswith("__"):
            yield f"{_of_class(cls, '__name__')}.{name}", value


def _of_class(cls: type, name: str) -> Any:
    """Return an attribute that `type` defines, without asking the metaclass."""
    return vars(type)[name].__get__(cls)


def _module_name(holder: Any) -> str:
    return str(holder.__module__ if type(holder) is FunctionType else _of_class(holder, "__module__"))


def _module_vars(module: object) -> Mapping[str, Any]:
    return vars(ModuleType)["__dict__"].__get__(module) if issubclass(type(module), ModuleType) else {}


def _is_users(cls: type) -> bool:
    return is_users_module(_module_name(cls))


def _globals(function: FunctionType, folders: Sequence[str]) -> Iterator[tuple[str, object]]:
    yield f"{function.__qualname__}()", (function.__defaults__, function.__kwdefaults__)  # as in `cache={}`
    namespace = function.__globals__
    global_names, all_names = _names(function.__code__)
    for name in filter(namespace.__contains__, global_names):
        value = namespace[name]
        if not issubclass(type(value), ModuleType):
            yield f"{_module_label(namespace)}.{name}", value
        elif _folder((members := _module_vars(value)).get("__name__", "")) in folders:
            yield from ((f"{_module_label(members)}.{used}", members[used]) for used in all_names if used in members)


@lru_cache(maxsize=1024)
def _names(code: CodeType) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the globals that the code uses, and those together with its attribute names. Nested code counts."""
    from dis import get_instructions  # imported late: built-in strategies don't need it

    global_names = tuple(step.argval for step in get_instructions(code) if step.opname.endswith("_GLOBAL"))
    all_names = code.co_names
    for inner_globals, inner_names in (_names(inner) for inner in code.co_consts if isinstance(inner, CodeType)):
        global_names, all_names = global_names + inner_globals, all_names + inner_names
    return tuple(dict.fromkeys(global_names)), tuple(dict.fromkeys(all_names))


def _folder(module: str) -> str:
    """Return the folder of a module's file. One without a file, such as a notebook, counts as its own folder."""
    path = _module_vars(sys.modules.get(module)).get("__file__")
    return str(Path(path).parent) if path else module


def _module_label(namespace: Mapping[str, object]) -> str:
    return Path(str(namespace.get("__file__") or namespace.get("__name__"))).stem


def _summary(value: Any, visits: Iterator[int], depth: int) -> Hashable:
    """Return something that is equal for two states of a value if it has not changed."""
    kind = type(value)
    if issubclass(kind, int):
        return int.__int__(value)
    if kind is str or kind is bytes:
        return (value,)
    if scalar := _base_among(kind, SCALARS):
        return str(scalar.__repr__(value))
    if issubclass(kind, dict):
        size, parts = dict.__len__(value), iter(dict.items(value))
    elif container := _base_among(kind, CONTAINERS):
        size, parts = container.__len__(value), container.__iter__(value)
    elif _is_users(kind) and not issubclass(kind, type):
        fields = _fields(value)
        size, parts = len(fields), iter(fields)
    else:
        return id(value)  # only a rebinding is noticed
    if depth == 0 or next(visits) > MAX_ITEMS:
        return size
    return size, *(_summary(part, visits, depth - 1) for part in islice(parts, MAX_ITEMS))


def _base_among(kind: type, bases: Iterable[type]) -> Any:
    return next((base for base in bases if issubclass(kind, base)), None)


def _fields(instance: object) -> list[Any]:
    """Return the values in an instance's `__dict__` and slots."""
    fields: list[Any] = []
    for cls in _of_class(type(instance), "__mro__"):
        for name, descriptor in _of_class(cls, "__dict__").items():
            if type(descriptor) is GetSetDescriptorType and name == "__dict__":
                fields += dict.values(descriptor.__get__(instance))
            elif type(descriptor) is MemberDescriptorType:
                with suppress(AttributeError):  # the slot is empty
                    fields.append(descriptor.__get__(instance))
    return fields
