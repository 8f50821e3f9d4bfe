"""The lint rules for puzzles: every statement in the `chair` key is checked by playing it.

A puzzle teaches by being broken, so the rules for ordinary levels do not apply.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from capgame.authoring.lint.findings import LintFinding
from capgame.game.config import build_topology
from capgame.game.puzzles.attempt import EXTRA_NIGHT_SEEDS, ROBUST_NIGHTS_MIN, fault_budget
from capgame.game.puzzles.puzzle import FIRST_FAULT_US, FaultScript, Puzzle, build_puzzle
from capgame.game.puzzles.runner import run_attack
from capgame.game.puzzles.search import AttackSearch
from capgame.game.shell_commands import quoted_file_arguments
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.sections.puzzle import PuzzleSpec, expand_placeholders
from capgame.levels.yaml.writer import format_flow
from capgame.runtime import shell
from capgame.sim.nemesis.serialization import fault_to_mapping

PUZZLE_RULES = ("puzzle", "par", "cheaper", "obvious", "remedy")
SEARCH_RUNS_MAX = 10_000  # takes a few minutes
SKELETON_KEY_PUZZLES_MIN = 4  # the `skeleton-key` rule needs this many breakable puzzles


@dataclass(frozen=True, slots=True)
class PuzzleAudit:
    """The result of linting a puzzle.

    `single_fault_breaks` lists the fault kinds that break the claim on their own. It is None if the puzzle has no
    `par`.
    """

    findings: tuple[LintFinding, ...]
    runs: int
    single_fault_breaks: tuple[str, ...] | None = None


def audit_puzzle(source: str, path: str) -> PuzzleAudit:
    """Lint the puzzle with this source text. Runs as a pool task."""
    level = load_text(source, path)
    spec = level.puzzle_spec
    assert spec is not None, "a puzzle has a `chair` key"
    if not (spec.par or spec.holds):
        happened = tr("puzzles.lint-undecided", file=quoted_file_arguments(level))
        return PuzzleAudit((LintFinding("puzzle", path, tr("puzzles.lint-claim"), happened),), 0)
    auditor = _PuzzleAuditor(build_puzzle(level), spec)
    findings = (*auditor.check_par(), *auditor.check_cheaper(), *auditor.check_obvious(), *auditor.check_remedy())
    single_fault_breaks = tuple(dict.fromkeys(auditor.find_single_fault_breaks())) if spec.par else None
    return PuzzleAudit(findings, auditor.runs, single_fault_breaks)


@dataclass(slots=True)
class _PuzzleAuditor:
    puzzle: Puzzle
    spec: PuzzleSpec
    runs: int = 0

    def _breaks(self, script: FaultScript, seed: str = "", puzzle: Puzzle | None = None) -> bool:
        self.runs += 1
        return run_attack(puzzle or self.puzzle, script, seed).violation is not None

    def _finding(self, rule: str, tried: str, happened: str, *, note: bool = False) -> LintFinding:
        path = self.puzzle.level.path
        command = shell.join(["capgame", "break", path]) if rule != "obvious" else ""
        return LintFinding(rule, path, tried, happened, command, note)

    def check_par(self) -> Iterator[LintFinding]:
        """Check that the puzzle's own script earns three stars."""
        script = self.spec.script
        if not self.spec.par:
            return
        if not script:
            yield self._finding(
                "par", "`par`", tr("puzzles.lint-no-script", file=quoted_file_arguments(self.puzzle.level))
            )
        elif not self._breaks(script):
            yield self._finding(
                "par", "`script`", tr("puzzles.lint-unbroken", file=quoted_file_arguments(self.puzzle.level))
            )
        elif (nights := 1 + sum(self._breaks(script, night) for night in EXTRA_NIGHT_SEEDS)) < ROBUST_NIGHTS_MIN:
            message = tr("puzzles.lint-luck", count=nights, nights=1 + len(EXTRA_NIGHT_SEEDS), least=ROBUST_NIGHTS_MIN)
            yield self._finding("par", "`script`", message)

    def check_cheaper(self) -> Iterator[LintFinding]:
        """Search for a script that is cheaper than `par`, or that breaks a claim which is said to hold."""
        price_max = self.spec.holds or self.spec.par - 1
        result = AttackSearch(replace(self.puzzle, known_script=()), price_max, runs_max=SEARCH_RUNS_MAX).run()
        self.runs += result.tried
        if result.violation is not None:
            script = format_flow([fault_to_mapping(fault) for fault in result.script])
            yield self._finding("cheaper", script, tr("puzzles.lint-cheaper", price=result.price))
        elif result.safe_up_to < price_max:
            tried = tr("puzzles.lint-up-to", price=price_max)
            yield self._finding("cheaper", tried, tr("puzzles.lint-too-many", count=result.tried), note=True)

    def check_obvious(self) -> Iterator[LintFinding]:
        """Check that none of the `obvious` scripts breaks the claim."""
        if not self.spec.obvious:
            yield self._finding("obvious", "`obvious`", tr("puzzles.lint-no-obvious"), note=True)
        for name, script in self.spec.obvious:
            if self._breaks(script):
                yield self._finding("obvious", name, tr("puzzles.lint-obvious"))

    def check_remedy(self) -> Iterator[LintFinding]:
        """Check that the `remedy` offer survives the puzzle's script."""
        level, name = self.puzzle.level, self.spec.remedy
        offers = tuple(offer for offer in level.offers if offer.name == name)
        with_remedy = replace(self.puzzle, level=replace(level, offers=offers))
        if offers and self._breaks(self.spec.script, puzzle=with_remedy):
            yield self._finding("remedy", name, tr("puzzles.lint-remedy"))

    def find_single_fault_breaks(self) -> Iterator[str]:
        topology = build_topology(self.puzzle.level)
        for _, entry in self.puzzle.menu:
            faults = expand_placeholders(entry.fault, topology) if entry.price <= fault_budget(self.spec) else ()
            if any(self._breaks((replace(fault, at=FIRST_FAULT_US),)) for fault in faults):
                yield entry.fault.word


def find_skeleton_keys(audits: Sequence[tuple[str, PuzzleAudit]]) -> Iterator[LintFinding]:
    """Yield a note for each fault kind that alone breaks over half of the puzzles: players would try nothing else."""
    broken = {name: audit.single_fault_breaks for name, audit in audits if audit.single_fault_breaks is not None}
    for kind, count in Counter(kind for kinds in broken.values() for kind in kinds).items():
        if len(broken) >= SKELETON_KEY_PUZZLES_MIN and 2 * count > len(broken):
            where = ", ".join(name for name, kinds in broken.items() if kind in kinds)
            message = tr("puzzles.lint-skeleton-key", count=count, puzzles=len(broken))
            yield LintFinding("skeleton-key", where, kind, message, is_note=True)


def skipped_puzzle_rules(puzzle: Level) -> dict[str, str]:
    """Return, by rule name, why each rule that cannot be evaluated for this puzzle is skipped."""
    spec = puzzle.puzzle_spec
    assert spec is not None
    if not (spec.par or spec.holds):
        return dict.fromkeys(PUZZLE_RULES[1:], tr("lint.skip-no-claim"))
    if not spec.par:
        return dict.fromkeys(("par", "remedy"), tr("lint.skip-no-script"))
    if not spec.script:
        return {"remedy": tr("lint.skip-no-script")}
    return {} if spec.remedy else {"remedy": tr("lint.skip-no-remedy")}
