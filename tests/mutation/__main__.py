"""`python -m tests.mutation FOLDER` plants a seeded sample of small bugs, and lists those that no test catches.

It works in a copy of the repository in FOLDER. Run it again with the same folder to continue, or to print the results.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import zlib
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import asdict
from pathlib import Path

from tests.mutation.probes import add_probes, runs_on_import
from tests.mutation.sample import Mutant, draw

ROOT = Path(__file__).parents[2]
# Not `campaign` or `released`: they compare digests, which change with nearly any mutant.
FOLDERS = ["sim", "strategies", "broken_variants", "random_faults", "checkers", "game", "levels", "workloads"]
QUICK_ONLY = ["nemesis", "moves", "views", "cli/test_loaded_strategies.py"]  # without their slow tests
WALL_LIMIT_S = 3600  # ends a deadlock with an error, never with a kill


class Workspace:
    """A copy of the repository, and the results of the steps that have finished."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.root = folder, folder / "repository"
        if not self.root.exists():
            shutil.copytree(ROOT, self.root, ignore=shutil.ignore_patterns(".*", "__pycache__"))
            shutil.copytree(self.root / "capgame", folder / "original" / "capgame")
        shutil.copytree(folder / "original", self.root, dirs_exist_ok=True)  # an interrupted run leaves its mutant

    def source(self, path: str) -> str:
        return (self.folder / "original" / path).read_text(encoding="utf-8")

    def sample(self, seed: int, size: int) -> list[Mutant]:
        path = self.folder / f"sample-{seed}-{size}.json"
        if not path.exists():
            if other := next(self.folder.glob("sample-*.json"), None):
                sys.exit(f"{self.folder} already holds {other.name}: use a new folder for another seed or size")
            path.write_text(json.dumps([asdict(mutant) for mutant in draw(self.root, seed, size)]), encoding="utf-8")
        return [Mutant(**fields) for fields in json.loads(path.read_text(encoding="utf-8"))]

    def run(self, name: str, job: Mapping, sources: Mapping[str, str]) -> dict:
        """Run a worker with some files replaced, unless its result is stored already."""
        result, job_path, log_path = self.folder / f"{name}.json", self.folder / "job.json", self.folder / f"{name}.log"
        if not result.exists():
            job_path.write_text(json.dumps(job), encoding="utf-8")
            environment = os.environ | {"PYTHONPATH": str(self.root), "PYTHONDONTWRITEBYTECODE": ""}
            command = [sys.executable, "-m", "tests.mutation.worker", job_path, result]
            with self._replaced(sources), log_path.open("w", encoding="utf-8") as log:
                subprocess.run(command, cwd=self.root, env=environment, stdout=log, stderr=log, timeout=WALL_LIMIT_S)
        if not result.exists():
            sys.exit(f"the tests did not run: see {log_path}")
        return json.loads(result.read_text(encoding="utf-8"))

    @contextmanager
    def _replaced(self, sources: Mapping[str, str]) -> Iterator[None]:
        for path, source in sources.items():
            (self.root / path).write_text(source, encoding="utf-8")
            stamp = zlib.crc32(source.encode()) // 4  # cached bytecode is keyed by size and time in seconds
            os.utime(self.root / path, (stamp, stamp))
        try:
            yield
        finally:
            for path in sources:
                shutil.copy2(self.folder / "original" / path, self.root / path)


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.mutation", description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--size", type=int, default=60, help="how many mutants to draw")
    parser.add_argument("--budget", type=float, default=20, help="CPU seconds of tests that a mutant must survive")
    args = parser.parse_args()
    if args.folder.resolve().is_relative_to(ROOT):
        parser.error(f"{args.folder} is inside the repository: choose a folder outside it")
    workspace = Workspace(args.folder.resolve())
    mutants = workspace.sample(args.seed, args.size)
    tests = run_baseline(workspace, mutants)
    killers = []
    for number, mutant in enumerate(mutants):
        source = workspace.source(mutant.path)
        batches = choose_tests(
            tests, number, mutant, args.budget, is_declaration=runs_on_import(source, mutant.position[0])
        )
        result = workspace.run(f"mutant-{number}", {"batches": batches}, {mutant.path: mutant.apply(source)})
        if result["killer"]:
            killers.append(result["killer"])
            outcome = f"killed by {result['killer']}: {result['reason']}"
        else:
            reaching = sum(number in test["reached"] for test in tests.values())
            outcome = f"SURVIVED {sum(map(len, batches))} tests; {reaching} reach it"
        print(f"{number} {mutant.path}:{mutant.position[0]} {outcome}", *mutant.diff(source), sep="\n    ", flush=True)
    # A test that passes only after certain others would kill any mutant.
    batch = {test: tests[test]["cpu_s"] for test in killers if test in tests}
    if batch and (failed := workspace.run("killers", {"batches": [batch]}, {})["killer"]):
        sys.exit(f"{failed} also fails without a mutant, so its kills don't count")
    print(f"{len(mutants)} drawn, {len(killers)} killed, {len(mutants) - len(killers)} survived")


def run_baseline(workspace: Workspace, mutants: list[Mutant]) -> dict[str, dict]:
    """Return the tests that pass on the unmutated code, with their CPU time and the mutants that they reach."""
    sources = {}
    for path in {mutant.path for mutant in mutants}:
        lines = {number: mutant.position[0] for number, mutant in enumerate(mutants) if mutant.path == path}
        sources[path] = add_probes(workspace.source(path), lines)
    job = {
        "folders": [f"tests/{name}" for name in FOLDERS + QUICK_ONLY],
        "quick_only": [f"tests/{name}" for name in QUICK_ONLY],
    }
    baseline = workspace.run("baseline", job, sources)
    for test in baseline["failed"]:
        print(f"left out, because it fails without a mutant: {test}")
    return baseline["tests"]


def choose_tests(
    tests: Mapping[str, dict], number: int, mutant: Mutant, budget_s: float, *, is_declaration: bool
) -> list[dict[str, float]]:
    """Return growing batches of tests with their CPU times: cheap tests and those named like the module first."""
    words = _words(mutant.path)

    def rank(name: str) -> float:
        return (tests[name]["cpu_s"] + 0.02) / 5 ** len(words & _words(name.partition("::")[0]))

    reaching = [name for name, test in tests.items() if number in test["reached"]]
    # A test can depend on a declaration, such as a message's default, without calling any function of its module.
    related = [name for name in tests if words & _words(name.partition("::")[0]) and name not in reaching]
    batches, spent_s, batch_end_s = [], 0.0, 0.0
    for name in sorted(reaching, key=rank) + (sorted(related, key=rank) if is_declaration or not reaching else []):
        if spent_s >= budget_s:
            break
        if spent_s >= batch_end_s:
            batches.append({})
            batch_end_s = 0.3 + 4 * spent_s
        batches[-1][name] = tests[name]["cpu_s"]
        spent_s += tests[name]["cpu_s"]
    return batches


def _words(path: str) -> set[str]:
    return set(re.split(r"[/_.]+", path)) - {"capgame", "tests", "test", "py"}


if __name__ == "__main__":
    main()
