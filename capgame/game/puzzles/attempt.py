"""A player's attempt at a puzzle: the faults on the timeline, the budget, and the stars.

1. An attempt is immutable. Each edit returns a new one, or an unchanged one if the edit is impossible.
2. A fault costs its menu price however short it is, and the total cannot exceed the budget.
3. The budget is slightly above par, so the player can find a solution first and a cheaper one later. If the claim
   holds, the budget is the price up to which that was verified.
"""

from __future__ import annotations

from dataclasses import dataclass, replace

from capgame.errors import BadInput, Problem
from capgame.game.config import build_topology
from capgame.game.puzzles.puzzle import FIRST_FAULT_US, FaultScript, Puzzle
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.sections.puzzle import PuzzleSpec, expand_placeholders
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FAULTS
from capgame.values.units import SECOND_US

BUDGET_ABOVE_PAR = 2
TIME_GRID_US = SECOND_US // 10  # start and end times snap to this
FAULT_DURATION_MIN_US = SECOND_US // 2
EXTRA_NIGHT_SEEDS = ("FINCH", "HERON", "RAVEN", "SWIFT")  # a script is also tried on these
ROBUST_NIGHTS_MIN = 3  # a script that works on this many nights does not rely on luck


def check_scored(level: Level) -> None:
    """Raise BadInput for a puzzle with neither `par` nor `holds`, since there would be no price to beat."""
    if level.puzzle_spec is not None and not (level.puzzle_spec.par or level.puzzle_spec.holds):
        advice = tr("puzzles.unscored-advice")
        raise BadInput(Problem("chair", level.id, tr("puzzles.unscored"), advice))


def fault_budget(spec: PuzzleSpec) -> int:
    """Return the highest total price that a script may have."""
    return spec.holds or spec.par + BUDGET_ABOVE_PAR


def stars_for_attack(spec: PuzzleSpec, price: int, nights: int) -> int:
    """Return the stars for a script of this price that breaks the claim on `nights` nights."""
    if price > spec.par and not spec.holds:
        return 1
    return 3 if nights >= ROBUST_NIGHTS_MIN else 2


@dataclass(frozen=True, slots=True)
class PlacedFault:
    """A fault on the timeline, with the index of the menu entry that it came from."""

    menu_index: int
    fault: Fault


