"""What `capgame replay` prints below a verified score: whose it is, and the commands that watch it or take it on."""

from __future__ import annotations

import shlex
from collections.abc import Sequence

from capgame.cli.recordings import STDIN, names_a_file
from capgame.i18n import tr
from capgame.records.recording import Recording
from capgame.render.text import pad, text_width, to_printable
from capgame.runtime.user_files import load_arguments
from capgame.views.rival import describe_target


def print_invitation(recording: Recording, outcome: str, words: Sequence[str], *, is_week: bool = False) -> None:
    """`words` named the recording. A code is not repeated, so that this output can be pasted as one run."""
    is_file = len(words) == 1 and words[0] != STDIN and names_a_file(words[0])
    source = shlex.join([words[0] if is_file else "CODE", *load_arguments()])
    commands = {tr("rival.take-on"): "try"}
    commands |= {tr("rival.read"): "report"} if is_week else {tr("rival.watch"): "replay --look"}
    width = max(map(text_width, commands))
    print(to_printable(describe_target(outcome, recording.player)))
    for label, command in commands.items():
        print(to_printable(f"  {pad(label, width)}  capgame {command} {source}"))
