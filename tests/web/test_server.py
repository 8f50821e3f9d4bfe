"""The game server's access control and pages. No real game is started here."""

from __future__ import annotations

import asyncio
import errno
import json
import os
from collections.abc import Awaitable, Callable
from html import unescape
from pathlib import Path
from socket import socket
from unittest.mock import Mock

import pytest
import textual_serve
from aiohttp import ClientResponse, CookieJar, WSMsgType, WSServerHandshakeError
from aiohttp.test_utils import TestClient, TestServer

from capgame.i18n import tr
from capgame.records.progress import Progress
from capgame.records.save_file import SAVE_FILE_NAME, format_save
from capgame.values.seed import seed_from_name
from capgame.web.server.access import PlayerStore
from capgame.web.server.app import ClassAssignment, GameServer
from capgame.web.server.app import serve as listen
from capgame.web.server.games import TERMINAL_SETUP, ServedGames
from capgame.web.server.processes import GameLauncher
from tests.support.quotes import QuotableText, quote, refusal

RUN = {"score": 640, "stars": 2, "offer": "raft", "moves": 3, "uptime": 300, "truth": 340, "night": "MIRA4"}
WON = {"played": 4, "won": 1, "stars": 2, "score": 640, "best": RUN}


def serve(
    folder: Path, act: Callable[[TestClient, PlayerStore], Awaitable[None]], *, players: int = 5, url: str = ""
) -> None:
    """Run `act` with a client that has no cookie yet."""

    async def run() -> None:
        known = PlayerStore(folder)
        server = GameServer(known, ServedGames(players, 1_000), ClassAssignment(), ["first-cut", "two-rooms"], url)
        async with TestClient(TestServer(server.app()), cookie_jar=CookieJar(unsafe=True)) as client:
            await asyncio.wait_for(act(client, known), 20)

    asyncio.run(run())


async def join(client: TestClient, key: str, name: str = "Ada", origin: str | None = None) -> ClientResponse:
    headers = {"Origin": origin or str(client.make_url("")).rstrip("/")}
    return await client.post("/join", data={"key": key, "name": name}, headers=headers, allow_redirects=False)


def test_play_and_results_keys_open_only_their_own_pages(tmp_path: Path) -> None:
    """Keys may be typed in lower case and with dashes."""

    async def act(client: TestClient, players: PlayerStore) -> None:
        assert quote("web.key") in QuotableText(await (await client.get("/")).text())
        assert (await join(client, "0" * 12)).status == (await client.get("/results")).status == 403
        assert players.all() == []
        typed = players.keys.play.lower()
        came = await join(client, f"{typed[:6]}-{typed[6:]}")
        assert (came.status, came.headers["Location"]) == (303, ".")
        assert "HttpOnly" in came.headers["Set-Cookie"]
        assert "SameSite=Lax" in came.headers["Set-Cookie"]
        assert quote("web.save-kept", name="Ada") in QuotableText(await (await client.get("/")).text())
        assert (await client.get("/results")).status == (await client.get("/results.csv")).status == 403
        assert (await client.get("/results-excel.csv")).status == 403
        headers = {"Origin": str(client.make_url("")).rstrip("/")}
        assert quote("web.results-title") in QuotableText(
            await (await client.post("/join", data={"key": "0"}, headers=headers)).text()
        )
        assert (await join(client, players.keys.results)).headers["Location"] == "results"
        assert "Ada" in await (await client.get("/results")).text()

    serve(tmp_path, act)


def test_keys_persist_until_the_secret_is_deleted(tmp_path: Path) -> None:
    """They survive a restart, and a forged cookie is rejected."""
    keys = PlayerStore(tmp_path).keys
    cookie = keys.sign_cookie("ada")
    assert PlayerStore(tmp_path).keys.verify_cookie(cookie) == "ada"
    assert os.name == "nt" or (tmp_path / "secret").stat().st_mode & 0o077 == 0
    (tmp_path / "secret").unlink()
    anew = PlayerStore(tmp_path).keys
    assert anew.play != keys.play
    assert anew.verify_cookie(cookie) == anew.verify_cookie("") == anew.verify_cookie("ada") == ""
    (tmp_path / "secret").write_bytes(b"half")  # a disk was full
    assert PlayerStore(tmp_path).keys.play == PlayerStore(tmp_path).keys.play
    assert len((tmp_path / "secret").read_bytes()) == 32


def test_foreign_origin_or_host_is_rejected(tmp_path: Path) -> None:
    """Also on the WebSocket, which browsers let any page open."""

    async def act(client: TestClient, players: PlayerStore) -> None:
        evil = "http://evil.example"
        assert (await join(client, players.keys.play, origin=evil)).status == 403
        assert quote("web.no-origin") in QuotableText(
            await (await client.post("/join", data={"key": players.keys.play})).text()
        )
        for host in ("evil.example", "[", ""):
            assert (await client.get("/", headers={"Host": host})).status == 403
        assert (await join(client, players.keys.play)).status == 303
        for headers in ({}, {"Origin": evil}, {"Origin": "null"}, {"Origin": "http://["}):
            with pytest.raises(WSServerHandshakeError, match="403"):
                await client.ws_connect("/socket", headers=headers)

    serve(tmp_path, act)


