"""Copies of the repository in which workers run, and the results of the steps that have finished."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import zlib
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import asdict
from pathlib import Path
from queue import SimpleQueue

from tests.mutation.changes import changed_lines
from tests.mutation.sample import Mutant, all_lines, draw
from tests.mutation.scopes import SCOPES

ROOT = Path(__file__).parents[2]
WALL_LIMIT_S = 3600  # ends a deadlock of the unmutated code with an error


class Workspace:
    def __init__(self, folder: Path, *, jobs: int, size: int) -> None:
        self.folder, self.original, self.size = folder, folder / "original", size
        if not any(folder.glob("sample-*.json")):  # the copy must be the tree whose lines are drawn
            shutil.copytree(ROOT, self.original, ignore=shutil.ignore_patterns(".*", "__pycache__"), dirs_exist_ok=True)
        self._idle_checkouts: SimpleQueue[Path] = SimpleQueue()
        for index in range(jobs):
            checkout = folder / f"checkout-{index}"
            shutil.copytree(self.original, checkout, dirs_exist_ok=True)  # an interrupted run leaves its mutant
            shutil.copy(Path(__file__).with_name("reached.py"), checkout)
            (checkout / "reached.flags").write_bytes(bytes(size))
            self._idle_checkouts.put(checkout)

    def source(self, path: str) -> str:
        return (self.original / path).read_text(encoding="utf-8")

    def sample(self, scope: str, since: str | None, seed: int) -> list[Mutant]:
        """Draw from the lines changed since a commit if there is one, and otherwise from the scope."""
        path = self.folder / f"sample-{since or scope}-{seed}-{self.size}.json"
        if not path.exists():
            if other := next(self.folder.glob("sample-*.json"), None):
                sys.exit(f"{self.folder} already holds {other.name}: use a new folder for another sample")
            lines = changed_lines(ROOT, since) if since else all_lines(self.original, SCOPES[scope].sources)
            if not (mutants := draw(self.original, lines, seed, self.size)):
                sys.exit(f"nothing that changed in capgame/ since {since} can be mutated")
            path.write_text(json.dumps([asdict(mutant) for mutant in mutants]), encoding="utf-8")
        return [Mutant(**fields) for fields in json.loads(path.read_text(encoding="utf-8"))]

    def run(self, name: str, job: Mapping, sources: Mapping[str, str]) -> dict:
        """Run a worker with some files replaced, unless its result is stored already. Threads may call this at once."""
        result, job_path, log_path = (self.folder / f"{name}.{suffix}" for suffix in ("json", "job", "log"))
        if not result.exists():
            job_path.write_text(json.dumps(job), encoding="utf-8")
            with self._checkout(sources) as checkout, log_path.open("w", encoding="utf-8") as log:
                subprocess.run(
                    [sys.executable, "-m", "tests.mutation.worker", job_path, result],
                    cwd=checkout,
                    env=os.environ | {"PYTHONPATH": str(checkout), "PYTHONDONTWRITEBYTECODE": ""},
                    stdin=subprocess.DEVNULL,
                    stdout=log,
                    stderr=log,
                    timeout=WALL_LIMIT_S,
                )
        if not result.exists():
            sys.exit(f"the tests did not run: see {log_path}")
        return json.loads(result.read_text(encoding="utf-8"))

    @contextmanager
    def _checkout(self, sources: Mapping[str, str]) -> Iterator[Path]:
        checkout = self._idle_checkouts.get()
        try:
            for path, source in sources.items():
                (checkout / path).write_text(source, encoding="utf-8")
                stamp = zlib.crc32(source.encode()) // 4  # cached bytecode is keyed by size and time in seconds
                os.utime(checkout / path, (stamp, stamp))
            yield checkout
        finally:
            for path in sources:
                shutil.copy2(self.original / path, checkout / path)
            self._idle_checkouts.put(checkout)
