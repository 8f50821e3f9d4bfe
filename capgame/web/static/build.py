"""Writes the folder of a static site.

    index.html  offline.js  licences.txt
    game-HASH/  scripts, styles, fonts, Python, its memory image and data; rest.bin is loaded on demand

1. `game-HASH` is named after its content, so a cache cannot mix two builds.
2. Large files are compressed here and decompressed by the page, so the file server need not compress. They are not
   named `.gz`, which some servers would decompress in transit.
3. Other files in the folder, such as `CNAME` or `.git`, are kept. An `index.html` that capgame did not write is never
   replaced.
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

from capgame import __version__
from capgame.i18n import ENGLISH, catalogue, languages, tr, translation
from capgame.levels.campaign import levels_in_campaign
from capgame.levels.discovery import LEVEL_SUFFIX, PUZZLE_FOLDER, shipped_folder
from capgame.levels.level import Level
from capgame.levels.packs import MANIFEST_FILE, Pack, format_manifest
from capgame.runtime import file_kinds, files
from capgame.runtime.output_guard import check_output
from capgame.web.static.packages import DownloadedPackage, find_program, load_packages, run_program

PACKAGE_FOLDER = Path(__file__).parent
PAGE_FOLDER = PACKAGE_FOLDER / "page"
INDEX, OFFLINE, LICENCES = "index.html", "offline.js", "licences.txt"
MESSAGE_DOMAIN = "tab"
# needed for the first screen
STARTUP_FILES = ("python.bin", "head.bin", "image.bin", "data.bin", "mono.bin", "mono-bold.bin")
# Site file name -> (package, path in it). `.bin` files are compressed. `.mjs` becomes `.js`, because some servers don't
# know its MIME type.
VENDORED_FILES = {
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

_BUILD_FOLDER = re.compile(r"game-[0-9a-f]{12}")


def write_site(
    folder: Path,
    title: str,
    levels: Sequence[Level],
    runtime: Path,
    report: Callable[[str], None],
    packs: Sequence[Pack] = (),
) -> int:
    """Build the site and return its size in bytes. Raises CapgameError or OSError.

    `levels` are added to the shipped ones, and `packs` are their campaigns. `runtime` caches the packages in
    `pins.txt`. `report` receives a message before each slow step.
    """
    _check_site_files(folder)
    node = find_program("node")
    folder.mkdir(parents=True, exist_ok=True)
    packages = load_packages(runtime, report)
    report(tr("site.imaging"))
    game = _vendored_files(packages) | _build_image(node, packages, own_level_files(levels, packs))
    game |= {
        path.name: path.read_bytes() for path in sorted(PAGE_FOLDER.iterdir()) if path.name not in {INDEX, OFFLINE}
    }
    return _write_site_files(folder, title, game, _collect_licences(packages.values()))


def own_level_files(levels: Sequence[Level], packs: Sequence[Pack]) -> dict[str, bytes]:
    """Return the content of the site's level folder by path. A manifest lists exactly the levels that are included."""
    contents: dict[str, bytes] = {}
    # The prefix keeps a pack called `chair` from being taken for the puzzles.
    folders = {pack.id: f"pack-{pack.id}" for pack in packs}
    for level in levels:
        folder = PUZZLE_FOLDER if level.is_puzzle else folders.get(level.campaign, ".")
        contents[f"{folder}/{level.id}{LEVEL_SUFFIX}"] = level.source.encode()
    for pack in packs:
        included = pack.restricted_to([level.id for level in levels_in_campaign(levels, pack.id)])
        contents[f"{folders[pack.id]}/{MANIFEST_FILE}"] = format_manifest(included).encode()
    return contents


def _check_site_files(folder: Path) -> None:
    """Raise BadInput if the folder has one of a site's files, but no site."""
    if not folder.is_dir():
        return
    advice = tr("site.folder-advice")
    check_output(str(folder / INDEX), "DIR", file_kinds.SITE_PAGE, advice=advice)
    has_site = (folder / INDEX).is_file() and (folder / INDEX).stat().st_size > 0
    kind = file_kinds.ANY_FILE if has_site else file_kinds.EMPTY_FILE
    for name in (OFFLINE, LICENCES):
        check_output(str(folder / name), "DIR", kind, advice=advice)


def _vendored_files(packages: Mapping[str, DownloadedPackage]) -> dict[str, bytes]:
    contents = {name: packages[package].content[path] for name, (package, path) in VENDORED_FILES.items()}
    return {name: _compress(data) if name.endswith(".bin") else data for name, data in contents.items()}


