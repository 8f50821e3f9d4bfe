"""A step on a paused picture acts on that state, so the manual's Raft scenarios can be staged by hand."""

import pytest

from capgame.views.experiment.steps import list_steps
from tests.support.experiments import raft_logs
from tests.support.playground_screen import act, perform, playground

pytestmark = pytest.mark.slow
NODE_MENU_KEYS = {"read": "r", "crash": "X", "restart": "H", "time out": "T"}


def messages(player):
    return [(message.label, message.source, message.target) for message in player.shift.view.requests.messages]


def step_times(player):
    return [step.at for step in list_steps(player.shift.workshop.stage.level)]


def logs(player):
    return raft_logs(player.shift.live.session)


async def open_five_raft_nodes(player):
    await player.do("try")
    await player.choose("Raft's figure 8")
    await player.do("clear_steps")


async def take_steps(player, *steps):
    """Take each step, such as "n1 crash", from the node's menu, and stop just after it."""
    for step in steps:
        node, _, action = step.partition(" ")
        await player.open_node_menu(node)
        await player.press(NODE_MENU_KEYS[action])
        await player.do("just_after")


async def step_to(player, kind, source):
    """Step until such a message is in flight."""
    activity = player.shift.live.pacer.activity
    while not any((message.kind, message.sent.source) == (kind, source) for message in activity.in_flight):
        assert player.shift.live.pacer.is_playing
        await player.press("right")


async def lose(player, kind, source, *targets):
    await step_to(player, kind, source)
    for target in targets:
        await player.do("messages")
        entries = player.app.screen.entries
        entry = [entry for entry in entries if entry.label.endswith(f"{source}→{target}")][-1]
        await player.press(entry.key)
        await player.choose("lose it")


@pytest.mark.parametrize("keys", ["1 X", "1 P", "3 T", "c", "h", "w", "R enter", "F enter"])
async def test_every_kind_of_step_follows_the_paused_picture_at_once(tmp_path, keys):
    async with playground(tmp_path) as player:
        await act(player, *"3X" if keys == "h" else "")
        await player.open_node_menu("n1")
        await player.choose("write")
        activity = player.shift.live.pacer.activity
        while activity.unanswered:
            await player.frames(1, 100_000)
        while activity.in_flight:
            await player.frames(1, 20_000)  # a longer frame could reach the end of the step
        await player.pause()
        paused_at = player.shift.view.now
        assert player.shift.live.pacer.is_playing
        await player.press(*keys.split())
        assert paused_at + 1 in step_times(player)


@pytest.mark.parametrize("keys", ["w", "w comma", "e 1 enter"], ids=["at rest", "just after", "between steps"])
async def test_no_time_passes_between_a_stopped_clock_and_a_step(tmp_path, keys):
    async with playground(tmp_path) as player:
        await act(player, *keys.split())
        stopped_at = player.shift.view.now
        await player.open_node_menu("n1")
        await player.choose("crash it")
        assert stopped_at + 1 in step_times(player)


async def test_steps_follow_a_pause_at_once_with_customers_too(tmp_path):
    async with playground(tmp_path) as player:
        await player.do("traffic")
        await player.frames(2)
        await player.pause()
        paused_at = player.shift.view.now
        await player.do("cut_now", "heal", "fault")
        await player.press("enter")
        assert step_times(player)[:3] == [paused_at + 1, paused_at + 2, paused_at + 3]


async def test_a_follower_that_lacks_an_entry_does_not_get_it_from_a_crashed_leader(tmp_path):
    async with playground(tmp_path) as player:
        await open_five_raft_nodes(player)
        await player.open_node_menu("n2")
        await player.choose("write")
        await lose(player, "copy", "n2", "n5")
        while player.shift.live.pacer.activity.unanswered:
            await player.press("right")
        assert logs(player)[4] == "1"
        await perform(player, "n2", "crash it")
        assert logs(player) == ["11", "down", "11", "11", "1"]


