"""What the player does with the steps: select one, go back to just after the last, choose who asks, or clear them."""

from __future__ import annotations

from dataclasses import replace

from capgame.analyses.reruns.jobs import job
from capgame.i18n import tr
from capgame.playground.pacing import Pacer
from capgame.playground.quick_requests import following_client, last_client
from capgame.playground.state import PlaygroundState
from capgame.playground.step_edits import without_steps
from capgame.playground.step_messages import trace_step
from capgame.render.shift.request_panel import ChangeView, RequestView
from capgame.tui.playground.workshop import Workshop
from capgame.tui.shift.screen import ShiftScreen
from capgame.values.units import TENTH_US
from capgame.views.experiment.strip import StepStrip
from capgame.views.shift.view import ShiftView


class StripActions:
    def __init__(self, screen: ShiftScreen, workshop: Workshop) -> None:
        self._screen, self._workshop = screen, workshop
        self._strip: StepStrip | None = None  # with traffic, the timeline has its place
        self._change: ChangeView | None = None  # the selected step, unless it is a request

    def decorate(self, view: ShiftView, pacer: Pacer | None) -> ShiftView:
        if pacer is None or view.requests is None:
            return view
        if self._strip is None or self._strip.activity is not pacer.activity:
            self._strip, self._change = StepStrip(pacer.activity), None
        if self._change is not None and self._change.as_of != view.now:
            self._change = None
        self._workshop.requests.follow(self._screen.live.session)
        strip = self._strip.view(self._selected)
        requests = replace(view.requests, strip=strip, follower=self._follower(pacer), is_held=pacer.is_held)
        return replace(view, requests=requests)

    def panel_view(self) -> RequestView | ChangeView | None:
        fate_of = self._strip.fate_of if self._strip else None
        return self._change or self._workshop.requests.view(self._screen.live.session, self._screen.view, fate_of)

    def deselect(self) -> None:
        self._change = self._workshop.requests.index = None

    async def select_next(self, delta: int) -> None:
        """The first press selects the last request, if there is one."""
        live, strip = self._screen.live, self._strip
        await live.wait_idle()
        self._workshop.state.drawer = ""
        if strip and (selected := self._selected) is not None:
            await self.select((selected + delta) % len(strip.entries))
        elif live.session.level.requests:
            self._workshop.requests.cycle(live.session, delta)
            self._screen.repaint()
        elif strip and strip.entries:
            await self.select(strip.latest)
        else:
            self._workshop.set_note(tr("requests.none-yet"), refused=True)

    async def click(self, position: int) -> None:
        if position == self._selected:
            self.deselect()
            self._screen.repaint()
        else:
            await self.select(position)

    async def select(self, position: int) -> None:
        entries, workshop = self._strip.entries if self._strip else [], self._workshop
        if position >= len(entries):  # the click was on an earlier screen
            return
        entry, change = entries[position], None
        if entry.request_index is None:
            await workshop.pause()
            session, hops = self._screen.live.session, None
            if entry.at <= session.now:
                later = (after.at - 1 for after in entries[position:] if after.at - entry.at > TENTH_US)
                state = workshop.stage._replace(at=min((session.now, *later)))
                hops = await self._screen.jobs.run(job(trace_step, state, entry.at, session.shown))
            change = ChangeView(position, entry.label, entry.at, session.now, tuple(session.cluster.copies), hops)
        self._change, workshop.requests.index, workshop.state.drawer = change, entry.request_index, ""
        self._screen.repaint()

    async def go_just_after(self) -> None:
        """Take the experiment back to the instant after its last action, or say why that is impossible."""
        workshop, live = self._workshop, self._screen.live
        await live.wait_idle()
        if live.pacer is None:
            workshop.set_note(tr("experiment.just-after-traffic"), refused=True)
        elif (at := live.pacer.just_after_us) is None:
            workshop.set_note(tr("experiment.no-steps"), refused=True)
        elif not live.pacer.is_held:
            await workshop.pause()
            self.deselect()
            await workshop.go_to(workshop.stage._replace(at=at))

    async def clear(self) -> None:
        workshop = self._workshop
        await self._screen.live.wait_idle()
        stage = workshop.stage
        if not (stage.level.faults or stage.level.requests or stage.moves):
            workshop.set_note(tr("experiment.no-steps"), refused=True)
        elif workshop.check_text(text := without_steps(stage.text)):
            await workshop.pause()
            self.deselect()
            await workshop.go_to(PlaygroundState(text))

    def toggle_following(self) -> None:
        service, state = self._screen.live.session.service, self._workshop.state
        if service.level.cluster.resource:
            self._workshop.set_note(tr("requests.no-named-workers"), refused=True)
        elif following_client(service, state.request_client):
            state.request_client = ""
            self._workshop.set_note(tr("experiment.stays-note"))
        else:
            state.request_client = last_client(service)
            self._workshop.set_note(tr("experiment.follows-note", client=state.request_client.capitalize()))

    @property
    def _selected(self) -> int | None:
        if self._change is not None:
            return self._change.position
        if self._strip is None or (index := self._workshop.requests.index) is None:
            return None
        return next((position for position, own in enumerate(self._strip.entries) if own.request_index == index), None)

    def _follower(self, pacer: Pacer) -> str:
        """Return the name of the client who asks at every node, or "" if each region has its own."""
        return following_client(pacer.activity.service, self._workshop.state.request_client).capitalize()
