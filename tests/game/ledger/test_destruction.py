"""Wiping or discarding a copy hides no harm, and charges for none that was put right."""

from itertools import permutations

import pytest

from capgame.game.headless import run_level
from capgame.game.replica_reports import ReplicaProbe
from capgame.levels.catalogue import find_level
from capgame.levels.parser import parse_level
from tests.support.ledger_cases import play
from tests.support.three_regions import request, three_regions

NODES = ("n1", "n2", "n3")
FORK = "3s promote n3"
SIBLINGS = "quorum: {r: 1, w: 1, conflict: siblings}"
OTHER_ADD = "  - {at: 5s, to: n3, op: add, key: x, value: 2}\n"
ENDLESS_CUT = ("for: 12s, ", "")


def wipe(nodes=NODES, at_s=20, gap_s=0):
    return [f"{at_s + index * gap_s}s replace {node}" for index, node in enumerate(nodes)]


def charges(run):
    """Return the kind and price of each charge that costs something, by operation id."""
    return {wrong.operations[0]: (wrong.kind, wrong.price) for wrong in run.result.anomalies if wrong.price}


def test_wiping_a_resurrected_item_does_not_apply_its_removal():
    plain, wiped = play("wipe-cart"), play("wipe-cart", *wipe())
    assert charges(plain) == {2: ("resurrected-item", 9)}
    assert charges(wiped) == {2: ("resurrected-item", 9), 3: ("lost-add", 1)}
    assert wiped.result.score <= plain.result.score == 181


@pytest.mark.sampled
@pytest.mark.parametrize("order", list(permutations(NODES)), ids=" ".join)
def test_wiping_before_the_heal_loses_the_removal_in_any_order(order):
    assert charges(play("wipe-cart", *wipe(order), cut=ENDLESS_CUT))[2] == ("resurrected-item", 9)


def test_a_fault_that_wipes_every_disk_loses_the_removal_too():
    crash = ("faults: [", "faults: [{at: 20s, for: 1s, crash: n1 n2 n3, disk: wipe}, ")
    assert charges(play("wipe-cart", crash=crash))[2] == ("resurrected-item", 9)


@pytest.mark.parametrize("late", [[], wipe()], ids=["plain", "wiped"])
def test_a_wipe_does_not_restore_no_lost_writes(late):
    run = play(
        "wipe-cart",
        "6s promote n3",
        *late,
        strategy=(SIBLINGS, "primary-backup: {}"),
        allow=("fence", "promote"),
        add=(OTHER_ADD, ""),
        contract=("model:", "contracts: [no-lost-writes], model:"),
    )
    assert (run.result.contracts, charges(run)) == ({"no-lost-writes": "broken"}, {2: ("resurrected-item", 9)})


def test_promoting_a_backup_that_never_had_the_item_does_not_apply_its_removal():
    changes = {
        "strategy": (SIBLINGS, "primary-backup: {}"),
        "allow": ("fence", "promote"),
        "add": (OTHER_ADD, ""),
        "cuts": ("{at: 2s, for: 12s, cut: us | eu}", "{at: 0.5s, cut: n3 | n1 n2}, {at: 2s, cut: n1 | n2}"),
    }
    once = play("wipe-cart", "6s promote n2", **changes)
    twice = play("wipe-cart", "6s promote n2", "16s promote n3", **changes)
    assert charges(once) == charges(twice) == {2: ("resurrected-item", 9)}
    assert charges(play("wipe-cart", "16s promote n3", **changes | {"cuts": ("at: 2s", "at: 0.5s")})) == {}


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", ["crdt: {}", SIBLINGS, "raft: {leader: n1}"])
@pytest.mark.parametrize("add", ["", "  - {at: 4.5s, to: n1, op: add, key: x, value: 2}\n"], ids=["empty", "one item"])
def test_replacing_one_node_after_another_keeps_a_removal_that_the_first_had_missed(strategy, add):
    changes = {
        "strategy": (SIBLINGS, strategy),
        "add": (OTHER_ADD, add),
        "duration": ("30s", "80s"),
    }
    run = play("wipe-cart", *wipe(("n3", "n1", "n2"), at_s=5, gap_s=25), **changes)
    assert (len(run.result.moves_done), charges(run)) == (3, {})


