"""The fast path for large EDN files accepts and rejects the same input as the full parser."""

from __future__ import annotations

import io
import random

import pytest

from capgame.checkers.history.formats import edn_fast_path, jepsen_edn
from capgame.checkers.history.source import HistorySource
from capgame.errors import BadInput

ATOMS = ("nil", "1", "2", "-7", "0", '"a b"', '""', ":kw", ":x", "true", "false")
ODD_ATOMS = ("1.5", "sym", "\\c", '"q\\"x"', "12N", "##Inf", ":a/b", "01", "3/4", "#_ 5", "@x")
BRACKETS = {"[": "]", "(": ")", "{": "}", "#{": "}"}
ORDERS = (
    ("process", "type", "f", "value"),
    ("type", "f", "value", "process", "time", "index"),
    ("process", "type", "f", "value", "error", "extra"),
    ("f", "type", "process", "value", "node", "key"),
)


def form(dice, depth=0):
    """Return a random EDN form, which is sometimes malformed."""
    if dice.random() < 0.5 or depth > 5:
        return dice.choice(ODD_ATOMS if dice.random() < 0.05 else ATOMS)
    begin = dice.choice(list(BRACKETS))
    count = dice.randint(0, 4)
    if begin == "{" and dice.random() < 0.95:
        count -= count % 2
    end = BRACKETS[begin] if dice.random() < 0.99 else "]"
    return begin + dice.choice([" ", ", "]).join(form(dice, depth + 1) for _ in range(count)) + end


def line(dice, number):
    values = {
        "process": lambda: dice.choice([str(number), ":nemesis"]),
        "type": lambda: ":invoke",
        "f": lambda: ":write",
        "value": lambda: form(dice),
        "time": lambda: str(number * 1_000),
        "index": lambda: str(number),
        "error": lambda: dice.choice(['"e"', ":timeout", '[:conn "lost" 3]', "{:type :x}", "nil"]),
        "extra": lambda: form(dice),
        "node": lambda: '"n1"',
        "key": lambda: '"k"',
    }
    fields = ", ".join(f":{name} {values[name]()}" for name in dice.choice(ORDERS))
    return f"{dice.choice(['', '', '#jepsen.history.Op'])}{{{fields}}}"


def parse_outcome(text):
    try:
        return repr(list(jepsen_edn.read_entries(HistorySource(io.BytesIO(text.encode()), "h"))))
    except BadInput as error:
        return str(error)


@pytest.mark.slow
def test_fast_path_matches_the_full_parser(monkeypatch):
    dice = random.Random(6)
    texts = ["\n".join(line(dice, number) for number in range(12)) for _ in range(400)]
    taken = []
    real = edn_fast_path.EdnFastPath.entry
    monkeypatch.setattr(edn_fast_path.EdnFastPath, "entry", lambda *its: taken.append(real(*its)) or taken[-1])
    short = [parse_outcome(text) for text in texts]
    monkeypatch.setattr(edn_fast_path.EdnFastPath, "entry", lambda *_: None)
    assert short == [parse_outcome(text) for text in texts]
    assert sum(entry is not None for entry in taken) >= 800
    assert sum(text.startswith("h:") for text in short) >= 80
