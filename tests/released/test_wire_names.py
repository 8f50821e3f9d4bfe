"""Stored names don't depend on Python names, and the released ones don't change."""

import pkgutil
import sys
from collections import Counter
from dataclasses import dataclass
from importlib import import_module
from pathlib import Path
from types import FunctionType
from typing import NamedTuple

import pytest

from capgame.game.results.serialization import as_json, from_json
from capgame.sim.requests import format_message
from capgame.strategies import STRATEGIES
from capgame.values.wire import pinned_classes, wire, wire_fields, wire_name

RELEASED = Path(__file__).with_name("wire-names.txt")


def pinned():
    package = import_module("capgame")
    for module in pkgutil.walk_packages(package.__path__, "capgame."):
        if not module.ispkg and "@wire(" in Path(module.module_finder.find_spec(module.name).origin).read_text("utf-8"):
            import_module(module.name)
    return [cls for cls in pinned_classes() if cls.__module__.startswith("capgame.")]


def test_every_released_class_keeps_its_stored_name_and_fields():
    """A class may gain fields at its end. Add a line to the file for each new class when it is released."""
    today = [(wire_name(cls), *wire_fields(cls).values()) for cls in pinned()]
    for released, count in Counter(tuple(line.split()) for line in RELEASED.read_text("utf-8").splitlines()).items():
        assert sum(names[: len(released)] == released for names in today) >= count, released


def test_every_message_with_a_handler_is_pinned():
    assert all(STRATEGIES.values())  # imports them
    modules = [module for name, module in sys.modules.items() if name.startswith("capgame.")]
    classes = [cls for module in modules for cls in vars(module).values() if isinstance(cls, type)]
    methods = [method for cls in classes for method in vars(cls).values() if isinstance(method, FunctionType)]
    handled = {message for method in methods for message in getattr(method, "handles", ())}
    assert len(handled) > 50
    assert handled - set(pinned()) == set()


def test_a_renamed_message_reads_the_same_in_the_trace():
    @wire("Entry", "term command")
    class LogEntry(NamedTuple):
        epoch: int
        payload: str

    @wire("Append", "term entries")
    class AppendEntries(NamedTuple):
        epoch: int
        log: tuple

    assert format_message(AppendEntries(2, (LogEntry(1, "x"),))) == "Append 2 (Entry(term=1, command='x'),)"


def test_message_without_a_wire_name_uses_its_python_name():
    class Hello(NamedTuple):
        term: int

    assert format_message(Hello(3)) == "Hello 3"


def test_a_renamed_field_keeps_its_json_key():
    @wire("Span", "for_us")
    @dataclass
    class Interval:
        duration_us: int

    assert as_json(Interval(5)) == {"for_us": 5}
    assert from_json(Interval, {"for_us": 5}) == Interval(5)


def test_a_field_without_a_stored_name_is_refused():
    with pytest.raises(TypeError, match="names 1 fields, but Pair has 2"):

        @wire("Pair", "left")
        class Pair(NamedTuple):
            left: int
            right: int
