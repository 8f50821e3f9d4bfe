"""Loads the recordings named on a command line: files, folders, and share codes pasted with or without quotes."""

from __future__ import annotations

import os
from collections.abc import Callable, Container, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from pathlib import Path

from capgame.analyses.account.items import Account
from capgame.cli.arguments import available_cores
from capgame.cli.output import print_error
from capgame.cli.progress import DelayedProgressBar, RunProgress, account_status
from capgame.errors import BadInput, CapgameError, Problem, sanitize, shorten
from capgame.game.headless import no_hook
from capgame.game.puzzles.defence import original_puzzle
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.game.script import SessionHook
from capgame.i18n import punctuate, tr
from capgame.records.allowance import FILE_BYTES_MAX
from capgame.records.replay_file import BYTES_MAX, REPLAY_SUFFIX, Replay
from capgame.records.share_code import WEEK_CODE_FORMAT, clean_code, code_format, contains_code
from capgame.records.submissions.copies import (
    SUBMISSION_SUFFIXES,
    TEXT_SUFFIXES,
    is_handed_in,
    merge_copies,
    without_suffix,
)
from capgame.records.submissions.decoding import LENIENT_DECODER, Decoder
from capgame.records.submissions.extraction import (
    Submission,
    Unreadable,
    extract_recordings,
    failed_submission,
    read_submissions,
)
from capgame.records.submissions.recording import NothingSubmitted, Recording
from capgame.records.verification import load_replay_level, verify
from capgame.runtime import path_checks
from capgame.runtime.named_files import read_bytes

CODE_SHOWN = 30  # characters; the end of a code is its checksum, which tells it from others
STDIN = "-"
PASTED_CODE_NAME = "code"  # the name that messages use for a pasted code

SkipHandler = Callable[[str], None]  # receives what was skipped, and why


def print_skipped(reason: str) -> None:
    print_error(tr("records.skipped", why=reason))


def load_recordings(words: Sequence[str], on_skip: SkipHandler = print_skipped) -> list[Recording]:
    """Return every run in the named files and folders, then those in the other arguments. Raises BadInput.

    A report in a folder is left out if another file there has its run.
    """
    recordings: list[Recording] = []
    decoder = Decoder()
    groups = _load(words, on_skip, decoder, checked_suffixes=())
    for file, encoding in decoder.guesses.items():
        print_error(tr("records.guessed-replay-encoding", file=sanitize(file), encoding=encoding))
    for submissions in groups:
        runs = [(run, submission.is_report) for submission in submissions for run in submission.recordings]
        originals = {_claimed_digest(run): run for run, is_report in runs if not (is_report or run.is_optional)}
        recordings += (run for run, is_report in runs if not is_report)
        for run in (run for run, is_report in runs if is_report):
            if original := originals.get(_claimed_digest(run)):
                on_skip(tr("records.repeated", name=run.name, other=original.name))
            else:
                recordings.append(run)
    return recordings


def load_class_recordings(
    words: Sequence[str], on_skip: SkipHandler, decoder: Decoder | None = None
) -> list[Recording]:
    """Like `load_recordings`, but keep every person's copy of a run, and only one."""
    try:
        groups = _load(words, on_skip, decoder or Decoder(), SUBMISSION_SUFFIXES)
    except BadInput as error:
        raise BadInput(*map(_as_rank_problem, error.problems)) from None
    merged = merge_copies(
        (submission.author or _source(submission), submission.recordings) for group in groups for submission in group
    )
    for copy, first in merged.copies:
        on_skip(tr("records.repeated", name=copy.name, other=first.name))
    return merged.kept


def load_one_recording(word: str | Sequence[str], argument: str) -> Recording:
    """Return the single recording that the arguments name. Raises BadInput if there are several."""
    recordings = load_distinct_recordings([word] if isinstance(word, str) else word)
    if len(recordings) > 1:
        where = word if isinstance(word, str) else recordings[0].name
        raise BadInput(Problem(argument, where, tr("cli.one-run"), tr("cli.holds-many", count=len(recordings))))
    if recordings[0].went_back:
        print_error(f"{recordings[0].name}: {tr('records.assisted')}")
    return recordings[0]


