"""The pages of other modes that the playground opens on its own level."""

from __future__ import annotations

from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.levels.loader import load_text
from capgame.playground.cleanup import (
    UNNAMED_LEVEL_ID,
)
from capgame.playground.export import export_level_text
from capgame.playground.state import (
    PlaygroundState,
)
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.widgets.text_page import TextPageScreen
from capgame.views.debrief.view import WinScore


def playground_survivors_screen(stage: PlaygroundState) -> TextPageScreen:
    """Run the faults against every suitable strategy. Moves are left out, being specific to one strategy."""
    from capgame.game.puzzles.puzzle import puzzle_forbidding_all
    from capgame.tui.playground.survivors import survivors_screen

    level = stage.config.level
    return survivors_screen(puzzle_forbidding_all(level), level.faults)


def playground_debrief(stage: PlaygroundState, result: RunResult) -> DebriefScreen:
    """Return the debrief of a playground night.

    The analysis uses the level as it would be saved, because that allows the moves made. A night without moves is
    described as unattended, and no result counts as a record.
    """
    built = stage.level
    level = load_text(export_level_text(stage, built.id, built.title, built.story, built.teaches), UNNAMED_LEVEL_ID)
    score, unattended = WinScore(result.stars, result.score), not result.moves_done
    analysis = DebriefAnalysis(ScoredRun(level, result), best=score, unlocked=[result.offer], watched=unattended)
    return DebriefScreen(analysis, in_playground=True)
