"""The one definition of CP and AP, which the cards, the debrief's chart and the manual all use.

Every strategy is judged by the same partitions: each node in turn is cut off from all the others, while customers keep
asking every node. If the primary is the one that is cut off, it may be fenced and its most up-to-date backup promoted.
Disks keep what they have synced, clocks run at the same rate, and a customer keeps to one region.
"""

from __future__ import annotations

from collections.abc import Mapping
from enum import Enum
from typing import Any

from capgame.sim.geography import Geography
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import Lock, SequentialSpec


class CapLabel(Enum):
    CP = "cp"  # the history is linearizable in all of these partitions
    AP = "ap"  # every live node answers reads and writes in all of them
    NEITHER = "neither"
    UNKNOWN = "unknown"  # the strategy does not declare `when_cut`, or there is only one replica


def cap_label(
    strategy: type[Strategy], geography: Geography, knobs: Mapping[str, Any], sequential: SequentialSpec
) -> CapLabel:
    if len(geography.copies) < 2:
        return CapLabel.UNKNOWN
    try:
        if strategy.always_answers(geography, knobs, sequential):
            return CapLabel.AP
    except NotImplementedError:
        return CapLabel.UNKNOWN
    # The claim for a lock also covers the resource behind it, which is not part of the replicated store.
    model = strategy.model(knobs) if isinstance(sequential, Lock) else strategy.claim(knobs, sequential)
    if model == "linearizable" and not strategy.failover_loses_writes(knobs):
        return CapLabel.CP
    return CapLabel.NEITHER
