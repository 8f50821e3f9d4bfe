"""A run that was found in a submission, and the name under which it is shown."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import PurePath

from capgame.errors import BadInput, CapgameError, Problem, sanitize
from capgame.i18n import tr
from capgame.records.replay_file import Replay
from capgame.records.share_code import code_format, decode_frame

_POSITION = re.compile(r"(?::\d{1,9}){1,3}\Z")  # any of a mail's number, a line, and a place in the line
_COURSE_FOLDER = re.compile(r"([^_]+)_\d+_\w*")  # as course systems export them: `Ada Lovelace_4100_onlinetext`


class NothingSubmitted(BadInput):
    """A file or mail has no run that can be read. Among other submissions that is a notice, not a failure."""

    @classmethod
    def because(cls, name: str, reason: str) -> NothingSubmitted:
        return cls(Problem(name, "", reason, missing=True))


@dataclass(frozen=True, slots=True)
class Recording:
    """A recording found in a text. `found` is the parsed replay, or the error that parsing raised."""

    name: str  # the file, or file:line, for messages
    found: Replay | CapgameError
    sender: str = ""  # the name to show, which may be a guess
    code: str = ""  # the code and the text after it, from which a week's code is read
    before: str = ""  # the text between the previous code and this one
    address: str = ""  # the sender's, if it came by mail
    label: str = ""  # the name that the text gives it, if any; copies with different labels never count as one
    is_optional: bool = False  # if it doesn't verify, it is listed as skipped and the command still succeeds
    is_quoted: bool = False  # in a reply that also has a run of its own
    fields: tuple[str, ...] = ()  # what may name its sender, such as the cells of its row in a table
    run_count: int | None = None  # how many runs the student sent, if it stands for one on a roster
    ids: tuple[str, ...] = ()  # that student's, by the roster's columns
    top_rows: tuple[tuple[str, ...], ...] = ()  # of its table, above the first run; one may have the headings
    doubt: str = ""  # why its place in a table doesn't show whose it is
    replay_text: str = ""  # without any quoting; empty for a code

    @property
    def who(self) -> str:
        """The sender's name, or else the recording's."""
        return self.sender or self.name

    @property
    def player(self) -> str:
        """The sender's name, or "" if there is none or it may be a mere word before the code, as in `look: CODE`."""
        return "" if self.sender.islower() and not self.address else sanitize(self.sender)

    @property
    def file(self) -> PurePath:
        return PurePath(_POSITION.sub("", self.name))

    @property
    def has_position(self) -> bool:
        """Whether its file has several runs."""
        return _POSITION.search(self.name) is not None

    @property
    def is_in_quotation(self) -> bool:
        return self.before.rpartition("\n")[2].startswith(">")

    @property
    def replay(self) -> Replay:
        """The parsed replay. Raises the parse error if there was one."""
        if isinstance(self.found, CapgameError):
            raise self.found
        return self.found

    @property
    def went_back(self) -> bool | None:
        return self.found.went_back if isinstance(self.found, Replay) else None

    def describe_error(self, error: CapgameError) -> str:
        """Return the message with this recording's name, which an error in its level or moves lacks."""
        if any(str(self.file) in subject for subject in error.subjects):
            return str(error)
        return tr("errors.of-thing", thing=sanitize(self.name), problem=str(error))


def run_identity(recording: Recording, *, with_result: bool = True) -> tuple[object, ...]:
    """Return a key that is equal for the code and the replay of one run. `with_result` adds their claims."""
    if isinstance(replay := recording.found, Replay):
        claims = [replay.claims[key] for key in ("digest", "outcome", "stars", "score")] if with_result else []
        return replay.level_hash, replay.choices, replay.until_us, *claims
    with suppress(CapgameError):
        return decode_frame(recording.code, "", code_format(recording.code))  # a week
    return (str(replay),)


def assign_unique_names(found: Sequence[Recording]) -> list[Recording]:
    """Name each recording without a sender after its folder, file and line, in the shortest form that is unique.

    A label that several files use, such as `Answer:`, gets the file's name too.
    """
    files_by_label: defaultdict[str, set[PurePath]] = defaultdict(set)
    for recording in found:
        if recording.sender and recording.sender == recording.label:
            files_by_label[recording.sender].add(recording.file)
    unnamed = [run for run in found if not run.sender or len(files_by_label[run.sender]) > 1]
    personal = _personal_folders(found)
    candidates = {run.name: [*dict.fromkeys(_candidate_names(run, run.file.parent in personal))] for run in unnamed}
    uses = Counter(name for names in candidates.values() for name in names)
    uses.update({recording.sender for recording in found if recording.sender})
    chosen = {file: next((name for name in names if uses[name] == 1), file) for file, names in candidates.items()}

    def shown_name(run: Recording) -> str:
        if not run.sender:
            return chosen[run.name]
        return f"{run.sender} ({chosen[run.name]})" if len(files_by_label[run.sender]) > 1 else run.sender

    return [replace(recording, sender=shown_name(recording)) for recording in found]


def folder_owner(folder: PurePath) -> str:
    """Return the student's name in that of a course system's folder, or ""."""
    return match[1] if (match := _COURSE_FOLDER.fullmatch(folder.name)) else ""


def _personal_folders(found: Sequence[Recording]) -> set[PurePath]:
    """Return the folders that look like one person's: a course system's, or several that hold one file each."""
    counts = Counter(file.parent for file in {recording.file for recording in found})
    single = {folder for folder, count in counts.items() if count == 1 and folder.name}
    return {folder for folder in counts if folder_owner(folder)} | (single if len(single) > 1 else set())


def _candidate_names(recording: Recording, needs_folder: bool) -> Iterator[str]:
    """Yield names from the shortest: `anna`, `class/anna`, `anna.txt`, `class/anna.txt`, each with any line number."""
    path = recording.file
    position = match[0] if (match := _POSITION.search(recording.name)) else ""
    if owner := folder_owner(path.parent):
        yield from (f"{owner}{position}", f"{owner}/{path.stem}{position}")
    for parts in ((*path.parts[:-1], path.stem), path.parts):
        for count in range(1 + needs_folder, len(parts) + 1):
            yield PurePath(*parts[-count:]).as_posix() + position
