"""What a result says about the CAP theorem. No run beats it, and no result may look as if one had."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from capgame.analyses.plays import PlayPoint
from capgame.checkers.budget import CheckBudget
from capgame.checkers.online import replay_anomalies
from capgame.game.config import build_workload
from capgame.game.service import Service
from capgame.i18n import tr
from capgame.sim.workloads.base import REAL_TIME_MODELS
from capgame.values.sequential import CAS, READ_OPERATIONS
from capgame.views.account.items import ItemView, describe_theorem
from capgame.views.wording.anomalies import STALE_KINDS

STRICT_MODEL = "linearizable"
NEGLIGIBLE_SHARE = 0.1  # of the main item's count; so few failed requests don't look like its price


def count_allowed_stale_reads(services: Iterable[Service]) -> int | None:
    """Return how many of the customers' reads were stale at no cost.

    Return None if the level charges for every one, or if its workload has compare-and-set.
    """
    counts = [count for count in map(_count_in_product, services) if count is not None]
    return sum(counts) if counts else None


def theorem_remark(items: Sequence[ItemView], rows: Sequence[PlayPoint], allowed_stale_reads: int | None) -> str:
    """Return the sentence between a result's items and its `rows`, or "" if none is both true and of use."""
    if allowed_stale_reads:
        return tr("account.stale-allowed", count=allowed_stale_reads)
    if not items or not any(_pays_neither_price(play, items[0]) for play in rows):
        return describe_theorem(items)
    is_in_question = allowed_stale_reads is not None and items[0].item.needs_partition
    return tr("account.stale-not-counted") if is_in_question else ""


def _count_in_product(service: Service) -> int | None:
    workload = build_workload(service.level)  # a new one, because a workload remembers its checker
    is_checked = workload.checked_as(service.level.score.model) in REAL_TIME_MODELS
    is_free = any(service.judge.prices.get(kind) == 0 for kind in STALE_KINDS)
    if (is_checked and not is_free) or STRICT_MODEL not in workload.models:
        return None
    if workload.expects(CAS):  # the check is then a search, which can take many times as long as the run
        return None
    reads = {op.id for op in service.judge.offered if op.f in READ_OPERATIONS}
    if not reads:
        return None
    charged = {charge.anomaly.operations[0] for charge in service.judge.charges if charge.price}
    operations = service.judge.history.operations
    anomalies = replay_anomalies(workload.online_checker(STRICT_MODEL), operations, CheckBudget.of(len(operations)))
    stale = {anomaly.operations[0] for anomaly in anomalies if anomaly.kind in STALE_KINDS}
    return len((stale & reads) - charged)


def _pays_neither_price(play: PlayPoint, main: ItemView) -> bool:
    """Return whether a play's row shows no wrong answer, and next to no failed request."""
    uptime = play.judged.uptime
    failed = uptime.offered - uptime.in_time
    return not play.judged.truth.spent and not play.broken and failed <= NEGLIGIBLE_SHARE * main.item.count
