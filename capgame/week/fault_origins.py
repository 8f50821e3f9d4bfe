"""Where each of a night's faults came from, so that a rerun can leave out a cause rather than a single fault.

A runaway query is a new fault on each new primary, and a second trouble hits another machine if a move is left out.
Their origins stay the same.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from enum import Enum, auto

from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.runner import Nemesis


@dataclass(frozen=True, slots=True)
class TroublePart:
    trouble: str
    index: int  # among the trouble's faults


class SideEffect(Enum):
    BOOT = auto()  # the pause in which a restarted machine replays its log
    LOAN = auto()  # the clocks that `borrow` neglects
    DEBT = auto()  # a repair that is called in


Origin = TroublePart | SideEffect


class NightFaults:
    """Hands a night's faults to the nemesis, and remembers their origins."""

    def __init__(self, nemesis: Nemesis) -> None:
        self.origins: dict[Fault, Origin] = {}
        self.left_out: Collection[Origin] = ()
        self._nemesis = nemesis

    def add(self, fault: Fault, origin: Origin) -> None:
        """Schedule a fault and remember its origin. It won't start if that origin is left out."""
        self.origins[fault] = origin
        self._nemesis.add(fault)
        if origin in self.left_out:
            self._nemesis.left_out = [*self._nemesis.left_out, fault]

    def leave_out(self, origins: Collection[Origin]) -> None:
        """Keep the faults of these origins from starting, including those that are added later."""
        self.left_out = origins
        self._nemesis.left_out = [fault for fault, origin in self.origins.items() if origin in origins]
