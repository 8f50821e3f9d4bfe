"""The postmortem's first page: the score, three lines, and what one may do next. Everything else is one key away.

    ╺━┓ ╺━┓   ☆ ☆ ☆
    ╺━┫ ┏━┛   best 868     UPTIME 81.4%  promised 90%
    ╺━┛ ┗━╸   ★ keep both  TRUTH  82.3%  promised 97%

    WHAT HAPPENED
    Your “promote n2” at 0:19 led to this. n2 took over at 0:21, and n1 went on taking writes.

    WHAT IT COST
    ...

Nothing in it is ever cut: where a hint needs room, what it cost makes way for it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from capgame.draw.canvas import Canvas, Meta, Rect, Span
from capgame.draw.cells import clip_middle, pad, width_of, wrap
from capgame.draw.ending import draw_score, draw_stars, draw_title, lead_hue, star_spans, won_spans
from capgame.draw.look import Look
from capgame.draw.page import draw_page
from capgame.draw.shift import TALL, WIDE, draw_keys, draw_too_small, too_small
from capgame.draw.time_axis import draw_course
from capgame.draw.top import percent
from capgame.telling.comparison import BothView
from capgame.telling.other_nights import WithCause
from capgame.telling.postmortem_view import HalfView, OfferView, PostmortemView
from capgame.values.units import clock, show_share
from capgame.words import joined, later, listed, say

Keys = tuple[tuple[str, str], ...]

COLUMNS_MOST = 88  # of a line: what an eye finds its way back from
COURSE_MOST = 8  # rows
DEED, DEEDS_TOLD = later("report.deed"), 2
KEEP_MOST = 8  # rows of a thought for which others make way
KEEP_LEAST = 3  # rows that a thought takes
WAITING = later("report.waiting")


class SummaryLine(NamedTuple):
    """One of the lines: its head, its words, and how much it matters that it is seen (0: most)."""

    head: str
    text: str
    rank: int
    own: bool = False  # what the player has asked for, or earned


def draw_summary(
    size: tuple[int, int], report: PostmortemView, look: Look, *, choices: Keys = (), hints: int = 0, waited: int = 0,
) -> Canvas:  # fmt: skip
    """The whole page. `choices` are the keys that lead on; `hints`: so many were asked for; `waited` moves a mark while
    there is nothing to read yet."""
    canvas = look.canvas(*size)
    if too_small(*size):
        draw_too_small(canvas)
        return canvas
    draw_title(canvas, report)
    roomy = canvas.width >= WIDE and canvas.height >= TALL
    x, top = (4, 7) if roomy else (2, 4)
    (_head_large if roomy else _head_small)(canvas, x, report)
    foot = canvas.height - 2 - (len(report.offers) > 1)
    width = min(COLUMNS_MOST, canvas.width - 2 * x)
    kept = report.outcome == "won" and not hints  # a thought to keep, which the lines leave room for
    thought = takeaway_rows(report, width, KEEP_MOST) + 1 if kept and report.lines else 0
    room = Rect(x, top, width, foot - 1 - top - thought)
    below = _blocks(canvas, room, blocks(report, hints, waited), gap=2 if roomy else 1)
    if kept:
        below = _keep(canvas, Rect(x, below + 1, width, foot - 2 - below), report)
    rows = min(COURSE_MOST, foot - 2 - below)  # rather than half a page of nothing, and always at the foot of it
    draw_course(canvas, Rect(x, foot - 1 - rows, width, rows), report, None)
    draw_offer_row(canvas, 1, canvas.height - 3, say("report.again-with"), report.offers)
    for y, keys in ((canvas.height - 2, choices), (canvas.height - 1, look.keys)):
        row = look.canvas(canvas.width, 1)
        draw_keys(row, keys)
        canvas.paste(0, y, row)
    return canvas


def blocks(report: PostmortemView, hints: int = 0, waited: int = 0) -> list[SummaryLine]:
    """The lines in the order in which they are read, and the hints that were asked for."""
    first = report.lines
    if first is None:
        counted = joined(_how_it_was_played(report), report.lead, report.sentence)
        found = [
            SummaryLine(say("report.happened"), counted, 0),
            SummaryLine(say("report.led-to-it"), f"{WAITING} {'·' * (waited % 4)}", 1),
        ]
    else:
        happened = joined(_how_it_was_played(report), first.happened)
        found = [
            SummaryLine(say("report.happened"), happened, 1),
            SummaryLine(say("report.prevented"), first.prevented, 6),
            SummaryLine(say("report.cost"), first.cost, 9),
            SummaryLine(
                say("report.missing") if report.outcome == "won" else say("report.to-try"),
                _to_try(report, first.next, hints),
                8 if report.stars > 2 or report.outcome != "won" else 5,
            ),
        ]
    if report.was:
        was = joined(report.was, say("verdict.other-causes", count=report.other_causes))
        found.insert(0, SummaryLine(say("verdict.really-was"), was, 3))
    if report.deeds:
        found.append(SummaryLine(DEED, _deeds(report.deeds), 4, own=True))
    asked, many = min(hints, len(report.hints)), len(report.hints)
    found += [
        SummaryLine(say("screens.hint-of", number=n, most=many), report.hints[n - 1], 2 + asked - n, own=True)
        for n in range(1, asked + 1)
    ]
    return [block for block in found if block.text]


def _deeds(deeds: Sequence[tuple[str, str]]) -> str:
    """The first two with what they were; of more their names."""
    told = [say("report.deed-told", name=name, what=what) for name, what in deeds[:DEEDS_TOLD]]
    more = listed([name for name, _ in deeds[DEEDS_TOLD:]], "")
    return joined(*told, say("report.deeds-more", more=more) if more else "")


def _to_try(report: PostmortemView, found: str, hints: int) -> str:
    """Where nothing was found, there may still be a hint."""
    if report.went_back and report.outcome == "won":
        return joined(say("verdict.hollow-stars"), found)
    if found or report.outcome != "lost" or hints >= len(report.hints):
        return found
    return say("report.another-hint" if hints else "report.a-hint")


def _how_it_was_played(report: PostmortemView) -> str:
    """What must be known before anything else is said, if there is such a thing."""
    if report.left_at is not None:
        left = clock(report.left_at, tenths=False)
        return say("report.you-left", left=left)
    return say("report.left-alone") if report.watched else ""


def causes_page(found: Sequence[WithCause] | None, width: int, look: Look) -> Canvas:
    """Each cause, and what the player's moves come to with it. None: that is being worked out."""
    left, room = 22, max(1, width - 24)
    rows = [(one, wrap(one.was, room), wrap(one.cost, room)) for one in found or ()]
    without = say("verdict.causes-waiting") if found is None else say("verdict.causes-failed")
    head = wrap(say("verdict.causes-told") if found else without, width - 4)
    canvas = look.canvas(width, len(head) + 2 + sum(max(2, len(was) + len(cost)) + 1 for _, was, cost in rows))
    paint = canvas.palette
    for y, line in enumerate(head, 1):
        canvas.put(2, y, line, paint.data)
    y = len(head) + 2
    for one, was, cost in rows:
        word, hue = (say("verdict.won"), paint.ok) if one.won else (say("verdict.lost"), paint.unanswered)
        came = Span(f"{pad(word, 5)} ", hue, bold=True), Span(f"{one.score:>4} ", paint.text, bold=True)
        canvas.spans(2, y, *came, *star_spans(canvas, one.stars))
        if one.tonight:
            canvas.put(2, y + 1, f" {say('verdict.tonight')} ", paint.background, paint.you, bold=True)
        for row, line in enumerate((*was, *cost)):
            canvas.put(left, y + row, line, paint.text if row < len(was) else paint.muted)
        y += max(2, len(was) + len(cost)) + 1
    return canvas


