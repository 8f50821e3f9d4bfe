"""Calls the code of a user's policy file, for a week or for a single level."""

from __future__ import annotations

import traceback
from collections.abc import Callable

from capgame.errors import BadInput, CapgameError, Problem, SimulationError
from capgame.i18n import tr


def call_policy_code[T](name: str, call: Callable[[], T]) -> T:
    """Run the user's code, turning its exceptions into a BadInput with their line number in the file `name`."""
    try:
        return call()
    except SimulationError:  # a strategy failed while the policy waited
        raise
    except (Exception, SystemExit) as error:
        lines = [line for frame, line in traceback.walk_tb(error.__traceback__) if frame.f_code.co_filename == name]
        what = str(error) if isinstance(error, CapgameError) else f"{type(error).__name__}: {error}"
        where = tr("week.desk.line", line=lines[-1], what=what) if lines else what
        raise BadInput(Problem("--policy", name, tr("week.desk.runs"), where)) from error
