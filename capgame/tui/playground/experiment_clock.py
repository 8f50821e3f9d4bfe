"""The clock's keys in a playground without traffic."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.levels.level import has_traffic
from capgame.playground.pacing import Pacer
from capgame.tui.playground.workshop import Workshop
from capgame.tui.shift.screen import ShiftScreen


class ExperimentClock:
    def __init__(self, screen: ShiftScreen, workshop: Workshop) -> None:
        self._screen, self._workshop = screen, workshop
        self._move_count = 0

    def attach(self) -> Pacer | None:
        """Return the pacer of the run and the product on screen, which may be new. With traffic there is none."""
        live = self._screen.live
        if not has_traffic(live.session.level) and (
            live.pacer is None or live.pacer.activity.service is not live.session.service
        ):
            live.pacer, self._move_count = Pacer(live.session), len(live.session.operator.records)
        return live.pacer

    def follow_moves(self) -> None:
        """Play a move that was just made like any other step."""
        pacer, records = self.attach(), self._screen.live.session.operator.records
        if pacer is not None and len(records) > self._move_count and records[-1].accepted:
            stage = self._workshop.stage
            self._workshop.remember(stage._replace(moves=stage.moves[:-1]))
            pacer.begin_move()
            self._screen.attempt.set_running(True)
        self._move_count = len(records)

    async def press(self, key: str) -> bool:
        """Handle a key of `ShiftScreen.action_clock`. Return False to leave it to the shift."""
        pacer, live = self.attach(), self._screen.live
        if pacer is None or key not in ("start", "step", "second"):
            return False
        self._workshop.select_fault(None)  # also closes a banner
        self._screen.attempt.set_running(False)
        self._screen.move_input.set_note("")
        await (self._next_step(pacer) if key == "start" else live.run(pacer.step))
        self._screen.repaint()
        return True

    async def _next_step(self, pacer: Pacer) -> None:
        was_playing = pacer.is_playing
        await self._screen.live.run(pacer.finish)
        if pacer.activity.next_step is not None:
            self._workshop.remember(self._workshop.stage)
            await self._workshop.play_next_step()
        elif not was_playing:
            self._screen.move_input.set_note(tr("experiment.no-next-step"))
