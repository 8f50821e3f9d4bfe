"""Runs pytest in the copy of the repository: `python -m tests.mutation.worker JOB RESULT`, both JSON files.

Limits are in CPU time, so that a busy machine can't kill a mutant. Only a test that waits for minutes counts as hung.
"""

from __future__ import annotations

import json
import os
import resource
import signal
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from reached import FLAGS

OPTIONS = ["-n0", "-q", "-m", "not soak", "--tb=short", "-p", "no:cacheprovider"]
MEMORY_BYTES = 4 << 30


class IgnoreGoldens:
    """A golden trace changes with nearly any mutant and doesn't say which rule broke, so it doesn't count."""

    def pytest_sessionstart(self) -> None:
        from tests.support import golden

        compare = golden.check_golden_with_messages
        golden.check_golden = lambda *_: None
        golden.check_golden_with_messages = lambda path, make: (
            compare(path, make) if path.name == "level-errors.txt" else make()  # messages, not a trace
        )


class Baseline:
    """Records each test's CPU time and the mutants that it reaches."""

    def __init__(self) -> None:
        self.tests: dict[str, dict] = {}
        self.failed: list[str] = []

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self, item: pytest.Item) -> Iterator[None]:
        FLAGS[:] = bytes(len(FLAGS))
        start = _cpu_s()
        result = yield
        if item.nodeid not in self.failed:
            reached = [number for number, flag in enumerate(FLAGS[:]) if flag]
            self.tests[item.nodeid] = {"cpu_s": _cpu_s() - start, "reached": reached}
        return result

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.failed:
            self.failed.append(report.nodeid)

    pytest_collectreport = pytest_runtest_logreport


class Trial:
    """Runs the given tests in the given order, and ends the process at the first failure."""

    def __init__(self, result: Path, plugins: list[object]) -> None:
        self.result, self.plugins = result, plugins
        self.batch: dict[str, float] = {}  # each test's usual CPU time
        self.current = "import"
        signal.signal(signal.SIGPROF, lambda *_: self.finish(self.current, "out of CPU time"))
        signal.signal(signal.SIGALRM, lambda *_: self.finish(self.current, "hung"))

    def finish(self, killer: str | None, reason: str = "") -> None:
        self.result.write_text(json.dumps({"killer": killer, "reason": reason}), encoding="utf-8")
        os._exit(0)  # a mutant may have left a task that never ends

    def run(self, batch: dict[str, float]) -> None:
        self.batch = batch
        signal.setitimer(signal.ITIMER_PROF, 120)
        signal.alarm(0)
        files = dict.fromkeys(test.partition("::")[0] for test in batch)
        code = pytest.main([*OPTIONS, *files], plugins=[*self.plugins, self])
        if code not in (pytest.ExitCode.OK, pytest.ExitCode.NO_TESTS_COLLECTED):
            self.finish("import", f"pytest ended with {code!r}")

    @pytest.hookimpl(trylast=True)
    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        collected = {item.nodeid: item for item in items}
        items[:] = [collected[test] for test in self.batch if test in collected]

    def pytest_runtest_logstart(self, nodeid: str) -> None:
        self.current = nodeid
        signal.setitimer(signal.ITIMER_PROF, 10 + 10 * self.batch[nodeid])
        signal.setitimer(signal.ITIMER_REAL, 120 + 30 * self.batch[nodeid])

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.failed:
            errors = [line[1:].strip() for line in report.longreprtext.splitlines() if line.startswith("E ")]
            self.finish(report.nodeid, errors[0][:200] if errors else "")


def main(job_path: str, result_path: str) -> None:
    job, result = json.loads(Path(job_path).read_text(encoding="utf-8")), Path(result_path)
    plugins = [] if job["counts_goldens"] else [IgnoreGoldens()]
    if "batches" in job:
        resource.setrlimit(resource.RLIMIT_DATA, (MEMORY_BYTES, MEMORY_BYTES))
        trial = Trial(result, plugins)
        for batch in job["batches"]:
            trial.run(batch)
        trial.finish(None)
    baseline = Baseline()
    code = pytest.main([*OPTIONS, "--continue-on-collection-errors", *job["select"]], plugins=[*plugins, baseline])
    if code not in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED, pytest.ExitCode.NO_TESTS_COLLECTED):
        sys.exit(code)
    result.write_text(json.dumps({"tests": baseline.tests, "failed": baseline.failed}), encoding="utf-8")


def _cpu_s() -> float:
    """Return the CPU time of this process and of its children that have ended."""
    return sum(os.times()[:4])


if __name__ == "__main__":
    main(*sys.argv[1:])
