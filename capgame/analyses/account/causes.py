"""What can cause harm: a fault, a move, or a clean-up that the player left out. Each can be undone in a rerun."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from capgame.sim.moves import Move
from capgame.sim.nemesis.faults import Fault


@dataclass(frozen=True, slots=True)
class FaultCause:
    """A fault as it happened, in force from `at_us` until it ended or the shift did."""

    at_us: int
    until_us: int
    fault: Fault
    target: str  # with placeholders such as `leader` resolved
    leader: str = ""  # the node that led when the fault began
    is_partition: bool = False  # it cut a link between two replicas
    nodes: tuple[str, ...] = ()  # the machines that it hit


@dataclass(frozen=True, slots=True)
class MoveCause:
    """A move of the player's that took effect."""

    at_us: int  # when it was submitted
    until_us: int  # when it was done; a setting or an appointment lasts until it is replaced or the shift ends
    move: Move
    index: int  # among the accepted moves


@dataclass(frozen=True, slots=True)
class Omission:
    """A move that the player didn't make in time: a promotion, a replay, or one that `undoes` an earlier move."""

    at_us: int
    until_us: int  # when the next fault needs the earlier move again, or else the end of the shift
    move: Move
    undoes: MoveCause | None = None
    healed_us: int = 0  # from when on the move was due
    made_late: MoveCause | None = None  # the player's own move to the same effect
    is_submitted: bool = False  # a rerun submits it as the player would, instead of carrying it out at once for free


Cause = FaultCause | MoveCause | Omission
Causes = tuple[Cause, ...]


def in_time_order(causes: Iterable[Cause]) -> Causes:
    return tuple(sorted(causes, key=lambda cause: cause.at_us))
