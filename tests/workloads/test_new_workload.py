"""A workload with a data type of its own, as in "Add a workload". The ledger and the views know nothing of it."""

import pytest

from capgame.analyses.account.investigation import observed_account
from capgame.checkers.anomaly import AnomalyKind, make_anomaly
from capgame.checkers.events import took_effect
from capgame.game.headless import run_level
from capgame.values.sequential import READ_OPERATIONS, SequentialSpec, StepResult
from capgame.views.ledger import final_ledger_bar
from capgame.workloads import WORKLOADS
from capgame.workloads.base import ArgumentKind, Workload, WorkloadParameter, WorkloadVocabulary
from capgame.workloads.copies import CopyReader, Gaps
from tests.account.reading import views_of
from tests.ledger.test_cheats import TICKETS, case_level, updates
from tests.views.test_cases import first_case, text_of


class Flags(SequentialSpec):
    """One bit mask per key. `flag n` sets bit n."""

    def step(self, f, argument, *states):
        (mask,) = states
        return ((mask,), StepResult(mask)) if f == "read" else ((mask | 1 << argument,), StepResult(argument))


class FlagsReader(CopyReader):
    losses = {"flag": AnomalyKind.LOST_ADD}
    shows_updates = True

    def gaps(self, key, updates, value, report):
        return Gaps({op.id for op in updates if took_effect(op) and not value >> op.value & 1})


class FlagsChecker:
    """Eventual consistency: a read shows only bits that somebody has asked to set."""

    requested = 0

    def invoke(self, op):
        if op.f == "flag":
            self.requested |= 1 << op.value

    def complete(self, op):
        if op.f == "read" and op.value is not None and op.value & ~self.requested:
            return make_anomaly(AnomalyKind.PHANTOM_READ, "a read showed a flag that nobody set", op)
        return None


class FlagsWorkload(Workload):
    id = "flags"
    title = "Flags"
    wrong = "a flag that was set is gone"
    operations = {"flag": "set a flag", "read": "read all flags"}
    arguments = {"flag": ArgumentKind.UNIQUE}
    parameters = (WorkloadParameter("keys", "count", "the number of masks", "1"),)
    models = ("eventual",)
    anomalies = frozenset((AnomalyKind.LOST_ADD,))
    words = WorkloadVocabulary(subject="count")
    sequential = Flags()
    reader_class = FlagsReader

    def question(self, arrival, group, process):
        return self.pick(arrival.draw, group), None if arrival.f == "read" else self.next_number()

    def referee(self, model, context=None):
        return FlagsChecker()

    def finish(self, ending):
        return []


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
    assert final_ledger_bar(run.result, run.service.level).text.endswith(f" {lost} lost")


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
