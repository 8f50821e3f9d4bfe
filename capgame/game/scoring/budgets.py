"""The two error budgets of a run, and the score that follows from them.

A level sets two service level objectives (SLOs). A request that is refused, late or unanswered spends its *weight* from
the *uptime* budget. An anomaly spends its *price* from the *truth* budget, which players know as correctness. Weights
and prices are usually 1. A level may also have *contracts*, such as `no-lost-writes`, which allow no violation at all.

Rules:
1. Each budget is (1 - SLO) x V, where V is the total weight of the operations that clients will request. The seed fixes
   those before the run, so only a manual request adds to V during a shift.
2. With s = spent / budget, each SLO earns 1000 x 2^-s points. The score is their harmonic mean,
   2000 / (2^s_uptime + 2^s_truth).
3. A run is won if it exceeds neither budget and breaks no contract. A lost run scores at most 499.
4. Both budgets only drain: the final check waives no more than it adds (`waiver.py`).

For example, 1,000 requests and an uptime SLO of 90% give a budget of 100. A run that misses 50 requests and has no
anomaly earns 707 points for uptime and 1000 for truth, and scores 828.

Two budgets that are exactly used up give 500, so every win scores at least that, and the cap puts every loss below it.
Refusing every request avoids all anomalies, but loses the run (compare Fox and Brewer's yield). It scores 2 with an
uptime SLO of 90%, and 300 with one of 60%.

All arithmetic uses one fixed `decimal` context, so scores are the same on every platform and thread. The decimal
standard requires `exp` to be correctly rounded; `power` and libm give no such guarantee.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from decimal import ROUND_FLOOR, ROUND_HALF_EVEN, Context, Decimal, DivisionByZero, InvalidOperation, Overflow
from enum import StrEnum
from functools import lru_cache

from capgame.levels.sections.rules import ScoreRules
from capgame.values.units import WHOLE_PPM

DECIMAL_CONTEXT = Context(
    prec=40,
    rounding=ROUND_HALF_EVEN,  # like `round`, so that the score can be recomputed from the printed numbers
    Emin=-999_999,
    Emax=999_999,
    traps=[DivisionByZero, InvalidOperation, Overflow],
)
LN2 = Decimal("0.69314718055994530941723212145817656807550013436026")
ZERO = Decimal(0)
ONE = Decimal(1)
MAX_SPENT_SHARE = Decimal(1000)  # already worth zero points; larger shares could overflow
MAX_LOSING_SCORE = 499
STALE_READS = "stale reads"


class RunOutcome(StrEnum):
    """How a run ended; `PENDING` if it was stopped early or is still running."""

    WON = "won"
    LOST = "lost"
    PENDING = "pending"


@dataclass(slots=True)
class ErrorBudget:
    """The budget of one SLO and how much of it is spent, in units of one operation of weight 1."""

    slo_ppm: int  # in parts per million: 900_000 is 90%
    offered: Decimal  # V: the total weight of all operations that clients request in the run
    spent: Decimal = ZERO

    @property
    def size(self) -> Decimal:
        """The whole budget, (1 - SLO) x V."""
        return DECIMAL_CONTEXT.multiply(self.offered, Decimal(WHOLE_PPM - self.slo_ppm)).scaleb(-6, DECIMAL_CONTEXT)

    @property
    def left(self) -> Decimal:
        """The remaining budget; negative if it is overspent."""
        return DECIMAL_CONTEXT.subtract(self.size, self.spent)

    @property
    def share(self) -> Decimal:
        """The share of the budget that is spent; above 1 if it is overspent."""
        return spent_share(self.spent, self.size)

    @property
    def points(self) -> int:
        """The points for this SLO, from 0 to 1000."""
        return compute_points(self.spent, self.size)

    @property
    def kept(self) -> bool:
        """Whether the SLO is still met."""
        return self.spent <= self.size

    @property
    def left_ppm(self) -> int:
        """The remaining share of the budget; negative if it is overspent."""
        return _floor_ppm(DECIMAL_CONTEXT.subtract(ONE, self.share))

    @property
    def value_ppm(self) -> int:
        """The service level achieved if nothing more is spent: 1 - spent / V, at least 0."""
        return max(0, _floor_ppm(DECIMAL_CONTEXT.subtract(ONE, spent_share(self.spent, self.offered))))

    def affords(self, price: Decimal) -> int:
        """Return how many more charges of `price` fit in the remaining budget."""
        return max(0, int(DECIMAL_CONTEXT.divide(self.left, price)))

    def spend(self, amount: Decimal) -> None:
        """Add a non-negative amount to `spent`."""
        assert amount >= 0, f"spending {amount} would refill the budget"
        self.spent = DECIMAL_CONTEXT.add(self.spent, amount)

    def refund(self, amount: Decimal) -> None:
        """Take back an amount that was spent."""
        self.spent = DECIMAL_CONTEXT.subtract(self.spent, amount)


@dataclass(slots=True)
class Tally:
    """Both budgets and the contracts of one service, during the run and at its end."""

    uptime: ErrorBudget
    truth: ErrorBudget  # correctness
    stars_at: tuple[int, int]  # the scores for two and three stars
    contracts: dict[str, bool] = field(default_factory=dict)  # name -> whether it is still kept, in the level's order

    @classmethod
    def begin(cls, rules: ScoreRules, offered: Decimal) -> Tally:
        """Return unspent budgets for a run whose operations have the total weight `offered`."""
        uptime = ErrorBudget(rules.uptime_ppm, offered)
        truth = ErrorBudget(rules.truth_ppm, offered)
        return cls(uptime, truth, rules.stars, dict.fromkeys(rules.contracts, True))

    @property
    def holds(self) -> bool:
        """Whether the run can still be won."""
        return self.uptime.kept and self.truth.kept and all(self.contracts.values())

    @property
    def score(self) -> int:
        """The score if nothing more is spent, capped at 499 once the run cannot be won."""
        uncapped = compute_score(self.uptime.spent, self.uptime.size, self.truth.spent, self.truth.size)
        return uncapped if self.holds else min(uncapped, MAX_LOSING_SCORE)

    @property
    def stars(self) -> int:
        """Zero for a lost run; otherwise one, plus one for each score threshold reached."""
        if not self.holds:
            return 0
        return 1 + sum(self.score >= threshold for threshold in self.stars_at)

    def outcome(self, ended: bool) -> RunOutcome:
        if not ended:
            return RunOutcome.PENDING
        return RunOutcome.WON if self.holds else RunOutcome.LOST

    def break_contract(self, name: str) -> bool:
        """Mark a contract as broken. Return False if it already was, or if the level does not have it."""
        was_kept = self.contracts.get(name, False)
        if was_kept:
            self.contracts[name] = False
        return was_kept


def compute_score(spent_u: Decimal, budget_u: Decimal, spent_c: Decimal, budget_c: Decimal) -> int:
    """Return the score, from 0 to 1000, for the uptime (`_u`) and truth (`_c`) budgets."""
    uptime_term = power_of_two(spent_share(spent_u, budget_u))
    truth_term = power_of_two(spent_share(spent_c, budget_c))
    denominator = DECIMAL_CONTEXT.add(uptime_term, truth_term)
    return _round_half_even(DECIMAL_CONTEXT.divide(Decimal(2000), denominator))


def compute_points(spent: Decimal, budget: Decimal) -> int:
    """Return the points for one SLO: 1000 x 2^-(spent / budget)."""
    return _round_half_even(DECIMAL_CONTEXT.divide(Decimal(1000), power_of_two(spent_share(spent, budget))))


def spent_share(spent: Decimal, budget: Decimal) -> Decimal:
    """Return spent / budget, at most `MAX_SPENT_SHARE`. A shift without traffic has empty budgets and returns 0."""
    if not spent:
        return ZERO
    if not budget:
        return MAX_SPENT_SHARE
    return min(MAX_SPENT_SHARE, DECIMAL_CONTEXT.divide(spent, budget))


@lru_cache(maxsize=64)  # every frame needs the same few values
def power_of_two(exponent: Decimal) -> Decimal:
    """Return 2^exponent for 0 <= exponent <= `MAX_SPENT_SHARE`, exactly if the exponent is an integer.

    The integer part is computed separately: e^(4 ln 2) is 15.99..9 or 16.00..1, and 2000 / (16 + 16) is a rounding tie.
    """
    integer = int(exponent)
    fraction = DECIMAL_CONTEXT.subtract(exponent, Decimal(integer))
    return DECIMAL_CONTEXT.multiply(Decimal(2**integer), DECIMAL_CONTEXT.exp(DECIMAL_CONTEXT.multiply(fraction, LN2)))


def parse_amounts(pairs: Iterable[tuple[str, str]]) -> dict[str, Decimal]:
    """Parse (name, decimal text) pairs of prices or weights."""
    return {name: Decimal(text) for name, text in pairs}


def lookup_amount(known: Mapping[str, Decimal], name: str) -> Decimal:
    """Return the price of an anomaly kind or the weight of an operation; 1 if it is not listed."""
    return known.get(name, ONE)


def truth_budget_unit(prices: Mapping[str, Decimal]) -> tuple[str, Decimal]:
    """Return the name and price of the unit in which the truth budget is displayed.

    This is stale reads if they have a price, else the cheapest kind of wrong answer.
    """
    if prices.get("stale-read"):
        return STALE_READS, prices["stale-read"]
    return "wrong answers", min((price for price in prices.values() if price), default=ONE)


def offered_value(asked: Iterable[str], weights: Mapping[str, Decimal]) -> Decimal:
    """Return V, the total weight of the operations with these names."""
    total = ZERO
    for f, count in Counter(asked).items():
        total = DECIMAL_CONTEXT.add(total, DECIMAL_CONTEXT.multiply(lookup_amount(weights, f), Decimal(count)))
    return total


def to_json_number(value: Decimal) -> int | float:
    """Convert to an int if the value is integral, else to a float."""
    return int(value) if value == value.to_integral_value() else float(value)


def _floor_ppm(value: Decimal) -> int:
    return int(value.scaleb(6, DECIMAL_CONTEXT).to_integral_value(ROUND_FLOOR))


def _round_half_even(value: Decimal) -> int:
    return int(value.to_integral_value(ROUND_HALF_EVEN))
