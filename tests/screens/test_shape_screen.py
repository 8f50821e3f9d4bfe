"""Shaping the playground's cluster on the map, with the keys and with the mouse."""

import pytest

from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.request_list import with_request
from capgame.playground.state import PlaygroundState
from capgame.strategies import STRATEGIES
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.playground.shape_screen import ShapeScreen
from capgame.tui.playground.start import open_playground
from tests.support.players import playing
from tests.support.quotes import quote

pytestmark = pytest.mark.slow
SMALL = (80, 24)
NEW = level_text_from_form({"customers": "0/s"})  # n1 and n2 in us, n3 in eu
READ_AT_N3 = with_request(NEW, {"at": "2s", "to": "n3", "op": "read", "key": "x"})


async def settled(player):
    app = player.app
    await player.until(lambda: isinstance(app.screen, PlaygroundScreen) and not app.screen.workshop.is_replaying)
    await player.until(lambda: app.screen.is_mounted and not app.screen.live.busy)
    await player.frames(1, real_us=1)
    return app.screen


async def begin(player, text):
    player.app.switch_screen(open_playground(player.app, PlaygroundState(text)))
    return await settled(player)


async def test_a_shape_is_one_edit_that_reports_its_lost_step_and_can_be_undone(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        await begin(player, READ_AT_N3)
        await player.open_node_menu("n3")
        await player.press("escape")
        await player.do("setup", "add", "add")
        await player.press("right")
        await player.do("remove")
        assert "1 step is removed: n3: read." in player.text
        await player.press("enter")
        screen = await settled(player)
        assert screen.config.topology.regions == {"us": ("n1", "n2", "n4", "n5"), "eu": ()}
        assert "n3 is gone. 1 step is removed: n3: read." in player.text
        await player.do("undo")
        assert (await settled(player)).workshop.stage.text == READ_AT_N3


@pytest.mark.parametrize("keys", [("plus", "a", "c", "escape"), ("minus", "plus", "enter")])
async def test_escape_or_an_unchanged_shape_leaves_nothing_to_undo(tmp_path, keys):
    async with playing(tmp_path, size=SMALL) as player:
        screen = await begin(player, READ_AT_N3)
        await player.do("setup")
        await player.press(*keys)
        await player.do("undo")
        assert (player.app.screen, screen.workshop.stage.text) == (screen, READ_AT_N3)
        assert quote("sandbox.nothing-to-undo") in player.text


async def test_clicks_move_a_machine_add_a_region_and_place_the_leader(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        await begin(player, NEW)
        await player.do("setup")
        for words in ("♛ n1", "EU", quote("shape.key-add-region"), "[put ♛ here]", quote("playground.apply")):
            await player.click(words)
        config = (await settled(player)).config
        assert config.topology.regions == {"us": ("n2",), "eu": ("n1", "n3"), "asia": ("n4",)}
        assert config.first_leader == "n2"


async def test_the_arrows_choose_which_machine_is_removed(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        await begin(player, NEW)
        await player.do("setup")
        await player.press("up")
        await player.do("remove")
        await player.press("enter")
        config = (await settled(player)).config
        assert (config.topology.nodes, config.first_leader) == (("n2", "n3"), "n2")
        assert "leader of raft is now n2, not n1" in player.text


async def test_a_cluster_without_machines_is_refused_until_one_is_put_down(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        await begin(player, NEW)
        await player.do("setup", "remove_region", "remove")
        await player.press("enter")
        assert isinstance(player.app.screen, ShapeScreen)
        assert quote("shape.needs-replica") in player.text
        await player.do("add")
        await player.press("enter")
        assert (await settled(player)).config.topology.regions == {"eu": ("n3",)}


@pytest.mark.parametrize("strategy", ["raft", "quorum"])
async def test_the_form_shows_all_its_rows_on_a_small_screen(tmp_path, strategy):
    async with playing(tmp_path, size=SMALL) as player:
        await begin(player, level_text_from_form({"strategy": strategy, "customers": "0/s"}))
        await player.do("strategy")
        knobs = [name for name, knob in STRATEGIES[strategy].knobs.items() if not knob.needs]
        for label in (*knobs, "workload", "judged by", "requests per region", "RTT", "random seed", "shift length"):
            assert f"│ {label} " in player.text
