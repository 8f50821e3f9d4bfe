"""Lost updates of counters and accounts.

A sum proves only a net loss: a lost deposit hides a lost withdrawal, and a doubled add a lost one. A strategy's report
names the updates. The sums must then balance without those, so a report can't hide what they prove.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from capgame.checkers.anomaly import Anomaly, make_anomaly
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.numeric.bank import postings
from capgame.checkers.numeric.bank_final_state import BANK_IMBALANCE_KINDS
from capgame.checkers.numeric.counter import COUNTER_IMBALANCE_KINDS, add_postings
from capgame.checkers.numeric.reconciliation import Posting, find_imbalances
from capgame.game.ledger.entries import StrategyReport
from capgame.game.ledger.losses import loss_kind
from capgame.history.operation import INFO, Operation
from capgame.values.sequential import READ_OPERATIONS, Bank, Counter

PostingsByKey = dict[str, list[Posting]]


def postings_by_key(spec: Bank | Counter, operations: Iterable[Operation]) -> PostingsByKey:
    postings_of = postings if isinstance(spec, Bank) else add_postings
    entries: PostingsByKey = {}
    for op in operations:
        if op.f not in READ_OPERATIONS:
            for key, amount in postings_of(op):
                entries.setdefault(key, []).append(Posting(op, amount))
    return entries


def net_imbalances(spec: Bank | Counter, entries: PostingsByKey, ending: FinalState) -> list[Anomaly]:
    """Blame the fewest updates that explain the sums."""
    kinds = BANK_IMBALANCE_KINDS if isinstance(spec, Bank) else COUNTER_IMBALANCE_KINDS
    return find_imbalances(entries, ending, spec.initial, kinds)


def with_reported_losses(
    spec: Bank | Counter, ending: FinalState, proven: Sequence[Anomaly], report: StrategyReport
) -> list[Anomaly]:
    """Return the `proven` anomalies, with the checker's guess at the lost updates replaced by the reported ones."""
    entries, discarded = postings_by_key(spec, ending.operations), set(report.discarded)
    lost: dict[int, Anomaly] = {}
    rest: PostingsByKey = {key: [] for key in entries}
    for key, on_key in entries.items():
        copies = report.applied.get(key, {}).values()
        for posting in on_key:
            op = posting.op
            is_held = [op.id in applied for applied in copies] or [op.id not in discarded]
            if all(is_held) or not took_effect(op):
                rest[key].append(posting)
            elif any(is_held):  # like an update of unknown outcome, it may or may not be in a sum
                rest[key].append(posting._replace(op=replace(op, completion=INFO)))
            elif op.id not in lost:
                lost[op.id] = _lost_anomaly(posting, key, ending)
    if rest == entries:
        return list(proven)
    guessed = set(net_imbalances(spec, entries, ending))
    others = (anomaly for anomaly in proven if anomaly not in guessed)
    return [*lost.values(), *net_imbalances(spec, rest, ending), *others]


def _lost_anomaly(posting: Posting, key: str, ending: FinalState) -> Anomaly:
    op = posting.op
    message = tr("ledger.discarded", update=phrases.describe_update(op), key=key)
    with_context = phrases.with_node_context(message, op, ending.context)
    anomaly = make_anomaly(loss_kind(op, key), with_context, op, at=ending.at, amount=abs(posting.amount))
    return replace(anomaly, key=key)
