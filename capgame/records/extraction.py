"""Finds the replays and share codes in a text: a replay file, a chat log, a table, saved mail or a report."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from pathlib import PurePath

from capgame.compat.members import aliased
from capgame.errors import BadInput, CapgameError, Problem
from capgame.i18n import tr
from capgame.records.links import strip_trailing_url
from capgame.records.replay_file import REPLAY_SUFFIX, Replay, find_replays, is_replay, parse_replay
from capgame.records.senders import NAME_LENGTH_MAX, guess_sender, last_author
from capgame.records.share_code import code_format, decode_frame, decode_run, find_codes
from capgame.records.share_text import add_header_claims

_LINE_NUMBER_SUFFIX = re.compile(r":\d+\Z")
# These identify `capgame report` output in any language: the HTML page's data, and the Markdown budget table.
_REPORT_MARKERS = ('<script type="application/octet-stream" id="data">', "|---|---:|---:|---:|---|")


class NothingSubmitted(BadInput):
    """A mail has no run, or only quotes this one. Among other submissions that is a notice, not a failure."""


@aliased
@dataclass(frozen=True, slots=True)
class Recording:
    """A recording found in a text. `found` is the parsed replay, or the error that parsing raised."""

    name: str  # the file, or file:line, for messages
    found: Replay | CapgameError
    sender: str = ""  # the sender's name, guessed from the text before it
    code: str = ""  # the code and the text after it, from which a week's code is read
    before: str = ""  # the text between the previous code and this one
    address: str = ""  # the sender's, if it came by mail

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
    """Return at least one recording. `name` stands for the text in messages; several also get line or mail numbers."""
    return find_recordings(text, name) or [_try_read_recording(name, lambda: parse_replay(text, name))]


def find_recordings(text: str, name: str) -> list[Recording]:
    """Like `extract_recordings`, but return [] for a text that is no mail and has nothing like a recording."""
    from capgame.records.mail import markup_to_text, read_mails  # `email` is slow to import

    mails = read_mails(text)
    if not mails:
        return _find_in_text(markup_to_text(text) if text.startswith("<svg") else text, name)
    recordings: list[Recording] = []
    for number, mail in enumerate(mails, 1):
        label = name if len(mails) == 1 else f"{name}:{number}"
        sender = mail.sender[:NAME_LENGTH_MAX]
        if listed := _find_labelled_runs(mail.texts, label):
            recordings += (replace(run, sender=f"{run.sender} ({sender})"[:NAME_LENGTH_MAX]) for run in listed)
            continue
        found = _find_in_mail(mail.texts, label, sender)
        recordings += (replace(recording, sender=sender, address=mail.address) for recording in found)
    return recordings


def read_first_recording(text: str, name: str) -> Replay:
    """Return the first recording, without the claims of any share text around it. Raises like `parse_replay`."""
    first = extract_recordings(text, name)[0]
    return decode_run(first.code, name) if first.code else first.replay


def run_identity(recording: Recording) -> tuple[object, ...]:
    """Return a key that is equal for the code and the replay of one run, if they claim the same result."""
    if isinstance(replay := recording.found, Replay):
        claims = (replay.claims[key] for key in ("digest", "outcome", "stars", "score"))
        return replay.level_hash, replay.choices, *claims
    with suppress(CapgameError):
        return decode_frame(recording.code, "", code_format(recording.code))  # a week
    return (str(replay),)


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


def _find_labelled_runs(texts: Sequence[str], name: str) -> list[Recording]:
    """Return the runs of a mail that lists several under different names, as a tutor's does; otherwise []."""
    body, *others = [_find_in_text(text, name) for text in texts] or [[]]
    is_list = len({run.sender for run in body if run.sender and not _is_quoted(run)}) == len(body) > 1
    listed = set(map(run_identity, body))
    return body if is_list and all(run_identity(run) in listed for runs in others for run in runs) else []


def _is_quoted(run: Recording) -> bool:
    return run.before.rpartition("\n")[2].startswith(">")


def _find_in_mail(texts: Sequence[str], name: str, sender: str) -> list[Recording]:
    """Return each run once, though a mail repeats it as HTML or attaches it. A reply may quote another's run."""
    runs: dict[object, Recording] = {}
    for recording in (recording for text in texts for recording in _find_in_text(text, name, numbered=False)):
        runs.setdefault(run_identity(recording), recording)
    own = [run for run in runs.values() if not _is_quoted(run)] or list(runs.values())
    if own and len(own) == len(runs):
        return own
    reason = tr("records.quoted-run", sender=sender) if own else tr("records.mail-without-run", sender=sender)
    return [*own, Recording(name, NothingSubmitted(Problem(name, "", reason, missing=True)))]


def _find_in_text(text: str, name: str, *, numbered: bool = True) -> list[Recording]:
    replays = list(find_replays(text))
    codes = [code for code in find_codes(text) if not any(start <= code[0] < end for start, end, _ in replays)]
    if not replays and is_replay(text):  # a damaged one
        return [_try_read_recording(name, lambda: parse_replay(text, name))]
    spans = sorted([*replays, *((start, start, code) for start, code in codes)])
    is_named_by_file = len(spans) == 1 and (
        name.endswith(REPLAY_SUFFIX) or any(mark in text for mark in _REPORT_MARKERS)
    )
    recordings = []
    previous_start, previous_end, line, author = 0, 0, 1, ""
    for start, end, content in spans:
        before = strip_trailing_url(text[previous_end:start])
        author = last_author(before) or author
        line += text.count("\n", previous_start, start)
        label = f"{name}:{line}" if numbered and len(spans) > 1 else name
        code = content if start == end else ""
        read = (
            partial(_read_code, code, label, before)
            if code
            else partial(parse_replay, "\n" * (line - 1) + content, name)
        )
        sender = "" if is_named_by_file else guess_sender(re.sub(r"```\w*\s*\Z", "", before), author)
        recordings.append(replace(_try_read_recording(label, read), sender=sender, code=code, before=before))
        previous_start, previous_end = start, end
    return recordings


def _read_code(code: str, name: str, before: str) -> Replay:
    return add_header_claims(decode_run(code, name), before)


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
