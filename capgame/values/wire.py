"""Wire names: what classes and fields are called in stored data, whatever they are called in Python.

A replay holds a digest of the trace, which spells out every message. A level's hash and the JSON of a result spell out
field names. `@wire` pins those spellings, so that renaming a class or a field changes nothing that users have stored.
tests/released/test_wire_names.py fails if a released spelling changes.

A class without `@wire`, such as a message of a user's own strategy, goes by its Python names.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from functools import lru_cache
from typing import Any

FORMAT_CHUNK = 64  # elements of a set that are formatted, and cached, together
UNSTORED = {"stored": False}  # the metadata of a dataclass field that stored data leaves out; it needs a default

_NAMES: dict[type, str] = {}
_FIELDS: dict[type, dict[str, str]] = {}


def wire[Class: type](name: str, fields: str = "") -> Callable[[Class], Class]:
    """Pin the stored name of a NamedTuple or dataclass, and those of its fields, in order and separated by spaces.

    A NamedTuple's `repr` uses these names too, because that is how a tuple inside a message appears in the trace.
    """

    def pin(cls: Class) -> Class:
        python_names, stored_names = _python_fields(cls), fields.split()
        if len(python_names) != len(stored_names):
            raise TypeError(f"@wire names {len(stored_names)} fields, but {cls.__name__} has {len(python_names)}")
        _NAMES[cls] = name
        _FIELDS[cls] = dict(zip(python_names, stored_names, strict=True))
        if issubclass(cls, tuple) and cls.__repr__.__module__ == "collections":
            _pin_repr(cls, stored_names)
        return cls

    return pin


def wire_name(cls: type) -> str:
    return _NAMES.get(cls) or cls.__name__


def wire_fields(cls: type) -> dict[str, str]:
    """Map the Python name of each field to its stored name, in the order of declaration."""
    return _FIELDS.get(cls) or {name: name for name in _python_fields(cls)}


def wire_dict(instance: object) -> dict[str, Any]:
    """Return the values of the fields by their stored names. Unlike `dataclasses.asdict`, this doesn't recurse."""
    return {stored: getattr(instance, name) for name, stored in wire_fields(type(instance)).items()}


def pinned_classes() -> list[type]:
    """Return the classes with `@wire` in the modules imported so far."""
    return list(_NAMES)


def format_value(value: Any) -> str:
    """Return `str(value)`. Messages hold whole carts and lists of tickets, and successive ones differ very little."""
    if type(value) is not tuple or not value or type(value[0]) is not int:
        return str(value)
    return format_in_chunks(value)


def format_in_chunks(value: tuple[Any, ...]) -> str:
    """Return `repr(value)` for a tuple whose elements print alike if they are equal."""
    if len(value) <= FORMAT_CHUNK:
        return repr(value)
    chunks = [value[start : start + FORMAT_CHUNK] for start in range(0, len(value), FORMAT_CHUNK)]
    try:
        return f"({', '.join(map(_format_chunk, chunks))})"
    except TypeError:  # a user's elements may be unhashable
        return repr(value)


@lru_cache(maxsize=1024)
def _format_chunk(elements: tuple[Any, ...]) -> str:
    return ", ".join(map(repr, elements))


def _python_fields(cls: Any) -> list[str]:
    if dataclasses.is_dataclass(cls):
        return [field.name for field in dataclasses.fields(cls) if field.metadata != UNSTORED]
    return list(cls._fields)


def _pin_repr(cls: Any, stored_names: list[str]) -> None:
    template = f"({', '.join(f'{name}=%r' for name in stored_names)})"
    named = _NAMES[cls] + template
    cls.__repr__ = lambda self: named % self if type(self) is cls else wire_name(type(self)) + template % self
