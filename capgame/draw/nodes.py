"""NODES: a test of somebody's programs, live or recorded. One moment, seen on one of six pages.

    test  broadcast on 5 nodes  ./node                                        load  12.3 s
    1 map   2 space-time   3 messages   4 stderr   5 why   6 verdict
    (the page)
    ▃▄▄▃▄▄▃▃▄▄▄▃▄▃▄▄▃▄▃▄      answers over the whole run, faults under them, and where the moment is
        ╲╱╲╱╲╱╲╱  ▲

Space-time and sequence diagrams are the game's own painters; here they are only told what to show.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice

from capgame import nodes
from capgame.draw.canvas import Canvas, Rect, Span
from capgame.draw.cells import clip, clip_middle, hang, width_of, wrap
from capgame.draw.look import Look
from capgame.draw.palette import Palette
from capgame.draw.sequence import STEPS_US, draw_sequence, draw_space_time, sequence_rows
from capgame.draw.shift import draw_footer, draw_too_small, too_small
from capgame.moments import keeper
from capgame.nodes import Finding, Line, Moment, Op, Playback, Report, Trail, seconds
from capgame.telling import diagram
from capgame.words import joined, say, term

PAGES = ("map", "space-time", "messages", "stderr", "why", "verdict")
RING_MAX = 9  # more nodes stand in a grid
CHIP, COLUMN = 14, 9  # cells, the latter at least
BARS = "▁▂▃▄▅▆▇█"
DRAWN_MAX = 1_500  # messages in a space-time diagram
CROWDED = 2  # messages a row, beyond which it shows only those of the chosen node
BACK_US = 5_000_000  # how far the list of messages reaches

Point = tuple[int, int]


@dataclass(slots=True)
class Scene:
    """What the player looks at."""

    playback: Playback
    at: int = 0
    page: str = "map"
    focus: str = ""  # a node
    zoom: int = 3  # of the space-time diagram
    scroll: int = 0  # rows from the start of a text, or from the end of a log
    held: bool = False
    report: Report | None = None
    verdict: Sequence[Line] = ()
    place: int = 0  # of the finding
    trail: Trail = nodes.Trail("", ())  # noqa: RUF009 (a tuple)
    remark: str = ""  # the answer to a key

    @property
    def finding(self) -> Finding | None:
        return self.report.findings[self.place] if self.report and self.report.findings else None

    @property
    def end(self) -> int:
        """Of the timeline: as long as the run was, or is planned to be."""
        recording = self.playback.recording
        if recording.how or self.report:
            return max(1, recording.now)
        return max(recording.now, recording.phases.get("load", 0) + int(nodes.duration(recording.plan) * 1e6))


def draw_nodes(size: tuple[int, int], scene: Scene, look: Look) -> Canvas:
    canvas = look.canvas(*size)
    if too_small(*size):
        draw_too_small(canvas)
        return canvas
    moment = scene.playback.moment(scene.at)
    _title(canvas, scene, moment)
    top = 2 + _headline(canvas, scene, moment)
    page = look.canvas(canvas.width - 2, canvas.height - top - 4)
    PAINTERS[scene.page](page, scene, moment, look)
    canvas.paste(1, top + 1, page)
    _timeline(canvas, canvas.height - 3, scene)
    draw_footer(canvas, look)
    return canvas


def _hue(paint: Palette, tone: str) -> str:
    return {
        "valid": paint.ok, "ok": paint.ok, "repair": paint.ok, "invalid": paint.wrong, "wrong": paint.wrong,
        "unknown": paint.unanswered, "unanswered": paint.unanswered, "note": paint.unanswered, "fault": paint.fault,
        "lost": paint.fault, "muted": paint.muted, "phase": paint.muted, "message": paint.data,
    }.get(tone, paint.text)  # fmt: skip


# ── around the page


def _title(canvas: Canvas, scene: Scene, moment: Moment) -> None:
    paint, plan = canvas.palette, scene.playback.recording.plan
    canvas.fill(0, 0, canvas.width, 1, paint.panel)
    phase = {
        "start": say("nodes.phase-start"), "load": say("nodes.phase-load"), "rest": say("nodes.phase-rest"),
        "final": say("nodes.phase-final"), "over": say("nodes.phase-over"),
    }[moment.phase]  # fmt: skip
    held = Span(f"‖ {say('nodes.held')}  " if scene.held and scene.report is None else "", paint.you, bold=True)
    clock = Span(f"  {seconds(scene.at, 2 if scene.held else 1)} s", paint.text, bold=True)
    left = canvas.right(canvas.width - 2, 0, held, Span(phase, paint.muted), clock, bg=paint.panel)
    verdict = scene.report.verdict if scene.report else "test"
    ran = say("nodes.ran", workload=plan.workload, count=len(plan.nodes), seed=plan.seed)
    x = canvas.spans(1, 0, Span(f"{term(verdict)}  ", _hue(paint, verdict), bold=True), Span(ran), bg=paint.panel)
    program = " ".join(word.rpartition("/")[2] for word in plan.command)
    canvas.put(x + 2, 0, clip(program, max(0, left - x - 4)), paint.muted)
    x = 1
    for number, page in enumerate(PAGES, 1):
        chosen, key = page == scene.page, ("key", str(number))
        x = canvas.put(x, 1, f"{number} ", paint.you, bold=True, meta=key)
        x = (
            canvas.put(
                x,
                1,
                say(f"screens.page-{page}"),
                paint.text if chosen else paint.muted,
                bold=chosen,
                underline=chosen,
                meta=key,
            )
            + 3
        )


def _headline(canvas: Canvas, scene: Scene, moment: Moment) -> int:
    """What matters most just now; gives its rows. The page does not jump when that changes."""
    if scene.page == "verdict":
        return 0
    report, finding = scene.report, scene.finding
    if scene.remark:
        said, tone = scene.remark, "note"
    elif report is not None and finding is not None:
        said, tone = joined(finding.sentence, scene.trail.because), "wrong"
        if len(report.findings) > 1:
            said = f"{say('nodes.one-of', place=scene.place + 1, count=len(report.findings))} {said}"
    elif report is not None:
        said, tone = report.untested or say("nodes.all-right"), report.verdict
    elif moment.phase == "over":
        said, tone = say("nodes.judging"), ""
    elif moment.storm:
        said, tone = moment.storm, "note"
    elif moment.phase == "load" and moment.events[-1].kind == "phase":
        said, tone = say("nodes.hint"), "muted"
    else:
        _, tone, said = moment.events[-1] if moment.events else (0, "phase", say("nodes.event-start"))
    rows = 3 if canvas.width < 100 and finding is not None else 2
    for row, line in enumerate(wrap(said, canvas.width - 2, rows)):
        canvas.put(1, 2 + row, line, _hue(canvas.palette, tone))
    return rows - (canvas.height < 30)


def _timeline(canvas: Canvas, y: int, scene: Scene) -> None:
    paint, width, end, recording = canvas.palette, canvas.width - 2, scene.end, scene.playback.recording
    edges = [end * column // width for column in range(width + 1)]
    answers = [scene.playback.answers(edges[column], edges[column + 1]) for column in range(width)]
    most = max(1, *map(sum, answers))
    canvas.fill(0, y, canvas.width, 2, canvas.ground)
    canvas.put(1, y + 1, "─" * width, paint.faint)
    for column, (ok, failed) in enumerate(answers):
        if ok or failed:
            canvas.put(
                1 + column, y, BARS[(ok + failed) * 7 // most], paint.unanswered if 4 * failed > ok else paint.ok
            )

    def x_of(at: int) -> int:
        return 1 + min(width - 1, at * width // end)

    for fault, until in recording.spans():
        marks = "╲╱" if fault.kind in ("cut", "ring") else {"pause": "‖", "slow": "≈"}.get(fault.kind, "✕")
        length = x_of(until) - x_of(fault.at) + 1
        canvas.put(x_of(fault.at), y + 1, (marks * length)[:length], paint.fault)
    if scene.finding is not None:
        for place, op in reversed(list(enumerate(scene.finding.ops[:4]))):
            canvas.put(x_of(op.ended or op.at), y, "●" if place else "≠", paint.wrong, bold=True)
    canvas.put(x_of(scene.at), y + 1, "▲", paint.you, bold=True)
    for row in (y, y + 1):
        canvas.marks(1, row, [("second", str(at)) for at in edges[:-1]] if scene.report or scene.held else [])


# ── 1 map


def _map_page(canvas: Canvas, scene: Scene, moment: Moment, look: Look) -> None:
    side = 42 if canvas.width >= 110 else 27
    area = look.canvas(canvas.width - side - 2, canvas.height)
    names = scene.playback.recording.plan.nodes
    places, width = _places(area, names, moment.services)
    _links(area, places, moment, few=len(names) <= RING_MAX)
    for name, (x, y) in places.items():
        _chip(area, Rect(x - width // 2, y, width, 2), name, scene, moment)
    canvas.paste(0, 0, area)
    _side(canvas, Rect(canvas.width - side, 0, side, canvas.height), moment)


def _places(canvas: Canvas, names: Sequence[str], services: Sequence[str]) -> tuple[dict[str, Point], int]:
    """The middle of the upper row of each chip, and how wide chips are. Services stand in a row under the nodes."""
    width, height = canvas.width, canvas.height - 3 * bool(services)
    places = {name: (width * (2 * it + 1) // (2 * len(services)), height + 1) for it, name in enumerate(services)}
    if len(names) <= RING_MAX:
        across, down = min(2 * height, (width - CHIP) / 2) * (len(names) > 1), (height - 2) / 2 * (len(names) > 2)
        for place, name in enumerate(names):
            angle = math.tau * (place - (len(names) % 2 == 0) / 2) / len(names)
            places[name] = (
                round(width // 2 + across * math.sin(angle)),
                round((height - 2) / 2 - down * math.cos(angle)),
            )
        return places, CHIP
    columns = max(math.ceil(math.sqrt(len(names))), math.ceil(len(names) / height))  # as `--topology grid` has them
    rows = math.ceil(len(names) / columns)
    for place, name in enumerate(names):
        row, column = divmod(place, columns)
        places[name] = width * (2 * column + 1) // (2 * columns), row * height // rows
    return places, max(3, min(CHIP, width // columns - 1))


def _links(canvas: Canvas, places: dict[str, Point], moment: Moment, *, few: bool) -> None:
    paint, away = canvas.palette, moment.damage.unreachable
    flights = [it for it in moment.flights if it.src in places and it.dest in places and it.src != it.dest]
    dots = {name: (2 * x, 4 * y + 3) for name, (x, y) in places.items()}
    if few:
        cut = {(one, other) for one, others in away.items() for other in others if one < other}
        for one, other in {(min(it.src, it.dest), max(it.src, it.dest)) for it in flights} - cut:
            canvas.line(dots[one], dots[other], paint.link)
        for one, other in sorted(cut):
            canvas.line(dots[one], dots[other], paint.fault, 1, gap=(0.4, 0.6), dash=(1, 3))
    for flight in flights:
        share = (moment.at - flight.arrived) / nodes.FLIGHT_US
        (x, y), (to_x, to_y), stopped = dots[flight.src], dots[flight.dest], bool(flight.lost) and share > 0.5
        share = 0.5 if stopped else share
        mark, hue = "✕" if stopped else "•", paint.fault if flight.lost else paint.data
        canvas.put(round(x + (to_x - x) * share) // 2, round(y + (to_y - y) * share) // 4, mark, hue)


def _chip(canvas: Canvas, rect: Rect, name: str, scene: Scene, moment: Moment) -> None:
    paint, damage, (x, y, width, _) = canvas.palette, moment.damage, rect
    if name not in moment.holdings:
        canvas.put(x, y, name.center(width), paint.data, paint.chip)
        return
    cut_off = damage.cut is not None and name in damage.cut.nodes
    states = (
        (name in damage.down, "✕", say("nodes.state-down")), (name in damage.paused, "‖", say("nodes.state-paused")),
        (cut_off, "╱", say("nodes.state-cut")), (name in damage.slow, "≈", say("nodes.state-slow")),
    )  # fmt: skip
    marks, word = "".join(it[1] for it in states if it[0]), next((it[2] for it in states if it[0]), "")
    ground = paint.wall_band if marks else paint.chip
    canvas.fill(*rect, ground)
    chosen = name == scene.focus
    after = canvas.put(
        x, y, clip(f"{'▸' if chosen else ' '}{name}", width), paint.you if chosen else paint.text, bold=True
    )
    state = f"{marks} {word}" if after + len(marks) + width_of(word) + 2 <= x + width else marks
    canvas.right(x + width - 1, y, Span(state if marks else "", paint.fault, bold=True))
    _, text, good, brief = moment.holdings[name]
    text = text if width_of(text) <= width else brief or text
    canvas.put(x + (width_of(text) < width), y + 1, clip(text, width), paint.ok if good else paint.unanswered)
    canvas.mark(rect, ("node", name))


def _side(canvas: Canvas, rect: Rect, moment: Moment) -> None:
    paint, (x, y, width, _) = canvas.palette, rect
    each = moment.messages / max(1, moment.asked)
    canvas.rule(x, y, width, say("nodes.side-requests"), say("nodes.rate", rate=moment.asked_rate))
    failed = Span(f"  {say('nodes.not-ok', count=moment.failed)}", paint.unanswered if moment.failed else paint.muted)
    canvas.spans(x, y + 1, Span(say("nodes.answered", count=moment.ok), paint.ok), failed)
    y += 2 + (rect.height > 20)
    canvas.rule(x, y, width, say("nodes.side-messages"), say("nodes.rate", rate=moment.message_rate))
    lost = Span(f"  {say('nodes.lost-count', count=moment.lost)}", paint.fault if moment.lost else paint.muted)
    canvas.spans(x, y + 1, Span(say("nodes.per-op", each=each)), lost)
    y += 2 + (rect.height > 20)
    canvas.rule(x, y, width, say("nodes.side-events"))
    told = [Line(f"{seconds(it.at):>4} ", it.sentence, it.kind) for it in reversed(moment.events)]
    _text(canvas, Rect(x, y + 1, width, rect.bottom - y - 1), told)


def _text(canvas: Canvas, rect: Rect, lines: Iterable[Line], scroll: int = 0, *, from_end: bool = False) -> int:
    """Gives how far it was scrolled: no further than there is text."""
    rows = [
        (row, width_of(head) * (not place), tone)
        for head, text, tone in lines
        for place, row in enumerate(hang(head, text, rect.width) if text else [head])
    ]
    most = max(0, len(rows) - rect.height)
    scroll = max(0, min(most, scroll))
    first = most - scroll if from_end else scroll
    for y, (row, head, tone) in enumerate(rows[first : first + rect.height], rect.y):
        canvas.put(rect.x, y, row, _hue(canvas.palette, tone), bold=tone == "title")
        canvas.put(rect.x, y, row[:head], canvas.palette.muted)
    if first < most and not from_end and rect.x == 0:
        canvas.right(rect.right - 1, rect.bottom - 1, Span(f" ↓ {say('nodes.more')}", canvas.palette.you, bold=True))
    return scroll


# ── 2 space-time


def _space_time_page(canvas: Canvas, scene: Scene, _: Moment, look: Look) -> None:
    recording, step_us = scene.playback.recording, STEPS_US[scene.zoom]
    since, late_us = scene.at - canvas.height * step_us, int(recording.plan.latency_ms * 2000)
    lit_ops = scene.finding.ops[:4] if scene.finding else ()
    lit = [step.message for step in scene.trail.steps if step.message and since <= step.message.arrived]
    seen = [
        it for it in (*islice(recording.messages(since, scene.at + late_us), DRAWN_MAX), *lit) if it.sent <= scene.at
    ]
    servers = _columns(scene, seen, lit, canvas.width // COLUMN - 2)
    seen = [it for it in seen if it.src in servers and it.dest in servers]
    if len(seen) > CROWDED * canvas.height:
        seen = [it for it in seen if scene.focus in (it.src, it.dest) or it in lit]
    asked = servers if 2 * len(servers) < canvas.width // COLUMN else [scene.focus]
    groups = {node: say("nodes.clients-of", node=node) for node in asked if node in recording.plan.nodes}
    columns = tuple(name for server in servers for name in (groups.get(server), server) if name)
    messages = [keeper.Message(it.src, it.dest, it.sent, it.arrived, bool(it.lost), it in lit) for it in seen]
    ops = [op for op in recording.invoked(since - BACK_US, scene.at) if op.node in groups and not 0 < op.ended < since]
    calls = [_call(op, groups[op.node], scene.at, lit_ops) for op in sorted(ops, key=lambda op: op in lit_ops)]
    view = keeper.SpaceTime(scene.at, tuple(groups.values()), columns, tuple(messages), tuple(calls), (), "", 0, ())
    draw_space_time(canvas, Rect(0, 0, canvas.width, canvas.height), view, look, step_us)


def _columns(scene: Scene, seen: Sequence[nodes.Message], lit: Sequence[nodes.Message], most: int) -> list[str]:
    """As many servers as there is room for: the chosen node, those of the trail, those that it talks to, any others.
    Services stand in the middle."""
    names = scene.playback.recording.plan.nodes
    talked = [*lit, *(it for it in seen if scene.focus in (it.src, it.dest))]
    used = [name for name in nodes.SERVICES if any(it.dest == name for it in seen)]
    partners = {name for it in talked for name in (it.src, it.dest)}
    first = {scene.focus, *used, *(name for it in lit for name in (it.src, it.dest))}
    order = [*names[: len(names) // 2], *used, *names[len(names) // 2 :]]
    chosen = sorted(order, key=lambda name: (name not in first, name not in partners))[:most]
    return [name for name in order if name in chosen]


def _call(op: Op, group: str, at: int, lit: Sequence[Op]) -> keeper.Call:
    ended = op.ended if op.type and op.ended <= at else None
    mark = keeper.WRONG if lit and op is lit[0] else {"ok": "✓", "fail": "–"}.get(op.type, "?")
    return keeper.Call(group, nodes.label(op), "", op.at, ended, mark if ended else "", op in lit)


# ── 3 messages, 4 stderr


def _messages_page(canvas: Canvas, scene: Scene, _: Moment, __: Look) -> None:
    recording, wanted = scene.playback.recording, canvas.height + scene.scroll
    found: deque[nodes.Message] = deque()
    for until in range(scene.at, max(0, scene.at - BACK_US), -100_000):  # from the end: a storm has thousands
        part = recording.messages(until - 99_999, until, nodes.naming(scene.focus) if scene.focus else None)
        found.extendleft(reversed(list(part)))
        if len(found) >= wanted:
            break
    lines = []
    for it in list(found)[-wanted:]:
        head = f"{seconds(it.arrived, 3):>8}  {it.src:>7} {'✕' if it.lost else '→'} {it.dest:<7}  "
        room = max(10, canvas.width - width_of(head))
        tone = (
            "lost" if it.lost else "muted" if nodes.CLIENT.fullmatch(it.src) or nodes.CLIENT.fullmatch(it.dest) else ""
        )
        lines.append(Line("", head + clip_middle(nodes.shown(it.body, 2 * room), room, room // 3), tone))
    title = say("nodes.messages-of", node=scene.focus) if scene.focus else say("nodes.messages-of-all")
    _log(canvas, scene, title, lines)


def _stderr_page(canvas: Canvas, scene: Scene, _: Moment, __: Look) -> None:
    recording = scene.playback.recording
    node = scene.focus or recording.plan.nodes[0]
    text = recording.stderr(node, scene.at + 100_000, canvas.height + scene.scroll)  # it is recorded tick by tick
    whole = (line[: 5 * canvas.width].expandtabs(4) for line in text.splitlines())
    lines = [Line("", line[x : x + canvas.width]) for line in whole for x in range(0, len(line) or 1, canvas.width)]
    _log(canvas, scene, say("nodes.stderr-of", node=node), lines)


def _log(canvas: Canvas, scene: Scene, title: str, lines: Sequence[Line]) -> None:
    """Rows as they are, the newest last."""
    canvas.rule(0, 0, canvas.width, title)
    room = canvas.height - 1
    scene.scroll = max(0, min(scene.scroll, len(lines) - room))
    shown = lines[: len(lines) - scene.scroll][-room:] or [Line("", say("nodes.nothing-yet"), "muted")]
    for y, line in enumerate(shown, 1):
        canvas.put(0, y, line.text, _hue(canvas.palette, line.tone))


# ── 5 why, 6 verdict


def _why_page(canvas: Canvas, scene: Scene, _: Moment, __: Look) -> None:
    steps, top = scene.trail.steps, 0
    if not steps:
        canvas.put(0, 0, say("nodes.no-trail") if scene.report else say("nodes.not-judged"), canvas.palette.muted)
        return
    roomy = 12 * len(steps) + 11 <= canvas.width
    view = _sequence(scene, labels=roomy)
    spacing = 2 if sequence_rows(view, 2) + len(steps) < canvas.height else 1
    if sequence_rows(view, spacing) + 4 < canvas.height and 5 * len(steps) + 9 <= canvas.width:
        # Without room the instants would be cut, and the list has them.
        draw_sequence(canvas, Rect(0, 0, canvas.width, sequence_rows(view, spacing)), view, spacing, timed=roomy)
        top = sequence_rows(view, spacing) + 1
    told = [Line(f"{number:>2} {seconds(it.at, 3):>7} s  ", it.sentence, it.kind) for number, it in enumerate(steps, 1)]
    scene.scroll = _text(canvas, Rect(0, top, canvas.width, canvas.height - top), told, scene.scroll)


def _sequence(scene: Scene, *, labels: bool) -> diagram.SequenceView:
    steps, hops, trail = [], [], scene.trail.steps
    for place, step in enumerate(trail):
        if step.op is not None:
            kind = {"unanswered": "missed"}.get(step.kind, step.kind)
            steps.append(
                diagram.Step(step.at, kind, "", (_client(step.op), step.op.node), nodes.label(step.op) * labels)
            )
        elif step.message is not None:
            steps.append(diagram.Step(step.at, "ok", "", (step.message.src,)))
            hops.append(diagram.Hop(place, step.message.src, step.message.dest, bool(step.message.lost)))
        else:
            hit = step.fault.nodes if step.fault and step.fault.kind not in ("cut", "ring") else ()
            steps.append(diagram.Step(step.at, "fault" if step.kind == "fault" else "ok", "", tuple(hit[:1])))
    clients = dict.fromkeys(_client(step.op) for step in trail if step.op)
    seen = {*(name for step in steps for name in step.touched), *(hop.target for hop in hops)}
    servers = [name for name in (*scene.playback.recording.plan.nodes, *nodes.SERVICES) if name in seen]
    lines = (*(diagram.Line(name, False) for name in clients), *(diagram.Line(name, True) for name in servers))
    begin, end = (next(_places_of(trail, kind), None) for kind in ("fault", "repair"))
    wall = None if begin is None else (begin, end)
    return diagram.SequenceView(True, "", tuple(steps), lines, tuple(hops), wall)


def _places_of(steps: Sequence[nodes.Step], kind: str) -> Iterator[int]:
    return (place for place, step in enumerate(steps) if step.kind == kind)


def _client(op: Op) -> str:
    return say("nodes.process", process=op.process)


def _verdict_page(canvas: Canvas, scene: Scene, _: Moment, __: Look) -> None:
    lines = scene.verdict or [Line("", say("nodes.not-judged"), "muted")]
    scene.scroll = _text(canvas, Rect(0, 0, canvas.width, canvas.height), lines, scene.scroll)


def draw_help(width: int, keys: Sequence[tuple[str, str]], look: Look) -> Canvas:
    lines = [Line(""), *(Line(f" {cap:<13}", what) for cap, what in keys), Line(""), Line(" ", say("nodes.legend"))]
    canvas = look.canvas(width, sum(len(hang(head, text, width - 1)) if text else 1 for head, text, _ in lines))
    _text(canvas, Rect(0, 0, width - 1, canvas.height), lines)
    return canvas


PAINTERS: dict[str, Callable[[Canvas, Scene, Moment, Look], None]] = dict(
    zip(PAGES, (_map_page, _space_time_page, _messages_page, _stderr_page, _why_page, _verdict_page), strict=True)
)