def test_server_works_behind_an_https_proxy(tmp_path: Path) -> None:
    """Only the proxy's origin is accepted, and cookies are `Secure`."""

    async def act(client: TestClient, players: PlayerStore) -> None:
        came = await join(client, players.keys.play, origin="https://class.example")
        assert came.status == 303
        assert "Secure" in came.headers["Set-Cookie"]
        assert (await join(client, players.keys.play, origin="http://class.example")).status == 403

    serve(tmp_path, act, url="https://class.example/")


def test_leaving_passes_the_key_on_only_for_a_signed_in_player(tmp_path: Path) -> None:
    """The next player at that browser then needs only a name."""

    async def act(client: TestClient, players: PlayerStore) -> None:
        headers = {"Origin": str(client.make_url("")).rstrip("/")}
        await join(client, players.keys.play)
        for where in (f".#{players.keys.play}", "."):
            left = await client.post("/leave", headers=headers, allow_redirects=False)
            assert left.headers["Location"] == where
            assert quote("web.key") in QuotableText(await (await client.get("/")).text())

    serve(tmp_path, act)


async def test_two_servers_on_one_host_keep_their_cookies_apart(tmp_path: Path) -> None:
    """Browsers send cookies to every port of a host."""
    jar, names = CookieJar(unsafe=True), ("Ada", "Bo")
    known = [PlayerStore(tmp_path / name) for name in names]
    apps = [GameServer(players, ServedGames(5, 1_000), ClassAssignment(), []).app() for players in known]
    async with (
        TestClient(TestServer(apps[0]), cookie_jar=jar) as one,
        TestClient(TestServer(apps[1]), cookie_jar=jar) as other,
    ):
        for client, players, name in zip((one, other), known, names, strict=True):
            await join(client, players.keys.play, name)
        for client, name in zip((one, other), names, strict=True):
            assert quote("web.save-kept", name=name) in QuotableText(await (await client.get("/")).text())


def test_damaged_save_warning_hides_the_server_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A served game's working directory is its player's folder."""
    monkeypatch.chdir(tmp_path)
    Path(SAVE_FILE_NAME).write_text("{")
    warning = Progress(Path()).warning
    assert f"{SAVE_FILE_NAME}.damaged" in warning
    assert str(tmp_path) not in warning


def test_player_names_are_escaped_in_html_and_csv(tmp_path: Path) -> None:
    async def act(client: TestClient, players: PlayerStore) -> None:
        for name in ("<b>Ada</b>", "=1+1", "Ann\x1b[2J\u202e"):
            player = players.add(name)
            assert player is not None
            (player.folder / "progress.json").write_text(format_save({"levels": {"first-cut": WON}}))
        await join(client, players.keys.results)
        page = await (await client.get("/results")).text()
        assert "&lt;b&gt;Ada&lt;/b&gt;" in page
        assert tr("web.best", score="★★☆ 640", played=4) in page
        assert "<td>2</td>" in page
        assert "two-rooms" not in page
        table = await (await client.get("/results.csv")).text()
        assert "\n'=1+1,first-cut,2,640,4,1,MIRA4,raft,3,300,340,,,no\n" in table
        assert "\x1b" not in table
        assert (await (await client.get("/results-excel.csv")).read()).startswith(b"\xef\xbb\xbfplayer,")
        assert tr("records.assisted") not in page
        rewound = WON | {"one_go": {"stars": 1, "score": 520}}
        (player.folder / "progress.json").write_text(format_save({"levels": {"first-cut": rewound}}))
        page = await (await client.get("/results")).text()
        assert all(mark in page for mark in ("★✧☆", "<td>1 + ✧ 1</td>", tr("records.assisted")))

    serve(tmp_path, act)


@pytest.mark.parametrize("slots", [5, 0])
def test_page_shows_the_player_name_and_a_leave_button(tmp_path: Path, slots: int) -> None:
    """Also while the server is full."""

    async def act(client: TestClient, players: PlayerStore) -> None:
        await join(client, players.keys.play, "<b>Ada")
        bar = (await (await client.get("/")).text()).partition('<form class="player"')[2].partition("</form>")[0]
        assert quote("web.playing-as", name="&lt;b&gt;Ada") in QuotableText(bar)
        assert 'action="leave"' in bar

    serve(tmp_path, act, players=slots)


def test_full_server_returns_503_with_a_page_that_retries(tmp_path: Path) -> None:
    async def act(client: TestClient, players: PlayerStore) -> None:
        await join(client, players.keys.play)
        late = await client.get("/")
        assert late.status == 503
        assert quote("web.places-taken", taken=0, players=0) in QuotableText(await late.text())
        assert 'http-equiv="refresh"' in await late.text()

    serve(tmp_path, act, players=0)


def test_number_of_players_is_limited(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise anybody with the link could create saves without end."""

    async def act(client: TestClient, players: PlayerStore) -> None:
        monkeypatch.setattr("capgame.web.server.access.MAX_PLAYERS", 1)
        assert (await join(client, players.keys.play)).status == 303
        assert (await join(client, players.keys.play)).status == 503

    serve(tmp_path, act)