# ── the score


def _head_large(canvas: Canvas, x: int, report: PostmortemView) -> None:
    paint = canvas.palette
    after = draw_score(canvas, x, 2, report) + 3
    draw_stars(canvas, after, 2, report)
    for y, (half, hue) in enumerate(_halves(canvas, report), 3):
        canvas.spans(
            after + 18, y, Span(pad(half.name, 7), paint.muted), Span(percent(half.value_ppm), hue, bold=True),
            Span("  " + say("screens.promised", share=show_share(half.slo_ppm)), paint.muted),
        )  # fmt: skip
    canvas.put(after + 18, 2, _ended(report), lead_hue(canvas, report), bold=True)


def _head_small(canvas: Canvas, x: int, report: PostmortemView) -> None:
    paint = canvas.palette
    parts = [Span(f"{_ended(report)}  ", lead_hue(canvas, report), bold=True), *won_spans(canvas, report)]
    for half, hue in _halves(canvas, report):
        parts += [
            Span(f"   {half.name} ", paint.muted), Span(percent(half.value_ppm), hue, bold=True),
            Span(" " + say("screens.promised", share=show_share(half.slo_ppm)), paint.muted),
        ]  # fmt: skip
    canvas.spans(x, 2, *parts)


def _halves(canvas: Canvas, report: PostmortemView) -> tuple[tuple[HalfView, str], ...]:
    """Both with the colour of how they ended."""
    paint, uptime, truth = canvas.palette, report.uptime, report.truth
    return (
        (uptime, paint.text if uptime.kept else paint.unanswered),
        (truth, paint.text if truth.kept else paint.wrong),
    )


