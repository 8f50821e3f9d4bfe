"""List the available levels, and resolve a LEVEL argument.

1. A level's file is named after its id: `1-copies/first-cut.yaml`. A user's level outside any pack hides a shipped
   level with the same id. A level in a pack hides nothing, and `PACK/ID` selects it.
2. Every campaign is a pack (see `packs.py`), sorted by its manifest. Levels outside any pack follow On Call's.
3. Earlier editions of shipped levels are in `earlier/`, named by id and hash. `first-cut@2` selects one.
4. Puzzles are in a `chair` folder. They can be found by id but belong to no campaign.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from capgame.errors import BadInput, Problem, list_choices, sanitize, suggest_name
from capgame.i18n import tr
from capgame.levels.campaign import has_place
from capgame.levels.discovery import (
    EARLIER_EDITIONS_FOLDER,
    EDITION_INDEX_FILE,
    LEVEL_SUFFIX,
    PUZZLE_FOLDER,
    is_shipped,
    level_files,
    shipped_folder,
)
from capgame.levels.editions import PIN_SEPARATOR, Edition, read_edition_index, select_edition
from capgame.levels.index import (
    LevelFile,
    LevelIndex,
    explain_misnamed_manifest,
    find_enclosing_pack,
    index_levels,
    on_call_pack,
)
from capgame.levels.level import MAIN_CAMPAIGN, ON_CALL_CAMPAIGN, Level
from capgame.levels.loader import load_bytes, load_file
from capgame.levels.packs import Pack
from capgame.levels.yaml.tree import FILE_BYTES_MAX

STDIN = "-"

_POSITION = re.compile(r"(:\d+)+$")  # the line and column after a path


@dataclass(frozen=True, slots=True)
class Catalogue:
    """The levels that could be loaded, and the problems of the files that could not.

    `packs` are in menu order, and each has a level. `levels` start with On Call, as `capgame levels --json` always has.
    """

    packs: tuple[Pack, ...]
    levels: tuple[Level, ...]
    problems: tuple[Problem, ...] = ()

    @property
    def broken_files(self) -> tuple[str, ...]:
        """The names of the files that have problems, without their folders."""
        return tuple(Path(path).name for path in problems_by_file(self.problems))


def problems_by_file(problems: Iterable[Problem]) -> dict[str, list[Problem]]:
    """Group problems by their file's path. A file that cannot be read has its path as the problem's value."""
    by_file: dict[str, list[Problem]] = {}
    for problem in problems:
        by_file.setdefault(_POSITION.sub("", problem.where) or problem.value, []).append(problem)
    return by_file


def find_level(text: str, folders: Sequence[Path] = ()) -> Level:
    """Load the level for an id, `PACK/ID`, `ID@EDITION`, a path ending in .yaml, or `-` for stdin. Raises BadInput."""
    if text == STDIN:
        return load_bytes(sys.stdin.buffer.read(FILE_BYTES_MAX + 1), "stdin")
    if text.lower().endswith(LEVEL_SUFFIX):
        return _load_in_pack(LevelFile(Path(text), find_enclosing_pack(Path(text))))
    name, pinned, edition = text.partition(PIN_SEPARATOR)
    file = _find_file(name, folders)
    if pinned:
        return load_edition(select_edition(shipped_editions(file.path.stem), edition))
    return check_id_matches_file(file.path.stem, _load_in_pack(file))


def name_for_number(text: str, folders: Sequence[Path] = ()) -> str:
    """Return the level that `3` or `5a` stands for in the main campaign, or else `text`.

    A level with that id, or a file with that name, comes first. Numbers change between releases, so only `play` takes
    them.
    """
    index = index_levels(folders)
    numbered = _main_level_numbered(index, text)
    if not numbered or any(file.path.stem == text for file in (*index.files.values(), *_puzzle_files(index, folders))):
        return text
    if os.path.isfile(text + LEVEL_SUFFIX):  # noqa: PTH113 (this one takes any name)
        return text + LEVEL_SUFFIX
    return numbered


def _main_level_numbered(index: LevelIndex, label: str) -> str:
    """Return the name of the main campaign's level with this label on the home screen, or ""."""
    pack = index.packs[MAIN_CAMPAIGN]
    labels = {str(number): name for number, name in enumerate(pack.order, 1)}
    for name in pack.listed:
        if branch := pack.find_branch(name):
            labels[f"{branch.number}{branch.letter}"] = name
    return labels.get(label.lower(), "")


