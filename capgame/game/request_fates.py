"""What has become of a manual update whose client never learned the outcome.

The replicas are read as they are now. Whatever they leave open stays `UNKNOWN`: an entry in a log, a copy on a
minority, a hint, a stopped disk, or a strategy that doesn't show all of its data.
"""

from __future__ import annotations

from capgame.checkers.history.operation import INFO
from capgame.game.replica_reports import ReplicaProbe, may_hold_more
from capgame.game.requests import Fate, SentRequest
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.game.update_holders import Holding, find_holdings
from capgame.values.units import SECOND_US

DRAIN_US = 2 * SECOND_US  # without a fault, for what was held up or is retransmitted to arrive


def find_fate(session: Session, service: Service, sent: SentRequest) -> Fate:
    op = sent.operation
    if op.completion is not INFO or service.inspector.polls_copies:  # a polled copy may be out of date
        return Fate.UNKNOWN
    probe, holdings = ReplicaProbe(service), find_holdings(service, op)
    has_reports = all(probe.applied(name, op.key) is not None for name in probe.nodes)
    if service.workload.reader.removes(op) and not has_reports:  # its element may just never have arrived
        return Fate.UNKNOWN
    homes = [name for name in holdings if name not in probe.nodes or probe.inspector.stores(name, op.key) is not False]
    if 2 * sum(holdings[name].is_applied for name in homes) > len(homes):
        return Fate.TOOK_EFFECT
    is_absent = all(holding in (Holding.MISSING, Holding.SUPERSEDED) for holding in holdings.values())
    if not is_absent or _may_be_hidden(service, probe) or _may_be_on_its_way(session, service, sent):
        return Fate.UNKNOWN
    was_received = any(message.received for message in sent.path.messages)
    if was_received and not has_reports and Holding.SUPERSEDED in holdings.values():
        return Fate.SUPERSEDED
    return Fate.DISCARDED


def _may_be_hidden(service: Service, probe: ReplicaProbe) -> bool:
    inspector = probe.inspector
    return not inspector.shows_all_data or may_hold_more(service) or any(map(inspector.sibling_count, probe.nodes))


def _may_be_on_its_way(session: Session, service: Service, sent: SentRequest) -> bool:
    arrivals = [message.arrives_us for message, carries in sent.path.messages.items() if carries]
    if not arrivals or max(arrivals) >= session.now:  # without any, the request wasn't traced
        return True
    if any(machine.paused or machine.queue for machine in service.cluster.machines.values()):
        return True
    healthy_since = sent.operation.at
    for fault in session.nemesis.begun:
        if fault.began >= healthy_since + DRAIN_US:
            break
        if fault in session.nemesis.active:
            return True
        healthy_since = max(healthy_since, fault.ended or fault.began)
    return session.now < healthy_since + DRAIN_US
