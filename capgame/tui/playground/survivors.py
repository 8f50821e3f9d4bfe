"""A page that runs one fault script against every strategy."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.analyses.reruns.jobs import job
from capgame.game.puzzles.puzzle import FaultScript, Puzzle
from capgame.i18n import tr
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, StyledText, join_styled
from capgame.tui.widgets.text_page import TextPageScreen
from capgame.views.playback.attacks import StrategyTrial, candidate_strategies, try_script_on


def survivors_screen(puzzle: Puzzle, script: FaultScript) -> TextPageScreen:
    """Return the page. It adds a row for each strategy that can serve the level, as its result arrives."""
    trials: list[StrategyTrial] = []
    pending = [*candidate_strategies(puzzle.level)]

    async def fill(screen: TextPageScreen) -> None:
        for name in [*pending]:
            if (trial := await screen.jobs.run(job(try_script_on, puzzle, script, name))) is not None:
                trials.append(trial)
            pending.remove(name)
            screen.repaint()

    return TextPageScreen("survivors", tr("puzzles.table"), lambda: describe_trials(trials, more=bool(pending)), fill)


def describe_trials(trials: Sequence[StrategyTrial], *, more: bool) -> StyledText:
    """Set `more` while further trials are running."""
    introduction = Span(tr("puzzles.table-introduction"), "data")
    waiting = Span(tr("puzzles.table-more"), "muted") if more else ""
    return join_styled("\n\n", (introduction, join_styled("\n", map(_describe_trial, trials)), waiting))


def _describe_trial(trial: StrategyTrial) -> StyledText:
    name = Span(f"{trial.name} {trial.knobs}".strip(), bold=True)
    if not trial.wrong:
        return [name, COLUMN, Span(tr("puzzles.survives"), "ok", bold=True)]
    return [name, COLUMN, Span(tr("puzzles.broke"), "wrong", bold=True), "  ", Span(trial.wrong, "data")]
