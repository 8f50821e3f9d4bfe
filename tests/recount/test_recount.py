"""The charges agree with an independent recount, and obey two laws."""

from pathlib import Path

import pytest

from capgame.game.headless import RunChoices, run_level
from capgame.game.replica_reports import ReplicaProbe
from capgame.game.scoring.judge import Judge
from capgame.levels.catalogue import find_level
from tests.recount.recount_runs import compare, disagreements, generated_run, make_level
from tests.support.sampling import soak_size

LEVELS = sorted((Path(__file__).parents[2] / "levels").glob("*/*.yaml"))


@pytest.mark.parametrize("number", [*range(40), 99, 139, 144, 668, 1148, 5498, 5758, 6269, 6916])
@pytest.mark.slow
def test_generated_run_agrees_with_the_recount(number):
    assert disagreements(generated_run(number)) == []


@pytest.mark.sampled
@pytest.mark.parametrize("number", [number for number in range(40) if number % 10 in (3, 4, 8)] + [144])
def test_sums_without_reports_keep_to_the_bounds_that_the_history_proves(number, monkeypatch):
    monkeypatch.setattr(ReplicaProbe, "reports", lambda *_: {})
    assert disagreements(generated_run(number), has_reports=False) == []


@pytest.mark.soak
def test_many_generated_runs_agree_with_the_recount():
    numbers = range(5000, 5000 + soak_size(2000, 10))
    assert [number for number in numbers if disagreements(generated_run(number))] == []


@pytest.mark.parametrize(
    "path",
    [pytest.param(path, marks=pytest.mark.slow if path.stem == "sold-out" else pytest.mark.soak) for path in LEVELS],
    ids=lambda path: path.stem,
)
def test_shipped_plays_agree_with_the_recount(path):
    level = find_level(str(path))
    for play in level.plays:
        assert disagreements(RunChoices.of_play(play).run(level, traced=False)) == [], play.name


@pytest.mark.slow
def test_the_doubled_and_the_lost_likes_add_up_to_the_final_counts():
    """Every like is acknowledged, and the cable repeats a message once at most. n2 gets all the repeats."""
    level = find_level("ten-million-likes")
    (play,) = [play for play in level.plays if play.name == "tempting, every like is a message"]
    run = RunChoices.of_play(play).run(level, traced=False)
    likes = [op for op in run.service.judge.history.operations if op.f == "add"]
    assert {op.completion for op in likes} == {"ok"}
    shown = sum(values["n2"] for values in run.service.final_values.values())
    counts = run.result.counts
    assert min(counts["double-add"], counts["lost-add"]) > 10
    assert shown == len(likes) + counts["double-add"] - counts["lost-add"]


def test_recount_notices_a_judge_that_skips_charges(monkeypatch):
    charge = Judge._charge
    monkeypatch.setattr(
        Judge, "_charge", lambda self, anomaly, price: anomaly.operations[0] % 2 and charge(self, anomaly, price)
    )
    assert any(disagreements(generated_run(number)) for number in range(20))


def scripted(steps, start_ms, key):
    """Turn steps such as "n1 add 1" into requests, 500 ms apart."""
    for index, step in enumerate(steps):
        node, op, *value = step.split()
        argument = f", value: {value[0]}" if value else ""
        yield f"{{at: {start_ms + 500 * index}ms, to: {node}, op: {op}, key: {key}{argument}}}"


# The first two steps fall in a partition, and the rest restore the state. {0} makes a round's values unique.
ROUNDS = [
    ("overdrawn", "bank, accounts: 1, opening: 9, withdraw: 100%", "k0", "n1 withdraw 9, n3 withdraw 9, n1 deposit 18"),
    ("declined", "bank, accounts: 1, opening: 1, withdraw: 100%", "k0", "n1 deposit 9, n3 withdraw 9, n1 withdraw 9"),
    (
        "oversold",
        "tickets, seats: 1, reserve: 100%",
        "e0",
        "n1 reserve {0}1, n3 reserve {0}2, n1 cancel {0}1, n3 cancel {0}2",
    ),
    ("stale", "register", "k0", "n1 write {0}, n3 read"),
    ("stale", "counter, add: 100%", "k0", "n1 add 1, n3 read"),
    ("stale", "cart, carts: 1, add: 100%", "k0", "n1 add {0}, n3 view"),
    ("stale", "feed, users: 1, post: 100%", "u0", "n1 post {0}, n3 read"),
]


