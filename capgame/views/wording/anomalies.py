"""Describes wrong answers by their effect on a customer, in the workload's own terms.

These sentences are used by the pager and the headline. The checker's sentence, with the proof, appears in the
debrief. Each workload declares its nouns in a `WorkloadVocabulary`.
"""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from capgame.analyses.account.harms import is_only_unordered
from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.final_state import is_disagreement
from capgame.checkers.history.operation import Operation
from capgame.game.requests import RequestReport
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import capitalize, join_names, level_words, punctuate, region_name, tr, tr_prose, tr_term
from capgame.levels.inflection import without_determiner
from capgame.levels.level import Level
from capgame.levels.sections.workload import WorkloadSpec
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.lock import WORK
from capgame.strategies.mechanisms import OLD_ANSWERS
from capgame.values import sequential
from capgame.views.wording.refusals import explain_refusal
from capgame.views.wording.values import format_value, value_subject

STALE_KINDS = (AnomalyKind.STALE_READ, AnomalyKind.NEW_OLD_INVERSION)
# The kinds whose `incident` tells of a read. That of the others tells of an update.
READ_KINDS = (*OLD_ANSWERS, AnomalyKind.PHANTOM_READ, AnomalyKind.LEAK)
# What a read saw, if it is charged for revealing the harm that an update did.
SEEN_BY_READ = {
    AnomalyKind.DOUBLE_ADD: "harm.double-add.seen",
    AnomalyKind.DOUBLE_CHARGE: "harm.double-charge.seen",
    AnomalyKind.MONEY_LOST: "harm.money-lost.seen",
    AnomalyKind.MONEY_MADE: "harm.money-made.seen",
    AnomalyKind.OVERSOLD: "harm.oversold.seen",
}
IMPOSSIBLE_ANSWER = "harm.impossible-answer"


def anomaly_name(kind: str, count: int) -> str:
    """Return the name for `count` anomalies of a kind: "lost writes", "stale read", "oversold"."""
    return tr(f"harm.{kind}.name", count=count)


def can_quote_checker(level: Level) -> bool:
    """Return whether the checker's sentences, which results store and so cannot be reworded, suit a level.

    They speak of seats whatever its unit, and they call session 1 in `eu-west-1` "eu-west-11".
    """
    has_own_words = bool(level.units or level.words.terms)
    return not has_own_words and not any(region.name[-1].isdigit() for region in level.cluster.regions)


def as_shown(service: Service, anomaly: Anomaly) -> Anomaly:
    """Return the anomaly, with the pager's sentence if the checker's doesn't suit, or calls a `replace` a crash."""
    if can_quote_checker(service.level) and service.shown_clauses.get(anomaly.because) is None:
        return anomaly
    return replace(anomaly, sentence=describe_anomaly(service, anomaly))


def shown_report(session: Session, index: int) -> RequestReport | None:
    """Like `Session.request_report`, with its anomaly `as_shown` and the strategy's explanation of a refusal."""
    report = session.request_report(index)
    if report is None:
        return None
    service = next(service for service in session.services if service.name == report.request.product)
    if report.anomaly is None:
        return replace(report, explanation=explain_refusal(service, report.operation))
    return replace(report, anomaly=as_shown(service, report.anomaly))


def describe_anomaly(service: Service, anomaly: Anomaly, *, for_script: bool = False) -> str:
    """Return a sentence such as `A customer in EU opened cart 9, and it was as it had been before (n4).`"""
    because = anomaly.because
    if not for_script:
        because = service.shown_clauses.get(because, because)
    operation = service.judge.history.operations[anomaly.operations[0] - 1]
    stale_value = ""
    is_stale_read = anomaly.kind in STALE_KINDS and operation.f in sequential.READ_OPERATIONS
    if is_stale_read and not is_only_unordered(anomaly) and value_subject(service) and not uses_fresh_keys(service):
        stale_value = _describe_stale_value(service, operation)
    return describe_incident(service.level.workload, anomaly, operation, because=because, effect=stale_value)


def describe_incident(
    workload: WorkloadSpec, anomaly: Anomaly, operation: Operation, *, because: str = "", effect: str = ""
) -> str:
    """Say what happened to the customer who sent `operation`. `effect` replaces the usual clause about that."""
    params = {
        "who": _describe_sender(workload, operation),
        "group": region_name(operation.group),
        "where": _describe_key(workload, operation),
        "value": _describe_number(operation),
        "amount": anomaly.amount,
    }
    is_read = operation.f in sequential.READ_OPERATIONS
    if anomaly.kind is AnomalyKind.NEW_OLD_INVERSION and is_read and not is_only_unordered(anomaly):
        # The history alone doesn't show which of two concurrent writes came last, and so which read was right.
        if len(anomaly.nodes) > 1:
            return tr("trouble.disagreed", nodes=join_names(sorted(anomaly.nodes)), **params)
        if anomaly.nodes:
            return tr("trouble.reads-disagreed", node=anomaly.nodes[0], **params)
    if is_disagreement(anomaly):  # the update may never have been acknowledged, and no single node is to blame
        return capitalize(tr("harm.diverged-write.did", **params))
    description = capitalize(effect or tr(_incident_id(workload, anomaly, operation), **params))
    # A leak is not blamed on the fault: that only delays data, and showing it out of order is the strategy's choice.
    if because and anomaly.kind is not AnomalyKind.LEAK:
        return punctuate("{}: {}.", description, because)
    return (
        tr("trouble.did-at", did=description, node=operation.node) if operation.node else punctuate("{}.", description)
    )


