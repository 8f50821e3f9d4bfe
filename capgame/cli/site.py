"""`capgame site`: the whole game as a folder of static files, for any web server."""

from __future__ import annotations

import argparse
import shlex
from pathlib import Path

from platformdirs import user_cache_path

from capgame.cli.arguments import Argument, Command
from capgame.cli.output import complain
from capgame.errors import BadInput, CapgameError, Problem, plain
from capgame.levels.catalogue import find
from capgame.levels.level import Level
from capgame.records.links import Link
from capgame.site import write_site
from capgame.words import later, say

TITLE, TITLE_MOST = "capgame", 100
LOCAL = "http://127.0.0.1:8000/"
ARGUMENTS = (
    Argument("DIR", later("usage.site-folder")),
    Argument("--level", later("usage.site-level"), "FILE", many=True),
    Argument("--title", later("usage.site-title", title=TITLE), "TEXT"),
    Argument("--runtime", later("usage.site-runtime"), "DIR"),
)
EXAMPLES = ("capgame site public", 'capgame site public --level my-level.yaml --title "CS 425"')
ABOUT = (later("usage.site-about"),)


def act(options: argparse.Namespace) -> int:
    folder, title, levels = Path(options.dir).expanduser(), _title(options.title), _levels(options.level)
    runtime = Path(options.runtime or user_cache_path("capgame", appauthor=False) / "runtime").expanduser()
    try:
        size = write_site(folder, title, levels, runtime, complain)
    except OSError as error:
        raise CapgameError(plain(f"{error.filename or folder}: {error.strerror or error}")) from None
    links = [Link(puzzle=level.id) if level.chair else Link(level=level.id) for level in levels]
    print(plain(say("site.written", folder=folder, megabytes=size / 1e6)))
    print(plain(f"  python3 -m http.server --bind 127.0.0.1 --directory {shlex.quote(str(folder))}"))
    for link in (Link(), *links):
        print(f"  {link.at(LOCAL)}")
    return 0


def _title(text: str | None) -> str:
    title = (text or TITLE).strip()
    if not title or len(title) > TITLE_MOST or plain(title) != title or "\n" in title:
        raise BadInput(Problem("--title", title, say("site.title", most=TITLE_MOST), say("site.title-advice")))
    return title


def _levels(names: list[str]) -> list[Level]:
    """A link names a level by its id, so no two may have the same."""
    found: dict[str, Level] = {}
    for name in names:
        level = find(name)
        if level.shipped:
            continue  # it is there anyway
        if found.setdefault(level.id, level).hash != level.hash or _is_shipped(level.id):
            raise BadInput(Problem("id", level.id, say("site.own-id"), say("site.own-id-advice"), name))
    return list(found.values())


def _is_shipped(level: str) -> bool:
    try:
        return find(level).shipped
    except BadInput:
        return False


SITE_COMMAND = Command(ARGUMENTS, EXAMPLES, act, ABOUT)
