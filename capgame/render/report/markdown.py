"""Export of a run as an incident report in Markdown."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from capgame.errors import sanitize
from capgame.i18n import in_level_words, join_sentences, tr, tr_prose
from capgame.render.report import overview
from capgame.render.report.answer_times import answer_times
from capgame.render.report.capture import CapturedRun
from capgame.render.report.design import describe_distances
from capgame.render.report.scenarios import scenario_table
from capgame.render.report.trade_off import comparison_lines, comparison_text
from capgame.runtime.file_kinds import with_checksum_comment
from capgame.values.units import format_clock
from capgame.views.debrief.meters import final_ledger_bar, final_meters
from capgame.views.debrief.notes import describe_first_case, describe_hidden_costs
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.timeline import fault_spans

MAX_TIMELINE_ROWS = 60
_MARKDOWN_SPECIAL = re.compile(r"([\\`*_\[\]<>|&~#])")
_BLOCK_MARKER = re.compile(r"\A(\d+(?=[.)](?: |$))|(?=[-+](?:[- ]|$)))")  # ends before the mark of a list or a rule


@in_level_words
def markdown_report(captured: CapturedRun, file_name: str = "", site: str = "") -> str:
    """Return a run's incident report as Markdown.

    `file_name` is the report's own, and `site` is where the game can be played in a browser.
    """
    result = captured.result
    parts = (
        ["# " + tr("pages.incident", title=escape_markdown(tr_prose(captured.level.title)))],
        [escape_markdown(overview.introduction(captured))],
        [escape_markdown(overview.story(captured))],
        _scenario_table(captured),
        *([f"## {part.heading}", "", *_bullets(part.lines)] for part in overview.opening_sections(captured)),
        *_spoiler_parts(captured),
        [_heading("pages.impact"), "", *_meter_table(captured)],
        _impact_lines(captured),
        *_answer_time_parts(captured),
        [_heading("pages.timeline"), "", *_timeline_table(captured)],
        [_heading("pages.causes"), "", *_cause_lines(captured)],
        *_closing_parts(captured, file_name or f"{overview.default_file_stem(result)}.md", site),
    )
    return with_checksum_comment("\n\n".join("\n".join(part) for part in parts if any(part)) + "\n\n")


def escape_markdown(text: str) -> str:
    """Escape text so that it renders literally, on one line."""
    inline = _MARKDOWN_SPECIAL.sub(r"\\\1", sanitize(text).replace("\n", " "))
    return _BLOCK_MARKER.sub(r"\1\\", inline)


def _heading(message_id: str) -> str:
    return f"## {tr(message_id)}"


def _bullets(lines: Iterable[str]) -> Iterator[str]:
    return (f"- {escape_markdown(line)}" for line in lines if line)


def _table_row(*cells: object) -> str:
    return f"| {' | '.join(escape_markdown(str(cell)) for cell in cells)} |"


def _spoiler_parts(captured: CapturedRun) -> Iterator[list[str]]:
    details = "<details>" if overview.hides_spoilers(captured) else "<details open>"
    yield [f"{details}<summary>{tr('overview.spoilers')}</summary>"]
    if not captured.result.scenarios:  # a drill's report compares no plays
        yield [_heading("overview.chart"), "", *(f"    {line}".rstrip() for line in comparison_text(captured))]
        yield [tr("overview.chart-about")]
        yield [f"{number}. {escape_markdown(line)}" for number, line in enumerate(comparison_lines(captured), 1)]
    yield from _lesson_parts(captured)
    if advice := captured.summary.advice:
        yield [_heading("pages.to-try"), "", escape_markdown(advice)]
    yield ["</details>"]


def _lesson_parts(captured: CapturedRun) -> Iterator[list[str]]:
    lesson = overview.lesson(captured)
    if lesson.text or lesson.question or lesson.sources:
        yield [_heading("overview.lesson")]
    yield from ([escape_markdown(text)] for text in (lesson.text, lesson.question))
    if lesson.sources:
        yield [f"### {tr('overview.sources')}", "", *_bullets(lesson.sources)]


def _closing_parts(captured: CapturedRun, file_name: str, site: str) -> Iterator[list[str]]:
    invitation = overview.invitation(captured, file_name, site)
    yield [_heading("overview.play"), "", escape_markdown(invitation.text)]
    if invitation.command:
        yield ["```sh", sanitize(invitation.command), "```"]
    yield from ([f"[{label}]({url})"] for label, url in invitation.links)
    if not captured.commands:
        return
    yield [
        f"<details><summary>{tr('overview.code')}</summary>",
        "",
        "```sh",
        *captured.commands,
        "```",
        "",
        "</details>",
    ]


def _meter_table(captured: CapturedRun) -> Iterator[str]:
    yield _table_row("", tr("overview.this-run"), tr("transcript.limit"), tr("cli.head-score"), "")
    # `records/submissions/text_search.py` knows a report by this line, in every release.
    yield "|---|---:|---:|---:|---|"
    for meter in final_meters(captured.scored):
        status = tr("overview.over-limit" if meter.is_over else "pages.budget-kept")
        yield _table_row(meter.label, meter.reading.figure, meter.limit, meter.points, status)


def _impact_lines(captured: CapturedRun) -> list[str]:
    bar = final_ledger_bar(captured.scored) if captured.items else None
    return list(_bullets([bar.text if bar else "", describe_hidden_costs(captured.scored)]))


def _scenario_table(captured: CapturedRun) -> list[str]:
    table = [_table_row(*row) for row in scenario_table(captured.scored)]
    if not table:
        return []
    return [_heading("drill.scenarios-title"), "", table[0], "|---|---:|---:|---|", *table[1:]]


def _answer_time_parts(captured: CapturedRun) -> Iterator[list[str]]:
    times = answer_times(captured.result)
    rule = "|---|" + "---:|" * (len(times.head) - 1)
    yield [_heading("overview.times"), "", _table_row(*times.head), rule, *(_table_row(*row) for row in times.rows)]
    yield [escape_markdown(join_sentences(tr("overview.times-about"), describe_distances(captured.level)))]


def _timeline_table(captured: CapturedRun) -> Iterator[str]:
    """Yield a table of the event log, the faults and the refused moves, in time order."""
    view = build_shift_view(captured.run.judged, pictures=False)
    end = captured.level.duration_us
    lines = {
        (fault.begins, tr("pages.fault", label=fault.label))
        for fault in fault_spans(captured.run.judged)
        if fault.kind != "warning"
    }
    lines |= {(line.at, line.text) for line in view.log}
    lines |= {
        (move.at_us, tr("pages.move-refused", text=move.text, why=move.why))
        for move in captured.result.moves
        if move.refused
    }
    shown = sorted(lines)
    if not shown:
        yield tr("pages.nothing-happened")
        return
    yield from (_table_row(tr("pages.head-time"), tr("pages.head-what")), "|---:|---|")
    for at, text in shown[:MAX_TIMELINE_ROWS]:
        is_after = at >= end  # the faults that never end are healed then, so that the replicas can settle
        yield _table_row(tr("pages.after") if is_after else format_clock(at), text)
    if len(shown) > MAX_TIMELINE_ROWS:
        yield _table_row("", tr("pages.and-more", count=len(shown) - MAX_TIMELINE_ROWS))


def _cause_lines(captured: CapturedRun) -> Iterable[str]:
    lines = [join_sentences(view.text, describe_first_case(captured.scored, view.item)) for view in captured.items]
    return _bullets(lines) if lines else [tr("pages.unnoticed")]
