"""The leaderless strategies tell the ledger which updates each copy has, so that its counts are exact."""

import pytest

import capgame
from capgame.game.headless import run_level
from capgame.levels.parser import parse_level
from capgame.runtime.user_errors import print_notice
from capgame.strategies.majority import Majority
from tests.game.ledger.leaderless_recount import (
    NEVER_REPAIRS,
    PAIRS,
    REMOVALS,
    is_applied_anywhere,
    play,
    recount,
    tag_sets,
)
from tests.support.beginner_strategies import NeverReplicates
from tests.support.sampling import soak_size

BANK = "bank, accounts: 2, opening: 900, deposit: 50%, withdraw: 50%"
CART = "cart, carts: 1, add: 50%, remove: 50%"
TICKETS = "tickets, seats: 9, reserve: 100%"
REGISTER = "register, keys: 1"
CUT = "{at: 1s, for: 5s, cut: n1 | n2 n3}"
WIPE = "{at: 4s, for: 1s, crash: n1, disk: wipe}"


@pytest.fixture(autouse=True)
def _no_report_is_contradicted(capsys):
    print_notice.cache_clear()
    yield
    assert "report" not in capsys.readouterr().err


def scripted_level(strategy, workload, steps, faults=()):
    """Steps are such as "2s n1 deposit k0 5". Both n2 and n3 are nearer to n1 than to each other."""
    requests = []
    for step in steps:
        at, node, f, key, value = step.split(maxsplit=4)
        requests.append(f"{{at: {at}, to: {node}, op: {f}, key: {key}, value: {value}}}")
    text = f"""
capgame: 1
id: scripted
cluster:
  regions: {{a: {{nodes: n1, clients: 0/s}}, b: {{nodes: n2, clients: 0/s}}, c: {{nodes: n3, clients: 0/s}}}}
  rtt: {{a~b: 20ms, a~c: 20ms, b~c: 38ms}}
strategies: {{it: {{is: {strategy}}}}}
workload: {{kind: {workload}}}
duration: 10s
faults: [{", ".join(faults)}]
requests: [{", ".join(requests)}]
score: {{uptime: 50%, model: eventual}}
"""
    return parse_level(text.encode(), "scripted.yaml")


def run_script(*level):
    return run_level(scripted_level(*level), traced=False)


def harmed(run):
    """Return the fate of each update that is not kept, by its id."""
    return {op_id: fate.value for op_id, fate in run.service.judge.ledger.fates.items() if fate.value != "kept"}


def check_against_recount(strategy, kind, number):
    run = observed = play(strategy, kind, number)
    if kind == "bank":  # a read at the end of the shift puts the receiving account among the final reads
        observed = play(strategy, kind, number, extra_requests=["{at: 11s, to: n2, op: balance, key: k1}"])
    fates, expected = harmed(run), recount(observed, kind)
    assert run.result.ledger.exact
    for op_id in fates.keys() - expected.keys():  # a removal is also lost if its item was only wiped
        op = run.service.judge.history.operations[op_id - 1]
        assert op.f in REMOVALS
        assert not is_applied_anywhere(run, op)
        expected[op_id] = "lost"
    assert fates == expected


@pytest.mark.sampled
@pytest.mark.parametrize(("strategy", "kind"), PAIRS)
@pytest.mark.parametrize("numbers", [(0, 1), pytest.param(range(2, soak_size(48, 8)), marks=pytest.mark.soak)])
def test_generated_runs_agree_with_the_recount(strategy, kind, numbers, monkeypatch):
    tag_sets(monkeypatch)
    for number in numbers:
        check_against_recount(strategy, kind, number)


@pytest.mark.parametrize("strategy", ["crdt, type: op", "crdt, type: op-unchecked", "causal"])
def test_a_lost_deposit_and_a_lost_withdrawal_do_not_cancel_out(strategy):
    steps = ["200ms n2 deposit k0 3", "2s n1 deposit k0 5", "3s n1 withdraw k0 5"]
    run = run_script(strategy, BANK, steps, [CUT, WIPE])
    assert (harmed(run), run.result.ledger.exact) == ({2: "lost", 3: "lost"}, True)


