"""Missing keys, occasional versions and other line endings don't change a verdict."""

from __future__ import annotations

import io
import random
from collections import Counter
from collections.abc import Callable

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODELS
from tests.support.sampling import seeds, soak_size

Row = tuple[int, str, str, int, str]  # process, type, f, key, value
KEYS = (6, 7, 8)


class Client:
    """Generates a register history with overlapping operations and occasional stale reads."""

    def __init__(self, seed: int) -> None:
        self.dice = random.Random(seed)
        self.faults = self.dice.choice([0, 0, 0.1])
        self.past: dict[int, list[int | None]] = {key: [None] for key in KEYS}
        self.rows: list[Row] = []
        self.written = 0

    def run(self) -> list[Row]:
        open_: dict[int, tuple[str, int, str, str]] = {}
        for _ in range(60):
            process = self.dice.randrange(4)
            if process in open_:
                f, key, _, answer = open_.pop(process)
                self.rows.append((process, "ok", f, key, answer))
            else:
                open_[process] = self._asked()
                f, key, asked, _ = open_[process]
                self.rows.append((process, "invoke", f, key, asked))
        return self.rows

    def _asked(self) -> tuple[str, int, str, str]:
        """Return (f, key, invoked value, completed value). The operation takes effect at its invocation."""
        key = self.dice.choice(KEYS)
        past, f = self.past[key], self.dice.choice(["read", "read", "write", "cas"])
        if f == "read":
            found = self.dice.choice(past) if self.dice.random() < self.faults else past[-1]
            return f, key, "nil", "nil" if found is None else str(found)
        self.written += 1
        old = past[-1]
        past.append(self.written)
        text = str(self.written) if f == "write" or old is None else f"[{old} {self.written}]"
        return ("write" if old is None else f), key, text, text


def edn(rows: list[Row], format_value: Callable[[Row], str]) -> str:
    return "".join(
        f"{{:process {row[0]}, :type :{row[1]}, :f :{row[2]}, :value {format_value(row)}, :index {place}}}\n"
        for place, row in enumerate(rows)
    )


def keyed(row: Row) -> str:
    return f"[{row[3]} {row[4]}]"


def judged(text: str) -> tuple[str, tuple[tuple[int, ...], ...]]:
    """Return the verdict and the charged operations."""
    recorded = read_history(io.BytesIO(text.encode()), "h")
    found = MODELS["cas-register"].check(recorded, CheckBudget())
    return found.verdict.value, tuple(anomaly.operations for anomaly in found.anomalies)


def without_keys(rows: list[Row], dice: random.Random) -> str:
    """Drop the key from some lines, but never from both lines of one operation."""
    bare: set[int] = set()

    def format_value(row: Row) -> str:
        if row[1] == "invoke":
            bare.discard(row[0])
        if row[0] in bare or dice.random() > 0.1:
            return keyed(row)
        if row[1] == "invoke":
            bare.add(row[0])
        return row[4]

    return edn(rows, format_value)


def with_versions(rows: list[Row], dice: random.Random) -> str:
    """Add a version to the value of some completions."""

    def format_value(row: Row) -> str:
        dated = row[1] == "ok" and row[2] != "cas" and row[4] != "nil" and dice.random() < 0.5
        return f"[{row[3]} {{:value {row[4]}, :version {dice.randrange(99)}}}]" if dated else keyed(row)

    return edn(rows, format_value)


SLIPS: dict[str, Callable[[list[Row], random.Random], str]] = {
    "keys left out": without_keys,
    "versions in some lines": with_versions,
    "CR at the end of lines": lambda rows, _: edn(rows, keyed).replace("\n", "\r"),
}


@pytest.mark.sampled
@pytest.mark.parametrize("slip", SLIPS)
@pytest.mark.parametrize("numbers", seeds(50, 1_000))
def test_a_format_variation_changes_neither_verdict_nor_charges(slip: str, numbers: range) -> None:
    verdicts: Counter[str] = Counter()
    for seed in numbers:
        rows = Client(seed).run()
        clean = judged(edn(rows, keyed))
        assert judged(SLIPS[slip](rows, random.Random(seed))) == clean, seed
        verdicts[clean[0]] += 1
    assert min(verdicts["valid"], verdicts["invalid"]) > len(numbers) / soak_size(10, 20), verdicts


@pytest.mark.parametrize("numbers", seeds(50, 1_000))
def test_dropping_the_keys_of_one_process_never_makes_a_history_invalid(numbers: range) -> None:
    for seed in numbers:
        rows, lost = Client(seed).run(), random.Random(seed).randrange(4)
        verdict, _ = judged(edn(rows, lambda row, lost=lost: row[4] if row[0] == lost else keyed(row)))
        assert verdict != "invalid" or judged(edn(rows, keyed))[0] == "invalid", seed
