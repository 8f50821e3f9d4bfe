"""`capgame rank`: verify many runs and rank them."""

from __future__ import annotations

import argparse
from collections.abc import Container, Sequence
from pathlib import Path

from capgame.cli import arguments, week_codes
from capgame.cli.arguments import EXIT_INTERRUPTED, CliArgument, CliCommand
from capgame.cli.class_ranking import CLASS_COLUMNS, RankedRow, RankingLayout, show_class_ranking
from capgame.cli.output import column_headings, print_error, print_json, print_table
from capgame.cli.progress import BatchProgressBar
from capgame.cli.recordings import SkipHandler, find_unreadable, load_class_recordings, names_a_file, print_skipped
from capgame.cli.run_options import DASK, allow_partial_results, make_pool
from capgame.errors import BadInput, Problem, Undecided, sanitize, suggest_name
from capgame.game.results.schema import RunResult
from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import find_level
from capgame.records.submissions.copies import is_handed_in
from capgame.records.submissions.decoding import Decoder, check_encoding
from capgame.records.submissions.ranking import (
    Assignment,
    JudgedRecording,
    RankingEntry,
    judge_recordings,
    rank_class,
    rank_recordings,
)
from capgame.records.submissions.recording import Recording
from capgame.records.submissions.roster import ClassList, Roster, cell_under, find_heading
from capgame.records.submissions.roster_file import parse_roster
from capgame.render.report.ranking_page import ranking_charts, ranking_page
from capgame.render.report.spreadsheet import (
    RANKING_COLUMNS,
    header_pattern,
    night_label,
    outcome_label,
    ranking_csv,
    ranking_row,
)
from capgame.runtime import file_kinds
from capgame.runtime.named_files import read_bytes, write_text
from capgame.runtime.output_guard import check_output
from capgame.values.seed import canonical_seed

RANK_FORMAT = "capgame-ranking-1"
RANK_ARGUMENTS = (
    CliArgument("FILE|DIR|CODE", tr_lazy("usage.rank-files"), repeatable=True),
    CliArgument("--level", tr_lazy("usage.rank-level"), "LEVEL"),
    CliArgument("--seed", tr_lazy("usage.rank-seed"), "WORD"),
    CliArgument("--seed-per", tr_lazy("usage.rank-seed-per")),
    CliArgument("--roster", tr_lazy("roster.usage"), "FILE"),
    CliArgument("--column", tr_lazy("roster.usage-column"), "HEADING"),
    CliArgument("--encoding", tr_lazy("roster.usage-encoding"), "NAME"),
    CliArgument("--csv", tr_lazy("usage.rank-csv"), "FILE", writes=file_kinds.RANKING_TABLE),
    CliArgument("--html", tr_lazy("usage.rank-html"), "FILE", writes=file_kinds.RANKING_PAGE),
    CliArgument("--replace", tr_lazy("usage.rank-replace")),
    arguments.JOBS,
    DASK,
    arguments.LOAD,
    arguments.JSON,
)
RANK_EXAMPLES = (
    "capgame rank replays/ --level first-cut --seed KIWI --csv evening.csv",
    "capgame rank chat.txt --html evening.html",
)
ROSTER_BYTES_MAX = 4_000_000
TABLE_COLUMNS = ("score", "ended", "level", "night", "strategy", "moves", "who")


def run_rank(options: argparse.Namespace) -> int:
    """Return 2 if a named file can't be read, else 1 if any run is rejected, else 3 if any can't be verified, else 0.

    Ctrl-C ranks those done.
    """
    skipped: list[str] = []

    def skip(reason: str) -> None:
        skipped.append(reason)
        print_skipped(reason)

    assignment = _read_assignment(options)
    decoder = Decoder("" if options.encoding is None else check_encoding(options.encoding, "--encoding"))
    class_list = _read_class_list(options, decoder, skip)
    _protect_added_columns(options, class_list)
    recordings = load_class_recordings(options.file_or_dir_or_code, skip, decoder)
    _protect_submissions(options, recordings)
    roster = _match_roster(class_list, recordings, options) if class_list else None
    for doubt in dict.fromkeys(run.doubt for run in recordings if run.doubt):
        print_error(sanitize(doubt))
    for file, encoding in decoder.guesses.items():
        print_error(tr("records.guessed-encoding", file=sanitize(file), encoding=encoding))
    if assignment == Assignment() and week_codes.has_week_codes(recordings):
        exit_code = week_codes.rank_weeks(recordings, roster, skipped, options)
    else:
        exit_code = _rank_runs(recordings, assignment, roster, skipped, options)
    if exit_code != EXIT_INTERRUPTED and (error := find_unreadable(options.file_or_dir_or_code, recordings)):
        print_error(str(error))
        return error.exit_code
    return exit_code


