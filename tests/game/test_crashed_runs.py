"""A run that crashes is reported with the command that repeats it, and the other runs go on."""

from __future__ import annotations

import asyncio
import json
import re
import shlex
from pathlib import Path

import pytest

from capgame.analyses.outlook.answer import OutlookQuery
from capgame.game.config import configure_run
from capgame.game.crashes import RunCrash
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.game.session import Session
from capgame.levels.loader import load_file
from capgame.runtime.pools.base import InlinePool
from capgame.sim.moves import parse_move
from capgame.sim.stepped import run_stepped
from capgame.strategies.majority import Majority
from capgame.strategies.raft import Raft
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.engine.outlooks import OutlookRequests
from tests.support.command import capgame
from tests.support.workers import client_on

LEVEL = """
capgame: 1
id: brittle
cluster: {regions: {dc: {nodes: n1 n2 n3, clients: 4/s}}}
strategies: {raft: {leader: n1}, majority: {}}
workload: {kind: register, reads: 50%}
duration: 6s
faults: [{at: 1s, for: 2s, cut: n3 | n1 n2}]
moves: {allow: [transfer, drain]}
score: {uptime: 10%}
plays:
  - {name: reference, moves: [2s drain n3]}
  - {name: hand over, moves: [2s transfer n2], expect: [outcome is won]}
"""
CRASHED = 70


def planted_bug(*_: object) -> None:
    raise KeyError("planted")


async def planted_bug_in_task(_: object) -> None:
    planted_bug()


@pytest.fixture
def path(tmp_path: Path) -> str:
    (tmp_path / "brittle.yaml").write_text(LEVEL)
    return str(tmp_path / "brittle.yaml")


@pytest.fixture
def transfer_crashes(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Raft, "operate", staticmethod(planted_bug))


@pytest.fixture
def majority_crashes(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Majority, "main", planted_bug_in_task)


@pytest.fixture(autouse=True)
def inline_pools(monkeypatch: pytest.MonkeyPatch) -> None:
    """Keep the runs in this process, which has the planted bugs."""
    for command in ("lint", "sweep"):
        monkeypatch.setattr(f"capgame.cli.commands.{command}.make_pool", lambda *_, **__: InlinePool())


def assert_repeats_crash(command: str) -> None:
    repeated = capgame(*shlex.split(command)[1:])
    assert repeated.returncode != 0
    assert "planted" in repeated.stderr


def command_in(text: str) -> str:
    (command,) = re.findall(r"capgame (?:run|sweep) .*", text)
    return command


@pytest.mark.slow
@pytest.mark.usefixtures("transfer_crashes")
def test_lint_reports_only_the_branch_that_crashed(path: str) -> None:
    result = capgame("lint", path, "--json", "--no-cache")
    (report,) = json.loads(result.stdout)["levels"]
    (crash,) = (finding for finding in report["findings"] if finding["rule"] == "crash")
    assert result.returncode == 1
    assert "transfer n2" in crash["tried"]
    assert_repeats_crash(crash["again"])
    assert "plays" in report["skipped"]
    assert report["nights"]["won"] == report["nights"]["tried"] > 0


@pytest.mark.slow
@pytest.mark.usefixtures("majority_crashes")
def test_lint_does_not_pass_a_rule_whose_run_crashed(path: str) -> None:
    (report,) = json.loads(capgame("lint", path, "--json", "--no-cache").stdout)["levels"]
    assert [finding["tried"] for finding in report["findings"] if finding["rule"] == "crash"] == ["majority"]
    assert "ceilings" in report["skipped"]


@pytest.mark.usefixtures("majority_crashes")
def test_frontier_shows_the_other_offers(path: str, tmp_path: Path) -> None:
    result = capgame("frontier", path, "--json", "--seed", "MANGO", "--svg", str(tmp_path / "chart.svg"))
    document = json.loads(result.stdout)
    assert result.returncode == CRASHED
    assert [offer["offer"] for offer in document["offers"]] == ["raft"]
    assert document["crashes"][0]["command"] == command_in(result.stderr)
    assert "MANGO" in command_in(result.stderr)
    assert_repeats_crash(command_in(result.stderr))


@pytest.mark.usefixtures("majority_crashes")
@pytest.mark.parametrize("options", [("--fault", "4s pause: n2, for: 1s"), ("--knob", "timeout=300ms")])
def test_sweep_goes_on_and_prints_a_command(path: str, options: tuple[str, str]) -> None:
    result = capgame("sweep", path, "--seeds", "1", "--strategies", "majority,raft", "--json", *options)
    assert [bool(run["outcome"]) for run in json.loads(result.stdout)["runs"]] == [False, True]
    assert options[1] in command_in(result.stderr)
    assert_repeats_crash(command_in(result.stderr))


@pytest.mark.usefixtures("majority_crashes")
def test_debrief_reports_a_background_run_and_keeps_the_others(path: str) -> None:
    level, crashes = load_file(Path(path)), []
    jobs = client_on(on_crash=crashes.append)
    analysis = DebriefAnalysis(ScoredRun(level, run_level(level).result), best=None, unlocked=["raft", "majority"])
    asyncio.run(analysis.load_rows(jobs))
    asyncio.run(analysis.load_account(jobs, lambda: None))
    asyncio.run(analysis.load_advice(jobs))
    assert analysis.outcome is not None
    assert [crash.offer for crash in crashes] == list(analysis.trade_off.failed) == ["majority"]
    assert_repeats_crash(crashes[0].command)


@pytest.mark.usefixtures("transfer_crashes")
def test_preview_reports_the_move_that_it_tried(path: str) -> None:
    crashes: list[RunCrash] = []
    session, move = Session(configure_run(load_file(Path(path)))), parse_move("transfer n2")
    run_stepped(session.advance(2_000_000))
    runner = OutlookRequests(client_on(on_crash=crashes.append))

    async def poll() -> None:
        query = OutlookQuery.of(session, move)
        while not (runner.has_failed(query) or runner.result(query)):
            runner.poll(query)
            await asyncio.sleep(0)

    try:
        asyncio.run(poll())
    finally:
        session.close()
    (crash,) = crashes
    assert "2s transfer n2" in crash.command
    assert_repeats_crash(crash.command)
