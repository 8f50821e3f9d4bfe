"""`python -m tests.mutation FOLDER` plants a seeded sample of small bugs, and lists those that no test catches.

It works in copies of the repository in FOLDER. Run it again with the same folder to continue, or to print the results.
"""

from __future__ import annotations

import argparse
import re
import sys
from collections.abc import Mapping
from concurrent.futures import Executor, ThreadPoolExecutor
from functools import partial
from pathlib import Path
from subprocess import CalledProcessError

from tests.mutation.changes import resolve_commit
from tests.mutation.probes import add_probes, runs_on_import
from tests.mutation.sample import Mutant
from tests.mutation.scopes import SCOPES, Scope, scope_around
from tests.mutation.workspace import ROOT, Workspace


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.mutation", description=__doc__)
    parser.add_argument("folder", type=Path)
    source = parser.add_mutually_exclusive_group()
    source.add_argument("--scope", choices=SCOPES, default="core", help="which packages to sample")
    source.add_argument("--since", metavar="COMMIT", help="sample the lines that have changed since this commit")
    parser.add_argument("--jobs", type=int, default=1, help="how many processes run tests at once")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--size", type=int, default=60, help="how many mutants to draw")
    parser.add_argument("--budget", type=float, default=20, help="CPU seconds of tests that a mutant must survive")
    args = parser.parse_args()
    if args.folder.resolve().is_relative_to(ROOT):
        parser.error(f"{args.folder} is inside the repository: choose a folder outside it")
    if min(args.jobs, args.size) < 1:
        parser.error("--jobs and --size must be at least 1")
    if args.since is not None:
        try:
            args.since = resolve_commit(ROOT, args.since)
        except CalledProcessError:
            parser.error(f"--since: {args.since!r} is not a commit of this repository")
    return args


def main() -> None:
    args = parse_arguments()
    workspace = Workspace(args.folder.resolve(), jobs=args.jobs, size=args.size)
    mutants = workspace.sample(args.scope, args.since, args.seed)
    scope = scope_around(workspace.original, {mutant.path for mutant in mutants}) if args.since else SCOPES[args.scope]
    killers = []
    with ThreadPoolExecutor(args.jobs) as pool:
        tests = run_baseline(workspace, scope, mutants, pool)
        run = partial(run_mutant, workspace, scope, tests, args.budget)
        for killer, report in pool.map(run, range(len(mutants)), mutants):
            print(report, flush=True)
            if killer:
                killers.append(killer)
    # A test that passes only after certain others would kill any mutant.
    batch = {test: tests[test]["cpu_s"] for test in killers if test in tests}
    job = {"batches": [batch], "counts_goldens": scope.counts_goldens}
    if batch and (failed := workspace.run("killers", job, {})["killer"]):
        sys.exit(f"{failed} also fails without a mutant, so its kills don't count")
    print(f"{len(mutants)} drawn, {len(killers)} killed, {len(mutants) - len(killers)} survived")


def run_baseline(workspace: Workspace, scope: Scope, mutants: list[Mutant], pool: Executor) -> dict[str, dict]:
    """Return the tests that pass on the unmutated code, with their CPU time and the mutants that they reach."""
    sources = {}
    for path in {mutant.path for mutant in mutants}:
        lines = {number: mutant.position[0] for number, mutant in enumerate(mutants) if mutant.path == path}
        sources[path] = add_probes(workspace.source(path), lines)

    def run(name: str) -> dict:
        marks = "not soak" if name in scope.tests else "not soak and not slow"
        job = {"select": ["-m", marks, f"tests/{name}"], "counts_goldens": scope.counts_goldens}
        return workspace.run(f"baseline-{name.removesuffix('.py').replace('/', '-')}", job, sources)

    tests = {}
    for baseline in pool.map(run, scope.tests + scope.quick_tests):
        tests |= baseline["tests"]
        for test in baseline["failed"]:
            print(f"left out, because it fails without a mutant: {test}", flush=True)
    return tests


def run_mutant(
    workspace: Workspace, scope: Scope, tests: Mapping[str, dict], budget_s: float, number: int, mutant: Mutant
) -> tuple[str | None, str]:
    """Return the test that kills the mutant, if any, and a report."""
    source, line = workspace.source(mutant.path), mutant.position[0]
    batches = choose_tests(tests, number, mutant, budget_s, is_declaration=runs_on_import(source, line))
    job = {"batches": batches, "counts_goldens": scope.counts_goldens_for(mutant.path)}
    result = workspace.run(f"mutant-{number}", job, {mutant.path: mutant.apply(source)})
    if result["killer"]:
        outcome = f"killed by {result['killer']}: {result['reason']}"
    else:
        reaching = sum(number in test["reached"] for test in tests.values())
        outcome = f"SURVIVED {sum(map(len, batches))} tests; {reaching} reach it"
    return result["killer"], "\n    ".join([f"{number} {mutant.path}:{line} {outcome}", *mutant.diff(source)])


def choose_tests(
    tests: Mapping[str, dict], number: int, mutant: Mutant, budget_s: float, *, is_declaration: bool
) -> list[dict[str, float]]:
    """Return growing batches of tests with their CPU times: cheap tests and those named like the module first."""
    words = _words(mutant.path)

    def rank(name: str) -> float:
        return (tests[name]["cpu_s"] + 0.02) / 5 ** len(words & _words(_file(name)))

    chosen = sorted((name for name, test in tests.items() if number in test["reached"]), key=rank)
    # Only the first test that uses a shared fixture or a cached run is seen to reach what it runs.
    files = {_file(name) for name in chosen}
    chosen += sorted((name for name in tests if _file(name) in files), key=rank)
    # A test can depend on a declaration, such as a message's default, without calling any function of its module.
    if is_declaration:
        chosen += sorted((name for name in tests if words & _words(_file(name))), key=rank)
    batches, spent_s, batch_end_s = [], 0.0, 0.0
    for name in dict.fromkeys(chosen):
        if spent_s >= budget_s:
            break
        if spent_s >= batch_end_s:
            batches.append({})
            batch_end_s = 0.3 + 4 * spent_s
        batches[-1][name] = tests[name]["cpu_s"]
        spent_s += tests[name]["cpu_s"]
    return batches


def _file(test: str) -> str:
    return test.partition("::")[0]


def _words(path: str) -> set[str]:
    return set(re.split(r"[/_.]+", path)) - {"capgame", "tests", "test", "py"}


if __name__ == "__main__":
    main()
