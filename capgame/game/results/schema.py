"""The result of a run, as printed by `run --json` (which adds `wall_s`), stored in replays and checked by plays.

The names in `@wire` are the JSON keys, in order; changing them breaks stored files. Times are integer microseconds
(`_us`), and shares are numbers from 0 to 1. The `UNSTORED` fields are evidence for the debrief, and a result that was
read from JSON lacks them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import accumulate

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.history.operation import Operation
from capgame.game.ledger.entries import LedgerTotals
from capgame.game.scoring.budgets import RunOutcome, Tally
from capgame.game.scoring.outcome_log import OutcomeTimes
from capgame.game.scoring.refusals import RefusalCause
from capgame.sim.moves import Move, MoveStatus
from capgame.sim.moves.parser import parse_immediate_move
from capgame.sim.nemesis.faults import Fault
from capgame.values.declined_failover import DeclinedFailover
from capgame.values.units import SECOND_US, format_duration, format_tenths
from capgame.values.wire import UNSTORED, wire

RESULT_FORMAT = "capgame-result-1"
RULES_VERSION = 21  # covers everything that decides a score; older replays cannot be verified after a change

type Number = int | float  # an int if the value is integral


@wire("LevelPlayed", "id hash title")
@dataclass(frozen=True, slots=True)
class LevelIdentity:
    """The level that was played. `hash` distinguishes its editions."""

    id: str
    hash: str
    title: str


@wire("MoveMade", "at_us text result why")
@dataclass(frozen=True, slots=True)
class MoveResult:
    """A submitted move and its final status."""

    at_us: int
    text: str
    result: MoveStatus  # `FAILED` is stored as `REFUSED`; `PENDING` if the run stopped before its effect
    why: str  # the reason, if it was refused

    @property
    def done(self) -> bool:
        return self.result == MoveStatus.DONE

    @property
    def refused(self) -> bool:
        return self.result == MoveStatus.REFUSED

    @property
    def move(self) -> Move:
        return parse_immediate_move(self.text)

    @property
    def line(self) -> str:
        """The move as a script line with its exact time: `16s route eu n1`."""
        return f"{format_duration(self.at_us)} {self.text}"

    @property
    def display_text(self) -> str:
        """The move for display, with its time in tenths of a second."""
        return f"{format_tenths(self.at_us)} {self.text}"


@dataclass(frozen=True, slots=True)
class SloResult:
    """The result for one SLO. `spent` and `budget` are in units of one operation of weight 1."""

    value: float  # the service level that was achieved
    slo: float
    points: int  # 0 to 1000
    spent: Number
    budget: Number

    @property
    def overspent(self) -> bool:
        return self.spent > self.budget


@wire("CeilingShares", "majority one_history any_replica")
@dataclass(frozen=True, slots=True)
class BoundShares:
    """The share of operations that each bound could have served (`scoring/bounds.py`). Two nodes have no `majority`."""

    majority: float | None
    one_history: float
    any_replica: float


@wire("Uptime", "value slo points spent budget offered in_time late refused unanswered ceilings")
@dataclass(frozen=True, slots=True)
class UptimeResult(SloResult):
    """The result for uptime. `in_time`, `late`, `refused` and `unanswered` add up to `offered`."""

    offered: int
    in_time: int
    late: int
    refused: int
    unanswered: int
    ceilings: BoundShares


@wire("Truth", "value slo points spent budget answered charged")
@dataclass(frozen=True, slots=True)
class TruthResult(SloResult):
    answered: int
    charged: Number  # equal to `spent`; replays also store it under this name


@wire("Latency", "answered mean_us median_us p99_us")
@dataclass(frozen=True, slots=True)
class Latency:
    """The answer times of some requests; see `latency.py`. The times are None if no request was answered."""

    answered: int = 0
    mean_us: int | None = None
    median_us: int | None = None
    p99_us: int | None = None


@wire("LatencyByOperation", "answered mean_us median_us p99_us reads writes")
@dataclass(frozen=True, slots=True)
class LatencyByOperation(Latency):
    """The answer times of some requests, and of the reads and the writes among them."""

    reads: Latency = Latency()
    writes: Latency = Latency()  # every operation that is not a read


@wire("LatencyResult", "answered mean_us median_us p99_us reads writes regions")
@dataclass(frozen=True, slots=True)
class LatencyResult(LatencyByOperation):
    """The answer times of all requests, and of those from each region that has clients."""

    regions: Mapping[str, LatencyByOperation] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class DirtyRead:
    """A read, and the update that it showed although that was never confirmed. See `dirty_reads.py`."""

    read: Operation
    update: Operation


@wire("WrongAnswer", "kind at_us price operations nodes sentence refunded")
@dataclass(frozen=True, slots=True)
class WrongAnswer:
    """An anomaly and its price. `operations` are ids in the history; the first is the one that was charged."""

    kind: AnomalyKind
    at_us: int  # when the harm happened, even if only the final check found it
    price: Number
    operations: tuple[int, ...]
    nodes: tuple[str, ...]
    sentence: str
    refunded: bool = field(default=False, kw_only=True)  # waived: a read that an update's own price covers
    # if the charged operation was correct: the earlier read that it was charged for contradicting
    dirty_read: DirtyRead | None = field(default=None, kw_only=True, compare=False, repr=False, metadata=UNSTORED)


@wire("OneSecond", "second offered in_time late refused unanswered wrong waived")
@dataclass(frozen=True, slots=True)
class TimelineRow:
    """Outcomes of the operations first sent in one second. `wrong` overlaps with the other counts."""

    second: int
    offered: int
    in_time: int
    late: int
    refused: int
    unanswered: int
    wrong: int
    waived: int = field(default=0, kw_only=True)  # of the wrong: those whose charge the final check took back


@dataclass(frozen=True, slots=True)
class PlayedFault:
    """A fault as it happened."""

    fault: Fault
    target: str  # with its placeholders resolved
    leader: str  # when it began
    began: int
    ended: int | None  # None while it lasts; the settling after the shift ends every fault


@wire("Takeover", "at_us node previous automatic previous_stayed")
@dataclass(frozen=True, slots=True)
class Takeover:
    """A change of leader or primary during the shift."""

    at_us: int
    node: str
    previous: str
    automatic: bool  # neither a move nor the fault script had just asked for it
    previous_stayed: bool  # both still led after every fault had healed


@wire(
    "ProductResult",
    "name offer strategy knobs outcome stars score uptime truth contracts counts anomalies refusals timeline "
    "uncharged waived ledger latency",
)
@dataclass(frozen=True, slots=True)
class ProductResult:
    """The result of one product. Its knob names have no product prefix."""

    name: str
    offer: str
    strategy: str
    knobs: Mapping[str, str]
    outcome: RunOutcome
    stars: int
    score: int
    uptime: UptimeResult
    truth: TruthResult  # correctness
    contracts: Mapping[str, str]  # "kept" or "broken"
    counts: Mapping[str, int]  # the number of anomalies of each kind
    anomalies: tuple[WrongAnswer, ...]
    refusals: tuple[RefusalCause, ...]
    timeline: tuple[TimelineRow, ...]
    uncharged: Mapping[str, int] = field(default_factory=dict, kw_only=True)  # harm that the level allows, by kind
    waived: Mapping[str, int] = field(default_factory=dict, kw_only=True)  # the part of `counts` that costs nothing
    ledger: LedgerTotals = field(default=LedgerTotals(), kw_only=True)
    latency: LatencyResult = field(default_factory=LatencyResult, kw_only=True)
    outcomes: Mapping[str, OutcomeTimes] = field(  # by region with clients
        default_factory=dict, kw_only=True, compare=False, repr=False, metadata=UNSTORED
    )


@wire(
    "Result",
    "format rules level seed offer strategy knobs moves outcome stars score products uptime truth contracts "
    "counts anomalies refusals timeline digest history_digest digests events virtual_s "
    "uncharged waived ledger takeovers latency cause cause_forced runbook scenarios",
)
@dataclass(frozen=True, slots=True)
class RunResult:
    """The result of a run.

    With several products, the scores and anomalies are those of the worst product, and `products` lists them all. With
    one product, `products` is empty. A drill's result is likewise that of its worst scenario, which `cause` names.
    """

    format: str
    rules: int
    level: LevelIdentity
    seed: str
    offer: str
    strategy: str
    knobs: Mapping[str, str]  # all knobs; named like `bank.reads` if there are several products
    moves: tuple[MoveResult, ...]
    outcome: RunOutcome
    stars: int
    score: int
    products: tuple[ProductResult, ...]
    uptime: UptimeResult
    truth: TruthResult  # correctness
    contracts: Mapping[str, str]
    counts: Mapping[str, int]
    anomalies: tuple[WrongAnswer, ...]
    refusals: tuple[RefusalCause, ...]
    timeline: tuple[TimelineRow, ...]
    digest: str  # empty on real servers, and if the game left out final reads
    history_digest: str
    digests: tuple[str, ...]  # the running digest after each virtual second
    events: int
    virtual_s: float
    uncharged: Mapping[str, int] = field(default_factory=dict, kw_only=True)
    waived: Mapping[str, int] = field(default_factory=dict, kw_only=True)
    ledger: LedgerTotals = field(default=LedgerTotals(), kw_only=True)
    takeovers: tuple[Takeover, ...] = field(default=(), kw_only=True)
    latency: LatencyResult = field(default_factory=LatencyResult, kw_only=True)
    cause: str = field(default="", kw_only=True)  # see `scenarios.cause_name`
    cause_forced: bool = field(default=False, kw_only=True)  # see `is_cause_forced`; such a run is never a score
    runbook: tuple[str, ...] = field(default=(), kw_only=True)  # a drill's moves, with their pages and conditions
    scenarios: tuple[RunResult, ...] = field(default=(), kw_only=True)  # of a drill: each one as if run alone
    outcomes: Mapping[str, OutcomeTimes] = field(  # by region with clients
        default_factory=dict, kw_only=True, compare=False, repr=False, metadata=UNSTORED
    )
    faults: tuple[PlayedFault, ...] = field(default=(), kw_only=True, compare=False, repr=False, metadata=UNSTORED)
    declined_failovers: tuple[DeclinedFailover, ...] = field(
        default=(), kw_only=True, compare=False, repr=False, metadata=UNSTORED
    )

    @property
    def won(self) -> bool:
        return self.outcome == RunOutcome.WON

    @property
    def script(self) -> list[str]:
        """Every move in the form that `run_level` accepts: `16s route eu n1`."""
        return [move.line for move in self.moves]

    @property
    def moves_done(self) -> tuple[MoveResult, ...]:
        """The moves that took effect."""
        return tuple(move for move in self.moves if move.done)

    @property
    def move_count(self) -> int:
        """How many moves took effect; for a drill, in all its scenarios together."""
        return sum(len(night.moves_done) for night in self.scenarios or (self,))

    @property
    def by_kind(self) -> dict[str, list[WrongAnswer]]:
        """The wrong answers by kind, in order of each kind's first occurrence."""
        kinds: dict[str, list[WrongAnswer]] = {}
        for anomaly in self.anomalies:
            kinds.setdefault(anomaly.kind, []).append(anomaly)
        return kinds

    @property
    def stopped_us(self) -> int | None:
        """When the run was stopped early, or None if it finished."""
        return round(self.virtual_s * SECOND_US) if self.outcome == RunOutcome.PENDING else None


