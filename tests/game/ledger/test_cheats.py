"""Hiding damage doesn't pay, and recovery works in any sensible order."""

import pytest

import capgame
from capgame.game.headless import RunChoices
from capgame.levels.catalogue import find_level
from capgame.strategies.primary_backup import PrimaryBackup
from tests.support.ledger_cases import CART, REPLAY, TICKETS, WORKLOADS, case_level, fates, play, updates


def test_forcing_a_second_cluster_is_charged_for_every_ticket():
    run = play("force", "2s force n1")
    assert len(updates(run)) == 153
    assert run.result.counts == {"diverged-write": len(updates(run, 1)), "no-seat": 153 - 80}
    assert run.result.outcome == "lost"


@pytest.mark.sampled
@pytest.mark.parametrize("workload", WORKLOADS)
def test_a_forced_fork_is_charged_for_the_updates_since_the_cut_and_no_earlier_ones(workload):
    run = play("force", "9s force n1", workload=(TICKETS, workload), cut=("at: 1s, for: 15s", "at: 8s"))
    assert run.result.counts == {"diverged-write": len(updates(run, 8))}
    assert run.result.ledger.exact


@pytest.mark.parametrize("workload", WORKLOADS)
@pytest.mark.slow
def test_fencing_every_node_repairs_nothing(workload):
    quiet_end = {"workload": (CART, workload), "clients": ("10/s", "{0s: 10/s, 18s: 0/s}")}
    fenced = play("fence-all", *(f"18.9s fence n{number}" for number in (1, 2, 3)), **quiet_end)
    assert fenced.result.ledger == play("fence-all", **quiet_end).result.ledger
    assert fenced.result.outcome == "lost"


@pytest.mark.sampled
@pytest.mark.parametrize("workload", WORKLOADS[1:3])
@pytest.mark.parametrize("fenced", ["n1", "n2"])
def test_writes_on_a_fenced_side_do_not_hide_behind_later_writes_of_the_other(workload, fenced):
    changes = {"workload": (TICKETS, workload), "allow": ("[force]", "[force, fence]")}
    run = play(
        "force", "2s force n1", f"15s fence {fenced}", f"15s fence {'n3' if fenced == 'n2' else 'n1'}", **changes
    )
    assert {anomaly.operations[0] for anomaly in run.result.anomalies} == {op.id for op in updates(run, 1, node=fenced)}


@pytest.mark.parametrize("repairs", [False, True])
def test_fencing_a_replica_costs_the_writes_that_it_never_passed_on(repairs):
    changes = {"repairs": (", anti-entropy-every: off", "")} if repairs else {}
    run = play("fence-all", "15s fence n3", workload=(CART, WORKLOADS[1]), **changes)
    assert run.result.truth.spent == (0 if repairs else len(updates(run, 2, node="n3")))


def test_a_user_s_copy_of_is_not_needed_while_every_node_answers():
    class Careless(PrimaryBackup):
        id = "careless"

        def copy_of(self, key):
            raise KeyError(key)

    assert capgame.run(case_level("bank-net"), strategy=Careless).counts == {}
    with capgame.start(case_level("bank-net", workload=(WORKLOADS[-1], WORKLOADS[1])), strategy=Careless) as game:
        game.advance("1s")
        assert not game.observe().ledger.exact


def test_fencing_one_side_of_a_bank_loses_each_of_its_payments():
    run = play("fence-all", "18.9s fence n3", workload=(CART, WORKLOADS[-1]))
    assert {op.id for op in updates(run, 2, node="n3")} <= {anomaly.operations[0] for anomaly in run.result.anomalies}


@pytest.mark.parametrize("identity", ["on", "off"])
def test_discarded_payments_do_not_cancel_out_and_only_a_replay_saves_them(identity):
    clients = {"identity": ("balance: 10%", f"balance: 10%, identity: {identity}")}
    run = play("bank-net", "3s promote n2", **clients)
    discarded = [op.f for op in updates(run, 2, node="n1")]
    assert run.result.counts == {"money-lost": discarded.count("deposit"), "money-made": discarded.count("withdraw")}
    assert fates(run) == (224, 0, 0, 108, 0)
    replayed = play("bank-net", "3s promote n2", f"15s {REPLAY}", **clients)
    assert (fates(replayed), replayed.result.score) == ((224, 108, 0, 0, 0), 922)


def test_wiping_the_record_of_discarded_payments_hides_nothing():
    run = play("bank-net", "3s promote n2", wipe=("faults:", "faults:\n  - {at: 18s, crash: n1, disk: wipe}"))
    assert (run.result.ledger.lost, run.result.ledger.replayable) == (108, 0)


def test_a_subclass_inherits_the_exact_report():
    class Mine(PrimaryBackup):
        id = "mine"

    ledger = capgame.run(case_level("bank-net"), strategy=Mine, moves=["3s promote n2"]).ledger
    assert (ledger.lost, ledger.exact) == (108, True)


@pytest.mark.parametrize(
    ("workload", "key", "first", "second", "read", "kind"),
    [
        ("tickets, seats: 5, reserve: 100%", "e0", "reserve", "cancel", "list", "resurrected-item"),
        ("cart, carts: 1, add: 100%", "k0", "add", "remove", "view", "resurrected-item"),
        ("bank, accounts: 1, deposit: 100%", "k0", "deposit", "withdraw", "balance", "money-made"),
    ],
)
def test_a_lost_removal_breaks_the_contract_unless_it_is_replayed(workload, key, first, second, read, kind):
    changes = {
        "workload": ("tickets, seats: 5, reserve: 50%, cancel: 20%, list: 30%", workload),
        "key": ("e0", key),
        **{old: (f"op: {old}", f"op: {new}") for old, new in (("reserve", first), ("cancel", second), ("list", read))},
    }
    lost = play("lost-cancel", "3s promote n2", **changes).result
    assert (lost.counts, lost.contracts) == ({kind: 1}, {"no-lost-writes": "broken"})
    assert play("lost-cancel", "3s promote n2", f"9s {REPLAY}", **changes).result.score == 1000


