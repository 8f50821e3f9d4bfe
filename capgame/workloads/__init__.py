"""What clients ask, one file a kind: operations, arrivals, and by which checker it is judged."""

from __future__ import annotations

from capgame.workloads.bank import BankWorkload
from capgame.workloads.cart import CartWorkload
from capgame.workloads.counter import CounterWorkload
from capgame.workloads.lock import LockWorkload
from capgame.workloads.register import ConfigWorkload, FeedWorkload, RegisterWorkload
from capgame.workloads.tickets import TicketsWorkload
from capgame.workloads.workload import Workload

_KINDS = (
    RegisterWorkload,
    ConfigWorkload,
    CounterWorkload,
    CartWorkload,
    FeedWorkload,
    BankWorkload,
    TicketsWorkload,
    LockWorkload,
)
WORKLOADS: dict[str, type[Workload]] = {each.id: each for each in _KINDS}
