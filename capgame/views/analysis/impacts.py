"""What customers suffered in a finished run, such as "28 acknowledged writes are gone".

An impact is one kind of wrong answer or one group's unserved requests. Anomaly kinds that look the same to a customer
form one family and one impact. Descriptions use the workload's own nouns.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.final_state import is_disagreement
from capgame.game.headless import HeadlessRun
from capgame.game.scoring.budgets import ErrorBudget, lookup_amount, parse_amounts
from capgame.game.scoring.judge import Charge, Judge
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.service import Service
from capgame.history.operation import Operation
from capgame.i18n import region_name, tr
from capgame.views.analysis.claims import ChargedTotal, UnservedTotal
from capgame.views.claims import Failure
from capgame.views.wording.anomalies import ANOMALY_MESSAGES, name_operations

DIVERGED_OUTCOME_ID = "harm.apart.became"  # for replicas that still disagree at the end
NEGLIGIBLE_ANOMALIES_PER_REQUEST = 10  # wrong answers are negligible if this many cost at most one request
STATUS_MESSAGE_IDS = {
    ResponseStatus.REFUSED: "causes.refused",
    ResponseStatus.UNANSWERED: "causes.unanswered",
    ResponseStatus.LATE: "causes.late",
}


@dataclass(frozen=True, slots=True)
class Impact:
    """All occurrences of one kind of harm in a run."""

    is_wrong_answer: bool  # False for requests that were not served in time
    kind: str  # the commonest anomaly kind of the family, or the name of the unserved group
    operations: tuple[Operation, ...]  # the charged or unserved operations, in invocation order
    anomalies: tuple[Anomaly, ...]
    spent: Decimal  # budget used, in units of one served operation
    share: Decimal  # the same as a fraction of the budget; 1 is all of it
    description: str  # "28 acknowledged writes are gone", "269 of eu's requests were refused"
    times_us: tuple[int, ...]  # time of each occurrence, sorted; a lost write counts when it was acknowledged

    @property
    def count(self) -> int:
        return len(self.anomalies if self.is_wrong_answer else self.operations)

    @property
    def anomaly_kinds(self) -> tuple[AnomalyKind, ...]:
        return tuple(dict.fromkeys(anomaly.kind for anomaly in self.anomalies))

    @property
    def description_with_share(self) -> str:
        """The description, plus the budget share for many cheap wrong answers, whose count alone would alarm."""
        if not self.is_wrong_answer or NEGLIGIBLE_ANOMALIES_PER_REQUEST * self.spent > self.count or 4 * self.share > 1:
            return self.description
        return tr("causes.took-little", harm=self.description, percent=max(1, round(100 * self.share)))

    def decile_us(self, tenths: int) -> int:
        """Return the time by which `tenths` tenths of the occurrences had happened."""
        return self.times_us[max(0, -(-len(self.times_us) * tenths // 10) - 1)]

    @property
    def onset_us(self) -> int:
        """The time of the first decile. The very first occurrence may be an isolated one, long before the rest."""
        return self.decile_us(1)


def list_impacts(service: Service) -> list[Impact]:
    return [*_wrong_answer_impacts(service), *unserved_impacts(service, service.judge.offered)]


def count_claim(run: HeadlessRun, impact: Impact) -> ChargedTotal | UnservedTotal:
    """Return what the description of one of `list_impacts` asserts."""
    if impact.is_wrong_answer:
        return ChargedTotal(run.service.name, impact.anomaly_kinds, impact.count)
    status = _shared_status(impact.operations)
    failures = tuple(Failure) if status is None else (Failure(status.value),)
    return UnservedTotal(run.service.name, impact.kind, impact.count, failures)


def _wrong_answer_impacts(service: Service) -> list[Impact]:
    families: dict[str, list[Charge]] = {}
    for charge in service.judge.standing_charges:
        families.setdefault(_anomaly_family(service.judge, charge.anomaly), []).append(charge)
    return [_impact_of_family(service, family, charges) for family, charges in families.items()]


def _anomaly_family(judge: Judge, anomaly: Anomaly) -> str:
    """Return the message id of the anomaly's effect on customers. Kinds that share an id form a family."""
    if not is_disagreement(anomaly):
        return ANOMALY_MESSAGES[anomaly.kind].outcome
    if not judge.workload.reader.is_missing(anomaly, charged_operation(judge, anomaly)):
        return "harm.apart.keys"  # the ledger has no entry for these
    return DIVERGED_OUTCOME_ID if judge.ledger.exact else "harm.apart.estimate"


