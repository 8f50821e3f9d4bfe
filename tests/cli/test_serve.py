"""`capgame serve`: argument errors and start-up."""

from __future__ import annotations

import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from aiohttp.test_utils import TestClient, TestServer

from capgame.cli.app import run
from capgame.i18n import tr
from capgame.levels.catalogue import Catalogue, find_level
from capgame.web.server.access import PlayerStore
from capgame.web.server.app import GameServer
from tests.support.quotes import QuotableText, quote


def test_missing_serve_extra_gets_install_advice(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.delitem(sys.modules, "capgame.web.server.app", raising=False)
    monkeypatch.setitem(sys.modules, "aiohttp", None)
    assert run(["serve", "--players", "0"]) == 2
    assert quote("cli.serve-extra") in QuotableText(capsys.readouterr().err)


def test_a_missing_module_outside_the_extra_is_not_blamed_on_it(monkeypatch, capsys):
    monkeypatch.delitem(sys.modules, "capgame.web.server.games", raising=False)
    monkeypatch.setitem(sys.modules, "multiprocessing.process", None)
    assert run(["serve", "--players", "0"]) == 70
    assert "multiprocessing.process" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (["--players", "0"], tr("errors.a-number-between", least=1, most=500)),
        (["--port", "http"], tr("errors.a-number-between", least=1, most=65535)),
        (["--url", "class.example"], quote("cli.address-advice")),
        (["--url", "http://[class/"], quote("cli.address-advice")),
        (["--level", "first-cut", "--seed", "KIWI", "--seed-per"], quote("cli.leave-one-out")),
        (["--seed-per"], quote("cli.serve-level-advice")),
        (["--level", "-"], quote("cli.an-id-or-file")),
        (["--level", "frist-cut"], quote("errors.did-you-mean", names="first-cut")),
        (["--level", "first-cut", "--seed", "?"], quote("values.seed-letter")),
    ],
)
def test_bad_argument_exits_2_and_says_what_was_expected(
    words: list[str], expected: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["serve", *words]) == 2
    assert expected in QuotableText(capsys.readouterr().err)


def test_host_and_level_file_options_reach_the_server_and_its_links(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    """The level's results are shown although it is in no levels folder."""
    mine = tmp_path / "mine.yaml"
    mine.write_text(find_level("first-cut").source.replace("id: first-cut", "id: mine"))

    async def serve(server: GameServer, host: str, port: int, begun: Callable[[], None]) -> None:
        begun()
        assert server.levels == ["mine"]
        async with TestClient(TestServer(server.app())) as client:
            assert (await client.get("/", headers={"Host": f"{host}:{port}"})).status == 200

    monkeypatch.setattr("capgame.cli.commands.serve.load_and_warn", lambda _: Catalogue((), ()))
    monkeypatch.setattr("capgame.web.server.app.serve", serve)
    assert run(["serve", "--host", "class.example", "--level", str(mine), "--saves", str(tmp_path)]) == 0
    output, keys = capsys.readouterr().out, PlayerStore(tmp_path / "class").keys
    assert f"http://class.example:8000/#{keys.play}\n" in output
    assert f"http://class.example:8000/results#{keys.results}\n" in output
    assert "--host" not in output
    assert run(["serve", "--level", str(mine), "--saves", str(tmp_path)]) == 0
    assert quote("cli.serve-only-here") in QuotableText(capsys.readouterr().out)
