"""Soak blames a retry only if two attempts were delivered and a second application explains the wrong answer."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from capgame.game.puzzles.claims import ClaimViolation
from capgame.levels.loader import load_text
from capgame.tools.soak.case import without_retries
from capgame.tools.soak.runner import SoakPlan, run_soak_plan
from capgame.tools.soak.trial import run_case
from tests.tools.soak.classic_bugs import loaded

TUTORIAL = (Path(__file__).parents[3] / "docs" / "writing-a-strategy.md").read_text(encoding="utf-8")
(ONE_COPY,) = re.findall(r"```py\n(.*?)```", TUTORIAL, re.DOTALL)
NO_DEDUPLICATION = ONE_COPY.replace('("answer", write.identity) not in self.disk', "True")
NO_SYNC = ONE_COPY.replace("self.disk.sync()", "pass")
WRONG_INITIAL_VALUE = ONE_COPY.replace("get(write.key, self.sequential.initial)", "get(write.key, 7)")

# The first attempt goes through n2 to n1, which holds the only copy. The retry reaches n1 at about 0.6 s.
LEVEL = """
capgame: 1
id: retry
cluster:
  regions: {us: {nodes: n1, clients: 0/s}, eu: {nodes: n2, clients: 0/s}}
  rtt: {inside: 10ms, us~eu: 60ms}
  jitter: 0%
strategies: [one-copy]
workload: {kind: register, keys: 1, retry: 1, read: 50%, write: 25%, cas: 25%}
deadline: {read: 400ms, write: 400ms}
duration: 3s
faults: [FAULTS]
requests: [REQUESTS]
score: {model: linearizable, uptime: 50%}
"""
REQUEST_LOST = "{at: 100ms, for: 100ms, cut: n1 | n2}"
REPLY_LOST = "{at: 150ms, for: 100ms, cut: n1 | n2}"
DISK_LOST = "{at: 1500ms, for: 1ms, crash: n1, disk: lose}"
RETRIED_WRITE = "{at: 100ms, to: n2, op: write, key: k0, value: 1, retry: on}"
RETRIED_CAS = "{at: 100ms, to: n2, op: cas, key: k0, value: 0 1, retry: on}"
CAS = "{at: 300ms, to: n1, op: cas, key: k0, value: 1 2}"
LATE_CAS = "{at: 2s, to: n1, op: cas, key: k0, value: 1 2}"
LATE_WRITE = "{at: 1800ms, to: n1, op: write, key: k0, value: 2}"
LATE_READ = "{at: 2s, to: n1, op: read, key: k0}"


def violation_of(source: str, faults: list[str], requests: list[str]) -> ClaimViolation:
    """Return the violation of a case that has none without its retry."""
    with loaded(source):
        case = load_text(LEVEL.replace("FAULTS", ", ".join(faults)).replace("REQUESTS", ", ".join(requests)))
        assert run_case(without_retries(case)).violation is None
        violation = run_case(case).violation
    assert violation is not None
    return violation


def test_retry_that_restores_an_old_value_after_a_cas_is_named() -> None:
    violation = violation_of(NO_DEDUPLICATION, [REPLY_LOST], [RETRIED_WRITE, CAS, LATE_READ])
    assert violation.kind == "new-old-inversion"
    assert "wrote k0=v1" in violation.resent


def test_delayed_first_attempt_that_overwrites_the_last_write_is_named() -> None:
    delayed = "{at: 1ms, for: 200ms, link: n2 <-> n1, delay: 2s}"
    violation = violation_of(NO_DEDUPLICATION, [delayed], [RETRIED_WRITE, LATE_WRITE])
    assert violation.kind == "lost-write"
    assert "wrote k0=v1" in violation.resent


def test_cas_that_its_own_first_attempt_defeats_is_named() -> None:
    assert "from v0 to v1" in violation_of(NO_DEDUPLICATION, [REPLY_LOST], [RETRIED_CAS]).resent


@pytest.mark.parametrize("cut", [REQUEST_LOST, REPLY_LOST])
@pytest.mark.parametrize(("later", "kind"), [([LATE_CAS], "stale-read"), ([], "lost-write")])
def test_unsynced_write_is_not_blamed_on_its_retry(cut: str, later: list[str], kind: str) -> None:
    violation = violation_of(NO_SYNC, [cut, DISK_LOST], [RETRIED_WRITE, *later])
    assert (violation.kind, violation.resent) == (kind, "")


def test_attempt_that_was_forwarded_and_lost_is_not_an_application() -> None:
    assert violation_of(WRONG_INITIAL_VALUE, [REQUEST_LOST], [RETRIED_CAS]).resent == ""


def test_retry_that_ended_before_the_newer_write_began_is_not_blamed() -> None:
    """The node ignores the write that follows a retry, so the read returns the retried value."""
    ignoring = ONE_COPY.replace(
        '        if ("answer", write.identity) not in self.disk:\n',
        '        if "retried" in self.disk:\n'
        "            return Ok(write.value, self.name)\n"
        '        if ("answer", write.identity) in self.disk:\n'
        '            self.disk["retried"] = True\n'
        "        else:\n",
    )
    violation = violation_of(ignoring, [REPLY_LOST], [RETRIED_WRITE, LATE_WRITE, LATE_READ])
    assert (violation.kind, violation.resent) == ("stale-read", "")


@pytest.mark.soak
def test_soak_in_the_tutorial_finds_the_missing_identity_check() -> None:
    (runs,) = re.findall(r"capgame soak --load one_copy.py --runs (\d+)", TUTORIAL)
    with loaded(NO_DEDUPLICATION) as name:
        failures = run_soak_plan(SoakPlan((name,), "S0AK", runs=int(runs)), lambda _: None).failures
    assert failures
    assert all(failure.violation.resent for failure in failures)
