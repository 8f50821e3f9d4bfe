"""A screen with a title above and its keys below, and the two pages that lie over any other: HELP and SETTINGS."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from capgame.draw.canvas import ENTER, Canvas, Rect, Span, measure
from capgame.draw.cells import chop, clip, pad, width_of, wrap
from capgame.draw.look import Look
from capgame.draw.map import draw_map
from capgame.draw.panels import health_bar
from capgame.draw.shift import WIDE, draw_footer, draw_too_small, too_small
from capgame.telling.shared_code import CodeState, CodeView
from capgame.telling.shift_view import (
    AttentionView,
    BudgetView,
    CutView,
    FlightView,
    GroupView,
    Headline,
    NodeView,
    RegionView,
    ShiftView,
)
from capgame.words import catalogue, later, say


def draw_page(size: tuple[int, int], title: str, look: Look, draw: Callable[[Canvas], None]) -> Canvas:
    """`draw` paints the rest, if the terminal has room for any."""
    canvas = look.canvas(*size)
    if too_small(*size):
        draw_too_small(canvas)
        return canvas
    paint = canvas.palette
    canvas.fill(0, 0, canvas.width, 1, paint.panel)
    canvas.put(1, 0, title, paint.text, paint.panel, bold=True)
    draw(canvas)
    draw_footer(canvas, look)
    return canvas


# ── A page that may be longer than the screen: its title, as much of it as there is room for, and the keys.


def draw_long_page(size: tuple[int, int], title: str, page: Canvas, look: Look, top: int) -> Canvas:
    """The page from its row `top` on; the footer is the look's."""
    canvas = look.canvas(*size)
    if too_small(*size):
        draw_too_small(canvas)
        return canvas
    most = rows_above(size, page)
    top = max(0, min(top, most))
    canvas.paste(0, 1 - top, page)
    paint = canvas.palette
    canvas.fill(0, 0, canvas.width, 1, paint.panel)
    canvas.put(1, 0, title, paint.text, paint.panel, bold=True)
    if most:
        more = (
            say("screens.more-both")
            if 0 < top < most
            else say("screens.more-below")
            if top < most
            else say("screens.more-above")
        )
        canvas.right(canvas.width - 2, 0, Span(more, paint.you, bold=True), bg=paint.panel)
    draw_footer(canvas, look)
    return canvas


def rows_above(size: tuple[int, int], page: Canvas) -> int:
    """The last row from which the page may be shown."""
    return max(0, page.height - (size[1] - 2))


# ── The page of a code: how it stands, what it is of, and the line to mark and copy. What is too long scrolls.
#
# A pasted code
#   VERIFIED  Played again here, it came to all that it claims.
# level    The First Cut (first-cut)
# came to  won, ★★★ 861 of 1000

LEFT, LABEL = 3, 9
GOES_ON = "\\"
HUES = {CodeState.VERIFIED: "ok", CodeState.REFUSED: "wrong", CodeState.SHARED: "you", CodeState.PLAYING: "you"}
ROWS_MOST = 2_000


def code_page(width: int, view: CodeView, look: Look) -> Canvas:
    page = look.canvas(width, ROWS_MOST)
    y = _sentences(page, 1, view) + 1
    for label, value in view.facts:
        page.put(LEFT, y, label, page.palette.muted)
        for line in wrap(value, width - 2 * LEFT - LABEL):
            page.put(LEFT + LABEL, y, line, page.palette.text)
            y += 1
    if view.line:
        y = _line(page, y + 1, view.line)
    cut = look.canvas(width, min(y, ROWS_MOST))
    cut.paste(0, 0, page)
    return cut


def _sentences(page: Canvas, y: int, view: CodeView) -> int:
    """The tag, and after it what is to be said."""
    paint = page.palette
    hue = getattr(paint, HUES.get(view.standing, "muted"))
    x = page.put(LEFT, y, " " + say(f"shared.tag-{view.standing.value}") + " ", paint.background, hue, bold=True) + 2
    for sentence in view.sentences:
        for line in wrap(sentence, page.width - x - LEFT):
            page.put(x, y, line, paint.text)
            y += 1
    return max(y, 2)


