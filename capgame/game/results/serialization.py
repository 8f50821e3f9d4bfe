"""Converts frozen dataclasses to and from JSON values. The keys are the fields' wire names, in declaration order."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import fields, is_dataclass
from enum import Enum
from functools import cache
from typing import Any, cast, get_args, get_origin, get_type_hints

from capgame.values.wire import wire_dict, wire_fields


def as_json(thing: object) -> Any:
    """Convert dataclasses, enums, tuples and mappings recursively to values that `json.dumps` accepts."""
    if isinstance(thing, Enum):
        return thing.value
    if isinstance(thing, tuple):
        return [as_json(item) for item in thing]
    if isinstance(thing, Mapping):
        return {key: as_json(value) for key, value in thing.items()}
    if is_dataclass(thing):
        return {key: as_json(value) for key, value in wire_dict(thing).items()}
    return thing


def from_json[T](kind: Callable[..., T], document: Any) -> T:
    """Rebuild a dataclass of type `kind` from the output of `as_json`. Unknown keys are ignored."""
    keys = wire_fields(cast("type", kind))
    added_later = {field.name for field in fields(cast("type", kind)) if field.kw_only}
    hints = {
        name: hint for name, hint in _field_types(kind).items() if keys[name] in document or name not in added_later
    }
    return kind(**{name: _decode_field(hint, document[keys[name]]) for name, hint in hints.items()})


def _decode_field(hint: Any, value: Any) -> Any:
    if get_origin(hint) is tuple:
        return tuple(_decode_field(get_args(hint)[0], item) for item in value)
    if get_origin(hint) is Mapping:
        return {key: _decode_field(get_args(hint)[1], item) for key, item in value.items()}
    if is_dataclass(hint):
        return from_json(cast("type", hint), value)
    return hint(value) if isinstance(hint, type) and issubclass(hint, Enum) else value


@cache
def _field_types(kind: Any) -> dict[str, Any]:
    hints = get_type_hints(kind)
    return {name: hints[name] for name in wire_fields(kind)}
