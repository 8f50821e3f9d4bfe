"""Decides when two copies of a run count once.

That takes exact evidence that they come from one source: the same mail address, or the same file apart from its suffix.
Even then, copies that stand side by side in one text are different people's, as in a tutor's list, and so are copies
with different labels. A guess can thus keep a run, but never remove one.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Hashable, Iterable, Sequence
from dataclasses import replace
from pathlib import PurePath
from typing import NamedTuple

from capgame.records.replay_file import REPLAY_SUFFIX
from capgame.records.submissions.recording import Recording, run_identity

TEXT_SUFFIXES = (REPLAY_SUFFIX, ".txt", ".md", ".csv", ".tsv", ".log", ".json", ".html")
SUBMISSION_SUFFIXES = (*TEXT_SUFFIXES, ".eml", ".mbox", ".htm", ".svg", ".jsonl")

_IndexesByRun = defaultdict[tuple[Hashable, str | None], list[int]]  # by source and run, and by label or None for any


class Merged(NamedTuple):
    kept: list[Recording]
    copies: list[tuple[Recording, Recording]]  # each one that was left out, and the one that stands for it


def merge_copies(texts: Iterable[tuple[Hashable, Sequence[Recording]]]) -> Merged:
    """Merge the recordings of several texts, each given with its source. A copy passes on its label and any help."""
    merged = Merged([], [])
    earlier: _IndexesByRun = defaultdict(list)
    for source, recordings in texts:
        runs = [(source, run_identity(recording)) for recording in recordings]
        matches = _match_earlier(recordings, runs, earlier, merged.kept)
        for recording, run, match in zip(recordings, runs, matches, strict=True):
            if match is None:
                earlier[run, None].append(len(merged.kept))
                earlier[run, _label_key(recording)].append(len(merged.kept))
                merged.kept.append(recording)
                continue
            first = merged.kept[match]
            merged.copies.append((recording, first))
            if recording.label and not first.label:
                earlier[run, _label_key(recording)].append(match)
                first = replace(first, label=recording.label, sender=first.sender or recording.sender)
            if recording.went_back:
                first = replace(first, found=replace(first.replay, went_back=True))
            merged.kept[match] = first
    return merged


def is_handed_in(recording: Recording) -> bool:
    """Return whether someone sent this run to be ranked, as opposed to a quote or a file that was put aside."""
    has_known_source = bool(recording.address) or recording.file.suffix.lower() in SUBMISSION_SUFFIXES
    return has_known_source and not recording.is_quoted


def without_suffix(file: str) -> str:
    """Remove only a known suffix, since `anna.wang` and `anna.lee` are two people's files."""
    suffix = PurePath(file).suffix
    return file.removesuffix(suffix) if suffix.lower() in SUBMISSION_SUFFIXES else file


def _label_key(recording: Recording) -> str:
    """Ignore the case and punctuation, in which a mail's plain text and HTML may differ."""
    return re.sub(r"[\W_]", "", recording.label.casefold())


def _match_earlier(
    recordings: Sequence[Recording], runs: Sequence[Hashable], earlier: _IndexesByRun, kept: Sequence[Recording]
) -> list[int | None]:
    """Give each recording an earlier copy of its own, or None: one with the same label, or else where one has none."""
    labels = [_label_key(recording) for recording in recordings]
    matches: list[int | None] = [None] * len(runs)
    taken: set[int | None] = set()
    for wanted_labels in (labels, ["" if label else None for label in labels]):
        keys = list(zip(runs, wanted_labels, strict=True))
        candidates = {key: iter(earlier[key]) for key in keys}
        for position, (run, wanted) in enumerate(keys):
            if matches[position] is None:
                free = (index for index in candidates[run, wanted] if index not in taken)
                matches[position] = next((index for index in free if wanted in (None, _label_key(kept[index]))), None)
                taken.add(matches[position])
    return matches
