"""Files that were dropped on a terminal, which pastes their paths: bare, quoted, escaped or as `file://` addresses."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Iterator, Sequence
from contextlib import suppress
from urllib.parse import unquote

from capgame.errors import CapgameError
from capgame.records.allowance import FILE_BYTES_MAX
from capgame.records.share_code import clean_code
from capgame.records.submissions.decoding import LENIENT_DECODER
from capgame.records.submissions.extraction import read_submissions
from capgame.records.submissions.recording import Recording
from capgame.runtime.named_files import read_bytes

PASTED_PATHS_MAX = 20_000  # characters

_FILE_URL = re.compile(r"file:(?://(?:localhost)?)?(?:/(?=[a-z]:)|(?=/[^/]))(.+)", re.IGNORECASE)
_PATH = re.compile(r"""(& )?["']?(file:|[a-z]:[\\/]|(~|\.\.?)?[\\/]|[^:\n]+\.(capreplay|html)["']?$)""", re.IGNORECASE)


def looks_like_path(text: str) -> bool:
    """Judge by the text alone, so that the answer tells a visitor nothing about a server's files."""
    return _PATH.match(text.strip()) is not None


def find_dropped_files(text: str) -> list[str]:
    """Return the files if the text is nothing but paths of regular files, or else []."""
    if len(text) > PASTED_PATHS_MAX or "\0" in text:
        return []
    for words in _split_paths(text.strip()):
        paths = [_local_path(word) for word in words]
        if paths and all(map(os.path.isfile, paths)):
            return paths
    return []


def read_dropped_file(path: str) -> list[Recording]:
    """Return at least one recording, which may hold an error. Raises CapgameError if the file can't be read."""
    data = read_bytes(path, "replay", FILE_BYTES_MAX)
    submissions = read_submissions(data, path, decoder=LENIENT_DECODER)
    return [run for submission in submissions for run in submission.recordings]


def first_as_pasted(runs: Sequence[Recording]) -> str:
    """Return the first code or replay with its sender and claims, as a text to paste. Raises CapgameError."""
    run = next((run for run in runs if run.code or run.replay_text), runs[0])
    if isinstance(run.found, CapgameError) and not run.code:
        raise run.found
    sender = f"{run.player}:\n" if run.player else ""
    if not run.code:
        return sender + run.replay_text
    _, header, claims = run.before.rpartition("#capgame")
    return sender + (header + claims if header else "") + (clean_code(run.code) or run.code)


def _split_paths(text: str) -> Iterator[list[str]]:
    """Yield the paths as each kind of terminal would have meant them."""
    yield text.splitlines()
    with suppress(ValueError):  # an unmatched quote
        yield shlex.split(text)
    yield [word.strip('"') for word in re.findall(r'"[^"]*"|\S+', text)]  # on Windows, a backslash is no escape
    if powershell := re.fullmatch(r"(?:& )?'(.+)'", text):
        yield [powershell[1].replace("''", "'")]


def _local_path(word: str) -> str:
    if url := _FILE_URL.fullmatch(word):
        return unquote(url[1].partition("#")[0], errors="surrogateescape")
    return os.path.expanduser(word)  # noqa: PTH111 (this one takes any name)
