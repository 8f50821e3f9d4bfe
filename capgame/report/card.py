"""A run as a picture for a link or a chat: 1200 by 630, what it came to, and how both budgets went."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import accumulate

from capgame.draw.cells import clip_middle, width_of
from capgame.draw.palette import NIGHT
from capgame.game.result import OneSecond, Result
from capgame.game.score import Outcome
from capgame.records.chat import ENDINGS, STARS_MOST
from capgame.report.film import Shot, standings
from capgame.report.html import escaped
from capgame.report.text import percent
from capgame.values.units import WHOLE_PPM
from capgame.words import prose, say

WIDTH, HEIGHT, EDGE = 1200, 630, 64
CODE_MOST = 190  # characters that can be read off a picture
LINE = 95
SANS = "system-ui, -apple-system, 'Segoe UI', 'DejaVu Sans', 'Noto Sans CJK SC', 'PingFang SC', sans-serif"
MONO = "ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace"
STAR = "M0-20 6-7 20-6 9 4 13 18 0 10-13 18-9 4-20-6-6-7Z"


def card(shot: Shot) -> str:
    ground = f'<rect width="{WIDTH}" height="{HEIGHT}" fill="{NIGHT.background}"/>'
    parts = [*_words(shot), *_stars(shot.result), *_budgets(shot), *_served(shot.result.timeline), *_foot(shot)]
    size = f'viewBox="0 0 {WIDTH} {HEIGHT}" width="{WIDTH}" height="{HEIGHT}"'
    head = f'<svg xmlns="http://www.w3.org/2000/svg" {size} font-family="{SANS}">'
    return "\n".join([head, ground, *parts, "</svg>", ""])


def _text(x: float, y: float, words: str, size: float, fill: str = NIGHT.text, **more: str) -> str:
    rest = "".join(f' {name.replace("_", "-")}="{value}"' for name, value in more.items())
    return f'<text x="{x:g}" y="{y:g}" font-size="{size:g}" fill="{fill}"{rest}>{escaped(words)}</text>'


def _words(shot: Shot) -> Iterator[str]:
    result, title = shot.result, clip_middle(prose(shot.level.title), 40, 20)
    yield _text(EDGE, 88, "capgame", 26, NIGHT.ok, font_weight="700")
    yield _text(EDGE, 172, title, min(76.0, 1_300 / max(1, width_of(title))), font_weight="700")
    how = say("pages.card-how", offer=result.offer, count=len(result.moves_done), seed=result.seed.strip())
    yield _text(EDGE, 220, clip_middle(how, 60, 30), 27, NIGHT.muted)
    right = WIDTH - EDGE
    yield _text(right, 172, str(result.score), 96, font_weight="700", text_anchor="end")
    yield _text(right, 220, ENDINGS[result.outcome], 27, NIGHT.muted, text_anchor="end")


def _stars(result: Result) -> Iterator[str]:
    """None for a shift that was stopped: nobody knows how it had ended."""
    won = result.stars
    for place in range(0 if result.outcome is Outcome.PENDING else STARS_MOST):
        x = WIDTH - EDGE - 20 - 52 * (STARS_MOST - 1 - place)
        fill = NIGHT.unanswered if place < won else NIGHT.chip
        yield f'<path d="{STAR}" transform="translate({x} 72)" fill="{fill}"/>'


# ── how it went


def _budgets(shot: Shot) -> Iterator[str]:
    instants = range(0, shot.level.duration_us + 1, max(1, shot.level.duration_us // 200))
    found, width = standings(shot.run.service, instants), (WIDTH - 2 * EDGE - 40) // 2
    halves = (
        (say("common.uptime"), shot.result.uptime, NIGHT.unanswered),
        (say("common.truth"), shot.result.truth, NIGHT.wrong),
    )
    for place, (name, half, hue) in enumerate(halves):
        left = EDGE + place * (width + 40)
        yield _text(left, 284, name, 21, font_weight="700")
        said = say("pages.card-promised", value=percent(half.value), slo=percent(half.slo))
        yield _text(left + width, 284, said, 21, NIGHT.muted, text_anchor="end")
        yield from _course([each[place] for each in found], left, 300, width, 84, hue)


def _course(left_ppm: Sequence[int], x: float, y: float, width: float, height: float, hue: str) -> Iterator[str]:
    """What was left of a budget, and above it what was gone."""
    apart = width / max(1, len(left_ppm) - 1)
    points = [f"{x + apart * i:.1f} {y + height * (1 - max(0, ppm) / WHOLE_PPM):.1f}" for i, ppm in enumerate(left_ppm)]
    yield f'<rect x="{x}" y="{y}" width="{width}" height="{height}" fill="{hue}" opacity="0.4"/>'
    yield f'<path d="M{x} {y + height}L{"L".join(points)}L{x + width} {y + height}Z" fill="{NIGHT.background}"/>'
    yield f'<path d="M{x} {y + height}L{"L".join(points)}L{x + width} {y + height}Z" fill="{NIGHT.ok_fill}"/>'
    yield f'<path d="M{"L".join(points)}" fill="none" stroke="{NIGHT.ok}" stroke-width="3"/>'


def _served(rows: Sequence[OneSecond]) -> Iterator[str]:
    """Every second as a bar: right, wrong, and not served in time."""
    most, apart = max((row.offered for row in rows), default=0) or 1, (WIDTH - 2 * EDGE) / max(1, len(rows))
    for place, row in enumerate(rows):
        right = max(0, row.in_time - row.wrong)
        heights = [96 * count / most for count in (right, row.wrong, max(0, row.offered - right - row.wrong))]
        tops = [512 - top for top in accumulate(heights)]
        for top, height, hue in zip(tops, heights, (NIGHT.ok_fill, NIGHT.wrong, NIGHT.unanswered), strict=True):
            if height:
                x, wide = EDGE + place * apart, max(0.5, apart - 1)
                yield f'<rect x="{x:.1f}" y="{top:.1f}" width="{wide:.1f}" height="{height:.1f}" fill="{hue}"/>'


def _foot(shot: Shot) -> Iterator[str]:
    """The code, where it is short enough to be copied by eye; else how to play that night."""
    code = shot.code
    if not 0 < len(code) <= CODE_MOST:
        code = f"capgame play {shot.level.id} --seed {shot.result.seed.strip()}"
    for line, start in enumerate(range(0, len(code), LINE)):
        yield _text(EDGE, 558 + 26 * line, code[start : start + LINE], 18.5, NIGHT.muted, font_family=MONO)
