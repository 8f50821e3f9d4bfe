"""The bank at the end of a run: money that was made or lost, and accounts below zero."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence, Set
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import unlimited_budget
from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.numeric.bank import BANK_UPDATES, BankChecker, is_jepsen_transfer, postings
from capgame.checkers.numeric.reconciliation import ImbalanceKinds, Posting, final_bounds, find_imbalances
from capgame.checkers.numeric.repeats import RepeatTolerantChecker, hidden_repeats
from capgame.checkers.numeric.subset_sum import smallest_subset_reaching, smallest_subset_within
from capgame.checkers.online import run_online_checker
from capgame.checkers.value_types import is_number
from capgame.values.applied_attempts import AppliedAttempts
from capgame.values.sequential import DEPOSIT, TRANSFER, WITHDRAW

BANK_IMBALANCE_KINDS = ImbalanceKinds(
    credit_lost=AnomalyKind.MONEY_LOST,
    credit_twice=AnomalyKind.MONEY_MADE,
    debit_lost=AnomalyKind.MONEY_MADE,
    debit_twice=AnomalyKind.DOUBLE_CHARGE,
)


def bank_final_anomalies(ending: FinalState, opening: Any = 0, applied: AppliedAttempts | None = None) -> list[Anomaly]:
    """Return the anomalies for wrong final balances, overdrawn accounts and diverged replicas.

    Overdrafts that the online checker reports are not repeated. `opening` is each account's initial balance, and
    `applied` is what that checker knew of the retries.
    """
    updates = [op for op in ending.operations if op.f in BANK_UPDATES and not is_jepsen_transfer(op)]
    overdrafts = _find_overdrafts(updates, opening, applied)
    reported = {anomaly.operations[0] for anomaly in overdrafts}
    late: list[Anomaly] = []
    if any(op.f != WITHDRAW and had_no_effect(op) for op in updates):
        # A pending credit may have covered many debits, and its failure blamed only the first.
        in_hindsight = _find_overdrafts([op for op in updates if not had_no_effect(op)], opening, applied)
        late = [anomaly for anomaly in in_hindsight if anomaly.operations[0] not in reported]
    overdrafts += late
    entries: dict[str, list[Posting]] = {}
    for op in updates:
        for key, amount in postings(op):
            entries.setdefault(key, []).append(Posting(op, amount))
    anomalies = _imbalances(entries, ending, opening)
    anomalies += list(hidden_repeats(BankChecker(opening), ending, postings, BANK_IMBALANCE_KINDS, anomalies))
    blamed = {op_id for anomaly in (*overdrafts, *anomalies) for op_id in anomaly.operations[:1]}
    return anomalies + late + list(_final_overdrafts(entries, ending, opening, overdrafts, blamed))


def _imbalances(entries: Mapping[str, Sequence[Posting]], ending: FinalState, opening: Any) -> list[Anomaly]:
    if ending.imbalances is not None:
        return list(ending.imbalances)
    anomalies = find_imbalances(entries, ending, opening, BANK_IMBALANCE_KINDS)
    unbalanced = {anomaly.key for anomaly in anomalies}
    for key, account_postings in entries.items():
        if key not in unbalanced:
            anomalies += _applied_declines(key, account_postings, ending, opening)
    return anomalies or list(_torn_transfers(entries, ending, opening))


def _applied_declines(key: str, booked: Sequence[Posting], ending: FinalState, opening: Any) -> Iterator[Anomaly]:
    """Yield the fewest debits that were declined on a retry, but without which the balance can't be so low."""
    declined = [(-amount, op) for op, amount in booked if amount < 0 and op.no and op.anew]
    replicas = ending.finals.get(key, {})
    sums = [value for value in replicas.values() if is_number(value)]
    if not declined or not sums:
        return
    low, high = final_bounds([posting for posting in booked if not posting.op.no], opening)
    gap = low - max(sums)
    if gap <= 0:
        return
    amounts = {op.id: amount for amount, op in declined}
    for op in smallest_subset_within(declined, gap, gap + high - low) or smallest_subset_reaching(declined, gap):
        copies = phrases.format_replica_values(replicas)
        text = tr("judge.applied-anyway", update=phrases.describe_update(op), copies=copies)
        message = phrases.with_node_context(text, op, ending.context)
        yield make_anomaly(AnomalyKind.MONEY_LOST, message, op, at=ending.at, amount=amounts[op.id])


