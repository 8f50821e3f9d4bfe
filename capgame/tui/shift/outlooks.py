"""Decides which outlooks the shift screen wants at each moment, and gives them to the meters."""

from __future__ import annotations

from dataclasses import replace

from capgame.analyses.outlook.answer import Outlook, OutlookQuery
from capgame.sim.moves import Move
from capgame.tui.engine.attempt import ShiftAttempt
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.engine.live_view import LiveView
from capgame.tui.engine.outlooks import OutlookRequests
from capgame.tui.shift.input_state import InputState
from capgame.views.preview.dispatch import wants_outlook
from capgame.views.preview.known import KnownState
from capgame.views.shift.outlook import OutlookView, outlook_view


class ShiftOutlooks:
    def __init__(
        self, attempt: ShiftAttempt, live_view: LiveView, input_state: InputState, requests: OutlookRequests
    ) -> None:
        self._attempt = attempt
        self._live_view = live_view
        self._input_state = input_state
        self._requests = requests

    def poll(self) -> bool:
        """Request the outlooks that the screen lacks. Return whether one may have arrived."""
        return self._requests.poll(self._query())

    def stop(self) -> None:
        self._requests.stop()

    def result(self, move: Move) -> Outlook | None:
        """Return the outlook with this move, if it has been selected at this moment and has arrived."""
        return self._requests.result(OutlookQuery.of(self._attempt.live.session, move, self._attempt.seen_us))

    def view(self) -> OutlookView | None:
        """Return the meters' rows, or None if they should show only what is spent and at risk."""
        with contain_errors(Extra.PREVIEW):
            if query := self._query():
                return self._view_of(query)
        return None

    def _view_of(self, query: OutlookQuery) -> OutlookView | None:
        """Return the meters' rows from the outlooks that have arrived; None if the one without a move has failed."""
        idle_query = replace(query, move=None)
        if self._requests.has_failed(idle_query):
            return None
        move = None if self._requests.has_failed(query) else query.move
        idle = self._requests.result(idle_query)
        tried = self._requests.result(query) if move else None
        has_plan = bool(self._attempt.plan.waiting or self._input_state.timed_move)
        view = outlook_view(self._attempt.live.session, idle, move, tried, has_plan=has_plan)
        if self._live_view.view.is_playground:  # it assumes nothing, and needs the row for its model
            return replace(view, note=())
        return view

    def _query(self) -> OutlookQuery | None:
        """Return the query for this paused moment and the selected move, or None if no outlook may be shown now."""
        live = self._attempt.live
        if live.running or not live.is_open or not self._live_view.looks_ahead:
            return None
        known = KnownState(live.session, self._live_view.view.nodes)
        if not known.allows_outlook:
            return None
        move = self._input_state.selected_move
        if move is not None and not wants_outlook(known, move):
            move = None
        return OutlookQuery.of(live.session, move, self._attempt.seen_us)