@pytest.mark.sampled
@pytest.mark.parametrize(("harm", "workload", "key", "steps"), ROUNDS)
def test_the_same_harm_done_again_is_charged_again(harm, workload, key, steps):
    for times in (1, 2, 3):
        starts = range(1000, 3000 * times, 3000)
        faults = [f"{{at: {start - 100}ms, for: 700ms, cut: a | b}}" for start in starts]
        requests = [line for start in starts for line in scripted(steps.format(start).split(", "), start, key)]
        level = make_level(
            workload,
            "crdt, gossip: 100ms",
            score="model: linearizable",
            faults=faults,
            requests=requests,
            rate=0,
            seconds=10,
        )
        run = run_level(level)
        assert compare(run.service)[harm] == (times, times, times)
        assert run.result.truth.spent == times


@pytest.mark.parametrize("model", ["linearizable", "sessions", "eventual"])
@pytest.mark.parametrize(
    ("workload", "key", "update", "read"),
    [
        ("register", "k0", "write 5", "read"),
        ("counter, add: 100%", "k0", "add 1", "read"),
        ("bank, accounts: 1, deposit: 100%", "k0", "deposit 5", "balance"),
        ("bank, accounts: 1, deposit: 100%", "k0", "withdraw 5", "balance"),
        ("cart, carts: 1, add: 100%", "k0", "add 5", "view"),
        ("tickets, seats: 3, reserve: 100%", "e0", "reserve 5", "list"),
        ("feed, users: 1, post: 100%", "u0", "post 5", "read"),
    ],
)
@pytest.mark.slow
def test_a_lost_update_and_the_reads_that_missed_it_cost_the_dearer_of_the_two(workload, key, update, read, model):
    def cost(reads):
        faults = ["{at: 500ms, for: 1s, cut: n1 | n2 n3}", "{at: 1200ms, crash: n1, disk: wipe}"]
        requests = [*scripted([f"n1 {update}"], 1000, key), *scripted([f"n2 {read}"] * reads, 6000, key)]
        prices = ", ".join(f"{kind}: 7" for kind in ("lost-write", "lost-add", "lost-seat", "money-lost", "money-made"))
        score = f"model: {model}, prices: {{{prices}}}"
        level = make_level(
            workload, "primary-backup", score=score, faults=faults, requests=requests, rate=0, seconds=18
        )
        return run_level(level, moves=["2s promote n2"]).result.truth.spent

    assert (cost(2), cost(20)) == (7, 7 if model == "eventual" else 20)


@pytest.mark.sampled
@pytest.mark.parametrize("model", ["linearizable", "eventual"])
@pytest.mark.parametrize(
    ("workload", "update", "read"),
    [
        ("counter, add: 100%", "add 1", "read"),
        ("bank, accounts: 1, deposit: 100%", "deposit 5", "balance"),
        ("bank, accounts: 1, deposit: 100%", "withdraw 5", "balance"),
    ],
)
def test_reading_a_doubled_update_for_longer_costs_no_more(workload, update, read, model):
    def cost(reads):
        requests = scripted([f"n1 {update}", *[f"n3 {read}"] * reads], 1000, "k0")
        faults = ["{at: 0s, link: n1 -> n3, duplicate: 100%}"]
        level = make_level(
            workload,
            "crdt, type: op-unchecked",
            score=f"model: {model}",
            faults=faults,
            requests=requests,
            rate=0,
            seconds=14,
        )
        return run_level(level).result.truth.spent

    assert 1 <= cost(2) == cost(20) <= 2  # the replicas also disagree