def _protect_added_columns(options: argparse.Namespace, class_list: ClassList | None) -> None:
    """Raise BadInput if the earlier table has a column that the new one would lack, such as a teacher's marks."""
    if options.csv is None or options.replace:
        return
    id_headings = class_list.id_headings if class_list else ()
    patterns = []
    for columns in (RANKING_COLUMNS, week_codes.RANKING_COLUMNS):
        all_columns = (*columns, *CLASS_COLUMNS, *id_headings)
        patterns += [header_pattern(all_columns[:count]) for count in range(1, len(all_columns) + 1)]
    kind = file_kinds.FileKind(tr("outputs.same-columns"), tuple(patterns))
    check_output(options.csv, "--csv", kind, advice=tr("cli.other-file-there"))


def _protect_submissions(options: argparse.Namespace, recordings: Sequence[Recording]) -> None:
    """Raise BadInput if an output is one of the files in a folder from which runs were read."""
    submitted = {recording.file for recording in recordings}
    for option, path in (("--csv", options.csv), ("--html", options.html)):
        if path is not None and options.replace:  # otherwise it is new, or an earlier ranking
            check_output(path, option, file_kinds.ANY_FILE, submitted)


def _read_assignment(options: argparse.Namespace) -> Assignment:
    if options.seed is not None:
        canonical_seed(options.seed, "--seed")
        if options.seed_per:
            raise BadInput(Problem("--seed-per", "", tr("cli.with", other="--seed"), tr("cli.leave-one-out")))
    return Assignment(
        None if options.level is None else find_level(options.level), options.seed or "", options.seed_per
    )


def _read_class_list(options: argparse.Namespace, decoder: Decoder, skip: SkipHandler) -> ClassList | None:
    if options.roster is None:
        if options.column is not None:
            raise BadInput(Problem("--column", options.column, tr("roster.only-with-roster"), tr("roster.add-roster")))
        return None
    text = decoder.decode(read_bytes(options.roster, "--roster", ROSTER_BYTES_MAX), options.roster, "--roster")
    class_list = parse_roster(text, options.roster, options.column or "")
    for notice in class_list.notices:
        skip(notice)
    return class_list


def _match_roster(class_list: ClassList, recordings: Sequence[Recording], options: argparse.Namespace) -> Roster:
    if options.column is not None:
        tables = dict.fromkeys((class_list.headings, *(row for run in recordings for row in run.top_rows)))
        headings = list(dict.fromkeys(heading for table in tables for heading in table if heading))
        if find_heading(headings, options.column) is None:
            advice = suggest_name(options.column, headings) if headings else tr("roster.advice")
            raise BadInput(Problem("--column", options.column, tr("roster.a-heading"), advice))
        lacking = (run.file for run in recordings if run.top_rows and cell_under(run, options.column) is None)
        for file in dict.fromkeys(lacking):
            print_error(sanitize(tr("roster.lacks-column", file=file, heading=options.column)))
    paths = [*filter(names_a_file, options.file_or_dir_or_code)]
    return Roster(class_list, recordings, paths, by_seed=options.seed_per, column=options.column or "")


