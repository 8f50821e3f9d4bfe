"""What the nodes hold in the workload's terms: money, seats, cart items, likes, escrow shares and locks."""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping
from typing import Any

from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import join_names, tr, tr_term
from capgame.sim.monitor import PingResult
from capgame.sim.workers import LockWorker
from capgame.sim.workloads.base import WorkloadVocabulary
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import LockState
from capgame.values.units import SECOND_US, WHOLE_PPM, format_seconds
from capgame.views.shift.view import WorkloadPanel, WorkloadRow


def describe_holdings(service: Service, name: str) -> tuple[str, str]:
    """Return a replica's total over all keys, as a phrase and as a bare number; empty strings for plain values."""
    node = service.cluster.machines[name].node
    vocabulary = service.workload.words
    if not vocabulary.held or name not in service.cluster.copies or not isinstance(node, Strategy):
        return "", ""
    if vocabulary.free and (shares := service.inspector.shares(name)) is not None:
        return describe_share(vocabulary, sum(shares))
    amount = sum(map(_amount_in_state, _key_states(service, node)))
    return tr(vocabulary.held, amount=amount), format_amount(vocabulary, amount)


def describe_key_share(service: Service, name: str, key: str) -> str:
    """Describe a replica's escrow share of one key, or return "" if stock is not divided."""
    vocabulary = service.workload.words
    share = service.inspector.share_of(name, key) if vocabulary.free else None
    return "" if share is None else describe_share(vocabulary, share)[0]


def describe_share(vocabulary: WorkloadVocabulary, share: int) -> tuple[str, str]:
    """Return an escrow share as a phrase and as a bare number. A negative share is overdrawn."""
    figure = format_amount(vocabulary, abs(share))
    if share < 0:
        return tr("things.over-share", amount=figure), f"-{figure}"
    return tr(vocabulary.free, amount=share), figure


def format_amount(vocabulary: WorkloadVocabulary, amount: int) -> str:
    return tr(vocabulary.held, amount=amount) if vocabulary.money else f"{amount:,}"


def workload_panel(service: Service) -> WorkloadPanel | None:
    """Return the panel of locks, siblings or escrow shares; None if the replicas all hold the same kind of data."""
    if service.workload.takes_locks:
        return WorkloadPanel(tr("things.locks"), tr("things.locks-hint"), tuple(_lock_rows(service)), of_machines=False)
    inspector, replicas = service.inspector, service.cluster.copies
    sibling_rows = [WorkloadRow(name, f"{count:,}") for name in replicas if (count := inspector.sibling_count(name))]
    if sibling_rows:
        return WorkloadPanel(
            tr("things.siblings"), tr("things.siblings-hint", thing=tr_term(service.workload.id)), tuple(sibling_rows)
        )
    shares = {name: sum(held) for name in replicas if (held := inspector.shares(name)) is not None}
    title, remark = service.workload.words.shares
    if not (shares and title):
        return None
    in_transit = inspector.stock_in_transit()
    largest = max(*shares.values(), 1)
    rows = tuple(
        WorkloadRow(
            name, f"{share:,}" if share >= 0 else tr("things.over", amount=-share), max(0, share) * WHOLE_PPM // largest
        )
        for name, share in shares.items()
    )
    if in_transit:
        rows += (WorkloadRow("→", tr("things.under-way", amount=in_transit)),)
    left = sum(shares.values()) + in_transit
    if service.workload.words.money:
        total = tr("things.total", amount=left) if left >= 0 else tr("things.overdrawn", amount=-left)
        rows += (WorkloadRow("=", total, wrong=left < 0),)
    # Count sales from the shares: during a partition no replica knows of all of them.
    limit = service.workload.reader.limit
    total_seats = limit.size * len(service.workload.stocks) if limit else 0
    return WorkloadPanel(tr(title), tr(remark, taken=total_seats - left), rows)


def monitored_shares_panel(service: Service, sightings: Mapping[str, PingResult], now: int) -> WorkloadPanel | None:
    """Return each last reported share with its age. There is no total, as figures of different times do not add up."""
    title, _ = service.workload.words.shares
    rows = []
    for name in service.cluster.copies:
        seen = sightings.get(name)
        if seen is None or (share := seen.vitals.share) is None:
            continue
        text = f"{share:,}" if share >= 0 else tr("things.over", amount=-share)
        age_s = (now - seen.at) // SECOND_US
        rows.append(WorkloadRow(name, tr("things.old", figure=text, seconds=age_s) if age_s else text))
    return WorkloadPanel(tr(title), tr("things.last-seen"), tuple(rows)) if title and rows else None


