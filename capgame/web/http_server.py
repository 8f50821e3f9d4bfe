"""The game in browsers: pages, and a socket for each game.

Rules:
1. Every page but the first needs a cookie, and that needs the link's key, also on this machine: others
   may use it, and a proxy may bring strangers.
2. What another site's page in the same browser sends has that site as its Origin, or a name as its Host that is not
   ours. Both are refused.
3. Nothing is loaded from elsewhere: the terminal in the browser is textual-serve's, with its font.
"""

from __future__ import annotations

import asyncio
import errno
import hmac
import ipaddress
import json
import os
import signal
import socket
from collections.abc import Awaitable, Callable, Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from importlib import resources
from pathlib import Path
from urllib.parse import SplitResult, urlsplit

import jinja2
import textual_serve
from aiohttp import WSMessage, WSMsgType, web

from capgame.errors import BadInput, Problem
from capgame.files import replace
from capgame.records.progress import Best, BestRun, Progress
from capgame.report.spreadsheet import csv_line
from capgame.values.units import ALIKE, ALPHABET, seed_of_name
from capgame.web.served_games import ServedGame, ServedGames
from capgame.web.visitor import Visit
from capgame.week import WON, WeekRecord, all_kept
from capgame.words import capital, say, spoken

# Cookies: a browser has one jar for all servers of a machine, so the name of each ends with what is the server's own.
PLAYER, TEACHER = "capgame-player", "capgame-teacher"
YEAR_S = 365 * 24 * 3600
HEARTBEAT_S = 40.0  # a browser that does not answer for half of it is gone; a busy one may take some seconds
TYPED_MOST = 1_000_000  # bytes: a pasted code of a long run
LARGEST, SMALLEST = (240, 80), (20, 8)  # cells
HEADERS = {
    "Content-Security-Policy": "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; "
    "font-src 'self'; img-src 'self' data:; connect-src 'self'; form-action 'self'; base-uri 'none'; "
    "frame-ancestors 'none'",
    "Referrer-Policy": "same-origin",
    "X-Content-Type-Options": "nosniff",
}
Handler = Callable[[web.Request], Awaitable[web.StreamResponse]]


