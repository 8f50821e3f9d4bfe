"""Session guarantees for sums and sets, on short histories of one session."""

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.budget import unlimited_budget
from capgame.checkers.online import replay_anomalies
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.base import WorkloadConfig
from tests.checkers.recording import Recording

OWN, OTHER = 0, 1


def kinds(workload, model, steps):
    history = Recording(key="k0")
    for process, f, value in steps:
        history.did(f, value, process=process)
    referee = WORKLOADS[workload](WorkloadConfig({"accounts": 1, "opening": 10, "sums": (1, 1)})).online_checker(model)
    return [anomaly.kind for anomaly in replay_anomalies(referee, history.recorded().operations, unlimited_budget())]


@pytest.mark.parametrize(
    ("workload", "steps", "violation"),
    [
        ("counter", [(OTHER, "add", 1), (OWN, "read", 0)], None),
        ("counter", [(OWN, "add", 1), (OWN, "read", 0)], AnomalyKind.LOST_OWN_WRITE),
        ("counter", [(OTHER, "add", 1), (OWN, "read", 1), (OWN, "read", 0)], AnomalyKind.WENT_BACK),
        (
            "counter",
            [(OTHER, "add", 1), (OWN, "read", 1), (OWN, "add", 1), (OWN, "read", 1)],
            AnomalyKind.LOST_OWN_WRITE,
        ),
        ("bank", [(OTHER, "withdraw", 3), (OWN, "balance", 10)], None),
        ("bank", [(OWN, "withdraw", 3), (OWN, "balance", 10)], AnomalyKind.LOST_OWN_WRITE),
        ("bank", [(OWN, "deposit", 3), (OTHER, "withdraw", 3), (OWN, "balance", 10)], None),
        ("cart", [(OTHER, "add", 1), (OWN, "view", ())], None),
        ("cart", [(OWN, "add", 1), (OWN, "view", ())], AnomalyKind.LOST_OWN_WRITE),
        ("cart", [(OWN, "add", 1), (OTHER, "remove", 1), (OWN, "view", ())], None),
        ("cart", [(OWN, "add", 1), (OWN, "remove", 1), (OWN, "view", (1,))], AnomalyKind.LOST_OWN_WRITE),
        ("cart", [(OTHER, "add", 1), (OWN, "view", (1,)), (OWN, "view", ())], AnomalyKind.WENT_BACK),
        (
            "cart",
            [(OWN, "add", 1), (OTHER, "remove", 1), (OWN, "view", ()), (OWN, "view", (1,))],
            AnomalyKind.WENT_BACK,
        ),
    ],
)
def test_sessions_forbid_some_stale_reads_and_eventual_allows_all(workload, steps, violation):
    assert kinds(workload, "sessions", steps) == ([violation] if violation else [])
    assert kinds(workload, "eventual", steps) == []


@pytest.mark.parametrize("model", ["sessions", "eventual"])
def test_a_result_that_no_state_explains_is_invalid_in_weak_models_too(model):
    assert kinds("counter", model, [(OWN, "add", 1), (OWN, "read", 2)]) == [AnomalyKind.DOUBLE_ADD]
    assert kinds("cart", model, [(OTHER, "add", 1), (OWN, "view", (7,))]) == [AnomalyKind.PHANTOM_READ]
