"""Each list-append anomaly is found in its smallest history, and rules out the same levels as in Elle."""

from dataclasses import replace

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.i18n import tr
from tests.checkers.transactions.scripted_transactions import history

TOGETHER = {
    # a cycle of writes: x says 1 before 2, y the other way round
    "G0": (("ax1 ay1", "ax2 ay2", "rx12 ry21"), "read-uncommitted"),
    "G1a": (("!ax1", "rx1"), "read-committed"),
    "G1b G-single-item": (("ax1 ax2", "rx1"), "read-committed"),
    "G1c": (("ax1 ry1", "ax2 ay1", "rx12 ry1"), "read-committed"),
    "G-single-item": (("ax1 ay1", "ax2 ry", "rx12"), "consistent-view repeatable-read"),
    # long fork: two readers see two writes in opposite orders
    "G-nonadjacent-item": (("ax1", "ay1", "rx1 ry", "rx ry1"), "repeatable-read snapshot-isolation"),
    "G2-item": (("ax1 ry", "ay1 rx"), "repeatable-read"),
    "internal": (("ax1", "rx1 ax2 rx1"), "snapshot-isolation"),
    "future-read": (("rx1 ax1",), "read-committed"),
    "lost-update G-single-item": (("rx ax1", "rx ax2", "rx12"), "cursor-stability"),
    "dirty-update G1a": (("!ax1", "ax2", "rx12"), "read-committed"),
    "duplicate-elements": (("ax1", "rx11"), "read-uncommitted"),
    "incompatible-order": (("ax1", "ax2", "ax3", "rx12", "rx132"), "read-committed"),
    "garbage-read": (("rx7",), "read-uncommitted"),
}
IN_TURN = {
    "G0-realtime": (("ax1", "ax2", "rx21"), "strong-read-uncommitted"),
    "G0-process": (("0:ax1", "0:ax2", "1:rx21"), "strong-session-read-uncommitted"),
    "G1c-realtime": (("rx1", "ax1"), "strong-read-committed"),
    "G-single-item-realtime": (("ax1", "ax2", "rx1", "rx12"), "strong-snapshot-isolation"),
    "G-single-item-process": (("0:ax1", "1:ax2", "1:rx1", "2:rx12"), "strong-session-snapshot-isolation"),
}


def judged(recorded, **parameters):
    found = MODELS["list-append"].check(replace(recorded, parameters=parameters), CheckBudget())
    return {anomaly.kind.value for anomaly in found.anomalies}, found.facts["weakest_ruled_out"]


@pytest.mark.parametrize("kinds", TOGETHER)
def test_each_anomaly_of_concurrent_transactions_is_found(kinds: str) -> None:
    texts, out = TOGETHER[kinds]
    assert judged(history(*texts)) == (set(kinds.split()), out.split())


@pytest.mark.parametrize("kinds", IN_TURN)
def test_each_process_or_realtime_anomaly_is_found(kinds: str) -> None:
    texts, out = IN_TURN[kinds]
    assert judged(history(*texts, in_turn=True)) == (set(kinds.split()), out.split())


def test_only_anomalies_that_violate_the_requested_level_are_charged() -> None:
    texts = "0:rx rz1", "1:ax1", "1:rz", "2:az1"  # the first read what the last one wrote later
    by_level = {
        level: judged(history(*texts, in_turn=True), **{"consistency-model": level})[0]
        for level in ("serializable", "strong-session-snapshot-isolation", "strong-read-committed")
    }
    assert by_level == {
        "serializable": set(),
        "strong-session-snapshot-isolation": {"G-nonadjacent-item-process"},
        "strong-read-committed": {"G1c-realtime"},
    }


@pytest.mark.parametrize(
    ("texts", "why"),
    [
        (("ax1", "ax1", "rx1"), tr("txn.keys-left-out", count=1)),
        (("!ax1", "?rx"), tr("txn.none-ok")),
    ],
)
def test_duplicate_appends_or_no_committed_transactions_give_unknown(texts: tuple[str, ...], why: str) -> None:
    found = MODELS["list-append"].check(history(*texts), CheckBudget())
    assert (found.verdict.value, found.why) == ("unknown", why)
