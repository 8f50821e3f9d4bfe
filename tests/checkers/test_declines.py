"""A failure whose error is the model's word for a decline is checked as that decline, in every format that has one."""

from __future__ import annotations

import json
import re

import pytest

from capgame.api.histories import check_history, read_history
from capgame.checkers.history.recorded import HistoryMetadata
from capgame.checkers.history.write import edn_lines, json_lines
from capgame.cli.app import run
from capgame.values.sequential import Bank, Tickets
from tests.checkers.random_service import Service
from tests.checkers.recording import Recording
from tests.support.object_histories import bank_question, member_question

PARAMETERS = {"tickets": {"seats": 1}, "bank": {"opening": 5}, "lock": {}}


def edn_line(process, type_, f, value, error):
    ending = f", :error :{error}" if error else ""
    return f"{{:process {process}, :type :{type_}, :f :{f}, :value {json.dumps(value)}{ending}}}"


def edn_string_line(process, type_, f, value, error):
    return edn_line(process, type_, f, value, error).replace(f":error :{error}", f':error "{error}"')


def json_line(process, type_, f, value, error):
    return json.dumps({"process": process, "type": type_, "f": f, "value": value, "error": error or None})


def log_line(process, type_, f, value, error):
    ending = f"\t:{error}" if error else ""
    return f"{process}\t:{type_}\t:{f}\t{json.dumps(value)}{ending}"


@pytest.fixture
def write(tmp_path):
    """Write steps that don't overlap. Each is (f, value) if it succeeded, or else (f, value, completion, error)."""

    def write_steps(steps, format_line=edn_line):
        lines = []
        for process, (f, value, *outcome) in enumerate(steps):
            completion, error = outcome or ("ok", "")
            lines.append(format_line(process, "invoke", f, value, ""))
            lines.append(format_line(process, completion, f, value, error))
        path = tmp_path / "history"
        path.write_text("\n".join(lines), encoding="utf-8")
        return path

    return write_steps


def verdict(history, model):
    return check_history(history, model, parameters=PARAMETERS[model]).verdict


@pytest.mark.parametrize("format_line", [edn_line, edn_string_line, json_line, log_line])
@pytest.mark.parametrize(
    ("model", "update", "decline", "is_true_after_update"),
    [
        ("tickets", ("reserve", 1), ("reserve", 2, "fail", "sold-out"), True),
        ("tickets", ("reserve", 1), ("cancel", 1, "fail", "absent"), False),
        ("bank", ("withdraw", 1), ("withdraw", 5, "fail", "insufficient"), True),
        ("bank", ("withdraw", 1), ("transfer", ["y", 5], "fail", "insufficient"), True),
        ("lock", ("acquire", 1), ("acquire", 2, "fail", "held"), True),
    ],
)
def test_a_decline_is_valid_only_while_it_is_true(write, format_line, model, update, decline, is_true_after_update):
    after = verdict(write([update, decline], format_line), model)
    before = verdict(write([decline, update], format_line), model)
    assert (after, before) == (("valid", "invalid") if is_true_after_update else ("invalid", "valid"))


@pytest.mark.parametrize(
    "failure",
    [
        ("reserve", 2, "fail", ""),
        ("reserve", 2, "fail", "timeout"),
        ("reserve", 2, "fail", "sold-out-here"),
        ("reserve", 2, "fail", "insufficient"),
        ("reserve", 2, "fail", "absent"),
        ("cancel", 2, "fail", "sold-out"),
        ("reserve", 2, "info", "sold-out"),
    ],
)
def test_any_other_failure_proves_nothing(write, failure):
    assert verdict(write([failure, ("reserve", 1)]), "tickets") == "valid"


def test_the_command_needs_the_number_of_seats_to_judge_a_sold_out(write, capsys):
    command = ["check", str(write([("reserve", 1), ("reserve", 2, "fail", "sold-out")])), "--model", "tickets"]
    assert run(command) == 3
    assert "--parameter seats=N" in capsys.readouterr().out
    assert run([*command, "--parameter", "seats=1"]) == 0
    assert run([*command, "--parameter", "seats=2"]) == 1
    assert "sold-out" in capsys.readouterr().out


def test_checking_leaves_the_history_as_it_was_read(write):
    history = read_history(write([("reserve", 1, "fail", "sold-out")]))
    assert verdict(history, "tickets") == "invalid"
    assert history.operations[0].no == ""


@pytest.mark.parametrize("export", [edn_lines, json_lines])
def test_a_refusal_in_an_exported_history_is_no_decline_whatever_its_reason(tmp_path, export):
    shift = Recording()
    refused = shift.begin("reserve", 1)
    shift.fail(refused)
    refused.why = "sold-out"
    shift.did("reserve", 2)
    path = tmp_path / "history"
    path.write_text("\n".join(export(shift.history, HistoryMetadata("tickets"))), encoding="utf-8")
    assert verdict(path, "tickets") == "valid"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("model", "spec", "question"),
    [
        ("bank", Bank(5), bank_question),
        ("tickets", Tickets(1), member_question("reserve", "cancel", "list", [5, 2, 3])),
    ],
)
def test_an_error_gets_the_verdict_of_the_field_no(tmp_path, model, spec, question):
    path = tmp_path / "history.edn"

    def verdict_of(text):
        path.write_text(text, encoding="utf-8")
        return verdict(path, model)

    decided_by_declines = 0
    for seed in range(150):
        service = Service(seed, spec, question)
        operations = service.run()
        if any(op.f == "balance" and isinstance(op.value, tuple) for op in operations):
            continue  # a lie of the wrong type is bad input
        exported = "\n".join(edn_lines(service.history))
        without_errors = re.sub(r", :error :[\w-]+", "", exported)
        expected = verdict_of(exported)
        assert verdict_of(without_errors.replace(":no ", ":error ")) == expected, seed
        decided_by_declines += verdict_of(re.sub(r", :no :[\w-]+", "", without_errors)) != expected
    assert decided_by_declines > 0
