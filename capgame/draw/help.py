"""The HELP page: the legend, the words and the keys. Wide canvases have two columns; what is too long scrolls."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from capgame.draw.canvas import Canvas
from capgame.draw.cells import clip, width_of, wrap
from capgame.draw.look import Look
from capgame.draw.shift import WIDE
from capgame.words import later, say

Keys = Sequence[tuple[str, str]]

GLYPH_WIDTH, WORD_WIDTH = 9, 14
GLYPH_COLUMN = 50  # of a wide page


def help_page(width: int, keys: Keys, look: Look) -> Canvas:
    """All of it, as high as it needs to be. `keys` are all that are bound, in words."""
    page = look.canvas(width, 200)
    bound = Section(say("help.keys"), tuple(Entry(key, label) for key, label in keys))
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
        later("help.nodes"),
        (
            Entry("♛", later("help.leads"), "ok"),
            Entry("○ ◐", later("help.follows"), "muted"),
            Entry("◂ ▸ △ ▣", later("help.chain"), "muted"),
            Entry("◇", later("help.candidate"), "unanswered"),
            Entry("✕ ‖ ≈", later("help.states"), "fault"),
            Entry("⊘ □ ▽", later("help.set"), "unanswered"),
            Entry("t4 e7", later("help.epoch"), "muted"),
            Entry("#88 -17", later("help.lag"), "data"),
            Entry("#71 +9", later("help.fork"), "wrong"),
            Entry("q12", later("help.queue"), "unanswered"),
        ),
    ),
    Section(
        later("help.between"),
        (
            Entry("╱╲ ≈≈≈", later("help.cut"), "fault"),
            Entry("● • ◆ ■", later("help.messages"), "data"),
            Entry("◎", later("help.seats"), "data"),
            Entry("✕", later("help.lost-message"), "fault"),
            Entry("┏━▸", later("help.road"), "ok"),
        ),
    ),
    Section(
        later("help.customers"),
        (
            Entry("⌂", later("help.group"), "text"),
            Entry("█ ✓", later("help.served"), "ok"),
            Entry("▓ ~", later("help.late"), "unanswered"),
            Entry("╱ –", later("help.refused"), "unanswered"),
            Entry("╱ ?", later("help.unanswered"), "unanswered"),
            Entry("╳ ▒", later("help.wrong"), "wrong"),
        ),
    ),
    Section(
        later("help.you"),
        (
            Entry("◆ ◇", later("help.attention"), "you"),
            Entry("▲", later("help.move"), "you"),
            Entry("‖", later("help.stopped"), "you"),
            Entry(later("help.page-word"), later("help.page"), "fault"),
            Entry("★ ✧ ☆", later("help.stars"), "text"),
            Entry("◉ ●", later("help.frontier"), "you"),
        ),
    ),
)

WORDS = (
    Section(
        later("help.promises"),
        (
            Entry(later("screens.uptime"), later("help.uptime")),
            Entry(later("screens.truth"), later("help.truth")),
            Entry(later("help.budget-word"), later("help.budget")),
            Entry(later("help.points-word"), later("help.points")),
            Entry(later("screens.score"), later("help.score")),
            Entry(later("help.deadline-word"), later("help.deadline")),
        ),
    ),
    Section(
        later("help.ceilings"),
        (
            Entry(later("help.majority-word"), later("help.majority")),
            Entry(later("help.side-word"), later("help.side")),
            Entry(later("help.any-word"), later("help.any")),
            Entry(later("help.nobody-word"), later("help.nobody")),
        ),
    ),
    Section(
        later("help.field"),
        (
            Entry(later("help.linearizable-word"), later("help.linearizable")),
            Entry(later("help.stale-word"), later("help.stale")),
            Entry(later("help.lost-word"), later("help.lost")),
            Entry(later("terms.replica"), later("help.replica")),
            Entry(later("help.quorum-word"), later("help.quorum")),
            Entry(later("terms.leader"), later("help.leader")),
            Entry(later("help.election-word"), later("help.election")),
            Entry(later("help.commit-word"), later("help.commit")),
            Entry(later("help.lease-word"), later("help.lease")),
            Entry(later("help.fence-word"), later("help.fence")),
            Entry(later("help.split-word"), later("help.split")),
            Entry(later("help.settle-word"), later("help.settle")),
        ),
    ),
)

STRETCHED = later("help.stretched")
