"""`capgame serve`: host the game for a class or team to play in their browsers."""

from __future__ import annotations

import argparse
import asyncio
import socket
import sys
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, CliCommand, level_folders
from capgame.cli.catalogue import load_and_warn
from capgame.errors import BadInput, CapgameError, Problem, with_advice
from capgame.game.config import configure_run
from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import STDIN, find_level
from capgame.levels.index import level_key
from capgame.render.text import pad
from capgame.runtime.saves_folder import saves_folder
from capgame.values.units import parse_whole_number

if TYPE_CHECKING:
    from capgame.web.server.access import AccessKeys
    from capgame.web.server.app import ClassAssignment


DEFAULT_HOST, DEFAULT_PORT = "127.0.0.1", 8000
WILDCARD_HOSTS, LOOPBACK_HOSTS = {"0.0.0.0", "::"}, {DEFAULT_HOST, "localhost", "::1"}
DEFAULT_PLAYERS, MAX_PLAYERS = 20, 500
DEFAULT_MEMORY_MB = 2_000
CLASS_FOLDER = "class"  # inside the saves folder
DEFAULT_PORT_SUFFIXES = {"http": ":80", "https": ":443"}  # ports that browsers leave out
HOST_NAME_HINT = tr_lazy("cli.serve-by-name")
WEB_EXTRA_MODULES = ("aiohttp", "jinja2", "textual_serve")
SERVE_ARGUMENTS = (
    CliArgument("--host", tr_lazy("usage.serve-host", here=DEFAULT_HOST), "ADDRESS"),
    CliArgument("--port", tr_lazy("usage.serve-port", port=DEFAULT_PORT), "N"),
    CliArgument("--url", tr_lazy("usage.serve-url"), "URL"),
    CliArgument("--players", tr_lazy("usage.serve-players", players=DEFAULT_PLAYERS), "N"),
    CliArgument("--memory", tr_lazy("usage.serve-memory", megabytes=DEFAULT_MEMORY_MB), "N"),
    CliArgument("--level", tr_lazy("usage.serve-level"), "LEVEL"),
    CliArgument("--seed", tr_lazy("usage.serve-seed"), "WORD"),
    CliArgument("--seed-per", tr_lazy("usage.serve-seed-per")),
    CliArgument("--week", tr_lazy("week.serve"), "WEEK"),
    arguments.SAVES,
    arguments.LEVELS,
    arguments.LOAD,
)
SERVE_EXAMPLES = ("capgame serve", "capgame serve --host 0.0.0.0 --level first-cut --seed-per")
SERVE_ABOUT = (tr_lazy("usage.serve-about"),)


def run_serve(options: argparse.Namespace) -> int:
    """Serve until interrupted."""
    try:
        from capgame.web.server.access import PlayerStore
        from capgame.web.server.app import GameServer, serve
        from capgame.web.server.games import ServedGames
    except ModuleNotFoundError as error:
        if (error.name or "").partition(".")[0] not in WEB_EXTRA_MODULES:
            raise
        advice = tr("errors.install-extra", extra="web", folder=sys.prefix)
        raise CapgameError(with_advice(tr("cli.serve-extra"), advice)) from None
    host = options.host or DEFAULT_HOST
    port = _parse_number("--port", options.port, DEFAULT_PORT, 65_535)
    url = _normalize_url(options.url) or _default_url(host, port)
    max_players = _parse_number("--players", options.players, DEFAULT_PLAYERS, MAX_PLAYERS)
    games = ServedGames(max_players, _parse_number("--memory", options.memory, DEFAULT_MEMORY_MB, 1_000_000))
    extra_folders = level_folders(options)
    assignment = _parse_assignment(options, extra_folders)
    # it may be a file outside the level folders
    assigned = [find_level(assignment.level, extra_folders)] if assignment.level else []
    levels = list(dict.fromkeys(map(level_key, (*assigned, *load_and_warn(extra_folders).levels))))
    players = PlayerStore(saves_folder(options.saves).absolute() / CLASS_FOLDER)
    server = GameServer(players, games, assignment, levels, url)
    hint = "" if options.url else _reachability_hint(host)
    asyncio.run(serve(server, host, port, lambda: print(_links_text(players.keys, url, hint), flush=True)))
    return 0