def _incident_id(workload: WorkloadSpec, anomaly: Anomaly, operation: Operation) -> str:
    """Return the id of the message for an anomaly. One kind may befall a read or an update, and must be told so."""
    if is_only_unordered(anomaly):
        return IMPOSSIBLE_ANSWER
    if operation.f not in sequential.READ_OPERATIONS:
        return _update_incident_id(anomaly, operation)
    if anomaly.kind not in READ_KINDS:
        return SEEN_BY_READ.get(anomaly.kind, IMPOSSIBLE_ANSWER)
    workload_id = WORKLOADS[workload.kind].words.old.get(operation.f)
    return ANOMALY_MESSAGES[anomaly.kind].incident or workload_id or _stale_message_id(workload)


def _update_incident_id(anomaly: Anomaly, update: Operation) -> str:
    if anomaly.kind in OLD_ANSWERS and update.no:
        return ANOMALY_MESSAGES[AnomalyKind.FALSE_DECLINE].incident
    if anomaly.kind in STALE_KINDS and update.f == sequential.CAS:
        return "harm.stale-cas.did"
    if anomaly.kind in READ_KINDS:
        return IMPOSSIBLE_ANSWER
    if anomaly.kind in (AnomalyKind.MONEY_MADE, AnomalyKind.MONEY_LOST):
        return _misbooking_id(anomaly, update)
    return ANOMALY_MESSAGES[anomaly.kind].incident


def _misbooking_id(anomaly: Anomaly, payment: Operation) -> str:
    """Return the id of the message for a payment that left too much or too little money in an account."""
    if had_no_effect(payment) or payment.no:
        return "harm.payment-booked-anyway"
    is_credit = payment.f == sequential.DEPOSIT or anomaly.key != payment.key
    if anomaly.kind is AnomalyKind.MONEY_MADE and is_credit:
        return "harm.payment-credited-twice"
    if payment.f != sequential.TRANSFER:
        return f"harm.{payment.f}-lost"
    if not took_effect(payment):
        return "harm.transfer-torn"
    return "harm.transfer-credit-lost" if anomaly.kind is AnomalyKind.MONEY_LOST else "harm.transfer-debit-lost"


def _describe_number(operation: Operation) -> str:
    """Return the number that an operation read, wrote or paid, or "" if its value is no number."""
    value = operation.value[1] if operation.f == sequential.TRANSFER else operation.value
    return f"{value:,}" if isinstance(value, int) else ""


def _describe_stale_value(service: Service, operation: Operation) -> str:
    """Describe a stale read with its value formatted as on the map."""
    workload = service.level.workload
    who = _describe_sender(workload, operation)
    group, value = region_name(operation.group), format_value(service, operation.value)
    if service.workload.demand.parameters[service.workload.words.keys] == 1:
        return tr("display.saw-old-only", who=who, group=group, value=value)
    return tr("display.saw-old", who=who, group=group, value=value, where=_describe_key(workload, operation))


def _describe_sender(workload: WorkloadSpec, operation: Operation) -> str:
    """Return the level's noun for whoever sent an operation, or `a customer`."""
    f = WORK if WORKLOADS[workload.kind].takes_locks else operation.f  # a job's steps are all the same worker's
    person = dict(level_words().people).get(f)
    return tr_prose(person) if person else tr("harm.a-customer")


def stores_only_totals(service: Service) -> bool:
    """Return whether replicas store only totals, which show how many adds were lost but not which.

    The checker then charges the latest adds, so the nodes that acknowledged those are not where the loss occurred.
    """
    return service.workload.reader.only_grows


def _stale_message_id(workload: WorkloadSpec) -> str:
    """Return the message id for a stale read. If every write has its own key, a stale read finds nothing."""
    return "trouble.did-not-find" if _key_count(workload) is None else "trouble.did-old"


def uses_fresh_keys(service: Service) -> bool:
    return service.workload.demand.parameters[service.workload.words.keys] is None


def _key_count(workload: WorkloadSpec) -> int | None:
    """Return the workload's number of keys, or None if every write has its own."""
    count: int | None = workload.parameters.get(WORKLOADS[workload.kind].words.keys, workload.keys)
    return count


