"""Measure the error of the live meters: `python tests/bench/meters.py [LEVEL.yaml...] --late 1`.

Every play, and every offer without moves, is sampled every 5 s. A sample compares what the screen shows, with a
projection that is `--late` seconds old, against what the run would score if it were stopped there, healed and settled.

Prints each level's largest errors in percentage points. Fails if truth is off by more than 2 points or uptime by more
than 1, and lists the times at which such a truth error changes the verdict. The default is all shipped levels.
"""

from __future__ import annotations

import argparse
import sys
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from multiprocessing import get_context
from pathlib import Path
from typing import NamedTuple

from capgame.game.config import configure_run
from capgame.game.headless import build_move_script
from capgame.game.results.projection import project_run
from capgame.game.session import Session
from capgame.levels.catalogue import load_all_levels
from capgame.levels.loader import load_file
from capgame.reruns.keeper import create_keeper
from capgame.sim.stepped import run_stepped

SECOND_US = 1_000_000
SAMPLE_INTERVAL_US = 5 * SECOND_US
MAX_TRUTH_ERROR_PPM, MAX_UPTIME_ERROR_PPM = 20_000, 10_000


class Case(NamedTuple):
    """A run to sample."""

    path: str
    name: str
    offer: str
    knobs: tuple[tuple[str, str], ...] = ()
    seed: str = ""
    moves: tuple[str, ...] = ()


class MeterErrors(NamedTuple):
    """A run's largest errors in ppm, and the seconds at which a large error changed the verdict."""

    case: Case
    truth_ppm: int
    uptime_ppm: int
    disagreements: tuple[int, ...]


def list_cases(path: str) -> list[Case]:
    """Return every play of a level, and every offer without moves."""
    level = load_file(Path(path))
    plays = [Case(path, play.name, play.strategy, play.knobs, play.seed, play.moves) for play in level.plays]
    return plays + [Case(path, f"{offer.name} without moves", offer.name) for offer in level.offers]


def measure_errors(case: Case, late_us: int) -> MeterErrors:
    """Follow a run with two keepers, of which the second is `late_us` behind, and compare their projections."""
    config = configure_run(load_file(Path(case.path)), offer=case.offer, knobs=dict(case.knobs), seed=case.seed)
    script = tuple(build_move_script(config, case.moves))
    session, exact_keeper, stale_keeper = Session(config), create_keeper(config), create_keeper(config)
    truth_ppm, uptime_ppm, disagreements = 0, 0, []
    for at in range(SAMPLE_INTERVAL_US, config.level.duration_us + 1, SAMPLE_INTERVAL_US):
        for when, move in script:
            if session.now <= when < at:
                run_stepped(session.advance(when))
                session.operator.submit(move)
        run_stepped(session.advance(at))
        stale_at = max(0, at - late_us)
        stale = stale_keeper.follow(tuple(move for move in script if move[0] <= stale_at), stale_at, project_run)
        exact = exact_keeper.follow(tuple(move for move in script if move[0] <= at), at, project_run)
        for index, service in enumerate(session.services):
            service.judge.meters.update(at)
            live = service.judge.meters.tally
            shown, actual = stale.products[index].on(live), exact.products[index].on(live)
            truth_error = abs(shown.truth.value_ppm - actual.truth.value_ppm)
            truth_ppm = max(truth_ppm, truth_error)
            uptime_ppm = max(uptime_ppm, abs(shown.uptime.value_ppm - actual.uptime.value_ppm))
            if shown.holds != actual.holds and truth_error > MAX_TRUTH_ERROR_PPM:
                disagreements.append(at // SECOND_US)
    stale_keeper.close()
    exact_keeper.close()
    return MeterErrors(case, truth_ppm, uptime_ppm, tuple(disagreements))


def main() -> int:
    """Sample every run on all cores, and print each level's largest errors."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("levels", nargs="*")
    parser.add_argument("--late", type=float, default=1.0, help="the age of the screen's projection, in seconds")
    options = parser.parse_args()
    paths = options.levels or [level.path for level in load_all_levels()]
    late_us, failures = round(options.late * SECOND_US), 0
    with ProcessPoolExecutor(mp_context=get_context("spawn")) as pool:
        for path in paths:
            results = list(pool.map(partial(measure_errors, late_us=late_us), list_cases(path)))
            worst_truth = max(results, key=lambda result: result.truth_ppm)
            worst_uptime = max(results, key=lambda result: result.uptime_ppm)
            disagreements = [(result.case.name, result.disagreements) for result in results if result.disagreements]
            failures += (
                worst_truth.truth_ppm > MAX_TRUTH_ERROR_PPM
                or worst_uptime.uptime_ppm > MAX_UPTIME_ERROR_PPM
                or bool(disagreements)
            )
            columns = [
                f"truth {worst_truth.truth_ppm / 10_000:.2f} ({worst_truth.case.name})",
                f"uptime {worst_uptime.uptime_ppm / 10_000:.2f} ({worst_uptime.case.name})",
            ]
            if disagreements:
                columns.append(f"verdicts differ at {disagreements}")
            print(f"{Path(path).stem}: {', '.join(columns)}")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
