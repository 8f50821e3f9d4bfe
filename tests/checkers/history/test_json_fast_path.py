"""The fast path for large JSON-lines files accepts and rejects the same input as the full decoder."""

from __future__ import annotations

import io
import random

import pytest

from capgame.checkers.history.formats import json_fast_path, json_lines
from capgame.checkers.history.source import HistorySource
from capgame.errors import BadInput

ODD = [
    "1.5",
    "01",
    "-0",
    "true",
    "NaN",
    "1e999",
    '"a\\"b"',
    '"a\tb"',
    '{"a":1}',
    "[1,[2]]",
    "[1,,2]",
    "[1,2",
    "[]",
    "x",
    "",
]
VALUES = ["null", "0", "-7", "12345", '"a b"', '"é"', "[1,2]", '["k",null]', "[1, 2]"]
ORDERS = (
    ("index", "at_us", "process", "type", "f", "key", "value"),
    ("process", "type", "f", "value", "node", "group"),
    ("process", "type", "f", "value", "error", "no", "extra"),
    ("f", "type", "process", "attempts"),
)


def line(dice, number):
    def value():
        return dice.choice(ODD if dice.random() < 0.05 else VALUES)

    values = dict.fromkeys(("key", "node", "group", "error", "no"), '"n1"')
    values |= {"index": str(number), "at_us": value(), "process": str(number), "type": '"ok"', "f": '"write"'}
    values |= {"value": value(), "extra": value(), "attempts": "2"}
    if dice.random() < 0.05:
        values[dice.choice(list(values))] = value()
    fields = [f'"{name}":{dice.choice(["", " "])}{values[name]}' for name in dice.choice(ORDERS)]
    return "{" + dice.choice([",", ", "]).join(fields) + dice.choice(["}"] * 50 + ["", ",}", "}x", "} "])


def parse_outcome(text):
    try:
        return repr(list(json_lines.read_entries(HistorySource(io.BytesIO(text.encode()), "h"))))
    except BadInput as error:
        return str(error)


@pytest.mark.slow
def test_fast_path_matches_the_full_decoder(monkeypatch):
    dice = random.Random(6)
    texts = ["\n".join(line(dice, number) for number in range(dice.randint(1, 12))) for _ in range(1_000)]
    short = [parse_outcome(text) for text in texts]
    monkeypatch.setattr(json_fast_path.JsonFastPath, "entry", lambda *_: None)
    assert short == [parse_outcome(text) for text in texts]
    assert 100 < sum(outcome.startswith("h:") for outcome in short) < 900
