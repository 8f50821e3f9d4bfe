"""`capgame try`: play the level and night of someone else's run, then compare the two runs."""

from __future__ import annotations

import argparse

from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, CliCommand
from capgame.cli.diff_text import format_diff
from capgame.cli.output import print_error
from capgame.cli.recordings import load_one_recording, verify_with_progress
from capgame.cli.terminal import has_terminal, open_game
from capgame.game.results.schema import RunResult
from capgame.i18n import tr, tr_lazy
from capgame.views.debrief.diff import diff_results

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
    if not has_terminal():
        replay = recording.replay
        alternative = f"run {replay.level} --seed {replay.seed}" if replay.source is None else "replay FILE|CODE"
        print_error(tr("cli.no-terminal-to-try", again=alternative))
        return 2
    rival = verify_with_progress(recording)
    results: list[RunResult] = []
    options.levels = None
    code = open_game(options, level=rival.level, seed=rival.result.seed, on_over=results.append, against=rival.result)
    attempts = [result for result in results if (result.level, result.seed) == (rival.result.level, rival.result.seed)]
    if attempts:
        best = max(attempts, key=lambda result: result.score)
        print(format_diff(diff_results(rival.result, best), (tr("pages.diff-theirs"), tr("pages.diff-yours"))))
    return code


TRY_COMMAND = CliCommand(TRY_ARGUMENTS, TRY_EXAMPLES, run_try)
