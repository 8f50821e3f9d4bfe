"""A feed read must return a post and an access list that are consistent with each other."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import Verdict


def history(*steps: tuple[int, str, object]) -> RecordedHistory:
    """Build a sequential history from (process, f, value) triples."""
    return RecordedHistory(
        [
            Operation(n, process, "eu", f, "u0", value, 10 * n, 2 * n, 100, Completion.OK, 10 * n + 5, 2 * n + 1)
            for n, (process, f, value) in enumerate(steps, 1)
        ],
        workload="feed",
    )


ALICE = ((1, "post", 1), (1, "post", 2), (1, "set-acl", 3))


@pytest.mark.parametrize(
    ("seen", "kinds"),
    [
        ((2, 3), []),
        ((1, 0), []),  # old, and whole
        ((2, 0), []),
        ((1, 3), [AnomalyKind.LEAK]),  # she had taken post 1 down before she let anybody in
    ],
)
def test_an_old_post_with_a_new_access_list_is_a_leak(seen: tuple[int, int], kinds: list[AnomalyKind]) -> None:
    found = MODELS["transactional-causal"].check(history(*ALICE, (2, "read", seen)), CheckBudget(10_000))
    assert [anomaly.kind for anomaly in found.anomalies] == kinds


@pytest.mark.parametrize("model", ["register", "sequential", "causal-convergence", "causal", "sessions"])
def test_only_transactional_causal_forbids_a_torn_feed_read(model: str) -> None:
    """The read saw the post before Alice took it down, and the access list after she added the reader."""
    first, *later = history(ALICE[0], (2, "read", (1, 3)), *ALICE[1:]).operations
    read = replace(later[0], returned=20, ended=200)
    recorded = RecordedHistory([first, read, *later[1:]], workload="feed")
    assert MODELS[model].check(recorded, CheckBudget(10_000)).verdict is Verdict.VALID
    assert [it.kind for it in MODELS["transactional-causal"].check(recorded, CheckBudget(10_000)).anomalies] == [
        AnomalyKind.LEAK
    ]