def _find_file(name: str, folders: Sequence[Path]) -> LevelFile:
    """Return the file with this id or full name. A user's file takes precedence over a shipped one."""
    index = index_levels(folders)
    files = list(index.files.values())
    if not any(name in (file.path.stem, file.full_name) for file in files):
        files += _puzzle_files(index, folders)
    matches = [file for file in files if name in (file.path.stem, file.full_name)]
    if not matches:
        reject_other_suffix(name)
        names = dict.fromkeys((*(file.path.stem for file in files), *(file.key for file in files)))
        advice = tr("cli.file-suffix", text=suggest_name(name, names), suffix=LEVEL_SUFFIX)
        if numbered := _main_level_numbered(index, name):
            advice = tr("errors.did-you-mean", names=numbered)
        if os.path.isfile(name + LEVEL_SUFFIX):  # noqa: PTH113 (this one takes any name)
            advice = tr("errors.did-you-mean", names=sanitize(name + LEVEL_SUFFIX))
        raise BadInput(Problem("level", name, tr("records.a-level-id"), advice))
    own = [file for file in matches if not (file.pack and file.pack.shipped)]
    if len(own) > 1:
        raise BadInput(Problem("level", name, tr("packs.in-one-pack"), list_choices(file.full_name for file in own)))
    return matches[0]


def reject_other_suffix(name: str) -> None:
    """Raise BadInput if an unknown name is that of a file, so that a list of ids would be no help."""
    path = Path(name)
    is_file = os.path.isfile(name)  # noqa: PTH113 (this one takes any name)
    has_suffix = path.suffix[1:].isalpha()
    if not (is_file or has_suffix) or os.path.isfile(name + LEVEL_SUFFIX):  # noqa: PTH113
        return
    proper = sanitize(str(path.with_suffix(LEVEL_SUFFIX)))
    if is_file and not os.path.isfile(proper):  # noqa: PTH113
        advice = tr("loader.rename-file", name=proper)
    else:
        advice = tr("errors.did-you-mean", names=proper)
    raise BadInput(Problem("level", name, tr("loader.a-path", suffix=LEVEL_SUFFIX), advice))


def _puzzle_files(index: LevelIndex, folders: Sequence[Path]) -> list[LevelFile]:
    """Return the puzzles of the folders and packs, then the shipped ones. The first with an id wins."""
    files: dict[str, LevelFile] = {}
    for folder in (*folders, *(pack.folder for pack in index.packs.values() if not pack.shipped), shipped_folder()):
        for path in level_files(folder / PUZZLE_FOLDER):
            files.setdefault(path.stem, LevelFile(path, None))
    return list(files.values())


def _load_in_pack(file: LevelFile) -> Level:
    """Load a level with its campaign and, if the pack lists it, its number in the pack."""
    level = load_file(file.path, is_shipped(file.path))
    pack = file.pack
    if pack is None and has_place(level):
        pack = on_call_pack()
    if pack is None or level.is_puzzle:
        return level
    number = pack.listed.index(level.id) + 1 if level.id in pack.listed else level.number
    return replace(level, campaign=pack.id, number=number, branch=pack.find_branch(level.id))


def shipped_editions(name: str) -> tuple[Edition, ...]:
    """Return the editions of a shipped level, oldest first; the last is the current one. Raises BadInput."""
    index = index_levels()
    if name not in index.files and all(file.key != name for file in _puzzle_files(index, ())):
        raise BadInput(Problem("level", name, tr("editions.a-shipped-level"), tr("editions.only-shipped")))
    released, current = _released_editions(name), find_level(name)
    if released and released[-1].hash == current.hash:
        return released
    return (*released, Edition(name, len(released) + 1, current.hash))


def load_edition(edition: Edition) -> Level:
    level = find_edition(edition.level, edition.hash)
    assert level is not None, f"{edition.name} is in the index, and its file is missing"
    return level


def pinned_name(level: Level) -> str:
    """Return the id, with `@EDITION` if the level is an earlier edition."""
    edition = earlier_edition_of(level)
    return edition.name if edition else level.id


def earlier_edition_of(level: Level) -> Edition | None:
    """Return the edition that a shipped level is, if a later one has replaced it."""
    if not is_earlier_edition(level):
        return None
    return next(edition for edition in _released_editions(level.id) if edition.hash == level.hash)


def _released_editions(name: str) -> tuple[Edition, ...]:
    return tuple(
        edition
        for edition in read_edition_index(shipped_folder() / EARLIER_EDITIONS_FOLDER / EDITION_INDEX_FILE)
        if edition.level == name
    )


_loaded_editions: dict[tuple[str, str], Level] = {}  # by id and hash; a hash always names the same level


def find_edition(level: str, level_hash: str) -> Level | None:
    """Load the current or earlier edition that has this hash, or return None. Raises BadInput for an unknown id."""
    cached = _loaded_editions.get((level, level_hash))
    if cached is not None:
        return cached
    edition = find_level(level)
    if edition.hash != level_hash:
        path = shipped_folder() / EARLIER_EDITIONS_FOLDER / f"{level}.{level_hash}.level"
        if not path.is_file():
            return None
        earlier = load_file(path, shipped=True)
        # Its place and its screens are not part of the scenario, so they follow the current edition.
        edition = replace(earlier, number=edition.number, branch=edition.branch, show=earlier.show or edition.show)
    _loaded_editions[level, level_hash] = edition
    return edition


