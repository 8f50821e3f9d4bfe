"""A shared run names its score and its sender, and can be taken on from wherever it is opened."""

import pytest

from capgame.cli.commands import try_run
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.share_code import encode_run
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.messages import CodePasted
from tests.support.command import capgame
from tests.support.players import idle_result, playing

pytestmark = pytest.mark.slow


def shared():
    result = idle_result("sold-out", seed="PEAR")
    return result, encode_run(ScoredRun(find_level("sold-out"), result))


@pytest.mark.soak
async def test_pasted_run_is_the_rival_before_and_after_the_shift(tmp_path):
    result, code = shared()
    target = tr("rival.named-to-beat", name="Ada", outcome="")
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        player.app.post_message(CodePasted(f"Ada: {code}"))
        await player.until(lambda: target in player.text)
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, BriefingScreen) and target in player.text)
        await player.choose_strategy("crdt")
        await player.press("enter")
        assert (player.shift.config.level.id, player.shift.config.seed) == ("sold-out", "PEAR")
        await player.end_with(result)
        await player.until(lambda: tr("rival.tied", name="Ada", score=result.score) in player.text)


@pytest.mark.parametrize(("before", "name"), [("Ada:", {"name": "Ada"}), ("look:", {})])
def test_replay_says_whose_score_it_is_and_how_to_watch_or_beat_it(before, name):
    result, code = shared()
    lines = capgame("replay", before, code).stdout.splitlines()
    start = lines.index(tr("rival.named-to-beat" if name else "rival.to-beat", outcome=result.score, **name))
    commands = [line.partition("capgame ")[2] for line in lines[start + 1 : start + 3]]
    assert commands == [
        f"try {code}",
        f"replay --look {code}",
    ]


@pytest.mark.soak
async def test_a_rivals_design_is_hidden_until_it_is_asked_for(tmp_path):
    level = find_level("rolling-blackouts")
    theirs = run_level(level, strategy="raft", knobs={"place": "2-1-0-2"}).result
    async with playing(tmp_path, size=(120, 40), won=True) as player:
        player.app.post_message(CodePasted(f"Ada: {encode_run(ScoredRun(level, theirs))}"))
        await player.until(lambda: tr("rival.take-on") in player.text)
        assert "raft" not in player.text
        await player.press("d")
        assert "raft" in player.text
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, BriefingScreen))
        assert "2-1-0-2" not in player.text
        await player.press("r")
        assert "raft 2-1-0-2" in player.text
        await player.choose_strategy("raft")
        await player.press("enter")
        await player.end_with(idle_result("rolling-blackouts"))
        await player.until(lambda: "Ada: raft ?-?-?-?" in player.text)
        assert "2-1-0-2" not in player.text


@pytest.mark.parametrize("has_matched", [False, True])
def test_try_prints_the_rivals_design_only_once_the_player_has_matched_their_score(monkeypatch, has_matched):
    level = find_level("first-cut")
    theirs = run_level(level, moves=["16s route eu n1"]).result

    def play(_options, *, on_over, **_):
        on_over(theirs if has_matched else idle_result("first-cut"))
        return 0

    monkeypatch.setattr(try_run, "has_terminal", lambda: True)
    monkeypatch.setattr(try_run, "open_game", play)
    printed = capgame("try", encode_run(ScoredRun(level, theirs))).stdout
    assert ("capgame replay" in printed, "raft" in printed) == (not has_matched, has_matched)
