"""A case's requests, answers and replica contents in the level's nouns.

Each data type has a subclass of `CaseWording`. Its messages are `case.SUBJECT-OPERATION-asks` for the sentence and
`-question` for the customer's box. Without nouns, `case.SUBJECT-thing` and `case.a-customer` are used.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import ClassVar

from capgame.analyses.account.harms import is_lost_after_diverging, is_only_unordered
from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.history.operation import OK, Operation
from capgame.game.service import Service
from capgame.i18n import capitalize, level_words, region_name, tr, tr_prose, tr_term
from capgame.levels.inflection import is_name, looks_plural, without_determiner
from capgame.values import sequential as spec
from capgame.values.sequential import READ_OPERATIONS, State
from capgame.views.case.selection import Case, is_overtaken_list
from capgame.views.case.sides import Side
from capgame.views.replica_pair import ReplicaBox
from capgame.views.wording.values import currency_sign, displayed_number, format_feed, format_value, value_subject


class CaseWording:
    """What the data types have in common. The subclasses know what the values mean."""

    subject: ClassVar[str]

    def __init__(self, service: Service, case: Case) -> None:
        self._service, self._case = service, case
        self._nouns = service.level.debrief.nouns

    def place(self, region: str) -> str:
        return tr_prose(self._nouns.places[region]) if region in self._nouns.places else region_name(region)

    def replica(self, side: Side) -> str:
        """Return a name such as "Europe's n3", or only "n3" if all nodes are in one region."""
        if len(side.nodes) > 1:
            return self.place(side.region)
        if len(dict.fromkeys(self._service.cluster.geography.nodes.values())) == 1:
            return side.node
        place = self.place(side.region)
        if looks_plural(place) and not is_name(place):  # "the dunes' n3", but "Paris's n3"
            return tr("case.replica-of-plural", place=place, node=side.nodes[0])
        return tr("case.replica", place=place, node=side.nodes[0])

    def person(self, op: Operation) -> str:
        """Return who sent a request. Two customers never have the same noun."""
        noun = self._person_of(op.f)
        earlier = self._case.ops[: self._case.ops.index(op)]
        first = next((other for other in earlier if self._person_of(other.f) == noun), op)
        if first.process == op.process:
            return noun
        if op.f in self._nouns.others:
            return tr_prose(self._nouns.others[op.f])
        if op.f in self._nouns.people and not is_name(self._nouns.people[op.f]):
            return tr("case.another", person=without_determiner(noun))
        return tr("case.another-customer")

    def thing(self, op: Operation) -> str:
        """Return what a request is about. All operations on a key are about the same thing, so any noun serves."""
        named = (f for f in (op.f, *self._service.workload.operations) if f in self._nouns.things)
        f = next(named, None)
        return tr(f"case.{self.subject}-thing", key=op.key) if f is None else tr_prose(self._nouns.things[f])

    def asks(self, op: Operation, side: Side) -> str:
        who = self.person(op)
        region = self._service.cluster.geography.groups.get(op.group, side.region)
        if region != side.region:  # the customer was routed to another region
            who = tr("case.person-from", who=who, place=self.place(region))
        return tr(f"{self._message_of(op)}-asks", who=capitalize(who), replica=self.replica(side), **self._params(op))

    def question(self, op: Operation) -> str:
        return tr(f"{self._message_of(op)}-question", **self._params(op))

    def answer(self, op: Operation) -> str:
        """Return the reply to a request that succeeded, in a few words."""
        if op.no:
            return tr("case.rejected")
        return self._value(op.value) if op.f in READ_OPERATIONS else tr("case.confirmed")

    def message_label(self, op: Operation) -> str:
        return tr("case.message-question" if op.f in READ_OPERATIONS else "case.message-update")

    def link_label(self, key: str) -> str:  # noqa: ARG002 (a feed has a link for each key)
        return tr("tutorial.link")

    def box(self, title: str, states: Sequence[State]) -> ReplicaBox:
        """Return the picture of a replica with these states of the case's keys. None is a state that is not exposed."""
        raise NotImplementedError

    def conclusion(self, anomaly: Anomaly) -> str:
        """Say what was wrong about the case's focus."""
        focus = self._case.focus
        node = focus.asked or focus.node
        if anomaly.kind is AnomalyKind.SPLIT_BRAIN:
            node = focus.node
        params = {"who": self.person(focus), "node": node, "amount": anomaly.amount, **self._params(focus)}
        return capitalize(tr(self._vanished_harm_id(anomaly) or self._conclusion_id(anomaly), **params))

    def _vanished_harm_id(self, anomaly: Anomaly) -> str:
        """Return the conclusion for a harm that the final copies no longer show, or ""."""
        ledger = self._service.judge.ledger
        if anomaly in ledger.hidden:
            return "case.wrong-then-lost"
        focus = self._case.focus
        if anomaly.kind is not AnomalyKind.RESURRECTED_ITEM or not self._service.workload.reader.removes(focus):
            return ""
        copies = ledger.finals.get(anomaly.key, {})
        if copies and not any(focus.value in items for items in copies.values()):
            return "case.wrong-lost-write"
        return ""

    def _conclusion_id(self, anomaly: Anomaly) -> str:
        """Return the id of the message that says what was wrong."""
        if anomaly.kind not in tuple(AnomalyKind):  # a user's checker may have kinds of its own
            return "case.wrong-answer"
        if is_only_unordered(anomaly):
            return "case.wrong-answer"
        if is_lost_after_diverging(anomaly):
            return "case.wrong-lost-write"
        return f"case.wrong-{anomaly.kind}"

    def _person_of(self, f: str) -> str:
        return tr_prose(self._nouns.people[f]) if f in self._nouns.people else tr("case.a-customer")

    def _message_of(self, op: Operation) -> str:
        return f"case.{self.subject}-{op.f}"

    def _params(self, op: Operation) -> Mapping[str, object]:
        return {"thing": self.thing(op), "value": "" if op.f in READ_OPERATIONS else self._argument(op)}

    def _argument(self, op: Operation) -> str:
        return self._value(op.value)

    def _value(self, value: State) -> str:
        return str(value)


