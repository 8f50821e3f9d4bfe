"""The output of `capgame rank --roster`, for runs and for weeks: a row for each student, and then the other runs."""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from typing import Any, NamedTuple

from capgame.cli.output import column_headings, print_error, print_json, print_table
from capgame.errors import sanitize
from capgame.i18n import tr
from capgame.records.submissions.recording import Recording
from capgame.records.submissions.roster import ClassRuns, NotedRun
from capgame.render.report.html import escape_html, html_document, html_table
from capgame.render.report.spreadsheet import csv_line, join_lines
from capgame.runtime.file_kinds import RANKING_GENERATOR
from capgame.runtime.named_files import write_text

CLASS_COLUMNS = ("address", "runs")  # follow those of the layout


class RankingLayout(NamedTuple):
    json_format: str
    json_key: str
    columns: tuple[str, ...]  # of the CSV and JSON
    table_columns: tuple[str, ...]  # between the rank and the name


class RankedRow(NamedTuple):
    recording: Recording
    cells: Sequence[Any]  # for `columns`
    table_cells: Sequence[str]  # the rank, `table_columns`, and the name with any note
    decisions: str = ""


def show_class_ranking(
    layout: RankingLayout,
    ranked: Sequence[RankedRow],
    runs: ClassRuns,
    skipped: Sequence[str],
    options: argparse.Namespace,
    charts_html: str = "",
) -> None:
    """Print the ranking and write its files. The other runs have no `who`, so that a look-up by name finds one row."""
    rows = [*ranked, *(_unranked_row(layout, run, run.recording.who) for run in runs.unranked)]
    columns = (*layout.columns, *CLASS_COLUMNS)
    students = [(*row.cells, row.recording.address, row.recording.run_count or 0) for row in rows]
    others = [(*_unranked_row(layout, run, "").cells, "", "") for run in runs.others]
    head = ("", *column_headings(*layout.table_columns), tr("roster.head-runs"), *column_headings("who"))
    table = [(*row.table_cells[:-1], str(row.recording.run_count), row.table_cells[-1]) for row in rows]
    notes = [tr("records.set-apart", why=f"{run.recording.name}: {join_lines(run.problem)}") for run in runs.others]
    if options.json:
        lists = {
            key: [dict(zip(columns, cells, strict=True)) for cells in listed]
            for key, listed in ((layout.json_key, students), ("others", others))
        }
        print_json({"format": layout.json_format, **lists, "skipped": skipped})
    else:
        print_table(head, table[: len(ranked)], [row.decisions for row in ranked])
        for line in (*(cells[-1] for cells in table[len(ranked) :]), *notes):
            print(sanitize(line))
    for notice in runs.notices:
        print_error(sanitize(notice))
    if options.csv:
        ids = (runs.id_headings, *(row.recording.ids for row in rows), *[("",) * len(runs.id_headings)] * len(others))
        lines = ((*cells, *own) for cells, own in zip((columns, *students, *others), ids, strict=True))
        write_text(options.csv, "--csv", map(csv_line, lines))
    if options.html:
        title = tr("roster.title", ranked=len(ranked), count=len(rows))
        notes += [tr("records.skipped", why=why) for why in skipped]
        write_text(options.html, "--html", [table_page(title, head, table, notes, charts_html)])


def table_page(
    title: str, head: Sequence[str], rows: Sequence[Sequence[object]], notes: Sequence[str] = (), charts_html: str = ""
) -> str:
    header = f'<header class="top"><h1>{escape_html(title)}</h1></header>{charts_html}'
    body = [header, html_table(head, *rows), *(f"<p>{escape_html(note)}</p>" for note in notes)]
    return html_document(f"{title} · capgame", "\n".join(body), generator=RANKING_GENERATOR)


def _unranked_row(layout: RankingLayout, run: NotedRun, who: str) -> RankedRow:
    known = {"who": who, "note": join_lines(run.problem), "source": run.recording.name}
    table_cells = ("", *("" for _ in layout.table_columns), f"{who}: {known['note']}")
    return RankedRow(run.recording, [known.get(column, "") for column in layout.columns], table_cells)
