"""Check the text in the level editor, returning either the level or its problems with their positions."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from capgame.errors import BadInput, Problem, sanitize
from capgame.levels.catalogue import check_id_matches_file
from capgame.levels.level import Level
from capgame.levels.parser import parse_level_with_tree
from capgame.levels.yaml.tree import YamlMapping, YamlSequence
from capgame.sim.nemesis.faults import Fault


class DraftProblem(NamedTuple):
    """A problem at a line and column, both counted from 1."""

    line: int
    column: int
    thing: str  # the key path, such as `faults[0].cut`
    message: str  # the error message
    advice: str = ""


class DraftCheck(NamedTuple):
    """The result of checking a draft. `level` is None if there are mistakes.

    `faults` holds (first line, fault) pairs, each valid up to the next pair's line. The fault is None for lines that
    are not a fault.
    """

    level: Level | None
    mistakes: tuple[DraftProblem, ...] = ()
    faults: tuple[tuple[int, Fault | None], ...] = ()
    notes: tuple[DraftProblem, ...] = ()  # about a valid level: text that is misread, or has no effect
    causes: tuple[tuple[int, str], ...] = ()  # the first line of each, and its name

    def fault_on(self, line: int) -> Fault | None:
        """Return the fault written on this line, or None."""
        return next((fault for first_line, fault in reversed(self.faults) if first_line <= line), None)

    def causes_on(self, line: int) -> tuple[str, ...]:
        """Return the causes that begin on this line, or else those to which its fault is limited."""
        fault = self.fault_on(line)
        if fault is not None:
            return fault.causes
        return tuple(name for first_line, name in self.causes if first_line == line)

    def line(self, index: int, cause: str) -> int:
        """Return the first line of a fault. Its index counts only those that occur under the cause."""
        return [first_line for first_line, fault in self.faults if fault and fault.occurs_under(cause)][index]


def check_draft(data: bytes, path: str) -> DraftCheck:
    """Check the bytes of a level file. `path` matters because the id must match the file name."""
    try:
        level, tree = parse_level_with_tree(data, path)
        faults = tuple(_faults_by_line(level, tree))
        notes = tuple(map(_to_draft_problem, level.warnings))
        level = check_id_matches_file(Path(path).stem, level)
        return DraftCheck(level, faults=faults, notes=notes, causes=_causes_by_line(tree))
    except BadInput as error:
        return DraftCheck(None, tuple(map(_to_draft_problem, error.problems)))


def _causes_by_line(tree: YamlMapping) -> tuple[tuple[int, str], ...]:
    section = tree.get("causes")
    if not isinstance(section, YamlMapping):
        return ()
    return tuple((mark.line, name) for name, mark in section.key_marks.items())


def _faults_by_line(level: Level, tree: YamlMapping) -> Iterator[tuple[int, Fault | None]]:
    faults = (level.written or level).faults
    for key, mark in tree.key_marks.items():
        yield mark.line, None
        section = tree[key]
        if key == "faults" and isinstance(section, YamlSequence):
            yield from ((node.mark.line, fault) for node, fault in zip(section, faults, strict=True))


def _to_draft_problem(problem: Problem) -> DraftProblem:
    _, line, column = problem.where.rsplit(":", 2) if problem.where.count(":") >= 2 else ("", "1", "1")
    value = problem.value if problem.value and problem.thing != "YAML" else ""  # a syntax error quotes the whole line
    message = replace(problem, value=value).complaint
    return DraftProblem(int(line), int(column), sanitize(problem.thing), message, sanitize(str(problem.advice)))
