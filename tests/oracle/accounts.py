"""Checks that an account adds up, and that what its items name are causes.

It uses none of the account's reruns. Each replay starts at 0:00, with a level that lacks the fault or a script that
lacks the move.
"""

from __future__ import annotations

from collections import Counter
from contextlib import closing
from dataclasses import replace
from math import isclose
from typing import NamedTuple

from capgame.analyses.account.causes import FaultCause, MoveCause, Omission
from capgame.analyses.account.items import Basis, Meter
from capgame.checkers.anomaly import AnomalyKind
from capgame.game.script import ScriptRunner
from capgame.game.session import Session
from capgame.levels.nights import draw_night, freeze_night
from capgame.sim.stepped import run_stepped
from capgame.strategies.mechanisms import LOSSES, OLD_ANSWERS
from tests.oracle.facts import differs
from tests.oracle.truth import SERVED, Truth

AMPLE_ATTENTION = 1_000
NEIGHBOUR_US = 500_000  # an item of one request would otherwise have no neighbours


class HarmedRequest(NamedTuple):
    product: str
    kind: str | None  # None if it failed
    region: str
    sent_us: int


class ChangedNights:
    """Replays of one night, each without some causes."""

    def __init__(self, night):
        self._night = night
        self._level = freeze_night(draw_night(night.level, night.result.seed))
        self._script = [(record.at, record.move) for record in night.run.judged.operator.records if record.accepted]
        self._harms = {(self._level.faults, tuple(self._script)): list_harms(night.run.judged)}

    def without(self, causes):
        """Return the harms without these faults and moves, and with the moves that were omitted."""
        left_out = [cause.fault for cause in causes if isinstance(cause, FaultCause)]
        dropped = [(cause.at_us, cause.move.text) for cause in causes if isinstance(cause, MoveCause)]
        faults = tuple(fault for fault in self._level.faults if not any(_is_same(fault, other) for other in left_out))
        script = [(at, move) for at, move in self._script if (at, move.text) not in dropped]
        for cause in causes:
            if isinstance(cause, Omission):
                script.append((max(0, cause.at_us - cause.move.row.takes_us), cause.move))
        return self._play(faults, tuple(script))

    def with_only(self, causes):
        kept = [cause.fault for cause in causes if isinstance(cause, FaultCause)]
        made = [(cause.at_us, cause.move.text) for cause in causes if isinstance(cause, MoveCause)]
        faults = tuple(fault for fault in self._level.faults if any(_is_same(fault, other) for other in kept))
        return self._play(faults, tuple((at, move) for at, move in self._script if (at, move.text) in made))

    def calm(self):
        return self._play((), ())

    def _play(self, faults, script):
        if (faults, script) not in self._harms:
            # The page that opened the console may have gone with its fault.
            rules = replace(self._level.moves, from_page=False, budget=AMPLE_ATTENTION)
            config = self._night.choices.config(replace(self._level, faults=faults, moves=rules))
            with closing(Session(config, traced=False)) as session:
                run_stepped(ScriptRunner(session, script).advance(self._night.result.stopped_us or session.duration))
                run_stepped(session.settle())
                self._harms[faults, script] = list_harms(session)
        return self._harms[faults, script]


def list_harms(session):
    truth = Truth(session)
    harms = []
    for service in session.services:
        product, judge = service.name, service.judge
        failed = [op for op, outcome in truth.outcomes(product) if outcome != SERVED]
        harms += [HarmedRequest(product, None, op.group, op.at) for op in failed]
        for charge in judge.charges:
            op = _request(judge, charge.anomaly.operations[0])
            harms.append(HarmedRequest(product, _family(charge.anomaly.kind), _region(judge, op), op.at))
    return Counter(harms)


def adds_up(account, night):
    """Each failed request and each standing charge of each product must be in exactly one item."""
    for service, result in zip(night.run.judged.services, night.result.products or [night.result], strict=True):
        yield from _product_adds_up(account.of_product(service.name), night, service, result)


