"""Beside the text of a level: its mistakes, the map at the instant under the cursor, the script, how it ends when
nobody helps, and what the lint has to say. What there is no room for is left out from below, the mistakes last.

A mistake is `("line", "23:14")` to the mouse, and so is a finding of the lint.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

from capgame.draw.canvas import Canvas, Meta, Span
from capgame.draw.cells import clip, width_of, wrap
from capgame.draw.look import Look
from capgame.draw.map import draw_map
from capgame.draw.postmortem import draw_ceilings
from capgame.draw.regions import rows_least
from capgame.draw.shift import draw_keys
from capgame.draw.time_axis import draw_script, draw_served, script_rows
from capgame.errors import advised
from capgame.game.result import Result
from capgame.levels.guide import Help, Mistake
from capgame.levels.level import Level
from capgame.lint.tries import Finding, ending
from capgame.telling.postmortem_view import CeilingPart, reach_of
from capgame.telling.shift_view import ShiftView
from capgame.values.units import clock
from capgame.words import phrase, say

MAP_LEAST, MAP_MOST = 8, 20  # rows
ALONE_ROWS = 8  # what was served, how it ended, who could have served the rest


def draw_author(size: tuple[int, int], view: AuthorView, look: Look) -> Canvas:
    canvas = look.canvas(*size)
    width, y = canvas.width, 0
    if view.mistakes:
        y = _mistakes(canvas, y, view.mistakes, canvas.height // (3 if view.level else 1))
    if view.level is None:
        if not view.mistakes:
            canvas.put(0, 0, say("editor.reading"), canvas.palette.muted)
        return canvas
    script, lint = script_rows(view.level), _lint_lines(canvas, view.lint)
    free = canvas.height - y - script - ALONE_ROWS - len(lint) - 1
    least = max(MAP_LEAST, rows_least(tuple((region.name, region.nodes) for region in view.level.cluster.regions)))
    if free < least and view.lint.stale:
        lint = []  # it is about another text: the map goes first
    if free >= least or not lint:
        y = _map(canvas, y, min(MAP_MOST, max(least, free)), view, look)
    if view.whole is not None:
        part = look.canvas(width, 3)  # its first row is the last of the script, which is drawn over it
        draw_served(part, view.whole, 2)
        canvas.paste(0, y + script - 1, part)
    y = draw_script(canvas, 0, y, width, view.level, view.at)
    y = _alone(canvas, y + 2, view.alone)
    if lint:
        canvas.rule(0, y, width, say("editor.lint"), say("editor.lint-stale") if view.lint.stale else view.lint.says)
    for row, spans in enumerate(lint[1:], y + 1):
        canvas.spans(0, row, *spans)
    return canvas


def _mistakes(canvas: Canvas, y: int, mistakes: tuple[Mistake, ...], most: int) -> int:
    paint = canvas.palette
    canvas.rule(0, y, canvas.width, say("editor.mistakes-head"), say("editor.mistakes", count=len(mistakes)))
    y += 1
    for place, mistake in enumerate(mistakes):
        meta: Meta = ("line", f"{mistake.line}:{mistake.column}")
        lines = wrap(advised(f"{mistake.thing} {mistake.says}", mistake.advice), canvas.width - 6, 3)
        if place and y + len(lines) > most:
            canvas.put(6, y, say("screens.and-more", count=len(mistakes) - place), paint.muted)
            return y + 2
        canvas.right(4, y, Span(f"{mistake.line}", paint.fault, bold=True, meta=meta))
        for line in lines:
            canvas.put(6, y, line, paint.text if line is lines[0] else paint.data, meta=meta)
            y += 1
    return y + 1


def _map(canvas: Canvas, y: int, rows: int, view: AuthorView, look: Look) -> int:
    """As it is at the instant of the cursor; until that is known there is room for it."""
    when = clock(view.at, tenths=False)
    canvas.rule(0, y, canvas.width, say("editor.at", when=when), say("editor.alone-with", offer=view.offer))
    if view.scene is None:
        canvas.put(1, y + 1, say("editor.scene-waiting"), canvas.palette.muted)
    else:
        part = look.canvas(canvas.width, rows)
        draw_map(part, view.scene, look)
        canvas.paste(0, y + 1, part)
    return y + rows + 1


def _alone(canvas: Canvas, y: int, alone: Alone | None) -> int:
    if alone is None:
        return y
    paint = canvas.palette
    says = say("editor.alone-says", offer=alone.offer, says=alone.says)
    for line in wrap(says, canvas.width - 2, 2):
        canvas.put(1, y, line, paint.ok if alone.won else paint.data)
        y += 1
    draw_ceilings(canvas, 1, y, canvas.width - 2, alone.reach)
    return y + 4


def _lint_lines(canvas: Canvas, lint: LintView) -> list[tuple[Span, Span]]:
    """Every finding behind the name of its rule; an empty one for the head."""
    paint = canvas.palette
    lines = [(Span(""), Span(""))] if lint.says else []
    for finding in lint.findings:
        hue = paint.muted if finding.note else paint.unanswered
        for row, line in enumerate(wrap(phrase("{}: {}", finding.tried, finding.happened), canvas.width - 12, 4)):
            rule = "" if row else clip(finding.rule, 10)
            lines.append((Span(f"{rule:11}", hue, bold=True), Span(line, paint.data, meta=_place(finding))))
    return lines


def _place(finding: Finding) -> Meta | None:
    """Where in the file it is, if it says so."""
    parts = finding.where.rsplit(":", 2)
    return ("line", ":".join(parts[1:])) if len(parts) == 3 and parts[1].isdigit() else None


# ── Over the text of a level: its file, and whether it is saved and a level.


class Title(NamedTuple):
    """`mistakes` is None while the text is read for the first time."""

    name: str
    changed: bool
    new: bool
    mistakes: int | None
    another: bool = False  # whether there is a text that may take the place of this one


def draw_title(width: int, title: Title, look: Look) -> Canvas:
    canvas = look.canvas(width, 1)
    paint = canvas.palette
    canvas.fill(0, 0, width, 1, paint.panel)
    state = (
        Span("  " + say("editor.not-saved"), paint.unanswered)
        if title.changed
        else Span("  " + say("screens.new") if title.new else "", paint.muted)
    )
    other = Span("  " + say("editor.other-text") if title.another else "", paint.you, meta=("key", "ctrl+t"))
    canvas.spans(0, 0, Span(f" {clip(title.name, width // 3)}", paint.text, bold=True), state, other, bg=paint.panel)
    if title.mistakes is None:
        says = Span(say("editor.reading") + " ", paint.muted)
    elif title.mistakes:
        says = Span(say("editor.mistakes", count=title.mistakes) + " ", paint.fault, bold=True)
    else:
        says = Span(say("editor.valid") + " ", paint.ok)
    canvas.right(width - 1, 0, says, bg=paint.panel)
    return canvas


# ── Under the text of a level: what there is to say of the line, the words that fit at the cursor, the keys.
#
# A word is `("word", "route ")` to the mouse.

ROWS = 4


class Foot(NamedTuple):
    """`said` is about what the author has just done, and goes before all else."""

    said: str = ""
    mistake: Mistake | None = None  # in the line of the cursor
    help: Help = Help()


def draw_foot(width: int, foot: Foot, look: Look) -> Canvas:
    canvas = look.canvas(width, ROWS)
    paint = canvas.palette
    canvas.put(0, 0, "─" * width, paint.faint)
    if foot.said:
        text, hue = foot.said, paint.text
    elif foot.mistake is not None:
        wrong = foot.mistake
        text, hue = advised(f"{wrong.thing} {wrong.says}", wrong.advice), paint.fault
    else:
        text, hue = foot.help.says, paint.data
    words = "" if foot.said else foot.help.words
    lines = wrap(text, width - 2, 1 if words else 2)
    for row, line in enumerate(lines, 1):
        canvas.put(1, row, line, hue, bold=bool(foot.said))
    if words:
        x = canvas.put(1, 2, "tab", paint.you, bold=True, meta=("key", "tab")) + 1
        for word in words:
            shown = clip(word.strip(), 40)
            if x + width_of(shown) + 2 > width:
                canvas.put(x, 2, "…", paint.muted)
                break
            x = canvas.put(x, 2, shown, paint.text, meta=("word", word)) + 2
        if foot.help.like:
            canvas.put(x, 2, say("editor.for-example"), paint.muted)
    keys = look.canvas(width, 1)
    draw_keys(keys, look.keys)
    canvas.paste(0, ROWS - 1, keys)
    return canvas


# ── What an author sees beside the text of a level: what it means, and what is wrong with it.


@dataclass(frozen=True, slots=True)
class Alone:
    """How the shift ends when nobody helps."""

    offer: str
    says: str  # "lost: uptime 71% of 89% promised"
    won: bool
    reach: tuple[CeilingPart, ...]  # who could have served the rest


@dataclass(frozen=True, slots=True)
class LintView:
    """What the lint has to say, the last time that it was asked."""

    findings: tuple[Finding, ...] = ()
    says: str = ""  # how far it is, or how it ended
    stale: bool = False  # the text has changed since


@dataclass(frozen=True, slots=True)
class AuthorView:
    """`level` is the last text that was one, and `at` the instant that the cursor is about."""

    level: Level | None = None
    mistakes: tuple[Mistake, ...] = ()
    at: int = 0
    offer: str = ""  # what it is played with
    scene: ShiftView | None = None  # that instant, if nobody helps
    whole: ShiftView | None = None  # the last one
    alone: Alone | None = None
    lint: LintView = LintView()


def alone_view(result: Result) -> Alone:
    return Alone(result.offer, ending(result), result.won, reach_of(result))
