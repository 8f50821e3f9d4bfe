"""Where a fault stands on the timeline. `wording.fault_places` finds that."""

from __future__ import annotations

from typing import NamedTuple


class FaultPlace(NamedTuple):
    """What a fault does in one region."""

    region: str
    label: str  # "MESA down", "n1 down", "EU cut off"
    brief: str  # for where the region is named already: "down", "n1 down", "cut off"
    is_certain: bool = True  # False if the fault may hit another region instead