def load_all_editions(level: Level) -> Iterator[Level]:
    """Yield the level and, if it is shipped, its earlier editions, newest first."""
    yield level
    if level.shipped:
        yield from map(load_edition, reversed(shipped_editions(level.id)[:-1]))


def is_earlier_edition(level: Level) -> bool:
    """Return whether a later edition has replaced this one."""
    return level.shipped and Path(level.path).parent.name == EARLIER_EDITIONS_FOLDER


def load_catalogue(folders: Sequence[Path] = (), unwanted: Callable[[], bool] = lambda: False) -> Catalogue:
    """Load every valid level of the shipped packs and of `folders`. Raises BadInput only for a missing folder.

    Loading stops early once `unwanted()` returns True, because it takes seconds with a cold cache.
    """
    index = index_levels(folders)
    loaded, problems = _load_files(index.files.values(), unwanted)
    packs = _in_menu_order(index)
    by_pack = {
        pack.id: _in_pack_order(pack, [level for level in loaded if level.campaign == pack.id]) for pack in packs
    }
    campaigns = dict.fromkeys((ON_CALL_CAMPAIGN, *by_pack))
    return Catalogue(
        tuple(pack for pack in packs if by_pack[pack.id]),
        tuple(level for campaign in campaigns for level in by_pack[campaign]),
        (*index.problems, *problems),
    )


def load_main_campaign() -> Catalogue:
    """Return every shipped pack, but only the main campaign's levels: a quarter of the work with a cold cache."""
    index = index_levels()
    levels, _ = _load_files(file for file in index.files.values() if file.campaign == MAIN_CAMPAIGN)
    return Catalogue(_in_menu_order(index), tuple(_in_pack_order(index.packs[MAIN_CAMPAIGN], levels)))


def load_all_levels(folders: Sequence[Path] = (), unwanted: Callable[[], bool] = lambda: False) -> tuple[Level, ...]:
    """Load every level in campaign order. Raises one BadInput for all files that are invalid."""
    catalogue = load_catalogue(folders, unwanted)
    if catalogue.problems:
        raise BadInput(*catalogue.problems)
    return catalogue.levels


def load_puzzles(folders: Sequence[Path] = ()) -> Catalogue:
    """Load every valid puzzle, sorted by number and id."""
    puzzles, problems = _load_files(_puzzle_files(index_levels(folders), folders))
    return Catalogue((), tuple(sorted(puzzles, key=lambda level: (level.number, level.id))), tuple(problems))


def load_all_puzzles(folders: Sequence[Path] = ()) -> tuple[Level, ...]:
    """Load every puzzle, sorted by number and id. Raises one BadInput for all files that are invalid."""
    catalogue = load_puzzles(folders)
    if catalogue.problems:
        raise BadInput(*catalogue.problems)
    return catalogue.levels


def _in_menu_order(index: LevelIndex) -> tuple[Pack, ...]:
    return tuple(sorted(index.packs.values(), key=lambda pack: (pack.position, not pack.shipped, pack.id)))


def _in_pack_order(pack: Pack, levels: Sequence[Level]) -> list[Level]:
    """Sort a pack's levels, and number those that its manifest leaves out. A level in no pack keeps its number."""
    by_act = sorted(levels, key=lambda level: (level.act, level.number, level.id))
    members = [level for level in by_act if has_place(level)]
    listed = sorted((level for level in members if level.id in pack.listed), key=lambda level: level.number)
    unlisted = [level for level in members if level.id not in pack.listed]
    numbered = [replace(level, number=number) for number, level in enumerate(unlisted, len(pack.listed) + 1)]
    return [*listed, *numbered, *(level for level in by_act if not has_place(level))]


def _load_files(
    files: Iterable[LevelFile], unwanted: Callable[[], bool] = lambda: False
) -> tuple[list[Level], list[Problem]]:
    levels: list[Level] = []
    problems: list[Problem] = []
    for file in files:
        if unwanted():
            break
        try:
            levels.append(check_id_matches_file(file.path.stem, _load_in_pack(file)))
        except BadInput as error:
            misnamed = explain_misnamed_manifest(file.path)
            problems += [misnamed] if misnamed else error.problems
    return levels, problems


def load_with_id(name: str, path: Path) -> Level:
    """Load a level file and check that its id is `name`. Raises BadInput."""
    return check_id_matches_file(name, _load_in_pack(LevelFile(path, find_enclosing_pack(path))))


def check_id_matches_file(name: str, level: Level) -> Level:
    """Return the level if its id is `name`; otherwise raise BadInput pointing at the `id` key."""
    if level.id != name:
        lines = level.source.splitlines()
        row = next((row for row, line in enumerate(lines, start=1) if line.startswith("id:")), 1)
        where = f"{level.path}:{row}:{1 + max(0, lines[row - 1].find(level.id))}"
        expected = tr("loader.file-name", name=sanitize(name))
        raise BadInput(Problem("id", level.id, expected, tr("loader.one-name"), where))
    return level