class PlainWording(CaseWording):
    """For a data type without wording of its own: the operations' names, and the values as they are."""

    subject = "plain"

    def box(self, title: str, states: Sequence[State]) -> ReplicaBox:
        lines = tuple(str(state) for state in states if state is not None)
        return ReplicaBox(title, caption=self.thing(self._case.focus), lines=lines)

    def _message_of(self, op: Operation) -> str:  # noqa: ARG002 (one sentence serves every operation)
        return "case.plain"

    def _params(self, op: Operation) -> Mapping[str, object]:
        request = tr_term(op.f) if op.f in READ_OPERATIONS else f"{tr_term(op.f)} {op.value}"
        return {"thing": self.thing(op), "request": request}


class LockWording(CaseWording):
    subject = "lock"

    def box(self, title: str, states: Sequence[State]) -> ReplicaBox:
        (state,) = states
        if not isinstance(state, spec.LockState):
            return ReplicaBox(title, lines=(self.thing(self._case.focus),))
        holder = tr("case.lock-held", token=state.token) if state.worker else tr("case.lock-free")
        return ReplicaBox(title, caption=self.thing(self._case.focus), lines=(holder,))

    def _person_of(self, f: str) -> str:  # noqa: ARG002 (a job's steps are all the same worker's)
        return super()._person_of(next(iter(self._service.workload.operations)))


class RegisterWording(CaseWording):
    subject = "register"

    def message_label(self, op: Operation) -> str:
        return super().message_label(op) if op.f in READ_OPERATIONS else self._argument(op)

    def box(self, title: str, states: Sequence[State]) -> ReplicaBox:
        prefix, number = displayed_number(self._service, states[0] or 0)
        if not number:
            return ReplicaBox(title, caption=self.thing(self._case.focus), lines=(tr("display.nothing-yet"),))
        return ReplicaBox(title, number, prefix, self.thing(self._case.focus))

    def _message_of(self, op: Operation) -> str:
        return f"case.{self.subject}-{spec.READ if op.f in READ_OPERATIONS else spec.WRITE}"

    def _argument(self, op: Operation) -> str:
        return self._value(op.value[1] if op.f == spec.CAS else op.value)

    def _value(self, value: State) -> str:
        prefix, number = displayed_number(self._service, value)
        return f"{prefix}{number}" if number else tr("display.nothing-yet")


class RecordWording(RegisterWording):
    """Registers that are written once each, such as payments. The key `f93` holds 93, or nothing."""

    subject = "record"

    def thing(self, op: Operation) -> str:
        number = int(op.key[1:]) if op.key[1:].isdigit() else 0
        if number and value_subject(self._service) and not self._nouns.things:
            return format_value(self._service, number)
        return tr("case.numbered", thing=super().thing(op), number=number or op.key)

    def answer(self, op: Operation) -> str:
        if op.f in READ_OPERATIONS:
            return tr("case.record-found" if op.value else "case.record-not-found")
        return super().answer(op)

    def box(self, title: str, states: Sequence[State]) -> ReplicaBox:
        return _presence_box(title, self.thing(self._case.focus), is_present=bool(states[0]))


class CounterWording(CaseWording):
    subject = "counter"

    def message_label(self, op: Operation) -> str:
        return super().message_label(op) if op.f in READ_OPERATIONS else f"{op.value:+}"

    def box(self, title: str, states: Sequence[State]) -> ReplicaBox:
        return ReplicaBox(title, states[0] or 0, caption=self.thing(self._case.focus))


