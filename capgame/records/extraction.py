"""Finds the runs in a submitted file: a text, saved mail with its attachments, or a zip archive of such files."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import PurePath
from typing import TYPE_CHECKING

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.records.copies import TEXT_SUFFIXES, merge_copies, without_suffix
from capgame.records.recording import NothingSubmitted, Recording, run_identity
from capgame.records.replay_file import BYTES_MAX, REPLAY_SUFFIX, Replay
from capgame.records.senders import credit, forwarded_author, tidy_name
from capgame.records.share_code import decode_run
from capgame.records.text_search import find_lines, is_report, read_replay, search_text
from capgame.runtime.named_files import decode_named_file

if TYPE_CHECKING:  # `email` and `zipfile` are slow to import
    from capgame.records.archives import Allowance
    from capgame.records.mail import Mail

NESTING_MAX = 4  # archives and attached files inside each other
FALLBACK_ENCODING = "cp1252"  # Excel's default for CSV; share codes are ASCII in any encoding
ZIP_STARTS = (b"PK\3\4", b"PK\5\6")
SPREADSHEET_SUFFIXES = (".xlsx", ".ods")

_LINK_TARGET = re.compile(r"<(?:https?://[^\s<]*)?\Z")  # a mail's plain text has a link as `TEXT<ADDRESS>`


class Unreadable(BadInput):
    """A file is not text, or is too large."""


class _Unrelated(NothingSubmitted):
    """A file has nothing like a run. As a mail's attachment it is not worth a notice."""


@dataclass(frozen=True, slots=True)
class Submission:
    """One file, or one mail of a file. If it has no run, its only recording says why."""

    name: str
    recordings: tuple[Recording, ...]
    author: tuple[str, str] | None = None  # the address and name, if it is a mail that has a full address
    is_report: bool = False


def extract_recordings(text: str, name: str) -> list[Recording]:
    """Return at least one recording. `name` stands for the text in messages; several also get line or mail numbers."""
    return find_recordings(text, name) or [read_replay(text, name)]


def find_recordings(text: str, name: str) -> list[Recording]:
    """Like `extract_recordings`, but return [] for a text that is no mail and has nothing like a recording."""
    return [recording for submission in _Reader().read_text(text, name) for recording in submission.recordings]


def read_first_recording(text: str, name: str) -> Replay:
    """Return the first recording, without the claims of any share text around it. Raises like `parse_replay`."""
    first = extract_recordings(text, name)[0]
    return decode_run(first.code, name) if first.code else first.replay


def read_submissions(data: bytes, name: str, *, expects_run: bool = False) -> list[Submission]:
    """Return at least one submission. With `expects_run`, a text without a run is reported as a damaged replay."""
    return _Reader().read_file(data, name, expects_run=expects_run)


def failed_submission(name: str, error: BadInput) -> Submission:
    return Submission(name, (Recording(name, error),))


