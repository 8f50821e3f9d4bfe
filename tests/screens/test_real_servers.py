"""Shifts and the playground on real servers. All tests but the last use stand-ins and a virtual clock."""

from __future__ import annotations

import os
import sys
import tempfile
from contextlib import asynccontextmanager
from dataclasses import replace

import pytest

from capgame.api.levels import with_user_strategies
from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.real import BACKENDS, find_program
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.state import PlaygroundState
from capgame.render.glyphs import RenderMode
from capgame.sim.moves.validation import enumerate_moves
from capgame.sim.nemesis.kinds import FAULTS
from capgame.strategies import STRATEGIES
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.real.campaign import suggest_backend
from capgame.tui.real.debrief import RealDebriefScreen
from capgame.tui.real.logs import LogScreen
from capgame.tui.real.playground import RealPlaygroundScreen, start_playground
from capgame.tui.real.shift import RealShiftScreen, start_shift
from capgame.tui.real.starting import StartingScreen
from capgame.tui.terminal.capabilities import Platform
from tests.support.command import capgame as command
from tests.support.players import FIRST_CUT, idle_result, playing
from tests.support.quotes import quote

if sys.platform == "win32":
    pytest.skip("real servers need Unix", allow_module_level=True)

from tests.support.fake_servers import ExitingDriver, GuestClock, MemoryDriver, ServerWatch, use_driver

pytestmark = pytest.mark.slow

LEVEL_TEXT = """
capgame: 1
id: small
title: Small
act: 1
duration: 8s
deadline: 400ms
seed: KIWI
cluster:
  regions: {west: {nodes: n1 n2, clients: 5/s}, east: {nodes: n3, clients: 5/s}}
  rtt: {inside: 2ms, west~east: 10ms}
strategies: {raft: {leader: n1}, primary-backup: {}}
workload: {kind: register, keys: 2, reads: 50%}
faults:
  - {at: 1s, for: 6s, cut: n3 | *, say: East is calling.}
moves: {allow: [route, transfer, promote, reconfigure]}
score: {uptime: 50%, correctness: 99%}
debrief: {aha: Go around the cut., ask: "Could you?"}
"""
LEVEL = load_text(LEVEL_TEXT)


@pytest.fixture
def servers(monkeypatch):
    with tempfile.TemporaryDirectory(dir="/tmp") as folder:  # short enough for sockets
        yield ServerWatch.install(monkeypatch, folder)


@pytest.fixture
def clock(monkeypatch, servers):
    use_driver(monkeypatch, MemoryDriver)
    return GuestClock(monkeypatch)


@asynccontextmanager
async def opened(folder, screen, ready=RealShiftScreen, **more):
    options = PlayerOptions(ink=RenderMode.FULL, reduced_motion=True)
    async with playing(
        folder, options=options, first_screen=lambda _: screen() if callable(screen) else screen, **more
    ) as player:
        await shown(player, ready)
        yield player


def shift(backend="etcd"):
    return start_shift(configure_run(LEVEL, offer=BACKENDS[backend].strategy), backend)


def playground(backend="etcd", **form):
    text = level_text_from_form({"strategy": BACKENDS[backend].strategy, "customers": "5/s", **form})
    return start_playground(PlaygroundState(text).config, backend)


async def shown(player, kind):
    await player.until(lambda: isinstance(player.app.screen, kind) and player.text.strip())


async def wait(player, clock, seconds):
    await clock.sleep(seconds)
    await player.frames(6)


async def debriefed(player, clock):
    """Let a finished shift settle, and wait for its debrief and the simulation."""
    await wait(player, clock, 0.1)
    await wait(player, clock, 3)
    await shown(player, RealDebriefScreen)
    await player.until(lambda: not any(job.node is player.app.screen for job in player.app.workers))
    await player.look()


def row(player, label):
    return next(line for line in str(player.text).splitlines() if line.strip().startswith(tr(label)))


