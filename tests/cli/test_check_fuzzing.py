"""Fuzzes `capgame check`: no random history causes a traceback under any model."""

from __future__ import annotations

import random

import pytest

from capgame.checkers.models import MODELS
from capgame.cli.app import run
from tests.support.sampling import seeds

NAMES = {
    "register": ["read", "write", "cas"],
    "text": ["get", "append", "put"],
    "set": ["read", "view", "add", "remove"],
    "bank": ["read", "balance", "deposit", "withdraw", "transfer"],
    "tickets": ["list", "reserve", "cancel"],
    "lock": ["acquire", "release", "job"],
    "feed": ["read", "post", "set-acl"],
    "all": ["read", "write", "cas", "append", "view", "add", "transfer", "list", "reserve", "acquire", "post", "txn"],
}
VALUES = ["nil", "0", "1", "2", "-1", "1.5", '"a"', '"ab"', ":k", "true", "[]", "[1 2]", "[0 1]", '["a" 1]', "#{1 2}"]
ODD = [
    "{:from 0 :to 1 :amount 2}",
    "{0 5, 1 5}",
    "[[1 2] [3 4]]",
    "[1 [2 3]]",
    "[:k nil]",
    "1/2",
    "[1 2 3]",
    '["a" "b"]',
]


def history(dice, names):
    """Return a random history of a few sequential processes."""
    open_, lines, clock = {}, [], 0
    for _ in range(dice.randint(2, 24)):
        process = dice.randrange(4)
        clock += 1_000_000
        if process in open_:
            f, asked = open_.pop(process)
            type_ = dice.choice(["ok", "ok", "ok", "fail", "info"])
            value = asked if dice.random() < 0.4 else dice.choice(VALUES + ODD)
        else:
            f, type_, value = dice.choice(names), "invoke", dice.choice(VALUES + ODD)
            open_[process] = f, value
        more = dice.choice(["", ":key 1", ':key "k"', ":error :timeout", ':error "x" :no :differs', ":no :sold-out"])
        lines.append(f"{{:process {process} :type :{type_} :f :{f} :value {value} :time {clock} {more}}}")
    return "\n".join(lines)


@pytest.mark.parametrize("kind", NAMES)
@pytest.mark.parametrize("model", MODELS)
@pytest.mark.parametrize("rounds", seeds(2, 40))
@pytest.mark.slow
def test_random_history_gets_a_verdict_or_an_error_message(model, kind, rounds, tmp_path, capsys):
    dice = random.Random(f"{model} {kind} {rounds}")
    path = tmp_path / "h.edn"
    for _ in rounds:
        path.write_text(history(dice, NAMES[kind]))
        asked = ["check", str(path), "--model", model, "--steps", "20000", *dice.choice([[], ["--json"]])]
        code = run(asked)
        assert code in (0, 1, 2, 3)
        output = capsys.readouterr()
        assert output.err if code == 2 else output.out
