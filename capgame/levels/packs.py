"""Level packs. A folder with a `pack.toml` is a campaign.

1. A level file belongs to the nearest manifest above it. One that has none is listed with On Call.
2. A broken manifest never hides its levels: a bad value is reported and replaced by its default.
3. `order` is the main line. `side` hangs optional levels off it.
4. The manifest is TOML so that nothing mistakes it for a level, and so that start-up needs no YAML parser.
"""

from __future__ import annotations

import json
import re
import tomllib
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from string import ascii_lowercase
from typing import Any

from capgame.errors import Problem, describe_os_error, sanitize, suggest_name
from capgame.i18n import tr, tr_lazy
from capgame.runtime.text_encoding import decode_text

MANIFEST_FILE = "pack.toml"
MANIFEST_BYTES_MAX = 64_000
ID_MAX, TITLE_MAX, DESCRIPTION_MAX = 40, 40, 200  # in characters
DEFAULT_POSITION = 100  # after the shipped packs

_LIKELY_MEANT = {"name": "title", "levels": "order", "summary": "description"}
_ID = re.compile("[a-z0-9]+(-[a-z0-9]+)*")


@dataclass(frozen=True, slots=True)
class Branch:
    """Where a side level leaves the main line: the id and number of the level that it builds on, and its own letter."""

    parent: str
    number: int
    letter: str


@dataclass(frozen=True, slots=True)
class Pack:
    """A campaign as its manifest describes it. `problems` are the manifest's errors."""

    folder: Path
    id: str
    title: str
    description: str = ""
    order: tuple[str, ...] = ()  # level ids; levels that are not listed follow
    sequential: bool = False  # whether a level is locked until the one before it is won
    position: int = DEFAULT_POSITION  # among the campaigns, lowest first
    shipped: bool = False
    problems: tuple[Problem, ...] = field(default=(), compare=False)
    side: dict[str, list[str]] = field(default_factory=dict, hash=False)  # ids, by the level that they build on
    source: str = field(default="", compare=False, repr=False)  # the manifest's text

    @property
    def manifest(self) -> Path:
        return self.folder / MANIFEST_FILE

    @property
    def listed(self) -> tuple[str, ...]:
        """The ids that the manifest names: the main line, then the side levels."""
        return *self.order, *(name for parent in self.order for name in self.side.get(parent, ()))

    def locate(self, problem: Problem, key: str, *, with_line: bool = False) -> Problem:
        """Return the problem at a key of the manifest. Its `where` is the file, or `file:line`, as in `lint --json`."""
        line, column = _find_key(self.source, key)
        where = f"{self.manifest}:{line}" if with_line else str(self.manifest)
        return replace(problem, where=where, position=f"{self.manifest}:{line}:{column}")

    def restricted_to(self, ids: Sequence[str]) -> Pack:
        """Return a pack that lists exactly these levels. A side level without its parent joins the main line."""
        side = {parent: [name for name in self.side[parent] if name in ids] for parent in ids if parent in self.side}
        beside = {name for names in side.values() for name in names}
        return replace(self, order=tuple(name for name in ids if name not in beside), side=side)

    def find_branch(self, level_id: str) -> Branch | None:
        for parent, names in self.side.items():
            if level_id in names:
                return Branch(parent, self.order.index(parent) + 1, ascii_lowercase[names.index(level_id)])
        return None


@dataclass(frozen=True, slots=True)
class _ManifestKey:
    accepts: Callable[[Any], bool]
    expected: str
    example: str


def _is_line(value: object, length_max: int) -> bool:
    return isinstance(value, str) and len(value) <= length_max and sanitize(value) == value and "\n" not in value


def _is_id(value: object) -> bool:
    return isinstance(value, str) and len(value) <= ID_MAX and _ID.fullmatch(value) is not None


def _is_order(value: object) -> bool:
    return isinstance(value, list) and all(isinstance(name, str) for name in value) and len({*value}) == len(value)


def _is_side(value: object) -> bool:
    if not isinstance(value, dict):
        return False
    are_lists = all(isinstance(names, list) and len(names) <= len(ascii_lowercase) for names in value.values())
    return are_lists and _is_order([name for names in value.values() for name in names])


MANIFEST_KEYS = {
    "title": _ManifestKey(
        lambda value: _is_line(value, TITLE_MAX) and bool(value.strip()), tr_lazy("packs.a-title"), '"Famous Outages"'
    ),
    "order": _ManifestKey(_is_order, tr_lazy("packs.an-order"), '["first-level", "second-level"]'),
    "description": _ManifestKey(
        lambda value: _is_line(value, DESCRIPTION_MAX), tr_lazy("packs.a-description"), '"Four bad nights."'
    ),
    "id": _ManifestKey(_is_id, tr_lazy("packs.an-id"), '"outages"'),
    "sequential": _ManifestKey(lambda value: isinstance(value, bool), tr_lazy("packs.a-switch"), "true"),
    "position": _ManifestKey(lambda value: type(value) is int, tr_lazy("packs.a-position"), "10"),
    "side": _ManifestKey(_is_side, tr_lazy("packs.a-side"), '{first-level = ["extra-level"]}'),
}


