"""The findings of lint rules for given outcomes. Nothing is run."""

from __future__ import annotations

from typing import Any

import pytest

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.authoring.lint.rules import LINT_RULES
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from tests.support.results import make_result

LEVEL = find_level("first-cut")
DISORDER = {"ceilings": {"majority": 0.9, "one_history": 0.8, "any_replica": 1.0}}


@pytest.mark.parametrize(
    ("name", "ended", "expected"),
    [
        ("winnable", {"stars": 2}, tr("linter.the-reference-play")),
        ("ceilings", {"uptime": DISORDER}, "majority <= one-history <= any-replica: 0.9000, 0.8000, 1.0000"),
    ],
)
def test_rule_reports_only_a_run_that_breaks_it(name: str, ended: dict[str, Any], expected: str) -> None:
    rule = next(rule for rule in LINT_RULES if rule.name == name)
    good, bad = (
        dict.fromkeys(rule.trials(LEVEL, {}), TrialOutcome(make_result(**how)))
        for how in ({"stars": 3, "score": 900}, ended)
    )
    assert list(rule.findings(LEVEL, good)) == []
    assert {finding.tried for finding in rule.findings(LEVEL, bad)} == {expected}
