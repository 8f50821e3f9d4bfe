"""The sentences about a case's requests and answers. Its animation and its diagram both use them."""

from __future__ import annotations

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.history.operation import OK, Operation
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.i18n import capitalize, tr, tr_reason
from capgame.values.sequential import READ_OPERATIONS, RESERVE
from capgame.values.units import format_ms
from capgame.views.case.product_run import ProductRun
from capgame.views.case.selection import UNDONE_UPDATE_KINDS, Case, is_overtaken_list
from capgame.views.case.sides import Side
from capgame.views.case.wording import wording_for
from capgame.views.replica_pair import ExchangeOutcome
from capgame.views.wording.dirty_reads import summarize_dirty_read


class RequestNarrator:
    """Says what each customer asked, what they were told, and what was wrong with that."""

    def __init__(self, product: ProductRun, case: Case) -> None:
        self._product = product
        self._case = case
        self.wording = wording_for(product.service, case)
        self.sides = product.layout.sides(case.ops, case.focus)

    def side_of(self, op: Operation) -> Side:
        """Return the side of the picture that a request's node belongs to."""
        layout = self._product.layout
        place = layout.place_of(layout.node_of(op))
        return next(side for side in self.sides if layout.place_of(side.node) == place)

    def describe_request(self, op: Operation) -> str:
        return self.wording.asks(op, self.side_of(op))

    def outcome(self, op: Operation) -> ExchangeOutcome:
        """Return how an answer looked when it was given. An update that is undone later still looks right."""
        dirty = self._case.dirty
        if dirty and op in (dirty.read, self._case.focus):
            return ExchangeOutcome.WRONG if op is dirty.read else ExchangeOutcome.CORRECT
        anomaly = self._case.anomaly if op is self._case.focus else self._product.anomaly_of(op)
        if anomaly and anomaly.kind not in (*UNDONE_UPDATE_KINDS, AnomalyKind.REFUND):
            return ExchangeOutcome.WRONG
        return ExchangeOutcome.CORRECT if op.in_time else ExchangeOutcome.REFUSED

    def describe_answer(self, op: Operation) -> str:
        """Say how a request ended: late, refused, unconfirmed, unanswered or served. Empty for a completed refund."""
        if op.completion is OK and self._product.refunded_sale(op):
            return ""  # no customer waits for it
        took_us = (op.ended or self._product.end_us) - op.at
        took = format_ms(took_us + -took_us % 1000)  # rounded up, or a late answer could seem to meet its limit
        match response_status(op):
            case ResponseStatus.LATE:
                return tr("case.late", took=took, deadline=format_ms(op.deadline_us))
            case ResponseStatus.REFUSED:
                return tr("case.refused" if op.asked or op.node else "case.refused-unsent", why=tr_reason(op.why))
            case ResponseStatus.UNANSWERED if op.why:
                return tr("case.unconfirmed", why=tr_reason(op.why))
            case ResponseStatus.UNANSWERED:
                return tr("case.unanswered", took=took)
            case _ if op.no or op.f in (*READ_OPERATIONS, RESERVE):
                return tr("case.answered", took=took, answer=self.wording.answer(op))
            case _:
                return tr("case.confirmed-in", took=took)

    def conclusion(self) -> str:
        """Return the case's closing sentence: what was wrong with its main request, or else how that ended."""
        focus = self._case.focus
        who = self.wording.person(focus)
        if dirty := self._case.dirty:
            return tr("case.wrong-dirty-read", fact=summarize_dirty_read(dirty), node=focus.node)
        if self._case.anomaly:
            return self.wording.conclusion(self._case.anomaly)
        if not focus.in_time:
            return capitalize(tr("case.end-late" if focus.completion is OK else "case.end-unserved", who=who))
        if self._case.kind in UNDONE_UPDATE_KINDS:
            return tr("case.end-kept")
        if self._case.kind and (unserved := next((op for op in self._case.ops if op.completion is not OK), None)):
            return capitalize(tr("case.end-other-unserved", who=who, other=self.wording.person(unserved)))
        if self._case.kind is AnomalyKind.LEAK and is_overtaken_list(self._case):
            return tr("case.end-in-order", who=who, thing=self.wording.thing(self._case.ops[1]))
        return capitalize(tr("case.end-served", who=who))