@dataclass(frozen=True, slots=True)
class PuzzleAttempt:
    """The faults placed so far. `selected` is the index of the one that edits apply to."""

    puzzle: Puzzle
    placed: tuple[PlacedFault, ...] = ()
    selected: int = 0

    @property
    def spec(self) -> PuzzleSpec:
        spec = self.puzzle.level.puzzle_spec
        assert spec is not None, "only a level with a `chair` key can be attempted"
        return spec

    @property
    def script(self) -> FaultScript:
        """The faults in time order, with ties in the order of placement."""
        return tuple(sorted((entry.fault for entry in self.placed), key=lambda fault: fault.at))

    @property
    def price(self) -> int:
        return sum(self.puzzle.menu[entry.menu_index][1].price for entry in self.placed)

    @property
    def budget_left(self) -> int:
        return fault_budget(self.spec) - self.price

    def end_time(self, index: int) -> int:
        """Return when a fault ends, in microseconds. A permanent fault ends with the night."""
        fault = self.placed[index].fault
        night_us = self.puzzle.level.duration_us
        if fault.for_us is None and fault.spec.lasts:
            return night_us
        return min(night_us, fault.at + (fault.for_us or 0))

    def add_fault(self, menu_index: int) -> PuzzleAttempt:
        """Add and select a fault from the menu, if the budget allows.

        It gets a target and time that usually fail, because finding the right ones is the puzzle.
        """
        if not 0 <= menu_index < len(self.puzzle.menu) or self.puzzle.menu[menu_index][1].price > self.budget_left:
            return self
        fault = replace(self._variants(menu_index)[:2][-1], at=self._clamp_start(FIRST_FAULT_US))
        return replace(self, placed=(*self.placed, PlacedFault(menu_index, fault)), selected=len(self.placed))

    def remove_selected(self) -> PuzzleAttempt:
        placed = (*self.placed[: self.selected], *self.placed[self.selected + 1 :])
        return replace(self, placed=placed, selected=max(0, min(self.selected, len(placed) - 1)))

    def select(self, index: int) -> PuzzleAttempt:
        return replace(self, selected=index % len(self.placed)) if self.placed else self

    def start_at(self, at: int) -> PuzzleAttempt:
        """Move the selected fault to another start time, keeping its duration."""
        return self._change_selected(at=self._clamp_start(at)) if self.placed else self

    def end_at(self, at: int, *, is_timed: bool = False) -> PuzzleAttempt:
        """Set the selected fault's end time, up to the duration that its menu entry allows.

        From the end of the night on, it becomes permanent if it may, unless it `is_timed`.
        """
        if not self.placed or not FAULTS[self.placed[self.selected].fault.word].lasts:
            return self
        entry = self.placed[self.selected]
        night_us = self.puzzle.level.duration_us
        limit_us = self.puzzle.menu[entry.menu_index][1].fault.for_us
        if limit_us is None and at >= night_us and not is_timed:
            return self._change_selected(for_us=None)
        length_us = max(FAULT_DURATION_MIN_US, _snap_to_grid(at - entry.fault.at))
        return self._change_selected(for_us=length_us if limit_us is None else min(limit_us, length_us))

    def cycle_target(self, by: int) -> PuzzleAttempt:
        """Move the selected fault `by` steps through its possible targets."""
        if not self.placed:
            return self
        variants = self._variants(self.placed[self.selected].menu_index)
        target = self.placed[self.selected].fault.target
        current = next(index for index, variant in enumerate(variants) if variant.target == target)
        return self._change_selected(target=variants[(current + by) % len(variants)].target)

    def aim_at(self, name: str) -> PuzzleAttempt:
        """Give the selected fault the first possible target that is `name` or contains that machine."""
        variants = self._variants(self.placed[self.selected].menu_index) if self.placed else ()
        target = next(
            (variant.target for variant in variants if name in (variant.target, *variant.target.split())), None
        )
        return self if target is None else self._change_selected(target=target)

    def _variants(self, menu_index: int) -> tuple[Fault, ...]:
        return expand_placeholders(self.puzzle.menu[menu_index][1].fault, build_topology(self.puzzle.level))

    def _change_selected(self, **changes: object) -> PuzzleAttempt:
        entry = self.placed[self.selected]
        changed = replace(entry, fault=replace(entry.fault, **changes))  # type: ignore[arg-type]  # fields of Fault
        return replace(self, placed=(*self.placed[: self.selected], changed, *self.placed[self.selected + 1 :]))

    def _clamp_start(self, at: int) -> int:
        return max(0, min(self.puzzle.level.duration_us - SECOND_US, _snap_to_grid(at)))


def _snap_to_grid(at: int) -> int:
    return (at + TIME_GRID_US // 2) // TIME_GRID_US * TIME_GRID_US


def serialize_attempt(attempt: PuzzleAttempt) -> list[list[int | str]]:
    """Return the attempt for the save: [menu index, target, start, end] for each fault."""
    return [
        [entry.menu_index, entry.fault.target, entry.fault.at, _saved_end(attempt, index)]
        for index, entry in enumerate(attempt.placed)
    ]


def _saved_end(attempt: PuzzleAttempt, index: int) -> int:
    """Return a fault's end. In a save, the exact end of the night stands for a permanent fault."""
    fault = attempt.placed[index].fault
    if fault.for_us is None:
        return attempt.end_time(index)
    end_us = fault.at + fault.for_us
    if end_us == attempt.puzzle.level.duration_us:
        return end_us + 1  # restoring snaps it back to the grid
    return end_us


def restore_attempt(puzzle: Puzzle, saved: object) -> PuzzleAttempt:
    """Rebuild a saved attempt, skipping invalid entries: the puzzle may have changed, and a save may hold anything."""
    attempt = PuzzleAttempt(puzzle)
    for row in saved if isinstance(saved, list) else ():
        match row:
            case [int(menu_index), str(target), int(at), int(end)]:
                extended = attempt.add_fault(menu_index)
                if extended is not attempt:
                    is_timed = end > puzzle.level.duration_us
                    attempt = extended.aim_at(target).start_at(at).end_at(end, is_timed=is_timed)
    return attempt