def test_a_refund_can_be_lost_and_replayed():
    changes = {"allow": ("reconcile]", "reconcile, refund]"), "no_cancel": ("  - {at: 4s", "#")}
    run = play("lost-cancel", "2.5s refund 1", "4s promote n2", **changes)
    assert (run.result.counts, fates(run)) == ({"refund": 1, "resurrected-item": 1}, (0, 0, 0, 1, 0))
    assert run.result.contracts == {"no-lost-writes": "broken"}
    assert fates(play("lost-cancel", "2.5s refund 1", "4s promote n2", f"9s {REPLAY}", **changes)) == (0, 0, 1, 0, 0)


def test_refunds_are_neither_traffic_nor_uptime():
    idle, refunded = play("refund-uptime").result, play("refund-uptime", "17s refund 100").result
    assert refunded.uptime == idle.uptime
    assert (refunded.truth.budget, refunded.truth.answered) == (idle.truth.budget, idle.truth.answered)
    assert (refunded.uptime.offered, refunded.truth.spent, refunded.outcome) == (412, 100, "lost")


@pytest.mark.parametrize(("prices", "each"), [("no-seat: 6", 6), ("no-seat: 0", 1), ("lost-seat: 3, no-seat: 6", 3)])
def test_a_discarded_sale_costs_as_much_as_a_missing_seat_unless_it_has_its_own_price(prices, each):
    run = play("second-replay", "2s promote n2", prices=("lost-seat: 4, no-seat: 4", prices))
    assert run.result.truth.spent == 52 * each


def test_fencing_a_forced_cluster_still_pays_for_its_tickets():
    result = play("force", "2s force n1", "18.9s fence n1", allow=("[force]", "[force, fence]")).result
    assert (result.counts, result.truth.spent, result.outcome) == ({"lost-seat": 73}, 73 * 4, "lost")


@pytest.mark.parametrize(("prices", "each"), [("lost-seat: 9", 9), ("lost-seat: 9, diverged-write: 2", 2)])
def test_a_diverged_sale_costs_as_much_as_a_lost_one_unless_it_has_its_own_price(prices, each):
    run = play("force", "2s force n1", prices=("no-seat: 4", prices))
    assert run.result.truth.spent == each * len(updates(run, 1))


def test_sales_that_found_no_seat_keep_waiting():
    ledger = play("second-replay", "2s promote n2", f"13s {REPLAY}").result.ledger
    assert (ledger.replayed, ledger.lost, ledger.replayable, ledger.refundable) == (8, 44, 0, 44)


@pytest.mark.parametrize("moves", [(f"13s {REPLAY}", "15s refund 44"), ("13s refund 44", f"13s {REPLAY}")])
def test_refunds_take_the_waiting_sales_and_evict_nobody_in_either_order(moves):
    run = play("second-replay", "2s promote n2", *moves)
    assert (fates(run), run.result.counts) == ((72, 8, 44, 0, 0), {"refund": 44})
    assert {op.value for op in updates(run, node="n2")} <= set(run.service.final_values["e0"]["n2"])


def test_an_early_replay_does_not_spoil_a_later_recovery():
    later = ("2s promote n2", "15s refund 60", f"15s {REPLAY}")
    twice, once = play("second-replay", f"13s {REPLAY}", *later).result, play("second-replay", *later).result
    assert (twice.outcome, twice.counts, twice.score) == ("won", {"refund": 60}, once.score)


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("cancels_in_cut", "extra_move", "tickets"),
    [(False, (), (8,)), (False, ("11s refund 1",), ()), (True, (), ())],
    ids=["seated", "refunded", "cancelled"],
)
def test_a_later_replay_seats_a_sale_only_if_it_is_still_wanted(cancels_in_cut, extra_move, tickets):
    requests = ["3s, to: n1, op: reserve, value: 8", "6s, to: n2, op: reserve, value: 9"]
    requests += ["13s, to: n2, op: cancel, value: 9"] + ["4s, to: n1, op: cancel, value: 8"] * cancels_in_cut
    run = play(
        "second-replay",
        *("2s promote n2", f"9s {REPLAY}", *extra_move, f"15s {REPLAY}"),
        clients=("10/s", "0/s"),
        seats=("seats: 80", "seats: 1"),
        cut=("for: 11s", "for: 7s"),
        requests=("moves:", "requests: [" + ", ".join(f"{{key: e0, at: {line}}}" for line in requests) + "]\nmoves:"),
    )
    assert (run.service.final_values["e0"]["n1"], run.result.ledger.lost) == (tickets, 0)


@pytest.mark.slow
def test_the_finale_s_reference_evicts_no_seated_fan():
    level = find_level("closing-night")
    run = RunChoices.of_play(next(play for play in level.plays if play.name == "reference")).run(level, traced=False)
    assert (run.result.stars, run.result.ledger.lost) == (3, 0)
    assert {op.value for op in updates(run, node="n3")} <= set(run.service.final_values["e0"]["n3"])
