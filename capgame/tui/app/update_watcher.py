"""Tells the player that capgame was updated while the game is open, and keeps their moves for the restart.

A week and a playground need nothing from here, because they save themselves.
"""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from textual.app import App

from capgame.errors import sanitize
from capgame.i18n import tr
from capgame.records.progress import Progress
from capgame.runtime.updates import Updated, UpdateDetector
from capgame.tui.app.interrupted_shifts import keep_shift
from capgame.tui.app.navigation import Navigator
from capgame.tui.engine.scheduler import Scheduler

POLL_INTERVAL_S = 1.0
UPDATE_NOTICE_S = 30


class UpdateWatcher:
    def __init__(self, app: App[Any], navigator: Navigator, scheduler: Scheduler, progress: Progress) -> None:
        self._app = app
        self._navigator = navigator
        self._scheduler = scheduler
        self._progress = progress
        self._detector = UpdateDetector()
        self._is_updated = False

    @property
    def error(self) -> Updated:
        """What to print if the game can't go on."""
        lines = (tr("errors.updated"), self._progress.warning)
        return Updated("\n".join(filter(None, lines)))

    def poll(self) -> None:
        if not self._is_updated and self._detector.is_reinstalled():
            self._announce()

    def explains_error(self) -> bool:
        """Return whether an unexpected error is due to an update. If it is, tell the player and keep their moves."""
        if not (self._is_updated or self._detector.is_updated()):
            return False
        self._announce()
        return True

    def keep_moves(self) -> bool:
        """After an update, save the moves of the shift on screen. Return whether they are now on disk."""
        if not (self._is_updated or self._detector.is_reinstalled()):
            return False
        with suppress(Exception):  # any import may fail now, and the player must still be told
            if run := self._navigator.intended_run:
                keep_shift(self._progress, run)
                return not self._progress.warning
        return False

    def _announce(self) -> None:
        if not self._is_updated:
            self._is_updated = True
            self._scheduler.stop()  # a worker would answer by the other version's rules
        self.keep_moves()
        self._app.notify(sanitize(str(self.error)), severity="warning", timeout=UPDATE_NOTICE_S, markup=False)