class BankWording(CaseWording):
    subject = "bank"

    def answer(self, op: Operation) -> str:
        if op.no:
            return tr("case.bank-insufficient")
        return tr("case.bank-paid", value=self._argument(op)) if op.f == spec.WITHDRAW else super().answer(op)

    def box(self, title: str, states: Sequence[State]) -> ReplicaBox:
        balance = self._service.workload.sequential.initial if states[0] is None else states[0]
        if balance < 0:
            return ReplicaBox(title, caption=self.thing(self._case.focus), lines=(self._value(balance),))
        return ReplicaBox(title, balance, currency_sign("bank"), self.thing(self._case.focus))

    def _conclusion_id(self, anomaly: Anomaly) -> str:
        is_read = self._case.focus.f in READ_OPERATIONS
        if anomaly.kind is AnomalyKind.OVERDRAFT and not is_read:
            return "case.bank-wrong-overdraft"
        if anomaly.kind in (AnomalyKind.MONEY_MADE, AnomalyKind.MONEY_LOST) and is_read:  # it booked nothing
            return "case.wrong-answer"
        return super()._conclusion_id(anomaly)

    def _argument(self, op: Operation) -> str:
        return self._value(op.value[1] if op.f == spec.TRANSFER else op.value)

    def _value(self, value: State) -> str:
        return tr("workloads.bank-held" if value >= 0 else "display.value-overdrawn", amount=abs(value))


class TicketsWording(CaseWording):
    """Seats have no identity in the simulation, so a sale is numbered by how many seats are taken with it."""

    subject = "tickets"

    @property
    def _seats(self) -> int:
        seats: int = self._service.workload.demand.parameters["seats"]
        return seats

    def person(self, op: Operation) -> str:
        return tr("case.you") if self._is_refund(op) else super().person(op)

    def answer(self, op: Operation) -> str:
        if self._is_refund(op) and not op.no:
            return tr("case.tickets-refunded")
        if op.f != spec.RESERVE:
            return super().answer(op)
        if op.no:
            return tr("case.tickets-sold-out")
        return tr("case.tickets-seat", number=self._seat_number(op), seats=self._seats)

    def box(self, title: str, states: Sequence[State]) -> ReplicaBox:
        left = self._seats - len(states[0] or ())
        return ReplicaBox(title, abs(left), caption=tr("case.tickets-left" if left >= 0 else "case.tickets-oversold"))

    def conclusion(self, anomaly: Anomaly) -> str:
        if anomaly.kind is not AnomalyKind.REFUND and self._is_refund(self._case.focus):
            return tr("case.tickets-wrong-refund-missing")
        return super().conclusion(anomaly)

    def _conclusion_id(self, anomaly: Anomaly) -> str:
        focus = self._case.focus
        if anomaly.kind is AnomalyKind.OVERSOLD and focus.f == spec.RESERVE and self._is_too_many(focus):
            return "case.tickets-wrong-oversold"
        return super()._conclusion_id(anomaly)

    def _message_of(self, op: Operation) -> str:
        return "case.tickets-refund" if self._is_refund(op) else super()._message_of(op)

    def _purpose(self, op: Operation) -> str:
        """Return " for New Year's Eve". It is empty if the level names no event, or the unit: no "room for a room"."""
        unit = level_words().unit_of(self.subject)
        thing = self.thing(op)
        if unit is None or not any(f in self._nouns.things for f in self._service.workload.operations):
            return ""
        return "" if thing.endswith((unit.one, unit.many)) else tr("case.tickets-purpose", thing=thing)

    def _is_refund(self, op: Operation) -> bool:
        return op.id in self._service.judge.ticket_refunds

    def _is_too_many(self, sale: Operation) -> bool:
        return self._seat_number(sale) > self._seats

    def _seat_number(self, sale: Operation) -> int:
        changes = {spec.RESERVE: 1, spec.CANCEL: -1}
        return sum(
            changes.get(op.f, 0)
            for op in self._service.judge.history.operations
            if op.key == sale.key and op.completion is OK and not op.no and (op.returned or 0) <= (sale.returned or 0)
        )

    def _params(self, op: Operation) -> Mapping[str, object]:
        return {
            "thing": self.thing(op),
            "purpose": self._purpose(op),
            "seats": self._seats,
            "number": self._seat_number(op),
        }

    def _value(self, value: State) -> str:
        left = self._seats - len(value)
        return tr("display.value-seats", count=left) if left >= 0 else tr("display.value-oversold", seats=-left)


