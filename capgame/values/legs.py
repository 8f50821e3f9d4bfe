"""The parts of a request's time, which `game/critical_path` finds."""

from __future__ import annotations

from dataclasses import dataclass, replace
from enum import StrEnum

CUSTOMER = ""  # in place of a node's name


class LegKind(StrEnum):
    TRIP = "trip"  # from `source` to `target`, and back if the answer came that way
    QUORUM = "quorum"  # `source` asked several nodes, and the reply of `target` was the last that it waited for
    QUEUE = "queue"  # in the queue of `target`, or while that node was paused
    WAIT = "wait"  # in `target`, which had taken the message; or at the customer, as while a job holds a lock
    RETRY = "retry"  # earlier attempts, of which the first went to `target`
    SILENCE = "silence"  # `source` waited in vain for the `missing` nodes, of which `target` is the first
    REFUSAL = "refusal"  # by `target`; it takes no time
    UNKNOWN = "unknown"  # until `target` replied to the customer; what it did meanwhile is hidden
    SEVERAL = "several"  # the customer sent several messages, the last to `target`; what became of each is hidden


@dataclass(frozen=True, slots=True)
class Leg:
    kind: LegKind
    source: str
    target: str
    time_us: int
    replied: tuple[str, ...] = ()  # if several nodes were asked; it includes `source`, if that has a copy of its own
    missing: tuple[str, ...] = ()  # the others that were asked
    needed: int = 0  # how many of them all had to reply, if too few did and the strategy says

    def lengthened(self, time_us: int) -> Leg:
        return replace(self, time_us=self.time_us + time_us)
