"""`capgame try`: play the night or week that someone shared, with their score to beat, or open their playground."""

from __future__ import annotations

import argparse

from capgame import week as weeks
from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, CliCommand
from capgame.cli.commands.playground import open_shared_playground
from capgame.cli.commands.week import open_week
from capgame.cli.diff_text import ComparedRun, format_diff
from capgame.cli.invitation import recording_arguments
from capgame.cli.output import print_error
from capgame.cli.progress import DelayedProgressBar
from capgame.cli.recordings import load_one_recording, verify_with_progress
from capgame.cli.terminal import has_terminal, open_game
from capgame.cli.week_codes import open_week_code
from capgame.errors import sanitize
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr, tr_lazy
from capgame.levels.scenarios import force_cause
from capgame.records.share_code import is_playground_code
from capgame.records.submissions.recording import Recording
from capgame.records.verification import Unverified, load_replay_level, older_rules_notice
from capgame.runtime import shell
from capgame.views.race import Opponent
from capgame.views.rival import describe_race
from capgame.week.rival import WeekStanding

TRY_ARGUMENTS = (
    CliArgument("FILE|CODE", tr_lazy("usage.a-recording"), repeatable=True),
    arguments.LOAD,
    arguments.SAVES,
    arguments.INK,
)
TRY_EXAMPLES = ("capgame try cap1:04XG04K6D5S76X1DCDTQ9FP0GQ94CBR16G474...", "capgame try theirs.capreplay")


def run_try(options: argparse.Namespace) -> int:
    """Verify the other run, open its night, and compare it with the player's best attempt."""
    recording = load_one_recording(options.file_or_code, "try")
    if is_playground_code(recording.code):
        return open_shared_playground(options, recording.code, recording.name)
    if weeks.is_week_code(recording.code):
        return _try_week(recording, options)
    if not has_terminal():
        replay = recording.replay
        alternative = shell.join(["run", replay.level, *replay.night_arguments])
        if replay.source is not None:
            alternative = f"replay {recording_arguments(recording, options.file_or_code)}"
        print_error(tr("cli.no-terminal-to-try", again=alternative))
        return 2
    rival, notice = _replay_rival(recording)
    options.levels = None
    if rival is None:
        level = load_replay_level(recording.replay)
        if recording.replay.cause:
            level = force_cause(level, recording.replay.cause)
        return open_game(options, level=level, seed=recording.replay.seed, is_received=True, notice=notice)
    results: list[RunResult] = []
    code = open_game(
        options,
        level=rival.run.loaded_level,
        seed=rival.result.seed,
        on_over=results.append,
        against=rival,
        notice=notice,
    )
    attempts = [result for result in results if _challenge(result) == _challenge(rival.result)]
    if attempts:
        best = max(attempts, key=lambda result: result.score)
        print(_compare(best, rival, recording_arguments(recording, options.file_or_code)))
    return code


def _challenge(result: RunResult) -> tuple[object, ...]:
    """Return what two results must share to be compared. Runs of a whole drill may differ in their worst scenario."""
    return result.level, result.seed, None if result.scenarios else result.cause


def _compare(best: RunResult, rival: Opponent, arguments: str) -> str:
    """Compare the two runs in full, unless that would give away a design which the player has yet to match."""
    if best.score < rival.result.score:
        advice = tr("rival.how-they-played", command=f"capgame replay {arguments}")
        return sanitize(f"{describe_race(best.score, rival.result.score, rival.name)}\n{advice}")
    theirs = ComparedRun(rival.name or tr("pages.diff-theirs"), rival.run)
    own = ScoredRun(rival.run.loaded_level, best)
    if not best.digest:  # the comparison needs it
        own = ScoredRun.of(own.requested.play())
    return format_diff(theirs, ComparedRun(tr("pages.diff-yours"), own))


def _replay_rival(recording: Recording) -> tuple[Opponent | None, str]:
    """Return the run to beat under today's rules, if any, and a notice for the game, which covers standard error."""
    try:
        run = verify_with_progress(recording)
    except Unverified as unverified:
        if unverified.today is None and recording.replay.source is None:
            raise
        level = load_replay_level(recording.replay)
        if unverified.today is None:
            return None, tr("rival.cannot-replay")
        print_error(str(unverified))
        notice = older_rules_notice(recording.replay, unverified.today)
        return Opponent(ScoredRun(level, unverified.today), recording.player), notice
    return Opponent(run, recording.player), ""


def _try_week(recording: Recording, options: argparse.Namespace) -> int:
    if not has_terminal():
        alternative = f"replay {recording_arguments(recording, options.file_or_code)}"
        print_error(tr("cli.no-terminal-to-try", again=alternative))
        return 2
    with DelayedProgressBar(tr("week.name"), lambda: None):
        replayed = open_week_code(recording)
    rival = WeekStanding.of(recording.player, replayed.week)
    return open_week(options, weeks.name_with_edition(replayed.record.name), rival, "\n".join(replayed.notice))


TRY_COMMAND = CliCommand(TRY_ARGUMENTS, TRY_EXAMPLES, run_try)