class CartWording(CaseWording):
    """One item of the cart has a name: the one that the case is about."""

    subject = "cart"

    @property
    def _named_update(self) -> Operation | None:
        return next((op for op in (self._case.focus, *self._case.ops) if op.f != spec.VIEW), None)

    def thing(self, op: Operation) -> str:
        named = self._named_update
        if op.f != spec.VIEW and named is not None and op.value != named.value:
            return tr("case.something-else")
        if op.f in self._nouns.things:
            return tr_prose(self._nouns.things[op.f])
        return tr("case.cart-thing" if op.f == spec.VIEW else "case.cart-item")

    def box(self, title: str, states: Sequence[State]) -> ReplicaBox:
        items, named = states[0] or (), self._named_update
        caption = tr("case.cart-items", count=len(items))
        if named is None:
            return ReplicaBox(title, len(items), caption=caption)
        return _presence_box(title, self.thing(named), is_present=named.value in items, caption=caption)

    def _conclusion_id(self, anomaly: Anomaly) -> str:
        if anomaly.kind in (AnomalyKind.LOST_ADD, AnomalyKind.RESURRECTED_ITEM):
            return f"case.cart-wrong-{anomaly.kind}"
        return super()._conclusion_id(anomaly)

    def _value(self, value: State) -> str:
        return tr("case.cart-items", count=len(value)) if isinstance(value, tuple) else ""


class FeedWording(CaseWording):
    """A list change is told as the removal of the feed's reader, which is the example that the workload models."""

    subject = "feed"

    def thing(self, op: Operation) -> str:
        return tr_prose(self._nouns.things[op.f]) if op.f in self._nouns.things else tr(f"case.feed-{op.f}-thing")

    def answer(self, op: Operation) -> str:
        if op.f != spec.FEED_READ:
            return super().answer(op)
        if not is_overtaken_list(self._case):
            return tr("case.feed-loaded")
        has_post, has_list = self._has_updates(op.value)
        return tr(f"case.feed-{'new' if has_post else 'old'}-post-{'new' if has_list else 'old'}-list")

    def message_label(self, op: Operation) -> str:
        return super().message_label(op) if op.f == spec.FEED_READ else tr(f"case.feed-{op.f}-message")

    def link_label(self, key: str) -> str:
        return tr("case.feed-lists-link" if key.startswith(spec.ACL) else "case.feed-posts-link")

    def box(self, title: str, states: Sequence[State]) -> ReplicaBox:
        post, friends = (state or 0 for state in states)
        if not is_overtaken_list(self._case):
            lines = format_feed(self._service, post, None), "", format_feed(self._service, None, friends)
            return ReplicaBox(title, lines=lines)
        has_post, has_list = self._has_updates((post, friends))
        reader = self._person_of(spec.FEED_READ)
        on_list = tr("case.feed-removed" if has_list else "case.feed-listed", reader=reader)
        shown = tr("case.feed-new-post" if has_post else "case.feed-old-post")
        return ReplicaBox(title, lines=(shown, "", on_list), highlighted=has_post)

    def conclusion(self, anomaly: Anomaly) -> str:
        if anomaly.kind is not AnomalyKind.LEAK or not is_overtaken_list(self._case):
            return super().conclusion(anomaly)
        post = self._case.ops[1]
        return tr("case.feed-wrong-leak", who=self.person(self._case.focus), thing=self.thing(post))

    def _has_updates(self, feed: tuple[int, int]) -> tuple[bool, bool]:
        """Return whether a feed has the case's post and its list change, or later ones."""
        change, post, _ = self._case.ops
        return feed[0] >= post.value, feed[1] >= change.value

    def _person_of(self, f: str) -> str:
        if f in self._nouns.people:
            return super()._person_of(f)
        return tr("case.feed-reader" if f == spec.FEED_READ else "case.feed-author")

    def _params(self, op: Operation) -> Mapping[str, object]:
        return {"thing": self.thing(op), "reader": self._person_of(spec.FEED_READ)}


WORDINGS: dict[type[spec.SequentialSpec], type[CaseWording]] = {
    spec.Register: RegisterWording,
    spec.Counter: CounterWording,
    spec.Bank: BankWording,
    spec.Tickets: TicketsWording,
    spec.Cart: CartWording,
    spec.Feed: FeedWording,
    spec.Lock: LockWording,
}


def wording_for(service: Service, case: Case) -> CaseWording:
    workload = service.workload
    if workload.demand.parameters[workload.words.keys] is None:
        return RecordWording(service, case)
    return WORDINGS.get(type(workload.sequential), PlainWording)(service, case)


def _presence_box(title: str, thing: str, *, is_present: bool, caption: str = "") -> ReplicaBox:
    lines = tr("case.holds" if is_present else "case.lacks", thing=thing).split("\n")
    return ReplicaBox(title, caption=caption, lines=tuple(lines), highlighted=is_present)
