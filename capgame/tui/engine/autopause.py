"""Decides when the clock pauses automatically.

An "outage" below means that less than half of a client group is being served.

Rules:
1. A page, a probe's finding and a failed move pause. A monitoring finding pauses only while clients are affected.
2. An outage within 5 s of a pause or of a fault's end waits out those 5 s, and pauses if it persists. One just before a
   page is left to the page, and one that starts within 3 s of a pause belongs to that pause. An outage also waits for a
   pending move plus 3 s, because the group's window still counts failures that the move has fixed.
3. The same outage does not pause again until something new can be done about it. A small group may dip every few
   seconds; that is one outage until a page, fault or move changes the situation, or a verb becomes affordable. An
   outage that outlasts such a change by 8 s pauses again. No outage pauses while moves are not yet allowed, or once
   no decision is left. In a level with `show`, where refusing is often the answer, none pauses after the player has
   changed how nodes answer, until the next page or fault.
4. A loss (the run would not win if it ended now) and a split brain each pause when they begin, and again if they recur.
   A loss caused by a split brain becomes known slightly later and belongs to the same pause.
5. The end of a fault pauses like a page if it leaves something that the player can still put right.
6. An announced fault pauses like a page, in time for a move, if one could prepare for it. The outage that it causes is
   no news, and does not.
7. Once no decision is left, a page, a loss or a split brain pauses only in the campaign's first level.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from capgame.game.session import Session
from capgame.i18n import join_sentences, tr
from capgame.levels.forecast import is_foretold
from capgame.levels.nights import hides_cause
from capgame.levels.paging import may_hide_fault
from capgame.sim.moves import MoveKind
from capgame.sim.moves.verbs import NodeDuty
from capgame.tui.preferences.options import PlayerOptions
from capgame.values.units import SECOND_US
from capgame.views.forecast.builder import forecast_view
from capgame.views.shift.aftermath import CATCH_UP_US, describe_aftermath
from capgame.views.shift.decisions import (
    forecast_lead_us,
    forecast_stops,
    no_decision_left,
    possible_forecast_stops,
    preparation_at,
    stops_are_of_use,
)
from capgame.views.shift.findings import current_findings, describe_moves_failed_since
from capgame.views.shift.pager import read_page
from capgame.views.shift.view import PARAGRAPH_BREAK
from capgame.views.shift.visibility import VisibilityFilter, is_group_out_of_sight
from capgame.views.wording.regions import group_name

COOLDOWN_US = 5_000_000
PAGE_LOOKAHEAD_US = 2_500_000  # a fault with immediate effects pages 2 s after it starts
SMALL_GROUP_DIVISOR = 8  # groups with at most 1/8 of all requests are ignored
SAME_INCIDENT_US = 3_000_000
PERSISTENT_OUTAGE_US = 8_000_000


@dataclass(frozen=True, slots=True)
class PauseReason:
    """Why the clock paused automatically.

    `kind` is "page", "found" (a finding), "failed" (a move), "fall" (an outage), "split", "loss", "aftermath",
    "forecast" or "refused" (a planned move). `message` is the text to show or, for an outage, the group's name.
    """

    kind: str
    at: int
    message: str
    product: int | None = None  # index of the product that has the outage

    @property
    def summary(self) -> str:
        """A short label for the status bar."""
        if self.kind == "fall":
            return tr("game.stop-fall", who=self.message)
        return tr(f"game.stop-{self.kind}") if self.kind != "split" else self.message


@dataclass(slots=True)
class AutoPause:
    """Remembers what has already paused one run, so that the same event does not pause it twice."""

    options: PlayerOptions
    last: PauseReason | None = None
    _groups_down: tuple[str, ...] = ()
    _reported: dict[str, int] = field(default_factory=dict)  # group -> event count when it was reported
    _attention_at_pause: int = 0  # attention available at the last pause
    _last_held_us: dict[str, int] = field(default_factory=dict)  # condition -> when it last held
    _aftermath_at: int = -1  # when an aftermath last paused the clock
    _holding: set[str] = field(default_factory=set)  # conditions that held at the last check

    def copy(self) -> AutoPause:
        """Return an independent copy."""
        return replace(self, _reported=dict(self._reported), _last_held_us=dict(self._last_held_us))

    def reason_at(self, now: int) -> PauseReason | None:
        """Return the reason for a pause at exactly this time, if there was one."""
        return self.last if self.last is not None and self.last.at == now else None

    def may_stop(self, session: Session) -> bool:
        """Return whether a page, a loss or a split brain is worth a pause now."""
        return stops_are_of_use(session)

    def next_page_time(self, session: Session, until: int) -> int | None:
        """Return the time of the next pause for a page, a finding or the forecast; None if there is none by `until`."""
        if not self.options.stop_at_pages:
            return None
        pages = [page.at for page in session.pages_between(session.now, until)]
        if pages and not self.may_stop(session):
            pages = []
        pages += forecast_stops(session, until)
        return min(pages + session.discovery.reports(session.now, until), default=None)

    def next_check_time(self, session: Session, until: int) -> int | None:
        """Like `next_page_time`, but include the stops that an election on the way could make necessary."""
        page_us = self.next_page_time(session, until)
        times = [] if page_us is None else [page_us]
        if self.options.stop_at_pages:
            times += [at for at in possible_forecast_stops(session) if session.now < at <= until]
        return min(times, default=None)

    def check_page(self, session: Session) -> PauseReason | None:
        """Return a pause for a page or finding due now. Ongoing and just-reported outages count as covered by it."""
        pages, findings = session.pages_between(session.now - 1, session.now), current_findings(session, COOLDOWN_US)
        if not pages and not findings:  # a finding's fault may have just ended, or affect nobody
            return self._check_forecast(session)
        just_fell = self.last is not None and self.last.kind == "fall" and session.now - self.last.at < COOLDOWN_US
        for group in {**self._reported, **dict.fromkeys(self._groups_down)}:
            if just_fell or group in self._groups_down:
                self._reported[group] = _event_count(session)
        sentences = [sentence for page in pages for sentence in read_page(session, page)]
        if any(None in page.faults for page in pages):
            sentences.append(tr("game.only-a-warning"))
        elif pages and may_hide_fault(session.level, session.now):
            sentences.append(tr("game.not-on-the-map"))
        message = PARAGRAPH_BREAK.join(filter(None, (join_sentences(*sentences), *findings)))
        reason = PauseReason("page" if pages else "found", session.now, message, _failing_product(session))
        return self._record_pause(session, reason)

    def check_failed_move(self, session: Session, since: int) -> PauseReason | None:
        """Return a pause if a move has failed since the simulated time `since`."""
        reason = describe_moves_failed_since(session, since) if self.options.stop_at_pages else ""
        return self._record_pause(session, PauseReason("failed", session.now, reason)) if reason else None

    def check_aftermath(self, session: Session) -> PauseReason | None:
        """Return a pause if a fault has just ended, and left something for a move to put right."""
        since_us = _time_since_recovery_us(session)
        is_new = CATCH_UP_US <= since_us < COOLDOWN_US and self._aftermath_at < session.now - since_us
        if not (self.options.stop_at_pages and is_new) or no_decision_left(session):
            return None
        aftermath = describe_aftermath(session, VisibilityFilter(session))
        if aftermath is None:
            return None
        self._aftermath_at = session.now
        if self.next_page_time(session, session.now + SECOND_US) is not None:
            return None  # the page shows it too
        return self._record_pause(session, PauseReason("aftermath", session.now, aftermath.text))

    def check_outage(self, session: Session) -> PauseReason | None:
        """Return a pause if an outage deserves one now. Call this in every frame, because it tracks changes."""
        if not self.options.stop_at_falls:
            return None
        fallen, events = groups_below_half(session), _event_count(session)
        down = tuple(fallen)
        since_pause_us = COOLDOWN_US if self.last is None else session.now - self.last.at
        same_incident = since_pause_us < SAME_INCIDENT_US
        for group in down:
            if group not in self._groups_down and self._reported.get(group) != events:  # a new outage
                self._reported.pop(group, None)
                if same_incident:
                    self._reported[group] = events
        self._groups_down = down
        if min(since_pause_us, _time_since_recovery_us(session)) < COOLDOWN_US or session.operator.too_soon(
            session.now
        ):
            return None
        if self.next_page_time(session, session.now + PAGE_LOOKAHEAD_US) is not None or _move_may_still_help(session):
            return None
        to_report = [
            group
            for group in down
            if group not in self._reported
            or self._verb_became_affordable(session)
            or (since_pause_us >= PERSISTENT_OUTAGE_US and self._reported[group] != events)
        ]
        if not to_report or no_decision_left(session) or _refuses_by_choice(session) or _was_announced(session):
            return None
        self._reported.update(dict.fromkeys(down, events))
        return self._record_pause(session, PauseReason("fall", session.now, to_report[0], fallen[to_report[0]]))

    def check_condition(self, session: Session, kind: str, message: str) -> PauseReason | None:
        """Return a pause if a "loss" or "split" has just begun; an empty `message` means that there is none.

        Call this repeatedly, because it tracks changes. Unlike an outage, it can pause right after another pause.
        """
        if not self.options.stop_at_losses or session.operator.too_soon(session.now) or not self.may_stop(session):
            return None
        if self.last is not None and self.last.kind == "split" and 0 < session.now - self.last.at < COOLDOWN_US:
            return None  # its consequences are reported in that pause, or later
        last_held_us, ongoing = self._last_held_us.get(kind), kind in self._holding
        self._holding = {*self._holding, kind} if message else self._holding - {kind}
        if message:
            self._last_held_us[kind] = session.now
        if not message or ongoing or (last_held_us is not None and session.now - last_held_us < COOLDOWN_US):
            return None
        if self.last is not None and self.last.kind == "aftermath" and session.now - self.last.at < COOLDOWN_US:
            return None  # that pause has said what is at stake
        if kind == "split" and self.next_page_time(session, session.now + PAGE_LOOKAHEAD_US) is not None:
            return None  # the upcoming page reports it
        return self._record_pause(session, PauseReason(kind, session.now, message))

    def _check_forecast(self, session: Session) -> PauseReason | None:
        forecast = forecast_view(session.level, session.now)
        preparation = preparation_at(session, session.now)
        if forecast is None or preparation is None:
            return None
        begins = session.now + forecast_lead_us(session)
        faults = (fault.sentence for fault in forecast.faults if fault.begins.low == begins)
        message = join_sentences(*faults, preparation.sentence)
        return self._record_pause(session, PauseReason("forecast", session.now, message))

    def _verb_became_affordable(self, session: Session) -> bool:
        """Return whether a verb has become affordable since the last pause."""
        attention = session.operator.attention.at(session.now).have
        return attention > self._attention_at_pause and any(
            self._attention_at_pause < verb.cost <= attention for verb in session.legal_moves.verbs
        )

    def _record_pause(self, session: Session, reason: PauseReason) -> PauseReason:
        self._attention_at_pause, self.last = session.operator.attention.at(session.now).have, reason
        return reason


def groups_below_half(session: Session) -> dict[str, int]:
    """Return the product index of each client group that is less than half served, by group name.

    Groups with a negligible share of the traffic are ignored.
    """
    windows = [
        (group_name(group, service.name), index, service.judge.meters.group_window(group, session.now))
        for index, service in enumerate(session.services)
        for group in service.clients
        if not is_group_out_of_sight(session, group)
    ]
    min_requests = sum(window.decided for _, _, window in windows) // SMALL_GROUP_DIVISOR
    return {name: index for name, index, window in windows if window.is_outage and window.decided > min_requests}


def _time_since_recovery_us(session: Session) -> int:
    """Return the time since the last fault ended; its effects on clients may linger."""
    ended = [active.ended for active in session.nemesis.begun if active.ended is not None]
    return session.now - max(ended, default=-COOLDOWN_US)


def _move_may_still_help(session: Session) -> bool:
    moves = (
        record for record in session.operator.records if record.accepted and not record.move.row.in_fog
    )  # probes fix nothing
    return any(session.now < record.due + SAME_INCIDENT_US for record in moves)


def _failing_product(session: Session) -> int | None:
    """Return the index of a product whose customers suffer, unless the one on screen is such a product."""
    if len(session.services) < 2 or session.service.has_failing_clients:
        return None
    return next((index for index, service in enumerate(session.services) if service.has_failing_clients), None)


def _refuses_by_choice(session: Session) -> bool:
    """Return whether the latest event of a level with `show` is a move that changed what the nodes answer."""
    if session.level.show is None or hides_cause(session.level):  # there, the move may be a wrong diagnosis
        return False
    last = next((record for record in reversed(session.operator.records) if record.done), None)
    if last is None or (last.move.row.duty is not NodeDuty.ANSWERS and last.move.verb != MoveKind.TUNE):
        return False
    has_new_fault = any(active.began > last.at for active in session.nemesis.begun)
    return not has_new_fault and not session.pages_between(last.at, session.now)


def _was_announced(session: Session) -> bool:
    """Return whether faults are active, and the forecast gave the exact start of each beforehand."""
    faults = [active.fault for active in session.nemesis.active]
    return bool(faults) and all(is_foretold(session.level, fault, fault.at - 1) for fault in faults)


def _event_count(session: Session) -> int:
    """Count the events that can change the player's options: pages, fault starts and ends, and finished moves."""
    faults = session.nemesis.begun
    return (
        len(session.pages_between(-1, session.now))
        + len(faults)
        + sum(active.ended is not None for active in faults)
        + sum(record.accepted and not record.pending for record in session.operator.records)
    )
