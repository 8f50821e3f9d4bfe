"""A sum proves only a net loss: a lost deposit hides a lost withdrawal, and a doubled add a lost one.

A strategy's report names the updates. Without one they are guessed from the history.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import replace
from itertools import combinations

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.budget import unlimited_budget
from capgame.checkers.events import had_no_effect, iter_events, took_effect
from capgame.checkers.final_state import FinalState, is_disagreement
from capgame.checkers.history.operation import INFO, Operation
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.numeric.reconciliation import ImbalanceKinds, Posting, final_bounds, find_imbalances
from capgame.sim.workloads.copies.reader import (
    NO_GAPS,
    CopyReader,
    ErrorFinder,
    Gaps,
    IdsByKey,
    PictureKind,
    ReadErrors,
    ShownValues,
    UpdateReport,
    UpdatesByKey,
)
from capgame.values.counted_set import count_in
from capgame.values.sequential import ADD, DEPOSIT, READ_OPERATIONS, TRANSFER, WITHDRAW, Bank, Counter, State

PostingsByKey = dict[str, list[Posting]]
GuessedGap = tuple[str, str, int]  # a key, a node, and the id of an update that it seems to lack


class SumReader(CopyReader):
    """For a number to which each update adds an amount."""

    is_sum = True
    replays_safely = True
    picture = PictureKind.AMOUNT

    def level(self, value: State) -> int:
        return self.direction * int(value - self.spec.initial)

    def amount(self, update: Operation, key: str) -> int:
        amount: int = update.value
        return amount

    def imbalance_kinds(self) -> ImbalanceKinds:
        from capgame.checkers.numeric import counter  # imported late: a run needs only its own checker

        return counter.COUNTER_IMBALANCE_KINDS

    def gaps(self, key: str, updates: Sequence[Operation], value: State, report: UpdateReport | None) -> Gaps:
        if report is None:
            return NO_GAPS
        absent = (op for op in updates if op.id not in report.applied)
        return Gaps({op.id for op in absent if took_effect(op) and self.amount(op, key)} - report.pending)

    def estimate_gaps(self, state: FinalState, updates: UpdatesByKey) -> dict[str, dict[str, Gaps]]:
        """Every copy lacks the fewest updates that explain the sums, and each side some of the others' updates."""
        entries = {key: self._postings(key, updates.get(key, ())) for key in state.finals}
        missing = {key: {node: set[int]() for node in sums} for key, sums in state.finals.items()}
        forks = {key: sums for key, sums in state.finals.items() if self.differ(sums.values())}
        # With debits, sides that each lack the other's updates can all be off in the same direction.
        common = {key: sums for key, sums in state.finals.items() if self.only_grows or key not in forks}
        lost = self.blamed_losses(state, self._imbalances(entries, state._replace(finals=common)))
        for op_id, anomaly in lost.items():
            for ids in missing[anomaly.key].values():
                ids.add(op_id)
        if self.only_grows:
            guesses = _latest_adds(entries, forks, self.spec.initial, lost.keys())
        else:
            guesses = _since_parting(entries, forks)
        for key, node, op_id in guesses:
            missing[key][node].add(op_id)
        return {key: {node: Gaps(ids) for node, ids in nodes.items()} for key, nodes in missing.items()}

    def contradicts(
        self, key: str, updates: Sequence[Operation], values: Mapping[str, State], reports: Mapping[str, UpdateReport]
    ) -> bool:
        """Each attempt of a reported update may have been applied, and each repeat that the report admits."""
        amounts = {op.id: self.amount(op, key) for op in updates}
        certain = {op.id for op in updates if took_effect(op)}
        for node, value in values.items():
            report = reports[node]
            counted = certain & report.applied
            surplus = value - self.spec.initial - sum(map(amounts.__getitem__, counted))
            if surplus:
                stored = (op for op in updates if report.includes(op.id))
                most = {op.id: max(op.attempts, count_in(report.applied, op.id)) for op in stored}
                optional = [amounts[op_id] * (times - (op_id in counted)) for op_id, times in most.items()]
                if not sum(min(0, extra) for extra in optional) <= surplus <= sum(max(0, extra) for extra in optional):
                    return True
        return False

    def reported_sums(
        self, key: str, updates: Sequence[Operation], reports: Mapping[str, UpdateReport]
    ) -> dict[str, int]:
        """Return, by node, the value that the updates in its report add up to."""
        amounts = [(op.id, self.amount(op, key)) for op in updates]
        sums = {}
        for node, report in reports.items():
            sums[node] = self.spec.initial + sum(amount * count_in(report.applied, op_id) for op_id, amount in amounts)
        return sums

    def with_losses(
        self, ending: FinalState, proven: Sequence[Anomaly], lost: IdsByKey, disputed: IdsByKey, *, is_reported: bool
    ) -> list[Anomaly]:
        """Replace the checker's guess at the lost updates. The sums must then balance without those."""
        guessed = self.blamed_losses(ending, proven).keys()
        if is_reported and not (lost or disputed or guessed):
            return list(proven)
        if not is_reported and all(ids <= guessed for ids in lost.values()):
            return list(proven)
        entries = {key: self._postings(key, ops) for key, ops in self.updates_by_key(ending.operations).items()}
        if is_reported:
            imbalances = self._repeats(_revise(entries, absent=lost, uncertain=[disputed]), ending)
        else:
            imbalances = self._imbalances(_revise(entries, absent={}, uncertain=[lost, disputed]), ending)
        replaced = set(self._imbalances(entries, ending))
        others = [anomaly for anomaly in proven if anomaly not in replaced]
        return [*self.loss_anomalies(ending, lost), *imbalances, *others]

    def loss_anomalies(self, ending: FinalState, lost: IdsByKey) -> list[Anomaly]:
        """Return one anomaly for each of the `lost` updates."""
        if not lost:
            return []
        anomalies = []
        for key, updates in self.updates_by_key(ending.operations).items():
            lost_updates = [op for op in updates if op.id in lost.get(key, ())]
            for op, amount in self._postings(key, lost_updates):
                anomalies.append(self.loss_anomaly(op, key, ending, abs(amount)))
        return one_for_each_update(anomalies)

    def lasting_errors(self, key: str, updates: Sequence[Operation], reads: ShownValues) -> ErrorFinder:
        """A sum shows only the direction of its error. A replica lagged if it was later off by less.

        With debits, what a replica lacks can cancel out for a while, so only its last read counts.
        """
        bounds = self._read_bounds(key, updates, reads)
        raising = {op.id for op in updates if self.amount(op, key) > 0}
        lowering = {op.id for op in updates if self.amount(op, key) < 0}
        errors: dict[int, ReadErrors] = {}
        lasting: dict[str | None, tuple[int, int]] = {}  # by node: the most that it stays too low, and too high
        for read, value in reversed(reads):
            low, high = bounds[read.id]
            shortfall, surplus = lasting.setdefault(read.node, (high - value, value - low))
            if 0 < low - value <= shortfall:
                errors[read.id] = ReadErrors(missing=raising, doubled=lowering)
            elif 0 < value - high <= surplus:
                errors[read.id] = ReadErrors(missing=lowering, doubled=raising)
            if self.only_grows:
                lasting[read.node] = min(shortfall, high - value), surplus
        return lambda read, _: errors.get(read.id, ReadErrors())

    def describe_disagreement(self, key: str, values: Mapping[str, State]) -> str:
        if self.differ(values.values()):
            return super().describe_disagreement(key, values)
        return tr("ledger.equal-sums", key=key)

    def _postings(self, key: str, updates: Iterable[Operation]) -> list[Posting]:
        return [Posting(op, amount) for op in updates if (amount := self.amount(op, key))]

    def _imbalances(self, entries: PostingsByKey, ending: FinalState) -> list[Anomaly]:
        anomalies = find_imbalances(entries, ending, self.spec.initial, self.imbalance_kinds())
        return [anomaly for anomaly in anomalies if not is_disagreement(anomaly)]

    def _repeats(self, entries: PostingsByKey, ending: FinalState) -> list[Anomaly]:
        """Like `_imbalances`, if no acknowledged update is lost: a sum can be off only by updates applied twice."""
        anomalies: list[Anomaly] = []
        blamed: set[int] = set()
        for key, sums in ending.finals.items():
            low, _ = final_bounds(entries.get(key, ()), self.spec.initial)
            is_short = all(value < low for value in sums.values())
            # The updates whose loss would explain the gap become part of the opening sum, and so can't be blamed.
            opening = self.spec.initial
            suspects = []
            for posting in entries.get(key, ()):
                if took_effect(posting.op) and (posting.amount > 0) == is_short:
                    opening += posting.amount
                else:
                    suspects.append(posting)
            on_key = ending._replace(finals={key: sums})
            anomalies += find_imbalances({key: suspects}, on_key, opening, self.imbalance_kinds(), blamed)
        return [anomaly for anomaly in anomalies if not is_disagreement(anomaly)]

    def _read_bounds(self, key: str, updates: Sequence[Operation], reads: ShownValues) -> dict[int, tuple[int, int]]:
        """Return the lowest and highest valid result of each read, by its id."""
        from capgame.checkers.numeric.ledger import SumLedger  # imported late: few runs need it

        sums, bounds = SumLedger(self.spec.initial, unlimited_budget()), {}
        for invoked, op in iter_events([*updates, *(read for read, _ in reads)]):
            if op.f in READ_OPERATIONS:
                if invoked:
                    sums.ask(op)
                else:
                    totals = sums.asked(op)
                    bounds[op.id] = sums.low(totals), sums.high(totals)
            elif amount := self.amount(op, key):
                if invoked:
                    sums.begin(op, amount)
                elif took_effect(op):
                    sums.happened(op)
                elif had_no_effect(op):
                    sums.withdrawn(op)
        return bounds


