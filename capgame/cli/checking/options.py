"""Parses and validates the options of `capgame check` into a `CheckPlan`."""

from __future__ import annotations

import argparse
import io
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from capgame.api.histories import find_model, model_for_workload, model_read_options, validate_parameters
from capgame.checkers.history.edn import EdnReader
from capgame.checkers.history.operation import FALSE, TRUE, EdnLiteral
from capgame.checkers.history.read import DEFAULT_INITIAL, validate_format_name
from capgame.checkers.history.source import HistorySource
from capgame.checkers.models import MODELS
from capgame.checkers.registers.initial_state import InitialValueOptions
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.value_types import is_number
from capgame.cli import arguments
from capgame.cli.arguments import CliArgument
from capgame.cli.checking.workers import HistoryInput
from capgame.errors import BadInput, Problem
from capgame.i18n import join_names, tr, tr_lazy

STDIN = "-"
MAX_STEPS = 10**12
VALUES = CliArgument("--values", tr_lazy("usage.check-values"), "V")
INITIAL = CliArgument("--initial", tr_lazy("usage.check-initial"), "V", repeatable=True)
FAILED_CAS = CliArgument("--failed-cas", tr_lazy("usage.check-failed-cas"), "WHAT")
INTERPRETATION_ARGUMENTS = (VALUES, INITIAL, FAILED_CAS)  # each resolves an ambiguity that can change the verdict
UNKNOWN_INITIAL = EdnLiteral("unknown")  # `--initial unknown`
KEY_ASSIGNMENT = re.compile(r'([^="\[{(]+)=(.+)', re.DOTALL)
VALUES_CHOICES = {None: None, "keyed": True, "plain": False}
FAILED_CAS_CHOICES = {None: None, "differs": True, "nothing": False}
ORDER_CHOICES = {None: False, "lines": True}


@dataclass(frozen=True, slots=True)
class CheckPlan:
    """The validated options of one command. It can be sent to a worker process, which a `Model` cannot."""

    options: argparse.Namespace
    model_id: str | None  # None leaves the model to each history
    parameters: dict[str, Any]
    read_options: dict[str, Any]  # keyword arguments of `read_history`
    history_count: int

    @property
    def model(self) -> Model | None:
        return None if self.model_id is None else MODELS[self.model_id]

    @property
    def explains(self) -> bool:
        """Whether an explanation would be shown: several histories get just a line each, except in JSON and JUnit."""
        options = self.options
        return not options.verdict_only and (self.history_count == 1 or options.json or options.junit is not None)


def build_plan(options: argparse.Namespace, histories: Sequence[HistoryInput]) -> CheckPlan:
    """Validate the options before any history is read. Raises BadInput."""
    if not histories:
        raise BadInput(Problem("HISTORY", "", tr("cli.given"), tr("check.see-help"), missing=True))
    model = _requested_model(options)
    parameters = dict(_parse_parameter(pair) for pair in options.parameter)
    if model is not None:
        validate_parameters(model, parameters)
    parse_steps(options.steps)
    without_paths = argparse.Namespace(**{**vars(options), "history": ()})  # a plan is pickled once per history
    return CheckPlan(without_paths, model_id_of(model), parameters, _read_options(options, model), len(histories))


def model_id_of(model: Model | None) -> str | None:
    return None if model is None else model.id


def _requested_model(options: argparse.Namespace) -> Model | None:
    """Return the model that `--model` or `--workload` names, or None to infer it from each history."""
    if options.model is not None and options.workload is not None:
        expected = tr("cli.with", other="--model")
        raise BadInput(Problem("--workload", options.workload, expected, tr("cli.leave-one-out")))
    if options.workload is not None:
        return model_for_workload(options.workload, "--workload")
    return None if options.model is None else find_model(options.model)


def parse_steps(text: str | None) -> int | None:
    return arguments.parse_count("--steps", text, None, MAX_STEPS)


