"""`capgame check`: verdicts, exit codes and safe output."""

from __future__ import annotations

import io
import json
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from capgame.checkers import models
from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.budget import BudgetExhausted, CheckBudget
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.specs import model
from capgame.checkers.specs import model as specs_model
from capgame.checkers.specs.object_types import ANY_TYPE, REGISTER_TYPE
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.cli.app import run
from capgame.i18n import join_names, tr
from tests.support.quotes import QuotableText, is_not, quote

VALID = """
{:process 1, :type :invoke, :f :write, :value 5, :time 1000}
{:process 1, :type :ok, :f :write, :value 5, :time 2000}
{:process 2, :type :invoke, :f :read, :value nil, :time 3000}
{:process 2, :type :ok, :f :read, :value 5, :time 4000}
"""
STALE = VALID.replace(":ok, :f :read, :value 5", ":ok, :f :read, :value 0")


@pytest.fixture
def at(tmp_path: Path):
    def write(text: str, name: str = "h.edn") -> str:
        path = tmp_path / name
        path.write_text(text)
        return str(path)

    return write


def fake(monkeypatch, check_, *things):
    """Replace the register model with a stub checker."""
    model = specs_model.Model("register", "Register", "", "", "", check_, things)
    monkeypatch.setitem(specs_model.MODELS, "register", model)


def test_valid_history_exits_0(at, capsys) -> None:
    assert run(["check", at(VALID), "--model", "register"]) == 0
    output = capsys.readouterr()
    assert QuotableText(output.out).startswith(quote("check.headline-valid"))
    assert quote("check.headline-valid", count=2, model="register") in QuotableText(output.out)
    assert not output.err


def test_invalid_history_exits_1_and_describes_each_anomaly(at, capsys) -> None:
    path = at(STALE)
    assert run(["check", path, "--model", "register"]) == 1
    first, second, *_ = capsys.readouterr().out.splitlines()
    assert QuotableText(first).startswith(quote("check.headline-invalid"))
    assert QuotableText(first).endswith(quote("check.headline-invalid", count=2, model="register") + ": 1 stale-read")
    assert second.startswith("  " + tr("check.line", line=4))


def test_explanation_says_when_another_anomaly_of_the_same_kind_remains(at, capsys) -> None:
    refused = VALID.replace(":ok, :f :write", ":fail, :f :write")
    assert run(["check", at(refused), "--model", "register"]) == 1
    assert quote("check.without-same", kind="phantom-read") in QuotableText(capsys.readouterr().out)


def test_json_has_the_operations_as_data(at, capsys) -> None:
    path = at(STALE)
    assert run(["check", path, "--model", "register", "--json"]) == 1
    found = json.loads(capsys.readouterr().out)
    assert list(found)[:4] == ["format", "history", "model", "verdict"]
    assert (found["format"], found["history"], found["verdict"]) == ("capgame-check-1", path, "invalid")
    assert found["counts"] == {"stale-read": 1}
    read, *_ = found["anomalies"][0]["operations"]
    assert (read["id"], read["line"], read["process"], read["f"], read["value"], read["type"]) == (
        2,
        4,
        2,
        "read",
        0,
        "ok",
    )
    assert (read["at_us"], read["ended_us"], read["called"], read["returned"]) == (3, 4, 2, 3)


