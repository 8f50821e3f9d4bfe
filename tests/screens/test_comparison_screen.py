"""The playground's comparison: the table of steps, and the chart of a night without faults."""

from __future__ import annotations

import pytest

from capgame.i18n import tr
from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.fault_list import add_fault
from capgame.playground.settings import StrategySetting
from capgame.playground.state import PlaygroundState
from capgame.tui.playground.comparison_screen import CandidatesScreen, StrategyComparisonScreen
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.playground.start import open_playground
from tests.support.players import Player, playing
from tests.support.playground_screen import built
from tests.support.same_steps import FIVE_STEPS, NO_STEPS, with_more_requests

pytestmark = pytest.mark.slow
SMALL = (80, 24)


async def compare(player: Player, text: str, *pins: StrategySetting) -> CandidatesScreen:
    playground = open_playground(player.app, PlaygroundState(text, pins=pins))
    player.app.switch_screen(playground)
    await player.until(lambda: playground.is_mounted and not playground.live.busy)
    await player.do("compare")
    return await filled(player)


async def filled(player: Player, before: object = None) -> CandidatesScreen:
    def is_filled() -> bool:
        screen = player.app.screen
        is_open = isinstance(screen, CandidatesScreen) and screen is not before and screen.is_mounted
        return is_open and not any(worker.node is screen for worker in screen.workers)

    await player.until(is_filled)
    await player.look()
    return player.app.screen


@pytest.mark.soak
async def test_clicks_explain_a_cell_and_switch_to_its_strategy(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        screen = await compare(player, FIVE_STEPS)
        assert (screen.rows.max_scroll_x, screen.rows.max_scroll_y) == (0, 0)
        assert len({drawing.size.width for drawing in screen.query("Drawing")}) == 1  # names stand over their lanes
        await player.click("1 ✕ stale")
        assert "reads=nearest · n3: read  ✕ n3 answered x = 1, although n1 had" in player.text
        assert "─ read ─" in player.text
        await player.click("quorum r=1 w=1")
        assert "quorum r=1 w=1 · n3: read" in player.text
        await player.click(tr("compare.key-switch"))
        app = player.app
        await player.until(lambda: isinstance(app.screen, PlaygroundScreen) and app.screen.config.offer.name != "raft")
        assert dict(app.screen.config.offer.presets) == {"r": "1", "w": "1", "sloppy": "off"}


@pytest.mark.soak
async def test_many_requests_scroll_beside_the_names(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        await compare(player, with_more_requests(5))
        assert ("│n2: write 8│" in player.text, "n3: write 1" in player.text) == (True, False)
        assert "majority" in player.text
        await player.press(*["left"] * 11)
        assert "│n3: write 1│" in player.text
        assert "raft · n3: write 1" in player.text


@pytest.mark.soak
async def test_pins_and_the_model_can_be_changed_from_the_table(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        screen = await compare(player, FIVE_STEPS, StrategySetting("unloaded"))
        await player.press("down", "enter")
        assert "is not loaded" in player.text
        await player.do("unpin")
        await player.press("up")
        await player.do("pin")
        await player.press("down", "right", "enter")
        await filled(player)
        assert "unloaded" not in player.text
        assert "chain reads=" in player.text
        await player.do("model")
        await player.press("up", "enter")
        await filled(player, screen)
        assert "✕" not in player.text


async def test_without_a_request_the_page_says_what_to_do(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        await compare(player, NO_STEPS)
        await player.press("down", "left", "pagedown", "end", "p", "w")
        assert "send a request" in player.text


async def test_without_faults_consensus_is_slower_and_gossip_is_staler(tmp_path):
    async with playing(tmp_path, size=(120, 40)) as player:
        await compare(player, level_text_from_form({"length": "8s"}))
        chart = [line[:58] for line in str(player.text).partition(tr("compare.mean-latency"))[0].splitlines()]
        (raft_y, raft_x), (crdt_y, crdt_x) = (
            next((y, line.index(marker)) for y, line in enumerate(chart) if marker in line) for marker in ("◉", "crdt")
        )
        assert raft_x > crdt_x
        assert raft_y > crdt_y
        assert tr("compare.stale-answers") in player.text


@pytest.mark.soak
async def test_only_faults_after_the_last_request_are_named_below_the_table(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        await compare(player, add_fault(FIVE_STEPS, {"at": "80s", "crash": "n2"}))
        assert "After the last request: n2 down  " in str(player.text).replace("\n", "  ")


async def test_unpinning_keeps_the_other_pins_of_the_same_strategy(tmp_path):
    first, second = (StrategySetting("quorum", (("r", reads),)) for reads in ("1", "3"))
    async with playing(tmp_path) as player:
        player.app.switch_screen(open_playground(player.app, PlaygroundState(level_text_from_form({"length": "10s"}))))
        await built(player)
        await player.do("compare")
        await player.until(lambda: isinstance(player.app.screen, StrategyComparisonScreen))
        screen = player.app.screen
        screen._set_pins((first, second), second)
        await player.do("unpin")
        assert screen._stage.pins == (first,)
