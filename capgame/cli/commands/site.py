"""`capgame site`: write the whole game as static files, for any web server."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from platformdirs import user_cache_path

from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, CliCommand, level_folders
from capgame.cli.catalogue import load_and_warn
from capgame.cli.output import print_error
from capgame.errors import BadInput, CapgameError, Problem, sanitize
from capgame.i18n import tr, tr_lazy
from capgame.levels.answers import without_comments
from capgame.levels.catalogue import find_level, is_earlier_edition, load_puzzles
from capgame.levels.index import level_key
from capgame.levels.level import ON_CALL_CAMPAIGN, Level
from capgame.levels.packs import Pack
from capgame.records.links import ShareLink
from capgame.runtime import file_kinds, shell
from capgame.web.static import write_site

DEFAULT_TITLE, MAX_TITLE_LENGTH = "capgame", 100
LOCAL_URL = "http://127.0.0.1:8000/"
SITE_ARGUMENTS = (
    CliArgument("DIR", tr_lazy("usage.site-folder"), writes=file_kinds.FOLDER),
    CliArgument("--level", tr_lazy("usage.site-level"), "FILE", repeatable=True),
    arguments.LEVELS,
    CliArgument("--title", tr_lazy("usage.site-title", title=DEFAULT_TITLE), "TEXT"),
    CliArgument("--runtime", tr_lazy("usage.site-runtime"), "DIR"),
)
SITE_EXAMPLES = ("capgame site public", 'capgame site public --level my-level.yaml --title "CS 425"')
SITE_ABOUT = (tr_lazy("usage.site-about"),)


def run_site(options: argparse.Namespace) -> int:
    folder = Path(options.dir).expanduser()
    title = _parse_title(options.title)
    packs, in_folders = _load_folders(level_folders(options))
    levels = _own_levels([*in_folders, *(_load_named(name, packs) for name in options.level)])
    runtime = Path(options.runtime or user_cache_path("capgame", appauthor=False) / "runtime").expanduser()
    try:
        size = write_site(folder, title, levels, runtime, print_error, packs)
    except OSError as error:
        raise CapgameError(sanitize(f"{error.filename or folder}: {error.strerror or error}")) from None
    links = [ShareLink(puzzle=level.id) if level.puzzle_spec else ShareLink(level=level_key(level)) for level in levels]
    print(sanitize(tr("site.written", folder=folder, megabytes=size / 1e6)))
    python = "python" if sys.platform == "win32" else "python3"
    print(sanitize(f"  {python} -m http.server --bind 127.0.0.1 --directory {shell.quote(str(folder))}"))
    for link in (ShareLink(), *links):
        print(f"  {link.at(LOCAL_URL)}")
    return 0


def _parse_title(text: str | None) -> str:
    title = (text or DEFAULT_TITLE).strip()
    if not title or len(title) > MAX_TITLE_LENGTH or sanitize(title) != title or "\n" in title:
        raise BadInput(Problem("--title", title, tr("site.title", most=MAX_TITLE_LENGTH), tr("site.title-advice")))
    return title


def _load_folders(folders: Sequence[Path]) -> tuple[list[Pack], list[Level]]:
    """Return the user's packs, and the levels and puzzles, if there are any folders."""
    if not folders:
        return [], []
    catalogue = load_and_warn(folders)
    return [pack for pack in catalogue.packs if not pack.shipped], [*catalogue.levels, *load_puzzles(folders).levels]


def _load_named(name: str, packs: Sequence[Pack]) -> Level:
    """Load a `--level`. It leaves its pack unless the site has that pack too."""
    level = find_level(name)
    if is_earlier_edition(level):
        advice = tr("editions.copy-it", level=level.id, name=name)
        raise BadInput(Problem("--level", name, tr("editions.a-current-edition"), advice))
    return level if any(pack.id == level.campaign for pack in packs) else replace(level, campaign=ON_CALL_CAMPAIGN)


def _own_levels(levels: Sequence[Level]) -> list[Level]:
    """Return the levels to publish, without their comments. Every site has the shipped ones already.

    Links name levels by key, so a duplicate raises BadInput.
    """
    by_key: dict[str, Level] = {}
    for level in levels:
        key = level_key(level)
        if not level.shipped and (by_key.setdefault(key, level).hash != level.hash or _is_shipped(key)):
            raise BadInput(Problem("id", level.id, tr("site.own-id"), tr("site.own-id-advice"), level.path))
    return [without_comments(level) for level in by_key.values()]


def _is_shipped(level: str) -> bool:
    try:
        return find_level(level).shipped
    except BadInput:
        return False


SITE_COMMAND = CliCommand(SITE_ARGUMENTS, SITE_EXAMPLES, run_site, SITE_ABOUT)
