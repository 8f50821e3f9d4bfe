"""Annotations that declare the keys of the level format.

A key is one dataclass field, with a value type, a `FileKey` and usually a default:

    queue_us: Annotated[DurationField, FileKey("queue", tr_lazy("reference.the-work-that-waits"))] = 500_000

Parsing, error messages, completion, the JSON Schema and the manual's table of keys are all derived from this. To add a
key:

1. Add the field in `level.py` or `sections/`, and its stored name to the class's `@wire`.
2. Pass `hashed=False` if it is prose, so that replays stay valid when the wording changes.
3. If each product has its own value, add it to `Product` and `PER_PRODUCT_LEVEL_KEYS`.
4. Regenerate the schema and the table: `ACCEPT_GOLDENS=1 pytest -n0 tests/levels/test_editor_schema.py`.

Hashes omit a value that equals the field's own default. To make a required key optional, use `FileKey(default=...)`
and leave the field without one, or every level that spells out that value gets a new hash.

A field without a `FileKey` is not read from the file. If it has no default either, the class's `of_file` supplies it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import KW_ONLY, MISSING, Field, dataclass, fields, is_dataclass
from functools import cache
from typing import TYPE_CHECKING, Any, NamedTuple, get_args, get_origin, get_type_hints

from capgame.i18n import tr
from capgame.levels.schema.json_schema import JsonSchema
from capgame.levels.yaml.tree import YamlNode

if TYPE_CHECKING:
    from pydantic import ValidationInfo
    from pydantic_core import CoreSchema


@dataclass(frozen=True, slots=True)
class FileKey:
    """Marks a dataclass field as a key of the level file."""

    name: str
    help: str
    _: KW_ONLY
    takes: str = ""  # the accepted values, for the manual; empty: use the value type's description
    unset: str = ""  # the default, for the manual; empty: format the default value
    example: str = ""  # makes the key required; shown in the error if it is missing
    default: Any = ...  # the default in files, if it differs from the field's
    hashed: bool = True  # False for keys that cannot affect a run, so that changing them keeps the edition
    former: str = ""  # an older name that files may still use, but not together with the current one


@dataclass(frozen=True, slots=True)
class ValueType:
    """How to parse a value (`read`), describe it to editors (`shape`) and describe it in the manual (`takes`)."""

    read: Callable[[YamlNode, ValidationInfo], Any]
    shape: JsonSchema | Callable[[], JsonSchema]  # a function if building it imports every strategy
    takes: str = ""
    show: Callable[[Any], str] = str  # formats a value as it is written in a file

    def __get_pydantic_core_schema__(self, _source: object, _handler: object) -> CoreSchema:
        from pydantic_core.core_schema import with_info_plain_validator_function

        return with_info_plain_validator_function(self.read)

    def __get_pydantic_json_schema__(self, _schema: object, _handler: object) -> JsonSchema:
        return dict(self.shape() if callable(self.shape) else self.shape)


@dataclass(frozen=True, slots=True)
class ConvertedFrom:
    """Marks a field that is parsed as the type `kind` and then converted by `make`."""

    kind: Any
    make: Callable[..., Any]  # takes the value, and optionally pydantic's ValidationInfo


@dataclass(frozen=True, slots=True)
class CheckedBy:
    """Marks a field whose parsed value is passed through the validator `look`."""

    look: Callable[..., Any]  # takes the value, and optionally pydantic's ValidationInfo


@dataclass(frozen=True, slots=True)
class Shorthand:
    """Marks a field with a short form, which `make` expands before parsing. `shape` describes both forms."""

    make: Callable[[YamlNode], YamlNode]
    shape: JsonSchema


@dataclass(frozen=True, slots=True)
class SchemaExtras:
    """JSON Schema keywords to add to those that pydantic generates for a field."""

    more: JsonSchema


class ReferenceRow(NamedTuple):
    """A row of the manual's table of keys. An empty `default` means that the key is required."""

    path: str
    takes: str
    default: str
    help: str

    @property
    def says(self) -> str:
        """The description that an editor shows for the key."""
        if not self.default:
            return tr("reference.says", help=self.help, takes=self.takes)
        return tr("reference.says-default", help=self.help, takes=self.takes, default=self.default)


class DeclaredKey(NamedTuple):
    """A dataclass field that is a key of the file. `kind` is its annotated type."""

    key: FileKey
    kind: Any
    field: Field[Any]

    def default(self) -> Any:
        """Return the value to use if the file omits the key."""
        return field_default(self.field) if self.key.default is ... else self.key.default

    def row(self, path: str = "") -> ReferenceRow:
        """Return the key's row in the manual."""
        value = find_annotation(self.kind, ValueType)
        takes = self.key.takes or (value.takes if value else tr("reference.keys"))
        return ReferenceRow(path, takes, self._describe_default(value), self.key.help)

    def _describe_default(self, value: ValueType | None) -> str:
        """Return the default as the manual shows it, or "" for a required key."""
        if self.key.example or self.key.unset:
            return self.key.unset
        default = self.default()
        if isinstance(default, tuple) and default:
            return f"[{', '.join(map(str, default))}]"
        return value.show(default) if value and default not in ("", (), None) else tr("reference.none")


@cache
def declared_keys(made: type) -> dict[str, DeclaredKey]:
    """Return the fields of the dataclass `made` that have a `FileKey`, by field name."""
    hints = get_type_hints(made, include_extras=True)
    candidates = {
        field.name: (find_annotation(hints[field.name], FileKey), hints[field.name], field) for field in fields(made)
    }
    return {name: DeclaredKey(key, kind, field) for name, (key, kind, field) in candidates.items() if key}


def key_rows(kind: Any, path: str = "") -> Iterator[ReferenceRow]:
    """Yield a row for every key in and below a type. In paths, `*` is a user-chosen name and `[]` a list item.

    A dataclass with a reader of its own lists its keys in the static method `undeclared_key_rows`.
    """
    if converted := find_annotation(kind, ConvertedFrom):
        yield from key_rows(converted.kind, path)
    elif hasattr(kind, "__metadata__"):
        yield from key_rows(get_args(kind)[0], path)
    elif get_origin(kind) is tuple:
        yield from key_rows(get_args(kind)[0], f"{path}[]")
    elif get_origin(kind) is dict:
        yield from key_rows(get_args(kind)[1], f"{path}.*")
    elif isinstance(kind, type) and is_dataclass(kind):
        for declared in declared_keys(kind).values():
            key_path = f"{path}.{declared.key.name}".removeprefix(".")
            yield declared.row(key_path)
            yield from key_rows(declared.kind, key_path)
        if hasattr(kind, "undeclared_key_rows"):
            yield from (row._replace(path=f"{path}.{row.path}") for row in kind.undeclared_key_rows())


def field_default(field: Field[Any]) -> Any:
    return field.default if field.default_factory is MISSING else field.default_factory()


def find_annotation[T](kind: Any, sort: type[T]) -> T | None:
    """Return the first instance of `sort` in the metadata of the `Annotated` type `kind`, or None."""
    return next((item for item in getattr(kind, "__metadata__", ()) if isinstance(item, sort)), None)
