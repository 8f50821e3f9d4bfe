"""Runs the oracle from the command line: `python -m tests.oracle --runs 1000 --jobs 2`."""

from __future__ import annotations

import argparse
import sys
import traceback
from concurrent.futures import ProcessPoolExecutor
from functools import partial

from tests.oracle.report import Report
from tests.oracle.runs import check_generated, check_run

PROGRESS_EVERY = 50  # runs


def main():
    parser = argparse.ArgumentParser(prog="python -m tests.oracle", description="Check what the game says.")
    parser.add_argument("--runs", type=int, default=100, help="how many runs to play (default: 100)")
    parser.add_argument("--first", type=int, default=0, help="the number of the first run, as a finding gives it")
    parser.add_argument("--thorough", action="store_true", help="check previews and the debrief in every run")
    parser.add_argument("--generated", action="store_true", help="play generated levels instead of the shipped ones")
    parser.add_argument("--jobs", type=int, default=1, help="how many processes to use")
    parser.add_argument("--examples", type=int, default=3, help="how many findings of each kind to print")
    options = parser.parse_args()
    if min(options.runs, options.jobs) < 1 or min(options.first, options.examples) < 0:
        parser.error("--runs and --jobs must be positive, and --first and --examples must not be negative")
    numbers = range(options.first, options.first + options.runs)
    total = Report()
    check = check_generated if options.generated else partial(check_run, thorough=options.thorough)
    for done, report in enumerate(_reports(partial(_check, check), numbers, options.jobs), 1):
        total.checked += report.checked
        total.findings += report.findings
        for finding in report.findings[:1]:
            print(finding.kind, "in", finding.where.partition(" (")[0], file=sys.stderr)
        if done % PROGRESS_EVERY == 0:
            print(_tally(total, done), file=sys.stderr)
    print(total.summary(options.examples))
    print(_tally(total, options.runs))
    return bool(total.findings)


def _reports(check, numbers, jobs):
    if jobs == 1:
        yield from map(check, numbers)
        return
    with ProcessPoolExecutor(jobs) as pool:
        yield from pool.map(check, numbers)


def _check(check, number):
    """Return one run's report. A crash is a finding too, so that it does not end a long search."""
    report = Report(where=f"run {number}")
    try:
        check(number, report)
    except Exception:
        report.add("crash", "nothing", [traceback.format_exc(limit=-4)])
    return report


def _tally(report, runs):
    return f"{len(report.findings):,} false in {report.checked.total():,} checks of {runs:,} runs"


if __name__ == "__main__":
    sys.exit(main())
