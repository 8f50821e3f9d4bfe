"""The playground's forms, narrowed to what a backend supports and to a clock that keeps running."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from capgame.errors import BadInput, Problem
from capgame.game.config import RunConfig
from capgame.game.real import check_supported, find_backend
from capgame.i18n import tr, tr_lazy
from capgame.levels.level import has_traffic
from capgame.playground.cluster_form import apply_form, form_from_level
from capgame.playground.state import PlaygroundState, only_adds_future_events
from capgame.render.canvas import ClickTarget
from capgame.sim.nemesis.kinds import FAULTS
from capgame.tui.playground.fault_form import FaultForm
from capgame.tui.playground.form import FormRow
from capgame.tui.playground.request_form import RequestForm
from capgame.tui.playground.setup_form import SETUP_HELP, SetupForm
from capgame.values.sequential import CAS
from capgame.values.units import TENTH_US, format_duration

if TYPE_CHECKING:
    from capgame.game.real.session import RealSession

NOW_LABEL = tr_lazy("servers.now")
LEAD_US = 3 * TENTH_US  # "now" is this far ahead, so that loading the changed level does not make the event late
FIRST_MANUAL_VALUE = 100_001  # the traffic counts up from 1 while the form is open, and values must be unique


class ClusterForm(SetupForm):
    """Changes the settings of the level in `text`. The backend determines the strategy, and few workloads suit it."""

    def __init__(self, text: str, backend: str) -> None:
        self.initial_answers = form_from_level(PlaygroundState(text).level)
        title = tr("servers.title-on", title=tr("sandbox.title"), server=backend)
        super().__init__(text, self.initial_answers, title=title, does=tr("servers.start-servers"))
        self._backend = find_backend(backend)

    def rows(self, answers: Mapping[str, str]) -> tuple[FormRow, ...]:
        knobs = self._backend.knobs
        rows = (
            row
            for row in super().rows({**self.initial_answers, **answers})
            if row.name in {*SETUP_HELP, "model", *knobs}
        )
        return tuple(_with_choices(row, knobs[row.name]) if knobs.get(row.name) else row for row in rows)

    def validate(self, answers: Mapping[str, str]) -> str:
        try:
            self.config(answers)
        except BadInput as error:
            return super().validate({**self.initial_answers, **answers}) or str(error.problems[0])
        return ""

    def config(self, answers: Mapping[str, str]) -> RunConfig:
        """Return the run with these answers. Raises BadInput."""
        text = apply_form(self._text, self.initial_answers, {**self.initial_answers, **answers})
        config = PlaygroundState(text).config
        check_supported(config, self._backend.name)
        return config


class EventForm:
    """Wraps the form for a fault or a request, to add it to a running session."""

    def __init__(self, form: FaultForm | RequestForm, session: RealSession) -> None:
        self.title, self.submit_label = form.title, form.submit_label
        self.reset_dependents = form.reset_dependents
        self._form, self._session = form, session
        self._has_traffic = has_traffic(session.level)

    def rows(self, answers: Mapping[str, str]) -> tuple[FormRow, ...]:
        kind = answers.get("fault", "cut")
        unsupported = {option.name for option in FAULTS[kind].options} - {*self._session.backend.faults[kind]}
        return tuple(self._narrow(row) for row in self._form.rows(answers) if row.name not in unsupported)

    def _narrow(self, row: FormRow) -> FormRow:
        session = self._session
        match row.name:
            case "at":
                return FormRow("at", tr("servers.at-help"), NOW_LABEL)
            case "fault":
                return _with_choices(row, tuple(session.backend.faults))
            case "disk":
                return _with_choices(row, session.backend.disk_fates)
            case "op" if not session.judge.workload.expects(CAS):  # the run's checker cannot be exchanged
                return _with_choices(row, tuple(name for name in row.choices if name != CAS))
            case "value" if self._has_traffic and row.default.isdigit():
                return row._replace(default=str(FIRST_MANUAL_VALUE + len(session.level.requests)))
        return row

    def answer_for_click(self, answers: Mapping[str, str], target: ClickTarget) -> tuple[str, str] | None:
        return self._form.answer_for_click(answers, target)

    def validate(self, answers: Mapping[str, str]) -> str:
        try:
            self.config(answers)
        except BadInput as error:
            return self._form.validate(self._complete(answers)) or str(error.problems[0])
        return ""

    def config(self, answers: Mapping[str, str]) -> RunConfig:
        """Return the run with the event added. Raises BadInput if the session cannot take it now."""
        session = self._session
        answers = self._complete(answers)
        config = PlaygroundState(self._form.updated_text(answers)).config
        if session.timeline.closed or session.now >= session.duration:
            raise BadInput(Problem("at", "", tr("game.shift-over"), missing=True))
        if not only_adds_future_events(session.simulated_config, config, session.now):
            raise BadInput(Problem("at", answers["at"], tr("requests.still-to-come", now=format_duration(session.now))))
        if problem := session.why_not_extendable(config):
            raise BadInput(problem)
        return config

    def _complete(self, answers: Mapping[str, str]) -> dict[str, str]:
        """Add the defaults of the hidden rows, and replace "now" by a time."""
        complete = {row.name: row.default for row in self._form.rows(answers)} | dict(answers)
        if complete["at"] in (NOW_LABEL, str(NOW_LABEL), "now"):
            complete["at"] = format_duration(time_for_now(self._session))
        return complete


def time_for_now(session: RealSession) -> int:
    return session.now // TENTH_US * TENTH_US + LEAD_US


def _with_choices(row: FormRow, choices: tuple[str, ...]) -> FormRow:
    default = row.default if row.default in choices else choices[0]
    return row._replace(default=default, choices=choices, choices_only=True)
