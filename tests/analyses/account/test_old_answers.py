"""An answer is called stale, and its node behind, only if it was a read and the history proves that."""

from __future__ import annotations

import pytest

from capgame.analyses.account.evidence import RunEvidence
from capgame.analyses.correctness import result_correctness
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.views.account.items import count_harm
from capgame.views.debrief.notes import describe_first_case
from capgame.views.wording.anomalies import describe_anomaly
from tests.analyses.account.reading import checked_views, mechanism, views_of
from tests.support.three_regions import ASYNC, hide_write_order, overlapping_writes, request, three_regions

pytestmark = pytest.mark.slow

ONLY_READS = "kind: config, keys: 1, read: 100%"


def test_a_node_that_lacked_the_winner_of_two_overlapping_writes_is_called_behind():
    (view,) = checked_views(overlapping_writes())
    assert view.item.first_operation.value == 901
    assert (view.harm, mechanism(view)) == ("1 stale read", ("own-copy", "n1"))


@pytest.mark.parametrize(
    ("prices", "counted", "harm"),
    [("stale-read: 2", 0, "1 read that went back in time"), ("stale-read: 2, new-old-inversion: 2", 1, "1 stale read")],
)
def test_the_account_counts_an_inversion_as_a_stale_read_exactly_if_the_meter_does(prices, counted, harm):
    level = overlapping_writes(score=f"prices: {{{prices}}}")
    run = run_level(level)
    (view,) = views_of(run)
    assert (result_correctness(level, run.result).used, count_harm(view.item)) == (counted, harm)


def test_a_wiped_write_from_the_future_is_neither_cited_nor_the_reason_for_a_later_stale_read():
    faults = (
        "{at: 0s, for: 2s, clock: n1, skew: 60s}, {at: 500ms, for: 4s, cut: n1 | n2 n3}, "
        "{at: 2s, for: 1s, crash: n1, disk: wipe}, {at: 7s, for: 3s, cut: n2 | n3 n1}"
    )
    requests = [request("100ms", "n1", "cas", "1 2"), request("1s", "n1", "write", 900)]
    requests += [request("8s", "n3", "write", 901), request("8010ms", "n2", "write", 902)]
    requests += [request("9s", "n3", "read"), request("13s", "n3", "read")]
    slow = ", {at: 7s, for: 2s, link: c:c -> n3, delay: 5ms}, {at: 7s, for: 2s, link: n3 -> c:c, delay: 50ms}"
    run = run_level(three_regions("crdt: {}", ONLY_READS, faults + slow, rate=1, allow="freeze", requests=requests))
    (view,) = [view for view in views_of(run) if view.is_wrong_answer]
    assert "the newer v902 had been applied" in view.item.anomalies[0].sentence
    assert mechanism(view) == ("own-copy", "n3")


def test_a_node_that_holds_a_later_write_with_an_earlier_timestamp_is_not_called_behind():
    requests = [request("1s", "n1", "write", 901), request("2s", "n2", "write", 902), request("6s", "n2", "read")]
    workload = "kind: register, keys: 1, reads: 100%"
    level = three_regions("crdt: {}", workload, "{at: 0s, clock: n1, skew: 5s}", allow="freeze", requests=requests)
    run = run_level(level)
    evidence = RunEvidence(run.judged, run.service, range(run.judged.duration))
    [anomaly] = [charge.anomaly for charge in run.service.judge.charges if charge.anomaly.kind == "stale-read"]
    read = evidence.involved(anomaly)[0]
    assert (read.value, evidence.may_be_fresh(anomaly), evidence.is_order_guessed(read)) == (901, True, False)


@pytest.mark.parametrize("register", ["lww", "mv"])
def test_a_cut_off_node_is_called_behind_under_either_kind_of_register(register):
    requests = [request("1s", "n2", "write", 902), request("2s", "n1", "read")]
    strategy = f"crdt: {{register: {register}}}"
    faults = "{at: 500ms, for: 3s, cut: n1 | n2 n3}"
    level = three_regions(strategy, "kind: register, reads: 100%", faults, allow="freeze", requests=requests)
    (view,) = checked_views(level)
    assert (view.harm, mechanism(view)) == ("1 stale read", ("own-copy", "n1"))


