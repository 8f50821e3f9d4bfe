"""An experiment's steps and moves in one row, with each request's fate as it is known now."""

from __future__ import annotations

from bisect import bisect_right
from typing import NamedTuple

from capgame.game.request_fates import find_fate
from capgame.game.requests import Fate
from capgame.game.service import Service
from capgame.i18n import tr
from capgame.levels.sections.requests import ManualRequest
from capgame.sim.nemesis.faults import Fault
from capgame.strategies.knob import FailureMode
from capgame.values.units import TENTH_US
from capgame.views.experiment.activity import Activity
from capgame.views.experiment.answers import current_answer, is_applied_anywhere, is_seen_lost
from capgame.views.experiment.steps import Step, describe_request
from capgame.views.requests import Answer, StripCell, StripView

REACH = 16  # cells on each side of the current one; describing all would slow a long experiment


class StripEntry(NamedTuple):
    at: int
    action: Step | str  # or the text of a move

    @property
    def label(self) -> str:
        return self.action if isinstance(self.action, str) else self.action.label

    @property
    def takes_message(self) -> bool:
        return (
            isinstance(self.action, Step) and isinstance(self.action.event, Fault) and self.action.event.takes_message
        )

    @property
    def request_index(self) -> int | None:
        step = self.action
        return step.position if isinstance(step, Step) and isinstance(step.event, ManualRequest) else None


class StepStrip:
    def __init__(self, activity: Activity) -> None:
        self.activity, self._session = activity, activity.session
        self._fates: dict[int, Fate] = {}  # by request; a later crash hides the evidence, but changes no fate
        self._losses: dict[int, Answer] = {}  # the same

    @property
    def entries(self) -> list[StripEntry]:
        steps = (StripEntry(step.at, step) for step in self.activity.steps)
        moves = (StripEntry(own.at, own.move.text) for own in self._session.operator.records if own.accepted)
        return sorted((*steps, *moves), key=lambda entry: (entry.at, entry.takes_message))

    @property
    def latest(self) -> int:
        """The position of the last entry that has happened, or else of the first."""
        return max(0, bisect_right(self.entries, self._session.now, key=lambda entry: entry.at) - 1)

    def view(self, selected: int | None = None) -> StripView | None:
        if not (entries := self.entries):
            return None
        current = self.latest if selected is None else selected
        positions = range(max(0, current - REACH), min(len(entries), current + REACH + 1))
        cells = tuple(self._cell(entries, position) for position in positions)
        return StripView(cells, len(entries), current, is_selected=selected is not None)

    def fate_of(self, index: int) -> Fate:
        service = self._service_of(index)
        if sent := service.requests.sent.get(index):
            fate = find_fate(self._session, service, sent)
            if fate is Fate.SUPERSEDED:  # that says less than what was seen before
                self._fates.setdefault(index, fate)
            elif fate is not Fate.UNKNOWN:
                self._fates[index] = fate
        return self._fates.get(index, Fate.UNKNOWN)

    def _service_of(self, index: int) -> Service:
        product = self._session.level.requests[index].product
        return next(service for service in self._session.services if service.name == product)

    def _cell(self, entries: list[StripEntry], position: int) -> StripCell:
        entry, requests = entries[position], self._session.level.requests
        races = position > 0 and entry.at - entries[position - 1].at < TENTH_US
        cell = StripCell(position, entry.label, None, entry.at <= self._session.now, races)
        if (index := entry.request_index) is None:
            return cell
        request, service = requests[index], self._service_of(index)
        client = service.requests.senders.get(index) or service.requests.client_for(request).capitalize()
        label = f"{client}@{request.node} {describe_request(request)}"
        if request.product or request.key != requests[0].key:
            label += f" ({'.'.join(filter(None, (request.product, request.key)))})"
        return cell._replace(label=label, answer=self._answer(service, index))

    def _answer(self, service: Service, index: int) -> Answer:
        if (sent := service.requests.sent.get(index)) is None:
            return Answer("")
        answer, fate = current_answer(None, service, sent.operation), self.fate_of(index)
        if is_seen_lost(None, service, sent.operation):
            self._losses[index] = answer
        elif index in self._losses and not is_applied_anywhere(service, sent.operation):
            return self._losses[index]
        if fate is Fate.UNKNOWN:
            return answer
        harm = FailureMode.NONE if fate is Fate.TOOK_EFFECT else answer.harm
        return Answer(f"{answer.text} → {tr(f'experiment.fate-{fate}')}", harm)
