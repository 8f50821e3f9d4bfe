"""Two runs side by side, as text."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.draw.cells import clip_middle, pad
from capgame.errors import plain, shorten
from capgame.records.chat import came
from capgame.telling.comparison import Diff, Side
from capgame.values.units import SECOND_US, clock, parse_instant, show_tenths
from capgame.words import say

LABEL, DIFF_WIDTH = 20, 22
MOVES_SHOWN = 3
BEGAN = {
    "level": "pages.diff-level",
    "night": "pages.diff-night",
    "strategy": "pages.diff-strategy",
    "knobs": "pages.diff-knobs",
}


def two_runs(found: Diff, names: tuple[str, str] = ("A", "B")) -> str:
    return plain("\n".join(_lines(found, names)))


def _lines(found: Diff, names: tuple[str, str]) -> Iterator[str]:
    one, other = found.sides
    if found.second is None:
        yield say("pages.diff-same")
    else:
        if found.apart:
            yield say(BEGAN[found.apart[0]], one=one.night, other=other.night)
        until = clock((found.second - 1) * SECOND_US, tenths=False)
        yield say("pages.diff-until", until=until) if found.second > 1 else say("pages.diff-moves")
        idle = say("pages.diff-no-move") if found.apart else say("pages.diff-no-other")
        for name, did in zip(names, _did(found.sides), strict=True):
            yield f"  {name}: {did or idle}"
    yield _row("", *names)
    for label in ("level", "night", "strategy"):
        field = "offer" if label == "strategy" else label
        yield _row(say(f"cli.head-{label}"), getattr(one, field), getattr(other, field))
    yield _row(say("pages.came-to"), *(came(side.outcome, side.stars, side.score) for side in (one, other)))
    yield _row(say("pages.uptime-points"), one.uptime, other.uptime)
    yield _row(say("pages.truth-points"), one.truth, other.truth)
    if found.second is not None:
        yield _row(say("pages.since-unserved"), one.unserved, other.unserved)
        yield _row(say("pages.since-wrong"), one.wrong, other.wrong)


def _did(sides: Sequence[Side]) -> list[str]:
    """The moves of each; their instants are exact only where nothing else tells them apart."""
    exact = [side.own for side in sides]
    short = [[_told(line) for line in did] for did in exact]
    return [_diff_first(did) for did in (short if short[0] != short[1] else exact)]


def _told(line: str) -> str:
    at, _, move = line.partition(" ")
    return f"{show_tenths(parse_instant(at))} {move}"


def _diff_first(did: Sequence[str]) -> str:
    more = len(did) - MOVES_SHOWN
    rest = [say("pages.more", more=more)] if more > 0 else []
    return ", ".join([*map(shorten, did[:MOVES_SHOWN]), *rest])


def _row(label: str, one: object, other: object) -> str:
    width, half = DIFF_WIDTH - 2, DIFF_WIDTH // 2 - 1
    columns = (pad(clip_middle(str(text), width, half), DIFF_WIDTH, str.rjust) for text in (one, other))
    return pad(label, LABEL) + "".join(columns)
