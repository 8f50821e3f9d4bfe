"""`capgame diff`: replay two runs and compare them side by side."""

from __future__ import annotations

import argparse

from capgame.cli import arguments, week_codes
from capgame.cli.arguments import CliArgument, CliCommand
from capgame.cli.diff_text import ComparedRun, format_diff
from capgame.cli.output import print_json
from capgame.cli.recordings import account_with_progress, describe_origin, load_one_recording, verify_with_progress
from capgame.game.results.serialization import as_json
from capgame.i18n import tr_lazy
from capgame.views.debrief.diff import diff_results

DIFF_FORMAT = "capgame-diff-1"
DIFF_ARGUMENTS = (
    CliArgument("A", tr_lazy("usage.a-recording")),
    CliArgument("B", tr_lazy("usage.diff-other")),
    arguments.LOAD,
    arguments.JSON,
)
DIFF_EXAMPLES = ("capgame diff mine.capreplay yours.capreplay", "capgame diff mine.capreplay cap1:04XG04K6D5S76X1DC...")


def run_diff(options: argparse.Namespace) -> int:
    recordings = [load_one_recording(word, "diff") for word in (options.a, options.b)]
    if week_codes.has_week_codes(recordings):
        return week_codes.diff_weeks(recordings, options)
    first = verify_with_progress(recordings[0])
    second = verify_with_progress(recordings[1], announced=() if first.level.shipped else (first.level.id,))
    if options.json:
        print_json({"format": DIFF_FORMAT, **as_json(diff_results(first.result, second.result))})
    else:
        left = ComparedRun("A", first, account_with_progress(first), describe_origin(recordings[0]))
        right = ComparedRun("B", second, account_with_progress(second), describe_origin(recordings[1]))
        print(format_diff(left, right))
    return 0


DIFF_COMMAND = CliCommand(DIFF_ARGUMENTS, DIFF_EXAMPLES, run_diff)
