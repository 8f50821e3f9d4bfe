"""Which replicas customers ask, read from the history."""

import pytest

from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.visibility import is_group_out_of_sight
from tests.placement.support import fixed_level

FAILOVER = {"client-failover": "on"}
US_DOWN = {"at": "2s", "for": "5s", "crash": "us"}


def operations(run, since_s, until_s, group="us"):
    history = run.session.judge.history.operations
    found = [op for op in history if op.group == group and since_s <= op.at / 1e6 < until_s]
    assert found
    return found


def asked(run, since_s, until_s, group="us"):
    return {op.asked for op in operations(run, since_s, until_s, group)}


def test_customers_without_a_replica_use_only_the_nearest_region():
    run = run_level(fixed_level((2, 1, 0)))
    assert asked(run, 0, 10) == {"n3"}
    assert run.result.uptime.spent == 0


def test_nearest_means_the_customers_round_trip():
    run = run_level(fixed_level((1, 1, 0), cluster={"client-rtt": {"asia~us": "10ms"}}))
    assert asked(run, 0, 10) == {"n1"}


@pytest.mark.parametrize("fault", [{"crash": "us"}, {"pause": "us"}, {"cut": "c:us | n3"}, {"cut": "n3 -/> c:us"}])
def test_customers_leave_a_silent_replica_and_return_when_it_recovers(fault):
    run = run_level(fixed_level((1, 1, 1), cluster=FAILOVER, faults=[{"at": "2s", "for": "5s", **fault}]))
    noticed_s = operations(run, 2, 7)[0].at / 1e6 + 0.4  # the first request's deadline
    assert asked(run, 0, noticed_s) == {"n3"}
    assert asked(run, noticed_s, 7) == {"n2"}
    assert asked(run, 7.26, 10) == {"n3"}
    assert all(op.in_time for op in operations(run, noticed_s, 10))


def test_customers_go_on_past_a_second_silent_region():
    run = run_level(fixed_level((1, 1, 1), cluster=FAILOVER, faults=[US_DOWN | {"crash": "eu us"}]))
    assert asked(run, 4, 7) == {"n1"}


def test_a_second_local_replica_is_used_before_another_region():
    run = run_level(fixed_level((1, 0, 2), faults=[US_DOWN | {"crash": "n2"}]))
    assert asked(run, 3, 7) == {"n3"}


def test_customers_who_reached_nobody_are_served_from_the_heal_on():
    run = run_level(fixed_level((2, 1, 0), faults=[{"at": "1s", "for": "6s", "cut": "us | asia eu"}]))
    assert not any(op.in_time for op in operations(run, 1, 7))
    assert all(op.in_time for op in operations(run, 7, 10))


def test_a_retry_goes_to_the_next_nearest_replica():
    workload = {"kind": "register", "retry": 1}
    run = run_level(fixed_level((1, 1, 1), cluster=FAILOVER, faults=[US_DOWN], workload=workload))
    first = operations(run, 2, 7)[0]
    assert (first.attempts, first.asked, first.completion) == (2, "n2", "ok")


@pytest.mark.parametrize(("move", "node"), [("freeze n3", "n3"), ("drain n3", "n2"), ("route us n1", "n1")])
def test_a_refusal_is_an_answer_but_the_operator_can_move_customers(move, node):
    level = fixed_level((1, 1, 1), cluster=FAILOVER, moves={"allow": ["freeze", "drain", "route"]})
    assert asked(run_level(level, moves=[f"1s {move}"]), 5, 10) == {node}


def test_lock_workers_fail_over_too():
    level = fixed_level(
        (2, 1, 1), cluster=FAILOVER | {"resource": ["n1"]}, strategies={"raft": {"leader": "n3"}}, faults=[US_DOWN],
        workload={"kind": "lock", "locks": 50, "work": "100%"}, deadline="2s",
    )  # fmt: skip
    run = run_level(level)
    assert "n4" not in asked(run, 4, 6)
    assert "n4" in asked(run, 8, 10)


def test_without_the_key_customers_stay_with_a_dead_replica():
    assert asked(run_level(fixed_level((1, 1, 1), faults=[US_DOWN])), 0, 10) == {"n3"}


def test_an_empty_region_implies_the_key():
    assert fixed_level((2, 1, 0)).hash == fixed_level((2, 1, 0), cluster=FAILOVER).hash
    with pytest.raises(BadInput, match="client-failover"):
        fixed_level((2, 1, 0), cluster={"client-failover": "off"})


def test_some_region_must_have_a_node():
    with pytest.raises(BadInput, match="no region has any nodes"):
        fixed_level((0, 0, 0))


def test_a_fault_on_a_request_does_not_take_a_ping():
    faults = [US_DOWN, {"at": "7s", "lose": "request client -> n3"}]
    run = run_level(fixed_level((1, 1, 1), cluster=FAILOVER, faults=faults))
    assert sum(not op.in_time for op in operations(run, 7, 10)) == 1


@pytest.mark.parametrize(
    ("counts", "console", "cut", "is_hidden"),
    [
        ((2, 3, 0), "us", "eu | asia us", False),
        ((2, 3, 0), "asia", "eu | asia us", False),
        ((5, 0, 0), "asia", "us | asia eu", True),
    ],
)
def test_customers_without_a_replica_are_hidden_only_on_the_far_side(counts, console, cut, is_hidden):
    level = fixed_level(counts, cluster={"ops": console}, faults=[{"at": "1s", "cut": cut}], show={"far-side": "off"})
    assert is_group_out_of_sight(run_level(level, until_us=4_000_000).session, "us") == is_hidden


def test_the_map_follows_the_customers_and_says_nothing_of_an_empty_regions_outage():
    faults = [US_DOWN, {"at": "6s", "crash": "eu", "warn": "3s"}]
    level = fixed_level((2, 0, 1), faults=faults, forecast=[{"faults": "exact"}])
    view = build_shift_view(run_level(level, until_us=4_000_000).session)
    assert {group.name: group.asks for group in view.groups} == {"asia": "n1 n2", "us": "n1 n2"}
    assert (len(view.faults), len(view.forecast.faults)) == (1, 1)


def test_an_empty_region_is_marked_as_cut_off_with_the_minority_that_it_uses():
    level = fixed_level((2, 1, 0), faults=[{"at": "1s", "cut": "asia | eu us"}])
    view = build_shift_view(run_level(level, until_us=2_000_000).session)
    assert [region.name for region in view.regions if region.cut_off] == ["eu", "us"]


def test_losing_one_replica_moves_no_session_of_another():
    level = fixed_level((0, 0, 3), moves={"allow": ["drain"]})
    before, after = (run_level(level, moves=moves).session.clients["us"] for moves in ([], ["1s drain n1"]))
    assert [before.next_node(turn) for turn in range(6)] == ["n1", "n2", "n3"] * 2
    assert [after.next_node(turn) for turn in range(6)] == ["n2", "n2", "n3"] * 2
