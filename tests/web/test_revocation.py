"""Deleting the secret while the server runs."""

from __future__ import annotations

import asyncio
import errno
from pathlib import Path
from socket import socket
from unittest.mock import Mock

import pytest
from aiohttp import CookieJar, WSMsgType
from aiohttp.test_utils import TestClient, TestServer

from capgame.web.server.access import SECRET_FILE, PlayerStore
from capgame.web.server.app import ClassAssignment, GameServer
from capgame.web.server.games import ServedGames
from capgame.web.server.processes import GameLauncher


def origin(client: TestClient) -> dict[str, str]:
    return {"Origin": str(client.make_url("")).rstrip("/")}


async def join(client: TestClient, key: str) -> int:
    form = {"key": key, "name": "Ada"}
    return (await client.post("/join", data=form, headers=origin(client), allow_redirects=False)).status


def make_server(folder: Path) -> tuple[GameServer, PlayerStore, TestClient]:
    players = PlayerStore(folder)
    server = GameServer(players, ServedGames(5, 1_000), ClassAssignment(), [])
    return server, players, TestClient(TestServer(server.app()), cookie_jar=CookieJar(unsafe=True))


async def test_old_links_and_cookies_stop_working_at_once(tmp_path: Path) -> None:
    server, players, client = make_server(tmp_path)
    server.on_new_keys, old = Mock(), players.keys
    async with client:
        assert [await join(client, key) for key in (old.play, old.results)] == [303, 303]
        (tmp_path / SECRET_FILE).unlink()
        assert (await client.get("/results.csv")).status == 403
        assert "Ada" not in await (await client.get("/")).text()
        assert [await join(client, key) for key in (old.play, old.results, players.keys.results)] == [403, 403, 303]
        assert "Ada" in await (await client.get("/results")).text()
    server.on_new_keys.assert_called_once()
    assert PlayerStore(tmp_path).keys.play == players.keys.play  # the new links survive a restart


async def test_an_open_game_ends_without_any_request(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    game_ends: list[socket] = []

    def launch(_: object, game_end: socket, __: object) -> list[Mock]:
        game_ends.append(game_end)
        game_end.send(b"a map")
        return [Mock(pid=None)]

    monkeypatch.setattr(GameLauncher, "launch", launch)
    monkeypatch.setattr("capgame.web.server.app.SECRET_POLL_S", 0.01)
    server, players, client = make_server(tmp_path)
    async with client, asyncio.timeout(20):
        await join(client, players.keys.play)
        async with client.ws_connect("/socket", headers=origin(client)) as browser:
            assert await browser.receive_bytes() == b"a map"
            watching = asyncio.create_task(server.watch_secret())
            (tmp_path / SECRET_FILE).unlink()
            assert (await browser.receive()).type in (WSMsgType.CLOSE, WSMsgType.CLOSED)
            watching.cancel()
    assert not server.games.playing
    game_ends[0].close()


def test_a_full_disk_does_not_undo_a_revocation(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    players = PlayerStore(tmp_path)
    old = players.keys
    (tmp_path / SECRET_FILE).unlink()
    full = Mock(side_effect=OSError(errno.ENOSPC, "No space left on device"))
    monkeypatch.setattr("capgame.web.server.access._load_or_create_secret", full)
    assert [players.refresh_keys(), players.refresh_keys()] == [True, False]
    assert not players.keys.is_play(old.play)
