"""Where two runs of one seed diverge."""

from __future__ import annotations

from dataclasses import replace

from capgame.game.results.comparison import RunComparison
from capgame.game.results.schema import MoveResult, RunResult
from capgame.sim.moves import MoveStatus
from tests.render.report_views import result

S = 1_000_000


def moved(*moves: tuple[int, str]) -> RunResult:
    return replace(result(), moves=tuple(MoveResult(at * S, text, MoveStatus.DONE, "") for at, text in moves))


def test_runs_diverge_at_the_first_move_that_only_one_has() -> None:
    old = moved((16, "route eu n1"), (20, "shed eu 50"), (40, "shed eu 0"))
    new = moved((16, "route eu n1"), (30, "route us n2"))
    assert RunComparison(old, new).parted_us == 20 * S
