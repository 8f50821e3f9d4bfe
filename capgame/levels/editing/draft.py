"""A level that gains one request or fault after another, as in the playground and in `capgame.start`.

Loading the whole text again would take longer with every step. A draft passes only the new step through the loader's
checks, and writes its text when somebody asks for it. Loading that text gives the same level. A step that fails a check
of the whole level, such as its size, is passed to the loader after all, which words the error.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Annotated, Any

from capgame.errors import BadInput
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.hashing import compute_level_hash
from capgame.levels.hazards import find_hazards
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.nights import as_written, draw_night, varies_by_night
from capgame.levels.scenarios import nights_by_scenario
from capgame.levels.schema.declared_names import DeclaredNames, collect_names
from capgame.levels.schema.keys import FileKey
from capgame.levels.sections.requests import ManualRequest
from capgame.levels.spellings import normalize_level, read_level_tree
from capgame.levels.validation.message_faults import find_impossible_faults
from capgame.levels.validation.requests import Writers, find_request_problem
from capgame.levels.validation.run_size import EVENTS_MAX, estimate_events
from capgame.levels.validation.validator import validate_tree
from capgame.levels.yaml.layout import read_layout
from capgame.levels.yaml.reader import NODES_MAX, read_yaml
from capgame.levels.yaml.tree import FILE_BYTES_MAX
from capgame.levels.yaml.writer import format_block
from capgame.sim.nemesis.faults import Fault
from capgame.values.units import format_duration

INDENT_BYTES = 100  # allowed for each step, because the file's own indentation is not known until it is written


@dataclass(frozen=True, slots=True)
class _RequestsSection:
    requests: Annotated[tuple[ManualRequest, ...], FileKey("requests", "")] = ()


@dataclass(frozen=True)
class LevelDraft:
    """A loaded text, and the top-level keys that have changed since.

    `level` has every change, but the `source` and `hash` of the loaded text. It is enough for a session to run on.
    The methods raise BadInput without positions, because nobody has seen the changed text.
    """

    level: Level
    _keys: Mapping[str, Any]
    _names: DeclaredNames
    _writers: Writers
    _node_count: int  # of the YAML, at most
    _byte_count: int  # at most

    @classmethod
    def of(cls, level: Level) -> LevelDraft:
        source = level.source.encode()
        document = read_yaml(source, level.path)
        names = collect_names(normalize_level(document))
        return cls(level, {}, names, Writers.of(level), document.node_count, len(source))

    @cached_property
    def written(self) -> Level:
        """The level with its own `source` and `hash`. This takes time in proportion to the number of steps."""
        source = replace_keys(self.level.source, self._keys)
        return replace(self.level, source=source, hash=compute_level_hash(self.level))

    def items(self, key: str) -> list[Any]:
        """Return the `faults` or `requests` as they are written."""
        return list(self._keys.get(key) or read_layout(self.level.source).root.data.get(key) or ())

    def reloaded(self, **keys: Any) -> LevelDraft:
        """Set top-level keys, or remove them with None, and load the whole text."""
        return LevelDraft.of(self._load(keys))

    def with_longer_shift(self, duration_us: int) -> LevelDraft:
        if duration_us <= self.level.duration_us:
            return self
        level = replace(self.level, duration_us=duration_us)
        duration = format_duration(duration_us)
        return self._with_key("duration", duration, level, added=duration)

    def with_request(self, request: ManualRequest) -> LevelDraft:
        """Return the draft with one more request."""
        keys = request.as_keys()
        items = [*self.items("requests"), keys]
        level = replace(self.level, requests=(*self.level.requests, self._read_request(keys)))
        index = len(level.requests) - 1
        writers = self._writers.with_last_request(level)
        if problem := find_request_problem(level, index, writers):
            raise BadInput(replace(problem, thing=f"requests[{index}].{problem.thing}"))
        if any(find_impossible_faults(level, request.at)):
            return self.reloaded(requests=items)
        return replace(self, _writers=writers)._with_key("requests", items, level, added=[keys])

    def with_fault(self, keys: Mapping[str, Any], index: int | None = None) -> LevelDraft:
        """Return the draft with one more fault. With `index`, it replaces a fault that starts at the same time."""
        items = self.items("faults")
        if index is None:
            index = len(items)
        items[index : index + 1] = [keys]
        fault = self._read_fault(items, index)
        undrawn = as_written(self.level)
        faults = (*undrawn.faults[:index], fault, *undrawn.faults[index + 1 :])
        level = draw_night(replace(undrawn, faults=faults, written=None))
        if any(find_impossible_faults(level, fault.at)) or _takes_too_long(level):
            return self.reloaded(faults=items)
        return self._with_key("faults", items, replace(level, hazards=find_hazards(level)), added=[keys])

    def _with_key(self, key: str, value: Any, level: Level, added: Any) -> LevelDraft:
        """Set a key whose effect `level` already has. `added` is the part of the value that is new."""
        node_count = self._node_count + _count_nodes(added)
        if key in self._keys or read_layout(self.level.source).root.data.get(key):
            node_count -= 1  # the list, or the value that this replaces, was counted before
        else:
            node_count += 1  # the key itself
        byte_count = self._byte_count + len(ascii(added)) + INDENT_BYTES
        if node_count > NODES_MAX or byte_count > FILE_BYTES_MAX:
            return self.reloaded(**{key: value})
        return LevelDraft(level, {**self._keys, key: value}, self._names, self._writers, node_count, byte_count)

    def _read_request(self, keys: Mapping[str, str]) -> ManualRequest:
        level = self.level
        names = replace(self._names, duration_us=level.duration_us)
        text = "\n".join(format_block({"requests": [keys]}))
        with _without_positions("requests[0]", f"requests[{len(level.requests)}]"):
            tree = read_level_tree(text.encode("utf-8", "surrogatepass"), level.path)
            return validate_tree(_RequestsSection, tree, names, level.path, []).requests[0]

    def _read_fault(self, items: list[Any], index: int) -> Fault:
        """Load one of the faults in a level without requests, and with as few of the other faults as possible."""
        # Pages and other faults may be timed from those of the loaded text.
        own = read_layout(self.level.source).root.data.get("faults") if varies_by_night(self.level) else None
        try:
            return as_written(self._load({"faults": [*(own or ()), items[index]], "requests": None})).faults[-1]
        except BadInput:  # it is invalid, or it is timed from a fault that was left out
            return as_written(self._load({"faults": items, "requests": None})).faults[index]

    def _load(self, keys: Mapping[str, Any]) -> Level:
        with _without_positions():
            level = load_text(replace_keys(self.level.source, {**self._keys, **keys}), self.level.path)
        return draw_night(replace(level, forced=self.level.forced)) if self.level.forced else level


def _takes_too_long(level: Level) -> bool:
    return any(estimate_events(night) > EVENTS_MAX for night in nights_by_scenario(level).values())


def _count_nodes(value: Any) -> int:
    """Return how many scalars and collections the YAML reader counts in a value, keys included."""
    if isinstance(value, Mapping):
        return 1 + len(value) + sum(map(_count_nodes, value.values()))
    if isinstance(value, list):
        return 1 + sum(map(_count_nodes, value))
    return 1


@contextmanager
def _without_positions(old_path: str = "", new_path: str = "") -> Iterator[None]:
    """Remove the positions from a BadInput, and replace a key path in it."""
    try:
        yield
    except BadInput as error:
        problems = (
            replace(problem, where="", thing=problem.thing.replace(old_path, new_path)) for problem in error.problems
        )
        raise BadInput(*problems) from None