def _compress(data: bytes) -> bytes:
    return gzip.compress(data, 6, mtime=0)


def _build_image(node: str, packages: Mapping[str, DownloadedPackage], levels: Mapping[str, bytes]) -> dict[str, bytes]:
    """Run `image.mjs` under Node, with the same Pyodide that browsers will use, and return its compressed output."""
    with tempfile.TemporaryDirectory() as name:
        workspace = Path(name)
        _write_tree(workspace / "pyodide", packages["pyodide"].content)
        _write_tree(workspace / "game", _game_files(packages.values(), levels))
        (workspace / "out").mkdir()
        shutil.copy(PACKAGE_FOLDER / "image.mjs", workspace)
        run_program("node", [node, "image.mjs"], workspace)
        return {f"{path.name}.bin": _compress(path.read_bytes()) for path in sorted((workspace / "out").iterdir())}


def _game_files(packages: Iterable[DownloadedPackage], levels: Mapping[str, bytes]) -> dict[str, bytes]:
    """Return the content of `/game` by path: the wheels, capgame with its data, and the site's own levels."""
    wheels = (package for package in packages if package.pin.tool == "pip")
    contents = {f"lib/{path}": data for wheel in wheels for path, data in wheel.content.items()}
    targets = {
        PACKAGE_FOLDER.parents[1]: "capgame",
        shipped_folder(): "capgame/_data/levels",
        shipped_folder().parent / "docs": "capgame/_data/docs",
    }
    for source, target in targets.items():
        paths = (path.relative_to(source) for path in source.rglob("*") if path.is_file())
        wanted = (path for path in paths if not {"__pycache__", "_data", PAGE_FOLDER.name} & {*path.parts})
        contents |= {f"lib/{target}/{path.as_posix()}": (source / path).read_bytes() for path in wanted}
    return contents | {f"levels/{path}": data for path, data in levels.items()}


def _write_tree(folder: Path, content: Mapping[str, bytes]) -> None:
    for name, data in content.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(data)


def _collect_licences(packages: Iterable[DownloadedPackage]) -> bytes:
    """Concatenate all licences. Pyodide's package ships none, so our `licences.txt` covers its contents."""
    rule = "=" * 100
    parts = [(PACKAGE_FOLDER / LICENCES).read_bytes()]
    for package in packages:
        parts += [f"\n{rule}\n{package.pin.requirement}: {path}\n{rule}\n\n".encode() + text
                  for path, text in package.licences.items()]  # fmt: skip
    return b"\xef\xbb\xbf" + b"".join(parts)  # the BOM declares UTF-8, which simple servers don't


def _page_messages() -> dict[str, dict[str, str]]:
    """Return the page's own messages in every language. It needs them before the game has loaded."""
    catalogues = {
        language: catalogue(MESSAGE_DOMAIN) if language == ENGLISH else translation(language, MESSAGE_DOMAIN)
        for language in languages()
    }
    return {language: {id_: forms[0] for id_, forms in messages.items()} for language, messages in catalogues.items()}


def _write_site_files(folder: Path, title: str, game: Mapping[str, bytes], licences: bytes) -> int:
    """Write the site and return its size in bytes. `index.html` is written last, so visitors never see half a build."""
    digest = hashlib.sha256()
    for name, data in sorted(game.items()):
        digest.update(name.encode() + hashlib.sha256(data).digest())
    edition = f"game-{digest.hexdigest()[:12]}"
    substitutions = {
        "edition": edition,
        "version": __version__,
        "title": html.escape(title),
        "first": html.escape(json.dumps({name: len(game[name]) for name in STARTUP_FILES})),
        "words": html.escape(json.dumps(_page_messages(), ensure_ascii=False)),
        "files": json.dumps([LICENCES, *(f"{edition}/{name}" for name in sorted(game))]),
    }
    root_files = {
        name: Template((PAGE_FOLDER / name).read_text("utf-8")).substitute(substitutions).encode()
        for name in (OFFLINE, INDEX)
    }
    _write_tree(folder / edition, game)
    for name, data in {LICENCES: licences, **root_files}.items():
        files.write_atomically(folder / name, data)
    for old in folder.iterdir():
        if _BUILD_FOLDER.fullmatch(old.name) and old.name != edition:
            shutil.rmtree(old)
    return sum(map(len, (licences, *root_files.values(), *game.values())))
