"""Draws the README's pictures: `python .github/pictures/animate.py`. It needs the `test` extra.

Each frame is a screenshot of the game, played by keys on the tests' clock. Most of a screen stays the same from frame
to frame, so each shape is written once for every stretch of frames in which it is visible.
"""

from __future__ import annotations

import asyncio
import math
import re
import sys
import tempfile
from collections import defaultdict
from collections.abc import Sequence
from itertools import groupby
from pathlib import Path

from capgame.analyses.measuring import measure_play
from capgame.analyses.reruns.steps import finish
from capgame.analyses.what_if import WhatIf
from capgame.game.headless import RunChoices, run_level
from capgame.game.runs import PlannedRun
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.render.canvas import Canvas
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_THEME
from capgame.render.report.svg import canvas_to_svg
from capgame.tui.app.application import CapgameApp
from capgame.tui.debrief.what_if_screen import WhatIfScreen
from capgame.tui.drill.screen import DrillScreen
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.preferences.options import PlayerOptions

FOLDER = Path(__file__).parent
sys.path.insert(0, str(FOLDER.parents[1]))

from tests.support.players import Player, playing  # noqa: E402

README = FOLDER.parents[1] / "README.md"
SIZE = (100, 26)
DRILL_SIZE = (112, 34)
FRAME_S = 0.25
FILMED_UNTIL_US = 9_000_000  # of the drill's shift, whose fault begins at 3 s
OPTIONS = PlayerOptions(ink=RenderMode.FULL, kernel="stepped", prepares_rewind=False, prepares_result=False)
COLOURS = DARK_THEME["foreground"], DARK_THEME["background"]
BACKGROUND = re.compile(r'<rect [^>]* fill="#\w+"/>')  # of a run of cells; must be drawn under the glyphs


class Film:
    def __init__(self, player: Player) -> None:
        self.player = player
        self.frames: list[str] = []

    def hold(self, seconds: float) -> None:
        self.frames += [canvas_to_svg(screenshot(self.player.app), *COLOURS)] * round(seconds / FRAME_S)

    async def press(self, *keys: str, seconds: float = 0) -> None:
        await self.player.press(*keys)
        self.hold(seconds)

    async def hold_table(self, seconds: float) -> None:
        app = self.player.app
        await self.player.until(lambda: isinstance(app.screen, DrillScreen) and app.screen.result is not None)
        await self.player.until(lambda: all(worker.is_finished for worker in app.workers))
        await self.player.look()
        self.hold(seconds)

    async def run(self, ticks_per_frame: int, until_us: float = math.inf) -> None:
        """Film until the clock stops."""
        shift = self.player.shift
        while self.player.app.screen is shift and shift.live.running and shift.live.session.now < until_us:
            self.hold(FRAME_S)
            await self.player.frames(ticks_per_frame)


async def draw_play(saves: Path) -> list[str]:
    """Film the README's drill: a design fails a scenario, is watched failing, is changed, and passes."""
    (text,) = re.findall(r"```yaml\n(.*?)```", README.read_text(encoding="utf-8"), re.DOTALL)
    level = load_text(text, "any-region.yaml")
    async with playing(
        saves, size=DRILL_SIZE, level=level, options=OPTIONS, skip_home=True, chosen=False, projected=True
    ) as player:
        film = Film(player)
        await film.press("2", seconds=2)  # raft
        await film.press("enter")
        await film.hold_table(5)
        await film.press("o")
        while player.shift.live.session.now < FILMED_UNTIL_US:
            if not player.shift.live.running:
                await player.frames(45)  # a page flashes, and ignores keys at first
                await film.press("space")
            await film.run(5, until_us=FILMED_UNTIL_US)
        await player.until_it_is_over()
        await film.press("escape")
        await film.hold_table(1)
        for key in "right", "+", "+", "right", "+":
            await film.press(key, seconds=0.75)
        await film.press("enter")
        await film.hold_table(6)
    return film.frames


