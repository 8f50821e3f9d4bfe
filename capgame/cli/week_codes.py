"""`capgame replay`, `rank` and `diff` for share codes of weeks instead of single runs."""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from functools import partial
from itertools import chain, repeat
from typing import Any, NamedTuple

from capgame import week as weeks
from capgame.cli.arguments import EXIT_INTERRUPTED
from capgame.cli.class_ranking import RankedRow, RankingLayout, show_class_ranking, table_page
from capgame.cli.invitation import print_invitation
from capgame.cli.output import TABLE_WIDTH, column_headings, print_error, print_json, print_table
from capgame.cli.progress import BatchProgressBar
from capgame.cli.run_options import allow_partial_results, make_pool
from capgame.errors import BadInput, CapgameError, Problem, Undecided, sanitize
from capgame.game.results.schema import RULES_VERSION
from capgame.i18n import tr
from capgame.records.recording import Recording, assign_unique_names
from capgame.records.replay_file import Replay
from capgame.records.roster import NotedRun, Roster
from capgame.render.text import hanging_indent
from capgame.report.spreadsheet import csv_line
from capgame.runtime.named_files import write_text
from capgame.runtime.pools.base import submit_in_order
from capgame.week import WeekRecord, day_name

RANKING_COLUMNS = ("rank", "who", "score", "outcome", "week", "nights", "note", "source")
LAYOUT = RankingLayout("capgame-week-ranking-1", "weeks", RANKING_COLUMNS, ("score", "ended", "week", "nights"))


def has_week_codes(recordings: Sequence[Recording]) -> bool:
    return any(weeks.is_week_code(recording.code) for recording in recordings if not recording.is_optional)


class CheckedWeek(NamedTuple):
    """A replayed week code: its record, JSON and share lines, or the error that rejects it."""

    record: WeekRecord | None = None
    result: dict[str, Any] | None = None
    lines: tuple[str, ...] = ()
    error: str = ""
    exit_code: int = 0
    rules_note: str = ""  # set if it claims another result under older rules


def _verify_week(code: str, name: str, before: str, *, rescores: bool = False) -> CheckedWeek:
    try:
        if not weeks.is_week_code(code):
            raise BadInput(Problem(name, "", tr("week.code.a-week"), tr("week.code.apart")))
        week, record = weeks.verify_week_code(code, name, before)
    except CapgameError as error:
        if rescores and isinstance(error, weeks.RescoredWeek) and error.rules < RULES_VERSION:
            note = tr("records.rescored", rules=error.rules, score=f"{error.claimed.score} {error.claimed.marks}")
            return CheckedWeek(error.today, exit_code=error.exit_code, rules_note=note)
        return CheckedWeek(error=str(error), exit_code=error.exit_code)
    return CheckedWeek(record, weeks.week_as_json(week, record), tuple(weeks.share_lines(week, record)))


def replay_weeks(recordings: Sequence[Recording], options: argparse.Namespace) -> int:
    """Verify weeks. Only their share lines are printed, to avoid spoiling a week that the user has yet to play."""
    if options.look:
        raise BadInput(Problem("--look", "", tr("cli.for-weeks"), tr("cli.weeks-advice")))
    checked = [_verify_week(recording.code, recording.name, recording.before) for recording in recordings]
    for week in checked:
        if week.record is None:
            print_error(week.error)
        elif not options.json:
            name = weeks.week_title(week.record.name)
            print(tr("cli.week-verified", name=name, record=weeks.describe_outcome(week.record)))
            print(*(line.lstrip("#") for line in week.lines[1:]), sep="\n")
            if len(recordings) == 1:
                score = tr("week.served", score=f"{week.record.score:,}")
                print_invitation(recordings[0], score, options.file_or_code, is_week=True)
    if options.json:
        documents = [
            {
                "name": recording.name,
                "verified": not week.error,
                **({"why": week.error} if week.error else {"result": week.result}),
            }
            for recording, week in zip(recordings, checked, strict=True)
        ]
        single = checked[0].result if len(checked) == 1 else None
        print_json(single or {"format": "capgame-replays-1", "replays": documents})
    codes = (week.exit_code for recording, week in zip(recordings, checked, strict=True) if not recording.is_optional)
    return min(filter(None, codes), default=0)


def rank_weeks(
    recordings: Sequence[Recording], roster: Roster | None, skipped: Sequence[str], options: argparse.Namespace
) -> int:
    """Rank each week separately. Practice runs get no rank; identical runs share one and don't push others down."""
    checked: list[CheckedWeek] = []
    with (
        allow_partial_results(),
        make_pool(options, max_jobs=len(recordings)) as pool,
        BatchProgressBar("weeks", len(recordings)) as bar,
    ):
        jobs = (partial(_verify_week, run.code, run.name, run.before, rescores=True) for run in recordings)
        for answer in submit_in_order(pool, jobs):
            checked.append(answer.result())
            bar.complete_item()
    pairs = list(zip(assign_unique_names(recordings), checked, strict=False))
    if roster:
        unchecked = CheckedWeek(error=tr("roster.interrupted"))
        _show_class(list(zip(recordings, chain(checked, repeat(unchecked)), strict=False)), roster, skipped, options)
    else:
        _show_weeks(pairs, skipped, options)
    if runs := [recording.found for recording in recordings if isinstance(recording.found, Replay)]:
        print_error(tr("records.runs-among-weeks", level=runs[0].level if runs[0].source is None else "FILE"))
    codes = {week.exit_code for recording, week in pairs if not recording.is_optional} - {0}
    if len(checked) < len(recordings):
        return EXIT_INTERRUPTED
    if not codes:
        return 0
    return Undecided.exit_code if codes == {Undecided.exit_code} else 1


