"""Share codes of weeks on the command line: how one is opened, and `capgame replay`, `rank` and `diff` for them."""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from functools import partial
from itertools import chain, repeat
from typing import Any, NamedTuple

from capgame import week as weeks
from capgame.cli.arguments import EXIT_INTERRUPTED
from capgame.cli.class_ranking import RankedRow, RankingLayout, show_class_ranking, table_page
from capgame.cli.invitation import print_invitation, recording_arguments
from capgame.cli.output import TABLE_WIDTH, column_headings, print_error, print_json, print_table
from capgame.cli.progress import BatchProgressBar
from capgame.cli.recordings import describe_origin
from capgame.cli.run_options import allow_partial_results, make_pool
from capgame.errors import BadInput, CapgameError, Problem, Undecided, sanitize
from capgame.i18n import punctuate, tr
from capgame.records.replay_file import Replay
from capgame.records.submissions.recording import Recording, assign_unique_names
from capgame.records.submissions.roster import NotedRun, Roster
from capgame.render.report.spreadsheet import csv_line
from capgame.render.text import hanging_indent
from capgame.runtime.named_files import write_text
from capgame.runtime.pools.base import submit_in_order
from capgame.week import ReplayedWeek, WeekRecord, day_name

RANKING_COLUMNS = ("rank", "who", "score", "outcome", "week", "nights", "note", "source")
LAYOUT = RankingLayout("capgame-week-ranking-1", "weeks", RANKING_COLUMNS, ("score", "ended", "week", "nights"))


def has_week_codes(recordings: Sequence[Recording]) -> bool:
    return any(weeks.is_week_code(recording.code) for recording in recordings if not recording.is_optional)


class CheckedWeek(NamedTuple):
    """A week to rank: its record under the current rules, or the error that rejects it."""

    record: WeekRecord | None = None
    error: str = ""
    exit_code: int = 0
    rules_note: str = ""  # set if it claims another result under older rules


def open_week_code(recording: Recording) -> ReplayedWeek:
    """Replay a week. If older rules gave it another result, print both on standard error."""
    replayed = _replay(recording.code, recording.name, recording.before)
    if not replayed.is_verified:
        print_error(_describe_both_results(recording, replayed))
    return replayed


def _replay(code: str, name: str, before: str) -> ReplayedWeek:
    if not weeks.is_week_code(code):
        raise BadInput(Problem(name, "", tr("week.code.a-week"), tr("week.code.apart")))
    return weeks.replay_week_code(code, name, before)


def _describe_both_results(recording: Recording, replayed: ReplayedWeek) -> str:
    return sanitize(tr("errors.of-thing", thing=recording.name, problem="\n  ".join(replayed.notice)))


def replay_weeks(recordings: Sequence[Recording], options: argparse.Namespace) -> int:
    """Verify weeks. Only their share lines are printed, to avoid spoiling a week that the user has yet to play."""
    if options.look:
        raise BadInput(Problem("--look", "", tr("cli.for-weeks"), tr("cli.weeks-advice")))
    documents: list[dict[str, Any]] = []
    codes = []
    for recording in recordings:
        try:
            replayed = open_week_code(recording)
        except CapgameError as error:
            print_error(str(error))
            documents.append({"name": recording.name, "verified": False, "why": str(error)})
            exit_code = error.exit_code
        else:
            documents.append(_replay_as_json(recording, replayed))
            exit_code = replayed.exit_code
            if not options.json:
                _print_week(recording, replayed, options, invites=len(recordings) == 1)
        if exit_code and not recording.is_optional:
            codes.append(exit_code)
    if options.json:
        single = documents[0].get("result") if len(documents) == 1 else None
        print_json(single or {"format": "capgame-replays-1", "replays": documents})
    return min(codes, default=0)


def _print_week(recording: Recording, replayed: ReplayedWeek, options: argparse.Namespace, *, invites: bool) -> None:
    record = replayed.record
    name, outcome = weeks.week_title(record.name), weeks.describe_outcome(record)
    print(tr("cli.week-verified" if replayed.is_verified else "cli.week-rescored", name=name, record=outcome))
    print(*(line.lstrip("#") for line in weeks.share_lines(replayed.week, record)[1:]), sep="\n", flush=True)
    if invites:
        arguments = recording_arguments(recording, options.file_or_code)
        print_invitation(recording, tr("week.served", score=f"{record.score:,}"), arguments, is_week=True)


def _replay_as_json(recording: Recording, replayed: ReplayedWeek) -> dict[str, Any]:
    """Only a verified week has a `result`."""
    today = weeks.week_as_json(replayed.week, replayed.record)
    if replayed.is_verified:
        return {"name": recording.name, "verified": True, "result": today}
    return {
        "name": recording.name,
        "verified": False,
        "why": _describe_both_results(recording, replayed),
        "recording": {**weeks.claim_as_json(replayed), "today": today},
    }


def _check_week(code: str, name: str, before: str) -> CheckedWeek:
    try:
        replayed = _replay(code, name, before)
    except CapgameError as error:
        return CheckedWeek(error=str(error), exit_code=error.exit_code)
    if replayed.is_verified:
        return CheckedWeek(replayed.record)
    note = tr("records.rescored", rules=replayed.rules, score=f"{replayed.claimed.score} {replayed.claimed.marks}")
    return CheckedWeek(replayed.record, exit_code=replayed.exit_code, rules_note=note)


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
        jobs = (partial(_check_week, run.code, run.name, run.before) for run in recordings)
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
    a, b = map(open_week_code, recordings)
    if not weeks.is_same_week(a.record, b.record):
        raise BadInput(Problem("diff", b.record.name, weeks.week_title(a.record.name), tr("week.diff.one-week")))
    difference = weeks.first_difference(a.record, b.record)
    exit_code = a.exit_code or b.exit_code
    if options.json:
        parted = difference and {"day": difference[0], "in": difference[1]}
        print_json({"format": "capgame-week-diff-1", "parted": parted, "a": _side_as_json(a), "b": _side_as_json(b)})
        return exit_code
    for letter, recording in zip("AB", recordings, strict=True):
        print(sanitize(punctuate("{}: {}", letter, describe_origin(recording))))
    print(f"\n{weeks.week_title(a.record.name)}")
    print(f"A  {_describe_side(a)}\nB  {_describe_side(b)}\n")
    print(tr(f"week.diff.{difference[1]}", day=day_name(difference[0])) if difference else tr("week.diff.never"))
    for pair in list(zip(a.week.results, b.week.results, strict=False))[
        difference[0] if difference else weeks.NIGHTS :
    ]:
        print(f"\n{day_name(pair[0].day)}")
        for letter, night in zip("AB", pair, strict=True):
            morning = f"{weeks.improvement_name(night.pick)}; " if night.day else ""
            moves = weeks.describe_night_moves(night.moves)
            text = f"{weeks.night_mark(night)} {weeks.describe_cost(night.cost)}; {morning}{moves}"
            print(*hanging_indent(f"  {letter} ", text, TABLE_WIDTH), sep="\n")
    return exit_code


def _describe_side(replayed: ReplayedWeek) -> str:
    outcome = weeks.describe_outcome(replayed.record)
    return outcome if replayed.is_verified else tr("week.diff.rescored", came=outcome)


def _side_as_json(replayed: ReplayedWeek) -> dict[str, Any]:
    today = weeks.week_as_json(replayed.week, replayed.record)
    return today if replayed.is_verified else {**today, "recording": weeks.claim_as_json(replayed)}
