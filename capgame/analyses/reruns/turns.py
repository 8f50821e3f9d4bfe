"""A worker's side of the scheduler: it runs a job for one short turn, and keeps it until the next."""

from __future__ import annotations

import gc
import time
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache
from typing import Any

from capgame.analyses.reruns.crashes import RerunCrashed
from capgame.analyses.reruns.jobs import Job, Worker
from capgame.analyses.reruns.steps import Steps
from capgame.game.crashes import RunCrash
from capgame.i18n import Wording, current_wording, set_language, set_level_words

TURN_S = 0.1  # a turn ends with the first step that goes beyond this
LONG_TURN_FACTOR = 4  # a worker is idle between two turns, for as long as the game takes to finish its frame


@dataclass(frozen=True, slots=True)
class Finished:
    result: Any


@dataclass(frozen=True, slots=True)
class Unfinished:
    progress: object  # a preliminary result if the last step yielded one, or None
    is_first_turn: bool  # in this process; a worker that replaces a dead one starts each job again


_unfinished: dict[int, Steps[Any]] = {}  # by the job's number


def take_turn(
    number: int, job: Job[Any], wording: Wording, dropped: Iterable[int], *, is_long: bool = False
) -> Finished | Unfinished | RunCrash:
    """Continue the job with this number, or start it if this process doesn't have it.

    The jobs whose numbers are `dropped` will get no further turn. `wording` is that of the job's request.
    """
    _freeze_imported_code()
    is_first_turn = number not in _unfinished
    steps = _unfinished.pop(number, None) or job.steps()
    for other in dropped:
        if other in _unfinished:
            _unfinished.pop(other).close()
    present_wording = current_wording()
    _set_wording(wording)
    try:
        progress = _take_steps(steps, TURN_S * LONG_TURN_FACTOR if is_long else TURN_S)
    except StopIteration as end:
        if job.worker is not Worker.KEEPER:
            gc.collect()  # the job's sessions are old cycles by now, which would outlive the next few jobs
        return Finished(end.value)
    except RerunCrashed as error:
        return error.crash
    finally:
        _set_wording(present_wording)
    _unfinished[number] = steps
    return Unfinished(progress, is_first_turn)


def _take_steps(steps: Steps[Any], turn_s: float) -> object:
    """Take steps until the turn is over or one yields a preliminary result, and return what the last one yielded."""
    deadline = time.perf_counter() + turn_s
    progress = next(steps)
    while progress is None and time.perf_counter() < deadline:
        progress = next(steps)
    return progress


@cache
def _freeze_imported_code() -> None:
    """Exempt what exists before the first job from collection, which would copy the pages shared with snapshots."""
    gc.freeze()


def _set_wording(wording: Wording) -> None:
    language, words = wording
    set_language(language)
    set_level_words(words)