def _product_adds_up(account, night, service, result):
    failed = [op.id for op, outcome in Truth(night.run.judged).outcomes(service.name) if outcome != SERVED]
    standing = [charge.anomaly for charge in service.judge.charges if not charge.refunded]
    charged = [_request(service.judge, anomaly.operations[0]).id for anomaly in standing]
    meters = (Meter.UPTIME, failed, result.uptime), (Meter.CORRECTNESS, charged, result.truth)
    for meter, expected, promise in meters:
        listed = [op_id for item in account.items if item.meter is meter for op_id in item.operations]
        if sorted(listed) != sorted(expected):
            yield f"the {len(listed)} requests under {meter} are not the history's {len(expected)}"
        if not isclose(account.total(meter), promise.spent, abs_tol=0.05):
            yield f"the items cost {account.total(meter)}, and the {meter} meter shows {promise.spent}"
    for item in account.items:
        requests = [_request(service.judge, op_id) for op_id in item.operations]
        times = [op.at for op in requests]
        yield from differs("the regions", set(item.regions), {_region(service.judge, op) for op in requests})
        yield from differs("the times", (item.first_us, item.last_us), (min(times), max(times)))


def count_gone(item, night, harms):
    """Return how much of an item is missing from another run's harms: by request, and by the total of its kind."""
    kind = _family(item.kind)
    judge = Truth(night.run.judged).service(item.product).judge
    requests = [_request(judge, op_id) for op_id in item.operations]
    own = Counter(HarmedRequest(item.product, kind, _region(judge, op), op.at) for op in requests)
    by_total = _count_kind(night.changed.without(()), item) - _count_kind(harms, item)
    if item.kind is AnomalyKind.REFUND:  # one that another node took is still the same refund
        return by_total, by_total
    return (own - harms).total(), by_total


def each_cause_is_needed(item, night):
    if not item.causes:
        yield "it names no cause"
    for cause in item.causes:
        gone = max(count_gone(item, night, night.changed.without([cause])))
        if 2 * gone <= item.count:
            yield f"only {gone} of {item.count} are gone without {cause}"
    if not (item.omission or item.needs_more):
        yield from _recurs(item, night, night.changed.with_only(item.causes), "with only the named causes")


def each_set_is_enough(item, night):
    for causes in item.alternatives:
        others = [cause for cause in item.causes if cause not in causes]
        yield from _recurs(item, night, night.changed.without(others), f"with only {causes}")


def happens_on_a_calm_night(item, night):
    yield from _recurs(item, night, night.changed.calm(), "without faults and moves")


def _recurs(item, night, harms, circumstances):
    """Chance may move a harm to a neighbouring request, so those from the same regions and times count too."""
    by_request, by_total = count_gone(item, night, harms)
    alike = [harm for harm in harms.elements() if _is_like(harm, item) and harm.region in item.regions]
    meanwhile = sum(item.first_us - NEIGHBOUR_US <= harm.sent_us <= item.last_us + NEIGHBOUR_US for harm in alike)
    # Without a fault the seats run out at another time, on whoever comes last.
    if item.kind in (AnomalyKind.OVERSOLD, AnomalyKind.NO_SEAT):
        meanwhile = _count_kind(harms, item)
    gone = min(by_request, by_total, item.count - meanwhile)
    if 2 * gone > item.count:
        yield f"{gone} of {item.count} are gone {circumstances}"


def _is_same(frozen, fault):
    return frozen == replace(fault, chance=None, causes=())


def _request(judge, op_id):
    op = judge.history.operations[op_id - 1]
    return _request(judge, op.part_of) if op.part_of else op


def _region(judge, op):
    """A refund concerns whoever reserved that ticket."""
    if op.id not in judge.ticket_refunds:
        return op.group
    sales = (sale for sale in judge.history.operations if sale.f == "reserve")
    return next(sale.group for sale in sales if (sale.key, sale.value) == (op.key, op.value))


def _family(kind):
    """A write that is diverged instead of lost has not been saved."""
    return next((kinds[0] for kinds in (LOSSES, OLD_ANSWERS) if kind in kinds), kind)


def _is_like(harm, item):
    return (harm.product, harm.kind) == (item.product, _family(item.kind))


def _count_kind(harms, item):
    return sum(count for harm, count in harms.items() if _is_like(harm, item))


CAUSE_CHECKS = {
    Basis.NEEDED: each_cause_is_needed,
    Basis.ENOUGH: each_set_is_enough,
    Basis.STRATEGY: happens_on_a_calm_night,
}