async def test_a_lost_shift_shows_the_general_lesson_on_request(tmp_path, servers, clock):
    level = load_text(LEVEL_TEXT.replace("uptime: 50%", "uptime: 99%").replace("cut: n3 | *", "crash: n3"))
    async with opened(tmp_path, start_shift(configure_run(level, offer="raft"), "etcd")) as player:
        await wait(player, clock, 5)
        await player.resume()
        await wait(player, clock, 8.1)
        await debriefed(player, clock)
        assert tr("report.lost").upper() in player.text
        assert level.debrief.aha not in player.text
        await player.do("details")
        assert level.debrief.aha not in player.text
        await player.do("show_lesson")
        assert tr("lesson.general", text=level.debrief.aha) in player.text


async def test_a_shift_is_compared_with_the_simulation_of_its_moves(tmp_path, monkeypatch, servers, clock):
    monkeypatch.chdir(tmp_path)
    async with opened(tmp_path, shift()) as player:
        await wait(player, clock, 5)
        session = player.shift.session
        assert session.now == 0
        assert servers.running == 3
        assert "fakedb 1.2" in str(player.text).splitlines()[0]
        await player.resume()
        await wait(player, clock, 3.1)
        assert "East is calling." in str(player.text).splitlines()[5]
        await player.make_move("route east n1")
        (move,) = session.operator.records
        await wait(player, clock, 5)
        await debriefed(player, clock)
        assert servers.is_clean

        simulated = run_level(LEVEL, moves=[f"{move.at // 1000}ms route east n1"]).result
        assert simulated.score not in (session.result().score, run_level(LEVEL).result.score)
        own, same, idle = (int(line.split()[-1]) for line in str(player.text).splitlines() if line.count("┃") == 2)
        assert (own, same, idle) == (session.result().score, simulated.score, run_level(LEVEL).result.score)
        assert tr("servers.in-simulator") in player.text
        assert tr("common.points", count=same - idle) in player.text
        await player.do("details")
        scores = [word for word in row(player, "servers.row-score").split() if word.isdigit()]
        assert scores == [str(session.result().score), str(simulated.score)]
        assert not player.app.progress.best("small").played
        assert (LEVEL.debrief.aha in player.text) == (session.result().stars == 3)
        await player.press("escape")
        assert tr("servers.in-simulator") in player.text

        (tmp_path / "small-etcd.edn").write_text("mine")
        await player.do("save_history")
        assert "capgame check small-etcd-2.edn" in player.text
        await player.do("log")
        assert "ready" in player.text  # the logs outlive the servers
    assert (tmp_path / "small-etcd.edn").read_text() == "mine"
    assert command("check", "small-etcd-2.edn").stdout.startswith("valid")


async def test_nothing_stops_or_changes_the_clock(tmp_path, clock):
    async with opened(tmp_path, shift()) as player:
        screen = player.shift
        await player.resume()
        for key in ("space", "plus", "minus", "full_stop", "backspace", "left"):
            screen.move_input.set_note("")
            await player.press(key)
            assert player.app.screen is screen
            assert quote("servers.no-clock") in player.text
        for key in ("colon", "question_mark", "l", "escape"):
            before = screen.session.now
            await player.press(key)
            await wait(player, clock, 1)
            assert screen.session.now - before == pytest.approx(1_000_000, abs=50_000)
            await player.press("escape")
        assert screen.view.truth.left_ppm
        assert [verb.verb for verb in screen.view.verbs] == ["route", "transfer"]


async def test_the_help_explains_each_key_and_offers_no_clock_controls(tmp_path, clock):
    async with opened(tmp_path, shift(), size=(120, 60)) as player:
        await player.do("help")
        for line in ("keyhelp.shift", "keyhelp.inspect", "keyhelp.pager", "servers.help-log", "keyhelp.anywhere"):
            assert quote(line) in player.text
        assert quote("keyhelp.speed") not in player.text


async def test_roles_follow_the_servers(tmp_path, clock):
    async with opened(tmp_path, shift()) as player:
        await player.resume()
        await player.open_command_line()
        await player.burst("transfer n2\r")
        await wait(player, clock, 4)
        assert [node.name for node in player.shift.view.nodes if node.leads] == ["n2"]


