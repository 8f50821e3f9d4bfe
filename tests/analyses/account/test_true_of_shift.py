"""Each sentence of an account is true of the shift: its nodes, its order, and what it says a customer did."""

from __future__ import annotations

import pytest

from capgame.analyses.account.investigation import account_of, observed_account
from capgame.analyses.account.items import Basis
from capgame.game.headless import RunChoices, run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.nights import resolve_play
from capgame.views.account.items import describe_theorem
from capgame.views.debrief.notes import describe_first_case, describe_hidden_costs
from tests.analyses.account.reading import checked_views, items_of, main_view, mechanism, views_of
from tests.support.level_files import case
from tests.support.three_regions import three_regions
from tests.support.two_regions import NODES_ONLY, small


def failovers(faults, knobs="failover: manual", keys="2"):
    strategy = f"primary-backup: {{primary: n1, replication: async, reads: nearest, {knobs}}}"
    return three_regions(strategy, f"kind: register, keys: {keys}, reads: 50%", faults)


@pytest.mark.soak
def test_a_dead_primary_that_reboots_after_the_shift_explains_no_stale_read():
    knobs = {"place": "bay:2 mesa:3 glen:0 cape:0", "primary": "bay"}
    views = checked_views(find_level("rolling-blackouts"), "25.1s promote n3", strategy="primary-backup", knobs=knobs)
    assert mechanism(views[0]) == ("own-copy", "n2")
    assert "The requests went to n3, n4 and n5, which were down." in [view.why for view in views]


@pytest.mark.slow
def test_an_old_primary_that_reboots_during_the_shift_has_not_taken_over():
    level = failovers("{at: 1s, for: 9s, crash: n1}, {at: 6s, cut: n2 | n3}, {at: 6s, cut: n1 | n2 n3}")
    views = checked_views(level, "2s promote n2")
    assert "stale-read" in [view.item.kind for view in views]
    assert not any("n1 took over" in view.why for view in views)


@pytest.mark.slow
def test_a_takeover_explains_the_lost_writes_but_not_the_stale_reads_before_it():
    level = failovers("{at: 1s, cut: n1 | n2 n3}, {at: 9s, crash: n1}", keys="fresh")
    by_kind = {view.item.kind: view for view in reversed(checked_views(level, "11.9s promote n2"))}
    assert mechanism(by_kind["lost-write"]) == ("lossy-failover", "n2")
    assert mechanism(by_kind["stale-read"])[0] == "own-copy"


@pytest.mark.slow
def test_a_takeover_while_the_cluster_settles_is_dated_after_the_shift():
    faults = "{at: 1s, link: n1 -> n2 n3, delay: 60s}, {at: 13s, crash: n1, disk: wipe}"
    level = failovers(faults, "failover: auto, detect: 20s", keys="fresh")
    loss = next(view for view in checked_views(level) if view.item.kind == "lost-write")
    assert mechanism(loss)[0] == "lossy-failover"
    assert loss.why.endswith(tr("account.after-shift"))


@pytest.mark.slow
def test_an_earlier_failover_does_not_hide_why_the_monitor_now_waits():
    view = main_view(case("monitor-waits"))
    assert view.failover == (
        "At 0:07 the cluster failed over by itself, from n1 to n2. From 0:20 to 0:44 the monitor promoted nobody: "
        "the last failover was less than 10m ago (recovery-block)."
    )
    assert view.cause == "n2 down at 0:16, plus n1 down at 0:04"


def test_a_lost_withdrawal_is_not_told_as_a_read():
    level = case("more-money")
    run = run_level(level, moves=["5s promote n2"])
    first_case = describe_first_case(ScoredRun(level, run.result), account_of(run).main_item)
    assert first_case == "First case: An acknowledged withdrawal of 80 from the account was lost (n1)."


@pytest.mark.slow
def test_customers_who_could_reach_the_majority_are_not_told_of_the_theorem():
    views = checked_views(case("refusal"))
    assert views[0].why.endswith("stayed with n1 and n2, which refused them, but could have reached the majority.")
    assert not describe_theorem(views)


@pytest.mark.slow
def test_customers_who_are_cut_off_with_their_replicas_had_no_other_way():
    views = checked_views(case("refusal", "n1 n2 | n3 n4 n5", "east | west eu"))
    assert views[0].item.explanation.detour is None
    assert describe_theorem(views) == tr("account.theorem-refused")


@pytest.mark.slow
def test_customers_of_a_cut_off_backup_could_have_reached_the_primary():
    views = checked_views(small(NODES_ONLY), strategy="pb")
    failed = next(view for view in views if not view.is_wrong_answer)
    assert failed.why.endswith("but could have reached n1, the primary.")


@pytest.mark.slow
def test_the_fault_in_force_is_named_before_those_that_had_healed():
    view = next(view for view in items_of(case("regions-in-turn")) if view.item.median_us > 49_000_000)
    assert len(view.item.causes) > 1
    assert view.cause.startswith("EU-WEST-1 down at 0:50, plus ")


@pytest.mark.soak
def test_other_failures_of_a_calm_night_do_not_put_an_empty_share_down_to_the_strategy():
    moves = ["8s rebalance n2 n1 8400", "8s rebalance n2 n3 7280"]
    (view,) = items_of("any-port", strategy="escrow", seed="WOTI7", moves=moves)
    assert view.item.basis is Basis.ENOUGH
    assert view.cause.startswith("WEST PORT, BANK and EAST PORT partitioned at 0:10")
    assert view.item.reason.node == "n3"


@pytest.mark.soak
def test_a_leader_that_steps_down_after_a_refusal_is_not_said_to_have_been_missing():
    level = find_level("speed-of-light")
    play = next(play for play in level.plays if play.name == "reference")
    choices = RunChoices.of_play(resolve_play(level, play))
    views = checked_views(level, *choices.moves, strategy=choices.offer, knobs=dict(choices.knobs))
    assert any("transfer" in view.cause and view.why for view in views)


@pytest.mark.slow
def test_writes_that_a_split_brain_discarded_and_later_writes_hid_are_called_lost():
    level = failovers("{at: 2s, for: 8s, cut: a | b c}")
    run = run_level(level, moves=["3s promote n2"], traced=False)
    views = views_of(run)
    lost = run.result.ledger.lost
    assert any(view.harm.endswith("diverged and lost writes") for view in views)
    assert sum(view.item.count for view in views if "lost write" in view.harm) == lost
    assert f"In all, {lost} acknowledged writes were lost." in describe_hidden_costs(ScoredRun(level, run.result))
    assert checked_views(level, "3s promote n2")


@pytest.mark.slow
def test_a_reason_that_names_one_node_explains_only_the_answers_of_that_node():
    level = small("{at: 1s, for: 10s, link: n1 -> n2 n3, delay: 300ms}", deadline="2s")
    run = run_level(level, strategy="raft", moves=["1s reads n2 stale", "1s reads n3 stale"], traced=False)
    operations = run.service.judge.history.operations
    items = [item for item in observed_account(run).items if item.anomalies]
    (item,) = items
    assert {operations[number - 1].node for number in item.operations} == {"n2", "n3"}
    assert {operations[number - 1].node for number in item.explanation.operations} == {item.reason.nodes[0]}


def test_an_answer_that_only_the_final_search_refutes_is_not_called_stale():
    level = case("unordered")
    run = run_level(level)
    (view,) = views_of(run)
    assert (view.heading, view.why) == ("1 wrong answer: n2 cut off from n1 at 0:01", "")
    assert "the other requests rule out" in describe_first_case(ScoredRun(level, run.result), view.item)
