"""What the result asks of its worker, and what it does with the answers."""

from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import pytest

from capgame.analyses.account.items import Account
from capgame.game.headless import RunChoices
from capgame.tui.debrief import preparation
from capgame.tui.debrief.analysis import DebriefAnalysis
from tests.render.report_views import LEVEL, won


class ShiftEnded(Exception):
    """Stops a preparation, which otherwise runs until it is cancelled."""


async def test_a_finished_account_is_prepared_again_only_after_a_new_move(monkeypatch):
    idle = RunChoices("raft", "KIWI", (), ())
    moved = RunChoices("raft", "KIWI", (), ("16s route eu n1",))
    take_turn = AsyncMock(return_value=SimpleNamespace(account=Account(is_complete=True)))
    monkeypatch.setattr(preparation, "take_account_turn", take_turn)
    monkeypatch.setattr(preparation, "IDLE_S", 0)
    choices_now = Mock(side_effect=[idle, idle, idle, moved, moved, ShiftEnded])
    with pytest.raises(ShiftEnded):
        await preparation.prepare_account(None, LEVEL, choices_now)
    assert [call.args[2] for call in take_turn.await_args_list] == [idle, moved]


async def test_the_remark_on_a_lucky_win_reaches_the_lesson():
    remark = "This play loses on most other nights."
    worker = SimpleNamespace(run_on_level=AsyncMock(return_value=remark))
    analysis = DebriefAnalysis(worker, LEVEL, won(), best=None, unlocked=())
    await analysis.load_luck()
    assert analysis.report.lesson.aha.startswith(remark)