def read_pack(folder: Path, *, shipped: bool = False) -> Pack:
    """Read a folder's manifest. Never raises: what is wrong is in the pack's `problems`."""
    name = folder.resolve().name
    pack = Pack(folder, _id_from_name(name), sanitize(name)[:TITLE_MAX], shipped=shipped)
    try:
        pack = replace(pack, source=_read_manifest(pack.manifest))
        values = tomllib.loads(pack.source)
    except (OSError, ValueError, RecursionError) as error:
        return replace(pack, problems=(_unreadable_problem(pack, error),))
    valid = {key: value for key, value in values.items() if key in MANIFEST_KEYS and MANIFEST_KEYS[key].accepts(value)}
    problems = tuple(_key_problems(values, valid, pack))
    valid["order"] = tuple(valid.get("order", ()))
    return _without_misplaced_sides(replace(pack, **valid, problems=problems))


def format_manifest(pack: Pack) -> str:
    """Return a manifest that describes this pack in a folder of any name."""
    return "".join(f"{key} = {_format_value(getattr(pack, key))}\n" for key in MANIFEST_KEYS)


def _format_value(value: object) -> str:
    return json.dumps(value, ensure_ascii=False, separators=(", ", " = "))  # with `=`, an object is an inline table


def _without_misplaced_sides(pack: Pack) -> Pack:
    """Report and drop the entries of `side` that start off the main line, or that end on it."""
    side = {}
    problems = []
    for parent, names in pack.side.items():
        if parent not in pack.order:
            problems.append(Problem("side", parent, tr("packs.a-main-level"), tr("packs.add-to-order")))
            continue
        side[parent] = [name for name in names if name not in pack.order]
        problems += (
            Problem("side", name, tr("packs.a-side-level"), tr("packs.remove-from-order"))
            for name in names
            if name in pack.order
        )
    located = [pack.locate(problem, "side") for problem in problems]
    return replace(pack, side=side, problems=(*pack.problems, *located))


def _find_key(source: str, key: str) -> tuple[int, int]:
    """Return a key's line and column, or the start of a manifest that lacks it."""
    for number, line in enumerate(source.split("\n"), start=1):
        if match := re.match(rf"[ \t\[\"']*({re.escape(key)})[\"']?\s*[=.\]]", line):
            return number, match.start(1) + 1
    return 1, 1


def _id_from_name(name: str) -> str:
    return "-".join(re.findall("[a-z0-9]+", name.lower()))[:ID_MAX].rstrip("-") or "pack"


def _read_manifest(path: Path) -> str:
    with path.open("rb") as file:
        data = file.read(MANIFEST_BYTES_MAX + 1)
    if len(data) > MANIFEST_BYTES_MAX:
        raise ValueError(tr("packs.too-large", most=MANIFEST_BYTES_MAX))
    return decode_text(data)


def _unreadable_problem(pack: Pack, error: Exception) -> Problem:
    why = describe_os_error(error) if isinstance(error, OSError) else str(error)
    if isinstance(error, tomllib.TOMLDecodeError) and error.pos < len(error.doc):
        where = f"{pack.manifest}:{error.lineno}"
        position = f"{where}:{error.colno}"
    else:
        last_line = pack.source.rstrip().count("\n") + 1  # for "at end of document"
        where = f"{pack.manifest}:1"
        position = f"{pack.manifest}:{last_line}:1"
    return Problem("file", "", tr("packs.a-manifest", why=why), tr("packs.manifest-advice"), where, position=position)


def _key_problems(values: dict[str, Any], valid: dict[str, Any], pack: Pack) -> Iterator[Problem]:
    for key, value in values.items():
        if key in valid:
            continue
        if key in MANIFEST_KEYS:
            advice = tr("packs.write", example=f"{key} = {MANIFEST_KEYS[key].example}")
            problem = Problem(key, str(value), MANIFEST_KEYS[key].expected, advice)
        else:
            advice = suggest_name(_LIKELY_MEANT.get(key, key), MANIFEST_KEYS)
            problem = Problem("key", key, tr("packs.a-key"), advice)
        yield pack.locate(problem, key, with_line=True)
    if "title" not in values:
        advice = tr("packs.write", example=f"title = {MANIFEST_KEYS['title'].example}")
        where = f"{pack.manifest}:1"
        yield Problem("title", "", tr("packs.missing"), advice, where, missing=True, position=f"{where}:1")
