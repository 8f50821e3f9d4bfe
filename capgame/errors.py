"""The exceptions that capgame raises on purpose, and helpers for their messages.

- A message names the thing, its value, what was expected and what to do next.
- Bad input ends in one of these exceptions, never in a traceback. `exit_code` is what a script sees.
- Values come from levels, replays and shells, so they pass through `sanitize` before they are printed.
"""

from __future__ import annotations

import difflib
import re
import unicodedata
from collections.abc import Iterable
from dataclasses import dataclass, replace

from capgame.i18n import join_names, tr

MARKDOWN_FENCE = re.compile(r"^ {0,3}(?:```|~~~)", re.MULTILINE)  # around a file that was copied from a chat


class CapgameError(Exception):
    """The base class of capgame's errors.

    `of` names the file or code that the message is about. `gist` is a shorter message for a screen
    that already shows that name and the outcome.
    """

    exit_code = 2

    def __init__(self, message: str, *, of: str = "", gist: str = "") -> None:
        super().__init__(sanitize(tr("errors.of-thing", thing=of, problem=message)) if of else message)
        self._of, self._gist = of, gist or message

    @property
    def subjects(self) -> tuple[str, ...]:
        """The files, positions and values that the message names."""
        return (self._of,)

    def beside(self, name: str) -> str:
        """Return the message without `name`, for a context that already shows it."""
        return sanitize(self._gist) if self._of == name else str(self)


@dataclass(frozen=True, slots=True)
class Problem:
    """One thing that is wrong with an input, and what to do about it."""

    thing: str  # the name of the key, option or argument at fault
    value: str
    expected: str
    advice: str = ""
    where: str = ""  # file:line:column, where there is a file
    missing: bool = False  # the thing is absent, and `expected` is the whole complaint
    column: int = 0  # 1-based position in the value; 0 if unknown
    position: str = ""  # file:line:column for people, if `where` has a shorter form that programs rely on

    @property
    def location(self) -> str:
        return self.position or self.where

    @property
    def complaint(self) -> str:
        """The value and what was expected instead, without the position, the thing and the advice."""
        expected = sanitize(str(self.expected))
        if self.column:
            expected = tr("faults.column", expected=expected, column=self.column)
        if self.missing:
            return expected
        if not self.value:
            return tr("errors.is-not-at-all", expected=expected)
        return tr("errors.is-not", value=repr(shorten(sanitize(self.value))), expected=expected)

    def __str__(self) -> str:
        prefix = f"{sanitize(self.location)}: " if self.location else ""
        message = tr("errors.of-thing", thing=sanitize(str(self.thing)), problem=self.complaint)
        return prefix + with_advice(message, self.advice)

    def beside(self, name: str) -> str:
        """Return the message without `name`, for a context that already shows it."""
        if self.where:
            return str(replace(self, where="", position="") if self.where == name else self)
        return with_advice(self.complaint, self.advice) if self.thing == name else str(self)


class Notice(Problem):
    """A problem with input that a release accepted silently. It is printed, because a warning fails `-W error`."""

    __slots__ = ()


class BadInput(CapgameError):
    """An input that cannot be used; carries every problem found, not only the first."""

    def __init__(self, *problems: Problem) -> None:
        super().__init__("\n".join(str(problem) for problem in problems))
        self.problems = problems

    @property
    def subjects(self) -> tuple[str, ...]:
        return tuple(
            str(name) for problem in self.problems for name in (problem.location, problem.thing, problem.value)
        )

    def beside(self, name: str) -> str:
        """Return the problems, one per line, without `name`, for a context that already shows it."""
        return "\n".join(problem.beside(name) for problem in self.problems)


class NotVerified(CapgameError):
    """A replay whose claimed result differs from the result of simulating it again."""

    exit_code = 1


class Undecided(CapgameError):
    """No answer could be reached: a search budget ran out, or the replay uses older rules."""

    exit_code = 3


class SimulationError(CapgameError):
    """A strategy's handler raised an exception. The message has the command that reproduces it."""

    exit_code = 70


class Crashed(CapgameError):
    """A bug in capgame itself. The message has the path of the crash report."""

    exit_code = 70


def fence_problem(where: str) -> Problem:
    """Return the problem for a line that matches `MARKDOWN_FENCE`."""
    return Problem("file", "", tr("errors.fence"), tr("errors.fence-advice"), where, missing=True)


def suggest_name(name: str, names: Iterable[str]) -> str:
    """Return advice for a misspelled name: the closest known names, or all of them if none is close."""
    known = list(names)
    if close := close_matches(name, known):
        return tr("errors.did-you-mean", names=join_names(close, "or"))
    return list_choices(known)


def list_choices(names: Iterable[str]) -> str:
    """Return advice that lists the valid names."""
    known = list(names)
    return tr("errors.choices", names=join_names(known, ""), count=len(known)) if known else tr("errors.no-choices")


def with_advice(problem: str, advice: str) -> str:
    """Append the advice, if there is any, to the description of a problem."""
    return tr("errors.with-advice", problem=problem, advice=sanitize(str(advice))) if advice else problem


def describe_os_error(error: Exception) -> str:
    """Return the system's reason as a clause, such as "no space left on device"."""
    return str(getattr(error, "strerror", None) or error).lower()


def close_matches(name: str, names: Iterable[str]) -> list[str]:
    """Return up to two names that resemble `name`, the closest first."""
    return difflib.get_close_matches(name, list(names), n=2, cutoff=0.55)


def shorten(text: str, most: int = 80) -> str:
    """Cut the text to `most` characters, so that a huge value can't flood the terminal.

    The cut is in the middle, which is the least informative part of a path.
    """
    half = most // 2
    return text if len(text) <= most else f"{text[: most - half - 1]}…{text[-half:]}"


def sanitize(text: str) -> str:
    """Replace control characters, escapes, direction marks and unusual line separators with `?`.

    Newlines stay, and so do the zero-width joiner and non-joiner, which scripts and emoji need.
    """
    if text.isprintable():
        return text
    return "".join("?" if _is_control(character) else character for character in text)


def _is_control(character: str) -> bool:
    if character in "\ufffe\uffff":  # XML forbids them
        return True
    return character not in "\n\u200c\u200d" and unicodedata.category(character) in {"Cc", "Cf", "Cs", "Co", "Zl", "Zp"}
