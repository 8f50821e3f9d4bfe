"""A placement while the player edits it: the selected region, and the machines that are off the map."""

from __future__ import annotations

from capgame.i18n import region_name, tr
from capgame.levels.placement import Placement, PlacementRules
from capgame.tui.widgets.map_draft import MapDraft


class PlacementDraft(MapDraft):
    """The draft of a level with placement, which has a fixed number of machines."""

    def __init__(self, rules: PlacementRules, placement: Placement) -> None:
        super().__init__(rules.regions[0])
        self._rules = rules
        self._counts = dict(placement)
        self._filled: set[str] = set()  # the regions in which the player has put a machine down

    @property
    def placement(self) -> Placement:
        return tuple(self._counts.items())

    @property
    def unplaced(self) -> int:
        return self._rules.machines - sum(self._counts.values())

    @property
    def donor(self) -> str:
        """The fullest other region, but last one that the player has filled, so that `+` doesn't undo an earlier one.

        It is "" if all others are empty, or the selected one is at its limit.
        """
        if self._counts[self.region] >= self._rules.limit(self.region):
            return ""
        others = [region for region, count in self._counts.items() if count and region != self.region]
        return max(others, key=lambda region: (region not in self._filled, self._counts[region]), default="")

    def restore(self, placement: Placement) -> None:
        self._counts = dict(placement)
        self.problem = ""

    def remove(self, index: int | None = None) -> None:  # noqa: ARG002 (the machines are all alike)
        if self.check_has_machine():
            self._counts[self.region] -= 1

    def add(self) -> None:
        """Put an unplaced machine in the selected region, or else one of the `donor`'s."""
        count = self._counts[self.region]
        if count == self._rules.machines:
            self.problem = tr("placement.has-all", region=region_name(self.region))
        elif count == self._rules.limit(self.region):
            self.problem = tr("placement.is-full", region=region_name(self.region), limit=count)
        else:
            if not self.unplaced:
                self._counts[self.donor] -= 1
            self._counts[self.region] += 1
            self._filled.add(self.region)
            self.problem = ""

    def check_complete(self) -> bool:
        """Return whether every machine is placed."""
        self.problem = tr("placement.place-first", count=self.unplaced) if self.unplaced else ""
        return not self.problem