def test_exhausted_step_budget_exits_3_and_lists_decided_keys(at, capsys, monkeypatch) -> None:
    def spend(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
        with pytest.raises(BudgetExhausted):
            budget.step(1_001)
        return CheckResult(Verdict.UNKNOWN, (), tr("checkers.steps-spent"), ("k1",), ("k2",))

    fake(monkeypatch, spend)
    assert run(["check", at(VALID), "--model", "register", "--steps", "1000"]) == 3
    lines = capsys.readouterr().out.splitlines()
    assert QuotableText(lines[0]).startswith(quote("check.headline-unknown"))
    assert lines[1:4] == [
        "  " + tr("checkers.steps-spent"),
        "  " + tr("check.decided", names="k1"),
        "  " + tr("check.undecided", names="k2"),
    ]


def test_all_anomalies_are_counted_but_only_the_first_ten_are_listed(at, capsys, monkeypatch) -> None:
    anomalies = tuple(Anomaly(AnomalyKind.STALE_READ, 0, "k", (2,), (), f"number {n}") for n in range(5_000))
    fake(monkeypatch, lambda *_: CheckResult(Verdict.INVALID, anomalies))
    assert run(["check", at(VALID), "--model", "register"]) == 1
    lines = capsys.readouterr().out.splitlines()
    assert lines[0].endswith("5,000 stale-read")
    assert lines[11] == tr("check.more-anomalies", count=4990)
    assert lines[12:14] == ["", tr("check.first", sentence="number 0")]
    assert len(lines) < 30


def test_no_escape_sequence_of_a_history_reaches_the_terminal(at, capsys, monkeypatch) -> None:
    """Covers values, keys and operation names."""

    def shout(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
        op = recorded.operations[0]
        return CheckResult(
            Verdict.INVALID, (Anomaly(AnomalyKind.STALE_READ, 0, op.key, (1,), (), f"{op.value}"),), op.key, (op.key,)
        )

    fake(monkeypatch, shout)
    evil = r'{:process 1, :type :invoke, :f :write, :key "\u001b[31m", :value "\u001b]0;x\u0007 \u202e \ud800"}'
    assert run(["check", at(evil), "--model", "register"]) == 1
    output = capsys.readouterr().out
    assert run(["check", at(evil), "--model", "register", "--json"]) == 1
    assert "\x1b" not in output + capsys.readouterr().out
    assert "\u202e" not in output
    assert run(["check", at("{:process 1, :type :\x1b[31m"), "--model", "register"]) == 2
    assert "\x1b" not in capsys.readouterr().err


def test_workload_option_selects_its_model(at, capsys) -> None:
    assert run(["check", at(VALID), "--workload", "register"]) == 0
    assert quote("check.headline-valid", model="cas-register") in QuotableText(capsys.readouterr().out)


def test_every_workload_maps_to_an_existing_model() -> None:
    assert set(models.MODEL_ID_BY_WORKLOAD.values()) <= set(model.MODELS)


def test_history_can_be_read_from_stdin(capsys, monkeypatch) -> None:
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(VALID.encode())))
    assert run(["check", "-", "--model", "register"]) == 0
    assert QuotableText(capsys.readouterr().out).startswith(
        quote("check.headline-valid", source=quote("check.stdin"), count=2)
    )


def test_initial_option_sets_the_starting_value(at, capsys) -> None:
    """A read of nil may be a missing key or a missing result; `--initial nil` makes it count."""
    nil = STALE.replace(":ok, :f :read, :value 0", ":ok, :f :read, :value nil")
    assert run(["check", at(nil), "--model", "register"]) == 3
    assert quote("check.silent", count=1) in QuotableText(capsys.readouterr().out)
    assert run(["check", at(nil), "--model", "register", "--initial", "nil"]) == 1
    nine = "{:process 2, :type :invoke, :f :read, :value nil}{:process 2, :type :ok, :f :read, :value 9}"
    assert run(["check", at(nine), "--model", "register", "--initial", "9"]) == 0
    assert run(["check", at(nine), "--model", "register"]) == 1
    capsys.readouterr()


LEFT_OVER = """
{:process 1, :type :invoke, :f :read, :value ["b" nil], :index 0}
{:process 1, :type :ok, :f :read, :value ["b" 71], :index 1}
{:process 0, :type :invoke, :f :write, :value ["a" 1], :index 2}
{:process 0, :type :ok, :f :write, :value ["a" 1], :index 3}
"""


