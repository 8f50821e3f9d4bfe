"""CSV export of rankings and sweeps. Untrusted text is escaped so that spreadsheets do not evaluate it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from capgame.errors import sanitize
from capgame.game.results.schema import RunResult
from capgame.game.sweep.ranking import DesignRuns, count_failed, count_wrong
from capgame.i18n import tr
from capgame.levels.catalogue import pinned_name
from capgame.records.replay_file import ASSISTED_VALUES
from capgame.records.share_text import OUTCOME_LABELS
from capgame.records.submissions.ranking import RankingEntry

# Where a formula could start. In many locales a spreadsheet splits at semicolons, and then ignores our quotes.
FORMULA_START = re.compile(r'(^|;)(?=[\s"]*[-=+@＝＋－＠])')
NEEDS_QUOTES = re.compile('[,;"]')


def csv_line(cells: Iterable[str | float]) -> str:
    """Return one row with its newline. Text that looks like a formula is prefixed with an apostrophe."""
    return ",".join(map(_format_cell, cells)) + "\n"


def header_pattern(columns: Iterable[str]) -> str:
    """Return a regular expression for this header row, also as a spreadsheet saves it again."""
    headings = [re.escape(_format_cell(column).strip('"')) for column in columns]
    return "[,;\t]".join(f'"*{heading}"*' for heading in headings) + "[\r\n]"


def _format_cell(value: str | float) -> str:
    """Return a cell as it is written. The `csv` module cannot quote for a second separator."""
    if not isinstance(value, str):
        return str(value)
    text = FORMULA_START.sub(r"\1'", sanitize(value).replace("\n", " "))
    return '"{}"'.format(text.replace('"', '""')) if NEEDS_QUOTES.search(text) else text


RANKING_COLUMNS = (
    "rank", "who", "score", "stars", "outcome", "uptime", "truth", "level", "night", "strategy", "moves", "note",
    "source", "night of", "price", "knobs", "not offered", "decisions", "assisted",
)  # fmt: skip


def ranking_row(entry: RankingEntry) -> tuple[str | int, ...]:
    """Return the cells for `RANKING_COLUMNS`. A rejected entry has only its name, note and source."""
    recording = entry.judged.recording
    result = entry.judged.result
    assisted = ASSISTED_VALUES[recording.went_back]
    if result is None:
        return ("", recording.who, *[""] * 9, join_lines(entry.note), recording.name, *[""] * 5, assisted)
    attack = entry.judged.attack
    outcome: str
    if attack is None:
        outcome = result.outcome
    elif attack.broke:
        outcome = "broken"
    else:
        outcome = "held"
    figures = (result.score, result.stars, outcome, result.uptime.points, result.truth.points)
    inputs = (entry.judged.level, result.seed, result.offer, len(result.moves_done))
    return (
        entry.rank,
        recording.who,
        *figures,
        *inputs,
        entry.note,
        recording.name,
        entry.night_of,
        attack.price if attack else "",
        " ".join(f"{name}={value}" for name, value in entry.judged.knobs),
        " ".join(entry.judged.unoffered),
        entry.judged.decisions,
        assisted,
    )


def join_lines(note: str) -> str:
    return "; ".join(line.strip() for line in note.splitlines())


def outcome_label(entry: RankingEntry, result: RunResult) -> str:
    """Return the outcome for display. For an attack, this is whether it broke the claim."""
    if attack := entry.judged.attack:
        return tr("puzzles.rank-broke") if attack.broke else tr("puzzles.rank-held")
    return str(OUTCOME_LABELS[result.outcome])


def night_label(entry: RankingEntry, result: RunResult) -> str:
    """Return the seed for display, followed by its owner if it has one."""
    seed = result.seed.strip()
    return f"{seed} ({entry.night_of})" if entry.night_of else seed


def ranking_csv(entries: Sequence[RankingEntry]) -> str:
    """Return the ranking as CSV with a header row."""
    return "".join(map(csv_line, (RANKING_COLUMNS, *map(ranking_row, entries))))


SWEEP_RESULT_COLUMNS = (
    "outcome", "stars", "score", "uptime", "truth", "wrong", "digest", "note",
    "cause", "cause_forced", "failed", "median_us", "p99_us", "rank", "worst_score",
)  # fmt: skip


def sweep_columns(knobs: Iterable[str]) -> tuple[str, ...]:
    return ("level", "night", "strategy", *knobs, *SWEEP_RESULT_COLUMNS)


def sweep_rows(design: DesignRuns) -> Iterator[tuple[str | float, ...]]:
    """Yield the cells of each run for `sweep_columns`. A figure that was not measured is an empty text."""
    standing = {} if design.rank is None else {"rank": design.rank, "worst_score": design.worst.score}
    for run in design.runs:
        point = run.point
        inputs = (pinned_name(point.level), point.seed, point.offer, *(value for _, value in point.knobs))
        cells: dict[str, str | float | None] = {"note": run.why, "cause": point.cause, **standing}
        if run.result is not None:
            cells |= _result_cells(run.result)
            cells["cause"] = point.cause or run.result.cause
        values = map(cells.get, SWEEP_RESULT_COLUMNS)
        yield (*inputs, *("" if value is None else value for value in values))


def _result_cells(result: RunResult) -> dict[str, str | float | None]:
    return {
        "outcome": result.outcome,
        "stars": result.stars,
        "score": result.score,
        "uptime": round(result.uptime.value, 6),
        "truth": round(result.truth.value, 6),
        "wrong": count_wrong(result),
        "digest": result.digest,
        "cause_forced": result.cause_forced,
        "failed": count_failed(result),
        "median_us": result.latency.median_us,
        "p99_us": result.latency.p99_us,
    }
