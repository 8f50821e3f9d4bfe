"""The account as plain data. Each failed request and each standing charge is in exactly one item."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from decimal import Decimal
from enum import Enum, StrEnum, auto

from capgame.analyses.account.causes import Causes, Omission
from capgame.analyses.account.reasons import DesignFlaw, Explanation, NoFailover, NoPromotion, Reason
from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.history.operation import Operation
from capgame.game.results.schema import Takeover


class Meter(StrEnum):
    UPTIME = "uptime"
    CORRECTNESS = "correctness"


class Basis(Enum):
    """What the reruns showed about an item."""

    NEEDED = auto()  # it is gone without any one of its causes
    ENOUGH = auto()  # any one set of causes in `Item.alternatives` is enough to bring it about
    STRATEGY = auto()  # it happens without any fault or move too
    UNKNOWN = auto()  # the budget ended first, the reruns could not tell, or the run can't be repeated
    POOLED = auto()  # the small remainder, which may be chance


@dataclass(frozen=True, slots=True)
class Item:
    """One entry of the account: harms on one meter that have the same causes.

    `alternatives` reads as an "or" of "and"s. `((cut, promote),)` means that the harm needed both, and
    `((cut,), (crash,))` that either was enough. It is empty unless the basis is `NEEDED` or `ENOUGH`.
    """

    product: str
    meter: Meter
    kind: AnomalyKind | None  # None for failed requests, and for a pool of several kinds
    operations: tuple[int, ...]  # one id for each failed request or charge, earliest first
    cost: Decimal  # with weights and prices
    share: float  # of its meter's limit
    regions: tuple[str, ...]  # of the customers, the worst hit first
    first_us: int  # when the requests were sent
    median_us: int
    last_us: int
    basis: Basis
    alternatives: tuple[Causes, ...] = ()  # one set of causes or, if each is `ENOUGH`, several
    is_exhaustive: bool = True  # False if the search ended before further sets were ruled out
    needs_more: bool = False  # these causes alone don't bring it about, and the search didn't find what else it took
    anomalies: tuple[Anomaly, ...] = ()  # those of `operations`, if they were charged
    broken_contracts: tuple[str, ...] = ()
    explanation: Explanation | None = None
    failover: Takeover | NoFailover | NoPromotion | None = None  # one that the cluster made by itself, or nobody did
    needs_partition: bool = False  # the CAP theorem was the obstacle (`theorem.py`)
    first_operation: Operation | None = field(default=None, compare=False, repr=False)
    began_in_calm: bool = True  # before the night's first fault or move
    stale_updates: int = 0  # how many of `operations` are charged as stale reads, but are updates such as a cas
    inversions: int = 0  # how many are reads that the meter doesn't count as stale, because they have another price

    @property
    def count(self) -> int:
        return len(self.operations)

    @property
    def reason(self) -> Reason | None:
        return self.explanation.reason if self.explanation else None

    @property
    def blames_design(self) -> bool:
        """Whether one of its reasons comes from where the machines are, or from a promotion that nobody made."""
        second = self.explanation.second if self.explanation else None  # it comes only with such a reason
        return second is not None or isinstance(self.reason, DesignFlaw) or isinstance(self.failover, NoPromotion)

    @property
    def causes(self) -> Causes:
        """Every cause that the item names."""
        return tuple(dict.fromkeys(cause for causes in self.alternatives for cause in causes))

    @property
    def names_all_causes(self) -> bool:
        """Whether the item's causes are all that it took. An omission's item doesn't name what led up to it."""
        return bool(self.causes) and not self.needs_more and self.omission is None

    @property
    def omission(self) -> Omission | None:
        """The clean-up that would have avoided the item, at a net gain of at least 80% of its share; or None."""
        return next((cause for cause in self.causes if isinstance(cause, Omission)), None)


@dataclass(frozen=True, slots=True)
class Account:
    """The items of all products of a run, worst first.

    Items that break a contract come first, then those on a meter over its limit, then the rest, each by their share of
    a limit. Pools come last. As an exception, each meter of each product that is over its limit or has a broken
    contract gets its worst item in before any meter's second, unless that is a pool.
    """

    items: tuple[Item, ...] = ()
    start_us: int = 0  # when the night began on the session's clock
    is_complete: bool = True  # False while reruns are still to come

    @property
    def main_item(self) -> Item | None:
        return self.items[0] if self.items else None

    @property
    def omission(self) -> Omission | None:
        """The clean-up that would have avoided the main item."""
        return self.items[0].omission if self.items else None

    def of_product(self, product: str) -> Account:
        return replace(self, items=tuple(item for item in self.items if item.product == product))

    def total(self, meter: Meter) -> Decimal:
        return sum((item.cost for item in self.items if item.meter is meter), Decimal(0))
