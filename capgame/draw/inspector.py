"""The inspector: one node, as far as an operator could know it."""

from __future__ import annotations

from capgame.draw.canvas import Canvas, Rect, Span
from capgame.draw.cells import clip_middle, width_of, wrap
from capgame.draw.regions import glyph_of, hue_of, spark
from capgame.telling.shift_view import NodeView, Resync, ShiftView
from capgame.values.log import parting
from capgame.values.units import MILLISECOND_US, show_seconds
from capgame.words import later, listed, say, term

INSPECTOR_ROWS = 16
DISKS = {"full": later("screens.disk-full"), "lies": later("screens.disk-lies")}
_LABEL = 9


def draw_inspector(canvas: Canvas, rect: Rect, view: ShiftView, name: str) -> None:
    """Role, what it hears, load, its log beside the leader's, and its notes."""
    node = next((node for node in view.nodes if node.name == name), None)
    if node is None:
        return
    x, y, width = rect.x, rect.y, rect.width
    canvas.rule(x, y, width, " ".join(filter(None, (node.name, node.region, view.product))), say("screens.tab-next"))
    for label, parts in _facts(canvas, view, node):
        y = _fact(canvas, x, y + 1, width, label, parts)
    y = _logs(canvas, x, y + 2, width, view, node) if node.tail else y + 1
    room = rect.bottom - y - 2
    if node.notes and room > 0:
        canvas.rule(x, y + 1, width, say("screens.notes"))
        for lines in (wrap(note, width) for note in node.notes):
            for line in lines if y + 2 + len(lines) <= rect.bottom else ():
                canvas.put(x, y + 2, line, canvas.palette.data)
                y += 1


class _Clause(Span):
    """It follows a comma, unless it begins a row."""


def _facts(canvas: Canvas, view: ShiftView, node: NodeView) -> list[tuple[str, list[Span]]]:
    paint = canvas.palette
    busiest = max((count for other in view.nodes for count in other.load), default=0)
    others = [other.name for other in view.nodes if other.name != node.name and other.role != "resource"]
    deaf = [name for name in others if name not in node.hears]
    epoch = f"  {term('term' if node.epoch_letter == 't' else 'epoch')} {node.epoch}" if node.epoch_letter else ""
    role = f"{glyph_of(node)} {term(node.role)}"
    facts = [
        (say("screens.role"), [Span(role, paint.text, bold=True), Span(epoch, paint.muted)]),
        (say("screens.hears"), [
            Span(" ".join(node.hears) or say("screens.nobody"), paint.ok if node.hears else paint.fault),
            *([_Clause(say("screens.hears-not", deaf=" ".join(deaf)), paint.fault)] if deaf and node.hears else ()),
        ]),
        (say("screens.load"), [
            Span(spark(node.load, busiest, 8), hue_of(canvas, node)), Span(f"  {node.per_second}/s", paint.muted),
            Span("  " + say("screens.queued", waiting=node.waiting) if node.waiting else "", paint.unanswered),
        ]),
    ]  # fmt: skip
    if not node.load:  # it is seen through a monitor, or silent
        del facts[2]
    if node.load_parts:
        facts.append((say("screens.load-parts"), [Span(node.load_parts, paint.text)]))
    if view.unseen or (view.fog and not node.load):  # its links and its clock may be what is wrong
        facts[1] = (say("screens.hears"), [Span(view.unknown, paint.muted)])
    elif not view.fog and node.state != "down":
        facts.append((say("terms.clock"), [_clock(canvas, node)]))
    if node.disk:
        facts.append((say("terms.disk"), [Span(DISKS[node.disk], paint.fault)]))
    if node.state != "ok" or node.catching_up:
        state = "catching-up" if node.catching_up else node.state
        facts.append((say("screens.state"), [Span(term(state), hue_of(canvas, node), bold=True)]))
    if node.resync:
        facts += _resync(canvas, node.resync)
    if node.flags:
        flags = listed([_flag(flag) for flag in node.flags], "")
        facts.append((say("screens.you-set"), [Span(flags, paint.unanswered)]))
    held = [text for text in (node.holds, node.meter) if text]
    if held or (node.newest and not node.tail):  # without a log, how much it has heard of
        holds = ", ".join(held) or say("screens.updates", count=node.newest)
        facts.append((say("screens.holds"), [Span(holds, paint.text)]))
    return facts


