"""Export of a ranking as a static HTML page: a score histogram, a trade-off chart and a table."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.errors import shorten
from capgame.game.results.schema import RunResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import join_names, tr
from capgame.records.share_text import format_outcome, format_stars
from capgame.records.submissions.ranking import RankingEntry
from capgame.render.report.html import escape_html, html_document
from capgame.render.report.spreadsheet import join_lines, night_label, outcome_label
from capgame.render.report.trade_off import AXIS_HEIGHT, OUTCOME_CLASSES, ScatterPlot
from capgame.runtime.file_kinds import RANKING_GENERATOR

HISTOGRAM_BINS = 10
MAX_POINTS = 1000
CHART_WIDTH = 560
CHART_HEIGHT = 280
MAX_BLOCK_HEIGHT = 16  # maximum height of one run in the histogram
TABLE_COLUMNS = ("", "who", "score", "", "uptime", "truth", "level", "night", "strategy", "moves", "decisions", "")


def ranking_page(entries: Sequence[RankingEntry]) -> str:
    """Return the page. Duplicate entries are flagged, and rejected ones are listed with the reason."""
    verified = [(entry, result) for entry in entries if (result := entry.judged.result)]
    refused = [entry for entry in entries if not entry.judged.result and not entry.judged.is_set_apart]
    set_apart = [entry for entry in entries if entry.judged.is_set_apart]
    duplicates = sum(entry.is_copy for entry, _ in verified)
    counts = [tr("pages.rank-names", count=len({entry.judged.recording.who for entry, _ in verified}))]
    counts += [tr("pages.rank-double", double=duplicates)] if duplicates else []
    counts += [tr("pages.rank-refused", count=len(refused))] if refused else []
    heading = tr("pages.rank-verified", good=len(entries) - len(refused), count=len(entries))
    body = [
        f'<header class="top"><div><h1>{heading}</h1>',
        f"<p>{escape_html(tr('pages.rank-about', counts=join_names(counts, '')))}</p></div></header>",
        ranking_charts(entries),
        *_ranking_table(verified),
        *_unranked_list(tr("records.set-apart-head"), set_apart),
        *_unranked_list(tr("pages.rank-refused-head"), refused),
    ]
    title = tr("pages.rank-title", count=len(entries))
    return html_document(f"{title} · capgame", "\n".join(body), generator=RANKING_GENERATOR)


def ranking_charts(entries: Sequence[RankingEntry]) -> str:
    """Return the charts as HTML. Attacks are left out, since they have no score."""
    shifts = [(entry, result) for entry in entries if (result := entry.judged.result) and not entry.judged.attack]
    return f'<main class="charts">{_score_histogram(shifts)}{_trade_off_chart(shifts)}</main>'


def _chart_section(title: str, parts: Iterator[str]) -> str:
    view_box = f"0 0 {CHART_WIDTH} {CHART_HEIGHT + AXIS_HEIGHT}"
    picture = f'<svg viewBox="{view_box}" role="img" aria-label="{title}">{"".join(parts)}</svg>'
    return f"<section><h2>{title}</h2>{picture}</section>"


def _tooltip(entry: RankingEntry, result: RunResult) -> str:
    """Return the SVG `<title>` shown on hover."""
    ending = format_outcome(
        result.outcome, result.stars, result.score, went_back=bool(entry.judged.recording.went_back)
    )
    return f"<title>{escape_html(f'{entry.judged.recording.who}: {ending}, {result.offer}')}</title>"


def _score_histogram(verified: Sequence[tuple[RankingEntry, RunResult]]) -> str:
    """Return a histogram with one block per run."""
    columns: list[list[tuple[RankingEntry, RunResult]]] = [[] for _ in range(HISTOGRAM_BINS)]
    for entry, result in verified:
        columns[min(HISTOGRAM_BINS - 1, result.score * HISTOGRAM_BINS // MAX_POINTS)].append((entry, result))
    block = min(MAX_BLOCK_HEIGHT, (CHART_HEIGHT - 20) / max(1, *map(len, columns)))
    bin_width = CHART_WIDTH / HISTOGRAM_BINS
    gap = 1.5 if block > 4 else 0

    def parts() -> Iterator[str]:
        for number, column in enumerate(columns):
            x = number * bin_width
            for level, (entry, result) in enumerate(sorted(column, key=lambda pair: pair[1].score)):
                y = CHART_HEIGHT - (level + 1) * block
                yield f'<rect x="{x + 2:.1f}" y="{y:.1f}" width="{bin_width - 4:.1f}" height="{block - gap:.1f}" '
                yield f'rx="2" class="{OUTCOME_CLASSES[result.outcome]}">{_tooltip(entry, result)}</rect>'
            if column:
                top = CHART_HEIGHT - len(column) * block - 6
                yield f'<text x="{x + bin_width / 2:.1f}" y="{top:.1f}" text-anchor="middle">{len(column)}</text>'
            bin_start = number * MAX_POINTS // HISTOGRAM_BINS
            yield f'<text x="{x + 2:.1f}" y="{CHART_HEIGHT + 18}" class="axis">{bin_start}</text>'
        yield f'<path d="M0 {CHART_HEIGHT}H{CHART_WIDTH}" class="rule"/>'

    return _chart_section(tr("pages.rank-by-score"), parts())


def _trade_off_chart(verified: Sequence[tuple[RankingEntry, RunResult]]) -> str:
    """Return a scatter plot of correctness against uptime. Runs in the shaded region kept both promises."""
    plot = ScatterPlot(CHART_WIDTH, CHART_HEIGHT)

    def parts() -> Iterator[str]:
        yield from plot.axes()
        for entry, result in reversed(verified):
            x, y = plot.position(result.uptime.points, result.truth.points)
            css_class = OUTCOME_CLASSES[result.outcome]
            yield f'<circle cx="{x}" cy="{y}" r="6" class="{css_class}">{_tooltip(entry, result)}</circle>'

    return _chart_section(tr("pages.rank-traded"), parts())


def _ranking_table(verified: Sequence[tuple[RankingEntry, RunResult]]) -> Iterator[str]:
    yield '<div class="wide"><table><thead><tr>'
    heads = (name and tr(f"cli.head-{name}") for name in TABLE_COLUMNS)
    yield "".join(f"<th>{head}</th>" for head in heads) + "</tr></thead><tbody>"
    for entry, result in verified:
        who = shorten(entry.judged.recording.who, 60)
        moves = len(result.moves_done)
        hollow = result.stars if entry.judged.recording.went_back else 0
        stars = "" if result.outcome is RunOutcome.PENDING else format_stars(result.stars, hollow)
        outcome_cells = ("", outcome_label(entry, result)) if entry.judged.attack else (result.score, stars)
        points = (result.uptime.points, result.truth.points)
        cells = (
            entry.rank,
            who,
            *outcome_cells,
            *points,
            entry.judged.level,
            night_label(entry, result),
            result.offer,
            moves,
            shorten(entry.judged.decisions, 200),
        )
        row = "".join(f"<td>{escape_html(str(cell))}</td>" for cell in cells)
        yield f'<tr>{row}<td class="late">{escape_html(entry.note)}</td></tr>'
    yield "</tbody></table></div>"


def _unranked_list(heading: str, entries: Sequence[RankingEntry]) -> Iterator[str]:
    if entries:
        yield f"<h2>{heading}</h2><ul>"
        yield from (f"<li>{escape_html(join_lines(entry.note))}</li>" for entry in entries)
        yield "</ul>"