async def test_a_paused_picture_shows_heartbeats(tmp_path):
    async with playground(tmp_path) as player:
        await take_steps(player, "n3 read")
        assert ("heartbeat", "n1", "n3") in messages(player)


async def test_votes_in_flight_are_still_shown_after_an_undo(tmp_path):
    async with playground(tmp_path) as player:
        await open_five_raft_nodes(player)
        await player.open_node_menu("n1")
        await player.choose("time out now")
        await player.press("right")
        before = messages(player)
        assert ("vote?", "n1", "n3") in before
        await player.open_node_menu("n1")
        await player.choose("crash it")
        await player.do("undo")
        assert sorted(messages(player)) == sorted(before)


@pytest.mark.soak
async def test_figure_8_by_hand(tmp_path):
    async with playground(tmp_path) as player:
        await open_five_raft_nodes(player)
        await take_steps(player, "n1 time out")
        await lose(player, "takeover", "n1", "n3", "n4", "n5")
        await take_steps(player, "n1 crash", "n5 time out")
        await lose(player, "takeover", "n5", "n2", "n3", "n4")
        assert logs(player) == ["down", "12", "1", "1", "13"]
        await take_steps(player, "n5 crash", "n1 restart", "n1 time out", "n1 time out")
        await lose(player, "takeover", "n1", "n2", "n4")
        while logs(player)[2] == "1":
            await player.press("right")
        assert logs(player) == ["124", "12", "124", "1", "down"]
        assert not messages(player), "the next heartbeat would repair the other logs"
        await take_steps(player, "n1 crash", "n5 restart", "n5 time out")
        await perform(player, "n5", "time out now")
        assert logs(player) == ["down", "135", "135", "135", "135"]
        assert "n2 said yes: n5's log ended in a later term (3, not 2), so it replaces n2's." in player.text


@pytest.mark.soak
async def test_figure_8_by_hand_says_why_n5_loses_once_term_4_is_on_a_majority(tmp_path):
    async with playground(tmp_path) as player:
        await open_five_raft_nodes(player)
        await take_steps(player, "n1 time out")
        await lose(player, "takeover", "n1", "n3", "n4", "n5")
        await take_steps(player, "n1 crash", "n5 time out")
        await lose(player, "takeover", "n5", "n2", "n3", "n4")
        await take_steps(player, "n5 crash", "n1 restart", "n1 time out", "n1 time out")
        assert "refused n5" not in player.text
        await lose(player, "takeover", "n1", "n4")
        while logs(player)[2] == "1":
            await player.press("right")
        await take_steps(player, "n1 crash", "n5 restart", "n5 time out")
        await perform(player, "n5", "time out now")
        assert "n2 and n3 refused n5: n5's log was behind (ended in term 3, not 4)" in player.text


async def test_a_split_vote_by_hand(tmp_path):
    async with playground(tmp_path) as player:
        await open_five_raft_nodes(player)
        await take_steps(player, "n2 crash", "n1 time out", "n3 time out")
        await lose(player, "vote-request", "n1", "n4")
        while player.shift.live.pacer.activity.in_flight:
            await player.press("right")
        assert player.shift.view.now < 1_100_000  # before anybody times out again
        assert "Split vote in term 2" in player.text
        nodes = player.shift.view.requests.nodes
        assert [nodes[name].tally.replied for name in ("n1", "n3")] == [("n1", "n5"), ("n3", "n4")]


@pytest.mark.soak
async def test_the_election_restriction_by_hand(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "try", "Raft's figure 8", "clear_steps", "n5", "cut it off", "n2", "write")
        await take_steps(player, "n2 crash", "n5 restart", "n5 time out")
        await step_to(player, "no", "n1")
        assert logs(player) == ["11", "down", "11", "11", "1"]
        assert [message.kind for message in player.shift.live.pacer.activity.in_flight] == ["no"] * 3