def _rank_runs(
    recordings: Sequence[Recording],
    assignment: Assignment,
    roster: Roster | None,
    skipped: list[str],
    options: argparse.Namespace,
) -> int:
    judged: list[JudgedRecording] = []
    with (
        allow_partial_results(),
        make_pool(options, max_jobs=len(recordings)) as pool,
        BatchProgressBar("runs", len(recordings)) as bar,
    ):
        for verified in judge_recordings(recordings, pool):
            judged.append(verified)
            bar.complete_item(Path(verified.recording.name).name)
    listed = []
    already_skipped = set(skipped)
    for verified in judged:
        is_skipped = verified.recording.is_optional and not verified.result
        if is_skipped and verified.why not in already_skipped:
            skipped.append(verified.why)
            print_skipped(verified.why)
        if not is_skipped or is_handed_in(verified.recording):
            listed.append(verified)
    if roster:
        reason = tr("roster.interrupted")  # their senders must not be shown as having sent nothing
        listed += [JudgedRecording(recording, None, why=reason) for recording in recordings[len(judged) :]]
        _show_class(listed, assignment, roster, skipped, options)
    else:
        _show_runs(listed, assignment, skipped, options)
    if len(judged) < len(recordings):
        print_error(tr("cli.rank-interrupted", count=len(recordings), done=len(judged)))
        return EXIT_INTERRUPTED
    codes = {verified.exit_code for verified in judged if not verified.recording.is_optional} - {0}
    if not codes:
        return 0
    return Undecided.exit_code if codes == {Undecided.exit_code} else 1


def _show_runs(
    judged: Sequence[JudgedRecording], assignment: Assignment, skipped: list[str], options: argparse.Namespace
) -> None:
    entries = rank_recordings(judged, assignment)
    if options.json:
        runs = [dict(zip(RANKING_COLUMNS, ranking_row(entry), strict=True)) for entry in entries]
        print_json({"format": RANK_FORMAT, "runs": runs, "skipped": skipped})
    else:
        _print_ranking(entries, {entry.recording.name for entry in judged if entry.recording.sender})
    # Write the files last, so that the ranking is shown even if that fails.
    if options.csv:
        write_text(options.csv, "--csv", [ranking_csv(entries)])
    if options.html:
        write_text(options.html, "--html", [ranking_page(entries)])


def _show_class(
    judged: Sequence[JudgedRecording],
    assignment: Assignment,
    roster: Roster,
    skipped: list[str],
    options: argparse.Namespace,
) -> None:
    entries, runs = rank_class(judged, assignment, roster)
    rows = [
        RankedRow(entry.judged.recording, ranking_row(entry), _ranking_table_row(entry, result), entry.judged.decisions)
        for entry in entries
        if (result := entry.judged.result)
    ]
    layout = RankingLayout(RANK_FORMAT, "runs", RANKING_COLUMNS, TABLE_COLUMNS[:-1])
    show_class_ranking(layout, rows, runs, skipped, options, ranking_charts(entries))


def _print_ranking(entries: Sequence[RankingEntry], with_sender: Container[str]) -> None:
    """`with_sender` names the recordings whose player is not simply named after the file."""
    print_table(
        ("", *column_headings(*TABLE_COLUMNS)),
        (_ranking_table_row(entry, entry.judged.result) for entry in entries if entry.judged.result),
        [entry.judged.decisions for entry in entries if entry.judged.result],
    )
    for entry in entries:
        recording = entry.judged.recording
        if entry.judged.is_set_apart:
            print(tr("records.set-apart", why=sanitize(entry.note)))
        elif not entry.judged.result:
            why = f"{recording.who}: {entry.note}" if recording.name in with_sender else entry.note
            print(tr("cli.refused", why=sanitize(why)))


def _ranking_table_row(entry: RankingEntry, result: RunResult) -> tuple[str, ...]:
    who = ": ".join(filter(None, (entry.judged.recording.who, entry.note)))
    attack = entry.judged.attack
    cells = (
        entry.rank,
        "" if attack else result.score,
        outcome_label(entry, result),
        entry.judged.level,
        night_label(entry, result),
        result.offer,
        len(result.moves_done),
        who,
    )
    return tuple(map(str, cells))


RANK_COMMAND = CliCommand(RANK_ARGUMENTS, RANK_EXAMPLES, run_rank)
