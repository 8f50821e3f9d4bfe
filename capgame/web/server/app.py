"""The HTTP server: pages, and one WebSocket per game.

1. Every page except the join page needs a cookie, and getting one needs the link's key. This also applies on localhost,
   because the machine may be shared or behind a proxy.
2. Requests made by another site's page are refused: they carry a foreign Origin or, with DNS rebinding, a foreign Host.
3. Pages load nothing from other hosts. The terminal and its font come from the textual-serve package.
"""

from __future__ import annotations

import asyncio
import errno
import ipaddress
import signal
import socket
import sys
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from importlib import resources
from pathlib import Path
from urllib.parse import SplitResult, urlsplit

import jinja2
import textual_serve
from aiohttp import WSMessage, WSMsgType, web

from capgame.errors import BadInput, Problem
from capgame.i18n import capitalize, current_language, tr
from capgame.values.seed import seed_from_name
from capgame.web.server.access import Player, PlayerStore, clean_name
from capgame.web.server.game_process import GameRequest
from capgame.web.server.games import ServedGame, ServedGames
from capgame.web.server.results import PlayerResults, collect_results, played_levels, results_csv, results_csv_for_excel

# Browsers share cookies between all ports of a host, so each server adds its own suffix to these names.
PLAYER_COOKIE, TEACHER_COOKIE = "capgame-player", "capgame-teacher"
YEAR_S = 365 * 24 * 3600
SECRET_POLL_S = 1.0  # how soon a revocation ends the games that are open
HEARTBEAT_S = 40.0  # a browser has half of this to answer a ping; a busy one can take several seconds
MAX_INPUT_BYTES = 1_000_000  # enough for the pasted share code of a long run
MAX_TERMINAL_SIZE, MIN_TERMINAL_SIZE = (240, 80), (20, 8)  # cells
SECURITY_HEADERS = {
    "Content-Security-Policy": "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; "
    "font-src 'self'; img-src 'self' data:; connect-src 'self'; form-action 'self'; base-uri 'none'; "
    "frame-ancestors 'none'",
    "Referrer-Policy": "same-origin",
    "X-Content-Type-Options": "nosniff",
}
RequestHandler = Callable[[web.Request], Awaitable[web.StreamResponse]]