def test_a_removal_that_every_replica_had_applied_is_not_lost_with_them():
    assert charges(play("wipe-cart", *wipe(), strategy=(SIBLINGS, "crdt: {}"))) == {3: ("lost-add", 1)}


@pytest.mark.slow
def test_wiping_a_fork_keeps_the_price_of_what_had_diverged():
    plain, wiped = play("wipe-fork", FORK), play("wipe-fork", FORK, *wipe())
    assert charges(plain) == {3: ("diverged-write", 9), 4: ("diverged-write", 9)}
    assert charges(wiped) == {1: ("money-lost", 1), 2: ("money-lost", 1), **charges(plain)}
    assert wiped.result.score <= plain.result.score == 479
    assert wiped.result.ledger.lost == 4


@pytest.mark.sampled
@pytest.mark.parametrize(("prices", "charge"), [("", ("diverged-write", 9)), ("money-lost: 20, ", ("money-lost", 20))])
@pytest.mark.parametrize("verb", ["fence", "replace"])
def test_ending_a_fork_costs_the_dearer_of_divergence_and_loss(verb, prices, charge):
    changes = {"allow": ("promote,", "promote, fence,"), "prices": ("prices: {", "prices: {" + prices)}
    assert charges(play("wipe-fork", FORK, f"20s {verb} n1", **changes)) == {3: charge}


def test_a_wipe_without_a_fork_is_a_plain_loss():
    assert set(charges(play("wipe-fork", *wipe())).values()) == {("money-lost", 1)}


@pytest.mark.parametrize("late", [[], wipe()], ids=["plain", "wiped"])
def test_a_wipe_does_not_restore_no_split_brain(late):
    """The old primary takes no update once it is replaced, so only the divergence breaks the contract."""
    changes = {
        "early": ("at: 6s", "at: 2.5s"),
        "contract": ("prices: {diverged-write: 9}", "contracts: [no-split-brain]"),
    }
    result = play("wipe-fork", FORK, *late, **changes).result
    assert "split-brain" not in result.counts
    assert result.contracts == {"no-split-brain": "broken"}


@pytest.mark.sampled
@pytest.mark.parametrize(("prices", "price"), [("diverged-write: 9", 9), ("diverged-write: 2, lost-write: 9", 9)])
@pytest.mark.parametrize("node", ["n1", "n2"])
def test_a_write_of_a_split_brain_has_one_price_whichever_side_is_promoted_last(node, prices, price):
    change = ("diverged-write: 9", prices)
    assert charges(play("flip", FORK, prices=change)) == {1: ("diverged-write", price)}
    flipped = play("flip", FORK, f"27s promote {node}", prices=change)
    assert charges(flipped) == dict.fromkeys((2, 3, 4), ("diverged-write", price))


def test_a_failover_after_a_split_brain_has_ended_loses_writes_at_the_plain_price():
    cuts = ("{at: 2s, cut: us | eu}", "{at: 2s, for: 10s, cut: us | eu}, {at: 20s, cut: us | eu}")
    write = ("10.5s, to: n1, op: read, key: z", "22s, to: n3, op: write, key: z, value: 5")
    run = play("flip", FORK, "27s promote n2", cuts=cuts, write=write)
    assert charges(run) == {1: ("diverged-write", 9), 10: ("lost-write", 1)}


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("workload", "strategy", "fault", "kind"),
    [
        ("counter, keys: 1, add: 100%, retry: 1, identity: off", "crdt", '"[n1 n2 n3] -/> c:us"', "double-add"),
        ("bank, accounts: 1, deposit: 100%, retry: 1, identity: off", "raft", '"[n1 n2 n3] -/> c:us"', "money-made"),
        ("tickets, seats: 16, reserve: 100%", "crdt", "us | eu", "no-seat"),
    ],
)
def test_an_update_that_was_applied_twice_or_had_no_seat_keeps_that_price(workload, strategy, fault, kind):
    text = f"""
capgame: 1
id: surplus
cluster:
  regions:
    us: {{nodes: n1 n2, clients: {{0s: 0/s, 3s: 30/s, 4s: 0/s}}}}
    eu: {{nodes: n3, clients: {{0s: 0/s, 3s: 30/s, 4s: 0/s}}}}
strategies: {{{strategy}: {{}}}}
workload: {{kind: {workload}}}
duration: 30s
faults: [{{at: 3s, for: 400ms, cut: {fault}}}]
moves: {{budget: 20, allow: [replace]}}
score: {{uptime: 50%, correctness: 10%, model: eventual, prices: {{{kind}: 9, lost-seat: 1}}}}
"""
    level = parse_level(text.encode(), "surplus.yaml")
    plain, wiped = (charges(run_level(level, moves=moves, traced=False)) for moves in ([], wipe()))
    assert set(plain.values()) == {(kind, 9)}
    assert {op_id: charge for op_id, charge in wiped.items() if charge[1] != 1} == plain