def protect_other_run(path: str, argument: str, recording: Recording, argv: Sequence[str], advice: str) -> None:
    """Raise BadInput if the output and the recording's file look like one glob's matches, but hold different runs.

    In `--save *.capreplay` the output's name was forgotten, and the first match is no earlier output.
    """
    is_followed_by_input = any(word == path and Path(after) == recording.file for word, after in pairwise(argv))
    if not is_followed_by_input or Path(path).suffix != recording.file.suffix or not Path(path).is_file():
        return
    try:
        held = load_recordings([path])
    except BadInput:
        return  # it has no run to lose
    if _identity(recording) not in map(_identity, held):
        raise BadInput(Problem(argument, path, tr("outputs.not-another-run"), advice))


def load_distinct_recordings(words: Sequence[str]) -> list[Recording]:
    """Like `load_recordings`, for a command that needs one run. Copies of that run in a folder don't matter."""
    recordings = narrow_to_one(load_recordings(words))
    if len(words) > 1 or not os.path.isdir(words[0]):  # noqa: PTH112 (this one takes any name)
        return recordings
    return merge_copies((None, [replace(recording, label="")]) for recording in recordings).kept


def narrow_to_one(recordings: list[Recording]) -> list[Recording]:
    """Skip the optional recordings if that leaves exactly one, so that a backup beside a replay changes nothing."""
    required = [recording for recording in recordings if not recording.is_optional]
    if len(required) != 1:
        return recordings
    for recording in recordings:
        if recording.is_optional:
            print_skipped(tr("records.beside-one", name=recording.name, other=required[0].name))
    return required


def find_unreadable(words: Sequence[str], recordings: Sequence[Recording]) -> Unreadable | None:
    """Return the error of the first file that is itself an argument and could not be read."""
    return next((run.found for run in recordings if isinstance(run.found, Unreadable) and run.name in words), None)


def describe_origin(recording: Recording) -> str:
    """Name a recording's file or code, and its sender if that is known."""
    source = recording.name
    if recording.code and not names_a_file(str(recording.file)):
        source = shorten(clean_code(recording.code), CODE_SHOWN)
    is_named_by_text = recording.player and (recording.label or recording.address)
    return punctuate("{} ({})", source, recording.player) if is_named_by_text else source


def names_a_file(word: str) -> bool:
    """Return whether an argument is meant as a path. A known suffix is enough, so that a missing file is reported."""
    try:
        return word == STDIN or Path(word).suffix.lower() in TEXT_SUFFIXES or Path(word).exists()
    except OSError, ValueError:  # too long for a path, or contains NUL
        return False


def _as_rank_problem(problem: Problem) -> Problem:
    """Reword a problem with an argument for `rank`, which is usually given a folder."""
    if problem.thing != "replay":
        return problem
    if problem.value and problem.value != STDIN and not os.path.lexists(problem.value):
        problem = replace(problem, expected=tr("records.a-submission"))
    return replace(problem, thing="rank")


def _load(
    words: Sequence[str], on_skip: SkipHandler, decoder: Decoder, checked_suffixes: Sequence[str]
) -> list[list[Submission]]:
    """Return the submissions of each path, and then the pasted text, which the shell has split at its spaces."""
    pasted = [word for word in words if not names_a_file(word)]
    pasted_text = " ".join(pasted)
    if not words:
        raise BadInput(Problem("replay", "", tr("cli.given"), tr("cli.replay-advice"), missing=True))
    if pasted and not contains_code(pasted_text):
        _read(pasted[0])  # raises BadInput with the reason
    groups = [_load_path(word, on_skip, decoder, checked_suffixes) for word in words if names_a_file(word)]
    if pasted:
        groups.append([Submission(PASTED_CODE_NAME, tuple(extract_recordings(pasted_text, PASTED_CODE_NAME)))])
    runs = [run for group in groups for submission in group for run in submission.recordings]
    if not any(map(_is_usable, runs)):
        raise BadInput(Problem("replay", words[0], tr("cli.a-folder-of-replays", suffix=REPLAY_SUFFIX)))
    # In a ranking, one such file must not keep the others from being ranked.
    if (error := find_unreadable(words, runs)) and not (checked_suffixes and len(words) > 1):
        raise error
    return groups


