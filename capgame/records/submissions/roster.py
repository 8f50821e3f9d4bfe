"""Matches runs to the students of a class list, and picks the best run of each.

A run belongs to a student by its seed, an address, an ID or a whole name. Nothing is matched by similarity, or by a
part of a name.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import NamedTuple

from capgame.i18n import join_names, tr
from capgame.records.replay_file import Replay
from capgame.records.submissions.path_owners import Tokens, find_path_owners, holds_full_name, tokenize
from capgame.records.submissions.recording import NothingSubmitted, Recording, folder_owner, run_identity
from capgame.records.submissions.senders import split_address
from capgame.records.submissions.tables import without_number_format
from capgame.values.seed import canonical_seed, normalize_name, seed_from_name

_FIELD_SEPARATOR = re.compile(r'[,;|<>()\[\]"，（）]')
_EAST_ASIAN_NAME = re.compile("[\u3040-\ud7af ]+")  # written without a space between its parts


@dataclass(frozen=True, slots=True)
class Student:
    name_parts: tuple[str, ...]  # the whole name, or the given name and the family name
    addresses: tuple[str, ...] = ()  # in lower case
    ids: tuple[str, ...] = ()  # also user names; one for each of the list's `id_headings`

    @property
    def name(self) -> str:
        joined = " ".join(self.name_parts)
        return "".join(reversed(self.name_parts)) if _EAST_ASIAN_NAME.fullmatch(joined) else joined

    @property
    def spellings(self) -> list[str]:
        """The whole name, in both orders if the list shows where it divides."""
        parts = self.name_parts if len(self.name_parts) > 1 else [part.strip() for part in self.name.split(",", 1)]
        names = [self.name, *(joint.join(order) for joint in (" ", ", ") for order in (parts, parts[::-1]))]
        names += [name.replace(" ", "") for name in names if _EAST_ASIAN_NAME.fullmatch(name)]
        return [name for name in names if normalize_name(name)]


class ClassList(NamedTuple):
    students: tuple[Student, ...]
    headings: tuple[str, ...] = ()
    id_headings: tuple[str, ...] = ()
    notices: tuple[str, ...] = ()  # about the rows that were skipped


class NotedRun(NamedTuple):
    recording: Recording
    problem: str  # why it has no rank, or ""


class ClassRuns(NamedTuple):
    """Each student is in `best` or in `unranked`, as a recording with their name, address and number of runs."""

    best: dict[int, Recording]  # by the run's index in the input
    unranked: list[NotedRun]
    others: list[NotedRun]  # runs of nobody or of several, and rejected runs that no student's row shows
    id_headings: tuple[str, ...]
    notices: tuple[str, ...] = ()  # the runs that only their path matched, and then how many were matched in all


class Roster:
    """`arguments` are the paths in which the recordings were found. In a table with `column`, only that counts."""

    def __init__(
        self,
        class_list: ClassList,
        recordings: Sequence[Recording],
        arguments: Sequence[str] = (),
        *,
        by_seed: bool = False,
        column: str = "",
    ) -> None:
        students = self._students = class_list.students
        self._id_headings, self._matches_seeds, self._column = class_list.id_headings, by_seed, column
        self._by_id: defaultdict[str, set[int]] = defaultdict(set)
        self._by_seed: defaultdict[str, set[int]] = defaultdict(set)
        self._by_name: defaultdict[str, set[int]] = defaultdict(set)
        self._by_address: defaultdict[str, set[int]] = defaultdict(set)
        for index, student in enumerate(students):
            for spelling in student.spellings:
                self._by_seed[seed_from_name(spelling)].add(index)
                self._by_name[_name_key(spelling)].add(index)
            for address in student.addresses:
                self._by_address[address].add(index)
            for identifier in filter(None, student.ids):
                self._by_id[_id_key(identifier)].add(index)
        self._by_path = find_path_owners((run.file for run in recordings), arguments, _path_keys(students))

    def count_students(self, runs: Iterable[tuple[str, Recording]]) -> Counter[str]:
        """Count the students who sent a run in each group, such as a level, however many runs each of them sent."""
        players = {(group, owner) for group, recording in runs for owner in self._find_owners(recording)}
        return Counter(group for group, _ in players)

    def pick_best(self, runs: Sequence[NotedRun]) -> ClassRuns:
        """Give each student the first of their runs, which must be in order of merit."""
        picked = ClassRuns({}, [], [], self._id_headings)
        owned: defaultdict[int, list[int]] = defaultdict(list)
        doubtful: defaultdict[int, list[str]] = defaultdict(list)
        for position, (recording, problem) in enumerate(runs):
            owners = self._find_owners(recording)
            if len(owners) == 1:
                owned[owners.pop()].append(position)
                continue
            picked.others.append(NotedRun(recording, self._explain_mismatch(recording, owners, problem)))
            for index in owners or self._find_senders(recording) or self._named_in_path(recording):
                doubtful[index].append(recording.name)
        malformed = [*dict.fromkeys(str(run.recording.file) for run in picked.others if run.recording.doubt)]
        for index, student in enumerate(self._students):
            sent = [runs[position] for position in owned[index]]
            first = sent[0] if sent else _nothing_received(student, doubtful[index] or malformed)
            named = _credit_to(student, first.recording, sent)
            if first.problem:
                picked.unranked.append(NotedRun(named, first.problem))
            else:
                picked.best[owned[index][0]] = named
            for recording, problem in sent[1:]:
                if problem:
                    picked.others.append(NotedRun(recording, f"{student.name}: {problem}"))
        summary = self._summarize_matches(owned, len(runs))
        return picked._replace(notices=(*self._path_notices(runs, picked.best), summary))

    def _summarize_matches(self, positions_by_student: Mapping[int, Sequence[int]], run_count: int) -> str:
        """Say how many of the runs were matched, and to how many of the students."""
        counts = [len(positions) for positions in positions_by_student.values() if positions]
        return tr(
            "roster.matched", matched=sum(counts), runs=run_count, found=len(counts), students=len(self._students)
        )

    def _path_notices(self, runs: Sequence[NotedRun], best: Mapping[int, Recording]) -> Iterator[str]:
        """Yield a notice for each best run that only its file's path matched to a student."""
        if self._matches_seeds:
            return
        for position, named in best.items():
            recording = runs[position].recording
            if self._find_in_path(recording) and not self._find_in_record(recording):
                yield tr("roster.by-path", student=named.who, path=recording.name)

    def _find_owners(self, recording: Recording) -> set[int]:
        senders = self._find_senders(recording)
        if not (self._matches_seeds and isinstance(recording.found, Replay)):
            return senders
        owners = self._find_seed_owners(recording)
        return owners & senders or owners  # namesakes share a seed

    def _find_seed_owners(self, recording: Recording) -> set[int]:
        return set(self._by_seed[canonical_seed(recording.found.seed)] if isinstance(recording.found, Replay) else ())

    def _find_senders(self, recording: Recording) -> set[int]:
        """Return everyone whom the submission names. Its path is searched only if nothing else names anyone."""
        if recording.doubt:
            return set()
        if (cell := cell_under(recording, self._column)) is not None:
            return self._find_named(split_address(cell)) or set(self._by_id.get(_id_key(cell), ()))
        return self._find_in_record(recording) or self._find_in_path(recording)

    def _find_in_record(self, recording: Recording) -> set[int]:
        """A table's IDs count under the roster's own headings, except for a bare `ID`, which numbers a form's rows."""
        cells = (cell_under(recording, heading) for heading in self._id_headings if _name_key(heading) != "id")
        identified = (self._by_id.get(_id_key(cell), set()) for cell in cells if cell)
        return self._find_named(list(_identifying_fields(recording)), (min(own) for own in identified if len(own) == 1))

    def _find_in_path(self, recording: Recording) -> set[int]:
        """A run that bears the name of someone who is not on the roster stays theirs."""
        names = (recording.label, *map(folder_owner, recording.file.parents))
        is_signed = recording.sender != recording.label or any(map(holds_full_name, names))
        return set() if is_signed else self._named_in_path(recording)

    def _named_in_path(self, recording: Recording) -> set[int]:
        if (recording.top_rows and recording.has_position) or not _is_named_by_path(recording):
            return set()
        return set(self._by_path.get(recording.file, ()))

    def _find_named(self, fields: Sequence[str], identified: Iterable[int] = ()) -> set[int]:
        """An address or an ID tells namesakes apart."""
        addressed = {*identified, *(index for field in fields for index in self._by_address.get(field.lower(), ()))}
        named = [self._by_name.get(key, set()) for key in map(_name_key, fields) if key]
        return addressed.union(*(namesakes for namesakes in named if namesakes.isdisjoint(addressed)))

    def _explain_mismatch(self, recording: Recording, owners: Iterable[int], problem: str) -> str:
        students = [self._students[index] for index in sorted(owners)]
        if students:
            names = [" ".join([student.name, *(f"<{at}>" for at in student.addresses[:1])]) for student in students]
            reason = tr("roster.ambiguous", names=tr("words.semicolon").join(names))
        elif self._matches_seeds and isinstance(recording.found, Replay):
            reason = tr("roster.unknown-seed", seed=recording.found.seed.strip())
        elif recording.doubt:
            reason = recording.doubt
        elif self._find_seed_owners(recording):
            reason = tr("roster.needs-seed-per")
        else:
            reason = tr("roster.unknown-sender")
        if recording.top_rows and not (self._column or self._matches_seeds):
            reason = tr("roster.try-column", reason=reason)
        if sender := " ".join(dict.fromkeys(filter(None, (recording.sender, recording.address)))):
            reason = f"{sender}: {reason}"
        return "\n".join(filter(None, (reason, problem)))