@pytest.mark.slow
@pytest.mark.parametrize(
    ("strategy", "moves", "prices"),
    [
        ("crdt: {}", [], "oversold: 3, no-seat: 4"),
        ("primary-backup: {old-primary: stays}", ["2s promote n2"], "no-seat: 4"),
    ],
    ids=["oversold", "diverged"],
)
def test_losing_a_sale_that_has_no_seat_and_another_harm_does_not_lower_its_price(strategy, moves, prices):
    text = f"""
capgame: 1
id: two-harms
cluster:
  regions:
    us: {{nodes: n1, clients: 0/s}}
    eu: {{nodes: n2 n3, clients: 0/s}}
strategies: {{{strategy}}}
workload: {{kind: tickets, seats: 1, reserve: 100%}}
duration: 30s
faults: [{{at: 1s, for: 8s, cut: us | eu}}]
requests:
  - {{at: 6s, to: n1, op: reserve, key: e0, value: 1}}
  - {{at: 7s, to: n2, op: reserve, key: e0, value: 2}}
moves: {{budget: 20, allow: [replace{", promote" * len(moves)}]}}
score: {{uptime: 50%, correctness: 10%, prices: {{{prices}, lost-seat: 5}}}}
"""
    level = parse_level(text.encode(), "two-harms.yaml")
    kept, wiped = (run_level(level, moves=moves + late, traced=False).result for late in ([], wipe()))

    def cost_of_second_sale(result):
        return sum(wrong.price for wrong in result.anomalies if wrong.operations[0] == 2)

    assert wiped.ledger.lost == 2
    assert cost_of_second_sale(wiped) == cost_of_second_sale(kept) == (5 if moves else 7)


@pytest.mark.parametrize("kind", ["money-lost", "money-made"])
def test_a_lost_transfer_costs_the_dearer_of_its_two_halves(kind):
    transfer = ("op: deposit, key: k0, value: 10", "op: transfer, key: k0, value: [k1, 10]")
    changes = {"accounts": ("accounts: 1", "accounts: 2"), "prices": ("diverged-write", kind)}
    changes["reads"] = "balance, key: k0", "balance, key: k1"
    assert charges(play("wipe-fork", *wipe(), transfer=transfer, **changes))[3] == (kind, 9)


TWO_WITHDRAWALS = """
capgame: 1
id: two-withdrawals
cluster: {regions: {hall: {nodes: n1 n2 n3, clients: 0/s}}}
strategies: {crdt: {}}
workload: {kind: bank, accounts: 1, opening: 900, withdraw: 100%}
duration: 30s
faults:
  - {at: 1s, for: 6s, cut: n3 | n1 n2}
  - {at: 4s, for: 3s, cut: "n3 -/> c:hall"}
  - {at: 20s, for: 1s, crash: WIPED, disk: wipe}
requests:
  - {at: 2s, to: n2, op: withdraw, key: k0, value: 500}
  - {at: 5s, to: n3, op: withdraw, key: k0, value: SECOND}
  - {at: 25s, to: n1, op: deposit, key: k0, value: DEPOSIT}
score: {uptime: 10%, correctness: 10%}
"""


