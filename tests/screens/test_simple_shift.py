"""The keys and banners of a shift: the introduction, `*`, alerts that offer moves, and hints."""

from pathlib import Path

import pytest

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.tui.shift.screen import ShiftScreen
from tests.support.players import playing

TESTS = Path(__file__).parents[1]
PRICES = (TESTS / "views/prices.yaml").read_text(encoding="utf-8")
SHIPPED = sorted(path.stem for path in (TESTS.parent / "levels").glob("*/*.yaml") if path.parent.name != "chair")


async def begin(player, text=PRICES):
    await player.app.switch_screen(ShiftScreen(load_text(text, "prices.yaml"), "strong", coach=True))
    await player.look()


@pytest.mark.slow
async def test_a_listed_detail_is_explained_and_one_key_shows_the_rest(tmp_path):
    async with playing(tmp_path) as player:
        await begin(player, PRICES.replace("show: {", "show: {details: [terms], "))
        assert tr("display.about-terms") in player.text
        assert tr("display.about-attention") not in player.text
        hidden = ("ATTENTION", "PAGER", "committed", "KIWI", "t1 #0")
        assert not any(word in player.text for word in hidden)
        await player.do("details")
        assert all(word in player.text for word in (*hidden, "$100"))
        await player.do("details")
        assert not any(word in player.text for word in hidden)


@pytest.mark.slow
async def test_the_move_bar_alone_offers_the_moves_at_an_alert(tmp_path):
    async with playing(tmp_path, size=(80, 24)) as player:
        await begin(player)
        await player.resume()
        await player.until_it_stops()
        assert player.text.count("allow stale reads") == 1
        await player.make_move("reads n3 stale")
        assert [record.move.text for record in player.shift.live.session.operator.records] == ["reads n3 stale"]
        assert "space  run your move" in player.text


@pytest.mark.slow
async def test_a_hint_stops_a_running_shift_in_which_nothing_is_lost(tmp_path):
    async with playing(tmp_path, size=(80, 24)) as player:
        await begin(player)
        await player.resume()
        await player.frames(3)
        assert "h hint" in player.text.splitlines()[-1]
        await player.do("hint")
        assert "Europe can still read." in player.text
        assert player.shift.live.paused


@pytest.mark.parametrize("show", ["show: {}", ""])
@pytest.mark.slow
async def test_a_level_without_moves_does_not_ask_for_one(tmp_path, show):
    lines = [line for line in PRICES.splitlines() if not line.startswith(("moves:", "show:"))]
    async with playing(tmp_path) as player:
        await begin(player, "\n".join([*lines, show]))
        assert tr("display.task-watch") in player.text
        assert not any(word in player.text for word in ("MOVES", "ATTENTION", "type a move", ": command"))


@pytest.mark.slow
async def test_the_pager_is_a_drawer_where_the_level_has_no_side_panel(tmp_path):
    async with playing(tmp_path) as player:
        await begin(player)
        await player.do("pager")
        assert "PAGER" in player.text


async def until_the_alert(player, name, offer, seed=""):
    await player.app.switch_screen(ShiftScreen(find_level(name), offer, seed=seed))
    await player.look()
    await player.resume()
    while not player.shift.live.paused:
        await player.frames(1, 1_000_000)


@pytest.mark.slow
async def test_alert_banner_explains_an_ignored_pause_key(tmp_path):
    async with playing(tmp_path, size=(80, 24)) as player:
        await until_the_alert(player, "just-looking", "raft")
        await player.press("space")
        banner = "\n".join(player.text.splitlines()[:7])
        assert all(words in banner for words in map(tr, ("game.page", "game.already-paused")))
        await player.frames(1, 1_000_000)
        await player.resume()
        assert not player.shift.live.paused
        assert tr("game.already-paused") not in player.text


@pytest.mark.slow
async def test_the_hint_key_gives_a_hint_while_a_target_is_picked(tmp_path):
    async with playing(tmp_path, size=(80, 24)) as player:
        await until_the_alert(player, "two-out-of-three", "majority")
        await player.begin_move("route asia")
        assert "0  go home" in player.text
        await player.press("h")
        assert "HINT 1 OF" in player.text
        assert not player.shift.live.session.operator.records


@pytest.mark.slow
async def test_suggested_amounts_are_quarters_of_what_the_giver_holds(tmp_path):
    async with playing(tmp_path, size=(80, 24)) as player:
        await until_the_alert(player, "home-crowd", "escrow", "TEVO4")
        await player.begin_move("rebalance n1 n3")
        await player.press("tab", "tab", "tab")
        assert "n1 will send 159 to n3 and keep 54" in player.text
        assert player.shift.move_input.state.draft.candidates == ("53", "106", "159", "213")
        await player.press("escape")
        await player.type_command("rebalance n3 n1 ")
        assert "6 · 13 · 20 · 27" in player.text