async def test_a_log_is_shown_as_plain_text(tmp_path, clock):
    async with opened(tmp_path, shift(), size=(80, 24)) as player:
        await player.press("tab", "tab")
        await player.do("log")
        assert isinstance(player.app.screen, LogScreen)
        await player.until(lambda: "?]0;title??[31m[bold]ready[/bold] \ufffd on n2" in player.text)
        with player.app.screen_stack[-2].session.logs["n3"].open("a") as log:
            log.writelines(f"line {number} {'x' * 100}\n" for number in range(2_000))
        await player.press("right")
        assert "line 1999 " in player.text
        await player.press("pageup", "pageup")
        assert "line 1999 " not in player.text
        assert "line 1975 " in player.text
        await player.press("home", "end")
        assert "line 1999 " in player.text


async def test_a_starved_run_has_no_score(tmp_path, clock):
    async with opened(tmp_path, shift(), size=(80, 24)) as player:
        await player.resume()
        await clock.sleep(1)
        await clock.stall(1)
        await wait(player, clock, 0.1)
        assert quote("servers.stalled-tag") in player.text
        await wait(player, clock, 6)
        await debriefed(player, clock)
        assert "Inconclusive" in player.text
        assert row(player, "servers.row-score").split()[1] == tr("servers.inconclusive")
        assert len(row(player, "servers.row-uptime").split()) == 2  # only the simulator has figures


async def test_leaving_early_compares_both_runs_up_to_there(tmp_path, servers, clock):
    async with opened(tmp_path, shift()) as player:
        await player.resume()
        await wait(player, clock, 0.5)
        await player.leave_shift()
        await debriefed(player, clock)
        assert quote("servers.compared-until", at="0:00") in player.text
        assert row(player, "servers.same-play").rstrip().endswith(tr("result.so-far"))
        await player.do("details")
        assert "★" not in player.text
        assert LEVEL.debrief.aha not in player.text
        assert row(player, "servers.row-uptime").split()[1:] == ["100%", "100%"]  # the cut never began
        assert servers.is_clean


@pytest.mark.parametrize("keys", [("escape", "y"), ("space", "ctrl+c", "ctrl+c"), ("space", "l", "ctrl+q")])
async def test_no_server_outlives_the_screen(tmp_path, servers, clock, keys):
    async with opened(tmp_path, shift()) as player:
        for key in keys:
            await clock.sleep(0.1)
            await player.press(key)
        if "y" in keys:
            await shown(player, HomeScreen)
            await player.until(lambda: servers.is_clean)
    assert servers.is_clean


async def test_a_retry_replaces_the_servers(tmp_path, servers, clock):
    async with opened(tmp_path, shift()) as player:
        first = player.shift
        await player.resume()
        await player.do("again")
        await player.until(lambda: isinstance(player.app.screen, RealShiftScreen) and player.app.screen is not first)
        await player.until(lambda: (len(servers.processes), servers.running) == (6, 3))


async def test_servers_can_be_cancelled_while_they_start(tmp_path, monkeypatch, servers, clock):
    monkeypatch.setattr(MemoryDriver, "wait_ready", ExitingDriver.wait_ready)
    async with opened(tmp_path, shift(), StartingScreen) as player:
        await player.until(lambda: servers.running == 3)
        await player.press("escape")
        await player.until(lambda: servers.is_clean)


async def test_a_server_that_fails_to_start_is_reported(tmp_path, monkeypatch, servers, clock):
    use_driver(monkeypatch, ExitingDriver)
    async with opened(tmp_path, shift(), StartingScreen | RealDebriefScreen) as player:
        await player.until(lambda: servers.processes and not servers.running)
        await clock.sleep(1)
        await shown(player, RealDebriefScreen)
        assert "status 7" in player.text
        assert "disk on fire" in player.text
        assert quote("servers.key-save") not in player.text
        assert servers.is_clean


async def test_a_server_that_dies_ends_the_shift(tmp_path, servers, clock):
    async with opened(tmp_path, shift()) as player:
        await player.resume()
        await wait(player, clock, 1)
        servers.processes[1].kill()
        servers.processes[1].wait()
        await wait(player, clock, 1)
        await shown(player, RealDebriefScreen)
        assert "n2 exited unexpectedly" in player.text
        assert servers.is_clean


