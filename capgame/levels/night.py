"""A night of a level: the level with everything decided that its script leaves to the seed.

A level that was read is as on its own night, and any of its nights leads to any other.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from capgame.levels.causes_key import RootCause, moves_for
from capgame.levels.level import Level, Page, Play, Written
from capgame.nemesis.script import draw_faults, draw_time, undrawn
from capgame.nemesis.sentences import sentence
from capgame.nemesis.words import FAULTS
from capgame.sim.streams import Streams, below
from capgame.values.seed import canonical


def night(level: Level, seed: str = "") -> Level:
    """The level on the night of a seed; empty: on its own. Raises BadInput for a seed that is none."""
    streams = Streams(canonical(seed or level.seed))
    if not is_open(level):
        return level
    level = _whole(level)
    faults = draw_faults(level.faults, streams)
    pages = tuple(
        page if page.when is None else replace(page, at=draw_time(page.when, faults, streams, f"night/page {place}"))
        for place, page in enumerate(level.pages, 1)
    )
    drawn = replace(level, faults=faults, pages=pages)
    return _with_cause(drawn, cause_on(level, seed)) if level.causes else drawn


def is_open(level: Level) -> bool:
    """Whether its nights differ in more than what customers ask."""
    drawn = (*level.causes, *(fault.chance for fault in level.faults), *(page.when for page in level.pages))
    return any(each is not None for each in drawn)


def as_written(level: Level) -> Level:
    """The level as its file has it, whatever night it is: what is open is at its first value."""
    level = _whole(level)
    return replace(level, faults=tuple(map(undrawn, level.faults)), pages=tuple(map(_unrung, level.pages)))


def _unrung(page: Page) -> Page:
    return page if page.when is None else replace(page, at=page.when.span.low)


def decided(level: Level) -> Level:
    """The level as it is on this night, whatever the seed: what is then taken out of it stays out."""
    faults = tuple(replace(fault, chance=None, causes=()) for fault in level.faults)
    pages = tuple(replace(page, when=None, causes=()) for page in level.pages)
    return replace(level, faults=faults, pages=pages, causes=(), written=None)


# ── Causes: which one a night has, and what that leaves of the level (`causes_key.py`).

NIGHTS = tuple(f"{letter}{digit}" for letter in "ABCDEFGHJKMNPQRSTVWXYZ" for digit in range(10))


def cause_on(level: Level, seed: str = "") -> RootCause:
    """Of a level that has causes."""
    name = canonical(seed or level.seed)
    if name == canonical(level.seed):
        return level.causes[0]
    return level.causes[below(Streams(name).draw("night/cause"), len(level.causes))]


def nights_with(level: Level, cause: str) -> Iterator[str]:
    """Seeds that draw this cause, the same ones every time; not the level's own."""
    return (seed for seed in NIGHTS if seed != canonical(level.seed) and cause_on(level, seed).name == cause)


def as_if(level: Level, cause: str) -> Level:
    """The level of which every night has this cause."""
    return night(replace(level, causes=tuple(one for one in level.causes if one.name == cause)))


def play_on(level: Level, play: Play, seed: str = "") -> Play:
    """A play on a night, with the moves that it makes there; empty: on its own, which its `cause` may choose."""
    if not level.causes:
        return replace(play, seed=seed or play.seed)
    elsewhere = play.cause and not play.seed and play.cause != level.causes[0].name
    seed = seed or (next(nights_with(level, play.cause)) if elsewhere else play.seed)
    written = play.written or play.moves
    return replace(play, seed=seed, moves=moves_for(written, cause_on(level, seed).name), written=written)


def _whole(level: Level) -> Level:
    """With what all its causes have."""
    if level.written is None:
        return level
    faults, pages, regions = level.written.faults, level.written.pages, level.written.regions
    return replace(level, faults=faults, pages=pages, cluster=replace(level.cluster, regions=regions))


def _with_cause(level: Level, cause: RootCause) -> Level:
    rates = dict(cause.clients)
    regions = tuple(replace(one, clients=rates.get(one.name, one.clients)) for one in level.cluster.regions)
    return replace(
        level,
        cause=cause.name,
        written=Written(level.faults, level.pages, level.cluster.regions),
        faults=tuple(fault for fault in level.faults if cause.name in (fault.causes or (cause.name,))),
        pages=tuple(page for page in level.pages if cause.name in (page.causes or (cause.name,))),
        cluster=replace(level.cluster, regions=regions),
    )


# ── Pages: when the player is called, and with which words.
#
# A fault pages 2 s after it begins, or so long after as its `page` says; a warned one at its warning, and not again;
# what falls on one instant pages once; a level may add pages of its own. Which there are on a night is known from the
# level. Where the author says something at an instant, nothing is added to it: one call is one story.

NOTICE_US = 2_000_000


@dataclass(frozen=True, slots=True)
class PageCall:
    """The pager rings at an instant; `says` are the lines it reads."""

    at: int
    says: tuple[str, ...]


def pages(level: Level) -> tuple[PageCall, ...]:
    told: dict[int, list[str]] = {}  # in the author's words
    known: dict[int, list[str]] = {}  # in ours
    for page in level.pages:
        told.setdefault(page.at, []).append(page.say)
    for fault in level.faults:
        if fault.warn_us is not None:
            known.setdefault(fault.at - fault.warn_us, []).append(FAULTS[fault.word].symptom)
        elif fault.say or not fault.unseen_us:  # our own sentence would name it
            at = fault.at + (fault.page_us or NOTICE_US)
            (told if fault.say else known).setdefault(at, []).append(sentence(fault))
    calls = sorted({**known, **told}.items())
    return tuple(PageCall(at, tuple(says)) for at, says in calls if at < level.duration_us)


def rings(level: Level) -> tuple[int, ...]:
    """The instants of a night's pages: what `page 1 + 4s` counts from."""
    return tuple(page.at for page in pages(level))


def opens(level: Level) -> int:
    """From when on the console takes moves: in a level that says so, nobody is at it before the first page."""
    calls = pages(level) if level.moves.from_page else ()
    return calls[0].at if calls else 0