@pytest.mark.parametrize("strategy", ["crdt, type: op", "causal"])
def test_the_add_that_was_lost_is_blamed_and_not_the_latest(strategy):
    steps = ["2s n1 add k0 1", "3s n2 add k0 1", "8s n3 add k0 1"]
    assert harmed(run_script(strategy, "counter, keys: 1, add: 100%", steps, [CUT, WIPE])) == {1: "lost"}


def test_a_withdrawal_that_a_duplicated_message_repeats_is_not_taken_for_a_lost_deposit():
    steps = ["200ms n2 deposit k0 5", "2s n1 withdraw k0 5", "4s n2 withdraw k0 5"]
    faults = [f"{{at: {at}, repeat: copy {pair}}}" for at, pair in (("2s", "n1 -> n2"), ("2s", "n1 -> n3"))]
    run = run_script("crdt, type: op-unchecked", BANK, steps, [*faults, "{at: 4s, repeat: copy n2 -> n1}"])
    assert (harmed(run), run.result.counts) == ({}, {"double-charge": 2})


@pytest.mark.parametrize("strategy", ["crdt", "causal", "quorum, r: 1, w: 1, sloppy: off"])
@pytest.mark.parametrize(("remover", "fates"), [("n1", {2: "lost"}), ("n3", {})])
def test_a_replica_that_never_had_an_item_has_not_applied_its_removal(strategy, remover, fates):
    """n1 and n2 are wiped in turn. n3 ends without the item, whether or not it has heard of it."""
    hears_add = "1s" if remover == "n3" else "100ms"
    faults = [f"{{at: {hears_add}, for: 7s, cut: n3 | n1 n2}}", "{at: 1s, for: 6s, cut: n1 | n2}"]
    faults += [WIPE, "{at: 5500ms, for: 1s, crash: n2, disk: wipe}"]
    run = run_script(strategy, CART, ["200ms n1 add k0 7", f"2s {remover} remove k0 7"], faults)
    assert (harmed(run), run.result.ledger.exact) == (fates, True)


@pytest.mark.parametrize(
    ("strategy", "workload", "add", "remove"),
    [
        ("crdt", CART, "add k0", "remove k0"),
        ("causal", CART, "add k0", "remove k0"),
        ("escrow", TICKETS, "reserve e0", "cancel e0"),
    ],
)
@pytest.mark.parametrize(("message", "faults", "fates"), [("request", [CUT, WIPE], {1: "lost"}), ("answer", [], {})])
def test_an_unanswered_removal_excuses_a_missing_item_only_if_it_was_applied(
    strategy, workload, add, remove, message, faults, fates
):
    route = "client -> n1" if message == "request" else "n1 -> client"
    steps = [f"2s n1 {add} 7", f"3s n1 {remove} 7"]
    run = run_script(strategy, workload, steps, [*faults, f"{{at: 3s, lose: {message} {route}}}"])
    assert (harmed(run), run.result.ledger.exact) == (fates, True)


def test_without_a_report_an_unanswered_removal_makes_the_count_an_estimate():
    class Alone(NeverReplicates):
        def update(self, write):
            return NeverReplicates.update(self.cluster.machines["n1"].node, write)

        def answer(self, read):
            return NeverReplicates.answer(self.cluster.machines["n1"].node, read)

    steps = ["2s n1 add k0 7", "3s n1 remove k0 7"]
    answered = capgame.run(scripted_level("crdt", CART, steps), strategy=Alone)
    level = scripted_level("crdt", CART, steps, ["{at: 3s, lose: answer n1 -> client}"])
    assert (answered.ledger.exact, capgame.run(level, strategy=Alone).ledger.exact) == (True, False)


def test_collecting_a_tombstone_loses_no_update():
    steps = ["1s n1 deposit k0 5", "2s n2 withdraw k0 5", "8s n3 deposit k0 3"]
    run = run_script("quorum, grace: 1s", BANK, steps)
    assert (run.result.counts, run.result.ledger.exact) == ({}, True)


