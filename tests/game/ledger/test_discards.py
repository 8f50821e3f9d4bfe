"""Under a leader, an acknowledged update that the surviving log lacks is lost, whatever came after it."""

import pytest

import capgame
from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.strategies import NodeStatus, Ok, Read, Strategy, Write, on
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.primary_backup import PrimaryBackup
from tests.support.item_examples import example_of_item, item_of
from tests.support.ledger_cases import case_level, fates, play

PROMOTE = "4s promote n2"
WIPE = ("15s replace n1", "15s replace n2")
FIRST = "{at: 2s, to: n1, op: write, key: x, value: 1}"
SECOND = "{at: 8s, to: n2, op: write, key: x, value: 2}"
CART = "kind: cart, carts: 1, add: 100%"


def play_requests(workload, *requests, late_moves=()):
    """Each request is a time, a node, an operation and its argument."""
    key = {"feed": "u0", "tickets": "e0"}.get(workload.split()[1].rstrip(","), "k0")
    entries = [f"{{at: {at}, to: {node}, op: {f}, key: {key}, value: {value}}}" for at, node, f, value in requests]
    script = (f"{FIRST}\n  - {SECOND}", "\n  - ".join(entries))
    changes = {"allow": ("allow: [promote]", "budget: 20, allow: [promote, replace]"), "length": ("15s", "30s")}
    return play("hidden-loss", PROMOTE, *late_moves, workload=("kind: register", workload), requests=script, **changes)


def blamed(run):
    return [(wrong.operations[0], wrong.kind) for wrong in run.result.anomalies]


@pytest.mark.parametrize("model", ["linearizable", "sequential", "causal", "sessions", "eventual"])
def test_a_discarded_write_is_lost_although_a_later_write_hides_it(model):
    run = play("hidden-loss", PROMOTE, model=("score: {", f"score: {{model: {model}, "))
    assert blamed(run) == [(1, "lost-write")]
    assert (fates(run), run.result.ledger.exact) == ((1, 0, 0, 1, 0), True)
    assert (run.result.outcome, run.result.contracts) == ("lost", {"no-lost-writes": "broken"})


def test_a_write_that_reached_the_new_leader_before_it_was_overwritten_is_kept():
    run = play("hidden-loss", PROMOTE, first=("at: 2s", "at: 0.5s"))
    assert (blamed(run), fates(run), run.result.outcome) == ([], (2, 0, 0, 0, 0), "won")


@pytest.mark.parametrize("strategy", ["crdt: {}", "quorum: {n: 2, r: 1, w: 1}", "causal: {}"])
def test_an_overwritten_write_is_no_loss_under_last_writer_wins(strategy):
    run = play("hidden-loss", strategy=("primary-backup: {primary: n1}", strategy), moves=("promote", "route"))
    assert (blamed(run), fates(run), run.result.ledger.exact) == ([], (2, 0, 0, 0, 0), True)


def test_a_hidden_write_of_a_replaced_leader_has_the_name_that_it_has_if_nothing_hides_it():
    late = ("at: 2s", "at: 7s")
    hidden = play("hidden-loss", PROMOTE, first=late)
    plain = play("hidden-loss", PROMOTE, first=late, second=("key: x, value: 2", "key: y, value: 2"))
    assert blamed(hidden) == blamed(plain) == [(1, "diverged-write")]
    assert fates(hidden) == fates(plain) == (1, 0, 0, 1, 0)


@pytest.mark.parametrize("second_key", ["x", "y"], ids=["hidden", "plain"])
@pytest.mark.parametrize(("listed", "price"), [(1, 2), (3, 3)])
def test_a_write_that_is_lost_in_a_split_brain_costs_at_least_a_lost_write(listed, price, second_key):
    run = play(
        "hidden-loss",
        PROMOTE,
        first=("at: 2s", "at: 7s"),
        second=("key: x, value: 2", f"key: {second_key}, value: 2"),
        score=("contracts: [no-lost-writes]", f"prices: {{lost-write: 2, diverged-write: {listed}}}"),
    )
    assert [(wrong.kind, wrong.price) for wrong in run.result.anomalies] == [("diverged-write", price)]


def test_a_write_that_a_wiped_primary_never_shipped_is_lost():
    crash = ("faults: [", "faults: [{at: 3s, for: 2s, crash: n1, disk: wipe}, ")
    assert blamed(play("hidden-loss", PROMOTE, crash=crash)) == [(1, "lost-write")]


def test_the_live_ledger_does_not_call_a_hidden_write_safe():
    seen = []

    def look(session):
        totals = session.service.live_ledger().totals
        seen.append((totals.safe, totals.at_risk, totals.lost))

    hooks = [(second * 1_000_000, look) for second in (7, 10, 14)]
    run_level(case_level("hidden-loss"), moves=[PROMOTE], hooks=hooks)
    assert seen == [(0, 1, 0), (1, 1, 0), (1, 0, 1)]