def _load_path(word: str, on_skip: SkipHandler, decoder: Decoder, checked_suffixes: Sequence[str]) -> list[Submission]:
    if word != STDIN and Path(word).is_dir():
        return _sort_out(list(_read_folder(Path(word), decoder)), on_skip, checked_suffixes)
    try:
        data = _read(word)
    except BadInput as error:
        if not os.path.isfile(word):  # noqa: PTH113 (this one takes any name)
            raise
        return [failed_submission(word, Unreadable(*error.problems))]
    submissions = read_submissions(data, word, expects_run=True, decoder=decoder)
    if submissions[0].name.startswith(f"{word}/"):  # an archive is read like a folder
        files = [(submission.recordings[0].file.suffix, submission) for submission in submissions]
        submissions = _sort_out(files, on_skip, checked_suffixes)
        if any(_is_usable(run) for submission in submissions for run in submission.recordings):
            return submissions
        submissions = [failed_submission(word, NothingSubmitted.because(word, tr("records.no-run")))]
    found = [run.found for submission in submissions for run in submission.recordings]
    notices = [error for error in found if isinstance(error, NothingSubmitted)]
    if len(notices) == len(found):
        return submissions if _is_text(data) else [failed_submission(word, Unreadable(*notices[0].problems))]
    return [_skip_errors(submission, NothingSubmitted, on_skip) for submission in submissions]


def _is_text(data: bytes) -> bool:
    """Return whether a file is a text within the size limit, and not an archive or a large mail."""
    try:
        LENIENT_DECODER.decode(data, "", "replay")
    except BadInput:
        return False
    return len(data) <= BYTES_MAX


def _read_folder(folder: Path, decoder: Decoder) -> Iterator[tuple[str, Submission]]:
    """Yield the submissions in a folder and its subfolders, each with the suffix of its file."""
    for path in sorted(folder.rglob("*")):
        in_hidden_folder = any(part.startswith(".") for part in path.relative_to(folder).parent.parts)
        if in_hidden_folder and path.suffix.lower() not in TEXT_SUFFIXES:
            continue  # nobody wants a list of `.git`
        is_locked = _is_locked(path)  # reading it gives the reason
        if path.is_dir() and not path.is_symlink() and not is_locked:
            continue
        name = str(path)
        if not path.is_file() and not is_locked:
            yield "", failed_submission(name, NothingSubmitted.because(name, tr("records.not-text")))
            continue
        try:
            yield from (
                (path.suffix, submission) for submission in read_submissions(_read(name), name, decoder=decoder)
            )
        except BadInput as error:
            yield path.suffix, failed_submission(name, Unreadable(*error.problems))


def _is_locked(path: Path) -> bool:
    """Return whether this is a folder that can't be listed, or is in a folder that can't be entered."""
    try:
        return path_checks.is_dir(path) and not os.access(path, os.R_OK)
    except OSError:
        return True


