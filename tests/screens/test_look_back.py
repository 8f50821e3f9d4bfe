"""Looking back at any moment of a run, and resuming from there."""

from __future__ import annotations

import asyncio
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from capgame.analyses.reruns.jobs import Job, Worker
from capgame.analyses.reruns.keeper import ReplayKeeper
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.past import RewindableRun
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.template import new_level_text
from capgame.records.share_code import decode_run, encode_run
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.engine.past_views import PastViews
from capgame.tui.engine.rewind_history import RewindHistory
from capgame.tui.engine.scheduler import JobClient
from capgame.tui.lookback.played_run import PlayedRun
from capgame.tui.lookback.screen import LookBackScreen, Takeover
from capgame.tui.messages import ResumeRun, StartShift
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.sharing import screens
from capgame.tui.shift.input_state import InputMode
from capgame.tui.shift.screen import ShiftScreen
from capgame.views.race import Race
from tests.support.players import Player, playing
from tests.support.quotes import quote

S = 1_000_000
# The First Cut in a sixth of its time: every picture of these tests is a run played again.
SHORT = load_text(
    """
capgame: 1
id: first-cut
title: A Short Cut
act: 1
number: 9
teaches: Nothing.
story: Nothing.
cluster:
  regions:
    us: {nodes: n1 n2, clients: 10/s}
    eu: {nodes: n3, clients: 5/s}
  rtt: {inside: 2ms, us~eu: 80ms}
  client-rtt: {us~eu: 110ms}
strategies:
  raft: {leader: n1, pre-vote: on}
workload: {kind: register, keys: 8, reads: 70%}
deadline: 400ms
duration: 10s
seed: KIWI
faults:
  - {at: 2s, for: 5500ms, cut: n3 | n1 n2, say: Europe calls.}
moves: {budget: 3, allow: [route]}
score: {uptime: 82%, truth: 99%, prices: {stale-read: 1}, stars: [700, 820]}
""",
    "short.yaml",
)


@pytest.fixture(autouse=True)
def no_process(monkeypatch: pytest.MonkeyPatch) -> None:
    """Replay in this process instead of the keeper's."""

    submit = JobClient.submit

    def replay_here(jobs: JobClient, job: Job, *more: Any) -> Any:
        if job.worker is not Worker.KEEPER:
            return submit(jobs, job, *more)
        setting, question = job.args
        keeper, until = ReplayKeeper(setting), question.now + question.ahead_us
        return asyncio.to_thread(keeper.query_past, question.moves, until, question.query)

    monkeypatch.setattr(JobClient, "submit", replay_here)


async def play_until(player: Player, at: int) -> None:
    live = player.shift.live
    while live.session.now < at:
        player.shift.attempt.set_running(True)
        await player.frames(1, real_us=min(250_000, at - live.session.now))


@pytest.mark.soak
async def test_lost_shift_can_be_won_by_resuming_from_the_debrief(tmp_path: Path) -> None:
    """The look-back opens at the first page, where the missing move is made."""
    async with playing(tmp_path, level=SHORT, analysed=False) as player:
        await player.until_it_is_over()
        lost = player.app.screen
        assert isinstance(lost, DebriefScreen)
        assert not lost._result.won
        await player.press("left")
        await player.until(lambda: quote("game.looking-back") in player.text)
        await player.press("end")
        await player.until(lambda: quote("keys.play-on-from-here") not in player.text)
        await player.until(lambda: quote("game.lost-from-here") in player.text)
        assert quote("headline.tag-lost") not in player.text
        await player.press("enter")
        await player.do("jump_to_mark('PAGE', -1)")  # nothing is left to go on with at the end
        await player.until(lambda: quote("headline.tag-refused", group="EU") in player.text)
        await player.begin_move("route")
        await player.press("escape")
        await player.until(lambda: isinstance(player.app.screen, LookBackScreen))
        assert player.app.screen.moment.at == 4 * S  # no move was given there after all
        await player.begin_move("route")
        await player.until(lambda: quote("moves.whose-customers") in player.text)
        await player.pick("eu", "n1")
        await player.press("enter")
        await player.frames(2)
        await play_until(player, 6 * S)
        assert (
            quote("screens.ahead-of", points=quote("screens.count-points"), name=quote("console.old-run"))
            in player.text
        )
        await player.until_it_is_over()
        won = player.app.screen
        assert isinstance(won, DebriefScreen)
        assert won._result.won
        await player.until(lambda: quote("result.rival", name=quote("result.last-try"), offer="raft") in player.text)
        moves = [f"{move.at_us // S}s {move.text}" for move in won._result.moves]
        assert moves == ["4s route eu n1"]
        again = run_level(lost._findings.run.loaded_level, seed=won._result.seed, moves=moves)
        assert again.result.digest == won._result.digest
        parted = int(moves[0].partition("s")[0])
        assert won._result.digests[:parted] == lost._result.digests[:parted]


