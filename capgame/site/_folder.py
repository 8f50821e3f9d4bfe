"""The folder of a site.

    index.html  offline.js  licences.txt
    game-HASH/  scripts, styles and fonts; Python, its memory image and data; rest.bin, for later

Rules:
1. `game-HASH` is named for what is in it, so no cache can mix two editions.
2. What is large is compressed here and opened by the page: the smallest file server is as quick as the best. It is not
   called `.gz`, which some servers would open on the way.
3. Whatever else is in the folder stays: a `CNAME`, a `.git`. Somebody else's `index.html` is never replaced.
"""

from __future__ import annotations

import gzip
import hashlib
import html
import json
import re
import shutil
import tempfile
from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path
from string import Template

from capgame import __version__, files
from capgame.errors import BadInput, Problem
from capgame.levels.catalogue import CHAIR, SUFFIX, shipped_folder
from capgame.levels.level import Level
from capgame.site._runtime import Package, packages_in, program, run
from capgame.words import ENGLISH, catalogue, languages, say, translation

HERE = Path(__file__).parent
PAGE = HERE / "page"
INDEX, OFFLINE, LICENCES = "index.html", "offline.js", "licences.txt"
ROOM = "tab"
OURS = b'<meta name="generator" content="capgame'
FIRST = ("python.bin", "head.bin", "image.bin", "data.bin", "mono.bin", "mono-bold.bin")  # for the first screen
# What is taken from packages: as it is, or compressed where it is called .bin. Not every server knows what .mjs is.
TAKEN = {
    "pyodide.js": ("pyodide", "pyodide.mjs"),
    "pyodide.asm.js": ("pyodide", "pyodide.asm.mjs"),
    "python.bin": ("pyodide", "pyodide.asm.wasm"),
    "xterm.js": ("@xterm/xterm", "lib/xterm.mjs"),
    "xterm.css": ("@xterm/xterm", "css/xterm.css"),
    "xterm-webgl.js": ("@xterm/addon-webgl", "lib/addon-webgl.mjs"),
    "mono.bin": ("dejavu-fonts-ttf", "ttf/DejaVuSansMono.ttf"),
    "mono-bold.bin": ("dejavu-fonts-ttf", "ttf/DejaVuSansMono-Bold.ttf"),
    "braille.woff2": ("@fontsource/cascadia-mono", "files/cascadia-mono-braille-400-normal.woff2"),
}

_EDITION = re.compile(r"game-[0-9a-f]{12}")


def write_site(folder: Path, title: str, levels: Sequence[Level], runtime: Path, tell: Callable[[str], None]) -> int:
    """How many bytes it has. `levels` are there beside the shipped ones; `runtime` is the folder of what `pins.txt`
    names, and `tell` hears what takes a while. Raises CapgameError and OSError."""
    _check_free(folder)
    node = program("node")
    folder.mkdir(parents=True, exist_ok=True)
    packages = packages_in(runtime, tell)
    tell(say("site.imaging"))
    game = _taken(packages) | _image(node, packages, levels)
    game |= {path.name: path.read_bytes() for path in sorted(PAGE.iterdir()) if path.name not in {INDEX, OFFLINE}}
    return _write(folder, title, game, _licences(packages.values()))


def _check_free(folder: Path) -> None:
    if folder.exists() and not folder.is_dir():
        raise BadInput(Problem("DIR", str(folder), say("site.folder"), say("site.folder-advice")))
    if (folder / INDEX).is_file() and OURS in (folder / INDEX).read_bytes():
        return
    for name in (INDEX, OFFLINE, LICENCES):
        if (folder / name).exists():
            raise BadInput(Problem("DIR", str(folder), say("site.free", name=name), say("site.folder-advice")))


def _taken(packages: Mapping[str, Package]) -> dict[str, bytes]:
    found = {name: packages[package].content[path] for name, (package, path) in TAKEN.items()}
    return {name: _packed(data) if name.endswith(".bin") else data for name, data in found.items()}


def _packed(data: bytes) -> bytes:
    return gzip.compress(data, 6, mtime=0)


def _image(node: str, packages: Mapping[str, Package], levels: Sequence[Level]) -> dict[str, bytes]:
    """What `_image.py` makes of the game, in the very Python that browsers will run."""
    with tempfile.TemporaryDirectory() as name:
        room = Path(name)
        _lay_out(room / "pyodide", packages["pyodide"].content)
        _lay_out(room / "game", _game_files(packages.values(), levels))
        (room / "out").mkdir()
        shutil.copy(HERE / "image.mjs", room)
        run("node", [node, "image.mjs"], room)
        return {f"{path.name}.bin": _packed(path.read_bytes()) for path in sorted((room / "out").iterdir())}


def _game_files(packages: Iterable[Package], levels: Sequence[Level]) -> dict[str, bytes]:
    found = {f"lib/{path}": data for one in packages if one.pin.tool == "pip" for path, data in one.content.items()}
    for top, below in ((HERE.parent, "capgame"), (shipped_folder(), "capgame/_data/levels")):
        paths = (path.relative_to(top) for path in top.rglob("*") if path.is_file())
        wanted = (path for path in paths if not {"__pycache__", "_data", PAGE.name} & {*path.parts})
        found |= {f"lib/{below}/{path.as_posix()}": (top / path).read_bytes() for path in wanted}
    own = {f"levels/{CHAIR if level.is_puzzle else '.'}/{level.id}{SUFFIX}": level.source.encode() for level in levels}
    return found | own


def _lay_out(folder: Path, content: Mapping[str, bytes]) -> None:
    for name, data in content.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(data)


def _licences(packages: Iterable[Package]) -> bytes:
    """Pyodide's package has none, so `licences.txt` here has those of all that is in it."""
    rule = "=" * 100
    parts = [(HERE / LICENCES).read_bytes()]
    for package in packages:
        parts += [f"\n{rule}\n{package.pin.asked}: {path}\n{rule}\n\n".encode() + text
                  for path, text in package.licences.items()]  # fmt: skip
    return b"\xef\xbb\xbf" + b"".join(parts)  # a small server does not say that it is UTF-8


def _words() -> dict[str, dict[str, str]]:
    """What the page says itself, in every language: it is read before the game is there."""
    rooms = {one: catalogue(ROOM) if one == ENGLISH else translation(one, ROOM) for one in languages()}
    return {language: {id_: forms[0] for id_, forms in room.items()} for language, room in rooms.items()}


def _write(folder: Path, title: str, game: Mapping[str, bytes], licences: bytes) -> int:
    """The page comes last: whoever opens it meanwhile gets the old edition, or the new one."""
    digest = hashlib.sha256()
    for name, data in sorted(game.items()):
        digest.update(name.encode() + hashlib.sha256(data).digest())
    edition = f"game-{digest.hexdigest()[:12]}"
    said = {
        "edition": edition,
        "version": __version__,
        "title": html.escape(title),
        "first": html.escape(json.dumps({name: len(game[name]) for name in FIRST})),
        "words": html.escape(json.dumps(_words(), ensure_ascii=False)),
        "files": json.dumps([LICENCES, *(f"{edition}/{name}" for name in sorted(game))]),
    }
    top = {name: Template((PAGE / name).read_text("utf-8")).substitute(said).encode() for name in (OFFLINE, INDEX)}
    _lay_out(folder / edition, game)
    for name, data in {LICENCES: licences, **top}.items():
        files.replace(folder / name, data)
    for old in folder.iterdir():
        if _EDITION.fullmatch(old.name) and old.name != edition:
            shutil.rmtree(old)
    return sum(map(len, (licences, *top.values(), *game.values())))
