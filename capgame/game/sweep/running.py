"""Plays a sweep's runs. A run is sent to its worker as plain text, so that any process can execute it."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache, partial

from capgame.errors import BadInput
from capgame.game.crashes import crash_reason, is_crash
from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.results.schema import RunResult, strip_details
from capgame.game.runs import PlannedRun
from capgame.game.sweep.plan import SweepPoint, unlock_knobs
from capgame.i18n import ENGLISH, using_language
from capgame.levels.loader import load_text
from capgame.runtime.pools.base import Pool, WorkerLost, submit_in_order

PlayLevel = Callable[[PlannedRun], HeadlessRun]  # sent to workers, so it must be picklable


@dataclass(frozen=True, slots=True)
class SweepResult:
    """The result of one point, or the error that prevented it."""

    point: SweepPoint
    result: RunResult | None
    why: str = ""
    crashed: bool = False


def run_points(points: Sequence[SweepPoint], pool: Pool, play: PlayLevel = PlannedRun.play) -> Iterator[SweepResult]:
    """Run the points on the pool and yield their results in order, each as soon as possible."""
    tasks = (partial(_run_point, play, point.level.source, point.level.path, point.choices) for point in points)
    runs = submit_in_order(pool, tasks)
    for point in points:
        with using_language(ENGLISH):  # the error text goes into machine-readable output
            try:
                outcome = SweepResult(point, next(runs).result())
            except (WorkerLost, BadInput) as error:  # the latter is a policy's; the other points still run
                outcome = SweepResult(point, None, str(error))
            except Exception as error:
                if not is_crash(error):
                    raise
                outcome = SweepResult(point, None, crash_reason(error), crashed=True)
        yield outcome


def _run_point(play: PlayLevel, source: str, path: str, choices: RunChoices) -> RunResult:
    level = unlock_knobs(_load_level(source, path), tuple(dict(choices.knobs)))
    return strip_details(play(PlannedRun(level, choices)).result)


_load_level = lru_cache(maxsize=8)(load_text)
