"""The ledger and the views handle the workload in flags.py, although they know nothing of its data type."""

import pytest

from capgame.analyses.account.investigation import observed_account
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.sim.workloads import WORKLOADS
from capgame.values.sequential import READ_OPERATIONS
from capgame.views.debrief.meters import final_ledger_bar
from tests.analyses.account.reading import views_of
from tests.sim.workloads.flags import FlagsWorkload
from tests.support.item_examples import first_case, text_of
from tests.support.ledger_cases import TICKETS, case_level, updates

FLAGS = "flags, keys: 2, flag: 70%, read: 30%"


@pytest.fixture(autouse=True)
def _register(monkeypatch):
    monkeypatch.setitem(WORKLOADS, "flags", FlagsWorkload)


def fork(*moves):
    changes = {"allow": ("[force]", "[force, fence]"), "prices": ("no-seat: 4", "lost-add: 3")}
    return run_level(case_level("force", workload=(TICKETS, FLAGS), **changes), moves=["2s force n1", *moves])


def test_a_fork_is_charged_for_each_update_at_the_price_of_its_loss():
    run = fork()
    count = len(updates(run, 1))
    assert (run.result.ledger.diverged, run.result.truth.spent, run.result.ledger.exact) == (count, 3 * count, True)


def test_losses_have_the_kind_that_the_workload_declares():
    run = fork("18s fence n1")
    lost = len(updates(run, 1, node="n1"))
    assert run.result.counts == {"lost-add": lost}
    assert views_of(run, observed_account(run))[0].harm == f"{lost} lost adds"
    assert final_ledger_bar(ScoredRun(run.service.level, run.result)).text.endswith(f" {lost} lost")


def test_a_type_without_a_reader_is_not_taken_for_a_register(monkeypatch):
    monkeypatch.setattr(FlagsWorkload, "reader_class", None)
    result = fork().result
    assert (result.counts, result.ledger.exact) == ({"diverged-write": 2}, False)


@pytest.mark.slow
def test_the_debrief_plays_a_lost_update_in_plain_words():
    run = fork("18s fence n1")
    assert "sends “flag " in text_of(first_case(run.service.level, run.result))


@pytest.mark.parametrize("workload", [workload for workload in WORKLOADS.values() if workload.final])
def test_final_names_an_operation_of_the_workload_that_is_in_read_operations(workload):
    assert workload.final in workload.operations.keys() & READ_OPERATIONS