def _parse_assignment(options: argparse.Namespace, extra_folders: tuple[Path, ...]) -> ClassAssignment:
    """Validate what the class will play, so that mistakes show before any player connects. Raises BadInput."""
    from capgame.web.server.app import ClassAssignment
    from capgame.week import name_with_edition, parse_week_name

    if options.week is not None:
        if options.level or options.seed or options.seed_per:
            raise BadInput(Problem("--week", "", tr("cli.with", other="--level, --seed"), tr("cli.leave-one-out")))
        name = parse_week_name(options.week, "--week")
        folders = tuple(path.absolute() for path in extra_folders)
        return ClassAssignment(folders=folders, week=name_with_edition(name) if "/" in options.week else name)
    if options.seed and options.seed_per:
        raise BadInput(Problem("--seed-per", "", tr("cli.with", other="--seed"), tr("cli.leave-one-out")))
    if not options.level and (options.seed or options.seed_per):
        raise BadInput(Problem("--level", "", tr("cli.serve-level-given"), tr("cli.serve-level-advice"), missing=True))
    if options.level == STDIN:
        raise BadInput(Problem("--level", STDIN, tr("cli.an-id-or-file"), tr("cli.serve-stdin")))
    if options.level:
        configure_run(find_level(options.level, extra_folders), seed=options.seed or "")
    return ClassAssignment(
        options.level or "", options.seed or "", options.seed_per, tuple(path.absolute() for path in extra_folders)
    )


def _parse_number(option: str, text: str | None, default: int, maximum: int) -> int:
    if text is None:
        return default
    number = parse_whole_number(text, 1, maximum)
    if number is None:
        expected = tr("errors.a-number-between", most=maximum, least=1)
        raise BadInput(Problem(option, text, expected, tr("cli.usual-advice", usual=default)))
    return number


def _normalize_url(text: str | None) -> str:
    """Return the URL as a browser would send it, with a trailing slash; "" if none is given. Raises BadInput."""
    if not text:
        return ""
    with suppress(ValueError):  # an unclosed bracket or an invalid port
        parts = urlsplit(text)
        if (
            parts.scheme in DEFAULT_PORT_SUFFIXES
            and parts.hostname
            and parts.port != 0
            and not parts.query
            and not parts.fragment
        ):
            netloc = parts.netloc.lower().removesuffix(DEFAULT_PORT_SUFFIXES[parts.scheme])
            return f"{parts.scheme}://{netloc}{parts.path.rstrip('/')}/"
    raise BadInput(Problem("--url", text, tr("cli.an-address"), tr("cli.address-advice")))


def _default_url(host: str, port: int) -> str:
    """Return the server's URL when there is no proxy in front of it."""
    if host in WILDCARD_HOSTS:
        host = socket.gethostname()
    elif ":" in host:
        host = f"[{host}]"
    return f"http://{host}:{port}/"


def _reachability_hint(host: str) -> str:
    if host in LOOPBACK_HOSTS:
        return tr("cli.serve-only-here")
    return HOST_NAME_HINT if host in WILDCARD_HOSTS else ""


def _links_text(keys: AccessKeys, url: str, hint: str) -> str:
    rows = [
        (tr("cli.serve-players"), f"{url}#{keys.play}"),
        (tr("cli.serve-results"), f"{url}results#{keys.results}"),
    ]
    return "\n".join(pad(label, 17) + link for label, link in rows) + tr("cli.serve-end", hint=hint)


SERVE_COMMAND = CliCommand(SERVE_ARGUMENTS, SERVE_EXAMPLES, run_serve, SERVE_ABOUT)