class CounterReader(SumReader):
    data_type = Counter
    losses = {ADD: AnomalyKind.LOST_ADD}
    only_grows = True


class BankReader(SumReader):
    data_type = Bank
    losses = {DEPOSIT: AnomalyKind.MONEY_LOST, WITHDRAW: AnomalyKind.MONEY_MADE}
    direction = -1

    @property
    def capacity(self) -> int:
        return int(self.spec.initial)

    def amount(self, update: Operation, key: str) -> int:
        amount: int = update.value[1] if update.f == TRANSFER else update.value
        if update.f == TRANSFER:
            return (amount if key == update.value[0] else 0) - (amount if key == update.key else 0)
        return amount if update.f == DEPOSIT else -amount

    def imbalance_kinds(self) -> ImbalanceKinds:
        from capgame.checkers.numeric import bank_final_state  # imported late: a run needs only its own checker

        return bank_final_state.BANK_IMBALANCE_KINDS

    def loss_kind(self, update: Operation, key: str) -> AnomalyKind:
        if update.f == TRANSFER:
            return self.losses[WITHDRAW if key == update.key else DEPOSIT]
        return super().loss_kind(update, key)


def one_for_each_update(anomalies: Iterable[Anomaly]) -> list[Anomaly]:
    """Return the anomalies, with each update's later ones as further harms of its first."""
    by_update: dict[int, Anomaly] = {}
    for anomaly in anomalies:
        op_id = anomaly.operations[0]
        if op_id in by_update:
            first = by_update[op_id]
            by_update[op_id] = replace(first, also=(*first.also, anomaly))
        else:
            by_update[op_id] = anomaly
    return list(by_update.values())


