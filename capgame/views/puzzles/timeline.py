"""What each machine did during an attack."""

from __future__ import annotations

from enum import Enum, auto
from typing import NamedTuple

from capgame.game.scoring.outcome_log import OutcomeTimes
from capgame.values.units import SECOND_US

LANE_SAMPLE_US = SECOND_US // 4  # interval between samples of the machines' states


class LaneState(Enum):
    LEADS = auto()
    RUNS = auto()
    PAUSED = auto()
    DOWN = auto()


class MachineLane(NamedTuple):
    """One machine's state at each sample and its answers in each interval."""

    name: str
    states: tuple[LaneState, ...]
    answers: tuple[int, ...]


class AttackTimeline(NamedTuple):
    """The machines' lanes, and either the source of the violation or the request totals.

    `faulty_node` gave the wrong answer, or acknowledged the lost update.
    """

    lanes: tuple[MachineLane, ...]
    faulty_node: str = ""
    # Requests whose deadline has passed. Counted only if there was no violation.
    asked: int = 0
    served: int = 0  # how many of those were served in time
    outcomes: OutcomeTimes = OutcomeTimes()
    seats_left: tuple[int, ...] = ()  # at the start of each second, if seats are sold