class Server:
    """`url` is what browsers open; `levels` are those of the results, in their order."""

    def __init__(
        self, players: Players, games: ServedGames, evening: Evening, levels: Sequence[str], url: str = ""
    ) -> None:  # fmt: skip
        self.games, self.levels = games, levels
        self._players, self._evening = players, evening
        self._url = urlsplit(url)
        loader = jinja2.PackageLoader("capgame.web", "pages")
        self._pages = jinja2.Environment(loader=loader, autoescape=True, trim_blocks=True)
        self._pages.globals.update(say=say, spoken=spoken)

    def app(self) -> web.Application:
        app = web.Application(middlewares=[self._guard])
        files = Path(str(resources.files("capgame.web") / "pages"))
        terminal = Path(textual_serve.__file__).parent / "static"
        app.add_routes([
            web.get("/", self._game),
            web.post("/join", self._join),
            web.post("/leave", self._leave),
            web.get("/socket", self._socket),
            web.get("/results", self._results),
            web.get("/results.csv", self._table),
            web.static("/files", files),
            web.static("/terminal", terminal),
        ])  # fmt: skip
        return app

    # ── who may ask

    @web.middleware
    async def _guard(self, request: web.Request, handler: Handler) -> web.StreamResponse:
        origin = request.headers.get("Origin")
        acts = request.method != "GET" or "Upgrade" in request.headers
        if acts and origin is None:
            raise web.HTTPForbidden(text=say("web.no-origin"))
        if not self._is_our_name(request.host) or (acts and not self._is_our_page(origin, request.host)):
            raise web.HTTPForbidden(text=say("web.no-address"))
        response = await handler(request)
        if not response.prepared:
            response.headers.update(HEADERS)
            response.headers.setdefault(
                "Cache-Control", "no-cache" if isinstance(response, web.FileResponse) else "no-store"
            )
        return response

    def _is_our_name(self, host: str) -> bool:
        """A page can have its own name lead to this machine; it cannot have an address do so."""
        name = _split(f"//{host}").hostname or ""
        here = socket.gethostname().lower()
        if name in {"localhost", here, here.partition(".")[0], f"{here.partition('.')[0]}.local", self._url.hostname}:
            return True
        with suppress(ValueError):
            ipaddress.ip_address(name)
            return True
        return False

    def _is_our_page(self, origin: str | None, host: str) -> bool:
        page = _split(origin or "")
        return page.netloc == host or (bool(page.netloc) and page[:2] == self._url[:2])

    def _player(self, request: web.Request) -> Player | None:
        return self._players.of(self._brought(request, PLAYER))

    def _brought(self, request: web.Request, cookie: str) -> str:
        """Ours, or one from before they had names of their own; empty where there is neither."""
        return request.cookies.get(self._named(cookie)) or request.cookies.get(cookie, "")

    def _named(self, cookie: str) -> str:
        return f"{cookie}-{self._players.keys.server}"

    def _page(self, page: str, /, status: int = 200, **shown: object) -> web.Response:
        text = self._pages.get_template(page).render(shown)
        return web.Response(text=text, content_type="text/html", status=status)

    # ── coming and going

    async def _join(self, request: web.Request) -> web.Response:
        try:
            form = await request.post()
        except (ValueError, LookupError):  # half a form, or letters that nobody knows
            raise web.HTTPBadRequest(text=say("web.no-form")) from None
        key, name = str(form.get("key", "")), shown_name(str(form.get("name", "")))
        keys = self._players.keys
        if keys.is_results(key):
            return self._let_in("results", request, TEACHER, keys.cookie(TEACHER))
        if not keys.is_play(key):
            wrong = say("web.wrong-key")
            return self._page("join.html", 403, wrong=wrong, name=name, teacher="name" not in form)
        if not name:
            return self._page("join.html", 400, wrong=say("web.no-name"), key=key)
        player = self._players.add(name)
        if player is None:
            return self._page("join.html", 503, wrong=say("web.no-more-players"))
        return self._let_in(".", request, PLAYER, keys.cookie(player.id))

    def _let_in(self, where: str, request: web.Request, cookie: str, value: str) -> web.Response:
        response = web.Response(status=303, headers={"Location": where})
        secure = "https" in (request.scheme, self._url.scheme)
        response.set_cookie(self._named(cookie), value, max_age=YEAR_S, httponly=True, samesite="Lax", secure=secure)
        return response

    async def _leave(self, request: web.Request) -> web.Response:
        """Whoever sits down next at this browser needs a name only."""
        where = f".#{self._players.keys.play}" if self._player(request) else "."
        response = web.Response(status=303, headers={"Location": where})
        for cookie in (self._named(PLAYER), PLAYER):
            response.del_cookie(cookie)
        return response

    # ── playing

    async def _game(self, request: web.Request) -> web.Response:
        player = self._player(request)
        if player is None:
            return self._page("join.html")
        if why := self.games.full(player.id):
            return self._page("full.html", 503, why=capital(why))
        return self._page("play.html", name=player.name)

    async def _socket(self, request: web.Request) -> web.StreamResponse:
        player = self._player(request)
        if player is None:
            raise web.HTTPForbidden(text=say("web.link-first"))
        if self.games.full(player.id):
            raise web.HTTPServiceUnavailable(text=say("web.no-room"))
        browser = web.WebSocketResponse(heartbeat=HEARTBEAT_S, compress=False, max_msg_size=TYPED_MOST)
        await browser.prepare(request)
        evening, size = self._evening, _size(request.query.get("width"), request.query.get("height"))
        visit = Visit(player.folder, size, evening.level, evening.night(player.name), evening.folders, evening.week)
        async with self.games.shown(player.id, visit) as game:
            painting = asyncio.create_task(_paint(game, browser))
            try:
                async for message in browser:
                    await _hear(game, message)
            finally:
                painting.cancel()
        return browser

    # ── the teacher's

    async def _results(self, request: web.Request) -> web.Response:
        if not self._is_teacher(request):
            return self._page("join.html", 403, teacher=True)
        rows = await self._rows()
        return self._page("results.html", rows=rows, levels=played_by_any(rows, self.levels))

    async def _table(self, request: web.Request) -> web.Response:
        if not self._is_teacher(request):
            raise web.HTTPForbidden(text=say("web.results-link"))
        headers = {"Content-Disposition": 'attachment; filename="capgame.csv"'}
        return web.Response(text=table(await self._rows()), content_type="text/csv", headers=headers)

    def _is_teacher(self, request: web.Request) -> bool:
        return self._players.keys.player(self._brought(request, TEACHER)) == TEACHER

    async def _rows(self) -> list[Row]:
        playing = self.games.playing
        return await asyncio.to_thread(lambda: results(self._players.all(), playing, self.levels))


def _split(address: str) -> SplitResult:
    """Empty where it is none."""
    try:
        return urlsplit(address)
    except ValueError:
        return urlsplit("")


async def _paint(game: ServedGame, browser: web.WebSocketResponse) -> None:
    """A browser that is slow keeps its game waiting, and nobody else's."""
    with suppress(ConnectionError):
        if game.greeting:
            await browser.send_bytes(game.greeting)
        while painted := await game.painted():
            await browser.send_bytes(painted)
    await browser.close()


