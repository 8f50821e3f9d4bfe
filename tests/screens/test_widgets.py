"""Forms, lists and scrolling pages, by keys and by mouse, in each render mode."""

from dataclasses import replace

import pytest
from textual import events
from textual.widgets import Input

from capgame.i18n import tr, using_language
from capgame.levels.template import new_level_text
from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.own_levels import register_own_level
from capgame.playground.state import PlaygroundState
from capgame.render.glyphs import RenderMode
from capgame.sim.nemesis.kinds import TargetKind
from capgame.tools.maelstrom import VerdictLine
from capgame.tools.maelstrom.viewer.screen import MaelstromScreen
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.playground.fault_form import TO_THE_END, FaultForm
from capgame.tui.playground.form import FormState
from capgame.tui.playground.form_screen import FormScreen
from capgame.tui.playground.my_levels_screen import MyLevelsScreen
from capgame.tui.playground.target_text import describe_target
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.terminal.capabilities import Platform
from tests.support.players import playing
from tests.support.quotes import quote
from tests.tools.maelstrom.programs import lost_in_a_cut

SMALL = (80, 24)
STATE = PlaygroundState(level_text_from_form({}))
pytestmark = pytest.mark.slow


def options(**changes):
    return PlayerOptions(**{"ink": RenderMode.FULL, "kernel": "stepped", "prepares_rewind": False} | changes)


async def open_fault_form(player, **answers):
    """Open the form, and return its state and the list that receives submitted answers."""
    state = FormState(FaultForm(STATE.text, STATE.config.topology, "1s", leader_role="leader"), answers)
    submitted = []
    await player.app.push_screen(FormScreen(state, submitted.append, player.app.pop_screen))
    await player.until(lambda: player.app.focused is not None)
    return state, submitted


def reversed_text(player):
    strips = player.app.screen._compositor.render_strips()
    return [segment.text.strip() for strip in strips for segment in strip if segment.style and segment.style.reverse]


async def test_keys_typed_in_one_burst_reach_the_fields_in_order(tmp_path):
    async with playing(tmp_path, size=SMALL, won=True) as player:
        _, submitted = await open_fault_form(player)
        for key in (*"pause", "down", *"n3", "down", *"49", "backspace", "s", "enter"):
            player.app.post_message(events.Key(key, key if len(key) == 1 else None))
        await player.until(lambda: submitted)
        assert submitted[0].items() >= {"fault": "pause", "where": "n3", "at": "4s"}.items()


async def test_arrows_step_through_suggestions_until_the_text_is_edited(tmp_path):
    async with playing(tmp_path, size=SMALL, won=True) as player:
        state, _ = await open_fault_form(player)
        await player.press("down", "right")
        assert state.answers["where"] == "n1 | *"
        await player.press("end", "left", "left", "left")
        await player.type_text("n2 ")
        assert state.answers["where"] == "n1 n2 | *"
        assert "cuts n1 and n2 off" in player.text


async def test_choices_open_as_a_list_by_key_and_by_click(tmp_path):
    async with playing(tmp_path, size=SMALL, won=True) as player:
        state, submitted = await open_fault_form(player)
        await player.press("down", "space", "down", "down", "enter")
        await player.until(lambda: isinstance(player.app.focused, Input))
        assert (state.answers["where"], submitted) == ("n2 | *", [])
        await player.press("space", "escape")
        await player.until(lambda: isinstance(player.app.focused, Input))
        await player.click_at(player.where("▼"))
        await player.until(lambda: "disk-full" in player.text)
        await player.click("pause")
        await player.until(lambda: state.answers["fault"] == "pause")
        await player.click(tr("sandbox.do-it"))
        assert [answers["where"] for answers in submitted] == ["leader"]


async def test_text_from_outside_stays_text_and_is_kept_unless_edited(tmp_path):
    async with playing(tmp_path, size=SMALL, won=True) as player:
        state, _ = await open_fault_form(player, say="[b]a\n\x1b[31mb", where="[/x]")
        assert "[b]a ?[31mb" in player.text
        await player.press("down", "space", "escape", "up", "up")
        assert state.answers["say"] == "[b]a\n\x1b[31mb"
        await player.until(lambda: player.app.focused.parent.name == "say")
        player.app.post_message(events.Paste("\x1b[2Jpasted\nsecond line"))
        await player.until(lambda: state.answers["say"] == "?[2Jpasted")


async def test_a_translated_choice_keeps_its_meaning(tmp_path):
    with using_language("zh_CN"):
        async with playing(tmp_path, size=SMALL, won=True, options=options(language="zh_CN")) as player:
            state, _ = await open_fault_form(player, **{"for": "30s"})
            await player.press("down", "down", "down", "right")
            assert str(TO_THE_END) in player.text
            assert "for:" not in state.form.updated_text(state.answers).partition("faults")[2]


@pytest.mark.parametrize("ink", [RenderMode.LINE, RenderMode.ASCII])
async def test_without_colour_the_current_field_and_row_stand_out(tmp_path, ink):
    async with playing(tmp_path, size=SMALL, won=True, options=options(ink=ink)) as player:
        await open_fault_form(player)
        assert "cut" in reversed_text(player)
        await player.press("down", "space", "down")
        assert "n1 | *" in reversed_text(player)
        assert "cut" not in reversed_text(player)
        assert player.text.isascii() == (ink is RenderMode.ASCII)
        await player.do("settings")
        await player.press("down")
        assert any(tr("settings.language") in text for text in reversed_text(player))
        assert player.text.isascii() == (ink is RenderMode.ASCII)


