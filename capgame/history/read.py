"""A recorded history from a file of any of the formats, recognized by what is in it.

A format is one file in `formats/`, and one row here. What an unknown result means is the format's to say, and so is
what keys begin with: both differ between sources.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any, BinaryIO

from capgame.errors import BadInput, Problem, nearest
from capgame.history.formats import _jepsen_edn as jepsen_edn
from capgame.history.formats import _jepsen_log as jepsen_log
from capgame.history.formats import _porcupine as porcupine
from capgame.history.formats import json_lines
from capgame.history.formats._pair import pair
from capgame.history.formats.edn import BLANK
from capgame.history.formats.source import Dialect, Entry, Source
from capgame.history.operation import Recorded
from capgame.words import later, say


@dataclass(frozen=True, slots=True)
class Format:
    """One way to write a history down."""

    title: str
    entries: Callable[[Source], Iterator[Entry]]
    dialect: Callable[[str], Dialect]  # what is left unsaid, by how the file begins


FORMATS = {
    "jepsen-edn": Format(later("formats.jepsen-edn"), jepsen_edn.entries, jepsen_edn.dialect),
    "jepsen-log": Format(later("formats.jepsen-log"), jepsen_log.entries, jepsen_log.dialect),
    "porcupine-kv": Format(later("formats.porcupine-kv"), porcupine.kv_entries, porcupine.kv_dialect),
    "porcupine-json": Format(later("formats.porcupine-json"), porcupine.entries, porcupine.dialect),
    "json-lines": Format(later("formats.json-lines"), json_lines.entries, json_lines.dialect),
}
KEY = re.compile(r":key\s")
KEY_VALUE = re.compile(r":f\s+:(?:get|put|append)\b")
CALLED = re.compile(r'"Call"\s*:')
OBJECT = re.compile(r"\s*\[?\s*\{\s*\"[^\"\\]*\"\s*:|\s*\[\s*\"")
DEFAULT = object()


def read(
    file: BinaryIO,
    name: str,
    format_: str | None = None,
    initial: Any = DEFAULT,
    keyed: bool | None = None,
    *,
    differs: bool | None = None,
    by_lines: bool = False,
    operations: Mapping[str, str] | None = None,
) -> Recorded:
    """The history in a file. `name` is what messages call it. Raises BadInput.

    `format_` is recognized, and all else is the source's own way (`formats/source.py`, `values.py`, `_pair.py`)
    unless the caller knows better: what keys begin with, whether values are [key value], whether a failed cas found
    another value, whether the lines are in order whatever they say, and what it means by its `operations`.
    """
    source = Source(file, name, operations)
    chosen = FORMATS[format_ or recognize(source)]
    dialect = chosen.dialect(source.head())
    if initial is not DEFAULT:
        dialect = replace(dialect, initial=initial, nil_tells=initial is None, sure=True)
    if differs is not None:
        dialect = replace(dialect, differs=differs)
    return pair(chosen.entries(source), source, dialect, keyed, by_lines=by_lines)


def recognize(source: Source) -> str:
    """The format of what the file begins with. Raises BadInput."""
    while not source.head().strip() and source.more():
        pass  # the first piece may be all blanks
    head = source.head()
    if not head.strip():
        source.refuse(source.base, "history", "", say("formats.empty"), say("formats.empty-advice"))
    blank = BLANK.match(head)
    begin = head[blank.end() : blank.end() + 1] if blank else ""
    if begin not in ("{", "[", "(", "#", "") and jepsen_log.OPERATION.search(head):
        return "jepsen-log"
    if OBJECT.match(head):
        return "porcupine-json" if CALLED.search(head) else "json-lines"
    if begin in ("{", "[", "(", "#", ""):
        return "porcupine-kv" if KEY.search(head) and KEY_VALUE.search(head) else "jepsen-edn"
    advice = say("formats.format-advice", formats=", ".join(FORMATS))
    return source.refuse(source.base, "history", head[:40], say("formats.a-known-format"), advice)


def format_named(name: str) -> str:
    """The name, if there is such a format. Raises BadInput."""
    if name not in FORMATS:
        raise BadInput(Problem("--format", name, say("formats.a-format"), nearest(name, FORMATS)))
    return name
