"""Turns a service's history into charges against its correctness budget.

An *anomaly* is something that went wrong, such as a stale read or a lost write. It blames one operation, the first in
its `operations`. One answer can be wrong in several ways, which are the anomaly's *harms*. A *charge* is an anomaly
with the price that the level sets for it, usually 1. Anomalies come from two places:

- During the shift, clients call `invoke` and `complete`, and an online checker judges each answer by the history alone.
- After it, `close` makes the *final check*. The *ledger* (`game/ledger`) compares the acknowledged updates with what
  the replicas hold, and finds those that were lost, applied twice, or left on only some replicas (*diverged*).

Late and missing answers are not anomalies. The judge passes each request to `Meters`, which charges those to uptime.

Rules:
1. An invocation is added to the history before any checker sees it.
2. An operation costs the price of its dearest (most expensive) harm. A sale that is oversold at a price of 3 and then
   lost at 5 costs 5, and is listed twice: at 0 and at 5. A loss is listed even if it is the cheaper harm, so that every
   count agrees with the ledger.
3. An operation may have *steps*, as a job under a lock does. A step's anomaly is charged to the whole operation.
4. One harm is charged once. The price of a lost, doubled or diverged update also covers the reads that showed it,
   whose charges are *waived*: a read of an impossible total, and the outdated reads that `waiver.py` finds.
5. The operator's refunds of tickets are checked like other operations, but don't count towards uptime. A refund and a
   sale without a seat are not wrong answers, so their prices come on top of that for overselling.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from decimal import Decimal

from capgame.checkers.anomaly import Anomaly, AnomalyKind, gather_anomalies, make_anomaly
from capgame.checkers.contracts import CONTRACTS, DATA_LOSS_KINDS, NO_LOST_WRITES
from capgame.checkers.events import had_no_effect
from capgame.checkers.final_state import FinalState, FinalValues, Promotions, is_disagreement
from capgame.checkers.history.events import History
from capgame.checkers.history.operation import FAIL, OK, Completion, Operation
from capgame.checkers.messages import phrases, timed_text
from capgame.checkers.online import OnlineChecker
from capgame.checkers.registers.staleness import outdates
from capgame.checkers.split_brain import SplitBrainChecker
from capgame.game.events import AnomalyCharged, EventLog, RequestFailed
from capgame.game.ledger.entries import Ledger, StrategyReport
from capgame.game.ledger.final import close_ledger
from capgame.game.ledger.records import ClusterRecords, Copies, build_records
from capgame.game.ledger.seats import allows_overbooking, refund_anomaly
from capgame.game.scoring.budgets import DECIMAL_CONTEXT, ZERO
from capgame.game.scoring.meters import Meters
from capgame.game.scoring.models import create_checker
from capgame.game.scoring.prices import price_of
from capgame.game.scoring.refusals import is_stale_token
from capgame.game.scoring.waiver import HarmedUpdate, find_waivers
from capgame.i18n import Reason, ReasonCode
from capgame.sim.requests import Ok
from capgame.sim.timeline import Timeline
from capgame.sim.workloads.base import OUTDATED_READ_KINDS, Workload
from capgame.values.sequential import CONDITIONAL_UPDATES, READ, READ_OPERATIONS

STALE_TOKEN_LOG_INTERVAL_US = 5_000_000  # log at most one stale-token refusal per group in this period
# Anomalies in which acknowledged data is on no replica. Unlike `DATA_LOSS_KINDS`, this excludes diverged replicas.
MISSING_DATA_KINDS = (AnomalyKind.LOST_WRITE, AnomalyKind.LOST_ADD, AnomalyKind.LOST_SEAT, AnomalyKind.MONEY_LOST)
# Anomalies that stay in the data, so that later reads show them too.
LASTING_KINDS = (
    *MISSING_DATA_KINDS,
    *CONTRACTS["money-conserved"],
    AnomalyKind.DOUBLE_ADD,
    AnomalyKind.RESURRECTED_ITEM,
)
REVEALED_KINDS = (*LASTING_KINDS, AnomalyKind.OVERSOLD)  # a read can show these before the final check finds them
# Charges that don't say that an answer or a replica's data was wrong.
KINDS_WITHOUT_WRONG_DATA = (AnomalyKind.REFUND, AnomalyKind.NO_SEAT, AnomalyKind.SPLIT_BRAIN)

OVERDRAFT_UNIT = 100  # an overdraft is charged once per this amount, rounded up

Symptom = tuple[str, AnomalyKind]  # a key, and what a read of it shows


@dataclass(frozen=True, slots=True)
class Charge:
    """An anomaly and what it cost."""

    anomaly: Anomaly
    price: Decimal
    refunded: bool = False  # waived in full (rule 4), so its price is 0; unrelated to the refund of a ticket
    replaces: Decimal = ZERO  # how much of `price` was paid before: by the operation's earlier charge or waived reads


@dataclass(slots=True)
class Judge:
    """Records and checks the operations of one service."""

    timeline: Timeline
    workload: Workload
    model: str  # the consistency model, such as "linearizable"
    meters: Meters
    prices: Mapping[str, Decimal]
    explain: Callable[[str, int], str]  # (node, time) -> the likely cause of a wrong answer, or ""
    log: EventLog
    history: History = field(default_factory=History)
    charges: list[Charge] = field(default_factory=list)
    answered: int = 0
    served_by: dict[tuple[str, int], int] = field(default_factory=dict)  # (node, second) -> answers served
    split_brain: SplitBrainChecker | None = None  # only in a level that forbids or prices split brain
    ticket_refunds: dict[int, int] = field(default_factory=dict)  # the operator's cancellations -> their sales, by id
    ledger: Ledger = field(default_factory=Ledger)  # empty until the final check
    missed_newer_version: set[int] = field(default_factory=set)  # ids of charged reads, by the protocol's order
    _checker: OnlineChecker = field(init=False)
    _prices_declines: bool = field(init=False)  # whether the level has a price for `false-decline`
    _charges_by_operation: dict[int, list[int]] = field(default_factory=dict, init=False)  # indexes in `charges`
    # By the id of an operation that is still open: the dearest charge for its steps so far.
    _deferred_charges: dict[int, tuple[Anomaly, Decimal]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        contracts = self.meters.tally.contracts
        self._prices_declines = AnomalyKind.FALSE_DECLINE in self.prices
        self._checker = create_checker(self.workload, self.model, self.prices, contracts, self.explain)

    @property
    def free_declines(self) -> list[Anomaly]:
        """The customers who were turned away on stale data, where the model allows it and the level sets no price."""
        return getattr(self._checker, "stale_declines", [])

    @property
    def distinct_charges(self) -> list[Charge]:
        """The charges that a result lists. A waived read of an impossible total is the same anomaly as its update."""
        return [charge for charge in self.charges if not (charge.refunded and charge.anomaly.kind in REVEALED_KINDS)]

    @property
    def standing_charges(self) -> list[Charge]:
        """The charges that were not waived. Every count of wrong answers that a player sees is of these."""
        return [charge for charge in self.charges if not charge.refunded]

    @property
    def counts_seats(self) -> bool:
        """Whether the level charges for a sale that ends without a seat."""
        return AnomalyKind.NO_SEAT in self.prices

    def expect_refund(self, sale: Operation) -> None:
        """Mark the next operation to be invoked as the operator's refund of `sale`."""
        self.ticket_refunds[len(self.history.operations) + 1] = sale.id

    def replace_checker(self, checker: OnlineChecker) -> None:
        """Use another checker for the same model. Call this before the first operation."""
        assert not self.history.operations, "the new checker would miss operations"
        self._checker = checker

    def invoke(self, op: Operation) -> None:
        """Record an operation that is about to be sent."""
        self.history.invoke(op)
        self._checker.invoke(op)
        if not op.part_of and op.id not in self.ticket_refunds:  # steps and refunds don't count towards uptime
            self.meters.invoked(op)

    def complete(self, op: Operation, completion: Completion, answer: Ok, why: str) -> None:
        """Record an operation's completion, and charge any anomaly that it reveals."""
        now = self.timeline.now
        if answer.no and op.f not in CONDITIONAL_UPDATES:  # only those may be declined, as "sold-out" for example
            completion = FAIL
            why = Reason(ReasonCode.CANNOT_DECLINE, f=op.f, no=str(answer.no))
            answer = Ok(None, answer.node)
        is_read = completion is OK and op.f in READ_OPERATIONS
        value = self._read_result(op, answer.value) if is_read else answer.value
        self.history.complete(op, completion, now, value, answer.node or None, why, answer.no)
        if not op.part_of and op.id not in self.ticket_refunds:
            self._count_completion(op, why, now)

        if op.id in self._deferred_charges:
            self._charge(*self._deferred_charges.pop(op.id))
        anomaly = self._checker.complete(op)
        if self.split_brain is not None and (split := self.split_brain.complete(op)):
            self._charge_dearest(split)
        if is_read and value is None:
            anomaly = self._malformed_read_anomaly(op, answer.value)
        if self._prices_declines:
            anomaly = self._as_false_decline(anomaly)
        if op.id in self.ticket_refunds and not had_no_effect(op):
            self._charge_on_top(refund_anomaly(op))
        elif anomaly is not None:
            for part in anomaly.split():
                self._charge_dearest(part)

    def _read_result(self, read: Operation, value: object) -> object:
        """Return the value to record for a read, or None if it has the wrong type. The checkers skip None."""
        spec = self.workload.sequential
        if value is None and read.f == READ and spec.is_read_result(spec.initial):
            return spec.initial  # "nothing here", which is right for a register or counter that nobody has updated
        return value if spec.is_read_result(value) else None

    def _malformed_read_anomaly(self, read: Operation, value: object) -> Anomaly:
        who = phrases.session_name(read)
        when = phrases.from_node(read)
        kind = self.workload.id
        message = timed_text.tr("judge.malformed-read", who=who, value=repr(value), key=read.key, when=when, kind=kind)
        return make_anomaly(AnomalyKind.PHANTOM_READ, message, read)

    def _as_false_decline(self, anomaly: Anomaly | None) -> Anomaly | None:
        """Return a `false-decline` if the latest answer declined a customer on stale data, and otherwise `anomaly`.

        A model that forbids such an answer reports a stale read. One that allows it puts it in `free_declines`.
        """
        if anomaly is None and self.free_declines:
            anomaly = self.free_declines.pop()
        if anomaly and anomaly.others:
            return gather_anomalies(*map(self._as_false_decline, anomaly.split()))
        if anomaly and anomaly.kind is AnomalyKind.STALE_READ and self._parent_operation(anomaly.operations[0]).no:
            return replace(anomaly, kind=AnomalyKind.FALSE_DECLINE, also=())
        return anomaly

    def _count_completion(self, op: Operation, why: str, now: int) -> None:
        """Pass a completed request to the workload and the meters, and log its reason for failing if that is new."""
        if op.completion is OK:
            self._count_answer(op, now)
        if why:
            # Each stale-token reason contains different numbers, so deduplicate those by time.
            topic = f"token {now // STALE_TOKEN_LOG_INTERVAL_US}" if is_stale_token(why) else why
            if self.log.is_first(f"{op.group}: {topic}"):
                self.log.emit(RequestFailed(now, op.group, why))
        self.workload.completed(op)
        self.meters.completed(op)

    def _count_answer(self, op: Operation, now: int) -> None:
        self.answered += 1
        if op.node is not None:
            key = (op.node, now // 1_000_000)
            self.served_by[key] = self.served_by.get(key, 0) + 1

    def _charge_dearest(self, anomaly: Anomaly) -> None:
        """Charge for the dearest of the anomaly's harms, and break the contracts against any of them."""
        harms = self._chargeable_harms(anomaly)
        if not harms:
            return
        dearest = anomaly
        if anomaly.also:
            dearest = max(harms, key=lambda harm: (self._price(harm), self._is_forbidden(harm)))
            dearest = replace(dearest, also=tuple(harm for harm in harms if harm is not dearest))
        self._charge(dearest, self._price(dearest))

    def _chargeable_harms(self, anomaly: Anomaly) -> list[Anomaly]:
        """Return the anomaly's harms, except a sale beyond the seats in a level that allows overbooking."""
        if allows_overbooking(self.prices, self.meters.tally.contracts):
            return [harm for harm in anomaly.harms if harm.kind is not AnomalyKind.OVERSOLD]
        return list(anomaly.harms)

    def _is_forbidden(self, harm: Anomaly) -> bool:
        """Return whether the harm's kind breaks one of the level's contracts."""
        return any(harm.kind in CONTRACTS[name] for name in self.meters.tally.contracts)

    def _charge(self, anomaly: Anomaly, price: Decimal) -> None:
        """Charge an anomaly to the operation that it blames, and mark the contracts that it breaks.

        If that operation is still open, keep only its dearest anomaly, to be charged when it completes.
        """
        op = self._parent_operation(anomaly.operations[0])
        if self.meters.is_open(op):
            if op.id not in self._deferred_charges or price > self._deferred_charges[op.id][1]:
                self._deferred_charges[op.id] = anomaly, price
            return
        self._break_contracts(anomaly)
        if self.meters.is_charged(op):
            self._charge_again(op, anomaly, price)
            return
        self._append(op, Charge(anomaly, price))
        self.meters.charged(op, price)

    def _charge_again(self, op: Operation, anomaly: Anomaly, price: Decimal) -> None:
        """Add an anomaly to an operation that is already charged, so that it pays only the highest price (rule 2).

        A loss is listed once. Another anomaly is listed only if it costs more, or is the first to break a contract.
        """
        reader = self.workload.reader
        earlier = {index: self.charges[index] for index in self._charges_by_operation.get(op.id, ())}
        paid = sum((charge.price for charge in earlier.values()), ZERO)
        if reader.is_missing(anomaly, op):
            should_list = not any(reader.is_missing(charge.anomaly, op) for charge in earlier.values())
        else:
            broke_contract = any(self._is_forbidden(charge.anomaly) for charge in earlier.values())
            should_list = price > paid or (self._is_forbidden(anomaly) and not broke_contract)
        if not should_list:
            return
        if price >= paid:
            for index, charge in earlier.items():
                self.charges[index] = replace(charge, price=ZERO)
            self._append(op, Charge(anomaly, price, replaces=paid))
        else:
            self._append(op, Charge(anomaly, ZERO))
        self.meters.spend(op, max(ZERO, DECIMAL_CONTEXT.subtract(price, paid)))

    def _append(self, op: Operation, charge: Charge) -> None:
        """List a charge under its operation, and log it if it is the first of its kind for that client group."""
        self._charges_by_operation.setdefault(op.id, []).append(len(self.charges))
        self.charges.append(charge)
        self._note_wronged(op, charge)
        self._note_missed_version(charge.anomaly)
        if self.log.is_first(f"{op.group} {charge.anomaly.kind}"):
            self.log.emit(AnomalyCharged(self.timeline.now, charge.anomaly))

    def _note_missed_version(self, anomaly: Anomaly) -> None:
        """Note whether a blamed read missed a newer version. Ask now, since a later `tune` may change their order."""
        order = self.workload.write_order
        blamed, *proof = (self.history.operations[op_id - 1] for op_id in anomaly.operations)
        if order is None or blamed.f != READ:
            return
        cited = [part for op in proof for part in self.workload.register_operations(op)]
        for read in self.workload.register_operations(blamed):
            if any(outdates(order, op.value, read) for op in cited):
                self.missed_newer_version.add(blamed.id)

    def _charge_on_top(self, anomaly: Anomaly) -> None:
        """Charge an anomaly's full price, whatever else its operation costs (rule 5)."""
        charge = Charge(anomaly, self._price(anomaly))
        op = self._parent_operation(anomaly.operations[0])
        self.charges.append(charge)
        self.meters.spend(op, charge.price)
        self._note_wronged(op, charge)

    def _note_wronged(self, op: Operation, charge: Charge) -> None:
        """File a charged operation on the timeline. A refund wrongs the customer who bought the ticket."""
        if not (charge.price or self._is_forbidden(charge.anomaly)):  # the timeline leaves out what the meter does
            return
        if op.id in self.ticket_refunds:
            op = self._parent_operation(self.ticket_refunds[op.id])
        self.meters.outcomes.note_wrong(op)

    def contracts_against(self, anomaly: Anomaly) -> list[str]:
        """Return the contracts that an anomaly breaks, whether or not the level has them."""
        loss = self._loss_kind(anomaly)
        harms = {loss, *(harm.kind for harm in anomaly.harms)}
        broken = {name for name, kinds in CONTRACTS.items() if not harms.isdisjoint(kinds)}
        if loss is not None:
            broken.add(NO_LOST_WRITES)
        elif harms.isdisjoint(DATA_LOSS_KINDS):  # money can go missing although every acknowledged update is kept
            broken.discard(NO_LOST_WRITES)
        return [name for name in CONTRACTS if name in broken]

    def _loss_kind(self, anomaly: Anomaly) -> AnomalyKind | None:
        """Return the kind for a loss of the blamed update, such as `lost-add`; None unless it is lost or diverged."""
        op = self._parent_operation(anomaly.operations[0])
        reader = self.workload.reader
        return reader.loss_kind(op, anomaly.key) if reader.is_missing(anomaly, op) else None

    def _break_contracts(self, anomaly: Anomaly) -> None:
        if not self.meters.tally.contracts:
            return
        for contract in self.contracts_against(anomaly):
            self.meters.tally.break_contract(contract)

    def _parent_operation(self, op_id: int) -> Operation:
        """Return the operation with this id or, if that is a step of a larger one, the larger one."""
        op = self.history.operations[op_id - 1]
        return self.history.operations[op.part_of - 1] if op.part_of else op

    @property
    def offered(self) -> list[Operation]:
        """The operations that clients requested, without their individual steps."""
        return [op for op in self.history.operations if not op.part_of and op.id not in self.ticket_refunds]

    def customer_group(self, op: Operation) -> str:
        """Return the group whose customer an operation is for. A refund is for the buyer, wherever it was sent from."""
        return self.history.operations[self.ticket_refunds.get(op.id, op.id) - 1].group

    def audit(self, finals: FinalValues, promotions: Promotions) -> None:
        """Charge for acknowledged data that is missing from `finals`, without ending the run."""
        reader = self.workload.reader
        operations = self.history.operations
        run = FinalState(operations, finals, promotions, self.timeline.now, self.explain)
        records = build_records(reader, operations, Copies(reader.split(finals)), promotions)
        losses = [anomaly for anomaly in self.workload.finish(run) if anomaly.kind in DATA_LOSS_KINDS]
        self.ledger = close_ledger(reader, run, records, lambda _: losses)
        self._charge_ledger()

    def close(self, records: ClusterRecords, promotions: Promotions, report: StrategyReport) -> None:
        """Make the final check: close the ledger on the replicas' `records`, and charge for what it finds."""
        self.meters.close()
        for op_id in list(self._deferred_charges):
            self._charge(*self._deferred_charges.pop(op_id))
        at, _ = self.timeline.recorded
        run = FinalState(self.history.operations, {}, promotions, at, self.explain)
        self.ledger = close_ledger(
            self.workload.reader,
            run,
            records,
            self.workload.finish,
            report=report,
            refunds=self.ticket_refunds,
            counts_seats=self.counts_seats,
        )
        self._charge_ledger()
        if self.model == "linearizable":
            self._charge_unexplained(run)

    def _charge_unexplained(self, run: FinalState) -> None:
        """Charge one wrong answer for each key that has no anomaly yet, but that a search shows to be wrong."""
        anomalies = [charge.anomaly for charge in self.charges if charge.anomaly.kind not in KINDS_WITHOUT_WRONG_DATA]
        overbooks = allows_overbooking(self.prices, self.meters.tally.contracts)
        refunds = self.ticket_refunds
        for anomaly in self.workload.unexplained_answers(run, anomalies, allows_overbooking=overbooks, refunds=refunds):
            is_false_decline = self._prices_declines and self._parent_operation(anomaly.operations[0]).no
            self._charge_dearest(replace(anomaly, kind=AnomalyKind.FALSE_DECLINE) if is_false_decline else anomaly)

    def _charge_ledger(self) -> None:
        """Charge the ledger's anomalies, and waive the reads that those charges cover."""
        first_added = len(self.charges)
        revealing_reads = self._revealing_reads()
        for anomaly in self.ledger.anomalies:
            charges_before = len(self.charges)
            self._charge_final(anomaly)
            if len(self.charges) == charges_before:
                continue
            for symptom in dict.fromkeys(map(_symptom, anomaly.harms)):
                if revealing_reads[symptom]:
                    self._waive_revealing_read(revealing_reads[symptom].pop(), charges_before)
        for anomaly in self.ledger.hidden:
            self._charge_final(anomaly)
        self._waive_reads(range(first_added, len(self.charges)))

    def _revealing_reads(self) -> defaultdict[Symptom, list[int]]:
        """Return the indexes of the charges for reads that showed a lasting harm. Each stands for one such harm."""
        indexes = defaultdict[Symptom, list[int]](list)
        for index, charge in enumerate(self.charges):
            op = self._parent_operation(charge.anomaly.operations[0])
            if charge.anomaly.kind in REVEALED_KINDS and op.f in READ_OPERATIONS and not charge.refunded:
                indexes[_symptom(charge.anomaly)].append(index)
        return indexes

    def _waive_revealing_read(self, read_index: int, update_index: int) -> None:
        """Waive a read's charge, up to what the charge for the harm that it showed has added (rule 4)."""
        update_charge = self.charges[update_index]
        added = DECIMAL_CONTEXT.subtract(update_charge.price, update_charge.replaces)
        if amount := min(added, self.charges[read_index].price):
            self._waive(read_index, update_index, amount)

    def _charge_final(self, anomaly: Anomaly) -> None:
        if anomaly.kind is AnomalyKind.NO_SEAT:
            self._charge_no_seat(anomaly)
        else:
            self._charge_dearest(anomaly)

    def _charge_no_seat(self, anomaly: Anomaly) -> None:
        """Charge for a sale that ends without a seat (rule 5). If it is missing too, only the dearer fate costs."""
        sale = self._parent_operation(anomaly.operations[0])
        if sale.id not in self.ledger.missing:
            self._charge_on_top(anomaly)
            return
        price = self._price_with_overselling(anomaly)
        if price > sum(charge.price for charge in self._charges_of(sale.id)):
            self._charge(anomaly, price)
        else:
            self._append(sale, Charge(anomaly, ZERO))

    def _price_with_overselling(self, no_seat: Anomaly) -> Decimal:
        """Return what a sale without a seat would cost if every replica had kept it."""
        sale_id = no_seat.operations[0]
        others = [charge.anomaly for charge in self._charges_of(sale_id)]
        others += [hidden for hidden in self.ledger.hidden if hidden.operations[0] == sale_id]
        kinds = {harm.kind for other in others for harm in self._chargeable_harms(other)}
        price = self._price(no_seat)
        if AnomalyKind.OVERSOLD in kinds:
            return DECIMAL_CONTEXT.add(price, price_of(self.prices, AnomalyKind.OVERSOLD))
        return price

    def _charges_of(self, op_id: int) -> list[Charge]:
        return [self.charges[index] for index in self._charges_by_operation.get(op_id, ())]

    def _waive_reads(self, added: range) -> None:
        """Waive the charges for outdated reads that the final check's charges, at the indexes `added`, cover."""
        index_by_read = {
            charge.anomaly.operations[0]: index
            for index, charge in enumerate(self.charges)
            if charge.price and charge.anomaly.kind in OUTDATED_READ_KINDS
        }
        if not index_by_read:
            return
        harmed = {index: update for index in added if (update := self._harmed_update(self.charges[index]))}
        if not harmed:
            return
        prices = {op_id: self.charges[index].price for op_id, index in index_by_read.items()}
        for op_id, update_index, amount in find_waivers(self.workload.reader, self.history.operations, prices, harmed):
            self._waive(index_by_read[op_id], update_index, amount)

    def _waive(self, read_index: int, update_index: int, amount: Decimal) -> None:
        """Take an amount off a read's charge, because an update's charge covers it."""
        read_charge = self.charges[read_index]
        update_charge = self.charges[update_index]
        replaces = DECIMAL_CONTEXT.add(update_charge.replaces, amount)
        still_due = DECIMAL_CONTEXT.subtract(read_charge.price, amount)
        self.charges[update_index] = replace(update_charge, replaces=replaces)
        self.charges[read_index] = replace(read_charge, price=still_due or ZERO, refunded=not still_due)
        read = self._parent_operation(read_charge.anomaly.operations[0])
        self.meters.waive(read, amount, is_whole=not still_due)
        if all(charge.refunded for charge in self._charges_of(read.id)):
            self.meters.outcomes.note_waived(read)

    def _harmed_update(self, charge: Charge) -> HarmedUpdate | None:
        """Return the update that a final charge blames, with the amount that may go towards waiving reads.

        Return None if it is not a lost, doubled or diverged update, or if the charge adds nothing to its cost.
        """
        anomaly = charge.anomaly
        reader = self.workload.reader
        update = self._parent_operation(anomaly.operations[0])
        if anomaly.kind not in (*LASTING_KINDS, AnomalyKind.DIVERGED_WRITE) or update.f in READ_OPERATIONS:
            return None
        amount = DECIMAL_CONTEXT.subtract(charge.price, charge.replaces)
        if self.counts_seats and self._loss_kind(anomaly) is AnomalyKind.LOST_SEAT:
            # A lost sale frees a seat, which can spare another buyer a `no-seat` charge. Only the rest of its price is
            # sure to raise the total, so waiving more could make it pay to lose a sale.
            amount = DECIMAL_CONTEXT.subtract(amount, self.prices[AnomalyKind.NO_SEAT])
        keys = reader.spec.keys(update.f, update.key, update.value)
        is_doubled = anomaly.kind not in DATA_LOSS_KINDS and not reader.is_missing(anomaly, update)
        key = anomaly.key if anomaly.key in keys else keys[0]
        return HarmedUpdate(update, key, is_doubled, amount) if amount > 0 else None

    def _price(self, anomaly: Anomaly) -> Decimal:
        """Return the level's price for an anomaly. An overdraft costs that for each `OVERDRAFT_UNIT`, rounded up."""
        if anomaly.kind is AnomalyKind.DIVERGED_WRITE:
            loss = self._loss_kind(anomaly)
            price = price_of(self.prices, anomaly.kind, loss)
            if loss is None or is_disagreement(anomaly):
                return price
            return max(price, price_of(self.prices, loss))  # it diverged, and was then lost
        price = price_of(self.prices, anomaly.kind)
        if anomaly.kind is AnomalyKind.OVERDRAFT:
            price *= -(-anomaly.amount // OVERDRAFT_UNIT)
        return price


def _symptom(harm: Anomaly) -> Symptom:
    """Return how a harm looks to a read, which can't tell a debit that was applied twice from other missing money."""
    if harm.kind is AnomalyKind.DOUBLE_CHARGE:
        return harm.key, AnomalyKind.MONEY_LOST
    return harm.key, harm.kind
