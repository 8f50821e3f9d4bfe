"""Entry points for `capgame check --look` and `capgame replay --look`."""

from __future__ import annotations

from dataclasses import replace

from textual.screen import Screen

from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.specs.model import Model
from capgame.checkers.verdict import CheckResult
from capgame.game.results.schema import RunResult
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.records.replay_file import Replay
from capgame.runtime.saves_folder import saves_folder
from capgame.tui.app.application import CapgameApp
from capgame.tui.app.launch import run_app
from capgame.tui.preferences.options import default_options
from capgame.tui.progress.campaign import FIRST_LEVEL_ID
from capgame.tui.sharing.code_screen import CodeScreen
from capgame.tui.sharing.screens import offer_run, open_replay
from capgame.tui.viewers.history_screen import HistoryScreen
from capgame.views.playback.pasted_code import replayed_code_view


def replay_screen(replay: Replay, result: RunResult, *, verified: bool = True) -> CodeScreen:
    """Return a replay's result page, which opens the run at once. One made under older rules may be unverified."""
    view = replayed_code_view(replay, result, verified=verified).with_design_shown()

    async def open_at_once(screen: CodeScreen) -> None:
        offer_run(screen, replay, view)
        open_replay(screen, replay, view)

    return CodeScreen("run", replace(view, title=tr("game.recorded")), open_at_once)


def _run_viewer(screen: Screen[None]) -> int:
    return run_app(
        CapgameApp(find_level(FIRST_LEVEL_ID), Progress(saves_folder()), options=default_options(), home_screen=screen)
    )


def view_history(name: str, model: Model, result: CheckResult, history: RecordedHistory) -> int:
    return _run_viewer(HistoryScreen(name, model, result, history))


def view_replay(replay: Replay, result: RunResult, *, verified: bool = True) -> int:
    return _run_viewer(replay_screen(replay, result, verified=verified))