@pytest.mark.parametrize(
    ("words", "code", "expected"),
    [
        ([], 1, quote("judge.although", proof=quote("judge.unwritten", value=71, key="b"))),
        (["--initial", "unknown"], 0, quote("checkers.from-beginning", shown="b=71")),
        (["--initial", "b=71"], 0, quote("check.headline-valid", model="register")),
        (["--initial", "b=71", "--initial", "a=2"], 0, quote("check.headline-valid", model="register")),
        (
            ["--initial", "nil", "--initial", "b=70"],
            1,
            quote("judge.although", proof=quote("judge.unwritten", value=71, key="b")),
        ),
        (
            ["--initial", "c=71"],
            2,
            "--initial: " + is_not("c", "checkers.a-key") + " — " + quote("errors.choices", names="b, a", count=2),
        ),
        (["--initial", "b=1", "--initial", "b=2"], 2, "--initial: " + is_not("b=2", "check.only-initial", pair="b")),
        (["--initial", "1", "--initial", "2"], 2, "--initial: " + is_not("2", "cli.with-another")),
    ],
)
def test_initial_option_covers_a_store_that_was_not_empty(
    at, capsys, words: list[str], code: int, expected: str
) -> None:
    assert run(["check", at(LEFT_OVER), "--model", "register", *words]) == code
    output = capsys.readouterr()
    assert expected in QuotableText(output.out + output.err)


def test_stale_read_of_an_unknown_initial_value_is_detected(at, capsys) -> None:
    text = LEFT_OVER + "".join(
        f'{{:process 0, :type :{type_}, :f :{f}, :value ["b" {value}], :index {index}}}\n'
        for index, (type_, f, value) in enumerate(
            [("invoke", "write", 2), ("ok", "write", 2), ("invoke", "read", "nil"), ("ok", "read", 71)], 4
        )
    )
    assert run(["check", at(text), "--model", "register", "--initial", "unknown", "--json"]) == 1
    found = json.loads(capsys.readouterr().out)
    assert found["counts"] == {"stale-read": 1}
    assert found["anomalies"][0]["operations"][0]["value"] == 71


def test_parameters_reach_the_model(at, capsys, monkeypatch) -> None:
    got = {}

    def keep(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
        got.update(recorded.parameters)
        return CheckResult(Verdict.VALID)

    fake(monkeypatch, keep, replace(REGISTER_TYPE, parameters={"opening": ANY_TYPE, "tokens": ANY_TYPE}))
    words = ["--parameter", "opening=100", "--parameter", "tokens=true"]
    assert run(["check", at(VALID), "--model", "register", *words]) == 0
    assert got == {"opening": 100, "tokens": True}


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (
            ["--model", "registr"],
            "--model: "
            + is_not("registr", "check.a-model")
            + " — "
            + quote("errors.did-you-mean", names="register or…"),
        ),
        (
            [],
            "--model: " + quote("check.model-given") + " — " + quote("check.fitting"),
        ),
        (["--model", "register", "--workload", "bank"], "--workload: " + is_not("bank", "cli.with", other="--model")),
        (
            ["--workload", "ban"],
            "--workload: " + is_not("ban", "check.a-workload") + " — " + quote("errors.did-you-mean", names="bank"),
        ),
        (
            ["--model", "register", "--format", "edn"],
            "--format: "
            + is_not("edn", "formats.a-format")
            + " — "
            + quote("errors.choices", names="jepsen-edn…", count=5),
        ),
        (["--model", "register", "--steps", "many"], "--steps: " + is_not("many", "errors.a-number-between")),
        (["--model", "register", "--steps", "0"], "--steps: " + is_not("0", "errors.a-number-between")),
        (
            ["--model", "register", "--values", "k"],
            "--values: " + quote("errors.is-not", value="'k'", expected=join_names(("keyed", "plain"), "or")),
        ),
        (
            ["--model", "register", "--initial", "["],
            "--initial:1:2: EDN: " + quote("errors.is-not-at-all", expected=quote("formats.whole")),
        ),
        (["--model", "register", "--initial", "1 2"], "--initial: " + is_not("1 2", "check.one-value")),
        (
            ["--model", "register", "--parameter", "seats"],
            "--parameter: " + quote("errors.is-not", value="'seats'", expected="KEY=VALUE"),
        ),
        (
            ["--model", "bank", "--parameter", "openning=9"],
            is_not("openning", "check.a-parameter", id="bank") + " — " + quote("errors.did-you-mean", names="opening"),
        ),
        (
            ["--model", "register", "--parameter", "opening=9"],
            is_not("opening", "check.a-parameter", id="register") + " — " + quote("check.no-parameters"),
        ),
    ],
)
def test_bad_options_exit_2(at, capsys, words: list[str], expected: str) -> None:
    assert run(["check", at(VALID), *words]) == 2
    assert expected in QuotableText(capsys.readouterr().err)


