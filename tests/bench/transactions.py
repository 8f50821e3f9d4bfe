"""Measure how fast transactions are read and checked: `python tests/bench/transactions.py [--json] [--million]`.

It reports the CPU time from opening the file to the verdict, scaled to the reference machine (`yardstick.py`), and the
peak memory of this process.

The histories resemble those of Elle's generator: 20 processes, one to four micro-operations per transaction, and ten
active keys, each retired after 32 writes. One store is serializable. The other may read anything committed since the
transaction began, so its history is full of cycles.
"""

from __future__ import annotations

import argparse
import json
import random
import resource
import sys
import tempfile
import time
from pathlib import Path
from typing import TextIO

from yardstick import with_slowdown

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODELS
from capgame.runtime import gc

PROCESSES, KEYS, MAX_WRITES_PER_KEY = 20, 10, 32
# The upper limit of each measurement.
LIMITS = {
    "valid_100k_s": 5.0,
    "broken_100k_s": 5.0,
    "registers_100k_s": 5.0,
    "memory_100k_mb": 1_000,
    "million_vs_100k": 12.0,
}

Transaction = list[tuple[str, int, int | None]]  # function, key, and value (None for a read)
State = dict[int, tuple[int, ...]]  # every value written, by key


class HistoryGenerator:
    """A key-value store whose clients write their history to `file`. A `weak` store is not serializable."""

    def __init__(self, file: TextIO, lists: bool, weak: bool) -> None:
        self._file, self._lists, self._weak = file, lists, weak
        self._rng = random.Random(7)
        self._state: State = {}
        self._writes = dict.fromkeys(range(KEYS), 0)

    def new_transaction(self) -> Transaction:
        """Return a transaction's micro-operations."""
        steps: Transaction = []
        for _ in range(self._rng.randint(1, 4)):
            key = list(self._writes)[min(int(self._rng.expovariate(0.7)), KEYS - 1)]
            if self._rng.random() < 0.5:
                steps.append(("r", key, None))
                continue
            self._writes[key] += 1
            steps.append(("append" if self._lists else "w", key, self._writes[key]))
            if self._writes[key] == MAX_WRITES_PER_KEY:
                del self._writes[key]
                self._writes[key + KEYS] = 0
        return steps

    def execute(self, steps: Transaction, snapshot: State) -> str:
        """Return a transaction's results as EDN. In a weak store, some reads see the `snapshot` from its start."""
        results = []
        for f, key, value in steps:
            if value is None:
                visible = snapshot if self._weak and self._rng.random() < 0.5 else self._state
                results.append(f"[:r {key} {self._format_value(visible.get(key, ()))}]")
            else:
                self._state[key] = (*self._state.get(key, ()), value)
                results.append(f"[:{f} {key} {value}]")
        return " ".join(results)

    def _format_value(self, value: tuple[int, ...]) -> str:
        if not value:
            return "nil"
        return f"[{' '.join(map(str, value))}]" if self._lists else str(value[-1])

    def generate(self, size: int) -> None:
        running: dict[int, tuple[Transaction, State]] = {}
        invoked = event = 0
        while invoked < size or running:
            process = self._rng.randrange(PROCESSES)
            if process in running:
                type_, value = "ok", self.execute(*running.pop(process))
            elif invoked < size:
                steps = self.new_transaction()
                running[process] = steps, {key: self._state.get(key, ()) for _, key, _ in steps}
                type_ = "invoke"
                value = " ".join(
                    f"[:{f} {key} {'nil' if argument is None else argument}]" for f, key, argument in steps
                )
                invoked += 1
            else:
                continue
            line = f":type :{type_}, :f :txn, :value [{value}], :time {event}000, :process {process}, :index {event}"
            self._file.write(f"{{{line}}}\n")
            event += 1


def time_check(path: Path, model: str) -> tuple[float, str]:
    """Return the CPU seconds to read and check a file, scaled to the reference machine, and the verdict."""

    def work() -> tuple[float, str]:
        started_at = time.process_time()
        with gc.gc_paused(), path.open("rb") as file:
            result = MODELS[model].check(read_history(file, path.name), CheckBudget())
        return time.process_time() - started_at, result.verdict.value

    (cpu_s, verdict), slowdown = with_slowdown(work)
    return cpu_s / slowdown, verdict


def measure(folder: Path, million: bool) -> dict[str, float]:
    figures: dict[str, float] = {}

    def run_case(name: str, size: int, model: str, weak: bool) -> float:
        path = folder / f"{name}.edn"
        with path.open("w") as file:
            HistoryGenerator(file, model == "list-append", weak).generate(size)
        cpu_s, verdict = time_check(path, model)
        assert verdict == ("invalid" if weak else "valid"), name
        path.unlink()
        return round(cpu_s, 2)

    figures["valid_100k_s"] = run_case("valid", 100_000, "list-append", weak=False)
    figures["broken_100k_s"] = run_case("broken", 100_000, "list-append", weak=True)
    figures["registers_100k_s"] = run_case("registers", 100_000, "rw-register", weak=False)
    figures["memory_100k_mb"] = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1_000
    if million:
        figures["valid_1m_s"] = run_case("million", 1_000_000, "list-append", weak=False)
        figures["million_vs_100k"] = round(figures["valid_1m_s"] / figures["valid_100k_s"], 1)
        figures["memory_1m_mb"] = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1_000
    return figures


def main() -> int:
    """Print the results, and return 1 if one exceeds its limit."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--json", action="store_true", help="print JSON")
    parser.add_argument("--million", action="store_true", help="also check a million transactions, which takes minutes")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        figures = measure(Path(folder), options.million)
    over = [name for name, limit in LIMITS.items() if figures.get(name, 0) > limit]
    if options.json:
        print(json.dumps({**figures, "most": LIMITS, "over": over}, indent=2))
    else:
        print(*(f"{name:20} {value}" for name, value in figures.items()), sep="\n")
    return 1 if over else 0


if __name__ == "__main__":
    sys.exit(main())
