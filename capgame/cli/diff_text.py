"""Formats the comparison of two runs as text, for `capgame diff` and `capgame try`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.errors import sanitize, shorten
from capgame.i18n import tr
from capgame.moves.parser import parse_timed_move
from capgame.records.share_text import format_outcome
from capgame.render.text import clip_middle, pad
from capgame.values.units import SECOND_US, format_clock, format_tenths
from capgame.views.debrief.diff import DiffSide, RunDiff

LABEL_WIDTH, COLUMN_WIDTH = 20, 22
MAX_MOVES = 3
SETUP_DIFFERENCE_MESSAGES = {
    "level": "pages.diff-level",
    "night": "pages.diff-night",
    "strategy": "pages.diff-strategy",
    "knobs": "pages.diff-knobs",
}


def format_diff(diff: RunDiff, names: tuple[str, str] = ("A", "B")) -> str:
    return sanitize("\n".join(_diff_lines(diff, names)))


def _diff_lines(diff: RunDiff, names: tuple[str, str]) -> Iterator[str]:
    left, right = diff.sides
    if diff.second is None:
        yield tr("pages.diff-same")
    else:
        if diff.setup_differences:
            yield tr(SETUP_DIFFERENCE_MESSAGES[diff.setup_differences[0]], one=left.night, other=right.night)
        until = format_clock((diff.second - 1) * SECOND_US, tenths=False)
        yield tr("pages.diff-until", until=until) if diff.second > 1 else tr("pages.diff-moves")
        idle = tr("pages.diff-no-move") if diff.setup_differences else tr("pages.diff-no-other")
        for name, moves in zip(names, _moves_texts(diff.sides), strict=True):
            yield f"  {name}: {moves or idle}"
    yield _table_row("", *names)
    for label in ("level", "night", "strategy"):
        field = "offer" if label == "strategy" else label
        yield _table_row(tr(f"cli.head-{label}"), getattr(left, field), getattr(right, field))
    yield _table_row(
        tr("pages.came-to"), *(format_outcome(side.outcome, side.stars, side.score) for side in (left, right))
    )
    yield _table_row(tr("pages.uptime-points"), left.uptime_points, right.uptime_points)
    yield _table_row(tr("pages.truth-points"), left.correctness_points, right.correctness_points)
    if diff.second is not None:
        yield _table_row(tr("pages.since-unserved"), left.unserved, right.unserved)
        yield _table_row(tr("pages.since-wrong"), left.wrong, right.wrong)


def _moves_texts(sides: Sequence[DiffSide]) -> list[str]:
    """Return each side's moves as text. Times are rounded, unless that would make the two sides look the same."""
    exact = [side.unique_moves for side in sides]
    short = [[_with_rounded_time(line) for line in moves] for moves in exact]
    return [_first_moves(moves) for moves in (short if short[0] != short[1] else exact)]


def _with_rounded_time(line: str) -> str:
    move = parse_timed_move(line)
    return f"{format_tenths(move.at or 0)} {move.text}"


def _first_moves(moves: Sequence[str]) -> str:
    more = len(moves) - MAX_MOVES
    rest = [tr("pages.more", more=more)] if more > 0 else []
    return ", ".join([*map(shorten, moves[:MAX_MOVES]), *rest])


def _table_row(label: str, left: object, right: object) -> str:
    width, half = COLUMN_WIDTH - 2, COLUMN_WIDTH // 2 - 1
    columns = (pad(clip_middle(str(text), width, half), COLUMN_WIDTH, str.rjust) for text in (left, right))
    return pad(label, LABEL_WIDTH) + "".join(columns)
