"""Where two runs of one seed diverge."""

from __future__ import annotations

from dataclasses import replace

from quotes import QuotableText, quote

from capgame.game.results.schema import MoveResult, RunResult
from capgame.i18n import tr
from capgame.moves import MoveStatus
from capgame.views.debrief.other_causes import comparison_view
from tests.render.report_views import LEVEL, result

S = 1_000_000


def moved(*moves: tuple[int, str]) -> RunResult:
    return replace(result(), moves=tuple(MoveResult(at * S, text, MoveStatus.DONE, "") for at, text in moves))


def test_runs_diverge_at_the_first_move_that_only_one_has() -> None:
    old = moved((16, "route eu n1"), (20, "shed eu 50"), (40, "shed eu 0"))
    new = moved((16, "route eu n1"), (30, "route us n2"))
    view = comparison_view(old, new, LEVEL, "the run before")
    assert QuotableText(view.changes[0]).startswith(
        quote(
            "comparison.alike-until",
            at="0:20",
            moves=quote(
                "comparison.moves",
                old=tr("common.move-at", move="shed eu 50", at="0:20")
                + ", "
                + tr("common.move-at", move="shed eu 0", at="0:40"),
                name="the run before",
            ),
        )
    )
