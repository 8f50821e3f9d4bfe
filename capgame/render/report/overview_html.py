"""The sections of a run's web page before and after its playback. They need no script."""

from __future__ import annotations

from collections.abc import Iterable

from capgame.i18n import tr
from capgame.render.charts.ledger import STATE_STYLES
from capgame.render.report import overview
from capgame.render.report.answer_times import answer_times
from capgame.render.report.capture import CapturedRun
from capgame.render.report.html import Markup, escape_html, html_table
from capgame.render.report.result_rows import best_known_html, report_table
from capgame.render.report.scenarios import scenario_table
from capgame.render.report.trade_off import comparison_lines, comparison_svg
from capgame.views.debrief.meters import final_ledger_bar


def opening(captured: CapturedRun) -> Markup:
    parts = overview.opening_sections(captured, has_rows=True)
    sections = (_section(part.heading, _list("ul", part.lines)) for part in parts)
    return Markup("".join(sections) + _ledger(captured))


def scenarios_section(captured: CapturedRun) -> Markup:
    table = scenario_table(captured.scored)
    return Markup(_section(tr("drill.scenarios-title"), html_table(*table)) if table else "")


def answer_times_section(captured: CapturedRun) -> Markup:
    times = answer_times(captured.result)
    body = html_table(times.head, *times.rows) + _element("p", tr("overview.times-about"))
    return Markup(_section(tr("overview.times"), body))


def chart_and_lesson(captured: CapturedRun) -> Markup:
    """Return the spoilers: the best known plays as rows and as a chart, and the lesson."""
    chart = ""
    if not captured.result.scenarios:  # a drill's report compares no plays
        legend = _element("p", tr("overview.chart-about")) + _list("ol", comparison_lines(captured))
        chart = _section(tr("overview.chart"), comparison_svg(captured) + legend)
    lesson = overview.lesson(captured)
    body = _element("p", lesson.text) + _element("p", lesson.question)
    if lesson.sources:
        body += _element("h3", tr("overview.sources")) + _list("ul", lesson.sources)
    sections = chart + (_section(tr("overview.lesson"), body) if body else "")
    state = "" if overview.hides_spoilers(captured) else " open"
    summary = _element("summary", tr("overview.spoilers"))
    rows = f'<div class="wide">{best_known_html(report_table(captured))}</div>'
    return Markup(f'<details id="spoilers"{state}>{summary}{rows}<div class="prose charts">{sections}</div></details>')


def closing(captured: CapturedRun, file_name: str, site: str) -> Markup:
    invitation = overview.invitation(captured, file_name, site)
    links = "".join(f'<p><a href="{escape_html(url)}">{escape_html(label)}</a></p>' for label, url in invitation.links)
    folded = _element("summary", tr("overview.code")) + _element("pre", "\n".join(captured.commands))
    body = _element("p", invitation.text) + _element("pre", invitation.command) + links
    return Markup(_section(tr("overview.play"), f"{body}<details>{folded}</details>" if captured.commands else body))


def _section(heading: str, body: str) -> str:
    return f"<section>{_element('h2', heading)}{body}</section>"


def _list(tag: str, lines: Iterable[str]) -> str:
    return f"<{tag}>{''.join(_element('li', line) for line in lines)}</{tag}>"


def _element(tag: str, text: str) -> str:
    """Return the text in an element, or "" for no text."""
    return f"<{tag}>{escape_html(text)}</{tag}>" if text else ""


def _ledger(captured: CapturedRun) -> str:
    bar = final_ledger_bar(captured.scored)
    if bar is None:
        return ""
    x, parts = 0, []
    for part in bar.segments:
        fill, title = f"var(--{STATE_STYLES[part.state][1]})", _element("title", part.label)
        parts.append(f'<rect x="{x}" width="{part.count}" height="1" fill="{fill}">{title}</rect>')
        x += part.count
    picture = f'<svg class="ledger" viewBox="0 0 {x} 1" preserveAspectRatio="none" aria-hidden="true">'
    return _section(tr("ledger.heading"), f"{picture}{''.join(parts)}</svg>{_element('p', bar.text)}")
