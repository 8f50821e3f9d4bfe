"""Finds the runs in a submitted file: a text, saved mail with its attachments, or a zip archive of such files."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import count
from pathlib import PurePath
from typing import TYPE_CHECKING

from capgame.errors import BadInput, Problem, shorten
from capgame.i18n import tr
from capgame.records.allowance import Allowance, CannotRead
from capgame.records.replay_file import BYTES_MAX, REPLAY_SUFFIX, Replay
from capgame.records.share_code import decode_run
from capgame.records.submissions.copies import TEXT_SUFFIXES, merge_copies, without_suffix
from capgame.records.submissions.decoding import LENIENT_DECODER, Decoder, has_code_page
from capgame.records.submissions.recording import NothingSubmitted, Recording, run_identity
from capgame.records.submissions.senders import credit, forwarded_author, tidy_name
from capgame.records.submissions.text_search import find_lines, is_report, read_replay, search_text
from capgame.runtime.text_encoding import decode_text

if TYPE_CHECKING:  # `email` and `zipfile` are slow to import
    from capgame.records.submissions.archives import Member
    from capgame.records.submissions.mail import Mail

NESTING_MAX = 4  # archives and attached files inside each other
ZIP_STARTS = (b"PK\3\4", b"PK\5\6")
SPREADSHEET_SUFFIXES = (".xlsx", ".ods")

_RUN_START = re.compile(r"cap(?:\d|game\sreplay\s\d)", re.IGNORECASE)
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
    reader = _Reader(LENIENT_DECODER, Allowance())
    submissions = _contain_failure(name, partial(reader.read_text, text, name))
    return [recording for submission in submissions for recording in submission.recordings]


def read_first_recording(text: str, name: str) -> Replay:
    """Return the first recording, without the claims of any share text around it. Raises like `parse_replay`."""
    first = extract_recordings(text, name)[0]
    return decode_run(first.code, name) if first.code else first.replay


def read_submissions(
    data: bytes, name: str, *, expects_run: bool = False, decoder: Decoder | None = None
) -> list[Submission]:
    """Return at least one submission. With `expects_run`, a text without a run is reported as a damaged replay."""
    reader = _Reader(decoder or Decoder(), Allowance())
    return _contain_failure(name, partial(reader.read_file, data, name, expects_run=expects_run))


def failed_submission(name: str, error: BadInput) -> Submission:
    return Submission(name, (Recording(name, error),))


def _contain_failure(name: str, read: Callable[[], list[Submission]]) -> list[Submission]:
    """Report any failure to read a file or a mail as that one's, so that the others are still read."""
    try:
        return read()
    except CannotRead as error:
        return [_without_run(name, str(error))]
    except BadInput as error:  # a mail's text is not in the encoding that was given or guessed
        return [failed_submission(name, NothingSubmitted(*error.problems))]
    except Exception as error:  # the standard parsers raise nearly anything on odd input
        return [_without_run(name, tr("records.failed-to-read", error=shorten(f"{type(error).__name__}: {error}")))]