def _impact_of_family(service: Service, family: str, charges: Sequence[Charge]) -> Impact:
    anomalies = tuple(charge.anomaly for charge in charges)
    count = len(charges)
    workload = service.workload
    kind = Counter(anomaly.kind for anomaly in anomalies).most_common(1)[0][0]
    operations = sorted(
        (charged_operation(service.judge, anomaly) for anomaly in anomalies if anomaly.operations),
        key=lambda op: op.called,
    )
    if not is_disagreement(anomalies[0]) and (message_id := workload.words.harms.get(kind)):
        description = tr(message_id, count=count)
    else:
        description = tr(
            family,
            count=count,
            what=name_operations(operations, workload.noun if count == 1 else workload.plural, most=2),
        )
    spent = sum((charge.price for charge in charges), Decimal(0))
    share = _budget_share(spent, service.judge.meters.tally.truth)
    times_us = tuple(sorted(_occurred_at_us(service.judge, anomaly) for anomaly in anomalies))
    return Impact(True, str(kind), tuple(operations), anomalies, spent, share, description, times_us)


def _budget_share(spent: Decimal, budget: ErrorBudget) -> Decimal:
    return spent / budget.size if budget.size else Decimal(0)


def _occurred_at_us(judge: Judge, anomaly: Anomaly) -> int:
    """Return when the wrong answer was given, or the anomaly's own time if no completed operation shows it.

    This may be long after the client gave up, as with a job that runs under a lost lock.
    """
    op = judge.history.operations[anomaly.operations[0] - 1] if anomaly.operations else None
    return anomaly.at if op is None or op.ended is None else op.ended


def charged_operation(judge: Judge, anomaly: Anomaly) -> Operation:
    """Return the client operation that an anomaly is charged to. For a sub-operation, return its parent."""
    op = judge.history.operations[anomaly.operations[0] - 1]
    return judge.history.operations[op.part_of - 1] if op.part_of else op


def unserved_impacts(service: Service, offered: Iterable[Operation]) -> list[Impact]:
    groups: dict[str, list[Operation]] = {}
    for op in offered:
        if response_status(op) is not ResponseStatus.IN_TIME:
            groups.setdefault(op.group, []).append(op)
    weights = parse_amounts(service.level.score.weights)
    budget = service.judge.meters.tally.uptime
    impacts = []
    for group, ops in groups.items():
        spent = sum((lookup_amount(weights, op.f) for op in ops), Decimal(0))
        description = _describe_unserved(group, ops, service.workload.plural)
        times_us = tuple(sorted(op.at for op in ops))
        impacts.append(Impact(False, group, tuple(ops), (), spent, _budget_share(spent, budget), description, times_us))
    return impacts


def _describe_unserved(group: str, ops: Sequence[Operation], plural: Callable[[str], str]) -> str:
    """Describe a group's unserved requests by their status if they share one, otherwise as not served in time."""
    status = _shared_status(ops)
    message_id = "causes.unserved" if status is None else STATUS_MESSAGE_IDS[status]
    return tr(message_id, count=len(ops), group=region_name(group), what=name_operations(ops, plural))


def _shared_status(ops: Sequence[Operation]) -> ResponseStatus | None:
    status, *others = dict.fromkeys(map(response_status, ops))
    return None if others else status
