"""Loads the recordings named on a command line: files, folders, and share codes pasted with or without quotes."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

from capgame.attack.defence import original_puzzle
from capgame.cli.output import print_error
from capgame.cli.progress import DelayedProgressBar, RunProgress
from capgame.errors import BadInput, CapgameError, Problem
from capgame.game.headless import SessionHook, no_hook
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.records.extraction import NothingSubmitted, Recording, extract_recordings, find_recordings, run_identity
from capgame.records.replay_file import BYTES_MAX, REPLAY_SUFFIX
from capgame.records.share_code import contains_code
from capgame.records.verification import VerifiedRun, verify
from capgame.runtime.named_files import read_text

STDIN = "-"
FALLBACK_ENCODING = "cp1252"  # Excel's default for CSV; share codes are ASCII in any encoding
PASTED_CODE_NAME = "code"  # the name that messages use for a pasted code
# In a folder, a damaged replay file is refused, and so is a damaged code in one of these. Other damage is only listed.
TEXT_SUFFIXES = (REPLAY_SUFFIX, ".txt", ".md", ".csv", ".tsv", ".log", ".json", ".html")

SkipHandler = Callable[[str], None]  # receives what was skipped, and why


def print_skipped(reason: str) -> None:
    print_error(tr("records.skipped", why=reason))


def load_recordings(words: Sequence[str], on_skip: SkipHandler = print_skipped) -> list[Recording]:
    """Return the recordings in the named files and folders, then those in the other arguments. Raises BadInput.

    The other arguments are joined into one text, because the shell splits an unquoted paste at its spaces.
    """
    pasted = [word for word in words if not names_a_file(word)]
    pasted_text = " ".join(pasted)
    if not words:
        raise BadInput(Problem("replay", "", tr("cli.given"), tr("cli.replay-advice"), missing=True))
    if pasted and not contains_code(pasted_text):
        read_text(pasted[0], "replay")  # raises BadInput with the reason
    recordings = [recording for word in words if names_a_file(word) for recording in _load_path(word, on_skip)]
    recordings += extract_recordings(pasted_text, PASTED_CODE_NAME) if pasted else []
    if not recordings:
        raise BadInput(Problem("replay", words[0], tr("cli.a-folder-of-replays", suffix=REPLAY_SUFFIX)))
    return recordings


def names_a_file(word: str) -> bool:
    """Return whether an argument is meant as a path. A known suffix is enough, so that a missing file is reported."""
    try:
        return word == STDIN or Path(word).suffix.lower() in TEXT_SUFFIXES or Path(word).exists()
    except (OSError, ValueError):  # too long for a path, or contains NUL
        return False


def drop_repeats(recordings: Sequence[Recording], on_skip: SkipHandler) -> list[Recording]:
    """Keep one copy of a run per person. Files that differ only in their suffix are one person's.

    A guessed sender identifies nobody outside its file, because two students may both write `My run:`.
    """
    kept: dict[object, Recording] = {}
    for recording in recordings:
        file = re.sub(r":\d+\Z", "", recording.name) if recording.sender else recording.name
        source = recording.address or re.sub(r"\.\w+\Z", "", os.path.realpath(file))
        first = kept.setdefault((source, recording.sender, run_identity(recording)), recording)
        if first is not recording:
            on_skip(tr("records.repeated", name=recording.name, other=first.name))
    return list(kept.values())


def _load_path(word: str, on_skip: SkipHandler) -> list[Recording]:
    if word != STDIN and Path(word).is_dir():
        return drop_repeats(list(_load_folder(Path(word), on_skip)), on_skip)
    recordings = extract_recordings(_read(word), word)
    if all(isinstance(recording.found, NothingSubmitted) for recording in recordings):
        return recordings
    return list(_skip_errors(recordings, NothingSubmitted, on_skip))


def _load_folder(folder: Path, on_skip: SkipHandler) -> Iterator[Recording]:
    """Yield the recordings in a folder and its subfolders."""
    for path in sorted(folder.rglob("*")):
        name, suffix = str(path), path.suffix.lower()
        in_hidden_folder = any(part.startswith(".") for part in path.relative_to(folder).parent.parts)
        if (path.is_dir() and not path.is_symlink()) or (in_hidden_folder and suffix not in TEXT_SUFFIXES):
            continue  # nobody wants a list of `.git`
        try:
            text = _read(name) if path.is_file() else ""
        except BadInput as error:
            is_strict = suffix in TEXT_SUFFIXES
            recordings = [Recording(name, error)] if is_strict else []
        else:
            is_strict = path.is_file() and (
                suffix == REPLAY_SUFFIX or (suffix in TEXT_SUFFIXES and contains_code(text))
            )
            recordings = extract_recordings(text, name) if is_strict else find_recordings(text, name)
        if not recordings:
            on_skip(tr("records.file-without-run", name=name))
        yield from _skip_errors(recordings, NothingSubmitted if is_strict else CapgameError, on_skip)


def _skip_errors(
    recordings: Sequence[Recording], kind: type[CapgameError], on_skip: SkipHandler
) -> Iterator[Recording]:
    for recording in recordings:
        if isinstance(recording.found, kind):
            on_skip(str(recording.found))
        else:
            yield recording


def _read(path: str) -> str:
    return read_text(path, "replay", BYTES_MAX, fallback_encoding=FALLBACK_ENCODING)


def load_one_recording(word: str | Sequence[str], argument: str) -> Recording:
    """Return the single recording that the arguments name. Raises BadInput if there are several."""
    recordings = load_recordings([word] if isinstance(word, str) else word)
    if len(recordings) > 1:
        where = word if isinstance(word, str) else recordings[0].name
        raise BadInput(Problem(argument, where, tr("cli.one-run"), tr("cli.holds-many", count=len(recordings))))
    return recordings[0]


def verify_with_progress(
    recording: Recording, on_start: SessionHook = no_hook, hooks: Sequence[tuple[int, SessionHook]] = ()
) -> VerifiedRun:
    """Call `verify` with a progress bar, and warn if the recording brings its own level."""

    def begin(session: Session) -> None:
        runs.begin(session)
        on_start(session)

    replay = recording.replay
    runs = RunProgress(1 if replay.until_us is None else 2)
    with DelayedProgressBar(replay.level, runs.fraction):
        run = verify(replay, begin, hooks)
    if not run.level.shipped and not (run.level.is_attack and original_puzzle(run.level)):
        print_error(tr("cli.own-level", id=run.level.id))
    return run