@dataclass(frozen=True, slots=True)
class _Reader:
    """Reads a file at some depth inside others, which share one allowance. Call it through `_contain_failure`."""

    decoder: Decoder
    allowance: Allowance
    depth: int = 0
    ratio: float = 1  # by how much the enclosing archives compress it

    def read_file(self, content: bytes | str, name: str, *, expects_run: bool = False) -> list[Submission]:
        if self.depth > NESTING_MAX:
            raise CannotRead(tr("records.too-deep", most=NESTING_MAX))
        suffix = PurePath(name).suffix.lower()
        if isinstance(content, bytes):
            if content.startswith(ZIP_STARTS) and suffix not in SPREADSHEET_SUFFIXES:
                return self._read_archive(content, name)
            needs_code_page = has_code_page(content)
            if needs_code_page and (mails := self._read_mailbox(content, name)):  # a mail declares its own
                return mails
            try:
                content = self.decoder.decode(content, name, "replay")
            except BadInput as error:
                if expects_run or needs_code_page or suffix in (*TEXT_SUFFIXES, *SPREADSHEET_SUFFIXES):
                    return [failed_submission(name, Unreadable(*error.problems))]
                return [failed_submission(name, _Unrelated.because(name, tr("records.not-text")))]
        if submissions := self.read_text(content, name):
            return submissions
        if expects_run or suffix == REPLAY_SUFFIX:
            return [Submission(name, (read_replay(content, name),))]
        return [failed_submission(name, _Unrelated.because(name, tr("records.no-run")))]

    def read_text(self, text: str, name: str) -> list[Submission]:
        text = _with_line_feeds(text)
        if mails := self._read_mailbox(text.encode(errors="replace"), name):
            return mails
        recordings = self._search(text, name)
        return [Submission(name, tuple(recordings), is_report=is_report(text))] if recordings else []

    def _read_mailbox(self, data: bytes, name: str) -> list[Submission]:
        """Return a submission for each mail in the data, or [] if it is not mail."""
        from capgame.records.submissions.mail import read_mails, split_mailbox

        sources = split_mailbox(data)
        numbers = count(1)

        def read_message(source: bytes, place: str, numbered: str) -> list[Submission]:
            mails = read_mails(source, partial(self.decoder.decode, name=place, argument="replay"))
            if len(sources) == len(mails) == 1:
                lines = find_lines(decode_text(data, errors="replace")) if len(data) <= BYTES_MAX else ()
                return self._read_mail(mails[0], name, lines)
            places = [numbered, *(f"{name}:{next(numbers)}" for _ in mails[1:])]
            return [found for mail, at in zip(mails, places, strict=True) for found in self._read_mail(mail, at)]

        submissions = []
        for source in sources:
            numbered = f"{name}:{next(numbers)}"
            place = numbered if len(sources) > 1 else name
            submissions += _contain_failure(place, partial(read_message, source, place, numbered))
        return submissions

    def _search(self, text: str, name: str, lines: Sequence[int] = ()) -> list[Recording]:
        if len(text) > BYTES_MAX:
            return [Recording(name, Unreadable(Problem("replay", name, tr("errors.a-file-within", most=BYTES_MAX))))]
        self.allowance.take_runs(len(_RUN_START.findall(text)))
        return search_text(text, name, self.allowance, lines=lines)

    def _read_archive(self, data: bytes, name: str) -> list[Submission]:
        from capgame.records.submissions.archives import list_archive

        submissions = []
        for member in list_archive(data, name, self.allowance, self.decoder):
            path = f"{name}/{member.path}"
            submissions += _contain_failure(path, partial(self._read_member, member, path))
        return submissions or [_without_run(name, tr("records.no-run"))]

    def _read_member(self, member: Member, name: str) -> list[Submission]:
        reader = replace(self, depth=self.depth + 1, ratio=self.ratio * member.ratio)
        self.allowance.take_dense(member.info.file_size, reader.ratio)
        return reader.read_file(member.unpack(self.allowance), name)

    def _read_mail(self, mail: Mail, name: str, lines: Sequence[int] = ()) -> list[Submission]:
        """Return the mail, after any mails among its files. Its text, HTML and files may all repeat one run."""
        if not mail.has_from_header:
            return [_without_run(name, tr("records.mail-without-sender"))]
        files = self._read_attachments(mail, name)
        attached_mails = [file for file in files if file.author]
        other_files = [file for file in files if not file.author]
        attached = merge_copies((without_suffix(file.name), [*_attached_runs(file, mail)]) for file in other_files).kept
        texts = [_without_link_targets(self._search(text, name, lines)) for text in mail.texts]
        distinct = merge_copies((name, recordings) for recordings in (*texts, attached)).kept
        return [*attached_mails, _mail_submission(mail, name, distinct)]

    def _read_attachments(self, mail: Mail, name: str) -> list[Submission]:
        reader = replace(self, depth=self.depth + 1)
        files = []
        for file_name, content in mail.attachments:
            path = f"{name}/{file_name or '-'}"
            files += _contain_failure(path, partial(reader.read_file, content, path))
        return files


def _mail_submission(mail: Mail, name: str, recordings: Sequence[Recording]) -> Submission:
    """Return a mail's runs under its sender's name, followed by notices about the parts that have none."""
    runs = []
    notices = []
    for recording in recordings:
        if isinstance(recording.found, NothingSubmitted | Unreadable):
            notices.append(Recording(recording.name, NothingSubmitted(*recording.found.problems)))
        else:
            runs.append(recording)
    if not recordings:
        reason = tr("records.mail-without-run", sender=mail.sender)
        notices.append(Recording(name, NothingSubmitted.because(name, reason)))
    is_alone = len(runs) == 1
    named = [replace(run, sender=_name_in_mail(run, mail, is_alone=is_alone), address=mail.address) for run in runs]
    if is_alone:
        named[0] = replace(named[0], name=name)
    author = (mail.address, mail.sender) if mail.address else None
    return Submission(name, (*_set_quoted_aside(named), *notices), author)


def _set_quoted_aside(runs: list[Recording]) -> list[Recording]:
    """Put the runs that a mail only quotes last, and make them optional, unless the mail has no others."""
    unquoted = [run for run in runs if not run.is_in_quotation]
    if not unquoted:
        return runs
    quoted = [replace(run, is_optional=True, is_quoted=True) for run in runs if run.is_in_quotation]
    return unquoted + quoted


def _with_line_feeds(text: str) -> str:
    return text if "\n" in text.strip() else text.replace("\r", "\n")


def _without_run(name: str, reason: str) -> Submission:
    return failed_submission(name, NothingSubmitted.because(name, reason))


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


def _name_in_mail(run: Recording, mail: Mail, *, is_alone: bool) -> str:
    """Return the sender's name, after any that the mail gives the run, as a tutor's list does."""
    if is_alone:
        return credit(forwarded_author(run.before), mail.sender)
    if run.is_in_quotation:
        return credit(run.label, tr("records.quoted-by", sender=mail.sender))
    return credit(run.sender, mail.sender)
