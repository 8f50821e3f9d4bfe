"""Taking hold of a message in the playground, by keys and by mouse."""

import pytest

from capgame.tui.playground.start import open_new_playground
from capgame.views.experiment.steps import list_steps
from tests.support.players import playing
from tests.support.playground_screen import play_out

pytestmark = pytest.mark.slow


def playground(tmp_path):
    return playing(tmp_path, size=(80, 24), first_screen=open_new_playground)


def labels(player):
    return [step.label for step in list_steps(player.shift.workshop.stage.level)]


async def test_a_held_request_stays_visible_until_it_is_let_go(tmp_path):
    async with playground(tmp_path) as player:
        assert "m message" not in player.text
        await player.do("write")
        await player.pause()
        assert "m message" in player.text
        await player.do("messages")
        await player.choose("hold it back")
        await player.resume()
        await play_out(player)
        await player.do("previous_request")
        assert "─‖" in player.text
        await player.press("escape")
        await player.click("request (held)")
        await player.choose("let it go")
        await play_out(player)
        assert "(held)" not in player.text
        assert [replica.value for replica in player.shift.live.session.request_report(0).replicas] == [1, 1, 1]
        await player.do("undo")
        assert "request (held)" in player.text


async def test_an_answer_that_has_arrived_can_still_be_lost(tmp_path):
    async with playground(tmp_path) as player:
        await player.do("write")
        await play_out(player)
        await player.do("messages")
        await player.choose("answer n1→client")
        await player.choose("lose it")
        await play_out(player)
        assert labels(player) == ["lose answer n1→client", "n1: write 1"]
        assert "write 1 → unknown" in player.text
        await player.do("compare")
        await player.until(lambda: player.text.count("unknown") > 8)


async def test_a_click_on_a_moving_message_opens_it_and_cuts_nothing(tmp_path):
    async with playground(tmp_path) as player:
        await player.press("shift+tab")
        await player.do("write")
        while not any(own.label == "forward" and own.progress > 0.4 for own in player.shift.view.requests.messages):
            await player.frames(1)
        await player.click("◂")
        await player.click("deliver it twice")
        assert labels(player) == ["repeat forward n3→n1", "n3: write 1"]


async def test_time_out_now_starts_an_election_or_says_why_not(tmp_path):
    async with playground(tmp_path) as player:
        await player.open_node_menu("n2")
        await player.choose("time out now")
        await player.frames(1)
        assert "pre-vote?" in player.text
        await play_out(player)
        await player.open_node_menu("n1")
        await player.choose("time out now")
        await play_out(player)
        assert "n1 has no timer running" in player.text