class _Reader:
    """Reads a file at some depth inside others, which share one allowance."""

    def __init__(self, depth: int = 0, allowance: Allowance | None = None) -> None:
        self._depth, self._allowance = depth, allowance

    def read_file(self, content: bytes | str, name: str, *, expects_run: bool = False) -> list[Submission]:
        if self._depth > NESTING_MAX:
            return [_without_run(name, tr("records.too-deep", most=NESTING_MAX))]
        suffix = PurePath(name).suffix.lower()
        if isinstance(content, bytes):
            if content.startswith(ZIP_STARTS) and suffix not in SPREADSHEET_SUFFIXES:
                return self._read_archive(content, name)
            try:
                content = decode_named_file(content, name, "replay", FALLBACK_ENCODING)
            except BadInput as error:
                if expects_run or suffix in (*TEXT_SUFFIXES, *SPREADSHEET_SUFFIXES):
                    return [failed_submission(name, Unreadable(*error.problems))]
                return [failed_submission(name, _Unrelated.because(name, tr("records.not-text")))]
        if submissions := self.read_text(content, name):
            return submissions
        if expects_run or suffix == REPLAY_SUFFIX:
            return [Submission(name, (read_replay(content, name),))]
        return [failed_submission(name, _Unrelated.because(name, tr("records.no-run")))]

    def read_text(self, text: str, name: str) -> list[Submission]:
        from capgame.records.mail import MailError, read_mails, split_mailbox

        if "\n" not in text.strip():
            text = text.replace("\r", "\n")
        sources = split_mailbox(text)
        if not sources:
            recordings = _search_within_limit(text, name)
            return [Submission(name, tuple(recordings), is_report=is_report(text))] if recordings else []
        mails: list[Mail | MailError] = []
        for source in sources:
            try:
                mails += read_mails(source)
            except MailError as error:
                mails.append(error)
        lines = find_lines(text) if len(mails) == 1 and len(text) <= BYTES_MAX else []
        submissions = []
        for number, mail in enumerate(mails, 1):
            place = name if len(mails) == 1 else f"{name}:{number}"
            if isinstance(mail, MailError):
                submissions.append(_without_run(place, str(mail)))
            else:
                submissions += self._read_mail(mail, place, lines)
        return submissions

    def _inner_reader(self) -> tuple[_Reader, Allowance]:
        from capgame.records.archives import Allowance

        self._allowance = self._allowance or Allowance()
        return _Reader(self._depth + 1, self._allowance), self._allowance

    def _read_archive(self, data: bytes, name: str) -> list[Submission]:
        from capgame.records.archives import ArchiveError, read_archive

        reader, allowance = self._inner_reader()
        submissions = []
        try:
            for path, content in read_archive(data, allowance):
                if isinstance(content, ArchiveError):
                    submissions.append(_without_run(f"{name}/{path}", str(content)))
                else:
                    submissions += reader.read_file(content, f"{name}/{path}")
        except ArchiveError as error:
            return [_without_run(name, str(error))]
        return submissions or [_without_run(name, tr("records.no-run"))]

    def _read_mail(self, mail: Mail, name: str, lines: Sequence[int]) -> list[Submission]:
        """Return the mail, after any mails among its files. Its text, HTML and files may all repeat one run."""
        reader, _ = self._inner_reader()
        files = [
            submission
            for file, content in mail.attachments
            for submission in reader.read_file(content, f"{name}/{file or '-'}")
        ]
        own_files = [file for file in files if not file.author]
        attached = merge_copies((without_suffix(file.name), [*_attached_runs(file, mail)]) for file in own_files).kept
        texts = [_without_link_targets(_search_within_limit(text, name, lines)) for text in mail.texts]
        found = merge_copies((name, recordings) for recordings in (*texts, attached)).kept
        runs = [run for run in found if not isinstance(run.found, NothingSubmitted | Unreadable)]
        notices = [
            Recording(run.name, NothingSubmitted(*run.found.problems))
            for run in found
            if isinstance(run.found, NothingSubmitted | Unreadable)
        ]
        if not found:
            reason = tr("records.mail-without-run", sender=mail.sender)
            notices.append(Recording(name, NothingSubmitted.because(name, reason)))
        is_alone = len(runs) == 1
        named = [replace(run, sender=_name_in_mail(run, mail, is_alone=is_alone), address=mail.address) for run in runs]
        if not all(map(_is_quoted, named)):  # the sender doesn't answer for a run that they only quote
            quoted = [replace(run, is_optional=True, is_quoted=True) for run in named if _is_quoted(run)]
            named = [*(run for run in named if not _is_quoted(run)), *quoted]
        if len(named) == 1:
            named[0] = replace(named[0], name=name)
        author = (mail.address, mail.sender) if mail.address else None
        return [*(file for file in files if file.author), Submission(name, (*named, *notices), author)]


def _without_run(name: str, reason: str) -> Submission:
    return failed_submission(name, NothingSubmitted.because(name, reason))


def _search_within_limit(text: str, name: str, lines: Sequence[int] = ()) -> list[Recording]:
    if len(text) > BYTES_MAX:
        return [Recording(name, Unreadable(Problem("replay", name, tr("errors.a-file-within", most=BYTES_MAX))))]
    return search_text(text, name, lines=lines)


def _attached_runs(file: Submission, mail: Mail) -> Iterator[Recording]:
    """Label each run with its file's name, unless that only repeats the sender's or is the one that the game gave."""
    stem = tidy_name(PurePath(without_suffix(file.name)).name)
    for run in file.recordings:
        is_default = isinstance(run.found, Replay) and stem.startswith(f"{run.found.level}-")
        label = run.label or ("" if is_default or stem.casefold() in mail.sender.casefold() else stem)
        if not isinstance(run.found, _Unrelated):
            yield replace(run, sender=run.sender or label, label=label)


def _without_link_targets(recordings: Sequence[Recording]) -> list[Recording]:
    return [
        run
        for previous, run in zip([None, *recordings], recordings, strict=False)
        if not (previous and _LINK_TARGET.search(run.before) and run_identity(run) == run_identity(previous))
    ]


def _is_quoted(run: Recording) -> bool:
    return run.before.rpartition("\n")[2].startswith(">")


def _name_in_mail(run: Recording, mail: Mail, *, is_alone: bool) -> str:
    """Return the sender's name, after any that the mail gives the run, as a tutor's list does."""
    if is_alone:
        return credit(forwarded_author(run.before), mail.sender)
    if _is_quoted(run):
        return credit(run.label, tr("records.quoted-by", sender=mail.sender))
    return credit(run.sender, mail.sender)
