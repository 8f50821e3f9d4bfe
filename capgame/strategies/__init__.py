"""The replication protocols, called strategies. `STRATEGIES` maps their names to their classes.

`majority` is the smallest protocol and the best one to read first. The others are `raft`, `primary_backup`, `quorum`
and `chain`, and three that build on `gossip`: `crdt`, `escrow` and `causal`. Each one's docstring names its paper and
its rules. The shared modules are:

- `strategy`: the base class, with everything that a protocol declares about itself.
- `knob`: a protocol's settings, and the risks of each value.
- `state_machine`: applies a replicated log to the workload's data type.
- `locks`, `resource`: the lock service's knobs, and the server that a lock protects.
- `latency`, `cap`: fault-free latency estimates, and the CP or AP label.
- `registry`, `user_strategies`: lookup by name, and loading from a user's file.

A strategy imports only the parts of `capgame.sim` that a node can see, and never trio, random or time.
The names in `__all__` are all that a strategy usually needs. They are imported on first use.
"""

from typing import TYPE_CHECKING

from capgame.runtime.lazy_exports import lazy_exports
from capgame.strategies.registry import STRATEGIES

if TYPE_CHECKING:
    from capgame.sim.call import NoQuorum
    from capgame.sim.geography import Geography
    from capgame.sim.handlers import on
    from capgame.sim.machine import DISK_SYNC_US
    from capgame.sim.requests import Ok, Read, Refused, Reply, Unsure, Write
    from capgame.strategies.knob import (
        ANY_VALUE,
        Choice,
        Count,
        Duration,
        FailureMode,
        NodeName,
        Risk,
        Switch,
        declare_knobs,
    )
    from capgame.strategies.latency import BaselineLatency, nearest_replies_us
    from capgame.strategies.strategy import NodeStatus, Strategy
    from capgame.values.sequential import Counter, Register, SequentialSpec
    from capgame.values.version import ZERO_VERSION, Version
else:
    __getattr__, __dir__ = lazy_exports(
        __name__,
        {
            "capgame.sim.call": "NoQuorum",
            "capgame.sim.geography": "Geography",
            "capgame.sim.handlers": "on",
            "capgame.sim.machine": "DISK_SYNC_US",
            "capgame.sim.requests": "Ok Read Refused Reply Unsure Write",
            "capgame.strategies.knob": "ANY_VALUE Choice Count Duration FailureMode NodeName Risk Switch declare_knobs",
            "capgame.strategies.latency": "BaselineLatency nearest_replies_us",
            "capgame.strategies.strategy": "NodeStatus Strategy",
            "capgame.values.sequential": "Counter Register SequentialSpec",
            "capgame.values.version": "ZERO_VERSION Version",
        },
    )

__all__ = [
    "ANY_VALUE",
    "DISK_SYNC_US",
    "STRATEGIES",
    "ZERO_VERSION",
    "BaselineLatency",
    "Choice",
    "Count",
    "Counter",
    "Duration",
    "FailureMode",
    "Geography",
    "NoQuorum",
    "NodeName",
    "NodeStatus",
    "Ok",
    "Read",
    "Refused",
    "Register",
    "Reply",
    "Risk",
    "SequentialSpec",
    "Strategy",
    "Switch",
    "Unsure",
    "Version",
    "Write",
    "declare_knobs",
    "nearest_replies_us",
    "on",
]
