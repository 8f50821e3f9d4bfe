"""What `capgame replay` prints below a verified score: whose it is, and the commands that watch it or take it on."""

from __future__ import annotations

import os
from collections.abc import Sequence

from capgame.cli.recordings import STDIN
from capgame.i18n import tr
from capgame.records.share_code import clean_code
from capgame.records.submissions.recording import Recording
from capgame.render.text import pad, text_width, to_printable
from capgame.runtime import shell
from capgame.runtime.user_files import load_arguments
from capgame.views.rival import describe_target


def recording_arguments(recording: Recording, words: Sequence[str], code: str = "") -> str:
    """Return the quoted arguments with which another command opens the recording that `words` named.

    A pipe can't be read again, so a replay that came through one is named by its `code`, if it has one.
    """
    code = clean_code(recording.code) or code
    source = [code] if code and not all(map(_can_be_read_again, words)) else words
    return quote_arguments(source)


def quote_arguments(files_or_codes: Sequence[str]) -> str:
    """Return the arguments for a shell, with the `--load` flags that this command got."""
    return shell.join([*map(shell.as_operand, files_or_codes), *load_arguments()])


def print_invitation(
    recording: Recording, outcome: str, arguments: str, *, is_week: bool = False, is_long: bool = False
) -> None:
    """Print the result to beat, and the commands to take a recording on and to view it.

    Long arguments, such as a code that holds a whole level, are printed once.
    """
    # `records/submissions/text_search.py` knows these labels, so that a copy of this output counts as one run.
    rows = {tr("rival.take-on"): f"capgame try {arguments}"}
    if is_week:
        rows[tr("rival.read")] = f"capgame report {arguments}"
    elif is_long:
        rows[tr("rival.watch")] = tr("rival.add-look")
    else:
        rows[tr("rival.watch")] = f"capgame replay --look {arguments}"
    width = max(map(text_width, rows))
    print(to_printable(describe_target(outcome, recording.player)))
    for label, text in rows.items():
        print(to_printable(f"  {pad(label, width)}  {text}"))


def _can_be_read_again(word: str) -> bool:
    is_stream = word == STDIN or word.startswith(("/dev/stdin", "/dev/fd/"))
    return not is_stream and (os.path.isfile(word) or os.path.isdir(word))  # noqa: PTH112, PTH113 (these take any name)