def _line(page: Canvas, y: int, line: str) -> int:
    """The line in rows, with nothing beside it that a marking mouse would catch. A shell that gets them puts them
    together again."""
    page.rule(1, y, page.width - 2, say("screens.the-line"))
    room = page.width - 2 * LEFT - len(GOES_ON)
    for part in line.split("\n"):
        *before, end = chop(part, room) or [""]
        for shown in (*(f"{row}{GOES_ON}" for row in before), end):
            y += 1
            page.put(LEFT, y, shown, page.palette.text)
    return y + 1


# ── A question in the middle of the screen, over whatever is on: what is asked, what it would cost, and the keys.

WIDTH = 58


def draw_question(width: int, title: str, text: str, look: Look) -> Canvas:
    width = min(WIDTH, width)
    lines = wrap(text, max(1, width - 6))
    canvas = look.canvas(width, len(lines) + 5)
    paint = canvas.palette
    canvas.fill(0, 0, width, canvas.height, paint.you_band)
    canvas.box(0, 0, width, canvas.height, paint.you)
    canvas.put(3, 1, title, paint.text, bold=True)
    for row, line in enumerate(lines, 2):
        canvas.put(3, row, line, paint.text)
    canvas.spans(3, canvas.height - 2, *_answers(canvas, look.keys))
    return canvas


def _answers(canvas: Canvas, keys: Sequence[tuple[str, str]]) -> Iterator[Span]:
    paint = canvas.palette
    for key, label in keys:
        yield Span(f" {canvas.caps.get(key, key)} ", paint.background, True, paint.you, ("key", key))
        yield Span(f" {label}   ", paint.text, meta=("key", key))


# ── A sheet over whatever is on: a short form, what is wrong with it, and the key that takes it.

SAYS = 3  # rows at least at the foot, for help and for what is wrong


class SheetRow(NamedTuple):
    name: str
    text: str
    turns: bool  # arrows lead to others


class SheetView(NamedTuple):
    title: str
    rows: tuple[SheetRow, ...]
    place: int  # of the row that is being filled in
    help: str  # of that row
    wrong: str
    does: str  # what ↵ does


def sheet_rows(sheet: SheetView, width: int) -> int:
    """The rows that all of it takes."""
    return len(sheet.rows) + len(_told(sheet, width)) + 4


def _told(sheet: SheetView, width: int) -> list[str]:
    lines = wrap(sheet.wrong or sheet.help, max(1, width - 4), 3 * SAYS)
    return lines + [""] * (SAYS - len(lines))