async def _hear(game: ServedGame, message: WSMessage) -> None:
    """What textual-serve's terminal says; anything else is passed over."""
    if message.type != WSMsgType.TEXT:
        return
    with suppress(ValueError, TypeError, KeyError, RecursionError):
        match message.json():
            case ["stdin", str(typed)]:
                await game.type(typed)
            case ["resize", {"width": width, "height": height}]:
                columns, rows = _size(width, height)
                await game.tell("resize", width=columns, height=rows)
            case ["focus" | "blur" as what]:
                await game.tell(what)


def _size(width: object, height: object) -> tuple[int, int]:
    """In cells, within reason."""
    wanted = (width, height)
    found = [int(text) if (text := str(side)).isascii() and text.isdigit() and len(text) < 5 else 0 for side in wanted]
    columns, rows = (max(least, min(most, side)) for side, least, most in zip(found, SMALLEST, LARGEST, strict=True))
    return columns, rows


# ── The server's life: from the first free port to the last game's end.

DEADLY = ("SIGINT", "SIGTERM", "SIGHUP")


async def serve(server: Server, host: str, port: int, begun: Callable[[], None]) -> None:
    """Until a signal says that it is enough. `begun` is called when browsers may come."""
    over = asyncio.Event()
    for name in DEADLY:
        with suppress(NotImplementedError, AttributeError):  # on Windows Ctrl-C cancels what follows
            asyncio.get_running_loop().add_signal_handler(getattr(signal, name), over.set)
    runner = web.AppRunner(server.app(), access_log=None, shutdown_timeout=1.0)
    await runner.setup()
    try:
        try:
            await web.TCPSite(runner, host, port).start()
        except OSError as error:
            raise _refused(error, host, port) from None
        async with server.games.watched():
            begun()
            await over.wait()
    finally:
        await runner.cleanup()


def _refused(error: OSError, host: str, port: int) -> BadInput:
    if error.errno == errno.EADDRINUSE:
        return BadInput(Problem("--port", str(port), say("web.free"), say("web.port-advice", port=port + 1)))
    if error.errno == errno.EACCES:
        return BadInput(Problem("--port", str(port), say("web.an-allowed-port"), say("web.allowed-advice")))
    return BadInput(Problem("--host", host, say("web.an-own-address"), error.strerror or str(error)))


# ── Who may come in, and whose save is whose.
#
# Rules:
# 1. The link has the key behind a `#`, so that no browser sends it to anybody: not in an address, nor as a Referer. The
#    page that is opened sends it once, and gets a cookie.
# 2. All keys are made of one secret, in a file that only the owner of the folder can read. A link holds as long as that
#    file is there; without it every link and cookie is worth nothing.
# 3. Whoever has a player's cookie has their save. A name proves nothing, so two players may have the same.

SECRET, PLAYERS, ABOUT = "secret", "players", "player.json"
NAME_MOST = 40
PLAYERS_MOST = 2_000  # saves in one folder; whoever has the link could make them without end
KEY_LETTERS = 12  # of five bits


class Keys:
    """Of the link that players get, of the teacher's, and of cookies. All are compared in constant time."""

    def __init__(self, secret: bytes) -> None:
        self._secret = secret
        self.play, self.results = self._word("play"), self._word("results")
        self.server = self._word("server").lower()  # tells it from others, and is no secret

    def is_play(self, typed: str) -> bool:
        return _same(_heard(typed), self.play)

    def is_results(self, typed: str) -> bool:
        return _same(_heard(typed), self.results)

    def cookie(self, player: str) -> str:
        return f"{player}.{self._sign(player)}"

    def player(self, cookie: str) -> str:
        """Whose cookie it is; empty where it is none of ours."""
        player, _, signed = cookie.partition(".")
        return player if _same(signed, self._sign(player)) else ""

    def _sign(self, text: str) -> str:
        return hmac.digest(self._secret, f"cookie {text}".encode("utf-8", "replace"), "sha256").hex()

    def _word(self, what: str) -> str:
        """One can read it out: digits and capitals of the seeds' alphabet."""
        digest = hmac.digest(self._secret, f"key {what}".encode(), "sha256")
        return "".join(ALPHABET[byte % len(ALPHABET)] for byte in digest[:KEY_LETTERS])


def _heard(typed: str) -> str:
    return typed.strip().replace("-", "").upper().translate(ALIKE)


def _same(one: str, other: str) -> bool:
    return hmac.compare_digest(one.encode("utf-8", "replace"), other.encode("utf-8", "replace"))


@dataclass(frozen=True, slots=True)
class Player:
    id: str
    name: str
    folder: Path