@pytest.mark.parametrize(
    ("second", "deposit", "wiped", "expected"),
    [
        (650, 1, "n1", ("overdraft", 3)),
        (650, 1, "n1 n2 n3", ("overdraft", 3)),
        (650, 50, "n1", ("overdraft", 2)),
        (650, 50, "n1 n2 n3", ("overdraft", 2)),
        (650, 250, "n1", None),
        (650, 250, "n1 n2 n3", ("money-made", 1)),
        (400, 1, "n1 n2 n3", ("money-made", 1)),
    ],
)
def test_a_wipe_keeps_the_price_of_an_overdraft_that_only_the_replicas_showed(second, deposit, wiped, expected):
    """The second withdrawal times out, so the history alone doesn't prove that it was applied."""
    text = TWO_WITHDRAWALS.replace("SECOND", str(second)).replace("DEPOSIT", str(deposit)).replace("WIPED", wiped)
    run = run_level(parse_level(text.encode(), "two-withdrawals.yaml"))
    assert (run.result.ledger.lost, charges(run).get(1)) == (int(wiped != "n1"), expected)


LEADERLESS = (
    "crdt: {}",
    "crdt: {register: mv}",
    "causal: {}",
    "quorum: {r: 1, w: 1, anti-entropy-every: 1s}",
)


@pytest.mark.slow
@pytest.mark.parametrize("model", ["eventual", "linearizable"])
@pytest.mark.parametrize("strategy", LEADERLESS)
@pytest.mark.parametrize(
    ("writes", "lost"),
    [
        ([("1s", "n2", 901), ("1000100us", "n1", 902)], [902]),
        ([("1s", "n2", 901), ("2s", "n1", 902)], [902]),
        ([("1s", "n1", 901), ("1000100us", "n2", 902)], []),
        ([("1s", "n1", 902), ("2s", "n2", 901)], []),
    ],
    ids=["overlapping and newer", "later", "overlapping and older", "overwritten"],
)
def test_a_wiped_write_is_lost_unless_another_has_replaced_it(writes, lost, strategy, model):
    faults = "{at: 500ms, for: 6s, cut: n1 | n2 n3}, {at: 4s, for: 1s, crash: n1, disk: wipe}"
    requests = [request(at, node, "write", value) for at, node, value in writes]
    workload = "kind: register, keys: 1, reads: 100%"
    level = three_regions(
        strategy, workload, faults, rate=0, allow="freeze", requests=requests, score=f"model: {model}"
    )
    run = run_level(level, traced=False)
    operations = run.service.judge.history.operations
    assert [operations[op_id - 1].value for op_id in charges(run)] == lost
    assert (run.result.ledger.lost, run.result.ledger.exact) == (len(lost), True)


def overdrafts_after_deposit(sent_at, amount, faults, wiped="n1 n2 n3"):
    """Return the amounts of the overdrafts that are charged, after withdrawals have overdrawn the account by 500."""
    text = TWO_WITHDRAWALS.replace("SECOND", "900").replace("DEPOSIT", str(amount)).replace("WIPED", wiped)
    fault_lines = "".join(f"  - {fault}\n" for fault in faults)
    text = text.replace("at: 25s", f"at: {sent_at}").replace("requests:\n", f"{fault_lines}requests:\n")
    run = run_level(parse_level(text.encode(), "two-withdrawals.yaml"))
    anomalies = [charge.anomaly for charge in run.service.judge.standing_charges]
    return [anomaly.amount for anomaly in anomalies if anomaly.kind == "overdraft"]


@pytest.mark.parametrize(
    ("sent_at", "amount", "fault", "overdrafts"),
    [
        ("19700ms", 250, '{at: 18s, for: 4s, link: "n1 -> c:hall", delay: 400ms}', [250]),
        ("25s", 250, '{at: 24s, for: 5s, cut: "n1 -/> c:hall"}', [250]),
        ("25s", 500, '{at: 24s, for: 5s, cut: "n1 -/> c:hall"}', []),
        ("25s", 500, '{at: 24s, for: 5s, cut: "c:hall -/> n1"}', [500]),
    ],
    ids=["acknowledged after the wipe", "unacknowledged part", "unacknowledged whole", "never applied"],
)
@pytest.mark.parametrize("wiped", ["n3", "n1 n2 n3"])
def test_an_applied_deposit_counts_once_against_an_overdraft(wiped, sent_at, amount, fault, overdrafts):
    """Wiping one disk erases nothing, and so gives the reference."""
    assert overdrafts_after_deposit(sent_at, amount, [fault], wiped) == overdrafts


