"""Checks that the CAP theorem is cited only for harm during a partition that kept some customers from the majority."""

from __future__ import annotations

from tests.oracle.reasons import is_cut
from tests.oracle.truth import Truth

TOTAL_LOSS_PPM = 1_000_000


def was_obstacle(item, night):
    service = Truth(night.run.judged).service(item.product)
    requests = [service.judge.history.operations[number - 1] for number in item.operations]
    forced = [op for op in requests if _had_to_choose(night, service, op, is_wrong=bool(item.anomalies))]
    if 2 * len(forced) <= len(requests):
        yield f"only {len(forced)} of {len(requests)} were sent while a partition forced the choice"


def _had_to_choose(night, service, op, *, is_wrong):
    """A failure is forced on the customers who are kept from the majority. A wrong answer may befall any."""
    [(_, moment), *_] = night.watched.moments(service.name, op.at, op.at)
    lossy = [
        active for active in night.run.judged.nemesis.holding(op.at) if active.fault.amount("loss") >= TOTAL_LOSS_PPM
    ]
    silenced = {frozenset(pair) for active in lossy for pair in active.pairs}

    def is_linked(end, other):
        return not is_cut(moment, end, other) and frozenset((end, other)) not in silenced

    members = service.cluster.members
    running = [name for name in members if moment.machines[name].running]
    if all(is_linked(name, other) for name in members for other in members):
        return False
    groups = list(service.clients) if is_wrong or len(members) == 2 else [op.group]
    for name in running:
        has_majority = 2 * sum(is_linked(name, other) for other in running) > len(members)
        if (has_majority or len(members) == 2) and all(is_linked(f"c:{group}", name) for group in groups):
            return False
    return True
