"""The hash that identifies an edition of a level. Replays and share codes store it, so it must never change."""

from __future__ import annotations

import hashlib
import json
from dataclasses import fields, is_dataclass
from typing import Any

from capgame.levels.level import Level
from capgame.levels.nights import as_written
from capgame.levels.schema.keys import declared_keys, field_default
from capgame.values.wire import wire_fields

_FAULT_PROSE_FIELD = "say"  # faults have no `FileKey`s, so their prose field is named here


def compute_level_hash(level: Level) -> str:
    """Return a hash of everything that affects a run. Translating the prose keeps it; changing a rate or fault does
    not.

    Fields at their default are left out, so adding a key to the format does not change the hashes of existing levels.
    """
    file_keys = {wire_fields(Level)[name] for name in (*declared_keys(Level), "placement")}
    hashed = {key: value for key, value in _hashed_fields(as_written(level)).items() if key in file_keys}
    text = json.dumps(_to_json_value(hashed), sort_keys=True, separators=(",", ":"), ensure_ascii=True)
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def _hashed_fields(instance: Any) -> dict[str, Any]:
    """Return a dataclass's fields by stored name, without prose and without those at their default."""
    cls: type = type(instance)
    stored = wire_fields(cls)
    prose = {
        _FAULT_PROSE_FIELD,
        *(stored[name] for name, declared in declared_keys(cls).items() if not declared.key.hashed),
    }
    hashed = (field for field in fields(instance) if field.name in stored and stored[field.name] not in prose)
    values = {field: getattr(instance, field.name) for field in hashed}
    return {stored[field.name]: value for field, value in values.items() if value != field_default(field)}


def _to_json_value(value: object) -> object:
    """Convert a value to JSON types. A pair of regions used as a key becomes `us~eu`."""
    if is_dataclass(value):
        return _to_json_value(_hashed_fields(value))
    if isinstance(value, dict):
        return {
            "~".join(key) if isinstance(key, tuple) else str(key): _to_json_value(item) for key, item in value.items()
        }
    if isinstance(value, list | tuple):
        return [_to_json_value(item) for item in value]
    return value