async def test_a_long_list_follows_its_highlight_and_a_second_click_chooses(tmp_path):
    async with playing(tmp_path, size=SMALL, won=True) as player:
        for number in range(30):
            file = tmp_path / f"level-{number}.yaml"
            file.write_text(new_level_text(file.stem))
            register_own_level(player.app.progress, file, file.stem)
        await player.do("my_levels")
        screen = player.app.screen
        await player.press("end", "k")
        assert screen.rows.index == 28
        row = next(y for y, line in enumerate(player.text.splitlines()) if "▸" in line)
        await player.click_at((10, row - 3))
        assert (player.app.screen, screen.rows.index) == (screen, 25)
        await player.click_at((20, row - 3))
        await player.until(lambda: isinstance(player.app.screen, BriefingScreen))


@pytest.mark.parametrize("desktop", [True, False])
async def test_an_empty_list_offers_a_command_only_where_there_is_a_shell(tmp_path, desktop):
    async with playing(tmp_path, size=SMALL, won=True, platform=Platform(desktop=desktop)) as player:
        await player.do("my_levels")
        await player.press("down", "pagedown", "enter")
        await player.do("unlist")
        assert isinstance(player.app.screen, MyLevelsScreen)
        assert ("capgame new" in player.text) == desktop


async def test_a_page_scrolls_to_its_end_and_needs_the_minimum_size(tmp_path):
    async with playing(tmp_path, size=SMALL, won=True) as player:
        await player.do("help")
        await player.until(lambda: tr("keys.scroll") in player.text.splitlines()[-1])
        assert quote("help.settle-word") not in player.text
        await player.press("end")
        assert quote("help.settle-word") in player.text
        await player.resize(60, 20)
        await player.until(lambda: "80x24" in player.text)
        await player.resize(120, 90)
        await player.until(lambda: tr("keys.scroll") not in player.text.splitlines()[-1])
        assert quote("keyhelp.paste") in player.text


@pytest.mark.parametrize(
    ("kind", "target", "meaning"),
    [
        (TargetKind.CUT, "leader | *", "cuts the current leader off from all other machines"),
        (TargetKind.CUT, "us | eu", "cuts region us off from region eu"),
        (TargetKind.CUT, "n1 | n2 | n3", "splits the network into 3 isolated groups"),
        (TargetKind.CUT, "* -/> n1", "blocks messages from all other machines to n1, but not the other way"),
        (TargetKind.CUT, "n1 ~n2~ n3", "cuts n1 off from n3; both still reach n2"),
        (TargetKind.CUT, "n1 |", ""),
        (TargetKind.LINK, "n1 -> n2", "messages from n1 to n2 only"),
        (TargetKind.MACHINES, "holder", "the current lock holder"),
        (TargetKind.MACHINES, "n1 n2", ""),
    ],
)
def test_a_target_is_explained_in_words(kind, target, meaning):
    assert describe_target(kind, target, STATE.config.topology) == meaning


@pytest.mark.parametrize("size", [SMALL, (120, 40)], ids=str)
async def test_a_briefing_that_does_not_fit_scrolls_to_its_contract(tmp_path, size):
    async with playing(tmp_path, size=size, won=True) as player:
        await player.app.switch_screen(screen := BriefingScreen(player.app.campaign))
        screen.plan.briefing = replace(screen.plan.briefing, novelties=(("novelty", "text"),) * 40)
        await player.press("tab")
        assert tr("keys.scroll") in player.text.splitlines()[-1]
        assert quote("screens.pay-with") not in player.text
        await player.do("hint")
        await player.press(*["pagedown"] * 5)
        assert quote("screens.pay-with") in player.text
        assert tr("screens.hint-of", number=1, most=len(screen.plan.chooser.hints)) in player.text
        await player.press("escape", "escape")
        assert "novelty" not in player.text


async def test_a_long_verdict_scrolls_and_starts_at_the_top_again(tmp_path):
    (folder := tmp_path / "nodes").mkdir()
    report = lost_in_a_cut(folder).end()
    async with playing(tmp_path, size=SMALL, won=True) as player:
        await player.app.switch_screen(screen := MaelstromScreen(report.recording, report=report))
        screen.scene.verdict = [VerdictLine("", f"row {number}.") for number in range(50)]
        await player.do("page('verdict')")
        await player.press("down")
        assert "row 0." not in player.text
        assert "row 1." in player.text
        await player.press(*["pagedown"] * 3)
        assert "row 49." in player.text
        await player.do("page('map')")
        assert "row 49." not in player.text
        await player.do("page('verdict')")
        assert "row 0." in player.text


@pytest.mark.parametrize("key", ["space", "right", "down", "enter"])
async def test_a_key_typed_ahead_waits_for_the_form(tmp_path, key):
    async with playing(tmp_path, size=SMALL, won=True) as player:
        for name in ("b", "F", key):
            player.app.post_message(events.Key(name, None))
        await player.look()
        assert isinstance(player.app.screen, FormScreen) is (key != "enter")