def _parse_operation_names(pairs: Sequence[str]) -> dict[str, str]:
    names: dict[str, str] = {}
    for pair in pairs:
        op, name = _parse_operation_name(pair)
        if names.setdefault(op, name) != name:
            raise BadInput(Problem("--operation", pair, tr("check.only-initial", pair=op), tr("cli.leave-one-out")))
    return names


def _parse_operation_name(pair: str) -> tuple[str, str]:
    op, equals, name = (part.removeprefix(":") for part in pair.partition("="))
    if not equals or not op or not name:
        raise BadInput(Problem("--operation", pair, "OP=NAME", tr("check.operation-advice")))
    return op.lower(), name


def _parse_parameter(pair: str) -> tuple[str, Any]:
    name, equals, text = pair.partition("=")
    if not equals or not name:
        raise BadInput(Problem("--parameter", pair, "KEY=VALUE", tr("check.parameter-advice")))
    value = _parse_edn_value("--parameter", text)
    return name, {TRUE: True, FALSE: False}.get(value, value)


def validate_initial(model: Model, values: Sequence[str]) -> None:
    """Raise BadInput for an `--initial` value that the model cannot use."""
    if values and model.begins is InitialValueSpec.EMPTY:
        raise BadInput(Problem("--initial", values[-1], tr("check.begins-empty", id=model.id), tr("cli.leave-out")))
    if values and model.begins is InitialValueSpec.NUMBER and not is_number(parse_initial(values)[0]):
        raise BadInput(Problem("--initial", values[-1], tr("check.a-first-count"), tr("check.first-count-advice")))


def _parse_edn_value(option: str, text: str) -> Any:
    """Parse exactly one EDN value. Strings need their quotes."""
    reader = EdnReader(HistorySource(io.BytesIO(text.encode("utf-8", "surrogateescape")), option))
    value = reader.form()
    if reader.peek():
        raise BadInput(Problem(option, text, tr("check.one-value"), tr("check.quotes-advice")))
    return value


def _read_options(options: argparse.Namespace, model: Model | None) -> dict[str, Any]:
    """Return the keyword arguments of `read_history`."""
    initial, _ = parse_initial(options.initial)
    return {
        "format_": None if options.format is None else validate_format_name(options.format),
        "keyed": _parse_choice(VALUES_CHOICES, "--values", options.values),
        "differs": _parse_choice(FAILED_CAS_CHOICES, "--failed-cas", options.failed_cas),
        "operations": _parse_operation_names(options.operation),
        "by_lines": bool(_parse_choice(ORDER_CHOICES, "--order", options.order)),
        **model_read_options(model, initial),
    }


def parse_initial(values: Sequence[str]) -> tuple[Any, InitialValueOptions | None]:
    """Parse `--initial` into the value that all keys start with, and any per-key or `unknown` settings."""
    for_all_keys: list[Any] = []
    by_key: dict[str, Any] = {}
    for text in values:
        pair = KEY_ASSIGNMENT.fullmatch(text)
        if pair is None:
            for_all_keys.append(_parse_edn_value("--initial", text))
        elif pair[1] in by_key:
            expected = tr("check.only-initial", pair=pair[1])
            raise BadInput(Problem("--initial", text, expected, tr("cli.leave-one-out")))
        else:
            by_key[pair[1]] = _parse_edn_value("--initial", pair[2])
    if len(for_all_keys) > 1:
        raise BadInput(Problem("--initial", values[-1], tr("cli.with-another"), tr("check.initial-advice")))
    unknown = for_all_keys == [UNKNOWN_INITIAL]
    initial = DEFAULT_INITIAL if unknown or not for_all_keys else for_all_keys[0]
    return initial, (InitialValueOptions(by_key, unknown) if by_key or unknown else None)


def _parse_choice(choices: Mapping[str | None, bool | None], option: str, word: str | None) -> bool | None:
    if word not in choices:
        raise BadInput(Problem(option, word or "", join_names([choice for choice in choices if choice], "or")))
    return choices[word]