class Players:
    """The saves of a class, in one folder. Raises BadInput where that cannot be written."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder / PLAYERS
        try:
            self._folder.mkdir(parents=True, exist_ok=True)
            self.keys = Keys(_secret(folder / SECRET))
        except OSError as error:
            expected = say("errors.a-writable-folder")
            raise BadInput(Problem("--saves", str(folder), expected, error.strerror or "")) from None

    def add(self, name: str) -> Player | None:
        """A new player; None where there is no room: there are too many, or the disk is full."""
        if sum(1 for _ in self._folder.iterdir()) >= PLAYERS_MOST:
            return None
        player = os.urandom(8).hex()
        folder = self._folder / player
        try:
            folder.mkdir()
            replace(folder / ABOUT, json.dumps({"name": name}) + "\n")
        except OSError:
            with suppress(OSError):
                folder.rmdir()
            return None
        return Player(player, name, folder)

    def of(self, cookie: str) -> Player | None:
        player = self.keys.player(cookie)
        return self._read(self._folder / player) if player else None

    def all(self) -> list[Player]:
        found = map(self._read, self._folder.iterdir())
        return sorted(filter(None, found), key=lambda player: (player.name.casefold(), player.id))

    def _read(self, folder: Path) -> Player | None:
        try:
            name = json.loads((folder / ABOUT).read_bytes())["name"]
        except (OSError, ValueError, KeyError, TypeError):
            return None
        return Player(folder.name, name, folder) if isinstance(name, str) else None


def shown_name(typed: str) -> str:
    """A name as it is kept: a line of text, not too long. Empty where nothing can be read."""
    return " ".join("".join(letter for letter in typed if letter.isprintable() or letter.isspace()).split())[:NAME_MOST]


def _secret(path: Path) -> bytes:
    """The one that is there, or a new one that nobody else can read."""
    try:
        handle = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    except FileExistsError:
        known = path.read_bytes()
        if len(known) >= 32:
            return known
        path.unlink()  # a disk was full
        return _secret(path)
    with os.fdopen(handle, "wb") as file:
        secret = os.urandom(32)
        file.write(secret)
    return secret


# ── What a class has come to, read from the players' saves: for the teacher's page, and as a table.

COLUMNS = ("player", "level", "stars", "score", "played", "won", "night", "strategy", "moves", "uptime", "truth")


@dataclass(frozen=True, slots=True)
class Standing:
    """What a player has come to in one level."""

    level: str
    best: Best
    run: BestRun | None


@dataclass(frozen=True, slots=True)
class Row:
    name: str
    playing: bool
    standings: tuple[Standing, ...]
    weeks: tuple[WeekRecord, ...] = ()  # first goes

    @property
    def stars(self) -> int:
        return sum(standing.best.stars for standing in self.standings)

    def of(self, level: str) -> Standing | None:
        return next((standing for standing in self.standings if standing.level == level), None)


def results(players: Iterable[Player], playing: Collection[str], levels: Sequence[str]) -> list[Row]:
    """A row a player, by name; of the levels those that they have finished a shift of."""
    saves = ((player, Progress(player.folder)) for player in players)
    return [
        Row(player.name, player.id in playing, tuple(_standings(save, levels)), tuple(all_kept(save)))
        for player, save in saves
    ]


def _standings(progress: Progress, levels: Sequence[str]) -> Iterable[Standing]:
    for level in levels:
        best = progress.best(level)
        if best.played:
            yield Standing(level, best, progress.best_run(level))


def played_by_any(rows: Sequence[Row], levels: Sequence[str]) -> list[str]:
    return [level for level in levels if any(row.of(level) for row in rows)]


def table(rows: Sequence[Row]) -> str:
    """Comma separated values: a line for each level of each player, and for each week, which counts nights."""
    lines: list[Sequence[str | int]] = [COLUMNS]
    for row in rows:
        for standing in row.standings:
            best, run = standing.best, standing.run
            came = (standing.level, best.stars, best.score, best.played, best.won)
            how: tuple[str | int, ...] = (run.night, run.offer, run.moves, run.uptime, run.truth) if run else ("",) * 5
            lines.append((row.name, *came, *how))
        lines += [
            (row.name, "week", "", week.score, len(week.nights), week.marks.count(WON), week.name, *[""] * 4)
            for week in row.weeks
        ]
    return "".join(map(csv_line, lines))


# ── What a class plays on one evening.


@dataclass(frozen=True, slots=True)
class Evening:
    """What all play: one `level`, on one `seed` or (`seed_per`) each on their own; or whatever they like."""

    level: str = ""
    seed: str = ""
    seed_per: bool = False
    folders: tuple[Path, ...] = ()
    week: str = ""  # its name, where all play that instead

    def night(self, name: str) -> str:
        return seed_of_name(name) if self.seed_per else self.seed
