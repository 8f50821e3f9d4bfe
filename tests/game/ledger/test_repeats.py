"""Retries without an identity: only the attempts that were applied excuse a read, and each repeat is charged."""

import random

import pytest

import capgame
from capgame.game.headless import run_level
from capgame.game.replica_reports import ReplicaProbe
from capgame.levels.parser import parse_level
from capgame.strategies import Ok, Read, Write, on
from capgame.strategies.crdt import Crdt
from tests.support.sampling import soak_size

OPENING = 900
WIPE = [f"19s replace {node}" for node in ("n1", "n2", "n3")]
DUPLICATES = "{at: 1s, link: n1 <-> n3, duplicate: 100%}"
DEAR_REPEATS = "double-charge: 7, money-made: 2, money-lost: 2"
STRATEGIES = ["raft, leader: n1", "chain", "primary-backup", "crdt", "crdt, type: op", "escrow", "majority"]


def play(strategy, faults, requests, moves=(), model="invariant", prices="", contracts=""):
    """Each request is a time in milliseconds, a node, an operation and its argument or None.

    The account is k0, unless the operation names another, as in "balance k1".
    """
    entries = []
    for at_ms, node, operation, value in requests:
        f, _, key = operation.partition(" ")
        argument = f", value: {value}" if value else ""
        entries.append(f"{{at: {at_ms}ms, to: {node}, op: {f}, key: {key or 'k0'}, retry: on{argument}}}")
    text = f"""
capgame: 1
id: repeats
cluster: {{regions: {{hall: {{nodes: n1 n2 n3, clients: 0/s}}}}}}
strategies: {{it: {{is: {strategy}}}}}
workload: {{kind: bank, accounts: 2, opening: {OPENING}, deposit: 100%, retry: 2, identity: off}}
duration: 30s
faults: [{", ".join(faults)}]
requests: [{", ".join(entries)}]
moves: {{budget: 20, allow: [replace{", promote" if "primary" in strategy else ""}]}}
score: {{uptime: 10%, correctness: 10%, model: {model}, prices: {{{prices}}}, contracts: [{contracts}]}}
"""
    return run_level(parse_level(text.encode(), "repeats.yaml"), moves=list(moves), traced=False)


def blamed(run):
    return sorted((wrong.operations[0], wrong.kind) for wrong in run.result.anomalies if not wrong.refunded)


def cost(run):
    return sum(wrong.price for wrong in run.result.anomalies)


def lost_requests(at_ms, length_ms):
    return f'{{at: {at_ms}ms, for: {length_ms}ms, cut: "c:hall -/> [n1 n2 n3]"}}'


def lost_replies(at_ms, length_ms):
    return f'{{at: {at_ms}ms, for: {length_ms}ms, cut: "[n1 n2 n3] -/> c:hall"}}'


@pytest.mark.parametrize("strategy", ["crdt", "primary-backup, reads: nearest"])
def test_an_attempt_that_never_arrived_excuses_no_stale_read(strategy):
    requests = [(1000, "n1", "deposit", 10), (6000, "n1", "withdraw", 10), (7000, "n3", "balance", None)]
    run = play(strategy, [lost_requests(900, 300), "{at: 5s, for: 5s, cut: n3 | n1 n2}"], requests)
    deposit, _, read = run.service.judge.offered
    assert (deposit.anew, read.value) == (1, OPENING + 10)
    assert blamed(run) == [(3, "stale-read")]


@pytest.mark.parametrize("strategy", STRATEGIES)
def test_a_repeat_is_charged_although_a_timeout_makes_up_for_it_and_nobody_reads(strategy):
    requests = [(3000, "n1", "deposit", 10), (8000, "n1", "deposit", 10)]
    run = play(strategy, [lost_replies(2900, 300), lost_requests(7900, 5000)], requests)
    assert set(run.service.final_values["k0"].values()) == {OPENING + 20}
    assert [op.completion for op in run.service.judge.offered] == ["ok", "info"]
    assert blamed(run) == [(1, "money-made")]
    assert run.result.anomalies[0].sentence.endswith("was applied to k0 2 times")


