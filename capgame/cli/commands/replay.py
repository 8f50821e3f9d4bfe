"""`capgame replay`: simulate saved runs again and verify everything that they claim."""

from __future__ import annotations

import argparse
from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from capgame.cli import arguments, week_codes
from capgame.cli.arguments import CliArgument, CliCommand
from capgame.cli.hidden_answers import ANSWER_FLAGS, check_answer_flags, level_to_share
from capgame.cli.invitation import print_invitation, quote_arguments, recording_arguments
from capgame.cli.output import print_error, print_json
from capgame.cli.recordings import (
    account_with_progress,
    load_distinct_recordings,
    load_recordings,
    narrow_to_one,
    print_skipped,
    protect_other_run,
    verify_with_progress,
)
from capgame.cli.terminal import run_on_terminal
from capgame.errors import BadInput, CapgameError, Problem, sanitize
from capgame.game.puzzles.defence import describe_attack
from capgame.game.results.schema import RunResult
from capgame.game.results.serialization import as_json
from capgame.game.runs import ScoredRun
from capgame.i18n import about_another_player, join_names, tr, tr_lazy
from capgame.records.replay_file import ASSISTED_KEY, Replay, format_replay
from capgame.records.share_code import clean_code, encode_run_if_it_fits
from capgame.records.submissions.recording import Recording
from capgame.records.verification import Unverified
from capgame.render.text import to_printable
from capgame.runtime import file_kinds
from capgame.runtime.named_files import write_text
from capgame.runtime.output_guard import check_output

FORMAT = "capgame-replays-1"
REPLAY_ARGUMENTS = (
    CliArgument("FILE|CODE", tr_lazy("usage.replay-file"), repeatable=True),
    CliArgument("--verify", tr_lazy("usage.replay-verify")),
    CliArgument("--look", tr_lazy("usage.replay-look")),
    CliArgument("--save", tr_lazy("saving.usage-save"), "FILE", writes=file_kinds.REPLAY),
    *ANSWER_FLAGS,
    arguments.LOAD,
    arguments.JSON,
)
REPLAY_EXAMPLES = (
    "capgame replay mine.capreplay",
    "capgame replay cap1:04XG04K6D5S76X1DCDTQ9FP0GQ94CBR16G474...",
    "capgame replay cap1:04XG04K6D5S76X1DCDTQ9FP0GQ94CB... --save theirs.capreplay",
)


def run_replay(options: argparse.Namespace) -> int:
    """Return 0 if the runs verify; otherwise report the differences and return 1.

    A run scored under older rules, or on a level that is not available, is reported with its claimed score and gives 3.
    `--look` still shows it if it can be simulated.
    """
    recordings = (load_distinct_recordings if options.save or options.look else load_recordings)(options.file_or_code)
    if options.json:
        recordings = narrow_to_one(recordings)
    if options.save and (len(recordings) > 1 or week_codes.has_week_codes(recordings)):
        raise BadInput(Problem("--save", options.save, tr("saving.one-run"), tr("cli.leave-out")))
    if options.save:  # the run may have been found in a folder
        check_output(options.save, "--save", file_kinds.REPLAY, [recording.file for recording in recordings])
        protect_other_run(options.save, "--save", recordings[0], options.argv, tr("cli.another-name"))
    prints_code = len(recordings) == 1 and not (options.json or options.look or week_codes.has_week_codes(recordings))
    check_answer_flags(options, shares_level=bool(options.save) or prints_code, advice=tr("answers.add-save"))
    if week_codes.has_week_codes(recordings):
        return week_codes.replay_weeks(recordings, options)
    if options.look and options.json:
        raise BadInput(Problem("--look", "--json", tr("cli.with-it"), tr("cli.leave-one-out")))
    if options.look and len(recordings) > 1:
        raise BadInput(Problem("--look", recordings[1].name, tr("cli.with-another"), tr("cli.look-one")))
    return _replay_one(recordings[0], options) if len(recordings) == 1 else _replay_many(recordings, options)


def _replay_one(recording: Recording, options: argparse.Namespace) -> int:
    try:
        run = verify_with_progress(recording)
    except Unverified as unverified:
        if options.look and unverified.today is not None:
            print_error(str(unverified))
            return _open_replay_screen(recording.replay, unverified.today, verified=False)
        if options.json:
            print_json(unverified.document)
        raise
    shared = ScoredRun(level_to_share(run.loaded_level, options), run.result)
    if options.save:
        write_text(options.save, "--save", [format_replay(shared, recording.replay.went_back)])
        print_error(sanitize(tr("saving.saved", path=options.save)))
    if options.look:
        return _open_replay_screen(recording.replay, run.result)
    if options.json:
        print_json(as_json(run.result) | _assisted_json(recording.replay))
    else:
        _print_run(recording, run, options, shared)
    return 0


