"""An index of the packs and level files in some folders, built without loading any level.

A level's key names it in saves and links. It is `PACK/ID` in a user's pack, so that packs may reuse each other's ids,
and the bare id for every other level.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from itertools import count
from pathlib import Path

from capgame.errors import CapgameError, Problem, sanitize, suggest_name
from capgame.i18n import tr
from capgame.levels.discovery import (
    LEVEL_SUFFIX,
    check_folders,
    is_shipped,
    select_level_files,
    shipped_folder,
    visible_paths,
)
from capgame.levels.level import ON_CALL_CAMPAIGN, Level
from capgame.levels.packs import MANIFEST_FILE, Pack, read_pack

KEY_SEPARATOR = "/"
SHORT_YAML_SUFFIX = ".yml"


@dataclass(frozen=True, slots=True)
class LevelFile:
    """A file that should hold a level. `pack` is None if there is no manifest above it."""

    path: Path
    pack: Pack | None

    @property
    def campaign(self) -> str:
        return self.pack.id if self.pack else ON_CALL_CAMPAIGN

    @property
    def full_name(self) -> str:
        return f"{self.campaign}{KEY_SEPARATOR}{self.path.stem}"

    @property
    def key(self) -> str:
        return self.full_name if self.pack and not self.pack.shipped else self.path.stem


@dataclass(slots=True)
class LevelIndex:
    """Packs by id and level files by key. `problems` are those that show without loading a level."""

    packs: dict[str, Pack] = field(default_factory=dict)
    files: dict[str, LevelFile] = field(default_factory=dict)
    problems: list[Problem] = field(default_factory=list)


def level_key(level: Level) -> str:
    """Return the name under which a level's progress is saved."""
    if level.shipped or level.campaign == ON_CALL_CAMPAIGN:
        return level.id
    return full_name(level)


def is_shipped_key(key: str) -> bool:
    return key in _shipped_index(shipped_folder()).files


def full_name(level: Level) -> str:
    """Return `PACK/ID`, which selects the level even if another pack uses its id."""
    return f"{level.campaign}{KEY_SEPARATOR}{level.id}"


def index_levels(folders: Sequence[Path] = ()) -> LevelIndex:
    """Index `folders` and then the shipped levels. The first file with a key wins. Raises BadInput for a non-folder."""
    check_folders(folders)
    shipped = _shipped_index(shipped_folder())
    index = LevelIndex(dict(shipped.packs), {}, list(shipped.problems))
    seen: set[Path] = set()  # one folder may contain another
    for folder in folders:
        # A user's folder may also contain the shipped one, as a checkout does.
        paths = [path for path in visible_paths(folder) if not is_shipped(path) and path.absolute() not in seen]
        seen.update(path.absolute() for path in paths)
        _add_folder(index, folder, paths, shipped=False)
    for key, file in shipped.files.items():
        index.files.setdefault(key, file)
    return index


def shipped_campaign(level_id: str) -> str:
    """Return the id of the pack that ships a level. Puzzles are in none, and count as On Call."""
    file = _shipped_index(shipped_folder()).files.get(level_id)
    return file.campaign if file else ON_CALL_CAMPAIGN


def on_call_pack() -> Pack:
    return _shipped_index(shipped_folder()).packs[ON_CALL_CAMPAIGN]


def find_enclosing_pack(path: Path) -> Pack | None:
    """Return the pack of a level file that was named by its path, or None."""
    shipped = _shipped_index(shipped_folder())
    if is_shipped(path):
        return shipped.packs[shipped_campaign(path.stem)]
    try:
        folder = next((parent for parent in path.resolve().parents if (parent / MANIFEST_FILE).is_file()), None)
    except OSError, ValueError:
        return None  # opening the file will report the error
    return None if folder is None else _with_unique_id(read_pack(folder), shipped.packs)


def with_pack_of(level: Level, folders: Sequence[Path]) -> tuple[Path, ...]:
    """Return `folders`, plus the folder of the level's pack if they don't contain it."""
    pack = None if level_key(level) == level.id else find_enclosing_pack(Path(level.path))
    if pack is None or any(pack.folder.is_relative_to(folder.resolve()) for folder in folders):
        return tuple(folders)
    return (*folders, pack.folder)


@cache
def _shipped_index(folder: Path) -> LevelIndex:
    index = LevelIndex()
    _add_folder(index, folder, visible_paths(folder), shipped=True)
    if ON_CALL_CAMPAIGN not in index.packs or not index.files:
        raise CapgameError(tr("packs.none-shipped", folder=sanitize(str(folder))))
    return index


def _add_folder(index: LevelIndex, folder: Path, paths: Sequence[Path], *, shipped: bool) -> None:
    packs: dict[Path, Pack] = {}
    for manifest in (path for path in paths if path.name == MANIFEST_FILE):
        pack = _with_unique_id(read_pack(manifest.parent, shipped=shipped), index.packs)
        packs[pack.folder] = index.packs[pack.id] = pack
    added: dict[str, LevelFile] = {}
    for path in select_level_files(folder, paths):
        file = LevelFile(path, next((packs[parent] for parent in path.parents if parent in packs), None))
        if (first := added.setdefault(file.key, file)) is not file:
            expected = tr("packs.a-unique-level", other=sanitize(str(first.path)))
            index.problems.append(Problem("id", path.stem, expected, tr("packs.rename"), str(path)))
    index.files |= {key: file for key, file in added.items() if key not in index.files}
    index.problems += _misnamed_file_problems(paths)
    for pack in packs.values():
        index.problems += _pack_problems(pack, [file.path.stem for file in added.values() if file.pack is pack])


def _with_unique_id(pack: Pack, taken: Collection[str]) -> Pack:
    if pack.id not in taken:
        return pack
    free = next(name for number in count(2) if (name := f"{pack.id}-{number}") not in taken)
    problem = Problem("id", pack.id, tr("packs.a-free-id"), tr("packs.free-id-advice", id=free))
    return replace(pack, id=free, problems=(*pack.problems, pack.locate(problem, "id")))


def _pack_problems(pack: Pack, level_ids: Sequence[str]) -> Iterator[Problem]:
    yield from pack.problems
    if not level_ids:
        yield pack.locate(Problem("pack", pack.id, tr("packs.with-levels"), tr("packs.add-level")), "order")
        return
    for name in pack.listed:
        if name not in level_ids:
            key = "order" if name in pack.order else "side"
            yield pack.locate(Problem(key, name, tr("packs.a-level-of-pack"), suggest_name(name, level_ids)), key)


def _misnamed_file_problems(paths: Sequence[Path]) -> Iterator[Problem]:
    for path in paths:
        if path.suffix.lower() != SHORT_YAML_SUFFIX or path.stem.lower().endswith(".playtest"):
            continue
        advice = tr("packs.rename-suffix", name=sanitize(path.stem + LEVEL_SUFFIX))
        yield explain_misnamed_manifest(path) or Problem("file", path.name, tr("packs.a-level-name"), advice, str(path))


def explain_misnamed_manifest(path: Path) -> Problem | None:
    """Return the problem of a file that is not a level, if its name shows that it was meant as a manifest."""
    if path.stem.lower() not in ("pack", "manifest", "campaign"):
        return None
    return Problem("file", path.name, tr("packs.a-manifest-name"), tr("packs.manifest-name-advice"), str(path))