def find_heading(headings: Sequence[str], wanted: str) -> int | None:
    keys = [_name_key(heading) for heading in headings] if wanted else []
    return keys.index(_name_key(wanted)) if _name_key(wanted) in keys else None


def cell_under(recording: Recording, heading: str) -> str | None:
    """Return None unless the run is in a table with this heading."""
    indexes = (find_heading(row, heading) for row in recording.top_rows)
    return next(("".join(recording.fields[index : index + 1]) for index in indexes if index is not None), None)


def _path_keys(students: Sequence[Student]) -> dict[Tokens, set[int]]:
    """Leave out a column that numbers the rows, or that mostly repeats itself, as a section's ID does."""
    keys: defaultdict[Tokens, set[int]] = defaultdict(set)
    for index, student in enumerate(students):
        for name in student.spellings:
            keys[tokenize(name)].add(index)
    with_word: defaultdict[str, set[int]] = defaultdict(set)  # one's user name may be another's given name
    for index, student in enumerate(students):
        for word in tokenize(student.name):
            with_word[word].add(index)
    for column in zip(*(student.ids for student in students), strict=True):
        ids = {index: identifier for index, identifier in enumerate(column) if identifier}
        distinct = set(ids.values())
        if not {"1", "2"} <= distinct and 4 * len(distinct) > 3 * len(ids):
            for index, identifier in ids.items():
                if with_word[identifier.casefold()] <= {index}:
                    keys[tokenize(identifier)].add(index)
    return dict(keys)


