"""Leaves each move out of each main level's reference, and prints the debrief's first line where that costs a star.

    python -m tests.bench.diagnosis [LEVEL...]

A line points at the harm if most of what it counts is absent from the reference's run. It is false if the oracle
refutes one of its claims.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from capgame.game.results.schema import RunResult, standing_counts
from capgame.levels.catalogue import find_level
from capgame.lint.variations import play_per_cause, reference_play
from capgame.trials.plays import trial_of_play
from capgame.values.units import SECOND_US
from capgame.views.analysis.claims import ChargedTotal, LedgerCount, UnservedDuring
from capgame.views.claims import Claim
from capgame.views.debrief.diagnosis import diagnose
from tests.oracle.debriefs import CHECKS, Night

MAIN = Path(__file__).parents[2] / "levels" / "main"
HELD_OUT = ("any-port", "rain-or-shine", "skeleton-crew")  # the first line was not tuned on these


class Omission(NamedTuple):
    night: str
    move: str
    line: str
    points_at_it: bool
    errors: list[str]


def omissions(level_id: str) -> Iterator[Omission]:
    level = find_level(level_id)
    for cause, play in play_per_cause(level, reference_play(level)).items():
        trial = trial_of_play(level, play)
        if not trial.moves:
            continue
        reference = trial.run(level, traced=False).result
        for move in trial.moves:
            run = replace(trial, moves=tuple(other for other in trial.moves if other != move)).run(level, traced=False)
            if run.result.stars < reference.stars:
                diagnosis = diagnose(level, run.result)
                line, claims = (diagnosis.text, diagnosis.text.claims) if diagnosis else ("", ())
                errors = [error for claim in claims for error in CHECKS[type(claim)](claim, Night(level, run))]
                yield Omission(
                    f"{level_id} {cause}", move, line, bool(claims) and is_new(claims[0], reference, move), errors
                )


def is_new(claim: Claim, reference: RunResult, move: str) -> bool:
    if not isinstance(claim, ChargedTotal | LedgerCount | UnservedDuring):
        return move.split()[2] == claim.args[0]  # a switch that the move would have undone
    part = next((part for part in reference.products if part.name == claim.product), reference)
    if isinstance(claim, ChargedTotal):
        before = sum(standing_counts(part).get(kind, 0) for kind in claim.kinds)
    elif isinstance(claim, LedgerCount):
        before = getattr(part.ledger, claim.total)
    else:
        causes = (cause for cause in part.refusals if cause.group in claim.groups)
        counts = (entry for cause in causes for entry in enumerate(cause.per_second, cause.first_us // SECOND_US))
        before = sum(count for second, count in counts if second in claim.seconds)
    return 2 * before < claim.count


def main() -> None:
    rows = []
    for level_id in sys.argv[1:] or sorted(path.stem for path in MAIN.glob("*.yaml")):
        for row in omissions(level_id):
            print(*row, sep=" | ", flush=True)
            rows.append(row)
    right = sum(row.points_at_it for row in rows)
    print(f"{right} of {len(rows)} point at it; {sum(bool(row.errors) for row in rows)} false")


if __name__ == "__main__":
    main()
