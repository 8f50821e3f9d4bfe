"""The viewer's state, and text helpers shared by its pages."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from capgame.i18n import tr
from capgame.render.canvas import Canvas
from capgame.render.palette import Palette
from capgame.render.text import hanging_indent
from capgame.tools import maelstrom
from capgame.tools.maelstrom import (
    FindingTrail,
    MaelstromFinding,
    MaelstromPlayback,
    MaelstromReport,
    VerdictLine,
    format_seconds,
)

LOOK_BACK_US = 5_000_000  # how far back the message list reaches


@dataclass(slots=True)
class MaelstromViewState:
    """The viewer's position in a recording: time, page, focused node and finding."""

    playback: MaelstromPlayback
    at: int = 0
    page: str = "map"
    focus: str = ""  # a node
    row_us: int = 10_000  # how far one step scrolls the space-time diagram
    zoomed_in: bool = False  # it shows whole messages instead of one line of each
    scroll: int = 0  # rows back from the end of a log
    paused: bool = False
    report: MaelstromReport | None = None
    verdict: Sequence[VerdictLine] = ()
    finding_index: int = 0  # index into `report.findings`
    trail: FindingTrail = maelstrom.FindingTrail("", ())  # noqa: RUF009 (a tuple)
    remark: str = ""  # response to the last key press
    text_rows: int = 0  # the rows at the bottom of the page that the last drawing left free for `text`

    @property
    def text(self) -> Sequence[VerdictLine]:
        """The lines of the verdict, or else the steps that led to the wrong answer."""
        if self.page == "verdict":
            return self.verdict or [VerdictLine("", tr("nodes.not-judged"), "muted")]
        return [
            VerdictLine(f"{number:>2} {format_seconds(step.at, 3):>7} s  ", step.sentence, step.kind)
            for number, step in enumerate(self.trail.steps, 1)
        ]

    @property
    def finding(self) -> MaelstromFinding | None:
        return self.report.findings[self.finding_index] if self.report and self.report.findings else None

    @property
    def end(self) -> int:
        """The end time of the timeline: the run's actual duration, or its planned duration while it is running."""
        recording = self.playback.recording
        if recording.end_status or self.report:
            return max(1, recording.now)
        return max(
            recording.now, recording.phases.get("load", 0) + int(maelstrom.planned_duration_s(recording.plan) * 1e6)
        )


def tone_colour(palette: Palette, tone: str) -> str:
    return {
        "valid": palette.ok,
        "ok": palette.ok,
        "repair": palette.ok,
        "invalid": palette.wrong,
        "wrong": palette.wrong,
        "unknown": palette.unanswered,
        "unanswered": palette.unanswered,
        "note": palette.unanswered,
        "fault": palette.fault,
        "lost": palette.fault,
        "muted": palette.muted,
        "phase": palette.muted,
        "message": palette.data,
    }.get(tone, palette.text)


def render_text_lines(canvas: Canvas, width: int, lines: Iterable[VerdictLine]) -> Canvas:
    """Return the wrapped lines on a canvas of their own, in the style of `canvas`."""
    rows = [
        (row, "" if index else head, tone)
        for head, text, tone in lines
        for index, row in enumerate(hanging_indent(head, text, width) if text else [head])
    ]
    page = canvas.blank(width, len(rows))
    for y, (row, head, tone) in enumerate(rows):
        page.put(0, y, row, tone_colour(page.palette, tone), bold=tone == "title")
        page.put(0, y, head, page.palette.muted)
    return page
