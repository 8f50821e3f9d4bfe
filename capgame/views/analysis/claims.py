"""What a debrief's sentences assert, as data that a test can check by replaying the night."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Self

from capgame.game.headless import RunChoices
from capgame.i18n import join_sentences
from capgame.views.claims import Claim, Failure


@dataclass(frozen=True, slots=True)
class UnservedTotal(Claim):
    """In the whole run, exactly `count` requests of `group` had one of `failures`. An empty `group` means all.

    If `total` is set, there were exactly that many requests.
    """

    product: str
    group: str
    count: int
    failures: tuple[Failure, ...] = tuple(Failure)
    total: int | None = None


@dataclass(frozen=True, slots=True)
class ChargedTotal(Claim):
    """In the whole run, exactly `count` anomalies of `kinds` were charged. Empty `kinds` means all.

    If `cost` is set, their prices add up to it. With `seconds`, only those whose `at` lies in that range count.
    """

    product: str
    kinds: tuple[str, ...]
    count: int
    cost: float | None = None
    seconds: range | None = None


@dataclass(frozen=True, slots=True)
class RivalScore(Claim):
    """A replay with these choices scores exactly `score`."""

    choices: RunChoices
    score: int


@dataclass(frozen=True, slots=True)
class LostOnOtherNights(Claim):
    """`nights` are the run's choices with other seeds, and exactly `lost` of them lose."""

    nights: tuple[RunChoices, ...]
    lost: int


class Statement(str):
    """Sentences together with what they assert. Screens and reports treat it as a string."""

    claims: tuple[Claim, ...]

    def __new__(cls, text: str, *claims: Claim) -> Self:
        statement = super().__new__(cls, text)
        statement.claims = (*claims_of(text), *claims) if text else ()
        return statement


def claims_of(text: str) -> tuple[Claim, ...]:
    """Return the claims of a `Statement`, or none for a plain string."""
    return text.claims if isinstance(text, Statement) else ()


def join_statements(*sentences: str) -> Statement:
    """Like `join_sentences`, but keep the claims."""
    return Statement(join_sentences(*sentences), *(claim for text in sentences for claim in claims_of(text)))