def _ended(report: PostmortemView) -> str:
    return {"won": say("report.won"), "lost": say("report.lost")}.get(report.outcome, say("report.left-early"))


# ── the lines


def _blocks(canvas: Canvas, rect: Rect, every: Sequence[SummaryLine], gap: int) -> int:
    """As many as there is room for, whole, those that matter most; gives the row below."""
    shown = list(every)
    while gap > 1 and _rows(shown, rect.width, gap) > rect.height:
        gap -= 1
    while len(shown) > 1 and _rows(shown, rect.width, gap) > rect.height:
        shown.remove(max(shown, key=lambda block: block.rank))
    paint, y = canvas.palette, rect.y
    for place, block in enumerate(shown):
        canvas.put(rect.x, y, block.head, paint.you if block.own else paint.muted, bold=True)
        for row, line in enumerate(wrap(block.text, rect.width), y + 1):
            canvas.put(rect.x, row, line, paint.text, bold=not place)
        y += 1 + len(wrap(block.text, rect.width)) + gap
    return y - gap


def _rows(shown: Sequence[SummaryLine], width: int, gap: int) -> int:
    return sum(1 + len(wrap(block.text, width)) for block in shown) + gap * (len(shown) - 1)


def _keep(canvas: Canvas, rect: Rect, report: PostmortemView) -> int:
    """After a win, where there is room: the thought to keep. Gives the row after it."""
    rows = takeaway_rows(report, rect.width, rect.height) if rect.height > KEEP_LEAST else 0
    if not rows:
        return rect.y - 1
    draw_takeaway(canvas, Rect(rect.x, rect.y, rect.width, rows), report)
    return rect.y + rows


# ── The takeaway: one thought to keep, one question to carry home, and where it is from.

APART = 3  # cells that the lines leave free


def takeaway_rows(report: PostmortemView, width: int, most: int) -> int:
    """How many rows it takes, at most `most`."""
    return len(list(_lines(report, width, most)))


def thought_rows(report: PostmortemView, width: int) -> int:
    """How many rows the thought takes alone, whole."""
    return len(wrap(report.lesson.aha, width - APART))


def draw_takeaway(canvas: Canvas, rect: Rect, report: PostmortemView) -> None:
    paint = canvas.palette
    styles = {"aha": (paint.text, True), "ask": (paint.muted, False), "source": (paint.muted, False), "": ("", False)}
    for row, (kind, line) in enumerate(_lines(report, rect.width, rect.height), rect.y):
        fg, bold = styles[kind]
        canvas.fill(rect.x, row, rect.width, 1, paint.chip_silent)
        canvas.put(rect.x, row, "▌", paint.you, paint.chip_silent)
        canvas.spans(rect.x + 2, row, Span(line, fg or None, bold), bg=paint.chip_silent)


def _lines(report: PostmortemView, width: int, most: int) -> Iterator[tuple[str, str]]:
    """Lines with their kinds. The thought comes first; what has no room after it is left out whole."""
    room = max(1, width - APART)
    aha = wrap(report.lesson.aha, room, most)
    ask = wrap(report.lesson.ask, room)
    ask = ask if len(aha) + len(ask) <= most else []
    source = wrap(report.lesson.source, room)
    if len(source) > 2:
        source = wrap(report.lesson.source.partition(":")[0], room, 2)  # by whom and when: enough to find it
    gap = 1 if ask and len(aha) + len(ask) + 1 <= most else 0
    yield from (("aha", line) for line in aha)
    yield from (("", "") for _ in range(gap))
    yield from (("ask", line) for line in ask)
    if len(aha) + gap + len(ask) + len(source) <= most:
        yield from (("source", line) for line in source)