def _describe_key(workload: WorkloadSpec, operation: Operation) -> str:
    """Return `cart 9`, or `the event` if there is a single key."""
    words = WORKLOADS[workload.kind].words
    thing = _thing_of_keys(workload)
    if not words.key:
        return _describe_register(workload, operation.key, thing)
    if _key_count(workload) == 1:
        return thing or tr("trouble.the-only", thing=tr_term(words.key))
    noun = without_determiner(thing) or tr_term(words.key)
    return f"{noun} {operation.key.removeprefix(WORKLOADS[workload.kind].key_prefix)}"


def _describe_register(workload: WorkloadSpec, key: str, thing: str) -> str:
    """Return `k9` as on the map, after the level's noun if it has one. A single key needs only the noun."""
    keys = _key_count(workload)
    if not thing or keys is None:
        return key
    return thing if keys == 1 else f"{without_determiner(thing)} {key}"


def _thing_of_keys(spec: WorkloadSpec) -> str:
    """Return the level's noun for what a key holds, such as `the tally`, or "" if it has none."""
    workload = WORKLOADS[spec.kind]
    things = dict(level_words().things)
    operations = [sequential.VIEW] if sequential.VIEW in workload.operations else workload.operations  # not its items
    thing = next((things[f] for f in operations if f in things), "")
    unit = level_words().unit_of(spec.kind)
    if not thing or (unit and thing.endswith((unit.one, unit.many))):  # no "a room that a room no longer had"
        return ""
    return tr_prose(thing)


class AnomalyMessages(NamedTuple):
    """The message ids for one anomaly kind. An empty id means that the message depends on more than the kind."""

    incident: str  # one customer's experience; takes {group}, {where} (the key) and {amount}
    ongoing: str  # for the headline while it is happening; empty for merely stale answers
    forecast: str  # what would happen if the run ended now


ANOMALY_MESSAGES: dict[AnomalyKind, AnomalyMessages] = {
    AnomalyKind.STALE_READ: AnomalyMessages("", "", ""),
    AnomalyKind.NEW_OLD_INVERSION: AnomalyMessages("", "", ""),
    AnomalyKind.PHANTOM_READ: AnomalyMessages("harm.phantom-read.did", "harm.phantom-read.means", ""),
    AnomalyKind.LOST_WRITE: AnomalyMessages("harm.lost-write.did", "harm.lost-write.means", "harm.lost-write.will"),
    AnomalyKind.DIVERGED_WRITE: AnomalyMessages("harm.lost-write.did", "harm.lost-write.means", "harm.lost-write.will"),
    AnomalyKind.LOST_ADD: AnomalyMessages("harm.lost-add.did", "harm.lost-write.means", "harm.lost-write.will"),
    AnomalyKind.LOST_SEAT: AnomalyMessages("harm.lost-seat.did", "harm.lost-seat.means", "harm.lost-write.will"),
    AnomalyKind.DOUBLE_ADD: AnomalyMessages("harm.double-add.did", "harm.double-add.means", "harm.double-add.will"),
    AnomalyKind.RESURRECTED_ITEM: AnomalyMessages(
        "harm.resurrected-item.did",
        "harm.resurrected-item.means",
        "harm.resurrected-item.will",
    ),
    AnomalyKind.OVERSOLD: AnomalyMessages("harm.oversold.did", "harm.oversold.means", "harm.oversold.will"),
    AnomalyKind.OVERDRAFT: AnomalyMessages("harm.overdraft.did", "harm.overdraft.means", ""),
    AnomalyKind.MONEY_MADE: AnomalyMessages("", "harm.money-made.means", "harm.books.will"),
    AnomalyKind.MONEY_LOST: AnomalyMessages("", "harm.money-lost.means", "harm.books.will"),
    AnomalyKind.DOUBLE_CHARGE: AnomalyMessages(
        "harm.double-charge.did", "harm.double-charge.means", "harm.double-charge.will"
    ),
    AnomalyKind.DOUBLE_EXECUTION: AnomalyMessages("harm.double-execution.did", "harm.double-execution.means", ""),
    AnomalyKind.LEAK: AnomalyMessages("harm.leak.did", "harm.leak.means", ""),
    AnomalyKind.LOST_OWN_WRITE: AnomalyMessages("harm.lost-own-write.did", "harm.lost-own-write.means", ""),
    AnomalyKind.WENT_BACK: AnomalyMessages("harm.went-back.did", "harm.went-back.means", ""),
    AnomalyKind.FALSE_DECLINE: AnomalyMessages("harm.false-decline.did", "harm.false-decline.means", ""),
    AnomalyKind.REFUND: AnomalyMessages("harm.refund.did", "harm.refund.means", ""),
    AnomalyKind.NO_SEAT: AnomalyMessages("harm.no-seat.did", "harm.oversold.means", "harm.no-seat.will"),
    AnomalyKind.SPLIT_BRAIN: AnomalyMessages("harm.split-brain.did", "harm.split-brain.means", ""),
}
