"""The viewer's screen: one moment of a test, shown on one of six pages.

test  broadcast on 5 nodes  ./node                                        load  12.3 s
1 map   2 space-time   3 messages   4 stderr   5 why   6 verdict
(the page)
▃▄▄▃▄▄▃▃▄▄▄▃▄▃▄▄▃▄▃▄      answers over the whole run, faults under them, and where the moment is
    ╲╱╲╱╲╱╲╱  ▲
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Sequence

from capgame.i18n import join_sentences, tr, tr_term
from capgame.render.canvas import Canvas, Span
from capgame.render.footer import draw_footer
from capgame.render.screen import draw_too_small_notice, is_too_small
from capgame.render.state import RenderState
from capgame.render.text import clip, clip_middle, text_width, wrap
from capgame.render.timeline.axis import screen_axis
from capgame.render.timeline.faults import FaultBar, bar_columns, draw_fault_lane
from capgame.tools import maelstrom
from capgame.tools.maelstrom import PlaybackFrame, VerdictLine, format_seconds
from capgame.tools.maelstrom.viewer.diagrams import draw_space_time_page, draw_why_page
from capgame.tools.maelstrom.viewer.node_map import draw_map_page
from capgame.tools.maelstrom.viewer.state import LOOK_BACK_US, MaelstromViewState, tone_colour

PAGES = ("map", "space-time", "messages", "stderr", "why", "verdict")
ROWS_BELOW_PAGE = 3  # the timeline and the footer
_BAR_BLOCKS = "▁▂▃▄▅▆▇█"


def draw_maelstrom(size: tuple[int, int], view_state: MaelstromViewState, state: RenderState) -> Canvas:
    canvas, view_state.text_rows = state.canvas(*size), 0
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    frame = view_state.playback.frame_at(view_state.at)
    _draw_title_rows(canvas, view_state, frame)
    top = 2 + _draw_headline(canvas, view_state, frame)
    page = state.canvas(canvas.width - 2, canvas.height - top - 1 - ROWS_BELOW_PAGE)
    PAGE_RENDERERS[view_state.page](page, view_state, frame, state)
    canvas.paste(1, top + 1, page)
    _draw_timeline(canvas, canvas.height - ROWS_BELOW_PAGE, view_state)
    draw_footer(canvas, state)
    return canvas


def _draw_title_rows(canvas: Canvas, view_state: MaelstromViewState, frame: PlaybackFrame) -> None:
    palette = canvas.palette
    plan = view_state.playback.recording.plan
    canvas.fill(0, 0, canvas.width, 1, palette.panel)
    phase = {
        "start": tr("nodes.phase-start"), "load": tr("nodes.phase-load"), "rest": tr("nodes.phase-rest"),
        "final": tr("nodes.phase-final"), "over": tr("nodes.phase-over"),
    }[frame.phase]  # fmt: skip
    held = Span(
        f"‖ {tr('nodes.held')}  " if view_state.paused and view_state.report is None else "", palette.you, bold=True
    )
    clock = Span(f"  {format_seconds(view_state.at, 2 if view_state.paused else 1)} s", palette.text, bold=True)
    left = canvas.put_right(canvas.width - 2, 0, held, Span(phase, palette.muted), clock, bg=palette.panel)
    verdict = view_state.report.verdict if view_state.report else "test"
    ran = tr("nodes.ran", workload=plan.workload, count=len(plan.nodes), seed=plan.seed)
    x = canvas.put_spans(
        1, 0, Span(f"{tr_term(verdict)}  ", tone_colour(palette, verdict), bold=True), Span(ran), bg=palette.panel
    )
    program = " ".join(word.rpartition("/")[2] for word in plan.command)
    canvas.put(x + 2, 0, clip(program, max(0, left - x - 4)), palette.muted)
    x = 1
    for number, page in enumerate(PAGES, 1):
        chosen = page == view_state.page
        key = ("key", str(number))
        x = canvas.put(x, 1, f"{number} ", palette.you, bold=True, meta=key)
        x = (
            canvas.put(
                x,
                1,
                tr(f"screens.page-{page}"),
                palette.text if chosen else palette.muted,
                bold=chosen,
                underline=chosen,
                meta=key,
            )
            + 3
        )


def _draw_headline(canvas: Canvas, view_state: MaelstromViewState, frame: PlaybackFrame) -> int:
    """Draw the most relevant message for this moment and return the rows reserved for it.

    The height does not depend on the text, so the page below does not jump.
    """
    if view_state.page == "verdict":
        return 0
    report = view_state.report
    finding = view_state.finding
    if view_state.remark:
        text = view_state.remark
        tone = "note"
    elif report is not None and finding is not None:
        text = join_sentences(finding.sentence, view_state.trail.because)
        tone = "wrong"
        if len(report.findings) > 1:
            text = f"{tr('nodes.one-of', place=view_state.finding_index + 1, count=len(report.findings))} {text}"
    elif report is not None:
        text = report.untested or tr("nodes.all-right")
        tone = report.verdict
    elif frame.phase == "over":
        text = tr("nodes.judging")
        tone = ""
    elif frame.storm:
        text = frame.storm
        tone = "note"
    elif frame.phase == "load" and frame.events[-1].kind == "phase":
        text = tr("nodes.hint")
        tone = "muted"
    else:
        _, tone, text = frame.events[-1] if frame.events else (0, "phase", tr("nodes.event-start"))
    rows = 3 if canvas.width < 100 and finding is not None else 2
    for row, line in enumerate(wrap(text, canvas.width - 2, rows)):
        canvas.put(1, 2 + row, line, tone_colour(canvas.palette, tone))
    return rows - (canvas.height < 30)


def _draw_timeline(canvas: Canvas, y: int, view_state: MaelstromViewState) -> None:
    palette = canvas.palette
    width = canvas.width - 2
    end = view_state.end
    recording = view_state.playback.recording
    edges = [end * column // width for column in range(width + 1)]
    answers = [view_state.playback.count_completions(edges[column], edges[column + 1]) for column in range(width)]
    peak = max(1, *map(sum, answers))
    canvas.fill(0, y, canvas.width, 2, canvas.background)
    for column, (ok, failed) in enumerate(answers):
        if ok or failed:
            canvas.put(
                1 + column,
                y,
                _BAR_BLOCKS[(ok + failed) * 7 // peak],
                palette.unanswered if 4 * failed > ok else palette.ok,
            )
    axis = screen_axis(end, canvas.width)
    faults = recording.fault_intervals()
    bars = [FaultBar((str(fault.kind),), bar_columns(axis, fault.at, until)) for fault, until in faults]
    canvas.put(axis.left, y + 1, "·" * (axis.columns + 1), palette.faint)
    draw_fault_lane(canvas, y + 1, axis, bars, axis.column(view_state.at), "▲")
    if view_state.finding is not None:
        for index, op in reversed(list(enumerate(view_state.finding.ops[:4]))):
            canvas.put(axis.column(op.ended or op.at), y, "●" if index else "≠", palette.wrong, bold=True)
    canvas.put(axis.column(view_state.at), y + 1, "▲", palette.you, bold=True)
    for row in (y, y + 1):
        canvas.set_click_targets(
            1, row, [("second", str(at)) for at in edges[:-1]] if view_state.report or view_state.paused else []
        )


def _draw_messages_page(canvas: Canvas, view_state: MaelstromViewState, _: PlaybackFrame, __: RenderState) -> None:
    recording = view_state.playback.recording
    wanted = canvas.height + view_state.scroll
    messages: deque[maelstrom.RecordedMessage] = deque()
    for until in range(
        view_state.at, max(0, view_state.at - LOOK_BACK_US), -100_000
    ):  # newest first: there may be thousands
        part = recording.messages(
            until - 99_999, until, maelstrom.node_message_pattern(view_state.focus) if view_state.focus else None
        )
        messages.extendleft(reversed(list(part)))
        if len(messages) >= wanted:
            break
    lines = []
    for message in list(messages)[-wanted:]:
        arrow = "✕" if message.lost else "→"
        prefix = f"{format_seconds(message.arrived, 3):>8}  {message.src:>7} {arrow} {message.dest:<7}  "
        max_width = max(10, canvas.width - text_width(prefix))
        if message.lost:
            tone = "lost"
        elif maelstrom.CLIENT_PATTERN.fullmatch(message.src) or maelstrom.CLIENT_PATTERN.fullmatch(message.dest):
            tone = "muted"
        else:
            tone = ""
        lines.append(
            VerdictLine(
                "",
                prefix + clip_middle(maelstrom.format_value(message.body, 2 * max_width), max_width, max_width // 3),
                tone,
            )
        )
    title = tr("nodes.messages-of", node=view_state.focus) if view_state.focus else tr("nodes.messages-of-all")
    _draw_log(canvas, view_state, title, lines)


def _draw_stderr_page(canvas: Canvas, view_state: MaelstromViewState, _: PlaybackFrame, __: RenderState) -> None:
    recording = view_state.playback.recording
    node = view_state.focus or recording.plan.nodes[0]
    text = recording.stderr(node, view_state.at + 100_000, canvas.height + view_state.scroll)  # recorded once per tick
    raw_lines = (line[: 5 * canvas.width].expandtabs(4) for line in text.splitlines())
    lines = [
        VerdictLine("", line[x : x + canvas.width])
        for line in raw_lines
        for x in range(0, len(line) or 1, canvas.width)
    ]
    _draw_log(canvas, view_state, tr("nodes.stderr-of", node=node), lines)


def _draw_log(canvas: Canvas, view_state: MaelstromViewState, title: str, lines: Sequence[VerdictLine]) -> None:
    """Draw log lines without wrapping, newest last."""
    canvas.heading(0, 0, canvas.width, title)
    max_rows = canvas.height - 1
    view_state.scroll = max(0, min(view_state.scroll, len(lines) - max_rows))
    shown = lines[: len(lines) - view_state.scroll][-max_rows:] or [VerdictLine("", tr("nodes.nothing-yet"), "muted")]
    for y, line in enumerate(shown, 1):
        canvas.put(0, y, line.text, tone_colour(canvas.palette, line.tone))


def _draw_verdict_page(canvas: Canvas, view_state: MaelstromViewState, _: PlaybackFrame, __: RenderState) -> None:
    view_state.text_rows = canvas.height


PAGE_RENDERERS: dict[str, Callable[[Canvas, MaelstromViewState, PlaybackFrame, RenderState], None]] = dict(
    zip(
        PAGES,
        (
            draw_map_page,
            draw_space_time_page,
            _draw_messages_page,
            _draw_stderr_page,
            draw_why_page,
            _draw_verdict_page,
        ),
        strict=True,
    )
)
