"""Export of a run as an asciinema (version 2) recording of the shift screen.

The first JSON line gives the size; each further line is an event `[seconds, "o", terminal output]`. Only changed rows
are sent, which keeps the file small.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator

from capgame.errors import BadInput, Problem
from capgame.i18n import in_level_words, tr, tr_prose
from capgame.render.animation import Animator
from capgame.render.canvas import Canvas, StyledRun, diff_runs
from capgame.render.report.capture import CapturedRun
from capgame.render.screen import MIN_HEIGHT, MIN_WIDTH
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.runtime.file_kinds import checksum_label, with_checksum
from capgame.values.units import SECOND_US

DEFAULT_SIZE = (120, 40)
MAX_SIZE = (400, 200)
DEBRIEF_HOLD_S = 20.0  # how long a page of the debrief stays on screen; `idle_time_limit` would shorten it
CLEAR = "\x1b[2J\x1b[?25l"
SHOW_CURSOR = "\x1b[?25h"
RESET = "\x1b[0m"
_SIZE_PATTERN = re.compile(r"([0-9]{1,4})x([0-9]{1,4})")


def parse_size(text: str | None) -> tuple[int, int]:
    """Parse a size such as `120x40` into `(columns, rows)`. Raise `BadInput` if it is malformed or out of range."""
    if text is None:
        return DEFAULT_SIZE
    match = _SIZE_PATTERN.fullmatch(text)
    size = (int(match[1]), int(match[2])) if match else (0, 0)
    if not (MIN_WIDTH <= size[0] <= MAX_SIZE[0] and MIN_HEIGHT <= size[1] <= MAX_SIZE[1]):
        expected = tr("pages.a-size", most=f"{MAX_SIZE[0]}x{MAX_SIZE[1]}", least=f"{MIN_WIDTH}x{MIN_HEIGHT}")
        raise BadInput(Problem("--size", text, expected))
    return size


@in_level_words
def asciicast(captured: CapturedRun, size: tuple[int, int] = DEFAULT_SIZE) -> str:
    title = tr_prose(captured.level.title)
    header = {"version": 2, "width": size[0], "height": size[1], "title": title, "generator": checksum_label()}
    lines = (header, *_output_events(captured, size))
    return with_checksum("".join(f"{json.dumps(line, ensure_ascii=False)}\n" for line in lines))


def draw_frames(captured: CapturedRun, size: tuple[int, int]) -> Iterator[tuple[float, Canvas]]:
    """Yield the shift screen at each recorded frame, with its time in seconds."""
    animator, state = Animator(), RenderState(keys=(("capgame", captured.play_arguments),))
    for view in captured.views[captured.run.judged.services.index(captured.run.service)]:
        at = view.now / SECOND_US
        yield at, draw_shift(size, view, animator.frame(view, state, at, 1.0))


def _output_events(captured: CapturedRun, size: tuple[int, int]) -> Iterator[tuple[float, str, str]]:
    previous = Canvas(0, 0, RenderState().palette)
    for at, canvas in draw_frames(captured, size):
        output = "".join(_row_update(canvas, previous, y) for y in range(canvas.height))
        if output:
            yield round(at, 3), "o", output if previous.height else CLEAR + output
        previous = canvas
    end = captured.result.virtual_s
    lines, rows = captured.text.rstrip().split("\n"), size[1] - 1
    for first in range(0, len(lines), rows):  # the last page is filled up with lines of the one before
        yield end, "o", f"{RESET}{CLEAR}\x1b[H" + "\r\n".join(lines[: first + rows][-rows:])
        end += DEBRIEF_HOLD_S
    yield end, "o", f"{RESET}{SHOW_CURSOR}\r\n"


def _row_update(canvas: Canvas, previous: Canvas, y: int) -> str:
    """Return the escape sequences that update row `y`, or "" if it is unchanged."""
    if y < previous.height and canvas.same_line(y, previous):
        return ""
    column, runs = diff_runs(canvas.line_runs(y), previous.line_runs(y) if y < previous.height else ())
    return f"\x1b[{y + 1};{column + 1}H" + "".join(map(_to_ansi, runs))


def _to_ansi(run: StyledRun) -> str:
    """Return the run with its complete style, because playback may start anywhere."""
    colours = [f"{layer};2;{_rgb_parameters(colour)}" for layer, colour in ((38, run.fg), (48, run.bg)) if colour]
    marks = [mark for mark, on in (("1", run.bold), ("4", run.underline), ("7", run.reverse)) if on]
    return f"\x1b[{';'.join(['0', *marks, *colours])}m{run.text}"


def _rgb_parameters(colour: str) -> str:
    return ";".join(str(int(colour[offset : offset + 2], 16)) for offset in (1, 3, 5))
