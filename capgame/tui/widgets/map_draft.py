"""The machines on a map while the player moves them: the selected region, and those that are off the map."""

from __future__ import annotations

from abc import ABC, abstractmethod

from capgame.i18n import region_name, tr
from capgame.levels.placement import Placement
from capgame.render.briefing.design_map import ADD, MACHINE, REMOVE, SELECT, parse_place


class MapDraft(ABC):
    """An edit that is not possible changes nothing, and leaves its reason in `problem`."""

    def __init__(self, region: str) -> None:
        self.region = region
        self.problem = ""

    @property
    @abstractmethod
    def placement(self) -> Placement: ...

    @property
    @abstractmethod
    def unplaced(self) -> int:
        """How many machines the player has picked up."""

    @abstractmethod
    def add(self) -> None:
        """Put a machine in the selected region."""

    @abstractmethod
    def remove(self, index: int | None = None) -> None:
        """Pick up a machine of the selected region. `index` is its position there, if it was clicked."""

    def edit(self, action: str, place: str = "") -> None:
        """Select the region of a click target, if one is given, and pick a machine up or put one down there."""
        region, index = parse_place(place)
        self.select(region or self.region)
        puts_down = action in (SELECT, MACHINE) and self.unplaced > 0
        if action == ADD or puts_down:
            self.add()
        elif action in (REMOVE, MACHINE):
            self.remove(index)

    def select(self, region: str) -> None:
        self.region = region
        self.problem = ""

    def select_next(self, delta: int) -> None:
        regions = [region for region, _ in self.placement]
        self.select(regions[(regions.index(self.region) + delta) % len(regions)])

    def check_has_machine(self) -> bool:
        """Return whether the selected region has a machine."""
        is_empty = not dict(self.placement)[self.region]
        self.problem = tr("placement.is-empty", region=region_name(self.region)) if is_empty else ""
        return not self.problem
