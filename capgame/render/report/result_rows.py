"""The result's rows of meters as an HTML table. The bars are decoration: the text says all that they do."""

from __future__ import annotations

from dataclasses import replace

from capgame.analyses.plays import PlayPoint
from capgame.i18n import punctuate, tr
from capgame.render.indicators import cap_label_text
from capgame.render.report.capture import CapturedRun
from capgame.render.report.html import Markup, escape_html
from capgame.strategies.cap import CapLabel
from capgame.values.units import WHOLE_PPM
from capgame.views.debrief.rows import Reading, ResultRow, ResultTable, result_table
from capgame.views.debrief.view import offer_views
from capgame.views.wording.designs import describe_design
from capgame.views.wording.scores import describe_overspending, is_capped

# Positions along a meter, in percent of its limit.
_LIMIT, _SPILL_MIN, _END = 100, 104, 120


def report_table(captured: CapturedRun) -> ResultTable:
    """Return the game's rows, named for a reader who is not the player."""
    view, result = captured.trade_off, captured.result
    table = result_table(
        view,
        offer_views(captured.scored),
        rewound=bool(captured.went_back),
        is_revealed=result.won and result.stars == 3,
    )
    names = tr("overview.row-run", offer=view.yours.name), tr("overview.row-idle", count=len(result.moves_done))
    own, *idle = (replace(row, name=name) for row, name in zip(table.runs, names, strict=False))
    runs = [_with_design_in_words(own, view.yours), *idle]
    others = [_with_design_in_words(row, view.yours) for row in table.others]
    return replace(
        table,
        runs=tuple(map(_with_loss_in_words, runs)),
        others=tuple(map(_with_loss_in_words, others)),
        heading=tr("result.best-known"),
    )


def _with_loss_in_words(row: ResultRow) -> ResultRow:
    """Replace the game's `lost +39%`, which stands for a score that says only that the run was lost."""
    if row.play is None or not row.is_lost or not is_capped(row.play) or not row.play.overspent:
        return row
    return replace(row, verdict=punctuate("{}, {}", tr("result.lost"), describe_overspending(row.play)))


def _with_design_in_words(row: ResultRow, own: PlayPoint) -> ResultRow:
    """Replace the game's short form of a row's design. A placement that the game hides stays hidden."""
    play = row.play
    if play is None or play.design is None:
        return row
    if row.hides_design and play.placement != own.placement:
        return replace(row, remark=tr("placement.another"))
    return replace(row, remark=tr("screens.semicolon").join(describe_design(play.design)))


def runs_html(table: ResultTable) -> Markup:
    """Return the rows of the reported run. The best known plays would spoil the level."""
    return table_html(replace(table, others=()))


def best_known_html(table: ResultTable) -> Markup:
    """Return the run's row above those of the best known plays, or nothing if there are none."""
    return table_html(replace(table, runs=table.runs[:1])) if table.others else Markup("")


def table_html(table: ResultTable) -> Markup:
    correctness_limit = " · ".join(filter(None, (table.correctness_limit[0], table.contracts)))
    columns = (
        (tr("result.weakest") if table.product else "", table.product),
        (table.uptime_name.harm, f"{table.uptime_name.promise} {table.uptime_limit[0]}"),
        (table.correctness_name.harm, f"{table.correctness_name.promise} {correctness_limit}"),
        ("", tr("pages.came-to")),
    )
    head = "".join(f'<th scope="col"><b>{escape_html(name)}</b> {escape_html(note)}</th>' for name, note in columns)
    body = f"<tbody>{''.join(map(_row, table.runs))}</tbody>"
    if table.others:
        heading = f'<tr><th scope="rowgroup" colspan="{len(columns)}">{escape_html(table.heading)}</th></tr>'
        body += f"<tbody>{heading}{''.join(map(_row, table.others))}</tbody>"
    return Markup(f'<table class="result"><thead><tr>{head}</tr></thead>{body}</table>')


def _row(row: ResultRow) -> str:
    notes = "".join(f"<small>{escape_html(note)}</small>" for note in (row.remark, _explain_label(row.label)) if note)
    correctness = f'<span class="over">{escape_html(row.note)}</span>' if row.note else _meter(row.correctness)
    cells = "".join(f"<td>{cell}</td>" for cell in (_meter(row.uptime), correctness, escape_html(row.verdict)))
    classes = " ".join(["own"] * row.is_own + ["lost"] * row.is_lost)
    return f'<tr class="{classes}"><th scope="row">{escape_html(row.name)}{notes}</th>{cells}</tr>'


def _explain_label(label: CapLabel) -> str:
    if label is CapLabel.UNKNOWN:
        return ""
    return punctuate("{}: {}", cap_label_text(label, long=True), tr(f"cards.meaning.{label.value}"))


def _meter(reading: Reading) -> str:
    used = _LIMIT * (WHOLE_PPM - reading.left_ppm) / WHOLE_PPM
    figure = f"<span>{escape_html(reading.figure)}</span>"
    if reading.left_ppm < 0:
        used = min(_END, max(_SPILL_MIN, used))
        remark = f'<span class="spoken"> {escape_html(tr("overview.over-limit"))}</span>'
        figure = f'<span class="over">{escape_html(reading.figure)}{remark}</span>'
    return (
        f'<div class="meter"><svg viewBox="0 0 {_END} 10" preserveAspectRatio="none" aria-hidden="true">'
        f'<rect class="room" y="2" width="{_LIMIT}" height="6"/><rect y="2" width="{used:.1f}" height="6"/>'
        f'<path d="M{_LIMIT} 0V10"/></svg>{figure}</div>'
    )