def test_an_unacknowledged_deposit_still_counts_after_a_second_wipe():
    faults = ['{at: 22s, for: 2s, cut: "n1 -/> c:hall"}', "{at: 27s, for: 1s, crash: n1 n2 n3, disk: wipe}"]
    assert overdrafts_after_deposit("23s", 200, faults) == [300]


def overdraft_amounts(faults, withdrawals):
    """Return what is charged as overdrawn from an account of 900. A withdrawal is its time, its node and its amount."""
    requests = [request(at, node, "withdraw", amount, "k0") for at, node, amount in withdrawals]
    workload = "kind: bank, accounts: 1, opening: 900, withdraw: 100%"
    level = three_regions("crdt: {}", workload, ", ".join(faults), rate=0, allow="freeze", requests=requests)
    anomalies = [charge.anomaly for charge in run_level(level).service.judge.standing_charges]
    return {anomaly.operations[0]: anomaly.amount for anomaly in anomalies if anomaly.kind == "overdraft"}


def apart_and_unheard(at, nodes):
    """Return faults under which each node takes withdrawals alone, and the answers of `nodes` are lost."""
    return [f"{{at: {at}, for: 3s, cut: n1 | n2 | n3}}", f'{{at: {at}, for: 3s, cut: "{nodes} -/> c:a c:b c:c"}}']


WIPE_ALL = "{at: 7s, for: 1s, crash: n1 n2 n3, disk: wipe}"


@pytest.mark.parametrize("wipes", [[], [WIPE_ALL]], ids=["kept", "wiped"])
def test_an_overdraft_costs_although_every_withdrawal_timed_out(wipes):
    """The last withdrawal never arrives, and so is not to blame."""
    faults = [*apart_and_unheard("500ms", "n1 n2 n3"), '{at: 500ms, for: 6s, cut: "c:a c:b c:c -/> n3"}', *wipes]
    withdrawals = [("1s", "n1", 900), ("1100ms", "n2", 700), ("1200ms", "n3", 50)]
    assert overdraft_amounts(faults, withdrawals) == {2: 700}


def test_a_small_overdraft_does_not_stand_in_for_a_large_one_that_was_wiped():
    faults = [*apart_and_unheard("500ms", "n2 n3"), WIPE_ALL, *apart_and_unheard("9s", "n2")]
    by_1000 = [("1s", "n1", 100), ("1100ms", "n2", 900), ("1200ms", "n3", 900)]
    by_1 = [("10s", "n1", 100), ("10100ms", "n2", 801)]
    assert overdraft_amounts(faults, by_1000 + by_1) == {1: 999, 4: 1}


def test_an_earlier_deposit_counts_once_without_reports_too(monkeypatch):
    monkeypatch.setattr(ReplicaProbe, "report", lambda *_: None)
    assert overdrafts_after_deposit("15s", 200, []) == [300]


@pytest.mark.slow
def test_writes_on_a_remnant_without_a_leader_are_lost_and_no_split_brain():
    result = run_level(find_level("the-leap"), moves=["page 1 + 5s force c3 c4"], traced=False).result
    assert result.contracts == {"no-split-brain": "kept", "no-lost-writes": "broken"}


@pytest.mark.parametrize(("strategy", "first"), [("raft: {leader: n1}", "n3"), ("crdt: {}", "n2")])
def test_a_removal_that_has_spread_since_an_earlier_wipe_is_done(strategy, first):
    run = play("wipe-cart", f"2s replace {first}", *wipe(), strategy=(SIBLINGS, strategy), add=(OTHER_ADD, ""))
    assert charges(run) == {}


def test_two_failovers_after_a_crash_are_no_split_brain():
    result = play("two-failovers", "5s promote n2", "20s replace n2", "26s promote n3").result
    assert (result.counts, result.contracts) == ({"lost-write": 1}, {"no-split-brain": "kept"})


@pytest.mark.slow
@pytest.mark.parametrize(("name", "kind"), [("merged-oversell", "oversold"), ("sums-cancel", "money-made")])
def test_a_wipe_restores_neither_no_oversell_nor_money_conserved(name, kind):
    plain, wiped = play(name).result, play(name, *wipe()).result
    assert [*plain.contracts.values()] == [*wiped.contracts.values()] == ["broken"]
    assert plain.counts[kind] == wiped.counts[kind] == 1