def _find_overdrafts(updates: list[Operation], opening: Any, applied: AppliedAttempts | None) -> list[Anomaly]:
    if not any(op.f != DEPOSIT and took_effect(op) for op in updates):
        return []
    requested = Counter[str]()
    for op in updates:
        for key, amount in postings(op):
            requested[key] -= min(0, amount) * max(op.attempts, 1 + op.anew)
    if max(requested.values(), default=0) <= opening:
        return []  # the opening balance covers every debit, so the history need not be checked again
    checker = RepeatTolerantChecker(BankChecker(opening), postings, applied=applied)
    result = run_online_checker(checker, RecordedHistory(updates), unlimited_budget())
    return [anomaly for anomaly in result.anomalies if anomaly.kind is AnomalyKind.OVERDRAFT]


def _final_overdrafts(
    entries: Mapping[str, Sequence[Posting]],
    final_state: FinalState,
    opening: Any,
    overdrafts: Sequence[Anomaly],
    blamed: set[int],
) -> Iterator[Anomaly]:
    """Yield the accounts that end further below zero than was reported, other than through lost money."""
    for key, replicas in final_state.finals.items():
        sums = [value for value in replicas.values() if is_number(value)]
        if not sums or max(sums) >= 0:
            continue
        account_postings = entries.get(key, ())
        applied = None if final_state.applied_to is None else final_state.applied_to(key)
        lowest_due = _lowest_due_balance(account_postings, opening, applied)
        reported = sum(overdraft.amount for overdraft in overdrafts if overdraft.key == key)
        amount = -max(*sums, lowest_due) - reported
        last = _debit_to_blame(account_postings, applied, blamed)
        if amount > 0 and last:
            blamed.add(last.id)
            account = phrases.format_key(key, tr("judge.the-account"))
            message = tr(
                "judge.below-zero",
                update=phrases.describe_update(last),
                account=account,
                copies=phrases.format_replica_values(replicas),
            )
            with_context = phrases.with_node_context(message, last, final_state.context)
            yield make_anomaly(AnomalyKind.OVERDRAFT, with_context, last, at=final_state.at, amount=amount)


def _lowest_due_balance(account_postings: Sequence[Posting], opening: Any, applied: Set[int] | None) -> Any:
    """Return the lowest balance that an account can have if no update was lost or repeated.

    `applied` has the ids of the updates that the account got, or is None if they are unknown.
    """
    if applied is None:
        return final_bounds(account_postings, opening)[0]
    due = [amount for op, amount in account_postings if took_effect(op) or (op.id in applied and not had_no_effect(op))]
    return opening + sum(due)


def _debit_to_blame(
    account_postings: Sequence[Posting], applied: Set[int] | None, blamed: Set[int]
) -> Operation | None:
    """Return the last acknowledged debit that is not yet blamed, or else the last that timed out and was applied."""
    debits = [op for op, amount in account_postings if amount < 0 and op.id not in blamed and not had_no_effect(op)]
    if acknowledged := [op for op in debits if took_effect(op)]:
        return max(acknowledged, key=lambda op: op.returned or 0)
    if applied is not None:
        debits = [op for op in debits if op.id in applied]
    elif any(op.id in blamed for op, _ in account_postings):
        return None  # that update may explain the balance, and no debit need have been applied
    return max(debits, key=lambda op: op.called, default=None)


def _torn_transfers(
    entries: Mapping[str, Sequence[Posting]], final_state: FinalState, opening: Any
) -> Iterator[Anomaly]:
    """Yield the unacknowledged transfers of which only one side was applied.

    Each account is then within its bounds, but the total is not. This requires a final read of every updated account,
    and replicas that agree.
    """
    balances = {key: next(iter(replicas.values())) for key, replicas in final_state.finals.items() if replicas}
    if not all(map(is_number, balances.values())) or not entries.keys() <= balances.keys():
        return
    outside = [
        Posting(posting.op, posting.amount)
        for account_postings in entries.values()
        for posting in account_postings
        if posting.op.f != TRANSFER
    ]
    low, high = final_bounds(outside, opening * len(balances))
    total = sum(balances.values())
    gap = low - total if total < low else total - high
    if gap <= 0:
        return
    unknown = {
        posting.op.id: posting.op
        for account_postings in entries.values()
        for posting in account_postings
        if posting.op.f == TRANSFER
    }
    torn = [(op.value[1], op) for op in unknown.values() if not took_effect(op) and not had_no_effect(op)]
    kind = AnomalyKind.MONEY_LOST if total < low else AnomalyKind.MONEY_MADE
    for op in smallest_subset_within(torn, gap, gap + high - low) or smallest_subset_reaching(torn, gap):
        message = tr(
            "judge.torn", update=phrases.describe_update(op), total=total, expected=low if total < low else high
        )
        yield make_anomaly(
            kind, phrases.with_node_context(message, op, final_state.context), op, at=final_state.at, amount=op.value[1]
        )
