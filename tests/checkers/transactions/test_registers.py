"""Each rw-register anomaly is found in its smallest history, and rules out the same levels as in Elle."""

from dataclasses import replace

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from tests.checkers.transactions.scripted_transactions import history

TOGETHER = {
    "": (("wx1 wx2", "rx2 wx3 rx3", "rx", "rx3"), ""),
    "G1a": (("!wx1", "rx1"), "read-committed"),
    "G1b": (("wx1 wx2", "rx1"), "read-committed"),
    "G1c": (("wx1 ry1", "rx1 wy1"), "read-committed"),
    "G-single-item": (("rx ry1", "wx1 wy1"), "consistent-view repeatable-read"),
    "G-nonadjacent-item": (("wx1", "wy1", "rx1 ry", "rx ry1"), "repeatable-read snapshot-isolation"),
    "G2-item": (("wx1 ry", "wy1 rx"), "repeatable-read"),
    # both read 1; whoever came second did not see that it had been overwritten
    "lost-update G2-item": (("wx1", "rx1 wx2", "rx1 wx3"), "cursor-stability"),
    "internal": (("wx1 rx2", "wx2"), "snapshot-isolation"),
    "future-read": (("rx1 wx1",), "read-committed"),
    "garbage-read": (("rx7",), "read-uncommitted"),
}


def judged(recorded, **parameters):
    found = MODELS["rw-register"].check(replace(recorded, parameters=parameters), CheckBudget())
    return {anomaly.kind.value for anomaly in found.anomalies}, found.facts["weakest_ruled_out"]


@pytest.mark.parametrize("kinds", TOGETHER)
def test_each_anomaly_of_concurrent_transactions_is_found(kinds: str) -> None:
    texts, out = TOGETHER[kinds]
    assert judged(history(*texts, lists=False)) == (set(kinds.split()), out.split())


def test_versions_are_ordered_by_real_time_or_process_order() -> None:
    found = {"G-single-item-realtime"}, ["strong-snapshot-isolation"]
    assert judged(history("wx1", "wx2", "rx1", in_turn=True, lists=False)) == found
    assert judged(history("wx1", "wx2", "rx1 wx3", in_turn=True, lists=False)) == found
    together = history("0:wx1", "0:wx2 wy1", "1:ry1 rx1", lists=False)
    together.operations[1].called = together.operations[0].returned + 0.5  # the same client, and no other order in time
    together.operations[1].returned = 9
    assert judged(together) == ({"G-single-item-process"}, ["strong-session-snapshot-isolation"])


def test_linearizable_keys_turns_a_realtime_anomaly_into_a_plain_one() -> None:
    recorded = history("wx1", "wx2 wy1", "ry1 rx1", in_turn=True, lists=False)
    assert judged(recorded)[0] == {"G-single-item-realtime"}
    assert judged(recorded, **{"linearizable-keys": True})[0] == {"G-single-item"}


READ_BEFORE = "wx1 wy1", "ry1 wx2 wz1"  # so x was 1 before it was 2


@pytest.mark.parametrize(
    ("texts", "in_turn", "expected"),
    [
        ((*READ_BEFORE, "rz1 rx1"), False, ("G-single-item", "consistent-view repeatable-read")),
        ((*READ_BEFORE, "rx1"), True, ("G-single-item-realtime", "strong-snapshot-isolation")),
        (("0:wx1 wy1", "1:ry1 wx2", "1:rx1"), True, ("G-single-item-process", "strong-session-snapshot-isolation")),
        (("wx1 wy1", "ry1 wx2 wz1", "rz1 wv1", "rv1 rx1"), False, ("G-single-item", "consistent-view repeatable-read")),
    ],
)
def test_a_read_dependency_orders_the_writes_to_other_keys(texts, in_turn, expected) -> None:
    kind, out = expected
    assert judged(history(*texts, in_turn=in_turn, lists=False)) == ({kind}, out.split())


def test_reads_that_need_both_orders_of_two_writers_are_g2_item() -> None:
    """The reader saw one key from each writer, so each writer must have come last."""
    recorded = history("wx1 wy1", "wx2 wy2", "rx1 ry2", lists=False)
    assert judged(recorded) == ({"G2-item"}, ["repeatable-read"])


def test_process_order_counts_even_if_all_transactions_overlap() -> None:
    recorded = history("0:wx1 wy1", "1:ry1 wx2", "1:rx1", lists=False)
    assert judged(recorded) == ({"G-single-item-process"}, ["strong-session-snapshot-isolation"])
