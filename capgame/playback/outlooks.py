"""Plays outlooks a short turn at a time, in the worker process that also keeps the snapshots for rewinding.

The game calls `continue_outlook` with the same id until the answer is no longer `Progress.UNFINISHED`. Between two
turns the process can answer a rewind, and the player can select another move. So nothing waits for a whole run, however
long the level is.
"""

from __future__ import annotations

import time
from collections.abc import Generator
from enum import Enum

from capgame.analyses.outlook.answer import Outlook, OutlookQuery
from capgame.analyses.outlook.run import outlook_steps
from capgame.game.crashes import RunCrash, describe_crash, is_crash
from capgame.game.past import RewindableRun
from capgame.runtime import gc

TURN_S = 0.1


class Progress(Enum):
    UNFINISHED = "unfinished"


class OutlookWorker:
    """Holds the one run that is under way."""

    def __init__(self) -> None:
        self._run_id: int | None = None
        self._steps: Generator[object, None, Outlook] | None = None

    def take_turn(self, run_id: int, query: OutlookQuery, turn_s: float) -> Outlook | Progress:
        """Play the query's run for about `turn_s` seconds, and return its outlook if it has ended.

        The same `run_id` as in the last turn continues that run. Another id abandons it and starts a new one.
        """
        steps = self._steps
        self._steps = None  # a run that ends or raises must not be continued
        if steps is None or run_id != self._run_id:
            steps = outlook_steps(query)
        deadline = time.perf_counter() + turn_s
        try:
            with gc.gc_paused():
                next(steps)
                while time.perf_counter() < deadline:
                    next(steps)
        except StopIteration as finished:
            outlook: Outlook = finished.value
            return outlook
        self._run_id = run_id
        self._steps = steps
        return Progress.UNFINISHED


_worker = OutlookWorker()


def continue_outlook(run_id: int, query: OutlookQuery) -> Outlook | Progress | RunCrash | None:
    """Play one more turn of an outlook in this process, and return the outlook or `Progress.UNFINISHED`.

    Return a `RunCrash` if the run crashes, and None if it can't be played, for example for lack of memory.
    """
    try:
        return _worker.take_turn(run_id, query, TURN_S)
    except Exception as error:
        if not is_crash(error):
            return None
        moves = query.moves if query.move is None else (*query.moves, (query.now, query.move))
        return describe_crash(query.config.level, RewindableRun(query.config, moves, query.now).choices, error)
