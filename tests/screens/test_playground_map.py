"""The playground by its map, its menus and its comparison, with only the keyboard or only the mouse."""

from __future__ import annotations

import pytest

from capgame.i18n import tr
from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.state import PlaygroundState
from capgame.tui.playground.comparison_screen import StrategyComparisonScreen
from capgame.tui.playground.form_screen import FormScreen
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.playground.start import open_playground
from capgame.values.units import SECOND_US, WHOLE_PPM
from tests.support.players import Player, playing
from tests.support.quotes import quote

pytestmark = pytest.mark.slow
SMALL = (80, 24)
SHORT = PlaygroundState(level_text_from_form({"machines": "3+2", "length": "8s"}))


async def next_screen(player: Player, before: object = None) -> PlaygroundScreen:
    """Wait for a playground screen other than `before`, and let half a second pass on it."""

    def is_ready() -> bool:
        screen = player.app.screen
        return (
            isinstance(screen, PlaygroundScreen) and screen is not before and screen.is_mounted and not screen.live.busy
        )

    await player.until(is_ready)
    await player.frames(5, SECOND_US // 10)
    return player.app.screen


async def begin(player: Player, state: PlaygroundState = SHORT) -> PlaygroundScreen:
    player.app.switch_screen(open_playground(player.app, state))
    return await next_screen(player)


async def compared(player: Player) -> dict:
    await player.until(
        lambda: (
            isinstance(player.app.screen, StrategyComparisonScreen)
            and all(row.result for row in player.app.screen.table)
        )
    )
    return {row.candidate.name: row.result for row in player.app.screen.table}


def active_faults(screen: PlaygroundScreen) -> list[str]:
    return [f"{active.fault.word} {active.target}" for active in screen.live.session.nemesis.active]


@pytest.mark.soak
async def test_eleven_keys_compare_a_partitioned_quorum_of_one_with_raft(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        screen = await begin(player)
        await player.do("strategy")
        await player.type_text("q")  # selects quorum
        await player.press("down")
        await player.type_text("5")
        await player.press("down")
        await player.type_text("1")
        await player.press("down")
        await player.type_text("1")
        await player.press("enter")
        screen = await next_screen(player, screen)
        await player.do("partition", "compare")
        nights = await compared(player)
        quorum, raft = nights["quorum n=5 r=1 w=1"], nights["raft"]
        assert quorum.correctness_ppm < quorum.uptime_ppm == WHOLE_PPM == raft.correctness_ppm > raft.uptime_ppm
        await player.until(lambda: quote("compare.cost-none") in player.text)

        await player.press("1", "enter")  # opens the first row
        screen = await next_screen(player, screen)
        assert (screen.view.strategy, screen.view.model, active_faults(screen)) == (
            "raft",
            "linearizable",
            ["cut eu | us"],
        )
        assert [pin.name for pin in screen.workshop.stage.pins] == ["quorum n=5 r=1 w=1"]
        await player.do("strategy")
        await player.type_text("q")  # selects quorum
        assert player.app.screen.form_state.answers["n"] == "5"


async def test_clicks_cut_and_heal_the_border_and_a_link_and_crash_a_node(tmp_path):
    async with playing(tmp_path) as player:
        screen = await begin(player, PlaygroundState(level_text_from_form({"machines": "2+1", "length": "8s"})))
        await player.click(tr("playground.border-label"))
        screen = await next_screen(player)
        assert active_faults(screen) == ["cut eu | us"]
        await player.click(tr("screens.wall-cut") + " 0.")
        screen = await next_screen(player)
        assert active_faults(screen) == []

        cells = ((x, y) for y in range(40) for x in range(120))
        link = next(cell for cell in cells if screen.get_style_at(*cell).meta.get("hit") == ("link", "n1 | n2"))
        await player.hover_at(link)
        await player.until(lambda: quote("playground.would-cut", first="n1", second="n2") in player.text)
        await player.click_at(link)
        screen = await next_screen(player)
        await player.click("♙ n3")
        await player.click(tr("playground.node-crash"))
        screen = await next_screen(player)
        assert active_faults(screen) == ["cut n1 | n2", "crash n3"]


async def test_node_menu_works_by_keys_and_keeps_the_clock_paused(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        screen = await begin(player)
        await player.pause()
        await player.do("details")
        await player.open_node_menu("n4")
        choices = [entry.label for entry in player.app.screen.entries if entry.run]
        await player.press(*["down"] * choices.index(tr("playground.link-to", node="n5")), "enter")
        screen = await next_screen(player)
        assert (active_faults(screen), screen.live.running) == (["cut n4 | n5"], False)
        assert not screen.view.is_simple
        await player.open_node_menu("n5")
        await player.press("H")  # heals the node
        screen = await next_screen(player)
        assert (active_faults(screen), screen.live.running) == ([], False)
        await player.open_node_menu("n2")
        await player.choose("freeze")
        await player.until(lambda: quote("game.confirm", move="freeze n2") in player.text)
        await player.press("enter")
        await player.until(lambda: screen.live.session.operator.records)
        assert [record.move.text for record in screen.live.session.operator.records] == ["freeze n2"]


@pytest.mark.soak
async def test_the_model_changes_at_its_reading_and_a_pin_joins_the_comparison(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        screen = await begin(player)
        await player.click(tr("playground.wrong-brief", count=0))
        await player.click(tr("playground.model-eventual"))
        screen = await next_screen(player, screen)
        assert screen.workshop.stage.level.score.model == "eventual"
        await player.click(tr("playground.compare"))
        await compared(player)
        assert quote("compare.no-faults") in player.text
        await player.do("pin")
        await player.type_text("q")  # selects quorum
        await player.press("down", "down")
        await player.type_text("1")
        await player.press("enter")
        assert (await compared(player))["quorum r=1"].wrong == 0
        await player.click(tr("compare.key-unpin"))
        assert "quorum r=1" not in await compared(player)


@pytest.mark.parametrize("size", [SMALL, (120, 40)])
async def test_forms_and_menus_leave_every_node_visible(tmp_path, size):
    async with playing(tmp_path, size=size) as player:
        await begin(player)
        for key in "CRA" if size == SMALL else "CRNA":  # the long form takes all of a small screen
            await player.press(key)
            screen = player.app.screen
            cells = ((x, y) for y in range(size[1]) for x in range(0, size[0], 4))
            targets = {screen.get_style_at(*cell).meta.get("hit") for cell in cells}
            assert isinstance(screen, FormScreen) == (key != "A")
            assert {("node", f"n{number}") for number in range(1, 6)} <= targets, key
            await player.press("escape")


async def test_only_a_plain_digit_selects_a_compared_run(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        await begin(player)
        await player.do("compare")
        await player.until(lambda: isinstance(player.app.screen, StrategyComparisonScreen))
        await player.press("2", "²")  # a key of its own on French keyboards
        assert player.app.screen.rows.cursor_row == 2
