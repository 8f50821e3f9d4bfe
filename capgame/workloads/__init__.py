"""Workloads: the operations that clients send, and how the answers are checked. `WORKLOADS` is the registry.

`base` defines the interface, `arrivals` draws the request times, `copies` reads the replicas' values for the ledger,
and `register_checks` is shared by registers and feeds. Every other module is one workload. `docs/extending.md` says how
to add one.

The shipped workloads keep their sequential objects in `capgame.values`, because strategies import them, and their
checkers in `capgame.checkers`, because `capgame check` uses them without a simulator.
"""

from __future__ import annotations

from capgame.workloads.bank import BankWorkload
from capgame.workloads.base import Workload
from capgame.workloads.cart import CartWorkload
from capgame.workloads.counter import CounterWorkload
from capgame.workloads.feed import FeedWorkload
from capgame.workloads.lock import LockWorkload
from capgame.workloads.register import ConfigWorkload, RegisterWorkload
from capgame.workloads.tickets import TicketsWorkload

_WORKLOAD_CLASSES = (
    RegisterWorkload,
    ConfigWorkload,
    CounterWorkload,
    CartWorkload,
    FeedWorkload,
    BankWorkload,
    TicketsWorkload,
    LockWorkload,
)
WORKLOADS: dict[str, type[Workload]] = {workload.id: workload for workload in _WORKLOAD_CLASSES}
