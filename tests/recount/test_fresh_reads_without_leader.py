"""Without a leader, no read is charged for returning the write on which the replicas go on to agree.

The reference is the history alone. In each round, the nodes take overlapping writes while they are cut off from each
other, and are read. After the heal, they are all read again.
"""

import random

import pytest

from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from tests.recount.leader_runs import blamed_answers, is_linearizable, register_operations
from tests.support.sampling import seeds

pytestmark = pytest.mark.slow

NODES = ("n1", "n2", "n3")
ROUND_MS = 8000
ROUNDS = 3
HEAL_MS = 3000  # into each round
STRATEGIES = (
    "crdt",
    "crdt, register: mv",
    "causal",
    "quorum, r: 1, w: 1, anti-entropy-every: 1s",
    "quorum, r: 1, w: 1, anti-entropy-every: 1s, conflict: siblings",
)
LEVEL = """
capgame: 1
id: overlapping-writes
cluster:
  regions:
    a: {{nodes: n1, clients: {rate}/s}}
    b: {{nodes: n2, clients: {rate}/s}}
    c: {{nodes: n3, clients: {rate}/s}}
  rtt: {{a~b: 60ms, a~c: 160ms, b~c: 120ms}}
strategies: {{it: {{is: {strategy}}}}}
workload: {{kind: {workload}}}
duration: {duration_ms}ms
seed: W{number}
faults: [{faults}]
requests: [{requests}]
moves: {{budget: 9, allow: [{allow}]}}
score: {{uptime: 1%, correctness: 1%, model: linearizable}}
"""


def request(at_us, node, op, value=""):
    return f"{{at: {at_us}us, to: {node}, op: {op}, key: own{value and f', value: {value}'}}}"


def rounds_level(strategy, number, *, is_searched):
    """Return a level of `ROUNDS` rounds. A `cas`, which these strategies refuse, switches the checker to its search."""
    rng = random.Random(number)
    faults = [f"{{at: 0s, clock: {node}, skew: {rng.randrange(1, 40)}ms}}" for node in NODES]
    requests = [request(100_000, "n1", "cas", "1 2")] if is_searched else []
    values = rng.sample(range(900, 1000), ROUNDS * len(NODES))
    for start_ms in range(0, ROUNDS * ROUND_MS, ROUND_MS):
        faults.append(f"{{at: {start_ms + 500}ms, for: {HEAL_MS - 500}ms, cut: n1 | n2 | n3}}")
        for node in NODES:
            requests.append(request((start_ms + 1000) * 1000 + rng.randrange(100), node, "write", values.pop()))
        for step, node in enumerate(rng.choices(NODES, k=4)):
            requests.append(request((start_ms + 1500 + 300 * step) * 1000, node, "read"))
        for step, node in enumerate(NODES):
            requests.append(request((start_ms + ROUND_MS - 400 + 100 * step) * 1000, node, "read"))
    scenario = {"faults": ", ".join(faults), "requests": ", ".join(requests), "duration_ms": ROUNDS * ROUND_MS}
    workload = "config, keys: 1, read: 100%"
    return load_text(
        LEVEL.format(**scenario, strategy=strategy, workload=workload, number=number, rate=1, allow="freeze")
    )