def test_unsupported_history_error_lists_its_operations(at, capsys) -> None:
    text = VALID.replace(":write", ":launch").replace(":read", ":land")
    assert run(["check", at(text)]) == 2
    assert "history: " + is_not("launch and land", "check.judged-by-any") + " — " + quote(
        "check.models-advice"
    ) in QuotableText(capsys.readouterr().err)


def test_missing_file_exits_2(tmp_path, capsys) -> None:
    assert run(["check", str(tmp_path / "none"), "--model", "register"]) == 2
    assert quote("errors.is-not", expected=quote("errors.a-readable-file")) + " — No such file" in QuotableText(
        capsys.readouterr().err
    )
    assert run(["check", str(tmp_path), "--model", "register"]) == 2
    assert quote("errors.is-not", expected=quote("formats.a-report")) in QuotableText(capsys.readouterr().err)


def test_parse_error_gives_line_and_column(at, capsys) -> None:
    path = at(VALID + "{:process 1, :type :start, :f :read}")
    assert run(["check", path, "--model", "register"]) == 2
    assert f"{path}:6:20: :type: " + is_not(":start", "formats.a-type") in QuotableText(capsys.readouterr().err)


def test_history_exported_by_run_can_be_checked(tmp_path, capsys) -> None:
    for form in ("edn", "jsonl"):
        path = str(tmp_path / f"run.{form}")
        assert run(["run", "first-cut", "--strategy", "raft", "--until", "2s", "--history", path]) == 0
        assert run(["check", path, "--model", "register"]) == 0
        assert run(["check", path]) == 0
    output = QuotableText(capsys.readouterr().out)
    assert (
        output.count(quote("check.headline-valid", model="register"))
        == output.count(quote("check.headline-valid", model="cas-register"))
        == 2
    )


@pytest.mark.parametrize("model", ["counter", "pn-counter"])
def test_counter_starts_at_the_initial_option(at, capsys, model: str) -> None:
    path = at(
        "{:process 0, :type :invoke, :f :add, :value 3} {:process 0, :type :ok, :f :add, :value 3}"
        "{:process 0, :type :invoke, :f :read, :value nil} {:process 0, :type :ok, :f :read, :value 13}"
    )
    assert run(["check", path, "--model", model]) == 1
    assert run(["check", path, "--model", model, "--initial", "10"]) == 0
    assert run(["check", path, "--model", model, "--initial", '"ten"']) == 2
    assert quote("errors.is-not", expected=quote("check.a-first-count")) in QuotableText(capsys.readouterr().err)


def test_initial_option_is_rejected_for_a_model_that_starts_empty(at, capsys) -> None:
    path = at("{:process 0, :type :invoke, :f :txn, :value [[:append 1 2]]}")
    assert run(["check", path, "--model", "list-append", "--initial", "[1]"]) == 2
    assert quote("check.begins-empty") in QuotableText(capsys.readouterr().err)


def test_read_of_an_unwritten_value_suggests_the_initial_option(at, capsys) -> None:
    path = at("{:process 0, :type :invoke, :f :read, :value nil} {:process 0, :type :ok, :f :read, :value 5}")
    assert run(["check", path, "--model", "register"]) == 1
    assert quote("check.not-empty") in QuotableText(capsys.readouterr().out)
