"""The parts of an input that were not checked, so that nothing is dropped silently.

A reader interprets an operation or a field, refuses the file, or records it here together with the verdicts that it
could change. `checkers/specs/skipped_input.py` turns those verdicts into `unknown`.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from enum import Flag, StrEnum
from typing import Any

from capgame.errors import shorten
from capgame.i18n import tr

MAX_NAME_LENGTH = 60  # characters
NIL_READS = "value=nil (read)"  # the name of the skipped field; see `checkers/specs/nil_reads.py`


class SkippedKind(StrEnum):
    OPERATION = "operation"
    FIELD = "field"
    FILE = "file"


class AffectedVerdicts(Flag):
    """The verdicts that could be wrong because something was skipped."""

    NONE = 0
    VALID = 1
    INVALID = 2
    BOTH = 3


@dataclass(frozen=True, slots=True)
class SkippedInput:
    """Every occurrence of one kind of operation, field or file that was not checked."""

    part: SkippedKind
    name: str
    count: int
    line: int = 0  # of the first occurrence; 0 if it has none
    doubt: AffectedVerdicts = AffectedVerdicts.NONE  # the verdicts that could be wrong because it was skipped
    # If the doubt is only about how some operations ended: their `Operation.called`. A history that is invalid
    # however they ended stays invalid.
    calls: frozenset[int] = frozenset()

    def __str__(self) -> str:
        text = tr(f"formats.skipped-{self.part.value}", name=shorten(self.name, MAX_NAME_LENGTH), count=self.count)
        return tr("formats.skipped-from", text=text, line=self.line) if self.line else text


@dataclass(slots=True)
class _SkipCount:
    line: int
    count: int = 0
    doubt: AffectedVerdicts = AffectedVerdicts.NONE
    calls: set[int] = field(default_factory=set)
    only_outcomes: bool = True


class SkipLog:
    """Counts what a reader skips, in the order of first occurrence."""

    def __init__(self) -> None:
        self._tallies: dict[tuple[SkippedKind, str], _SkipCount] = {}

    def add(
        self,
        part: SkippedKind,
        name: str,
        line: int,
        doubt: AffectedVerdicts = AffectedVerdicts.NONE,
        call: int | None = None,
    ) -> None:
        tally = self._tallies.get((part, name))
        if tally is None:
            tally = self._tallies[part, name] = _SkipCount(line)
        tally.count += 1
        if doubt is AffectedVerdicts.NONE:
            return
        tally.doubt |= doubt
        if call is None:
            tally.only_outcomes = False
        else:
            tally.calls.add(call)

    def summary(self) -> tuple[SkippedInput, ...]:
        return tuple(
            SkippedInput(
                part, name, tally.count, tally.line, tally.doubt, frozenset(tally.calls if tally.only_outcomes else ())
            )
            for (part, name), tally in self._tallies.items()
        )


# In Jepsen's formats `:type` and `:value` are the whole result, and Jepsen's checkers ignore every other key. Such a
# key raises a doubt only if it contradicts `:type`, or if it may hold the answer of a line that has no `:value`.

JEPSEN_KEYS = frozenset(
    {
        *("process", "type", "f", "value", "key", "time", "index", "error", "final?"),
        *("seek-to-beginning?", "rebalance-log"),
        *("at_us", "group", "node", "no", "attempts", "anew"),  # written by capgame
    }
)
SUCCESS_KEYS = frozenset({"ok", "ok?", "success", "success?", "succeeded", "succeeded?", "applied", "applied?"})
ANSWER_KEYS = frozenset({"result", "val", "values", "output", "ret", "return", "response"})


def extra_keys(names: Iterable[str]) -> tuple[str, ...]:
    return tuple(name for name in names if name not in JEPSEN_KEYS)


def may_affect_verdict(name: str) -> bool:
    """Whether the value of this key must be looked at; other extra keys are only counted."""
    return name.lower() in SUCCESS_KEYS or name.lower() in ANSWER_KEYS


def skip_extra_keys(log: SkipLog, fields: Mapping[str, Any], line: int, *, ok: bool, false: object) -> None:
    """Record the keys of one line that no checker reads. `false` is that value in the line's format."""
    for name in extra_keys(fields):
        denies = name.lower() in SUCCESS_KEYS and type(fields[name]) is type(false) and fields[name] == false
        answers = name.lower() in ANSWER_KEYS and fields.get("value") is None and fields[name] is not None
        log.add(
            SkippedKind.FIELD,
            name,
            line,
            AffectedVerdicts.BOTH if ok and (denies or answers) else AffectedVerdicts.NONE,
        )
