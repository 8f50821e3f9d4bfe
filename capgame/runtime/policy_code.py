"""Loads and calls the code of a user's policy file, for a week or for a single level."""

from __future__ import annotations

import sys
import traceback
from collections.abc import Callable, Iterable
from importlib.machinery import ModuleSpec, SourceFileLoader
from importlib.util import module_from_spec
from typing import Any

from capgame.errors import BadInput, CapgameError, Problem, SimulationError
from capgame.i18n import tr

MODULE_NAME = "capgame_policy"


def execute_policy(source: bytes, name: str, path: str, callbacks: Iterable[str]) -> dict[str, Any]:
    """Execute a policy's file, and return what it defines under the names of `callbacks`.

    `name` stands for the file in tracebacks, and `path` is its `__file__`.
    """
    loader = SourceFileLoader(MODULE_NAME, path)  # a traceback warns of a module without a loader
    module = module_from_spec(ModuleSpec(MODULE_NAME, loader))
    module.__file__ = path
    sys.modules[MODULE_NAME] = module  # `dataclass` looks the module up
    exec(compile(source, name, "exec", dont_inherit=True), vars(module))
    # Unlike `vars`, `getattr` resolves a lazy import.
    return {callback: getattr(module, callback) for callback in callbacks if callback in vars(module)}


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
