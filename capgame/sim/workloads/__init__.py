"""Workloads: the operations that clients send, and how the answers are checked. `WORKLOADS` is the registry.

`base` defines the interface, `arrivals` draws the request times, `copies` reads the replicas' values for the ledger,
and `register_checks` is shared by registers and feeds. Every other module is one workload. `docs/extending.md` says how
to add one.

The shipped workloads keep their sequential objects in `capgame.values`, because strategies import them, and their
checkers in `capgame.checkers`, because `capgame check` uses them without a simulator.
"""

from __future__ import annotations

from capgame.sim.workloads.bank import BankWorkload
from capgame.sim.workloads.base import Workload
from capgame.sim.workloads.cart import CartWorkload
from capgame.sim.workloads.counter import CounterWorkload
from capgame.sim.workloads.feed import FeedWorkload
from capgame.sim.workloads.lock import LockWorkload
from capgame.sim.workloads.register import ConfigWorkload, RegisterWorkload
from capgame.sim.workloads.tickets import TicketsWorkload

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
