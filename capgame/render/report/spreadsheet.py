"""CSV export of rankings and sweeps. Untrusted text is escaped so that spreadsheets do not evaluate it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from statistics import median_low

from capgame.errors import sanitize
from capgame.game.results.schema import RunResult, standing_counts
from capgame.game.sweep import SweepResult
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


SWEEP_RESULT_COLUMNS = ("outcome", "stars", "score", "uptime", "truth", "wrong", "digest", "note")


def sweep_columns(knobs: Iterable[str]) -> tuple[str, ...]:
    return ("level", "night", "strategy", *knobs, *SWEEP_RESULT_COLUMNS)


def sweep_row(run: SweepResult) -> tuple[str | float, ...]:
    """Return the cells for `sweep_columns`. Uptime and correctness are fractions; `wrong` is a count."""
    point = run.point
    result = run.result
    inputs = (pinned_name(point.level), point.seed, point.offer, *(value for _, value in point.knobs))
    if result is None:
        return (*inputs, *[""] * (len(SWEEP_RESULT_COLUMNS) - 1), run.why)
    figures = (
        result.outcome,
        result.stars,
        result.score,
        *_rounded_shares(result),
        sum(standing_counts(result).values()),
    )
    return (*inputs, *figures, result.digest, "")


def _rounded_shares(result: RunResult) -> tuple[float, float]:
    return round(result.uptime.value, 6), round(result.truth.value, 6)


@dataclass(frozen=True, slots=True)
class SweepSummary:
    """The results of one setting over all seeds."""

    setting: tuple[str, ...]  # level, strategy, and each knob's value
    runs: int
    won: int
    uptime: float  # median, as is `truth`
    truth: float  # correctness
    scores: tuple[int, int, int]  # lowest, median, highest


def summarize_sweep(runs: Sequence[SweepResult]) -> Iterator[SweepSummary]:
    """Yield a summary for each setting that has at least one result."""
    by_setting: dict[tuple[str, ...], list[SweepResult]] = {}
    for run in runs:  # a play's strategy may change from night to night
        by_setting.setdefault(_setting_key(run), []).append(run)
    for setting, nights in by_setting.items():
        results = [run.result for run in nights if run.result is not None]
        if results:
            scores = [result.score for result in results]
            won = sum(result.won for result in results)
            uptime, truth = (median_low(shares) for shares in zip(*map(_rounded_shares, results), strict=True))
            yield SweepSummary(
                setting, len(results), won, uptime, truth, (min(scores), median_low(scores), max(scores))
            )


def _setting_key(run: SweepResult) -> tuple[str, ...]:
    return (pinned_name(run.point.level), run.point.offer, *(value for _, value in run.point.knobs))
