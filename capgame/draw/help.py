"""The HELP page: the legend, the words and the keys. Wide canvases have two columns; what is too long scrolls."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from capgame.draw.canvas import Canvas
from capgame.draw.cells import clip, width_of, wrap
from capgame.draw.look import Look
from capgame.draw.shift import WIDE

Keys = Sequence[tuple[str, str]]

GLYPH_WIDTH, WORD_WIDTH = 9, 14
GLYPH_COLUMN = 50  # of a wide page


def help_page(width: int, keys: Keys, look: Look) -> Canvas:
    """All of it, as high as it needs to be. `keys` are all that are bound, in words."""
    page = look.canvas(width, 200)
    bound = Section("KEYS", tuple(Entry(key, label) for key, label in keys))
    if width >= WIDE:
        left = _sections(page, 1, 1, GLYPH_COLUMN - 2, GLYPHS, GLYPH_WIDTH)
        right = _keys(page, GLYPH_COLUMN + 2, 1, width - GLYPH_COLUMN - 3, bound)
        right = _sections(page, GLYPH_COLUMN + 2, right, width - GLYPH_COLUMN - 3, WORDS, WORD_WIDTH)
        for line in wrap(STRETCHED, GLYPH_COLUMN - 2):
            page.put(1, left, line, page.palette.muted)
            left += 1
        y = max(left, right - 1)
    else:
        y = _keys(page, 1, 1, width - 2, bound)
        y = _sections(page, 1, y, width - 2, GLYPHS, GLYPH_WIDTH)
        y = _sections(page, 1, y, width - 2, WORDS, WORD_WIDTH)
        for line in wrap(STRETCHED, width - 2):
            page.put(1, y, line, page.palette.muted)
            y += 1
    cut = look.canvas(width, y)
    cut.paste(0, 0, page)
    return cut


def _sections(
    page: Canvas, x: int, y: int, width: int, sections: Sequence[Section], sign_width: int
) -> int:  # fmt: skip
    """Sections one below the other; gives the row after the last and a blank one."""
    for section in sections:
        page.rule(x, y, width, section.title)
        y += 1
        for entry in section.entries:
            y = _entry(page, x + 1, y, width - 1, entry, sign_width)
        y += 1
    return y


def _entry(page: Canvas, x: int, y: int, width: int, entry: Entry, sign_width: int) -> int:
    paint = page.palette
    page.put(x, y, clip(entry.sign, sign_width - 1), getattr(paint, entry.hue), bold=True)
    for line in wrap(entry.meaning, max(1, width - sign_width)):
        page.put(x + sign_width, y, line, paint.data)
        y += 1
    return y


def _keys(page: Canvas, x: int, y: int, width: int, section: Section) -> int:
    """Keys in two columns, downwards, each as wide as it has to be: a clipped key would help nobody."""
    page.rule(x, y, width, section.title)
    half = (len(section.entries) + 1) // 2
    right, at = x + width, x + 1
    for entries in (section.entries[:half], section.entries[half:]):
        signs = 1 + max((width_of(entry.sign) for entry in entries), default=0)
        for row, entry in enumerate(entries, y + 1):
            page.put(at, row, entry.sign, page.palette.you, bold=True)
            page.put(at + signs, row, clip(entry.meaning, right - at - signs), page.palette.data)
        at = max(x + 1 + width // 2, at + signs + 2 + max((width_of(entry.meaning) for entry in entries), default=0))
    return y + 2 + half


# ── What every glyph and every word of the game means, one line each.


class Entry(NamedTuple):
    """One line of the legend. `hue` names a colour of the palette."""

    sign: str
    meaning: str
    hue: str = "text"


class Section(NamedTuple):
    """A head with its lines."""

    title: str
    entries: tuple[Entry, ...]


GLYPHS = (
    Section(
        "NODES",
        (
            Entry("♛", "leads: takes writes, or means to", "ok"),
            Entry("○ ◐", "follows, or one of equals · of shares", "muted"),
            Entry("◂ ▸ △ ▣", "head · tail · witness · resource", "muted"),
            Entry("◇", "asks for votes", "unanswered"),
            Entry("✕ ‖ ≈", "down · paused · slow, or drowning", "fault"),
            Entry("⊘ □ ▽", "fenced · frozen · drained: your doing", "unanswered"),
            Entry("t4 e7", "term or epoch: the newest one counts", "muted"),
            Entry("#88 -17", "its newest entry; it lacks 17", "data"),
            Entry("#71 +9", "alike up to 71; 9 that only it has", "wrong"),
            Entry("q12", "so many wait at its door", "unanswered"),
        ),
    ),
    Section(
        "BETWEEN THEM",
        (
            Entry("╱╲ ≈≈≈", "a cut · a link that is slow or loses", "fault"),
            Entry("● • ◆ ■", "messages: data · answer · vote · hint", "data"),
            Entry("◎", "the monitor’s seats, whom they miss", "data"),
            Entry("✕", "a message that was lost", "fault"),
            Entry("┏━▸", "the customers’ own road", "ok"),
        ),
    ),
    Section(
        "CUSTOMERS",
        (
            Entry("⌂", "customers: how many, and whom they ask", "text"),
            Entry("█ ✓", "served: in time, and right", "ok"),
            Entry("▓ ~", "late: not served, but it still binds", "unanswered"),
            Entry("╱ –", "refused: somebody said no", "unanswered"),
            Entry("╱ ?", "unanswered: nobody said yes or no", "unanswered"),
            Entry("╳ ▒", "wrong · old, at next to no cost", "wrong"),
        ),
    ),
    Section(
        "YOU",
        (
            Entry("◆ ◇", "attention you have · have spent", "you"),
            Entry("▲", "a move of yours, under the timeline", "you"),
            Entry("‖", "stopped: a page, a fall, two in charge", "you"),
            Entry("page", "a call; your moves open with the first", "fault"),
            Entry("★ ✧ ☆", "stars: won, won with going back, open", "text"),
            Entry("◉ ●", "you, and strategies left alone", "you"),
        ),
    ),
)

WORDS = (
    Section(
        "THE TWO PROMISES",
        (
            Entry("uptime", "answered in time, right or wrong: goodput (yield)"),
            Entry("truth", "answers that can be right; a wrong one has its price"),
            Entry("budget", "what a promise can spare; hatched: lost as it stands"),
            Entry("points", "1000 for a whole budget, 500 for one just spent"),
            Entry("score", "their harmonic mean: the weaker half pulls hardest"),
            Entry("deadline", "what is later than this is not served"),
        ),
    ),
    Section(
        "WHO COULD HAVE SERVED",
        (
            Entry("a majority", "more than half of the copies were in reach (CP)"),
            Entry("one side", "one could go on, while the other waits for it"),
            Entry("any copy", "one that asks no other, right or wrong (AP)"),
            Entry("nobody", "no live copy was in reach"),
        ),
    ),
    Section(
        "THE FIELD",
        (
            Entry("linearizable", "every read sees the newest acknowledged write"),
            Entry("stale read", "older than what had been acknowledged before it"),
            Entry("lost write", "acknowledged, and gone at the end"),
            Entry("replica", "a node with a copy of everything"),
            Entry("quorum", "how many must agree; a majority is more than half"),
            Entry("leader", "it orders the writes for all; also called primary"),
            Entry("election", "a majority votes for the leader of a new term"),
            Entry("commit", "an entry of the log that can no longer be lost"),
            Entry("lease", "a time in which no other leader can be"),
            Entry("fence", "revoke an epoch: its holder answers nobody any more"),
            Entry("split brain", "two take writes, and one side’s are thrown away"),
            Entry("settle", "after the shift: faults end, every replica is read"),
        ),
    ),
)

STRETCHED = "A message shows for at least 0.3 s, and some not at all; at ¼ speed each is where it is."