class GameServer:
    """The aiohttp application. `url` is the public address; `levels` are the results table's columns."""

    def __init__(
        self,
        players: PlayerStore,
        games: ServedGames,
        assignment: ClassAssignment,
        levels: Sequence[str],
        url: str = "",
    ) -> None:
        self.games, self.levels = games, levels
        self._players, self._assignment = players, assignment
        self.on_new_keys: Callable[[], None] = lambda: None
        self._url = urlsplit(url)
        loader = jinja2.PackageLoader("capgame.web.server", "pages")
        self._templates = jinja2.Environment(loader=loader, autoescape=True, trim_blocks=True)
        self._templates.globals.update(tr=tr, current_language=current_language)

    def app(self) -> web.Application:
        app = web.Application(middlewares=[self._guard])
        files = Path(str(resources.files("capgame.web.server") / "pages"))
        terminal = Path(textual_serve.__file__).parent / "static"
        app.add_routes([
            web.get("/", self._game_page),
            web.post("/join", self._join),
            web.post("/leave", self._leave),
            web.get("/socket", self._game_socket),
            web.get("/results", self._results_page),
            web.get("/results.csv", partial(self._download, results_csv, "capgame.csv")),
            web.get("/results-excel.csv", partial(self._download, results_csv_for_excel, "capgame-excel.csv")),
            web.static("/files", files),
            web.static("/terminal", terminal),
        ])  # fmt: skip
        return app

    @web.middleware
    async def _guard(self, request: web.Request, handler: RequestHandler) -> web.StreamResponse:
        origin = request.headers.get("Origin")
        changes_state = request.method != "GET" or "Upgrade" in request.headers
        if changes_state and origin is None:
            raise web.HTTPForbidden(text=tr("web.no-origin"))
        if not self._is_own_host(request.host) or (changes_state and not self._is_own_origin(origin, request.host)):
            raise web.HTTPForbidden(text=tr("web.no-address"))
        await self._apply_revocation()
        response = await handler(request)
        if not response.prepared:
            response.headers.update(SECURITY_HEADERS)
            response.headers.setdefault(
                "Cache-Control", "no-cache" if isinstance(response, web.FileResponse) else "no-store"
            )
        return response

    async def watch_secret(self) -> None:
        """Notice a revocation even if no request arrives, as while everybody is playing."""
        while True:
            await asyncio.sleep(SECRET_POLL_S)
            await self._apply_revocation()

    async def _apply_revocation(self) -> None:
        if self._players.refresh_keys():
            self.on_new_keys()
            await asyncio.shield(self.games.end_all())

    def _is_own_host(self, host: str) -> bool:
        """Guard against DNS rebinding: an attacker can point their own host name here, but not an IP address."""
        name = _split_url(f"//{host}").hostname or ""
        hostname = socket.gethostname().lower()
        if name in {
            "localhost",
            hostname,
            hostname.partition(".")[0],
            f"{hostname.partition('.')[0]}.local",
            self._url.hostname,
        }:
            return True
        with suppress(ValueError):
            ipaddress.ip_address(name)
            return True
        return False

    def _is_own_origin(self, origin: str | None, host: str) -> bool:
        page = _split_url(origin or "")
        return page.netloc == host or (bool(page.netloc) and page[:2] == self._url[:2])

    def _player(self, request: web.Request) -> Player | None:
        return self._players.find_by_cookie(self._read_cookie(request, PLAYER_COOKIE))

    def _read_cookie(self, request: web.Request, cookie: str) -> str:
        """Return this server's cookie, falling back to the unsuffixed name of older versions; "" if neither is set."""
        return request.cookies.get(self._cookie_name(cookie)) or request.cookies.get(cookie, "")

    def _cookie_name(self, cookie: str) -> str:
        return f"{cookie}-{self._players.keys.server}"

    def _render(self, page: str, /, status: int = 200, **context: object) -> web.Response:
        text = self._templates.get_template(page).render(context)
        return web.Response(text=text, content_type="text/html", status=status)

    async def _join(self, request: web.Request) -> web.Response:
        try:
            form = await request.post()
        except ValueError, LookupError:  # a truncated form, or an unknown character set
            raise web.HTTPBadRequest(text=tr("web.no-form")) from None
        key, name = str(form.get("key", "")), clean_name(str(form.get("name", "")))
        keys = self._players.keys
        if keys.is_results(key):
            return self._redirect_with_cookie("results", request, TEACHER_COOKIE, keys.sign_cookie(TEACHER_COOKIE))
        if not keys.is_play(key):
            error = tr("web.wrong-key")
            return self._render("join.html", 403, wrong=error, name=name, teacher="name" not in form)
        if not name:
            return self._render("join.html", 400, wrong=tr("web.no-name"), key=key)
        player = self._players.add(name)
        if player is None:
            return self._render("join.html", 503, wrong=tr("web.no-more-players"))
        return self._redirect_with_cookie(".", request, PLAYER_COOKIE, keys.sign_cookie(player.id))

    def _redirect_with_cookie(self, location: str, request: web.Request, cookie: str, value: str) -> web.Response:
        response = web.Response(status=303, headers={"Location": location})
        secure = "https" in (request.scheme, self._url.scheme)
        response.set_cookie(
            self._cookie_name(cookie), value, max_age=YEAR_S, httponly=True, samesite="Lax", secure=secure
        )
        return response

    async def _leave(self, request: web.Request) -> web.Response:
        """Log out. The redirect carries the key, so the next player at this browser only has to enter a name."""
        location = f".#{self._players.keys.play}" if self._player(request) else "."
        response = web.Response(status=303, headers={"Location": location})
        for cookie in (self._cookie_name(PLAYER_COOKIE), PLAYER_COOKIE):
            response.del_cookie(cookie)
        return response

    async def _game_page(self, request: web.Request) -> web.Response:
        player = self._player(request)
        if player is None:
            return self._render("join.html")
        if refusal := self.games.refusal_for(player.id):
            return self._render("full.html", 503, name=player.name, why=capitalize(refusal))
        return self._render("play.html", name=player.name)

    async def _game_socket(self, request: web.Request) -> web.StreamResponse:
        player = self._player(request)
        if player is None:
            raise web.HTTPForbidden(text=tr("web.link-first"))
        if self.games.refusal_for(player.id):
            raise web.HTTPServiceUnavailable(text=tr("web.no-room"))
        browser = web.WebSocketResponse(heartbeat=HEARTBEAT_S, compress=False, max_msg_size=MAX_INPUT_BYTES)
        await browser.prepare(request)
        assignment = self._assignment
        size = _clamp_size(request.query.get("width"), request.query.get("height"))
        game_request = GameRequest(
            player.folder, size, assignment.level, assignment.seed_for(player.name), assignment.folders, assignment.week
        )
        async with self.games.attach(player.id, game_request) as game:
            if self._player(request) is None:  # revoked while the game was starting
                await self.games.end(player.id, game)
                return browser
            forwarding = asyncio.create_task(_forward_output(game, browser))
            try:
                async for message in browser:
                    await _handle_browser_message(game, message)
            finally:
                forwarding.cancel()
        return browser

    async def _results_page(self, request: web.Request) -> web.Response:
        if not self._is_teacher(request):
            return self._render("join.html", 403, teacher=True)
        rows = await self._result_rows()
        return self._render("results.html", rows=rows, levels=played_levels(rows, self.levels))

    async def _download(
        self, format_rows: Callable[[Sequence[PlayerResults]], str], name: str, request: web.Request
    ) -> web.Response:
        if not self._is_teacher(request):
            raise web.HTTPForbidden(text=tr("web.results-link"))
        headers = {"Content-Disposition": f'attachment; filename="{name}"'}
        return web.Response(text=format_rows(await self._result_rows()), content_type="text/csv", headers=headers)

    def _is_teacher(self, request: web.Request) -> bool:
        return self._players.keys.verify_cookie(self._read_cookie(request, TEACHER_COOKIE)) == TEACHER_COOKIE

    async def _result_rows(self) -> list[PlayerResults]:
        playing = self.games.playing
        return await asyncio.to_thread(lambda: collect_results(self._players.all(), playing, self.levels))


