"""Finds the students whose ID, user name or whole name stands in a submission's path, as whole tokens.

Paths are full of numbers that may equal someone's ID by chance. So these are never taken for an ID: one or two digits,
a year or a date, a number after a word such as `lab`, and a token that most paths have beside different students.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from pathlib import PurePath

from capgame.records.submissions.copies import without_suffix
from capgame.values.seed import normalize_name

Tokens = tuple[str, ...]

_TOKENS_MAX = 12  # in one name
_SEPARATOR = re.compile(r"[\s!-/:-@\[-`{-~’–—，、（）【】]+")
_YEAR, _MONTH, _DAY = r"(?:19|20)\d\d", r"(?:0[1-9]|1[0-2])", r"(?:0[1-9]|[12]\d|3[01])"
_NOT_AN_ID = re.compile(rf"\d\d?|{_YEAR}(?:{_MONTH}{_DAY})?")
_TIME_AFTER_DATE = re.compile(rf"(?<!\d)({_YEAR}[-_.]?{_MONTH}[-_.]?{_DAY})[-_ ][0-2]\d(?:[0-5]\d){{1,2}}(?!\d)")
_NUMBERED_THING = re.compile(
    "lab|assignment|homework|hw|exercise|task|sheet|quiz|project|week|level|course|class|section|group|row|attempt|"
    "score|作业|实验"
)


def tokenize(text: str) -> Tokens:
    return tuple(filter(None, _SEPARATOR.split(normalize_name(text))))


def holds_full_name(label: str) -> bool:
    """Return whether two words remain without the numbering: `Bo Reed 502` has them, and `Lab 3` has not."""
    words = [word for word in tokenize(label) if not (word.isdigit() or _NUMBERED_THING.fullmatch(word))]
    return " " in label and len(words) > 1


def find_path_owners(
    files: Iterable[PurePath], arguments: Sequence[str], students: Mapping[Tokens, Collection[int]]
) -> dict[PurePath, set[int]]:
    """Return the students that each file names. The folder that all command-line `arguments` share is the teacher's."""
    root = _count_common_parts(map(PurePath, arguments))
    keys = {
        file: {key for part in _parts_below(file, root) for key in _find_keys(part, students)} for file in set(files)
    }
    shared = _shared_keys(keys.values(), students)
    return {file: {index for key in found - shared for index in students[key]} for file, found in keys.items()}


def _count_common_parts(paths: Iterable[PurePath]) -> int:
    """Return how many leading parts all the paths share; 0 if there are no paths."""
    count = 0
    for names in zip(*(path.parts for path in paths), strict=False):
        if len(set(names)) > 1:
            break
        count += 1
    return count


def _parts_below(file: PurePath, root: int) -> list[str]:
    return [*file.parts[root:-1], without_suffix(file.name)]


def _find_keys(part: str, known: Collection[Tokens]) -> Iterator[Tokens]:
    """Yield the known names and IDs in one part of a path.

    Leave out a name that lies inside a longer one, as Ann Lee does in Mary Ann Lee.
    """
    tokens, covered = tokenize(_TIME_AFTER_DATE.sub(r"\1", part)), 0
    for start, token in enumerate(tokens):
        ends = range(min(len(tokens), start + _TOKENS_MAX), max(start, covered), -1)
        end = next((end for end in ends if tokens[start:end] in known), None)
        is_numbered = start and token.isdigit() and _NUMBERED_THING.fullmatch(tokens[start - 1])
        if end and not (end == start + 1 and (is_numbered or _NOT_AN_ID.fullmatch(token))):
            covered = end
            yield tokens[start:end]


def _shared_keys(paths: Collection[set[Tokens]], students: Mapping[Tokens, Collection[int]]) -> set[Tokens]:
    """Return what most paths have, each beside another student: an assignment's number that equals someone's ID."""
    counts = Counter(key for keys in paths for key in keys)
    companions: defaultdict[Tokens, set[frozenset[int]]] = defaultdict(set)
    for keys in paths:
        named = frozenset(index for key in keys for index in students[key])
        for key in keys:
            if others := named.difference(students[key]):
                companions[key].add(others)
    return {
        key
        for key, others in companions.items()
        if (len(others) > 1 and 2 * counts[key] > len(paths)) or (key[0].isdigit() and counts[key] == len(paths) > 1)
    }
