"""Make the README's animation: `python .github/pictures/animate.py [REPLAY] [--out FILE]`.

By default it is the first level's night under Raft, above the same under a CRDT. A replay is simulated again and
verified instead. Each frame is the game's own shift screen. The result is one looping SVG. Most of a screen stays the
same from frame to frame, so each shape is written once for every stretch of frames in which it is visible. With
`--what-if`, the frames step along the dial of Overbooked.
"""

from __future__ import annotations

import argparse
import asyncio
import re
import tempfile
from collections import defaultdict
from collections.abc import Sequence
from itertools import groupby
from pathlib import Path

from capgame.errors import CapgameError
from capgame.game.headless import RunChoices, run_level
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.records.replay_file import BYTES_MAX
from capgame.records.share_code import read_replay_or_code
from capgame.records.verification import load_replay_level, verify
from capgame.render.canvas import Canvas
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_THEME
from capgame.report.asciicast import draw_frames
from capgame.report.capture import FrameRecorder
from capgame.report.svg import canvas_to_svg
from capgame.runtime.named_files import read_text
from capgame.tui.app.application import CapgameApp
from capgame.tui.debrief.what_if_screen import WhatIfScreen
from capgame.tui.preferences.options import PlayerOptions
from capgame.views.debrief.plays import measure_play
from capgame.views.debrief.what_if import WhatIf

FOLDER = Path(__file__).parent
SIZE = (100, 28)
FRAME_S = 0.125  # frames are recorded four times a second, so this is twice the game's speed
PANE_SIZE, PANE_ROWS = (80, 24), 19  # of each strategy's screen, and how much of the upper one is shown
FRAMES_PER_STOP = 6
COLOURS = DARK_THEME["foreground"], DARK_THEME["background"]
BACKGROUND = re.compile(r'<rect [^>]* fill="#\w+"/>')  # of a run of cells; must be drawn under the glyphs


def draw_both_strategies() -> list[str]:
    level, films = find_level("sold-out"), []
    for offer in ("raft", "crdt"):
        recorder = FrameRecorder(level)
        run = run_level(level, strategy=offer, hooks=recorder.hooks, begun=recorder.on_session_start)
        films.append([canvas for _, canvas in draw_frames(recorder.finish(run.result), PANE_SIZE)])
    frames = []
    for upper, lower in zip(*films, strict=True):
        canvas = upper.blank(upper.width, PANE_ROWS + lower.height - 1)
        canvas.paste(0, 0, upper)
        canvas.paste(0, PANE_ROWS, lower)
        frames.append(canvas_to_svg(canvas, *COLOURS))
    return frames


def draw_replay(replay_path: str) -> list[str]:
    """Return each frame of the replay as an SVG."""
    replay = read_replay_or_code(read_text(replay_path, "replay", BYTES_MAX), replay_path)
    recorder = FrameRecorder(load_replay_level(replay))
    captured = recorder.finish(verify(replay, recorder.on_session_start, recorder.hooks).result)
    return [canvas_to_svg(canvas, *COLOURS) for _, canvas in draw_frames(captured, SIZE)]


async def draw_dial(saves: Path) -> list[str]:
    """Return the frames of a what-if whose selection goes from a lost run to the earliest move, and back."""
    level = find_level("overbooked")
    what_if = WhatIf(level, RunChoices("crdt", level.seed, (), ("28s freeze n3",)), ["crdt"])
    measured = {choices: measure_play(level, choices, "") for choices in what_if.wanted()}
    app = CapgameApp(level, Progress(saves), options=PlayerOptions(ink=RenderMode.FULL), tutorial=False, skip_home=True)
    frames = []
    async with app.run_test(size=SIZE) as pilot:
        await pilot.pause()
        await app.push_screen(WhatIfScreen(what_if, measured, lambda *_: None))
        for key in ["left"] * what_if.position + ["right"] * what_if.position:
            await pilot.pause()
            frames += [canvas_to_svg(screenshot(app), *COLOURS)] * FRAMES_PER_STOP
            await pilot.press(key)
    return frames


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


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("replay", nargs="?")
    parser.add_argument("--out", type=Path)
    parser.add_argument("--what-if", action="store_true")
    options = parser.parse_args()
    try:
        with tempfile.TemporaryDirectory() as saves:
            if options.what_if:
                frames = asyncio.run(draw_dial(Path(saves)))
            else:
                frames = draw_replay(options.replay) if options.replay else draw_both_strategies()
    except CapgameError as error:
        parser.exit(error.exit_code, f"{error}\n")
    out = options.out or FOLDER / ("what-if.svg" if options.what_if else "play.svg")
    out.write_text(combine_frames(frames), encoding="utf-8", newline="\n")


if __name__ == "__main__":
    main()
