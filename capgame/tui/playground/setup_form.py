"""The playground's form for all but the cluster's shape: the strategy, its knobs, the workload and the traffic."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from capgame.errors import BadInput
from capgame.i18n import tr, tr_lazy
from capgame.levels.loader import load_text
from capgame.playground.cleanup import UNNAMED_LEVEL_ID, describe_first_problem
from capgame.playground.cluster_form import (
    FORM_DEFAULTS,
    apply_form,
    initial_knob_texts,
    preserves_updates,
    supported_workloads,
)
from capgame.render.canvas import ClickTarget
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.lock import LockWorkload
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Count, find_capped_counts
from capgame.tui.playground.form import FormRow
from capgame.views.wording.models import describe_model

SETUP_CHOICES = {
    "apart": ("10ms", "40ms", "80ms", "150ms", "300ms"),
    "customers": ("0/s", "5/s", "10/s", "20/s", "40/s", "80/s"),
    "length": ("30s", "45s", "1m", "1m30s", "2m", "3m", "5m"),
}
SETUP_PANEL_ROWS = 16  # no click on the map answers this long form, so it may cover the map
_DIGITS = tuple("123456789")
_WORKLOAD_ROWS = ("workload", "model")
SETUP_HELP = {
    "customers": tr_lazy("sandbox.customers-help"),
    "apart": tr_lazy("sandbox.apart-help"),
    "night": tr_lazy("sandbox.night-help"),
    "length": tr_lazy("sandbox.length-help"),
}


KnobsByStrategy = Mapping[str, Mapping[str, str]]


class SetupForm:
    """Changes the level in `text`. `initial_answers` describe it as it is now.

    A strategy that is chosen again gets back its knobs: those it last had in this form, or else in `earlier_knobs`.
    The workload and the model come back too, after a strategy that could not serve them.
    `strategy` is the one that the form opens on, if that is not the level's.
    """

    def __init__(
        self, text: str, initial_answers: Mapping[str, str], *, title: str, does: str,
        earlier_knobs: KnobsByStrategy | None = None, strategy: str = "",
    ) -> None:  # fmt: skip
        self.title, self.submit_label = title, does
        self._text, self._initial_answers = text, initial_answers
        self._cluster = load_text(text, UNNAMED_LEVEL_ID).cluster
        self._nodes = [node for node in self._cluster.nodes if node not in self._cluster.resource]
        self._wanted = {name: initial_answers[name] for name in _WORKLOAD_ROWS}  # as the player last chose them
        self._knobs = dict(earlier_knobs or {})
        self._strategy = strategy or initial_answers["strategy"]  # the one whose knobs are on show

    def rows(self, answers: Mapping[str, str]) -> tuple[FormRow, ...]:
        name = answers.get("strategy", FORM_DEFAULTS["strategy"])
        kinds = supported_workloads(name)
        kind = answers.get("workload", kinds[0])
        warning = "" if preserves_updates(name, kind) else tr("sandbox.not-for", name=name) + " "
        workload_help = tr("sandbox.workload-help", loses=warning, kind=_describe_wrong_answers(kind))
        models = WORKLOADS[kind].models
        model_help = describe_model(answers.get("model", models[0]))
        able = _strategies_for(self._initial_answers["workload"])  # the others would cost the requests, so they go last
        return (
            self._strategy_row(answers, tuple(dict.fromkeys((*able, *STRATEGIES)))),
            *self._knob_rows(answers, name, kind),
            FormRow("workload", workload_help, kinds[0], kinds, choices_only=True),
            FormRow("model", model_help, models[0], models, choices_only=True, label=tr("playground.judged-by")),
            *self._scenario_rows(),
        )

    def _scenario_rows(self) -> Iterator[FormRow]:
        for name, description in SETUP_HELP.items():
            if name != "apart" or len(self._cluster.regions) > 1:
                yield FormRow(name, description, FORM_DEFAULTS[name], SETUP_CHOICES.get(name, ()))

    def _strategy_row(self, answers: Mapping[str, str], choices: tuple[str, ...]) -> FormRow:
        name = answers.get("strategy", FORM_DEFAULTS["strategy"])
        strategy = STRATEGIES[name]
        description = tr(
            "sandbox.strategy-help", promises=strategy.promised(answers), fails=strategy.describe_failures(answers)
        )
        return FormRow("strategy", description, name, choices, choices_only=True)

    def _knob_rows(self, answers: Mapping[str, str], name: str, workload: str) -> Iterator[FormRow]:
        defaults = initial_knob_texts(name, self._nodes[0])
        for row_name, default in defaults.items():
            knob = STRATEGIES[name].knobs[row_name]
            if knob.needs in ("", "monitor") or (
                knob.needs == "locks" and workload == LockWorkload.id
            ):  # else it has no effect
                cap = {**defaults, **answers}.get(knob.at_most) if isinstance(knob, Count) else None
                if isinstance(knob, Count) and cap in _DIGITS:
                    knob = replace(knob, high=max(knob.low, min(knob.high, int(cap))))
                description = tr("sandbox.knob-help", help=knob.help, takes=knob.takes)
                yield FormRow(row_name, description, default, knob.steps(self._nodes))

    def reset_dependents(self, answers: dict[str, str], name: str) -> dict[str, str]:
        """A new workload brings its own model. A new strategy brings its own knobs, and a workload only if it must."""
        if name == "workload":
            answers = {row_name: text for row_name, text in answers.items() if row_name != "model"}
        if name in _WORKLOAD_ROWS:
            kind = answers.get("workload", supported_workloads(self._strategy)[0])
            self._wanted = {"workload": kind, "model": answers.get("model", WORKLOADS[kind].models[0])}
        if name != "strategy":
            return answers
        self._knobs[self._strategy] = {row: text for row, text in answers.items() if row not in FORM_DEFAULTS}
        self._strategy = answers["strategy"]
        kept = {row_name: text for row_name, text in answers.items() if row_name in FORM_DEFAULTS} | self._wanted
        kinds = supported_workloads(self._strategy)
        if kept.get("workload") not in kinds:
            kept.pop("workload", None)
            if kept.get("model") not in WORKLOADS[kinds[0]].models:
                kept.pop("model", None)
        return kept | dict(self._knobs.get(self._strategy, {}))

    def updated_text(self, answers: Mapping[str, str]) -> str:
        return apply_form(self._text, self._initial_answers, answers)

    def validate(self, answers: Mapping[str, str]) -> str:
        try:
            offer = load_text(self.updated_text(answers), UNNAMED_LEVEL_ID).offers[0]
        except BadInput as error:
            return describe_first_problem(error)
        for problem in find_capped_counts(STRATEGIES[offer.strategy].knobs, dict(offer.presets)):
            return str(replace(problem, advice=tr("unused.capped-advice")))
        return ""

    def answer_for_click(self, answers: Mapping[str, str], target: ClickTarget) -> tuple[str, str] | None:  # noqa: ARG002 (nothing is under it)
        return None


class StrategyForm(SetupForm):
    """Asks for a point to pin in the comparison: a strategy that can serve the present workload, and its knobs."""

    def rows(self, answers: Mapping[str, str]) -> tuple[FormRow, ...]:
        workload = self._initial_answers["workload"]
        able = _strategies_for(workload)
        return self._strategy_row(answers, able), *self._knob_rows(answers, answers["strategy"], workload)


def _strategies_for(workload: str) -> tuple[str, ...]:
    return tuple(name for name in STRATEGIES if workload in supported_workloads(name))


def _describe_wrong_answers(kind: str) -> str:
    """Describe the workload's wrong answers without referring to a consistency model."""
    return WORKLOADS[kind].wrong_in_brief or WORKLOADS[kind].wrong