def _resync(canvas: Canvas, resync: Resync) -> list[tuple[str, list[Span]]]:
    """How far it is, and below that how fast it goes."""
    paint = canvas.palette
    waits = [_Clause(say("screens.resync-waits"), paint.unanswered)] if resync.waits else []
    facts = [(say("screens.resync"), [Span(say("screens.resync-going", percent=resync.percent), paint.text), *waits])]
    if resync.pace:
        pace = say("screens.resync-pace", copied=resync.pace[0], added=resync.pace[1])
        facts.append(("", [Span(pace, paint.unanswered if resync.loses_ground else paint.muted)]))
    return facts


def _clock(canvas: Canvas, node: NodeView) -> Span:
    """How wrong its wall clock is."""
    off = abs(node.clock_us)
    if off < MILLISECOND_US:
        return Span(say("screens.clock-right"), canvas.palette.muted)
    return Span(
        say("screens.clock-ahead" if node.clock_us > 0 else "screens.clock-behind", by=show_seconds(off)),
        canvas.palette.unanswered,
    )


def _flag(flag: str) -> str:
    return say(f"screens.reads-{flag}") if flag in ("stale", "strong") else term(flag)


def _fact(canvas: Canvas, x: int, y: int, width: int, label: str, spans: list[Span]) -> int:
    """What has no room goes on below; gives the last row."""
    at = max(x + _LABEL, canvas.put(x, y, label, canvas.palette.muted) + 1)
    for span in spans:
        text = say("words.pause") + span.text if isinstance(span, _Clause) else span.text
        if at + width_of(text) <= x + width:
            at = canvas.spans(at, y, span._replace(text=text))
            continue
        for line in wrap(span.text, max(1, width - _LABEL), 3):
            y += at > x + _LABEL
            at = canvas.spans(x + _LABEL, y, span._replace(text=line))
    return y


def _logs(canvas: Canvas, x: int, y: int, width: int, view: ShiftView, node: NodeView) -> int:
    """The positions it holds, above those of the leader it should agree with; gives the row after."""
    canvas.rule(x, y, width, say("screens.log"), say("screens.newest-right"))
    leaders = [other for other in view.nodes if other.leads and other.name != node.name]
    leader = max(leaders, key=lambda other: (not other.forked, other.epoch), default=None)
    parted = None if leader is None else fork_between(node, leader)
    rows = [(node, canvas.palette.wrong if node.forked else canvas.palette.ok)]
    if leader is not None:
        rows.append((leader, canvas.palette.wrong if leader.forked else canvas.palette.ok))
    for shown, hue in rows:
        y += 1
        _fact(
            canvas,
            x,
            y,
            width,
            f"  {clip_middle(shown.name, _LABEL - 3)}",
            _positions(canvas, shown, parted, hue, width - _LABEL),
        )
    if parted is not None:
        same = Span(say("screens.same-up-to", parted=parted) + " ", canvas.palette.muted)
        y = _fact(canvas, x, y + 1, width, "", [same, Span(say("screens.then-not"), canvas.palette.wrong)])
    return y + 1


def _positions(canvas: Canvas, node: NodeView, parted: int | None, hue: str, room: int) -> list[Span]:
    """`417 418 419 420 421 … 427`: the end of its log. Entries are numbered from 1, positions from 0."""
    paint, end = canvas.palette, end_of(node)
    first = max(node.tail_from, (parted if parted is not None else end - 5) - 2)
    held = range(first, end)
    if not held:
        return [Span(say("screens.log-empty") if end == 0 else say("screens.up-to", end=end), paint.muted)]
    words = [str(at + 1) for at in held[: room // 2]]  # there is no room for more
    if len(words) < len(held):
        words += ["…", str(end)]
    while len(words) > 2 and len(" ".join(words)) > room:
        kept = len(words) - (3 if "…" in words else 2)
        words = [*words[:kept], "…", words[-1]]
    common = sum(parted is None or at < parted for at in held[: len(words)])
    after = " ".join(words[common:])
    return [Span(" ".join(words[:common]) + (" " if after else ""), paint.muted), Span(after, hue, bold=True)]


def end_of(node: NodeView) -> int:
    return node.tail_from + len(node.tail)


def fork_between(node: NodeView, other: NodeView) -> int | None:
    """The first position at which two nodes hold different entries, if there is one."""
    return parting(node.tail, node.tail_from, other.tail, other.tail_from)
