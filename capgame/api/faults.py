"""Adds faults to a level's script, and ends them early.

An added fault is written into the level like a scripted one. The loader therefore validates it, it pages, and replays,
share codes and rewinds have it without a format of their own.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from capgame.api.argument_types import require_type
from capgame.api.durations import to_microseconds
from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.values.units import format_duration

if TYPE_CHECKING:
    from capgame.levels.editing.draft import LevelDraft

type FaultSource = str | Mapping[str, Any]
type FaultKeys = dict[str, Any]  # as in a level file: {"at": "2s", "cut": "n1 | n2 n3"}

FAULT_EXAMPLE = "2s cut: n1 | n2 n3, for: 6s"
_TIME_KEYS = ("at", "for")
_LEADING_TIME = re.compile(r"(\d[\w.]*)\s+")
_KIND_WITHOUT_COLON = re.compile(r"\A([a-z][a-z-]*)\s+(?!:)")
_TRAILING_DURATION = re.compile(r",?\s+for\s+(\d[\w.]*)\Z")
_VALUE_WITH_WILDCARD = re.compile(r"(?<=: )\*[^,']*")  # YAML would read it as an alias
_POSITION_IN_SCRIPT = re.compile(r"\Afaults\[\d+\]")


def parse_fault_keys(fault: FaultSource) -> FaultKeys:
    """Return the keys of `2s cut: n1 | n2 n3, for: 6s`, of a level's `{at: 2s, ...}`, or of a dict. Raises BadInput.

    `2s cut n1 | n2 n3 for 6s` is accepted too. The keys are validated when they are added to a level.
    """
    if isinstance(fault, Mapping):
        return {str(key): _as_text(_with_unit(key, value)) for key, value in fault.items()}
    require_type(fault, str, "fault", f'"{FAULT_EXAMPLE}"')
    from capgame.levels.yaml.reader import read_yaml

    try:
        return dict(read_yaml(_as_flow_mapping(" ".join(fault.split())).encode(), "fault"))
    except BadInput as error:
        problem = error.problems[0]
        if problem.value and not problem.value.startswith("{"):  # it is about one key, not the whole line
            raise BadInput(replace(problem, where="fault")) from None
        expected = problem.expected if fault.count(":") > 1 else tr("cli.a-fault")
        raise BadInput(Problem("fault", fault, expected, tr("moves.for-example", example=FAULT_EXAMPLE))) from None


def add_faults(level: Level, faults: Sequence[FaultSource]) -> Level:
    """Return the level with these faults after its own, so that `fault 1` keeps its meaning. Raises BadInput.

    Its plays are dropped, because their claims are about the original script.
    """
    if not faults:
        return level
    from capgame.levels.editing.draft import LevelDraft  # imported late: most runs need no YAML

    added = [parse_fault_keys(fault) for fault in faults]
    draft = LevelDraft.of(level)
    with _reported_as_argument():
        return draft.reloaded(faults=[*draft.items("faults"), *added], plays=None).level


def add_fault(draft: LevelDraft, keys: FaultKeys) -> LevelDraft:
    """Return the draft with one more fault. Raises BadInput."""
    with _reported_as_argument():
        return draft.with_fault(parse_fault_keys(keys))


def shorten_faults(draft: LevelDraft, durations_us: Mapping[int, int]) -> LevelDraft:
    """Return the draft with new durations for some faults, given by their index in its file."""
    for index, duration_us in durations_us.items():
        draft = draft.with_fault({**draft.items("faults")[index], "for": format_duration(duration_us)}, index)
    return draft


@contextmanager
def _reported_as_argument() -> Iterator[None]:
    """Speak of the argument `fault`, and not of an item of the level's `faults`, which nobody wrote."""
    try:
        yield
    except BadInput as error:
        problems = (
            replace(problem, thing=_POSITION_IN_SCRIPT.sub("fault", problem.thing)) for problem in error.problems
        )
        raise BadInput(*problems) from None


def _as_flow_mapping(text: str) -> str:
    if text.startswith("{"):
        return text
    start = ""
    if time := _LEADING_TIME.match(text):
        start, text = f"at: {time[1]}, ", text[time.end() :]
    text = _KIND_WITHOUT_COLON.sub(r"\1: ", text)
    if "say:" not in text:  # a pager's sentence may well end in "for 6s"
        text = _TRAILING_DURATION.sub(r", for: \1", text)
    text = _VALUE_WITH_WILDCARD.sub(r"'\g<0>'", text)
    return f"{{{start}{text}}}"


def _with_unit(key: str, value: object) -> object:
    """Format a time that is given as a number of seconds or a timedelta, as the rest of the API allows."""
    if key in _TIME_KEYS and isinstance(value, int | float | timedelta):
        return format_duration(to_microseconds(value, f"fault.{key}"))
    return value


def _as_text(value: object) -> Any:
    """Convert every scalar to a string, as the YAML reader does."""
    if isinstance(value, Mapping):
        return {str(key): _as_text(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [_as_text(item) for item in value]
    if isinstance(value, set | frozenset):  # such as one side of a partition
        return sorted(map(_as_text, value), key=str)
    return str(value)
