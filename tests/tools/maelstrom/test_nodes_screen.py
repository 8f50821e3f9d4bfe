"""The screen of `capgame test`, on synthetic recordings."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.render.glyphs import RenderMode
from capgame.render.state import RenderState
from capgame.tools import maelstrom
from capgame.tools.maelstrom.viewer.pages import PAGES, draw_maelstrom
from capgame.tools.maelstrom.viewer.screen import MaelstromScreen
from capgame.tools.maelstrom.viewer.state import MaelstromViewState
from capgame.tui.app.application import CapgameApp
from capgame.tui.preferences.options import PlayerOptions
from tests.support.players import ManualFrameClock, running
from tests.support.quotes import QuotableText, quote
from tests.tools.maelstrom.programs import Story, lost_in_a_cut


class Orders(list):
    def send(self, *order: str) -> None:
        self.append(" ".join(order))

    def has_ended(self) -> bool:
        return False


async def after_each(screen: MaelstromScreen, folder: Path, *keys: str) -> list[QuotableText]:
    app = CapgameApp(
        find_level("first-cut"),
        Progress(folder),
        options=PlayerOptions(ink=RenderMode.FULL),
        clock=ManualFrameClock(),
        home_screen=screen,
    )
    pages = []
    async with running(app) as player:
        for key in keys:
            await player.press(key)
            pages.append(player.text)
    return pages


@pytest.mark.slow
def test_pages_trace_a_wrong_answer_to_its_cause(tmp_path: Path) -> None:
    report = lost_in_a_cut(tmp_path).end()
    screen = MaelstromScreen(report.recording, report=report)
    why, at_the_cut, healed, messages, stderr, end, helped = asyncio.run(
        after_each(screen, tmp_path, "5", "1", "right_square_bracket", "3", "i", "1", "question_mark")
    )
    assert '{"type":"gossip","elements":[7]} ' + quote("nodes.lost-cut") in why
    assert "╱ " + tr("nodes.state-cut") in at_the_cut
    assert quote("nodes.fault-heal") in healed
    assert "╱ cut off" not in healed + end
    assert "n0 ✕ n1" in messages
    assert "nothing ?[2J new" in stderr
    assert quote("keys.heal-everything") in helped


@pytest.mark.slow
def test_keys_send_orders_and_toggle_active_faults(tmp_path: Path) -> None:
    story, orders = Story(tmp_path, "echo"), Orders()
    story.fault("cut", "n1")
    story.fault("pause", "n1")
    screen = MaelstromScreen(story.end().recording, orders)
    asyncio.run(after_each(screen, tmp_path, "C", "X", "tab", "C", "P", "S", "H", "left", "space", "E"))
    assert orders == ["cut n0 n1", "kill n0", "heal", "resume n1", "slow n1", "mend", "hold", "go", "finish"]


def test_map_shows_how_many_elements_each_node_holds(tmp_path: Path) -> None:
    recording = lost_in_a_cut(tmp_path).end().recording
    picture = draw_maelstrom(
        (80, 24), MaelstromViewState(maelstrom.MaelstromPlayback(recording), recording.now), RenderState()
    ).text()
    assert (picture.count(tr("nodes.holds", has=2, all=2)), picture.count(tr("nodes.holds", has=1, all=2))) == (2, 1)


@pytest.mark.sampled
@pytest.mark.parametrize("count", [1, 2, 9, 25, 200])
@pytest.mark.parametrize("size", [(80, 24), (200, 60), (20, 5)])
def test_every_page_is_drawn_for_any_cluster(count: int, size: tuple[int, int], tmp_path: Path) -> None:
    story = Story(tmp_path, plan=maelstrom.MaelstromPlan("unique-ids", ("./node",), maelstrom.node_names(count), count))
    story.fault("ring", *story.plan.nodes)
    story.message("n0", "lin-tso", type="ts")
    story.op(0, "generate", None, "宽")
    story.op(count - 1, "generate", None, "宽")
    report = story.end()
    trail = maelstrom.build_trail(report.recording, report.findings[0])
    for page in PAGES:
        scene = MaelstromViewState(
            maelstrom.MaelstromPlayback(report.recording),
            400_000,
            page,
            report=report,
            verdict=maelstrom.report_lines(report),
            trail=trail,
        )
        picture = QuotableText(draw_maelstrom(size, scene, RenderState(mode=RenderMode.ASCII)).text())
        assert picture.isascii()
        text = "\n".join(line.text for line in scene.text[: scene.text_rows])
        assert size[0] < 80 or quote("nodes.id-twice") in QuotableText(picture + text)


def test_ctrl_c_exits_the_maelstrom_screen(tmp_path: Path) -> None:
    """The app normally leaves this key to its home screen, because the editor copies with it."""
    screen = MaelstromScreen(Story(tmp_path, "echo").end().recording, Orders())
    app = CapgameApp(find_level("first-cut"), Progress(tmp_path), clock=ManualFrameClock(), home_screen=screen)

    async def pressed() -> int | None:
        async with running(app) as player:
            await player.press("ctrl+c")
            return app.return_code

    assert asyncio.run(pressed()) == 0
