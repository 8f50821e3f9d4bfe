"""Par: the price of the cheapest script that breaks a claim.

Rules:
1. A script is a row of faults, each another one. The first begins at `FIRST_US`; each further one at once, soon (before
   anybody has noticed) or late (when somebody else has taken over): `GAPS_US`. "Every script" means these.
2. First come guesses: the level's own script, every fault alone, then some pairs, in the order of their price less what
   each did alone. What a protocol rests on (`Strategy.voids`) comes first: a slow clock changes nothing that one can
   see until the second fault. What was found is made cheaper, fault by fault.
3. Then every script is tried that is cheaper than that, up to the price that was asked for: by price, then by the order
   on offer. A search that was broken off there can go on from its place.
4. Results are taken in the order of their scripts, whoever plays them: so the answer is always the same.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from functools import cache, partial
from itertools import islice, tee
from typing import NamedTuple

from capgame.chair.claim import Violation
from capgame.chair.puzzle import Attack, Puzzle, Script, attack
from capgame.errors import BadInput, Problem
from capgame.game.setting import choose, topology, workload_of
from capgame.levels.chair_key import fills
from capgame.nemesis.words import Fault
from capgame.pool.pool import Pool, ThisProcess, in_order
from capgame.strategies.user_strategies import load_strategies
from capgame.values.units import SECOND_US
from capgame.words import say

FIRST_US = 3 * SECOND_US
GAPS_US = (0, SECOND_US, 4 * SECOND_US)
PAIRS = 300  # that are guessed, at most
DEFYING = 3  # so much less a fault seems to cost that takes what the protocol rests on


class Offered(NamedTuple):
    """A fault that may be taken."""

    price: int
    fault: Fault
    defies: bool  # it takes what the protocol rests on


Row = tuple[tuple[int, int], ...]  # a script: of each fault its number among those on offer, and when it begins


def on_offer(puzzle: Puzzle) -> tuple[Offered, ...]:
    """Every word on every machine; of two that come to the same, the cheaper."""
    setting = choose(puzzle.level)
    void = setting.strategy.voids(setting.knobs, workload_of(setting.level).sequential)
    found: dict[Fault, Offered] = {}
    for _, word in sorted(puzzle.words, key=lambda each: each[1].price):
        for fault in fills(word.fault, topology(puzzle.level)):
            defies = fault.word in void or fault.option("disk", "") in void
            found.setdefault(fault, Offered(word.price, fault, defies))
    return tuple(found.values())


def rows(offered: tuple[Offered, ...], price: int, ends_us: int, begun: Row = ()) -> Iterator[Row]:
    """Every script of that price, beginning with those faults."""
    if not price:
        yield begun
        return
    taken = [number for number, _ in begun]
    for number, one in enumerate(offered):
        if one.price <= price and number not in taken:
            for at in _instants(begun, number):
                if at < ends_us:
                    yield from rows(offered, price - one.price, ends_us, (*begun, (number, at)))


def _instants(begun: Row, number: int) -> Iterator[int]:
    """When the next one may begin. Of those that begin together any order is the same."""
    if not begun:
        yield FIRST_US
        return
    last, at = begun[-1]
    yield from (at + gap for gap in GAPS_US if gap or number > last)


# ── the search


@dataclass(slots=True)
class Finding:
    """What is known of a claim. Without a violation nothing has broken it yet."""

    script: Script = ()
    price: int = 0
    violation: Violation | None = None
    tried: int = 0  # scripts, in all
    held: int = -1  # every script up to that price was tried, and none of them breaks it
    place: int = 0  # in the fixed order: all before it were tried


@dataclass(slots=True)
class Search:
    """Every script up to a price, with at most so many runs; `place` is where an earlier search was broken off."""

    puzzle: Puzzle
    most: int
    pool: Pool = field(default_factory=ThisProcess)
    tell: Callable[[Finding], None] = lambda _: None
    runs: int | None = None
    place: int = 0
    guess: int | None = None  # guesses may cost so much, if more
    finding: Finding = field(init=False, default_factory=Finding)
    _offered: tuple[Offered, ...] = field(init=False)
    _best: Row = field(init=False, default=())
    _known: dict[Row, int] = field(init=False, default_factory=dict)  # guesses: how many were answered all the same
    _is_spent: bool = field(init=False, default=False)

    def __post_init__(self) -> None:
        self._offered = on_offer(self.puzzle)
        every = (row for price in range(self.most + 1) for row in self._rows(price))
        if self.place and (count := sum(1 for _ in islice(every, self.place + 1))) <= self.place:
            there = say("chair.place-advice", count=count, price=self.most)
            raise BadInput(Problem("--from", str(self.place), say("chair.a-place"), there))

    def run(self) -> Finding:
        """Ctrl-C may end it at any time: `finding` has what was known by then."""
        if not self.place and self._guess():
            self._cheapen()
        self._try_all()
        return self.finding

    # ── guesses

    def _guess(self) -> bool:
        """Whether it breaks as the level says, by itself, by one fault, or by two."""
        alone: list[Row] = [(), *(((number, FIRST_US),) for number, _ in enumerate(self._offered))]
        alone = sorted(filter(self._is_guess, alone), key=self._price)
        return (
            self._breaks(filter(self._is_guess, self._own()))
            or self._breaks(alone)
            or self._breaks(self._pairs([row for row in alone if row in self._known]))
        )

    def _own(self) -> list[Row]:
        """The level's script, if it is one of those that are tried here."""
        numbers = {one.fault: number for number, one in enumerate(self._offered)}
        known = [(numbers.get(replace(fault, at=0)), fault.at) for fault in self.puzzle.known]
        row = tuple((number, at) for number, at in known if number is not None)
        return [row] if row and len(row) == len(known) else []

    def _pairs(self, alone: list[Row]) -> list[Row]:
        """The most promising first."""
        usual = self._known[()] or 1
        did = {row[0][0]: 1 - self._known[row] / usual for row in alone if row}

        def promise(row: Row) -> float:
            rests = sum(self._offered[number].defies for number, _ in row)
            return self._price(row) - DEFYING * rests - sum(did[number] for number, _ in row)

        pairs = [
            (*row, (number, at))
            for row in alone
            for number in did
            for at in (_instants(row, number) if row and row[0][0] != number else ())
        ]
        return sorted(filter(self._is_guess, pairs), key=promise)[:PAIRS]

    def _is_guess(self, row: Row) -> bool:
        return self._price(row) <= max(self.most, self.guess or 0)

    def _cheapen(self) -> None:
        """Leave a fault out, or put a cheaper one in its place, as long as that still breaks it."""
        while self._breaks(self._cheaper(self._best)):
            pass

    def _cheaper(self, row: Row) -> list[Row]:
        taken = [number for number, _ in row]
        found = [(*row[:place], *row[place + 1 :]) for place in range(len(row))]
        for place, (number, at) in enumerate(row):
            others = [other for other, one in enumerate(self._offered) if one.price < self._offered[number].price]
            found += [(*row[:place], (other, at), *row[place + 1 :]) for other in others if other not in taken]
        return [row for row in found if row not in self._known]

    # ── every script

    def _try_all(self) -> None:
        """All that are cheaper than what was found, or that the search may pay for."""
        begins = 0
        for price in range(self.most + 1):
            if self.finding.violation is not None and price >= self.finding.price:
                return
            numbered = enumerate(self._rows(price), begins)
            left = ((place, row) for place, row in numbered if place >= self.place and row not in self._known)
            if self._breaks_at(left) or self._is_spent:
                return
            begins += sum(1 for _ in self._rows(price))
            self.finding.place, self.finding.held = max(begins, self.place), price

    # ── playing

    def _breaks(self, wanted: Iterable[Row]) -> bool:
        return self._breaks_at((0, row) for row in wanted)

    def _breaks_at(self, wanted: Iterable[tuple[int, Row]]) -> bool:
        """Try scripts up to the first that breaks the claim: that is the best one now. Each comes with its place."""
        asked, told = tee(wanted)
        for outcome, (place, row) in zip(self._played(row for _, row in asked), told, strict=False):
            self.finding.place = place + (place > 0 and outcome.violation is None)
            if not place:
                self._known[row] = outcome.answered
            if outcome.violation is not None:
                self._best = row
                found = self.finding
                found.script, found.price, found.violation = self._script(row), self._price(row), outcome.violation
                self.tell(found)
                return True
        self._is_spent = next(told, None) is not None
        return False

    def _played(self, wanted: Iterable[Row]) -> Iterator[Attack]:
        left = None if self.runs is None else self.runs - self.finding.tried
        play = _attack_there if self.pool.jobs else attack
        tasks = (partial(play, self.puzzle, self._script(row)) for row in islice(wanted, left))
        for outcome in in_order(self.pool, tasks):
            self.finding.tried += 1
            self.tell(self.finding)
            yield outcome.result()

    def _script(self, row: Row) -> Script:
        return tuple(replace(self._offered[number].fault, at=at) for number, at in row)

    def _rows(self, price: int) -> Iterator[Row]:
        return rows(self._offered, price, self.puzzle.level.duration_us)

    def _price(self, row: Row) -> int:
        return sum(self._offered[number].price for number, _ in row)


def _attack_there(puzzle: Puzzle, script: Script) -> Attack:
    """In another process, which needs the user's strategies too."""
    for path in puzzle.loads:
        _load_once(path)
    return attack(puzzle, script)


_load_once = cache(load_strategies)
