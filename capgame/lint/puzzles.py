"""The rules of a puzzle: what its `chair` says of it is played, and has to be so.

A puzzle teaches by being broken, so none of the rules for shifts is held against it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from capgame.chair.attempt import NIGHTS, NIGHTS_LEAST, purse
from capgame.chair.par import FIRST_US, Search
from capgame.chair.puzzle import Puzzle, Script, attack, puzzle_of
from capgame.game.setting import topology
from capgame.levels.chair_key import Chair, fills
from capgame.levels.load import load_text
from capgame.levels.rewrite import Line, flow
from capgame.lint.tries import Finding
from capgame.nemesis.sentences import spell
from capgame.words import say

PUZZLE_RULES = ("puzzle", "par", "cheaper", "obvious", "remedy")
RUNS_MOST = 10_000  # some minutes
SOME = 4  # puzzles that can be broken, from which on no word should do for most of them


@dataclass(frozen=True, slots=True)
class Audit:
    """`alone` are the kinds of fault of which one breaks the claim; None where nothing is known to break it."""

    findings: tuple[Finding, ...]
    runs: int
    alone: tuple[str, ...] | None = None


def audit(source: str, path: str) -> Audit:
    """Of the puzzle that a text spells: a task for a pool."""
    level = load_text(source, path)
    chair = level.chair
    assert chair is not None, "a puzzle has one"
    if not (chair.par or chair.holds):
        return Audit((Finding("puzzle", path, say("chair.lint-claim"), say("chair.lint-undecided")),), 0)
    auditor = _Auditor(puzzle_of(level), chair)
    findings = (*auditor.par(), *auditor.cheaper(), *auditor.obvious(), *auditor.remedy())
    alone = tuple(dict.fromkeys(auditor.alone())) if chair.par else None
    return Audit(findings, auditor.runs, alone)


@dataclass(slots=True)
class _Auditor:
    puzzle: Puzzle
    chair: Chair
    runs: int = 0

    def _breaks(self, script: Script, seed: str = "", puzzle: Puzzle | None = None) -> bool:
        self.runs += 1
        return attack(puzzle or self.puzzle, script, seed).violation is not None

    def _found(self, rule: str, tried: str, happened: str, *, note: bool = False) -> Finding:
        path = self.puzzle.level.path
        return Finding(rule, path, tried, happened, f"capgame break {path}" if rule != "obvious" else "", note)

    def par(self) -> Iterator[Finding]:
        """Three stars have to be within reach."""
        script = self.chair.script
        if not self.chair.par:
            return
        if not script:
            yield self._found("par", "`par`", say("chair.lint-no-script"))
        elif not self._breaks(script):
            yield self._found("par", "`script`", say("chair.lint-unbroken"))
        elif (nights := 1 + sum(self._breaks(script, night) for night in NIGHTS)) < NIGHTS_LEAST:
            said = say("chair.lint-luck", count=nights, nights=1 + len(NIGHTS), least=NIGHTS_LEAST)
            yield self._found("par", "`script`", said)

    def cheaper(self) -> Iterator[Finding]:
        most = self.chair.holds or self.chair.par - 1
        found = Search(replace(self.puzzle, known=()), most, runs=RUNS_MOST).run()
        self.runs += found.tried
        if found.violation is not None:
            script = flow([Line(spell(fault)) for fault in found.script])
            yield self._found("cheaper", script, say("chair.lint-cheaper", price=found.price))
        elif found.held < most:
            tried = say("chair.lint-up-to", price=most)
            yield self._found("cheaper", tried, say("chair.lint-too-many", count=found.tried), note=True)

    def obvious(self) -> Iterator[Finding]:
        if not self.chair.obvious:
            yield self._found("obvious", "`obvious`", say("chair.lint-no-obvious"), note=True)
        for name, script in self.chair.obvious:
            if self._breaks(script):
                yield self._found("obvious", name, say("chair.lint-obvious"))

    def remedy(self) -> Iterator[Finding]:
        level, name = self.puzzle.level, self.chair.remedy
        offers = tuple(offer for offer in level.offers if offer.name == name)
        mended = replace(self.puzzle, level=replace(level, offers=offers))
        if offers and self._breaks(self.chair.script, puzzle=mended):
            yield self._found("remedy", name, say("chair.lint-remedy"))

    def alone(self) -> Iterator[str]:
        place = topology(self.puzzle.level)
        for _, word in self.puzzle.words:
            ways = fills(word.fault, place) if word.price <= purse(self.chair) else ()
            if any(self._breaks((replace(way, at=FIRST_US),)) for way in ways):
                yield word.fault.word


def skeleton_keys(audits: Sequence[tuple[str, Audit]]) -> Iterator[Finding]:
    """Of several puzzles: a fault that breaks more than half of them by itself is all that anybody will try."""
    broken = {name: one.alone for name, one in audits if one.alone is not None}
    for word, count in Counter(word for words in broken.values() for word in words).items():
        if len(broken) >= SOME and 2 * count > len(broken):
            where = ", ".join(name for name, words in broken.items() if word in words)
            said = say("chair.lint-skeleton-key", count=count, puzzles=len(broken))
            yield Finding("skeleton-key", where, word, said, note=True)
