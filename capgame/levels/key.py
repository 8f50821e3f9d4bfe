"""A key of the level format is one field: its type with its range, its default, and a `Key` with its name and help.

    queue_us: Annotated[Length, Key("queue", "the work that waits at a machine")] = 500_000

The rest comes from that: what reads it, errors, and in `editor_schema.py` completion and the table of
`levels/README.md`; `ACCEPT_GOLDENS=1 pytest -n0 tests/levels/test_editor_schema.py` writes the two files.

A key of prose says `hashed=False`, so that a replay stays good for a level that is told in other words. A field without
a `Key` is in no file; where it has no default either, the class's `of_file` says what it is.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import KW_ONLY, MISSING, Field, dataclass, fields
from functools import cache
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar, get_type_hints

from capgame.levels.names import Node
from capgame.levels.shapes import Shape
from capgame.words import say

if TYPE_CHECKING:
    from pydantic import ValidationInfo
    from pydantic_core import CoreSchema


T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class Key:
    """What a field is in a file."""

    name: str
    help: str
    _: KW_ONLY
    takes: str = ""  # in the words of the reference; empty: those of its type
    unset: str = ""  # what holds without it, in words; empty: its default
    example: str = ""  # makes it a key that has to be there: an error shows this to whoever left it out
    default: Any = ...  # in a file, where that is not the field's own
    hashed: bool = True  # False: prose, and what else changes no run; with another value it is the same edition


@dataclass(frozen=True, slots=True)
class ValueType:
    """A type of value: what reads it, what an editor may know of it, and how the reference speaks of it."""

    read: Callable[[Node, ValidationInfo], Any]
    shape: Shape | Callable[[], Shape]  # a function, where making it takes every strategy
    takes: str = ""
    show: Callable[[Any], str] = str  # writes a value as a file has it

    def __get_pydantic_core_schema__(self, _source: object, _handler: object) -> CoreSchema:
        from pydantic_core.core_schema import with_info_plain_validator_function

        return with_info_plain_validator_function(self.read)

    def __get_pydantic_json_schema__(self, _schema: object, _handler: object) -> Shape:
        return dict(self.shape() if callable(self.shape) else self.shape)


@dataclass(frozen=True, slots=True)
class ConvertedFrom:
    """A value that stands in a file as another type."""

    kind: Any
    make: Callable[..., Any]  # of the value, and of the validation's info if it takes that as well


@dataclass(frozen=True, slots=True)
class Checked:
    """A value that is looked at once it was read, or refused."""

    look: Callable[..., Any]  # of the value, and of the validation's info if it takes that as well


@dataclass(frozen=True, slots=True)
class Spread:
    """What a file may say in short, and what makes the whole of it. `shape` is of both."""

    make: Callable[[Node], Node]
    shape: Shape


@dataclass(frozen=True, slots=True)
class Shaped:
    """What an editor may know of a type beside what pydantic says of it."""

    more: Shape


class Row(NamedTuple):
    """A key as the reference has it. Without a default it has to be there."""

    path: str
    takes: str
    default: str
    help: str

    @property
    def says(self) -> str:
        """What an editor shows."""
        if not self.default:
            return say("reference.says", help=self.help, takes=self.takes)
        return say("reference.says-default", help=self.help, takes=self.takes, default=self.default)


class Declared(NamedTuple):
    """A field that is a key, with its type."""

    key: Key
    kind: Any
    field: Field[Any]

    def default(self) -> Any:
        """What it is in a file that does not say it."""
        return default_of(self.field) if self.key.default is ... else self.key.default

    def row(self, path: str = "") -> Row:
        value = found_in(self.kind, ValueType)
        return Row(
            path, self.key.takes or (value.takes if value else say("reference.keys")), self._unset(value), self.key.help
        )

    def _unset(self, value: ValueType | None) -> str:
        """What holds without it, in words."""
        if self.key.example or self.key.unset:
            return self.key.unset
        default = self.default()
        if isinstance(default, tuple) and default:
            return f"[{', '.join(map(str, default))}]"
        return value.show(default) if value and default not in ("", (), None) else say("reference.none")


@cache
def keys_of(made: type) -> dict[str, Declared]:
    """The fields of a dataclass that are keys."""
    hints = get_type_hints(made, include_extras=True)
    found = {field.name: (found_in(hints[field.name], Key), hints[field.name], field) for field in fields(made)}
    return {name: Declared(key, kind, field) for name, (key, kind, field) in found.items() if key}


def default_of(field: Field[Any]) -> Any:
    return field.default if field.default_factory is MISSING else field.default_factory()


def found_in(kind: Any, sort: type[T]) -> T | None:
    """The annotation of a sort that a type has, if any."""
    return next((each for each in getattr(kind, "__metadata__", ()) if isinstance(each, sort)), None)
