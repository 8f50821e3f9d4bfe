"""`capgame check` in CI: several files, JUnit, JSON, and the assumptions behind a verdict."""

from __future__ import annotations

import json
from pathlib import Path
from xml.etree import ElementTree

import pytest

from capgame.checkers.models import MODELS
from capgame.cli.app import run
from capgame.i18n import tr
from tests.support.quotes import QuotableText, quote

VALID = "0 :invoke :write 5\n0 :ok :write 5\n1 :invoke :read nil\n1 :ok :read 5\n"
INVALID = VALID.replace(":ok :read 5", ":ok :read 7")
EMPTY = ":nemesis :info :start nil\n"
LATE = (
    "0 :invoke :add 1\n0 :ok :add 1\n1 :invoke :read nil\n1 :ok :read []\n1 :invoke :read nil\n1 :ok :read [1]\n"
)  # fmt: skip


@pytest.fixture
def files(tmp_path: Path):
    def write(*texts: str) -> list[str]:
        paths = [tmp_path / f"{number}.txt" for number in range(len(texts))]
        for path, text in zip(paths, texts, strict=True):
            path.write_text(text)
        return list(map(str, paths))

    return write


@pytest.mark.parametrize(
    ("texts", "code"),
    [((VALID, VALID), 0), ((VALID, INVALID, EMPTY), 1), ((VALID, EMPTY), 2), ((VALID, "hello"), 2)],
)
def test_exit_code_is_the_worst_of_all_files(files, capsys, texts, code) -> None:
    assert run(["check", *files(*texts), "--model", "register"]) == code
    output = capsys.readouterr().out.splitlines()
    assert len(output) == len(texts) + 1
    assert QuotableText(output[0]).startswith(quote("check.headline-valid"))
    assert output[-1] == quote("check.histories", count=len(texts))


def test_summary_line_gives_the_anomaly_and_its_line(files, capsys) -> None:
    run(["check", *files(INVALID, EMPTY), "--model", "register"])
    wrong, refused, total = capsys.readouterr().out.splitlines()
    assert " register: 1 phantom-read — " + tr("check.line", line=3) + quote(
        "judge.read", who=tr("judge.process", number=1), value=7
    ) in QuotableText(wrong)
    assert QuotableText(refused).startswith(quote("cli.refused"))
    assert quote("checkers.no-clients") in QuotableText(refused)
    assert total == tr(
        "check.histories",
        count=2,
        total=tr("check.total-refused", count=1) + ", " + tr("check.total-invalid", count=1),
    )


def test_every_rejected_file_is_named(files, capsys) -> None:
    """Also when the cause is an option and not the file."""
    names = files(VALID, EMPTY)
    assert run(["check", *names, "nowhere.edn"]) == 2
    for name, line in zip([*names, "nowhere.edn"], capsys.readouterr().out.splitlines(), strict=False):
        assert line == quote("cli.refused", why=f"{name}: …")


def test_several_files_give_one_json_document(files, capsys) -> None:
    names = files(VALID, INVALID, EMPTY)
    assert run(["check", *names, "--model", "register", "--json"]) == 1
    found = json.loads(capsys.readouterr().out)
    assert found["counts"] == {"valid": 1, "invalid": 1, "refused": 1, "unknown": 0}
    assert [(it["history"], it["verdict"]) for it in found["histories"]] == list(
        zip(names, ["valid", "invalid", "refused"], strict=True)
    )


def test_junit_has_a_case_for_each_history(files, tmp_path, capsys) -> None:
    evil = INVALID.replace("7", r'"\u0007<\u001b"')
    names = files(VALID, evil, EMPTY)
    assert run(["check", *names, "--model", "register", "--junit", str(tmp_path / "junit.xml")]) == 1
    suite = ElementTree.parse(tmp_path / "junit.xml").getroot()[0]
    assert (suite.get("tests"), suite.get("failures"), suite.get("errors")) == ("3", "1", "1")
    assert [[child.tag for child in case] for case in suite] == [["system-out"], ["failure"], ["error"]]
    assert [case.get("name") for case in suite] == names


def test_junit_is_written_for_a_file_that_is_refused(files, tmp_path, capsys) -> None:
    assert run(["check", *files(EMPTY), "--model", "register", "--junit", str(tmp_path / "junit.xml")]) == 2
    assert quote("checkers.no-clients") in QuotableText(capsys.readouterr().err)
    assert '<error type="refused"' in (tmp_path / "junit.xml").read_text()


@pytest.mark.parametrize(
    ("text", "words", "expected"),
    [
        (LATE, ["--model", "set"], quote("checkers.late-reads", able="set-full or durability")),
        (
            "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :cas [1 2]\n0 :fail :cas [1 2]\n",
            ["--model", "cas-register"],
            quote("checkers.cas-did-nothing", verdict=tr("pages.verdict-invalid")),
        ),
        (
            "0 :invoke :read nil\n0 :ok :read 0\n",
            ["--model", "register"],
            quote("checkers.other-beginning", taken="nil", spelt=0, verdict=tr("pages.verdict-valid"))
            + ": --initial 0",
        ),
        (
            VALID.replace(":read 5", ':read "5"'),
            ["--model", "register"],
            quote("checkers.look-alike", value='…"5"', written="… 5", where=tr("checkers.in-line", line=1)),
        ),
    ],
)
def test_assumptions_behind_a_verdict_are_printed(files, capsys, text, words, expected) -> None:
    run(["check", *files(text), *words])
    assert expected in QuotableText(capsys.readouterr().out)
    run(["check", *files(text), *words, "--initial", "0", "--failed-cas", "nothing"])
    assert "if " not in capsys.readouterr().out


def test_exhausted_budget_suggests_more_steps(files, capsys) -> None:
    text = "".join(f"{n} :invoke :cas [{n % 3} {n % 2}]\n" for n in range(20)) + "0 :ok :cas [0 0]\n"
    assert run(["check", *files(text), "--model", "cas-register", "--steps", "1"]) == 3
    assert tr("check.may-decide", more="--steps 10") in capsys.readouterr().out


def test_every_model_is_listed_by_the_command_and_in_the_manual(capsys) -> None:
    assert run(["check", "--models"]) == 0
    rows = capsys.readouterr().out
    manual = (Path(__file__).parents[2] / "docs" / "models.md").read_text()
    for model in MODELS:
        assert f"\n{model} " in rows, model
        assert f"| `{model}` |" in manual
