"""`capgame diff`: replay two runs and compare them side by side."""

from __future__ import annotations

import argparse

from capgame.cli import arguments, week_codes
from capgame.cli.arguments import CliArgument, CliCommand
from capgame.cli.diff_text import ComparedRun, format_diff
from capgame.cli.output import print_json
from capgame.cli.recordings import account_with_progress, load_one_recording, names_a_file, verify_with_progress
from capgame.errors import shorten
from capgame.game.results.serialization import as_json
from capgame.i18n import punctuate, tr_lazy
from capgame.records.share_code import clean_code
from capgame.submissions.recording import Recording
from capgame.views.debrief.diff import diff_results

DIFF_FORMAT = "capgame-diff-1"
CODE_SHOWN = 30  # characters; the end of a code is its checksum, which tells it from others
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
        left = ComparedRun("A", first.level, first.result, account_with_progress(first), _origin(recordings[0]))
        right = ComparedRun("B", second.level, second.result, account_with_progress(second), _origin(recordings[1]))
        print(format_diff(left, right))
    return 0


def _origin(recording: Recording) -> str:
    """Name a recording's file or code, and its sender if that is known."""
    source = recording.name
    if recording.code and not names_a_file(str(recording.file)):
        source = shorten(clean_code(recording.code), CODE_SHOWN)
    is_named_by_text = recording.player and (recording.label or recording.address)
    return punctuate("{} ({})", source, recording.player) if is_named_by_text else source


DIFF_COMMAND = CliCommand(DIFF_ARGUMENTS, DIFF_EXAMPLES, run_diff)
