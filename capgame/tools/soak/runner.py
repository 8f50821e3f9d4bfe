"""Runs many cases, possibly in parallel, and totals their outcomes.

1. Case `n`'s seed and strategy depend only on the plan and `n`, and outcomes are consumed in that order. The result is
   therefore the same for any number of processes.
2. A soak ends after a number of runs, or with the run that reaches a number of virtual seconds.
3. Each strategy gets `DENSE_CASES` with steady traffic, then `SPARSE_CASES`, and so on in turn. Every third sparse
   case aims at timing. `LEADER_CASES` come once, before the first sparse ones.
4. Of each `FailureKey`, only the failure with the simplest setup is kept for shrinking; the others are counted.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from hashlib import sha256
from itertools import count
from typing import NamedTuple

from capgame.game.puzzles.claims import ClaimViolation
from capgame.levels.level import Level, has_traffic
from capgame.runtime.pools.base import InlinePool, Pool, PoolUnavailable, submit_in_order
from capgame.strategies import STRATEGIES
from capgame.strategies.user_strategies import load_strategies_once
from capgame.tools.soak.case import without_retries
from capgame.tools.soak.coverage import Coverage
from capgame.tools.soak.generation.case import generate_case
from capgame.tools.soak.generation.combinations import generate_combination
from capgame.tools.soak.generation.leader import generate_leader_case
from capgame.tools.soak.generation.sparse import generate_sparse_case
from capgame.tools.soak.generation.timing import generate_timing_case
from capgame.tools.soak.shrink import Shrinker, find_violation
from capgame.tools.soak.trial import CaseOutcome, run_case, run_to_result, without_needless_excuses
from capgame.values.seed import MAX_SEED_LENGTH, canonical_seed, seed_from_number
from capgame.values.units import SECOND_US

MAX_SHRUNK_FAILURES = 16
DENSE_CASES, SPARSE_CASES = 10, 30  # these take about equally long
LEADER_CASES = 2


@dataclass(frozen=True, slots=True)
class SoakPlan:
    """What to soak, and for how long: either a number of `runs` or of virtual `seconds`."""

    strategies: tuple[str, ...]
    seed: str
    runs: int | None = None
    seconds: int | None = None
    strategy_files: tuple[str, ...] = ()  # the user's `--load` files
    crashes_only: bool = False  # combine every fault with every move, and check only that each run ends in a result
    retries: bool = True  # whether some cases have clients that retry


class FailureKey(NamedTuple):
    """What tells failures apart. A retry that was applied twice must not hide another bug with the same symptom."""

    strategy: str
    workload: str
    kind: str
    by_retry: bool
    assumptions: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class FailingCase:
    strategy: str
    case: Level
    violation: ClaimViolation
    crashes_only: bool = False

    @property
    def key(self) -> FailureKey:
        if self.violation.assumptions:  # one example is enough to show that an assumption is needed
            return FailureKey(self.strategy, "", "", False, self.violation.assumptions)
        return FailureKey(self.strategy, self.case.workload.kind, self.violation.kind, bool(self.violation.resent))


@dataclass(slots=True)
class SoakTotals:
    plan: SoakPlan
    runs: int = 0
    virtual_us: int = 0
    claimed_us: int = 0  # the part of `virtual_us` under a claim; the rest only had to not crash
    answered: int = 0
    liveness_runs: int = 0  # runs in which liveness was checked
    runs_by_setup: Counter[tuple[str, str, str]] = field(default_factory=Counter)  # strategy, workload, claim: runs
    reached: Counter[tuple[str, str]] = field(default_factory=Counter)  # strategy, probe: times
    coverage: dict[str, Coverage] = field(default_factory=dict)  # by strategy
    examples: dict[FailureKey, FailingCase] = field(default_factory=dict)
    failed_runs: Counter[FailureKey] = field(default_factory=Counter)
    shared_state: dict[str, None] = field(default_factory=dict)  # the class and module attributes that runs changed
    interrupted: bool = False
    pool_error: str = ""  # set if losing the pool ended the soak
    digest: str = ""  # of all runs, in order

    def add(self, strategy: str, case: Level, outcome: CaseOutcome) -> None:
        self.runs += 1
        self.virtual_us += outcome.virtual_us
        self.claimed_us += outcome.virtual_us if outcome.claim else 0
        self.answered += outcome.answered
        self.liveness_runs += outcome.liveness_checked
        self.digest = sha256(f"{self.digest} {outcome.digest}".encode()).hexdigest()[:16]
        self.runs_by_setup[strategy, case.workload.kind, outcome.claim] += 1
        for probe, times in outcome.reached.items():
            self.reached[strategy, probe] += times
        self.shared_state |= dict.fromkeys(outcome.shared_state)
        self.coverage.setdefault(strategy, Coverage()).add(outcome.coverage)
        if outcome.finding is not None:
            self._add_failure(FailingCase(strategy, case, outcome.finding, self.plan.crashes_only))

    def _add_failure(self, failure: FailingCase) -> None:
        self.failed_runs[failure.key] += 1
        kept = self.examples.setdefault(failure.key, failure)
        if not failure.crashes_only and _complexity(failure.case) < _complexity(kept.case):
            # It keeps the id, which names the file that has been saved and announced.
            self.examples[failure.key] = replace(failure, case=replace(failure.case, id=kept.case.id))

    def replace_example(self, failure: FailingCase, shrunk: FailingCase) -> None:
        """Store a shrunk example. If it turned out not to need an assumption, it counts as what it is now."""
        if shrunk.key == failure.key:
            self.examples[failure.key] = shrunk
            return
        del self.examples[failure.key], self.failed_runs[failure.key]
        self.failed_runs[shrunk.key] += 1
        self.examples.setdefault(shrunk.key, shrunk)

    @property
    def failures(self) -> list[FailingCase]:
        """An example of each kind of violation."""
        return [failure for key, failure in self.examples.items() if not key.assumptions]

    @property
    def excused(self) -> list[FailingCase]:
        """An example for each inherited assumption without which a strategy failed."""
        return [failure for key, failure in self.examples.items() if key.assumptions]

    @property
    def violations(self) -> Counter[tuple[str, str, str]]:
        """The number of runs by strategy, workload and kind."""
        runs: Counter[tuple[str, str, str]] = Counter()
        for failure in self.failures:
            runs[failure.key[:3]] += self.failed_runs[failure.key]
        return runs

    def is_over(self) -> bool:
        enough = self.plan.seconds is not None and self.virtual_us >= self.plan.seconds * SECOND_US
        return enough or (self.plan.runs is not None and self.runs >= self.plan.runs)

    @property
    def strategies(self) -> tuple[str, ...]:
        """The strategies that were run; a short soak may not reach all of them."""
        played = {strategy for strategy, _, _ in self.runs_by_setup}
        return tuple(name for name in self.plan.strategies if name in played)

    def never_reached(self) -> dict[str, list[str]]:
        """Return, by strategy, the probes that no run reached."""
        missing = {
            name: [probe for probe in STRATEGIES[name].probes if not self.reached[name, probe]]
            for name in self.strategies
        }
        return {name: probes for name, probes in missing.items() if probes}


SoakCallback = Callable[[SoakTotals], None]


def case_seed(word: str, number: int) -> str:
    """Return a valid level seed for case `number` of the soak with seed `word`."""
    value = 0
    for character in canonical_seed(word):
        value = value * 37 + ord(character)
    return seed_from_number((value * 1_000_003 + number) % 32**MAX_SEED_LENGTH)


def run_soak_plan(plan: SoakPlan, on_progress: SoakCallback, pool: Pool | None = None) -> SoakTotals:
    """Run the plan, in this process unless `pool` is given. Ctrl-C or a lost pool returns the totals so far."""
    totals = SoakTotals(plan)
    run = _run_nth_case if pool is None or not pool.jobs else _run_in_worker
    outcomes = submit_in_order(pool or InlinePool(), (partial(run, plan, number) for number in count()))
    try:
        for outcome in outcomes:
            totals.add(*outcome.result())
            on_progress(totals)
            if totals.is_over():
                break
    except KeyboardInterrupt:
        totals.interrupted = True
    except PoolUnavailable as error:
        totals.interrupted, totals.pool_error = True, str(error)
    return totals


def shrink_failure(failure: FailingCase, runs: int, on_progress: Callable[[int, int], None]) -> FailingCase:
    """Return the smallest case with the same violation that `runs` runs can find."""
    judge = partial(find_violation, run=case_runner(failure.crashes_only))
    shrinker = Shrinker(failure.case, failure.violation, runs, on_progress, judge)
    with suppress(KeyboardInterrupt):  # keep the smallest case so far
        shrinker.run()
    return replace(failure, case=shrinker.case, violation=shrinker.violation)


def case_runner(crashes_only: bool) -> Callable[[Level], CaseOutcome]:
    return run_to_result if crashes_only else run_case


def _complexity(case: Level) -> tuple[bool, int]:
    return has_traffic(case), len(case.cluster.nodes)


def _nth_case(plan: SoakPlan, number: int) -> tuple[str, Level]:
    turn, position = divmod(number, len(plan.strategies))
    strategy, seed = plan.strategies[position], case_seed(plan.seed, number)
    if turn >= DENSE_CASES and not plan.crashes_only:
        if turn < DENSE_CASES + LEADER_CASES:
            return strategy, generate_leader_case(strategy, seed, retries=plan.retries)
        turn -= LEADER_CASES  # so that a seed keeps its other cases
        seed = case_seed(plan.seed, turn * len(plan.strategies) + position)
    cycle, step = divmod(turn, DENSE_CASES + SPARSE_CASES)
    if plan.crashes_only:
        case = generate_combination(strategy, seed, turn)
    elif step >= DENSE_CASES:
        generate = generate_sparse_case if step % 3 else generate_timing_case
        case = generate(strategy, seed, retries=plan.retries)
    else:  # numbered among themselves, so that a seed keeps its dense cases
        dense_number = (cycle * DENSE_CASES + step) * len(plan.strategies) + position
        case = generate_case(strategy, case_seed(plan.seed, dense_number))
    return strategy, case if plan.retries else without_retries(case)


def _run_nth_case(plan: SoakPlan, number: int) -> tuple[str, Level, CaseOutcome]:
    strategy, case = _nth_case(plan, number)
    outcome = case_runner(plan.crashes_only)(case)
    case, finding = without_needless_excuses(case, outcome)
    if finding is not None and finding.assumptions:
        return strategy, case, replace(outcome, excused=finding)
    return strategy, case, replace(outcome, violation=finding, excused=None)


def _run_in_worker(plan: SoakPlan, number: int) -> tuple[str, Level, CaseOutcome]:
    """Run a case in a worker process, which must first load the user's strategies."""
    for path in plan.strategy_files:
        load_strategies_once(path)
    return _run_nth_case(plan, number)
