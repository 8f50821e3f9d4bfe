"""What a preview asserts, as data. The terms are those of `capgame.views.claims`.

A prediction is about a *trial*: the run up to `TrialPlan.at`, continued as follows.

1. At `at` the fault script is frozen (`Nemesis.freeze`), except for the announced `starts` and `ends`, the groups
   continue at the known `rates`, and the move is submitted. The *baseline* is the same run without the move.
2. At `heals_at` all faults end (`Nemesis.end_all`), while the load continues.
3. At `ends_at` the session is settled.

An update is *lost* if the ledger has it as missing from all replicas, or from some while a node leads.
"""

from __future__ import annotations

from dataclasses import dataclass

from capgame.levels.sections.cluster import RateStep
from capgame.nemesis.faults import Fault
from capgame.views.claims import Claim


@dataclass(frozen=True, slots=True)
class TrialPlan:
    """The times of a trial. None is later than the end of the shift, except `due` for a move that comes too late."""

    at: int
    due: int  # the move takes effect; until then the trial and its baseline are the same run
    heals_at: int
    ends_at: int  # equal to `heals_at` if no fault is active by then
    starts: tuple[Fault, ...] = ()  # announced faults that begin during the trial
    ends: tuple[tuple[int, int], ...] = ()  # for active faults: the index in `Nemesis.begun`, and the announced end
    rates: tuple[tuple[str, tuple[RateStep, ...]], ...] = ()  # by group, in place of those that the player can't know

    @property
    def forecast_at(self) -> int:
        """The time of the last announced change, or 0 if there is none."""
        return max((*(fault.at for fault in self.starts), *(at for _, at in self.ends)), default=0)


@dataclass(frozen=True, slots=True)
class Predicted(Claim):
    """`fact` holds in the trial of `move`, or in its baseline if `move` is empty."""

    plan: TrialPlan
    move: str
    fact: Claim


@dataclass(frozen=True, slots=True)
class MoveFails(Claim):
    """The console refuses the move, or it fails when it is due."""


@dataclass(frozen=True, slots=True)
class WorkingLeaders(Claim):
    """At `at`, exactly these nodes say that they lead and are not down, paused, fenced or frozen."""

    product: str
    nodes: tuple[str, ...]
    at: int


@dataclass(frozen=True, slots=True)
class FencedLeader(Claim):
    """At `at` the node is running and fenced, and its own status gives its role as leader or primary."""

    product: str
    node: str
    at: int


@dataclass(frozen=True, slots=True)
class RequestsServed(Claim):
    """The window holds exactly `total` requests of `groups` named in `operations`, and `served` of them were served."""

    product: str
    groups: tuple[str, ...]
    operations: tuple[str, ...]
    since: int
    until: int
    served: int
    total: int


@dataclass(frozen=True, slots=True)
class UpdatesLost(Claim):
    """Of the updates that completed by `TrialPlan.due`, the trial loses `count` that its baseline keeps.

    It keeps `saved` that the baseline loses.
    """

    product: str
    count: int
    saved: int


@dataclass(frozen=True, slots=True)
class LaterUpdatesLost(Claim):
    """Exactly `count` updates that completed after `TrialPlan.due` are lost."""

    product: str
    count: int


@dataclass(frozen=True, slots=True)
class QuorumOverlap(Claim):
    """Once the move and all pending ones are done, the knobs are `r`, `w` and `n`. `overlaps` is R + W > N."""

    product: str
    r: int
    w: int
    n: int
    overlaps: bool