def _print_run(recording: Recording, run: ScoredRun, options: argparse.Namespace, shared: ScoredRun) -> None:
    """Print a verified run's result, the commands to take it on, its digest and any share code of `shared`."""
    from capgame.render.report.result_text import result_lines  # `--json` doesn't need it

    replay = recording.replay
    hides_answers = shared.loaded_level is not run.loaded_level
    code = encode_run_if_it_fits(shared, replay.went_back) if replay.whole or hides_answers else ""
    if hides_answers and (options.save or code):
        source = quote_arguments([options.save or code])
    else:
        source = recording_arguments(recording, options.file_or_code, code)
    print(_verified_line(run.result, replay))
    with about_another_player():
        print(*result_lines(run, account_with_progress(run)), "", sep="\n")
    if run.level.is_attack:
        invitation = tr("puzzles.attack-try", command=f"capgame try {source}")
        print(*map(sanitize, (*describe_attack(run), invitation)), sep="\n")
    else:
        long_code = code if hides_answers else clean_code(recording.code)
        holds_level = not run.level.shipped and bool(long_code) and long_code in source
        target = _with_forced_cause(str(run.result.score), run.result)
        print_invitation(recording, target, source, is_long=holds_level)
    print(tr("cli.digest", digest=run.result.digest))
    if code:
        print(tr("cli.as-code", code=code))


def _open_replay_screen(replay: Replay, result: RunResult, *, verified: bool = True) -> int:
    """Show the run on screen. Return 2 if there is no terminal."""

    def load() -> Callable[[], int]:
        from capgame.tui.viewers.recorded import view_replay

        return partial(view_replay, replay, result, verified=verified)

    return run_on_terminal(load, tr("cli.look-terminal"))


def _replay_many(recordings: Sequence[Recording], options: argparse.Namespace) -> int:
    """Verify each recording, continuing after errors. Return the lowest nonzero exit code, or 0."""
    codes, documents = [], []
    announced: set[str] = set()
    for recording in recordings:
        try:
            run = verify_with_progress(recording, announced=announced)
        except CapgameError as error:
            if recording.is_optional:
                print_skipped(recording.describe_error(error))
                continue
            print_error(recording.describe_error(error))
            codes.append(error.exit_code)
            documents.append(_refusal_json(recording, error))
            continue
        result = run.result
        if not run.level.shipped:
            announced.add(run.level.id)
        document = {"name": recording.name, "verified": True, "result": as_json(result)}
        documents.append(document | _assisted_json(recording.replay))
        if not options.json:
            print(to_printable(f"{recording.name}: {_verified_line(result, recording.replay)}"), flush=True)
    if options.json:
        print_json({"format": FORMAT, "replays": documents})
    else:
        print(tr("cli.verified-of", count=len(documents), good=len(documents) - len(codes)))
    return min(codes, default=0)


def _refusal_json(recording: Recording, error: CapgameError) -> dict[str, Any]:
    claimed = {"recording": error.document} if isinstance(error, Unverified) else {}
    return {"name": recording.name, "verified": False, "why": recording.describe_error(error), **claimed}


def _assisted_json(replay: Replay) -> dict[str, Any]:
    """Return no key for other runs, so that their document equals that of `capgame run --json`."""
    return {ASSISTED_KEY: True} if replay.went_back else {}


def _with_forced_cause(outcome: str, result: RunResult) -> str:
    return join_names([outcome, tr("drill.forced", cause=result.cause)], "") if result.cause_forced else outcome


def _verified_line(result: RunResult, replay: Replay) -> str:
    outcome = tr("cli.outcome", outcome=tr(f"records.ended-{result.outcome}"), score=result.score)
    outcome = _with_forced_cause(outcome, result)
    if replay.went_back:
        outcome = join_names([outcome, tr("records.assisted")], "")
    return tr("cli.verified", id=result.level.id, offer=result.offer, seed=result.seed, how=outcome)


REPLAY_COMMAND = CliCommand(REPLAY_ARGUMENTS, REPLAY_EXAMPLES, run_replay)