def _show_weeks(
    pairs: Sequence[tuple[Recording, CheckedWeek]], skipped: Sequence[str], options: argparse.Namespace
) -> None:
    ranked = _ranking_rows(pairs)
    refused = [
        ("", recording.who, "", "", "", "", week.error, recording.name) for recording, week in pairs if week.error
    ]
    rows = [*(row.cells for row in ranked), *refused]
    if options.json:
        table = [dict(zip(RANKING_COLUMNS, row, strict=True)) for row in rows]
        print_json({"format": LAYOUT.json_format, LAYOUT.json_key: table, "skipped": skipped})
    else:
        print_table(("", *column_headings(*LAYOUT.table_columns, "who")), [row.table_cells for row in ranked])
        for row in refused:
            print(tr("cli.refused", why=sanitize(row[6])))
    if options.csv:
        write_text(options.csv, "--csv", map(csv_line, (RANKING_COLUMNS, *rows)))
    if options.html:
        head = ("", *column_headings("who", *LAYOUT.table_columns), tr("week.label.note"))
        write_text(options.html, "--html", [table_page(tr("week.name"), head, [row[:-1] for row in rows])])


def _show_class(
    pairs: Sequence[tuple[Recording, CheckedWeek]], roster: Roster, skipped: Sequence[str], options: argparse.Namespace
) -> None:
    """A student's best week is their first attempt at the most played one, if they sent that."""
    plays = roster.count_students((weeks.canonical_name(week.record.name), run) for run, week in pairs if week.record)

    def merit(record: WeekRecord | None) -> tuple[object, ...]:
        return (False, -plays[weeks.canonical_name(record.name)], _order(record)) if record else (True,)

    ordered = sorted(pairs, key=lambda pair: merit(pair[1].record))
    runs = roster.pick_best([NotedRun(recording, week.error) for recording, week in ordered])
    best = [(runs.best[index], ordered[index][1]) for index in sorted(runs.best)]
    show_class_ranking(LAYOUT, _ranking_rows(best), runs, skipped, options)


def _order(record: WeekRecord) -> tuple[str, bool, bool, int]:
    return weeks.canonical_name(record.name), record.practice, record.late, -record.score


def _ranking_rows(pairs: Sequence[tuple[Recording, CheckedWeek]]) -> list[RankedRow]:
    scored = ((recording, week.record, week.rules_note) for recording, week in pairs if week.record)
    rows = []
    first_player: dict[object, str] = {}  # who first submitted each sequence of improvements and moves
    ranked_scores: dict[tuple[str, bool], list[int]] = {}  # by (week, played late)

    for recording, record, rules_note in sorted(scored, key=lambda entry: _order(entry[1])):
        week = weeks.canonical_name(record.name)
        notes, scores = record.notes, ranked_scores.setdefault((week, record.late and weeks.is_dated(week)), [])
        rank: int | str = ""
        if (week, record.nights) in first_player:
            notes = (*notes, tr("week.note.same", who=first_player[week, record.nights]))
        if not record.practice:  # the clock pauses at each page, so two good players can make identical moves
            rank = 1 + sum(score > record.score for score in scores)
            scores += [record.score] * ((week, record.nights) not in first_player)
        first_player.setdefault((week, record.nights), recording.who)
        figures = record.score, record.outcome, record.name, record.marks
        note = ", ".join(filter(None, (*notes, rules_note)))
        shown = (*map(str, (rank, *figures)), ": ".join(filter(None, (recording.who, note))))
        rows.append(RankedRow(recording, (rank, recording.who, *figures, note, recording.name), shown))
    return rows


def diff_weeks(recordings: Sequence[Recording], options: argparse.Namespace) -> int:
    for recording in recordings:
        if not weeks.is_week_code(recording.code):
            raise BadInput(Problem("diff", recording.name, tr("week.code.a-week"), tr("week.code.apart")))
    (week_a, record_a), (week_b, record_b) = (
        weeks.verify_week_code(recording.code, recording.name, recording.before) for recording in recordings
    )
    if not weeks.is_same_week(record_a, record_b):
        raise BadInput(Problem("diff", record_b.name, weeks.week_title(record_a.name), tr("week.diff.one-week")))
    difference = weeks.first_difference(record_a, record_b)
    if options.json:
        parted = difference and {"day": difference[0], "in": difference[1]}
        both = {"a": weeks.week_as_json(week_a, record_a), "b": weeks.week_as_json(week_b, record_b)}
        print_json({"format": "capgame-week-diff-1", "parted": parted, **both})
        return 0
    print(weeks.week_title(record_a.name))
    print(f"A  {weeks.describe_outcome(record_a)}\nB  {weeks.describe_outcome(record_b)}\n")
    print(tr(f"week.diff.{difference[1]}", day=day_name(difference[0])) if difference else tr("week.diff.never"))
    for pair in list(zip(week_a.results, week_b.results, strict=False))[
        difference[0] if difference else weeks.NIGHTS :
    ]:
        print(f"\n{day_name(pair[0].day)}")
        for letter, night in zip("AB", pair, strict=True):
            morning = f"{weeks.improvement_name(night.pick)}; " if night.day else ""
            moves = weeks.describe_night_moves(night.moves)
            text = f"{weeks.night_mark(night)} {weeks.describe_cost(night.cost)}; {morning}{moves}"
            print(*hanging_indent(f"  {letter} ", text, TABLE_WIDTH), sep="\n")
    return 0
