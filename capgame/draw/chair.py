"""The Other Chair: a claim, faults with prices, and the night that they make, machine by machine.

 CLAIM  Every answer is up to date.
 Raft with leader=n1, reads=lease.
 1 pause ◆   2 crash ◆◆   3 cut ◆◆   4 slow-clock ◆◆◆
YOUR FAULTS ──────────────────────────────────────── 5 of 7 ◆
◆◆◆          ·········╱ clock n1 ╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲
◆◆           ···············╱ cut n1 | all others ╲╱╲╱╲╱╲╱╲
THE NIGHT ────────────────────────────────────────── seed OWL
n1           ♛━━━━━━━━━━━━━━━━━━━━━━≠
n2           ─━━──━━─━━─━━──♛━━━━━━━┆     thick where customers were answered
             0:00────0:03────0:06────0:09────0:12
 BROKEN  6.1 s  a11 read k0=v19 from n1, although ...
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.draw.canvas import Canvas, Rect, Span
from capgame.draw.cells import clip, excerpt, width_of, wrap
from capgame.draw.look import Look
from capgame.draw.page import draw_page
from capgame.draw.score_page import star_spans
from capgame.draw.shift import TALL
from capgame.draw.time_axis import Axis, jagged
from capgame.telling.chair_view import STEP_US, ChairView, Lane, Outcome, PuzzleView, Survivor, TrackView
from capgame.values.units import SECOND_US, clock
from capgame.words import joined, say

LEFT, RIGHT = 14, 3  # columns beside the timeline
SAYS = 4  # rows at least for what became of the night
ROOMY = 14  # rows for faults and heads, where machines may stand apart
COINS_MOST = 4
MOODS = {"wrong": "wrong", "ok": "ok", "you": "you", "": "muted"}
STANDS = {"down": ("✕", " "), "paused": ("‖", "·")}


# ── where an instant stands


def column_at(width: int, duration: int, at: int) -> int:
    """Of a screen of this width."""
    return Axis(LEFT, width - LEFT - RIGHT, duration).column(min(at, duration))


def instant_at(width: int, duration: int, x: int) -> int:
    """What a click in this column means."""
    return max(0, min(duration, Axis(LEFT, width - LEFT - RIGHT, duration).instant(x)))


# ── the puzzle


def draw_chair(size: tuple[int, int], view: ChairView, look: Look) -> Canvas:
    """The whole screen."""
    return draw_page(size, f"{say('chair.title')}  {view.title}", look, lambda canvas: _puzzle(canvas, view))


def _puzzle(canvas: Canvas, view: ChairView) -> None:
    air = int(canvas.height >= TALL)
    canvas.right(canvas.width - 2, 0, *star_spans(canvas, view.stars), bg=canvas.palette.panel)
    y = _claim(canvas, 1 + air, view) + air
    y = _words(canvas, y, view) + air
    lanes = len(view.course.lanes)
    apart = 2 if canvas.height - y - SAYS - 2 * lanes > ROOMY else 1
    room = canvas.height - 1 - y - SAYS - 4 - lanes * apart - 2 * air
    y = _tracks(canvas, y, view, max(1, room)) + air
    y = _night(canvas, y, view, apart) + air
    y = _outcome(canvas, y, view.outcome, waiting=view.waiting)
    story, left = wrap(view.story, canvas.width - 3), canvas.height - 2 - y
    if canvas.height < TALL and (len(story) <= left or not view.tracks):  # at the foot, while there is room for it
        story = excerpt(view.story, canvas.width - 3, max(0, left))
        for row, line in enumerate(story, start=canvas.height - 1 - len(story)):
            canvas.put(1, row, line, canvas.palette.data)


def _claim(canvas: Canvas, y: int, view: ChairView) -> int:
    """What is to be made false, and who claims it; gives the row below."""
    paint = canvas.palette
    x = canvas.put(1, y, f" {say('chair.claim')} ", paint.background, paint.you, bold=True) + 1
    for line in wrap(view.claim, canvas.width - x - 1, 3):
        canvas.put(x, y, line, paint.text, bold=True)
        y += 1
    tall = canvas.height >= TALL
    for line in wrap(joined(*((view.story, view.runs[0]) if tall else view.runs)), canvas.width - 3, 6 if tall else 3):
        canvas.put(1, y, line, paint.data)
        y += 1
    return y


def _words(canvas: Canvas, y: int, view: ChairView) -> int:
    """What may be put on the timeline, by its key; gives the row below."""
    paint, x = canvas.palette, 1
    for place, word in enumerate(view.words, start=1):
        meta, hue = ("key", str(place)), paint.text if word.affordable else paint.dim
        parts = (
            Span(f" {place} ", paint.background, True, paint.you if word.affordable else paint.muted, meta),
            Span(f" {word.name} ", hue, meta=meta), Span(coins(word.price), paint.unanswered, meta=meta),
        )  # fmt: skip
        width = sum(width_of(part.text) for part in parts)
        if x > 1 and x + width >= canvas.width:
            x, y = 1, y + 1
        x = canvas.spans(x, y, *parts) + 3
    return y + 1


def coins(price: int) -> str:
    return "◆" * price if price <= COINS_MOST else f"{price}◆"


def _tracks(canvas: Canvas, y: int, view: ChairView, room: int) -> int:
    """A row for each fault, or as many as fit about the chosen one, and what that one does; gives the row below."""
    spent = say("chair.purse", spent=view.spent, purse=view.purse)
    canvas.rule(1, y, canvas.width - 2, say("chair.faults"), spent)
    if not view.tracks:
        return _aside(canvas, y + 1, say("chair.none-yet"))
    here = next(place for place, track in enumerate(view.tracks) if track.chosen)
    first = max(0, min(here - room // 2, len(view.tracks) - room))
    for place, track in enumerate(view.tracks[first : first + room], start=first):
        y += 1
        _track(canvas, y, view.duration, track, place)
    return _aside(canvas, y + 1, view.tracks[here].means)


def _aside(canvas: Canvas, y: int, text: str) -> int:
    """Under the timeline, or from the left edge where it is longer; gives the row below."""
    x, lines = LEFT if width_of(text) < canvas.width - LEFT else 1, wrap(text, canvas.width - 2) or [""]
    for row, line in enumerate(lines, y):
        canvas.put(x, row, line, canvas.palette.muted)
    return y + len(lines)


def _track(canvas: Canvas, y: int, duration: int, track: TrackView, place: int) -> None:
    """The fault from its beginning to its end, to be pulled along; by its last cell it is stretched."""
    paint = canvas.palette
    begins, ends = (column_at(canvas.width, duration, at) for at in (track.begins, track.ends))
    length = max(2, ends - begins)
    canvas.put(1, y, "▸" if track.chosen else " ", paint.you, bold=True)
    canvas.put(3, y, coins(track.price), paint.unanswered)
    canvas.put(LEFT, y, "·" * (canvas.width - LEFT - RIGHT), paint.faint)
    hue, ground = (paint.background, paint.you) if track.chosen else (paint.fault, paint.fault_band)
    canvas.put(begins, y, jagged(length), hue, ground)
    name = f" {track.label} "
    if width_of(name) + 2 <= length:
        canvas.put(begins + 1, y, name, hue if track.chosen else paint.text, ground, bold=True)
    else:
        after = begins + length if begins + length + width_of(name) < canvas.width else begins - width_of(name)
        canvas.put(after, y, name, paint.you if track.chosen else paint.text, bold=track.chosen)
    canvas.mark(Rect(1, y, canvas.width - 2, 1), ("fault", str(place)))
    canvas.mark(Rect(begins + length - 1, y, 1, 1), ("end", str(place)))


# ── the night


def _night(canvas: Canvas, y: int, view: ChairView, apart: int) -> int:
    """Every machine, with who led and who answered, and the axis; gives the row below."""
    canvas.rule(1, y, canvas.width - 2, say("chair.night"), say("chair.legend"))
    wrong = None if view.wrong_at is None else column_at(canvas.width, view.duration, view.wrong_at)
    for lane in view.course.lanes:
        y += apart
        _lane(canvas, y, view, lane)
        if wrong is not None:
            for between in range(y + 1 - apart, y):
                canvas.put(wrong, between, "┆", canvas.palette.wrong)
            guilty = lane.name == view.course.guilty
            canvas.put(wrong, y, "≠" if guilty else "┆", canvas.palette.wrong, bold=guilty)
    late = view.wrong_at is not None and view.wrong_at > view.duration
    said = "" if view.wrong_at is None else f"▲{say('chair.at-the-end') if late else clock(view.wrong_at)}"
    x = min(wrong or 0, canvas.width - 2 - width_of(said))
    _axis(canvas, y + 1, view.duration, range(x - 5, x + width_of(said) + 1) if said else range(0))
    canvas.put(x, y + 1, said, canvas.palette.wrong, bold=True)
    return y + 2


def _lane(canvas: Canvas, y: int, view: ChairView, lane: Lane) -> None:
    """A crown where it begins to lead, a ring where it steps down. A column shows what was so when it began."""
    canvas.put(3, y, clip(lane.name, LEFT - 4), canvas.palette.text)
    canvas.mark(Rect(1, y, LEFT - 1, 1), ("machine", lane.name))
    before = ""
    for x in range(LEFT, canvas.width - RIGHT + 1):
        look = instant_at(canvas.width, view.duration, x) // STEP_US
        if look >= len(lane.stood):
            break
        canvas.put(x, y, *_cell(canvas, lane.stood[look], before, answers=lane.answers[look]))
        before = lane.stood[look]


def _cell(canvas: Canvas, stood: str, before: str, *, answers: int) -> tuple[str, str]:
    paint = canvas.palette
    if stood in STANDS:
        first, then = STANDS[stood]
        return (then if stood == before else first), paint.fault
    if stood == "leads" and before != "leads":
        return "♛", paint.text
    if stood == "runs" and before == "leads":
        return "○", paint.text
    return "━" if answers else "─", paint.ok if stood == "leads" else paint.data if answers else paint.dim


def _axis(canvas: Canvas, y: int, duration: int, taken: range) -> None:
    """No time stands where the one of the wrong answer does."""
    paint, seconds = canvas.palette, duration // SECOND_US
    canvas.put(LEFT, y, "─" * (canvas.width - LEFT - RIGHT + 1), paint.faint)
    each = next(each for each in (1, 2, 3, 5, 10, 30, 60, 600) if seconds // each * 7 <= canvas.width - LEFT)
    for second in range(0, seconds, each):
        x = column_at(canvas.width, duration, second * SECOND_US)
        if x + 5 < canvas.width and x not in taken:
            canvas.put(x, y, clock(second * SECOND_US, tenths=False), paint.muted)


def _outcome(canvas: Canvas, y: int, outcome: Outcome, *, waiting: bool) -> int:
    """What became of it, the sentence of the first wrong answer first; gives the row below."""
    paint = canvas.palette
    hue = paint.muted if waiting else getattr(paint, MOODS[outcome.mood])
    x = canvas.put(1, y, f" {outcome.tag} ", paint.background, hue, bold=True) + 1
    for place, sentence in enumerate(outcome.sentences):
        for line in wrap(sentence, canvas.width - x - 2):
            if y < canvas.height - 1:
                canvas.put(x, y, line, paint.text if place == 0 else paint.data)
            y += 1
    return y


# ── which of them survives it


def survivors_page(width: int, found: Sequence[Survivor], look: Look, *, more: bool) -> Canvas:
    """A row for each strategy, and what the script did to it. `more` are still to come."""
    rows, told = list(_rows(width, found)), wrap(say("chair.table-told"), width - 4)
    canvas = look.canvas(width, len(told) + len(rows) + 3)
    paint = canvas.palette
    for y, line in enumerate(told, start=1):
        canvas.put(2, y, line, paint.data)
    for y, (name, tag, said) in enumerate(rows, start=len(told) + 2):
        canvas.put(2, y, clip(name, names_width(width)), paint.text, bold=True)
        x = canvas.put(names_width(width) + 3, y, tag, paint.wrong if said else paint.ok, bold=True)
        canvas.put(x + 2, y, said, paint.data)
    if more:
        canvas.put(2, canvas.height - 1, say("chair.table-more"), paint.muted)
    return canvas


def names_width(width: int) -> int:
    """Of a table of that width: two that differ in a knob are to be told apart."""
    return width * 3 // 8


def _rows(width: int, found: Sequence[Survivor]) -> Iterator[tuple[str, str, str]]:
    for one in found:
        name = f"{one.name} {one.knobs}".strip()
        if not one.wrong:
            yield name, say("chair.survives"), ""
            continue
        tag = say("chair.broke")
        for place, line in enumerate(wrap(one.wrong, width - names_width(width) - width_of(tag) - 6)):
            yield (name, tag, line) if place == 0 else ("", " " * width_of(tag), line)


# ── the road: every puzzle, and what was won


def draw_road(size: tuple[int, int], puzzles: Sequence[PuzzleView], here: int, look: Look) -> Canvas:
    return draw_page(size, say("chair.title"), look, lambda canvas: _road(canvas, puzzles, here))


def _road(canvas: Canvas, puzzles: Sequence[PuzzleView], here: int) -> None:
    paint, y = canvas.palette, 1 + (canvas.height >= TALL)
    won = sum(puzzle.stars for puzzle in puzzles)
    canvas.right(canvas.width - 2, 0, Span(f"★ {won}", paint.text, True), Span(f" / {3 * len(puzzles)}", paint.muted),
                 bg=paint.panel)  # fmt: skip
    for line in wrap(say("chair.told"), canvas.width - 3):
        canvas.put(1, y, line, paint.data)
        y += 1
    y += 1
    stories = max((len(wrap(one.closed or one.story, canvas.width - 3)) for one in puzzles), default=0)
    room = canvas.height - y - 2 - max(3, min(stories, 6))
    first = max(0, min(here - room // 2, len(puzzles) - room))
    for place, puzzle in enumerate(puzzles[first : first + room], start=first):
        _station(canvas, y, puzzle, place, here=place == here)
        y += 1
    told = (puzzles[here].closed or puzzles[here].story) if puzzles else ""
    for row, line in enumerate(wrap(told, canvas.width - 3, canvas.height - 2 - y), start=y + 1):
        canvas.put(1, row, line, paint.text)


def _station(canvas: Canvas, y: int, puzzle: PuzzleView, place: int, *, here: bool) -> None:
    paint = canvas.palette
    canvas.mark(Rect(1, y, canvas.width - 2, 1), ("puzzle", str(place)))
    if here:
        canvas.put(1, y, " ◉ ", paint.background, paint.you, bold=True)
    else:
        mark = "●" if puzzle.stars else "·" if puzzle.closed else "○"
        canvas.put(2, y, mark, paint.ok if puzzle.stars else paint.muted)
    hue = paint.you if here else paint.muted if puzzle.closed else paint.text
    canvas.put(5, y, clip(puzzle.title, 27), hue, bold=here)
    if puzzle.closed:
        return
    x = canvas.spans(33, y, *star_spans(canvas, puzzle.stars)) + 2
    canvas.put(x, y, clip(puzzle.claim, canvas.width - x - 1), paint.data)