async def draw_account(saves: Path) -> list[str]:
    """Return the result of the run that the README's command repeats."""
    level = find_level("overbooked")
    result = run_level(level, strategy="crdt", moves=["24s freeze n3"]).result
    async with playing(saves, size=SIZE, level=level, options=OPTIONS, skip_home=True) as player:
        await player.end_with(result)
        await player.until_analysed()
        film = Film(player)
        film.hold(FRAME_S)
    return film.frames


async def draw_what_if(saves: Path) -> list[str]:
    """Film the what-if as the selection goes from a lost run to the earliest move, and back."""
    level = find_level("overbooked")
    what_if = WhatIf(PlannedRun(level, RunChoices("crdt", level.seed, (), ("28s freeze n3",))), ["crdt"])
    measured = {choices: finish(measure_play(PlannedRun(level, choices), "")) for choices in what_if.wanted()}
    async with playing(saves, size=SIZE, level=level, options=OPTIONS, skip_home=True) as player:
        film = Film(player)
        await player.app.push_screen(WhatIfScreen(what_if, measured, lambda *_: None))
        for key in ["left"] * what_if.position + ["right"] * what_if.position:
            await film.press(key, seconds=0.75)
    return film.frames


async def draw_playground(saves: Path) -> list[str]:
    async with playing(saves, size=SIZE, options=OPTIONS, home=True) as player:
        film = Film(player)
        await film.press("b")
        await player.until(lambda: isinstance(player.app.screen, PlaygroundScreen))
        for keys in "3w", "c", "1w", "3r", "h":
            await film.press(*keys)
            await film.run(4)
            film.hold(2)
    return film.frames


def screenshot(app: CapgameApp) -> Canvas:
    canvas = app.appearance.canvas(*app.size)
    for y, strip in enumerate(app.screen._compositor.render_strips()):
        x = 0
        for text, style, _ in strip:
            fg, bg = (colour and colour.get_truecolor().hex for colour in (style.color, style.bgcolor))
            x = canvas.put(x, y, text, fg, bg, bold=bool(style.bold))
    return canvas


def combine_frames(frames: Sequence[str]) -> str:
    """Return one SVG that shows the frames in a loop. A viewer without animation shows the middle frame."""
    opening, backdrop, *_ = frames[0].splitlines()
    shown_in: dict[str, list[int]] = defaultdict(list)
    for index, frame in enumerate(frames):
        for shape in frame.splitlines()[2:-1]:
            shown_in[shape].append(index)
    groups: dict[tuple[bool, tuple[int, ...]], list[str]] = defaultdict(list)
    for shape, indices in shown_in.items():
        is_background = BACKGROUND.fullmatch(shape)
        groups[not is_background, tuple(indices)].append(shape)
    body = [animated_group(shapes, set(indices), len(frames)) for (_, indices), shapes in sorted(groups.items())]
    return "\n".join([opening, backdrop, *body, "</svg>", ""])


def animated_group(shapes: Sequence[str], visible: set[int], frame_count: int) -> str:
    def display(index: int) -> str:
        return "inline" if index in visible else "none"

    if len(visible) == frame_count:
        return "".join(shapes)
    changes = [next(indices) for _, indices in groupby(range(frame_count), display)]
    values, times = ";".join(map(display, changes)), ";".join(f"{index / frame_count:.4g}" for index in changes)
    return (
        f'<g display="{display(frame_count // 2)}"><animate attributeName="display" values="{values}" '
        f'keyTimes="{times}" calcMode="discrete" dur="{frame_count * FRAME_S:g}s" repeatCount="indefinite"/>'
        f"{''.join(shapes)}</g>"
    )


def write_picture(name: str, svg: str) -> None:
    (FOLDER / f"{name}.svg").write_text(svg, encoding="utf-8", newline="\n")


def main() -> None:
    pictures = {"play": draw_play, "account": draw_account, "what-if": draw_what_if, "playground": draw_playground}
    for name, draw in pictures.items():
        with tempfile.TemporaryDirectory() as saves:
            frames = asyncio.run(draw(Path(saves)))
        write_picture(name, combine_frames(frames) if len(frames) > 1 else frames[0])


if __name__ == "__main__":
    main()
