"""`capgame serve`: the game in browsers, for a class or a team."""

from __future__ import annotations

import argparse
import asyncio
import socket
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from capgame.cli import arguments
from capgame.cli.arguments import Argument, Command
from capgame.cli.run_options import folders
from capgame.draw.cells import pad
from capgame.errors import BadInput, CapgameError, Problem
from capgame.game.setting import choose
from capgame.levels.catalogue import STDIN, every, find
from capgame.records.progress import saves_folder
from capgame.values.units import whole_number
from capgame.words import later, say

if TYPE_CHECKING:
    from capgame.web.players import Evening, Keys

HERE, PORT = "127.0.0.1", 8000
EVERYWHERE, LOOPBACK = {"0.0.0.0", "::"}, {HERE, "localhost", "::1"}
PLAYERS, PLAYERS_MOST = 20, 500
MEGABYTES = 2_000
ROOM = "class"  # in the folder of saves
USUAL = {"http": ":80", "https": ":443"}  # ports that browsers leave out
ONLY_HERE = later("cli.serve-only-here")
BY_NAME = later("cli.serve-by-name")
EXTRA = later("cli.serve-extra")
ARGUMENTS = (
    Argument("--host", later("usage.serve-host", here=HERE), "ADDRESS"),
    Argument("--port", later("usage.serve-port", port=PORT), "N"),
    Argument("--url", later("usage.serve-url"), "URL"),
    Argument("--players", later("usage.serve-players", players=PLAYERS), "N"),
    Argument("--memory", later("usage.serve-memory", megabytes=MEGABYTES), "N"),
    Argument("--level", later("usage.serve-level"), "LEVEL"),
    Argument("--seed", later("usage.serve-seed"), "WORD"),
    Argument("--seed-per", later("usage.serve-seed-per")),
    Argument("--week", later("week.serve"), "WEEK"),
    arguments.SAVES,
    arguments.LEVELS,
)
EXAMPLES = ("capgame serve", "capgame serve --host 0.0.0.0 --level first-cut --seed-per")
ABOUT = (later("usage.serve-about"),)


def act(options: argparse.Namespace) -> int:
    """Until Ctrl-C."""
    try:
        from capgame.web.players import Players
        from capgame.web.served_games import ServedGames
        from capgame.web.server import Server, serve
    except ModuleNotFoundError as error:
        if (error.name or "").startswith("capgame"):
            raise
        raise CapgameError(str(EXTRA)) from None
    host, port = options.host or HERE, _number("--port", options.port, PORT, 65_535)
    url = _url(options.url) or _address(host, port)
    most, megabytes = _number("--players", options.players, PLAYERS, PLAYERS_MOST), options.memory
    games = ServedGames(most, _number("--memory", megabytes, MEGABYTES, 1_000_000))
    more = folders(options)
    evening = _evening(options, more)
    named = [find(evening.level, more)] if evening.level else []  # it may be a file in no folder of levels
    levels = list(dict.fromkeys(level.id for level in (*named, *every(more))))
    players = Players(saves_folder(options.saves).absolute() / ROOM)
    server = Server(players, games, evening, levels, url)
    hint = "" if options.url else _hint(host)
    asyncio.run(serve(server, host, port, lambda: print(_links(players.keys, url, hint), flush=True)))
    return 0


def _evening(options: argparse.Namespace, more: tuple[Path, ...]) -> Evening:
    """What is typed is refused before anybody comes."""
    from capgame.web.players import Evening
    from capgame.week import week_named

    if options.week is not None:
        if options.level or options.seed or options.seed_per:
            raise BadInput(Problem("--week", "", say("cli.with", other="--level, --seed"), say("cli.leave-one-out")))
        return Evening(folders=tuple(path.absolute() for path in more), week=week_named(options.week, "--week"))
    if options.seed and options.seed_per:
        raise BadInput(Problem("--seed-per", "", say("cli.with", other="--seed"), say("cli.leave-one-out")))
    if not options.level and (options.seed or options.seed_per):
        raise BadInput(Problem("--level", "", say("cli.serve-level-given"), say("cli.serve-level-advice")))
    if options.level == STDIN:
        raise BadInput(Problem("--level", STDIN, say("cli.an-id-or-file"), say("cli.serve-stdin")))
    if options.level:
        choose(find(options.level, more), seed=options.seed or "")
    return Evening(options.level or "", options.seed or "", options.seed_per, tuple(path.absolute() for path in more))


def _number(thing: str, text: str | None, usual: int, most: int) -> int:
    if text is None:
        return usual
    number = whole_number(text, 1, most)
    if number is None:
        expected = say("errors.a-number-between", most=most, least=1)
        raise BadInput(Problem(thing, text, expected, say("cli.usual-advice", usual=usual)))
    return number


def _url(text: str | None) -> str:
    """As a browser says it, with a slash at its end."""
    if not text:
        return ""
    with suppress(ValueError):  # half a bracket, or a port that is none
        found = urlsplit(text)
        if found.scheme in USUAL and found.hostname and found.port != 0 and not found.query and not found.fragment:
            place = found.netloc.lower().removesuffix(USUAL[found.scheme])
            return f"{found.scheme}://{place}{found.path.rstrip('/')}/"
    raise BadInput(Problem("--url", text, say("cli.an-address"), say("cli.address-advice")))


def _address(host: str, port: int) -> str:
    """What browsers open where nothing stands before the server."""
    name = socket.gethostname() if host in EVERYWHERE else f"[{host}]" if ":" in host else host
    return f"http://{name}:{port}/"


def _hint(host: str) -> str:
    if host in LOOPBACK:
        return ONLY_HERE
    return BY_NAME if host in EVERYWHERE else ""


def _links(keys: Keys, url: str, hint: str) -> str:
    rows = [
        (say("cli.serve-players"), f"{url}#{keys.play}"),
        (say("cli.serve-results"), f"{url}results#{keys.results}"),
    ]
    return "\n".join(pad(what, 17) + link for what, link in rows) + say("cli.serve-end", hint=hint)


SERVE_COMMAND = Command(ARGUMENTS, EXAMPLES, act, ABOUT)
