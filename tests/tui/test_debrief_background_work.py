"""What the result asks of its worker, and what it does with the answers."""

from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import pytest

from capgame.game.headless import RunChoices
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.tui.debrief import preparation
from capgame.tui.debrief.analysis import DebriefAnalysis
from tests.render.report_views import LEVEL, won


class ShiftEnded(Exception):
    """Stops a preparation, which otherwise runs until it is cancelled."""


async def test_the_account_is_prepared_again_only_after_a_new_move(monkeypatch):
    idle = RunChoices("raft", "KIWI", (), ())
    moved = RunChoices("raft", "KIWI", (), ("16s route eu n1",))
    jobs = Mock()
    monkeypatch.setattr(preparation, "POLL_S", 0)
    choices_now = Mock(side_effect=[idle, idle, idle, moved, moved, moved, ShiftEnded])
    with pytest.raises(ShiftEnded):
        await preparation.prepare_account(jobs, LEVEL, choices_now)
    assert [call.args[0].args[0].choices for call in jobs.submit.call_args_list] == [idle, moved]
    assert jobs.submit.return_value.cancel.call_count == 2


async def test_the_remark_on_a_lucky_win_reaches_the_lesson():
    won_by_night = {RunChoices("raft", seed): seed == "FIG" for seed in ("FIG", "PEAR", "PLUM")}
    analysis = DebriefAnalysis(ScoredRun(LEVEL, won()), best=None, unlocked=())
    await analysis.load_luck(SimpleNamespace(run=AsyncMock(return_value=won_by_night)))
    assert analysis.report.lesson.aha.startswith(tr("lesson.lucky", lost=2, count=3))