@pytest.mark.parametrize("is_searched", [False, True], ids=["zones", "search"])
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_the_reads_of_the_writes_that_lost_are_the_ones_charged(strategy, is_searched):
    loser_read_first = 0
    for number in range(2):
        run = run_level(rounds_level(strategy, number, is_searched=is_searched), traced=False)
        reads = [op for op in register_operations(run)["own"] if op.f == "read"]
        outdated = set()
        for round_number in range(ROUNDS):
            in_round = [read for read in reads if read.at // (ROUND_MS * 1000) == round_number]
            (winner,) = {read.value for read in in_round[-len(NODES) :]}
            outdated |= {read.id for read in in_round if read.value != winner}
            loser_read_first += in_round[0].value != winner
        assert blamed_answers(run).keys() == outdated, number
    assert loser_read_first  # which is when a guess from the first read goes wrong


def test_majority_charges_the_local_read_of_the_lower_version():
    """Both writes choose number 1, so n2's wins. n1 is cut off before it hears of that one."""
    requests = [request(1_000_000, "n1", "write", 901), request(1_000_000, "n2", "write", 902)]
    requests += [request(2_000_000, "n1", "read"), request(3_000_000, "n2", "read"), request(4_000_000, "n3", "read")]
    scenario = {
        "faults": "{at: 500ms, link: n2 -> n1, loss: 100%}",
        "requests": ", ".join(requests),
        "duration_ms": 5000,
    }
    workload = "register, keys: 1, reads: 100%"
    level = load_text(LEVEL.format(**scenario, strategy="majority", workload=workload, number=0, rate=1, allow="reads"))
    run = run_level(level, moves=["200ms reads n1 stale"], traced=False)
    reads = [op for op in register_operations(run)["own"] if op.f == "read"]
    assert [read.value for read in reads] == [901, 902, 902]
    assert list(blamed_answers(run)) == [reads[0].id]


SIBLING_CYCLE = [  # 911 has a greater dot than 920, which replaces 902, which has a greater dot than 911
    *(request(1_000_000 + 100_000 * count, "n3", "write", 900 + count) for count in range(3)),
    request(1_500_000, "n2", "write", 910),
    request(3_000_000, "n2", "write", 911),
    request(3_000_100, "n1", "write", 920),
]
TWO_WRITES = [request(1_000_000, "n2", "write", 911), request(1_000_100, "n1", "write", 920)]


@pytest.mark.parametrize("cas", [[], [request(100_000, "n1", "cas", "1 2")]], ids=["zones", "search"])
@pytest.mark.parametrize(
    ("strategy", "writes", "moves"),
    [(STRATEGIES[4], SIBLING_CYCLE, []), (STRATEGIES[3], TWO_WRITES, ["2s tune conflict siblings"])],
    ids=["cycle", "tuned"],
)
def test_the_sibling_that_prevails_is_not_charged(strategy, writes, moves, cas):
    reads = [request(at_s * 1_000_000, node, "read") for at_s, node in ((4, "n1"), (12, "n1"), (13, "n2"), (14, "n3"))]
    scenario = {"faults": "{at: 500ms, for: 6s, cut: n2 | n1 n3}", "requests": ", ".join([*cas, *writes, *reads])}
    scenario |= {"workload": "config, keys: 1, read: 100%", "duration_ms": 15_000, "allow": "tune], knobs: [conflict"}
    run = run_level(load_text(LEVEL.format(**scenario, strategy=strategy, number=0, rate=0)), moves=moves)
    answers = [op for op in register_operations(run)["own"] if op.f == "read"]
    assert [read.value for read in answers] == [920, 911, 911, 911]
    assert list(blamed_answers(run)) == [answers[0].id]


TRAFFIC = (
    "register, keys: 1, reads: 70%",
    "config, keys: 2, read: 70%, write: 25%, cas: 5%",
    "feed, users: 1, read: 60%, post: 20%, set-acl: 20%",
)
TROUBLES = ("cut: n1 | n2 n3", "crash: n1", "crash: n1, disk: wipe", "clock: n1, skew: 2s", "link: a <-> c, loss: 30%")


@pytest.mark.parametrize("numbers", seeds(6, 120))
def test_a_key_is_charged_exactly_if_its_history_is_not_linearizable(numbers):
    for number in numbers:
        rng = random.Random(number)
        strategies = (*STRATEGIES, "majority, write-back: off")
        scenario = {
            "strategy": strategies[number % len(strategies)],
            "workload": rng.choice(TRAFFIC) + rng.choice(("", ", retry: 2")),
            "faults": f"{{at: 1s, for: 2s, {rng.choice(TROUBLES)}}}",
        }
        level = load_text(
            LEVEL.format(**scenario, requests="", duration_ms=5000, number=number, rate=3, allow="freeze")
        )
        run = run_level(level, traced=False)
        charged_keys = {harm.key for anomaly in blamed_answers(run).values() for harm in anomaly.harms}
        operations = register_operations(run)
        assert charged_keys == {key for key in operations if not is_linearizable(operations[key])}, number