def draw_sheet(width: int, height: int, sheet: SheetView, look: Look) -> Canvas:
    """As much of it as there is room for; the row that is being filled in is always there."""
    canvas, told = look.canvas(width, min(height, sheet_rows(sheet, width))), _told(sheet, width)
    paint = canvas.palette
    canvas.fill(0, 0, canvas.width, canvas.height, paint.panel)
    canvas.box(0, 0, canvas.width, canvas.height, paint.you)
    canvas.put(2, 0, f" {sheet.title} ", paint.background, paint.you, bold=True)
    room = canvas.height - len(told) - 3
    label = max(width_of(_called(row)) for row in sheet.rows) + 1
    first = max(0, min(sheet.place - room // 2, len(sheet.rows) - room))
    for y, place in enumerate(range(first, min(first + room, len(sheet.rows))), 1):
        _row(canvas, y, sheet.rows[place], label, here=place == sheet.place)
    if first + room < len(sheet.rows):
        canvas.right(
            canvas.width - 3, canvas.height - 1, Span(" " + say("screens.more-below") + " ", paint.you, bold=True)
        )
    for y, line in enumerate(told, canvas.height - len(told) - 1):
        canvas.put(2, y, line, paint.fault if sheet.wrong else paint.muted)
    _taken_by(canvas, sheet)
    return canvas


def _called(row: SheetRow) -> str:
    """Knobs and options are called as they are typed."""
    return say(f"sandbox.row-{row.name}") if f"sandbox.row-{row.name}" in catalogue("sandbox") else row.name


def _row(canvas: Canvas, y: int, row: SheetRow, label: int, *, here: bool) -> None:
    paint, meta = canvas.palette, ("row", row.name)
    text = clip(row.text, canvas.width - label - 8)
    if not here:
        blank = " " * (canvas.width - 4 - label - width_of(text))
        canvas.spans(
            2, y, Span(pad(_called(row), label), paint.muted, meta=meta), Span(f"  {text}", paint.text, meta=meta),
            Span(blank[2:], meta=meta),
        )  # fmt: skip
        return
    canvas.put(2, y, pad(_called(row), label), paint.you, bold=True)
    less, more = (Span("‹ ", paint.you, True, None, ("turn", "-1")), Span(" ›", paint.you, True, None, ("turn", "1")))
    x = canvas.spans(2 + label, y, less if row.turns else "  ", Span(f"{text}", paint.background, True, paint.you))
    x = canvas.put(x, y, " ", paint.background, paint.you) if not row.turns else x
    canvas.spans(x, y, more if row.turns else "")


def _taken_by(canvas: Canvas, sheet: SheetView) -> None:
    """The cap that ends it, in the lower edge."""
    paint, y = canvas.palette, canvas.height - 1
    enter = canvas.caps.get(ENTER, ENTER)
    cap = Span(f" {enter} ", paint.background, True, paint.muted if sheet.wrong else paint.you, ("key", enter))
    canvas.spans(2, y, cap, Span(f" {sheet.does} ", paint.text, True, None, ("key", enter)),
                 Span(" esc ", paint.background, True, paint.you, ("key", "esc")),
                 Span(" " + say("screens.back") + " ", paint.text, False, None, ("key", "esc")))  # fmt: skip


# ── The HELP page: the legend, the words and the keys. Wide canvases have two columns; what is too long scrolls.

Keys = Sequence[tuple[str, str]]

GLYPH_WIDTH, WORD_WIDTH = 9, 14
GLYPH_COLUMN = 50  # of a wide page


def help_page(width: int, keys: Keys, look: Look, first: Sequence[Section] = ()) -> Canvas:
    """All of it, as high as it needs to be. `keys` are all that are bound, in words; `first` is about the level."""
    page = look.canvas(width, 400)
    top = _sections(page, 1, 1, width - 2, first, WORD_WIDTH) if first else 1
    bound = Section(say("help.keys"), tuple(Entry(key, label, "you") for key, label in keys))
    if width >= WIDE:
        left = _sections(page, 1, top, GLYPH_COLUMN - 2, GLYPHS, GLYPH_WIDTH)
        right = _keys(page, GLYPH_COLUMN + 2, top, width - GLYPH_COLUMN - 3, bound)
        right = _sections(page, GLYPH_COLUMN + 2, right, width - GLYPH_COLUMN - 3, WORDS, WORD_WIDTH)
        for line in wrap(STRETCHED, GLYPH_COLUMN - 2):
            page.put(1, left, line, page.palette.muted)
            left += 1
        y = max(left, right - 1)
    else:
        y = _keys(page, 1, top, width - 2, bound)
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
    sign_width = max(sign_width, *(width_of(entry.sign) + 1 for section in sections for entry in section.entries))
    for section in sections:
        page.rule(x, y, width, section.title)
        y += 1
        for entry in section.entries:
            y = _entry(page, x + 1, y, width - 1, entry, sign_width)
        y += 1
    return y


def _entry(page: Canvas, x: int, y: int, width: int, entry: Entry, sign_width: int) -> int:
    paint = page.palette
    page.put(x, y, entry.sign, getattr(paint, entry.hue), bold=True)
    for line in wrap(entry.meaning, max(1, width - sign_width)):
        page.put(x + sign_width, y, line, paint.data)
        y += 1
    return y


def _keys(page: Canvas, x: int, y: int, width: int, section: Section) -> int:
    """Keys in two columns, downwards, each as wide as it has to be; in one where two have no room."""
    half = (len(section.entries) + 1) // 2
    columns = section.entries[:half], section.entries[half:]
    signs = [1 + max((width_of(entry.sign) for entry in entries), default=0) for entries in columns]
    meanings = [max((width_of(entry.meaning) for entry in entries), default=0) for entries in columns]
    first, second = signs[0] + meanings[0] + 2, signs[1] + meanings[1]
    if 1 + first + second > width:
        return _sections(page, x, y, width, (section,), 0)
    page.rule(x, y, width, section.title)
    starts = x + 1, x + 1 + max(first, min(width // 2, width - 1 - second))
    for at, sign_width, entries in zip(starts, signs, columns, strict=True):
        for row, entry in enumerate(entries, y + 1):
            _entry(page, at, row, x + width - at, entry, sign_width)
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
            Entry("★ ✧ ☆ ?", later("help.stars"), "text"),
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


# ── SETTINGS: everything that may be set in one list, and a small map beside it that shows what that comes to.

_TITLES, _VALUES = 17, 18  # columns


@dataclass(frozen=True, slots=True)
class SettingRow:
    """One line of the list; without a value it is the head of those below it."""

    title: str
    value: str = ""
    about: str = ""  # what it is for, or by what it is decided
    turns: bool = True  # there is a value before and after this one
    key: bool = False


def draw_settings(size: tuple[int, int], rows: Sequence[SettingRow], here: int, said: str, look: Look) -> Canvas:
    """The whole screen. `here` is the marked row; `said` answers what the player did last."""
    return draw_page(size, say("settings.title"), look, lambda canvas: _list(canvas, rows, here, said, look))


def _list(canvas: Canvas, rows: Sequence[SettingRow], here: int, said: str, look: Look) -> None:
    paint, wide = canvas.palette, canvas.width >= WIDE
    canvas.right(canvas.width - 2, 0, Span(say("settings.kept"), paint.muted), bg=paint.panel)
    width = canvas.width * 5 // 9
    told = wrap(said or rows[here].about, canvas.width - 2, 4)
    shown = canvas.height - 3 - max(2, len(told))
    lines = [(place, nth, text) for place, row in enumerate(rows) for nth, text in enumerate(_title_lines(row, width))]
    first = max(0, min([place for place, _, _ in lines].index(here) - shown // 2, len(lines) - shown))
    for y, (place, nth, text) in enumerate(lines[first : first + shown], 1):
        if y > 1 or not first:  # else it says there that there are more
            row = replace(rows[place], title=text)
            _settings_page_row(canvas, Rect(1, y, width, 1), row, place, here=place == here, goes_on=nth > 0)
    _more(canvas, width, shown, first, len(lines) - shown)
    for y, line in enumerate(told, canvas.height - 1 - len(told)):
        canvas.put(1, y, line, paint.unanswered if said else paint.data)
    height = min(shown, 26)
    draw_sample(canvas, Rect(width + 2 + wide, 2, canvas.width - width - 3 - 2 * wide, height), look)


def _title_lines(row: SettingRow, width: int) -> list[str]:
    return wrap(row.title, width if not row.value else width - 10 if row.key else _TITLES) or [""]


def _settings_page_row(canvas: Canvas, rect: Rect, row: SettingRow, place: int, *, here: bool, goes_on: bool) -> None:
    paint, (x, y, width, _) = canvas.palette, rect
    if not row.value:
        canvas.rule(x, y, width, row.title)
        return
    canvas.mark(rect, ("row", str(place)))
    canvas.put(x + (10 if row.key else 2), y, row.title, paint.text if here else paint.data, bold=here)
    if goes_on:
        return
    if here:
        canvas.put(x, y, "▸", paint.you, bold=True)
    if row.key:
        canvas.put(x + 2, y, row.value, paint.you, bold=True)
        return
    at = x + 2 + _TITLES
    if row.turns:
        canvas.put(at, y, " ◂ ", paint.you, bold=True, meta=("turn", f"{place}:-1"))
        canvas.put(at + 3 + _VALUES, y, " ▸ ", paint.you, bold=True, meta=("turn", f"{place}:1"))
    canvas.put(at + 3, y, pad(clip(row.value, _VALUES), _VALUES, str.center), paint.text, bold=True)


def _more(canvas: Canvas, width: int, shown: int, first: int, last: int) -> None:
    """That there are rows above, or below."""
    paint = canvas.palette
    if first > 0:
        canvas.right(width, 1, Span(" " + say("screens.more-above"), paint.you, True, None, ("scroll", "-8")))
    if first < last:
        canvas.right(width, shown + 1, Span(" " + say("screens.more-below"), paint.you, True, None, ("scroll", "8")))


# ── A small cluster in trouble, to see what a theme and an ink do: somebody leads, is served, late, refused or wrong.

_NOW = 23_400_000
_LINKS = (("n1", "n2"), ("n1", "n3"), ("n2", "n3"))
_CUT = tuple((a, b) for a, b in (("n1", "n3"), ("n2", "n3"), ("n3", "n1"), ("n3", "n2")))
_BUDGET = BudgetView("UPTIME", 987_000, 970_000, 570_000, 852, "")
BARS = 4  # rows under the map


def _node(name: str, region: str, role: str, *, leads: bool = False, epoch: int = 4, lag: int = 0) -> NodeView:
    return NodeView(name, region, role, leads, epoch, "t", 88 + lag, lag)


SAMPLE = ShiftView(
    level="", title="", place="", strategy="", seed="", now=_NOW, duration=90_000_000, outcome="pending",
    uptime=_BUDGET, truth=_BUDGET, score=0, stars=0, attention=AttentionView(0, 0, None),
    regions=(RegionView("us", ("n1", "n2"), False), RegionView("eu", ("n3",), True)),
    nodes=(
        _node("n1", "us", "leader", leads=True), _node("n2", "us", "follower"),
        _node("n3", "eu", "candidate", epoch=9, lag=-17),
    ),
    groups=(
        GroupView("us", "us", 20, "n1", False, ok=30, late=6, wrong=4),
        GroupView("eu", "eu", 10, "n3", False, ok=4, refused=16),
    ),
    cuts=(CutView("n3 | n1 n2", "regions", (("n3",), ("n1", "n2")), _CUT, 3_400_000),),
    flights=(
        FlightView("n1", "n2", "data", _NOW - 40_000, _NOW + 40_000),
        FlightView("n1", "n3", "data", _NOW - 40_000, _NOW + 40_000, lost=True),
    ),
    links=_LINKS, headline=Headline("", "calm", ""), log=(), seconds=(), faults=(), moves=(), verbs=(), knobs=(),
)  # fmt: skip


def draw_sample(canvas: Canvas, rect: Rect, look: Look) -> None:
    """The map, and both budgets below it, in a look."""
    part = look.canvas(rect.width, rect.height - BARS)
    draw_map(part, SAMPLE, replace(look, folded=True))
    canvas.paste(rect.x, rect.y, part)
    paint, y = canvas.palette, rect.bottom - BARS + 1
    budgets = (say("screens.uptime"), paint.unanswered, 570_000), (say("screens.truth"), paint.wrong, 800_000)
    names = 2 + max(width_of(name) for name, _, _ in budgets)
    for row, (name, sin, left) in enumerate(budgets):
        canvas.put(rect.x + 1, y + row, name, paint.text, bold=True)
        health_bar(canvas, rect.x + names, y + row, rect.width - names - 1, left, sin, 120_000)
    samples = [
        Span(" " + say("settings.sample-trouble") + " ", paint.background, True, paint.fault),
        Span(" "),
        Span(" " + say("settings.sample-you") + " ", paint.background, True, paint.you),
        Span("  " + say("settings.sample-words"), paint.text),
        Span("  " + say("settings.sample-asides"), paint.muted),
    ]
    while measure(samples) >= rect.width:
        samples.pop()
    canvas.spans(rect.x + 1, y + 2, *samples)