@pytest.mark.slow
async def test_look_back_steps_by_seconds_and_events_without_changing_the_shift(tmp_path: Path) -> None:
    async with playing(tmp_path, level=SHORT) as player:
        await play_until(player, 5 * S)
        shift = player.shift
        await player.make_move("route eu n1")
        await play_until(player, 7 * S)
        await player.press("left")
        screen = player.app.screen
        assert isinstance(screen, LookBackScreen)
        await player.until(lambda: screen.view is not None and screen.view.now == 6 * S)
        found = []
        for key in ("less_than_sign", "left_parenthesis", "right_square_bracket", "home", "end"):
            await player.press(key)
            found.append(screen.moment.at / S)
        assert found == [5, 4, 5, 0, 7]
        await player.press("tab")
        await player.until(lambda: "heartbeat (term " in player.text)
        before = player.text.split("\n")
        await player.press("up")  # by a quarter of the screen's 40 rows
        assert player.text.split("\n")[12:30] == before[2:20]
        await player.do("toggle_key_filter")
        assert quote("game.only") in player.text
        await player.do("toggle_key_filter")
        assert quote("game.only", shown="k7") not in player.text
        await player.press("escape")
        await player.click("0:00")
        await player.press("escape")
        assert player.shift is shift
        assert shift.live.session.now == 7 * S
        assert len(shift.live.session.operator.records) == 1
        played = PlayedRun.from_attempt(shift.game, shift.attempt, shift._live_view)
        player.app.post_message(ResumeRun(played, Takeover(played.past.moment(S)), borrowed=True))
        await player.look()
        assert player.shift is shift  # somebody else's run does not take its place


@pytest.mark.soak
async def test_cancelled_move_in_the_look_back_keeps_the_later_run(tmp_path: Path) -> None:
    async with playing(tmp_path, level=SHORT) as player:
        await play_until(player, 5 * S)
        shift = player.shift
        await player.make_move("route eu n1")
        await play_until(player, 7 * S)
        played = shift.live.session
        for typed in (("r", "e", "escape"), ("colon", "escape", "escape")):
            await player.press("left")
            await player.do("jump_to_mark('MOVE', -1)")
            await player.press(typed[0])
            await player.until(lambda: player.app.screen is shift and shift.move_input.state.mode is not InputMode.IDLE)
            assert shift.live.session.now == 5 * S
            await player.press(*typed[1:])
            await player.until(lambda: isinstance(player.app.screen, LookBackScreen))
            assert player.app.screen.moment == (5 * S, 0)
            await player.press("escape")
            assert player.shift.live.session is played
        await play_until(player, 8 * S)
        await player.do("take_back", "take_back")
        assert (shift.live.session.now, len(shift.live.session.operator.records)) == (5 * S, 0)


def test_look_back_from_a_debrief_starts_at_a_page() -> None:
    """Not a second earlier, because no move is allowed until then."""
    level = load_text(new_level_text("night").replace("at: 6s..11s", "at: 6500ms"))
    past = RewindableRun(configure_run(level), (), 40 * S)
    played = PlayedRun(past, RewindHistory(past.config, AutoPause(PlayerOptions())), Race(), 0, ())
    assert played.first_page_since(6 * S).at == 8_500_000
    assert played.first_page_since(30 * S).at == 30 * S


def test_look_back_from_a_lost_shift_starts_at_the_last_page() -> None:
    past = RewindableRun(configure_run(find_level("first-cut")), (), 43 * S)
    played = PlayedRun(past, RewindHistory(past.config, AutoPause(PlayerOptions())), Race(), 0, ())
    log = [SimpleNamespace(at=14 * S, kind="fault"), SimpleNamespace(at=42 * S, kind="over")]
    left, game = SimpleNamespace(left_ppm=5, spent=False), SimpleNamespace(jobs=None)
    views = [
        SimpleNamespace(stars=stars, uptime=left, truth=left, products=(), log=log, savable=False, broken="", fog=False)
        for stars in (0, 1)
    ]
    assert [played.look_back_screen(game, final_view=view).moment.at for view in views] == [14 * S, 42 * S]


@pytest.mark.slow
async def test_look_back_can_switch_products(tmp_path: Path) -> None:
    async with playing(tmp_path, won=True) as player:
        past = RewindableRun(configure_run(find_level("the-long-night")), (), 2 * S)
        screen = LookBackScreen(PastViews(player.app.jobs, past, 0), past.moment(S), lambda *_: None)
        player.app.push_screen(screen)
        for key, shown in (("1", 0), ("2", 1), ("9", 1)):
            await player.press(key)
            await player.until(lambda shown=shown: screen.view and screen.view.products[shown].shown)


@pytest.mark.slow
async def test_resuming_a_watched_run_pauses_at_pages_again(tmp_path: Path) -> None:
    async with playing(tmp_path, won=True) as player:
        player.app.post_message(StartShift(watch=True))
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        await player.frames(2)
        shift = player.shift
        session, played = shift.live.session, PlayedRun.from_attempt(shift.game, shift.attempt, shift._live_view)
        assert shift.live.autopause.next_page_time(session, session.duration) is None
        assert played.rewind.point_at(played.past.last).autopause.next_page_time(session, session.duration) is not None


def test_pasted_run_is_looked_back_on_with_its_seed_and_moves() -> None:
    level, moves = find_level("first-cut"), ["16s route eu n1"]
    result = run_level(level, seed="FIG7", moves=moves).result
    past = screens._played_run(decode_run(encode_run(ScoredRun(level, result))), PlayerOptions()).past
    assert (past.config.seed, past.until) == ("FIG7", level.duration_us)
    assert [f"{at // S}s {move.text}" for at, move in past.moves] == moves
