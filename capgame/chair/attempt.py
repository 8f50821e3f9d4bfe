"""What a player has put on the timeline: faults of the words on offer, moved about until the claim breaks.

Rules:
1. An attempt is never changed; every verb gives another one, or the same where nothing can be done.
2. A fault costs what its word does, however short it is. More than the purse holds cannot be put there.
3. The purse holds a little more than par, so that one may find a way first and a cheaper one later. Where the claim
   holds, it buys no script that was not tried.
"""

from __future__ import annotations

from dataclasses import dataclass, replace

from capgame.chair.par import FIRST_US
from capgame.chair.puzzle import Puzzle, Script
from capgame.errors import BadInput, Problem
from capgame.game.setting import topology
from capgame.levels.chair_key import Chair, fills
from capgame.levels.level import Level
from capgame.nemesis.words import FAULTS, Fault
from capgame.values.units import SECOND_US
from capgame.words import say

SPARE = 2  # what the purse holds beyond par
GRID_US = SECOND_US // 10  # on which faults begin and end
SHORTEST_US = SECOND_US // 2
NIGHTS = ("FINCH", "HERON", "RAVEN", "SWIFT")  # beside the level's own
NIGHTS_LEAST = 3  # on which a script works that owes nothing to chance


def check_scored(level: Level) -> None:
    """Raises BadInput for a puzzle of which nobody knows yet whether it breaks: there would be no price to beat."""
    if level.chair is not None and not (level.chair.par or level.chair.holds):
        advice = say("chair.unscored-advice")
        raise BadInput(Problem("chair", level.id, say("chair.unscored"), advice))


def purse(chair: Chair) -> int:
    """What a script may cost."""
    return chair.holds or chair.par + SPARE


def stars(chair: Chair, price: int, nights: int) -> int:
    """Of a script that breaks the claim, on so many nights."""
    if price > chair.par and not chair.holds:
        return 1
    return 3 if nights >= NIGHTS_LEAST else 2


@dataclass(frozen=True, slots=True)
class Placed:
    """A fault on the timeline; `word` is the place of its word among those on offer."""

    word: int
    fault: Fault


@dataclass(frozen=True, slots=True)
class Attempt:
    """`chosen` is the place of the fault that keys move."""

    puzzle: Puzzle
    placed: tuple[Placed, ...] = ()
    chosen: int = 0

    @property
    def chair(self) -> Chair:
        chair = self.puzzle.level.chair
        assert chair is not None, "a puzzle of the road has one"
        return chair

    @property
    def script(self) -> Script:
        """In the order of time; of those that begin together the one that was put there first."""
        return tuple(sorted((one.fault for one in self.placed), key=lambda fault: fault.at))

    @property
    def price(self) -> int:
        return sum(self.puzzle.words[one.word][1].price for one in self.placed)

    @property
    def left(self) -> int:
        """What is still in the purse."""
        return purse(self.chair) - self.price

    def ends(self, place: int) -> int:
        """When a fault is over; one that lasts ends with the night."""
        fault, ends = self.placed[place].fault, self.puzzle.level.duration_us
        return ends if fault.for_us is None and FAULTS[fault.word].lasts else min(ends, fault.at + (fault.for_us or 0))

    # ── verbs

    def put(self, word: int) -> Attempt:
        """One more fault, where most first thoughts fail: whom it should befall, and when, is what there is to find."""
        if not 0 <= word < len(self.puzzle.words) or self.puzzle.words[word][1].price > self.left:
            return self
        fault = replace(self._fills(word)[:2][-1], at=self._within(FIRST_US))
        return replace(self, placed=(*self.placed, Placed(word, fault)), chosen=len(self.placed))

    def drop(self) -> Attempt:
        """Without the chosen one."""
        placed = (*self.placed[: self.chosen], *self.placed[self.chosen + 1 :])
        return replace(self, placed=placed, chosen=max(0, min(self.chosen, len(placed) - 1)))

    def choose(self, place: int) -> Attempt:
        return replace(self, chosen=place % len(self.placed)) if self.placed else self

    def begin(self, at: int) -> Attempt:
        """The chosen one at another time, as long as before."""
        return self._with(at=self._within(at)) if self.placed else self

    def end(self, at: int) -> Attempt:
        """The chosen one until then, and at most as long as its word says."""
        if not self.placed or not FAULTS[self.placed[self.chosen].fault.word].lasts:
            return self
        one, night = self.placed[self.chosen], self.puzzle.level.duration_us
        most = self.puzzle.words[one.word][1].fault.for_us
        if most is None and at >= night:
            return self._with(for_us=None)
        length = max(SHORTEST_US, _on_grid(at - one.fault.at))
        return self._with(for_us=length if most is None else min(most, length))

    def turn(self, by: int) -> Attempt:
        """The chosen one at the next machine."""
        if not self.placed:
            return self
        ways, target = self._fills(self.placed[self.chosen].word), self.placed[self.chosen].fault.target
        here = next(place for place, way in enumerate(ways) if way.target == target)
        return self._with(target=ways[(here + by) % len(ways)].target)

    def aim(self, at: str) -> Attempt:
        """The chosen one at this machine, or this whole target, if it may befall it."""
        ways = self._fills(self.placed[self.chosen].word) if self.placed else ()
        found = next((way.target for way in ways if at in (way.target, *way.target.split())), None)
        return self if found is None else self._with(target=found)

    def _fills(self, word: int) -> tuple[Fault, ...]:
        return fills(self.puzzle.words[word][1].fault, topology(self.puzzle.level))

    def _with(self, **how: object) -> Attempt:
        one = self.placed[self.chosen]
        changed = replace(one, fault=replace(one.fault, **how))  # type: ignore[arg-type]  # fields of a fault
        return replace(self, placed=(*self.placed[: self.chosen], changed, *self.placed[self.chosen + 1 :]))

    def _within(self, at: int) -> int:
        return max(0, min(self.puzzle.level.duration_us - SECOND_US, _on_grid(at)))


def _on_grid(at: int) -> int:
    return (at + GRID_US // 2) // GRID_US * GRID_US


# ── An attempt as a save has it: of each fault its word, its target, when it begins and when it ends.


def noted(attempt: Attempt) -> list[list[int | str]]:
    return [
        [one.word, one.fault.target, one.fault.at, max(attempt.ends(place), one.fault.at + (one.fault.for_us or 0))]
        for place, one in enumerate(attempt.placed)
    ]


def resumed(puzzle: Puzzle, found: object) -> Attempt:
    """What was noted, as far as it still makes sense: a puzzle may have changed, and a file may hold anything."""
    attempt = Attempt(puzzle)
    for one in found if isinstance(found, list) else ():
        match one:
            case [int(word), str(target), int(at), int(ends)]:
                more = attempt.put(word)
                attempt = attempt if more is attempt else more.aim(target).begin(at).end(ends)
    return attempt
