"""What a debrief's sentences assert, as data that a test can check by replaying the night."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Self

from capgame.game.headless import RunChoices
from capgame.game.results.schema import DirtyRead, Takeover
from capgame.i18n import join_sentences
from capgame.values.declined_failover import Obstacle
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
class UnservedDuring(Claim):
    """Exactly `count` requests that `groups` sent in these `seconds` were unserved, each with one of `failures`."""

    product: str
    groups: tuple[str, ...]
    count: int
    failures: tuple[Failure, ...]
    seconds: range


@dataclass(frozen=True, slots=True)
class LedgerCount(Claim):
    """The ledger's `total`, such as `lost`, is `count`."""

    product: str
    total: str
    count: int


@dataclass(frozen=True, slots=True)
class LeftOn(Claim):
    """A move that starts with `verb` and `args` was in force from `healed_us`, when no fault was, until `until_us`."""

    verb: str
    args: tuple[str, ...]
    healed_us: int
    until_us: int


@dataclass(frozen=True, slots=True)
class FailedOver(Claim):
    product: str
    change: Takeover


@dataclass(frozen=True, slots=True)
class PromotedNobody(Claim):
    """From `since_us` to `until_us`, the monitor missed `primary`, and `obstacle` kept it from failing over."""

    product: str
    primary: str
    obstacle: Obstacle
    since_us: int
    until_us: int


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
class Harm:
    """Wrong answers of the anomaly `kinds` or, if there are none, the unserved requests of `group`.

    Only those from `since` to `until` inclusive count. Without `until`, the final reads count too.
    """

    product: str
    kinds: tuple[str, ...]
    group: str
    since: int
    until: int | None

    def covers(self, at: int) -> bool:
        return self.since <= at and (self.until is None or at <= self.until)


@dataclass(frozen=True, slots=True)
class FaultsSuffice(Claim):
    """A replay with only these faults of the night's script has more than half of the harm.

    If `is_minimal`, that no longer holds when any one of them is left out.
    """

    harm: Harm
    faults: tuple[int, ...]
    is_minimal: bool


@dataclass(frozen=True, slots=True)
class MechanismAtWork(Claim):
    """The mechanism `name` produced wrong answers of these `kinds`. `node` is the one that its sentence names."""

    product: str
    name: str
    kinds: tuple[str, ...]
    node: str


@dataclass(frozen=True, slots=True)
class DirtyReadsBehind(Claim):
    """Each charged operation was correct, and contradicts a read of an update that was never confirmed."""

    product: str
    cases: tuple[tuple[int, int, int], ...]  # the ids of the charged operation, the read and the update

    @classmethod
    def of(cls, product: str, causes: Mapping[int, DirtyRead]) -> Self:
        """`causes` is by the id of the charged operation."""
        return cls(product, tuple((charged, dirty.read.id, dirty.update.id) for charged, dirty in causes.items()))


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
