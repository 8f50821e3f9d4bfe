"""Make the README's animation from a replay: `python .github/pictures/animate.py [REPLAY] [--out FILE]`.

The replay is simulated again and verified, and each frame is the game's own shift screen. The result is one looping
SVG. Most of a screen stays the same from frame to frame, so each shape is written once for every stretch of frames in
which it is visible. With `--what-if`, the frames step along the dial of Overbooked instead.
"""

from __future__ import annotations

import argparse
import re
from collections import defaultdict
from collections.abc import Sequence
from itertools import groupby
from pathlib import Path

from capgame.errors import CapgameError
from capgame.game.headless import RunChoices
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.replay_file import BYTES_MAX
from capgame.records.share_code import read_replay_or_code
from capgame.records.verification import load_replay_level, verify
from capgame.render.debrief.what_if import draw_what_if
from capgame.render.palette import DARK_THEME
from capgame.render.state import RenderState
from capgame.report.asciicast import draw_frames
from capgame.report.capture import FrameRecorder
from capgame.report.svg import canvas_to_svg
from capgame.runtime.named_files import read_text
from capgame.views.debrief.plays import measure_play
from capgame.views.debrief.what_if import WhatIf

FOLDER = Path(__file__).parent
REPLAY = FOLDER.parents[1] / "saves" / "reference" / "two-out-of-three.capreplay"
SIZE = (100, 28)
FRAME_S = 0.125  # frames are recorded four times a second, so this is twice the game's speed
FRAMES_PER_STOP = 6
COLOURS = DARK_THEME["foreground"], DARK_THEME["background"]
BACKGROUND = re.compile(r'<rect [^>]* fill="#\w+"/>')  # of a run of cells; must be drawn under the glyphs


def draw_replay(replay_path: str) -> list[str]:
    """Return each frame of the replay as an SVG."""
    replay = read_replay_or_code(read_text(replay_path, "replay", BYTES_MAX), replay_path)
    recorder = FrameRecorder(load_replay_level(replay))
    captured = recorder.finish(verify(replay, recorder.on_session_start, recorder.hooks).result)
    return [canvas_to_svg(canvas, *COLOURS) for _, canvas in draw_frames(captured, SIZE)]


def draw_dial() -> list[str]:
    """Return the frames of a what-if whose selection goes from a lost run to the earliest move, and back."""
    level = find_level("overbooked")
    what_if = WhatIf(level, RunChoices("crdt", level.seed, (), ("28s freeze n3",)), ["crdt"])
    measured = {choices: measure_play(level, choices, "") for choices in what_if.wanted()}
    state = RenderState(
        keys=(("↑↓", tr("whatif.key-decision")), ("←→", tr("whatif.key-turn")), ("↵", tr("keys.watch")))
    )
    frames = []
    for position in (*range(what_if.position, 0, -1), *range(what_if.position)):
        what_if.turn_to(position)
        frames += [canvas_to_svg(draw_what_if(SIZE, what_if, measured, state), *COLOURS)] * FRAMES_PER_STOP
    return frames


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
    parser.add_argument("replay", nargs="?", default=str(REPLAY))
    parser.add_argument("--out", type=Path)
    parser.add_argument("--what-if", action="store_true")
    options = parser.parse_args()
    try:
        frames = draw_dial() if options.what_if else draw_replay(options.replay)
    except CapgameError as error:
        parser.exit(error.exit_code, f"{error}\n")
    out = options.out or FOLDER / ("what-if.svg" if options.what_if else "play.svg")
    out.write_text(combine_frames(frames), encoding="utf-8", newline="\n")


if __name__ == "__main__":
    main()
