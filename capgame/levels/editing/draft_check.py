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


class DraftProblem(NamedTuple):
    """A problem at a line and column, both counted from 1."""

    line: int
    column: int
    thing: str  # the key path, such as `faults[0].cut`
    message: str  # the error message
    advice: str = ""


class DraftCheck(NamedTuple):
    """The result of checking a draft. `level` is None if there are mistakes.

    `instants` holds (first line, time in microseconds) pairs, each valid up to the next pair's line. The time is a
    fault's start, or None for lines that are not a fault.
    """

    level: Level | None
    mistakes: tuple[DraftProblem, ...] = ()
    instants: tuple[tuple[int, int | None], ...] = ()
    notes: tuple[DraftProblem, ...] = ()  # about a valid level: text that is misread, or has no effect

    def instant(self, line: int) -> int | None:
        """Return the start time of the fault written on this line, or None."""
        return next((at for first_line, at in reversed(self.instants) if first_line <= line), None)

    def line(self, fault: int) -> int:
        """Return the first line of the fault with this index."""
        return [first_line for first_line, at in self.instants if at is not None][fault]


def check_draft(data: bytes, path: str) -> DraftCheck:
    """Check the bytes of a level file. `path` matters because the id must match the file name."""
    try:
        level, tree = parse_level_with_tree(data, path)
        instants, notes = tuple(_instants_by_line(level, tree)), tuple(map(_to_draft_problem, level.warnings))
        return DraftCheck(check_id_matches_file(Path(path).stem, level), instants=instants, notes=notes)
    except BadInput as error:
        return DraftCheck(None, tuple(map(_to_draft_problem, error.problems)))


def _instants_by_line(level: Level, tree: YamlMapping) -> Iterator[tuple[int, int | None]]:
    faults = (level.written or level).faults
    for key, mark in tree.key_marks.items():
        yield mark.line, None
        section = tree[key]
        if key == "faults" and isinstance(section, YamlSequence):
            yield from ((node.mark.line, fault.at) for node, fault in zip(section, faults, strict=True))


def _to_draft_problem(problem: Problem) -> DraftProblem:
    _, line, column = problem.where.rsplit(":", 2) if problem.where.count(":") >= 2 else ("", "1", "1")
    value = problem.value if problem.value and problem.thing != "YAML" else ""  # a syntax error quotes the whole line
    message = replace(problem, value=value).complaint
    return DraftProblem(int(line), int(column), sanitize(problem.thing), message, sanitize(str(problem.advice)))
