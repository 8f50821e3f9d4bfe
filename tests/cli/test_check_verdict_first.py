"""`capgame check` prints a verdict before it explains it, and explains only what it shows."""

from __future__ import annotations

import json

import pytest

from capgame.checkers.search import linearizability
from capgame.cli.app import run
from capgame.cli.checking import pipeline
from tests.checkers.kv_histories import kv_history
from tests.support.command import capgame

VALID = "0 :invoke :write 5\n0 :ok :write 5\n1 :invoke :read nil\n1 :ok :read 5\n"
INVALID = VALID + "0 :invoke :cas [5 6]\n0 :ok :cas [5 6]\n" + "1 :invoke :read nil\n1 :ok :read 5\n"
TWICE = INVALID + "1 :invoke :read nil\n1 :ok :read 5\n"


@pytest.fixture
def paths(tmp_path):
    for name, text in (("a", INVALID), ("b", VALID), ("c", TWICE), ("d", "nonsense")):
        (tmp_path / name).write_text(text)
    return [str(tmp_path / name) for name in "abcd"]


def spy(monkeypatch, capsys, name, module=pipeline):
    """Return a list that gets what was printed before each call of a function."""
    printed, original = [], getattr(module, name)

    def function(*arguments, **named):
        printed.append(capsys.readouterr().out)
        return original(*arguments, **named)

    monkeypatch.setattr(module, name, function)
    return printed


@pytest.mark.parametrize("index", [0, 2])
def test_the_verdict_is_printed_before_the_explanation_is_computed(paths, index, monkeypatch, capsys) -> None:
    run(["check", paths[index], "--model", "cas-register"])
    whole = capsys.readouterr().out
    printed = spy(monkeypatch, capsys, "explain_first_anomaly")
    run(["check", paths[index], "--model", "cas-register"])
    assert printed[0].startswith("invalid")
    assert printed[0] + capsys.readouterr().out == whole
    assert whole.count("invalid: ") == 1


def test_the_verdict_is_printed_before_the_anomalies_are_searched(paths, monkeypatch, capsys) -> None:
    printed = spy(monkeypatch, capsys, "_AnomalyCollector", linearizability)
    run(["check", paths[0], "--model", "cas-register"])
    assert printed[0].startswith("invalid")


@pytest.mark.parametrize(("stale", "code"), [(0, 0), (0.02, 1)])
def test_fifty_clients_with_puts_are_decided_in_few_steps(stale, code, tmp_path) -> None:
    (tmp_path / "kv").write_text(kv_history(0, operations=1_000, stale=stale))
    assert run(["check", str(tmp_path / "kv"), "--model", "append-kv", "--steps", "200000"]) == code


def test_each_line_is_printed_before_the_next_history_is_read(paths, monkeypatch, capsys) -> None:
    printed = spy(monkeypatch, capsys, "read_history")
    run(["check", *paths[:3], "--model", "cas-register", "--jobs", "1"])
    assert [text.partition(":")[0] for text in printed] == ["", "invalid", "valid"]


@pytest.mark.parametrize(
    ("count", "options", "explained"), [(3, [], 0), (1, ["--verdict-only"], 0), (3, ["--json"], 3)]
)
def test_only_what_is_shown_is_explained(paths, count, options, explained, monkeypatch, capsys) -> None:
    printed = spy(monkeypatch, capsys, "explain_first_anomaly")
    assert run(["check", *paths[:count], "--model", "cas-register", "--jobs", "1", *options]) == 1
    assert len(printed) == explained


def test_verdict_only_is_one_line_and_keeps_the_keys_of_the_json(paths) -> None:
    words = ["check", paths[0], "--model", "cas-register"]
    assert len(capgame(*words, "--verdict-only").stdout.splitlines()) == 1
    short, full = (json.loads(capgame(*words, "--json", *more).stdout) for more in (["--verdict-only"], []))
    assert (list(short), short["verdict"], short["explanation"]) == (list(full), "invalid", None)


@pytest.mark.parametrize("options", [[], ["--json"]])
def test_worker_processes_give_the_same_output(paths, options) -> None:
    words = ["check", *paths, "--model", "cas-register", *options]
    assert capgame(*words, "--jobs", "2") == capgame(*words, "--jobs", "1")
