"""The `causes` key: the possible root causes of a level's pages. Each night draws one without telling the player.

1. A fault, a page or a play's move with `if: dead or slow` applies only to those causes. Without `if` it applies to
   all.
2. The level's own seed selects the first cause. For other seeds, all causes are equally likely.
3. The times of all faults are drawn on every night, so `fault 1 + 0s` works even if this cause lacks fault 1.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Annotated

from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.schema.diagnostics import validation_error
from capgame.levels.schema.json_schema import RATE_SCHEMA, stepped_schema
from capgame.levels.schema.keys import ConvertedFrom, FileKey, ValueType
from capgame.levels.schema.value_types import LineField, integer_type, read_choice, scalar_type_with_names
from capgame.levels.sections.cluster import RateStep, read_client_rates
from capgame.values.wire import wire

IF_KEY, OR_KEYWORD = "if", "or"
CAUSES_MAX = 12

ClientRatesField = Annotated[tuple[RateStep, ...], ValueType(read_client_rates, stepped_schema(RATE_SCHEMA))]
ClientGroupField = Annotated[
    str,
    scalar_type_with_names(lambda text, names: read_choice(text, names.groups, tr("loader.a-region-with-customers"))),
]


@wire("RootCause", "was clients third_star name")
@dataclass(frozen=True, slots=True)
class RootCause:
    """One possible explanation of the level's pages. `was` is the sentence that reveals it afterwards."""

    was: Annotated[
        LineField, FileKey("was", tr_lazy("reference.what-it-really-was"), example="n1 was dead.", hashed=False)
    ]
    clients: Annotated[
        tuple[tuple[str, tuple[RateStep, ...]], ...],
        ConvertedFrom(dict[ClientGroupField, ClientRatesField], lambda rates: tuple(rates.items())),
        FileKey(
            "clients",
            tr_lazy("reference.how-often-customers-ask"),
            takes="`{eu: 7/s}`",
            unset=tr_lazy("reference.as-in-cluster"),
        ),
    ] = ()
    third_star: Annotated[
        int,
        integer_type(1, 1000),
        FileKey("third-star", tr_lazy("reference.cause-third-star"), unset=tr_lazy("reference.the-level-s")),
    ] = 0
    name: str = ""


@dataclass(frozen=True, slots=True)
class Scenario:
    """A cause, one alternative of a fault, or both. `levels/scenarios.py` lists those of a level."""

    name: str
    cause: str
    fault: int | None = None  # the index, among the faults of all causes, of the one that hits `target`
    target: str = ""


def name_causes(found: dict[str, RootCause]) -> tuple[RootCause, ...]:
    """Store each cause's name in it. Rejects too few or too many causes, and names that cannot be used in `if`."""
    if not 2 <= len(found) <= CAUSES_MAX:
        raise validation_error(
            Problem(
                "",
                "",
                tr("loader.some-causes", causes_max=CAUSES_MAX),
                tr("loader.write", example="{cut: {was: ...}, dead: {was: ...}}"),
            )
        )
    for name in (name for name in found if len(name.split()) != 1 or name in (IF_KEY, OR_KEYWORD)):
        raise validation_error(
            Problem(
                "",
                name,
                tr("loader.a-cause-name", one=IF_KEY, other=OR_KEYWORD),
                tr("loader.example", example="disk-full"),
            )
        )
    return tuple(replace(cause, name=str(name)) for name, cause in found.items())


def read_cause(text: str, names: DeclaredNames) -> str:
    if not names.causes:
        raise BadInput(Problem("", text, tr("loader.no-causes"), tr("loader.causes-advice")))
    return read_choice(text, names.causes, tr("loader.a-cause"))


def read_cause_condition(text: str, names: DeclaredNames) -> tuple[str, ...]:
    """Parse the value of `if`, such as `dead or slow`, into cause names."""
    return tuple(read_cause(name, names) for name in split_causes(text))


def split_causes(condition: str) -> list[str]:
    """Return the names in `dead or slow`. A name has spaces if it is a fault's target, such as `n1 n2`."""
    return [name.strip() for name in condition.split(f" {OR_KEYWORD} ")]