def _is_named_by_path(recording: Recording) -> bool:
    """Return False for a mail, and for a file with several senders."""
    return not (recording.address or (recording.sender and recording.has_position))


def _nothing_received(student: Student, doubtful_sources: Sequence[str]) -> NotedRun:
    note = tr("roster.nothing-received")
    if doubtful_sources:
        note = tr("roster.nothing-matched", sources=join_names(doubtful_sources, ""))
    return NotedRun(Recording("", NothingSubmitted.because(student.name, note)), note)


def _credit_to(student: Student, recording: Recording, sent: Sequence[NotedRun]) -> Recording:
    """Return the recording with the student's name, IDs and address, and the number of distinct runs `sent`."""
    return replace(
        recording,
        sender=student.name,
        label="",
        ids=student.ids,
        address=next(iter(student.addresses), ""),
        run_count=len({run_identity(run.recording) for run in sent}),
    )


def _identifying_fields(recording: Recording) -> Iterator[str]:
    """Yield the texts that may be a whole name or an address, and pairs of neighbours, which may be a split name."""
    if recording.address and recording.is_in_quotation:  # not the run of whoever replies
        yield recording.label
        return
    yield from (recording.address, recording.sender, recording.label)
    for texts in (recording.fields, _FIELD_SEPARATOR.split(recording.sender)):
        fields = [text.strip() for text in texts if text.strip()]
        yield from fields
        for first, second in pairwise(fields):
            yield from (f"{first} {second}", f"{second} {first}")
    if _is_named_by_path(recording):
        yield from (recording.file.stem, recording.file.name, recording.file.parent.name.removesuffix(".zip"))
    yield from map(folder_owner, recording.file.parents)


def _id_key(identifier: str) -> str:
    return without_number_format(identifier).casefold()


def _name_key(name: str) -> str:
    """Ignore case, and the punctuation that file names have in place of spaces."""
    return " ".join(re.sub(r"[-_.,]", " ", normalize_name(without_number_format(name)).replace("’", "'")).split())
