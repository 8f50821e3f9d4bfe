"""Attacks on a puzzle: what a player has put on the timeline, and par, the cheapest script that a search finds.

Rules:
1. An attempt is never changed; every verb gives another one, or the same where nothing can be done.
2. A fault costs what its word does, however short it is. More than the purse holds cannot be put there.
3. The purse holds a little more than par, so that one may find a way first and a cheaper one later. Where the claim
   holds, it buys no script that was not tried.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import islice, tee
from typing import NamedTuple

from capgame.chair.puzzle import Attack, Puzzle, Script, Violation, attack
from capgame.errors import BadInput, Problem
from capgame.game.setting import choose, topology, workload_of
from capgame.levels.chair_key import Chair, fills
from capgame.levels.level import Level
from capgame.nemesis.words import FAULTS, Fault
from capgame.pool import Pool, ThisProcess, in_order
from capgame.strategies.user_strategies import load_once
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


# ── Par: the price of the cheapest script that breaks a claim.
#
# Rules:
# 1. A script is a row of faults, each another one. The first begins at `FIRST_US`; each further one at once, soon
#    (before anybody has noticed) or late (when somebody else has taken over): `GAPS_US`. "Every script" means these.
# 2. First come guesses: the level's own script, every fault alone, then some pairs, in the order of their price less
#    what each did alone. What a protocol rests on (`Strategy.voids`) comes first: a slow clock changes nothing that one
#    can see until the second fault. What was found is made cheaper, fault by fault.
# 3. Then every script is tried that is cheaper than that, up to the price that was asked for: by price, then by the
#    order on offer. A search that was broken off there can go on from its place.
# 4. Results are taken in the order of their scripts, whoever plays them: so the answer is always the same.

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
        load_once(path)
    return attack(puzzle, script)
