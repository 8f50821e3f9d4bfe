"""The machines on a map while the player moves them: the selected region, and those that are off the map."""

from __future__ import annotations

from abc import ABC, abstractmethod

from capgame.i18n import region_name, tr
from capgame.levels.placement import Placement
from capgame.render.briefing.design_map import ADD, LEAD, MACHINE, REMOVE, SELECT, parse_place
from capgame.render.canvas import ClickTarget

MAP_TARGETS = (SELECT, MACHINE, ADD, REMOVE, LEAD)


class MapDraft(ABC):
    """An edit that is not possible changes nothing, and leaves its reason in `problem`."""

    def __init__(self, region: str) -> None:
        self.region = region
        self.problem = ""
        self.sized_for: tuple[int, ...] = ()  # the machines by region that the map's widths still follow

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
        sized_for = self.sized_for or tuple(count for _, count in self.placement)
        self.select(region or self.region)
        puts_down = action in (SELECT, MACHINE) and self.unplaced > 0
        if action == ADD or puts_down:
            self.add()
        elif action in (REMOVE, MACHINE):
            self.remove(index)
        if place and (action in (ADD, REMOVE) or self.unplaced):  # the next click's target must not move away
            self.sized_for = sized_for

    def dragged_machine(self, drag: tuple[ClickTarget, ClickTarget] | None) -> tuple[str, str] | None:
        """Return the place of the machine that is being dragged, and the other region that it is over; else None."""
        if drag is None or self.unplaced:
            return None
        (source_kind, source), (target_kind, target) = drag
        region, _ = parse_place(target)
        if source_kind != MACHINE or target_kind not in MAP_TARGETS or region == parse_place(source)[0]:
            return None
        return source, region

    def select(self, region: str) -> None:
        self.region = region
        self.problem = ""
        self.sized_for = ()

    def select_next(self, delta: int) -> None:
        regions = [region for region, _ in self.placement]
        self.select(regions[(regions.index(self.region) + delta) % len(regions)])

    def check_has_machine(self) -> bool:
        """Return whether the selected region has a machine."""
        is_empty = not dict(self.placement)[self.region]
        self.problem = tr("placement.is-empty", region=region_name(self.region)) if is_empty else ""
        return not self.problem