def test_port_in_use_suggests_the_next_port(tmp_path: Path) -> None:
    """The server must not announce that it is listening."""
    server = GameServer(PlayerStore(tmp_path), ServedGames(1, 1_000), ClassAssignment(), [])
    with socket() as other:
        other.bind(("127.0.0.1", 0))
        other.listen()
        port = other.getsockname()[1]
        with refusal("web.port-advice", port=port + 1):
            asyncio.run(listen(server, "127.0.0.1", port, Mock(side_effect=AssertionError)))


def test_malformed_form_returns_400(tmp_path: Path) -> None:
    async def act(client: TestClient, _: PlayerStore) -> None:
        origin = str(client.make_url("")).rstrip("/")
        for kind in ("multipart/form-data", "application/x-www-form-urlencoded; charset=klingon"):
            came = await client.post("/join", data=b"key=%ff", headers={"Origin": origin, "Content-Type": kind})
            assert came.status == 400, kind

    serve(tmp_path, act)


def test_full_disk_returns_503_and_leaves_no_player_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def full(*_: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    async def act(client: TestClient, players: PlayerStore) -> None:
        monkeypatch.setattr("capgame.web.server.access.write_atomically", full)
        came = await join(client, players.keys.play)
        assert came.status == 503
        assert quote("web.no-more-players") in QuotableText(unescape(await came.text()))
        assert not [*(tmp_path / "players").iterdir()]

    serve(tmp_path, act)


def test_pages_load_no_external_resources(tmp_path: Path) -> None:
    async def act(client: TestClient, players: PlayerStore) -> None:
        await join(client, players.keys.play)
        page = await client.get("/")
        assert "default-src 'none'" in page.headers["Content-Security-Policy"]
        for path in ("/", "/files/style.css", "/files/play.js", "/files/join.js"):
            answer = await client.get(path)
            assert answer.status == 200, path
            assert "://" not in await answer.text(), path

    serve(tmp_path, act)


def test_websocket_relays_validated_input_and_reconnects_to_the_same_game(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Only keys, clamped sizes and focus events reach the game."""
    wires: list[socket] = []

    def begin(_: object, wire: socket, __: object) -> list[Mock]:
        wires.append(wire)
        return [Mock(pid=None)]

    async def packet(game: asyncio.StreamReader) -> tuple[bytes, str]:
        head = await game.readexactly(5)
        return head[:1], (await game.readexactly(int.from_bytes(head[1:], "big"))).decode()

    async def act(client: TestClient, players: PlayerStore) -> None:
        await join(client, players.keys.play)
        headers = {"Origin": str(client.make_url("")).rstrip("/")}
        async with client.ws_connect("/socket", headers=headers) as browser:
            for text in (
                7,
                ["stdin"],
                ["ping", "1"],
                ["stdin", "é"],
                ["resize", {"width": 9999, "height": 3}],
                ["blur"],
            ):
                await browser.send_json(text)
            while not wires:
                await asyncio.sleep(0)
            hears, paints = await asyncio.open_connection(sock=wires[0])
            assert await packet(hears) == (b"D", "é")
            assert await packet(hears) == (b"M", '{"type": "resize", "width": 240, "height": 8}')
            assert await packet(hears) == (b"M", '{"type": "blur"}')
            paints.write(b"a map")
            assert await browser.receive_bytes() == b"a map"
        assert await packet(hears) == (b"M", '{"type": "resize", "width": 20, "height": 8}')
        async with client.ws_connect("/socket", headers=headers) as browser:
            assert await browser.receive_bytes() == TERMINAL_SETUP
            paints.write(b"the same")
            assert await browser.receive_bytes() == b"the same"
            paints.close()
            assert (await browser.receive()).type is WSMsgType.CLOSE
        assert len(wires) == 1

    monkeypatch.setattr(GameLauncher, "launch", begin)
    serve(tmp_path, act)


def test_textual_serve_script_has_the_names_that_our_pages_use() -> None:
    script = (Path(textual_serve.__file__).parent / "static/js/textual.js").read_text("utf-8")
    for name in ("sessionWebsocketUrl", "fontSize", '"-first-byte"', '"-closed"', "loadAddon(this.webglAddon)"):
        assert name in script, name


def test_class_seed_is_shared_or_per_player() -> None:
    assert ClassAssignment("first-cut", seed="MANGO").seed_for("Ada") == "MANGO"
    assert ClassAssignment("first-cut", seed_per=True).seed_for("Ada ") == seed_from_name("ada")
    assert ClassAssignment().seed_for("Ada") == ""


def test_damaged_player_file_is_skipped(tmp_path: Path) -> None:
    players = PlayerStore(tmp_path)
    for content in ("", "[]", json.dumps({"name": 7})):
        broken = players.add("Ada")
        assert broken is not None
        (broken.folder / "player.json").write_text(content)
    players.add("Ben")
    assert [player.name for player in players.all()] == ["Ben"]
