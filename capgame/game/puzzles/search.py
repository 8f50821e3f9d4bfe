"""Search for the cheapest fault script that breaks a puzzle's claim. Its price is the puzzle's par.

1. A script is a sequence of distinct faults. The first starts at `FIRST_FAULT_US`. Each later one follows after a gap
   from `GAPS_US`: at once, before a failure detector fires, or after a failover. "Every script" means every script of
   this form.
2. Guesses come first: the level's own script, each single fault, then pairs, ordered by price minus the damage that
   each fault did alone. Faults that break the protocol's assumptions (`Strategy.voids`) are preferred, because a slow
   clock has no visible effect until a second fault. A successful guess is then made cheaper, one fault at a time.
3. Then every cheaper script is tried, up to the requested price, ordered by price and then by menu order. An
   interrupted search can resume from its position in this order.
4. Results are consumed in script order whichever worker finishes first, so the answer is deterministic.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import islice, tee
from typing import NamedTuple

from capgame.errors import BadInput, Problem
from capgame.game.config import build_topology, build_workload, configure_run
from capgame.game.puzzles.claims import AttackOutcome, ClaimViolation
from capgame.game.puzzles.puzzle import FIRST_FAULT_US, FaultScript, Puzzle
from capgame.game.puzzles.runner import run_attack
from capgame.i18n import tr
from capgame.levels.sections.puzzle import expand_placeholders
from capgame.runtime.pools.base import InlinePool, Pool, submit_in_order
from capgame.sim.nemesis.faults import Fault
from capgame.values.units import SECOND_US

GAPS_US = (0, SECOND_US, 4 * SECOND_US)
GUESSED_PAIRS_MAX = 300
ASSUMPTION_DISCOUNT = 3  # when ordering pairs, subtracted for each fault that breaks an assumption


class CandidateFault(NamedTuple):
    """A menu fault with a concrete target."""

    price: int
    fault: Fault
    breaks_assumption: bool  # listed in the strategy's `voids`


# A script as (index into the candidates, start time in microseconds) pairs.
IndexedScript = tuple[tuple[int, int], ...]


def candidate_faults(puzzle: Puzzle) -> tuple[CandidateFault, ...]:
    """Return every menu fault on every target, cheapest first. Duplicates keep the lower price."""
    config = configure_run(puzzle.level)
    not_tolerated = config.strategy.voids(config.knobs, build_workload(config.level).sequential)
    candidates: dict[Fault, CandidateFault] = {}
    for _, entry in sorted(puzzle.menu, key=lambda item: item[1].price):
        for fault in expand_placeholders(entry.fault, build_topology(puzzle.level)):
            breaks_assumption = fault.word in not_tolerated or fault.disk_fate in not_tolerated
            candidates.setdefault(fault, CandidateFault(entry.price, fault, breaks_assumption))
    return tuple(candidates.values())


def enumerate_scripts(
    candidates: tuple[CandidateFault, ...], price: int, end_us: int, prefix: IndexedScript = ()
) -> Iterator[IndexedScript]:
    """Yield every script that extends `prefix` with faults costing exactly `price` and starting before `end_us`."""
    if not price:
        yield prefix
        return
    taken = [number for number, _ in prefix]
    for number, candidate in enumerate(candidates):
        if candidate.price <= price and number not in taken:
            for at in _next_start_times(prefix, number):
                if at < end_us:
                    yield from enumerate_scripts(candidates, price - candidate.price, end_us, (*prefix, (number, at)))


def _next_start_times(prefix: IndexedScript, number: int) -> Iterator[int]:
    """Yield the possible start times of the next fault. Simultaneous faults are generated in one order only."""
    if not prefix:
        yield FIRST_FAULT_US
        return
    last, at = prefix[-1]
    yield from (at + gap for gap in GAPS_US if gap or number > last)


@dataclass(slots=True)
class AttackSearchResult:
    """The state of a search. `violation` is None until a script has broken the claim."""

    script: FaultScript = ()
    price: int = 0
    violation: ClaimViolation | None = None
    tried: int = 0  # total number of scripts run
    safe_up_to: int = -1  # no script up to this price breaks the claim
    position: int = 0  # in the exhaustive order; all earlier scripts were tried


@dataclass(slots=True)
class AttackSearch:
    """Tries every script up to `price_max`, in at most `runs_max` runs. `start_position` resumes a search."""

    puzzle: Puzzle
    price_max: int
    pool: Pool = field(default_factory=InlinePool)
    on_progress: Callable[[AttackSearchResult], None] = lambda _: None
    runs_max: int | None = None
    start_position: int = 0
    guess_price_max: int | None = None  # the price limit for guesses, if above `price_max`
    result: AttackSearchResult = field(init=False, default_factory=AttackSearchResult)
    _candidates: tuple[CandidateFault, ...] = field(init=False)
    _best: IndexedScript = field(init=False, default=())
    # The number of operations that were answered under each guess.
    _answered_by_guess: dict[IndexedScript, int] = field(init=False, default_factory=dict)
    _out_of_runs: bool = field(init=False, default=False)

    def __post_init__(self) -> None:
        self._candidates = candidate_faults(self.puzzle)
        all_scripts = (script for price in range(self.price_max + 1) for script in self._scripts_costing(price))
        if (
            self.start_position
            and (count := sum(1 for _ in islice(all_scripts, self.start_position + 1))) <= self.start_position
        ):
            advice = tr("puzzles.place-advice", count=count, price=self.price_max)
            raise BadInput(Problem("--from", str(self.start_position), tr("puzzles.a-place"), advice))

    def run(self) -> AttackSearchResult:
        """Run the search. If Ctrl-C interrupts it, `result` holds what was found so far."""
        if not self.start_position and self._guess():
            self._cheapen()
        self._try_all()
        return self.result

    def _guess(self) -> bool:
        """Try the level's script, no faults, single faults and pairs. Return whether one broke the claim."""
        singles: list[IndexedScript] = [(), *(((number, FIRST_FAULT_US),) for number, _ in enumerate(self._candidates))]
        singles = sorted(filter(self._is_affordable_guess, singles), key=self._price)
        if self._try_guesses(filter(self._is_affordable_guess, self._known_script())):
            return True
        if self._try_guesses(singles):
            return True
        if self._out_of_runs:  # pairs are ordered by the results of all the singles
            return False
        return self._try_guesses(self._pair_guesses(singles))

    def _known_script(self) -> list[IndexedScript]:
        """Return a list with the level's own script, or an empty list if it has a fault that is not a candidate."""
        numbers = {candidate.fault: number for number, candidate in enumerate(self._candidates)}
        known = [(numbers.get(replace(fault, at=0)), fault.at) for fault in self.puzzle.known_script]
        script = tuple((number, at) for number, at in known if number is not None)
        return [script] if script and len(script) == len(known) else []

    def _pair_guesses(self, singles: list[IndexedScript]) -> list[IndexedScript]:
        """Return two-fault scripts, most promising first."""
        baseline = self._answered_by_guess[()] or 1
        damage = {script[0][0]: 1 - self._answered_by_guess[script] / baseline for script in singles if script}

        def priority(script: IndexedScript) -> float:
            broken_assumptions = sum(self._candidates[number].breaks_assumption for number, _ in script)
            return (
                self._price(script)
                - ASSUMPTION_DISCOUNT * broken_assumptions
                - sum(damage[number] for number, _ in script)
            )

        pairs = [
            (*script, (number, at))
            for script in singles
            for number in damage
            for at in (_next_start_times(script, number) if script and script[0][0] != number else ())
        ]
        return sorted(filter(self._is_affordable_guess, pairs), key=priority)[:GUESSED_PAIRS_MAX]

    def _is_affordable_guess(self, script: IndexedScript) -> bool:
        return self._price(script) <= max(self.price_max, self.guess_price_max or 0)

    def _cheapen(self) -> None:
        """Remove faults or swap in cheaper ones for as long as the script still breaks the claim."""
        while self._try_guesses(self._cheaper_variants(self._best)):
            pass

    def _cheaper_variants(self, script: IndexedScript) -> list[IndexedScript]:
        taken = [number for number, _ in script]
        variants = [(*script[:index], *script[index + 1 :]) for index in range(len(script))]
        for index, (number, at) in enumerate(script):
            others = [
                other
                for other, candidate in enumerate(self._candidates)
                if candidate.price < self._candidates[number].price
            ]
            variants += [(*script[:index], (other, at), *script[index + 1 :]) for other in others if other not in taken]
        return [script for script in variants if script not in self._answered_by_guess]

    def _try_all(self) -> None:
        """Try every script up to `price_max` that is cheaper than the best one found."""
        first_position = 0
        for price in range(self.price_max + 1):
            if self.result.violation is not None and price >= self.result.price:
                return
            numbered = enumerate(self._scripts_costing(price), first_position)
            remaining = (
                (position, script)
                for position, script in numbered
                if position >= self.start_position and script not in self._answered_by_guess
            )
            if self._try_scripts(remaining) or self._out_of_runs:
                return
            first_position += sum(1 for _ in self._scripts_costing(price))
            self.result.position, self.result.safe_up_to = max(first_position, self.start_position), price

    def _try_guesses(self, scripts: Iterable[IndexedScript]) -> bool:
        return self._try_scripts((0, script) for script in scripts)

    def _try_scripts(self, scripts: Iterable[tuple[int, IndexedScript]]) -> bool:
        """Run (position, script) pairs until one breaks the claim, and keep it. Guesses have position 0."""
        to_run, to_record = tee(scripts)
        outcomes = self._run_scripts(script for _, script in to_run)
        for outcome, (position, script) in zip(outcomes, to_record, strict=False):
            self.result.position = position + (position > 0 and outcome.violation is None)
            if not position:
                self._answered_by_guess[script] = outcome.answered
            if outcome.violation is not None:
                self._best = script
                faults, price = self._to_faults(script), self._price(script)
                self.result.script, self.result.price, self.result.violation = faults, price, outcome.violation
                self.on_progress(self.result)
                return True
        self._out_of_runs = next(to_record, None) is not None
        return False

    def _run_scripts(self, scripts: Iterable[IndexedScript]) -> Iterator[AttackOutcome]:
        runs_left = None if self.runs_max is None else self.runs_max - self.result.tried
        tasks = (partial(run_attack, self.puzzle, self._to_faults(script)) for script in islice(scripts, runs_left))
        for outcome in submit_in_order(self.pool, tasks):
            self.result.tried += 1
            self.on_progress(self.result)
            yield outcome.result()

    def _to_faults(self, script: IndexedScript) -> FaultScript:
        return tuple(replace(self._candidates[number].fault, at=at) for number, at in script)

    def _scripts_costing(self, price: int) -> Iterator[IndexedScript]:
        return enumerate_scripts(self._candidates, price, self.puzzle.level.duration_us)

    def _price(self, script: IndexedScript) -> int:
        return sum(self._candidates[number].price for number, _ in script)
