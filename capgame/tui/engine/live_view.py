"""The view of a running shift, combined with the projection of how it would end.

Projections come from another process. After a pause the previous figures stay on screen until the new ones arrive, and
are marked as stale if that takes long.
"""

from __future__ import annotations

from collections.abc import Callable, Container
from dataclasses import replace

from capgame.game.session import Session
from capgame.i18n import tr
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.engine.live_run import LiveRun
from capgame.tui.engine.projector import Projector
from capgame.views.race import Race
from capgame.views.shift.builder import ShiftViewCache, advance_frame
from capgame.views.shift.hold import HeadlineHold
from capgame.views.shift.stores.pictures import with_stores
from capgame.views.shift.view import AttentionView, ShiftView


def describe_loss(view: ShiftView) -> str:
    """Name the budget or contract that is lost or at risk if the shift ends now; empty if it would be won."""
    if view.stars:
        return ""
    budgets = [
        (tr("screens.uptime"), view.uptime.left_ppm, view.uptime.spent),
        (tr("screens.truth"), view.truth.left_ppm, view.truth.spent),
    ]
    for product in view.products:
        if not product.shown:
            budgets.append((tr("game.uptime-of", name=product.name), product.uptime_left_ppm, product.spent[0]))
            budgets.append((tr("game.truth-of", name=product.name), product.truth_left_ppm, product.spent[1]))
    exceeded = [name for name, left_ppm, _ in budgets if left_ppm < 0]
    if view.savable:
        return tr("game.budget-at-risk", name=exceeded[0]) if exceeded else tr("game.contract-at-risk")
    gone = [name for name, _, is_spent in budgets if is_spent]
    if not (gone or view.broken or view.fog):  # the loss is final, but has yet to be charged
        gone = exceeded
    return tr("game.budget-gone", name=gone[0]) if gone else tr("game.contract-broken")


def cannot_be_won(view: ShiftView) -> bool:
    return not (view.stars or view.savable)


STALE_AFTER_US = 400_000  # real time to wait for a projection before marking the figures as stale


class LiveView:
    """Keeps `view` up to date for one run.

    A `watched` run is labelled as such and offers no verbs. `new` names the verbs and knobs to mark as new.
    """

    def __init__(self, projector: Projector, session: Session, *, watched: bool, new: Container[str] = ()) -> None:
        self._projector, self._watched, self._new = projector, watched, new
        self._is_exact = self.just_projected = False
        self.shows_everything = False  # at the player's request
        self.decorate: Callable[[ShiftView, bool], ShiftView] = lambda view, _: view  # is told if the view is all new
        self.race = Race()
        self._view_cache = ShiftViewCache()
        self._hold, self._held_product = HeadlineHold(), ""
        self._waited_us = 0  # real time spent waiting for a projection while paused
        self._predates_move = False
        self.projected_at: int | None = None  # the time of the projection shown
        self.view: ShiftView = self._build_view(session)

    def poll(self, live: LiveRun, real_us: int) -> bool:
        """Request projections as needed. Return whether the view may change even though the clock is paused.

        Sets `just_projected` if the projection for this exact moment has just arrived.
        """
        was_exact = self._is_exact
        with contain_errors(Extra.FORECAST):
            self._is_exact = self._projector.poll(live.session, running=live.running, speed=live.speed)
        self.just_projected = self._is_exact and not was_exact
        self._waited_us = 0 if self._is_exact or live.running else self._waited_us + real_us
        return not (was_exact and self._is_exact)

    @property
    def looks_ahead(self) -> bool:
        """Whether other runs of this night are played in the background."""
        return not self._projector.is_stopped

    def next_projection_time(self, session: Session) -> int | None:
        """Return the time of the next available projection. A frame ends there so that it matches the screen."""
        return self._projector.next_projection_time(session)

    @property
    def is_stale(self) -> bool:
        """Whether the figures shown have been outdated for a noticeable time, or predate the last move."""
        # At 0:00 there are no figures that could be stale.
        return (self._waited_us > STALE_AFTER_US and self.view.now > 0) or self._predates_move

    def current_loss(self, session: Session) -> str | None:
        """Return `describe_loss` for this moment, or None until its projection arrives.

        A budget that is already spent needs no projection, because nothing can restore it.
        """
        charged = self.view.uptime.spent or self.view.truth.spent
        return describe_loss(self.view) if charged or self._projector.is_current(session) else None

    def refresh(self, session: Session, *, everything: bool) -> None:
        """Rebuild the whole view or, without `everything`, only its moving parts."""
        view = self._build_view(session) if everything else advance_frame(self.view, session)
        self.view = self.decorate(view, everything)
        if everything:
            self._predates_move = self._projector.predates_last_move(session)
            as_of = self.view.truth.as_of  # set under fog, where the truth meter lags
            shown = self._projector.latest(session, session.now if as_of is None else as_of)
            self.projected_at = None if shown is None else shown.at
            self.race.record(
                self.view,
                tuple((record.at, record.move) for record in session.operator.records if record.done or record.pending),
            )

    def hold_headline(self, real_us: int, *, running: bool) -> None:
        """Put the previous headline back into a rebuilt `view` if it has not been on screen long enough to be read."""
        if not running or self.view.product != self._held_product:
            self._hold.release()
        self._held_product = self.view.product
        # The headline for 0:00 was read before the clock started.
        if running and self.view.now and not self.view.is_experiment:
            self._hold.release_if_contradicted(self.view)
            self.view = replace(self.view, headline=self._hold.show(self.view.headline, self.view.now, real_us))

    def _view_with_forecast(self, session: Session) -> ShiftView:
        with contain_errors(Extra.FORECAST):
            return self._view_cache.view(session, lambda at: self._projector.latest(session, at))
        return self._view_cache.view(session, lambda _: None)

    def _build_view(self, session: Session) -> ShiftView:
        view = self._view_with_forecast(session)
        if self.shows_everything:
            view = with_stores(replace(view, shows_everything=True), session)
        if not self._watched:
            verbs = tuple(verb._replace(new=verb.verb in self._new) for verb in view.verbs)
            tunable = [knob.name for knob in view.knobs if knob.live]
            new = {name for name in tunable if name in self._new}
            if len(new) == 1 < len(tunable):  # marking one knob among several would give away the solution
                new.clear()
            knobs = tuple(knob._replace(new=knob.name in new) for knob in view.knobs)
            return replace(view, verbs=verbs, knobs=knobs)
        return replace(
            view,
            title=tr("game.watching", title=view.title),
            strategy=tr("game.left-alone", strategy=view.strategy),
            verbs=(),
            attention=AttentionView(0, 0, None),
        )
