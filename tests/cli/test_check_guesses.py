"""A verdict that depends on a guess is unknown, and the option that it names settles it."""

from __future__ import annotations

import json
import random

import pytest

from capgame.api.histories import check_history
from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.cli.app import run
from tests.checkers.recording import Recording

RESTOCK = [("txn", "[[:r :stock 40] [:w :stock 39]]"), ("txn", "[[:r :stock 39] [:w :stock 40]]")]


@pytest.fixture
def write(tmp_path):
    """Write (f, value) or (f, value, completion) as Jepsen does, one operation after the other."""

    def write_steps(steps):
        lines = []
        for process, (f, value, *completion) in enumerate(steps):
            argument = "nil" if f in ("read", "list", "balance") else value
            lines.append(f"{{:index {len(lines)} :process {process} :type :invoke :f :{f} :value {argument}}}")
            ending = "".join(completion) or ":ok"
            lines.append(f"{{:index {len(lines)} :process {process} :type {ending} :f :{f} :value {value}}}")
        path = tmp_path / "history.edn"
        path.write_text("\n".join(lines), encoding="utf-8")
        return str(path)

    return write_steps


@pytest.mark.parametrize(
    ("model", "steps", "named", "codes"),
    [
        (
            "register",
            [("write", 1), ("read", 1), ("read", "nil")],
            "--ignore-field value",
            {"--ignore-field value": 0, "--initial nil": 1},
        ),
        ("counter", [("add", 1), ("read", 1), ("read", "nil")], "--ignore-field value", {"--ignore-field value": 0}),
        ("cas-register", [("read", 0), ("cas", "[0 1]")], "--initial 0", {"--initial 0": 0, "--initial nil": 1}),
        ("causal", [("read", 0), ("write", 1)], "--initial 0", {"--initial 0": 0, "--initial nil": 1}),
        ("rw-register", [("txn", "[[:r :x 0] [:w :x 1]]")], "--initial 0", {"--initial 0": 0, "--initial nil": 1}),
        (
            "bank",
            [("withdraw", 30), ("balance", 70)],
            "--parameter opening=100",
            {"--parameter opening=100": 0, "--parameter opening=0": 1},
        ),
        (
            "tickets",
            [("reserve", 1), ("reserve", 2, ":fail :no :sold-out")],
            "--parameter seats=",
            {"--parameter seats=1": 0, "--parameter seats=2": 1},
        ),
    ],
)
def test_the_named_option_settles_an_unknown_verdict(write, capsys, model, steps, named, codes):
    command = ["check", write(steps), "--model", model]
    assert run([*command, "--verdict-only"]) == 3
    assert named in capsys.readouterr().out
    assert check_history(command[1], model).verdict == "unknown"
    assert {option: run([*command, *option.split()]) for option in codes} == codes


@pytest.mark.parametrize(
    ("options", "steps"),
    [
        ("register", [("read", 0), ("write", 1), ("read", 0)]),
        ("bank", [("balance", 70), ("balance", 80)]),
        ("tickets", [("reserve", 1), ("reserve", 2, ":fail :no :sold-out"), ("list", "[]")]),
        ("rw-register --initial 40", [*RESTOCK, ("txn", "[[:r :stock 39]]"), ("txn", "[[:r :stock 7]]")]),
        ("tickets --parameter seats=2", [("reserve", 1), ("reserve", 2, ":info"), ("list", "[1 2]"), ("reserve", 3)]),
        ("bank --parameter opening=5", [("withdraw", 4, ":info"), ("balance", 1), ("withdraw", 3)]),
    ],
)
def test_a_history_that_no_guess_excuses_is_invalid(write, options, steps):
    assert run(["check", write(steps), "--model", *options.split()]) == 1


@pytest.mark.parametrize(
    "steps",
    [
        RESTOCK,
        [("txn", "[[:r :stock 40] [:w :stock 40]]")],
        [("txn", "[[:w :stock 40]]", ":fail"), ("txn", "[[:r :stock 40]]")],
        [("txn", "[[:r :stock 40]]"), ("txn", "[[:w :stock 40] [:w :stock 41]]")],
    ],
)
def test_a_transaction_that_writes_the_initial_value_again_rules_out_no_level(write, capsys, steps):
    assert run(["check", write(steps), "--model", "rw-register", "--initial", "40", "--json"]) == 3
    document = json.loads(capsys.readouterr().out)
    assert "--initial" in document["why"]
    assert document["facts"]["levels_ruled_out"] == []


def test_a_read_that_follows_the_write_of_the_initial_value_is_valid(write):
    steps = [("txn", "[[:w :stock 40]]"), ("txn", "[[:r :stock 40]]")]
    assert run(["check", write(steps), "--model", "rw-register", "--initial", "40"]) == 0


@pytest.mark.parametrize(
    "model", ["register", "sequential", "causal", "causal-convergence", "sessions", "rw-register", "multi-register"]
)
def test_no_model_rejects_one_client_that_writes_the_initial_value_again(model):
    is_transactional = model in ("rw-register", "multi-register")
    for seed in range(60):
        rng = random.Random(seed)
        shift = Recording()
        unwritten = rng.sample(range(4), 4)
        value = 0
        while unwritten:
            f = rng.choice(["read", "write"])
            value = unwritten.pop() if f == "write" else value
            if is_transactional:
                shift.did("txn", ((f[0], "x", value),), process=1)
            else:
                shift.did(f, value, process=1)
        assert MODELS[model].check(shift.recorded(), CheckBudget()).verdict.value != "invalid", seed
