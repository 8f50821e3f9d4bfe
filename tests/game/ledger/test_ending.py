"""Every strategy's shift ends the same way: fences are lifted, replicas settle, and the unfenced ones are judged."""

import pytest

import capgame
from capgame.analyses.account.investigation import account_of, observed_account
from capgame.game.headless import RunChoices, run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.views.debrief.notes import describe_hidden_costs
from tests.support.ledger_cases import case_level, fates, play, updates

FORCE = "3s force n1"


def blamed(run):
    return {anomaly.operations[0] for anomaly in run.result.anomalies}


def ids(operations):
    return {op.id for op in operations}


@pytest.mark.slow
def test_fencing_the_new_primary_at_the_last_second_hides_no_loss():
    moves = ["11.2s route tower n3", "45s promote n3", "45s route hall n3", "64s fence n3"]
    result = run_level(find_level("your-monitor-is-lying"), moves=moves).result
    assert (result.score, result.ledger.lost, result.digest) == (3, 12, "5e17e5a4ca84f0cd")


def test_fencing_every_node_does_not_save_a_replaced_primary_s_writes():
    run = play("fence-all-fork", "2s promote n2", *(f"28s fence n{number}" for number in (1, 2, 3)))
    assert (run.result.score, run.result.ledger.lost, blamed(run)) == (3, 205, ids(updates(run, 1)))
    assert all(machine.fenced for machine in run.service.cluster.machines.values())


@pytest.mark.parametrize("knobs", ["{}", "{gossip: 20s}"])
def test_a_fenced_node_has_time_to_pass_its_updates_on(knobs):
    result = play("early-audit", "8s fence n1", knobs=("{}", knobs)).result
    assert (result.score, result.counts) == (771, {})


def test_an_old_primary_that_was_fenced_in_time_stays_shut_out():
    run = play("fenced-first", "3s fence n1", "4s promote n2")
    assert (run.result.score, run.result.counts) == (875, {})
    assert set(run.service.final_values["k0"]) == {"n2", "n3"}


@pytest.mark.parametrize("move", ["17.9s replace n1", "24.9s fence n1"])
def test_ending_a_fork_costs_every_write_of_the_side_that_goes(move):
    run = play("overwritten", FORCE, move)
    assert (run.result.outcome, run.result.ledger.exact) == ("lost", True)
    assert blamed(run) == ids(updates(run, 2, node="n1"))
    assert run.result.ledger.lost == len(blamed(run))


def test_a_second_wipe_does_not_erase_the_record_of_the_first():
    run = play("overwritten", FORCE, "6s replace n1", "16s replace n1")
    assert blamed(run) == ids(updates(run, 2, node="n1")) != set()


@pytest.mark.parametrize(("disk", "moves"), [("keep", ["15s replace n1"]), ("wipe", ["15s replace n1"]), ("wipe", [])])
def test_wiping_a_side_costs_what_was_on_its_disk_whether_a_move_or_a_fault_does_it(disk, moves):
    crash = ("faults:", f"faults:\n  - {{at: 14s, crash: n1, disk: {disk}}}")
    run = play("overwritten", FORCE, *moves, crash=crash)
    assert blamed(run) == ids(updates(run, 2, node="n1")) != set()


@pytest.mark.parametrize("node", ["n1", "n2"])
def test_wiping_a_replica_whose_writes_the_others_had_is_free(node):
    assert play("overwritten", f"14s replace {node}").result.counts == {}


@pytest.mark.parametrize("knobs", ["{}", "{old-primary: stays}"])
def test_wiping_an_old_primary_costs_its_writes_whether_or_not_it_would_have_stayed(knobs):
    changes = {"strategy": ("raft: {leader: n2}", f"primary-backup: {knobs}"), "allow": ("force", "promote")}
    run = play("overwritten", "2s promote n2", "2.5s replace n1", **changes)
    assert blamed(run) == ids(updates(run, 2, node="n1")) != set()


def test_a_late_fence_does_not_rescue_replicas_that_never_repair():
    run = play("never-repairs", "18.9s fence n3")
    assert (run.result.outcome, blamed(run)) == ("lost", ids(updates(run, 2, node="n3")))


@pytest.mark.parametrize("fenced", [(), ("n2",), ("n2", "n3"), ("n1", "n2", "n3")])
def test_an_empty_disk_in_a_cluster_without_a_primary_only_lags(fenced):
    run = play("wiped-primary", *(f"19s fence {node}" for node in fenced))
    assert (run.result.score, fates(run)) == (939, (155, 0, 0, 0, 0))


@pytest.mark.sampled
@pytest.mark.parametrize("knobs", ["primary: n1", "old-primary: stays"])
@pytest.mark.parametrize("late", [(), ("24.9s fence n2",)])
def test_payments_that_are_lost_or_diverged_break_money_conserved(knobs, late):
    result = play("fork-contract", "3s promote n2", *late, knobs=("primary: n1", knobs)).result
    assert result.contracts == {"money-conserved": "broken"}


def test_a_free_oversell_does_not_cancel_a_lost_seat():
    result = play("cheap-charge-first", "3s promote n2").result
    assert (result.ledger.lost, result.counts["lost-seat"], result.truth.spent) == (90, 90, 90 * 5)


def test_the_debrief_counts_the_lost_write_that_also_showed_the_split_brain():
    run = play("two-counts")
    assert (
        sum(item.count for item in observed_account(run).items if item.kind in ("lost-write", "diverged-write")) == 39
    )
    assert (run.result.ledger.lost, run.result.truth.spent, run.result.counts["split-brain"]) == (39, 39, 1)


