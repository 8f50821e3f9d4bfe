"""Export of a week as a web page or Markdown. What happened is folded away, since the reader may want to play it."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from capgame import week as weeks
from capgame.i18n import join_sentences, tr
from capgame.records.links import ShareLink
from capgame.render.report.html import escape_html, html_document, html_table
from capgame.render.report.markdown import escape_markdown
from capgame.runtime.file_kinds import with_checksum_comment
from capgame.week import ReplayedWeek, Week, WeekRecord, day_name


def week_page(replayed: ReplayedWeek, site: str) -> str:
    week, record = replayed.week, replayed.record
    link = escape_html(_link(record, site))
    body = [
        f'<header class="top"><div><h1>{escape_html(_title(record))}</h1>',
        f"<p>{escape_html(weeks.describe_outcome(record))}</p></div></header>",
        *(f"<p>{escape_html(line)}</p>" for line in replayed.notice),
        f"<p>{escape_html(tr('week.report.about'))}</p>",
        html_table(*_score_rows(week)),
        f"<details><summary>{escape_html(tr('week.report.spoilers'))}</summary>",
        f"{html_table(*_event_rows(week))}</details>",
        f"<footer><h2>{escape_html(tr('week.report.take-on'))}</h2>",
        f'<p><a href="{link}">{link}</a></p>' if site else "",
        f"<pre>{escape_html(_invitation(week, record))}</pre></footer>",
    ]
    return html_document(f"{_title(record)} · capgame", "\n".join(body))


def week_markdown(replayed: ReplayedWeek, site: str) -> str:
    week, record = replayed.week, replayed.record
    parts = [
        f"# {_title(record)}",
        f"**{weeks.describe_outcome(record)}**",
        *replayed.notice,
        tr("week.report.about"),
        _markdown_table(*_score_rows(week)),
        f"<details><summary>{tr('week.report.spoilers')}</summary>",
        _markdown_table(*_event_rows(week)),
        "</details>",
        f"## {tr('week.report.take-on')}",
        f"<{_link(record, site)}>" if site else "",
        f"```\n{_invitation(week, record)}\n```\n",
    ]
    return with_checksum_comment("\n\n".join(filter(None, parts)) + "\n")


WEEK_REPORT_FORMATS: Mapping[str, Callable[[ReplayedWeek, str], str]] = {"html": week_page, "md": week_markdown}


def _title(record: WeekRecord) -> str:
    return f"{tr('week.name')} · {weeks.week_title(record.name)}"


def _link(record: WeekRecord, site: str) -> str:
    return ShareLink(week=weeks.name_with_edition(record.name)).at(site)


def _invitation(week: Week, record: WeekRecord) -> str:
    return "\n".join((*weeks.share_lines(week, record), f"capgame try {weeks.encode_week(record)}"))


def _score_rows(week: Week) -> list[Sequence[object]]:
    rows = (
        (day_name(night.day), weeks.night_mark(night), night.score, night.cost.uptime, night.cost.truth)
        for night in week.results
    )
    return [("", tr("week.label.par"), tr("whatif.score"), tr("week.head.unserved"), tr("week.head.wrong")), *rows]


def _event_rows(week: Week) -> list[Sequence[object]]:
    rows = (
        (
            day_name(night.day),
            weeks.improvement_name(night.pick) if night.pick else "",
            join_sentences(weeks.describe_causes(night), weeks.describe_called_debt(night)),
            weeks.describe_night_moves(night.moves),
        )
        for night in week.results
    )
    return [("", tr("week.label.owned"), tr("week.label.cause"), tr("screens.moves-row")), *rows]


def _markdown_table(head: Sequence[object], *rows: Sequence[object]) -> str:
    first, *others = (f"| {' | '.join(escape_markdown(str(cell)) for cell in row)} |" for row in (head, *rows))
    return "\n".join((first, "|---" * len(head) + "|", *others))