def _split_url(address: str) -> SplitResult:
    """Split a URL; a malformed one gives an empty result."""
    try:
        return urlsplit(address)
    except ValueError:
        return urlsplit("")


async def _forward_output(game: ServedGame, browser: web.WebSocketResponse) -> None:
    """Copy the game's output to the browser. A slow browser blocks only its own game."""
    with suppress(ConnectionError):
        if game.greeting:
            await browser.send_bytes(game.greeting)
        while output := await game.read_output():
            await browser.send_bytes(output)
    await browser.close()


async def _handle_browser_message(game: ServedGame, message: WSMessage) -> None:
    """Forward a message from textual-serve's terminal to the game; ignore anything else."""
    if message.type != WSMsgType.TEXT:
        return
    with suppress(ValueError, TypeError, KeyError, RecursionError):
        match message.json():
            case ["stdin", str(typed)]:
                await game.send_keys(typed)
            case ["resize", {"width": width, "height": height}]:
                columns, rows = _clamp_size(width, height)
                await game.send_event("resize", width=columns, height=rows)
            case ["focus" | "blur" as event]:
                await game.send_event(event)


def _clamp_size(width: object, height: object) -> tuple[int, int]:
    """Return the size that the browser reported as (columns, rows), within the limits. Nonsense gives the minimum."""
    sides = [str(width), str(height)]
    requested = [int(side) if side.isascii() and side.isdigit() and len(side) < 5 else 0 for side in sides]
    columns, rows = (
        max(minimum, min(maximum, side))
        for side, minimum, maximum in zip(requested, MIN_TERMINAL_SIZE, MAX_TERMINAL_SIZE, strict=True)
    )
    return columns, rows


STOP_SIGNALS = ("SIGINT", "SIGTERM", "SIGHUP")


async def serve(server: GameServer, host: str, port: int, on_ready: Callable[[], None]) -> None:
    """Serve until a stop signal arrives. `on_ready` is called once browsers can connect, and after each revocation."""
    stop = asyncio.Event()
    for name in STOP_SIGNALS:
        with suppress(NotImplementedError, AttributeError):  # on Windows, Ctrl-C cancels this task instead
            asyncio.get_running_loop().add_signal_handler(getattr(signal, name), stop.set)
    runner = web.AppRunner(server.app(), access_log=None, shutdown_timeout=1.0)
    await runner.setup()
    try:
        try:
            await web.TCPSite(runner, host, port).start()
        except OSError as error:
            raise _bind_error(error, host, port) from None
        async with server.games.supervise():
            server.on_new_keys = partial(_announce_revocation, on_ready)
            on_ready()
            watching = asyncio.create_task(server.watch_secret())
            try:
                await stop.wait()
            finally:
                watching.cancel()
    finally:
        await runner.cleanup()


def _announce_revocation(print_links: Callable[[], None]) -> None:
    print(tr("web.revoked"), file=sys.stderr)
    print_links()


def _bind_error(error: OSError, host: str, port: int) -> BadInput:
    if error.errno == errno.EADDRINUSE:
        return BadInput(Problem("--port", str(port), tr("web.free"), tr("web.port-advice", port=port + 1)))
    if error.errno == errno.EACCES:
        return BadInput(Problem("--port", str(port), tr("web.an-allowed-port"), tr("web.allowed-advice")))
    return BadInput(Problem("--host", host, tr("web.an-own-address"), error.strerror or str(error)))


@dataclass(frozen=True, slots=True)
class ClassAssignment:
    """What every player is given: a `level` on a shared `seed`, or on a seed derived from their name (`seed_per`).

    With the defaults, players choose for themselves.
    """

    level: str = ""
    seed: str = ""
    seed_per: bool = False
    folders: tuple[Path, ...] = ()
    week: str = ""  # the name of a week to play instead of a level

    def seed_for(self, name: str) -> str:
        return seed_from_name(name) if self.seed_per else self.seed
