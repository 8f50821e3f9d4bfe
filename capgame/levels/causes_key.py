"""The `causes` key: what may really be behind a level's pages. A night draws one, and nobody is told which.

Rules:
1. A fault, a page or a move of a play with `if: dead or slow` belongs to those causes; without `if`, to all.
2. The level's own night has the first cause. On other nights each is as likely as any other.
3. The times of all faults are drawn on every night, so `fault 1 + 0s` rings with a fault that this cause does not have.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Annotated

from capgame.errors import BadInput, Problem
from capgame.levels.cluster_key import RateStep, read_clients
from capgame.levels.diagnostics import refuse
from capgame.levels.key import ConvertedFrom, Key, ValueType
from capgame.levels.names import Names
from capgame.levels.shapes import RATE, steps
from capgame.levels.value_types import Line, choose, named
from capgame.words import later, say

IF, OR = "if", "or"
CAUSES_MAX = 8

Rates = Annotated[tuple[RateStep, ...], ValueType(read_clients, steps(RATE))]
Group = Annotated[str, named(lambda text, names: choose(text, names.groups, say("loader.a-region-with-customers")))]


@dataclass(frozen=True, slots=True)
class RootCause:
    """One of several things that may be behind the same pages."""

    was: Annotated[Line, Key("was", later("reference.what-it-really-was"), example="n1 was dead.", hashed=False)]
    clients: Annotated[
        tuple[tuple[str, tuple[RateStep, ...]], ...],
        ConvertedFrom(dict[Group, Rates], lambda found: tuple(found.items())),
        Key(
            "clients",
            later("reference.how-often-customers-ask"),
            takes="`{eu: 7/s}`",
            unset=later("reference.as-in-cluster"),
        ),
    ] = ()
    name: str = ""


def listed(found: Mapping[str, RootCause]) -> tuple[RootCause, ...]:
    """Each with its name, which `if` has to be able to say."""
    if not 2 <= len(found) <= CAUSES_MAX:
        raise refuse(
            Problem(
                "",
                "",
                say("loader.some-causes", causes_max=CAUSES_MAX),
                say("loader.write", example="{cut: {was: ...}, dead: {was: ...}}"),
            )
        )
    for name in (name for name in found if len(name.split()) != 1 or name in (IF, OR)):
        raise refuse(
            Problem("", name, say("loader.a-cause-name", one=IF, other=OR), say("loader.example", example="disk-full"))
        )
    return tuple(replace(cause, name=str(name)) for name, cause in found.items())


def read_cause(text: str, names: Names) -> str:
    if not names.causes:
        raise BadInput(Problem("", text, say("loader.no-causes"), say("loader.causes-advice")))
    return choose(text, names.causes, say("loader.a-cause"))


def read_if(text: str, names: Names) -> tuple[str, ...]:
    """`dead or slow`."""
    return tuple(read_cause(name.strip(), names) for name in text.split(f" {OR} "))


def guarded(move: str) -> tuple[str, str]:
    """A move of a play without its `if`, and what stood behind that."""
    text, _, causes = move.partition(f" {IF} ")
    return text, causes


def moves_for(moves: tuple[str, ...], cause: str) -> tuple[str, ...]:
    """Those that a play makes on a night with this cause."""
    return tuple(text for text, causes in map(guarded, moves) if not causes or cause in causes.split())
