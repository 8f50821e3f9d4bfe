"""Runs on real servers, for `capgame.run(backend=...)` and `capgame run --backend`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields
from os import PathLike
from pathlib import Path
from typing import Any, NoReturn

from capgame.api.result import Result
from capgame.errors import BadInput, Problem, Undecided
from capgame.game.headless import no_hook
from capgame.game.real import find_backend
from capgame.game.real.headless import RealRun, run_real
from capgame.game.runs import PlannedRun
from capgame.game.script import SessionHook
from capgame.i18n import tr


@dataclass(frozen=True, slots=True, repr=False)
class RealResult(Result):
    """The result of a run on real servers. `backend` has their name and version, and the runner's lag."""

    backend: Mapping[str, Any] = field(compare=False)

    def to_dict(self) -> dict[str, Any]:
        return {**Result.to_dict(self), "backend": dict(self.backend)}

    def save_replay(self, path: str | PathLike[str], *, include_answers: bool = False) -> Path:  # noqa: ARG002
        """Raise BadInput: a real run cannot be replayed."""
        raise BadInput(_simulator_only("save_replay", self.backend["name"]))

    def account(self, product: str | None = None) -> NoReturn:  # noqa: ARG002 (as in `Result`)
        """Raise BadInput: a real run cannot be played again."""
        raise BadInput(_simulator_only("account", self.backend["name"]))

    def share_code(self, *, include_answers: bool = False) -> str:  # noqa: ARG002
        """Raise BadInput: a real run cannot be replayed."""
        raise BadInput(_simulator_only("share_code", self.backend["name"]))


def play_real(
    run: PlannedRun,
    backend: str,
    hooks: Sequence[tuple[int, SessionHook]] = (),
    on_start: SessionHook = no_hook,
) -> RealRun:
    if run.is_whole_drill:
        raise BadInput(Problem("backend", "", tr("drill.one-real-scenario"), missing=True))
    choices = run.choices
    return run_real(
        run.level, backend,
        strategy=choices.offer, knobs=dict(choices.knobs), seed=choices.seed, moves=choices.moves,
        hooks=hooks, begun=on_start,
    )  # fmt: skip


def real_result(run: RealRun) -> RealResult:
    """Return a run's result. Raises Undecided if the runner lagged too far behind for the run to be judged."""
    if run.result is None:
        raise Undecided(run.session.lag.explain(run.session.server))
    result = Result.of(run.result, run.session)
    values = {declared.name: getattr(result, declared.name) for declared in fields(Result)}
    return RealResult(**values, backend=run.describe())


def reject_simulator_options(backend: str, options: Mapping[str, object]) -> None:
    """Raise BadInput if the backend is unknown, or if any of these simulator-only options is not None."""
    find_backend(backend)
    if problems := [_simulator_only(name, backend) for name, value in options.items() if value is not None]:
        raise BadInput(*problems)


def _simulator_only(name: str, backend: str) -> Problem:
    return Problem(name, "", tr("real.simulator-only"), tr("real.simulator-only-advice", backend=backend), missing=True)