# ── The strategies on offer, as a row of caps.


def draw_offer_row(canvas: Canvas, x: int, y: int, words: str, offers: Sequence[OfferView]) -> None:
    """`again with   1  raft    2  pb-async`: nothing where there is nothing to choose."""
    if len(offers) < 2:
        return
    paint = canvas.palette
    names = _names(offers, canvas.width - x - width_of(words) - 3)
    if any("…" in name for name in names):  # whole names say more than what they are for
        names = _names(offers, canvas.width - x - 1)
    else:
        x = canvas.put(x, y, words, paint.muted) + 2
    for offer, short in zip(offers, names, strict=True):
        meta: Meta = ("offer", offer.name)
        name = f"[{short}]" if offer.chosen else f" {short} "
        x = canvas.spans(
            x, y, Span(f" {offer.key} ", paint.background, True, paint.you, meta),
            Span(f" {name}", paint.text if offer.chosen else paint.data, offer.chosen, None, meta),
            Span(say("screens.new") if offer.fresh else "", paint.you, bold=True),
        ) + 2  # fmt: skip


def _names(offers: Sequence[OfferView], width: int) -> list[str]:
    """What the offers are called: whole; without their products; cut in the middle, for ends tell them apart."""
    room = width - sum(width_of(f" {offer.key}    ") + 3 * offer.fresh for offer in offers) - 2 * (len(offers) - 1)
    names = [offer.name for offer in offers]
    if sum(map(width_of, names)) > room:
        names = [",".join(part.rpartition("=")[2] for part in name.split(",")) for name in names]
    if sum(map(width_of, names)) > room:
        width = max(3, room // len(names))
        names = [clip_middle(name, width, width // 2) for name in names]
    return names


# ── BOTH RUNS: the course of the old one over that of the new one, and what the difference came to.

OTHER_WAITING, OTHER_MISSING = later("report.other-waiting"), later("report.other-missing")
ROWS_MOST = 11  # of a course with its head


def draw_both(size: tuple[int, int], view: BothView | None, look: Look, *, ready: bool = True) -> Canvas:
    """Not `ready`: it is being worked out."""

    def draw(canvas: Canvas) -> None:
        if view is None:
            canvas.put(2, 2, OTHER_MISSING if ready else OTHER_WAITING, canvas.palette.muted)
        else:
            _courses(canvas, view)

    return draw_page(size, say("report.both"), look, draw)


def _courses(canvas: Canvas, view: BothView) -> None:
    paint = canvas.palette
    canvas.put(12, 0, f"{view.new.title}  {say('screens.night', night=view.new.seed)}", paint.muted, paint.panel)
    width, gap = canvas.width - 4, int(canvas.height >= TALL)
    told = [line for sentence in view.changed for line in wrap(sentence, width)]
    y = 1 + gap
    for line in told:
        canvas.put(2, y, line, paint.text)
        y += 1
    rows = min(ROWS_MOST, (canvas.height - 1 - y - 2 * gap) // 2)
    for name, report in ((str(view.name).upper(), view.old), (say("report.this-run"), view.new)):
        y += gap
        draw_course(canvas, Rect(2, y, width, rows), report, None)
        _head(canvas, y, width, name, report)
        y += rows


def _head(canvas: Canvas, y: int, width: int, name: str, report: PostmortemView) -> None:
    """In place of the one that a course has by itself."""
    paint = canvas.palette
    canvas.fill(2, y, width, 1, paint.background)
    hue = paint.ok if report.outcome == "won" else paint.unanswered
    canvas.spans(
        2,
        y,
        Span(f"{name}  ", paint.text, bold=True),
        Span(f"{report.score} ", hue, bold=True),
        Span("★" * report.stars + "☆" * (3 - report.stars), paint.text),
        Span(
            "   "
            + say("report.both-halves", uptime=percent(report.uptime.value_ppm), truth=percent(report.truth.value_ppm)),
            paint.muted,
        ),
    )