@pytest.mark.parametrize("strategy", ["crdt, gossip: 20s", "crdt, gossip: 20s, register: mv", "causal"])
def test_a_register_diverges_in_the_writes_that_a_disk_acknowledged_and_forgot(strategy):
    steps = ["200ms n1 write k0 1", "2s n1 write k0 2", "3s n1 write k0 3"]
    faults = ["{at: 1500ms, for: 4s, lose-sync: n3}", "{at: 5s, for: 100ms, crash: n3, disk: lose}"]
    # n3 itself has no round of gossip before the crash, so no peer can tell that it has forgotten anything.
    faults += [f"{{at: {at}, time-out: {node}}}" for at, node in (("1s", "n1"), ("3500ms", "n1"), ("4s", "n2"))]
    run = run_script(strategy, REGISTER, steps, faults)
    assert (harmed(run), run.result.ledger.exact) == ({2: "diverged", 3: "diverged"}, True)


@pytest.mark.parametrize(("workload", "update"), [(REGISTER, "write k0 1"), (BANK, "deposit k0 5"), (CART, "add k0 7")])
class TestQuorumThatNeverRepairs:
    def test_reads_that_agree_by_chance_do_not_hide_a_divergence(self, workload, update):
        run = run_script(f"quorum, r: 2, w: 1, {NEVER_REPAIRS}", workload, [f"2s n1 {update}"], self.lost_copies(2))
        assert len(set(run.service.final_values["k0"].values())) == 1
        assert (harmed(run), run.result.ledger.exact) == ({1: "diverged"}, True)

    def test_a_stale_replica_costs_nothing_if_every_read_quorum_has_the_update(self, workload, update):
        run = run_script(f"quorum, r: 2, w: 2, {NEVER_REPAIRS}", workload, [f"2s n1 {update}"], self.lost_copies(1))
        assert "k0" not in run.service.cluster.machines["n2"].disk
        assert (run.result.counts, run.result.ledger.kept, run.result.ledger.exact) == ({}, 1, True)

    @staticmethod
    def lost_copies(count):
        return [f"{{at: 2s, lose: copy n1 -> {node}}}" for node in ("n2", "n3")[:count]]


@pytest.mark.parametrize("strategy", ["quorum, r: 1, w: 1", "causal"])
def test_a_credit_that_only_the_receiving_account_has_lost_is_charged(strategy):
    """The transfer from k0 reaches k1 on n1 alone, and the later one from k2 overwrites it there."""
    steps = ["2s n1 transfer k0 [k1, 5]", "3s n2 transfer k2 [k1, 8]"]
    run = run_script(strategy, BANK.replace("accounts: 2", "accounts: 3"), steps, [CUT])
    assert "k1" not in run.service.final_values
    assert (harmed(run), run.result.counts, run.result.ledger.exact) == ({1: "lost"}, {"money-lost": 1}, True)


@pytest.mark.sampled
@pytest.mark.parametrize(
    "strategy",
    [
        "raft, leader: n1",
        "chain",
        "primary-backup",
        "primary-backup, reads: nearest",
        "majority",
        "majority, write-back: off",
        "quorum, anti-entropy-every: off",
        "quorum, n: 2, w: 1",
        "crdt, gossip: 20s",
        "escrow",
        "causal, replication: 20s",
    ],
)
def test_a_replica_that_lags_on_a_receiving_account_costs_nothing(strategy):
    run = run_script(strategy, BANK, ["9s n1 transfer k0 [k1, 5]"], ["{at: 1s, cut: n3 | n1 n2}"])
    assert (run.result.counts, run.result.ledger.kept, run.result.ledger.exact) == ({}, 1, True)
    assert 905 in run.service.judge.ledger.finals["k1"].values()


def test_a_receiving_account_whose_copies_cannot_be_read_makes_the_count_an_estimate():
    class Opaque(Majority):
        id = "opaque"
        inspector_class = Majority.inspector_class.__base__

        def copy_of(self, key):
            return None

        def reported_updates(self):
            return (1,)

    def is_exact(update):
        result = capgame.run(scripted_level("majority", BANK, [f"2s n1 {update}"]), strategy=Opaque)
        assert result.counts == {}
        return result.ledger.exact

    assert (is_exact("withdraw k0 5"), is_exact("transfer k0 [k1, 5]")) == (True, False)
