"""A run as an asciinema recording, version 2: the game's own screen, line by line as it changes.

One JSON line says the size, then each event is `[seconds, "o", what a terminal is sent]`. Lines that stay are not sent
again, so a quiet night is a small file.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator

from capgame.draw.canvas import Canvas, Run, changed
from capgame.draw.look import Look, Motion
from capgame.draw.shift import LEAST_HEIGHT, LEAST_WIDTH, draw_shift
from capgame.errors import BadInput, Problem
from capgame.report.film import Shot
from capgame.report.text import page
from capgame.telling.shift_view import ShiftView
from capgame.values.units import SECOND_US
from capgame.words import prose, say

SIZE = (120, 40)
MOST = (400, 200)
READ_S = 20.0  # how long the postmortem stands at the end: with an `idle_time_limit` players would cut it
CLEAR, RESET = "\x1b[2J\x1b[?25l", "\x1b[0m"
_SIZE = re.compile(r"([0-9]{1,4})x([0-9]{1,4})")


def size_of(text: str | None) -> tuple[int, int]:
    """`120x40`, as columns and rows."""
    if text is None:
        return SIZE
    found = _SIZE.fullmatch(text)
    size = (int(found[1]), int(found[2])) if found else (0, 0)
    if not (LEAST_WIDTH <= size[0] <= MOST[0] and LEAST_HEIGHT <= size[1] <= MOST[1]):
        expected = say("pages.a-size", most=f"{MOST[0]}x{MOST[1]}", least=f"{LEAST_WIDTH}x{LEAST_HEIGHT}")
        raise BadInput(Problem("--size", text, expected))
    return size


def cast(shot: Shot, size: tuple[int, int] = SIZE) -> str:
    head = {"version": 2, "width": size[0], "height": size[1], "title": prose(shot.level.title)}
    return "".join(f"{json.dumps(line, ensure_ascii=False)}\n" for line in (head, *_events(shot, size)))


def _events(shot: Shot, size: tuple[int, int]) -> Iterator[tuple[float, str, str]]:
    views = shot.views[shot.run.judged.services.index(shot.run.service)]
    motion, before = Motion(), Canvas(0, 0, Look().palette)
    for view in views:
        at = view.now / SECOND_US
        canvas = draw_shift(size, view, motion.frame(view, _look(view), at, 1.0))
        sent = "".join(_changed(canvas, before, y) for y in range(canvas.height))
        if sent:
            yield round(at, 3), "o", sent if before.height else CLEAR + sent
        before = canvas
    end = shot.result.virtual_s
    told = page(shot.run, shot.summary).split("\n")[: size[1] - 1]
    yield end, "o", f"{RESET}{CLEAR}\x1b[H" + "\r\n".join(told)
    yield end + READ_S, "o", RESET


def _look(view: ShiftView) -> Look:
    return Look(keys=(("capgame", f"play {view.level} --seed {view.seed.strip()}"),))


def _changed(canvas: Canvas, before: Canvas, y: int) -> str:
    """What a terminal must be sent of a row."""
    if y < before.height and canvas.same_line(y, before):
        return ""
    column, runs = changed(canvas.line_runs(y), before.line_runs(y) if y < before.height else ())
    return f"\x1b[{y + 1};{column + 1}H" + "".join(map(_run, runs))


def _run(run: Run) -> str:
    """Its style, always whole: a player may begin in the middle."""
    colours = [f"{ground};2;{_rgb(colour)}" for ground, colour in ((38, run.fg), (48, run.bg)) if colour]
    marks = [mark for mark, on in (("1", run.bold), ("4", run.underline), ("7", run.reverse)) if on]
    return f"\x1b[{';'.join(['0', *marks, *colours])}m{run.text}"


def _rgb(colour: str) -> str:
    return ";".join(str(int(colour[place : place + 2], 16)) for place in (1, 3, 5))
