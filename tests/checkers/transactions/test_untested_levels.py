"""An isolation level that no read could have ruled out is reported as untested."""

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.checkers.transactions import ISOLATION_LEVELS
from capgame.i18n import tr
from tests.checkers.transactions.scripted_transactions import history


def judged(*texts, lists=True):
    return MODELS["list-append" if lists else "rw-register"].check(history(*texts, lists=lists), CheckBudget())


@pytest.mark.parametrize("texts", [("ax1", "ay1"), ("rx", "ry"), ("ax1", "ry")])
def test_reads_of_no_written_key_test_no_level(texts: tuple[str, ...]) -> None:
    for lists in (True, False):
        found = judged(*(text if lists else text.replace("a", "w") for text in texts), lists=lists)
        assert (found.verdict.value, found.facts["levels_tested"]) == ("unknown", [])
        assert found.why == tr("txn.untested")
        assert found.lines == (tr("txn.not-tested", unknown="strict-serializable"),)


@pytest.mark.parametrize("texts", [("ax1", "rx"), ("ax1", "rx1")])
def test_a_valid_history_that_reads_a_written_key_tests_every_level(texts: tuple[str, ...]) -> None:
    found = judged(*texts)
    assert (found.verdict.value, found.facts["levels_tested"]) == ("valid", list(ISOLATION_LEVELS))
    assert found.lines == (tr("txn.nothing-against") + ": strict-serializable",)


def test_registers_leave_read_uncommitted_untested() -> None:
    found = judged("wx1 ry1", "rx1 wy1", lists=False)
    untested = set(ISOLATION_LEVELS) - set(found.facts["levels_tested"])
    assert untested == {"read-uncommitted", "strong-session-read-uncommitted", "strong-read-uncommitted"}
    assert found.lines[-1] == tr("txn.not-tested", unknown="strong-read-uncommitted")
    assert judged("ax1 ry1", "rx1 ay1").lines[-1] == tr("txn.not-ruled-out") + ": strong-read-uncommitted"