@pytest.mark.parametrize("backend", BACKENDS)
async def test_every_offered_move_has_a_preview(tmp_path, clock, backend):
    async with opened(tmp_path, playground(backend)) as player:
        await player.do("cut")
        await player.press("enter")
        await wait(player, clock, 2)
        state = player.shift.move_input.state
        moves = list(enumerate_moves(state.legal_moves))
        assert {move.verb for move in moves} <= {*BACKENDS[backend].verbs}
        previews = [state.preview(move.verb, move.args) for move in moves]
        assert any(previews)


@pytest.mark.soak
async def test_the_playground_adds_requests_and_faults_while_it_runs(tmp_path, servers, clock):
    async with opened(tmp_path, playground()) as player:
        session = player.shift.session
        await player.do("request")
        await player.press("down")
        await player.type_text("w")  # selects write
        await clock.sleep(2)  # the traffic and the clock go on behind the form
        await player.press("enter")
        await wait(player, clock, 1)
        await player.do("request")
        await player.press("enter")
        await wait(player, clock, 1)
        write, read = (session.request_report(index).operation for index in (0, 1))
        assert (write.f, read.f, read.value) == ("write", "read", write.value)
        assert f"read → {write.value}" in player.text
        await player.do("next_request")
        await wait(player, clock, 1)
        assert "read (x)" in player.text
        assert quote("requests.key-remove") not in player.text

        await player.do("crash")
        await player.press("enter")
        await wait(player, clock, 1)
        assert servers.running == 2
        await player.press("escape")
        await player.leave_shift()
        await debriefed(player, clock)
        assert quote("servers.unavailable") not in player.text
        assert servers.is_clean


async def test_the_buttons_send_requests_to_real_servers(tmp_path, clock):
    async with opened(tmp_path, playground()) as player:
        for keys in ("", "w", "3r"):
            await player.press(*keys)
            await wait(player, clock, 1)
        write, _ = player.shift.session.level.requests
        assert f"n3: read → {write.value}" in player.text


@pytest.mark.soak
async def test_the_playground_offers_only_what_the_backend_supports(tmp_path, clock):
    async with opened(tmp_path, playground("redis")) as player:
        await wait(player, clock, 3)
        await player.do("all_actions")
        listed = {(entry.key, entry.label) for entry in player.app.screen.entries}
        assert {kind for kind, spec in FAULTS.items() if (spec.key, kind) in listed} == {*BACKENDS["redis"].faults}
        await player.press("escape", "K")
        assert isinstance(player.app.screen, RealPlaygroundScreen)
        for kind in BACKENDS["redis"].faults:
            await player.press(FAULTS[kind].key)
            assert player.app.screen.form_state.answers["fault"] == kind
            await player.press("escape")
        await player.do("link")
        form = player.app.screen.form_state
        rows = {row.name: row for row in form.rows}
        assert rows["fault"].choices == tuple(BACKENDS["redis"].faults)
        assert "delay" in rows
        assert "loss" not in rows
        assert not form.form.validate(form.answers)
        assert "1s" in form.form.validate(form.answers | {"at": "1s"})


async def test_tune_refuses_a_value_that_the_backend_lacks(tmp_path, clock):
    async with opened(tmp_path, playground("redis")) as player:
        for value in ("nearest", "confirmed"):
            await player.open_command_line()
            await player.burst(f"tune reads {value}\r")
            await wait(player, clock, 2)
        assert player.shift.session.cluster.knobs["reads"] == "nearest"


async def test_one_key_cuts_and_heals_real_servers_and_the_level_records_it(tmp_path, clock):
    async with opened(tmp_path, playground()) as player:
        session = player.shift.session
        await wait(player, clock, 1)
        await player.do("partition")
        await wait(player, clock, 2)
        (active,) = session.nemesis.active
        await player.click(tr("experiment.heal"))
        await wait(player, clock, 1)
        (fault,) = session.simulated_config.level.faults
        assert (fault.target, fault.at + fault.for_us) == ("eu | us", active.ended)


async def test_cluster_form_rejects_unsupported_values_and_starts_the_chosen_cluster(tmp_path, servers, clock):
    async with opened(tmp_path, playground("redis")) as player:
        await player.do("strategy")
        form = player.app.screen.form_state
        assert not {"strategy", "workload", "failover"} & form.answers.keys()
        assert "reads=confirmed" in form.form.validate(form.answers | {"reads": "confirmed"})
        await player.press("escape")
        await player.do("setup", "remove")
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, RealPlaygroundScreen) and servers.running == 2)
        assert len(player.shift.view.nodes) == 2


