"""Extract recordings from text: one replay file, or any number of share codes in a chat log, an e-mail or a table."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import PurePath

from capgame.compat.members import aliased
from capgame.errors import CapgameError
from capgame.records.links import strip_trailing_url
from capgame.records.replay_file import Replay, is_replay, parse_replay
from capgame.records.senders import guess_sender, last_author
from capgame.records.share_code import decode_run, find_codes
from capgame.records.share_text import add_header_claims

_LINE_NUMBER_SUFFIX = re.compile(r":\d+\Z")


@aliased
@dataclass(frozen=True, slots=True)
class Recording:
    """A recording found in a text. `found` is the parsed replay, or the error that parsing raised."""

    name: str  # the file, or file:line, for messages
    found: Replay | CapgameError
    sender: str = ""  # the sender's name, guessed from the text before it
    code: str = ""  # the code and the text after it, from which a week's code is read
    before: str = ""  # the text between the previous code and this one

    @property
    def who(self) -> str:
        """The sender's name, or else the recording's."""
        return self.sender or self.name

    @property
    def replay(self) -> Replay:
        """The parsed replay. Raises the parse error if there was one."""
        if isinstance(self.found, CapgameError):
            raise self.found
        return self.found


def extract_recordings(text: str, name: str) -> list[Recording]:
    """Return at least one recording. `name` stands for the text in messages; several codes also get line numbers."""
    codes = [] if is_replay(text) else find_codes(text)
    if not codes:
        return [_try_read_recording(name, lambda: parse_replay(text, name))]
    recordings = []
    previous_start = 0
    line = 1
    author = ""
    for start, code in codes:
        before = strip_trailing_url(text[previous_start:start])
        author = last_author(before) or author
        line += before.count("\n")
        label = name if len(codes) == 1 else f"{name}:{line}"
        recording = _try_read_recording(label, lambda: add_header_claims(decode_run(code, label), before))  # noqa: B023 (called at once)
        recordings.append(replace(recording, sender=guess_sender(before, author), code=code, before=before))
        previous_start = start
    return recordings


def assign_unique_names(found: Sequence[Recording]) -> list[Recording]:
    """Give each recording without a sender the shortest form of its file name that is unique."""
    candidates = {
        recording.name: list(dict.fromkeys(_candidate_names(recording.name)))
        for recording in found
        if not recording.sender
    }
    uses = Counter(name for names in candidates.values() for name in names)
    uses.update({recording.sender for recording in found if recording.sender})
    chosen = {file: next((name for name in names if uses[name] == 1), file) for file, names in candidates.items()}
    return [replace(recording, sender=recording.sender or chosen[recording.name]) for recording in found]


def _candidate_names(file: str) -> Iterator[str]:
    """Yield names from the shortest: `anna`, `class/anna`, `anna.txt`, `class/anna.txt`, each with any line number."""
    bare = _LINE_NUMBER_SUFFIX.sub("", file)
    path, line = PurePath(bare), file[len(bare) :]
    for parts in ((*path.parts[:-1], path.stem), path.parts):
        yield from (f"{PurePath(*parts[-count:])}{line}" for count in range(1, len(parts) + 1))


def _try_read_recording(name: str, read: Callable[[], Replay]) -> Recording:
    try:
        return Recording(name, read())
    except CapgameError as error:
        return Recording(name, error)
