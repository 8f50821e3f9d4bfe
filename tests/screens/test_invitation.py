"""A shared run names its score and its sender, and can be taken on from wherever it is opened."""

import pytest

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
    return result, encode_run(result, find_level("sold-out"))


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