def test_a_discarded_post_is_lost_although_a_later_post_hides_it():
    run = play_requests("kind: feed, users: 1, post: 100%", ("2s", "n1", "post", 1), ("8s", "n2", "post", 2))
    assert blamed(run) == [(1, "lost-write")]


@pytest.mark.parametrize("late_moves", [(), WIPE], ids=["kept", "wiped"])
def test_a_discarded_add_is_lost_although_the_customer_removes_the_item_later(late_moves):
    run = play_requests(CART, ("2s", "n1", "add", 1), ("8s", "n2", "remove", 1), late_moves=late_moves)
    assert blamed(run) == [(1, "lost-add")]


@pytest.mark.parametrize("late_moves", [(), WIPE], ids=["kept", "wiped"])
def test_a_discarded_removal_is_lost_although_the_customer_removes_the_item_again(late_moves):
    requests = [("0.5s", "n1", "add", 1), ("2s", "n1", "remove", 1), ("8s", "n2", "remove", 1)]
    run = play_requests(CART, *requests, late_moves=late_moves)
    assert blamed(run) == [(2, "resurrected-item")]


@pytest.mark.parametrize(
    ("workload", "add", "remove"),
    [(CART, "add", "remove"), ("kind: tickets, seats: 3, reserve: 100%", "reserve", "cancel")],
)
def test_an_add_that_is_discarded_together_with_its_removal_is_no_loss(workload, add, remove):
    run = play_requests(workload, ("2s", "n1", add, 1), ("3s", "n1", remove, 1))
    assert (blamed(run), run.result.outcome) == ([], "won")


@pytest.mark.parametrize(
    ("moves", "second_key", "is_exact"), [([PROMOTE], "x", False), ([PROMOTE], "y", True), ([], "x", True)]
)
def test_without_reports_the_ledger_is_exact_only_if_no_loss_can_be_hidden(moves, second_key, is_exact):
    capgame.register(type("Silent", (PrimaryBackup,), {"id": "silent", "inspector_class": ReplicaInspector}))
    second = (SECOND, f"{{at: 13s, to: n2, op: write, key: {second_key}, value: 2}}")
    run = play("hidden-loss", *moves, strategy=("primary-backup:", "silent:"), second=second)
    assert run.result.ledger.exact == is_exact


def test_without_reports_the_ledger_is_not_exact_if_a_leader_restarts_and_keeps_its_term():
    class Forgetful(Strategy):
        id = "forgetful"

        def __init__(self, machine, cluster, boot):
            super().__init__(machine, cluster, boot)
            self.values = {}

        def view(self):
            return NodeStatus(role="primary", leads=True, epoch=1, newest=0)

        @on(Read)
        def read(self, source, read):
            return Ok(self.values.get(read.key, 0), self.name)

        @on(Write)
        def write(self, source, write):
            if not self.cluster.leaderships:
                self.take_lead(1)
            self.values[write.key] = write.value
            return Ok(write.value, self.name)

    capgame.register(Forgetful)
    changes = {
        "cluster": ("    west: {nodes: n2, clients: 0/s}\n", ""),
        "strategy": ("primary-backup: {primary: n1}", "forgetful: {}"),
        "fault": ("{at: 1s, for: 10s, cut: east | west}", "{at: 3s, for: 1s, crash: n1}"),
        "second": ("to: n2", "to: n1"),
        "moves": ("promote", "route"),
    }
    run = play("hidden-loss", **changes)
    assert run.service.final_values == {"x": {"n1": 2}}
    assert not run.result.ledger.exact


@pytest.mark.slow
def test_a_write_lost_in_the_split_brain_of_a_shipped_level_has_the_price_of_any_lost_write():
    level = find_level("shoot-the-other-node")
    result = capgame.run(level)
    losses = [wrong.price for wrong in result.anomalies if wrong.kind in ("lost-write", "diverged-write")]
    assert (len(losses), set(losses)) == (result.ledger.lost, {2})
    assert losses


@pytest.mark.slow
def test_two_failovers_in_aftershocks_lose_22_writes():
    knobs = {"place": "2-2-3", "primary": "city"}
    moves = ["10.1s promote n5", "51s promote n1"]
    result = capgame.run(find_level("aftershocks"), strategy="primary-backup", knobs=knobs, moves=moves)
    assert (result.ledger.lost, result.ledger.exact) == (22, True)


def test_the_case_of_a_hidden_loss_shows_the_write_that_hides_it():
    run = run_level(case_level("hidden-loss"), moves=[PROMOTE])
    example = example_of_item(run, item_of(run, "lost-write"))
    assert [(op.node, op.value) for op in example.case.ops] == [("n1", 1), ("n2", 2)]
