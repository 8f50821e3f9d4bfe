"""The ledger's totals as a bar and its caption: "412 sales: 280 kept, 88 reconciled, 44 lost"."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.game.ledger.entries import LedgerTotals, LiveTotals, UpdateState
from capgame.i18n import punctuate, tr
from capgame.levels.level import Level
from capgame.sim.workloads import WORKLOADS
from capgame.values.sequential import READ_OPERATIONS

STATE_MESSAGES = {  # in the bar's order
    UpdateState.CANCELLED: "ledger.cancelled",
    UpdateState.SAFE: "ledger.safe",
    UpdateState.KEPT: "ledger.kept",
    UpdateState.REPLAYED: "ledger.replayed",
    UpdateState.COMPENSATED: "ledger.refunded",
    UpdateState.AT_RISK: "ledger.at-risk",
    UpdateState.WAITING: "ledger.waiting",
    UpdateState.DIVERGED: "ledger.diverged",
    UpdateState.LOST: "ledger.lost",
}


@dataclass(frozen=True, slots=True)
class LedgerSegment:
    state: UpdateState
    count: int
    label: str  # "88 reconciled"


@dataclass(frozen=True, slots=True)
class LedgerBar:
    title: str  # "412 sales"
    segments: tuple[LedgerSegment, ...] = ()  # none is empty

    @property
    def text(self) -> str:
        labels = punctuate("{}, {}", "", "").join(segment.label for segment in self.segments)
        return punctuate("{}: {}", self.title, labels) if labels else self.title


def ledger_bar(totals: LedgerTotals | LiveTotals, level: Level) -> LedgerBar:
    """Count sales where there are seats: as updates, a cancelled ticket would be two kept ones."""
    if totals.sales is None:
        counts = {state: getattr(totals, state, 0) for state in STATE_MESSAGES}
        title = tr(_noun_message(level), count=totals.acknowledged)
    else:
        counts = {state: totals.sales.get(state, 0) for state in STATE_MESSAGES}
        title = tr("ledger.sales", count=sum(counts.values()))
    segments = (LedgerSegment(state, n, _label(state, n, exact=totals.exact)) for state, n in counts.items() if n)
    return LedgerBar(title, tuple(segments))


def _label(state: UpdateState, count: int, *, exact: bool) -> str:
    label = tr(STATE_MESSAGES[state], count=count)
    is_estimate = not exact and state in (UpdateState.AT_RISK, UpdateState.DIVERGED, UpdateState.LOST)
    return tr("ledger.estimate", label=label) if is_estimate else label


def _noun_message(level: Level) -> str:
    names = [f for f, share in level.workload.shares if share] + [request.operation for request in level.requests]
    nouns = WORKLOADS[level.workload.kind].words.updates
    messages = {nouns.get(f, "ledger.updates") for f in names if f not in READ_OPERATIONS}
    return messages.pop() if len(messages) == 1 and not level.products else "ledger.updates"
