"""The box office: `reserve` a ticket, `cancel` it, and `list` the reserved ones. Each event has limited seats.

A history is valid if each of these holds:

1. No more tickets are reserved at once than there are seats, and no ticket twice (`seats.py`). In a recorded history,
   the reservations that a list or a "sold out" proves count too (`proven_sales.py`, `numeric/overdrafts.py`).
2. Each ticket is a linearizable flag that a reservation sets and a cancellation clears. A list reads all flags, and a
   cancellation reads one (`sets/flags.py`).
3. "sold out" is returned only if all seats may have been taken during the request (a necessary condition).

The limit is the `seats` parameter; without it, a "sold out" can't be judged. Online, reserving a cancelled
ticket again leaves its key undecided. In a recorded history each sale is checked (`resales.py`).

    a reservation with no seat left; a list with too many tickets, or one twice     oversold
    a list or cancellation that misses an acknowledged reservation                  stale-read
    a list or cancellation of a ticket that was never reserved, or was refused      phantom-read
    a list or cancellation of a ticket that was already cancelled or seen gone      stale-read
    a "sold out" with too few reservations, or that misses a cancellation           phantom-read, stale-read

An outdated list is only stale; a seat counts as lost at the end of the run (`tickets_final_state.py`). A false "sold
out" asserts a state just as a read does, so a replica that is only locally full should refuse the request instead.

Complexity: that of a set for a list, otherwise O(1) amortized; see `numeric/ledger.py` for updates that fail.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator, Sequence
from dataclasses import replace

from capgame.checkers.anomaly import Anomaly, AnomalyKind, combine_anomalies, make_anomaly
from capgame.checkers.budget import CheckBudget, unlimited_budget
from capgame.checkers.events import group_by_key, had_no_effect, iter_events, precedes, took_effect
from capgame.checkers.history.operation import FAIL, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases
from capgame.checkers.messages.phrases import NodeContext, no_context
from capgame.checkers.messages.timed_text import punctuate, tr
from capgame.checkers.numeric.overdrafts import ProvenOverdraft, ShownSum, find_proven_overdrafts
from capgame.checkers.online import run_online_checker
from capgame.checkers.reservations.proven_sales import proven_updates
from capgame.checkers.reservations.resales import LIST_OPERATIONS, distinguish_resales
from capgame.checkers.reservations.seats import SeatTracker
from capgame.checkers.sets.flags import ElementViolation, SetElement, SetFlags, ViolationKind
from capgame.checkers.sets.messages import describe_evidence, describe_membership, first_duplicate
from capgame.checkers.specs.coverage import operations_named
from capgame.checkers.specs.guesses import Recheck
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.specs.object_types import ANY_TYPE, ELEMENTS, WHOLE_NUMBER, ObjectType
from capgame.checkers.verdict import CheckResult, Verdict, with_explained_anomalies
from capgame.errors import Undecided
from capgame.i18n import tr_lazy
from capgame.values.sequential import ABSENT, CANCEL, LIST, RESERVE, SOLD_OUT

ANOMALY_KIND_BY_VIOLATION = {
    ViolationKind.PHANTOM: AnomalyKind.PHANTOM_READ,
    ViolationKind.MISSING: AnomalyKind.STALE_READ,
    ViolationKind.REAPPEARED: AnomalyKind.STALE_READ,
}
UNLIMITED_SEATS = sys.maxsize


class BoxOfficeState:
    """The checker's state for one key."""

    __slots__ = ("cancelled", "forgiven", "last_sale", "overfull", "seats", "shelf", "twice")

    def __init__(self, seats: int, budget: CheckBudget) -> None:
        self.shelf = SetFlags()
        self.seats = SeatTracker(seats, budget, keeps_excess=True)
        self.twice: dict[int, Operation] = {}  # by id: repeated reservations of a ticket, which may each take a seat
        self.cancelled: dict[SetElement, Operation] = {}
        self.last_sale: Operation | None = None  # the latest reservation that found a seat
        self.overfull: set[SetElement] = set()  # a list that was blamed for a reservation which is still pending
        self.forgiven = 0  # oversold seats that were already reported; a list may show them