@pytest.mark.parametrize(("disk", "state"), [("keep", "at_risk"), ("wipe", "lost")])
def test_updates_that_are_only_on_a_stopped_disk_are_at_risk_and_not_lost(disk, state):
    level = case_level("early-audit", crash=("faults:", f"faults:\n  - {{at: 6s, crash: n1, disk: {disk}}}"))
    with capgame.start(level) as game:
        game.advance("8s")
        ledger = game.observe().ledger
    assert getattr(ledger, state) == ledger.acknowledged - ledger.safe > 10


def test_forcing_both_sides_into_one_cluster_costs_the_replaced_writes_of_one():
    run = play("overwritten", FORCE, "14s force n1 n2 n3")
    forced_s = run.session.operator.records[-1].due / 1_000_000
    assert blamed(run) in [ids(updates(run, 2, forced_s, node)) for node in ("n1", "n2")]
    assert run.result.ledger.lost > 30


@pytest.mark.parametrize("read_repair", ["on", "off"])
def test_wiping_a_quorum_replica_after_the_copies_have_converged_is_free(read_repair):
    changes = {"cut": ("at: 2s,", "at: 2s, for: 4s,"), "allow": ("[fence]", "[replace]")}
    run = play("never-repairs", "9s replace n3", repair=("repair: off", f"repair: {read_repair}"), **changes)
    assert run.result.counts == {}


@pytest.mark.slow
def test_the_debrief_counts_keys_that_differ_in_unanswered_writes_apart_from_diverged_updates():
    lost_replies = ("faults: [", 'faults: [{at: 9s, for: 2s, cut: "[n3] -/> c:eu"}, ')
    run = play("never-repairs", keys=("keys: 2", "keys: fresh"), replies=lost_replies)
    diverged = sum(len(set(run.service.final_values[op.key].values())) > 1 for op in updates(run))
    assert run.result.ledger.diverged == diverged < run.result.counts["diverged-write"]
    assert tr("summary.diverged", count=diverged) in describe_hidden_costs(ScoredRun.of(run))


@pytest.mark.parametrize(("moves", "seconds"), [((), 3), (("4s promote n2",), 30)])
def test_sums_settle_after_three_equal_rounds_and_a_fork_after_thirty_seconds(moves, seconds):
    run = play("fenced-first", *moves, clients=("6/s", "{0s: 6/s, 20s: 0/s}"))
    assert run.judged.now == (26 + seconds) * 1_000_000


@pytest.mark.slow
def test_a_removed_node_with_the_same_values_leaves_the_count_exact():
    level = find_level("speed-of-light")
    run = RunChoices.of_play(next(play for play in level.plays if play.name == "reference")).run(level)
    assert all(len(answers) < len(run.service.cluster.copies) for answers in run.service.final_values.values())
    assert run.result.ledger.exact


FORK = "2s promote n2"


@pytest.mark.sampled
@pytest.mark.parametrize("ending", ["20s tune old-primary steps-down", "10.5s tune old-primary steps-down"])
@pytest.mark.parametrize("crash", ["", ", {at: 10.2s, for: 12s, crash: n1}"], ids=["running", "down"])
def test_telling_an_old_primary_to_step_down_costs_what_fencing_it_does(ending, crash):
    run = play("tune-away-fork", FORK, ending, crash=("cut: a | b}", "cut: a | b}" + crash))
    assert blamed(run) == blamed(play("tune-away-fork", FORK, "20s fence n1")) == ids(updates(run, 1, node="n1"))
    assert (len(blamed(run)), run.result.outcome, run.result.ledger.exact) == (23, "lost", True)


def test_tuning_before_any_takeover_leaves_an_ordinary_failover():
    tuned = play("tune-away-fork", "1s tune old-primary steps-down", FORK)
    assert tuned.result.counts == play("tune-away-fork", FORK, knob=("stays", "steps-down")).result.counts
    assert (tuned.result.ledger.lost, tuned.result.ledger.diverged) == (len(updates(tuned, 1, node="n1")), 0)


def test_a_move_that_leaves_a_fork_alone_changes_no_charge():
    changes = {"allow": ("fence, tune", "restart, freeze, tune")}
    plain = play("tune-away-fork", FORK, **changes)
    for move in ("restart n1", "restart n2", "freeze n1"):
        assert blamed(play("tune-away-fork", FORK, f"14s {move}", **changes)) == blamed(plain) != set()


@pytest.mark.parametrize("strategy", ["raft: {leader: n1}", "primary-backup: {old-primary: stays}"])
def test_wiped_disks_without_a_fork_are_no_split_brain(strategy):
    changes = {"strategy": ("raft: {leader: n2}", strategy), "allow": ("force", "freeze")}
    wipes = ("faults:", "faults:\n  - {at: 6s, for: 1s, crash: n1 n2 n3, disk: wipe}")
    run = play("overwritten", "3s freeze n3", "8s thaw n3", wipes=wipes, **changes)
    assert "diverged-write" not in run.result.counts


@pytest.mark.slow
def test_the_debrief_blames_a_missing_replay_only_for_writes_that_one_would_restore():
    changes = {"allow": ("fence", "reconcile"), "keys": ("keys: 1", "keys: 12")}
    run = play("tune-away-fork", FORK, "14s tune old-primary steps-down", **changes)
    replayed = play("tune-away-fork", FORK, "14s tune old-primary steps-down", "20s reconcile all replay", **changes)
    count = replayed.result.ledger.replayed
    assert 1 < count < run.result.ledger.lost
    # So small a part of a group counts as chance, and stays with the fork.
    assert 0 < sum(item.count for item in account_of(run).items if item.omission) <= count
