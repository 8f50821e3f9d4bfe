"""The shift's map at one moment of a puzzle's night."""

from __future__ import annotations

import asyncio

from capgame.analyses.reruns.jobs import job
from capgame.game.puzzles.attempt import PuzzleAttempt
from capgame.levels.level import Level
from capgame.render.canvas import Canvas
from capgame.render.map.cluster_map import draw_map
from capgame.render.map.layout import cluster_shape, min_map_height
from capgame.render.screen import MIN_WIDTH
from capgame.render.shift.row_sharing import MIN_MAP_HEIGHT
from capgame.render.state import RenderState
from capgame.tui.engine.scheduler import JobClient
from capgame.tui.widgets.drawing import Drawing
from capgame.views.playback.attacks import view_attack_at
from capgame.views.shift.view import ShiftView


class PuzzleMap(Drawing):
    """Keeps the last picture until the next one has been simulated. Moments that are passed meanwhile are skipped."""

    def __init__(self, level: Level) -> None:
        super().__init__(self._draw_view, id="puzzle-map")
        self.styles.min_height = max(MIN_MAP_HEIGHT, min_map_height(MIN_WIDTH, cluster_shape(level.cluster)))
        self.view: ShiftView | None = None
        self._moment: tuple[PuzzleAttempt, int] | None = None
        self._moved = asyncio.Event()

    def go_to(self, attempt: PuzzleAttempt, at: int) -> None:
        if self._moment != (attempt, at):
            self._moment = attempt, at
            self._moved.set()

    async def follow(self, jobs: JobClient) -> None:
        while True:
            await self._moved.wait()
            self._moved.clear()
            assert self._moment is not None
            attempt, at = self._moment
            self.view = await jobs.run(job(view_attack_at, attempt.puzzle, attempt.script, at))
            self.update()

    def _draw_view(self, canvas: Canvas) -> None:
        if self.view is not None and canvas.height:
            draw_map(canvas, self.view, RenderState(canvas.palette, canvas.mode, paused=True, dots=()))