class TicketsChecker:
    """An online checker for box offices with `seats` seats per event.

    With `stale_lists`, a list may be out of date, which is much cheaper to check.
    """

    def __init__(
        self,
        seats: int = UNLIMITED_SEATS,
        context: NodeContext = no_context,
        budget: CheckBudget | None = None,
        *,
        stale_lists: bool = False,
    ) -> None:
        self._stale_lists = stale_lists
        self.unjudged: dict[str, str] = {}
        self._limit = seats
        self._context = context
        self._budget = budget or unlimited_budget()
        self._events: dict[str, BoxOfficeState] = {}

    def invoke(self, op: Operation) -> None:
        event = self._event(op.key)
        if op.f == RESERVE:
            event.seats.invoke_query(op)
            if event.seats.invoke_acquire(op, op.value):
                event.shelf.invoke_add(op, op.value)
            else:
                event.twice[op.id] = op
        elif op.f == CANCEL:
            event.shelf.invoke_remove(op, op.value)
            event.seats.invoke_release(op, op.value)
        elif op.f not in LIST_OPERATIONS:
            raise Undecided(tr("checkers.tickets-foreign", f=op.f, reserve=RESERVE, cancel=CANCEL, list=LIST))

    def complete(self, op: Operation) -> Anomaly | None:
        if op.key in self.unjudged:
            return None
        event = self._event(op.key)
        if op.f in LIST_OPERATIONS:
            return self._check_list(op, event) if took_effect(op) and op.value is not None else None
        if op.f == CANCEL:
            return self._complete_cancel(op, event)
        return self._complete_repeat(op, event) if op.id in event.twice else self._complete_reserve(op, event)

    def _event(self, key: str) -> BoxOfficeState:
        event = self._events.get(key)
        if event is None:
            event = self._events[key] = BoxOfficeState(self._limit, self._budget)
        return event

    def _complete_reserve(self, op: Operation, event: BoxOfficeState) -> Anomaly | None:
        possible = event.seats.possibly_held(op) + len(event.twice)
        if took_effect(op):
            event.shelf.confirm_add(op, op.value)
            if not event.seats.confirm_acquire(op, op.value):
                event.last_sale = op
                return None
            if op.value in event.overfull:
                event.overfull.clear()
                return None
            event.forgiven += 1
            last = event.last_sale
            return self._oversold_anomaly(op, last if last and event.seats.is_certainly_held(last.value) else None)
        if not had_no_effect(op):
            event.seats.complete_unknown(op)
            return None
        violation = event.shelf.fail_add(op, op.value)
        broken = event.seats.fail_acquire(op, op.value)
        if op.no and possible - 1 < self._limit:
            return self._false_sold_out_anomaly(op, possible - 1)
        if op.no:
            event.seats.accept_full(op, possible - 1)
        if violation:
            return self._violation_anomaly(violation, op.ended)
        return self._false_sold_out_anomaly(broken[0].op, self._limit - 1, op) if broken else None

    def _complete_repeat(self, op: Operation, event: BoxOfficeState) -> Anomaly | None:
        """Complete a reservation of a ticket that another operation had already requested."""
        possible = event.seats.possibly_held(op) + len(event.twice) - 1  # not counting this reservation
        if had_no_effect(op):
            del event.twice[op.id]
            if op.no and possible < self._limit:
                return self._false_sold_out_anomaly(op, possible)
            if op.no:
                event.seats.accept_full(op, possible)
            return None
        if took_effect(op) and event.seats.is_certainly_held(op.value):
            first = event.shelf.flags[op.value].add
            assert first is not None
            why = tr("judge.ticket-given", who=phrases.session_name(first), when=phrases.by_node(first))
            return self._anomaly(AnomalyKind.OVERSOLD, punctuate("{}, {}", _describe_reservation(op), why), op, first)
        self.unjudged[op.key] = tr("checkers.tickets-twice", value=op.value, key=op.key or tr("judge.the-event"))
        return None

    def _oversold_anomaly(self, op: Operation, last: Operation | None) -> Anomaly:
        why = tr("judge.no-seat", count=self._limit)
        if last is not None:
            why = punctuate(
                "{}: {}", why, tr("judge.last-seat", who=phrases.session_name(last), when=phrases.by_node(last))
            )
        evidence = phrases.drop_none([last])
        return self._anomaly(AnomalyKind.OVERSOLD, punctuate("{}, {}", _describe_reservation(op), why), op, *evidence)

    def _false_sold_out_anomaly(self, op: Operation, possible: int, refused: Operation | None = None) -> Anomaly:
        stale = len(self._event(op.key).shelf.added) >= self._limit  # a replica may have missed every cancellation
        why = tr("judge.seats-free", taken=possible, seats=format_seats(self._limit))
        if refused is not None:
            why = punctuate("{}: {}", why, phrases.then_refused(refused, phrases.update_as_noun(refused)))
        message = tr(
            "judge.was-told",
            who=phrases.session_name(op),
            no=op.no,
            key=op.key or tr("judge.the-event"),
            when=phrases.from_node(op),
            why=why,
        )
        kind = AnomalyKind.STALE_READ if stale else AnomalyKind.PHANTOM_READ
        return self._anomaly(kind, message, op, *phrases.drop_none([refused]), at=refused.ended if refused else None)

    def _complete_cancel(self, op: Operation, event: BoxOfficeState) -> Anomaly | None:
        if took_effect(op):
            return self._confirm_cancel(op, event)
        if not had_no_effect(op):
            event.seats.complete_unknown(op)
            return None
        violation = event.shelf.fail_remove(op, op.value)
        broken = event.seats.fail_release(op, op.value)
        absent = event.shelf.observe_absent(op, op.value) if op.no == ABSENT else None
        if absent and self._stale_lists and not _was_confirmed(event.shelf.flags[op.value].add, op):
            absent = None  # only a list of any age has shown the ticket
        if absent or violation:
            return self._violation_anomaly(absent or violation, op.ended)
        if not broken:
            return None
        why = tr("judge.cancellation-refused", ticket=op.value, when=phrases.by_node(op))
        blamed = broken[0].op
        message = punctuate("{}, {}", _describe_reservation(blamed), why)
        return self._anomaly(AnomalyKind.OVERSOLD, message, blamed, op, at=op.ended)

    def _confirm_cancel(self, op: Operation, event: BoxOfficeState) -> Anomaly | None:
        """Complete an acknowledged cancellation, which asserts that the ticket was there.

        If it is blamed, it may or may not have freed the seat.
        """
        before = event.cancelled.get(op.value)
        violation = (
            ElementViolation(ViolationKind.REAPPEARED, op.value, op, before)
            if before
            else event.shelf.observe_present(op, op.value)
        )
        if violation:
            event.seats.complete_unknown(op)
            return self._violation_anomaly(violation, op.ended)
        event.cancelled[op.value] = op
        event.shelf.confirm_remove(op, op.value, was_present=True)
        event.seats.confirm_release(op, op.value)
        return None

    def _check_list(self, op: Operation, event: BoxOfficeState) -> Anomaly | None:
        """Return the anomaly of a read of the sold tickets, if it has duplicates, too many, or the wrong ones."""
        if not isinstance(op.value, tuple):
            return self._anomaly(
                AnomalyKind.PHANTOM_READ, tr("judge.no-list", answer=_describe_listing(op), value=op.value), op
            )
        self._budget.step(len(op.value) // 16)
        shown = set(op.value)
        if len(shown) < len(op.value):
            return self._anomaly(
                AnomalyKind.OVERSOLD,
                tr("judge.twice", answer=_describe_listing(op), element=first_duplicate(op.value)),
                op,
            )
        if len(shown) > self._limit + event.forgiven:
            event.forgiven, event.overfull = len(shown) - self._limit, shown
            message = tr(
                "judge.too-many-listed", answer=_describe_listing(op), count=len(shown), seats=format_seats(self._limit)
            )
            oversold = self._anomaly(AnomalyKind.OVERSOLD, message, op)
            outdated = None if self._stale_lists else event.shelf.find_outdated(op, shown)
            if outdated is None:
                return oversold
            return combine_anomalies(oversold, self._violation_anomaly(outdated, op.ended))
        observe = event.shelf.observe_stale_view if self._stale_lists else event.shelf.observe_view
        violation = observe(op, shown)
        return self._violation_anomaly(violation, op.ended) if violation else None

    def _violation_anomaly(self, violation: ElementViolation | None, at: int | None) -> Anomaly:
        assert violation is not None
        violation_kind, ticket, blamed, evidence = violation
        why = describe_evidence(violation, "judge.never-reserved")
        if blamed.f == CANCEL:
            answer = "judge.cancelled" if violation_kind is not ViolationKind.MISSING else "judge.told-absent"
            message = tr(
                answer,
                who=phrases.session_name(blamed),
                ticket=ticket,
                key=blamed.key or tr("judge.the-event"),
                when=phrases.from_node(blamed),
            )
        else:
            message = describe_membership(
                _describe_listing(blamed), str(ticket), there=violation_kind is not ViolationKind.MISSING
            )
        return self._anomaly(
            ANOMALY_KIND_BY_VIOLATION[violation_kind],
            phrases.although(message, why),
            blamed,
            *phrases.drop_none([evidence]),
            at=at,
        )

    def _anomaly(
        self, kind: AnomalyKind, message: str, blamed: Operation, *evidence: Operation, at: int | None = None
    ) -> Anomaly:
        return make_anomaly(kind, phrases.with_node_context(message, blamed, self._context), blamed, *evidence, at=at)


def _was_confirmed(sale: Operation | None, later: Operation) -> bool:
    return sale is not None and took_effect(sale) and precedes(sale, later)


def format_seats(number: int) -> str:
    return tr("judge.seats", count=number)


def _describe_reservation(op: Operation) -> str:
    key = tr("judge.named-event", key=op.key) if op.key else tr("judge.the-event")
    who = tr("judge.customer", name=phrases.session_name(op)) if op.group else phrases.session_name(op)
    return tr("judge.reserved", who=who, ticket=op.value, key=key, when=phrases.by_node(op))


def _describe_listing(op: Operation) -> str:
    return tr(
        "judge.listed", who=phrases.session_name(op), key=op.key or tr("judge.the-event"), when=phrases.from_node(op)
    )


def check_tickets(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    seats = seat_limit(recorded)
    operations = distinguish_resales(recorded.operations)
    if seats == UNLIMITED_SEATS:  # nothing shows whether a "sold out" was true
        operations = [replace(op, completion=FAIL, no="") if op.f == RESERVE and op.no else op for op in operations]
    result = run_online_checker(TicketsChecker(seats, budget=budget), replace(recorded, operations=operations), budget)
    if result.verdict is not Verdict.VALID or seats == UNLIMITED_SEATS:
        return result
    proofs = [
        *find_proven_overdrafts(operations, _seat_postings, _free_seats, seats),
        *_listed_excess(operations, seats),
    ]
    conclusion = tr("judge.were-oversold", seats=format_seats(seats))
    proof_by_key = {proof.key: proof for proof in proofs}
    anomalies = [proof.as_anomaly(AnomalyKind.OVERSOLD, conclusion) for proof in proof_by_key.values()]
    return with_explained_anomalies(result, anomalies)


def _seat_postings(op: Operation) -> list[tuple[str, int]]:
    return [(op.key, -1 if op.f == RESERVE else 1)]


def _free_seats(op: Operation) -> ShownSum | None:
    """Return what a "sold out" says. A list is no count, because each of its tickets is read separately."""
    return ShownSum(0, is_exact=False) if op.f == RESERVE else None


def _listed_excess(operations: Sequence[Operation], seats: int) -> Iterator[ProvenOverdraft]:
    """Yield, for each event, the first answer that proves more tickets to have been held at once than it has seats."""
    for key, key_operations in group_by_key(operations).items():
        tracker = SeatTracker(seats, unlimited_budget())
        for is_invocation, op in iter_events(proven_updates(key_operations)):
            if is_invocation and op.f == RESERVE:
                tracker.invoke_acquire(op, op.value)
            elif is_invocation:
                tracker.invoke_release(op, op.value)
            elif op.f == RESERVE and took_effect(op) and tracker.confirm_acquire(op, op.value):
                yield _excess_at(op.returned or 0, key, key_operations)
                break


def _excess_at(event: int, key: str, operations: Sequence[Operation]) -> ProvenOverdraft:
    answer = next(op for op in operations if op.returned == event)
    lists = [op for op in operations if op.f in LIST_OPERATIONS and took_effect(op) and precedes(op, answer)]
    return ProvenOverdraft(key, answer, 1, lists[-1] if lists else None)


def seats_doubt(recorded: RecordedHistory, verdict: Verdict, _recheck: Recheck) -> str:
    """Return why a valid verdict is a guess: a "sold out" shows that there is a limit, but none was given."""
    if verdict is not Verdict.VALID or "seats" in recorded.parameters:
        return ""
    return tr("checkers.no-seats") if any(op.f == RESERVE and op.no for op in recorded.operations) else ""


def seat_limit(recorded: RecordedHistory) -> int:
    seats: int = recorded.parameters.get("seats", UNLIMITED_SEATS)
    return seats


TICKETS_TYPE = ObjectType(
    "tickets",
    {"read": ELEMENTS, "list": ELEMENTS, "reserve": ANY_TYPE, "cancel": ANY_TYPE},
    {"seats": WHOLE_NUMBER},
)
TICKETS_MODEL = Model(
    id="tickets",
    title=tr_lazy("models.tickets"),
    definition=tr_lazy("models.tickets-definition"),
    paper="O'Neil, The Escrow Transactional Method, ACM TODS 11(4), 1986",
    complexity="that of a set, and O(operations open at once) for each update that fails",
    judge=check_tickets,
    things=(TICKETS_TYPE,),
    telling=operations_named("list", "read", "reserve", "cancel"),
    begins=InitialValueSpec.EMPTY,
    doubt=seats_doubt,
    declines={RESERVE: SOLD_OUT, CANCEL: ABSENT},
)