def describe_stranded_stock(session: Session, hidden: Container[str] = ()) -> str:
    """Describe the escrow stock that was lost with a disk, omitting `hidden` nodes; "" if there is none.

    The loss makes no answer wrong, so no budget shows it until the remaining stock runs out.
    """
    for service in session.services:
        lost = {name: amount for name, amount in service.inspector.stranded_stock().items() if name not in hidden}
        if lost:
            id_ = "things.stranded-money" if service.workload.words.money else "things.stranded"
            return tr(id_, amount=sum(lost.values()), nodes=join_names(sorted(lost)), count=len(lost))
    return ""


def spare_share(service: Service, name: str) -> int | None:
    """Return the most that a node can give away of any one stock, or None if stock is not divided."""
    shares = service.inspector.shares(name)
    return None if shares is None else max(shares, default=0)


def count_unspread_updates(service: Service, name: str) -> int:
    """Return how many of a replica's updates have not reached all peers; 0 if that could be mistaken for money."""
    return 0 if service.workload.words.money else service.inspector.unspread_updates(name)


def _key_states(service: Service, node: Strategy) -> Iterable[Any]:
    keys: int = service.workload.demand.parameters[service.workload.words.keys]
    letter = service.workload.key_prefix
    return [node.copy_of(f"{letter}{index}") for index in range(keys)]


def _amount_in_state(state: Any) -> int:
    """Return a counter's value or a collection's size; 0 for anything else, such as an unwritten key."""
    if isinstance(state, int):
        return state
    return len(state) if isinstance(state, tuple) else 0


def _lock_rows(service: Service) -> Iterable[WorkloadRow]:
    """Yield a row per lock: its holder according to the leader, and any other workers that believe they hold it."""
    workers = [worker for worker_group in service.worker_groups for worker in worker_group.by_name.values()]
    node = service.cluster.machines[service.leader_name()].node
    for index in range(service.workload.demand.parameters[service.workload.words.keys]):
        key = f"{service.workload.key_prefix}{index}"
        lock = node.copy_of(key) if isinstance(node, Strategy) else None
        if not isinstance(lock, LockState) or node is None:
            yield WorkloadRow(key, tr("things.unknown"))
            continue
        claimants = [
            worker for worker in workers if worker.token and worker.work is not None and worker.work.key == key
        ]
        stale_holders = [worker for worker in claimants if worker.token < lock.token]  # it has since been granted again
        left_us = lock.since + lock.ttl + lock.delay - node.now
        holder = next((worker for worker in claimants if worker not in stale_holders), None)
        holder = holder or _unaware_holder(workers, lock, key)
        description = _describe_holder(holder, left_us) if lock.worker else tr("things.free")
        others = (tr("things.holds-too", holder=_describe_holder(worker, 0)) for worker in stale_holders)
        yield WorkloadRow(
            key, tr("words.semicolon").join((description, *others)), wrong=bool(stale_holders), free=not lock.worker
        )


def _unaware_holder(workers: list[LockWorker], lock: LockState, key: str) -> LockWorker | None:
    """Return the holder that does not know it holds the lock: it died, or the grant or release is in flight.

    A worker that timed out continues under a new process id and no longer counts.
    """
    worker = next((worker for worker in workers if worker.process == lock.worker), None)
    if worker is None or not worker.owner.alive:
        return worker
    return worker if worker.step is not None and worker.step.key == key else None


def _describe_holder(worker: LockWorker | None, left_us: int) -> str:
    """Return the holder's name or, if it is inactive, its state and how long the lock will still wait for it."""
    if worker is None:
        holder = tr("things.abandoned")
    elif not worker.owner.alive:
        holder = tr("things.dead")
    elif worker.owner.paused:
        holder = tr("things.asleep", worker=worker.name)
    else:
        return worker.name
    return tr("things.held-for", who=holder, time=format_seconds(left_us)) if left_us > 0 else holder