@pytest.mark.parametrize(("reader", "reason"), [("n3", "own-copy"), ("n2", "skewed-timestamps")])
@pytest.mark.parametrize(
    ("workload", "update"), [("kind: feed, users: 1, read: 100%", "post"), ("kind: register, reads: 100%", "write")]
)
def test_a_skewed_clock_explains_only_the_read_at_a_node_that_had_the_write(workload, update, reader, reason):
    requests = [request("1s", "n1", update, 901), request("2s", "n2", update, 902), request("5s", reader, "read")]
    requests.append(request("10s", "n2", update, 903))
    faults = "{at: 0s, clock: n1, skew: 3s}, {at: 500ms, for: 8s, cut: n3 | n1 n2}"
    level = three_regions("crdt: {}", workload, faults, allow="freeze", requests=requests, score="model: linearizable")
    (view,) = views_of(run_level(level))
    assert mechanism(view)[0] == reason


@pytest.mark.parametrize("moves", [[], ["12s tune conflict siblings"]], ids=["no move", "tuned later"])
def test_a_later_conflict_rule_does_not_change_the_reason_for_an_earlier_read(moves):
    """As siblings, 902 would have prevailed. At the time of the read, 901 did, through its skewed timestamp."""
    requests = [request("1s", "n1", "write", 901), request("2s", "n2", "write", 902), request("6s", "n2", "read")]
    requests.append(request("8s", "n1", "write", 903))
    strategy = "quorum: {r: 1, w: 1, anti-entropy-every: 1s}"
    workload = "kind: register, keys: 1, reads: 100%"
    level = three_regions(
        strategy, workload, "{at: 0s, clock: n1, skew: 5s}", allow="tune], knobs: [conflict", requests=requests
    )
    (view,) = views_of(run_level(level, moves=moves))
    assert (view.harm, mechanism(view)[0]) == ("1 stale read", "skewed-timestamps")


def test_no_node_is_called_behind_if_the_order_of_overlapping_writes_is_a_guess(monkeypatch):
    hide_write_order(monkeypatch)
    level = overlapping_writes()
    run = run_level(level)
    (view,) = views_of(run)
    assert view.item.first_operation.value == 902  # the write that every replica keeps
    assert (view.harm, view.why) == ("1 wrong answer", tr("account.overlapping-writes"))
    first_case = describe_first_case(ScoredRun(level, run.result), view.item)
    assert first_case.startswith("First case: Reads at n1 disagreed about which version")


def test_a_node_that_lacked_a_write_which_came_in_turn_is_called_behind():
    (view,) = checked_views(overlapping_writes(second_write_at="1500ms"))
    assert view.item.first_operation.value == 901
    assert (view.harm, mechanism(view)) == ("1 stale read", ("own-copy", "n1"))


def cas_at_deposed_primary(values):
    """The new primary changes 0 to 901, and then the old one gets a cas. Return the run, and the item of that cas."""
    requests = [request("6s", "n2", "cas", "0 901"), request("7s", "n1", "cas", values)]
    level = three_regions(ASYNC, ONLY_READS, "{at: 1s, cut: a | b c}", rate=1, requests=requests)
    run = run_level(level, moves=["2s promote n2"])
    return run, next(view for view in views_of(run) if view.item.kind == "stale-read")


def test_a_cas_on_a_replaced_value_is_not_told_as_a_read():
    run, view = cas_at_deposed_primary("0 902")
    assert view.harm.startswith("1 update based on old data")
    incident = describe_anomaly(run.service, view.item.anomalies[0])
    assert "the value that they expected had already been replaced" in incident


def test_a_cas_that_an_old_copy_declined_is_not_counted_as_a_read():
    _, view = cas_at_deposed_primary("901 902")
    assert view.harm == "1 update based on old data"


def test_a_failover_explains_a_cas_whose_proof_does_not_cite_the_lost_write():
    faults = "{at: 1s, link: n1 -> n2 n3, delay: 60s}, {at: 2s, crash: n1}"
    level = three_regions(ASYNC, "kind: config, keys: 1, cas: 30%, read: 70%", faults, rate=1)
    run = run_level(level, moves=["2.1s promote n2"], seed="S22", traced=False)
    evidence = RunEvidence(run.judged, run.service, range(run.judged.duration))
    [anomaly] = [charge.anomaly for charge in run.service.judge.charges if charge.anomaly.kind == "new-old-inversion"]
    assert [op.f for op in evidence.involved(anomaly)] == ["cas"]
    named, sighting = evidence.explain(anomaly)
    assert (named.name, sighting.node, sighting.details["acknowledger"]) == ("lossy-failover", "n2", "n1")