def _sort_out(
    files: Sequence[tuple[str, Submission]], on_skip: SkipHandler, checked_suffixes: Sequence[str]
) -> list[Submission]:
    """Decide which runs of a folder must verify: those of replay files and texts with codes, if there are any.

    In other files, damage is only listed. So is a run that doesn't verify, unless its file has a checked suffix.
    A ranking also keeps a damaged run that was handed in, as an optional one, so that its sender gets a row.
    """
    sorted_out = []
    for suffix, submission in files:
        is_strict = _is_strict(suffix.lower(), submission)
        readable = _skip_errors(submission, NothingSubmitted if is_strict else CapgameError, on_skip)
        damaged = [*filter(_is_damaged_entry, submission.recordings)] if checked_suffixes and not is_strict else []
        sorted_out.append((readable, damaged, is_strict or suffix.lower() in checked_suffixes))
    has_required = any(submission.recordings and is_required for submission, _, is_required in sorted_out)
    submissions = []
    for submission, damaged, is_required in sorted_out:
        runs = submission.recordings if is_required or not has_required else _as_optional(submission.recordings)
        submissions.append(replace(submission, recordings=(*runs, *_as_optional(damaged))))
    return submissions


def _as_optional(runs: Sequence[Recording]) -> list[Recording]:
    return [replace(run, is_optional=True) for run in runs]


def _is_usable(run: Recording) -> bool:
    """Return False for a damaged run that was skipped, and is only kept for its row in a ranking."""
    return not (run.is_optional and _has_error(run, CapgameError))


def _is_damaged_entry(run: Recording) -> bool:
    return _has_error(run, CapgameError) and not isinstance(run.found, NothingSubmitted) and is_handed_in(run)


def _has_error(run: Recording, kind: type[CapgameError]) -> bool:
    """A week's code always has an error, since it was read as a run's."""
    return isinstance(run.found, kind) and code_format(run.code) != WEEK_CODE_FORMAT


def _is_strict(suffix: str, submission: Submission) -> bool:
    has_code = any(run.code or isinstance(run.found, Unreadable) for run in submission.recordings)
    return suffix == REPLAY_SUFFIX or (suffix in TEXT_SUFFIXES and has_code)


def _skip_errors(submission: Submission, kind: type[CapgameError], on_skip: SkipHandler) -> Submission:
    kept = []
    for run in submission.recordings:
        if _has_error(run, kind):
            on_skip(str(run.found))
        else:
            kept.append(run)
    return replace(submission, recordings=tuple(kept))


def _source(submission: Submission) -> str:
    """Return the file without its suffix. A link is not followed, since it may be another person's submission."""
    folder, file = os.path.split(submission.name)
    return f"{os.path.realpath(folder)}/{without_suffix(file)}"


def _claimed_digest(recording: Recording) -> str:
    return recording.found.claims["digest"] if isinstance(recording.found, Replay) else recording.name


def _identity(recording: Recording) -> str:
    """Return the same text for all copies of a run, or of a week."""
    return _claimed_digest(recording) if isinstance(recording.found, Replay) else clean_code(recording.code)


def _read(path: str) -> bytes:
    return read_bytes(path, "replay", FILE_BYTES_MAX)


def verify_with_progress(
    recording: Recording,
    on_start: SessionHook = no_hook,
    hooks: Sequence[tuple[int, SessionHook]] = (),
    *,
    announced: Container[str] = (),
) -> ScoredRun:
    """Call `verify` with a progress bar. Warn if the recording brings its own level, unless that id was `announced`."""
    replay = recording.replay
    nights = PlannedRun(load_replay_level(replay), replay.choices).night_count
    runs = RunProgress(nights * (1 if replay.until_us is None else 2))
    with DelayedProgressBar(replay.level, runs.fraction):
        run = verify(replay, on_start, hooks, each_session=runs.begin)
    is_known = run.level.shipped or run.level.id in announced
    if not is_known and not (run.level.is_attack and original_puzzle(run.level)):
        print_error(tr("cli.own-level", id=run.level.id))
    return run


def account_with_progress(run: ScoredRun) -> Account:
    from capgame.analyses.account.investigation import account_of_result  # `--json` doesn't need it

    with account_status(run.result.events):
        return account_of_result(run, jobs=available_cores()) or Account()