def _revise(entries: PostingsByKey, absent: IdsByKey, uncertain: Sequence[IdsByKey]) -> PostingsByKey:
    """Return the postings without the `absent` updates, and with an unknown outcome for the `uncertain` ones."""
    revised: PostingsByKey = {key: [] for key in entries}
    for key, postings in entries.items():
        for op, amount in postings:
            if any(op.id in ids.get(key, ()) for ids in uncertain):
                revised[key].append(Posting(replace(op, completion=INFO), amount))
            elif op.id not in absent.get(key, ()):
                revised[key].append(Posting(op, amount))
    return revised


def _latest_adds(
    entries: PostingsByKey, forks: Mapping[str, Mapping[str, int]], initial: int, lost: Set[int]
) -> Iterator[GuessedGap]:
    """Yield as many adds as each count lacks beyond the `lost` ones: the latest, and last those of the lowest side."""
    for key, counts in forks.items():
        lowest, target = min(counts.values()), min(max(counts.values()), final_bounds(entries[key], initial)[0])
        adds = [entry for entry in reversed(entries[key]) if took_effect(entry.op) and entry.op.id not in lost]
        for op, amount in sorted(adds, key=lambda entry: counts.get(entry.op.node or "") == lowest):
            yield from ((key, node, op.id) for node, count in counts.items() if count < target)
            target -= amount


def _since_parting(entries: PostingsByKey, forks: Mapping[str, Mapping[str, int]]) -> Iterator[GuessedGap]:
    """Yield, for each pair of replicas, what each one's side has acknowledged since they parted.

    Credits and debits cancel out, so the size of a gap says little about how many are missing. Instead, the pair is
    taken to have parted at the latest moment that best explains the gaps in all its keys.
    """
    postings = [(key, op, amount) for key in forks for op, amount in entries[key] if took_effect(op)]
    postings.sort(key=lambda posting: -posting[1].id)
    for a, b in combinations(dict.fromkeys(node for sums in forks.values() for node in sums), 2):
        gaps = {key: sums[a] - sums[b] for key, sums in forks.items() if {a, b} <= sums.keys() and sums[a] != sums[b]}
        apart: list[GuessedGap] = []  # latest first
        least = unexplained = sum(map(abs, gaps.values()))
        best_count = 0
        for key, op, amount in postings:
            sums = forks[key]
            if key in gaps and (own := sums.get(op.node or "")) in (sums[a], sums[b]):
                gap = gaps[key] - (amount if own == sums[a] else -amount)
                unexplained += abs(gap) - abs(gaps[key])
                gaps[key] = gap
                apart.append((key, b if own == sums[a] else a, op.id))
                if unexplained < least:
                    least, best_count = unexplained, len(apart)
        yield from apart[:best_count]
