"""The result does not wait for reads that only feed the digest, and a shared code still has that digest."""

from dataclasses import replace

import pytest

from capgame.game.headless import RunChoices, build_move_script
from capgame.game.results.builder import build_result
from capgame.game.runs import ScoredRun
from capgame.game.script import ScriptRunner
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.records.share_code import decode_run
from capgame.sim.stepped import run_stepped
from capgame.tui.engine import live_run
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.sharing import screens
from capgame.tui.widgets.clipboard import Clipboard
from tests.game.final_read_runs import generated_night
from tests.support.players import idle_result, playing
from tests.support.quotes import quote

pytestmark = pytest.mark.slow


async def settled_live(level, choices, on_progress=lambda _: None):
    session = Session(choices.config(level))
    run_stepped(ScriptRunner(session, build_move_script(session.config, choices.moves)).advance(session.duration))
    live = live_run.LiveRun(session, AutoPause(PlayerOptions()))
    live.begin(None)
    await live.settle(lambda: on_progress(session.now))
    return build_result(session)


@pytest.mark.soak
async def test_a_cluster_that_never_fully_answers_is_judged_without_its_digest():
    level = find_level("man-overboard")
    choices = RunChoices.of_play(next(play for play in level.plays if play.name == "best raft"))
    result, full = await settled_live(level, choices), choices.run(level).result
    assert result.events < full.events / 3
    assert result == replace(full, digest="", digests=(), events=result.events)


async def test_settling_in_slices_reports_progress_and_keeps_the_digest(monkeypatch):
    monkeypatch.setattr(live_run, "SETTLE_SLICE_S", -1)
    monkeypatch.setattr(live_run, "SETTLE_PAINT_S", 0)
    monkeypatch.setattr(live_run, "FULL_FINAL_ROUNDS", None)
    level, moves = generated_night(0)
    choices, times = RunChoices(moves=tuple(moves)), []
    assert await settled_live(level, choices, times.append) == choices.run(level).result
    assert len(times) > 10
    assert times == sorted(set(times))


async def test_sharing_a_result_without_a_digest_replays_the_run(tmp_path, monkeypatch):
    sent = []

    monkeypatch.setattr(Clipboard, "copy", lambda _, text: sent.append(text))
    result = idle_result()
    async with playing(tmp_path, size=(80, 24), skip_home=True) as player:
        player.app.push_screen(
            screens.share_screen(ScoredRun(find_level("first-cut"), replace(result, digest="", digests=())))
        )
        await player.until(lambda: quote("game.sent") in player.text)
    assert decode_run(sent[0]).claims["digest"] == result.digest