async def test_a_debrief_offers_the_same_night_on_an_installed_server(tmp_path, clock):
    options = PlayerOptions(ink=RenderMode.FULL, reduced_motion=True)
    async with playing(
        tmp_path, size=(80, 24), options=options, platform=Platform(offers_servers=True), analysed=False
    ) as player:
        await player.end_with(idle_result(strategy="pb-async", seed="MANGO"))
        assert quote("servers.offer", backend="redis") in player.text
        await player.do("play_on_servers")
        await shown(player, BriefingScreen)
        assert [offer.name for offer in player.app.campaign.level.offers] == ["pb-async"]

        await player.press("enter")
        await shown(player, RealShiftScreen)
        assert (player.shift.session.backend.name, player.shift.view.seed) == ("redis", "MANGO")
        await player.leave_shift()
        await shown(player, HomeScreen)
        assert not player.app.campaign.backend
        assert len(player.app.campaign.level.offers) == len(FIRST_CUT.offers)


def test_no_server_is_offered_after_a_strategy_of_the_users(monkeypatch):
    class OwnRaft(STRATEGIES["raft"]):
        id = "own-raft"

    monkeypatch.setattr("capgame.tui.real.campaign.installed", lambda _: True)
    monkeypatch.setitem(STRATEGIES, "own-raft", OwnRaft)
    level = with_user_strategies(FIRST_CUT, ["own-raft"])
    offered = [suggest_backend(ScoredRun(level, replace(idle_result(), offer=offer))) for offer in ("raft", "own-raft")]
    assert offered == ["etcd", ""]


@pytest.mark.parametrize("platform", [Platform(desktop=False), Platform(offers_servers=True)])
async def test_no_server_is_offered_in_a_browser_or_if_none_is_installed(tmp_path, monkeypatch, platform):
    use_driver(monkeypatch, MemoryDriver)
    for name, backend in BACKENDS.items() if platform.offers_servers else ():
        monkeypatch.setitem(BACKENDS, name, replace(backend, programs=("no-such-server",)))
    async with playing(tmp_path, platform=platform, analysed=False) as player:
        await player.end_with(idle_result())
        screen = player.app.screen
        await player.press("r")  # would play on servers
        assert player.app.screen is screen
        assert quote("servers.offer", backend="etcd") not in player.text


@pytest.mark.parametrize(
    ("arguments", "named"),
    [
        ("play first-cut --backend etcd --strategy pb-async", "pb-async"),
        ("play first-cut --backend mongo", "mongo"),
        ("play #puzzle=anything --backend etcd", "puzzles"),
        ("playground --backend redis --strategy quorum", "quorum"),
        ("playground --backend redis", "no-such-server"),
        ("playground first-cut --backend redis", "no-such-server"),  # its first offer is Raft, but another one suits
    ],
)
def test_problems_are_reported_before_the_screen_opens(monkeypatch, arguments, named):
    monkeypatch.setitem(BACKENDS, "redis", replace(BACKENDS["redis"], programs=("no-such-server",)))
    result = command(*arguments.split())
    assert result.returncode == 2
    assert named in result.stderr


@pytest.mark.parametrize("backend", BACKENDS)
async def test_a_request_by_hand_reaches_a_real_server(tmp_path, servers, backend):
    try:
        find_program(backend)
    except BadInput as error:
        if os.environ.get("CAPGAME_REQUIRE_SERVERS"):
            raise
        pytest.skip(str(error))
    async with opened(tmp_path, playground(backend, customers="0/s", apart="10ms", length="5m")) as player:
        screen = player.shift
        await player.do("request")
        await player.press("down")
        await player.type_text("w")  # selects write
        await player.press("enter")
        await player.until(lambda: (report := screen.session.request_report(0)) and report.operation.completion)
        await player.frames(3)
        assert screen.session.server in player.text
        assert ": write " in player.text
        await player.do("log")
        await player.until(lambda: any(name in str(player.text).lower() for name in ("etcdserver", "raft", "sync")))
    assert servers.is_clean