def test_an_old_primary_that_was_fenced_in_time_never_becomes_a_side():
    changes = {"early": ("at: 6s", "at: 2.2s"), "allow": ("promote,", "promote, fence, restart,")}
    run = play("wipe-fork", "2.5s fence n1", FORK, "20s restart n2", **changes)
    assert charges(run) == {3: ("money-lost", 1)}


def test_a_side_that_is_down_when_it_is_wiped_had_still_diverged():
    crash = ("faults: [", "faults: [{at: 6.5s, crash: n1 n2}, ")
    assert charges(play("wipe-fork", FORK, *wipe(), crash=crash))[3] == ("diverged-write", 9)


def test_a_removal_that_was_in_flight_when_its_node_was_wiped_is_applied():
    changes = {
        "add": (OTHER_ADD, ""),
        "far": ("eu: {nodes: n3, clients: 0/s}}", "eu: {nodes: n3, clients: 0/s}}, rtt: {us~eu: 200ms}"),
        "node": ("to: n1, op: remove", "to: n3, op: remove"),
        "crash": ("{at: 2s, for: 12s, cut: us | eu}", "{at: 4.05s, for: 1s, crash: n3, disk: wipe}"),
    }
    run = play("wipe-cart", **changes)
    assert (run.result.ledger.kept, charges(run)) == (2, {})


def test_an_empty_primary_does_not_hide_a_removal_that_its_backups_lack():
    faults = "{at: 2s, for: 4s, cut: n1 | n2 n3}, {at: 5s, for: 2s, crash: n1, disk: wipe}"
    changes = {"strategy": (SIBLINGS, "primary-backup: {reads: nearest}"), "add": (OTHER_ADD, "")}
    run = play("wipe-cart", faults=("{at: 2s, for: 12s, cut: us | eu}", faults), **changes)
    assert charges(run) == {2: ("resurrected-item", 9)}


def sell_one_seat(*moves, strategy="crdt: {}", cancelled=()):
    """Sell ticket 1 at n1, 2 at n2 and 3 at n3 while all three are cut off, and cancel some of them later."""
    cancels = "".join(f"  - {{at: 25s, to: n1, op: cancel, key: e0, value: {ticket}}}\n" for ticket in cancelled)
    text = f"""
capgame: 1
id: one-seat
cluster: {{regions: {{us: {{nodes: n1 n2 n3 n4, clients: 0/s}}}}}}
strategies: {{{strategy}}}
workload: {{kind: tickets, seats: 1, reserve: 50%, cancel: 50%}}
duration: 60s
faults: [{{at: 2s, for: 15s, cut: n1 n4 | n2 | n3}}]
moves: {{budget: 20, allow: [replace]}}
score: {{uptime: 50%, correctness: 10%, model: eventual, prices: {{no-seat: 9, lost-seat: 1}}}}
requests:
  - {{at: 3s, to: n1, op: reserve, key: e0, value: 1}}
  - {{at: 4s, to: n2, op: reserve, key: e0, value: 2}}
  - {{at: 5s, to: n3, op: reserve, key: e0, value: 3}}
{cancels}"""
    return run_level(parse_level(text.encode(), "one-seat.yaml"), moves=moves, traced=False)


@pytest.mark.sampled
@pytest.mark.parametrize(("cancelled", "unseated"), [((), [2, 3]), ((1,), [3]), ((3,), [2]), ((1, 2), [])], ids=str)
@pytest.mark.parametrize("early", [[], ["8s replace n4"]], ids=["plain", "read while overbooked"])
def test_a_sale_that_got_a_seat_before_the_wipe_costs_only_its_loss(cancelled, unseated, early):
    run = sell_one_seat(*early, *wipe((*NODES, "n4"), at_s=40), cancelled=cancelled)
    assert sorted(op_id for op_id, (kind, _) in charges(run).items() if kind == "no-seat") == unseated


def test_a_harmless_wipe_during_a_cut_does_not_raise_the_price_of_sales_that_the_heal_discards():
    strategy = "quorum: {n: 4, r: 1, w: 1}"
    expected = {1: ("lost-seat", 1), 2: ("lost-seat", 1)}
    assert charges(sell_one_seat(strategy=strategy)) == expected
    assert charges(sell_one_seat("5.5s replace n4", strategy=strategy)) == expected