@pytest.mark.parametrize("strategy", ["raft, leader: n1", "crdt"])
def test_a_wipe_does_not_hide_the_repeat_of_an_update_that_timed_out(strategy):
    kept, wiped = (
        play(strategy, [lost_replies(2900, 5000)], [(3000, "n1", "withdraw", 10)], moves) for moves in ([], WIPE)
    )
    assert kept.service.judge.offered[0].completion == "info"
    assert set(wiped.service.final_values["k0"].values()) <= {OPENING}
    assert blamed(kept) == blamed(wiped) == [(1, "double-charge")]


@pytest.mark.sampled
@pytest.mark.parametrize("runs", [3, pytest.param(soak_size(60, 4), marks=pytest.mark.soak)])
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_exactly_the_updates_that_the_final_balance_has_twice_are_charged(strategy, runs):
    """The deposits are distinct powers of four, so each digit of the balance in base four counts one of them."""
    repeats = 0
    for seed in range(runs):
        rng = random.Random(seed)
        faults, requests = [], []
        for power in range(6):
            at_ms = 2000 + 3000 * power
            node = rng.choice(["n1", "n2", "n3"])
            requests += [(at_ms, node, "deposit", 4**power), (at_ms + 2700, node, "balance", None)]
            faults.append(rng.choice([lost_requests, lost_replies])(at_ms - 100, rng.choice([50, 300, 800, 2500])))
        run = play(strategy, faults, requests, model="linearizable")
        (balance,) = set(run.service.final_values["k0"].values())
        deposits = [op for op in run.service.judge.offered if op.f == "deposit"]
        repeated = [op.id for op in deposits if (balance - OPENING) // op.value % 4 > 1]
        assert blamed(run) == [(op_id, "money-made") for op_id in repeated], seed
        repeats += len(repeated)
    assert repeats


def test_a_message_that_only_one_replica_gets_twice_is_a_repeat_and_no_divergence():
    run = play("crdt, type: op-unchecked", [DUPLICATES], [(3000, "n1", "deposit", 10), (5000, "n2", "deposit", 1)])
    assert run.service.final_values["k0"] == {"n1": OPENING + 11, "n2": OPENING + 11, "n3": OPENING + 21}
    assert blamed(run) == [(1, "money-made")]
    assert (run.result.ledger.kept, run.result.ledger.exact) == (2, True)


def test_a_repeated_transfer_that_its_target_shows_is_no_loss_of_another_transfer():
    requests = [
        (1000, "n1", "transfer", "[k1, 19]"),
        (3000, "n1", "transfer", "[k1, 12]"),
        (8000, "n1", "balance k1", None),
    ]
    run = play("raft, leader: n1", [lost_replies(2900, 300)], requests)
    assert [op_id for op_id, _ in blamed(run)] == [2]
    assert (run.result.ledger.lost, run.result.ledger.exact) == (0, True)


def test_a_repeat_is_not_also_taken_for_half_of_a_transfer_that_never_arrived():
    requests = [(3000, "n1", "deposit k1", 10), (8000, "n1", "transfer", "[k1, 10]")]
    run = play("raft, leader: n1", [lost_replies(2900, 300), lost_requests(7900, 5000)], requests)
    assert blamed(run) == [(1, "money-made")]


def test_a_wipe_does_not_hide_half_of_a_transfer():
    faults = ["{at: 3006ms, for: 8s, crash: n1}", lost_requests(3100, 9000)]
    requests = [
        (3000, "n1", "transfer", "[k1, 10]"),
        (15_000, "n1", "balance", None),
        (16_000, "n1", "balance k1", None),
    ]
    kept, wiped = (play("majority", faults, requests, moves) for moves in ([], WIPE))
    assert set(wiped.service.final_values["k0"].values()) == {OPENING}
    assert blamed(kept) == blamed(wiped) == [(1, "money-lost")]


def test_half_of_a_transfer_is_charged_although_a_withdrawal_that_never_arrived_would_explain_the_total():
    faults = ["{at: 3006ms, for: 8s, crash: n1}", lost_requests(3100, 9000)]
    requests = [(1000, "n2", "deposit k1", 1), (3000, "n1", "transfer", "[k1, 10]"), (7000, "n2", "withdraw", 10)]
    run = play("majority", faults, requests)
    balances = {key: set(by_node.values()) for key, by_node in run.service.final_values.items()}
    assert balances == {"k0": {OPENING - 10}, "k1": {OPENING + 1}}
    assert blamed(run) == [(2, "money-lost")]
    assert run.result.anomalies[0].sentence.endswith("was applied to k0 but not to k1")


def test_a_declined_attempt_excuses_no_stale_read():
    requests = [(1000, "n1", "withdraw", 1000), (6000, "n1", "deposit", 1000), (7000, "n3", "balance", None)]
    faults = [lost_requests(900, 300), "{at: 5s, for: 5s, cut: n3 | n1 n2}"]
    run = play("primary-backup, reads: nearest", faults, requests)
    assert (run.service.judge.offered[0].no, run.service.judge.offered[0].anew) == ("insufficient", 1)
    assert blamed(run) == [(3, "stale-read")]


def test_a_transfer_to_the_same_account_does_not_turn_a_repeat_into_a_divergence():
    requests = [(3000, "n1", "deposit", 10), (5000, "n2", "transfer", "[k0, 5]")]
    assert blamed(play("crdt, type: op-unchecked", [DUPLICATES], requests)) == [(1, "money-made")]


def test_a_subclass_that_keeps_its_data_elsewhere_has_its_repeat_blamed_and_not_a_read():
    applied = []

    class Elsewhere(Crdt):
        id = "elsewhere"

        def copy_of(self, key):
            return OPENING + sum(write.value for write in applied if write.key == key)

        def reported_updates(self):
            return [write.identity for write in applied]

        @on(Read)
        def read(self, source, read):
            return Ok(self.copy_of(read.key), self.name)

        @on(Write)
        def write(self, source, write):
            applied.append(write)
            return Ok(write.value, self.name)

    capgame.register(Elsewhere)
    requests = [(3000, "n1", "deposit", 10), (6000, "n1", "balance", None)]
    run = play("elsewhere", [lost_replies(2900, 300)], requests, model="linearizable")
    assert blamed(run) == [(1, "money-made")]


@pytest.mark.parametrize("strategy", STRATEGIES)
def test_a_withdrawal_that_is_applied_and_then_declined_on_its_retry_loses_money(strategy):
    run = play(strategy, [lost_replies(2900, 300)], [(3000, "n1", "withdraw", 500)])
    (withdrawal,) = run.service.judge.offered
    assert withdrawal.no == "insufficient"
    assert set(run.service.final_values["k0"].values()) == {OPENING - 500}
    assert blamed(run) == [(1, "money-lost")]
    assert 'declined as "insufficient"' in run.result.anomalies[0].sentence
    assert run.result.ledger.lost == 0


@pytest.mark.parametrize("strategy", STRATEGIES)
@pytest.mark.parametrize("fault", [lost_requests, lost_replies])
def test_a_withdrawal_that_is_declined_at_every_attempt_costs_nothing(strategy, fault):
    run = play(strategy, [fault(2900, 300)], [(3000, "n1", "withdraw", OPENING + 1)])
    assert run.service.judge.offered[0].anew
    assert blamed(run) == []


def test_a_transfer_that_is_applied_and_then_declined_is_charged_once():
    run = play("raft, leader: n1", [lost_replies(2900, 300)], [(3000, "n1", "transfer", "[k1, 500]")])
    assert run.service.judge.offered[0].no == "insufficient"
    assert blamed(run) == [(1, "money-lost")]


@pytest.mark.parametrize("account", ["k0", "k1"])
@pytest.mark.parametrize(("prices", "price"), [("", 1), (DEAR_REPEATS, 7)])
def test_a_duplicated_transfer_costs_the_same_whether_or_not_a_read_shows_it(account, prices, price):
    transfer = [(2000, "n2", "deposit k1", 1), (3000, "n1", "transfer", "[k1, 10]")]
    read = [(6000, "n3", f"balance {account}", None)]
    for requests in (transfer, transfer + read):
        run = play("crdt, type: op-unchecked", [DUPLICATES], requests, prices=prices)
        assert cost(run) == price


def test_a_duplicated_transfer_covers_a_read_of_each_of_its_accounts():
    requests = [(2000, "n2", "deposit k1", 1), (3000, "n1", "transfer", "[k1, 10]")]
    requests += [(6000, "n3", "balance k0", None), (7000, "n3", "balance k1", None)]
    run = play("crdt, type: op-unchecked", [DUPLICATES], requests, prices=DEAR_REPEATS)
    assert [(wrong.kind, wrong.price) for wrong in run.result.anomalies if not wrong.refunded] == [("double-charge", 7)]


def test_a_repeat_that_is_read_and_then_wiped_costs_what_it_would_without_the_read():
    requests = [(3000, "n1", "withdraw", 10), (6000, "n3", "balance", None)]
    run = play("crdt, type: op-unchecked", [DUPLICATES], requests, WIPE, prices=DEAR_REPEATS)
    assert cost(run) == 7


@pytest.mark.parametrize("strategy", ["raft, leader: n1", "crdt"])
def test_a_wipe_does_not_hide_a_declined_withdrawal_that_was_applied(strategy):
    run = play(strategy, [lost_replies(2900, 300)], [(3000, "n1", "withdraw", 500)], WIPE)
    assert set(run.service.final_values["k0"].values()) <= {OPENING}
    assert blamed(run) == [(1, "money-lost")]


def test_a_declined_withdrawal_whose_first_attempt_only_a_replaced_primary_had_costs_nothing():
    faults = ["{at: 1s, for: 25s, cut: n1 | n2 n3}", lost_replies(9900, 300)]
    requests = [(2000, "n1", "deposit", 500), (10_000, "n1", "withdraw", OPENING + 100)]
    run = play("primary-backup, primary: n1", faults, requests, ["3s promote n2", "15s replace n1"])
    assert run.service.judge.offered[1].no == "insufficient"
    assert blamed(run) == [(1, "money-lost")]


def test_a_withdrawal_that_is_applied_twice_and_then_declined_is_still_a_double_charge():
    run = play("raft, leader: n1", [lost_replies(2900, 800)], [(3000, "n1", "withdraw", 400)], prices=DEAR_REPEATS)
    assert run.service.judge.offered[0].no == "insufficient"
    assert (blamed(run), cost(run)) == ([(1, "double-charge")], 7)


def test_a_declined_withdrawal_that_was_applied_is_no_lost_write():
    contracts = "no-lost-writes, money-conserved"
    run = play("raft, leader: n1", [lost_replies(2900, 300)], [(3000, "n1", "withdraw", 500)], contracts=contracts)
    assert run.result.contracts == {"no-lost-writes": "kept", "money-conserved": "broken"}


@pytest.mark.parametrize(("amount", "expected"), [(500, [(1, "money-lost")]), (OPENING + 1, [])])
def test_without_reports_the_balance_shows_a_declined_withdrawal_that_was_applied(monkeypatch, amount, expected):
    monkeypatch.setattr(ReplicaProbe, "reports", lambda *_: {})
    run = play("raft, leader: n1", [lost_replies(2900, 300)], [(3000, "n1", "withdraw", amount)])
    assert blamed(run) == expected


def test_an_attempt_that_arrives_after_the_answer_is_a_repeat_and_no_fault_of_the_reads():
    slow_link = "{at: 2900ms, for: 200ms, link: c:hall -> n1, delay: 4s}"
    requests = [(3000, "n1", "deposit", 10), (4500, "n1", "withdraw", 15)]
    requests += [(at_ms, "n1", "balance", None) for at_ms in (5000, 9000)]
    run = play("raft, leader: n1", [slow_link], requests, model="linearizable")
    assert [op.value for op in run.service.judge.offered[2:]] == [OPENING - 5, OPENING + 5]
    assert blamed(run) == [(1, "money-made")]