def product_results(result: RunResult) -> dict[str, RunResult | ProductResult]:
    """Return each product's result by its name. A level with only one has the run's own, under an empty name."""
    return {product.name: product for product in result.products} or {"": result}


def standing_anomalies(result: RunResult | ProductResult) -> list[WrongAnswer]:
    """Return the anomalies that were not waived. Every count of wrong answers that a player sees is of these."""
    return [anomaly for anomaly in result.anomalies if not anomaly.refunded]


def standing_counts(result: RunResult | ProductResult) -> dict[str, int]:
    """Count `standing_anomalies` by kind. It also works after `strip_details`."""
    return dict(Counter(result.counts) - Counter(result.waived))


def strip_details(result: RunResult) -> RunResult:
    """Return the result without its long lists, to save memory when keeping many. The totals all stay."""
    products = tuple(replace(product, anomalies=(), refusals=(), timeline=()) for product in result.products)
    return replace(
        result, products=products, anomalies=(), refusals=(), timeline=(), digests=(), outcomes={}, faults=(),
        declined_failovers=(), scenarios=tuple(map(strip_details, result.scenarios)),
    )  # fmt: skip


def budget_burn_series(result: RunResult) -> tuple[list[float], list[float]]:
    """Return the share of the uptime budget and of the truth budget spent by the end of each second.

    All unserved operations are treated as having the same weight.
    """
    prices: list[Number] = [0] * len(result.timeline)
    for anomaly in result.anomalies if prices else ():
        prices[min(anomaly.at_us // SECOND_US, len(prices) - 1)] += anomaly.price
    unserved = [row.offered - row.in_time for row in result.timeline]
    return _cumulative_shares(result.uptime, unserved), _cumulative_shares(result.truth, prices)


def _cumulative_shares(slo: SloResult, costs: Sequence[Number]) -> list[float]:
    scale = slo.spent / slo.budget / sum(costs) if slo.budget and sum(costs) else 0
    return [min(1000.0, scale * total) for total in accumulate(costs)]  # 2^1000 is close to the largest float


def worst_product_index(products: Sequence[ProductResult | Tally]) -> int:
    """Return the index of the product with the lowest score, or 0 if there are none."""
    return min(range(len(products)), key=lambda index: (products[index].score, products[index].stars), default=0)
